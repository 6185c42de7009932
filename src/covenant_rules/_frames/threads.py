"""Pieces of a large table on several cores. Numpy and polars let other threads run while they compute.

No result or warning depends on the number of cores. Chunks of rows are read and scored in threads, but judged in
their order, in the caller's thread.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import suppress
from contextvars import copy_context
from threading import Thread, current_thread
from typing import Self, TypeVar

import polars as pl

Piece = TypeVar("Piece")
Result = TypeVar("Result")
MOST_THREADS = 8  # more would only wait for the interpreter's lock, and each holds a chunk


def thread_limit() -> int:
    """Return how many threads may work: no more than polars has, so that `POLARS_MAX_THREADS` limits both."""
    return min(MOST_THREADS, pl.thread_pool_size())


class Threads:
    """The threads of one `with` block. None outlives the block, and none is started for a single piece."""

    def __init__(self, piece_count: int) -> None:
        self._count = max(1, min(piece_count, thread_limit()))
        started: list[Thread] = []
        self._started = started
        self._pool = ThreadPoolExecutor(
            self._count, "covenant-rules", initializer=lambda: started.append(current_thread())
        )

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_error: object) -> None:
        self._pool.shutdown(cancel_futures=True)
        # The pool does not know a thread whose start was interrupted by Ctrl-C.
        for thread in self._started:
            thread.join()

    def map(self, work: Callable[[Piece], Result], pieces: Iterable[Piece]) -> Iterator[Result]:
        """Yield and raise what the built-in `map` would, in its order. Only a few *pieces* are taken ahead."""
        if self._count == 1:
            yield from map(work, pieces)
            return
        running: deque[Future[Result]] = deque()
        for future in self._submitted(work, pieces):
            running.append(future)
            if len(running) > self._count:
                yield running.popleft().result()
        while running:
            yield running.popleft().result()

    def _submitted(
        self, work: Callable[[Piece], Result], pieces: Iterable[Piece]
    ) -> Iterator[Future[Result]]:
        try:
            for piece in pieces:
                yield self._submit(work, piece)
        except Exception as error:  # noqa: BLE001  (it is raised in its turn, after the earlier pieces)
            failure: Future[Result] = Future()
            failure.set_exception(error)
            yield failure

    def _submit(self, work: Callable[[Piece], Result], piece: Piece) -> Future[Result]:
        with suppress(RuntimeError):
            # The context says which corrections a replay has undone.
            return self._pool.submit(copy_context().run, work, piece)
        # A pool takes no work once the program's main thread has ended, so the caller does it.
        done: Future[Result] = Future()
        done.set_result(work(piece))
        return done
