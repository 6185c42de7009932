"""The units of a table that is pivoted: their order, names and blocs, and the rows that fit no unit."""

from __future__ import annotations

from collections.abc import Iterator

import numpy as np
import polars as pl
from attrs import frozen

from covenant_rules.columns.arrays import Ints, Mask
from covenant_rules.columns.cells import BadCell, Finding
from covenant_rules.columns.owners import Owners, settle_units, split_unit_warnings
from covenant_rules.columns.sources import ROW
from covenant_rules.files.reports.consistency import TWO_BLOCS
from covenant_rules.files.reports.drafts import BLANK_UNIT
from covenant_rules.files.tabular.cells import BLOC, UNIT
from covenant_rules.text.diagnostics import diagnostic


@frozen(eq=False)
class Units:
    """The units that have a row at a stage that counts.

    Attributes:
        table: the first `ROW`, the `unit` and the `bloc` of each, in the order of the earliest such stage.
        unit_of: for each row of those stages, its unit's index in *table*.
        has_owner: the rows whose cells are to be read.
        refusals: the refused rows, by their positions.
        claimants: the indexes of the namesakes that may own a refused row.
        absent: the names of the units that have rows only at other stages.
        has_filled_blocs: whether some row got its bloc from another.
        has_respelt_names: whether some unit or its bloc is written in two ways.
    """

    table: pl.DataFrame
    unit_of: Ints
    has_owner: Mask
    refusals: list[tuple[int, BadCell]]
    claimants: Ints
    warnings: list[Finding]
    absent: pl.Series
    has_filled_blocs: bool
    has_respelt_names: bool


def units_of(
    rows: pl.DataFrame,
    key_of: Ints,
    stage_of: Ints,
    stage_count: int,
    *,
    are_registered: bool,
    like_folder: bool,
) -> Units:
    """Return the units of *rows*. The stages that count are those with numbers below *stage_count*."""
    owners = settle_units(rows, key_of, stage_of, are_registered=are_registered)
    is_counted = stage_of < stage_count
    owner_of = owners.unit_of.copy()
    blanks = {BLOC: owners.unowned}
    if like_folder:  # which gives one refused unit for all rows without a name
        nameless = blanks[UNIT] = np.flatnonzero((rows[UNIT] == "").to_numpy() & is_counted)
        owner_of[nameless] = owner_of[nameless[:1]]
    refusals = list(_rows_under_another_bloc(rows, owners))
    has_owner = is_counted.copy()
    for column, positions in blanks.items():
        has_owner[positions] = False
        error = diagnostic(BLANK_UNIT, column=column)
        for position in positions.tolist():
            cell = BadCell(rows[ROW][position] + 1, column, rows[column][position], error)
            refusals.append((position, cell))

    first_rows = _first_rows(owner_of, stage_of, stage_count)
    listed = owner_of[first_rows]
    index_of_owner = np.full(int(owner_of.max(initial=0)) + 1, -1, np.int32)  # -1 is not listed
    index_of_owner[listed] = np.arange(len(listed))
    unit_of = index_of_owner[owner_of]
    claims = owners.claims.filter(is_counted[owners.claims["position"].to_numpy()])
    claimants = index_of_owner[claims[UNIT].to_numpy()]
    splits = split_unit_warnings(owners, rows[UNIT], key_of, is_counted)
    absent = rows[UNIT].filter(unit_of < 0).cast(pl.String)
    absent = absent.filter(pl.Series(owner_of[unit_of < 0]).is_first_distinct() & (absent != ""))
    with_bloc = owners.shared.drop_nulls(BLOC)
    return Units(
        _named(rows, owners, first_rows),
        unit_of,
        has_owner,
        refusals=[(position, cell) for position, cell in refusals if is_counted[position]],
        claimants=claimants[claimants >= 0],
        warnings=[(rows[ROW][position], UNIT, warning) for position, warning in splits],
        absent=absent,
        has_filled_blocs=owners.shared[BLOC].null_count() > len(owners.unowned),
        has_respelt_names=with_bloc["label"].n_unique() > with_bloc.n_unique([UNIT, BLOC]),
    )


def _first_rows(owner_of: Ints, stage_of: Ints, stage_count: int) -> Ints:
    """Return the position of each unit's first row, if the stages that count are read one after another."""
    by_stage = np.concatenate([np.flatnonzero(stage_of == number) for number in range(stage_count)])
    never = len(by_stage)
    firsts = np.full(int(owner_of.max(initial=0)) + 1, never, np.uint32)
    np.minimum.at(firsts, owner_of[by_stage], np.arange(never, dtype=np.uint32))
    return by_stage.take(np.sort(firsts[firsts < never]))


def _named(rows: pl.DataFrame, owners: Owners, first_rows: Ints) -> pl.DataFrame:
    """Return the units of *first_rows*. As in a folder, each has its first spelling, and its last bloc."""
    position = pl.col("position")
    names = owners.shared.group_by(UNIT).agg(name_at=position.first())
    blocs = owners.shared.drop_nulls(BLOC).group_by(UNIT).agg(bloc_at=position.last())
    units = pl.DataFrame({UNIT: owners.unit_of[first_rows], "position": first_rows})
    for places in (names, blocs):
        units = units.join(places, on=UNIT, how="left", maintain_order="left")
    name_at, bloc_at = units.select(pl.col("name_at", "bloc_at").fill_null(position))
    return pl.DataFrame([rows[ROW][first_rows], rows[UNIT][name_at], rows[BLOC][bloc_at]])


def _rows_under_another_bloc(rows: pl.DataFrame, owners: Owners) -> Iterator[tuple[int, BadCell]]:
    """Refuse a registered unit's row in a second bloc, and a row whose unit had another bloc at another stage."""
    with_bloc = owners.shared.drop_nulls(BLOC)
    with_bloc = with_bloc.with_columns(first=pl.col("position").first().over(UNIT))
    strays = with_bloc.filter(pl.col(BLOC) != pl.col(BLOC).first().over(UNIT))
    strays = strays.unique([UNIT, BLOC, "stage"], keep="first", maintain_order=True)
    for position, first in strays.select("position", "first").iter_rows():
        row, unit, bloc = rows.select(ROW, UNIT, BLOC).row(position)
        error = diagnostic(TWO_BLOCS, unit=unit, first=rows[BLOC][first], second=bloc)
        yield position, BadCell(row + 1, UNIT, unit, error)
