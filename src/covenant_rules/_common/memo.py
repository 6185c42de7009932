"""Caches that live on a value, such as a covenant, and are freed with it.

Such a value keeps a dict of results in its attribute `_memo`. A result that pointed back at the value would make a
reference cycle. So cached functions get a *stand-in*: a copy of the value whose `_memo` is only a weak reference.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable
from copy import copy
from functools import wraps
from typing import Any, TypeVar, cast
from weakref import ref

Key = TypeVar("Key", bound=Hashable)
Value = TypeVar("Value")

# For one function and one value. A server keeps a covenant for months, and must not grow with its requests.
MAX_RESULTS = 512
# For small results, of which a single unit needs one for each criterion and period.
MAX_ROW_RESULTS = 4096
MAX_REMEMBERED = 2**17
_ABSENT = object()


class Memo(dict[object, Any]):
    """The `_memo` of a value that its own results refer to, as a unit's evidence refers to its bloc.

    It also holds the value's stand-in. Without one there would be a cycle, which the garbage collector frees late.
    """

    stand_in: Any = None


def memo_of(value: Any) -> dict[object, Any]:
    """Return the cache of *value*. A stand-in that has outlived its original begins a new one."""
    memo = value._memo  # noqa: SLF001
    if type(memo) is ref:  # *value* is a stand-in
        memo = memo()
        if memo is None:
            memo = Memo()
            object.__setattr__(value, "_memo", memo)
    return memo  # type: ignore[no-any-return]


def stand_in[Value](value: Value) -> Value:
    """Return a copy of *value* that a cached result may safely refer to; it is made on the first call.

    A value whose cache is a plain dict, such as a criterion, has no such results, and is returned itself.
    """
    memo = memo_of(value)
    if not isinstance(memo, Memo):
        return value
    if memo.stand_in is None:
        copied = copy(value)
        object.__setattr__(copied, "_memo", ref(memo))
        memo.stand_in = copied
    return cast("Value", memo.stand_in)


def once_per_value[F: Callable[..., Any]](function: F, limit: int = MAX_RESULTS) -> F:
    """Cache `function(value, *key)` in the `_memo` of *value*, such as a criterion, a covenant or a bloc.

    Unlike `functools.cache` it never hashes the value, and does not keep it alive. The function gets its `stand_in`.
    """

    @wraps(function)
    def cached(value: Any, *key: object) -> Any:
        memo = value._memo  # noqa: SLF001
        if type(memo) is ref:  # *value* is a stand-in
            memo = memo_of(value)
        results = memo.get(function) or memo.setdefault(function, {})
        result = results.get(key, _ABSENT)
        if result is not _ABSENT:
            return result
        # A value may live for months in a server, so its cache must not grow without end.
        if len(results) >= limit:
            results.clear()
        return results.setdefault(key, function(stand_in(value), *key))

    return cast("F", cached)


def once_per_row[F: Callable[..., Any]](function: F) -> F:
    """Cache like `once_per_value`, with room for each row of points, such as 60 criteria in twelve months."""
    return once_per_value(function, MAX_ROW_RESULTS)


class MemoizedFunction(dict[Key, Value]):
    """A function's cache as a dict: `cache[key]` computes a missing result, and finds a known one without a call.

    Unlike `functools.lru_cache` it keeps no order, which costs as much as looking up. When full it is emptied.
    """

    def __init__(self, function: Callable[[Key], Value], limit: int = MAX_REMEMBERED) -> None:
        super().__init__()
        self._function = function
        self._limit = limit

    def __missing__(self, key: Key) -> Value:
        if len(self) >= self._limit:
            self.clear()
        return self.setdefault(key, self._function(key))
