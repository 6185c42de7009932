"""Results that are computed once for a frozen value, and freed with it."""

from __future__ import annotations

from collections.abc import Callable
from functools import wraps
from typing import Any, TypeVar, cast

F = TypeVar("F", bound=Callable[..., Any])

# For one function and one value. A server keeps a covenant for months, and must not grow with its requests.
MAX_RESULTS = 512
_ABSENT = object()


def once_per_value(function: F) -> F:
    """Cache `function(value, *key)` in the `_memo` of *value*, a covenant or a bloc.

    Unlike `functools.cache` it never hashes the value, and does not keep it alive.
    """

    @wraps(function)
    def cached(value: Any, *key: object) -> Any:
        results = value._memo.setdefault(function, {})  # noqa: SLF001
        result = results.get(key, _ABSENT)
        if result is not _ABSENT:
            return result
        if len(results) >= MAX_RESULTS:
            results.clear()
        return results.setdefault(key, function(value, *key))

    return cast("F", cached)
