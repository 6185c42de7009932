"""Warn where a table gives a figure in another unit of measure than its measure's title, and it is not converted.

A column `ĐVT` (unit of measure) may say `tạ` (100 kg) for the measure `Sản lượng (tấn)`, which is in tonnes.
In this module, *unit* always means a unit of measure.
"""

from __future__ import annotations

from collections.abc import Iterator

from covenant_rules.files.tabular.cells import MEASURE
from covenant_rules.files.tabular.figures import listed_units
from covenant_rules.files.tabular.found_table import Table
from covenant_rules.files.tabular.grid import Position
from covenant_rules.files.tabular.labels import UNIT_OF_MEASURE, names_other_figures
from covenant_rules.files.tabular.vocabulary import Vocabulary
from covenant_rules.formula.quantity import Measure, Unit, declared_title
from covenant_rules.formula.units_of_measure import (
    conversion_factor,
    last_brackets,
    multiplier_of,
    unit_affects_value,
)
from covenant_rules.text.diagnostics import Diagnostic, diagnostic

OTHER_UNIT_THAN_TITLE = "W636"


def check_other_units(table: Table, vocabulary: Vocabulary) -> Iterator[Diagnostic]:
    """Yield one warning for each measure and each unit that differs from its title's, at the first such row."""
    seen = set()
    for name, unit, position in _stated_units(table):
        if (name, unit) in seen:
            continue
        seen.add((name, unit))
        key = vocabulary.key_for(name) or ""
        measure = vocabulary.covenant.measures.get(key.partition("@")[0])
        if measure and _is_other_unit(unit, measure, vocabulary.covenant.edition):
            span = table.grid.span(*position)
            yield diagnostic(OTHER_UNIT_THAN_TITLE, span, unit=unit, title=measure.title)


def _stated_units(table: Table) -> Iterator[tuple[str, str, Position]]:
    """Yield the measure's name, the unit and the unit's position, for each row that has both a unit and a figure."""
    roles = table.layout.roles
    unit_column = roles.get(UNIT_OF_MEASURE)
    if unit_column is None:
        return
    figure_columns = table.layout.figures
    measures_in_header = {figures.measure.partition("@")[0] for figures in figure_columns.values()}
    if len(measures_in_header) != 1:
        return  # with several measures in a row, it is open which one the unit is for
    (header_measure,) = measures_in_header  # empty if each row names its own
    grid = table.grid
    for row, unit in listed_units(table):
        # A dash stands for no unit.
        if unit.strip("-–—") and any(grid.text(row, column) for column in figure_columns):
            name = header_measure or grid.merged_text(row, roles.get(MEASURE, 0))
            yield name, unit, (row, unit_column)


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
