"""Lists of tasks with coefficients, scored month by month; months in which somebody was not there count for nothing."""

from __future__ import annotations

from pathlib import Path

import polars as pl
import pytest

import covenant_rules as cr

SHEET = """
covenant: cong-chuc
edition: "2026"
title: Theo dõi, đánh giá công chức
rounding: {decimals: 2, mode: half_up, at: total}
ranking: {method: competition, precision: rounded, ties: shared}
when_missing: pending
year: {from: 2026-01-01, to: 2026-12-31}
tasks:
  work: {title: Nhiệm vụ, each_fault: 25, none_assigned: 0}
contents:
- id: "2"
  title: Kết quả thực hiện nhiệm vụ
  points: 70
  criteria:
  - id: "2.1"
    title: Kết quả thực hiện nhiệm vụ
    points: 70
    combine: mean
    lines:
    - {award: core.proportional, with: {target: 100, exceed: stop}, from: {actual: work.quantity}}
    - {award: core.proportional, with: {target: 100, exceed: stop}, from: {actual: work.quality}}
    - {award: core.proportional, with: {target: 100, exceed: stop}, from: {actual: work.progress}}
"""
MONTHS = """periods:
- {id: t5, title: Tháng 5, weight: 1, valid: {from: 2026-05-01, to: 2026-05-31}}
- {id: t6, title: Tháng 6, weight: 1, valid: {from: 2026-06-01, to: 2026-06-30}}
- {id: t7, title: Tháng 7, weight: 1, valid: {from: 2026-07-01, to: 2026-07-31}}
"""
UNITS = """covenant: cong-chuc
units:
- {unit: lan, title: Bà Lan}
- {unit: minh, title: Ông Minh, active: {from: 2026-06-15}}
"""
# Coefficients 1, 1.5 and 2. Assigned 49.5; the one of 2 that is not done leaves 47.5. Defects take 2 x 0.25, 1.5 x 0.25 and
# 2 x 0.25: 46.125. Delays take 0.25, 1.5 x 0.5 and all of the last task, which cannot lose more than itself: 44.5.
NINE = """unit,task,coefficient,assigned,done,defects,late
lan,Báo cáo tuần,1,4,4,0,1
lan,Trả lời công văn,1,12,12,2,0
lan,Biên bản họp,1,3,3,0,0
lan,Kế hoạch kiểm tra,1.5,1,1,0,0
lan,Hồ sơ khen thưởng,1.5,6,6,1,2
lan,Quyết định,1.5,8,8,0,0
lan,Đề án,2,1,0,0,0
lan,Nghị quyết,2,2,2,1,0
lan,Quy chế,2,1,1,0,5
"""


def _load(sheet: str, reports: bytes | list[dict[str, object]]) -> cr.Bloc:
    return cr.load(sheet.encode(), registrations=UNITS.encode(), reports=reports)


def test_nine_tasks_with_three_coefficients() -> None:
    """70 x (47.5 + 46.125 + 44.5) / 49.5 / 3 = 65.109…, as counted above."""
    found = cr.score(_load(SHEET, NINE.encode()))
    assert float(found["lan"].total or 0) == 65.11


def _month(unit: str, period: str, done: int) -> dict[str, object]:
    counts = {"coefficient": 1, "assigned": 10, "done": done, "defects": 0, "late": 0}
    return {"unit": unit, "period": period, "task": "Hồ sơ", **counts}


MONTHLY = [
    _month("lan", "t5", 10),
    _month("lan", "t6", 8),
    _month("lan", "t7", 6),
    _month("minh", "t6", 9),
    _month("minh", "t7", 10),
]


def test_a_year_is_the_mean_of_the_months_that_somebody_was_there() -> None:
    """(100 + 80 + 60) / 3 % of 70 is 56; who began in June has the mean of two months, 95 %: 66.5."""
    found = cr.score(_load(SHEET + MONTHS, MONTHLY))
    assert {one.unit: float(one.total or 0) for one in found} == {"minh": 66.5, "lan": 56}
    assert all(not one.card.missing for one in found)
    for one in found:
        assert sum(entry.points.low for entry in one.ledger.entries) == one.card.total.low


def test_a_month_of_leave_is_said_in_the_report(tmp_path: Path) -> None:
    """Without the worst month the mean is (100 + 80) / 2 % of 70: 63; `batch` says the same."""
    bloc = _load(SHEET + MONTHS, MONTHLY[:2] + MONTHLY[3:])
    assert cr.score(bloc)["lan"].total is None
    figures = [
        {"unit": report.unit, **{name: float(value) for name, value in report.values.items()}}
        for report in bloc.reports
    ]
    figures[0] |= {"not_applicable:@t7": "yes", "note": "nghỉ thai sản"}
    on_leave = cr.with_frame(bloc, figures)
    totals = {one.unit: one.total for one in cr.score(on_leave)}
    assert {unit: float(total or 0) for unit, total in totals.items()} == {"lan": 63, "minh": 66.5}
    pl.DataFrame(figures).drop("note").write_parquet(tmp_path / "rows.parquet")
    cr.batch(on_leave, tmp_path / "rows.parquet", tmp_path / "scores.parquet")
    scored = pl.read_parquet(tmp_path / "scores.parquet")
    assert {unit: float(total) for unit, total in scored.select("unit", "total").iter_rows()} == {
        "lan": 63,
        "minh": 66.5,
    }


@pytest.mark.parametrize(
    ("before", "after", "code"),
    [
        ("coefficient", "coeficient", "E501"),
        ("Đề án,2,1,0", "Đề án,2,1,", "W507"),
        ("Đề án,2,1,0", 'Đề án,2,1,"0,5"', "E157"),
        ("lan,Đề án", "lam,Đề án", "E510"),
        ("unit,task", "unit,list,task", "E504"),
    ],
)
def test_what_is_wrong_in_a_list_is_told(before: str, after: str, code: str) -> None:
    """A column, a gap, a decimal comma, somebody unknown, a row too short: nothing is counted without a word."""
    try:
        found = _load(SHEET, NINE.replace(before, after).encode()).warnings
    except cr.CovenantError as error:
        found = error.diagnostics
    assert code in [one.code for one in found]


@pytest.mark.parametrize("table", [list, pl.DataFrame])
def test_check_keeps_the_warnings_of_rows_and_frames(table) -> None:
    task = {"unit": "lan", "task": "Hồ sơ", "coefficient": 1, "assigned": 2, "done": 2, "defects": 0, "late": 0}
    tasks = [task, task | {"task": "Đề án", "done": None}]
    points = [{"unit": "lan", "stage": "self", "points:2.1": 60}, {"unit": "minh", "stage": None, "points:2.1": 50}]

    for rows, code in ((tasks, "W507"), (points, "W512")):
        problems = cr.check(SHEET.encode(), registrations=UNITS.encode(), reports=table(rows))
        assert code in [problem.code for problem in problems]


def corrected_list(*later: str) -> bytes:
    """Return two finished tasks of five items at `self`, and the *later* rows of a stage, task, assigned and done."""
    rows = ["self,Kế hoạch,5,5", "self,Báo cáo,5,5", *later]
    return "\n".join(
        ["unit,coefficient,defects,late,stage,task,assigned,done", *(f"lan,1,0,0,{row}" for row in rows)]
    ).encode()


CORRECTING = f"{SHEET}corrects: {{final: review, review: self}}".encode()


@pytest.mark.parametrize(
    ("later", "total"),
    [
        (["final,Báo cáo,5,2"], None),
        (["final,Báo cáo,5,2", "final,Đề án,5,5"], None),
        (
            [
                "review,Kế hoạch,5,5",
                "review,Báo cáo,5,5",
                "review,Báo cáo,2,1",
                "final,Kế hoạch,5,5",
                "final,Báo cáo,5,2",
            ],
            None,
        ),
        (["final,báo  cáo,5,2", "final,Kế hoạch,5,5"], 49),
        (["final,1. Bao cao,5,2", "final,- Kế hoạch,5,5"], 49),
        (["final,Báo cáo,5,2", "final,Kế hoạch,0,0"], 28),
        (["review,Báo cáo,5,5", "review,Kế hoạch,0,0", "final,Báo cáo,5,2"], 28),
        (["final,Báo cáo,5,2", "final,Kế hoạch,5,5", "final,Đề án,10,9"], 56),
    ],
)
def test_a_correcting_list_names_every_earlier_task(later, total, tmp_path):
    table = corrected_list(*later)
    (tmp_path / "tasks.csv").write_bytes(table)
    errors = [] if total else ["E545"]

    for reports in (tmp_path / "tasks.csv", pl.read_csv(table).to_dicts()):
        problems = cr.check(CORRECTING, reports=reports)
        assert [problem.code for problem in problems if problem.severity == "error"] == errors
    scores = cr.score(cr.load(CORRECTING), pl.read_csv(table), stage="final")
    assert [cell.found.code for cell in scores.bad] == errors
    assert scores.table["total"].to_list() == [total]


def test_a_stage_that_corrects_none_has_its_own_list():
    bloc = cr.load(SHEET.encode(), reports=corrected_list("final,Báo cáo,5,2"))

    assert cr.score(bloc, stage="final")["lan"].total == 28


def test_a_year_with_a_partial_list_opens_to_be_mended():
    with pytest.raises(cr.SpecError, match="“Kế hoạch”") as refusal:
        cr.load(CORRECTING, reports=corrected_list("final,Báo cáo,5,2"))

    assert [report.values["work.done"] for report in refusal.value.bloc.reports] == [10, 2]
    assert cr.score(refusal.value.bloc, stage="self")["lan"].total is not None
