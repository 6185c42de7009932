"""What was typed on the form of targets, but a later edition has overtaken.

A target is stored twice: as somebody typed it, and as a value in the registrations. The later one counts. If a unit
typed 90 and the head then edits its registration to 95, the 90 is outdated.
That is decided on reading, so it also holds for what earlier versions stored, and the log keeps what was typed.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from fractions import Fraction

import covenant_rules as cr

from covenant_rules_server.models import Figure, Round, Sheet, Signature
from covenant_rules_server.state.answers import FINAL, SELF, Answer, Answers
from covenant_rules_server.state.caching import MAX_UNITS, cached
from covenant_rules_server.state.fillings import fixed_target
from covenant_rules_server.state.keys import Key, Prefix
from covenant_rules_server.state.renames import Renames
from covenant_rules_server.state.rules import Rules, stored_rules
from covenant_rules_server.state.targets import SLOT_CELLS, open_targets, slot_key
from covenant_rules_server.state.typed_targets import is_row_in_force


@cached(MAX_UNITS)
def without_outdated(cache_key: str, round_: Round, sheet: int, answers: Answers) -> Answers:
    """Return what was typed on a unit's form of targets, with the answers emptied that a later edition overrides.

    An empty answer means that the target in force stays, so approving the form again does not undo the head's edit.
    """
    rules = stored_rules(cache_key, sheet, 0)
    unit = answers.unit
    counted = answers.at(FINAL)
    differing_rows = list(_differing_rows(rules, unit, {key: answer.value for key, answer in counted.items()}))
    if not differing_rows:
        return answers

    # An approval put its answers into force, so where they differ now, a later edition has changed the value.
    approvals = Signature.objects.filter(round=round_, unit=unit, kind=Signature.Kind.APPROVE, sheet__lte=sheet)
    last_approved = approvals.values_list("figure", flat=True).last() or 0
    approved_values = _values_until(round_, unit, last_approved)
    # By key, the id up to which its answers are outdated.
    last_outdated = {key: last_approved for row in _differing_rows(rules, unit, approved_values) for key in row}

    # An answer that still waits for approval is outdated if an edition has set another value since it was typed.
    for row in differing_rows:
        waiting_keys = [key for key in row if counted[key].pk > last_approved]
        # Several waiting cells of a slot ask for another indicator, to which the adjusted value does not apply.
        if len(waiting_keys) == 1:
            (key,) = waiting_keys
            if _was_adjusted_since(cache_key, sheet, unit, key, counted[key].pk):
                last_outdated[key] = counted[key].pk

    def emptied(stage: Mapping[str, Answer]) -> dict[str, Answer]:
        return {key: Answer(pk=answer.pk) for key, answer in stage.items() if answer.pk <= last_outdated.get(key, 0)}

    return answers.updated(SELF, emptied(answers.own)).updated(FINAL, emptied(answers.decided))


def _differing_rows(rules: Rules, unit: str, values: Mapping[str, str]) -> Iterator[list[str]]:
    """Yield the filled keys of each row that says something else than is in force."""
    if not values:
        return
    covenant = rules.bloc.covenant
    for target in open_targets(covenant, rules.registrations[unit]):
        text = values.get(target.key)
        if text and not _equals_value(text, target.quantity, _value_in_force(rules, unit, target.key)):
            yield [target.key]
    for criterion in covenant.criteria:
        if criterion.slot:
            cells = {cell: values.get(slot_key(criterion.id, cell), "") for cell in SLOT_CELLS}
            if any(cells.values()) and not is_row_in_force(rules, unit, criterion, cells):
                yield [slot_key(criterion.id, cell) for cell, text in cells.items() if text]


def _equals_value(text: str, quantity: cr.Quantity, value: Fraction | None) -> bool:
    try:
        return quantity.parse(text.removesuffix("%")) == value
    except cr.CovenantError:  # it was typed for another kind of figure
        return False


def _value_in_force(rules: Rules, unit: str, key: str) -> Fraction | None:
    """Return the value in force for the field *key*, if it has one."""
    registration = rules.registrations.get(unit)
    field = Key.parse(key)
    if registration is None:
        return None
    if field.prefix == Prefix.TARGET:  # `target:LINE:SETTING`; else it is `slot:CRITERION:CELL`
        return registration.targets.get((field.name, field.cell))
    fixed = fixed_target(registration.slots.get(field.name))
    return fixed.value if fixed and field.cell == "target" else None


def _values_until(round_: Round, unit: str, until: int) -> dict[str, str]:
    """Return by key the values that counted when the answer with the id *until* was the latest."""
    if not until:
        return {}
    figures = Figure.objects.filter(round=round_, unit=unit, pk__lte=until).values_list("measure", "value")
    return dict(figures.filter(stage=SELF)) | dict(figures.filter(stage=FINAL))


def _was_adjusted_since(cache_key: str, sheet_in_force: int, unit: str, key: str, answer_id: int) -> bool:
    """Say whether the value in force differs from the one that was in force when an answer was typed."""
    value_now = _value_in_force(stored_rules(cache_key, sheet_in_force, 0), unit, key)
    if value_now is None:
        return False
    year, typed_at = Figure.objects.values_list("round__year", "at").get(pk=answer_id)
    # Go back to the edition of that time, and undo the renames of each later one on the way.
    sheets = Sheet.objects.filter(year=year, pk__lte=sheet_in_force).order_by("-pk")
    for sheet, enacted_at, renames in sheets.values_list("pk", "at", "renames"):
        if enacted_at <= typed_at:
            try:
                return _value_in_force(stored_rules(cache_key, sheet, 0), unit, key) != value_now
            except cr.CovenantError:  # a past edition may need a plugin that is gone
                return False
        undoing = Renames(**renames).inverse()
        unit = undoing.unit(unit)
        key = undoing.key(key)
    return False
