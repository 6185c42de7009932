"""`core.per_case` takes points that were added up, and no other unit beside cases."""

from fractions import Fraction

import polars as pl
import pytest

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._office.cli import run

ROWS = [{"unit": "a", "minus": 7.5}, {"unit": "b", "minus": 240}, {"unit": "c", "minus": 0}]
TOTALS = {"a": 100 - Fraction(75, 10) / 2, "b": 0, "c": 100}


def conduct(unit="points", low=0, rule="core.per_case", setting="each"):
    """Return 100 points, less half a point for each of `minus`. Without a *unit*, that measure is not declared."""
    lines = [m.Line(award="core.full"), m.Line(penalty=rule, with_={setting: "0.5"}, from_={"count": "minus"})]
    measures = {"minus": m.Measure("Deductions", unit, low=low, high=500, decimals=1)} if unit else {}
    criterion = m.Criterion("1", "Conduct", 100, lines=lines, limits=m.Limits(floor=0))
    return cr.covenant_of("School", [criterion], measures=measures)


def totals(standings):
    return {result.unit: result.total for result in standings}


def test_summed_points_count_in_dicts_a_frame_a_record_and_a_proof():
    bloc = cr.load(conduct(), reports=ROWS)
    table = cr.score(conduct(), pl.DataFrame(ROWS)).table

    assert totals(cr.score(bloc)) == TOTALS
    assert dict(zip(table["unit"], map(Fraction, table["total"]), strict=True)) == TOTALS
    assert totals(cr.verify(cr.record(bloc)).standings) == TOTALS
    assert "0 refuted, 0 undecided" in repr(cr.prove(bloc))


@pytest.mark.slow
def test_summed_points_count_in_a_folder_and_a_workbook(tmp_path):
    folder = tmp_path / "folder"
    workbook = tmp_path / "workbook"
    for place in (folder, workbook):
        place.mkdir()
        (place / "reports.csv").write_text("unit,minus\na,7.5\nb,240\nc,0\n", encoding="utf-8")
    (folder / "covenant.yaml").write_text(m.to_yaml(conduct()), encoding="utf-8")

    assert run(["sheet", str(folder), "--out", str(workbook / "covenant.xlsx")]) == 0
    assert totals(cr.score(cr.load(folder))) == totals(cr.score(cr.load(workbook))) == TOTALS


@pytest.mark.parametrize(
    ("language", "words"), [("vi", "mỗi 1 điểm trừ 0,5 điểm"), ("en", "minus 0.5 points for each 1 point")]
)
def test_the_words_speak_of_points(language, words):
    assert words in cr.rule_in_words(conduct(), "1", language=language)


@pytest.mark.parametrize(
    ("terms", "code"),
    [
        ({"low": -5}, "E244"),
        ({"unit": "percent"}, "E243"),
        ({"rule": "core.if_any", "setting": "lose"}, "E243"),
        ({"unit": None}, "E157"),  # an undeclared count is whole
    ],
)
def test_what_is_no_sum_of_points_stays_refused(terms, code):
    problems = cr.check(conduct(**terms), reports=ROWS)
    assert {problem.code for problem in problems if problem.severity == "error"} == {code}
