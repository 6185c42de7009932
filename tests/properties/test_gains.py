"""What is claimed to gain points gains just that, and nothing smaller does; costs add up."""

from __future__ import annotations

from fractions import Fraction as F
from functools import cache

import pytest
from attrs import evolve
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from tests.properties.effort import examples
from tests.support import strategies

from covenant_rules._analysis.gains import Gain, compute_gains
from covenant_rules._analysis.goals import Goal, seek_goal
from covenant_rules._analysis.reasons import find_loss_reasons
from covenant_rules._engine.scoring.assessment import standards_of
from covenant_rules._engine.scoring.cards import score_units
from covenant_rules._engine.scoring.evidence import evidence_of
from covenant_rules._engine.scoring.score import score

pytestmark = pytest.mark.slow

many = settings(
    max_examples=examples(300), deadline=None, suppress_health_check=[HealthCheck.too_slow, HealthCheck.data_too_large]
)


def with_values(bloc, unit, values):
    """Return the bloc with other values in the report of one unit."""
    reports = tuple(
        evolve(report, values={**report.values, **values}) if report.unit == unit else report for report in bloc.reports
    )
    return evolve(bloc, reports=reports)


def rescored(bloc, unit, values):
    """Score the bloc again with other values in the report of one unit."""
    cards = score_units(with_values(bloc, unit, values), bloc.reports[0].stage)
    return next(card for card in cards if card.unit == unit)


def smaller(bloc, unit, measure, before, after):
    """Return values that differ less from *before* than *after* does, to either side, on the grain.

    The grain is the smallest distance that two decimals and every step of a source allow here: a
    multiple of it that a source's step refuses is left out.
    """
    base = measure.partition("@")[0]
    quantity = bloc.covenant.measures[base].quantity
    steps = [s for s in _steps(bloc, unit, base) if s is not None]
    grain = F(1, 10**quantity.decimals)
    number = int(abs(after - before) / grain)
    tried = [before + sign * k * grain for k in range(1, number) for sign in (1, -1)]
    allowed = [
        value for value in tried if quantity.range.contains(value) and all((value / s).denominator == 1 for s in steps)
    ]
    return sorted(allowed, key=lambda value: abs(value - after))


def _steps(bloc, unit, measure):
    registration = next(r for r in bloc.registrations if r.unit == unit)
    fillings = [line for filling in registration.slots.values() for line in filling.lines]
    yield bloc.covenant.measures[measure].quantity.step
    for line in [*bloc.covenant.lines, *fillings]:
        for source in line.sources.values():
            if getattr(source.node, "name", None) == measure:
                yield source.quantity.step


def test_a_claimed_gain_is_gained_and_by_no_smaller_change():
    """Applied to the report and scored again, a claim gains just what it says; smaller changes do not."""
    claims = []

    @many
    @given(strategies.blocs(count=1, complete=True))
    def check(bloc):
        (card,) = score_units(bloc, bloc.stages[0])
        found = compute_gains(bloc, card)
        claims.extend(found.gains)
        again = cache(lambda measure, value: rescored(bloc, card.unit, {measure: value}))
        for gain in found.gains:
            assert _by_the_book(bloc, card.unit, gain)
            after = again(gain.measure, gain.after)
            assert after.unrounded.exact - card.unrounded.exact == gain.exact
            assert after.total.exact - card.total.exact == gain.printed
            assert gain.wish.is_met(after.unrounded.exact - card.unrounded.exact)
            values = smaller(bloc, card.unit, gain.measure, gain.before, gain.after) if gain.is_smallest else []
            for value in [*values[:3], *values[-1:]]:
                less = again(gain.measure, value).unrounded.exact - card.unrounded.exact
                assert not gain.wish.is_met(less)

    check()
    assert claims


def _by_the_book(bloc, unit, gain: Gain) -> bool:
    """Say whether a report may give the new value: the measure and every source allow it."""
    base = gain.measure.partition("@")[0]
    quantity = bloc.covenant.measures[base].quantity
    quantity.check(gain.after)
    return all((gain.after / s).denominator == 1 for s in _steps(bloc, unit, base) if s is not None)


def test_what_is_said_to_bring_nothing_brings_nothing():
    """More points than are said to be the most are gained at neither end of the measure."""
    stopped = []

    @many
    @given(strategies.blocs(count=1, complete=True))
    def check(bloc):
        (card,) = score_units(bloc, bloc.stages[0])
        again = cache(lambda measure, value: rescored(bloc, card.unit, {measure: value}))
        for one in compute_gains(bloc, card).stopped:
            stopped.append(one)
            quantity = bloc.covenant.measures[one.measure.partition("@")[0]].quantity
            for value in (quantity.low, quantity.high):
                after = again(one.measure, value)
                steps = _steps(bloc, card.unit, one.measure.partition("@")[0])
                if all((value / s).denominator == 1 for s in steps if s is not None):
                    assert after.unrounded.exact - card.unrounded.exact <= one.most

    check()
    assert stopped


def test_ways_reach_their_goal():
    """Every way to a rank or a total reaches it when scored again; a single change one step less does not."""
    single = []

    def reached(bloc, unit, goal, values):
        result = score(with_values(bloc, unit, values), stage=bloc.stages[0])[unit]
        if goal.rank is not None:
            return result.position.rank <= goal.rank
        return result.card.total.exact >= goal.total

    @settings(many, max_examples=max(examples(100), 20))  # fewer blocs may have no way by a single change
    @given(strategies.blocs(complete=True), st.sampled_from([F(1, 2), F(2), F(4)]))
    def check(bloc, more):
        standings = score(bloc, stage=bloc.stages[0])
        last = max(standings, key=lambda result: result.position.rank or 0)
        unit, place = last.card.unit, last.position.rank
        goals = [Goal(total=last.card.total.exact + more)]
        if place is not None and place > 1:
            goals.append(Goal(rank=place - 1))
        for goal in goals:
            found = seek_goal(standings, unit, goal)
            assert not (found.reached or found.open or (found.ways and found.combined))
            assert [w.cost for w in found.ways] == sorted(w.cost for w in found.ways)
            single.extend(found.ways)
            for way in [*found.ways, *filter(None, [found.combined])]:
                values = {change.measure: change.after for change in way.changes}
                assert reached(bloc, unit, goal, values)
                *_, end = way.changes
                for value in smaller(bloc, unit, end.measure, end.before, end.after)[:2]:
                    assert not reached(bloc, unit, goal, {**values, end.measure: value})

    check()
    assert single


@settings(many, max_examples=examples(200))
@given(strategies.blocs(count=3))
def test_costs_add_up(bloc):
    """All costs of a unit are together its standard points less its total before rounding."""
    cards = score_units(bloc, bloc.stages[0])
    standards = {card.unit: standards_of(evidence_of(bloc, card.stage).of(card.unit)) for card in cards}
    for card in cards:
        own = standards[card.unit]
        standard = sum(own[content.id].points for content in bloc.covenant.contents)
        found = find_loss_reasons(bloc, cards, card.unit)
        if card.unrounded.exact is None:
            assert found.all == ()
            continue
        assert sum(reason.lost for reason in found.all) == standard - card.unrounded.exact
        losses = [reason.lost for reason in found.against_standard]
        assert losses == sorted(losses, reverse=True)
        assert all(lost > 0 for lost in losses)
        behind = [reason.behind for reason in found.against_best]
        assert behind == sorted(behind, reverse=True)
        for reason in found.against_best:
            assert card.unit not in reason.best
            for unit in reason.best:
                best = next(other for other in cards if other.unit == unit)
                scale = (own[reason.node].portion or 1) / (standards[unit][reason.node].portion or 1)
                assert best.score(reason.node).points.exact * scale == reason.points + reason.behind
