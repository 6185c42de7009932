"""Read rows, data frames and Parquet files into grids."""

from __future__ import annotations

import sys
from collections.abc import Mapping, Sequence
from io import BytesIO
from itertools import chain, islice
from typing import Any

from covenant_rules.files.tabular.cells import LONG, OPTIONAL, UNIT
from covenant_rules.files.tabular.grid import TOO_MANY_CELLS, Grid
from covenant_rules.files.tabular.limits import (
    MAX_CELLS,
    MAX_COLUMNS,
    MAX_ROWS,
    MAX_TEXT_BYTES,
    MEGABYTE,
)
from covenant_rules.files.tabular.row_objects import (
    FRAME_PROTOCOLS,
    NAMELESS_ROW,
    holds_rows,
    named_rows,
)
from covenant_rules.text.diagnostics import ReportError, Span, diagnostic

TOO_MANY_VALUES = "E108"
_PLAIN_TYPES = frozenset({str, int, float, type(None)})


def read_frame(frame: object, shown: str = "frame") -> Grid:
    """Return the grid of a data frame, or of rows that are mappings, such as those of an ORM.

    Raises:
        ReportError: it is too large, or a generator that was read before.
    """
    if type(frame) is not list:
        frame = normalise_frame(frame)
        if has_columns(frame):
            return read_arrow(frame, shown)
        if not holds_rows(frame):
            raise TypeError(f"{shown} is neither a data frame nor rows: {type(frame).__name__}")
    rows = [*islice(named_rows(frame, shown), MAX_ROWS + 1)]
    for row in rows:
        if not isinstance(row, dict | Mapping):
            raise TypeError(NAMELESS_ROW.format(shown=shown, kind=type(row).__name__))
    keys, values = _aligned(rows, shown)
    header = keys if {str}.issuperset(map(type, keys)) else tuple(map(str, keys))
    numbered = dict(enumerate([header, *map(_plain_row, values)])) if keys else {}
    return Grid(shown, numbered, keys=header)


def _aligned(rows: Sequence[Any], shown: str) -> tuple[tuple[Any, ...], list[tuple[object, ...]]]:
    """Return the keys of all *rows*, and the values of each under them."""
    if len(rows) == 1 and type(rows[0]) is dict:
        _check_size(1, len(rows[0]), shown)
        return tuple(rows[0]), [tuple(rows[0].values())]
    keys = tuple(dict.fromkeys(chain.from_iterable(rows)))
    _check_size(len(rows), len(keys), shown)
    return keys, [tuple(map(row.get, keys)) for row in rows]


def has_columns(frame: object) -> bool:
    """Say whether a normalised frame is one for Arrow, and not rows."""
    if type(frame) is list:
        return False
    return isinstance(frame, Mapping) or any(hasattr(frame, name) for name in FRAME_PROTOCOLS)


def _plain_row(values: tuple[object, ...]) -> tuple[object, ...]:
    return values if _PLAIN_TYPES.issuperset(map(type, values)) else tuple(map(plain, values))


def _check_size(rows: int, columns: int, shown: str) -> None:
    if columns > MAX_COLUMNS:
        raise ReportError(diagnostic(TOO_MANY_CELLS, Span(shown, 1, 1)))
    for count, limit in ((rows, MAX_ROWS), (rows * columns, MAX_CELLS)):
        if count > limit:
            raise ReportError(diagnostic(TOO_MANY_VALUES, Span(shown, 1, 1), limit=limit))


def normalise_frame(frame: Any) -> Any:
    """Return *frame* in a form that Arrow and polars read alike."""
    library = type(frame).__module__.partition(".")[0]
    if library == "polars" and hasattr(frame, "collect"):
        return frame.collect()
    if library == "pandas" and hasattr(frame, "columns"):
        return unmixed(_index_as_columns(frame))
    if isinstance(frame, Mapping) and frame and all(map(_is_single_value, frame.values())):
        return [frame]
    return frame


def _is_single_value(value: object) -> bool:
    return isinstance(value, str) or not hasattr(value, "__iter__")


def _index_as_columns(frame: Any) -> Any:
    """Return a frame of pandas with the levels of its index that say whose figures a row has."""
    levels = [name for name in frame.index.names if name is not None and name not in frame.columns]
    if UNIT in frame.columns:  # any other level numbers the rows, like the key of a database
        levels = [name for name in levels if name in (*LONG, *OPTIONAL)]
    return frame.reset_index(levels) if levels else frame


def unmixed(frame: Any) -> Any:
    """Return a frame of pandas as rows where a column holds values of several kinds, as one read from Excel may.

    Arrow refuses such a column, or makes a date of a number in it.
    """
    kind_of = sys.modules["pandas"].api.types.infer_dtype
    kinds = [kind_of(column) for _, column in frame.items() if column.dtype == object]
    if not any(kind.startswith("mixed") for kind in kinds):
        return frame
    return frame.astype(object).where(frame.notna(), None).to_dict("records")


def plain(value: Any) -> Any:
    """Return a scalar of numpy as Python has it, and None for what pandas writes where nothing is known.

    NaN stays: it may be a failed sum.
    """
    if type(value) in (str, int, float):
        return value
    if type(value).__name__ in ("NAType", "NaTType"):
        return None
    if getattr(value, "ndim", None) != 0:
        return value
    if value.dtype.kind == "f":
        return float(str(value))  # 90.1 is the shortest decimal of its single float only
    return value.astype("M8[us]").item() if value.dtype.kind == "M" else value.item()


def read_arrow(frame: object, shown: str = "frame") -> Grid:
    """Return the grid of a data frame; a place is its row, counted from 1, and its column.

    Raises:
        ReportError: it is no frame or too large, or the package pyarrow is missing.
    """
    table = arrow_table(frame, shown)
    _check_size(table.num_rows, table.num_columns, shown)
    rows = zip(*(column.to_pylist() for column in table.columns), strict=True)
    return Grid(shown, dict(enumerate([table.column_names, *rows])))


def arrow_table(frame: object, shown: str) -> Any:
    """Return a data frame as a table of Arrow.

    Raises:
        ReportError: it is no frame, or the package pyarrow is missing.
    """
    try:
        import pyarrow  # noqa: PLC0415  (an extra: only frames need it)
    except ImportError as error:
        raise ReportError(diagnostic("E506")) from error
    try:
        if hasattr(frame, "__arrow_c_stream__") and not hasattr(frame, "iloc"):
            # `pyarrow.table` would import pandas, only to learn that the frame is none of its own.
            table = pyarrow.RecordBatchReader.from_stream(frame).read_all()
        else:
            table = pyarrow.table(frame)
    except (pyarrow.ArrowException, TypeError, ValueError) as error:
        raise ReportError(diagnostic("E801", Span(shown, 1, 1), reason=f"{error}"[:300])) from error
    for at, kind in enumerate(table.schema.types):
        if kind == pyarrow.float32():  # 95.1 is the shortest decimal of its single float only
            column = table.column(at).cast(pyarrow.string()).cast(pyarrow.float64())
            table = table.set_column(at, table.schema.names[at], column)
    return table


def parquet_table(data: bytes, shown: str) -> Any:
    """Return the table of Arrow that a Parquet file holds.

    Raises:
        ReportError: the file cannot be read, is too large, or pyarrow is missing.
    """
    try:
        from pyarrow import ArrowException, parquet  # noqa: PLC0415  (an extra)
    except ImportError as error:
        raise ReportError(diagnostic("E506")) from error
    start = Span(shown, 1, 1)
    try:
        if len(data) > MAX_TEXT_BYTES:
            raise ReportError(diagnostic("E106", start, limit=MAX_TEXT_BYTES // MEGABYTE))
        with parquet.ParquetFile(BytesIO(data)) as file:
            held = file.metadata
            sizes = (held.row_group(n).total_byte_size for n in range(held.num_row_groups))
            _check_size(held.num_rows, held.num_columns, shown)
            if sum(sizes) > MAX_TEXT_BYTES:
                raise ReportError(diagnostic("E106", start, limit=MAX_TEXT_BYTES // MEGABYTE))
            table = file.read()
            table.validate(full=True)  # text that is no UTF-8 is told by no reader
    except (ArrowException, OSError, UnicodeError) as error:  # the last for names of columns
        raise ReportError(diagnostic("E901", start)) from error
    return arrow_table(table, shown)
