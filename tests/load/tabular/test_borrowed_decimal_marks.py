"""A unit's figure does not depend on another unit's spelling without a warning, and in a program's rows never."""

from fractions import Fraction

import polars as pl
import pytest

import covenant_rules as cr
from covenant_rules import model


def covenant(decimals=3, high=50_000):
    roads = cr.Criterion("1.1", "Đường", 10, rule="core.achievement", with_={"target": 20}, from_={"actual": "km"})
    lanes = cr.Criterion("1.2", "Ngõ", 10, rule="core.achievement", with_={"target": 1}, from_={"actual": "lanes"})
    measures = {
        "km": model.Measure("Km đường", "number", low=0, high=high, decimals=decimals),
        "lanes": model.Measure("Km ngõ", "number", low=0, high=100, decimals=1),
    }
    contents = [model.Content("1", "Nhiệm vụ", 20, [roads, lanes])]
    return model.Covenant(
        "k", "2026", "Khối", contents=contents, measures=measures, when_missing="pending", **model.USUAL
    )


def about_marks(warnings):
    return [warning.code for warning in warnings if warning.code in ("W164", "W168")]


@pytest.mark.parametrize(
    ("measure", "own", "other", "km", "warnings"),
    [
        ({}, ("12.345", "1"), "3,5", 12345, ["W168"]),
        ({}, ("12.345", "1"), "3.5", Fraction("12.345"), ["W168"]),
        ({}, ("12,345", "1"), "3.5", 12345, ["W168"]),
        ({"decimals": 2}, ("1.250", "1"), "3,5", 1250, ["W168"]),
        ({}, ("12.345", "1,5"), "3,5", 12345, []),
        ({}, ("12.3450", "1"), "3,5", Fraction("12.345"), []),
        ({"high": 100}, ("12.345", "1"), "3,5", Fraction("12.345"), []),
        ({"decimals": 0}, ("12.345", "1"), "3,5", 12345, []),
    ],
)
def test_frames_warn_where_the_mark_is_borrowed(measure, own, other, km, warnings):
    rows = [{"unit": "a", "km": own[0], "lanes": own[1]}, {"unit": "b", "km": "20", "lanes": other}]

    bloc = cr.load(covenant(**measure), reports=pl.DataFrame(rows))
    scores = cr.score(cr.load(covenant(**measure)), pl.DataFrame(rows))

    assert bloc.reports[0].values["km"] == km
    assert about_marks(bloc.warnings) == warnings
    assert about_marks(scores.warnings) == warnings


@pytest.mark.parametrize("other", ["3,5", "3.5"])
@pytest.mark.parametrize(("measure", "typed"), [({}, "1.200"), ({}, "12,345"), ({"decimals": 2}, "1.250")])
def test_another_unit_settles_no_figure_in_the_rows_of_a_program(measure, typed, other):
    own = [{"unit": unit, "km": typed, "lanes": "1"} for unit in "ab"]
    rows = [*own, {"unit": "c", "km": "20", "lanes": other}]

    def errors_in(rows):
        problems = cr.check(covenant(**measure), reports=rows)
        return [(problem.code, problem.loc) for problem in problems if problem.severity == "error"]

    assert errors_in(rows) == errors_in(own)
    assert [loc for _, loc in errors_in(rows)] == [("reports", 0, "km"), ("reports", 1, "km")]
    assert [cell.unit for cell in cr.score(cr.load(covenant(**measure)), rows).bad] == ["a", "b"]


@pytest.mark.parametrize(
    ("measure", "lanes", "km"), [({}, "1,5", 12345), ({"decimals": 0}, "1", 12345), ({"high": 100}, "1", "12.345")]
)
def test_a_row_that_is_clear_by_itself_is_read(measure, lanes, km):
    rows = [{"unit": "a", "km": "12.345", "lanes": lanes}, {"unit": "b", "km": "20", "lanes": "3,5"}]

    assert cr.load(covenant(**measure), reports=rows).reports[0].values["km"] == Fraction(km)


def test_a_frame_of_pandas_with_a_mixed_column_is_one_table():
    frame = pl.DataFrame({"unit": ["a", "b"], "lanes": ["1", "3,5"]}).to_pandas().assign(km=["12.345", 20])

    bloc = cr.load(covenant(), reports=frame)

    assert bloc.reports[0].values["km"] == 12345
    assert about_marks(bloc.warnings) == ["W168"]


@pytest.mark.parametrize("other", ["3,5", "3.5"])
def test_another_unit_settles_no_agreed_points_in_the_rows_of_a_program(other):
    marked = cr.covenant_of("Marks", [cr.Criterion("work", "Work", 1000, graded=0.5)])

    def rows(points):
        return [{"unit": "a", "agreed:work": points, "note": "Meeting"}, {"unit": "b", "work": other}]

    with pytest.raises(cr.CovenantError, match=r"1\.000"):
        cr.load(marked, reports=rows("1.000"))
    assert cr.load(marked, reports=rows("26.125")).reports[0].stated["work"] == Fraction("26.125")


@pytest.mark.parametrize(("own", "refused"), [("1200", ["a"]), ("1200,5", [])])
def test_another_unit_settles_no_target_in_the_rows_of_a_program(own, refused):
    roads = cr.Criterion("km", "Roads", 10, rule="core.achievement", with_={"target": "registered"})
    rows = [{"unit": "a", "km": own, "target:km.target": "2.000"}, {"unit": "b", "km": "3,5", "target:km.target": "4"}]

    scores = cr.score(cr.load(cr.covenant_of("Roads", [roads])), rows)

    assert [cell.unit for cell in scores.bad] == refused


@pytest.mark.parametrize(("typed", "refused"), [("1.500", ["a"]), ("26.125", []), ("1500", [])])
def test_another_unit_settles_no_entered_points_in_the_rows_of_a_program(typed, refused):
    work = cr.Criterion("work", "Work", 2000, rule="core.percentage")
    rows = [{"unit": "a", "points:work": typed}, {"unit": "b", "work": "35.5"}]

    scores = cr.score(cr.load(cr.covenant_of("Work", [work])), rows)

    assert [cell.unit for cell in scores.bad] == refused
