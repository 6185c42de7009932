"""Find what a line measures, its *result*, and the *reference* that it is held against: a target, plan or last figure.

An account prints these as "96 %, above the target of 90 %". They are recognised by the documented names of a rule's
parameters, such as `target`, `plan` and `before`. What the rule does with them is said by its clauses.

`line.sources` maps each parameter to its figure, a `Source`, whose `node` is a formula over measures. A computed
figure's `making` has its `parts`, and in `numbers` what a ratio counts as where its whole is 0.
A *direction* is 1 where more is better, -1 where less is, and 0 where that is not known.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from enum import StrEnum
from fractions import Fraction

from attrs import evolve, field, frozen

from covenant_rules._engine.compiled.covenant import Effect, Line, Source
from covenant_rules._engine.compiled.targets import (
    DIVISION_OPS,
    TARGET_NAMES,
    counts_steps_from_zero,
    directions_in,
    targets_of,
)
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.quantity import Quantity, Unit
from covenant_rules._engine.formula.tree import Apply, Constant, Node, Op, Symbol, arrange, symbols
from covenant_rules._engine.rules.indicators import LEADER_RULE
from covenant_rules._engine.rules.rule import Better
from covenant_rules._explain.rules.conditions import HUNDRED, PERCENT

PLAN_NAMES = ("plan", "planned")
BEFORE = "before"
INDEX_BASES = (100, 1000, 10_000)
MIN_PACE = Fraction(1, 12)


class Basis(StrEnum):
    """What a result is held against."""

    TARGET = "target"
    PLAN = "plan"
    BEFORE = "before"


@frozen
class Indicator:
    """A result over measures, perhaps with the *reference* that it is held against.

    Attributes:
        direction: 1 where more is better, -1 where less is, 0 where the formula does not show it.
        strict: whether a result equal to the reference misses it.
        relative: whether the rule counts an excess in per cent of the reference.
        clamped_result: the result as the rule counts it, where that is held to limits.
        has_value_if_whole_is_zero: whether a share has a value where its whole is zero.
        wholes: the figures at whose zero the rule never looks at the result that it holds against a target.
    """

    result: Node
    quantity: Quantity
    basis: Basis | None = None
    reference: Node | None = None
    direction: int = 0
    strict: bool = False
    relative: bool = False
    clamped_result: Node | None = field(default=None, eq=False)
    has_value_if_whole_is_zero: bool = True
    wholes: tuple[Node, ...] = ()

    @property
    def more_is_better(self) -> bool:
        """Whether the formula shows that a higher result is better."""
        return self.direction > 0

    @property
    def less_is_better(self) -> bool:
        """Whether the formula shows that a lower result is better, as under a ceiling."""
        return self.direction < 0

    @property
    def share(self) -> tuple[Symbol, Symbol] | None:
        """The part and the whole, where the result is one figure in per cent of another."""
        match self.result:
            case Apply(Op.MULTIPLY, (factor, Apply(op, (Symbol() as part, Symbol() as whole, *_)))):
                if factor == HUNDRED and op in DIVISION_OPS:
                    return part, whole
        return None

    @property
    def reference_and_due_share(self) -> tuple[Node | None, Fraction]:
        """The reference itself, and the share of it that is due: half a year may ask for half of a plan."""
        match self.reference:
            case Apply(Op.MULTIPLY, (Constant(value=pace), Symbol() as plan)):
                # A smaller factor converts units, such as đồng to thousands.
                if self.basis is Basis.PLAN and MIN_PACE <= pace < 1:
                    return plan, pace
        return self.reference, Fraction(1)

    @property
    def is_index(self) -> bool:
        """Whether the result is an index, such as 105 where the plan or the period before is always 100."""
        base, _due_share = self.reference_and_due_share
        is_amount_with_base = (
            self.basis in (Basis.PLAN, Basis.BEFORE) and self.quantity.unit is not Unit.PERCENT
        )
        if not is_amount_with_base or not isinstance(base, Symbol):
            return False
        only_allowed_value = base.quantity.range.exact  # None if the base can have several
        return only_allowed_value in INDEX_BASES


def indicators_of(line: Line, figures: Collection[Source]) -> tuple[Indicator, ...]:
    """Return the indicators of *line*, so that each of its parameters is in one.

    In order: results beside a plan or an earlier figure, results with a target, shares that the rule computes,
    sums, and any parameter that is left. *figures* are those of the line's clauses, which include such shares.
    """
    # A rule's author may word how it scores (`terms`), and how a unit's results read (`wording`).
    has_only_terms = line.rule.terms is not None and line.rule.wording is None
    compares_with_bloc_leader = line.rule.id == LEADER_RULE
    if has_only_terms or compares_with_bloc_leader:
        # The account lists the figures of such a rule one by one, and its words on how it scores follow.
        return tuple(Indicator(source.node, source.quantity) for source in line.sources.values())
    # Each of the reader's methods marks the parameters that it uses as covered, so their order matters.
    reader = _Reader(line)
    indicators = list(reader.pairs())
    for target in reader.targets():
        wholes = _divisors_in(target.result, figures)
        indicators.append(evolve(target, wholes=wholes))
    indicators += reader.shares(figures)
    indicators += reader.sums()
    for name, source in line.sources.items():
        if name not in reader.covered:
            indicators.append(Indicator(source.node, source.quantity))
    return tuple(dict.fromkeys(indicators))


def _divisors_in(result: Node, figures: Collection[Source]) -> tuple[Node, ...]:
    """Return the wholes of those shares in *result* that have no value at 0 of 0, such as the cases received.

    Where such a whole is 0, the rule treats the case apart, so an account must not compare the result with a target.
    """
    wholes = []
    measures_of_result = set(symbols(result))
    for figure in figures:
        share = figure.making
        if share is None or share.kind != "ratio":
            continue
        has_value_at_zero = bool(share.numbers)
        is_in_result = measures_of_result.issuperset(symbols(figure.node))
        if is_in_result and not has_value_at_zero:
            _part, whole = share.parts
            wholes.append(whole.node)
    return tuple(wholes)


def is_sum(node: Node) -> bool:
    """Say whether *node* only adds figures."""
    if not isinstance(node, Apply) or node.op is not Op.ADD:
        return False
    return all(isinstance(term, Symbol) or is_sum(term) for term in node.args)


class _Reader:
    """Finds indicators in the formula of a line's rule, whose symbols are its parameters.

    Each method adds the parameters that it uses to *covered*, so that later ones can pass them over.
    """

    def __init__(self, line: Line) -> None:
        # Settings that are words, such as `better: lower`, choose among the rule's formulas.
        choices = {name: value for name, value in line.bound.items() if isinstance(value, str)}
        formula = line.rule.reading.formula(choices)
        self.line = line
        self.figure_formulas = {name: source.node for name, source in line.sources.items()}
        self.operations = [node for node in arrange([formula]) if isinstance(node, Apply)]
        gains = line.effect in (Effect.AWARD, Effect.BONUS)
        self.directions = directions_in(formula, 1 if gains else -1)
        self.symbols = {symbol.name: symbol for symbol in symbols(formula)}
        self.covered: set[str] = set()

    def pairs(self) -> Iterator[Indicator]:
        """Yield figures that stand beside their plan, or beside the same figure of the period before.

        `cases_before` belongs to `cases`. A parameter `plan` or `before` belongs to the only other one.
        """
        sources = self.line.sources
        for name, reference in sources.items():
            partners = [other for other in sources if other != name]
            if name.endswith(f"_{BEFORE}"):
                partners = [other for other in partners if name == f"{other}_{BEFORE}"]
            elif name not in (BEFORE, *PLAN_NAMES):
                continue
            # It must be clear which figure is meant, and the formula must use that one.
            if len(partners) != 1 or partners[0] not in self.symbols:
                continue
            (partner,) = partners
            result = sources[partner]
            # Only figures in one unit can be held against each other.
            if result.quantity.unit is reference.quantity.unit:
                self.covered |= {name, partner}
                basis = Basis.PLAN if name in PLAN_NAMES else Basis.BEFORE
                direction = self.directions[self.symbols[partner]]
                # The formula does not show whether more is better, but the rule may declare it.
                if not direction and basis is Basis.PLAN:
                    direction = self._declared_direction(partner)
                yield Indicator(result.node, result.quantity, basis, reference.node, direction)

    def _declared_direction(self, parameter: str) -> int:
        """Return the direction that the rule's `better` gives to a figure; it speaks of the first one only."""
        rule = self.line.rule
        if rule.better is None or rule.evidence[0].name != parameter:
            return 0
        return 1 if rule.better == Better.HIGHER else -1

    def targets(self) -> Iterator[Indicator]:
        """Yield the results that the formula holds against a target, such as `done / due` in `done / due >= target`."""
        if counts_steps_from_zero(self.line):
            return
        for target in targets_of(self.line):
            # Only a setting that is named as a target counts, and only if the formula holds something against it.
            if target.setting not in TARGET_NAMES or target.comparison.operation is None:
                continue
            # Of `min(rate, 100) >= target`, the result is `rate`, and the clamped result `min(rate, 100)`.
            result = target.comparison.unclamped_result
            if result is None:
                continue
            # In `2 * mark >= target`, no unit achieved the doubled mark. But `100 * (done / due)` is a real result.
            if _is_weighted(result) and not _divides(result):
                continue
            setting = self.symbols[target.setting]
            is_divisor = any(
                operation.op in DIVISION_OPS and setting in symbols(operation.args[1])
                for operation in self.operations
            )
            self.covered.update(symbol.name for symbol in symbols(result))
            yield Indicator(
                tree.substitute(result, self.figure_formulas),
                target.quantity,
                Basis.TARGET,
                target.node,
                target.direction,
                strict=target.is_strict,
                # A bonus that divides by the target counts the excess in per cent of it.
                relative=is_divisor and self.line.effect is Effect.BONUS,
                clamped_result=target.clamped_result,
            )

    def shares(self, figures: Collection[Source]) -> Iterator[Indicator]:
        """Yield the shares that the rule computes itself, such as `done / due`, if they tell of a further measure.

        *figures* has the line's parameters, and these shares.
        """
        sources = self.line.sources
        # These measures are in earlier indicators. The set does not grow below, so no share hides another.
        measures_told = {symbol for name in self.covered for symbol in symbols(sources[name].node)}
        for figure in figures:
            share = figure.making
            is_parameter = figure in sources.values()
            if share is None or is_parameter or measures_told.issuperset(symbols(figure.node)):
                continue
            self.covered.update(name for name in sources if sources[name] in share.parts)
            yield Indicator(
                figure.node,
                PERCENT,
                clamped_result=figure.clamped,
                has_value_if_whole_is_zero=bool(share.numbers),
            )

    def sums(self) -> Iterator[Indicator]:
        """Yield the sums of counts, or of money, whose parameters nothing else covers, the outermost first."""
        for operation in reversed(self.operations):  # they are listed from the inside out
            if not is_sum(operation) or not self._has_only_figures(operation):
                continue
            names = [symbol.name for symbol in symbols(operation)]
            quantities = [self.line.sources[name].quantity for name in names]
            units = {quantity.unit for quantity in quantities}
            others = self.line.sources.keys() - self.covered - set(names)
            if any(self.line.sources[name].quantity.unit in units for name in others):
                continue  # "the total" of a and b in `a + b + 0.5 * c` would seem to include c
            if self.covered.isdisjoint(names) and units in ({Unit.COUNT}, {Unit.MONEY}):
                self.covered.update(names)
                yield Indicator(tree.substitute(operation, self.figure_formulas), quantities[0])

    def _has_only_figures(self, node: Node) -> bool:
        """Say whether *node* uses figures of the line, and no setting."""
        names = {symbol.name for symbol in symbols(node)}
        return bool(names) and names <= self.figure_formulas.keys()


def _is_weighted(part: Node) -> bool:
    """Say whether figures are counted more than once in *part*, so that it is no share of anything."""
    match part:
        case Apply(Op.MULTIPLY, factors):
            return any(isinstance(factor, Constant) and factor.value > 1 for factor in factors)
        case Apply(Op.ADD, terms):
            return any(map(_is_weighted, terms))
    return False


def _divides(root: Node) -> bool:
    return any(isinstance(node, Apply) and node.op in DIVISION_OPS for node in arrange([root]))
