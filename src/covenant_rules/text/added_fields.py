"""Fields that were added to a value after a release had pickled it, and fields that are worked out on demand."""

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
    """Base of attrs classes of which one field is dear to work out and seldom read; see `defer_field`."""

    __slots__ = ("_deferred",)

    if not TYPE_CHECKING:

        def __getattr__(self, name: str) -> object:
            deferred = None if name == "_deferred" else getattr(self, "_deferred", None)
            if deferred is None or deferred[0] != name:
                return super().__getattr__(name)
            value = deferred[1]()
            object.__setattr__(self, name, value)
            return value


def defer_field(value: DeferredField, name: str, compute: Callable[[], object]) -> None:
    """Let *compute* give the field *name* of a new *value* when it is first read, copied or pickled."""
    object.__setattr__(value, "_deferred", (name, compute))
    object.__delattr__(value, name)
