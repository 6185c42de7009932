"""Figures that a rule computes. Expected values are worked out in the comments, and model-labelled."""

from __future__ import annotations

import pickle
from fractions import Fraction
from pathlib import Path
from typing import Any

import polars as pl
import pytest
from attrs import evolve
from tests.engine.compiled.schools import COUNT, CRITERIA, MEASURES, PUPILS, REGISTRY, Level, covenant, is_met

import covenant_rules as cr
from covenant_rules import model
from covenant_rules._analysis.editions import changes
from covenant_rules.plugin import Sector

ROWS = [
    {"unit": "a", "school.pupils": 200, "school.passed": 190, "left": 2},  # 95 %: 10 + 10 + 10
    {"unit": "b", "school.pupils": 99, "school.passed": 80, "left": 3},  # 80.8 %: 6 + 1 + 3
    {"unit": "c", "school.pupils": 100, "school.passed": 79, "left": 0},  # 79 %: 0 + 1 + 10
]
TOTALS = {"a": 30, "b": 10, "c": 11}


def totals(bloc: cr.Bloc) -> dict[str, Fraction | None]:
    standings = cr.score(bloc)
    return {unit: standings[unit].total for unit in TOTALS}


def errors(measures: dict[str, Any], criteria: list[Any]) -> list[cr.Diagnostic]:
    problems = cr.check(covenant(measures, criteria), registry=REGISTRY)
    return [problem for problem in problems if problem.code.startswith("E")]


def test_figures_are_computed_from_each_other_in_any_order() -> None:
    assert totals(cr.load(covenant(), reports=ROWS, registry=REGISTRY)) == TOTALS


def test_a_missing_figure_leaves_open_only_what_depends_on_it() -> None:
    """Three dropouts fail the standard whatever the level is: 0..10, 1 and 3."""
    row = {"unit": "a", "school.pupils": 99, "left": 3}

    card = cr.score(cr.load(covenant(), reports=[row], registry=REGISTRY))["a"].card

    assert (card.total.low, card.total.high) == (4, 14)
    assert card.missing == ("school.passed",)


def test_frames_and_batch_agree(tmp_path: Path) -> None:
    bloc = cr.load(covenant(), registry=REGISTRY)
    pl.DataFrame(ROWS).write_csv(tmp_path / "in.csv")

    cr.batch(bloc, tmp_path / "in.csv", tmp_path / "out.parquet", strict=True)

    for table in (pl.DataFrame(cr.score(bloc, pl.DataFrame(ROWS))), pl.read_parquet(tmp_path / "out.parquet")):
        assert dict(zip(table["unit"], table["total"], strict=True)) == TOTALS


def test_model_objects_and_pickles_agree() -> None:
    written = model.read(model.Covenant, cr.load(covenant(), registry=REGISTRY))
    met = model.Measure("Standard", rule=is_met, from_={"reached": "school.reached", "dropouts": "left"})
    built = evolve(written, measures={**written.measures, "met": met})

    bloc = cr.load(built, reports=ROWS, registry=REGISTRY)

    assert totals(bloc) == TOTALS
    assert totals(pickle.loads(pickle.dumps(bloc))) == TOTALS


def test_a_record_verifies_without_the_plugin() -> None:
    record = cr.record(cr.load(covenant(), reports=ROWS, registry=REGISTRY), registry=REGISTRY)

    assert totals(cr.verify(record, registry=cr.Registry.of()).standings.bloc) == TOTALS
    assert not cr.verify(record, registry=REGISTRY).warnings


def test_a_condition_takes_a_computed_answer_and_level() -> None:
    def award(name: str, band: str) -> dict[str, Any]:
        return {
            "id": name,
            "title": name,
            "when": [{"measure": {"of": name, "is": band}}],
            "quota": {"at_most": "none"},
        }

    awards = {"covenant": "khoi", "compare": "rounded", "awards": [award("met", "yes"), award("size", "1")]}

    verdicts = cr.conclude(cr.score(cr.load(covenant(), reports=ROWS, awards=awards, registry=REGISTRY))).verdicts

    assert {(one.who, one.name) for one in verdicts if one.state == "given"} == {
        ("a", "met"),
        ("a", "size"),
        ("c", "size"),
    }


def test_the_points_of_any_rule_are_a_figure() -> None:
    """80 of a target of 100 give 4 of 5 points, which the criterion doubles."""
    settings = {"target": 100, "exceed": "stop", "points": 5}
    measures = {
        "mark": {"title": "Mark", "rule": "core.proportional", "with": settings, "from": {"actual": "school.passed"}}
    }
    criterion = {"rule": "core.achievement", "with": {"target": 5}, "from": {"actual": "mark"}}

    bloc = cr.load(covenant(measures, [criterion]), reports=[{"unit": "a", "school.passed": 80}], registry=REGISTRY)

    assert cr.score(bloc)["a"].total == 8


BANDED = {"rule": "core.banded", "from": {"value": "school.pupils"}}


@pytest.mark.parametrize(
    ("measure", "code", "path"),
    [
        ({"from": {"mean": ["x", "school.pupils"]}}, "E262", "measures.x"),
        (
            {**BANDED, "unit": "level", "names": ["a", "b"], "with": {"table": {"otherwise": "c", "0": "a"}}},
            "E155",
            "measures.x.with.table.otherwise",
        ),
        (
            {"unit": "yes_no", "rule": "core.per_case", "with": {"each": 1}, "from": {"count": "school.pupils"}},
            "E264",
            "measures.x.with",
        ),
        ({**BANDED, "unit": "count", "with": {"table": {">= 0": 0.5}}}, "E265", "measures.x.with"),
        (
            {"rule": "school.level", "with": {"first": "registered"}, "from": {"rate": "school.pass_rate"}},
            "E266",
            "measures.x.with.first",
        ),
        ({"rule": "school.is_met", "unit": "count"}, "E271", "measures.x.unit"),
        ({"rule": "school.level", "names": ["a", "b", "c"]}, "E271", "measures.x.names"),
        (
            {"rule": "core.decision", "with": {"rows": [{"when": {}, "points": 1}]}, "from": {"a": "school.pupils"}},
            "E272",
            "measures.x.with.rows[0]",
        ),
        ({"from": {"bloc": "maximum", "of": {"bloc": "mean", "of": "school.pass_rate"}}}, "E274", "measures.x.from.of"),
        (
            {"rule": "core.achievement", "with": {"target": 5}, "from": {"actual": "school.pupils"}},
            "E246",
            "measures.x.with",
        ),
        ({"rule": "core.per_case", "with": {"each": 1}, "from": "school.pupils"}, "E242", "measures.x.from"),
        ({**BANDED, "with": {"table": {">= 0": 1}}, "merge": "sum"}, "E256", "measures.x.merge"),
        ({**COUNT, "with": {"each": 1}}, "E256", "measures.x.with"),
    ],
)
def test_a_faulty_figure_gets_one_error(measure: dict[str, Any], code: str, path: str) -> None:
    criterion = {"rule": "core.banded", "with": {"table": {">= 0": 10}}, "from": {"value": "x"}}

    problems = errors({"x": {"title": "X", **measure}}, [criterion])

    assert [(problem.code, problem.span.path) for problem in problems] == [(code, path)]


def test_a_cycle_is_named_once() -> None:
    measures = {name: {"title": name, "from": {"sum": {other: 1}}} for name, other in ("da", "ab", "bc", "ca")}

    (problem,) = errors(measures, [{"rule": "core.full"}])

    assert problem.message("en").endswith("a → b → c → a")


def test_a_cycle_in_a_sector_is_named() -> None:
    loop = Sector("loop", vi="Vòng", en="Loop", api=1)
    for name, other in ("ab", "ba"):
        loop.measure(
            name, PUPILS, vi=name, en=name, rule="core.per_case", with_={"each": 1}, from_={"count": f"loop.{other}"}
        )
    criterion = {"rule": "core.none_allowed", "from": {"count": "loop.a"}}

    (problem,) = cr.check(covenant({}, [criterion]), reports=[], registry=cr.Registry.of(loop))[-1:]

    assert (problem.code, problem.values["cycle"].en) == ("E262", "loop.a → loop.b → loop.a")


def test_a_line_refuses_a_rule_that_gives_no_points() -> None:
    criterion = {"rule": "school.level", "with": {"first": 80}, "from": {"rate": "school.pass_rate"}}

    assert [problem.code for problem in errors({}, [criterion])] == ["E263"]


def too_high(reached: Level, /) -> Level:
    return reached + 1


def halved(reached: Level, /) -> Level:
    return reached / 2


@pytest.mark.parametrize(("function", "code"), [(too_high, "E264"), (halved, "E265")])
def test_the_result_of_a_rule_is_proved(function: Any, code: str) -> None:
    faulty = Sector("faulty", vi="Sai", en="Faulty", api=1)
    faulty.rule(vi="Mức", en="Level")(function)

    with pytest.raises(cr.CovenantError, match=code):
        cr.Registry.of(faulty)[f"faulty.{function.__name__}"]


def test_a_form_says_how_a_figure_is_computed() -> None:
    bloc = cr.load(covenant(), reports=ROWS, registry=REGISTRY)

    rows = {row.key: row for page in cr.questions(bloc, "a", language="en") for row in page.rows}

    assert rows["#1.3"].how.splitlines() == [
        "Size: large: 10 points; small: 3 points",
        "“Size” follows from “Pupils”: less than 100: small; 100 or more: large",
    ]
    assert {"size", "met", "school.reached"}.isdisjoint(rows)


def test_a_changed_figure_is_one_difference_between_editions() -> None:
    smaller = MEASURES["size"] | {"with": {"table": {"< 90": "small", "otherwise": "large"}}}
    old, new = (
        cr.load(covenant(MEASURES | {"size": size}, CRITERIA[:2]), registry=REGISTRY)
        for size in (MEASURES["size"], smaller)
    )

    ((difference,),) = changes(old, new)

    assert (difference.where, "< 100" in difference.old.en, "< 90" in difference.new.en) == ("size", True, True)


def test_the_account_shows_each_figure_and_the_thresholds_of_its_rule() -> None:
    rows = [ROWS[1], {"unit": "d", "school.pupils": 10, "left": 1}]
    standings = cr.score(cr.load(covenant(), reports=rows, registry=REGISTRY))

    known, missing = (" ".join(standings[unit].ledger.text("en").split()) for unit in "bd")

    for words in ("Standard: no; level reached: mức 1", "pass rate: 80.81 %", "less than 95 %", "80/99"):
        assert words in known
    assert "Level reached: not known yet; pass rate: not known yet" in missing
