"""A first look at the numbers of a unit, before any check is put into formulas of its own and worded.

Units with slots each have a covenant of their own. What all have in common is prepared once, and only the filled
slots for each.
"""

from __future__ import annotations

from collections.abc import Sequence

from covenant_rules.compiled.bloc import covenant_with_empty_slots, filled_slots
from covenant_rules.compiled.covenant import Covenant, Criterion
from covenant_rules.compiled.switches import Role, formula_in_period, split_variable_name
from covenant_rules.compiled.targets import targets_of
from covenant_rules.compiler.target_doubts import FAR_OFF_FACTOR, TargetChecker
from covenant_rules.formula.rationals import Pair
from covenant_rules.formula.tree import Node, symbols
from covenant_rules.scoring.evaluation import Formulas
from covenant_rules.scoring.evidence import UnitEvidence
from covenant_rules.scoring.value_checks import ValueCheck, checks_in, value_checks
from covenant_rules.text.memo import once_per_value


def is_suspect(evidence: UnitEvidence) -> bool:
    """Say whether a value of the unit is beyond the limits of its check, or a result is far off its target."""
    covenant = evidence.shared
    common = covenant_with_empty_slots(covenant)
    if _look_at_all(common).finds_fault(evidence):
        return True
    return common is not covenant and _look_at_slots(covenant).finds_fault(evidence)


class _Look:
    """Some *checks*, and the results and targets of some *criteria* of a covenant, computed together."""

    def __init__(
        self, checks: Sequence[ValueCheck], criteria: Sequence[Criterion], covenant: Covenant
    ) -> None:
        self._checks = checks
        nodes = [check.node for check in checks]
        for criterion in criteria:
            nodes += _results_and_targets(criterion, covenant)
        self._formulas = Formulas(nodes)

    def finds_fault(self, evidence: UnitEvidence) -> bool:
        numbers, _ = self._formulas.compute(evidence)
        values = [numbers[place] for place in self._formulas.calculation.results]
        for check, value in zip(self._checks, values, strict=False):
            if value is not None and check.refuses(value):
                return True
        compared = values[len(self._checks) :]
        return any(map(_are_far_apart, compared[::2], compared[1::2]))


@once_per_value
def _look_at_all(covenant: Covenant) -> _Look:
    return _Look(value_checks(covenant), tuple(covenant.criteria), covenant)


@once_per_value
def _look_at_slots(covenant: Covenant) -> _Look:
    slots = filled_slots(covenant)
    return _Look(checks_in(slots, covenant.period_ids), slots, covenant)


def _results_and_targets(criterion: Criterion, covenant: Covenant) -> list[Node]:
    """Return in turn each figure that may be far off a target, and that target."""
    nodes = []
    for line in criterion.lines:
        for target in targets_of(line):
            figure = TargetChecker(target, covenant).promised_figure
            # A figure of the whole bloc is no promise of one unit, and is dear to compute.
            if figure is None or _is_of_bloc(figure) or _is_of_bloc(target.node):
                continue
            for period in covenant.period_ids:
                nodes += [formula_in_period(figure, period), formula_in_period(target.node, period)]
    return nodes


def _is_of_bloc(node: Node) -> bool:
    return any(split_variable_name(symbol.name)[0] is Role.BLOC for symbol in symbols(node))


def _are_far_apart(result: Pair | None, target: Pair | None) -> bool:
    """Say whether two positive numbers are as far apart as every far result is from its target."""
    if result is None or target is None:
        return False
    result_top, result_bottom = result
    target_top, target_bottom = target
    one = result_top * target_bottom
    other = target_top * result_bottom
    return 0 < FAR_OFF_FACTOR * one < other or 0 < FAR_OFF_FACTOR * other < one
