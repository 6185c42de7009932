"""Turns the objects of `covenant_rules.model` into the plain values that a YAML file writes for them."""

from __future__ import annotations

from enum import Enum
from functools import cache
from typing import Any, NamedTuple
from uuid import UUID

import attrs

from covenant_rules._common.arguments import READ_BACK_ADVICE
from covenant_rules._common.language import Text
from covenant_rules._common.names import key_text
from covenant_rules._compiler.structuring import fields_by_key
from covenant_rules._engine.compiled.bloc import Bloc, Registration
from covenant_rules._engine.compiled.covenant import Content, Covenant, Criterion
from covenant_rules._engine.formula.quantity import unambiguous_text
from covenant_rules._engine.formula.table import Band
from covenant_rules._engine.model.plain_converters import to_plain, to_rule_name
from covenant_rules._engine.model.terms import Period
from covenant_rules._engine.model.values import Scalar, python_values
from covenant_rules._engine.rules.ready import Ready
from covenant_rules._engine.rules.rule import Rule
lazy from covenant_rules._load.policy_values import unstructure_policy

COMPILED = (Bloc, Covenant, Content, Criterion, Registration)
# A covenant without awards never imports these, whose many classes would slow a program's start.
_MODULES_OF_AWARDS = (
    "covenant_rules._engine.model.policy",
    "covenant_rules._engine.model.conditions",
)


def unstructure(value: object) -> object:
    """Return one object as a mapping or a text; the objects inside it stay as they are.

    Raises:
        TypeError: it is no object of the model.
    """
    match value:
        case Scalar():  # a value as the YAML parser read it
            return python_values(value)
        case Text():
            return value.vi if value.vi == value.en else {"vi": value.vi, "en": value.en}
        case UUID() | Enum():
            return key_text(value)
        case Ready():
            return value.id
        case Band():
            return value.written(unambiguous_text)
    if any(shape.__module__ in _MODULES_OF_AWARDS for shape in type(value).__mro__):
        return unstructure_policy(value, _written_fields)
    if isinstance(value, Rule) or callable(value):
        return to_rule_name(value)
    if isinstance(value, COMPILED):
        raise _compiled_object_error(value)
    if not attrs.has(type(value)):
        raise TypeError(f"no covenant can hold {type(value).__name__}: {value!r}"[:200])
    return _written_fields(value)


def _compiled_object_error(value: object) -> TypeError:
    """Return the error for an object that `load` has made, given where an object of the model is needed."""
    name = type(value).__name__
    if isinstance(value, Bloc):
        way = "`with_frame(bloc, rows)` replaces all its reports"
    else:
        way = f"to write one, use `covenant_rules.model.{name}`"
    return TypeError(f"this {name} is what `load` returns; {way}. {READ_BACK_ADVICE}")


def _written_fields(value: object) -> dict[str, object]:
    """Return the fields of a model object by their keys in a file, without those that have their defaults."""
    written = {}
    shape: type = type(value)
    for key, attribute, default, is_free_form in _fields_of(shape):
        content = getattr(value, attribute)
        if key in ("id", "like", "edition") and isinstance(content, float):
            raise TypeError(
                f"`{key}` is a float, which cannot tell 2.10 from 2.1; write it as a str"
            )
        if content is not default and content != default:
            written[key] = to_plain(content) if is_free_form else content
    return written


class _Field(NamedTuple):
    """A field of a model class. A free-form one, such as `with`, has no fixed type: only its rule can read it."""

    key: str
    attribute: str
    default: object
    is_free_form: bool


@cache
def _fields_of(shape: type) -> list[_Field]:
    """Return the fields of the model class *shape*, each with its key in a file and the value of its default."""
    fields = []
    for key, field in fields_by_key(shape).items():
        default: Any = field.default
        if hasattr(default, "factory"):
            default = default.factory()
        if (
            shape is Period and key == "weight"
        ):  # stored digests are of texts that hold every weight
            default = attrs.NOTHING
        fields.append(_Field(key, field.name, default, is_free_form="Free" in str(field.type)))
    return fields
