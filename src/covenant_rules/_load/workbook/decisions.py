"""Tell a decided award from a decided class, which are typed alike: `unit: name; authority; reason`.

The cell is first read as if each name were a class.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from covenant_rules._common.language import Text
from covenant_rules._common.unit_names import UnitNames


def distinguish_decided_awards(policy: dict[str, Any]) -> None:
    """Move a name from `class` to `award` where only an award has it; the loader reports all mistakes."""
    decisions = policy.get("facts", {}).get("decided")
    if not isinstance(decisions, list):
        return
    classes = names_of(policy.get("classes", ()))
    awards = names_of([*policy.get("awards", ()), *policy.get("elections", ())])
    for decision in decisions:
        if not isinstance(decision, dict) or "award" in decision or "class" not in decision:
            continue
        if "period" in decision:  # a month or quarter has only classes
            continue
        name = str(decision["class"])
        # Where there are no classes at all, even an unknown name can only mean an award.
        may_be_award = awards.matches(name) or not policy.get("classes")
        if may_be_award and not classes.matches(name):
            decision["award"] = decision.pop("class")


def names_of(rows: Iterable[Mapping[str, Any]], key: str = "id") -> UnitNames:
    """Return an index that finds classes, awards or units by their titles; their ids stand under *key*."""
    titles = {}
    for row in rows:
        row_id = str(row.get(key, ""))
        title = row.get("title", row_id)
        if isinstance(title, dict):
            titles[row_id] = Text(vi=str(title.get("vi", row_id)), en=str(title.get("en", row_id)))
        else:
            titles[row_id] = Text.same(str(title))
    return UnitNames(titles)
