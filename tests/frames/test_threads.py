"""Threads change nothing that a program reads, and none of them outlives its call."""

import os
import pickle
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from random import Random

import polars as pl
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from tests.frames.dirty_tables import AS_IF_LARGE, all_that_is_read, clean_rows, covenant, dirty_table
from tests.support.shortcuts import replaced

import covenant_rules as cr
from covenant_rules._common.semantics import undoing, undone
from covenant_rules._frames.threads import Threads


def with_threads(count, chunk=5):
    return replaced(AS_IF_LARGE | {"_frames.threads.thread_limit": lambda: count, "_frames.tables.CHUNK": chunk})


def our_threads():
    return [thread for thread in threading.enumerate() if thread.name.startswith("covenant-rules")]


@pytest.fixture
def export(tmp_path):
    """A file that is read in chunks, and whose units tie in pairs."""
    rows = clean_rows(Random(1), 20)
    twins = [row | {"unit": row["unit"] + " B"} for row in rows]
    pl.DataFrame(rows + twins).write_csv(tmp_path / "in.csv")
    with replaced({"_frames.reading.sources.SMALL_CELLS": 0, "_frames.batch.SMALL_CELLS": 0}):
        yield tmp_path / "in.csv"


@pytest.mark.slow
@settings(max_examples=10, deadline=None)
@given(st.integers(0, 10**6), st.sampled_from(["ids", "titles", "leader", "mean", "self-scores"]), st.integers(3, 12))
def test_several_threads_give_what_one_gives(seed, kind, chunk):
    results = []
    for count in (4, 1):
        rules, frame = dirty_table(seed, kind)
        with with_threads(count, chunk):
            results.append(all_that_is_read(cr.score(rules, frame, decimals=[None, 2][seed % 2])))
    assert results[0] == results[1]


@pytest.mark.slow
def test_two_callers_score_one_covenant_at_once_and_can_still_pickle_it():
    rules = covenant()
    frames = [dirty_table(seed, "ids")[1] for seed in range(2)]
    with with_threads(3), ThreadPoolExecutor(2) as callers:
        together = list(callers.map(lambda frame: all_that_is_read(cr.score(rules, frame)), frames))
    copy = pickle.loads(pickle.dumps(rules))
    with with_threads(1):
        assert together == [all_that_is_read(cr.score(copy, frame)) for frame in frames]


@pytest.mark.slow
def test_a_file_gets_the_same_scores_and_is_watched_in_the_callers_thread(export):
    def scores_and_calls(count):
        calls = []
        with with_threads(count):
            done = cr.batch(
                covenant(),
                export,
                export.with_stem("out"),
                decimals=2,
                watch=lambda rows, _: calls.append((rows, threading.get_ident())),
            )
        return done.out.read_bytes(), calls

    assert scores_and_calls(3) == scores_and_calls(1)
    assert our_threads() == []


@pytest.mark.parametrize("error", [KeyboardInterrupt, RuntimeError])
def test_no_thread_remains_while_an_error_is_held(export, error):
    def interrupt(_done, _total):
        raise error(len(our_threads()))

    with with_threads(3), pytest.raises(error) as held:
        cr.batch(covenant(), export, export.with_stem("out"), watch=interrupt)
    assert 1 <= held.value.args[0] <= 3
    assert our_threads() == []


def test_a_strict_run_names_only_its_first_wrong_chunk(export):
    frame = pl.read_csv(export, infer_schema=False)
    frame.with_columns(frame["late"].scatter([6, 11], "999")).write_csv(export)
    with with_threads(3), pytest.raises(cr.CovenantError) as held:
        cr.batch(covenant(), export, export.with_stem("out"), strict=True)
    assert [error.span.line for error in held.value.diagnostics] == [8]
    assert our_threads() == []


def test_an_error_in_reading_ahead_waits_for_its_turn():
    with with_threads(3), Threads(3) as threads:
        results = threads.map(str, (6 // number for number in (2, 1, 0)))
        assert [next(results), next(results)] == ["3", "6"]
        with pytest.raises(ZeroDivisionError):
            next(results)


def test_threads_know_the_corrections_that_a_replay_has_undone():
    with with_threads(2), undoing(["a"]), Threads(2) as threads:
        assert list(threads.map(undone, "ab")) == [True, False]


@pytest.mark.slow
def test_the_limit_of_polars_is_ours():
    program = "from covenant_rules._frames.threads import thread_limit; print(thread_limit())"
    environment = os.environ | {"POLARS_MAX_THREADS": "3"}
    assert int(subprocess.check_output([sys.executable, "-c", program], env=environment)) == 3


LARGE_JOB = """
import pickle, threading
import polars as pl
import covenant_rules as cr

covenant = cr.load(cr.covenant_of("A", [cr.Criterion("a", "A", 100, rule="core.percentage")])).covenant
row = pl.int_range(280_000)
frame = pl.select(unit=pl.format("CB{}", row), bloc=pl.format("b{}", row // 500), a=row % 2 * 50)

def job():
    print(pickle.loads(pickle.dumps(cr.score(covenant, frame))).table["total"].sum())

def late_job():
    threading.main_thread().join()
    job()

job()
threading.Thread(target=late_job).start()
"""


@pytest.mark.slow
def test_a_large_table_is_scored_and_pickled_also_after_the_main_thread_has_ended():
    printed = subprocess.check_output([sys.executable, "-c", LARGE_JOB], timeout=300)
    assert list(map(float, printed.split())) == [140_000 * 50] * 2
