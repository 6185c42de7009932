"""Which classes each unit may still get in a month or quarter that has been decided."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping
from collections.abc import Set as AbstractSet
from typing import cast

from covenant_rules._common.memo import memo_of
from covenant_rules._engine.awards.evaluate import (
    DECIDED,
    Evaluator,
    class_veto,
    direct_entry_condition,
)
from covenant_rules._engine.awards.in_periods import Outcome
from covenant_rules._engine.formula.table import Band
from covenant_rules._engine.model.conditions import ANY, AllOf, Condition, Marked, Measured, Not
from covenant_rules._engine.model.policy import NEXT, Policy
from covenant_rules._engine.scoring.standing import Standings


def noted_outcomes(standings: Standings) -> dict[frozenset[str], Mapping[str, Outcome]]:
    """Return where the outcomes of a term's *standings* are kept, by the corrections that a replay has undone."""
    return cast(
        "dict[frozenset[str], Mapping[str, Outcome]]",
        memo_of(standings).setdefault(noted_outcomes, {}),
    )


def outcomes_of(evaluator: Evaluator) -> Mapping[str, Outcome]:
    """Return the classes that each unit may get, once *evaluator* has decided a term; None stands for no class.

    Units for which the term does not count are left out.
    """
    given: dict[str, Outcome] = {}
    still_open: dict[str | None, AbstractSet[str]] = {}
    for rule in evaluator.facts.policy.classes:
        members = evaluator.truth(Marked("class", (rule.id,)))
        given |= dict.fromkeys(members.sure, Outcome({rule.id}))
        still_open[rule.id] = members.possible - members.sure
    undecided = still_open[None] = set[str]().union(*still_open.values())
    ways = _ways_to_classes(evaluator) if undecided else {}

    def open_outcome(unit: str) -> Outcome:
        names = (name for name, units in still_open.items() if unit in units and unit in ways[name])
        return Outcome(names) or Outcome({None})

    absent = evaluator.facts.numbers.unassessed_units
    return {
        unit: given.get(unit) or open_outcome(unit)
        for unit in evaluator.facts.entrants(people=False)
        if unit not in absent
    }


def _ways_to_classes(evaluator: Evaluator) -> Mapping[str | None, AbstractSet[str]]:
    """Return the units that have a way to each class, and under None to no class.

    A verdict leaves every lower class open for a unit that may move down. But one that is tied for the last excellent
    place, and meets all that "good" asks, cannot fall further.
    """
    policy = evaluator.facts.policy

    def may(*conditions: Condition) -> AbstractSet[str]:
        # A meeting's decision overrides all but the quota.
        return evaluator.truth(AllOf((Not(DECIDED), *conditions))).possible

    ways = defaultdict[str | None, set[str]](set)
    ways[None] |= may(Marked("unclassified", (ANY,)))
    ways[None] |= may(Not(Measured("points", _points_with_a_class(policy))))
    ways[policy.vetoed] |= may(class_veto(policy))
    moving_down: AbstractSet[str] = set()  # from the class above, to be considered for this one
    for rule in policy.classes:
        considered = evaluator.truth(direct_entry_condition(policy, rule)).possible | moving_down
        missing = considered if rule.quota else considered & may(Not(AllOf(rule.asks)))
        ways[rule.id] |= considered
        ways[policy.below(rule)] |= missing
        moving_down = missing if rule.otherwise == NEXT else set()
    return ways


def _points_with_a_class(policy: Policy) -> Band:
    """Return the band from the lowest class to the highest; loading refuses a gap between two."""
    bands = [rule.points for rule in policy.classes]
    lows = [band.low for band in bands if band.low is not None]
    highs = [band.high for band in bands if band.high is not None]
    low = min(lows) if len(lows) == len(bands) else None
    high = max(highs) if len(highs) == len(bands) else None
    return Band(
        low,
        high,
        with_low=low is None or any(band.holds(low) for band in bands),
        with_high=high is None or any(band.holds(high) for band in bands),
    )
