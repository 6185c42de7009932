"""Refuse the names that first appear at a correcting stage with few figures, as `_load/reports/newcomers.py` does."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import cache
from itertools import compress

import numpy as np
import polars as pl

from covenant_rules._common.diagnostics import NumberError, diagnostic
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._frames.exact.arrays import Ints, Mask
from covenant_rules._frames.pivoting.corrections import StageCells
from covenant_rules._frames.pivoting.unit_rows import Units
from covenant_rules._frames.reading.cells import BadCell
from covenant_rules._frames.reading.names import OF_THE_YEAR, Kind
from covenant_rules._frames.reading.sources import ROW, as_text
from covenant_rules._load.reports.newcomers import FEW_FIGURES_UNDER_NEW_NAME, Keys, KnownUnits
from covenant_rules._load.tabular.cells import UNIT
from covenant_rules._load.tabular.grid import cell_text
from covenant_rules._load.tabular.special_answers import row_holds


def doubtful_newcomers(
    by_stage: Sequence[StageCells],
    rows: pl.DataFrame,
    units: Units,
    stage_of: Ints,
    covenant: Covenant,
) -> Iterator[tuple[int, BadCell]]:
    """Refuse each unregistered unit whose rows may be corrections for another, at its first row of that stage."""
    first_stage = np.full(len(units.table), len(by_stage))
    np.minimum.at(first_stage, units.unit_of[units.has_owner], stage_of[units.has_owner])
    for stage in range(1, len(by_stage)):
        if not (first_stage == stage).any():
            continue
        counts = _count_keys(by_stage[: stage + 1], first_stage < stage, rows)
        is_doubtful = cache(KnownUnits(covenant, counts).may_be_corrected_by)
        positions = np.flatnonzero(units.has_owner & (stage_of == stage))
        positions = positions[first_stage[units.unit_of[positions]] == stage]
        newcomers, firsts = np.unique(units.unit_of[positions], return_index=True)
        all_keys = _keys_of(newcomers, by_stage[stage], rows)
        for unit, position, keys in zip(newcomers, positions[firsts], all_keys, strict=True):
            if keys is not None and is_doubtful(keys):
                name = cell_text(units.table[UNIT][int(unit)])
                error = diagnostic(FEW_FIGURES_UNDER_NEW_NAME, unit=name)
                yield int(position), BadCell(rows[ROW][int(position)] + 1, UNIT, name, error)


def _count_keys(
    by_stage: Sequence[StageCells], is_counted: Mask, rows: pl.DataFrame
) -> dict[Keys, int]:
    """Return how many of the counted units have each set of keys, over all these stages."""

    @cache
    def is_filled(column: str) -> Mask:
        by_row = rows.select(as_text(column).str.contains(r"\S")).to_series().to_numpy()
        return np.append(by_row, False)  # for the units that have no row

    is_given: dict[str, Mask] = {}
    for cells in by_stage:
        for name, (meaning, column, positions) in cells.items():
            if meaning.kind not in OF_THE_YEAR:
                at_stage = is_filled(column)[positions[is_counted]]
                is_given[name] = at_stage | is_given.get(name, False)
    if not is_given:
        return {}
    groups = pl.DataFrame(is_given).group_by(list(is_given)).len("#count")
    return {frozenset(compress(is_given, flags)): count for *flags, count in groups.iter_rows()}


def _keys_of(units: Ints, cells: StageCells, rows: pl.DataFrame) -> list[Keys | None]:
    """Return the keys of each of *units*, without the exemptions that say no; None if it has no entry at all."""
    keys: dict[int, set[str]] = {}
    for name, (meaning, column, positions) in cells.items():
        if meaning.kind in OF_THE_YEAR:
            continue
        owners = units[positions[units] < len(rows)]
        for unit, cell in zip(owners.tolist(), rows[column].gather(positions[owners]), strict=True):
            if cell_text(cell):
                own_keys = keys.setdefault(unit, set())
                if meaning.kind is not Kind.NOT_APPLICABLE or _is_exempt(cell):
                    own_keys.add(name)
    return [frozenset(keys[unit]) if unit in keys else None for unit in units.tolist()]


def _is_exempt(cell: object) -> bool:
    try:
        return row_holds(Kind.NOT_APPLICABLE, cell)
    except NumberError:  # the scorer refuses it
        return False
