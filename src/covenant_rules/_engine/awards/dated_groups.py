"""The group of somebody who stands only in a dated list, such as a newcomer under `east@q3..q4`.

Such a list holds only in the terms that lie wholly in its range, and never in the year. But those without a group share
a quota of their own, so a lone newcomer would get a place with fewer points than her colleagues.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping

from covenant_rules._common.semantics import undone
from covenant_rules._engine.compiled.bloc import Links
from covenant_rules._engine.model.policy import Policy, Quota
from covenant_rules._engine.scoring.evidence import evidence_of
from covenant_rules._engine.scoring.standing import Standings


def groups_of_last_period(
    policy: Policy, standings: Standings, units: Mapping[str, str], quota: Quota
) -> Iterator[tuple[str, str]]:
    """Yield each unit or person in no group that divides *quota*, with the group of the last period that they worked.

    *units* has the unit of every unit and person.
    """
    groups_by_period = policy._groups_by_period  # noqa: SLF001  (Policy is public, this is not)
    if quota.within != "group" or not groups_by_period or undone("newcomer-joins-a-group"):
        return
    dividing = [name for name in policy.year.groups if name not in quota.except_groups]
    grouped = {who for name in dividing for who in policy.year.groups[name]}
    grouped.update(_possible_linked_members(standings.bloc.links, quota))
    evidence = evidence_of(standings.bloc, standings.stage)
    ungrouped_by_last_period = defaultdict[str | None, set[str]](set)
    for who, unit in units.items():
        if who not in grouped and (worked := evidence.of(unit).participation.counted_periods):
            ungrouped_by_last_period[worked[-1]].add(who)
    for period, ungrouped in ungrouped_by_last_period.items():
        for name in dividing:
            members = dict.fromkeys(groups_by_period[period].get(name, ()))  # each once
            yield from ((who, name) for who in members if who in ungrouped)


def _possible_linked_members(links: Links, quota: Quota) -> Iterator[str]:
    """Yield the units that a linked result puts, or may still put, into a group that divides *quota*."""
    for name, members in links.groups.items():
        if name not in quota.except_groups:
            yield from (who for who, member in members.items() if member.value.high)
