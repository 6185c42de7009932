"""Lists that change during the year: the members of a group, and the staff of a leader.

The plain name, such as `leaders`, has the present list, which also counts for the year. What earlier periods had
stands beside it under keys such as `leaders@t1..t6`.
"""

from __future__ import annotations

from collections.abc import Callable, Container, Mapping
from itertools import groupby
from typing import Any

from covenant_rules_server.state.keys import in_period, period_of, split_period
from covenant_rules_server.state.rules import Rules, as_list, periods_in


def with_list_changed(
    lists: Mapping[str, Any], name: str, change: Callable[[list[str]], list[str]], rules: Rules, periods: Container[str]
) -> dict[str, Any]:
    """Return *lists* in which the list *name* has undergone a *change* for the year and for some *periods* only."""
    dated = [key for key in lists if period_of(key) and split_period(key)[0] == name]
    spans = {key: periods_in(rules, period_of(key)) for key in dated}

    def list_in(period: str) -> list[str]:
        holding = [key for key in dated if period in spans[key]]
        narrowest = min(holding, key=lambda key: len(spans[key]), default=name)
        members = as_list(lists.get(narrowest))
        return change(members) if period in periods else members

    present = change(as_list(lists.get(name)))
    changed = {key: members for key, members in lists.items() if key not in dated} | {name: present}
    for members, run in groupby((period.id for period in rules.bloc.covenant.periods), list_in):
        first, *others = run
        if members != present:
            changed[in_period(name, f"{first}..{others[-1]}" if others else first)] = _as_written(members)
    return changed


def _as_written(members: list[str]) -> Any:
    return "all" if members == ["all"] else members  # a leader's staff may be all other units


def without_idle_lists(groups: Mapping[str, Any], rules: Rules) -> dict[str, Any]:
    """Return *groups* without the lists of periods in which no classes are given. The library refuses those."""

    def is_read(key: str) -> bool:
        span = set(periods_in(rules, period_of(key)))
        return any(span.issuperset(term.periods) for term in rules.terms)

    if not rules.bloc.covenant.periods:
        return dict(groups)
    return {key: members for key, members in groups.items() if not period_of(key) or is_read(key)}
