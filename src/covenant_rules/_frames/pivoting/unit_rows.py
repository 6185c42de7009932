"""The units of a table that is pivoted: their order, names and blocs, and the rows that fit no unit."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

import numpy as np
import polars as pl
from attrs import frozen

from covenant_rules._common.diagnostics import diagnostic
from covenant_rules._frames.exact.arrays import Ints, Mask
from covenant_rules._frames.pivoting.owners import (
    Owners,
    moved_unit_error,
    moved_units,
    settle_units,
)
from covenant_rules._frames.reading.cells import BadCell
from covenant_rules._frames.reading.periods import PERIOD_ID
from covenant_rules._frames.reading.sources import ROW
from covenant_rules._load.reports.drafts import BLANK_UNIT, TWO_BLOCS
from covenant_rules._load.tabular.cells import BLOC, MEASURE, UNIT

NOT_LISTED = -1  # the index of a unit that has no row at a stage that counts


@frozen(eq=False)
class Units:
    """The units that have a row at a stage that counts.

    Attributes:
        table: the first `ROW`, the `unit` and the `bloc` of each, in the order of the earliest such stage.
        unit_of: for each row of those stages, its unit's index in *table*.
        has_owner: the rows whose cells are to be read.
        refusals: the refused rows, by their positions.
        claimants: the indexes of the namesakes that may own a refused row.
        has_filled_blocs: whether some row got its bloc from another.
        has_respelt_names: whether some unit or its bloc is written in two ways.
    """

    table: pl.DataFrame
    unit_of: Ints
    has_owner: Mask
    refusals: list[tuple[int, BadCell]]
    claimants: Ints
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
    """Return the units of *rows*. The stages that count are those with numbers below *stage_count*.

    >>> table = [
    ...     ("An", "", 1),  # a name, a bloc and a stage
    ...     ("Bình", "West", 0),
    ...     ("An", "East", 0),
    ...     ("Cát", "West", 2),  # this stage does not count
    ... ]
    >>> rows = pl.DataFrame(table, [UNIT, BLOC, "stage"], orient="row").with_row_index(ROW)
    >>> key_of = stage_of = rows["stage"].to_numpy()
    >>> units = units_of(rows, key_of, stage_of, 2, are_registered=False, like_folder=False)
    >>> units.table.rows()
    [(1, 'Bình', 'West'), (2, 'An', 'East')]
    >>> units.unit_of.tolist()
    [1, 0, 1, -1]
    """
    owners = settle_units(rows, key_of, stage_of, are_registered=are_registered)
    is_counted = stage_of < stage_count
    owner_of = owners.unit_of.copy()

    # Refuse the rows that fit no unit.
    blanks = {BLOC: owners.unowned}
    if like_folder:  # which gives one refused unit for all rows without a name
        nameless = np.flatnonzero((rows[UNIT] == "").to_numpy() & is_counted)
        owner_of[nameless] = owner_of[nameless[:1]]
        blanks[UNIT] = nameless
    refusals = [*_rows_under_another_bloc(rows, owners), *_rows_with_blanks(rows, blanks)]
    moved = list(moved_units(owners, key_of, _of_reporting_units(rows, owners, is_counted)))
    for first, position in moved:
        row, name, bloc = rows.select(ROW, UNIT, BLOC).row(position)
        error = moved_unit_error(name, rows[BLOC][first], bloc)
        refusals.append((position, BadCell(row + 1, UNIT, name, error)))
    has_owner = is_counted.copy()
    for positions in blanks.values():
        has_owner[positions] = False

    # List the units in the order of their first rows.
    first_rows = _first_rows(owner_of, stage_of, stage_count)
    index_of_owner = _indexes_in_table(owner_of, first_rows)
    unit_of = index_of_owner[owner_of]
    return Units(
        _named(rows, owners, first_rows),
        unit_of,
        has_owner,
        refusals=[(position, cell) for position, cell in refusals if is_counted[position]],
        claimants=np.append(
            _claimants(owners, index_of_owner, is_counted), unit_of[[first for first, _ in moved]]
        ),
        has_filled_blocs=owners.shared[BLOC].null_count() > len(owners.unowned),
        has_respelt_names=_has_respelt_names(owners),
    )


def _of_reporting_units(rows: pl.DataFrame, owners: Owners, is_counted: Mask) -> Mask:
    """Return the counted rows, without the empty one that stands for a unit which has only other stages."""
    if owners.shared.is_empty():  # no unit can have moved
        return is_counted
    cells = rows.drop(ROW, UNIT, BLOC, MEASURE, PERIOD_ID, strict=False)
    has_cell = np.zeros(len(rows), bool)
    for column in cells:
        has_cell |= column.is_not_null().to_numpy()
    is_reporting = np.zeros(len(rows), bool)
    is_reporting[owners.unit_of[has_cell & is_counted]] = True
    return is_counted & is_reporting[owners.unit_of]


def _first_rows(owner_of: Ints, stage_of: Ints, stage_count: int) -> Ints:
    """Return the position of each unit's first row, if the stages that count are read one after another."""
    by_stage = np.concatenate([np.flatnonzero(stage_of == number) for number in range(stage_count)])
    never = len(by_stage)
    firsts = np.full(int(owner_of.max(initial=0)) + 1, never, np.uint32)
    np.minimum.at(firsts, owner_of[by_stage], np.arange(never, dtype=np.uint32))
    return by_stage.take(np.sort(firsts[firsts < never]))


def _indexes_in_table(owner_of: Ints, first_rows: Ints) -> Ints:
    """Return, by the number of each owner, its index among the units of *first_rows*, or `NOT_LISTED`."""
    indexes = np.full(int(owner_of.max(initial=0)) + 1, NOT_LISTED, np.int32)
    indexes[owner_of[first_rows]] = np.arange(len(first_rows))
    return indexes


def _claimants(owners: Owners, index_of_owner: Ints, is_counted: Mask) -> Ints:
    """Return the indexes of the listed namesakes that may own an unowned row of a stage that counts."""
    claims = owners.claims.filter(is_counted[owners.claims["position"].to_numpy()])
    indexes = index_of_owner[claims[UNIT].to_numpy()]
    listed: Ints = indexes[indexes != NOT_LISTED]
    return listed


def _has_respelt_names(owners: Owners) -> bool:
    with_bloc = owners.shared.drop_nulls(BLOC)
    spelling_count = with_bloc["label"].n_unique()
    return spelling_count > with_bloc.n_unique([UNIT, BLOC])


def _named(rows: pl.DataFrame, owners: Owners, first_rows: Ints) -> pl.DataFrame:
    """Return the units of *first_rows*. As in a folder, each has its first spelling and first bloc, as last spelt."""
    position = pl.col("position")
    names = owners.shared.group_by(UNIT).agg(name_at=position.first())
    in_first_bloc = position.filter(pl.col(BLOC) == pl.col(BLOC).first())
    blocs = owners.shared.drop_nulls(BLOC).group_by(UNIT).agg(bloc_at=in_first_bloc.last())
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


def _rows_with_blanks(
    rows: pl.DataFrame, blanks: Mapping[str, Ints]
) -> Iterator[tuple[int, BadCell]]:
    """Refuse the rows that lack a needed name or bloc. *blanks* has their positions, by the blank column."""
    for column, positions in blanks.items():
        error = diagnostic(BLANK_UNIT, column=column)
        for position in positions.tolist():
            yield position, BadCell(rows[ROW][position] + 1, column, rows[column][position], error)
