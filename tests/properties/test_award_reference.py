"""The engine gives the points, ranks, classes and awards that the plain reference gives."""

import re
from fractions import Fraction

import pytest
from attrs import evolve
from hypothesis import assume, given
from hypothesis import strategies as st
from tests.properties.award_reference import rank_of
from tests.properties.effort import never_few, seeded
from tests.properties.small_policies import NO_LIMIT, SUBJECTS, one_quota, steps_without_bonus
from tests.properties.small_years import HIGHEST, draw_body, draw_small_year, small_years, states_of

import covenant_rules as cr
from covenant_rules.scoring._shortcuts.generated_code import MANY_UNITS
from covenant_rules.testing.years.strategy import seeded_tape

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("subject", SUBJECTS)
@seeded(never_few(400))
@given(data=st.data())
def test_ranks_classes_and_awards_follow_the_reference(subject, data):
    """A year is decided as the reference decides it, and with late figures only as far as all completions agree."""
    year = data.draw(small_years(subject))
    assert_as_the_reference(year)

    figures = st.tuples(st.sampled_from(list(year.bodies)), st.sampled_from(list(HIGHEST)))
    for name, measure in data.draw(st.lists(figures, min_size=1, max_size=2), label="late"):
        year = year.with_figures(name, **{measure: None})
    assert_within_the_completions(year)


@seeded(never_few(200))
@given(small_years(one_quota), st.booleans())
def test_a_veto_on_a_named_condition_spares_the_exempt(year, is_negated):
    """Missing a meeting is a veto, whether the condition names the fault or its absence."""
    year = evolve(year, bodies=year.bodies | {"exempt": evolve(year.bodies["a"], is_exempt=True)})
    band = "< 100"
    veto = {"holds": "meetings"}
    if is_negated:
        band = ">= 100"
        veto = {"not": veto}
    year.policy["conditions"] = [
        {"id": "meetings", "title": "Meetings", "when": [{"percent": {"of": "1.2", "is": band}}]}
    ]
    year.policy["vetoes"] = [{"id": "absent", "title": "Absent", "when": [veto]}]
    year.policy["awards"][0]["quota"] = NO_LIMIT
    conclusions = year.conclude()

    for name, body in year.bodies.items():
        attended = body.is_exempt or body.figures["meetings"] == HIGHEST["meetings"]
        assert bool(conclusions.of(name)) == (attended and not body.figures["scandals"])


def test_a_large_bloc_follows_the_reference():
    """Many units with the same indicator are scored by generated code, which small blocs never reach."""
    tape = seeded_tape(0)
    alike = {"better": "higher", "is_exempt": False, "since": "2026-01-01"}
    bodies = {f"u{n}": evolve(draw_body(tape, ["East"]), **alike) for n in range(MANY_UNITS + 20)}
    year = evolve(draw_small_year(tape, one_quota), bodies=bodies)
    year.policy["awards"][0]["quota"]["ties"] = "all"
    assert_as_the_reference(year)


@seeded(never_few(200))
@given(small_years(one_quota))
def test_overlapping_groups_leave_their_places_open(year):
    """If a unit belongs to two groups with quotas, the candidates of both wait, and nobody else does."""
    year = evolve(year, bodies={name: evolve(body, bloc="East") for name, body in year.bodies.items()})
    year.policy["facts"] = {"groups": {"north": ["a"], "south": ["a", "b"]}}
    year.policy["awards"][0]["quota"] |= {"within": "group", "ties": "all"}

    waiting = {who for (_, who), state in states_of(year.conclude()).items() if state == "open"}

    assert waiting == {name for name in "ab" if not year.bodies[name].figures["scandals"]}


@seeded(never_few(200))
@given(small_years(steps_without_bonus), st.sampled_from([Fraction(1, 2), Fraction(2)]))
def test_a_scenarios_weight_counts_in_the_total_without_bonus(year, weight):
    """Awards that are concluded from a scenario's scorecards rest on the weighted points."""
    standings = cr.score(year.load())
    assume(any(result.rank for result in standings))
    scenario = cr.what_if(standings.bloc, [cr.Assumption("weight", "2", [weight])])
    results = tuple(evolve(standings[name], card=scenario.cards[name][0]) for name in scenario.units)
    conclusions = cr.conclude(evolve(standings, results=results))

    meeting = year.reference()
    for unit in meeting.units.values():
        unit.numbers["without_bonus", ""] += (weight - 1) * unit.numbers["points", "2"]
    (outcome,) = meeting.outcomes()
    for name in scenario.units:
        assert set(conclusions.of(name)) == {award for award, holders in outcome.items() if name in holders}


def assert_as_the_reference(year):
    conclusions = year.conclude()
    meeting = year.reference()
    for name, unit in meeting.units.items():
        result = conclusions.standings[name]
        assert compared_total(result, year).exact == unit.numbers["points", ""]
        assert result.rank == rank_of(name, meeting.units, meeting.method)

    outcomes = meeting.outcomes()
    states = states_of(conclusions)
    assert_nothing_is_guessed(states, outcomes)
    assert_reasons_fit(conclusions, meeting)
    for name in outcomes[0]:
        winners = [outcome[name] for outcome in outcomes]
        tied = set.union(*winners) - set.intersection(*winners)
        if tied or len(outcomes) == 1:
            assert {who for who in meeting.unit_of if states.get((name, who)) == "open"} == tied, name
        if tied:  # Later decisions may wait for this tie, even if it cannot change them.
            break


def assert_within_the_completions(year):
    conclusions = year.conclude()
    meetings = [completion.reference() for completion in year.completions()]
    for result in conclusions.standings:
        for meeting in meetings:
            assert compared_total(result, year).contains(meeting.units[result.unit].numbers["points", ""])
            rank = rank_of(result.unit, meeting.units, meeting.method)
            assert rank is None or result.position.best <= rank <= result.position.worst
    assert_nothing_is_guessed(
        states_of(conclusions), [outcome for meeting in meetings for outcome in meeting.outcomes()]
    )


def assert_nothing_is_guessed(states, outcomes):
    """Assert that whatever is given is given in every outcome, and whatever is refused in none."""
    given_now = {key for key, state in states.items() if state == "given"}
    not_refused = {key for key, state in states.items() if state != "refused"}
    for outcome in outcomes:
        assert given_now <= {(name, who) for name, holders in outcome.items() for who in holders} <= not_refused


def assert_reasons_fit(conclusions, meeting):
    """Assert that each decision is as good as its worst reason, and that its words are whole and name the true rank."""
    for verdict in conclusions.verdicts:
        states = [reason.state for reason in verdict.reasons]
        assert verdict.state == min(states, key=["refused", "open", "given"].index)
        for said in (*verdict.reasons, *verdict.facts):
            assert not re.search(r"\bNone\b|[{}]", f"{said.says.vi} {said.says.en}")
        for fact in verdict.facts:
            if fact.what == "rank":
                assert f"rank {rank_of(meeting.unit_of[fact.who], meeting.units, meeting.method)}" in fact.says.en


def compared_total(result, year):
    return result.card.total if year.policy["compare"] == "rounded" else result.card.unrounded
