"""Write what units typed on the form of targets into the registrations.

A unit's own indicator needs a measure, under which the unit later reports its result.
"""

from __future__ import annotations

from collections.abc import Callable, Container, Mapping
from datetime import date
from itertools import chain, count
from typing import Any

from covenant_rules_server.state.amounts import decimals_of
from covenant_rules_server.state.answers import FINAL, Answers
from covenant_rules_server.state.caching import MAX_YEARS, cached
from covenant_rules_server.state.fillings import fixed_target, retarget, written_filling
from covenant_rules_server.state.rules import Rules, as_compared
from covenant_rules_server.state.targets import (
    AMOUNT_FIELDS,
    RESULT,
    SLOT_CELLS,
    first_key,
    has_one_target,
    open_targets,
    own_settings,
    own_title,
    replaced_lines,
    row_problem,
    slot_key,
    typed_measure,
)


def with_targets(
    rules: Rules, answers_of: Callable[[str], Answers], signed: Mapping[str, date], *, is_draft: bool = False
) -> Rules:
    """Return the rules with what some units typed on their forms of targets written into their registrations.

    *signed* gives those units, each with the day to record if its registration has none yet. With *is_draft*,
    the faulty or incomplete row of a slot is skipped, so that an unfinished form can be checked for warnings.
    """
    registrations = rules.registrations_with(signed)
    for entry in registrations["units"]:
        unit = entry["unit"]
        if unit not in signed:
            continue
        values = {key: answer.value for key, answer in answers_of(unit).at(FINAL).items() if answer.value}
        if values:
            entry["signed"] = entry.get("signed") or signed[unit]
        _write_targets(rules, entry, values)
        _write_slots(rules, registrations, entry, values, skips_faulty_rows=is_draft)
    if registrations == rules.definition("registrations"):
        return rules
    return rules.replace(registrations=registrations)


def _write_targets(rules: Rules, entry: dict[str, Any], values: Mapping[str, str]) -> None:
    """Put the typed numbers into a unit's entry, and drop those of lines that a new filling replaces."""
    covenant = rules.bloc.covenant
    registration = rules.registrations[entry["unit"]]
    for target in open_targets(covenant, registration):
        # The form asks only once for a target that several lines share.
        shared_key = first_key(covenant, registration, target)
        if value := values.get(target.key) or values.get(shared_key):
            targets = _dict_under(entry, "targets")
            _dict_under(targets, target.line)[target.setting] = value
    for line in replaced_lines(registration, values):
        (entry.get("targets") or {}).pop(line, None)


def _write_slots(
    rules: Rules,
    registrations: dict[str, Any],
    entry: dict[str, Any],
    values: Mapping[str, str],
    *,
    skips_faulty_rows: bool,
) -> None:
    """Put a filling into a unit's entry for each slot in whose row something is typed."""
    for criterion in rules.bloc.covenant.criteria:
        cells = {cell: values.get(slot_key(criterion.id, cell), "") for cell in SLOT_CELLS}
        filled_cells = {cell for cell, text in cells.items() if text}
        if not criterion.slot or not filled_cells:
            continue
        present = rules.registrations[entry["unit"]].slots.get(criterion.id)
        if skips_faulty_rows and row_problem(criterion.slot, present, filled_cells):
            continue
        filling = _row_filling(rules, registrations, entry, criterion, cells)
        _dict_under(entry, "slots")[criterion.id] = filling
        # A newly chosen indicator, and any filling under a rule, holds its own target.
        # So a number that the entry has for this slot under `targets` is dropped.
        if cells["use"] or cells["title"] or criterion.slot.with_ is not None:
            (entry.get("targets") or {}).pop(criterion.id, None)


def is_row_in_force(rules: Rules, unit: str, criterion: Any, cells: Mapping[str, str]) -> bool:
    """Say whether approving the row of a slot would leave its filling and its measure as they are."""
    entries, measures = _entries_and_measures(rules)
    entry = entries.get(unit, {})
    present = rules.registrations[unit].slots.get(criterion.id)
    filled_cells = {cell for cell, text in cells.items() if text}
    if criterion.id not in (entry.get("slots") or {}) or row_problem(criterion.slot, present, filled_cells):
        return False
    measure = typed_measure(present)
    scratch = {"measures": dict(measures)}  # a copy, since `_row_filling` writes the row's measure into it
    filling = _row_filling(rules, scratch, entry, criterion, cells)
    typed = [filling, scratch["measures"].get(measure)]
    in_force = [entry["slots"][criterion.id], measures.get(measure)]
    return bool(as_compared(typed) == as_compared(in_force))


@cached(MAX_YEARS)
def _entries_and_measures(rules: Rules) -> tuple[Mapping[str, Any], Mapping[str, Any]]:
    """Return the entry of each unit, and the measures of the registrations, only to be read."""
    registrations = rules.registrations_with()
    return {entry["unit"]: entry for entry in registrations["units"]}, registrations.get("measures") or {}


def _row_filling(
    rules: Rules, registrations: dict[str, Any], entry: dict[str, Any], criterion: Any, cells: Mapping[str, str]
) -> dict[str, Any]:
    """Return the filling that a row asks for. The measure of a unit's own indicator is added to *registrations*."""
    has_rule = criterion.slot.with_ is not None
    settings = {name: cells[name] for name in own_settings(criterion.slot) if cells[name]}
    if cells["use"]:  # a ready indicator
        return {"use": cells["use"], "with": settings}

    present = rules.registrations[entry["unit"]].slots.get(criterion.id)
    fixed = fixed_target(present)
    # Without a new title, the indicator in force stays and only its numbers are new.
    if present and not cells["title"] and (fixed or has_one_target(criterion.slot, present)):
        comes_from_profile = criterion.id not in (entry.get("slots") or {})
        # The sector's profile chose this ready indicator. The entry now names it itself, with the typed settings.
        if has_rule and present.ready and comes_from_profile:
            kept = {"target": fixed.value} if fixed and "target" in own_settings(criterion.slot) else {}
            return {"use": present.ready.id, "with": kept | settings}
        filling = written_filling(rules.bloc.covenant, entry, criterion.id)
        if cells["target"]:
            retarget(filling, fixed.setting if fixed else "target", cells["target"])
        if others := {name: value for name, value in settings.items() if name != "target"}:
            filling["with"] = (filling.get("with") or {}) | others
        return filling

    # The unit's own indicator.
    measures = _dict_under(registrations, "measures")
    if not has_rule:
        return _own_filling_without_rule(rules, measures, criterion, cells)
    measure = _own_measure(present, criterion.id, {*measures, *rules.bloc.covenant.measures})
    return _own_filling_under_rule(rules, measures, measure, cells) | {"with": settings}


def _own_filling_without_rule(
    rules: Rules, measures: dict[str, Any], criterion: Any, cells: Mapping[str, str]
) -> dict[str, Any]:
    """Return a filling with lines on the measure that all units share for this slot, and add that to *measures*."""
    measure = _shared_measure(rules, criterion.id)
    title = {"vi": f"Kết quả thực hiện chỉ tiêu {criterion.id}", "en": f"Result for target {criterion.id}"}
    measures.setdefault(measure, {"title": title, **AMOUNT_FIELDS})
    return _filling_with_lines(cells, measure, has_bonus=bool(criterion.limits.bonus))


def _own_filling_under_rule(
    rules: Rules, measures: dict[str, Any], measure: str, cells: Mapping[str, str]
) -> dict[str, Any]:
    """Return the title and indicator of a filling on the unit's own *measure*, and define that in *measures*."""
    if not _is_shared(rules, measure):  # one that other units report under too is not redefined
        measures[measure] = _measure_definition(cells, measures.get(measure) or {})
    indicator = {"figure": measure, "better": "lower" if cells["way"] == "lower" else "higher"}
    return {"title": own_title(cells["title"], cells["unit"]), "indicator": indicator}


def _measure_definition(cells: Mapping[str, str], stored: Mapping[str, Any]) -> dict[str, Any]:
    """Return the measure of a unit's own indicator. It keeps the *stored* decimals while its title stays."""
    title = own_title(cells["title"], cells["unit"])
    unit = "percent" if cells["unit"] == "%" else "number"
    keeps_decimals = as_compared(stored.get("title")) == title and "decimals" in stored
    decimals = stored["decimals"] if keeps_decimals else decimals_of(cells["unit"])
    definition = {"title": title, **AMOUNT_FIELDS, "unit": unit, "decimals": decimals}
    if cells["merge"]:
        definition["merge"] = cells["merge"]
    return definition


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


def _shared_measure(rules: Rules, slot: str) -> str:
    """Return the measure under which all units report on a slot without a rule: the one in use, or a new one."""
    fillings = (pair for registration in rules.bloc.registrations for pair in registration.slots.items())
    measures_by_slot = {slot_id: typed_measure(filling) for slot_id, filling in fillings if typed_measure(filling)}
    new_name = f"{RESULT}{slot}"
    while new_name in measures_by_slot.values():  # after a table was renumbered, another slot may have this name
        new_name += "-2"
    return measures_by_slot.get(slot, new_name)


def _dict_under(values: dict[str, Any], key: str) -> dict[str, Any]:
    """Return the dict under *key*, after putting an empty one there if it is missing or None."""
    inner = values.get(key) or {}
    values[key] = inner
    return inner


def _filling_with_lines(cells: Mapping[str, str], measure: str, *, has_bonus: bool) -> dict[str, Any]:
    """Return the filling of a slot without a rule: a scoring line as the unit chose it, and perhaps a bonus."""
    target = cells["target"]
    better = "lower" if cells["way"] == "lower" else "higher"
    if cells["way"] == "proportional":
        lines = [{"award": "core.proportional", "with": {"target": target, "exceed": "stop"}}]
    else:
        lines = [{"award": "core.target_met", "with": {"target": target, "better": better}}]
    if has_bonus and cells["bonus"]:
        settings = {"target": target, "per": "1", "each": cells["bonus"], "better": better, "steps_of": "part"}
        lines.append({"bonus": "core.exceed_points", "with": settings})
    return {
        "title": own_title(cells["title"], cells["unit"]),
        "lines": [{**line, "from": {"actual": measure}} for line in lines],
    }
