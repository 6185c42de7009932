"""Targets are figures of their own round. Once approved, they become part of the registrations."""

from __future__ import annotations

from collections.abc import Callable, Container, Iterator, Mapping
from datetime import date
from itertools import chain, count
from typing import Any

import covenant_rules as cr
from attrs import frozen
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.state.amounts import decimals_of
from covenant_rules_server.state.answers import FINAL, Answers
from covenant_rules_server.state.caching import MAX_YEARS, cached
from covenant_rules_server.state.fillings import LEFT_TO_UNITS, TARGET_NAMES, fixed_target, retarget, written_filling
from covenant_rules_server.state.keys import Key, Mark
from covenant_rules_server.state.rules import Rules, as_compared
from covenant_rules_server.wording import spoken

RESULT = "ket-qua-"  # begins the measure under which units report on what they registered
OWN_PARTS = ("title", "unit", "way", "merge")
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
SLOT_PARTS = ("use", *OWN_PARTS, "target", "bonus", *RULE_LABELS)
WAYS = {
    "proportional": _("Theo tỷ lệ hoàn thành"),
    "higher": _("Đủ điểm khi đạt từ mức đăng ký trở lên"),
    "lower": _("Đủ điểm khi không quá mức đăng ký"),
}
AMOUNT_FIELDS: dict[str, Any] = {"unit": "number", "low": 0, "high": 10**15, "decimals": 2}  # a budget in đồng fits
AMOUNT = cr.Quantity(**AMOUNT_FIELDS)


@frozen
class Target:
    """A setting of a line that each unit registers."""

    line: str
    setting: str
    title: cr.Text
    quantity: cr.Quantity
    unit_hint: str

    @property
    def key(self) -> str:
        """The key of its figure, which is also how a scorecard names it while it is missing."""
        return str(Key(Mark.TARGET, self.line, self.setting))


def slot_key(criterion: str, part: str) -> str:
    """Return the key of one part of what a unit registers for a slot."""
    return str(Key(Mark.SLOT, criterion, part))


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
            if ("target", (line.id, parameter.name)) in line.roles:
                source = line.sources.get(parameter.like)
                measures = [covenant.measures[name] for name in line.measures if name in covenant.measures]
                hint = measures[0].title if len(measures) == 1 else line.title
                yield Target(line.id, parameter.name, line.title, (source or parameter).quantity, hint.vi)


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
    """Return the keys of the rows that a unit has to fill in before all its targets can come into force."""
    covenant = rules.bloc.covenant
    registration = rules.registrations[answers.unit]
    given = {key for key, answer in answers.at(FINAL).items() if answer.value}
    replaced = _replaced_lines(registration, given)
    needed = {
        row_key(covenant, registration, target)
        for target in open_targets(covenant, registration)
        if target.key not in given
        if (target.line, target.setting) not in registration.targets and target.line not in replaced
    }
    for criterion in covenant.criteria:
        if criterion.slot and criterion.id not in registration.slots:
            parts = _needed_parts(criterion.slot, is_ready=slot_key(criterion.id, "use") in given)
            needed.update(slot_key(criterion.id, part) for part in parts)
    return needed - given


def own_settings(slot: Any) -> list[str]:
    """Return the settings that each unit gives for a slot: its target, and those that the rule leaves to it."""
    rule = {"target": LEFT_TO_UNITS, **(slot.with_ or {})}
    return [name for name, value in rule.items() if value == LEFT_TO_UNITS]


def _needed_parts(slot: Any, *, is_ready: bool) -> list[str]:
    if is_ready:
        return own_settings(slot)
    return ["title", "way", *own_settings(slot)]


def _replaced_lines(registration: cr.Registration, given: Container[str]) -> set[str]:
    """Return the lines of the slots that a unit fills anew on its form; their targets go with them."""
    replaced: set[str] = set()
    for slot, filling in registration.slots.items():
        parts = {part for part in SLOT_PARTS if slot_key(slot, part) in given}
        keeps_lines = parts == {"target"} and fixed_target(filling)
        if parts and not keeps_lines:
            replaced.update(line.id for line in filling.lines)
    return replaced


def _has_one_target(slot: Any, filling: Any) -> bool:
    """Say whether one number serves all lines of a filling: under a slot's rule, or where it was typed in a row."""
    return slot.with_ is not None or bool(typed_measure(filling))


def row_key(covenant: cr.Covenant, registration: cr.Registration, target: Target) -> str:
    """Return the key that asks for an open target."""
    for criterion in covenant.criteria:
        filling = registration.slots.get(criterion.id)
        if not filling or not criterion.slot or not _has_one_target(criterion.slot, filling):
            continue
        if target.setting == "target" and any(line.id == target.line for line in filling.lines):
            return slot_key(criterion.id, "target")
    return _first_key(covenant, registration, target)


def repeated_keys(rules: Rules) -> set[str]:
    """Return the keys of the targets that only repeat another line's, for every unit that has them."""
    covenant = rules.bloc.covenant
    keys = set()
    first_keys = set()
    for registration in rules.bloc.registrations:
        for target in open_targets(covenant, registration):
            keys.add(target.key)
            first_keys.add(_first_key(covenant, registration, target))
    return keys - first_keys


def _first_key(covenant: cr.Covenant, registration: cr.Registration, target: Target) -> str:
    """Return the key of the first line that has this target: the bonus of an indicator repeats that of its award."""
    holders: list[Any] = [*covenant.criteria, *registration.slots.values()]
    holder, own = next((holder, line) for holder in holders for line in holder.lines if line.id == target.line)
    if not own.is_of_indicator or target.setting not in TARGET_NAMES:
        return target.key
    asking = (line for line in holder.lines if ("target", (line.id, target.setting)) in line.roles)
    first = next(line for line in asking if set(line.measures) == set(own.measures))
    return str(Key(Mark.TARGET, first.id, target.setting))


def targets_problem(rules: Rules, answers: Answers) -> str:
    """Return why the targets of a unit cannot be submitted or approved; nothing where they can."""
    unit = answers.unit
    title = spoken(rules.titles[unit])
    keys = {key for key, answer in answers.at(FINAL).items() if answer.value}
    if not keys and lacks_targets(rules, unit):
        return _("{} chưa ghi chỉ tiêu nào.").format(title)
    for criterion in rules.bloc.covenant.criteria:
        given = {part for part in SLOT_PARTS if slot_key(criterion.id, part) in keys}
        filling = rules.registrations[unit].slots.get(criterion.id)
        if given and criterion.slot and (problem := _row_problem(criterion.slot, filling, given)):
            return problem.format(title, criterion.id)
    return ""


def _row_problem(slot: Any, filling: Any, given: set[str]) -> str:
    """Return what is wrong with the parts that are *given* for a slot, with places for the unit and the criterion."""
    if slot.with_ is not None and not given <= {"use", *OWN_PARTS, *own_settings(slot)}:
        return str(_("{}, tiêu chí {}: khối đã quy định cách tính điểm; xóa điểm thưởng hoặc mức tự ghi trái với nó."))
    if "use" in given and not given.isdisjoint(OWN_PARTS):
        return str(
            _("{}, tiêu chí {}: đã chọn chỉ tiêu có sẵn thì để trống tên, đơn vị tính và ô “Cao hay thấp là tốt”.")
        )
    if given == {"target"} and filling and (_has_one_target(slot, filling) or fixed_target(filling)):
        return ""
    if not given.issuperset(_needed_parts(slot, is_ready="use" in given)):
        return str(_("{}, tiêu chí {}: ghi đủ tên chỉ tiêu, mức đăng ký và cách tính điểm."))
    return ""


def with_targets(
    rules: Rules, answers_of: Callable[[str], Answers], signed: Mapping[str, date], *, is_draft: bool = False
) -> Rules:
    """Return the rules with the targets of the units that *signed* them on these days; a draft skips faulty rows."""
    covenant = rules.bloc.covenant
    definition = rules.registrations_with(signed)
    for entry in definition["units"]:
        unit = entry["unit"]
        if unit not in signed:
            continue
        values = {key: answer.value for key, answer in answers_of(unit).at(FINAL).items() if answer.value}
        if values:
            entry["signed"] = entry.get("signed") or signed[unit]
        for target in open_targets(covenant, rules.registrations[unit]):
            first = _first_key(covenant, rules.registrations[unit], target)
            if value := values.get(target.key) or values.get(first):
                _branch(_branch(entry, "targets"), target.line)[target.setting] = value
        for line in _replaced_lines(rules.registrations[unit], values):
            (entry.get("targets") or {}).pop(line, None)
        for criterion in covenant.criteria:
            parts = {part: values.get(slot_key(criterion.id, part), "") for part in SLOT_PARTS}
            given = {part for part, text in parts.items() if text}
            present = rules.registrations[unit].slots.get(criterion.id)
            if criterion.slot and given and not (is_draft and _row_problem(criterion.slot, present, given)):
                filling = _row_filling(rules, definition, entry, criterion, parts)
                _branch(entry, "slots")[criterion.id] = filling
                if parts["use"] or parts["title"] or criterion.slot.with_ is not None:
                    (entry.get("targets") or {}).pop(criterion.id, None)
    return rules if definition == rules.definition("registrations") else rules.replace(registrations=definition)


def is_row_in_force(rules: Rules, unit: str, criterion: Any, parts: Mapping[str, str]) -> bool:
    """Say whether approving the row of a slot would leave its filling and its measure as they are."""
    entries, measures = _written(rules)
    entry = entries.get(unit, {})
    present = rules.registrations[unit].slots.get(criterion.id)
    given = {part for part, text in parts.items() if text}
    if criterion.id not in (entry.get("slots") or {}) or _row_problem(criterion.slot, present, given):
        return False
    measure = typed_measure(present)
    definition = {"measures": dict(measures)}
    filling = _row_filling(rules, definition, entry, criterion, parts)
    typed = [filling, definition["measures"].get(measure)]
    return bool(as_compared(typed) == as_compared([entry["slots"][criterion.id], measures.get(measure)]))


@cached(MAX_YEARS)
def _written(rules: Rules) -> tuple[Mapping[str, Any], Mapping[str, Any]]:
    """Return the entry of each unit, and the measures of the registrations, only to be read."""
    registrations = rules.registrations_with()
    return {entry["unit"]: entry for entry in registrations["units"]}, registrations.get("measures") or {}


def _row_filling(
    rules: Rules, definition: dict[str, Any], entry: dict[str, Any], criterion: Any, parts: Mapping[str, str]
) -> dict[str, Any]:
    """Return the filling that a row asks for. The measure of a unit's own target is added to *definition*."""
    has_rule = criterion.slot.with_ is not None
    settings = {name: parts[name] for name in own_settings(criterion.slot) if parts[name]}
    if parts["use"]:
        return {"use": parts["use"], "with": settings}
    present = rules.registrations[entry["unit"]].slots.get(criterion.id)
    fixed = fixed_target(present)
    if present and (fixed or _has_one_target(criterion.slot, present)) and not parts["title"]:
        if has_rule and present.ready and criterion.id not in (entry.get("slots") or {}):  # it is a profile's
            return {"use": present.ready.id, "with": settings}
        filling = written_filling(rules.bloc.covenant, entry, criterion.id)
        retarget(filling, fixed.setting if fixed else "target", parts["target"])
        return filling
    measures = _branch(definition, "measures")
    if not has_rule:
        measure = _result_measure(rules, criterion.id)
        title = {"vi": f"Kết quả thực hiện chỉ tiêu {criterion.id}", "en": f"Result for target {criterion.id}"}
        measures.setdefault(measure, {"title": title, **AMOUNT_FIELDS})
        return _filling(parts, measure, has_bonus=bool(criterion.limits.bonus))
    name = own_title(parts["title"], parts["unit"])
    measure = _own_measure(present, criterion.id, {*measures, *rules.bloc.covenant.measures})
    if not _is_shared(rules, measure):
        unit = "percent" if parts["unit"] == "%" else "number"
        stored = measures.get(measure) or {}
        is_same = as_compared(stored.get("title")) == name and "decimals" in stored
        decimals = stored["decimals"] if is_same else decimals_of(parts["unit"])
        measures[measure] = {"title": name, **AMOUNT_FIELDS, "unit": unit, "decimals": decimals}
        if parts["merge"]:
            measures[measure]["merge"] = parts["merge"]
    indicator = {"figure": measure, "better": "lower" if parts["way"] == "lower" else "higher"}
    return {"title": name, "indicator": indicator, "with": settings}


def _own_measure(present: Any, slot: str, taken: Container[str]) -> str:
    """Return the measure of a unit's own indicator: the one that may hold its figures already, or a new one."""
    if present and typed_measure(present):
        return typed_measure(present)
    names = chain([f"{RESULT}{slot}"], (f"{RESULT}{slot}-{number}" for number in count(2)))
    return next(name for name in names if name not in taken)


def _is_shared(rules: Rules, measure: str) -> bool:
    """Say whether several units report under a measure, as they do where they registered before the slot had a rule."""
    fillings = (filling for registration in rules.bloc.registrations for filling in registration.slots.values())
    return sum(typed_measure(filling) == measure for filling in fillings) > 1


def _result_measure(rules: Rules, slot: str) -> str:
    """Return the measure of a slot. After a table was renumbered, its usual name may be that of another slot."""
    fillings = (entry for registration in rules.bloc.registrations for entry in registration.slots.items())
    measures = {name: typed_measure(filling) for name, filling in fillings if typed_measure(filling)}
    fresh = f"{RESULT}{slot}"
    while fresh in measures.values():
        fresh += "-2"
    return measures.get(slot, fresh)


def _branch(values: dict[str, Any], key: str) -> dict[str, Any]:
    branch = values.get(key) or {}
    values[key] = branch
    return branch


def _filling(parts: Mapping[str, str], measure: str, *, has_bonus: bool) -> dict[str, Any]:
    target = parts["target"]
    better = "lower" if parts["way"] == "lower" else "higher"
    if parts["way"] == "proportional":
        lines = [{"award": "core.proportional", "with": {"target": target, "exceed": "stop"}}]
    else:
        lines = [{"award": "core.target_met", "with": {"target": target, "better": better}}]
    if has_bonus and parts["bonus"]:
        settings = {"target": target, "per": "1", "each": parts["bonus"], "better": better, "steps_of": "part"}
        lines.append({"bonus": "core.exceed_points", "with": settings})
    return {
        "title": own_title(parts["title"], parts["unit"]),
        "lines": [{**line, "from": {"actual": measure}} for line in lines],
    }
