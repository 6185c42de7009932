"""What papers say where a table or a post changes in July. Expected values are worked out beside each case."""

import io
import re
from datetime import date
from fractions import Fraction

import docx
import openpyxl
import pytest

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._analysis.reasons import find_loss_reasons
from covenant_rules._office.html.page import render_page, spread

QUARTERS = ("q1", "q2", "q3", "q4")
OLD, NEW = m.Dates(last=date(2026, 6, 30)), m.Dates(first=date(2026, 7, 1))
PERIODS = m.periods_of(2026, "quarter")
MEAN = "the standard points here are the mean over the periods"
OWN = "may have other standard points"


def mark(name, points, **keys):
    return m.Criterion(name, name.title(), points, graded=1, **keys)


def amended(people=(("lan", 0), ("minh", 3)), more_rows=()):
    """30 + 70 becomes 40 + 60. Each person lacks the same points in every criterion, and Ha joins in July."""
    contents = [
        m.Content("1", "Behaviour", 40, [mark("conduct", 30, valid=OLD), mark("manner", 40, valid=NEW)]),
        m.Content(
            "2", "Results", 70, [mark("work", 70, valid=OLD, not_applicable="drop"), mark("tasks", 60, valid=NEW)]
        ),
    ]
    tables = {
        quarter: {"conduct": 30, "work": 70} if quarter < "q3" else {"manner": 40, "tasks": 60} for quarter in QUARTERS
    }
    rows = [
        {"unit": unit, "period": quarter, **{name: points - lacking for name, points in table.items()}}
        for unit, lacking in people
        for quarter, table in tables.items()
        if unit != "ha" or quarter > "q2"
    ]
    units = [m.Registration(unit, unit.title(), **({"active": NEW} if unit == "ha" else {})) for unit, _ in people]
    awards = m.Awards(
        compare="rounded",
        awards=[m.AwardRule("flag", "Flag", [m.Measured("points", ">= 99")], m.Quota("points", at_most=1))],
    )
    covenant = cr.covenant_of("Staff", contents, periods=PERIODS)
    return cr.load(covenant, registrations=units, reports=[*rows, *more_rows], awards=awards)


def promoted():
    """Lan has 28 of 30 and 64 of 70, first as a clerk and then as a leader."""
    criteria = [mark("conduct", 30), mark("work", 70), mark("tasks", 70)]
    covenant = cr.covenant_of("Staff", criteria, periods=PERIODS, posts={"clerk": ["work"], "leader": ["tasks"]})
    rows = [
        {"unit": "lan", "period": quarter, "conduct": 28, "work" if quarter < "q3" else "tasks": 64}
        for quarter in QUARTERS
    ]
    units = [m.Registration("lan", "Lan", post={"q1": "clerk", "q3": "leader"})]
    return cr.load(covenant, registrations=units, reports=rows)


def paper(bloc, name, period=None):
    papers = cr.papers(cr.score(bloc, period=period), language="en")
    return next(data for file, data in papers.items() if file.startswith(name))


def paragraphs(data):
    body = docx.Document(io.BytesIO(data)).element.body
    return ["".join(each.xpath(".//w:t/text()")) for each in body.xpath(".//w:p")]


def worksheet(bloc, number, period=None):
    book = openpyxl.load_workbook(io.BytesIO(paper(bloc, "xep-hang", period)))
    rows = book.worksheets[number].iter_rows(values_only=True)
    return [[cell for cell in row if cell not in (None, "")] for row in rows]


def reasons(bloc, unit):
    return find_loss_reasons(bloc, [result.card for result in cr.score(bloc)], unit)


def test_the_points_lost_are_those_that_are_missing_from_the_total():
    losses = [(loss.node, loss.standard, loss.lost) for loss in reasons(amended(), "minh").against_standard]

    assert losses == [("conduct", 15, 1.5), ("manner", 20, 1.5), ("work", 35, 1.5), ("tasks", 30, 1.5)]


def test_a_promoted_person_loses_nothing_for_the_other_posts_half():
    assert {loss.node: loss.lost for loss in reasons(promoted(), "lan").against_standard} == {
        "work": 3,
        "tasks": 3,
        "conduct": 2,
    }


def test_an_exemption_from_one_quarter_is_no_loss():
    exemption = {"unit": "lan", "not_applicable:work@q1": "yes", "note": "Seconded"}

    assert reasons(amended(more_rows=[exemption]), "lan").against_standard == ()


def renewed(points, exemption, rows):
    """Work ends in June, and Tasks begin with the same *points*. Both say what an *exemption* gives."""
    criteria = [
        mark(name, points, valid=days, not_applicable=exemption) for name, days in (("work", OLD), ("tasks", NEW))
    ]
    covenant = cr.covenant_of("Staff", [mark("conduct", 30, not_applicable="full"), *criteria], periods=PERIODS)
    return cr.load(covenant, reports=[{"unit": "lan", "note": "Seconded"} | row for row in rows])


def test_an_exemption_that_gives_nothing_is_a_loss():
    """Lan has full points but for Work, which gives her 0 of its 35."""
    rows = [{"period": quarter, "conduct": 30} for quarter in QUARTERS]
    rows += [{"not_applicable:work": "yes", "tasks@q3": 70, "tasks@q4": 70}]

    losses = reasons(renewed(70, "zero", rows), "lan").against_standard
    assert [(loss.node, loss.lost) for loss in losses] == [("work", 35)]


def test_somebody_who_was_away_all_year_lost_nothing():
    leave = {f"not_applicable:@{quarter}": "yes" for quarter in QUARTERS}

    assert reasons(renewed(70, "zero", [leave]), "lan").all == ()


def test_a_standard_with_a_third_is_printed_as_it_is_stated():
    rows = [{"period": quarter, "conduct": 30, "work" if quarter < "q3" else "tasks": 2} for quarter in QUARTERS]

    assert "32 of 32 1/3 points" in cr.score(renewed(Fraction(7, 3), "zero", rows))["lan"].ledger.text("en")


def test_a_newcomers_whole_standard_puts_nobody_behind():
    """Ha has 39 of 40 in Manner, and Lan 20 of 20."""
    bloc = amended([("lan", 0), ("ha", 1)])

    assert reasons(bloc, "lan").against_best == ()
    assert [(loss.node, loss.behind) for loss in reasons(bloc, "ha").against_best] == [("manner", 1), ("tasks", 1)]


def test_a_quarters_papers_have_no_criterion_of_july():
    bloc = amended()
    report = " ".join(paragraphs(paper(bloc, "bao-cao", "q1")))

    assert "Criteria: 1; standard points: 30." in report
    assert not re.search("Manner|Tasks|applies to no unit", report)
    assert worksheet(bloc, 1, "q1")[-2:] == [["Conduct", 30, 30, 27], ["1", "Content in all", 30, 30, 27]]


@pytest.mark.parametrize("bloc", [amended, promoted])
def test_the_years_report_calls_nobody_exempt_for_a_date(bloc):
    assert "exempt" not in " ".join(paragraphs(paper(bloc(), "bao-cao")))


def test_the_years_report_has_the_mean_standards():
    report = " ".join(paragraphs(paper(amended([("lan", 0), ("minh", 3), ("ha", 1)]), "bao-cao")))

    assert "standard points: 35. 1/3 units reached the standard points (35)." in report
    assert "Ha scored 39 (standard: 40); Lan scored 35; Minh scored 32" in report
    assert "Best: Lan (20 points)" in report
    assert "Best: Ha" not in report


def test_a_real_exemption_is_still_called_so():
    exemption = {"unit": "minh", "not_applicable:work@q1": "yes", "note": "Seconded"}
    report = " ".join(paragraphs(paper(amended(more_rows=[exemption]), "bao-cao")))

    assert report.count("1/2 units are exempt in part") == 2  # from Work, and so from its content
    assert "(standard after exemption: 47.5)" in report  # (0 + 70 + 60 + 60) / 4


def test_a_perfect_score_has_the_standard_points_in_the_workbook():
    rows = worksheet(amended(), 2)

    assert ["Work", 35, 35, 33.5] in rows
    assert ["2", "Content in all", 65, 65, 62] in rows
    assert MEAN in str(rows)
    assert OWN not in str(rows)


@pytest.mark.parametrize("bloc", [promoted, lambda: amended([("lan", 0), ("ha", 1)])])
def test_a_note_says_that_somebody_has_other_standard_points(bloc):
    assert OWN in str(worksheet(bloc(), 1))


def test_the_page_and_the_proposal_have_the_mean_standards():
    standings = cr.score(amended())

    assert [row.standard for row in spread(standings).rows] == [35, 65]
    assert re.search(r'class="quiet">\([^)]*\b65\b', render_page(standings, "en").decode())
    assert "Results: 65/65 points" in " ".join(paragraphs(paper(amended(), "to-trinh")))


def test_the_covenant_to_sign_states_each_tables_points_with_their_dates():
    cells = paragraphs(paper(amended(), "giao-uoc"))
    row = cells.index("Behaviour")

    assert cells[row + 1 : row + 3] == [
        "30 → 40",
        "30 points from 2026-01-01 to 2026-06-30; 40 points from 2026-07-01 to 2026-12-31",
    ]
    assert cells[cells.index("Results") + 1] == "70 → 60"


def test_a_heading_has_the_points_of_each_table():
    """Its criteria have 10 points until June, and then 10 + 20."""
    duties = m.Criterion("duties", "Duties", 30, criteria=[mark("files", 10), mark("calls", 20, valid=NEW)])
    covenant = cr.covenant_of("Staff", [duties, mark("rest", 20, valid=OLD)], periods=PERIODS)
    bloc = cr.load(covenant, registrations=[m.Registration("lan", "Lan")], reports=[{"unit": "lan", "files@q1": 9}])
    cells = paragraphs(paper(bloc, "giao-uoc"))
    standards = [
        row[row.index("Duties") + 1] for term in ("q1", None) for row in worksheet(bloc, 1, term) if "Duties" in row
    ]

    assert cells[cells.index("Duties") + 1] == "10 → 30"
    assert standards == [10, Fraction(10 + 30, 2)]
