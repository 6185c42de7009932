"""The pool of `score` notices a lost worker at any moment."""

import gc
import multiprocessing
import os
import struct
import sys
from concurrent.futures import BrokenExecutor
from multiprocessing import reduction
from multiprocessing.connection import Connection

import pytest

from covenant_rules.cli.workers import worker_pool

pytestmark = pytest.mark.slow


def die_while_sending():
    """Announce a result of 1,000 bytes, send four, and end."""
    for pipe in gc.get_objects():
        if type(pipe) is Connection and pipe.writable:
            os.write(pipe.fileno(), struct.pack("!i", 1000) + b"rows")
    os._exit(1)


@pytest.mark.skipif(sys.platform == "win32", reason="its pipes carry whole messages")
def test_half_a_result_breaks_the_pool_and_leaves_no_worker():
    others = set(multiprocessing.active_children())

    with pytest.raises(BrokenExecutor), worker_pool(2) as pool:
        pool.submit(die_while_sending).result(timeout=60)

    assert set(multiprocessing.active_children()) <= others


@pytest.mark.skipif(sys.platform == "win32", reason="it imitates Windows with file descriptors")
def test_a_death_that_leaves_the_pipe_open_breaks_the_pool(monkeypatch):
    copies = []
    hand_over = reduction.DupFd

    def keep_a_copy(descriptor):
        copies.append(os.dup(descriptor))
        return hand_over(descriptor)

    monkeypatch.setattr(reduction, "DupFd", keep_a_copy)

    with worker_pool(1) as pool:
        dying = pool.submit(os._exit, 1)
        larger_than_the_pipe = pool.submit(len, bytes(10_000_000))
        try:
            assert isinstance(dying.exception(timeout=60), BrokenExecutor)
            assert isinstance(larger_than_the_pipe.exception(timeout=60), BrokenExecutor)
        finally:
            os.close(copies.pop())


def test_the_exception_of_a_task_reaches_the_caller_and_spares_the_worker():
    with worker_pool(1) as pool:
        with pytest.raises(ValueError, match="many"):
            pool.submit(int, "many").result()
        assert pool.submit(int, "11", base=2).result() == 3
