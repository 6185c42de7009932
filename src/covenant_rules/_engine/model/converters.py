"""Converters that let a program write `10` for points, a `str` for a title and a list for a tuple.

A value of a wrong type passes unchanged, so that `load` names it with its path, as it does in a file.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from decimal import Decimal
from enum import StrEnum
from fractions import Fraction
from typing import TYPE_CHECKING, Any, Literal, TypeAlias, TypeVar, cast

from attrs import Attribute

from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.language import Text
from covenant_rules._common.names import key_text
from covenant_rules._engine.formula.computed_numbers import is_huge_decimal
from covenant_rules._engine.formula.quantity import ANSWERS, Unit, number_from_text
from covenant_rules._engine.formula.rounding import RoundingMode
from covenant_rules._engine.formula.table import Band

T = TypeVar("T")
ExactNumber: TypeAlias = int | float | Decimal | Fraction

if TYPE_CHECKING:  # a list may be given, and a tuple is kept
    Items: TypeAlias = Sequence[T]
else:
    Items = tuple[T, ...]


def to_text(value: str | Text) -> Text:
    """Return a title in both languages."""
    # A lazy translation, as of Django, is no `str` but has its methods.
    if hasattr(value, "casefold"):
        return Text.same(key_text(value))
    return value


def to_optional_text(value: str | Text | None) -> Text | None:
    """Return a title in both languages, or None for None."""
    return None if value is None else to_text(value)


def to_number(value: ExactNumber) -> Fraction:
    """Return an exact number as a fraction."""
    if type(value) is Fraction:
        return value
    if type(value) is int:
        return Fraction(value)
    if isinstance(value, Decimal) and value.is_finite() and not is_huge_decimal(value):
        return Fraction(value)
    return cast("Fraction", value)


def to_optional_number(value: ExactNumber | None) -> Fraction | None:
    """Return an exact number as a fraction, or None for None."""
    return None if value is None else to_number(value)


def to_numbers(values: Mapping[str, ExactNumber]) -> Mapping[str, Fraction]:
    """Return a read-only mapping with each exact number as a fraction."""
    if isinstance(values, Mapping):
        return FrozenDict({name: to_number(value) for name, value in values.items()})
    return values


def to_optional_numbers(values: Mapping[str, ExactNumber] | None) -> Mapping[str, Fraction] | None:
    """Return `to_numbers`, or None."""
    return None if values is None else to_numbers(values)


def to_optional_texts(values: Mapping[str, str | Text] | None) -> Mapping[str, Text] | None:
    """Return `to_text` of each of *values*, by name, or None."""
    if isinstance(values, Mapping):
        return FrozenDict({name: to_text(value) for name, value in values.items()})
    return values


def to_word(value: str | int) -> str:
    """Return a whole number as text, and text unchanged."""
    return str(value) if isinstance(value, int) else value


def to_member[Choice: StrEnum](kind: type[Choice], word: str) -> Choice:
    """Return the member of an enum that *word* names. Each enum has its own converter, for type checkers."""
    if type(word) is kind:
        return word
    try:
        return kind(word)
    except ValueError:
        return cast("Choice", word)


def to_unit(
    word: Unit
    | Literal[
        "number",
        "points",
        "percent",
        "percentage_point",
        "count",
        "money",
        "min",
        "hour",
        "day",
        "date",
        "yes_no",
        "level",
        "km2",
    ],
) -> Unit:
    """Return the `Unit` that *word* names."""
    return to_member(Unit, word)


def to_rounding_mode(
    word: RoundingMode | Literal["half_up", "half_even", "down", "floor", "ceiling"],
) -> RoundingMode:
    """Return the `RoundingMode` that *word* names."""
    return to_member(RoundingMode, word)


def to_frozen[T](value: T) -> T:
    """Return a copy of a mapping that cannot be changed, with tuples for its lists."""
    if value is None:
        return value
    if isinstance(value, Mapping):
        return cast("T", FrozenDict({key: to_frozen(inner) for key, inner in value.items()}))
    if isinstance(value, list | set):
        return cast("T", tuple(value))
    return value


def to_tuple[T](items: Iterable[T]) -> tuple[T, ...]:
    """Return *items* as a tuple; a `str` is not split into letters."""
    if items is None or type(items) is tuple:  # asking for an `Iterable` is slow
        return items
    if isinstance(items, Iterable) and not isinstance(items, str | Mapping):
        return tuple(items)
    return cast("tuple[T, ...]", items)


def freeze_items(_: type, fields: list[Attribute[Any]]) -> list[Attribute[Any]]:
    """Give list and mapping fields a converter that makes them read-only; this is a `field_transformer` of attrs.

    Fields are recognised by the text of their annotation, since mypy cannot follow a generic converter.
    """
    converted = []
    for field in fields:
        if str(field.type).startswith(("Items[", "Some[")):
            converted.append(field.evolve(converter=to_tuple))
        elif str(field.type).startswith(("dict[", "Mapping[")) and field.converter is None:
            converted.append(field.evolve(converter=to_frozen))
        else:
            converted.append(field)
    return converted


def to_names(names: str | Iterable[str]) -> tuple[str, ...]:
    """Return one name or several as a tuple."""
    return (names,) if isinstance(names, str) else to_tuple(names)


def to_band(value: str | int | Band) -> Band:
    """Return the band that a text such as `>= 90` or `yes` writes.

    Raises:
        NumberError: it is no band.
    """
    return value if isinstance(value, Band) else Band.parse(str(value), read_limit)


def to_optional_band(value: str | int | Band | None) -> Band | None:
    """Return the band that a text such as `>= 90` writes, or None for None."""
    return None if value is None else to_band(value)


def read_limit(text: str) -> Fraction:
    """Return the limit of a band, written as a number, or as yes (1) or no (0)."""
    answer = ANSWERS.get(text.strip().casefold())
    return number_from_text(text) if answer is None else Fraction(answer)
