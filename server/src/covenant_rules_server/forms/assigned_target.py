"""A criterion with one indicator for all units, to each of which a level is assigned."""

from __future__ import annotations

import re
from collections.abc import Container, Mapping
from fractions import Fraction
from typing import Any

import covenant_rules as cr
from attrs import field, frozen
from django import forms
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.drafts import outline, put, vietnamese
from covenant_rules_server.forms.fields import ValueField, stored_number
from covenant_rules_server.forms.open_rows import proposal_of
from covenant_rules_server.forms.slot_rule import step_settings
from covenant_rules_server.state.amounts import ALL_OR_NOTHING, apply_target, bare_unit
from covenant_rules_server.state.fillings import LEFT_TO_UNITS
from covenant_rules_server.state.ready_indicators import DIRECTIONS
from covenant_rules_server.state.rules import Rules
from covenant_rules_server.state.targets import ADDS_UP, own_title
from covenant_rules_server.wording import labels

BETTER = {"higher": "càng cao càng tốt", "lower": "càng thấp càng tốt"}
UNSTATED = "theo quy tắc chung."  # in a proposal, for words that a person must read
PROPOSAL = re.compile(r"Hỏi “(?P<title>[^”]*)”, (?P<traits>càng [^:]*): (?P<rule>[^\n]*)\n?(?P<more>.*)", re.DOTALL)
UNIT = re.compile(r"(?:[^()]|\([^()]*\))*")
TITLE = re.compile(rf"(?P<name>.*?)(?: \((?P<unit>{UNIT.pattern})\))?", re.DOTALL)
PER_CENT = ("%", "phần trăm", "per cent")
RATES = (*PER_CENT, "‰")


@frozen
class Assigned:
    """What is known of such a criterion.

    Attributes:
        rule: its settings.
        measure: the id of its figure, once it is in force.
        more: the further sentences of a proposal, such as a penalty.
    """

    name: str
    unit: str = ""
    better: str = ""
    merge: str = ""
    rule: Mapping[str, str] = field(factory=dict)
    measure: str = ""
    more: str = ""


def is_assigned(node: Mapping[str, Any]) -> bool:
    """Say whether a written criterion states its indicator, and leaves the level to each unit."""
    return "indicator" in node and (node.get("with") or {}).get("target") == LEFT_TO_UNITS


def in_force(covenant: Mapping[str, Any], node: Mapping[str, Any]) -> Assigned | None:
    """Return the criterion as it is written, if it is of this kind and scores one figure of the covenant."""
    if not is_assigned(node):
        return None
    figure = node["indicator"]["figure"]
    measures = covenant.get("measures") or {}
    if not isinstance(figure, str) or figure not in measures:
        return None
    measure = measures[figure]
    title = vietnamese(measure["title"])
    name, unit = name_and_unit(title)
    # A per cent is stored without its sign, so its last brackets mostly belong to its name.
    if measure.get("unit") == "percent" and (unit == "%" or bare_unit(unit).casefold() not in PER_CENT):
        name = title
        unit = "%"
    return Assigned(name, unit, node["indicator"]["better"], measure.get("merge", ""), node["with"], figure)


def proposed(node: Mapping[str, Any]) -> Assigned | None:
    """Return what the proposal for *node* knows, if it is of this kind. Its blanks are left to a person."""
    parts = PROPOSAL.fullmatch(proposal_of(node))
    if parts is None:
        return None
    rule = {}
    if parts["rule"] != UNSTATED:
        alone = {"contents": [{"id": "1", "points": node["points"]}]}
        try:
            settings = find_node(apply_target(alone, "1", "%", parts["rule"]), "1")["with"]
        except cr.CovenantError:
            return None
        rule = {setting: _as_written(value) for setting, value in settings.items()}
    name, unit = name_and_unit(parts["title"])
    printed = vietnamese(node.get("title", ""))[: len(name)]
    if re.sub("[“”]", '"', printed) == name:  # a sentence has straightened the marks
        name = printed
    better = next((key for key, words in BETTER.items() if words in parts["traits"]), "")
    return Assigned(name, "" if unit.endswith("?") else unit, better, rule=rule, more=parts["more"])


def indicator_fields(known: Assigned) -> dict[str, forms.Field]:
    """Return the fields in which the head says once what is measured. No choice is made in advance."""
    merges = {"": "", **labels("merge", "sum", "mean")}
    if known.merge:
        merges.setdefault(known.merge, known.merge)
    fields: dict[str, forms.Field] = {
        "indicator": ValueField(label=_("Việc được đo"), help_text=_("Ví dụ: Trồng rừng."), initial=known.name),
        "counted_in": ValueField(label=_("Đơn vị tính"), help_text=_("Ví dụ: ha, %, triệu đồng."), initial=known.unit),
        "better": forms.ChoiceField(
            label=_("Cao hay thấp là tốt"),
            help_text=_("Tai nạn, hộ nghèo, suy dinh dưỡng thì càng thấp càng tốt."),
            choices={"": "", **DIRECTIONS},
            initial=known.better,
            required=False,
        ),
        "adds_up": forms.ChoiceField(
            label=ADDS_UP,
            help_text=_("Thu ngân sách thì cộng lại; thu nhập đầu người thì lấy bình quân. Tỷ lệ % thì để trống."),
            choices=merges,
            initial=known.merge,
            required=False,
        ),
    }
    for form_field in fields.values():
        form_field.widget.attrs["class"] = "of-assigned"
    return fields


def check_answers(typed: Mapping[str, Any], known: Assigned) -> None:
    """Refuse what the head left open, since a guess could let the worst result win."""
    needed = ["indicator", "better", "below"]
    is_rate = bare_unit(typed["counted_in"]).casefold() in RATES
    if not known.measure or typed["counted_in"] != known.unit:  # a criterion from a file may do without these
        needed += ["counted_in"] if is_rate else ["counted_in", "adds_up"]
    if typed["at_most"]:
        needed.append("each")
    problems = {name: _("Cách tính đã chọn cần ô này.") for name in needed if not typed[name]}
    if is_rate and typed["adds_up"] == "sum":
        problems["adds_up"] = _("Tỷ lệ của các đơn vị không cộng lại được; hãy để trống ô này.")
    if not UNIT.fullmatch(typed["counted_in"]):
        problems["counted_in"] = _("Xem lại dấu ngoặc. Ví dụ: tỷ đồng (giá 2010).")
    if problems:
        raise forms.ValidationError(problems)


def write_assigned(
    covenant: dict[str, Any], node: dict[str, Any], typed: Mapping[str, Any], changed: Container[str], known: Assigned
) -> None:
    """Make *node* such a criterion. It keeps its measure, and so its figures, while its unit stays the same."""
    unit = typed["counted_in"]
    is_new = not known.measure or "counted_in" in changed
    if not known.measure:
        _replace_rule(covenant, node, unit, known.more)
    elif is_new:
        _replace_measure(covenant, node, unit)
    measure = covenant["measures"][node["indicator"]["figure"]]
    if is_new or "indicator" in changed:
        is_plain_rate = measure["unit"] == "percent" and unit == "%"
        measure["title"] = typed["indicator"] if is_plain_rate else own_title(typed["indicator"], unit)
    if is_new or "adds_up" in changed:
        put(measure, "merge", typed["adds_up"])
    node["indicator"]["better"] = typed["better"]

    rule = {**node["with"], "below": typed["below"]}
    bonus = {"each": typed["each"], **step_settings(typed), "most": typed["at_most"]}
    has_bonus = typed["each"] or rule.get("each") == LEFT_TO_UNITS
    for name, value in bonus.items():
        if not has_bonus:
            rule.pop(name, None)
        elif value or rule.get(name) != LEFT_TO_UNITS:
            put(rule, name, value)
    node["with"] = rule


def fitting_levels(rules: Rules, covenant: Mapping[str, Any]) -> dict[str, Any]:
    """Return the registrations of *rules* with the levels that still fit their criteria in the edited *covenant*."""
    registrations = rules.definition("registrations")
    for before, _siblings in outline(rules.definition("covenant")["contents"]):
        after = find_node(covenant, before["id"])
        if is_assigned(before) and any(before.get(key) != after.get(key) for key in ("indicator", "with")):
            keeps_figure = before["indicator"]["figure"] == (after.get("indicator") or {}).get("figure")
            move_levels(registrations, rules.bloc.covenant.nodes[before["id"]], after if keeps_figure else {})
    return registrations


def move_levels(registrations: dict[str, Any], before: Any, node: Mapping[str, Any]) -> None:
    """Keep the levels of the compiled criterion *before* for the written *node*, or drop them if it asks for none.

    Levels are stored by line, and a bonus changes the ids of the lines. So they move under the id of the criterion.
    """
    # A line's own level outweighs one under the id of the criterion.
    keys = [*(line.id for line in before.lines if line.is_of_indicator), before.id]
    for entry in registrations.get("units", []):
        targets = entry.get("targets") or {}
        stored = [targets.pop(key) for key in keys if key in targets]
        if stored and is_assigned(node):
            settings: dict[str, Any] = {}
            for levels in reversed(stored):
                settings.update(levels)
            targets[before.id] = {name: settings[name] for name in settings if node["with"].get(name) == LEFT_TO_UNITS}
        put(entry, "targets", targets)


def find_node(covenant: Mapping[str, Any], criterion: str) -> dict[str, Any]:
    """Return a written criterion; nothing if the covenant lacks it."""
    return next((node for node, _siblings in outline(covenant["contents"]) if node["id"] == criterion), {})


def _replace_rule(covenant: dict[str, Any], node: dict[str, Any], unit: str, more: str) -> None:
    """Score *node* by an indicator and by *more* sentences. It keeps the office's words."""
    applied = apply_target(covenant, node["id"], unit, f"{ALL_OR_NOTHING}\n{more}")
    scored = find_node(applied, node["id"])
    for key in ("wording", "review"):
        put(scored, key, node.get(key))
    put(scored, "not_applicable", node.get("not_applicable") or scored.get("not_applicable"))
    put(scored, "limits", {**scored.get("limits", {}), **(node.get("limits") or {})})
    node.clear()
    node |= scored
    covenant["measures"] = applied["measures"]


def _replace_measure(covenant: dict[str, Any], node: dict[str, Any], unit: str) -> None:
    """Give the indicator of *node* a new measure, and leave its other lines as they are."""
    applied = apply_target(covenant, node["id"], unit, ALL_OR_NOTHING)
    old = node["indicator"]["figure"]
    new = find_node(applied, node["id"])["indicator"]["figure"]
    if old not in applied["measures"]:  # no other criterion uses it
        del covenant["measures"][old]
    covenant["measures"][new] = applied["measures"][new]
    node["indicator"]["figure"] = new


def name_and_unit(title: str) -> tuple[str, str]:
    """Return a title without its last brackets, and what stands in them."""
    parts = TITLE.fullmatch(title)
    assert parts is not None
    return parts["name"], parts["unit"] or ""


def _as_written(value: object) -> str:
    return stored_number(value) if isinstance(value, Fraction) else str(value)
