"""Refuse a figure that a table gives in another unit of measure than its measure's title, if it is not converted.

A column `ĐVT` (unit of measure) may say `tạ` (100 kg) for the measure `Sản lượng (tấn)`, which is in tonnes.
In this module, *unit* always means a unit of measure.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache

from covenant_rules._common.diagnostics import Diagnostic, diagnostic
from covenant_rules._common.language import Text
from covenant_rules._engine.formula.quantity import Measure, Unit, declared_title
from covenant_rules._engine.formula.units_of_measure import (
    conversion_factor,
    last_brackets,
    multiplier_of,
    unit_affects_value,
)
from covenant_rules._load.tabular.cells import MEASURE
from covenant_rules._load.tabular.figures import listed_units
from covenant_rules._load.tabular.found_table import Table
from covenant_rules._load.tabular.grid import Position
from covenant_rules._load.tabular.labels import UNIT_OF_MEASURE, names_other_figures
from covenant_rules._load.tabular.values import OTHER_UNIT
from covenant_rules._load.tabular.vocabulary import Vocabulary


def check_other_units(table: Table, vocabulary: Vocabulary) -> Iterator[Diagnostic]:
    """Yield an error for each figure whose unit differs from that in its measure's title."""

    @cache
    def contradicted_title(name: str, unit: str) -> Text | None:
        key = vocabulary.key_for(name) or ""
        measure = vocabulary.covenant.measures.get(key.partition("@")[0])
        if measure and _is_other_unit(unit, measure, vocabulary.covenant.edition):
            return measure.title
        return None

    grid = table.grid
    for name, unit, position in _stated_units(table):
        if title := contradicted_title(name, unit):
            value = grid.text(*position)
            yield diagnostic(
                OTHER_UNIT, grid.span(*position), value=value, written=unit, title=title
            )


def _stated_units(table: Table) -> Iterator[tuple[str, str, Position]]:
    """Yield the measure's name, the unit and the position of each figure whose row has a unit."""
    roles = table.layout.roles
    if UNIT_OF_MEASURE not in roles:
        return
    figure_columns = table.layout.figures
    measures_in_header = {figures.measure.partition("@")[0] for figures in figure_columns.values()}
    if len(measures_in_header) != 1:
        return  # with several measures in a row, it is open which one the unit is for
    (header_measure,) = measures_in_header  # empty if each row names its own
    grid = table.grid
    for row, unit in listed_units(table):
        # A dash stands for no unit.
        if unit.strip("-–—"):
            name = header_measure or grid.merged_text(row, roles.get(MEASURE, 0))
            filled = (column for column in figure_columns if grid.text(row, column))
            yield from ((name, unit, (row, column)) for column in filled)


def _is_other_unit(unit: str, measure: Measure, edition: str) -> bool:
    """Say whether *unit* differs from the one in the brackets of a measure's title, and would be ignored."""
    quantity = measure.quantity
    title_unit = last_brackets(declared_title(measure).vi)
    # Brackets also hold remarks, such as `(năm trước)` (last year). They are taken for a unit only
    # if the measure is a bare number, which has no other, or if they hold a scale such as `triệu` (million).
    states_unit = quantity.unit is Unit.NUMBER or multiplier_of(title_unit) > 1
    if not title_unit or not states_unit or names_other_figures(title_unit, edition):
        return False
    if unit_affects_value(unit, quantity, declared_title(measure).vi):
        return False  # it is converted or refused
    # It is the title's own unit, in English.
    if unit.casefold() == last_brackets(declared_title(measure).en).casefold():
        return False
    # A factor of 1 means that it is only another spelling of the title's unit.
    return conversion_factor(unit, quantity, declared_title(measure).vi) != 1
