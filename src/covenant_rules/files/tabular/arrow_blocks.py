"""A large table of Arrow, turned into text a block at a time."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from decimal import Decimal
from typing import Any

from covenant_rules.files.tabular.cells import plain_text
from covenant_rules.files.tabular.csv_blocks import Block, IrregularError
from covenant_rules.files.tabular.grid import Grid
from covenant_rules.formula.quantity import DIGITS_PER_GROUP
from covenant_rules.text.progress import track_progress

BLOCK_ROWS = 2**13


class ArrowBlocks:
    """The rows of a table, numbered from 1; its header is row 0."""

    def __init__(self, table: Any, shown: str) -> None:
        self._table = table
        self.shown = shown

    def __len__(self) -> int:
        return len(self._table)

    def first_lines(self) -> Sequence[int]:
        """Return the numbers of the rows of the first block."""
        return range(1, min(len(self), BLOCK_ROWS) + 1)

    def blocks(self, width: int) -> Iterator[Block]:
        """Yield all rows of a table that has *width* columns.

        Raises:
            IrregularError: a cell is neither text nor a number, or the table has another width.
        """
        if self._table.num_columns != width:
            raise IrregularError
        for start in track_progress(range(0, len(self), BLOCK_ROWS), "file"):
            rows = self._table.slice(start, BLOCK_ROWS)
            lines = range(start + 1, start + 1 + len(rows))
            yield Block(lines, [_texts(column) for column in rows.columns], {})

    def grid(self, numbers: Iterable[int]) -> Grid:
        """Return the table of some rows, as `read_arrow` would have them."""
        rows = {0: self._table.column_names}
        for number in sorted(filter(None, numbers)):
            rows[number] = [column[number - 1].as_py() for column in self._table.columns]
        return Grid(self.shown, rows)


def _texts(column: Any) -> Sequence[str]:
    """Return the cells of a column as text; each distinct one is converted once."""
    try:
        encoded = column.combine_chunks().dictionary_encode()
    except (NotImplementedError, ValueError) as error:
        raise IrregularError from error
    indexes = encoded.indices.to_pylist()
    distinct = {None: ""}
    for index in set(indexes) - {None}:  # a dictionary from before may be that of the whole table
        distinct[index] = _text(encoded.dictionary[index].as_py())
    return list(map(distinct.__getitem__, indexes))


def _text(value: object) -> str:
    if value is None or isinstance(value, str):
        return value or ""
    text = f"{value:f}" if isinstance(value, Decimal) else plain_text(value)
    if text is None:
        raise IrregularError
    whole, _, decimals = text.partition(".")
    if isinstance(value, Decimal) or len(decimals) == DIGITS_PER_GROUP:
        # A point before three digits could be taken for a separator of thousands.
        decimals = decimals.rstrip("0")
        return f"{whole}.{decimals}{'0' * (len(decimals) == DIGITS_PER_GROUP)}".removesuffix(".")
    return text
