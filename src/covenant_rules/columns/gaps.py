"""The warnings of a folder that rest on empty cells, for a chunk of a table."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import partial
from itertools import compress, islice

import numpy as np
import polars as pl

from covenant_rules.columns.cells import Wrong
from covenant_rules.columns.evidence import AT, Evidence
from covenant_rules.columns.names import Kind, Word
from covenant_rules.columns.roll import ID, MEMBER, Roll
from covenant_rules.compiled.bloc import fill
from covenant_rules.files.reports.absent_zeros import (
    ABSENT_ZERO,
    MAX_WARNINGS,
    is_best_at_zero,
    keys_at_stake,
)
from covenant_rules.files.reports.likely_slips import SIMILAR_UNITS
from covenant_rules.files.tabular.cells import UNIT
from covenant_rules.files.tabular.plausibility import split_units
from covenant_rules.text.diagnostics import diagnostic

MAX_EXAMINED_ROWS = 5_000  # more than the country has communes; each is examined in Python


def absent_zero_rows(part: Evidence, roll: Roll) -> Iterator[Wrong]:
    """Yield the first rows that get nothing for an empty cell where less is better."""
    at_stake = [keys_at_stake(situation.evidence) for situation in part.situations]

    def loses(key: str, row: int) -> bool:
        signed = fill(roll.bloc.covenant, roll.members[part.table[MEMBER][row]])
        return is_best_at_zero(key, at_stake[part.situation_of[row]][key], signed)

    found = []
    for key in sorted({key for keys in at_stake for key in keys}):
        counts = np.array([key in keys for keys in at_stake])[part.situation_of]
        empty = map(int, np.flatnonzero(counts & part.is_empty(key)))
        found += [(row, key) for row in islice(filter(partial(loses, key), empty), MAX_WARNINGS)]
    for row, key in sorted(found)[:MAX_WARNINGS]:
        yield (
            part.table[AT][row],
            UNIT,
            diagnostic(ABSENT_ZERO, unit=part.table[ID][row], measure=key),
        )


def split_unit_rows(numbers: pl.DataFrame, words: Mapping[str, Word]) -> Iterator[Wrong]:
    """Yield the rows of unregistered units that seem to complete another row."""
    keys = [name for name, word in words.items() if word.kind in (Kind.MEASURE, Kind.STATED)]
    if len(numbers) > MAX_EXAMINED_ROWS or not all(numbers[key].has_nulls() for key in keys):
        return
    rows = numbers.select(ID, *(numbers[key].is_not_null() for key in keys)).iter_rows()
    reported = {unit: set(compress(keys, filled)) for unit, *filled in rows}
    units = numbers[ID].to_list()
    for unit, near in split_units(reported):
        yield units.index(unit), UNIT, diagnostic(SIMILAR_UNITS, unit=unit, near=near)
