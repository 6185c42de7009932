"""Spark gives what one machine gives: one local session, every kind of rank, the same bytes."""

from __future__ import annotations

import os
import random
import shutil
import subprocess
import sys
from datetime import date
from decimal import Decimal
from pathlib import Path

import polars as pl
import pyarrow as pa
import pytest
from benchmarks.monthly_frame import draw_marks, wide_frame
from benchmarks.monthly_points import monthly_covenant
from benchmarks.sizes import write_officials
from pyarrow import csv, parquet
from tests.api.folders.nations import write_mixed_nation
from tests.engine.scoring import years
from tests.frames.frames import frame_of
from tests.frames.task_lists import drawn_rows, officials, write
from tests.load.links.years import links_to, year

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules import spark
from covenant_rules._common.diagnostics import ReportError
from covenant_rules._common.language import Text
from covenant_rules._engine.compiled.bloc import Registration
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._frames.tasks.spark_tasks import with_task_sums

pyspark = pytest.importorskip("pyspark", reason="the extra [spark] is not installed")

pytestmark = [
    pytest.mark.external,
    pytest.mark.filterwarnings("ignore:PySpark does not yet fully support pandas:FutureWarning"),
]
CORE = Registry.of()
SHEET = """\
covenant: thu
edition: "2026"
title: {vi: Bản thử, en: Trial}
rounding: {decimals: 2, mode: half_up, at: «stage»}
ranking: «ranking»
when_missing: «missing»
limits: {bonus: 2}
measures:
  done: {title: {vi: Hoàn thành, en: Done}, unit: count, low: 0, high: 1000}
  planned: {title: {vi: Kế hoạch, en: Planned}, unit: count, low: 1, high: 1000}
  cases: {title: {vi: Vụ việc, en: Cases}, unit: count, low: 0, high: 50}
  share: {title: {vi: Tỷ lệ, en: Share}, unit: percent, low: 0, high: 100, decimals: 1}
contents:
  - id: a.1
    title: {vi: A, en: A}
    points: 20
    criteria:
      - id: a1.1
        title: {vi: A1, en: A1}
        points: 20
        lines:
          - {award: core.scaled, with: {worst: 0, best: 100}, from: {actual: «source»}}
          - {bonus: core.stepped, with: {over: 60, first: 0.5, step: 5, each: 0.5}, from: {value: share}}
          - {penalty: core.per_case, at_most: 9, with: {each: 0.25}, from: {count: cases}}
"""
RATIO = "{ratio: {of: done, to: planned, if_zero: 0}, low: 0, high: 1000}"
RANKINGS = {
    "competition": "{method: competition, precision: rounded, ties: shared}",
    "dense": "{method: dense, precision: 0, ties: shared, tie_breakers: [bonus, penalty]}",
    "ordinal": "{method: ordinal, precision: rounded, ties: listed}",
}


def test_java_is_there_where_it_is_asked_for():
    """The pipeline asks for Java, so that the tests of Spark cannot be skipped there unseen."""
    if os.environ.get("COVENANT_RULES_NEEDS_JAVA"):
        assert shutil.which("java") is not None


@pytest.fixture(scope="module")
def session():
    """Return a local session."""
    if shutil.which("java") is None:
        pytest.skip("Spark needs Java 17, which is not on this machine")
    from pyspark.sql import SparkSession

    os.environ["PYSPARK_PYTHON"] = sys.executable
    made = (
        SparkSession.builder.master("local[1]")
        .appName("covenant-rules")
        .config("spark.ui.enabled", "false")
        .config("spark.sql.shuffle.partitions", "2")
        .config("spark.sql.adaptive.enabled", "false")
        # Compiling, whether Java or queries, takes longer than these rows.
        .config("spark.driver.extraJavaOptions", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC")
        .config("spark.sql.codegen.wholeStage", "false")
        .config("spark.sql.execution.arrow.maxRecordsPerBatch", "70")
        .config("spark.driver.bindAddress", "127.0.0.1")
        .config("spark.driver.host", "127.0.0.1")
        .getOrCreate()
    )
    made.sparkContext.setLogLevel("OFF")
    yield made
    made.stop()


def covenant_of(folder: Path, ranking: str, missing: str = "zero", source: str = RATIO):
    stage = "criterion" if ranking == "exact" else "total"
    text = (
        SHEET.replace("«stage»", stage)
        .replace("«ranking»", RANKINGS[ranking])
        .replace("«missing»", missing)
        .replace("«source»", source)
    )
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "covenant.yaml").write_text(text, encoding="utf-8")
    return cr.load(folder, registry=CORE).covenant


def evidence(rows: int = 300, *, gaps: bool = False) -> pa.Table:
    """Return evidence of units in 40 blocs, many of them equal, some without all of it."""
    draw = random.Random(4)
    columns = {
        "unit": [f"u{n}" for n in range(rows)],
        "bloc": [f"khối {draw.randrange(40)}" for _ in range(rows)],
        "done": [draw.choice([80, 90, 95, 100]) for _ in range(rows)],
        "planned": [draw.choice([100, 120]) for _ in range(rows)],
        "cases": [draw.choice([0, 0, 1, 2]) for _ in range(rows)],
        "share": [Decimal(draw.choice([550, 655, 700])).scaleb(-1) for _ in range(rows)],
    }
    if gaps:
        columns["done"] = [None if draw.random() < 0.05 else value for value in columns["done"]]
    return pa.table(columns)


def same(spark_frame, scores) -> None:
    """Hold a frame of Spark against a table: the same columns, types and values, unit by unit."""
    found, ours = spark_frame.toArrow(), pa.table(scores)
    assert found.column_names == ours.column_names
    assert [str(f.type) for f in found.schema] == [str(f.type).replace("string_view", "string") for f in ours.schema]
    order = [("unit", "ascending")]
    assert found.sort_by(order).to_pylist() == ours.cast(found.schema).sort_by(order).to_pylist()


@pytest.mark.parametrize(("ranking", "source", "blocs"), [
    ("competition", RATIO, True), ("ordinal", "{bloc: maximum, of: share}", True), ("dense", RATIO, False),
])  # fmt: skip
def test_spark_gives_what_one_machine_gives(session, tmp_path, ranking, source, blocs):
    """Points, statuses, ranks and what is compared in a bloc are the same, in the same columns and types."""
    covenant = covenant_of(tmp_path, ranking, "pending", source)
    table = evidence(gaps=True) if blocs else evidence(60).drop_columns(["bloc"])
    decimals = 2 if ranking == "competition" else None
    same(
        spark.score(session.createDataFrame(table), covenant, decimals=decimals),
        cr.score(covenant, table, decimals=decimals),
    )


def test_monthly_points_with_blanks_and_leave_give_what_one_machine_gives(session):
    marks = draw_marks(seed=1, count=200)
    table = wide_frame(marks, in_figures=False).to_arrow(compat_level=pl.CompatLevel.oldest())
    covenant = cr.load(monthly_covenant()).covenant

    same(spark.score(session.createDataFrame(table), covenant, decimals=2), cr.score(covenant, table, decimals=2))


def test_agreed_points_in_one_bloc_change_no_types_and_count(session):
    covenant = cr.covenant_of("Marks", [cr.Criterion("work", "Work", 40, rule="core.percentage")])
    table = pa.table(
        {
            "unit": list("abcd"),
            "bloc": list("1123"),
            "measure": ["agreed:work", "points:work", "work", "points:work"],
            "value": ["100/3", "30", "50", "10"],
            "note": ["The meeting", None, None, None],
        }
    )

    scores = spark.score(session.createDataFrame(table), covenant)

    same(scores, cr.score(covenant, table))
    assert [float(row["points:A"]) for row in scores.sort("unit").collect()] == [33.333333, 30, 20, 10]


def test_refused_cells_stop_the_job_or_are_told(session, tmp_path):
    """A cell that means nothing, or a figure that a unit gives twice, stops a strict job; else it is left out and named."""
    covenant = covenant_of(tmp_path, "competition")
    table = evidence(60)
    cases = table.column("cases").to_pylist()
    cases[7] = 99
    table = table.set_column(table.column_names.index("cases"), "cases", pa.array(cases))
    table = pa.concat_tables([table, table.slice(3, 1)])
    signed = [Registration(f"u{n}", Text.same(f"u{n}")) for n in range(60)]
    frame = session.createDataFrame(table)
    with pytest.raises(Exception, match="E156"):
        spark.score(frame, covenant).collect()
    same(
        spark.score(frame, covenant, registrations=signed, strict=False),
        cr.score(covenant, table, registrations=signed),
    )
    told = spark.refused(frame, covenant, language="en", registrations=signed).toArrow()
    assert sorted(zip(*(told.column(name).to_pylist() for name in ("unit", "column", "code")), strict=True)) == [
        *(("u3", name, "E511") for name in ("cases", "done", "planned", "share")), ("u7", "cases", "E156"),
    ]  # fmt: skip


def code_under(heading: str) -> str:
    """Return the first block of Python under a heading of the manual."""
    section = Path("docs/large-tables.md").read_text(encoding="utf-8").partition(heading)[2]
    return section.partition("```python")[2].partition("```")[0]


@pytest.mark.parametrize("form", ["wide", "shipped"])
def test_the_page_runs_with_plugin_measures_and_registrations(session, tmp_path, form):
    """The code of docs/large-tables.md, with local files, gives the real bloc what one machine gives it."""
    folder = Path("specs/kien-giang/khoi-1/2017-illustration")
    bloc = cr.load(folder)
    table = frame_of(bloc)
    assert any("." in name for name in table.column_names)
    if form == "shipped":
        table = csv.read_csv(folder / "reports.csv")
    parquet.write_table(table, tmp_path / "reports")
    code = code_under("## Spark")
    exec(code.replace("hdfs:///", f"{tmp_path.as_posix()}/").replace("/2026", ""), {"session": session})
    same(session.read.parquet(str(tmp_path / "scores")), cr.score(bloc, table))


def test_spellings_medians_and_mergers_are_as_on_one_machine(session, tmp_path):
    covenant = covenant_of(tmp_path, "competition", "pending", "{bloc: median, of: share}")
    table = evidence(8).set_column(1, "bloc", pa.array(["Cụm Hòa", "CỤM HOÀ ", "cu\u0323m hòa", "Cụm Bắc"] * 2))
    frame = session.createDataFrame(table)
    same(spark.score(frame, covenant), cr.score(covenant, table))
    signed = [Registration("u0", Text.same("u0"), merged_from=("u1", "u2"))]
    former = table.slice(1, 2)
    same(
        spark.score(session.createDataFrame(former), covenant, registrations=signed),
        cr.score(covenant, former, registrations=signed),
    )


@pytest.mark.parametrize("blocs", ["bc", "cb", "kkbc", "zybc"])
def test_a_row_without_a_bloc_stays_with_its_unit(session, tmp_path, blocs):
    covenant = covenant_of(tmp_path, "competition", "zero")
    rows = [{"unit": f"u{number}", "bloc": bloc, "measure": "done", "value": 4} for number, bloc in enumerate(blocs)]
    table = pa.Table.from_pylist([*rows, {"unit": "u0", "bloc": None, "measure": "planned", "value": 5}])
    same(spark.score(session.createDataFrame(table), covenant), cr.score(covenant, table))


def test_a_unit_without_a_bloc_is_not_ranked_in_that_of_its_partition(session, tmp_path):
    covenant = covenant_of(tmp_path, "competition", "zero")
    frame = session.createDataFrame(evidence(3).set_column(1, "bloc", pa.array(["b", None, "c"])))
    cells = spark.refused(frame, covenant, language="en").collect()
    assert [(cell.unit, cell.code) for cell in cells] == [("u1", "E803")]


def test_long_form_and_stages_are_as_on_one_machine(session, tmp_path):
    """Only one bloc states points, and one has no final report."""
    covenant = covenant_of(tmp_path, "competition", "pending")
    rows = [
        {"unit": row["unit"], "bloc": f"k{number % 4}", "stage": stage, "measure": name, "value": str(row[name])}
        for number, row in enumerate(evidence(12).to_pylist())
        for stage in (["self"], ["Final ", "self"], ["final"], [None])[number % 4]
        for name in ("done", "planned", "cases", "share")
    ]
    table = pa.Table.from_pylist([*rows, rows[-1] | {"unit": "new", "measure": "points:a1.1", "value": "25/3"}])
    frame = session.createDataFrame(table)
    for stage in (None, "self"):
        same(spark.score(frame, covenant, stage=stage), cr.score(covenant, table, stage=stage))
    with pytest.raises(ReportError, match="E541"):
        spark.score(frame, covenant, stage="q1")


def test_targets_in_one_bloc_change_no_types(session):
    line = {
        "id": "plan",
        "award": "core.proportional",
        "with": {"target": "registered", "exceed": "stop"},
        "from": {"actual": "rate"},
    }
    covenant = cr.load(years.covenant(years.criterion(lines=[line]))).covenant
    table = pa.table(
        {
            "unit": list("aabcd"),
            "bloc": list("11234"),
            "measure": ["target:plan.target"] + ["rate"] * 4,
            "value": [90, 30, 40, 50, 60],
        }
    )
    same(spark.score(session.createDataFrame(table), covenant), cr.score(covenant, table))


def test_linked_figures_count(session):
    bloc = year({"b": None, "new": None}, links=links_to(), sources={"s": year({"b": 70})})
    scores = spark.score(session.createDataFrame(pa.table({"unit": ["new"], "x": [60]})), bloc)
    assert {row.unit: row.total for row in scores.collect()} == {"b": 70, "new": 60}


def test_importing_the_module_needs_no_spark():
    """`import covenant_rules.spark` loads no pyspark: only a frame of Spark does."""
    program = "import sys, covenant_rules.spark; print('pyspark' in sys.modules)"
    done = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=True)
    assert done.stdout.strip() == "False"


def test_task_lists_beside_marks_give_the_totals_of_the_folder(session, tmp_path):
    write_officials(tmp_path, 5, "csv")
    bloc = cr.load(tmp_path)
    marks, tasks = (
        session.createDataFrame(csv.read_csv(tmp_path / f"reports/{name}.csv")) for name in ("marks", "tasks")
    )
    scores = spark.score(marks.selectExpr("*", "'Sở Nội vụ' as bloc"), bloc, tasks=tasks).collect()

    assert {(row["unit"], row["total"], row["rank"]) for row in scores} == {
        (result.unit, result.total, result.rank) for result in cr.score(bloc)
    }
    with pytest.raises(ReportError, match="E501"):
        spark.score(tasks, bloc, tasks=tasks)


def test_tasks_are_summed_once_and_at_their_stage(session, tmp_path):
    bloc = officials()
    marks, tasks = drawn_rows(random.Random(1))
    tasks = [task | {"stage": ""} for task in tasks] + [tasks[20] | {"stage": "self"}]
    tasks[40]["done"] = ""
    write(tmp_path, marks=marks, tasks=tasks)
    passes = session.sparkContext.accumulator(0)

    # Whatever reads a coefficient must pass here, while a look at the stages need not.
    from pyspark.sql import functions

    @functions.udf("string")
    def seen(coefficient):
        passes.add(1)
        return coefficient

    listed = session.createDataFrame(pa.Table.from_pylist(tasks)).withColumn("coefficient", seen("coefficient"))
    scores = spark.score(session.createDataFrame(pa.Table.from_pylist(marks)), bloc, tasks=listed, decimals=2)
    same(scores, pl.read_parquet(cr.batch(bloc, tmp_path, tmp_path.with_suffix(".parquet"), decimals=2).out))
    assert passes.value == len(tasks)


def test_the_page_gives_the_rows_of_each_folder(session, tmp_path):
    expected = write_mixed_nation(tmp_path / "2026")
    names = {"session": session}
    exec(code_under("### The parts on Spark").replace("/shared", tmp_path.as_posix()), names)

    rows = names["table"].where("unit is not null").drop("warnings", "errors").collect()
    assert [row.asDict() for row in rows] == pa.Table.from_pylist(expected).to_pylist()
    [faulty] = names["faulty"]
    assert faulty.folder == "faulty"
    assert "E156" in faulty.errors


def test_doubles_beside_tasks_get_no_exponent(session):
    _, tasks = drawn_rows(random.Random(1))
    figures = [("a", "revenue", value) for value in (25_000_000.0, 12_345_678.9, 0.0005, 9.5, None)]
    marks = session.createDataFrame(figures, "unit string, measure string, value double")

    rows = with_task_sums(marks, session.createDataFrame(pa.Table.from_pylist(tasks)), officials())

    assert {row["value"] for row in rows.where("measure = 'revenue'").collect()} == {
        "25000000",
        "12345678.9",
        "0.0005",
        "9.5",
        None,
    }


SHARE = m.Criterion("share", "Share", 30, rule="core.percentage")
WORK = m.Criterion("work", "Work", 70, rule="core.achievement", with_={"target": 100}, from_={"actual": "jobs.quality"})
WITH_TASKS = cr.covenant_of("C", [SHARE, WORK], tasks={"jobs": m.TaskList("Tasks", each_fault=25, none_assigned=0)})
TWO_RATES = [SHARE, m.Criterion("fees", "Fees", 70, rule="core.percentage")]
TASK_COLUMNS = "task coefficient assigned done defects late"


@pytest.fixture
def frame_from(session):
    """Give a maker of frames, in a session with four partitions, the time of Vietnam, and ANSI mode off."""
    options = {"shuffle.partitions": "4", "session.timeZone": "Asia/Ho_Chi_Minh", "ansi.enabled": "false"}
    before = {name: session.conf.get(f"spark.sql.{name}") for name in options}
    for name, value in options.items():
        session.conf.set(f"spark.sql.{name}", value)

    def make(columns, rows):
        return session.createDataFrame(pa.table(list(zip(*rows, strict=True)), names=columns.split()))

    yield make
    for name, value in before.items():
        session.conf.set(f"spark.sql.{name}", value)


def results(frame, covenant, **options):
    scores = spark.score(frame, covenant, **options)
    return {(row.unit.lower(), row.bloc, row.total, row.rank) for row in scores.collect()}


@pytest.mark.parametrize(("column", "blocs"), [("bloc", [1, 2, 3, 4]), ("Khối", ["A1", "B2", "C3", "D4"])])
def test_tasks_stay_with_their_person_and_bloc(frame_from, column, blocs):
    """`em` has only tasks, and An's stand under two spellings. Every mark is a decimal zero."""
    people = list(zip(["an", "binh", "chi", "dung"], blocs, strict=True))
    marks = frame_from(f"unit {column} measure value", [(*person, "share", Decimal("0E-10")) for person in people])
    tasks = [(*person, "t1", 1, 2, 2, 0, 0) for person in [*people, ("em", blocs[2])]]
    tasks.append(("An", blocs[0], "t2", 1, 2, 0, 0, 0))

    assert results(marks, WITH_TASKS, tasks=frame_from(f"unit {column} {TASK_COLUMNS}", tasks)) == {
        ("an", blocs[0], 35, 1),
        ("binh", blocs[1], 70, 1),
        ("chi", blocs[2], 70, None),
        ("em", blocs[2], None, None),
        ("dung", blocs[3], 70, 1),
    }


@pytest.mark.parametrize(
    ("of_marks", "of_tasks"), [(1.0, 1), (1, 1.0), ("2", 2.0), ("02", 2), (2.0, float("nan")), ("A", float("nan"))]
)
def test_a_bloc_is_the_same_in_any_type_and_nan_is_none(frame_from, of_marks, of_tasks):
    marks = frame_from("unit bloc measure value", [("an", of_marks, "share", 50)])
    tasks = frame_from(f"unit bloc {TASK_COLUMNS}", [("an", of_tasks, "t1", 1, 2, 2, 0, 0)])
    assert results(marks, WITH_TASKS, tasks=tasks) == {("an", of_marks, 30 / 2 + 70, 1)}


@pytest.mark.parametrize(("of_marks", "of_tasks"), [("2D", 2.0), (1, "1.5")])
def test_a_text_that_is_another_number_is_another_bloc(frame_from, of_marks, of_tasks):
    marks = frame_from("unit bloc measure value", [("an", of_marks, "share", 50)])
    tasks = frame_from(f"unit bloc {TASK_COLUMNS}", [("an", of_tasks, "t1", 1, 2, 2, 0, 0)])
    with pytest.raises(ReportError, match="E641"):
        spark.score(marks, WITH_TASKS, tasks=tasks)


def test_a_bloc_that_is_a_number_takes_the_tasks_that_name_it_as_text(frame_from):
    marks = frame_from("unit bloc measure value", [("an", 2.0, "share", 50)])
    tasks = frame_from(f"unit bloc {TASK_COLUMNS}", [("an", "2", "t1", 1, 2, 2, 0, 0)])
    assert results(marks, WITH_TASKS, tasks=tasks) == {("an", "2.0", 30 / 2 + 70, 1)}


def test_tasks_under_another_bloc_make_no_second_person(frame_from):
    marks = frame_from("unit bloc measure value", [("an", "Cụm A", "share", 50), ("binh", "Cụm E", "share", 50)])
    tasks = frame_from(f"unit bloc {TASK_COLUMNS}", [(unit, "CỤM E", "t1", 1, 2, 2, 0, 0) for unit in ("An", "binh")])

    with pytest.raises(ReportError, match="E641") as refusal:
        spark.score(marks, WITH_TASKS, tasks=tasks)

    assert [error.values["unit"].en for error in refusal.value.diagnostics] == ["An"]
    assert results(marks, WITH_TASKS, tasks=tasks, strict=False) == {
        ("an", "Cụm A", None, None),
        ("binh", "CỤM E", 30 / 2 + 70, 1),
    }


def test_tasks_without_blocs_find_their_person_in_any_spelling(frame_from):
    people = list(zip(["an", "ân", "hòa", "hà", "huy"], [1, 2, 3, 4, 5], strict=True))
    marks = frame_from("unit bloc measure value", [(*person, "share", 50) for person in people])
    tasks = frame_from(f"unit {TASK_COLUMNS}", [(unit.upper(), "t1", 1, 2, 1, 0, 0) for unit, _ in people])

    assert results(marks, WITH_TASKS, tasks=tasks) == {(*person, 15 + 35, 1) for person in people}


def test_a_row_without_a_bloc_goes_to_the_namesake_that_lacks_it(frame_from):
    rows = [("an", f"k{number}", "share", 50) for number in range(6)]
    rows += [("an", f"k{number}", "fees", 100) for number in range(5)]
    frame = frame_from("unit bloc measure value", [*rows, ("An", None, "fees", 10)])

    complete = {("an", f"k{number}", 15 + 70, 1) for number in range(5)}
    assert results(frame, cr.covenant_of("C", TWO_RATES)) == {*complete, ("an", "k5", 15 + 7, 1)}


def test_warnings_are_listed_once_and_only_on_request(frame_from):
    """The last blocs have only another stage, so that some partition lacks the scored one."""
    rows = [("an", "k0", "final", 90), ("an", "k0", "final", 90), ("binh", "k0", "final", 0.9)]
    rows += [("chi", "k0", "final", 150), *((f"late-{number}", f"k{number}", "self", 80) for number in range(6))]
    frame = frame_from("unit bloc stage share Phone", [(*row, "x") for row in rows])
    covenant = cr.covenant_of("C", [SHARE])

    listed = spark.refused(frame, covenant, language="en", warnings=True).collect()

    errors = ["E156", "E511", "E530"]
    assert sorted(row.code for row in listed) == [*errors, "W614"]
    assert sorted(row.code for row in spark.refused(frame, covenant, language="en").collect()) == errors
    awaited = spark.score(frame, covenant, strict=False).where("status = 'pending'").collect()
    assert sorted(row.unit for row in awaited) == [f"late-{number}" for number in range(6)]


def test_a_column_of_rates_is_judged_whole_across_partitions(frame_from):
    """Beside 3 % in another bloc, 0.9 is an ordinary per cent."""
    frame = frame_from("unit bloc share", [("an", f"k{n}", 0.9) for n in range(5)] + [("binh", "k9", 3.0)])

    assert spark.refused(frame, cr.covenant_of("C", [SHARE]), language="en").collect() == []


def test_a_fraction_is_refused_beside_a_one_in_another_partition(frame_from):
    frame = frame_from("unit bloc share", [("an", f"k{n}", 0.45) for n in range(5)] + [("binh", "k9", 1.0)])

    listed = spark.refused(frame, cr.covenant_of("C", [SHARE]), language="en").collect()

    assert [row.code for row in listed] == ["E530"] * 6


def test_a_correcting_list_that_lacks_a_task_is_refused(frame_from):
    work = m.Criterion(
        "w", "Work", 100, rule="core.achievement", with_={"target": 100}, from_={"actual": "jobs.quality"}
    )
    lists = {"jobs": m.TaskList("Tasks", each_fault=25, none_assigned=0)}
    covenant = cr.covenant_of("C", [work], tasks=lists, corrects={"final": "self"})
    marks = frame_from("unit stage measure value", [("an", "self", "not_applicable:w", "no")]).limit(0)
    named = [("self", "Plan", 5), ("self", "Report", 5), ("final", "Plan", 2)]
    rows = [(unit, stage, task, 1, 5, done, 0, 0) for unit in ("an", "ba") for stage, task, done in named]
    rows.append(("an", "final", "Report", 1, 5, 5, 0, 0))
    header = "unit stage task coefficient assigned done defects late"

    whole = frame_from(header, [row for row in rows if row[0] == "an"])
    assert [row.total for row in spark.score(marks, covenant, tasks=whole).collect()] == [70]
    with pytest.raises(Exception, match="E545"):
        spark.score(marks, covenant, tasks=frame_from(header, rows)).collect()


def test_a_unit_that_moved_is_refused_although_its_blocs_are_apart(frame_from):
    rows = [("an", "k0", "share", 50), ("an", "k1", "fees", 100)]
    rows += [(f"u{n}", f"k{n}", measure, 50) for n in range(4) for measure in ("share", "fees")]

    listed = spark.refused(frame_from("unit bloc measure value", rows), cr.covenant_of("C", TWO_RATES), language="en")

    assert [(row.unit, row.code) for row in listed.collect()] == [("an", "E641")]


def test_a_timestamp_is_its_local_day_and_all_blocs_may_be_blank(frame_from):
    day = m.Measure("Day", "date", low=date(2026, 1, 1), high=date(2026, 12, 31))
    fine = m.Line(penalty="core.per_day", with_={"each": 1}, from_={"days": {"sum": {"sent": 1, "due": -1}}})
    late = m.Criterion("late", "Late", 0, lines=[fine])
    covenant = cr.covenant_of("C", [SHARE, late], measures={"sent": day, "due": day})
    frame = frame_from("unit bloc share sent due", [("an", "", 100, date(2026, 6, 17), date(2026, 6, 15))])

    assert results(frame.withColumn("sent", frame["sent"].cast("timestamp")), covenant) == {("an", None, 30 - 2, 1)}
