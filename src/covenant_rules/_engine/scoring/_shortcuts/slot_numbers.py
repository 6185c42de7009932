"""A unit's total from the one formula of its bloc, in which a slot is three numbers.

That formula has variables for the award, the bonus and the penalty of each empty slot. A unit whose indicators few
others chose puts its numbers there, so its own formula of the whole covenant is built only for its details.

Computing formulas gives the numbers of all their nodes; `calculation.results` are the positions of the formulas' own.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from covenant_rules._common.memo import once_per_value
from covenant_rules._common.semantics import is_replay
from covenant_rules._engine.compiled.bloc import (
    covenant_with_empty_slots,
    filled_slots,
    shared_slots,
)
from covenant_rules._engine.compiled.covenant import Covenant, Criterion, Effect
from covenant_rules._engine.compiled.roster import roster_of
from covenant_rules._engine.formula.open_ranges import point_interval
from covenant_rules._engine.formula.rationals import ZERO, Pair
from covenant_rules._engine.formula.tree import Node, Symbol
from covenant_rules._engine.model.terms import ALWAYS, Stage, Unknown
from covenant_rules._engine.scoring.compiled import Totals, compile_covenant
from covenant_rules._engine.scoring.evaluation import Formulas
from covenant_rules._engine.scoring.evidence import UnitEvidence
from covenant_rules._engine.scoring.line_builder import before_caps
from covenant_rules._engine.scoring.unfilled_slots import slot_variables

MANY_ALIKE = 8  # so many units with the same indicators are quicker with a formula of their own


def totals_through_slots(evidence: UnitEvidence) -> Totals | None:
    """Return the unit's totals without building its own formula of the whole covenant; None if that cannot be done.

    Building one is slow, and units that chose their own indicators would each need it. So only the unit's slots are
    computed, and their points are put into the bloc's common formula, in which all slots are empty.
    """
    covenant = evidence.shared_covenant  # with the unit's indicators in its slots
    common = covenant_with_empty_slots(covenant)
    has_filled_slots = common is not covenant
    # Three numbers cannot stand for a slot in several periods, and stated points change the formula itself. An old
    # record is always verified by the ordinary scoring.
    if not has_filled_slots or covenant.periods or evidence.participation.stated or is_replay():
        return None
    # Where each line is rounded, the full points of an exempt slot depend on its lines, which the common formula lacks.
    rounds_each_line = covenant.rounding.at is Stage.LINE
    if evidence.participation.exempt and rounds_each_line:
        return None
    # Many units with the same indicators are quicker with a formula of their own, which they share.
    units_alike = roster_of(evidence.bloc).choices[shared_slots(evidence.registration)]
    if units_alike >= MANY_ALIKE:
        return None
    slot_numbers = _numbers_of_slots(evidence)
    if slot_numbers is None:
        return None
    no_stated_points = frozenset[str]()
    compiled = compile_covenant(common, no_stated_points)
    numbers, _ = compiled.points.compute(evidence, given=slot_numbers)
    places = compiled.points.calculation.results[compiled.sections["totals"]]
    results = [numbers[place] for place in places]
    # A figure is missing, and only the unit's own formula gives the right range.
    if None in results:
        return None
    return compiled.totals(map(point_interval, results))


def _numbers_of_slots(evidence: UnitEvidence) -> dict[str, Pair] | None:
    """Return the unit's award, bonus and penalty in each filled slot, by their variables in the bloc's formula.

    The result is None if a missing figure leaves one unknown, or if one that is not 0 has no variable.
    """
    prepared = _slot_formulas(evidence.shared_covenant)
    if prepared is None:
        return None
    names, formulas = prepared
    numbers, _ = formulas.compute(evidence)
    by_variable = {}
    for name, place in zip(names, formulas.calculation.results, strict=True):
        number = numbers[place]
        if number is None:
            return None
        if name is not None:
            by_variable[name] = number
        elif number != ZERO:
            # The bloc's formula has a fixed 0 here, as where a slot allows no bonus.
            return None
    return by_variable


@once_per_value
def _slot_formulas(covenant: Covenant) -> tuple[Sequence[str | None], Formulas] | None:
    """Return the variables' names and the formulas for award, bonus and penalty of each filled slot in turn.

    The result is None if some slot cannot be reduced to these three numbers.
    """
    names: list[str | None] = []
    roots: list[Node] = []
    variables = _slot_variable_names(covenant_with_empty_slots(covenant))
    for slot in filled_slots(covenant):
        if slot.id not in variables or not _is_three_numbers(slot):
            return None
        names += variables[slot.id]
        roots += before_caps(slot, covenant.rounding)
    return names, Formulas(roots)


@once_per_value
def _slot_variable_names(bloc_covenant: Covenant) -> Mapping[str, Sequence[str | None]]:
    """Return the names of the variables for each empty slot's award, bonus and penalty; None for a fixed 0."""
    names = {}
    for criterion in bloc_covenant.criteria:
        is_empty_slot = criterion.slot is not None and not criterion.items
        if is_empty_slot:
            variables = slot_variables(criterion, assume_bounded=False)
            names[criterion.id] = [
                node.name if isinstance(node, Symbol) else None for node in variables
            ]
    return names


def _is_three_numbers(slot: Criterion) -> bool:
    """Say whether a filled slot bears on the total through its award, bonus and penalty alone."""
    if slot.slot is None or slot.slot.unfilled is Unknown.ZERO:
        return False  # the bloc's formula has 0 for such a slot, and no variables
    return all(line.effect is not Effect.VETO and line.valid == ALWAYS for line in slot.lines)
