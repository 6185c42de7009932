"""The pool of `score` notices a lost worker."""

import multiprocessing
import os
from concurrent.futures import BrokenExecutor
from types import SimpleNamespace
from unittest.mock import patch

import pytest

from covenant_rules._office.cli import score_folders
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


@pytest.mark.parametrize(("platform", "workers"), [("win32", 61), ("linux", 64)])
def test_windows_gets_no_more_workers_than_it_allows(platform, workers):
    with (
        patch.object(score_folders, "sys", SimpleNamespace(platform=platform)),
        patch.object(score_folders, "worker_pool") as pool,
        score_folders._scoring([None] * 70, stage=None, jobs=64),
    ):
        pool.assert_called_once_with(workers)
