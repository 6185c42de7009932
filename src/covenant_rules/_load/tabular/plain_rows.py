"""Parse the figures of a long frame with a row for each unit, a column at a time and each distinct cell once.

This is a shortcut for the rows that have a figure, and whose cells are each None or plain. Any other row is left to the
ordinary reader, which words the diagnostics. A *gap* is a cell that gave no figure, because it is empty or not plain.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date
from decimal import Decimal
from fractions import Fraction
from functools import partial
from itertools import repeat
from operator import is_
from types import NoneType
from typing import Any

from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.memo import MemoizedFunction
from covenant_rules._engine.formula.quantity import Quantity
from covenant_rules._load.tabular.vocabulary import Vocabulary, exact_figure

ROWS_AT_ONCE = 1024
MAX_KNOWN_CELLS = 2**14  # of one type and quantity
_READ_TYPES = frozenset({str, int, float, bool, Fraction, Decimal, date})


def plain_figures(
    rows: Sequence[Sequence[object]], columns: dict[str, int], vocabulary: Vocabulary
) -> Iterator[FrozenDict[str, Fraction] | None]:
    """Yield the figures of each row by key, or None if it is not plain. *columns* has each key's column, from 1."""
    # Columns of one quantity, such as all percentages, share what was parsed.
    by_quantity: dict[Quantity, _KnownCells] = {}
    readers = [
        by_quantity.setdefault(vocabulary.measures[key].quantity, _KnownCells(key, vocabulary))
        for key in columns
    ]
    # Turn each batch of rows into columns, parse those, and turn them back into rows.
    for start in range(0, len(rows), ROWS_AT_ONCE):
        batch = rows[start : start + ROWS_AT_ONCE]
        cells_by_column = list(zip(*batch, strict=True))
        figures_by_column = [
            reader.figures(cells_by_column[number - 1])
            for reader, number in zip(readers, columns.values(), strict=True)
        ]
        # Only a row in which some cell gave no figure needs a look at each cell.
        rows_with_gaps = {index for figures in figures_by_column for index in _gaps(figures)}
        for index, row_figures in enumerate(zip(*figures_by_column, strict=True)):
            if index in rows_with_gaps:
                yield _around_gaps(batch[index], row_figures, columns)
            else:
                yield FrozenDict(zip(columns, row_figures, strict=True))


def _gaps(figures: Sequence[Fraction | None]) -> list[int]:
    """Return the indexes of the gaps in a column."""
    # Most columns have none. `None in figures` would call `Fraction.__eq__` for each.
    if not any(map(is_, figures, repeat(None))):
        return []
    return [index for index, figure in enumerate(figures) if figure is None]


def _around_gaps(
    row: Sequence[object], figures: Sequence[Fraction | None], columns: dict[str, int]
) -> FrozenDict[str, Fraction] | None:
    """Return the figures of a row in which some cells gave none; None unless those cells are empty."""
    known = {}
    for (key, number), figure in zip(columns.items(), figures, strict=True):
        if figure is not None:
            known[key] = figure
        elif row[number - 1] is not None:
            return None
    return FrozenDict(known) or None


class _KnownCells:
    """Parses and remembers the cells of all measures that have the same quantity as the measure *key*.

    Its caches are `MemoizedFunction`s, so looking up a new cell parses it.
    """

    def __init__(self, key: str, vocabulary: Vocabulary) -> None:
        # Each type has its own figures, since `True == 1 == 1.0`.
        self._by_type = {
            kind: MemoizedFunction(partial(_figure, key, vocabulary), MAX_KNOWN_CELLS)
            for kind in _READ_TYPES - {Decimal}
        }
        self._by_text_of_decimal = MemoizedFunction(
            partial(_decimal_figure, key, vocabulary), MAX_KNOWN_CELLS
        )

    def figures(self, cells: Sequence[Any]) -> list[Fraction | None]:
        """Return the figure of each cell; None where it is empty, or needs the ordinary reader."""
        kinds = set(map(type, cells)) - {NoneType}
        if len(kinds) != 1 or not kinds <= _READ_TYPES:  # each cell's type must be looked at
            return list(map(self._figure, cells))
        (kind,) = kinds
        if kind is Decimal:  # looked up by its text, since hashing a `Decimal` is slow
            return list(map(self._by_text_of_decimal.__getitem__, map(str, cells)))
        return list(map(self._by_type[kind].__getitem__, cells))

    def _figure(self, cell: object) -> Fraction | None:
        if type(cell) is Decimal:
            return self._by_text_of_decimal[str(cell)]
        known = self._by_type.get(type(cell))
        return None if known is None else known[cell]


def _figure(key: str, vocabulary: Vocabulary, cell: object) -> Fraction | None:
    return None if cell is None else exact_figure(key, cell, vocabulary)


def _decimal_figure(key: str, vocabulary: Vocabulary, text: str) -> Fraction | None:
    """Return the figure of a `Decimal` that was turned into *text*; an empty cell became `"None"`."""
    return None if text == str(None) else exact_figure(key, Decimal(text), vocabulary)
