"""Scoring in a forked process. The threads of polars do not survive a fork, so a helper process does the work.

The *helper* is a new interpreter that runs this module. It reads pickled calls from its standard input, and writes
their pickled results to its standard output.
"""

from __future__ import annotations

import atexit
import os
import pickle
import subprocess
import sys
from collections.abc import Callable
from contextlib import suppress
from functools import cache, lru_cache
from io import BytesIO
from pathlib import Path
from threading import Lock, Thread
from typing import cast

import polars as pl

from covenant_rules._common.diagnostics import CovenantError, diagnostic
from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.covenant import Covenant

CANNOT_HAND_OVER = "E774"
MAX_COVENANTS = 8  # that the helper keeps
PROBE_SECONDS = 5  # a living polars needs a millisecond


def polars_hangs() -> bool:
    """Say whether this process was forked from one in which polars had run."""
    if sys.platform in ("win32", "emscripten", "wasi"):
        return False
    return _process_with_threads() != os.getpid()


@cache
def _process_with_threads() -> int | None:
    """Start the threads of polars by a small query, and return the id of this process; None if the query hangs.

    It hangs if an ancestor started them. A fork inherits the cached id, which then differs from its own.
    """
    query = pl.LazyFrame({"number": [2, 1]}).sort("number")
    probe = Thread(target=query.collect, daemon=True)
    probe.start()
    probe.join(PROBE_SECONDS)
    return None if probe.is_alive() else os.getpid()


def in_new_process[Result](work: Callable[[], Result]) -> Result:
    """Return what *work* gives in another interpreter, which stays for the next call of this process.

    `multiprocessing` lets no worker of a pool have children, so it cannot be used.

    Raises:
        CovenantError: what *work* raises, or that it cannot be handed over.
    """
    try:
        message = BytesIO()
        _Pickler(message).dump(work)
        answer = _helper(os.getpid()).ask(message.getvalue())
    except (pickle.PickleError, AttributeError, TypeError, OSError, EOFError) as error:
        raise CovenantError(diagnostic(CANNOT_HAND_OVER, reason=str(error))) from error
    if isinstance(answer, CovenantError):
        raise answer
    return cast("Result", answer)


class _Pickler(pickle.Pickler):
    """Writes a covenant as the same bytes each time, so that the helper keeps it with its plans."""

    def persistent_id(self, obj: object) -> bytes | None:
        return _pickled(obj) if isinstance(obj, Covenant) else None


class _Unpickler(pickle.Unpickler):
    def persistent_load(self, pid: bytes) -> object:
        return _unpickled(pid)


@once_per_value
def _pickled(covenant: Covenant) -> bytes:
    return pickle.dumps(covenant)


@lru_cache(MAX_COVENANTS)
def _unpickled(data: bytes) -> object:
    return pickle.loads(data)  # noqa: S301  (written by the parent)


class _Helper:
    """The interpreter that works for one process. It ends when that closes the pipe, as it does by ending."""

    def __init__(self) -> None:
        self._lock = Lock()
        self._process: subprocess.Popen[bytes] | None = None
        self._environment: dict[str, str] = {}
        atexit.register(self._stop_in, os.getpid())

    def ask(self, message: bytes) -> object:
        """Send a pickled call and return its result. A helper that ended, or has another environment, is replaced."""
        environment = {**os.environ, "PYTHONPATH": os.pathsep.join(map(str, sys.path))}
        with self._lock:
            process = self._process
            if process is None or process.poll() is not None or environment != self._environment:
                process = self._start(environment)
            assert process.stdin is not None
            assert process.stdout is not None
            try:
                pickle.dump((Path.cwd(), message), process.stdin)
                process.stdin.flush()
                return pickle.load(process.stdout)  # noqa: S301  (written by our own child)
            except BaseException:  # its answer must not be taken for that of the next call
                self._stop()
                raise

    def _start(self, environment: dict[str, str]) -> subprocess.Popen[bytes]:
        self._stop()
        self._environment = environment
        self._process = subprocess.Popen(  # noqa: S603
            [sys.executable, "-P", "-m", __name__],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            env=environment,
        )
        return self._process

    def _stop(self) -> None:
        process = self._process
        self._process = None
        if process is not None:
            with suppress(BrokenPipeError), process:
                process.kill()

    def _stop_in(self, owner: int) -> None:
        if os.getpid() == owner:  # a fork inherits the handlers of `atexit`
            self._stop()


@cache
def _helper(_process_id: int) -> _Helper:
    """Return the helper of a process; the id is the key of the cache, so that a fork gets its own."""
    return _Helper()


def _serve() -> None:
    """Answer the parent's calls until it closes the pipe."""
    answers = sys.stdout.buffer
    sys.stdout = sys.stderr  # a plugin may print when it is imported
    while sys.stdin.buffer.peek(1):  # type: ignore[union-attr]
        folder, message = pickle.load(sys.stdin.buffer)  # noqa: S301  (written by the parent)
        answers.write(_answer(folder, message))
        answers.flush()


def _answer(folder: Path, message: bytes) -> bytes:
    """Run the pickled call in the parent's working *folder*, and return its pickled result or error."""
    try:
        os.chdir(folder)
        work = _Unpickler(BytesIO(message)).load()
        return pickle.dumps(work())
    except CovenantError as error:
        return pickle.dumps(error)
    except Exception as error:  # noqa: BLE001  (the parent reports it)
        reason = f"{type(error).__name__}: {error}"
        return pickle.dumps(CovenantError(diagnostic(CANNOT_HAND_OVER, reason=reason)))


if __name__ == "__main__":
    _serve()
