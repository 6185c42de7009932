"""The pool of `score` notices a lost worker."""

import multiprocessing
import os
from concurrent.futures import BrokenExecutor

import pytest

from covenant_rules._office.cli.workers import worker_pool

pytestmark = pytest.mark.slow


def test_a_killed_worker_breaks_the_pool_and_leaves_no_worker():
    others = set(multiprocessing.active_children())

    with pytest.raises(BrokenExecutor), worker_pool(2) as pool:
        pool.submit(os._exit, 1).result(timeout=60)

    assert set(multiprocessing.active_children()) <= others


def test_the_exception_of_a_task_reaches_the_caller_and_spares_the_worker():
    with worker_pool(1) as pool:
        with pytest.raises(ValueError, match="many"):
            pool.submit(int, "many").result()
        assert pool.submit(int, "11", base=2).result() == 3
