"""Objects of the model as the plain values that a file writes: the inverse of `shapes.structure`."""

from __future__ import annotations

from collections.abc import Mapping
from enum import Enum
from functools import cache
from typing import Any
from uuid import UUID

import attrs

from covenant_rules.compiled.bloc import Bloc, Registration
from covenant_rules.compiled.covenant import Content, Covenant, Criterion
from covenant_rules.compiler.structuring import fields_by_key
from covenant_rules.formula.quantity import unambiguous_text
from covenant_rules.formula.table import Band
from covenant_rules.model import conditions, policy
from covenant_rules.model.plain_converters import to_plain, to_rule_name
from covenant_rules.model.values import Scalar, python_values
from covenant_rules.rules.ready import Ready
from covenant_rules.rules.rule import Rule
from covenant_rules.text.arguments import READ_BACK_ADVICE
from covenant_rules.text.language import Text
from covenant_rules.text.names import key_text

COMPILED = (Bloc, Covenant, Content, Criterion, Registration, policy.Policy)


def unstructure(value: object) -> object:
    """Return one object as a mapping or a text; the objects inside it stay as they are.

    Raises:
        TypeError: it is no part of the model.
    """
    match value:
        case Scalar():
            return python_values(value)
        case Text():
            return value.vi if value.vi == value.en else {"vi": value.vi, "en": value.en}
        case UUID() | Enum():
            return key_text(value)
        case Ready():
            return value.id
        case Band():
            return value.written(unambiguous_text)
        case policy.Share(least, strict):
            sign = ">" if strict else ">="
            return f"{sign} {least.numerator}/{least.denominator}" if least else policy.NONE
        case policy.Base(kind, names, number):
            return f"{kind} {number or ', '.join(names)}".strip()
    if isinstance(value, conditions.Condition):
        return _condition(value)
    if isinstance(value, Rule) or callable(value):
        return to_rule_name(value)
    if isinstance(value, COMPILED):
        raise _loaded_already(value)
    if not attrs.has(type(value)):
        raise TypeError(f"no covenant can hold {type(value).__name__}: {value!r}"[:200])
    return _written_fields(value)


def _loaded_already(value: object) -> TypeError:
    name = type(value).__name__
    if isinstance(value, policy.Policy):
        return TypeError(
            f"this {name} is what `load` returns; to write one, use `covenant_rules.model.Awards`. "
            "`model.read(model.Awards, bloc)` gives a loaded bloc's awards back"
        )
    if isinstance(value, Bloc):
        way = "`with_frame(bloc, rows)` replaces all its reports"
    else:
        way = f"to write one, use `covenant_rules.model.{name}`"
    return TypeError(f"this {name} is what `load` returns; {way}. {READ_BACK_ADVICE}")


def _written_fields(value: object) -> Mapping[str, object]:
    written = {}
    shape: type = type(value)
    for key, name, default, is_free in _fields_of(shape):
        given = getattr(value, name)
        if key in ("id", "like", "edition") and isinstance(given, float):
            raise TypeError(
                f"`{key}` is a float, which cannot tell 2.10 from 2.1; write it as a str"
            )
        if given is not default and given != default:
            written[key] = to_plain(given) if is_free else given
    if isinstance(value, policy.AwardRule) and value.quota is None:
        written["quota"] = {"at_most": policy.NONE}
    return written


@cache
def _fields_of(shape: type) -> list[tuple[str, str, object, bool]]:
    """Return of each field its key in a file, its name, its default, and whether only a rule can read it."""
    described = []
    for key, field in fields_by_key(shape).items():
        default: Any = field.default
        if hasattr(default, "factory"):
            default = default.factory()
        described.append((key, field.name, default, "Free" in str(field.type)))
    return described


def _condition(condition: conditions.Condition) -> Mapping[str, object]:
    match condition:
        case conditions.Measured(what, band, node):
            if node is None:
                return {what: band}
            name, _, way = node.partition(conditions.OVER_THE_YEAR)
            return {
                what: {"of": name, "over": way, "is": band} if way else {"of": name, "is": band}
            }
        case conditions.Marked(what, names):
            return {what: True if what == "leader" else names}
        case conditions.Held(award, years, every, times):
            asked = {"award": award, "running" if every else "within": years}
            return {"earlier": asked if times == 1 else {**asked, "times": times}}
        case conditions.Not(inner):
            return {"not": inner}
        case conditions.OfUnit(inner):
            return {"unit": inner}
        case conditions.AllOf(parts):
            return {"all": parts}
        case conditions.AnyOf(parts):
            return {"any": parts}
