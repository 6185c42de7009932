"""A program gives `load` several tables at once, such as the marks of its staff and their tasks."""

from collections import namedtuple
from dataclasses import make_dataclass
from decimal import Decimal
from pathlib import PurePath

import duckdb
import pandas as pd
import polars as pl
import pyarrow as pa
import pytest

import covenant_rules as cr
from covenant_rules import model as m

CONDUCT = m.Criterion("conduct", "Conduct", 30, graded=0.5)
WORK = m.Criterion("work", "Work", 70, rule="core.achievement", with_={"target": 100}, from_={"actual": "jobs.quality"})
COVENANT = cr.covenant_of("Month", [CONDUCT, WORK], tasks={"jobs": m.TaskList("Tasks", each_fault=25, none_assigned=0)})
Task = namedtuple("Task", "unit task coefficient assigned done defects late")  # noqa: PYI024
Mark = make_dataclass("Mark", ["unit", "conduct"])
MARKS = [{"unit": "an", "conduct": 27}, {"unit": "hoa", "conduct": 20}]
TASKS = [Task("an", "Plan", 1, 4, 4, 1, 0), Task("hoa", "Plan", 2, 5, 4, 0, 0)]
TOTALS = {"an": Decimal("92.63"), "hoa": 76}  # 27 + 70 × 3.75 / 4, and 20 + 70 × 4 / 5


def totals(standings):
    return {result.unit: result.decimal for result in standings}


@pytest.mark.parametrize(
    "tables",
    [
        [MARKS, [task._asdict() for task in TASKS]],
        (tuple(TASKS), [Mark(**row) for row in MARKS]),
        [b"unit,conduct\nan,27\nhoa,20\n", [], TASKS],
        [MARKS[:1], [{"unit": "hoa", "measure": "conduct", "value": 20}], TASKS[:1], TASKS[1:]],
    ],
)
def test_tables_of_any_form_are_read_together_and_recorded(tables):
    bloc = cr.load(COVENANT, reports=tables)

    assert totals(cr.score(bloc)) == TOTALS
    assert totals(cr.verify(cr.record(bloc)).standings) == TOTALS


@pytest.mark.parametrize(
    "frame_of",
    [pd.DataFrame, pl.DataFrame, pa.Table.from_pylist, lambda rows: duckdb.from_arrow(pa.Table.from_pylist(rows))],
    ids=["pandas", "polars", "pyarrow", "duckdb"],
)
def test_a_frame_is_read_beside_another_or_beside_rows(frame_of):
    for tasks in (frame_of([task._asdict() for task in TASKS]), TASKS):
        bloc = cr.load(COVENANT, reports=[frame_of(MARKS), tasks])

        assert totals(cr.score(bloc)) == TOTALS
    assert totals(cr.verify(cr.record(bloc)).standings) == TOTALS


def test_rows_of_pandas_are_not_taken_for_frames():
    rows = [row for _, row in pd.DataFrame(MARKS).iterrows()]

    assert totals(cr.score(cr.load(cr.covenant_of("Month", [CONDUCT]), reports=rows))) == {"an": 27, "hoa": 20}


def test_an_error_names_its_table_and_its_row_there():
    problems = cr.check(COVENANT, reports=[MARKS, [TASKS[0], TASKS[1]._replace(done=-1)]])

    (span,) = [problem.span for problem in problems if problem.severity == "error"]
    assert (span.file, span.line, span.path) == ("reports[1]", 2, "[1].done")


def test_a_figure_in_two_tables_is_refused():
    with pytest.raises(cr.SpecError, match="conduct"):
        cr.load(COVENANT, reports=[MARKS, [{"unit": "an", "conduct": 5}], TASKS])


def test_marks_among_tasks_are_pointed_to_two_lists():
    with pytest.raises(cr.CovenantError, match=r"reports=\[marks, tasks\]"):
        cr.load(COVENANT, reports=[*MARKS, *TASKS])


@pytest.mark.parametrize("rows", [[["an", 27]], [("an", 27)], [MARKS, MARKS[0]], [iter(MARKS), iter(TASKS)]])
def test_what_is_neither_rows_nor_tables_is_refused(rows):
    with pytest.raises(TypeError, match=r"^reports has a row of type"):
        cr.load(COVENANT, reports=rows)


def test_files_in_mixed_case_are_listed_alike_where_paths_ignore_case(tmp_path, monkeypatch):
    for name in ("an", "Hoa"):
        (tmp_path / f"{name}.csv").write_text(f"unit,conduct\n{name},20\n", encoding="utf-8")
    covenant = cr.covenant_of("Month", [CONDUCT], ranking=m.Ranking("ordinal", "rounded", "listed"))
    monkeypatch.setattr(PurePath, "__lt__", lambda left, right: str(left).lower() < str(right).lower())  # as on Windows

    standings = cr.score(cr.load(covenant, reports=tmp_path))

    assert {result.unit: result.rank for result in standings} == {"Hoa": 1, "an": 2}
