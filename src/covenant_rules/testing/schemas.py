"""The schema of settings against the loader: the same verdict on valid settings and near misses."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from decimal import Decimal
from fractions import Fraction
from typing import Any

from covenant_rules.compiled.covenant import Source
from covenant_rules.compiler.covenant.lines import LineScope, settings_of
from covenant_rules.compiler.covenant.registrations import to_yaml_value
from covenant_rules.compiler.documents.problems import Places, Problems
from covenant_rules.files.json_schema import settings_object
from covenant_rules.formula.quantity import UNITS_IN_WORDS, Quantity
from covenant_rules.formula.reading import Parameter, Shape
from covenant_rules.formula.table import EVERYTHING, Band, Table
from covenant_rules.formula.tree import Symbol
from covenant_rules.rules.registry import Registry
from covenant_rules.rules.rule import POINTS_SETTING
from covenant_rules.testing.samples import Call, exact_value_text, quantity_of
from covenant_rules.text.diagnostics import Severity
from covenant_rules.text.language import decimal_places, exact_text

Settings = dict[str, Any]


def disagreements(call: Call) -> Iterator[str]:
    """Yield every settings object on which schema and loader differ, starting from a valid one."""
    from jsonschema import Draft202012Validator  # noqa: PLC0415  (only this check needs it)

    validator = Draft202012Validator(settings_object(call.rule, "en"))
    written = _written(call)
    if written is None:
        return
    if not validator.is_valid(written) and not _loads(call, written):
        yield f"{call.rule.id} with {written}: no covenant can write it"
        return
    for given in (written, *_near_misses(call, written)):
        accepted, loaded = validator.is_valid(given), _loads(call, given)
        if accepted != loaded:
            verdicts = f"the schema says {accepted}, the loader {loaded}"
            yield f"{call.rule.id} with {given}: {verdicts}"


def _written(call: Call) -> Settings | None:
    """Return the settings as a covenant writes them; None where one has no such form."""
    found = {p.name: _setting(call, p) for p in call.rule.settings}
    return None if None in found.values() else found


def _setting(call: Call, parameter: Parameter) -> object:
    value = call.settings[parameter.name]
    if isinstance(value, Table):
        columns = [quantity_of(call.rule, column) for column in value.columns]
        return _table(value, parameter.table.shape if parameter.table else Shape.BANDS, columns)
    if isinstance(value, str):
        return value
    quantity = quantity_of(call.rule, parameter.name)
    if quantity.unit in UNITS_IN_WORDS:
        return exact_value_text(value, quantity)
    return None if decimal_places(value) is None else _decimal(value)


def _decimal(value: Fraction) -> int | Decimal:
    return value.numerator if value.denominator == 1 else Decimal(exact_text(value))


def _table(table: Table, shape: Shape, columns: Sequence[Quantity]) -> object:
    def text(band: Band, quantity: Quantity) -> str:
        return band.written(lambda limit: exact_value_text(limit, quantity))

    rest = {} if table.otherwise is None else {"otherwise": _decimal(table.otherwise)}
    if shape is Shape.BANDS:
        return {text(r.bands[0], columns[0]): _decimal(r.points) for r in table.rows} | rest
    if shape is not Shape.DECISION:
        return None  # levels and grids need the measure's names: the tests of the loader cover them
    rows: list[object] = []
    for row in table.rows:
        bands = zip(table.columns, row.bands, columns, strict=True)
        when = {name: text(band, own) for name, band, own in bands if band != EVERYTHING}
        rows.append({"when": when, "points": _decimal(row.points)})
    return [*rows, rest] if rest else rows


def _near_misses(call: Call, written: Mapping[str, Any]) -> Iterator[Settings]:
    levels = {p.name for p in call.rule.settings if not p.quantity.names} & {
        name for name in written if quantity_of(call.rule, name).names
    }  # which the covenant names, so that no schema knows them
    yield dict(written) | {"no_such_setting": 1}
    for name, value in written.items():
        yield {other: kept for other, kept in written.items() if other != name}
        yield dict(written) | {name: [1]}
        yield dict(written) | {name: {}}
        if isinstance(value, int | Decimal):
            yield dict(written) | {name: -(10**15)}
        elif isinstance(value, str) and name not in levels:
            yield dict(written) | {name: f"{value}?"}


def _loads(call: Call, given: Mapping[str, Any]) -> bool:
    """Say whether the loader takes *given* as settings; what only a proof refuses is not its shape."""
    problems = Problems(Places("settings", ()))
    quantities = {name: quantity_of(call.rule, name) for name in call.evidence}
    sources = {name: Source(Symbol(name, found), found) for name, found in quantities.items()}
    written = {
        name: to_yaml_value(value) for name, value in given.items() if name != POINTS_SETTING
    }
    scope = LineScope(Registry.of(), problems, {})
    settings_of(call.rule, written, sources, "line", (), scope)
    errors = {d.code for d in problems.found if d.severity is Severity.ERROR}
    return errors <= {"E330", "E333", "E336"}
