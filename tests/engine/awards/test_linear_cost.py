"""Concluding ten times the units takes at most twelve times the calls."""

import cProfile
import pstats
from fractions import Fraction

import pytest
from attrs import evolve
from tests.engine.awards.blocs import bloc, with_policy

import covenant_rules as cr
from covenant_rules._compiler.documents.in_memory import to_yaml_text

RULES = """
vetoed: none
classes:
  - id: best
    title: Best
    points: ">= 80"
    floors: {criteria: 85}
    otherwise: next
    quota: {percent: 20, of: class rest, counted: after, rounding: down, order: points, ties: none, unused: lost}
  - {id: rest, title: Rest, points: "< 80"}
awards:
  - {id: flag, title: F, when: [{rank: 1}], quota: {at_most: 1, within: group, order: rank, ties: all, unused: letter}}
  - {id: letter, title: L, when: [{not: {award: flag}}], quota: {at_most: 1, within: group, order: rank, ties: all, unused: lost}}
  - {id: merit, title: M, to: people, when: [{unit: {class: rest}}], quota: {at_most: none}}
shares: [{id: workers, title: W, of: [merit], non_leaders: ">= 90 %", missed: cut}]
"""


def calls_to_conclude(count, bloc_size):
    names = [f"u{number}" for number in range(count)]
    facts = {
        "groups": {f"g{start}": names[start : start + 5] for start in range(0, count, 5)},
        "people": [{"person": f"p-{name}", "title": "P", "unit": name, "leader": name[-1] < "5"} for name in names],
        "proposed": {"merit": [f"p-{name}" for name in names]},
    }
    whole = bloc({name: Fraction(100 * number, count) for number, name in enumerate(names)})
    units = tuple(evolve(unit, bloc=str(number // bloc_size)) for number, unit in enumerate(whole.registrations))
    standings = cr.score(with_policy(evolve(whole, registrations=units), RULES + to_yaml_text({"facts": facts})))
    with cProfile.Profile() as profile:
        conclusions = cr.conclude(standings)
        conclusions.to_dict()
        for name in names:
            conclusions.of(name)
            conclusions.verdict("flag", name)
    return pstats.Stats(profile).total_calls


@pytest.mark.slow
@pytest.mark.parametrize("bloc_size", [10, 1000])
def test_conclude_is_linear(bloc_size):
    calls_to_conclude(5, bloc_size)  # imports and catalogues are not counted
    assert calls_to_conclude(400, bloc_size) <= 12 * calls_to_conclude(40, bloc_size)
