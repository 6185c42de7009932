"""Results that are computed once, and freed with whatever needed them."""

from __future__ import annotations

from collections.abc import Callable, Hashable
from functools import wraps
from typing import Any, TypeVar, cast

F = TypeVar("F", bound=Callable[..., Any])
Key = TypeVar("Key", bound=Hashable)
Value = TypeVar("Value")

# For one function and one value. A server keeps a covenant for months, and must not grow with its requests.
MAX_RESULTS = 512
MAX_REMEMBERED = 2**17
_ABSENT = object()


def once_per_value(function: F) -> F:
    """Cache `function(value, *key)` in the `_memo` of *value*, such as a criterion, a covenant or a bloc.

    Unlike `functools.cache` it never hashes the value, and does not keep it alive.
    """

    @wraps(function)
    def cached(value: Any, *key: object) -> Any:
        memo = value._memo  # noqa: SLF001
        results = memo.get(function) or memo.setdefault(function, {})
        result = results.get(key, _ABSENT)
        if result is not _ABSENT:
            return result
        if len(results) >= MAX_RESULTS:
            results.clear()
        return results.setdefault(key, function(value, *key))

    return cast("F", cached)


class Remembered(dict[Key, Value]):
    """The results of a function; `__getitem__` finds them without a call in Python.

    Unlike `functools.lru_cache` it keeps no order, which costs as much as looking up. When full it begins again.
    """

    def __init__(self, function: Callable[[Key], Value], limit: int = MAX_REMEMBERED) -> None:
        super().__init__()
        self._function = function
        self._limit = limit

    def __missing__(self, key: Key) -> Value:
        if len(self) >= self._limit:
            self.clear()
        return self.setdefault(key, self._function(key))
