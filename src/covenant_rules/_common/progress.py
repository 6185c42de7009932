"""The progress of long loops, passed to a *watcher* such as a progress bar. The library itself shows nothing."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sized
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any

# Gets the items of a loop, the key of its activity in progress.toml and their number, and passes the items on.
Watcher = Callable[[Iterable[Any], str, int | None], Iterable[Any]]

_watcher: ContextVar[Watcher | None] = ContextVar("watcher", default=None)


def track_progress[T](items: Iterable[T], activity: str, total: int | None = None) -> Iterable[T]:
    """Return *items* for one pass, which the watcher follows as *activity*; *total* counts those of an iterator."""
    watcher = _watcher.get()
    if watcher is None:
        return items
    return watcher(items, activity, len(items) if isinstance(items, Sized) else total)


@contextmanager
def reporting_progress_to(watcher: Watcher | None) -> Iterator[None]:
    """Let *watcher*, or nobody, follow the loops that begin inside."""
    token = _watcher.set(watcher)
    try:
        yield
    finally:
        _watcher.reset(token)
