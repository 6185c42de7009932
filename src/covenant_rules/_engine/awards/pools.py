"""Find who competes with whom for the places of a quota.

Each bloc is a pool, unless the quota says `within: all`. With `within: group` or `within: unit`, each group or unit of
a bloc is one. A group's members are listed in `awards.yaml`, or come from linked results, which may still be undecided.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
from collections.abc import Set as AbstractSet
from typing import NamedTuple

from attrs import frozen

from covenant_rules._common.semantics import undone
from covenant_rules._engine.awards.dated_groups import groups_of_last_period
from covenant_rules._engine.awards.facts import MAYBE, YES, Facts
from covenant_rules._engine.compiled.bloc import Links
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.model.policy import ALL, Order, Policy, Quota


class Pool(NamedTuple):
    """Those who compete for the same places; *name* is their group or unit, if they have one."""

    bloc: str | None
    name: str = ""


@frozen
class Division:
    """The blocs, groups or units among which one quota is divided.

    Attributes:
        within: `group` or `unit`; empty where a bloc is not divided.
        except_groups: the groups that do not divide it.
        pool_of: the pool of every unit and person.
        overlaps: for those in several groups, all the pools that they might count in.
        awaited: the pools whose members wait for a source.
    """

    within: str
    except_groups: frozenset[str]
    pool_of: Mapping[str, Pool]
    overlaps: Mapping[str, list[Pool]]
    awaited: AbstractSet[Pool]


def groups_of(policy: Policy, quota: Quota, links: Links) -> dict[str, list[str]]:
    """Return the groups of each unit or person, listed or linked, except those that *quota* disregards."""
    groups = defaultdict[str, list[str]](list)
    for name, members in policy.year.groups.items():
        if name not in quota.except_groups:
            for who in members:
                groups[who].append(name)
    for who, name in _linked_members(links, quota, YES):
        if name not in groups[who]:
            groups[who].append(name)
    if undone("overlapping-groups"):  # an old record counts a unit in its first group only
        return {who: names[:1] for who, names in groups.items()}
    return {who: sorted(names) for who, names in groups.items()}


def _linked_members(links: Links, quota: Quota, membership: Interval) -> Iterator[tuple[str, str]]:
    """Yield each unit with the linked groups that divide *quota*, and of which it has this *membership*."""
    for name, members in links.groups.items():
        if name not in quota.except_groups:
            yield from (
                (who, name) for who, member in members.items() if member.value == membership
            )


def divide(facts: Facts, quota: Quota) -> Division:
    """Return who competes with whom for the places of *quota*: the units or people of one bloc, group or unit.

    It also notes where that is unclear, so that those decisions can stay open: somebody is in two groups, or a linked
    result has yet to say who is a member.
    """
    # A quota may be divided `within` each group or each unit. With `all`, the blocs share one quota.
    # Where it says nothing, each bloc has its own.
    # A quota whose size goes by the class of the unit gives each unit its own places.
    within = "unit" if quota.by_class else (quota.within or "")
    # A ballot is held by one body, whichever blocs its candidates come from.
    across_blocs = within == ALL or (quota.order is Order.VOTES and not within)
    is_by_group = within == "group"
    groups = groups_of(facts.policy, quota, facts.standings.bloc.links) if is_by_group else {}
    for who, name in groups_of_last_period(facts.policy, facts.standings, facts.units, quota):
        groups.setdefault(who, []).append(name)

    pool_of = {}
    overlaps = {}
    for who, unit in facts.units.items():  # each person with their unit, and each unit with itself
        bloc = None if across_blocs else facts.results[unit].card.bloc
        names = [unit] if within == "unit" else _group_names(groups, who, unit)
        pool_of[who] = Pool(bloc, names[0])
        if len(names) > 1:
            overlaps[who] = [Pool(bloc, name) for name in names]

    return Division(
        within="" if within == ALL else within,  # `all` joins the blocs, and so divides none
        except_groups=frozenset(quota.except_groups),
        pool_of=pool_of,
        overlaps=overlaps,
        awaited=_awaited_pools(facts, quota, groups, pool_of) if is_by_group else set(),
    )


def _group_names(groups: Mapping[str, list[str]], who: str, unit: str) -> list[str]:
    """Return the groups of *who*, or else of their *unit*. Those without any form the group "" together."""
    return groups.get(who) or groups.get(unit) or [""]


def _awaited_pools(
    facts: Facts, quota: Quota, known_groups: Mapping[str, list[str]], pool_of: Mapping[str, Pool]
) -> set[Pool]:
    """Return the pools whose members are not known, since a linked result may still put a unit into a group.

    A unit without a group that may join "north" leaves two pools open: "north", and "" for those without a group.
    """
    undecided_groups: dict[str, list[str]] = {}
    for unit, name in _linked_members(facts.standings.bloc.links, quota, MAYBE):
        undecided_groups.setdefault(unit, []).append(name)
    awaited: set[Pool] = set()
    for who, unit in facts.units.items():  # each person with their unit, and each unit with itself
        is_person_with_own_group = who != unit and who in known_groups
        if unit not in undecided_groups or is_person_with_own_group:
            continue
        # Its present group is among these. If that is the only one, the result changes nothing.
        possible_groups = {*_group_names(known_groups, who, unit), *undecided_groups[unit]}
        if len(possible_groups) > 1 and unit not in facts.numbers.unassessed_units:
            awaited |= {Pool(pool_of[who].bloc, name) for name in possible_groups}
    return awaited
