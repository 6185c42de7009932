"""Caches of what is computed from acts. A cache key that names the latest act never goes stale."""

from __future__ import annotations

from collections.abc import Callable
from functools import lru_cache
from typing import ParamSpec, TypeVar, cast

Arguments = ParamSpec("Arguments")
Result = TypeVar("Result")

MAX_YEARS = 64  # that are worked on at the same time
MAX_UNITS = 12_000  # 5,000 officials at two stages

_clearers: list[Callable[[], None]] = []


def cached(size: int) -> Callable[[Callable[Arguments, Result]], Callable[Arguments, Result]]:
    """Return a decorator like `lru_cache(size)`, whose cache `clear_caches` empties."""

    def decorate(function: Callable[Arguments, Result]) -> Callable[Arguments, Result]:
        wrapper = lru_cache(size)(function)
        _clearers.append(wrapper.cache_clear)
        return cast("Callable[Arguments, Result]", wrapper)

    return decorate


def clear_caches() -> None:
    """Forget everything, as after a rollback, when SQLite gives the same ids to other acts."""
    for clear in _clearers:
        clear()
