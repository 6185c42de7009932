"""Read reports from rows, data frames and Parquet files."""

from __future__ import annotations

import sys
from collections.abc import Iterable, Mapping
from io import BytesIO
from itertools import chain, islice
from typing import Any

from covenant_rules.files.tabular.cells import MOST_ROWS, Box, Cell
from covenant_rules.files.tabular.rows import from_rows
from covenant_rules.text.diagnostics import Findings, ReportError, Severity, Span, diagnostic


def from_frame(frame: object, shown: str = "frame") -> list[Cell]:
    """Return the cells of a data frame, or of rows that are mappings, such as those of an ORM.

    Raises:
        ReportError: a column is missing or means nothing.
    """
    frame = unmixed(frame)
    if isinstance(frame, Mapping) or any(hasattr(frame, name) for name in _FRAMES):
        return from_arrow(frame, shown)
    if not isinstance(frame, Iterable):
        raise TypeError(f"{shown} is neither a data frame nor rows: {type(frame).__name__}")
    rows = [*islice(frame, MOST_ROWS + 1)]
    for row in rows:
        if not isinstance(row, Mapping):
            kind = type(row).__name__
            raise TypeError(
                f"{shown} has a row of type {kind}; wanted are mappings, such as `dict(row)`"
            )
    if len(rows) > MOST_ROWS:
        raise ReportError(diagnostic("E108", Span(shown, 1, 1), limit=MOST_ROWS))
    names = dict.fromkeys(chain.from_iterable(rows))

    def boxes(row: int, said: Iterable[object]) -> list[Box]:
        """Return a row when it is its turn: where each has keys of its own, no memory holds them all."""
        at = enumerate(names, 1)
        return [
            Box(value, Span(shown, row, column, path=f"[{row - 1}].{name}"))
            for value, (column, name) in zip(said, at, strict=True)
        ]

    head = boxes(1, map(str, names))
    filled = (boxes(n, (plain(row.get(name)) for name in names)) for n, row in enumerate(rows, 1))
    problems = Findings()
    cells = [*from_rows(chain([head], filled) if head else iter(()), problems)]
    if any(one.severity is Severity.ERROR for one in problems):
        raise ReportError(problems)
    return cells


def unmixed(frame: Any) -> Any:
    """Return a frame of pandas as rows where a column holds values of several kinds, as one read from Excel may.

    Arrow refuses such a column, or makes a date of a number in it.
    """
    if type(frame).__module__.partition(".")[0] != "pandas" or not hasattr(frame, "columns"):
        return frame
    kind_of = sys.modules["pandas"].api.types.infer_dtype
    kinds = [kind_of(column) for _, column in frame.items() if column.dtype == object]
    if not any(kind.startswith("mixed") for kind in kinds):
        return frame
    return frame.astype(object).where(frame.notna(), None).to_dict("records")


def plain(value: Any) -> Any:
    """Return a scalar of numpy as Python has it, and None for what pandas writes where nothing is known.

    NaN stays: it may be a failed sum.
    """
    if type(value).__name__ in ("NAType", "NaTType"):
        return None
    if getattr(value, "ndim", None) != 0:
        return value
    if value.dtype.kind == "f":
        return float(str(value))  # 90.1 is the shortest decimal of its single float only
    return value.astype("M8[us]").item() if value.dtype.kind == "M" else value.item()


_FRAMES = (
    "__arrow_c_stream__",
    "__dataframe__",
)  # what data frames have, and lists of rows have not


def from_arrow(frame: object, shown: str = "frame") -> list[Cell]:
    """Return the cells of a data frame; a place is its row, counted from 1, and its column.

    Raises:
        ReportError: it is no frame, lacks a column, or the package pyarrow is missing.
    """
    try:
        import pyarrow  # noqa: PLC0415  (an extra: only frames need it)
    except ImportError as error:
        raise ReportError(diagnostic("E506")) from error
    try:
        table = pyarrow.table(frame)
    except (pyarrow.ArrowException, TypeError, ValueError) as error:
        raise ReportError(diagnostic("E801", Span(shown, 1, 1), reason=f"{error}"[:300])) from error
    for at, kind in enumerate(table.schema.types):
        if kind == pyarrow.float32():  # 95.1 is the shortest decimal of its single float only
            column = table.column(at).cast(pyarrow.string()).cast(pyarrow.float64())
            table = table.set_column(at, table.schema.names[at], column)
    problems = Findings()
    head = [Box(str(name), Span(shown, 1, 1)) for name in table.column_names]
    rows = (
        [Box(value, Span(shown, number, at)) for at, value in enumerate(row.values(), start=1)]
        for number, row in enumerate(table.to_pylist(), start=1)
    )
    cells = [*from_rows(chain([head or [Box("", Span(shown, 1, 1))]], rows), problems)]
    if any(one.severity is Severity.ERROR for one in problems):
        raise ReportError(problems)
    return cells


LARGEST_PARQUET = 50_000_000


def from_parquet(data: bytes, shown: str) -> list[Cell]:
    """Return the cells of a Parquet file, read as the frame that it holds.

    Raises:
        ReportError: the file cannot be read, is too large, lacks a column, or pyarrow is missing.
    """
    try:
        from pyarrow import ArrowException, parquet  # noqa: PLC0415  (an extra)
    except ImportError as error:
        raise ReportError(diagnostic("E506")) from error
    start = Span(shown, 1, 1)
    try:
        if len(data) > LARGEST_PARQUET:
            raise ReportError(diagnostic("E106", start, limit=LARGEST_PARQUET // 1_000_000))
        with parquet.ParquetFile(BytesIO(data)) as file:
            held = file.metadata
            sizes = (held.row_group(n).total_byte_size for n in range(held.num_row_groups))
            if held.num_rows > MOST_ROWS or sum(sizes) > LARGEST_PARQUET:
                raise ReportError(diagnostic("E108", start, limit=MOST_ROWS))
            table = file.read()
            table.validate(full=True)  # text that is no UTF-8 is told by no reader
    except (ArrowException, UnicodeError) as error:  # the latter for names of columns
        raise ReportError(diagnostic("E901", start)) from error
    except OSError as error:
        raise ReportError(diagnostic("E101", file=shown)) from error
    return from_arrow(table, shown)
