"""Answer large requests one at a time, so that together they need no more memory than one.

They all run on one thread, because the C library keeps freed memory for the thread that used it.
"""

from __future__ import annotations

import gc
from collections.abc import Callable
from concurrent.futures import Future, wait
from contextlib import suppress
from contextvars import ContextVar
from queue import SimpleQueue
from threading import BoundedSemaphore, Lock, Thread

from django.conf import settings

from covenant_rules_server.api.stored_answers import Response, StoredAnswers

View = Callable[[], Response]

# One runs and the others wait. Each holds a thread of the web server meanwhile.
MAX_LARGE_REQUESTS = 5
MAX_WAIT_SECONDS = 60
MAX_SMALL_SCORES = 10_000
# Under a low limit, small requests shrink so that this many fit within it.
SMALL_REQUESTS_IN_LIMIT = 10
# Parsing takes many times the size of a body, before its scores can be counted.
MAX_SMALL_BYTES = 2**19

_has_turn = ContextVar("has_turn", default=False)


class BusyError(Exception):
    """There is no room for another large request now."""


class _NeedsTurnError(Exception):
    """A request with a short body has proved to be large."""


def require_turn_if_large(scores: int) -> None:
    """Abort the view of a request with many *scores*, unless it has its turn on the thread of large requests.

    `RequestQueue` then starts the view again there, which is safe since these views store nothing.
    """
    small_scores = min(MAX_SMALL_SCORES, settings.MAX_SCORES // SMALL_REQUESTS_IN_LIMIT)
    if scores > small_scores and not _has_turn.get():
        raise _NeedsTurnError


class RequestQueue:
    """Runs small requests at once, and large ones in the order of their arrival."""

    def __init__(self) -> None:
        self._answers = StoredAnswers()
        self._places = BoundedSemaphore(MAX_LARGE_REQUESTS)
        self._waiting: SimpleQueue[tuple[View, Future[Response]]] = SimpleQueue()
        # The thread of an executor would keep a stopped server alive until every request is scored.
        self._worker = Thread(target=self._work, name="large-requests", daemon=True)
        self._start_lock = Lock()

    def answer(self, view: View, body_size: int) -> Response:
        """Return the response of *view*, or raise `BusyError`."""
        if body_size <= MAX_SMALL_BYTES:
            with suppress(_NeedsTurnError):  # a short body may still prove to be large, and is then queued
                return self._answers.store_if_long(view())

        if not self._places.acquire(blocking=False):
            raise BusyError
        try:
            return self._answer_in_turn(view)
        finally:
            self._places.release()

    def _answer_in_turn(self, view: View) -> Response:
        """Hand a view to the worker thread and wait for its response, or raise `BusyError` if no turn comes."""
        with self._start_lock:  # It starts this late since a WSGI server may fork after loading us.
            if not self._worker.is_alive():
                self._worker.start()

        future: Future[Response] = Future()
        self._waiting.put((view, future))
        wait([future], timeout=MAX_WAIT_SECONDS)
        if future.cancel():  # This fails once the request has started.
            raise BusyError
        return future.result()

    def _work(self) -> None:
        _has_turn.set(True)
        while True:
            self._run(*self._waiting.get())
            gc.collect()  # Results hold cycles, which would otherwise live on beside the next ones.

    def _run(self, view: View, future: Future[Response]) -> None:
        """Run a view on the worker thread, and pass its response or error to the request that waits on *future*."""
        if not future.set_running_or_notify_cancel():  # the request has given up waiting
            return
        if not self._answers.has_room():  # earlier answers that are still being sent fill the space for files
            future.set_exception(BusyError())
            return
        try:
            future.set_result(self._answers.store_if_long(view()))
        except BaseException as error:  # noqa: BLE001  (the request's own thread raises it)
            future.set_exception(error)
