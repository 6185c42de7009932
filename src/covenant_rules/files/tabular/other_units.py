"""Warn where a table gives a figure in another unit than the title of its measure, such as tạ for tấn."""

from __future__ import annotations

from collections.abc import Iterator

from covenant_rules.files.tabular.cells import MEASURE
from covenant_rules.files.tabular.figures import listed_units
from covenant_rules.files.tabular.grid import Position
from covenant_rules.files.tabular.labels import UNIT_OF_MEASURE, names_other_figures
from covenant_rules.files.tabular.tables import Table
from covenant_rules.files.tabular.vocabulary import Vocabulary
from covenant_rules.formula.quantity import Measure, Unit
from covenant_rules.formula.units_of_measure import (
    conversion_factor,
    last_brackets,
    multiplier_of,
    unit_affects_value,
)
from covenant_rules.text.diagnostics import Diagnostic, diagnostic

OTHER_UNIT_THAN_TITLE = "W636"


def check_other_units(table: Table, vocabulary: Vocabulary) -> Iterator[Diagnostic]:
    """Yield one warning for each measure and each such unit."""
    seen = set()
    for name, unit, position in _stated_units(table):
        if (name, unit) in seen:
            continue
        seen.add((name, unit))
        key = vocabulary.measure(name) or ""
        measure = vocabulary.covenant.measures.get(key.partition("@")[0])
        if measure and _is_other_unit(unit, measure, vocabulary.covenant.edition):
            span = table.grid.span(*position)
            yield diagnostic(OTHER_UNIT_THAN_TITLE, span, unit=unit, title=measure.title)


def _stated_units(table: Table) -> Iterator[tuple[str, str, Position]]:
    """Yield the name of a measure, its unit and the cell of that, for each row with a figure of one measure."""
    roles = table.layout.roles
    column = roles.get(UNIT_OF_MEASURE)
    if column is None:
        return
    in_header = {figures.measure.partition("@")[0] for figures in table.layout.figures.values()}
    if len(in_header) != 1:
        return
    (of_table,) = in_header
    grid = table.grid
    for row, unit in listed_units(table):
        if unit.strip("-–—") and any(grid.text(row, own) for own in table.layout.figures):
            yield of_table or grid.merged_text(row, roles.get(MEASURE, 0)), unit, (row, column)


def _is_other_unit(unit: str, measure: Measure, edition: str) -> bool:
    quantity = measure.quantity
    own = last_brackets(measure.title.vi)
    # Brackets also hold remarks. Only a plain number, or a scale, needs them for its unit.
    states_unit = quantity.unit is Unit.NUMBER or multiplier_of(own) > 1
    if not own or not states_unit or names_other_figures(own, edition):
        return False
    if unit_affects_value(unit, quantity, measure.title.vi):
        return False  # it is converted or refused
    if unit.casefold() == last_brackets(measure.title.en).casefold():
        return False
    return conversion_factor(unit, quantity, measure.title.vi) != 1
