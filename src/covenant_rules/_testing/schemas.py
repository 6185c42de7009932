"""Compare the JSON Schema of a rule's settings with the loader of covenants: both must accept the same.

They are tried on the valid settings of a drawn `Call`, written as under `with:` in a file, and on *near misses*,
which are those settings with one mistake.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from decimal import Decimal
from fractions import Fraction
from typing import Any

lazy from jsonschema import Draft202012Validator

from covenant_rules._common.diagnostics import Severity
from covenant_rules._common.language import decimal_places, exact_text
from covenant_rules._compiler.covenant.lines import settings_of
from covenant_rules._compiler.covenant.registrations import to_yaml_value
from covenant_rules._compiler.covenant.scope import LineScope
from covenant_rules._compiler.documents.problems import Places, Problems
from covenant_rules._engine.compiled.covenant import Source
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS, Quantity
from covenant_rules._engine.formula.reading import Parameter, Shape
from covenant_rules._engine.formula.table import EVERYTHING, Band, Table
from covenant_rules._engine.formula.tree import Symbol
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._engine.rules.rule import POINTS_SETTING
from covenant_rules._load.json_schema import settings_object
from covenant_rules._testing.samples import Call, exact_value_text, quantity_of

Settings = dict[str, Any]
# A table has a hidden row, a gap or an overlap, or is too large to be proved complete. No schema can tell that.
_ERRORS_OF_PROOFS = {"E304", "E330", "E333", "E336"}


def disagreements(call: Call) -> Iterator[str]:
    """Yield a message wherever schema and loader differ: on the settings of *call*, and on each near miss."""
    validator = Draft202012Validator(settings_object(call.rule, "en"))
    written = _written_settings(call)
    # This sample cannot be written in a file, so there is nothing to compare.
    if written is None:
        return
    # The sample is valid for the rule, so it is a fault even if both agree in refusing it.
    if not validator.is_valid(written) and not _loader_accepts(call, written):
        yield f"{call.rule.id} with {written}: no covenant can write it"
        return
    for settings in (written, *_near_misses(call, written)):
        by_schema, by_loader = validator.is_valid(settings), _loader_accepts(call, settings)
        if by_schema != by_loader:
            verdicts = f"the schema says {by_schema}, the loader {by_loader}"
            yield f"{call.rule.id} with {settings}: {verdicts}"


def _written_settings(call: Call) -> Settings | None:
    """Return the settings as a covenant writes them; None where one has no such form."""
    written = {setting.name: _written_setting(call, setting) for setting in call.rule.settings}
    return None if None in written.values() else written


def _written_setting(call: Call, parameter: Parameter) -> object:
    """Return one setting as a covenant writes it; None for a number such as 1/3, and for some kinds of table."""
    value = call.settings[parameter.name]
    if isinstance(value, Table):
        columns = [quantity_of(call.rule, column) for column in value.columns]
        shape = parameter.table.shape if parameter.table else Shape.BANDS
        return _written_table(value, shape, columns)
    if isinstance(value, str):  # one of some choices
        return value
    quantity = quantity_of(call.rule, parameter.name)
    if quantity.unit in UNITS_IN_WORDS:  # a day, a level, or yes or no
        return exact_value_text(value, quantity)
    return None if decimal_places(value) is None else _decimal(value)


def _decimal(value: Fraction) -> int | Decimal:
    return value.numerator if value.denominator == 1 else Decimal(exact_text(value))


def _written_table(table: Table, shape: Shape, columns: Sequence[Quantity]) -> object:
    """Return a table of bands or a decision table as a covenant writes it; None for any other."""

    def band_text(band: Band, quantity: Quantity) -> str:
        return band.written(lambda limit: exact_value_text(limit, quantity))

    otherwise = {} if table.otherwise is None else {"otherwise": _decimal(table.otherwise)}
    if shape is Shape.BANDS:  # {">= 90": 5, "otherwise": 0}
        points = {band_text(row.bands[0], columns[0]): _decimal(row.points) for row in table.rows}
        return points | otherwise
    if shape is not Shape.DECISION:
        return None  # levels and grids need the measure's names: the tests of the loader cover them
    rows: list[object] = []  # [{"when": {"late": "< 3"}, "points": 5}, {"otherwise": 0}]
    for row in table.rows:
        when = {
            name: band_text(band, quantity)
            for name, band, quantity in zip(table.columns, row.bands, columns, strict=True)
            if band != EVERYTHING
        }
        rows.append({"when": when, "points": _decimal(row.points)})
    return [*rows, otherwise] if otherwise else rows


def _near_misses(call: Call, written: Mapping[str, Any]) -> Iterator[Settings]:
    """Yield *written* with an unknown setting; then with each one missing, of a wrong type, far too low or misspelt."""
    # Where the covenant names the levels, and not the rule, no schema can know a misspelt one.
    without_own_names = {
        setting.name for setting in call.rule.settings if not setting.quantity.names
    }
    levels = {name for name in written if quantity_of(call.rule, name).names}
    levels_of_covenant = levels & without_own_names
    yield dict(written) | {"no_such_setting": 1}
    for name, value in written.items():
        yield {other: written[other] for other in written if other != name}
        yield dict(written) | {name: [1]}
        yield dict(written) | {name: {}}
        if isinstance(value, int | Decimal):
            yield dict(written) | {name: -(10**15)}
        elif isinstance(value, str) and name not in levels_of_covenant:
            yield dict(written) | {name: f"{value}?"}


def _loader_accepts(call: Call, settings: Mapping[str, Any]) -> bool:
    """Say whether the loader takes *settings* for the rule of *call*; errors that need a proof do not count."""
    problems = Problems(Places("settings", ()))
    quantities = {name: quantity_of(call.rule, name) for name in call.evidence}
    sources = {
        name: Source(Symbol(name, quantity), quantity) for name, quantity in quantities.items()
    }
    written = {
        name: to_yaml_value(value) for name, value in settings.items() if name != POINTS_SETTING
    }
    scope = LineScope(Registry.of(), problems, {})
    settings_of(call.rule, written, sources, "line", (), scope)  # reports to `problems`
    errors = {
        problem.code for problem in problems.diagnostics if problem.severity is Severity.ERROR
    }
    return errors <= _ERRORS_OF_PROOFS
