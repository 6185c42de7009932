"""People see titles and decimals; programs keep ids and fractions. Expected figures are model-calculated."""

import re
from fractions import Fraction

import pytest
from tests.office.output.reading import printed, word_tables, word_text
from tests.office.output.small_year import AGAINST_PLAN, per_case, small_year

import covenant_rules as cr
from covenant_rules._analysis.impact import compare_editions
from covenant_rules._analysis.review import review_stages
from covenant_rules._engine.compiled.printed_numbers import rounded_percentages
from covenant_rules._explain.results.awards import why_lines
from covenant_rules._explain.results.standings import standings_notes
from covenant_rules._office.terminal.impact import print_impact
from covenant_rules._office.terminal.review import print_review

FULL = {"award": "core.full"}
RAW = re.compile(r"n_done|n_due|n_late|n_lost|xa-an|xa-binh|cong-viec|muc-1|core\.|@|≈|\d \d+/\d")
HALVES = [{"id": "k1", "title": "Spring", "weight": 1}, {"id": "k2", "title": "Autumn", "weight": 1}]


def paper(bloc, name="bao-cao-tong-ket.docx", **options):
    text = word_text(cr.papers(cr.score(bloc), language="en", **options)[name])
    assert not RAW.search(text)
    return text


@pytest.mark.parametrize(
    ("lines", "row", "expected"),
    [
        ([FULL, per_case("n_late", 1), per_case("n_lost", 2)], {"n_late": 0, "n_lost": 0},
         "Nothing that costs points; earns 100 points."),
        ([FULL, per_case("n_late", 1), per_case("n_lost", 2), per_case("n_due", 2)], {"n_late": 0, "n_lost": 0},
         "Due: not reported; the points are still open."),
        ([FULL, per_case("n_late", 1, at_most=3), per_case("n_lost", 2)], {"n_late": 7, "n_lost": 1},
         "Late reports: 7; lost files: 1; earns 100 points, a penalty of 5 (“late reports” alone: at most 3)."),
        ([{"award": "core.none_allowed", "from": {"count": "n_lost"}}], {"n_lost": 2},
         "Lost files: 2; earns 0 points."),
        ([{"award": "districts.universal_primary", "from": {"reached": "n_done", "communes": "n_due"}}], {"n_done": 38, "n_due": 39},
         "38 of 39 communes meet the standard (all must); earns 0 points."),
        ([AGAINST_PLAN], {"n_done": 2, "n_due": 200},
         "Done: 2, reaching 1 % of the plan (200), short of it by 99 %; earns 1 point."),
    ],
)  # fmt: skip
def test_a_sentence_is_true_as_it_is_read(lines, row, expected):
    account = cr.score(small_year(lines, [row]))["xa-an"].ledger.text("en", "cong-viec")
    assert expected in [line.strip() for line in account.splitlines()]


def test_a_year_with_periods_has_the_sums_of_each():
    def year(*figures):
        columns = ("n_done@k1", "n_due@k1", "n_done@k2", "n_due@k2")
        return small_year([AGAINST_PLAN], [dict(zip(columns, row, strict=True)) for row in figures], periods=HALVES)

    text = paper(year((30, 20, 10, 20), (30, 30, 35, 30)), previous=cr.score(year((20, 20, 9, 9), (20, 20, 9, 9))))
    assert "done (Spring) came to 60, reaching 120 % of the plan (50)" in text
    assert "; up 20 (50 %) on last year (40)." in text
    assert "done (Autumn) came to 45, reaching 90 % of the plan (50)" in text
    assert "1/2 units met and exceeded the target." in text
    assert "An\nSpring: done: 30" in text


@pytest.mark.usefixtures("as_a_large_bloc")
def test_units_are_counted_by_their_exact_points():
    rows = [{"n_done": done, "n_due": 100_000} for done in (75_000, 74_990, 10_000)]
    assert "1/3 units have 75 points or more; 2/3 units have 60 points or more." in paper(
        small_year([AGAINST_PLAN], rows)
    )


def test_a_proposal_without_a_policy_has_the_first_unit_and_names_no_award():
    text = paper(small_year([AGAINST_PLAN], [{"n_done": 5, "n_due": 8}, {"n_done": 9, "n_due": 8}]), "to-trinh.docx")
    assert re.search("Award: …+\nBình: 100.00 points, first of 2", text)
    assert "112.5 % of the plan" in text


def test_the_covenant_says_where_a_bonus_starts():
    settings = {"target": 700, "per": 1, "each": 1, "better": "higher", "steps_of": "part"}
    bonus = {"bonus": "core.exceed_relative", "with": settings, "from": {"actual": "n_done"}, "at_most": 5}
    files = cr.papers(cr.score(small_year([FULL, bonus], [{"n_done": 1}])))
    method = word_tables(files["giao-uoc.docx"])[-1][-1][-1]
    assert "vượt 700 thì cứ thêm 1% của mức đó cộng 1 điểm, phần lẻ tính theo tỷ lệ, tối đa 5 điểm" in method


def test_why_a_unit_is_not_classified_is_shown_by_title():
    bloc = small_year([AGAINST_PLAN], [{"n_done": 1}, {"n_done": 1, "n_due": 3}], when_missing="not_classified")
    standings = cr.score(bloc)
    assert standings["xa-an"].card.status_reason.vi == "thiếu số liệu bắt buộc của “Work”"
    assert "cong-viec" in standings["xa-an"].card.because.en
    for text in (paper(bloc), standings["xa-an"].ledger.text("en"), cr.render(standings, "html").decode()):
        assert "required evidence of “Work” is missing" in text
    assert "units that are not classified: An." in paper(bloc)
    assert not RAW.search(standings._repr_html_())


def test_an_awaited_figure_is_shown_by_title():
    line = {"award": "districts.jobs", "from": {"found": "n_done", "plan": {"bloc": "maximum", "of": "n_due"}}}
    standings = cr.score(small_year([line], [{"n_done": 1, "n_due": 2}, {"n_done": 1}]))
    assert "wait for “Due” of: Bình" in [*standings_notes(standings, with_advice=True)][-1].en


def test_a_reason_does_not_round_a_miss_into_a_hit():
    award = {
        "id": "co",
        "title": "Flag",
        "when": [{"points": {"of": "cong-viec", "is": ">= 90"}}],
        "quota": {"at_most": "none"},
    }
    policy = {"covenant": "k", "compare": "exact", "awards": [award]}
    bloc = small_year([AGAINST_PLAN], [{"n_done": 26_999, "n_due": 30_000}], awards=policy)
    conclusions = cr.conclude(cr.score(bloc))
    verdict = conclusions.verdict("co", "xa-an")
    text = "\n".join(why_lines(conclusions, verdict, "en"))
    assert "points of “Work”: 89.997" in text
    assert not RAW.search(text)
    assert verdict.facts[0].value.exact == Fraction(26_999, 300)


def test_a_review_has_titles_and_shows_what_a_cap_took():
    rows = [{"unit": "xa-an", "stage": stage, "n_late": late} for stage, late in (("self", 1), ("final", 9))]
    bloc = small_year([FULL, per_case("n_late", 2)], rows, criterion={"limits": {"penalty": 10}})
    text = printed(print_review, review_stages(bloc), "en", "xa-an")
    assert re.search(r"line 2, penalty +−2.00 +−18.00", text)
    assert re.search(r"caps, scaling and rounding +0.00 +8.00", text)
    assert not RAW.search(text + printed(print_review, review_stages(bloc), "en", None))


def test_a_review_shows_agreed_points():
    rows = [
        {"unit": "xa-an", "stage": "self", "measure": "n_late", "value": 1, "note": ""},
        {"unit": "xa-an", "stage": "final", "measure": "agreed:cong-viec", "value": 90, "note": "the meeting"},
    ]
    text = printed(print_review, review_stages(small_year([FULL, per_case("n_late", 2)], rows)), "en", None)
    assert "points agreed for “Work”" in text
    assert "(−8.00)" in text


def test_a_difference_of_editions_has_titles():
    rows = [{"n_late": 2, "n_lost": 3}]
    any_case = {"penalty": "core.if_any", "with": {"lose": 1}, "from": {"count": "n_late"}}
    old = small_year([FULL, per_case("n_late", 1), per_case("n_lost", 1)], rows)
    new = small_year(
        [FULL, per_case("n_lost", 2), any_case], rows, when_missing="zero", criterion={"not_applicable": "full"}
    )
    text = printed(print_impact, compare_editions(old, new), "en")
    for change in (
        "Work (line 2, penalty)",
        "Per case → If there is any case",
        "→ “Lost files”",
        "→ give and take nothing",
    ):
        assert change in text
    assert re.search(r"An +95.00 +93.00 +−2.00", text)
    assert not RAW.search(text)


@pytest.mark.parametrize("counts", [(1, 1, 1), (1, 1, 1, 3), (1, 99_998), (7,)])
def test_the_shares_of_scenarios_add_up_and_hide_none(counts):
    shares = [Fraction(count, sum(counts)) for count in counts]
    rounded = rounded_percentages(shares)
    assert sum(rounded) == 100
    for percent, share in zip(rounded, shares, strict=True):
        assert percent > 0
        assert abs(percent - 100 * share) < Fraction(1, 10)


def beyond_target(effect, better, rule="core.exceed_points"):
    settings = {"target": 200, "per": 2, "each": 1, "better": better, "steps_of": "whole"}
    return {effect: rule, "with": settings, "from": {"actual": "n_done"}, "at_most": 50}


def test_a_target_of_bonus_and_penalty_alone_is_still_a_target():
    lines = [FULL, beyond_target("bonus", "higher", "core.exceed_relative"), beyond_target("penalty", "lower")]
    bloc = small_year(lines, [{"n_done": done} for done in (210, 200, 199)])
    assert "2/3 units met the target, and 1 of them exceeded it." in paper(bloc)
    assert "Work: done: 210" in paper(bloc, "to-trinh.docx")
    covenant = paper(bloc, "giao-uoc.docx")
    assert "+ Each full 2 % of 200 by which the result exceeds it adds 1 point" in covenant
    assert "Each full 2 below 200 deducts 1 point" in covenant


def test_the_threshold_of_a_bonus_is_no_missed_target():
    settings = {"over": 92, "first": 1, "step": 1, "each": 1}
    bonus = {"bonus": "core.stepped", "with": settings, "from": {"value": "n_done"}, "at_most": 5}
    text = paper(small_year([FULL, bonus], [{"n_done": 80}]))
    assert "Done\nPoints\nAn\n80\n" in text
    assert "target" not in text


def test_a_report_does_not_recite_the_rules_of_an_imported_table():
    measures = {"n_late": {"title": "Mỗi báo cáo chậm trừ 2 điểm.", "unit": "count", "low": 0, "high": 9}}
    text = paper(small_year([FULL, per_case("n_late", 2)], [{"n_late": 0}, {"n_late": 3}], measures=measures))
    assert "mỗi báo cáo" not in text.lower()
    assert text.count("An scored 100; Bình scored 94") == 1
    assert "Unit\nPoints\nAn\n100\nBình\n94\n" in text


def test_the_loser_of_a_tie_learns_to_whom_and_why():
    ranking = {"method": "competition", "precision": "rounded", "ties": "shared", "tie_breakers": ["penalty"]}
    rows = [{"n_done": done, "n_due": 100, "n_late": late} for done, late in ((93, 3), (91, 1), (80, 0))]
    bloc = small_year([AGAINST_PLAN, per_case("n_late", 1)], rows, ranking=ranking)
    assert re.findall(".*same total.*", paper(bloc, "bien-ban.docx")) == [
        "An has the same total as Bình, and follows it by the penalty (3 against 1)"
    ]
    assert "is broken by the penalty (the lower goes first)." in paper(bloc, "giao-uoc.docx")


def test_papers_name_a_shared_rank_and_a_missing_figure():
    assert "first of 2 (shared)" in paper(small_year([AGAINST_PLAN], [{"n_done": 1, "n_due": 1}] * 2), "to-trinh.docx")
    assert "An, Bình: the total is a range, for lack of “Due”" in paper(small_year([AGAINST_PLAN], [{"n_done": 1}] * 2))


@pytest.mark.parametrize("arithmetic", [False, True])
def test_an_account_prints_no_id_that_the_import_made_up(arithmetic):
    (result,) = cr.score(small_year([FULL, per_case("n_late", 1)], [{"n_late": 1}]))
    lines = [line.strip() for line in result.ledger.text("en", arithmetic=arithmetic).splitlines()]
    assert "All: 99 of 100 points" in lines
    assert "cong-viec Work: 99 of 100 points" in lines
