"""Advice that is followed earns more: typed into the report, it loads without a new warning and gives what it said."""

from fractions import Fraction
from random import Random

import pytest
from attrs import evolve
from hypothesis import HealthCheck, given, settings
from tests.properties.rule_covenants import SOUND_SEEDS, covenant_of, row_of
from tests.support import one_criterion, strategies

import covenant_rules as cr
from covenant_rules._analysis.gains import compute_gains
from covenant_rules._engine.scoring.evidence import evidence_of
from covenant_rules._explain.advice import search
from covenant_rules._explain.advice.requirements import requirement_of
from covenant_rules._explain.advice.rescoring import UnitValues
from covenant_rules._load.reports.consistency import check_reports
from covenant_rules.plugin import Sector

from .effort import examples
from .rule_source import EVIDENCE, Writer, draw

pytestmark = pytest.mark.bulk


def with_values(bloc, unit, stage, values):
    reports = tuple(
        evolve(report, values={**report.values, **values}) if (report.unit, report.stage) == (unit, stage) else report
        for report in bloc.reports
    )
    return evolve(bloc, reports=reports)


def findings(bloc):
    problems = []
    check_reports(bloc, lambda *_: None, problems)
    return sorted(problem.code for problem in problems)


def follow_all_advice(bloc):
    """Follow each piece of advice to each unit, check what it brings, and return how many there were."""
    stage = bloc.stages[0]
    known = set(findings(bloc))

    def followed(unit, values):
        for name, value in values.items():
            bloc.covenant.measures[name.partition("@")[0]].quantity.check(value)
        advised = with_values(bloc, unit, stage, values)
        assert set(findings(advised)) <= known, values
        return cr.score(advised, stage=stage)[unit].card

    count = 0
    for result in cr.score(bloc, stage=stage):
        card = result.card
        for gain in compute_gains(bloc, card).gains:
            after = followed(card.unit, {gain.measure: gain.after})
            assert after.unrounded.exact - card.unrounded.exact == gain.exact > 0
            assert set(after.vetoes) <= set(card.vetoes)
            count += 1
        for criterion in card.filled.criteria:
            before = card.criteria[criterion.id].points.exact
            if before is None or before >= criterion.points:
                continue
            requirement = requirement_of(criterion, evidence_of(bloc, stage).of(card.unit))
            if requirement is None:
                continue
            after = followed(card.unit, requirement.values).criteria[criterion.id].points.exact
            assert after > before, requirement
            assert requirement.period is not None or after == requirement.points
            count += 1
    return count


def bloc_of_drawn_rule(seed):
    sector = Sector("own", vi="Riêng", en="Own", api=1)
    covenant = covenant_of(sector.rule(vi="Quy tắc", en="Rule")(Writer(seed).function()))
    dice = Random(seed)
    rows = [row_of(f"unit-{number}", draw(dice, EVIDENCE)) for number in range(3)]
    return cr.load(covenant, reports=rows, registry=cr.Registry.of(sector))


@pytest.mark.slow
def test_advice_on_drawn_covenants_earns_more():
    counts = []

    @settings(max_examples=examples(200), deadline=None, suppress_health_check=list(HealthCheck))
    @given(strategies.blocs(count=3, complete=True))
    def check(bloc):
        counts.append(follow_all_advice(bloc))

    check()
    assert sum(counts) > len(counts)


@pytest.mark.slow
def test_advice_on_drawn_rules_earns_more():
    counts = [follow_all_advice(bloc_of_drawn_rule(seed)) for seed in SOUND_SEEDS]

    assert sum(counts) > len(counts)


def test_advice_that_stops_one_step_short_is_found_out(monkeypatch):
    first = search.FigureSearch.nearest_value_where

    def one_step_short(figure_search, holds, **limits):
        value = first(figure_search, holds, **limits)
        if value is None:
            return None
        return value - (figure_search.figure.grain or Fraction(0)) * (1 if value > figure_search.value else -1)

    monkeypatch.setattr(search.FigureSearch, "nearest_value_where", one_step_short)

    with pytest.raises(AssertionError):
        test_advice_on_drawn_rules_earns_more()


def test_advice_that_ignores_the_checks_of_a_report_is_found_out(monkeypatch):
    count = {"title": "Số vụ", "unit": "count", "low": 0, "high": 100}
    measures = {"part": {**count, "part_of": "whole"}, "whole": count}
    lines = [
        {"award": "core.achievement", "with": {"target": 50}, "from": {"actual": "part"}},
        {"bonus": "core.per_case", "with": {"each": 0.1}, "from": {"count": "whole"}},
    ]
    covenant = one_criterion.covenant_of({"title": "Mô hình", "lines": lines}, measures=measures)
    bloc = cr.load(covenant, reports=[{"unit": "a", "part": 10, "whole": 12}])
    assert follow_all_advice(bloc)

    monkeypatch.setattr(UnitValues, "refusals", lambda *_: set())

    with pytest.raises(AssertionError):
        follow_all_advice(bloc)
