"""A quick first look at the numbers of a unit, which tells whether the slower checks could find anything.

Units with slots each have their own covenant. What all share is prepared once, and only the filled slots for each.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from covenant_rules._common.memo import once_per_value
from covenant_rules._compiler.target_doubts import FAR_OFF_FACTOR, TargetChecker
from covenant_rules._engine.compiled.bloc import covenant_with_empty_slots, filled_slots
from covenant_rules._engine.compiled.covenant import Covenant, Criterion
from covenant_rules._engine.compiled.switches import Role, formula_in_period, split_variable_name
from covenant_rules._engine.compiled.targets import targets_of
from covenant_rules._engine.formula.rationals import Pair
from covenant_rules._engine.formula.tree import Node, symbols
from covenant_rules._engine.scoring.evaluation import Formulas
from covenant_rules._engine.scoring.evidence import UnitEvidence
from covenant_rules._engine.scoring.value_checks import ValueCheck, checks_in, value_checks


def is_suspect(evidence: UnitEvidence) -> bool:
    """Say whether a value of the unit is beyond the limits of its check, or a result is far off its target."""
    covenant = evidence.shared_covenant
    common = covenant_with_empty_slots(covenant)
    if _look_at_all(common).finds_fault(evidence):
        return True
    has_filled_slots = common is not covenant
    return has_filled_slots and _look_at_slots(covenant).finds_fault(evidence)


class _Look:
    """Some *checks*, and the results and targets of some *criteria* of a covenant, computed together."""

    def __init__(
        self, checks: Sequence[ValueCheck], criteria: Sequence[Criterion], covenant: Covenant
    ) -> None:
        self._checks = checks
        formulas = [check.node for check in checks]
        for criterion in criteria:
            for result, target in _results_and_targets(criterion, covenant):
                formulas += [result, target]
        self._formulas = Formulas(formulas)

    def finds_fault(self, evidence: UnitEvidence) -> bool:
        """Say whether a unit fails one of the checks, or has a result that is far off its target."""
        numbers, _ = self._formulas.compute(evidence)
        # First comes a value for each check, and then results and targets in turn.
        values = [numbers[place] for place in self._formulas.calculation.results]
        for check, value in zip(self._checks, values, strict=False):
            if value is not None and check.refuses(value):
                return True
        compared = values[len(self._checks) :]
        results = compared[::2]
        targets = compared[1::2]
        return any(map(_are_far_apart, results, targets))


@once_per_value
def _look_at_all(covenant: Covenant) -> _Look:
    return _Look(value_checks(covenant), tuple(covenant.criteria), covenant)


@once_per_value
def _look_at_slots(covenant: Covenant) -> _Look:
    slots = filled_slots(covenant)
    return _Look(checks_in(slots, covenant), slots, covenant)


def _results_and_targets(criterion: Criterion, covenant: Covenant) -> Iterator[tuple[Node, Node]]:
    """Yield the formulas of each result that should be near a target, and of that target, for each period."""
    for line in criterion.lines:
        for target in targets_of(line):
            result = TargetChecker(target, covenant).promised_figure
            if result is None:  # no figure is expected near this target
                continue
            # A number of the whole bloc, such as its mean, is not this unit's to reach, and is slow to compute.
            if _is_of_bloc(result) or _is_of_bloc(target.node):
                continue
            for period in covenant.period_ids:
                yield formula_in_period(result, period), formula_in_period(target.node, period)


def _is_of_bloc(formula: Node) -> bool:
    return any(split_variable_name(symbol.name)[0] is Role.BLOC for symbol in symbols(formula))


def _are_far_apart(result: Pair | None, target: Pair | None) -> bool:
    """Say whether both numbers are known and positive, and one is more than `FAR_OFF_FACTOR` times the other."""
    if result is None or target is None:
        return False
    result_numerator, result_denominator = result
    target_numerator, target_denominator = target
    # Over a common denominator, they compare as integers.
    scaled_result = result_numerator * target_denominator
    scaled_target = target_numerator * result_denominator
    return (
        0 < FAR_OFF_FACTOR * scaled_result < scaled_target
        or 0 < FAR_OFF_FACTOR * scaled_target < scaled_result
    )
