"""The criteria with targets, which stay when the scoring table is uploaded again, since no table states them fully."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Container, Iterator, Mapping
from fractions import Fraction
from itertools import chain, count
from typing import Any

import covenant_rules as cr
from attrs import field, frozen

from covenant_rules_server.forms.assigned_target import Assigned, in_force, proposed
from covenant_rules_server.forms.drafts import outline
from covenant_rules_server.state.references import without_references
from covenant_rules_server.state.rules import Rules

PRINTED_KEYS = ("id", "title", "points", "wording", "documents")
SOURCE_KEYS = ("from", "figure")  # under these, a text may be the id of a measure


@frozen
class Kept:
    """What became of the criteria with targets.

    Attributes:
        new_ids: the new id of each that stays.
        lost: the titles of those that the table lacks.
        unsure: the old ids of those that only their order tells from namesakes; the head is asked about their targets.
        reworded: by new id, the titles of those for which the table says something else, while their rules stay.
    """

    new_ids: dict[str, str]
    lost: list[str]
    unsure: set[str]
    reworded: dict[str, str] = field(factory=dict)


def keep_criteria(rules: Rules, imported: dict[str, Any]) -> Kept:
    """Put into an *imported* covenant the slots and assigned indicators that it has under the same titles."""
    old = rules.definition("covenant")
    old_nodes = {node["id"]: node for node, _siblings in outline(old["contents"])}
    new_nodes = {node["id"]: node for node, _siblings in outline(imported["contents"])}
    table = without_references(imported).bloc.covenant
    pairs = cr.pair_by_title(_descriptions(rules.bloc.covenant, of_table=False), _descriptions(table, of_table=True))
    unsure = cr.pair_by_title(_in_order(rules.bloc.covenant, pairs), _in_order(table, set(pairs.values())))
    pairs |= unsure
    targeted = [criterion for criterion in rules.bloc.covenant.criteria if _has_target(criterion)]
    kept = Kept(
        new_ids={criterion.id: pairs[criterion.id] for criterion in targeted if criterion.id in pairs},
        lost=[criterion.title.vi for criterion in targeted if criterion.id not in pairs],
        unsure=set(unsure),
    )

    measures = imported.setdefault("measures", {})
    others = [criterion for criterion in table.criteria if criterion.id not in kept.new_ids.values()]
    for name in set(_measures_of(table.criteria)) - set(_measures_of(others)):
        measures.pop(name, None)
    carrier = _MeasureCarrier(old.get("measures") or {}, measures)
    for registration in rules.bloc.registrations:
        for name in _measures_of(filling for slot, filling in registration.slots.items() if slot in kept.new_ids):
            if name not in measures:  # a workbook declares in the covenant what units report for their slots
                carrier.carry(name)
    for old_id, new_id in kept.new_ids.items():
        before = _with_measures(old_nodes[old_id], carrier.carry)
        node = new_nodes[new_id]
        printed = {key: node[key] for key in PRINTED_KEYS if key in node}
        if isinstance(before.get("title"), dict):
            printed["title"] = {**before["title"], "vi": node["title"]}
        if "like" in before:
            before["like"] = pairs.get(before["like"], before["like"])
        has_new_words = "wording" in node and _words(node) != _words(before)
        if has_new_words or Fraction(node["points"]) != rules.bloc.covenant.nodes[old_id].points:
            before.pop("review", None)  # it vouched for other words or points
        has_rule = "registered" not in before or "with" in (before["registered"] or {})
        if (has_new_words and has_rule) or _has_new_unit(in_force(old, old_nodes[old_id]), proposed(node)):
            kept.reworded[new_id] = node["title"]
        node.clear()
        node.update(before | printed)
    return kept


def _has_target(criterion: Any) -> bool:
    return bool(criterion.slot) or any(role == "target" for line in criterion.lines for role, _key in line.roles)


def _has_new_unit(old: Assigned | None, new: Assigned | None) -> bool:
    return bool(old and new and new.unit and new.unit.casefold() != old.unit.casefold())


def _words(node: Mapping[str, Any]) -> list[str]:
    return str(node.get("wording") or "").casefold().rstrip(". ").split()


def _measures_of(criteria: Any) -> Iterator[str]:
    return (name for criterion in criteria for line in criterion.lines for name in line.measures)


def _descriptions(covenant: cr.Covenant, *, of_table: bool) -> dict[str, list[tuple[str, ...]]]:
    """Describe each criterion. Slots of one title go by their order, since what fills them has a name of its own."""
    descriptions = {}
    seen: Counter[str] = Counter()
    for content in covenant.contents:
        for criterion in content.criteria:
            title = criterion.title.vi
            headings = " ".join(heading.title.vi for heading in criterion.headings)
            seen[title] += 1
            descriptions[criterion.id] = [(title, content.title.vi, headings), (title, headings), (title,)]
            if of_table or criterion.slot:
                descriptions[criterion.id].append((title, str(seen[title])))
    return descriptions


def _in_order(covenant: cr.Covenant, paired: Container[str]) -> dict[str, list[tuple[str, str]]]:
    """Describe each criterion that is not yet *paired* by its title, and its position among those of that title."""
    descriptions = {}
    seen: Counter[str] = Counter()
    for criterion in covenant.criteria:
        if criterion.id not in paired:
            title = criterion.title.vi
            seen[title] += 1
            descriptions[criterion.id] = [(title, str(seen[title]))]
    return descriptions


@frozen
class _MeasureCarrier:
    """Copies measures from an *old* covenant into a *new* one, whose table may have given their ids to others."""

    old: Mapping[str, Any]
    new: dict[str, Any]
    new_ids: dict[str, str] = field(factory=dict)

    def carry(self, name: str) -> str:
        """Copy a measure with those that it is computed from, and return its new id. Any other text stays."""
        if name not in self.old:
            return name
        if name not in self.new_ids:
            numbered = (f"{name.rpartition('-')[0] or name}-{number}" for number in count(1))
            unused = (other for other in numbered if other not in self.old)
            new_id = next(other for other in chain([name], unused) if other not in self.new)
            self.new_ids[name] = new_id
            self.new[new_id] = {}  # takes the id before its sources look for theirs
            self.new[new_id] = _with_measures(self.old[name], self.carry)
        return self.new_ids[name]


def _with_measures(value: Any, rename: Callable[[str], str], *, is_source: bool = False) -> Any:
    """Return a written criterion or measure in which the measures that it reads are renamed."""
    if isinstance(value, dict):
        return {
            key: _with_measures(member, rename, is_source=is_source or key in SOURCE_KEYS)
            for key, member in value.items()
        }
    if isinstance(value, list):
        return [_with_measures(member, rename, is_source=is_source) for member in value]
    return rename(value) if is_source and isinstance(value, str) else value
