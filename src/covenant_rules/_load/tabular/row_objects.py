"""Turn the rows of database drivers, and objects with fields, into mappings."""

from __future__ import annotations

import dataclasses
from collections.abc import Iterable, Iterator, Mapping, Sequence
from types import GeneratorType
from typing import Any

import attrs

from covenant_rules._common.diagnostics import ReportError, Span, diagnostic

COLUMN_TWICE = "E502"
SPENT_GENERATOR = "E612"
NAMELESS_ROW = (
    "{shown} has a row of type {kind}; wanted are rows that name their columns, "
    "such as `dict(row)` or a named tuple, or the cursor itself. "
    "`load` takes several tables as lists: `reports=[list(marks), list(tasks)]`"
)
FRAME_PROTOCOLS = ("__arrow_c_stream__", "__arrow_c_array__", "__dataframe__")


def is_frame(source: object) -> bool:
    """Say whether *source* is a whole data frame. One row of pandas has the protocol too, but no columns."""
    kind = type(source)
    return hasattr(kind, "columns") and any(hasattr(kind, name) for name in FRAME_PROTOCOLS)


def holds_rows(source: object) -> bool:
    """Say whether *source* gives one row after another, unlike a frame or a mapping of columns."""
    if isinstance(source, Mapping) or any(hasattr(source, name) for name in FRAME_PROTOCOLS):
        return False
    return isinstance(source, Iterable) or hasattr(source, "fetchone")


def looks_empty_once_read(source: object) -> bool:
    """Say whether *source* gives its rows only once, and then passes for a table without any, as a cursor does.

    A spent generator and an open file at its end are refused, so they are not among these.

    >>> looks_empty_once_read(iter([{"unit": "an"}])), looks_empty_once_read([{"unit": "an"}])
    (True, False)
    """
    if isinstance(source, GeneratorType) or hasattr(type(source), "read") or is_frame(source):
        return False
    return isinstance(source, Iterator) or hasattr(source, "fetchone")


def is_list_of_rows(source: object) -> bool:
    """Say whether *source* is a whole table, and not one row whose values have no names.

    >>> is_list_of_rows([{"unit": "an"}]), is_list_of_rows([]), is_list_of_rows(["an", 28])
    (True, True, False)
    """
    if not isinstance(source, list | tuple) or _names_its_columns(source):
        return False
    return not source or _names_its_columns(source[0])


def _names_its_columns(row: object) -> bool:
    has_fields = dataclasses.is_dataclass(row) or attrs.has(type(row))
    return has_fields or any(hasattr(row, name) for name in ("keys", "_fields", "model_dump"))


def named_rows(source: Any, file_name: str) -> Iterator[Any]:
    """Yield each row as a mapping, or unchanged if nothing names its columns.

    Raises:
        ReportError: two columns have one name, or *source* is a generator that was read before.
    """
    start = Span(file_name, 1, 1)
    if isinstance(source, GeneratorType) and source.gi_frame is None:  # it is exhausted
        raise ReportError(diagnostic(SPENT_GENERATOR, start))
    rows = source if isinstance(source, Iterable) else iter(source.fetchone, None)
    cursor_columns = None
    for row in rows:
        if isinstance(row, dict | Mapping):
            yield row
            continue
        if cursor_columns is None:  # a server-side cursor knows them only after its first row
            cursor_columns = [column[0] for column in getattr(source, "description", None) or ()]
        yield _as_mapping(row, cursor_columns, start)


def _as_mapping(row: Any, cursor_columns: Sequence[str], start: Span) -> object:
    """Return a row as a dict by its fields, the cursor's columns or its keys; unchanged if it has none of these."""
    if dataclasses.is_dataclass(row):
        return {field.name: getattr(row, field.name) for field in dataclasses.fields(row)}
    if attrs.has(type(row)):
        return attrs.asdict(row, recurse=False)
    if hasattr(row, "model_dump"):  # pydantic; an alias can name a column such as `1.2`
        return row.model_dump(by_alias=True)
    names = cursor_columns or getattr(row, "_fields", ())  # of a named tuple
    if not names and hasattr(row, "keys"):
        names = list(row.keys())
    if not names:
        return row
    if len(set(names)) < len(names):
        repeated = next(name for name in names if names.count(name) > 1)
        raise ReportError(diagnostic(COLUMN_TWICE, start, column=repeated))
    values = row if isinstance(row, Sequence) else [row[name] for name in names]
    return dict(zip(names, values, strict=True))
