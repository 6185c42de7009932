"""Which assigned targets share a rule. Nothing stores that: their settings show it.

The *amounts* of a bonus are `each` and `most`. An office may state them in per cent of the standard points although
they are stored in points, so the library works out the *stated* amounts: 1 point of 50 and 0.6 of 30 are both 2 %.
A *row* is a criterion on the page that gives one rule to many.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from typing import Any

import covenant_rules as cr
from attrs import frozen
from django.utils.translation import gettext as _

from covenant_rules_server.forms.assigned_target import AssignedTarget, proposed_target, target_in_force
from covenant_rules_server.forms.drafts import vietnamese
from covenant_rules_server.forms.fields import THOUSANDS
from covenant_rules_server.forms.open_rows import reworded_criteria
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.state.fillings import LEFT_TO_UNITS
from covenant_rules_server.state.tables import outline
from covenant_rules_server.wording import printed_number, stored_number

AMOUNTS = ("each", "most")  # in points, or in per cent of a row's points
USUAL_STEP = {"per": "1", "steps_of": "part"}
OTHER_KINDS = ("criteria", "use", "registered", "like")  # a heading, a ready criterion, a slot, a copy of another


@frozen(eq=False)
class TargetRow:
    """A written criterion that is an assigned target, *is_waiting* to become one, or could be made one."""

    node: dict[str, Any]
    target: AssignedTarget
    is_waiting: bool = False

    @property
    def id(self) -> str:
        """The id of the criterion."""
        return str(self.node["id"])

    @property
    def title(self) -> str:
        """Its number and title."""
        return f"{printed_number(self.id)} {vietnamese(self.node.get('title') or self.target.name)}".strip()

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
        """The amounts of its bonus as they are stored, such as `{"each": "1", "most": "3"}`."""
        return {name: self.target.rule[name] for name in AMOUNTS if name in self.target.rule}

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
        # Skip headings, ready criteria, slots and copies, and any criterion without points for a target to earn.
        if not node.keys().isdisjoint(OTHER_KINDS) or node["points"] == "0":
            continue
        if target := proposed_target(node):
            yield TargetRow(node, target, is_waiting=True)
        elif target := target_in_force(covenant, node):
            # The page has no field for `against`, nor for a setting besides the target that each unit gives.
            left_to_units = [name for name, value in target.rule.items() if value == LEFT_TO_UNITS]
            if left_to_units == ["target"] and "against" not in target.rule:
                yield TargetRow(node, target)
        elif "indicator" not in node:  # an ordinary criterion, which the head may turn into an assigned target
            yield TargetRow(node, AssignedTarget(vietnamese(node["title"])))


def groups_of(rows: Sequence[TargetRow]) -> list[Group]:
    """Return the groups of rows with the same rule: first those with a waiting row, then the largest.

    A waiting row without a rule joins the commonest rule among the rows with its wording. If there is none, it forms
    a group with the other such rows of that wording.
    """
    rules = {row: _comparable_rule(row, amounts) for row, amounts in _stated_bonuses(rows).items()}
    rows_by_rule: dict[frozenset[tuple[str, str]], list[TargetRow]] = {}
    waiting_by_wording: dict[str, list[TargetRow]] = {}
    for row in rows:
        if row in rules:
            rows_by_rule.setdefault(rules[row], []).append(row)
        elif row.is_waiting:
            rules_of_wording = Counter(rule for other, rule in rules.items() if other.wording == row.wording)
            if row.wording and rules_of_wording:
                commonest, _count = rules_of_wording.most_common(1)[0]
                rows_by_rule.setdefault(commonest, []).append(row)
            else:
                waiting_by_wording.setdefault(row.wording, []).append(row)
    groups = [Group(waiting, {}) for waiting in waiting_by_wording.values()]
    groups += [Group(members, dict(rule)) for rule, members in rows_by_rule.items()]
    return sorted(groups, key=lambda group: (not any(row.is_waiting for row in group.rows), -len(group.rows)))


def reworded_targets(draft: Draft) -> list[str]:
    """Return the ids of the targets for which an uploaded table has other words, if there are several."""
    reworded = reworded_criteria(draft)
    rows = target_rows(draft.rules.definition("covenant")) if reworded else ()
    ids = [row.id for row in rows if row.id in reworded and row.target.measure]
    return ids if len(ids) > 1 else []


def rescale_bonuses(old: Mapping[str, Any], edited: Mapping[str, dict[str, Any]]) -> list[str]:
    """Let bonuses that were stated in per cent but stored in points follow new standard points; return the notices.

    A bonus of 1 that stands for 2 % of 50 becomes 1.2 when the row gets 60 points.

    Args:
        old: the covenant before the edit.
        edited: the criteria after it, by their old ids. They are changed in place.
    """
    notices = []
    for row, stated in _stated_bonuses(list(target_rows(old))).items():
        if row.id not in edited or row.is_waiting:  # it was not edited, or has no rule in force yet
            continue
        if not row.amounts or row.has_percent:  # it has no bonus, or one that follows the points by itself
            continue
        after = TargetRow(edited[row.id], row.target)
        only_points_changed = after.points != row.points and after.node["with"] == row.target.rule
        if not only_points_changed:  # there is nothing to follow, or the edit itself gave it another rule
            continue
        percents = {name: amount for name, amount in stated.items() if amount.endswith("%")}
        is_unclear = stated.keys() != row.amounts.keys()  # nothing shows whether points or a per cent were meant
        if is_unclear or not after.points:  # the bonus stays, and the head is told so
            message = _(
                "{}: điểm chuẩn đã đổi, còn số điểm thưởng vẫn như cũ. "
                "Nếu thưởng theo phần trăm điểm chuẩn, hãy ghi lại mức ấy ở “Quy tắc chung của các chỉ tiêu”."
            )
            notices.append(message.format(after.title))
        elif percents:  # the library only guessed these per cents, so the new amounts are stored in points again
            rescaled = {name: _in_points(percent, after.points) for name, percent in percents.items()}
            after.node["with"] = after.node["with"] | rescaled
            message = _("{}: điểm thưởng được tính lại theo điểm chuẩn mới, với tỷ lệ của quy tắc chung.")
            notices.append(message.format(after.title))
    return notices


def _stated_bonuses(rows: Sequence[TargetRow]) -> dict[TargetRow, dict[str, str]]:
    """Return the stated amounts of each row that has a rule, such as `{"each": "2%", "most": "3"}`."""
    rows_with_rule = [row for row in rows if row.target.rule]
    stated = cr.stated_bonuses({**row.node, "with": row.target.rule} for row in rows_with_rule)
    return dict(zip(rows_with_rule, stated, strict=True))


def _comparable_rule(row: TargetRow, amounts: Mapping[str, str]) -> frozenset[tuple[str, str]]:
    """Return a row's settings with its stated *amounts*, equal for equal rules whether or not they write defaults."""
    rule = {"below": "nothing", **row.target.rule, **amounts}
    if "each" in rule:  # it has a bonus
        rule = USUAL_STEP | rule
    if rule.get("counted") == "points":  # the default
        del rule["counted"]
    return frozenset(rule.items())


def _in_points(percent: str, points: Fraction) -> str:
    """Return a per cent of *points* as a covenant writes it: `2%` of 60 is `1.2`."""
    number = points * Fraction(percent.removesuffix("%")) / 100
    decimal = stored_number(number)
    if Fraction(decimal) != number:  # no decimal is exact, so it stays a fraction such as `2/3`
        return str(number)
    return f"{decimal}0" if THOUSANDS.fullmatch(decimal) else decimal  # `1.125` could be read as 1125
