"""Which assigned targets share a rule. Nothing stores that: it is seen from their settings."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from fractions import Fraction
from itertools import product
from typing import Any

from attrs import frozen
from django.utils.translation import gettext as _

from covenant_rules_server.forms.assigned_target import Assigned, in_force, proposed
from covenant_rules_server.forms.drafts import outline, vietnamese
from covenant_rules_server.forms.fields import THOUSANDS, stored_number
from covenant_rules_server.state.fillings import LEFT_TO_UNITS
from covenant_rules_server.wording import printed_number

AMOUNTS = ("each", "most")  # in points, or in per cent of a row's points
USUAL_STEP = {"per": "1", "steps_of": "part"}
OTHER_KINDS = ("criteria", "use", "registered", "like")

Spelling = tuple[tuple[str, str], ...]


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
    spellings = {row: _spellings(row) for row in rows if row.known.rule}
    by_wording = {row.wording: spellings[row] for row in spellings if row.wording}
    unstated: dict[str, list[TargetRow]] = {}
    for row in rows:
        if not row.is_waiting or row.known.rule:
            continue
        if row.wording in by_wording:  # its paragraph was already stated for other rows
            spellings[row] = by_wording[row.wording]
        else:
            unstated.setdefault(row.wording, []).append(row)
    groups = [Group(members, {}) for members in unstated.values()]
    while spellings:
        counts = Counter(spelling for own in spellings.values() for spelling in own)
        commonest, _count = counts.most_common(1)[0]
        members = [row for row in rows if commonest in spellings.get(row, ())]
        groups.append(Group(members, dict(commonest)))
        for row in members:
            del spellings[row]
    return sorted(groups, key=lambda group: (not any(row.is_waiting for row in group.rows), -len(group.rows)))


def in_points(amount: str, points: Fraction) -> str:
    """Return an *amount* such as `2` or `2%` for a row of so many standard *points*."""
    if not amount.endswith("%"):
        return amount
    return _exact_text(points * Fraction(amount.removesuffix("%")) / 100)


def rescale_bonuses(old: Mapping[str, Any], edited: Mapping[str, dict[str, Any]]) -> list[str]:
    """Let a bonus in per cent follow the new points of its row; return what the head is told.

    Args:
        old: the covenant before the edit.
        edited: the written criteria after it, by their old ids.
    """
    rows = list(target_rows(old))
    notices = []
    for row in rows:
        if row.id not in edited or row.is_waiting or len(_spellings(row)) == 1:
            continue
        after = TargetRow(edited[row.id], row.known)
        if after.points == row.points or after.node["with"] != row.known.rule:
            continue
        rule = _sure_rule(row, rows)
        if not rule or not after.points:
            message = _(
                "{}: điểm chuẩn đã đổi, còn số điểm thưởng vẫn như cũ. "
                "Nếu thưởng theo phần trăm điểm chuẩn, hãy ghi lại mức ấy ở “Quy tắc chung của các chỉ tiêu”."
            )
            notices.append(message.format(after.title))
        elif shares := [name for name in AMOUNTS if rule.get(name, "").endswith("%")]:
            after.node["with"] = after.node["with"] | {name: in_points(rule[name], after.points) for name in shares}
            message = _("{}: điểm thưởng được tính lại theo điểm chuẩn mới, với tỷ lệ của quy tắc chung.")
            notices.append(message.format(after.title))
    return notices


def _sure_rule(row: TargetRow, rows: Sequence[TargetRow]) -> dict[str, str]:
    """Return the rule of *row* if rows with its words and other points tell per cent from points; else nothing."""
    of_others: set[Spelling] = set()
    for other in rows:
        shares_words = row.wording in other.wording or other.wording in row.wording
        if shares_words and other.points != row.points:
            of_others.update(_spellings(other))
    shared = of_others.intersection(_spellings(row))
    return dict(shared.pop()) if len(shared) == 1 else {}


def _spellings(row: TargetRow) -> list[Spelling]:
    """Return the ways to state the rule of a row, first that in points."""
    rule = {"below": "nothing", **row.known.rule}
    if "each" in rule:
        rule = USUAL_STEP | rule
    if rule.get("counted") == "points":
        del rule["counted"]
    options = []
    for name, value in sorted(rule.items()):
        texts = _amount_spellings(value, row.points) if name in AMOUNTS else [value]
        options.append([(name, text) for text in texts])
    return list(product(*options))


def _amount_spellings(amount: str, points: Fraction) -> list[str]:
    with suppress(ValueError, ZeroDivisionError):
        share = _exact_text(100 * Fraction(amount) / points)
        if "/" not in share:
            return [amount, f"{share}%"]
    return [amount]


def _exact_text(number: Fraction) -> str:
    decimal = stored_number(number)
    if Fraction(decimal) != number:
        return str(number)
    return f"{decimal}0" if THOUSANDS.fullmatch(decimal) else decimal  # `1.125` could be read as 1125
