"""Warnings about empty cells in a chunk of a table, as the same reports would get them in a folder.

A *part* is some rows of the chunk. A *situation* is what follows from a unit's registration and special rows, whatever
its figures. A *key* is a measure, perhaps with its period. Each warning comes with its row and its column.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from itertools import compress

import numpy as np
import polars as pl

from covenant_rules.columns.arrays import Ints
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
    """Return warnings for the first empty cells that lose points, and how many rows have further ones.

    If less is better, as with late reports, a blank often means 0. But it earns nothing where 0 would earn the most.
    """
    losing = _losing_rows(part, roll)
    cells = [(row, key) for key, rows in losing.items() for row in rows[:MAX_NAMED_CELLS].tolist()]
    named = sorted(cells)[:MAX_NAMED_CELLS]
    # Only the first few cells get a warning of their own. Count the rows that have a cell beyond those.
    has_more = np.zeros(len(part.table), bool)
    for key, rows in losing.items():
        named_count = sum(key == named_key for _, named_key in named)
        has_more[rows[named_count:]] = True
    warnings: list[Wrong] = [
        (part.table[AT][row], UNIT, diagnostic(ABSENT_ZERO, unit=part.table[ID][row], measure=key))
        for row, key in named
    ]
    return warnings, int(has_more.sum())


def _losing_rows(part: Evidence, roll: Roll) -> dict[str, Ints]:
    """Return for each measure the rows in which an empty cell loses points that a reported 0 would have earned.

    A unit with no late reports may leave that cell blank, and then gets nothing in place of full points.
    """
    # For each situation, the keys whose absence costs points.
    at_stake = [keys_at_stake(situation.evidence) for situation in part.situations]

    def loses(key: str, row: int) -> bool:
        signed = fill(roll.bloc.covenant, roll.members[part.table[MEMBER][row]])
        return is_best_at_zero(key, at_stake[part.situation_of[row]][key], signed)

    losing = {}
    for key in sorted({key for keys in at_stake for key in keys}):
        is_at_stake = np.array([key in keys for keys in at_stake])[part.situation_of]
        empty = np.flatnonzero(is_at_stake & part.is_empty(key))
        if len(empty):
            # Evaluating a rule is slow, so one row answers for all that are like it.
            examples, example_of = _group_like_rows(part, empty)
            answers = np.array([loses(key, row) for row in examples.tolist()])
            losing[key] = empty[answers[example_of]]
    return losing


def _group_like_rows(part: Evidence, rows: Ints) -> tuple[Ints, Ints]:
    """Group *rows* by registration and situation; return the first row of each group, and each row's group."""
    members = part.table[MEMBER].to_numpy()[rows].astype(np.int64)
    # Each pair gets one number: with 3 situations, registration 2 in situation 1 is 7.
    pairs = members * len(part.situations) + part.situation_of[rows]
    _, first_of_each, group_of = np.unique(pairs, return_index=True, return_inverse=True)
    return rows[first_of_each], group_of


def split_unit_rows(numbers: pl.DataFrame, words: Mapping[str, Word]) -> Iterator[Wrong]:
    """Warn where one unit seems to stand in two rows, under two spellings of its name.

    Without registrations, each spelling counts as a unit of its own. The sign is that two similar names fill each
    other's gaps. The comparison runs in Python, so a large table is not examined.
    """
    keys = [name for name, word in words.items() if word.kind in (Kind.MEASURE, Kind.STATED)]
    # If all rows fill some column, no two of them complete each other.
    if len(numbers) > MAX_EXAMINED_ROWS or not all(numbers[key].has_nulls() for key in keys):
        return
    rows = numbers.select(ID, *(numbers[key].is_not_null() for key in keys)).iter_rows()
    reported = {unit: set(compress(keys, filled)) for unit, *filled in rows}
    units = numbers[ID].to_list()
    for unit, near in likely_split_units(reported):
        yield units.index(unit), UNIT, diagnostic(SIMILAR_UNITS, unit=unit, near=near)
