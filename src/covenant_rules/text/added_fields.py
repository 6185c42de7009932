"""Base classes for attrs values with a field that is not set: an old pickle lacks it, or it is computed lazily.

Both rely on `__getattr__`, which Python calls only for an attribute that is not set.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from attrs import NOTHING, Factory, fields


class AddedFields:
    """Base of attrs classes: a field that an older pickle lacks has its default."""

    __slots__ = ()

    if not TYPE_CHECKING:  # a type checker would accept every misspelt attribute

        def __getattr__(self, name: str) -> object:
            for field in fields(type(self)):
                if field.name == name and field.default is not NOTHING:
                    default = field.default
                    return default.factory() if isinstance(default, Factory) else default
            message = f"{type(self).__name__!r} object has no attribute {name!r}"
            raise AttributeError(message, name=name, obj=self)


class DeferredField(AddedFields):
    """Base of attrs classes with one lazy field, which is slow to compute and seldom read; see `defer_field`."""

    __slots__ = ("_deferred",)

    if not TYPE_CHECKING:

        def __getattr__(self, name: str) -> object:
            deferred = None if name == "_deferred" else getattr(self, "_deferred", None)
            lazy_name, compute = deferred or (None, None)
            if name != lazy_name:
                return super().__getattr__(name)
            value = compute()
            object.__setattr__(self, name, value)
            return value


def defer_field(value: DeferredField, name: str, compute: Callable[[], object]) -> None:
    """Let *compute* give the field *name* of a new *value* when it is first read, copied or pickled."""
    object.__setattr__(value, "_deferred", (name, compute))
    object.__delattr__(value, name)  # so that reading it reaches `__getattr__`
