"""The benchmark of large tables: its sides agree, misrounded totals are counted, and it writes its page."""

import polars as pl
import pytest
from attrs import evolve
from benchmarks import scale
from benchmarks.scale_report import Result, tables
from benchmarks.scale_sides import DUCKDB, OURS, POLARS, ZEN, Usage, run, write_table
from benchmarks.scale_tables import Job, as_exported, draw_table

pytestmark = pytest.mark.slow
SMALL_JOBS = list(dict.fromkeys(evolve(job, rows=60) for job in scale.JOBS))


@pytest.mark.parametrize("job", SMALL_JOBS, ids=lambda job: job.title)
def test_all_sides_agree_with_fractions(job, tmp_path):
    clean = draw_table(job)
    table = as_exported(clean, job) if job.is_dirty else clean
    path = write_table(job, table, tmp_path)
    complete = clean.join(table.drop_nulls(), on="unit", how="semi")

    totals = {side: run(side, job, path, wants_totals=True)[1] for side in (OURS, DUCKDB, POLARS)}

    assert scale.count_misrounded(job, complete, totals) == {OURS: 0, DUCKDB: 0, POLARS: 0}
    assert (len(complete) < job.rows) == job.is_dirty


def test_the_command_measures_the_workbook_alone(tmp_path, monkeypatch):
    pytest.importorskip("fastexcel", reason="the group `bench` is optional")
    page = tmp_path / "benchmarks.md"
    page.write_bytes(scale.PAGE.read_bytes())
    monkeypatch.setattr(scale, "PAGE", page)
    monkeypatch.setattr(scale, "WORKBOOK", evolve(scale.WORKBOOK, rows=70))

    scale.main(["--workbook", "--small", "--write"])

    text = page.read_text(encoding="utf-8")
    assert text.count("| rates, Excel | 70 |") == text.count("| rates | 1,000,000 |") == 3


def count(ours, theirs):
    """Judge the last of 300 units, beyond those that are always checked. Each has 5 + 5 x 1/8 = 5.625 points."""
    rows = pl.select(unit=pl.int_range(300), c0_value=0, c1_value=1, c1_whole=8)
    totals = {
        side: rows.select("unit", total=pl.Series([563] * 299 + [last])).reverse()
        for side, last in {OURS: ours, POLARS: theirs}.items()
    }
    return scale.count_misrounded(Job("warm-up", 300), rows, totals)


def test_a_peers_total_that_is_a_hundredth_off_is_counted():
    assert count(563, 562) == {OURS: 0, POLARS: 1}


@pytest.mark.parametrize(("ours", "theirs", "culprit"), [(562, 563, OURS), (563, 561, POLARS), (563, None, POLARS)])
def test_any_other_difference_stops_the_run(ours, theirs, culprit):
    with pytest.raises(ValueError, match=culprit):
        count(ours, theirs)


def test_the_tables_divide_the_printed_time_also_by_a_peer_that_ran_once():
    sides = {
        OURS: Result([Usage(8, 4, 100), Usage(2, 1, 900), Usage(4, 2, 900)], 0),
        DUCKDB: Result([Usage(8, 8, 200)] * 3, 7),
        POLARS: Result([Usage(2, 4, 50)] * 3, 3),
        ZEN: Result([Usage(20, 20, 50)], 1),
    }

    lines = tables({Job("money", 1000): sides}).splitlines()

    assert lines[2] == "| money | 1,000 | 2 s | 0.25 × | 0.50 × | 0.10 × |"
    assert lines[6] == "| money | 1,000 | 4 s | 0.50 × | 2.00 × | 0.20 × |"
    assert lines[8].endswith("3 rounds; the ratios of single rounds lay up to 50 % below their median and 100 % above.")
    assert lines[-1] == "| money | 1,000 | 100 / 200 / 50 | 7 / 3 / 1 |"


def test_the_command_writes_the_page_and_the_plot(tmp_path, monkeypatch):
    for package in ("zen", "matplotlib"):
        pytest.importorskip(package, reason="the group `bench` is optional")
    page = tmp_path / "benchmarks.md"
    page.write_bytes(scale.PAGE.read_bytes())
    monkeypatch.setattr(scale, "PAGE", page)
    monkeypatch.setattr(scale, "JOBS", [Job("money", 70)])
    monkeypatch.setattr(scale, "PLOTTED", ["money"])

    scale.main(["--write"])

    assert page.read_text(encoding="utf-8").count("| money | 70 |") == 3
    assert "zen-engine" in (tmp_path / "scale.svg").read_text(encoding="utf-8")
