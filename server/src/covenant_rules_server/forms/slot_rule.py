"""The rule of a slot on the page of its criterion: what a miss earns, and the bonus for an excess."""

from __future__ import annotations

from collections.abc import Container, Mapping
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.drafts import put
from covenant_rules_server.forms.fields import AMOUNT, StepField, keeping_choice
from covenant_rules_server.state.fillings import LEFT_TO_UNITS, TARGET_NAMES
from covenant_rules_server.state.targets import RESULT, RULE_CHOICES, RULE_LABELS

OF_THE_BONUS = ("per", "counted", "steps_of")
IN_PER_CENT = "percent"  # a choice of `counted` that is stored as the sign of `per`
FIRST_STEP = {"per": "1%", "steps_of": "whole"}  # as in the sentence of a workbook
FIRST_STEP_OF_A_SLOT = {"counted": "relative"}  # the one way that means the same for every indicator


def rule_fields(rule: Mapping[str, str] | None, *, is_slot: bool = False) -> dict[str, forms.Field]:
    """Return the fields of a miss and of the step of a bonus, filled in from a *rule*."""
    stated = {"below": "nothing", "per": "1", "steps_of": "part", **(rule or {})}
    choices = {name: dict(options) for name, options in RULE_CHOICES.items()}
    choices["counted"][IN_PER_CENT] = _("Điểm phần trăm nếu là tỷ lệ; phần trăm của chỉ tiêu nếu không")
    if rule is None:
        stated["below"] = ""
        choices["below"] = {"": _("Chưa quy định"), **choices["below"]}
    if "each" not in stated:
        if is_slot:
            stated |= FIRST_STEP_OF_A_SLOT
        else:
            stated |= FIRST_STEP
    if "counted" not in stated:
        stated["counted"] = IN_PER_CENT if stated["per"].endswith("%") else "points"
        stated["per"] = stated["per"].rstrip("% ")
    fields: dict[str, forms.Field] = {
        name: keeping_choice(RULE_LABELS[name], options, stated[name]) for name, options in choices.items()
    }
    fields["per"] = StepField(AMOUNT, label=RULE_LABELS["per"], initial=fixed_number(stated["per"]))
    fields["below"].help_text = _(
        "Với mức trần 4 và kết quả 5, “Theo tỷ lệ hoàn thành” cho 75 trên 100 điểm, còn chỉ tiêu ÷ kết quả cho 80."
    )
    for field in fields.values():
        field.required = False  # a page of an earlier version sends none of them
        field.widget.attrs["class"] = "of-slot"
    return fields


def step_settings(typed: Mapping[str, Any]) -> dict[str, str]:
    """Return the typed step of a bonus as a rule stores it; a setting that is left out is empty."""
    settings = {name: typed[name] for name in OF_THE_BONUS}
    if settings["counted"] == IN_PER_CENT:
        settings["counted"] = ""
        settings["per"] = f"{settings['per'].removesuffix('%') or 1}%"
    return settings


def fixed_number(setting: str | None) -> str | None:
    """Return a setting for its field, which stays empty where each unit gives its own."""
    return None if setting == LEFT_TO_UNITS else setting


def write_rule(node: dict[str, Any], typed: Mapping[str, Any], changed: Container[str]) -> None:
    """Write the *changed* fields into a slot."""
    slot = node["registered"]
    rule = dict(slot.get("with") or {})
    had_bonus = "each" in rule
    for name in ("below", "each"):
        if name in changed:
            put(rule, name, typed[name])
    # The default gives a miss nothing, which the office's words may contradict.
    if "each" in rule and "below" not in rule and "with" not in slot and node.get("wording"):
        raise forms.ValidationError({"below": _("Đã có điểm thưởng thì chọn cả cách tính khi chưa đạt chỉ tiêu.")})
    if "each" in rule:
        for name, value in step_settings(typed).items():
            may_change_sign = name == "per" and value and "counted" in changed
            if name in changed or may_change_sign or not had_bonus:
                put(rule, name, value)
    else:
        for name in (*OF_THE_BONUS, "most"):
            rule.pop(name, None)
    if rule or "with" in slot:
        slot["with"] = rule
    limits = node.get("limits") or {}
    put(limits, "bonus", typed["at_most"])
    put(node, "limits", limits)
    if "each" in rule and "bonus" not in limits:
        slot.pop("bounded", None)


def under_rule(filling: dict[str, Any], rule: Mapping[str, str]) -> dict[str, Any]:
    """Return a written filling without the scoring that the slot's *rule* now decides."""
    if "use" in filling or "indicator" in filling:
        given = filling.get("with") or {}
        kept = {name: given[name] for name in given if name in TARGET_NAMES or rule.get(name) == LEFT_TO_UNITS}
        return {**filling, "with": kept}
    match filling.get("lines"):
        case [{"from": {"actual": str(measure)}, "with": {"target": target} as settings}, *_bonus]:
            if measure.startswith(RESULT):
                indicator = {"figure": measure, "better": settings.get("better", "higher")}
                return {"title": filling.get("title"), "indicator": indicator, "with": {"target": target}}
    return filling  # the library says why it does not fit
