"""Refuse a file that names a unit of money in a place that was not read, while its figures state none.

A footnote `Số liệu tính bằng tỷ đồng` (figures in billions) is not applied, so the figures may be a thousand times off.
Here a *unit* is always a unit of measure.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import chain, islice

from covenant_rules._common.diagnostics import Diagnostic, Span, diagnostic
from covenant_rules._engine.formula.quantity import declared_title
from covenant_rules._engine.formula.units_of_measure import conversion_factor
from covenant_rules._load.tabular.cells import MEASURE
from covenant_rules._load.tabular.found_table import Table
from covenant_rules._load.tabular.grid import Grid, Position
from covenant_rules._load.tabular.headers import is_figure
from covenant_rules._load.tabular.labels import UNIT_OF_MEASURE
from covenant_rules._load.tabular.vocabulary import Vocabulary

STRAY_MONEY_UNIT = "E533"
MONEY_UNIT = "(tỷ|tỉ|triệu|nghìn|ngàn) (đồng|vnd|vnđ)"

_MAX_ROWS = 200  # that are searched outside the tables
# An amount says nothing of other figures: `5 tỷ đồng`, `hàng tỷ đồng` (billions), or a sum `bằng chữ` (in words).
_AMOUNT = re.compile(rf"(\d|\bhàng( chục| trăm)?)\s+{MONEY_UNIT}|bằng chữ.*", re.IGNORECASE)
_MONEY = re.compile(rf"\b{MONEY_UNIT}\b", re.IGNORECASE)


def check_stray_money(
    tables: Mapping[Grid, Sequence[Table]], vocabulary: Vocabulary
) -> Iterator[Diagnostic]:
    """Yield one error if a stray unit of money, had it been applied, would change the value of some figure."""
    mentions = dict(_mentions(tables))
    if not mentions:
        return
    keys = (key for table in chain(*tables.values()) for key in _unstated_keys(table, vocabulary))
    for key in dict.fromkeys(keys):
        measure = vocabulary.covenant.measures.get(key.partition("@")[0])
        if measure is None:
            continue
        for unit, span in mentions.items():
            # The factor is None if the unit does not fit the measure.
            factor = conversion_factor(unit, measure.quantity, declared_title(measure).vi)
            if factor is not None and factor != 1:
                yield diagnostic(STRAY_MONEY_UNIT, span, unit=unit, title=measure.title)
                return


def _mentions(tables: Mapping[Grid, Sequence[Table]]) -> Iterator[tuple[str, Span]]:
    """Yield each unit of money that stands above a Word table or in an unread cell, with its location."""
    for grid, grid_tables in tables.items():
        if match := _MONEY.search(_AMOUNT.sub("", grid.caption)):
            yield match[0], grid.span(1, 1)
        for position in _unread_cells(grid, grid_tables):
            if match := _MONEY.search(_AMOUNT.sub("", grid.text(*position))):
                yield match[0], grid.span(*position)


def _unread_cells(grid: Grid, tables: Sequence[Table]) -> Iterator[Position]:
    """Yield the cells of the skipped rows and columns; of a Word table without reports, those of all rows."""
    is_in_document = grid.is_paged
    is_letterhead = is_in_document and not tables
    skipped_rows = chain(*(table.skipped_rows for table in tables))
    row_numbers = grid.values.keys() if is_letterhead else skipped_rows
    for row in islice(row_numbers, _MAX_ROWS):
        yield from ((row, column) for column in grid.filled_columns(row))
    for table in tables:
        for column in table.layout.skipped:
            yield from ((row, column) for row in table.rows)


def _unstated_keys(table: Table, vocabulary: Vocabulary) -> Iterator[str]:
    """Yield the measure of each number for which neither the caption, its row nor its column states a unit."""
    if table.caption.unit_of_measure:
        return
    grid = table.grid
    roles = table.layout.roles
    yielded: set[tuple[str, int]] = set()
    for row in table.rows:
        # A table may lack either column; column 0 is always empty.
        name = grid.merged_text(row, roles.get(MEASURE, 0))
        if vocabulary.unit_of_measure(name) or grid.merged_text(row, roles.get(UNIT_OF_MEASURE, 0)):
            continue
        for column, figures in table.layout.figures.items():
            # Once is enough for a measure that stands in many rows.
            if figures.unit_of_measure or (name, column) in yielded:
                continue
            if is_figure(grid.value(row, column)):
                yielded.add((name, column))
                yield figures.measure or vocabulary.key_for(name) or ""
