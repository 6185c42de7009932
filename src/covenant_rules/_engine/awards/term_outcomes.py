"""Which classes each unit may still get in a month or quarter that has been decided."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
from collections.abc import Set as AbstractSet
from typing import cast

from covenant_rules._common.memo import memo_of
from covenant_rules._engine.awards.evaluate import DECIDED, VETOED, Evaluator, entry_condition
from covenant_rules._engine.awards.in_periods import Outcome
from covenant_rules._engine.formula.table import Band
from covenant_rules._engine.model.conditions import ANY, AllOf, Marked, Measured, Not
from covenant_rules._engine.model.policy import Policy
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
    policy = evaluator.facts.policy
    given: dict[str, Outcome] = {}
    undecided = defaultdict[str, set[str | None]](set)
    for rule in policy.classes:
        members = evaluator.truth(Marked("class", (rule.id,)))
        given |= dict.fromkeys(members.sure, Outcome({rule.id}))
        for unit in members.possible - members.sure:
            undecided[unit].add(rule.id)
    if undecided:
        for unit in set[str]().union(*_ways_to_no_class(evaluator)):
            undecided[unit].add(None)
    absent = evaluator.facts.numbers.unassessed_units
    return {
        unit: given.get(unit) or Outcome(undecided.get(unit, {None}))
        for unit in evaluator.facts.entrants(people=False)
        if unit not in absent
    }


def _ways_to_no_class(evaluator: Evaluator) -> Iterator[AbstractSet[str]]:
    """Yield, for each way in which a unit can be left without a class, the units that may go it."""
    policy = evaluator.facts.policy
    by_the_rules = Not(DECIDED)  # a meeting's decision overrides all but the quota
    causes = [Marked("unclassified", (ANY,)), Not(Measured("points", _points_with_a_class(policy)))]
    if policy.vetoed is None:
        causes.append(VETOED)
    for cause in causes:
        yield evaluator.truth(AllOf((by_the_rules, cause))).possible
    for rule in policy.classes:
        if policy.below(rule) is None:
            considered = evaluator.truth(entry_condition(policy, rule)).possible
            if rule.quota is None:
                considered &= evaluator.truth(AllOf((by_the_rules, Not(AllOf(rule.asks))))).possible
            yield considered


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
