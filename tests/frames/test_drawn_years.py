"""Whole years with every feature: a table gets the results, ranges and warnings of the folder.

`python -m tests.frames.test_drawn_years FIRST LAST` runs more seeds.
"""

import sys

import polars as pl
import pytest
from attrs import evolve
from tests.frames.frames import expected, got, rows_of, same
from tests.support.shortcuts import replaced
from tests.support.years import load_without_lints, year_of

import covenant_rules as cr
from covenant_rules._frames.exact import plan
from covenant_rules._testing.years.links import draw_linked_year
from covenant_rules._testing.years.strategy import seeded_tape

pytestmark = pytest.mark.bulk


def compare(seed):
    year = year_of(seed)
    if not year.reports:
        return
    signed = evolve(year.load(), reports=(), warnings=())
    rows = rows_of(year, signed, seed)
    try:
        folder = cr.with_frame(signed, rows)
    except cr.CovenantError:  # a row that others need was dropped
        return
    scores = cr.score(signed, pl.DataFrame(rows), ledger=True, decimals=None, all_registered=True)
    assert scores.bad == ()
    table = got(scores)
    for unit, row in expected(folder).items():
        assert {name: (value, table[unit][name]) for name, value in row.items() if table[unit][name] != value} == {}
    assert {warning.code for warning in scores.warnings} == {warning.code for warning in folder.warnings}


@pytest.mark.parametrize("seed", range(40))
def test_a_table_gets_what_the_folder_gets(seed, monkeypatch):
    monkeypatch.setattr(plan, "FEW_ROWS", 0)
    compare(seed)


@pytest.mark.parametrize("seed", range(8))
def test_a_table_gets_the_linked_figures_of_the_folder(seed):
    year = draw_linked_year(seeded_tape(seed), year_of(seed))
    bloc = load_without_lints(year)
    rows = year.reports or [{"unit": bloc.registrations[0].unit}]
    assert same(expected(bloc), got(cr.score(bloc, pl.DataFrame(rows), ledger=True, decimals=None)))


def wide_frame(year):
    """Return a row for each unit. Each column of short numbers has floats, as a program would give them."""
    rows = {}
    for row in year.reports:
        rows.setdefault(row["unit"], {"unit": row["unit"], "note": "The meeting"})[row["measure"]] = row["value"]
    texts = pl.DataFrame(list(rows.values()), infer_schema_length=None)
    numbers = [column for column in texts.drop("unit") if column.str.contains(r"^-?\d{1,9}(\.\d{1,4})?$").all()]
    return texts.with_columns(column.cast(pl.Float64) for column in numbers)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(9))
def test_a_changing_year_in_floats_gets_what_its_dicts_get(seed):
    """These years have dated criteria and lines, posts and leave, and every third has links."""
    year = year_of(seed, by_period=True, linked=seed % 3 == 0, complete=seed % 2 == 0, without={"mergers", "tasks"})
    bloc = load_without_lints(year)
    frame = wide_frame(year)

    for many in (1, sys.maxsize):  # with the quick ways of long tables, and without them
        limits = ("reading.packing.MANY_CELLS", "reading.usual_names.MANY_NAMES")
        with replaced({f"_frames.{limit}": many for limit in limits} | {"_frames.exact.plan.FEW_ROWS": 0}):
            scores = cr.score(bloc, frame, ledger=True, decimals=None, all_registered=True)
        assert scores.bad == ()
        assert same(expected(bloc), got(scores))


if __name__ == "__main__":
    plan.FEW_ROWS = 0
    for seed in range(*map(int, sys.argv[1:])):
        print(seed, end="\r")
        compare(seed)
