"""The benchmark measures what it says: polars and ours compute the same totals, and the command ends."""

import sys
from fractions import Fraction

import pytest
from benchmarks import __main__ as command
from benchmarks.in_polars import scored
from benchmarks.sheets import REAL, evidence, generated, real

from covenant_rules.columns.plan import plan

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("title", ["generated", *REAL])
def test_polars_computes_the_same_totals(title, tmp_path):
    """The other column of the table is no easier task."""
    made = plan(generated(20, tmp_path)) if title == "generated" else real(REAL[title])
    given = evidence(made, 50)
    program = made.program(["total"], given)
    (top,) = scored(program, given.table.lazy()).collect().get_columns()
    _, bottom = program.bounds[program.results["total"][1]]
    ours = made.run(given, {"total": 2})["total"]
    assert [Fraction(value) * bottom for value in ours] == top.to_list()


def test_the_command_prints_both_tables(monkeypatch, capsys):
    """Three sheets and two files, each with its figures."""
    monkeypatch.setattr(sys, "argv", ["benchmarks", "--rows", "60", "--seconds", "0"])
    command.main()
    lines = capsys.readouterr().out.splitlines()
    assert [line.split("|")[1].strip() for line in lines if line and "---" not in line] == [
        "sheet", "generated, 20 criteria", *REAL, "`batch` of the generated sheet", "all cells filled", "0.1% of the cells empty",
    ]  # fmt: skip
