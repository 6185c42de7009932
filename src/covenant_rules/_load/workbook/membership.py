"""The columns of post and groups on the worksheet of units, in which people write names for ids.

A unit's *post* is its office in the bloc, and may differ by period. A *group* is a named list of units that awards
refer to. It stands under `facts.groups` in the policy.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any

from covenant_rules._common.language import id_of
from covenant_rules._load.workbook.period_rows import period_id

MEMBER_OF = "member_of"


def resolve_post(post: Any, covenant: Mapping[str, Any]) -> Any:
    """Return *post* with the ids of posts and periods; what is unknown is left for the loader to report."""
    if isinstance(post, dict):  # a line `period: post` for each period
        return {
            period_id(period, covenant): resolve_post(name, covenant)
            for period, name in post.items()
        }
    return _spelt_as(post, covenant.get("posts") or ()) if isinstance(post, str) else post


def _spelt_as(name: str, known: Iterable[Any]) -> str:
    """Return *name* as *known* spells it, in another case or as an id; unchanged unless exactly one fits.

    >>> _spelt_as("Trưởng khối", ["truong-khoi", "thanh-vien"])
    'truong-khoi'
    """
    alike = [
        str(other) for other in known if str(other).casefold() in (name.casefold(), id_of(name))
    ]
    return alike[0] if len(alike) == 1 else name


def groups_of(policy: dict[str, Any]) -> dict[str, Any]:
    """Return `facts.groups` of *policy*, to add to; the loader reports one that is no mapping."""
    facts = policy.setdefault("facts", {})
    groups = facts.setdefault("groups", {}) if isinstance(facts, dict) else None
    return groups if isinstance(groups, dict) else {}


def join_groups(unit: dict[str, Any], policy: dict[str, Any], id_for: Callable[[str], str]) -> None:
    """Move the groups that the row of *unit* names into *policy*."""
    names = unit.pop(MEMBER_OF, [])
    for name in names if isinstance(names, list) else [names]:
        groups = groups_of(policy)
        # In `leaders@q3..q4`, the group's name is followed by the periods in which this list holds.
        group, at_sign, periods = (
            str(name).partition("@") if "periods" in policy else (name, "", "")
        )
        key = _spelt_as(id_for(str(group).strip()), groups) + at_sign + periods.strip()
        members = groups.setdefault(key, [])
        if isinstance(members, list) and unit["unit"] not in members:
            members.append(unit["unit"])


def move_groups_to_rows(groups: dict[str, list[str]], rows: Sequence[dict[str, Any]]) -> None:
    """Prepare *groups* for writing: name each group in the *rows* of its members, and leave its own list empty.

    Reading gathers the members in the order of the rows. So a group keeps its list if that has another order, or a
    member without a row.
    """
    for name, members in groups.items():
        ids = set(members)
        own_rows = [row for row in rows if row["id"] in ids]
        if [row["id"] for row in own_rows] == members:
            groups[name] = []
            for row in own_rows:
                row.setdefault(MEMBER_OF, []).append(name)
