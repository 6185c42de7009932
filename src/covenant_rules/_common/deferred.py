"""A base class for attrs values with one field that is computed when it is first read."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING


class DeferredField:
    """Base of attrs classes with one lazy field, which is slow to compute and seldom read; see `defer_field`."""

    __slots__ = ("_deferred",)

    if not TYPE_CHECKING:

        def __getattr__(self, name: str) -> object:
            deferred = None if name == "_deferred" else getattr(self, "_deferred", None)
            lazy_name, compute = deferred or (None, None)
            if name != lazy_name:
                return object.__getattribute__(self, name)
            value = compute()
            object.__setattr__(self, name, value)
            return value


def defer_field(value: DeferredField, name: str, compute: Callable[[], object]) -> None:
    """Let *compute* give the field *name* of a new *value* when it is first read, copied or pickled."""
    object.__setattr__(value, "_deferred", (name, compute))
    object.__delattr__(value, name)  # so that reading it reaches `__getattr__`
