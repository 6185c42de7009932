"""Measures that are parts of others, on every route."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import polars as pl
import pytest
from tests.engine.compiled.schools import COUNT, PUPILS, REGISTRY, covenant
from tests.support.refusals import opened

import covenant_rules as cr
from covenant_rules._office.xlsx.covenant import bloc_workbook
from covenant_rules.plugin import Quantity, Sector

CODES = ("E269", "E270")


def scoring(*names: str) -> list[dict[str, Any]]:
    return [{"rule": "core.achievement", "with": {"target": 10}, "from": {"actual": name}} for name in names]


CHAIN = covenant(
    {
        "good": {"title": "Good", **COUNT, "part_of": "done"},
        "done": {"title": "Done", **COUNT, "part_of": ["given"]},
        "given": {"title": "Given", **COUNT},
    },
    scoring("good"),
)
OF_SECTOR = covenant({}, scoring("school.passed", "school.pupils"))


def contradictions(written: dict[str, Any], **figures: int) -> list[tuple[str, str, str]]:
    problems = cr.check(written, reports=[{"unit": "a", **figures}], registry=REGISTRY)
    return [(one.code, one.values["part"].en, one.values["whole"].en) for one in problems if one.code in CODES]


@pytest.mark.parametrize(
    ("figures", "expected"),
    [
        ({"good": 5, "done": 5, "given": 5}, []),
        ({"good": 6, "done": 5, "given": 5}, [("E269", "good", "done")]),
        ({"good": 6, "done": 7, "given": 5}, [("E269", "done", "given")]),
        ({"good": 6, "given": 5}, [("E269", "good", "given")]),
        ({"good": 6}, []),
    ],
)
def test_the_nearest_known_whole_is_named(figures: dict[str, int], expected: list[Any]) -> None:
    assert contradictions(CHAIN, **figures) == expected


def test_the_part_of_a_sector_is_refused_and_the_year_still_opens() -> None:
    row = {"unit": "a", "school.passed": 10, "school.pupils": 5}

    bloc = opened(cr.load, OF_SECTOR, reports=[row], registry=REGISTRY)

    assert [refusal.code for refusal in bloc.refusals] == ["E270"]


def test_tasks_done_well_are_part_of_those_done() -> None:
    written = covenant({}, scoring("work.quality"))
    written["tasks"] = {"work": {"title": "Tasks", "each_fault": 25, "none_assigned": 0}}

    found = contradictions(written, **{"work.assigned": 4, "work.done": 5, "work.good": 6})

    assert found == [("E270", "work.good", "work.done")]


def test_a_computed_figure_may_be_the_whole() -> None:
    measures = {name: {"title": name, **COUNT} for name in ("old", "new")}
    measures["all"] = {"title": "All", "from": {"sum": {"old": 1, "new": 1}}}
    measures["done"] = {"title": "Done", **COUNT, "part_of": "all"}
    written = covenant(measures, scoring("done"))

    assert contradictions(written, old=1, new=2, done=3) == []
    assert contradictions(written, old=1, new=2, done=4) == [("E269", "done", "all")]


@pytest.mark.parametrize(
    ("written", "part", "whole", "code"),
    [
        (CHAIN, "good", "done", "E269"),
        (CHAIN, "good", "given", "E269"),
        (OF_SECTOR, "school.passed", "school.pupils", "E270"),
    ],
)
def test_frames_and_batch_name_the_row(written: Any, part: str, whole: str, code: str, tmp_path: Path) -> None:
    bloc = cr.load(written, registry=REGISTRY)
    frame = pl.DataFrame({"unit": ["a", "b", "c"], part: [5, 6, 7], whole: [5, 5, None]})
    frame.write_csv(tmp_path / "in.csv")

    scored = cr.score(bloc, frame)
    batch = cr.batch(bloc, tmp_path / "in.csv", tmp_path / "out.csv")

    assert [(cell.row, cell.column) for cell in scored.bad] == [(2, part)]
    assert (batch.refused, batch.bad.read_text("utf-8").count(code)) == (1, 1)


@pytest.mark.parametrize(
    ("part_of", "code"), [("x", "E268"), ("rate", "E267"), ("nothing", "E230"), ({"a": 1}, "E201")]
)
def test_a_faulty_declaration_is_an_error(part_of: Any, code: str) -> None:
    measures = {"x": {"title": "X", **COUNT, "part_of": part_of}, "rate": {"title": "Rate", **COUNT, "unit": "percent"}}

    problems = cr.check(covenant(measures, scoring("x", "rate")))

    assert [(one.code, one.span.path) for one in problems if one.code[0] == "E"] == [(code, "measures.x.part_of")]


@pytest.mark.parametrize(("whole", "code"), [("x", "E268"), ("rate", "E267"), ("nothing", "E230")])
def test_a_faulty_declaration_of_a_sector_is_an_error(whole: str, code: str) -> None:
    sector = Sector("faulty", vi="Sai", en="Faulty", api=1)
    sector.measure("x", PUPILS, vi="X", en="X", part_of=whole)
    sector.measure("rate", Quantity("percent"), vi="Tỷ lệ", en="Rate")

    with pytest.raises(cr.CovenantError, match=code):
        cr.Registry.of(sector)


def test_a_whole_called_total_is_no_row_of_totals_in_a_workbook(tmp_path: Path) -> None:
    measures = {"good": {"title": "Good", **COUNT, "part_of": "total"}, "total": {"title": "Tổng số", **COUNT}}
    parts = {"covenant.yaml": covenant(measures, scoring("good"))}
    (tmp_path / "covenant.xlsx").write_bytes(bloc_workbook(parts, REGISTRY, "vi"))

    bloc = cr.load(tmp_path, reports=[{"unit": "a", "good": 1}], registry=REGISTRY)

    assert "total" in {row.key for page in cr.questions(bloc, "a") for row in page.rows}


def test_a_frame_refuses_every_part_above_its_whole_however_many_there_are() -> None:
    units = [f"u{number}" for number in range(600)]
    frame = pl.DataFrame({"unit": units, "good": [5, 3] * 300, "done": [4] * 600, "given": [4] * 600})

    scored = cr.score(cr.load(CHAIN, registry=REGISTRY), frame)

    assert sorted({cell.row for cell in scored.bad}) == list(range(1, 601, 2))
