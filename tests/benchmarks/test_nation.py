"""The recipe for a nation in parts, against a query that shares no code with the library."""

import os
import subprocess
import sys

import polars as pl
import pytest
from benchmarks.agencies import count_differing, write_nation
from benchmarks.peers import agencies_in_polars
from benchmarks.workloads import ROOT

pytestmark = pytest.mark.slow


def test_a_faulty_agency_is_named_and_the_others_get_their_classes(tmp_path):
    nation = tmp_path / "nation"
    write_nation(nation, 150)
    expected = agencies_in_polars.classes(nation).filter(pl.col("agency") != 1)
    with (nation / "part-0000050/reports/tasks.csv").open("a", encoding="utf-8") as tasks:
        tasks.write("u51,t1,Việc khác,1,nhiều,1,0,0\n")

    command = [sys.executable, ROOT / "examples/nation.py", nation, tmp_path / "out.csv"]
    as_on_windows = {**os.environ, "PYTHONIOENCODING": "cp1252"}
    process = subprocess.run(command, env=as_on_windows, capture_output=True, encoding="utf-8", check=False)

    assert (process.returncode, process.stderr) == (1, "Not scored: part-0000050\n")
    assert "nhiều" in process.stdout
    assert "3/3 part-0000100: 50 scored" in process.stdout
    assert expected["class"].n_unique() > 1
    assert count_differing(pl.read_csv(tmp_path / "out.csv"), expected) == 0
