"""A stage of corrections laid over the stage that it corrects, for all units at once.

`_load/reports/corrected_stages.py` does the same for a folder, and a property compares the two.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import NamedTuple

import numpy as np
import polars as pl

from covenant_rules._common.diagnostics import NumberError, diagnostic
from covenant_rules._frames.exact.arrays import Ints
from covenant_rules._frames.not_plain import NotPlainError
from covenant_rules._frames.reading.cells import Finding
from covenant_rules._frames.reading.names import POINT_KINDS, ColumnMeaning, Kind
from covenant_rules._frames.reading.sources import ROW
from covenant_rules._load.reports.corrected_stages import CHANGED_AUTHORITY
from covenant_rules._load.tabular.grid import cell_text
from covenant_rules._load.tabular.special_answers import row_holds


class Placed(NamedTuple):
    """Where the cells of one name stand: their column, and each unit's row, or the number of rows if it has none."""

    meaning: ColumnMeaning
    column: str
    positions: Ints


StageCells = Mapping[str, Placed]  # by name, such as `rate@q1`


def laid_over(earlier: StageCells, corrections: StageCells, rows: pl.DataFrame) -> StageCells:
    """Return the cells that hold after *corrections*: a filled cell replaces, and an empty one keeps.

    Raises:
        NotPlainError: `ranked` differs between the stages. A no then holds, whichever stage gives it.
            Or a no may withdraw a decision in only some of its periods.
    """
    if Kind.RANKED in earlier and any(_changes(Kind.RANKED, earlier, corrections, rows)):
        raise NotPlainError(cause="corrections")
    if _decides_other_time(earlier, corrections, rows):
        raise NotPlainError(cause="corrections")
    nowhere = len(rows)
    in_force = {**earlier, **corrections}
    for name, (meaning, column, old) in earlier.items():
        positions = old
        # A new figure also ends a rejection, which was about the earlier one.
        if meaning.kind is Kind.INVALID and meaning.key in corrections:
            positions = np.where(corrections[meaning.key].positions == nowhere, old, nowhere)
        # New points end earlier ones of the other kind too.
        if meaning.kind in POINT_KINDS:
            for new_points in corrections.keys() & {
                f"{kind}:{meaning.key}" for kind in POINT_KINDS
            }:
                positions = np.where(
                    corrections[new_points].positions == nowhere, positions, nowhere
                )
        if name in corrections:
            new = corrections[name].positions
            positions = np.where(new == nowhere, positions, new)
        in_force[name] = Placed(meaning, column, positions)
    return in_force


def _decides_other_time(earlier: StageCells, corrections: StageCells, rows: pl.DataFrame) -> bool:
    """Say whether some unit has a waiver or exemption for the year at one stage, and for a period at the other."""
    for by_year, by_period in ((earlier, corrections), (corrections, earlier)):
        for name, (meaning, _column, positions) in by_period.items():
            for_year = by_year.get(name.partition("@")[0]) if "@" in name else None
            is_decision = meaning.kind in (Kind.WAIVER, Kind.NOT_APPLICABLE)
            if (
                is_decision
                and for_year
                and (np.maximum(positions, for_year.positions) < len(rows)).any()
            ):
                return True
    return False


def changed_authorities(
    earlier: StageCells, corrections: StageCells, rows: pl.DataFrame, names: pl.Series
) -> Iterator[Finding]:
    """Yield a warning for each waiver that got other words, such as `Hủy` (cancel), and still holds."""
    waivers = [cells.meaning for cells in earlier.values() if cells.meaning.kind is Kind.WAIVER]
    for waiver in waivers:
        for unit, old, new in _changes(waiver.name, earlier, corrections, rows):
            if _holds(old) and _holds(new):
                warning = diagnostic(
                    CHANGED_AUTHORITY, unit=names[unit], row=waiver.name, old=old, new=new
                )
                position = int(corrections[waiver.name].positions[unit])
                yield rows[ROW][position], waiver.name, warning


def _changes(
    name: str, earlier: StageCells, corrections: StageCells, rows: pl.DataFrame
) -> Iterator[tuple[int, str, str]]:
    """Yield each unit that gives *name* differently at the two stages, with both texts."""
    if name not in corrections:
        return
    old = earlier[name].positions
    new = corrections[name].positions
    units = np.flatnonzero((old < len(rows)) & (new < len(rows)))
    cells = rows[earlier[name].column]
    pairs = pl.DataFrame({"unit": units, "old": cells[old[units]], "new": cells[new[units]]})
    for unit, before, after in pairs.filter(pl.col("old") != pl.col("new")).iter_rows():
        if cell_text(before) != cell_text(after):
            yield unit, cell_text(before), cell_text(after)


def _holds(cell: object) -> bool:
    try:
        return row_holds(Kind.WAIVER, cell)
    except NumberError:  # the scorer refuses it
        return False
