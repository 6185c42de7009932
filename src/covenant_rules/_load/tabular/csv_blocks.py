"""Read a large CSV file in UTF-8 a block at a time, since all its rows as text would fill the memory.

A *block* is about `BLOCK_BYTES` of whole rows. A row may span several lines inside quotes, and is known by the number
of its first line, from 1. This is a shortcut: anything unusual raises `IrregularError`, and `read_csv` takes over.
"""

from __future__ import annotations

import codecs
import csv
from bisect import bisect_right
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple, overload

from covenant_rules._common.diagnostics import ReportError, Span, diagnostic
from covenant_rules._common.progress import track_progress
from covenant_rules._load.tabular.csv_reader import FILE_TOO_LARGE, find_delimiter
from covenant_rules._load.tabular.grid import Grid
from covenant_rules._load.tabular.limits import MAX_COLUMNS, MAX_PLAIN_BYTES, MEGABYTE
from covenant_rules._load.tabular.lost_letters import HEAD_ROWS, check_letters, has_lost_letters

BLOCK_BYTES = 2**15
_RIGHT_TO_LEFT = "\u202e".encode()
Row = Sequence[str]
Columns = Sequence[Sequence[str]]


class IrregularError(Exception):
    """The file is not one to read in blocks; the ordinary reader reads it, or says what is wrong."""


class Block(NamedTuple):
    """Neighbouring rows of a table.

    Attributes:
        lines: the number of each row that has the usual length.
        columns: the cells of those rows, column by column.
        uneven: the shorter and longer rows, by their numbers.
    """

    lines: Sequence[int]
    columns: Columns
    uneven: Mapping[int, Row]

    @classmethod
    def of(cls, rows: Mapping[int, Row], width: int) -> Block:
        """Return the block of *rows*, which stand under the numbers of their lines."""
        even = {line: row for line, row in rows.items() if len(row) == width}
        uneven = {line: row for line, row in rows.items() if len(row) != width}
        return cls(list(even), list(zip(*even.values(), strict=True)), uneven)


class CsvBlocks(Sequence[str]):
    """The lines of a file, and its rows by the number of the line on which each begins.

    Raises:
        IrregularError: it has another encoding or end of line, or characters that no text has.
        ReportError: it is too large.
    """

    def __init__(self, data: bytes, file_name: str) -> None:
        if len(data) > MAX_PLAIN_BYTES:
            limit = MAX_PLAIN_BYTES // MEGABYTE
            raise ReportError(diagnostic(FILE_TOO_LARGE, Span(file_name, 1, 1), limit=limit))
        # `read_csv` deals with UTF-16, hidden characters, and Excel's first line `sep=;`.
        if b"\0" in data or _RIGHT_TO_LEFT in data or b"sep=" in data[:10]:
            raise IrregularError
        self._data = data
        self.file_name = file_name
        # For each block its first byte and how many lines precede it; the last entries are for the end of the file.
        self._starts = [len(codecs.BOM_UTF8) if data.startswith(codecs.BOM_UTF8) else 0]
        self._lines_above = [0]
        # The number and the lines of the block that was read last.
        self._latest: tuple[int, list[str]] = (-1, [])
        while (start := self._starts[-1]) < len(data):
            end = self._end_of_block(start)
            self._starts.append(end)
            line_count = data.count(b"\n", start, end - 1) + 1
            self._lines_above.append(self._lines_above[-1] + line_count)
        self.delimiter = find_delimiter(self._block(0))

    def _end_of_block(self, start: int) -> int:
        """Return where the block that begins at *start* ends: at an end of line outside quotes, or of the file."""
        data = self._data
        end = data.find(b"\n", start + BLOCK_BYTES) + 1 or len(data)
        quotes = data.count(b'"', start, end)
        # After an odd number of quotes a cell is still open, so the block takes further lines until that is closed.
        while quotes % 2 and end < len(data):
            previous = end
            end = data.find(b"\n", previous) + 1 or len(data)
            quotes += data.count(b'"', previous, end)
        return end

    def _text(self, number: int) -> str:
        """Return the text of the block with this *number*, without its last line feed."""
        data = self._data[self._starts[number] : self._starts[number + 1]]
        try:
            text = data.replace(b"\r\n", b"\n").decode()
        except UnicodeDecodeError as error:
            raise IrregularError from error
        # A lone carriage return ends a line too, but the lines were counted by line feeds.
        if "\r" in text:
            raise IrregularError
        return text.removesuffix("\n")

    def _block(self, number: int) -> list[str]:
        """Return the lines of a block. The last one is kept, since lines are mostly read in order."""
        latest_number, lines = self._latest
        if latest_number != number:
            lines = self._text(number).split("\n")
            self._latest = (number, lines)
        return lines

    def __len__(self) -> int:
        return self._lines_above[-1]

    @overload
    def __getitem__(self, index: int) -> str: ...
    @overload
    def __getitem__(self, index: slice) -> Sequence[str]: ...
    def __getitem__(self, index: int | slice) -> str | Sequence[str]:
        if isinstance(index, slice):
            return [self[line] for line in range(len(self))[index]]
        index = range(len(self))[index]  # resolves a negative index, or raises IndexError
        number = bisect_right(self._lines_above, index) - 1
        return self._block(number)[index - self._lines_above[number]]

    def first_lines(self) -> Sequence[int]:
        """Return the lines on which the rows of the first block begin."""
        return [line for line, _ in self._parsed(self._block(0), 1)]

    def blocks(self, width: int) -> Iterator[Block]:
        """Yield all rows of a table that has *width* columns."""
        for number in track_progress(range(len(self._starts) - 1), "file"):
            text = self._text(number)
            if not text.strip("\n"):  # only blank lines
                continue
            lines = range(self._lines_above[number] + 1, self._lines_above[number + 1] + 1)
            if has_lost_letters(text):
                self._require_letters(text, lines[0])
            columns = self._plain_columns(text, len(lines), width)
            if columns is None:  # it takes a real parser, and some rows may have another length
                yield Block.of(dict(self._parsed(text.split("\n"), lines[0])), width)
            else:
                yield Block(lines, columns, uneven={})

    def _require_letters(self, text: str, first: int) -> None:
        """Leave the file to the ordinary reader if the block *text* lost letters outside the columns of notes."""
        lines = [line for line, _ in self._parsed(text.split("\n"), first)]
        if check_letters(self.grid({*self.first_lines()[:HEAD_ROWS], *lines})):
            raise IrregularError

    def _plain_columns(self, text: str, rows: int, width: int) -> Columns | None:
        r"""Return the columns of a block by one split, which is faster than parsing its *rows*.

        `a,1\nb,2` gives `[a, b]` and `[1, 2]`. It is None if a cell has quotes or begins with a space,
        or if a row has not exactly *width* cells.
        """
        delimiter = self.delimiter
        if '"' in text or text.startswith(" "):
            return None
        # The end of each line becomes a cell of its own, which must then follow every *width* cells.
        joined = text.replace("\n", f"{delimiter}\n{delimiter}")
        if f"{delimiter} " in joined:
            return None
        cells = joined.split(delimiter)
        # `a,1\nb,2` is now `[a, 1, \n, b, 2]`, so each column is every third cell.
        stride = width + 1
        if len(cells) != rows * stride - 1 or cells[width::stride].count("\n") != rows - 1:
            return None
        return [cells[column::stride] for column in range(width)]

    def grid(self, numbers: Iterable[int]) -> Grid:
        """Return a grid of the rows that begin on the lines with these *numbers*, as `read_csv` would read them."""
        rows = {}
        distinct: dict[str, str] = {}  # equal cells share one string
        reader: Iterator[tuple[int, Row]] = iter(())
        next_number = None
        for number in sorted(numbers):
            if number != next_number:  # neighbouring rows share one reader
                lines_from_here = map(self.__getitem__, range(number - 1, len(self)))
                reader = self._parsed(lines_from_here, number)
            next_number = number + 1
            _, row = next(reader)
            # The ordinary reader words the error for a row that is too wide. Like it, leave out blank rows.
            if len(row) > MAX_COLUMNS:
                raise IrregularError
            if "".join(row).strip():
                rows[number] = tuple(map(distinct.setdefault, row, row))
        return Grid(self.file_name, rows, lines=self, delimiter=self.delimiter)

    def _parsed(self, lines: Iterable[str], first: int) -> Iterator[tuple[int, Row]]:
        """Yield each row in *lines* with the number of the line on which it begins, counting from *first*."""
        ended = (line + "\n" for line in lines)
        reader = csv.reader(ended, delimiter=self.delimiter, strict=True, skipinitialspace=True)
        number = first
        try:
            for row in reader:
                yield number, row
                number = first + reader.line_num
        except csv.Error as error:
            raise IrregularError from error
