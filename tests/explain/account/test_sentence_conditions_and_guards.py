"""Conditions of sentences and of guards, each held from both sides."""

from typing import Annotated

import pytest
from tests.support.small_covenants import COUNT, SHARE, covenant, criterion, per_case, percentage, proportional

import covenant_rules as cr
from covenant_rules._compiler.covenant import builder
from covenant_rules._engine.formula.tracer.bytecode import Survey
from covenant_rules._engine.scoring.evidence import evidence_of
from covenant_rules._explain.account.phrases import Phrases
from covenant_rules.plugin import Number, Points, Quantity, Sector, Shape, Table, TableOver, bands, when

Percent = Annotated[Number, Quantity("percent", low=0, high=300, decimals=1)]
PLAN = {"x": SHARE | {"high": 300}}
own = Sector("own", vi="Riêng", en="Own", api=1)


@own.rule(vi="Theo bảng", en="By a table")
def graded_by_table(
    rate: Percent, /, *, table: Annotated[Table, TableOver(Shape.BANDS, ("rate",))], points: Points
) -> Points:
    return when(bands(rate, table) >= 37, points, 0)


@own.rule(vi="Theo ngưỡng", en="By a threshold")
def from_threshold(rate: Percent, /, *, points: Points) -> Points:
    return when(rate >= 100, points, 0)


@own.rule(vi="Vượt chỉ tiêu", en="Above the target")
def above_target(rate: Percent, /, *, target: Percent, points: Points) -> Points:
    return when(rate > target, points, 0)


def account(line):
    definition = covenant([criterion(10, line)], PLAN)
    return " ".join(cr.evaluate(definition, {"x": 121}, registry=cr.Registry.of(own)).text("en").split())


def own_line(rule, **settings):
    return {"award": f"own.{rule}", "with": settings, "from": {"rate": "x"}}


def test_a_threshold_on_the_points_of_a_table_is_no_threshold_of_the_figure():
    text = account(own_line("graded_by_table", table={">= 50": 40, "< 50": 0}))
    assert "50 % or more: 10 points" in text
    assert "37" not in text
    assert "100" in account(own_line("from_threshold"))


@pytest.mark.parametrize(
    ("line", "is_completion"),
    [
        (proportional("x", 100), True),
        ({"award": "core.reduction", "with": {"target": 100}, "from": {"actual": "x"}}, False),
        (own_line("above_target", target=100), False),
        (own_line("from_threshold"), False),
    ],
)
def test_only_a_target_to_be_reached_makes_a_per_cent_a_completion(line, is_completion):
    definition = covenant([criterion(10, line)], PLAN)
    bloc = cr.load(definition, registry=cr.Registry.of(own), reports=[{"unit": "a", "x": 121}])
    (item,) = bloc.covenant.criteria

    text = Phrases(evidence_of(bloc, "final").of("a"), None, "en").of(item, brief=True)

    assert ("121 % of the target, above it by 21 %" in text) is is_completion


@pytest.mark.parametrize(
    ("change", "is_changed"),
    [(lambda state: state.append("c"), True), (list.pop, True), (list.reverse, True), (list.sort, False)],
)
def test_any_change_to_a_container_of_a_rule_is_seen(change, is_changed):
    state = ["a", "b"]
    survey = Survey.of(lambda: state)

    change(state)

    assert (survey.changed() is state) is is_changed


@pytest.mark.parametrize(("limit", "codes"), [(6, []), (5, ["E116"])])
def test_lines_inside_groups_count_towards_the_limit(limit, codes, monkeypatch):
    monkeypatch.setattr(builder, "MAX_LINES", limit)
    bonus = per_case("bonus", "n", 1)
    # One award, two groups and three bonuses.
    item = criterion(5, percentage("x"), {"best_of": [bonus, {"sum": [bonus, bonus]}]})

    problems = cr.check(covenant([item], {"x": SHARE, "n": COUNT}))

    assert [problem.code for problem in problems if problem.code.startswith("E")] == codes


Cases = Annotated[int, Quantity("count", low=0, high=1000)]


@own.rule(vi="Đúng hạn", en="Promptness")
def promptness(fast: Cases, fair: Cases, slow: Cases, /, *, points: Points) -> Points:
    cases = fast + fair + slow
    if cases == 0:
        return 0
    return points * (2 * fast + fair) / (2 * cases)


@own.rule(vi="Có vụ nhanh", en="Any prompt case")
def any_prompt(fast: Cases, fair: Cases, slow: Cases, /, *, points: Points) -> Points:
    if fast + fair == 0:
        return 0
    return points * (fast + 1) / (fast + fair + slow + 1)


def working_of(rule, *counts):
    definition = cr.covenant_of("Courts", [cr.Criterion("c", "Cases", 10, rule=rule)])
    figures = dict(zip(("c_fast", "c_fair", "c_slow"), counts, strict=True))
    return " ".join(cr.evaluate(definition, figures).text("en").split()).partition("Working: ")[2]


def test_a_guard_against_dividing_by_no_cases_is_told_only_to_a_unit_without_any():
    assert working_of(promptness, 6, 3, 1).startswith("2 × (6 + 3 + 1) = 20; 10 × (2 × 6 + 3) / 20 = 7.5")
    assert "“Cases (slow)” is exactly 0: 0 points" in working_of(promptness, 0, 0, 0)
    assert "1 or more" in working_of(any_prompt, 6, 3, 1)
