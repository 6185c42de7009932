"""Measures that a sheet computes: named once, used by lines, conditions of classes and tie-breakers."""

from __future__ import annotations

from pathlib import Path

import polars as pl
import pytest

import covenant_rules as cr

SHEET = """
covenant: xa
edition: "2026"
title: Giao ước
rounding: {decimals: 2, mode: half_up, at: total}
ranking: {method: competition, precision: rounded, ties: shared, tie_breakers: [{highest: exceeded}, {lowest: late}]}
when_missing: pending
measures:
  tasks: {title: Nhiệm vụ được giao, unit: count, low: 0, high: 1000}
  done: {title: Nhiệm vụ hoàn thành, unit: count, low: 0, high: 1000}
  exceeded: {title: Nhiệm vụ vượt mức, unit: count, low: 0, high: 1000}
  late: {title: Nhiệm vụ trễ hạn, unit: count, low: 0, high: 1000}
  amended: {title: Đã khắc phục hạn chế, unit: yes_no}
  share_done: {title: Tỷ lệ hoàn thành, from: {ratio: {of: done, to: tasks, if_zero: 100}, low: 0, high: 100}}
  share_exceeded: {title: Tỷ lệ vượt mức, from: {ratio: {of: exceeded, to: tasks, if_zero: 0}, low: 0, high: 100}}
contents:
- id: "1"
  title: Kết quả
  points: 100
  criteria:
  - id: "1.1"
    title: Hoàn thành nhiệm vụ
    points: 100
    rule: core.proportional
    with: {target: 100, exceed: stop}
    from: {actual: share_done}
"""
CLASSES = """
covenant: xa
compare: rounded
classes:
- id: xuat-sac
  title: Xuất sắc
  points: ">= 90"
  when: [{measure: {of: share_done, is: 100}}, {measure: {of: share_exceeded, is: ">= 30"}}, {measure: {of: amended, is: yes}}]
  otherwise: next
- {id: tot, title: Tốt, points: "70 ..< 90", when: [{measure: {of: share_done, is: 100}}], otherwise: none}
- {id: khong, title: Không hoàn thành, points: "< 70"}
"""
UNITS = "covenant: xa\nunits: [{unit: a, title: A}, {unit: b, title: B}, {unit: c, title: C}, {unit: d, title: D}]\n"
ROWS = [
    {"unit": "a", "tasks": 20, "done": 20, "exceeded": 6, "late": 1, "amended": "yes"},
    {"unit": "b", "tasks": 20, "done": 20, "exceeded": 6, "late": 0, "amended": "yes"},
    {"unit": "c", "tasks": 20, "done": 20, "exceeded": 5, "late": 0, "amended": "yes"},
    {"unit": "d", "tasks": 20, "done": 18, "exceeded": 9, "late": 0, "amended": "yes"},
]


def _bloc(rows: list[dict[str, object]], classes: str = CLASSES) -> cr.Bloc:
    parts = {"registrations": UNITS.encode(), "awards": classes.encode()}
    return cr.load(SHEET.encode(), **parts, reports=rows)


def _classes(rows: list[dict[str, object]]) -> dict[str, str | None]:
    return dict(cr.conclude(cr.score(_bloc(rows))).classes)


def test_a_class_asks_for_every_task_done() -> None:
    """20 of 20 done and 6 of 20 exceeded are 100 % and 30 %; 5 are 25 %; 18 of 20 are no class at all."""
    assert _classes(ROWS) == {"a": "xuat-sac", "b": "xuat-sac", "c": "tot", "d": None}


def test_what_is_missing_leaves_the_class_open() -> None:
    """Nobody knows whether the defects were amended, so neither of two classes is given."""
    rows = [{**ROWS[0], "amended": None}, *ROWS[1:]]
    assert _classes(rows) == {"a": None, "b": "xuat-sac", "c": "tot", "d": None}


def test_a_measure_parts_equal_totals(tmp_path: Path) -> None:
    """Of three with 100 points more exceeded tasks stand first, then fewer late ones; `batch` agrees."""
    found = cr.score(_bloc(ROWS))
    assert [(one.unit, one.rank) for one in found] == [("b", 1), ("a", 2), ("c", 3), ("d", 4)]
    (tmp_path / "covenant.yaml").write_text(SHEET, encoding="utf-8")
    pl.DataFrame(ROWS).write_parquet(tmp_path / "rows.parquet")
    cr.batch(cr.load(tmp_path), tmp_path / "rows.parquet", tmp_path / "scores.parquet")
    ranked = pl.read_parquet(tmp_path / "scores.parquet")
    assert dict(ranked.select("unit", "rank").iter_rows()) == {one.unit: one.rank for one in found}


def test_a_computed_measure_is_not_reported() -> None:
    """What the sheet computes cannot be reported, and a condition that names no measure is refused."""
    with pytest.raises(cr.CovenantError) as refused:
        _bloc([{**ROWS[0], "share_done": 100}])
    assert [one.code for one in refused.value.diagnostics] == ["E514"]
    with pytest.raises(cr.CovenantError) as refused:
        _bloc(ROWS, CLASSES.replace("of: amended", "of: ammended"))
    (found,) = refused.value.diagnostics
    assert (found.code, found.suggestion) == ("E870", "amended")


def test_a_council_gives_the_points_of_a_criterion() -> None:
    """`graded: 0.5` is the whole rule: from 0 to the standard points, in these steps, reported under the id."""
    by_hand = SHEET[: SHEET.index("    rule:")] + "    graded: 0.5\n"
    rows = [{"unit": "a", "1.1": 62.5}, {"unit": "b", "1.1": 100}]
    found = cr.score(cr.load(by_hand.encode(), registrations=UNITS.encode(), reports=rows))
    assert (found["a"].total, found["b"].total) == (62.5, 100)
    with pytest.raises(cr.CovenantError) as refused:
        cr.load(by_hand.encode(), registrations=UNITS.encode(), reports=[{"unit": "a", "1.1": 62.3}])
    assert [one.code for one in refused.value.diagnostics] == ["E158"]


@pytest.mark.parametrize(("marks", "median"), [([9, 2, 7], 7), ([9, 2, 7, 8], 7.5), ([5], 5), ([1, 9, 4, 4, 10], 4)])
def test_median_of_marks(marks: list[int], median: float) -> None:
    """The middle mark counts, of an even number the mean of the two in the middle."""
    names = [f"m{number}" for number, _ in enumerate(marks)]
    measures = "".join(f"  {name}: {{title: {name}, unit: points, low: 0, high: 10}}\n" for name in names)
    head, rest = SHEET.split("contents:")
    sheet = f"{head}{measures}contents:{rest}".replace(
        "from: {actual: share_done}", f"from: {{actual: {{median: {names}}}}}"
    )
    sheet = sheet.replace("target: 100", "target: 10").replace("'", "")
    row = {"unit": "a", **dict(zip(names, marks, strict=True))}
    found = cr.score(cr.load(sheet.encode(), registrations=UNITS.encode(), reports=[row]))
    assert float(found["a"].total or 0) == median * 10


@pytest.mark.parametrize(
    ("source", "target", "total"),
    [
        ("{least: [tasks, done]}", 20, 90),  # 18 of 20
        ("{greatest: [late, exceeded]}", 20, 45),  # 9 of 20
        ("{count: [amended, agreed, open]}", 3, 66.67),  # yes, yes, no
    ],
)
def test_what_several_figures_come_to(source: str, target: int, total: float) -> None:
    """The least, the greatest, and how many answers are yes."""
    answers = "  agreed: {title: Đồng thuận, unit: yes_no}\n  open: {title: Công khai, unit: yes_no}\n"
    head, rest = SHEET.split("contents:")
    sheet = f"{head}{answers}contents:{rest}".replace("actual: share_done", f"actual: {source}")
    row = {**ROWS[3], "late": 1, "agreed": "yes", "open": "no"}
    found = cr.score(
        cr.load(sheet.replace("target: 100", f"target: {target}").encode(), registrations=UNITS.encode(), reports=[row])
    )
    assert float(found["d"].total or 0) == total


def test_what_a_meeting_agreed_on_beyond_the_sheet_stands_with_who_decided() -> None:
    """102 of 100 points are refused as stated, and taken as agreed: told in the account, recorded, and verified."""
    row = {
        "unit": "d",
        "stage": "final",
        "measure": "points:1.1",
        "value": 102,
        "note": "Cuộc họp khối ngày 12/12/2026",
    }
    parts = {"registrations": UNITS.encode()}
    with pytest.raises(cr.CovenantError) as refused:
        cr.load(SHEET.encode(), **parts, reports=[row])
    assert [one.code for one in refused.value.diagnostics] == ["E522"]
    with pytest.raises(cr.CovenantError) as refused:
        cr.load(SHEET.encode(), **parts, reports=[row | {"measure": "agreed:1.1", "note": ""}])
    assert [one.code for one in refused.value.diagnostics] == ["E519"]
    bloc = cr.load(SHEET.encode(), **parts, reports=[row | {"measure": "agreed:1.1"}])
    found = cr.score(bloc)["d"]
    assert found.total == 102
    assert "thống nhất (Cuộc họp khối ngày 12/12/2026)" in found.ledger.text("vi")
    assert cr.verify(cr.record(bloc)).standings["d"].total == 102


def test_a_criterion_is_scored_like_another_with_its_own_measures() -> None:
    """20 points less 2 for each late one, at most 6: written once, and said of letters by their names alone."""
    sheet = """
covenant: xa
edition: "2026"
title: Giao ước
rounding: {decimals: 2, mode: half_up, at: total}
ranking: {method: competition, precision: rounded, ties: shared}
when_missing: pending
measures:
  late: {title: Hồ sơ chậm, unit: count, low: 0, high: 99}
  lost: {title: Hồ sơ thất lạc, unit: count, low: 0, high: 99}
  letters: {title: Thư chậm, unit: count, low: 0, high: 99}
contents:
- id: "1"
  title: Hồ sơ
  points: 40
  criteria:
  - {id: "1.1", title: Hồ sơ, points: 20, lines: [{award: core.full}, {penalty: core.per_case, at_most: 6, with: {each: 2}, from: {count: {sum: {late: 1, lost: 1}}}}]}
  - {id: "1.2", title: Thư, points: 20, like: "1.1", from: {late: letters}}
"""
    row = {"unit": "a", "late": 1, "lost": 1, "letters": 5}
    card = cr.score(cr.load(sheet.encode(), registrations=UNITS.encode(), reports=[row]))["a"].card
    assert [card.criteria[name].points.exact for name in ("1.1", "1.2")] == [16, 14]
    for wrong, code in (('like: "1.3"', "E515"), ("from: {lat: letters}", "E230")):
        changed = sheet.replace('like: "1.1"' if "like" in wrong else "from: {late: letters}", wrong)
        with pytest.raises(cr.CovenantError) as refused:
            cr.load(changed.encode(), registrations=UNITS.encode())
        assert code in [one.code for one in refused.value.diagnostics]


def test_lines_that_are_only_taken_over_count_as_well() -> None:
    """Sixty criteria like one of fifty lines are over 2,000 lines: refused at once (E116), not worked through."""
    lines = ", ".join(["{penalty: core.per_case, with: {each: 1}, from: {count: late}}"] * 50)
    first = f'  - {{id: "1.0", title: A, points: 1, lines: [{{award: core.full}}, {lines}]}}\n'
    others = "".join(f'  - {{id: "1.{number}", title: A, points: 1, like: "1.0"}}\n' for number in range(1, 60))
    with pytest.raises(cr.CovenantError) as refused:
        cr.load((SHEET[: SHEET.index('  - id: "1.1"')] + first + others).encode(), registrations=UNITS.encode())
    assert [one.code for one in refused.value.diagnostics] == ["E116"]


@pytest.mark.parametrize("marks", [15, 61])
def test_a_median_of_dozens_of_marks_is_refused(marks: int) -> None:
    """Each mark is held against every other one: fifteen are a jury, dozens are refused (E259) before any work is done."""
    sheet = SHEET.replace("actual: share_done", f"actual: {{median: [{', '.join(['late'] * marks)}]}}")
    parts = {"registrations": UNITS.encode(), "reports": ROWS}
    if marks == 15:
        assert cr.score(cr.load(sheet.encode(), **parts))["a"].total == 1
        return
    with pytest.raises(cr.CovenantError) as refused:
        cr.load(sheet.encode(), **parts)
    assert [one.code for one in refused.value.diagnostics] == ["E259"]


@pytest.mark.slow
def test_measures_computed_from_computed_ones_have_an_end() -> None:
    """A thousand means, each of the one before, are refused where they become too deep."""
    chain = "".join(f"  m{n + 1}: {{title: m, from: {{mean: [m{n}, late]}}}}\n" for n in range(1000))
    sheet = SHEET.replace("contents:", f"  m0: {{title: m, from: late}}\n{chain}contents:")
    with pytest.raises(cr.CovenantError) as refused:
        cr.load(sheet.encode(), registrations=UNITS.encode())
    assert refused.value.diagnostics[0].code == "E259"
