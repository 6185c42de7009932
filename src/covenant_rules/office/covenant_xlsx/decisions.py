"""A decision is typed as `unit: name; authority; reason`, where the name is that of a class or of an award."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from covenant_rules.text.language import Text
from covenant_rules.text.unit_names import UnitNames


def mark_decided_awards(policy: dict[str, Any]) -> None:
    """Move a name from `class` to `award` where only an award has it; the loader reports all mistakes."""
    decisions = policy.get("facts", {}).get("decided")
    if not isinstance(decisions, list):
        return
    classes = names_of(policy.get("classes", ()))
    awards = names_of([*policy.get("awards", ()), *policy.get("elections", ())])
    for decision in decisions:
        if not isinstance(decision, dict) or "award" in decision or "class" not in decision:
            continue
        name = str(decision["class"])
        if not classes.matches(name) and (awards.matches(name) or not policy.get("classes")):
            decision["award"] = decision.pop("class")


def names_of(rules: Iterable[Mapping[str, Any]], key: str = "id") -> UnitNames:
    """Return the index of the titles of rows, whose ids stand under *key*."""
    titles = {}
    for rule in rules:
        name = str(rule.get(key, ""))
        title = rule.get("title", name)
        if isinstance(title, dict):
            titles[name] = Text(vi=str(title.get("vi", name)), en=str(title.get("en", name)))
        else:
            titles[name] = Text.same(str(title))
    return UnitNames(titles)
