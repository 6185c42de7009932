"""Find the units and stages that tables of reports name, without reading a figure.

They are only counted, to estimate the size of a request. A table has either a column of units, perhaps with
a column of stages, or else a column for each unit.
"""

from __future__ import annotations

import csv
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import lru_cache
from io import BytesIO, TextIOWrapper
from itertools import chain, islice
from typing import Any

import covenant_rules as cr

UnitAtStage = tuple[str, str]

# Commas also stand in titles and numbers, so they come last and lose a tie.
DELIMITERS = ";\t|,"
# The library looks for a header in so many rows, and knows no longer label.
MAX_TITLE_ROWS = 40
MAX_LABEL_LENGTH = 200
# The library is asked about at most this many labels at each end of a row.
MAX_ASKED_LABELS = 8


def units_in(reports: Any) -> Iterator[UnitAtStage]:
    """Yield the unit and stage of each report in rows, a CSV text or a list of such texts. They may repeat."""
    if not reports:
        return
    tables = [reports] if isinstance(reports, bytes) else reports
    if not isinstance(tables[0], bytes):  # a list of JSON rows
        yield from _in_rows(reports)
        return
    for table in tables:
        with suppress(csv.Error):  # Loading stops at the same place, and says why.
            yield from _in_csv(table)


def _in_rows(rows: Sequence[Mapping[str, Any]]) -> Iterator[UnitAtStage]:
    """Yield the unit and stage of each JSON row. The texts only have to differ where the values do."""
    keys = list(dict.fromkeys(chain.from_iterable(rows)))
    unit_keys = [keys[column] for column in _columns_of("unit", keys)]
    if not unit_keys:  # no column holds the units, so each unit has a column
        yield from _in_header(keys)
        return
    stage_keys = [keys[column] for column in _columns_of("stage", keys)]
    for row in rows:
        yield str([row.get(key) for key in unit_keys]), str([row.get(key) for key in stage_keys])


def _in_csv(table: bytes) -> Iterator[UnitAtStage]:
    """Yield the units and stages of a CSV text, whose header may stand under some rows of titles."""
    rows = _filled_rows(table)
    top_rows = list(islice(rows, MAX_TITLE_ROWS))
    for position, header in enumerate(top_rows):
        if _columns_of("unit", header):
            yield from _under_header(header, chain(top_rows[position + 1 :], rows))
            return
    # No column holds the units, so each unit has a column. The fullest row is taken for the header.
    header = max(top_rows, key=lambda row: sum(map(bool, row)), default=[])
    for row in chain(top_rows, rows):
        if row[0] == header[0]:  # A header that stands again may name further units.
            yield from _in_header(row)


def _filled_rows(table: bytes) -> Iterator[list[str]]:
    """Return the rows that are not empty, split by the delimiter that most of the top lines contain."""
    lines = filter(str.strip, TextIOWrapper(BytesIO(table), encoding="utf-8-sig", errors="replace"))
    top = list(islice(lines, MAX_TITLE_ROWS))
    delimiter = max(DELIMITERS, key=lambda sign: sum(sign in line for line in top))
    return filter(any, csv.reader(chain(top, lines), delimiter=delimiter, skipinitialspace=True))


def _under_header(header: list[str], rows: Iterable[list[str]]) -> Iterator[UnitAtStage]:
    unit_columns = _columns_of("unit", header)
    stage_columns = _columns_of("stage", header)
    for row in rows:
        unit = _text_in(row, unit_columns)
        if unit and row != header:  # the header may be repeated further down
            yield unit, _text_in(row, stage_columns)


def _text_in(row: list[str], columns: list[int]) -> str:
    text = ""
    for column in columns:
        if column < len(row):
            text += row[column]
    return text


def _in_header(header: Sequence[str]) -> Iterator[UnitAtStage]:
    """Yield the units of a table that has a column for each, after the column of measures."""
    for name in header[1:]:
        yield name, ""


def _columns_of(role: str, header: Sequence[str]) -> list[int]:
    """Return the positions of the columns that hold the `unit`, or the `stage`."""
    if role in header:
        return [header.index(role)]
    # The column may have an office's own label. Testing one is slow, so only those at both ends of the row are tested.
    labelled = [column for column, label in enumerate(header) if _may_be_label(label)]
    outer_columns = {*labelled[:MAX_ASKED_LABELS], *labelled[-MAX_ASKED_LABELS:]}
    return [column for column in sorted(outer_columns) if _is_label_of(role, header[column])]


def _may_be_label(text: str) -> bool:
    return len(text) <= MAX_LABEL_LENGTH and text.lstrip()[:1].isalpha() and not text[-1].isdigit()


@lru_cache(maxsize=4_096)
def _is_label_of(role: str, label: str) -> bool:
    """Say whether a *label* such as "Đơn vị" heads the column of *role*, which is `unit` or `stage`.

    Only the library knows the words of offices, so it is given one sample row with *label* in the place of *role*.
    """
    row = {"unit": "a", "stage": "b", "figure": "1"}
    name = row.pop(role)
    covenant = cr.covenant_of("Labels", [cr.Criterion("figure", "Figure", 1, rule="core.percentage")])
    try:
        bloc = cr.load(covenant, reports=[{label: name, **row}])
    except cr.CovenantError:
        return False
    # The library understood the label if it read the sample's unit and stage as they were meant.
    return [(report.unit, report.stage) for report in bloc.reports] == [("a", "b")]
