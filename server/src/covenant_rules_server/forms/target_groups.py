"""Which assigned targets share a rule. Nothing stores that: it is seen from their settings."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from typing import Any

import covenant_rules as cr
from attrs import frozen
from django.utils.translation import gettext as _

from covenant_rules_server.forms.assigned_target import Assigned, in_force, proposed
from covenant_rules_server.forms.drafts import outline, vietnamese
from covenant_rules_server.forms.fields import THOUSANDS, stored_number
from covenant_rules_server.forms.open_rows import reworded_criteria
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.state.fillings import LEFT_TO_UNITS
from covenant_rules_server.wording import printed_number

AMOUNTS = ("each", "most")  # in points, or in per cent of a row's points
USUAL_STEP = {"per": "1", "steps_of": "part"}
OTHER_KINDS = ("criteria", "use", "registered", "like")


@frozen(eq=False)
class TargetRow:
    """A written criterion that is an assigned target, *is_waiting* to become one, or could be made one."""

    node: dict[str, Any]
    known: Assigned
    is_waiting: bool = False

    @property
    def id(self) -> str:
        """The id of the criterion."""
        return str(self.node["id"])

    @property
    def title(self) -> str:
        """Its number and title."""
        return f"{printed_number(self.id)} {vietnamese(self.node.get('title') or self.known.name)}".strip()

    @property
    def points(self) -> Fraction:
        """Its standard points."""
        return Fraction(self.node["points"])

    @property
    def wording(self) -> str:
        """The office's words for its rule."""
        return str(self.node.get("wording") or "")

    @property
    def amounts(self) -> dict[str, str]:
        """Those of its bonus, as they are stored."""
        return {name: self.known.rule[name] for name in AMOUNTS if name in self.known.rule}

    @property
    def has_percent(self) -> bool:
        """Whether it stores a per cent, so that nothing about it is guessed."""
        return any(amount.endswith("%") for amount in self.amounts.values())


@frozen
class Group:
    """Rows and their *rule*, which is empty while a person must still state it."""

    rows: Sequence[TargetRow]
    rule: Mapping[str, str]


def target_rows(covenant: Mapping[str, Any]) -> Iterator[TargetRow]:
    """Yield the criteria to which a shared rule can be given."""
    for node, _siblings in outline(covenant["contents"]):
        if not node.keys().isdisjoint(OTHER_KINDS) or node["points"] == "0":
            continue
        if known := proposed(node):
            yield TargetRow(node, known, is_waiting=True)
        elif known := in_force(covenant, node):
            left_to_units = [name for name, value in known.rule.items() if value == LEFT_TO_UNITS]
            if left_to_units == ["target"] and "against" not in known.rule:
                yield TargetRow(node, known)
        elif "indicator" not in node:
            yield TargetRow(node, Assigned(vietnamese(node["title"])))


def groups_of(rows: Sequence[TargetRow]) -> list[Group]:
    """Return the groups among *rows*: first those with a waiting row, then the largest."""
    rules = {row: _whole_rule(row, amounts) for row, amounts in _stated_bonuses(rows).items()}
    members: dict[frozenset[tuple[str, str]], list[TargetRow]] = {}
    unstated: dict[str, list[TargetRow]] = {}
    for row in rows:
        if row in rules:
            members.setdefault(rules[row], []).append(row)
        elif row.is_waiting:
            # Its paragraph may already have been stated for other rows.
            stated = Counter(rule for other, rule in rules.items() if other.wording == row.wording)
            if row.wording and stated:
                members.setdefault(stated.most_common(1)[0][0], []).append(row)
            else:
                unstated.setdefault(row.wording, []).append(row)
    groups = [Group(waiting, {}) for waiting in unstated.values()]
    groups += [Group(followers, dict(rule)) for rule, followers in members.items()]
    return sorted(groups, key=lambda group: (not any(row.is_waiting for row in group.rows), -len(group.rows)))


def reworded_targets(draft: Draft) -> list[str]:
    """Return the ids of the targets for which an uploaded table has other words, if there are several."""
    reworded = reworded_criteria(draft)
    rows = target_rows(draft.rules.definition("covenant")) if reworded else ()
    ids = [row.id for row in rows if row.id in reworded and row.known.measure]
    return ids if len(ids) > 1 else []


def rescale_bonuses(old: Mapping[str, Any], edited: Mapping[str, dict[str, Any]]) -> list[str]:
    """Let a per cent that is stored as points follow the new points of its row; return what the head is told.

    Args:
        old: the covenant before the edit.
        edited: the written criteria after it, by their old ids.
    """
    notices = []
    for row, amounts in _stated_bonuses(list(target_rows(old))).items():
        if row.id not in edited or row.is_waiting or not row.amounts or row.has_percent:
            continue
        after = TargetRow(edited[row.id], row.known)
        if after.points == row.points or after.node["with"] != row.known.rule:
            continue
        percents = {name: amount for name, amount in amounts.items() if amount.endswith("%")}
        if amounts.keys() != row.amounts.keys() or not after.points:
            message = _(
                "{}: điểm chuẩn đã đổi, còn số điểm thưởng vẫn như cũ. "
                "Nếu thưởng theo phần trăm điểm chuẩn, hãy ghi lại mức ấy ở “Quy tắc chung của các chỉ tiêu”."
            )
            notices.append(message.format(after.title))
        elif percents:  # they are a guess, so they are stored in points again
            rescaled = {name: _in_points(percent, after.points) for name, percent in percents.items()}
            after.node["with"] = after.node["with"] | rescaled
            message = _("{}: điểm thưởng được tính lại theo điểm chuẩn mới, với tỷ lệ của quy tắc chung.")
            notices.append(message.format(after.title))
    return notices


def _stated_bonuses(rows: Sequence[TargetRow]) -> dict[TargetRow, dict[str, str]]:
    ruled = [row for row in rows if row.known.rule]
    stated = cr.stated_bonuses({**row.node, "with": row.known.rule} for row in ruled)
    return dict(zip(ruled, stated, strict=True))


def _whole_rule(row: TargetRow, amounts: Mapping[str, str]) -> frozenset[tuple[str, str]]:
    """Return the settings of a row with its stated *amounts*, so that equal rules are equal values."""
    rule = {"below": "nothing", **row.known.rule, **amounts}
    if "each" in rule:
        rule = USUAL_STEP | rule
    if rule.get("counted") == "points":
        del rule["counted"]
    return frozenset(rule.items())


def _in_points(percent: str, points: Fraction) -> str:
    number = points * Fraction(percent.removesuffix("%")) / 100
    decimal = stored_number(number)
    if Fraction(decimal) != number:
        return str(number)
    return f"{decimal}0" if THOUSANDS.fullmatch(decimal) else decimal  # `1.125` could be read as 1125
