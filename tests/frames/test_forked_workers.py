"""A worker that was forked after polars had run still scores."""

import multiprocessing
import os
from functools import partial

import polars as pl
import pytest
from tests.engine.scoring.years import covenant

import covenant_rules as cr
from covenant_rules._frames import forks

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif("fork" not in multiprocessing.get_all_start_methods(), reason="no fork here"),
    pytest.mark.filterwarnings("ignore:.*fork"),
]


@pytest.fixture
def bloc():
    """Return a bloc whose total is the rate, after the threads of polars have started."""
    bloc = cr.load(covenant())
    cr.score(bloc, {"unit": ["a"], "rate": [9]})
    return bloc


def in_fork(function, *arguments):
    with multiprocessing.get_context("fork").Pool(1) as pool:
        return pool.apply_async(function, arguments).get(60)


def test_a_large_frame_goes_there_and_back(bloc):
    half = pl.select(unit=pl.format("u{}", pl.int_range(150_000)), rate=pl.int_range(150_000) % 100)
    frame = pl.concat([half, half.with_columns(pl.col("unit") + "b")], rechunk=False)
    scores = in_fork(cr.score, bloc, frame)
    assert (scores.table["total"] == frame["rate"]).all()
    assert scores.warnings[-1].code == "W774"


def test_a_file_is_scored_and_an_error_keeps_its_type(bloc, tmp_path):
    paths = (tmp_path / "in.csv", tmp_path / "out.csv")
    with pytest.raises(cr.FileError, match="E101"):
        in_fork(cr.batch, bloc, *paths)
    paths[0].write_text("unit,rate\na,70\nb,90\n")
    assert pl.read_csv(in_fork(cr.batch, bloc, *paths).out)["rank"].to_list() == [2, 1]


def test_the_programs_own_use_of_polars_is_noticed(bloc, monkeypatch):
    forks._process_with_threads.cache_clear()
    monkeypatch.setattr(forks, "PROBE_SECONDS", 0.1)
    assert in_fork(cr.score, bloc, {"unit": ["a"], "rate": [70]}).table["total"].to_list() == [70]


@pytest.mark.parametrize("work", [lambda: None, open], ids=["no pickle", "fails there"])
def test_what_cannot_be_handed_over_is_refused(work):
    with pytest.raises(cr.CovenantError, match="E774"):
        forks.in_new_process(work)


def test_one_helper_serves_all_calls_and_keeps_the_covenant(bloc, tmp_path, monkeypatch):
    helper = forks.in_new_process(os.getpid)
    kept = forks.in_new_process(partial(id, bloc.covenant))
    monkeypatch.chdir(tmp_path)

    assert forks.in_new_process(os.getcwd) == os.getcwd()
    assert forks.in_new_process(partial(id, bloc.covenant)) == kept
    assert forks.in_new_process(os.getpid) == helper != os.getpid()


def test_a_helper_that_died_is_replaced():
    with pytest.raises(cr.CovenantError, match="E774"):
        forks.in_new_process(partial(os._exit, 1))
    assert forks.in_new_process(partial(abs, -2)) == 2
