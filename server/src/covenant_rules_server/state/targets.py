"""What each unit has to register, and whether its form of targets is complete.

Targets are figures of their own round. Once approved, they become part of the registrations (`typed_targets.py`).
"""

from __future__ import annotations

from collections.abc import Container, Iterator
from typing import Any

import covenant_rules as cr
from attrs import frozen
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.state.answers import FINAL, Answers
from covenant_rules_server.state.fillings import LEFT_TO_UNITS, TARGET_NAMES, fixed_target
from covenant_rules_server.state.keys import Key, Prefix
from covenant_rules_server.state.rules import Rules
from covenant_rules_server.wording import spoken

RESULT = "ket-qua-"  # begins the measure under which units report on what they registered
OWN_CELLS = ("title", "unit", "way", "merge")
ADDS_UP = _("Cộng được")
RULE_LABELS = {
    "below": _("Khi chưa đạt chỉ tiêu"),
    "each": _("Điểm thưởng mỗi bước vượt"),
    "per": _("Mỗi bước vượt là"),
    "counted": _("Bước vượt tính bằng"),
    "steps_of": _("Phần lẻ của một bước"),
    "most": _("Điểm thưởng cao nhất"),
}
RULE_CHOICES = {
    "below": {
        "proportion": _("Theo tỷ lệ hoàn thành"),
        "ratio": _("Theo tỷ lệ; mức trần: chỉ tiêu ÷ kết quả"),
        "nothing": _("Không được điểm"),
    },
    "counted": {"relative": _("Phần trăm của chỉ tiêu"), "points": _("Số chênh lệch tuyệt đối, hoặc điểm phần trăm")},
    "steps_of": {"part": _("Được tính theo tỷ lệ"), "whole": _("Không được tính")},
}
SLOT_CELLS = ("use", *OWN_CELLS, "target", "bonus", *RULE_LABELS)
WAYS = {
    "proportional": _("Theo tỷ lệ hoàn thành"),
    "higher": _("Đủ điểm khi đạt từ mức đăng ký trở lên"),
    "lower": _("Đủ điểm khi không quá mức đăng ký"),
}
AMOUNT_FIELDS: dict[str, Any] = {"unit": "number", "low": 0, "high": 10**15, "decimals": 2}  # a budget in đồng fits
AMOUNT = cr.Quantity(**AMOUNT_FIELDS)


@frozen
class Target:
    """A setting of a line that each unit registers. The *unit_hint* is a title that may say what it is counted in."""

    line: str
    setting: str
    title: cr.Text
    quantity: cr.Quantity
    unit_hint: str

    @property
    def key(self) -> str:
        """The key of its figure, which is also how a scorecard names it while it is missing."""
        return str(Key(Prefix.TARGET, self.line, self.setting))


def slot_key(criterion: str, cell: str) -> str:
    """Return the key of one cell of what a unit registers for a slot."""
    return str(Key(Prefix.SLOT, criterion, cell))


def own_title(name: str, counted_in: str) -> str:
    """Return the title of a unit's own target, which also says what its figures are counted in."""
    return f"{name} ({counted_in})" if counted_in else name


def typed_measure(filling: Any) -> str:
    """Return the measure of a slot that was filled on the page of targets; nothing for any other filling."""
    return next((measure for line in filling.lines for measure in line.measures if measure.startswith(RESULT)), "")


def lines_of(covenant: cr.Covenant, registration: cr.Registration) -> Iterator[Any]:
    """Yield the lines of the covenant as a unit signed it."""
    yield from covenant.lines
    for filling in registration.slots.values():
        yield from filling.lines


def open_targets(covenant: cr.Covenant, registration: cr.Registration) -> Iterator[Target]:
    """Yield the settings that the covenant leaves to a unit."""
    for line in lines_of(covenant, registration):
        for parameter in line.rule.settings:
            is_left_to_unit = ("target", (line.id, parameter.name)) in line.roles
            if is_left_to_unit:
                # A target is counted like the figure that it is compared with, if the rule names one.
                counted_like = line.sources.get(parameter.like) or parameter
                measures = [covenant.measures[name] for name in line.measures if name in covenant.measures]
                hint = measures[0].title if len(measures) == 1 else line.title
                yield Target(line.id, parameter.name, line.title, counted_like.quantity, hint.vi)


def asks_for_targets(covenant: cr.Covenant) -> bool:
    """Say whether units have anything to register."""
    has_slots = any(criterion.slot for criterion in covenant.criteria)
    return has_slots or any(role == "target" for line in covenant.lines for role, _key in line.roles)


def lacks_targets(rules: Rules, unit: str) -> bool:
    """Say whether some target of a unit is not in force."""
    covenant = rules.bloc.covenant
    registration = rules.registrations[unit]
    if any(criterion.slot and criterion.id not in registration.slots for criterion in covenant.criteria):
        return True
    targets = open_targets(covenant, registration)
    return any((target.line, target.setting) not in registration.targets for target in targets)


def missing_targets(rules: Rules, answers: Answers) -> set[str]:
    """Return the keys that a unit has to fill in before all its targets can come into force."""
    covenant = rules.bloc.covenant
    registration = rules.registrations[answers.unit]
    filled_keys = {key for key, answer in answers.at(FINAL).items() if answer.value}
    outgoing_lines = replaced_lines(registration, filled_keys)  # the unit is replacing these, so they need no target
    needed_keys = set()
    for target in open_targets(covenant, registration):
        is_in_force = (target.line, target.setting) in registration.targets
        if not is_in_force and target.key not in filled_keys and target.line not in outgoing_lines:
            needed_keys.add(row_key(covenant, registration, target))
    for criterion in covenant.criteria:
        if criterion.slot and criterion.id not in registration.slots:  # an empty slot
            cells = _needed_cells(criterion.slot, is_ready=slot_key(criterion.id, "use") in filled_keys)
            needed_keys.update(slot_key(criterion.id, cell) for cell in cells)
    return needed_keys - filled_keys


def own_settings(slot: Any) -> list[str]:
    """Return the settings that each unit gives for a slot: its target, and those that the rule leaves to it."""
    rule = {"target": LEFT_TO_UNITS, **(slot.with_ or {})}
    return [name for name, value in rule.items() if value == LEFT_TO_UNITS]


def _needed_cells(slot: Any, *, is_ready: bool) -> list[str]:
    if is_ready:
        return own_settings(slot)
    return ["title", "way", *own_settings(slot)]


def replaced_lines(registration: cr.Registration, filled_keys: Container[str]) -> set[str]:
    """Return the lines of the slots that a unit fills anew on its form; their targets go with them."""
    replaced: set[str] = set()
    for slot, filling in registration.slots.items():
        filled_cells = {cell for cell in SLOT_CELLS if slot_key(slot, cell) in filled_keys}
        only_changes_number = filled_cells == {"target"} and fixed_target(filling)
        if filled_cells and not only_changes_number:
            replaced.update(line.id for line in filling.lines)
    return replaced


def has_one_target(slot: Any, filling: Any) -> bool:
    """Say whether one number serves all lines of a filling: under a slot's rule, or where it was typed in a row."""
    return slot.with_ is not None or bool(typed_measure(filling))


def row_key(covenant: cr.Covenant, registration: cr.Registration, target: Target) -> str:
    """Return the key of the field in which the form asks for an open target.

    If one number serves all lines of a filled slot, that is the `target` cell of the slot's row. Otherwise it is the
    field of the first line that shares this target.
    """
    for criterion in covenant.criteria:
        filling = registration.slots.get(criterion.id)
        if not filling or not criterion.slot or not has_one_target(criterion.slot, filling):
            continue
        if target.setting == "target" and any(line.id == target.line for line in filling.lines):
            return slot_key(criterion.id, "target")
    return first_key(covenant, registration, target)


def repeated_keys(rules: Rules) -> set[str]:
    """Return the keys of the targets that only repeat another line's, for every unit that has them."""
    covenant = rules.bloc.covenant
    keys = set()
    first_keys = set()
    for registration in rules.bloc.registrations:
        for target in open_targets(covenant, registration):
            keys.add(target.key)
            first_keys.add(first_key(covenant, registration, target))
    return keys - first_keys


def first_key(covenant: cr.Covenant, registration: cr.Registration, target: Target) -> str:
    """Return the key of the first line that has this target, so that the form asks for it only once.

    An indicator becomes several lines about the same figure, such as its award and its bonus, each with the target.
    """
    criteria_and_fillings: list[Any] = [*covenant.criteria, *registration.slots.values()]
    owner, own_line = next(
        (owner, line) for owner in criteria_and_fillings for line in owner.lines if line.id == target.line
    )
    if not own_line.is_of_indicator or target.setting not in TARGET_NAMES:
        return target.key  # only the target of an indicator is shared between lines
    lines_with_target = (line for line in owner.lines if ("target", (line.id, target.setting)) in line.roles)
    first_line = next(line for line in lines_with_target if set(line.measures) == set(own_line.measures))
    return str(Key(Prefix.TARGET, first_line.id, target.setting))


def targets_problem(rules: Rules, answers: Answers) -> str:
    """Return why the targets of a unit cannot be submitted or approved; nothing where they can."""
    unit = answers.unit
    title = spoken(rules.titles[unit])
    filled_keys = {key for key, answer in answers.at(FINAL).items() if answer.value}
    if not filled_keys and lacks_targets(rules, unit):
        return _("{} chưa ghi chỉ tiêu nào.").format(title)
    for criterion in rules.bloc.covenant.criteria:
        filled_cells = {cell for cell in SLOT_CELLS if slot_key(criterion.id, cell) in filled_keys}
        filling = rules.registrations[unit].slots.get(criterion.id)
        if filled_cells and criterion.slot and (problem := row_problem(criterion.slot, filling, filled_cells)):
            return problem.format(title, criterion.id)
    return ""


def row_problem(slot: Any, filling: Any, filled_cells: set[str]) -> str:
    """Return what is wrong with the row of a slot, or nothing. The message has a `{}` for unit and criterion each."""
    overrides_rule = slot.with_ is not None and not filled_cells <= {"use", *OWN_CELLS, *own_settings(slot)}
    if overrides_rule:
        return str(_("{}, tiêu chí {}: khối đã quy định cách tính điểm; xóa điểm thưởng hoặc mức tự ghi trái với nó."))
    is_ready = "use" in filled_cells
    if is_ready and not filled_cells.isdisjoint(OWN_CELLS):  # both a ready indicator and one's own
        return str(
            _("{}, tiêu chí {}: đã chọn chỉ tiêu có sẵn thì để trống tên, đơn vị tính và ô “Cao hay thấp là tốt”.")
        )
    if filled_cells == {"target"} and filling and (has_one_target(slot, filling) or fixed_target(filling)):
        return ""  # a new number for the indicator in force
    if filling and slot.with_ is not None and filled_cells.issubset(own_settings(slot)):  # or a new step for it
        if "target" in filled_cells or fixed_target(filling):
            return ""
        return str(_("{}, tiêu chí {}: ghi cả mức đăng ký."))
    if not filled_cells.issuperset(_needed_cells(slot, is_ready=is_ready)):  # an incomplete row
        return str(_("{}, tiêu chí {}: ghi đủ tên chỉ tiêu, mức đăng ký và cách tính điểm."))
    return ""
