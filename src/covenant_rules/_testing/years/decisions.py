"""A drawn year without the decisions that its results pass over, which `conclude` would refuse.

Whether a meeting's choice meets a tie is known only once the year is scored.
"""

from __future__ import annotations

from copy import deepcopy

from attrs import evolve

from covenant_rules._engine.awards.conclude import apply_policy
from covenant_rules._engine.awards.surprises import Located, verdict_refusals
from covenant_rules._engine.scoring.score import score
from covenant_rules._engine.scoring.standing import Standings
from covenant_rules._testing.years.year import BlocYear, load_without_lints


def without_void_decisions(year: BlocYear) -> BlocYear:
    """Return *year* without the decisions, withdrawals and ballots in its facts that `conclude` refuses."""
    year = evolve(
        year,
        sources={name: without_void_decisions(source) for name, source in year.sources.items()},
    )
    year = _without_void_decisions_of_terms(year)
    while year.awards and {"decided", "ballots"} & year.awards["facts"].keys():
        refusal = _first_refusal(score(load_without_lints(year)))
        if refusal is None:
            break
        (_, section, entry, *_), _ = refusal  # its path, such as ("facts", "decided", 0, "award")
        awards = deepcopy(year.awards)
        del awards["facts"][section][entry]
        year = evolve(year, awards=awards)
    return year


def _without_void_decisions_of_terms(year: BlocYear) -> BlocYear:
    """Return *year* without each class that is decided for a month or quarter in vain. No term has two."""
    if year.awards is None or "periods" not in year.awards:
        return year
    facts = year.awards["facts"]
    terms = [decision["period"] for decision in facts.get("decided", ()) if "period" in decision]
    if not terms:
        return year
    bloc = load_without_lints(year)
    void = [term for term in terms if _first_refusal(score(bloc, period=term))]
    decided = [decision for decision in facts["decided"] if decision.get("period") not in void]
    return evolve(year, awards=year.awards | {"facts": facts | {"decided": decided}})


def _first_refusal(standings: Standings) -> Located | None:
    conclusions = apply_policy(standings)
    return next(verdict_refusals(conclusions.policy, standings, conclusions.verdicts), None)
