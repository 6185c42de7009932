"""The worker processes of a command. They are spawned on every system, and never outlive it."""

from __future__ import annotations

import atexit
import gc
import multiprocessing
import os
import signal
from collections.abc import Iterator
from concurrent.futures import BrokenExecutor, Executor, ProcessPoolExecutor
from contextlib import contextmanager, suppress
from math import ceil
from multiprocessing import resource_tracker
from pathlib import Path
from threading import Thread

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
    others = set(multiprocessing.active_children())
    context = multiprocessing.get_context("spawn")
    with ProcessPoolExecutor(count, context, _prepare_worker) as pool:
        try:
            _start_workers(pool, count)
            yield pool
        except BaseException:
            for worker in set(multiprocessing.active_children()) - others:
                worker.terminate()
            raise


def _start_workers(pool: Executor, count: int) -> None:
    """Hand *pool* an empty task for each worker, since it starts them only on demand."""
    try:
        with _interrupts_blocked():
            for _ in range(count):
                pool.submit(int)
    except OSError as error:  # the system has no room for another process
        raise BrokenExecutor from error


@contextmanager
def _interrupts_blocked() -> Iterator[None]:
    """Hold Ctrl-C back. A new worker inherits that, so it prints no traceback while it starts."""
    # Windows cannot block signals.
    if not hasattr(signal, "pthread_sigmask"):
        yield
        return
    resource_tracker.ensure_running()  # if the first worker started it, that would lift the block
    earlier = signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT})
    try:
        yield
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, earlier)


def _prepare_worker() -> None:
    """Set this process up as a worker: it ignores Ctrl-C, seldom collects garbage, and ends with the command."""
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
