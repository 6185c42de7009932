"""A unit's total from the one formula of its bloc, in which a slot is three numbers.

That formula has variables for the award, the bonus and the penalty of each empty slot. A unit whose indicators few
others chose puts its numbers there, so its own formula of the whole covenant is built only for its details.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from covenant_rules.compiled.bloc import covenant_with_empty_slots, filled_slots, shared_slots
from covenant_rules.compiled.covenant import Covenant, Criterion, Effect
from covenant_rules.compiled.roster import roster_of
from covenant_rules.formula.open_ranges import point_interval
from covenant_rules.formula.rationals import ZERO, Pair
from covenant_rules.formula.tree import Node, Symbol
from covenant_rules.model.terms import ALWAYS, Stage, Unknown
from covenant_rules.scoring.compiled import Totals, compile_covenant
from covenant_rules.scoring.evaluation import Formulas
from covenant_rules.scoring.evidence import UnitEvidence
from covenant_rules.scoring.whole import before_caps, slot_variables
from covenant_rules.text.memo import once_per_value
from covenant_rules.text.semantics import is_replay

MANY_ALIKE = 8  # so many units with the same indicators are quicker with a formula of their own


def totals_through_slots(evidence: UnitEvidence) -> Totals | None:
    """Return the unit's totals from the bloc's formula; None where the unit needs its own formula."""
    covenant = evidence.shared
    common = covenant_with_empty_slots(covenant)
    if common is covenant or covenant.periods or evidence.participation.stated or is_replay():
        return None
    # The full points of an exempt slot are those of its lines, where these are rounded.
    if evidence.participation.exempt and covenant.rounding.at is Stage.LINE:
        return None
    if roster_of(evidence.bloc).choices[shared_slots(evidence.registration)] >= MANY_ALIKE:
        return None
    given = _numbers_of_slots(evidence)
    if given is None:
        return None
    compiled = compile_covenant(common, frozenset())
    numbers, _ = compiled.points.compute(evidence, given=given)
    places = compiled.points.calculation.results[compiled.sections["totals"]]
    results = [numbers[place] for place in places]
    if None in results:
        return None
    return compiled.totals(map(point_interval, results))


def _numbers_of_slots(evidence: UnitEvidence) -> dict[str, Pair] | None:
    """Return the unit's number for each variable of its filled slots; None if one is open, or has no variable."""
    prepared = _slot_formulas(evidence.shared)
    if prepared is None:
        return None
    names, formulas = prepared
    numbers, _ = formulas.compute(evidence)
    given = {}
    for name, place in zip(names, formulas.calculation.results, strict=True):
        number = numbers[place]
        if number is None or (name is None and number != ZERO):
            return None
        if name is not None:
            given[name] = number
    return given


@once_per_value
def _slot_formulas(covenant: Covenant) -> tuple[Sequence[str | None], Formulas] | None:
    """Return the name of the variable for each number of the filled slots, and the formulas of these numbers."""
    names: list[str | None] = []
    roots: list[Node] = []
    variables = _variables(covenant_with_empty_slots(covenant))
    for slot in filled_slots(covenant):
        if slot.id not in variables or not _is_three_numbers(slot):
            return None
        names += variables[slot.id]
        roots += before_caps(slot, covenant.rounding)
    return names, Formulas(roots)


@once_per_value
def _variables(common: Covenant) -> Mapping[str, Sequence[str | None]]:
    """Return the names of the three variables of each empty slot; None where the formula has 0."""
    names = {}
    for criterion in common.criteria:
        if criterion.slot is not None and not criterion.items:
            variables = slot_variables(criterion, usual=False)
            names[criterion.id] = [
                one.name if isinstance(one, Symbol) else None for one in variables
            ]
    return names


def _is_three_numbers(slot: Criterion) -> bool:
    """Say whether a filled slot bears on the total through its award, bonus and penalty alone."""
    if slot.slot is None or slot.slot.unfilled is Unknown.ZERO:
        return False
    return all(line.effect is not Effect.VETO and line.valid == ALWAYS for line in slot.lines)
