"""A drawn year without the decisions that its results pass over, which `conclude` would refuse.

Whether a meeting's choice meets a tie is known only once the year is scored.
"""

from __future__ import annotations

from copy import deepcopy

from attrs import evolve

from covenant_rules._engine.awards.conclude import apply_policy
from covenant_rules._engine.awards.surprises import verdict_refusals
from covenant_rules._engine.scoring.score import score
from covenant_rules._testing.years.year import BlocYear


def without_void_decisions(year: BlocYear) -> BlocYear:
    """Return *year* without the decisions, withdrawals and ballots in its facts that `conclude` refuses."""
    year = evolve(
        year,
        sources={name: without_void_decisions(source) for name, source in year.sources.items()},
    )
    while year.awards and {"decided", "ballots"} & year.awards["facts"].keys():
        standings = score(year.load())
        conclusions = apply_policy(standings)
        refusal = next(verdict_refusals(conclusions.policy, standings, conclusions.verdicts), None)
        if refusal is None:
            break
        (_, section, entry, *_), _ = refusal  # its path, such as ("facts", "decided", 0, "award")
        awards = deepcopy(year.awards)
        del awards["facts"][section][entry]
        year = evolve(year, awards=awards)
    return year
