"""How `batch` tells its caller how far it is."""

from __future__ import annotations

from collections.abc import Callable
from inspect import signature
from time import monotonic

from attrs import frozen

Watch = Callable[[int, int], None]  # gets how many rows were scored, and how many there are


@frozen
class Progress:
    """The progress of `batch`: *done* of *total* rows were scored in *seconds*."""

    step: str
    done: int
    total: int
    rows: int
    seconds: float


def as_progress_callback(watcher: Callable[..., None] | None) -> Watch:
    """Return a function of the rows done and the total that calls *watcher*, which takes these two or a `Progress`."""
    if watcher is None:
        return lambda _done, _total: None
    try:
        signature(watcher).bind(0, 0)
    except TypeError:  # it does not take two arguments
        start = monotonic()
        return lambda done, total: watcher(
            Progress("score", done, total, done, monotonic() - start)
        )
    except ValueError:  # a built-in without a signature
        pass
    return watcher
