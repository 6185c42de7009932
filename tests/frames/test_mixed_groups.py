"""Rows with their points in different columns share one formula, and each gets what its own formula gives.

`python -m tests.frames.test_mixed_groups FIRST LAST` runs more seeds. Expected values are model-labelled.
"""

import sys
from fractions import Fraction
from unittest.mock import patch

import polars as pl
import pytest
from attrs import evolve
from tests.frames.dirty_tables import ONLY_COLUMNS, UNIT_BY_UNIT
from tests.frames.frames import expected, got
from tests.frames.tables_in_points import table_in_points, without_refused_cells
from tests.properties.effort import examples
from tests.support.shortcuts import replaced
from tests.support.years import load_without_lints

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._engine.scoring import compiled
from covenant_rules._frames import scorer
from covenant_rules._frames.checking import covering_rows
from covenant_rules._frames.exact.plan import Plan

NAMES = [f"person {number}" for number in range(9)]
OWN_GROUPS = {"_frames.scores.mixed_groups.WORTH_A_PROGRAM": 0}


def outcome(signed, table, **options):
    scores = cr.score(signed, table, ledger=True, **options)
    return scores.table.schema, scores.table.rows(), scores.bad, scores.warnings


def assert_mixed_equals_own(signed, table):
    with replaced(OWN_GROUPS):
        own = outcome(signed, table)
    assert outcome(signed, table) == own


def compare(seed):
    year, table = table_in_points(seed)
    signed = evolve(load_without_lints(year), warnings=())
    # A small table takes the ways of a large one, and is not read again unit by unit for a refused cell.
    as_if_large = {"_frames.batch._rereading_may_help": lambda *_: False}
    if seed % 2:
        as_if_large |= {"_frames.exact.plan.FEW_ROWS": 0, "_frames.scores.divided_rows.FEW_ROWS": 0}
    if seed % 3 == 0:
        as_if_large["_frames.tables.CHUNK"] = 7
    with replaced(as_if_large):
        assert_mixed_equals_own(signed, table)
        accepted = without_refused_cells(signed, table)
        if accepted is None:
            return
        assert_mixed_equals_own(signed, accepted)
        rows = got(cr.score(signed, accepted, ledger=True, decimals=None))
    # While a figure is missing, columns may prove a narrower range than a folder does.
    for unit, row in expected(cr.with_frame(signed, accepted)).items():
        settled = ["status", "total", *(name for name in row if ":" in name and row[name] is not None)]
        assert {name: rows[unit][name] for name in settled} == {name: row[name] for name in settled}


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(examples(400)))
def test_a_mixed_group_equals_each_rows_own_group(seed):
    compare(seed)


def marks(*others, **terms):
    return cr.covenant_of("Marks", [*(m.Criterion(name, "Work", 10, graded=1) for name in "abcd"), *others], **terms)


def frame(units, blank=None, **columns):
    """Each bit of a row's number leaves one criterion blank, and the others have 9 points."""
    points = {
        f"points:{name}": [blank if number >> bit & 1 else "9" for number in range(len(units))]
        for bit, name in enumerate("abcd")
    }
    return pl.DataFrame({"unit": units, **points, **columns})


@pytest.mark.parametrize("blank", [None, ""])
def test_other_blanks_need_no_further_formula(blank):
    covenant = marks(edition=repr(blank))

    with patch.object(compiled, "build_whole_formula", wraps=compiled.build_whole_formula) as build:
        table = cr.score(covenant, frame(range(9), blank, bloc=[7] * 9)).table

    blanks = [number.bit_count() for number in range(9)]
    assert table.select("low", "high").rows() == [(36 - 9 * count, 36 + count) for count in blanks]
    assert len([call for call in build.call_args_list if call.args[1]]) == 1


@pytest.mark.parametrize(
    "given",
    [
        frame(NAMES),
        frame(range(9), bloc=[7, 8, 9] * 3),
        frame(["An  Bình ", *NAMES[:8]], bloc=["Cụm 1"] * 8 + ["cụm 1"]),
        frame([None, *NAMES[:8]]),
        frame(NAMES).with_columns(pl.Series("points:a", ["99", *["9"] * 8])),
    ],
    ids=["names", "integers", "spellings", "a blank name", "a wrong cell"],
)
def test_rows_names_and_types_are_those_of_own_groups(given):
    assert_mixed_equals_own(marks(), given)
    assert cr.score(marks(), given).table["unit"].equals(given["unit"])


def test_a_refused_cell_names_an_untidy_unit_as_it_came():
    given = frame(["An  Bình ", *NAMES[:8]]).with_columns(pl.Series("points:a", ["99", *["9"] * 8]))

    assert [(cell.unit, cell.column) for cell in cr.score(marks(), given).bad] == [("An  Bình ", "points:a")]


@pytest.mark.parametrize("others", [0, 2000])
def test_agreed_points_without_a_note_in_a_long_table_are_asked_for_their_reason(others):
    rows = [{"unit": "an", "measure": measure, "value": 8} for measure in ("agreed:a", "points:b", "c", "d")]
    rows += [{"unit": f"unit-{number}", "measure": "points:b", "value": 8} for number in range(others)]

    assert [cell.found.code for cell in cr.score(marks(), pl.DataFrame(rows)).bad] == ["E519"]


@pytest.mark.parametrize("decimals", [1, 3])
def test_a_typed_target_is_read_with_the_decimal_mark_of_the_table(decimals):
    revenue = m.Criterion(
        "e", "Thu", 10, rule="core.achievement", with_={"target": "registered"}, from_={"actual": "x"}
    )
    covenant = marks(revenue, measures={"x": m.Measure("Thu", "money", low=0, high=10**7, decimals=decimals)})
    figures = {"x": ["900"] + ["810,5"] * 8, "target:e.target": ["1.250"] + ["800"] * 8}

    assert cr.score(covenant, frame(NAMES, **figures)).table["total"][0] == 36 + Fraction(10 * 900, 1250)


def test_a_blank_under_points_sends_no_row_the_slow_way():
    share = m.Line(award="core.percentage", from_={"value": "rate"})
    fine = m.Line(penalty="core.per_case", with_={"each": 1}, from_={"count": "late"}, only_if="full")
    measures = {
        "rate": m.Measure("Rate", "percent", low=0, high=100),
        "late": m.Measure("Late", "count", low=0, high=3),
    }
    covenant = marks(m.Criterion("e", "Files", 10, lines=[share, fine]), measures=measures)
    given = frame(
        range(64), **{"points:e": [7, None] * 32, "rate": [None, 80] * 32, "late": [None, 0] * 32, "points:a": 9}
    )

    with patch.object(Plan, "_run_row_by_row", autospec=True, side_effect=Plan._run_row_by_row) as slow_way:
        table = cr.score(covenant, given).table

    assert table["low"].head(2).to_list() == [36 + 7, 36 + 8]
    assert not [call for call in slow_way.call_args_list if "total" in call.args[2]]


def test_agreed_points_need_no_band_for_the_figures_under_them():
    bands = {"table": {"<= 89": 0, ">= 90": 10}}
    banded = m.Criterion(
        "e", "Files", 10, rule="core.banded", with_=bands, from_={"value": {"least": ["whole", "fine"]}}
    )
    measures = {
        name: m.Measure(name, "percent", low=0, high=100, decimals=d) for name, d in (("whole", 0), ("fine", 1))
    }
    covenant = marks(banded, measures=measures)
    # The first row's 89.5 lies between the two bands.
    columns = {"agreed:e": [5] + [None] * 8, "whole": [95] * 9, "fine": [89.5] + [95] * 8, "note": ["The meeting"] * 9}

    scores = cr.score(covenant, frame(NAMES, **columns))

    assert scores.table["low"].head(2).to_list() == [36 + 5, 27 + 10]
    assert scores.bad == ()


MONTHS = ("t1", "t2", "t3")
STAFF = cr.covenant_of(
    "Staff",
    [m.Criterion(name, "Work", 10, graded=1, not_applicable="drop") for name in ("conduct", "files", "team")],
    posts={"clerk": ["files"], "leader": ["team"]},
    periods=[m.Period(month, month, 1) for month in MONTHS],
)


def staff(count):
    """Return people who are promoted in the last month, and their cells: 8 points, or 5 where a meeting agreed them."""
    people = [m.Registration(f"p{n}", f"Person {n}", post={"t1": "clerk", "t3": "leader"}) for n in range(count)]
    keys = [(name, month) for month in MONTHS for name in ("conduct", "team" if month == "t3" else "files")]
    cells = []
    for number, person in enumerate(people):
        for place, (name, month) in enumerate(keys):
            kind, points = ("agreed", 5) if place == number % 8 else ("points", 8)
            cells.append({"unit": person.unit, "period": month, "measure": f"{kind}:{name}", "value": points})
    return cr.load(STAFF, registrations=people), pl.DataFrame(cells).with_columns(note=pl.lit("The meeting"))


def in_layout(cells, layout):
    if "period" not in layout:
        cells = cells.with_columns(measure=pl.format("{}@{}", "measure", "period")).drop("period")
    return cells if "long" in layout else cells.pivot("measure", values="value")


LAYOUTS = ["wide", "long", "wide by period", "long by period"]


@pytest.mark.parametrize("layout", LAYOUTS)
def test_stated_and_agreed_points_stay_in_columns(layout):
    bloc, cells = staff(40)

    with (
        replaced(ONLY_COLUMNS),
        patch.object(scorer, "judge_rows") as judged,
        patch.object(covering_rows, "settle") as settled,
    ):
        scores = cr.score(bloc, in_layout(cells, layout))

    assert scores.table["total"].to_list() == ([15] * 6 + [16] * 2) * 5
    assert (scores.bad, scores.warnings, judged.called, settled.called) == ((), (), False, False)


@pytest.mark.parametrize("layout", LAYOUTS)
def test_wrong_agreed_points_refuse_only_their_own_row(layout):
    bloc, cells = staff(40)
    unit = pl.col("unit")
    is_agreed = pl.col("measure").str.starts_with("agreed:")
    twice = cells.filter(is_agreed & (unit == "p1")).with_columns(measure=pl.lit("points:files"))
    cells = pl.concat([cells, twice]).with_columns(
        note=pl.when(unit != "p2").then("note"), value=pl.when(is_agreed & (unit == "p3")).then(11).otherwise("value")
    )
    outcomes = []

    for way in (ONLY_COLUMNS | {"_frames.batch._rereading_may_help": lambda *_: False}, UNIT_BY_UNIT):
        with replaced(way):
            scores = cr.score(bloc, in_layout(cells, layout))
        problems = {(cell.unit, cell.row, cell.found.code, cell.found.span.column) for cell in scores.bad}
        outcomes.append((scores.table.rows(), problems, [warning.code for warning in scores.warnings]))

    assert outcomes[0] == outcomes[1]
    assert {(cell.unit, cell.found.code) for cell in scores.bad} == {("p1", "E511"), ("p2", "E519")}
    assert [warning.code for warning in scores.warnings] == ["W645"]


def subtotals(row_count, *, has_blanks):
    """Each second subtotal is a point too low. A blank in the other content tells the sets apart."""
    criteria = [m.Criterion(name, "Work", 10, graded=1) for name in "abcdefghij"]
    contents = [m.Content("1", "First", 20, criteria[:2]), m.Content("2", "Second", 80, criteria[2:])]
    rows = []
    for number in range(row_count):
        pattern = number if has_blanks else number // 2 % 2
        second = {f"points:{name}": None if pattern >> bit & 1 else 9 for bit, name in enumerate("cdefghij")}
        rows.append({"unit": f"u{number}", "points:1": 18 - number % 2, "points:a": 9, "points:b": 9, **second})
    return cr.covenant_of("Subtotals", contents), pl.DataFrame(rows)


@pytest.mark.parametrize("has_blanks", [True, False])
def test_only_the_subtotals_that_do_not_add_up_are_judged_one_by_one(has_blanks):
    with patch.object(covering_rows, "settle", wraps=covering_rows.settle) as judged:
        scores = cr.score(*subtotals(240, has_blanks=has_blanks))

    assert [(cell.unit, cell.found.code) for cell in scores.bad] == [(f"u{n}", "E508") for n in range(1, 240, 2)]
    assert judged.call_count == len(scores.bad)


def test_a_blank_that_loses_points_is_named_only_where_no_points_cover_it():
    late = m.Criterion("e", "Late", 10, rule="core.declining", with_={"each": 1}, when_missing="zero")
    given = frame(NAMES, **{"points:e": [10, None, 10] * 3, "e": [None, None, 0] * 3})

    warned = [warning.values["unit"].en for warning in cr.score(marks(late), given).warnings if warning.code == "W529"]

    assert warned == NAMES[1::3]


if __name__ == "__main__":
    for seed in range(*map(int, sys.argv[1:])):
        print(seed, end="\r")
        compare(seed)
