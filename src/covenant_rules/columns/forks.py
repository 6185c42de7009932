"""Scoring in a forked process. The threads of polars do not survive a fork, so a new process does the work."""

from __future__ import annotations

import os
import pickle
import subprocess
import sys
from collections.abc import Callable
from contextlib import redirect_stdout
from functools import cache
from threading import Thread
from typing import TypeVar, cast

import polars as pl

from covenant_rules.text.diagnostics import CovenantError, diagnostic

Result = TypeVar("Result")
CANNOT_HAND_OVER = "E774"
PROBE_SECONDS = 5  # a living polars needs a millisecond


def polars_hangs() -> bool:
    """Say whether this process was forked from one in which polars had run."""
    if sys.platform in ("win32", "emscripten", "wasi"):
        return False
    return _process_with_threads() != os.getpid()


@cache
def _process_with_threads() -> int | None:
    """Start the threads of polars and return whose they are; None where an ancestor's own queries started them."""
    query = pl.LazyFrame({"number": [2, 1]}).sort("number")
    probe = Thread(target=query.collect, daemon=True)
    probe.start()
    probe.join(PROBE_SECONDS)
    return None if probe.is_alive() else os.getpid()


def in_new_process(work: Callable[[], Result]) -> Result:
    """Return what *work* gives in a new interpreter; `multiprocessing` lets no worker of a pool have children.

    Raises:
        CovenantError: what *work* raises, or that it cannot be handed over.
    """
    try:
        process = subprocess.run(  # noqa: S603
            [sys.executable, "-P", "-m", __name__],
            input=pickle.dumps(work),
            env={**os.environ, "PYTHONPATH": os.pathsep.join(map(str, sys.path))},
            capture_output=True,
            check=False,
        )
    except (pickle.PickleError, AttributeError, TypeError, OSError) as error:
        raise CovenantError(diagnostic(CANNOT_HAND_OVER, reason=str(error))) from error
    if process.returncode:
        last_line = process.stderr.decode(errors="replace").strip().rpartition("\n")[2]
        raise CovenantError(diagnostic(CANNOT_HAND_OVER, reason=last_line or process.returncode))
    answer = pickle.loads(process.stdout)  # noqa: S301  (written by our own child)
    if isinstance(answer, CovenantError):
        raise answer
    return cast("Result", answer)


def _serve() -> None:
    with redirect_stdout(sys.stderr):  # a plugin may print when it is imported
        work = pickle.load(sys.stdin.buffer)  # noqa: S301  (written by the parent)
        try:
            answer = work()
        except CovenantError as error:
            answer = error
    pickle.dump(answer, sys.stdout.buffer)


if __name__ == "__main__":
    _serve()
