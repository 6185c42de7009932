"""The fields for the rule that a slot gives all units' targets, which the pages of assigned targets use too.

`per` is the size of a step of the bonus, `counted` says whether that is a per cent of the target (`relative`) or a
plain difference (`points`), and `steps_of` whether part of a step counts.
A *filling* is what one unit registered for a slot.
"""

from __future__ import annotations

from collections.abc import Container, Mapping
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.drafts import put
from covenant_rules_server.forms.fields import AMOUNT, StepField, keeping_choice
from covenant_rules_server.state.fillings import LEFT_TO_UNITS, TARGET_NAMES
from covenant_rules_server.state.targets import RESULT, RULE_CHOICES, RULE_LABELS

STEP_SETTINGS = ("per", "counted", "steps_of")
IN_PER_CENT = "percent"  # a choice of `counted` that is stored as the sign of `per`
# The step that the fields offer while a rule has no bonus yet.
FIRST_STEP = {"per": "1%", "steps_of": "whole"}  # as in the sentence of a workbook
FIRST_STEP_OF_A_SLOT = {"counted": "relative"}  # the one way that means the same for every indicator


def rule_fields(rule: Mapping[str, str] | None, *, is_slot: bool = False) -> dict[str, forms.Field]:
    """Return the fields for what a miss earns and for the step of a bonus, filled in from a *rule* if there is one."""
    initial = _initial_values(rule, is_slot=is_slot)
    choices = {name: dict(options) for name, options in RULE_CHOICES.items()}
    choices["counted"][IN_PER_CENT] = _("Điểm phần trăm nếu là tỷ lệ; phần trăm của chỉ tiêu nếu không")
    if rule is None:  # offer “not stated yet”, so that an untouched save adds no rule
        choices["below"] = {"": _("Chưa quy định"), **choices["below"]}
    fields: dict[str, forms.Field] = {
        name: keeping_choice(RULE_LABELS[name], options, initial[name]) for name, options in choices.items()
    }
    fields["per"] = StepField(AMOUNT, label=RULE_LABELS["per"], initial=fixed_number(initial["per"]))
    fields["below"].help_text = _(
        "Với mức trần 4 và kết quả 5, “Theo tỷ lệ hoàn thành” cho 75 trên 100 điểm, còn chỉ tiêu ÷ kết quả cho 80."
    )
    for field in fields.values():
        field.widget.attrs["class"] = "of-slot"  # by which the style sheet hides it for other kinds of rule
    return fields


def _initial_values(rule: Mapping[str, str] | None, *, is_slot: bool) -> dict[str, str]:
    """Return the settings of a *rule* as the fields show them, with defaults for those that it leaves out."""
    values = {"below": "nothing", "per": "1", "steps_of": "part", **(rule or {})}
    if rule is None:  # the head has yet to say what a miss earns
        values["below"] = ""
    if "each" not in values:  # no bonus yet
        if is_slot:
            values |= FIRST_STEP_OF_A_SLOT
        else:
            values |= FIRST_STEP
    if "counted" not in values:  # `per: 2%` is shown as the number 2 and the choice “in per cent”
        values["counted"] = IN_PER_CENT if values["per"].endswith("%") else "points"
        values["per"] = values["per"].rstrip("% ")
    return values


def step_settings(typed: Mapping[str, Any]) -> dict[str, str]:
    """Return the typed step of a bonus as a rule stores it; a setting that is left out is empty.

    >>> step_settings({"per": "2", "counted": "percent", "steps_of": "whole"})
    {'per': '2%', 'counted': '', 'steps_of': 'whole'}
    """
    settings = {name: typed[name] for name in STEP_SETTINGS}
    if settings["counted"] == IN_PER_CENT:
        settings["counted"] = ""
        settings["per"] = f"{settings['per'].removesuffix('%') or 1}%"
    return settings


def fixed_number(setting: str | None) -> str | None:
    """Return a setting for its field, which stays empty where each unit gives its own."""
    return None if setting == LEFT_TO_UNITS else setting


def write_rule(node: dict[str, Any], typed: Mapping[str, Any], changed: Container[str]) -> None:
    """Write the *changed* ones of the *typed* fields into the rule of the slot *node*, and the cap on its bonus."""
    slot = node["registered"]
    had_rule = "with" in slot
    rule = dict(slot.get("with") or {})
    had_bonus = "each" in rule
    for name in ("below", "each"):
        if name in changed:
            put(rule, name, typed[name])
    has_bonus = "each" in rule
    # A first rule must say what a miss earns. The default is nothing, which the office's wording may contradict.
    if has_bonus and "below" not in rule and not had_rule and node.get("wording"):
        raise forms.ValidationError({"below": _("Đã có điểm thưởng thì chọn cả cách tính khi chưa đạt chỉ tiêu.")})

    if has_bonus:
        _write_step(rule, typed, changed, is_new_bonus=not had_bonus)
    else:  # without a bonus, its step and its cap mean nothing
        for name in (*STEP_SETTINGS, "most"):
            rule.pop(name, None)
    if rule or had_rule:  # a slot that had no rule gets no empty one
        slot["with"] = rule
    _write_bonus_cap(node, typed["at_most"], has_bonus=has_bonus)


def _write_step(rule: dict[str, Any], typed: Mapping[str, Any], changed: Container[str], *, is_new_bonus: bool) -> None:
    """Write the step of a bonus into its *rule*: all settings for a new bonus, else only the *changed* ones."""
    for name, value in step_settings(typed).items():
        # The choice “in per cent” is stored in `per`, as `2%` for `2`, so changing it rewrites `per` too.
        may_change_sign = name == "per" and value and "counted" in changed
        if name in changed or may_change_sign or is_new_bonus:
            put(rule, name, value)


def _write_bonus_cap(node: dict[str, Any], cap: str, *, has_bonus: bool) -> None:
    """Write the *cap* on the bonus of the slot *node*, or remove it if *cap* is empty."""
    limits = node.get("limits") or {}
    put(limits, "bonus", cap)
    put(node, "limits", limits)
    # `bounded` demands that what a unit registers earns limited points, which a bonus without a cap would not.
    if has_bonus and "bonus" not in limits:
        node["registered"].pop("bounded", None)


def under_rule(filling: dict[str, Any], rule: Mapping[str, str]) -> dict[str, Any]:
    """Return a unit's *filling* of a slot without its own scoring, since the slot's *rule* now decides that."""
    # It names a ready criterion or an indicator: keep its target, and whatever else the rule leaves to units.
    if "use" in filling or "indicator" in filling:
        settings = filling.get("with") or {}
        kept = {name: settings[name] for name in settings if name in TARGET_NAMES or rule.get(name) == LEFT_TO_UNITS}
        return {**filling, "with": kept}
    # It has a scoring line, and perhaps a bonus, for a target that the unit typed: restate that as an indicator.
    match filling.get("lines"):
        case [{"from": {"actual": str(measure)}, "with": {"target": target} as settings}, *_bonus]:
            if measure.startswith(RESULT):  # the measure that the server declares for a typed target
                indicator = {"figure": measure, "better": settings.get("better", "higher")}
                return {"title": filling.get("title"), "indicator": indicator, "with": {"target": target}}
    return filling  # the library says why it does not fit
