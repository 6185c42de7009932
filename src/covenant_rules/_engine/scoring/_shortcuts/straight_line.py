"""Formulas compiled to one Python function, for units with complete figures and no waiver.

For such units some variables are constants: nothing is `waived`, and no line is `absent`, which means scored 0 for
lack of a figure. The function's arguments are the other variables: the measures, then the targets, then the rest.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from fractions import Fraction

from covenant_rules._engine.compiled.bloc import BUILT_IN_MEASURES, Targets
from covenant_rules._engine.compiled.covenant import own_measures
from covenant_rules._engine.compiled.switches import Role, id_at_period, split_variable_name
from covenant_rules._engine.formula.program import UnsupportedFormulaError
from covenant_rules._engine.formula.rationals import Pair
from covenant_rules._engine.formula.straight_line import compile_formulas
from covenant_rules._engine.formula.tree import NO, YES, Node, Symbol, arrange, put_in, symbols
from covenant_rules._engine.scoring.evidence import SWITCH_ON, UnitEvidence


class StraightLine:
    """Formulas as one fast Python function, for units with the same exemptions and dates as *example*.

    Raises:
        UnsupportedFormulaError: the formulas can only be evaluated in the ordinary way.
    """

    def __init__(self, roots: Sequence[Node], example: UnitEvidence) -> None:
        """Sort the variables of the formulas *roots* into constants and arguments, and compile the function.

        The function serves only units without waivers and without missing figures. So "is waived" and "lacks its
        figure" are always no, and what `numbers` must check of a unit beforehand is noted here.
        """
        roots = _with_exemptions_and_dates(roots, example)
        constants = {}
        measures: list[Symbol] = []
        targets: list[Symbol] = []
        others: list[Symbol] = []
        # Figures that are no arguments, but without which a line would be absent after all.
        self._also_required: set[str] = set()
        self._can_be_waived = False
        for symbol in symbols(*roots):
            # `absent:1.2/1` has the role `ABSENT` and the key `("1.2/1",)`. A measure such as `late@h1` has no role.
            role, key = split_variable_name(symbol.name)
            if role is None and symbol.name.partition("@")[0] not in BUILT_IN_MEASURES:
                measures.append(symbol)
            elif role is Role.TARGET:
                targets.append(symbol)
            elif role is Role.WAIVED:
                constants[symbol.name] = NO
                self._can_be_waived = True
            elif role is Role.ABSENT:
                constants[symbol.name] = NO
                self._also_required.update(_figures_of_line(key[0], example))
            else:
                others.append(symbol)
        self._measures = [symbol.name for symbol in measures]
        self._also_required.difference_update(self._measures)
        # A target is looked up by its key, `(line, setting)`, and each of the others by its role and key.
        self._targets = [split_variable_name(symbol.name)[1] for symbol in targets]
        self._others = [split_variable_name(symbol.name) for symbol in others]
        self._function = compile_formulas(roots, [*measures, *targets, *others], constants)

    def numbers(self, evidence: UnitEvidence) -> list[Pair] | None:
        """Return the value of each formula, or None if the unit lacks a figure or target, or has a waiver."""
        if self._can_be_waived and evidence.report.waivers:
            return None
        # The function assumes that no line lacks a figure, even one that its formula does not read.
        if any(evidence.measure_value(name) is None for name in self._also_required):
            return None
        values = self._inputs(evidence.figures, evidence.targets)
        if values is None:
            return None
        for role, key in self._others:  # such as the bloc's mean
            known = evidence.symbol_value(role, key)
            if known is None or known.exact is None:
                return None
            values.append(known.exact)
        return self._function([value.as_integer_ratio() for value in values])

    def plain_numbers(self, figures: Mapping[str, Fraction], targets: Targets) -> list[Pair] | None:
        """Return `numbers` for a unit with every figure and no waiver; None if they need more of its evidence."""
        values = None if self._others else self._inputs(figures, targets)
        if values is None or not all(map(figures.__contains__, self._also_required)):
            return None
        return self._function([value.as_integer_ratio() for value in values])

    def _inputs(self, figures: Mapping[str, Fraction], targets: Targets) -> list[Fraction] | None:
        """Return the values of the measures and then of the targets, or None if one is missing."""
        try:
            values = list(map(figures.__getitem__, self._measures))
            values += map(targets.__getitem__, self._targets)  # type: ignore[arg-type]
        except KeyError:
            return None
        return values


def _with_exemptions_and_dates(roots: Sequence[Node], example: UnitEvidence) -> list[Node]:
    """Return *roots* simplified for *example*: whether something applies or is entered becomes yes or no."""
    nodes = arrange(roots)
    switches = {}
    for node in nodes:
        if isinstance(node, Symbol):
            role, key = split_variable_name(node.name)
            if role in (Role.APPLIES, Role.IN_FORCE, Role.ENTERED):
                switches[node.name] = YES if example.symbol_value(role, key) == SWITCH_ON else NO
    if not switches:
        return list(roots)
    simplified: dict[Node, Node] = {}
    try:
        put_in(nodes, switches, simplified)  # fills it with the new form of each node
    except ZeroDivisionError as error:
        raise UnsupportedFormulaError from error
    return [simplified[root] for root in roots]


def _figures_of_line(line_at_period: str, example: UnitEvidence) -> list[str]:
    """Return the names of the figures that the line `LINE@PERIOD` takes; none if that period does not count."""
    line, _, period = line_at_period.partition("@")
    measures = own_measures(example.participation.lines[line], example.shared_covenant)
    names = [id_at_period(measure, period or None) for measure in measures]
    return [name for name in names if not name.endswith(example.uncounted_period_suffixes)]
