"""The warnings of a folder that rest on empty cells, for a chunk of a table."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from itertools import compress

import numpy as np
import polars as pl

from covenant_rules.columns.cells import Wrong
from covenant_rules.columns.evidence import AT, Evidence
from covenant_rules.columns.names import Kind, Word
from covenant_rules.columns.roll import ID, MEMBER, Roll
from covenant_rules.compiled.bloc import fill
from covenant_rules.files.reports.absent_zeros import ABSENT_ZERO, is_best_at_zero, keys_at_stake
from covenant_rules.files.reports.likely_slips import SIMILAR_UNITS
from covenant_rules.files.tabular.cells import UNIT
from covenant_rules.files.tabular.plausibility import likely_split_units
from covenant_rules.text.diagnostics import diagnostic

MAX_NAMED_CELLS = 10
MAX_EXAMINED_ROWS = 5_000  # more than the country has communes; each is examined in Python


def absent_zero_rows(part: Evidence, roll: Roll) -> tuple[list[Wrong], int]:
    """Return the first empty cells that give nothing where less is better, and how many rows have further ones."""
    at_stake = [keys_at_stake(situation.evidence) for situation in part.situations]

    def loses(key: str, row: int) -> bool:
        signed = fill(roll.bloc.covenant, roll.members[part.table[MEMBER][row]])
        return is_best_at_zero(key, at_stake[part.situation_of[row]][key], signed)

    losing = {}
    for key in sorted({key for keys in at_stake for key in keys}):
        counts = np.array([key in keys for keys in at_stake])[part.situation_of]
        empty = np.flatnonzero(counts & part.is_empty(key))
        if len(empty):
            # Rows of one registration and situation lose alike, so only the first of them is asked.
            members = part.table[MEMBER].to_numpy()[empty].astype(np.int64)
            kinds = members * len(at_stake) + part.situation_of[empty]
            _, first, kind_of = np.unique(kinds, return_index=True, return_inverse=True)
            answers = np.array([loses(key, row) for row in empty[first].tolist()])
            losing[key] = empty[answers[kind_of]]

    cells = [(row, key) for key, rows in losing.items() for row in rows[:MAX_NAMED_CELLS].tolist()]
    named = sorted(cells)[:MAX_NAMED_CELLS]
    has_more = np.zeros(len(part.table), bool)
    for key, rows in losing.items():
        has_more[rows[sum(key == other for _, other in named) :]] = True
    warnings: list[Wrong] = [
        (part.table[AT][row], UNIT, diagnostic(ABSENT_ZERO, unit=part.table[ID][row], measure=key))
        for row, key in named
    ]
    return warnings, int(has_more.sum())


def split_unit_rows(numbers: pl.DataFrame, words: Mapping[str, Word]) -> Iterator[Wrong]:
    """Yield the rows of unregistered units that seem to complete another row."""
    keys = [name for name, word in words.items() if word.kind in (Kind.MEASURE, Kind.STATED)]
    if len(numbers) > MAX_EXAMINED_ROWS or not all(numbers[key].has_nulls() for key in keys):
        return
    rows = numbers.select(ID, *(numbers[key].is_not_null() for key in keys)).iter_rows()
    reported = {unit: set(compress(keys, filled)) for unit, *filled in rows}
    units = numbers[ID].to_list()
    for unit, near in likely_split_units(reported):
        yield units.index(unit), UNIT, diagnostic(SIMILAR_UNITS, unit=unit, near=near)
