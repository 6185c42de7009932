"""Months and quarters with classes of their own, and the year that counts them."""

import io
import pickle
from pathlib import Path

import docx
import pytest
from attrs import evolve
from tests.docs.pages import DOCS, blocks
from tests.support.quarters import (
    LATE,
    LEAVE,
    MONTHS,
    ONE_PLACE,
    QUARTERS,
    REPRIMANDED,
    awards,
    classes,
    covenant,
    decided,
    ladder,
    rows,
    year,
)

import covenant_rules as cr
from covenant_rules import model as m


def state(condition, marks, rules=None, **others):
    """Return whether `lan` meets *condition* in the year."""
    prize = m.AwardRule("prize", "Prize", [condition], None)
    bloc = year(awards(rules or m.PeriodRules(ladder()), awards=[prize]), lan=marks, **others)
    return cr.conclude(cr.score(bloc)).verdict("prize", "lan").state


def test_each_quarter_fills_its_quota_anew_and_needs_no_later_figures():
    bloc = year(awards(m.PeriodRules(ladder(ONE_PLACE))), lan=[96, 91], minh=[93, 95])

    assert [classes(bloc, quarter) for quarter in ("q1", "q2", "q3")] == [
        {"lan": "top", "minh": "good"},
        {"lan": "good", "minh": "top"},
        {},
    ]


def test_a_bare_measure_is_the_periods_own_figure():
    rules = m.PeriodRules(ladder(), vetoes=[LATE], vetoed="failed")
    late = {"unit": "lan", "period": "q2", "work": 95, "late": 1}
    bloc = year(awards(rules), lan=[95, None, 95], more=[late])

    assert [classes(bloc, quarter)["lan"] for quarter in QUARTERS[:3]] == ["top", "failed", "top"]
    assert bloc.warnings == ()  # the measure is in use


def test_over_covers_the_months_of_one_quarter():
    often_late = m.Named("late", "Late", [m.Measured("measure", ">= 2", "late", over="sum")])
    rules = m.PeriodRules(ladder(), of=QUARTERS, vetoes=[often_late], vetoed="failed")
    reports = [
        {"unit": "lan", "period": month, "work": 95, "late": int(month in ("t3", "t4", "t5"))} for month in MONTHS
    ]
    bloc = cr.load(covenant("month"), reports=reports, awards=awards(rules))

    assert [classes(bloc, term)["lan"] for term in ("q1", "q2", "t4..t6")] == ["top", "failed", "failed"]


def test_a_range_may_begin_and_end_with_quarters_of_months():
    reports = [{"unit": "lan", "period": month, "work": 5 * number} for number, month in enumerate(MONTHS, start=1)]
    bloc = cr.load(covenant("month"), reports=reports)

    totals = [cr.score(bloc, period=name)["lan"].total for name in ("q2..q4", "q3..q4", "t2..q2")]
    assert totals == [40, 47.5, 20]  # the means of months 4 to 12, 7 to 12, and 2 to 6
    for backwards in ("q3..q2", "t5..q1", "q2..t5"):
        with pytest.raises(cr.ReportError, match="E640"):
            cr.score(bloc, period=backwards)


def test_a_violation_counts_in_its_month_its_quarter_and_the_year():
    veto = {"vetoes": [REPRIMANDED], "vetoed": "failed"}
    facts = m.Facts(violations=[m.Violation("lan", "reprimand", period="Tháng 2")])
    months, quarters = m.PeriodRules(ladder(), **veto), m.PeriodRules(ladder(), of=QUARTERS, **veto)
    bloc = year(awards(months, quarters, classes=ladder(), facts=facts, **veto), by="month", lan=[95] * 12)

    failed = [term for term in (*MONTHS, *QUARTERS, None) if classes(bloc, term)["lan"] == "failed"]

    assert failed == ["t2", "q1", None]


def test_a_decision_and_a_raised_quota_count_only_where_they_say():
    quota = m.Quota("points", at_most=1, exception=m.Amount(at_most=2))
    facts = m.Facts(
        decided=[decided("lan", "done"), decided("lan", "Good", "q1")],
        exceptions=[m.Raised("top", "A good quarter", "Head", at_most=2, period="q3")],
    )
    bloc = year(awards(m.PeriodRules(ladder(quota)), classes=ladder(quota), facts=facts), lan=[96] * 4, minh=[93] * 4)

    assert [(given["lan"], given["minh"]) for given in (classes(bloc, term) for term in (*QUARTERS, None))] == [
        ("good", "top"),
        ("top", "good"),
        ("top", "top"),
        ("top", "good"),
        ("done", "top"),
    ]


def test_the_narrowest_list_of_a_group_counts_and_the_year_takes_the_undated_one():
    only_leaders = ladder(top=[m.Marked("group", "leaders")])
    groups = {"leaders": ["lan"], "leaders@q4": ["an"], "leaders@q2..q4": ["minh"]}
    policy = awards(m.PeriodRules(only_leaders), classes=only_leaders, facts=m.Facts(groups=groups))
    bloc = year(policy, lan=[95] * 4, minh=[95] * 4, an=[95] * 4)

    best = [unit for term in (*QUARTERS, None) for unit, name in classes(bloc, term).items() if name == "top"]

    assert best == ["lan", "minh", "minh", "an", "lan"]


@pytest.mark.parametrize(
    ("condition", "marks", "expected"),
    [
        (m.InPeriods("failed", count=2), [40, 95, 40, 95], "given"),
        (m.InPeriods("failed", running=1), [40, 95, 40, 95], "given"),
        (m.InPeriods("failed", running=2), [40, LEAVE, 40, 95], "given"),
        (m.InPeriods(["top", "good"], percent=50), [LEAVE, LEAVE, 75, 60], "given"),
        (m.InPeriods("top", count=">= 2", among=["q3", "q4"]), [95, 95, 95, 60], "refused"),
        (m.InPeriods("failed", running="< 2"), [40, 40], "refused"),
        (m.InPeriods("failed", running="< 2"), [40, 95, None, 95], "given"),
        (m.InPeriods("failed", running="< 2"), [40, None, 95, 95], "open"),
        (m.InPeriods("top", count=">= 2"), [60, 60, 60], "refused"),
    ],
    ids=repr,
)
def test_the_three_numbers_skip_leave_and_wait_only_for_what_matters(condition, marks, expected):
    assert state(condition, marks) == expected


def test_a_tie_for_the_last_place_is_surely_one_of_two_classes():
    tied = {"marks": [95] * 4, "rules": m.PeriodRules(ladder(ONE_PLACE)), "minh": [95] * 4}

    assert state(m.InPeriods(["top", "good"], count=4), **tied) == "given"
    assert state(m.InPeriods("top", count=0), **tied) == "open"


@pytest.mark.parametrize(
    ("rules", "expected"),
    [
        (m.PeriodRules(ladder()), "given"),
        (m.PeriodRules(ladder(), vetoes=[LATE], vetoed="failed"), "given"),
        (m.PeriodRules(ladder(), vetoes=[LATE], vetoed="none"), "open"),
        (m.PeriodRules(ladder(), unclassified=[m.Unclassified("late", "Late", LATE.when)]), "open"),
        (m.PeriodRules([m.ClassRule("top", "Top", ">= 90", quota=ONE_PLACE, otherwise="none"), *ladder()[1:]]), "open"),
    ],
)
def test_an_unreported_quarter_surely_has_a_class_unless_a_rule_can_leave_it_without(rules, expected):
    every_class = m.InPeriods(["top", "good", "done", "failed"], count=4)

    assert state(every_class, [75, 75, 75], rules, minh=[95] * 4) == expected


def test_months_whose_rules_changed_all_count():
    stricter = [m.ClassRule("top", "Top", ">= 95"), m.ClassRule("failed", "Failed", "< 95")]
    entries = (m.PeriodRules(ladder(), of=MONTHS[:3]), m.PeriodRules(stricter, of=MONTHS[3:]))
    bloc = year(awards(*entries, classes=ladder(top=[m.InPeriods("top", count=4)])), by="month", lan=[92] * 11 + [96])

    assert classes(bloc) == {"lan": "top"}


def test_the_year_counts_quarters_and_a_quarter_its_months():
    quarters = m.PeriodRules(ladder(top=[m.InPeriods("top", count=3)]), of=QUARTERS)
    policy = awards(quarters, m.PeriodRules(ladder()), classes=ladder(top=[m.InPeriods("top", count=3)]))
    bloc = year(policy, by="month", lan=[100, 85] + [100] * 10)

    assert [classes(bloc, term)["lan"] for term in ("t1", "q1", "q2", None)] == ["top", "good", "top", "top"]


def test_a_policy_is_refused_for_another_time_than_its_own():
    bloc = year(awards(classes=ladder()), lan=[95] * 4)
    first = cr.score(bloc, period="q1")

    for standings, policy in (
        (first, bloc.awards),
        (cr.score(bloc), first.bloc.awards),
        (cr.score(bloc, period="q2"), first.bloc.awards),
    ):
        with pytest.raises(cr.SpecError, match="E864"):
            cr.conclude(standings, policy)


def test_a_void_decision_in_a_quarter_stops_the_year_and_check_points_at_it():
    facts = m.Facts(decided=[decided("lan", "good"), decided("lan", "top", "q2"), decided("minh", "top", "q2")])
    policy = awards(m.PeriodRules(ladder(ONE_PLACE)), classes=ladder(), facts=facts)
    reports = rows(lan=[96] * 4, minh=[93] * 4)

    with pytest.raises(cr.SpecError, match="E680"):
        cr.conclude(cr.score(cr.load(covenant(), reports=reports, awards=policy)))
    problems = cr.check(covenant(), reports=reports, awards=policy)
    assert [problem.span.path for problem in problems if problem.code == "E680"] == ["facts.decided[2].class"]


def test_a_decided_year_is_pickled_with_its_reasons():
    bloc = year(awards(classes=ladder(top=[m.InPeriods("failed", count=0)])), lan=[40, 100, 100, 100])
    conclusions = cr.conclude(cr.score(bloc))

    assert pickle.loads(pickle.dumps(conclusions)).to_dict() == conclusions.to_dict()


def test_the_file_of_the_manual_decides_what_its_program_does(tmp_path):
    program, *_, file = (block.text for block in blocks(DOCS / "months.md"))
    page = {}
    exec(program, page)
    Path(tmp_path, "awards.yaml").write_text(file, encoding="utf-8")
    reports = rows(lan=[96, LEAVE, 92, 94], minh=[93, 91, 95, 90])
    reports = [{key: row[key] for key in row if key != "late"} for row in reports]

    from_file, from_program = (
        cr.load(page["covenant"], reports=reports, awards=policy)
        for policy in (tmp_path / "awards.yaml", page["awards"])
    )

    for term in (*QUARTERS, None):
        assert classes(from_file, term) == classes(from_program, term) != {}


# Words


@pytest.mark.parametrize(
    ("condition", "sentence"),
    [
        (m.InPeriods(["done", "failed"], count=0), "has no quarter classed “Done” or “Failed”. Actual: Quarter 3: Done."),
        (m.InPeriods("failed", count=0), "has no quarter classed “Failed”. Actual: none."),
        (m.InPeriods("top", count=">= 4"), "has at least 4 quarters classed “Top”. Actual: 3 of 4; the others are Quarter 3: Done."),
        (m.InPeriods("top", count="<= 2"), "has fewer than 3 quarters classed “Top”"),
        (m.InPeriods("top", running="< 2"), "never has 2 quarters in a row classed “Top”"),
        (m.Not(m.InPeriods("top", running="< 2")), "has at least 2 quarters in a row classed “Top”"),
        (m.InPeriods("top", percent=">= 80"), "has 80 % or more of the assessed quarters classed “Top”"),
        (m.InPeriods("top", count=1, among="q4"), "has just 1 quarter classed “Top” (counting only Quarter 4)"),
    ],
)  # fmt: skip
def test_a_reason_names_the_quarters_that_decide(condition, sentence):
    bloc = year(awards(classes=ladder(top=[condition])), lan=[100, 100, 69, 100])

    assert sentence in cr.conclude(cr.score(bloc)).why("lan", "top", language="en")


def test_an_open_quarter_is_named_as_such():
    bloc = year(awards(awards=[m.AwardRule("prize", "Prize", [m.InPeriods("failed", count=0)], None)]), lan=[95] * 3)

    assert "Quý IV: chưa xác định" in cr.conclude(cr.score(bloc)).why("lan", "prize")


def test_the_account_and_the_json_give_each_quarters_class_but_a_trial_does_not():
    bloc = year(awards(m.PeriodRules(ladder(ONE_PLACE))), lan=[96, 75, LEAVE], minh=[97, 40, 50])
    standings = cr.score(bloc)
    (lan,) = (unit for unit in standings.to_dict()["units"] if unit["unit"] == "lan")

    assert "Quarter 1: 96, Good; Quarter 2: 75, Good; Quarter 4: 0" in standings["lan"].ledger.text("en")
    assert [(lan["periods"][quarter] or {}).get("class") for quarter in QUARTERS] == ["good", "good", None, None]
    assert "Top" not in cr.evaluate(bloc, {f"work@{quarter}": 96 for quarter in QUARTERS}, unit="lan").text("en")
    assert "period" not in standings.to_dict()
    assert cr.conclude(cr.score(bloc, period="q1..q1")).to_dict()["period"] == "q1"


def words_of(paper):
    paragraphs = docx.Document(io.BytesIO(paper)).element.body.xpath(".//w:p")
    return "\n".join("".join(paragraph.xpath(".//w:t/text()")) for paragraph in paragraphs).replace("\xa0", " ")


def test_the_covenant_to_sign_states_the_rules_of_the_periods():
    early = m.PeriodRules(ladder(), of=["q1"])
    late = m.PeriodRules(ladder(top=[m.Marked("group", "heads")]), of=QUARTERS[1:], vetoes=[LATE], vetoed="failed")
    facts = m.Facts(groups={"heads": [], "heads@q3..q4": ["lan"]})
    bloc = year(awards(early, late, classes=ladder(top=[m.InPeriods("failed", count=0)]), facts=facts), lan=[95] * 4)

    words = words_of(cr.papers(cr.score(bloc), language="en")["giao-uoc.docx"])

    assert "Classes of Quarter 1: The class “Good” is given" in words
    assert (
        "Classes of Quarter 2, Quarter 3, Quarter 4: The veto “Late” applies to a unit that has a result of 1" in words
    )
    assert "(period" not in words
    assert "neither breaks nor lengthens a run" in words
    assert "has no quarter classed “Failed”" in words
    assert "In Quarter 3, Quarter 4, the group “heads” consists of: Lan" in words


def test_a_quarters_minutes_bear_its_name_and_call_people_people():
    bloc = year(lan=[95], minh=[95])

    minutes = words_of(cr.papers(cr.score(bloc, period="q1"), office={"kind": "staff"})["bien-ban.docx"])

    assert "chấm điểm Quý I" in minutes
    assert "2 người đồng hạng" in minutes
    assert "tổng kết" not in minutes


def test_staff_under_an_own_table_get_their_accounts_and_no_form_of_the_decree():
    bloc = year(lan=[95, 40, LEAVE, 75], minh=[80, 80, 80, 80])

    of_year = cr.papers(cr.score(bloc), office={"kind": "staff"})
    of_quarter = cr.papers(cr.score(bloc, period="q3"), office={"kind": "staff"})

    assert {"giao-uoc.docx", "giai-trinh-lan.docx", "giai-trinh-minh.docx"} <= of_year.keys()
    assert not [name for name in of_year if name.startswith("mau-")]
    assert "giai-trinh-lan.docx" in of_quarter  # although Lan was on leave


def test_the_years_form_of_a_civil_servant_gives_each_quarters_class():
    bloc = year(lan=[95, 40, LEAVE, 75])
    standings = cr.score(evolve(bloc, covenant=evolve(bloc.covenant, source="Nghị định 335/2025")))

    form = words_of(cr.papers(standings, office={"kind": "staff"}, language="en")["mau-02-lan.docx"])

    assert "Quarter 1\n95.00\nTop\nQuarter 2\n40.00\nFailed" in form
