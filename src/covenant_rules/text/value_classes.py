"""`attrs.frozen` for the modules that every command imports.

attrs compiles `__repr__`, `__eq__` and `__hash__` anew for each class, which was a tenth of the time of `score`.
These classes get the same three methods without compiling.
"""

from __future__ import annotations

from functools import partial
from operator import attrgetter
from reprlib import recursive_repr
from typing import TYPE_CHECKING, Any

import attrs

__all__ = ["frozen"]

_OWN_COMPARISON = frozenset({"eq", "order", "unsafe_hash", "cache_hash", "__eq__", "__hash__"})


def _frozen(cls: type | None = None, **options: Any) -> Any:
    if cls is None:
        return partial(_frozen, **options)
    decided = {*options, *vars(cls)}
    needs_repr = decided.isdisjoint({"repr", "__repr__"})
    needs_equality = decided.isdisjoint(_OWN_COMPARISON)
    if needs_repr:
        options["repr"] = False
    if needs_equality:
        options["eq"] = False
    value_class: Any = attrs.frozen(cls, **options)
    if needs_repr:
        value_class.__repr__ = _repr
    if needs_equality:
        _add_equality(value_class)
    return value_class


@recursive_repr()
def _repr(value: Any) -> str:
    pairs = []
    for field in attrs.fields(type(value)):
        if field.repr:
            show = repr if field.repr is True else field.repr
            pairs.append(f"{field.name}={show(getattr(value, field.name))}")
    return f"{type(value).__name__}({', '.join(pairs)})"


def _add_equality(cls: Any) -> None:
    fields = [field for field in attrs.fields(cls) if field.eq]
    if any(field.eq_key for field in fields):
        raise TypeError(f"{cls.__name__} compares a field by a key, so it needs `eq=True`")
    compared = attrgetter("__class__", *(field.name for field in fields))
    hashed = attrgetter(
        "__class__.__name__", *(field.name for field in fields if field.hash is not False)
    )

    def equals(self: object, other: object) -> object:
        return compared(self) == compared(other) if type(other) is type(self) else NotImplemented

    cls.__eq__ = equals
    cls.__hash__ = lambda self: hash(hashed(self))


if TYPE_CHECKING:  # type checkers know only the original
    from attrs import frozen
else:
    frozen = _frozen
