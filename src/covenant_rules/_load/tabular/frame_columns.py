"""Deal with what a data frame has only because of how it is stored: the index of pandas, and 32-bit floats.

An index has one or more *levels*. A *single* float has 32 bits, and keeps only about seven digits.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Sequence
from typing import Any

lazy from pyarrow import compute

from covenant_rules._common.diagnostics import Diagnostic, Span, diagnostic
from covenant_rules._load.tabular.cells import UNIT
from covenant_rules._load.tabular.labels import ASIDE, PERSON, ROW_NUMBER, column_role
lazy from covenant_rules._load.tabular.vocabulary import Vocabulary

SINGLE_FLOAT = "W775"
UNNAMED_LEVEL = "^__index_level_[0-9]+__$"

_SURE_DIGITS = 7  # of a single float
_SURE_INTEGERS = 2**24


def unused_index_columns(schema: Any, vocabulary: Vocabulary | None) -> list[str]:
    """Return the columns of an Arrow schema for levels of pandas' index that are unnamed or only number the rows."""
    # pandas notes a level by the name of its column, but a `RangeIndex` as a dict with its name and its ends.
    level_names = [
        level.get("name") if isinstance(level, dict) else level for level in _index_levels(schema)
    ]
    names = schema.names
    index_columns = [name for name in names if name in level_names]
    numbering = numbering_levels(index_columns, columns=names, vocabulary=vocabulary)
    return [name for name in names if name in numbering or re.match(UNNAMED_LEVEL, name)]


def numbering_levels(
    levels: Sequence[Any], columns: Sequence[Any], vocabulary: Vocabulary | None
) -> list[Any]:
    """Return the index *levels* that only number the rows, like a database's key, in a frame with these *columns*."""
    if not levels or vocabulary is None:
        return []
    if not any(column_role(str(name)) in (UNIT, PERSON) for name in columns):
        return []  # no column names the units, so any level may
    return [level for level in levels if not _has_meaning(str(level), vocabulary)]


def _has_meaning(name: str, vocabulary: Vocabulary) -> bool:
    """Say whether a column of this name is read: as part of a registration, a fact of its row, or a measure."""
    is_of_registration = name == "ranked" or name.startswith("target:")
    is_fact = column_role(name) not in (None, ASIDE, ROW_NUMBER)
    return is_of_registration or is_fact or bool(vocabulary.candidate_keys(name))


def range_index(schema: Any, count: int) -> dict[str, range]:
    """Return by name each `RangeIndex` of pandas in a file of *count* rows; it stores only the ends, and no column."""
    ranges = {}
    for level in _index_levels(schema):
        match level:
            case {"name": str(name), "start": int(start), "stop": int(stop), "step": int(step)}:
                fits_row_count = step != 0 and stop == start + count * step
                if fits_row_count and name not in schema.names:
                    ranges[name] = range(start, stop, step)
    return ranges


def with_range_index(table: Any) -> Any:
    """Return the Arrow table of a file with its `range_index` as a column."""
    for name, numbers in range_index(table.schema, len(table)).items():
        table = table.append_column(name, [numbers])
    return table


def _index_levels(schema: Any) -> list[Any]:
    """Return what pandas noted of its index: the name of a column, or a mapping for a range."""
    try:
        return list(json.loads(schema.metadata[b"pandas"])["index_columns"])
    except KeyError, TypeError, ValueError:
        return []


def as_double_floats(column: Any) -> Any:
    """Return an Arrow column of single floats by their shortest decimals: 95.1, not 95.0999984741211."""
    return column.cast("string").cast("float64")


def check_single_floats(column: Any, name: str, start: Span) -> Iterator[Diagnostic]:
    """Warn of the first single float in an Arrow column that has more digits than such a float keeps."""
    floats = as_double_floats(column)
    size = compute.abs(floats)
    # The significant digits: without leading zeros, the point and the exponent.
    digits = compute.replace_substring_regex(size.cast("string"), r"^[0.]+|\.|e.*", "")
    # A number with decimals is in doubt beyond seven digits. A whole number is exact below 2**24.
    is_long = compute.and_(
        compute.greater(compute.utf8_length(digits), _SURE_DIGITS),
        compute.not_equal(size, compute.floor(size)),
    )
    is_large = compute.and_(compute.greater_equal(size, _SURE_INTEGERS), compute.is_finite(size))
    row = compute.index(compute.or_(is_long, is_large), value=True).as_py()
    if row >= 0:  # it is -1 if there is none
        span = Span(start.file, start.line + row, start.column)
        yield diagnostic(SINGLE_FLOAT, span, column=name, value=f"{floats[row].as_py():.15g}")
