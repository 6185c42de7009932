"""Reading and writing an assigned target.

Every commune plants forest, for example, but one must plant 200 ha and another 80. Those values stand under `targets`
in the registrations. The node has the rule under `with`:

    {"indicator": {"figure": "rung", "better": "higher"}, "with": {"target": "registered", "below": "proportion"}}

The value `registered` (`LEFT_TO_UNITS`) leaves a setting to each unit.
Here *unit* mostly means a unit of measure, which a measure's title gives in brackets: “Trồng rừng (ha)”.
"""

from __future__ import annotations

import re
from collections.abc import Container, Mapping
from fractions import Fraction
from typing import Any

import covenant_rules as cr
from attrs import field, frozen
from django import forms
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.drafts import put, vietnamese
from covenant_rules_server.forms.fields import ValueField
from covenant_rules_server.forms.open_rows import proposal_of
from covenant_rules_server.forms.slot_rule import step_settings
from covenant_rules_server.state.amounts import ALL_OR_NOTHING, apply_target, bare_unit
from covenant_rules_server.state.fillings import LEFT_TO_UNITS
from covenant_rules_server.state.ready_indicators import DIRECTIONS
from covenant_rules_server.state.rules import Rules
from covenant_rules_server.state.tables import outline
from covenant_rules_server.state.targets import ADDS_UP, own_title
from covenant_rules_server.wording import labels, stored_number

BETTER = {"higher": "càng cao càng tốt", "lower": "càng thấp càng tốt"}
UNSTATED = "theo quy tắc chung."  # “by the shared rule”: in a proposal, for words that a person must read
# `Hỏi “Trồng rừng (ha)”, càng cao càng tốt: theo quy tắc chung.`: ask for the forest planted, more is better.
PROPOSAL = re.compile(r"Hỏi “(?P<title>[^”]*)”, (?P<traits>càng [^:]*): (?P<rule>[^\n]*)\n?(?P<more>.*)", re.DOTALL)
UNIT = re.compile(r"(?:[^()]|\([^()]*\))*")  # any brackets are closed and not nested: `tỷ đồng (giá 2010)`
TITLE = re.compile(rf"(?P<name>.*?)(?: \((?P<unit>{UNIT.pattern})\))?", re.DOTALL)
PER_CENT = ("%", "phần trăm", "per cent")
RATES = (*PER_CENT, "‰")


@frozen
class AssignedTarget:
    """What is known of an assigned target, whether it is in force or only proposed. What is unknown is empty.

    Attributes:
        name: what is measured, without its unit of measure.
        better: `higher` or `lower`.
        merge: how the figures of several units are put together, such as `sum`.
        rule: its settings.
        measure: the id of its measure, once it is in force.
        other_sentences: the further sentences of a proposal, such as a penalty.
    """

    name: str
    unit: str = ""
    better: str = ""
    merge: str = ""
    rule: Mapping[str, str] = field(factory=dict)
    measure: str = ""
    other_sentences: str = ""


def is_assigned(node: Mapping[str, Any]) -> bool:
    """Say whether a written criterion states its indicator, and leaves the target to each unit."""
    return "indicator" in node and (node.get("with") or {}).get("target") == LEFT_TO_UNITS


def target_in_force(covenant: Mapping[str, Any], node: Mapping[str, Any]) -> AssignedTarget | None:
    """Return the assigned target that *node* is; None if it is none, or its figure is not one declared measure."""
    if not is_assigned(node):
        return None
    figure = node["indicator"]["figure"]
    measures = covenant.get("measures") or {}
    if not isinstance(figure, str) or figure not in measures:
        return None
    measure = measures[figure]
    title = vietnamese(measure["title"])
    name, unit = name_and_unit(title)
    # The title of a per cent gets no “(%)” when it is stored. So its last brackets belong to its name, unless they
    # say more than the sign, as “(phần trăm)” does.
    if measure.get("unit") == "percent" and (unit == "%" or bare_unit(unit).casefold() not in PER_CENT):
        name = title
        unit = "%"
    return AssignedTarget(name, unit, node["indicator"]["better"], measure.get("merge", ""), node["with"], figure)


def proposed_target(node: Mapping[str, Any]) -> AssignedTarget | None:
    """Return the assigned target that the import of a table proposes for *node*, or None if it proposes none.

    A proposal is a sentence such as `Hỏi “Trồng rừng (ha)”, càng cao càng tốt: RULE`, which means “Ask for forest
    planted (ha), more is better”. What it leaves blank stays empty, for a person to fill in.
    """
    match = PROPOSAL.fullmatch(proposal_of(node))
    if match is None:
        return None
    rule = {}
    if match["rule"] != UNSTATED:  # else the import could not read the rule, and a person must state it
        try:
            rule = _read_rule(match["rule"], node["points"])
        except cr.CovenantError:  # the sentence states no rule for a target, so this is another kind of proposal
            return None
    name, unit = name_and_unit(match["title"])
    # Within the sentence, curly quotes were made straight. The criterion's title still has the original ones.
    name_in_title = vietnamese(node.get("title", ""))[: len(name)]
    if re.sub("[“”]", '"', name_in_title) == name:
        name = name_in_title
    if unit.endswith("?"):  # the blank “đơn vị tính?” (unit?)
        unit = ""
    better = next((key for key, words in BETTER.items() if words in match["traits"]), "")
    return AssignedTarget(name, unit, better, rule=rule, other_sentences=match["more"])


def _read_rule(sentence: str, points: str) -> dict[str, str]:
    """Return the settings that a *sentence* states, by applying it to a made-up covenant of one criterion."""
    covenant = {"contents": [{"id": "1", "points": points}]}
    settings = find_node(apply_target(covenant, "1", "%", sentence), "1")["with"]
    return {setting: _as_written(value) for setting, value in settings.items()}


def indicator_fields(target: AssignedTarget) -> dict[str, forms.Field]:
    """Return the fields for what is measured, its unit, whether more is better, and whether figures add up.

    They show what is known of the *target*, and guess nothing else.
    """
    merges = {"": "", **labels("merge", "sum", "mean")}
    if target.merge:  # a stored choice stays on offer, also if the list lacks it
        merges.setdefault(target.merge, target.merge)
    fields: dict[str, forms.Field] = {
        "indicator": ValueField(label=_("Việc được đo"), help_text=_("Ví dụ: Trồng rừng."), initial=target.name),
        "counted_in": ValueField(label=_("Đơn vị tính"), help_text=_("Ví dụ: ha, %, triệu đồng."), initial=target.unit),
        "better": forms.ChoiceField(
            label=_("Cao hay thấp là tốt"),
            help_text=_("Tai nạn, hộ nghèo, suy dinh dưỡng thì càng thấp càng tốt."),
            choices={"": "", **DIRECTIONS},
            initial=target.better,
            required=False,
        ),
        "adds_up": forms.ChoiceField(
            label=ADDS_UP,
            help_text=_("Thu ngân sách thì cộng lại; thu nhập đầu người thì lấy bình quân. Tỷ lệ % thì để trống."),
            choices=merges,
            initial=target.merge,
            required=False,
        ),
    }
    for form_field in fields.values():
        form_field.widget.attrs["class"] = "of-assigned"  # by which the style sheet hides it for other kinds of rule
    return fields


def check_answers(typed: Mapping[str, Any], target: AssignedTarget) -> None:
    """Refuse *typed* fields that are missing or do not fit. Nothing is guessed, or the worst result could win.

    `counted_in` is the unit of measure, and `adds_up` says whether several units' figures make a sum or a mean.
    """
    needed = ["indicator", "better", "below"]  # what is measured, whether more is better, and what a miss earns
    is_rate = bare_unit(typed["counted_in"]).casefold() in RATES
    gets_new_measure = not target.measure or typed["counted_in"] != target.unit
    # A new measure needs its unit, and unless it is a rate, how it adds up. One from a file may do without both.
    if gets_new_measure:
        needed += ["counted_in"] if is_rate else ["counted_in", "adds_up"]
    if typed["at_most"]:  # a cap needs a bonus to cap
        needed.append("each")
    problems = {name: _("Cách tính đã chọn cần ô này.") for name in needed if not typed[name]}
    if is_rate and typed["adds_up"] == "sum":  # rates do not add up
        problems["adds_up"] = _("Tỷ lệ của các đơn vị không cộng lại được; hãy để trống ô này.")
    if not UNIT.fullmatch(typed["counted_in"]):  # its brackets are unbalanced or nested
        problems["counted_in"] = _("Xem lại dấu ngoặc. Ví dụ: tỷ đồng (giá 2010).")
    if problems:
        raise forms.ValidationError(problems)


def write_assigned(
    covenant: dict[str, Any],
    node: dict[str, Any],
    typed: Mapping[str, Any],
    changed: Container[str],
    target: AssignedTarget,
) -> None:
    """Make *node* the assigned target that the *typed* fields state; *target* is what they started with.

    It keeps its measure, and so its stored figures, as long as the unit of measure (`counted_in`) stays the same.
    """
    unit = typed["counted_in"]
    gets_new_measure = not target.measure or "counted_in" in changed
    if not target.measure:  # it only now becomes an assigned target
        _replace_rule(covenant, node, unit, target.other_sentences)
    elif gets_new_measure:  # figures in the old unit of measure must not be read in the new one
        _replace_measure(covenant, node, unit)

    # Describe the measure. An existing one keeps whatever was not edited.
    measure = covenant["measures"][node["indicator"]["figure"]]
    if gets_new_measure or "indicator" in changed:
        is_plain_rate = measure["unit"] == "percent" and unit == "%"  # its title needs no “(%)”
        measure["title"] = typed["indicator"] if is_plain_rate else own_title(typed["indicator"], unit)
    if gets_new_measure or "adds_up" in changed:
        put(measure, "merge", typed["adds_up"])
    node["indicator"]["better"] = typed["better"]
    node["with"] = _edited_rule(node["with"], typed)


def _edited_rule(stored: Mapping[str, Any], typed: Mapping[str, Any]) -> dict[str, Any]:
    """Return a *stored* rule with what was *typed* for a miss and for the bonus.

    Emptying the points for `each` step removes the whole bonus, with its step and its cap.
    """
    rule = {**stored, "below": typed["below"]}
    bonus = {"each": typed["each"], **step_settings(typed), "most": typed["at_most"]}
    has_bonus = typed["each"] or rule.get("each") == LEFT_TO_UNITS
    for name, value in bonus.items():
        # A setting that each unit gives for itself has an empty field, which must not delete it.
        stays_left_to_units = not value and rule.get(name) == LEFT_TO_UNITS
        if not has_bonus:
            rule.pop(name, None)
        elif not stays_left_to_units:
            put(rule, name, value)
    return rule


def fitting_targets(rules: Rules, covenant: Mapping[str, Any]) -> dict[str, Any]:
    """Return the units' registrations, with their targets fitted to the edited *covenant*.

    *rules* are those before the edit. If an assigned target was edited but still scores the same measure, each unit
    keeps its target, such as 200 ha. Otherwise the units lose their targets for it.
    """
    registrations = rules.definition("registrations")
    for before, _siblings in outline(rules.definition("covenant")["contents"]):
        after = find_node(covenant, before["id"])
        is_edited = any(before.get(key) != after.get(key) for key in ("indicator", "with"))
        if is_assigned(before) and is_edited:
            keeps_figure = before["indicator"]["figure"] == (after.get("indicator") or {}).get("figure")
            # Targets for another measure would mean something else, so an empty node drops them.
            _move_targets(registrations, rules.bloc.covenant.nodes[before["id"]], after if keeps_figure else {})
    return registrations


def _move_targets(registrations: dict[str, Any], old_criterion: Any, node: Mapping[str, Any]) -> None:
    """Carry each unit's targets from the loaded *old_criterion* to its edited *node*; drop them if that asks for none.

    Targets are stored under the ids of lines, and adding a bonus changes those ids. So they are moved under the id of
    the criterion, which stays.
    """
    line_ids = [line.id for line in old_criterion.lines if line.is_of_indicator]
    for entry in registrations.get("units", []):
        targets = entry.get("targets") or {}
        stored = [targets.pop(key) for key in (*line_ids, old_criterion.id) if key in targets]
        if stored and is_assigned(node):  # put back those settings that the edited rule still leaves to units
            settings: dict[str, Any] = {}
            for values in reversed(stored):  # so a line's own value outweighs one under the id of the criterion
                settings.update(values)
            targets[old_criterion.id] = {
                name: value for name, value in settings.items() if node["with"].get(name) == LEFT_TO_UNITS
            }
        put(entry, "targets", targets)


def find_node(covenant: Mapping[str, Any], criterion: str) -> dict[str, Any]:
    """Return the node with the id *criterion*, or an empty dict if the covenant lacks it."""
    return next((node for node, _siblings in outline(covenant["contents"]) if node["id"] == criterion), {})


def _replace_rule(covenant: dict[str, Any], node: dict[str, Any], unit: str, other_sentences: str) -> None:
    """Score *node* by a new indicator in this *unit*, and by what *other_sentences* add, such as a penalty.

    The indicator starts as all or nothing; the caller then writes its real rule. The node keeps its wording and
    review, what it gives an exempt unit, and its limits.
    """
    applied = apply_target(covenant, node["id"], unit, f"{ALL_OR_NOTHING}\n{other_sentences}")
    scored = find_node(applied, node["id"])
    # The library wrote the criterion anew in a copy. Carry over what does not belong to the old rule.
    for key in ("wording", "review"):
        put(scored, key, node.get(key))
    put(scored, "not_applicable", node.get("not_applicable") or scored.get("not_applicable"))
    put(scored, "limits", {**scored.get("limits", {}), **(node.get("limits") or {})})
    node.clear()  # in place, since the covenant holds this very dict
    node |= scored
    covenant["measures"] = applied["measures"]


def _replace_measure(covenant: dict[str, Any], node: dict[str, Any], unit: str) -> None:
    """Give the indicator of *node* a new measure, and leave its other lines as they are."""
    # The library rewrites the whole criterion in a copy, from which only the new measure is taken.
    applied = apply_target(covenant, node["id"], unit, ALL_OR_NOTHING)
    old = node["indicator"]["figure"]
    new = find_node(applied, node["id"])["indicator"]["figure"]
    if old not in applied["measures"]:  # no other criterion uses it
        del covenant["measures"][old]
    covenant["measures"][new] = applied["measures"][new]
    node["indicator"]["figure"] = new


def name_and_unit(title: str) -> tuple[str, str]:
    """Return a title without its last brackets, and what stands in them.

    >>> name_and_unit("Trồng rừng (ha)")
    ('Trồng rừng', 'ha')
    """
    match = TITLE.fullmatch(title)
    assert match is not None
    return match["name"], match["unit"] or ""


def _as_written(value: object) -> str:
    return stored_number(value) if isinstance(value, Fraction) else str(value)
