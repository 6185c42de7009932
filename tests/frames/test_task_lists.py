"""Lists of tasks that are summed in columns get the scores, refusals and warnings of the readers of a folder.

`python -m tests.frames.test_task_lists FIRST LAST` runs more seeds.
"""

import sys
from collections import Counter
from decimal import Decimal
from fractions import Fraction
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory

import polars as pl
import pyarrow as pa
import pytest
from attrs import evolve
from tests.frames.task_lists import NUMBERS, drawn_rows, officials, write
from tests.support.years import year_of

import covenant_rules as cr
from covenant_rules._frames import batch
from covenant_rules._frames.reading.cells import read_cells
from covenant_rules._frames.tasks import joined, task_tables
from covenant_rules._frames.tasks.spark_tasks import summed_tasks

TITLES = {
    "unit": "Họ và tên", "period": "Kỳ", "list": "Danh mục", "task": "Nhiệm vụ", "coefficient": "Hệ số",
    "assigned": "Được giao", "done": "Hoàn thành", "defects": "Sai sót", "late": "Trễ hạn",
}  # fmt: skip


def _total(tasks):
    own = tasks[48:51]
    sums = {name: str(sum(int(task[name]) for task in own)) for name in NUMBERS[1:]}
    tasks.insert(51, own[0] | sums | {"task": "Tổng cộng"})


def _overflow(tasks):
    tasks += [tasks[40] | {"task": f"Lớn {n}", "coefficient": "1000", "assigned": "1000000"} for n in range(185)]


def _at_stages(marks, tasks):
    for task in tasks:
        task["stage"] = "Final"
    tasks += [tasks[20] | {"stage": "self", "done": "x"}, tasks[30] | {"stage": "", "task": "Thêm"}]


def _in_blocs(marks, tasks):
    for mark in marks:
        mark["bloc"] = f"Phòng {int(mark['unit'][1:]) % 2}"


ODDITIES = {
    "none": lambda marks, tasks: None,
    "gap": lambda marks, tasks: tasks[20].update(done=None),
    "bad count": lambda marks, tasks: tasks[21].update(late="1.5"),
    "bad coefficient": lambda marks, tasks: tasks[32].update(coefficient="-1"),
    "decimal comma": lambda marks, tasks: tasks[33].update(coefficient="1,5"),
    "three decimals": lambda marks, tasks: tasks[34].update(coefficient="1.125"),
    "twice": lambda marks, tasks: tasks.append(tasks[25] | {"task": f" {tasks[25]['task']} "}),
    "invisible": lambda marks, tasks: tasks.append(tasks[41] | {"task": f"\u200b{tasks[41]['task']}"}),
    "total": lambda marks, tasks: _total(tasks),
    "bare total": lambda marks, tasks: tasks.append(tasks[60] | dict.fromkeys(NUMBERS) | {"task": "Cộng"}),
    "titles": lambda marks, tasks: tasks.append(tasks[58] | {"period": "Nửa đầu", "list": "Việc chính"}),
    "overflow": lambda marks, tasks: _overflow(tasks),
    "shuffled": lambda marks, tasks: Random(1).shuffle(tasks),
    "exemption": lambda marks, tasks: marks[4].update(measure="not_applicable:1.1@h1", value="có"),
    "missing mark": lambda marks, tasks: marks[6].update(value=None),
    "bad mark": lambda marks, tasks: marks[9].update(value="31"),
    "stages": _at_stages,
    "blocs": _in_blocs,
}
# With these, the whole folder may be handed to its readers.
RARE = {
    "fine": lambda marks, tasks: tasks[35].update(coefficient="0.333333", done="1", defects="1"),
    "stranger": lambda marks, tasks: tasks[36].update(unit="ai-do"),
    "no unit": lambda marks, tasks: tasks[37].update(unit=None),
    "spelling": lambda marks, tasks: tasks[38].update(unit="U4"),
    "no period": lambda marks, tasks: tasks[39].update(period=None),
    "strange period": lambda marks, tasks: tasks[39].update(period="h3"),
    "strange list": lambda marks, tasks: tasks[42].update(list="khac"),
    "typed sum": lambda marks, tasks: marks.append({"unit": "u3", "measure": "work.done@h1", "value": "3"}),
    "mark twice": lambda marks, tasks: marks.append(marks[3]),
    "units of measure": lambda marks, tasks: tasks.insert(0, dict.fromkeys(tasks[0], "-")),
    "second header": lambda marks, tasks: tasks.insert(30, {name: name for name in tasks[0]}),
}


def told(problem):
    """Return a diagnostic without its column, which the readers of a CSV file count in characters."""
    span = problem.span
    return problem.code, problem.message("en"), span and (span.file, span.line)


def outcome(signed, folder, many_tasks, **options):
    """Return all that `batch` gives, and whether the whole folder was scored unit by unit."""
    by_unit = []
    ordinary = batch.score_by_unit

    def watched(request, source):
        by_unit.append(source == folder)
        return ordinary(request, source)

    with pytest.MonkeyPatch.context() as patch, TemporaryDirectory() as out:
        patch.setattr(joined, "MANY_TASKS", many_tasks)
        patch.setattr(task_tables, "CHUNK", 25)
        patch.setattr(batch, "score_by_unit", watched)
        try:
            done = cr.batch(signed, folder, Path(out, "out.parquet"), ledger=True, **options)
        except cr.CovenantError as error:
            return [told(problem) for problem in error.diagnostics], any(by_unit)
        bad = Counter(pl.read_csv(done.bad, infer_schema=False).rows()) if done.bad else None
        return (pl.read_parquet(done.out).to_dicts(), bad, Counter(map(told, done.warnings))), any(by_unit)


def compare(signed, folder, **options):
    """Hold both ways against each other, and say whether columns handed the folder over."""
    expected, _ = outcome(signed, folder, sys.maxsize, **options)
    found, is_handed_over = outcome(signed, folder, 0, **options)
    assert found == expected
    return is_handed_over


@pytest.fixture(scope="module")
def years():
    return {registered: officials(registered=registered) for registered in (True, False)}


@pytest.mark.bulk
@pytest.mark.parametrize(("name", "registered"), [
    *((name, True) for name in ODDITIES | RARE),
    *((name, False) for name in ("shuffled", "stages", "blocs", "stranger", "no unit", "spelling", "second header")),
])  # fmt: skip
def test_an_odd_row_is_read_as_in_a_folder(years, tmp_path, name, registered):
    marks, tasks = drawn_rows(Random(name))
    (ODDITIES | RARE)[name](marks, tasks)
    write(tmp_path, marks=marks, tasks=tasks)
    is_handed_over = compare(years[registered], tmp_path)
    assert name in RARE or not is_handed_over


@pytest.mark.bulk
def test_lists_in_several_files_and_under_titles(years, tmp_path):
    marks, tasks = drawn_rows(Random(2))
    titled = [
        {"STT": n, **{TITLES[key]: cell for key, cell in task.items()}, "Phòng làm việc": "A"}
        for n, task in enumerate(tasks[:30], 1)
    ]
    titled[9]["Họ và tên"] = "Người thứ 1"
    marks[12]["value"] = "99"
    pl.DataFrame(titled).write_parquet(tmp_path / "a.parquet")
    write(tmp_path, b=marks[:8], c=[*tasks[30:], tasks[17]], d=marks[8:])
    (tmp_path / "e.txt.bak").touch()
    assert not compare(years[True], tmp_path, decimals=1)


@pytest.mark.parametrize("kind", [pl.Float64, pl.Float32, pl.Decimal(9, 2), pl.String])
def test_sums_are_those_of_the_decree(years, kind):
    """Article 14: each count times its coefficient, and a fault takes a part of one task, but never more than was done."""
    _, tasks = drawn_rows(Random(3))
    expected = Counter()
    for task in tasks:
        coefficient, assigned, done, defects, late = (Fraction(task[name]) for name in NUMBERS)
        fault = Fraction(1, 4 if task["list"] == "work" else 8)
        counts = {
            "assigned": assigned,
            "done": done,
            "undone": assigned - done,
            "good": done - fault * defects,
            "timely": done - fault * late,
        }
        for part, count in counts.items():
            expected[task["unit"], f"{task['list']}.{part}@{task['period']}"] += coefficient * max(0, count)
    frame = pl.DataFrame(tasks).cast({"coefficient": kind, "done": pl.Int8})
    sums = summed_tasks(years[False], pa.table(frame)).to_pylist()
    assert {(row["unit"], row["measure"]): Decimal(row["value"]) for row in sums if row["measure"]} == expected


def test_a_frame_of_tasks_counts_its_rows_without_the_header(years, tmp_path, monkeypatch):
    _, tasks = drawn_rows(Random(4))
    tasks[20]["done"] = "x"
    write(tmp_path, tasks=tasks)
    ordinary = cr.score(years[True], pl.DataFrame(tasks))
    done = cr.batch(years[True], tmp_path / "tasks.csv", tmp_path / "out.csv")
    assert pl.read_csv(done.bad).select("row", "unit").rows() == [(21, "u2")]
    monkeypatch.setattr(joined, "MANY_TASKS", 0)
    monkeypatch.setattr(batch, "score_by_unit", None)
    scores = cr.score(years[True], pl.DataFrame(tasks))
    assert (scores.table.to_dicts(), scores.bad, scores.warnings) == (
        ordinary.table.to_dicts(),
        ordinary.bad,
        ordinary.warnings,
    )


@pytest.mark.parametrize(("cells", "numbers"), [
    (["12.500000", "0.000001", None], [12_500_000, 1, None]),
    (["1.2.500000", "3.-12345 ", "4.000000"], [None, None, 4_000_000]),
    (["12.500000", "1.5"], [12_500_000, 1_500_000]),
])  # fmt: skip
def test_sums_with_all_their_decimals_are_read_like_any_number(cells, numbers):
    words = {"coefficient": task_tables.NUMBER_COLUMNS["coefficient"]}
    assert (
        read_cells(pl.DataFrame({"coefficient": cells}), words, lambda: None).numbers["coefficient"].to_list()
        == numbers
    )


def compare_year(seed):
    year = year_of(seed)
    if not year.tasks:
        return None
    dice = Random(seed)
    signed = evolve(year.load(), reports=(), warnings=())
    tasks = [dict(task) for task in year.tasks]
    if seed % 2:
        dice.choice(tasks)[dice.choice(NUMBERS)] = dice.choice(["", "x"])
    marks = [
        row for row in year.rows if dice.random() > 0.1 and not row["measure"].startswith(("agreed:", "self_score:"))
    ]
    with TemporaryDirectory() as folder:
        write(Path(folder), tasks=tasks, **({"marks": marks} if marks else {}))
        return compare(signed, Path(folder), decimals=dice.choice([None, 2]))


@pytest.mark.slow
def test_drawn_years_with_tasks():
    assert [compare_year(seed) for seed in range(30)].count(False) >= 2


if __name__ == "__main__":
    print(Counter(map(compare_year, range(*map(int, sys.argv[1:])))))
