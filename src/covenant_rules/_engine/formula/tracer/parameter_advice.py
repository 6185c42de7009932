"""What to write in place of a type that a rule's parameter cannot have."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date
from enum import Enum
from numbers import Number
from types import NoneType, UnionType
from typing import Annotated, Any, Literal, Union, get_args, get_origin, is_typeddict

from covenant_rules._common.language import Text, word
from covenant_rules._engine.formula.table import Table


def advice_for(annotation: object, *, is_setting: bool) -> Text:
    """Return the help for a parameter whose *annotation* states no quantity."""
    if get_origin(annotation) is Annotated:
        annotation = get_args(annotation)[0]
    if names := _names_in(annotation):
        key = "parameters.choice" if is_setting else "parameters.level"
        return word(key).filled(Text.same(", ".join(f'"{name}"' for name in names)))
    return word(f"parameters.{_kind_of(annotation, is_setting=is_setting)}")


def _names_in(annotation: object) -> list[str]:
    """Return the words of an enum or a `Literal`, examples for `str`, and nothing for any other type."""
    if get_origin(annotation) is Literal:
        return [name for name in get_args(annotation) if isinstance(name, str)]
    if isinstance(annotation, type) and issubclass(annotation, Enum):
        return [item.value if isinstance(item.value, str) else item.name for item in annotation]
    return ["a", "b"] if annotation is str else []


def _kind_of(annotation: object, *, is_setting: bool) -> str:
    """Return the key of the advice that fits a type: `count` for `int`, `table` for a setting's `dict`, and so on."""
    outer = get_origin(annotation) or annotation
    inner = get_args(annotation)
    if outer in (Union, UnionType):
        return "optional" if NoneType in inner else "number"
    if outer is int:
        return "count"
    if outer is Any or not isinstance(outer, type) or issubclass(outer, Number):
        return "number"
    if issubclass(outer, date):
        return "day"
    # A setting that maps keys to values, or lists pairs, is meant as a table. Any other class is taken to hold
    # several values.
    is_mapping = issubclass(outer, Mapping) and not is_typeddict(outer)
    has_pairs = issubclass(outer, Iterable) and any(get_origin(arg) is tuple for arg in inner)
    is_table = outer is Table or is_mapping or has_pairs
    return "table" if is_setting and is_table else "several"
