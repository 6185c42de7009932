"""Compares the engine with the award reference. As a command, it does so for a range of seeds:

python -m tests.properties.award_comparison 0 5000
"""

import re
import sys

import pytest
from tests.properties.award_reference import rank_of
from tests.properties.small_years import HIGHEST, states_of
from tests.properties.wide_policies import wide_year

import covenant_rules as cr
from covenant_rules._testing.years.strategy import seeded_tape


def check_wide_year(seed):
    """Assert that the year of *seed* is refused or decided as the reference says, now and then with a late figure."""
    year = wide_year(seed)
    if code := year.reference().refusal():
        with pytest.raises(cr.SpecError, match=code):
            year.load()
        return
    assert_as_the_reference(year)
    tape = seeded_tape(f"late {seed}")
    if tape.one_in(4):
        late = {tape.of(list(HIGHEST)): None}
        assert_within_the_completions(year.with_figures(tape.of(list(year.bodies)), **late))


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
    if len(outcomes) == 1:
        shares = [meeting.non_leaders(share, outcomes[0]) for share in year.policy.get("shares", ())]
        assert [(share.part, share.whole) for share in conclusions.shares] == shares, "shares"
    may_be_cut = {name for share in year.policy.get("shares", ()) for name in share["of"]}
    for name in outcomes[0]:
        if name in meeting.waiting or (name in may_be_cut and len(outcomes) > 1):
            break
        winners = [outcome[name] for outcome in outcomes]
        tied = set.union(*winners) - set.intersection(*winners)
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
        held = {(name, who) for name, holders in outcome.items() for who in holders}
        assert given_now <= held, f"wrongly given: {given_now - held}"
        assert held <= not_refused, f"wrongly refused: {held - not_refused}"


def assert_reasons_fit(conclusions, meeting):
    """Assert that each decision is as good as its worst reason, and that its words are whole and name the true rank."""
    for verdict in conclusions.verdicts:
        states = [reason.state for reason in verdict.reasons]
        assert verdict.state == min(states, key=["refused", "open", "given"].index), (verdict.name, verdict.who)
        for said in (*verdict.reasons, *verdict.facts):
            assert not re.search(r"\bNone\b|[{}]", f"{said.says.vi} {said.says.en}")
        for fact in verdict.facts:
            if fact.what == "rank":
                assert f"rank {rank_of(meeting.unit_of[fact.who], meeting.units, meeting.method)}" in fact.says.en


def compared_total(result, year):
    return result.card.total if year.policy["compare"] == "rounded" else result.card.unrounded


def main(first, end):
    failures = 0
    for seed in range(first, end):
        try:
            check_wide_year(seed)
        except (AssertionError, cr.CovenantError, pytest.fail.Exception) as error:
            failures += 1
            print(f"seed {seed}: {error!r:.200}")
    print(f"{failures} of {end - first} years differ")
    return int(failures > 0)


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))
