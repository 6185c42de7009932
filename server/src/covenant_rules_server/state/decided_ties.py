"""Whether a meeting's decision still settles the tie for which it was made.

A decision names only whom it is for. Its *rivals* are those for whom the same class or award stays open without any
decision. It still holds if one of them drops out, but the meeting has not compared one who joins them later.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import datetime
from typing import Any

from attrs import evolve
from django.utils.translation import gettext as _

from covenant_rules_server.models import Votes
from covenant_rules_server.state import results
from covenant_rules_server.state.caching import MAX_YEARS, cached
from covenant_rules_server.state.facts import TABLES
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.wording import spoken


def decisions_for_other_ties(now: Snapshot) -> list[str]:
    """Return a line for each entered decision of a round that settles a tie with other rivals than it was made for."""
    if not now.policy or not now.policy.year.decided:
        return []
    message = _("Quyết định “{name}” cho {unit} được ghi khi còn tranh với {then}, nhưng nay là với {now}.")
    names = now.rules_with_facts.names
    lines = []
    for decision, entered_at in _entered_decisions(now):
        unit = decision["unit"]
        name = decision.get("award") or decision["class"]
        rivals = _rivals(now, unit, name)
        then = now.at(entered_at)
        if not rivals or not then.can_be_scored:
            continue
        rivals_then = _rivals(then, then.renames.earlier_unit(unit), name)
        if rivals_then and not set(rivals).issubset(map(then.stored_unit, rivals_then)):
            line = message.format(
                name=spoken(now.policy.title(name, "award" if decision.get("award") else "class")),
                unit=spoken(names[unit]),
                then="; ".join(spoken(then.rules_with_facts.names[rival]) for rival in rivals_then),
                now="; ".join(spoken(names[rival]) for rival in rivals),
            )
            lines.append(line)
    return lines


def _entered_decisions(now: Snapshot) -> Iterator[tuple[Mapping[str, Any], datetime]]:
    """Yield each decision of the round that was entered in the browser, with the time since when it stands."""
    acts = Votes.objects.filter(year=now.round.year_id, pk__lte=now.version.votes).order_by("-pk")
    history = [(at, TABLES["decided"].rows(facts.get("decided"))) for at, facts in acts.values_list("at", "facts")]
    if not history:
        return
    latest, decisions = history[0]
    for decision in decisions:
        if decision.get("period", "") != now.round.period:
            continue
        since = latest
        for at, earlier in history:
            if decision not in earlier:
                break
            since = at
        yield decision, since


def _rivals(snapshot: Snapshot, unit: str, name: str) -> list[str]:
    """Return who else waits for the class or award *name* without the decisions; nobody if *unit* does not."""
    verdicts = _verdicts_without_decisions(snapshot)
    waiting = [verdict.who for verdict in verdicts if verdict.name == name and verdict.state == "open"]
    return [who for who in waiting if who != unit] if unit in waiting else []


@cached(MAX_YEARS)
def _verdicts_without_decisions(snapshot: Snapshot) -> tuple[Any, ...]:
    if not snapshot.policy:
        return ()
    scored = results.standings(snapshot)
    policy = results.conclusions_of(snapshot).policy
    undecided = evolve(policy, year=evolve(policy.year, decided=()))
    return tuple(results.decide_under(scored, undecided).verdicts)
