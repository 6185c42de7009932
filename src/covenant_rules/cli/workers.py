"""The worker processes of a command. They are spawned on every system, and never outlive it."""

from __future__ import annotations

import atexit
import gc
import multiprocessing
import os
import signal
import traceback
from collections.abc import Callable, Iterator
from concurrent.futures import BrokenExecutor, Executor, Future, ThreadPoolExecutor
from contextlib import contextmanager, suppress
from functools import partial
from math import ceil
from multiprocessing import resource_tracker
from multiprocessing.connection import Connection
from multiprocessing.connection import wait as wait_for_any
from multiprocessing.process import BaseProcess
from pathlib import Path
from queue import SimpleQueue
from threading import Thread
from typing import Any, TypeVar, cast

T = TypeVar("T")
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
    with _Pool(count) as pool:
        try:
            for _ in range(count):
                pool.start_worker()
            yield pool
        except BaseException:
            for worker in pool.workers:
                worker.terminate()
            raise


class _Pool(Executor):
    """A process pool in which each worker has a pipe of its own.

    The workers of a `ProcessPoolExecutor` share one pipe, so it waits for ever for the rest of a result
    whose sender was killed. A worker is watched beside its pipe, since on Windows the pipe stays open if the
    worker dies while it starts.
    """

    def __init__(self, count: int) -> None:
        self.workers: dict[BaseProcess, Connection] = {}
        self._idle: SimpleQueue[BaseProcess] = SimpleQueue()
        self._threads = ThreadPoolExecutor(count)

    def start_worker(self) -> None:
        """Start one more process, with a pipe to it, and list it as idle."""
        context = multiprocessing.get_context("spawn")
        try:
            pipe, workers_end = context.Pipe()
            # Our copy of the worker's end is closed once it has started, so that the pipe ends when the worker does.
            with workers_end, _interrupts_blocked():
                worker = context.Process(target=_work, args=(workers_end,))
                worker.start()
                self.workers[worker] = pipe
        except OSError as error:  # the system has no room for another process
            raise BrokenExecutor from error
        self._idle.put(worker)

    def submit(self, task: Callable[..., T], /, *args: Any, **kwargs: Any) -> Future[T]:
        return self._threads.submit(self._run, partial(task, *args, **kwargs))

    def shutdown(self, wait: bool = True, *, cancel_futures: bool = False) -> None:  # noqa: FBT001, FBT002
        self._threads.shutdown(wait, cancel_futures=cancel_futures)
        for pipe in self.workers.values():
            pipe.close()  # which tells its worker to end
        for worker in self.workers:
            worker.join()

    def _run(self, task: Callable[[], T]) -> T:
        """Send *task* to an idle worker, and wait for its result or its exception.

        Raises:
            BrokenExecutor: the worker has died, which its `sentinel` shows by becoming ready.
        """
        worker = self._idle.get()
        pipe = self.workers[worker]
        try:
            if wait_for_any([worker.sentinel], timeout=0):
                raise BrokenExecutor  # further tasks would fill a pipe that nobody reads
            pipe.send(task)
            # Wait for the answer, or for the worker's death, whichever comes first.
            if pipe not in wait_for_any([pipe, worker.sentinel]):
                raise BrokenExecutor
            result, failure = pipe.recv()
        except (EOFError, OSError) as error:
            raise BrokenExecutor from error
        finally:
            self._idle.put(worker)
        if failure is not None:
            raise failure
        return cast("T", result)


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


def _work(pipe: Connection) -> None:
    """Answer each task with its result and its exception, until the command closes the pipe."""
    _prepare_worker()
    with pipe, suppress(EOFError, OSError):
        while True:
            task = pipe.recv()
            try:
                pipe.send((task(), None))
            except Exception as error:  # noqa: BLE001  (the command raises it)
                error.add_note(traceback.format_exc())  # a pickle holds no traceback
                pipe.send((None, error))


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
