"""The worker processes of a command. They are spawned on every system, and never outlive it."""

from __future__ import annotations

import atexit
import gc
import multiprocessing
import os
import signal
import sys
from collections.abc import Callable, Iterator
from concurrent.futures import BrokenExecutor, Executor, Future, ProcessPoolExecutor
from contextlib import contextmanager, suppress
from math import ceil
from pathlib import Path
from threading import Thread
from typing import Any, TypeVar

T = TypeVar("T")
MAX_ON_WINDOWS = 61  # `ProcessPoolExecutor` refuses more
CPU_QUOTA = Path("/sys/fs/cgroup/cpu.max")
COLLECTOR_THRESHOLD = 100_000  # at Python's default, the collector takes a sixth of the time


def usable_cores() -> int:
    """Return how many cores this process may use, within its affinity and a container's quota."""
    cores = os.cpu_count() or 1
    if hasattr(os, "sched_getaffinity"):
        cores = len(os.sched_getaffinity(0))
    with suppress(OSError, ValueError):  # without a quota the file is missing, or says `max`
        quota, period = map(int, CPU_QUOTA.read_text(encoding="ascii").split())
        cores = min(cores, ceil(quota / period))
    return cores


@contextmanager
def worker_pool(count: int) -> Iterator[Executor]:
    """Yield a pool of *count* workers. An error inside ends them without waiting for their work."""
    if sys.platform == "win32":
        count = min(count, MAX_ON_WINDOWS)
    others = set(multiprocessing.active_children())
    with _Pool(count, multiprocessing.get_context("spawn"), _prepare_worker) as pool:
        try:
            yield pool
        except BaseException:
            for worker in set(multiprocessing.active_children()) - others:
                worker.terminate()
            raise


class _Pool(ProcessPoolExecutor):
    """Guards the start of workers, which happens in `submit`."""

    def submit(self, task: Callable[..., T], /, *args: Any, **kwargs: Any) -> Future[T]:
        try:
            with _interrupts_blocked():
                return super().submit(task, *args, **kwargs)
        except OSError as error:  # the system has no room for another process
            raise BrokenExecutor from error


@contextmanager
def _interrupts_blocked() -> Iterator[None]:
    """Hold Ctrl-C back. A new worker inherits that, so it prints no traceback while it starts."""
    if not hasattr(signal, "pthread_sigmask"):
        yield
        return
    earlier = signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT})
    try:
        yield
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, earlier)


def _prepare_worker() -> None:
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # the command answers Ctrl-C for all
    gc.set_threshold(COLLECTOR_THRESHOLD)
    atexit.register(gc.freeze)  # the command would wait for a last, useless collection
    Thread(target=_exit_with_parent, daemon=True).start()


def _exit_with_parent() -> None:
    """End this worker when the command is killed, which leaves it no time to do so."""
    parent = multiprocessing.parent_process()
    assert parent is not None
    parent.join()
    os._exit(1)
