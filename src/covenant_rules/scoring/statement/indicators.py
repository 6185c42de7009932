"""What a line measures and what it is held against, read from the formula of its rule.

A setting is a target only where the formula compares evidence with it, so a plugin needs no wording of its own.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from enum import StrEnum
from fractions import Fraction

from attrs import field, frozen

from covenant_rules.compiled.covenant import Effect, Line
from covenant_rules.formula import tree
from covenant_rules.formula.quantity import ANY, IN_WORDS, Quantity, Unit
from covenant_rules.formula.tree import (
    ONE,
    ZERO,
    Apply,
    Constant,
    Node,
    Op,
    Symbol,
    arrange,
    symbols,
)
from covenant_rules.rules.indicators import TOWARDS_TARGET
from covenant_rules.scoring.statement.shared_ways import is_against_leader
from covenant_rules.scoring.statement.thresholds import (
    Threshold,
    conditions_of_reaching,
    proved_direction,
    thresholds_in,
)

TARGET_NAMES = ("target", "goal", "plan", "ceiling")
PLAN_NAMES = ("plan", "planned")
BEFORE = "before"
INDEX_BASES = (100, 1000, 10_000)
MIN_PACE = Fraction(1, 12)
PERCENT = Quantity(Unit.PERCENT, decimals=None)
HUNDRED = tree.constant(100)
_COMPARISONS = (Op.AT_LEAST, Op.MORE)
_QUOTIENTS = (Op.DIVIDE, Op.RATIO)
_OPPOSING = (*_COMPARISONS, *_QUOTIENTS, Op.SUBTRACT, Op.STEPS)


class Basis(StrEnum):
    """What a result is held against."""

    TARGET = "target"
    THRESHOLD = "threshold"
    PLAN = "plan"
    BEFORE = "before"


@frozen
class Indicator:
    """A result over measures, perhaps with the *reference* that it is held against.

    Attributes:
        direction: 1 where more is better, -1 where less is, 0 where the formula does not show it.
        strict: whether a result equal to the reference misses it.
        relative: whether the rule counts an excess in per cent of the reference.
        reached: for a threshold or a quotient in a branch of the rule, the condition of that branch.
        counted: the result as the rule counts it, where that is held to limits.
    """

    result: Node
    quantity: Quantity
    basis: Basis | None = None
    reference: Node | None = None
    direction: int = 0
    strict: bool = False
    relative: bool = False
    reached: Node | None = None
    counted: Node | None = field(default=None, eq=False)

    @property
    def share(self) -> tuple[Symbol, Symbol] | None:
        """The part and the whole, where the result is one figure in per cent of another."""
        match self.result:
            case Apply(Op.MULTIPLY, (factor, Apply(op, (Symbol() as part, Symbol() as whole, *_)))):
                if factor == HUNDRED and op in _QUOTIENTS:
                    return part, whole
        return None

    @property
    def paced(self) -> tuple[Node | None, Fraction]:
        """The reference itself, and the share of it that is due: half a year may ask for half of a plan."""
        match self.reference:
            case Apply(Op.MULTIPLY, (Constant(value=pace), Symbol() as plan)):
                # A smaller factor converts units, such as đồng to thousands.
                if self.basis is Basis.PLAN and MIN_PACE <= pace < 1:
                    return plan, pace
        return self.reference, Fraction(1)

    @property
    def is_index(self) -> bool:
        """Whether the result is given on a fixed base, so that only its per cent means something."""
        base, _ = self.paced
        is_pair = (
            self.basis in (Basis.PLAN, Basis.BEFORE) and self.quantity.unit is not Unit.PERCENT
        )
        return is_pair and isinstance(base, Symbol) and base.quantity.range.exact in INDEX_BASES


def indicators_of(line: Line) -> tuple[Indicator, ...]:
    """Return the indicators of *line*; each piece of its evidence is in at least one."""
    has_only_terms = line.rule.terms is not None and line.rule.wording is None
    if has_only_terms or is_against_leader(line):  # their figures are listed, and words follow
        return tuple(Indicator(source.node, source.quantity) for source in line.sources.values())
    reader = _Reader(line)
    indicators = [*reader.pairs(), *reader.targets(), *reader.thresholds()]
    indicators += reader.shares()
    indicators += reader.prohibitions()
    indicators += reader.sums()
    for name, source in line.sources.items():
        if name not in reader.covered:
            indicators.append(Indicator(source.node, source.quantity))
    return tuple(dict.fromkeys(indicators))


def band_limits(line: Line) -> tuple[Fraction, ...]:
    """Return the ends of the bands of *line*, which a rounded result must not seem to cross."""
    tables = [node.data for node in arrange([line.formula]) if isinstance(node, Apply)]
    rows = [row for table in tables for row in getattr(table, "rows", ())]
    return tuple({limit for row in rows for band in row.bands for limit in band.limits})


def is_sum(node: Node) -> bool:
    """Say whether *node* only adds figures."""
    if not isinstance(node, Apply) or node.op is not Op.ADD:
        return False
    return all(isinstance(term, Symbol) or is_sum(term) for term in node.args)


class _Reader:
    """Reads the formula of a rule, whose symbols are its parameters."""

    def __init__(self, line: Line) -> None:
        choices = {name: value for name, value in line.bound.items() if isinstance(value, str)}
        formula = line.rule.reading.formula(choices)
        self.line = line
        self.formula = formula
        self.evidence = {name: source.node for name, source in line.sources.items()}
        self.counted = {name: source.clamped for name, source in line.sources.items()}
        self.operations = [node for node in arrange([formula]) if isinstance(node, Apply)]
        gains = line.effect in (Effect.AWARD, Effect.BONUS)
        self.sign = 1 if gains else -1
        self.directions = _directions(formula, self.sign)
        self.symbols = {symbol.name: symbol for symbol in symbols(formula)}
        self.covered: set[str] = set()
        settings = {name: node for name, node in line.bound.items() if isinstance(node, Node)}
        self.bound = settings | self.evidence
        self.conditions: Mapping[Node, Node] = {}

    def pairs(self) -> Iterator[Indicator]:
        """Yield figures that stand beside their plan, or beside the same figure of the period before."""
        sources = self.line.sources
        for name, reference in sources.items():
            others = [other for other in sources if other != name]
            if name.endswith(f"_{BEFORE}"):
                others = [other for other in others if name == f"{other}_{BEFORE}"]
            elif name not in (BEFORE, *PLAN_NAMES):
                continue
            if len(others) != 1 or others[0] not in self.symbols:
                continue
            result = sources[others[0]]
            if result.quantity.unit is reference.quantity.unit:
                self.covered |= {name, others[0]}
                basis = Basis.PLAN if name in PLAN_NAMES else Basis.BEFORE
                direction = self.directions[self.symbols[others[0]]]
                yield Indicator(result.node, result.quantity, basis, reference.node, direction)

    def targets(self) -> Iterator[Indicator]:
        """Yield results that the formula holds against a setting."""
        for parameter in self.line.rule.settings:
            reference = self.line.bound.get(parameter.name)
            setting = self.symbols.get(parameter.name)
            if setting is None or not isinstance(reference, Node):
                continue
            is_target = parameter.name in TARGET_NAMES
            for result, operation in self._held_against(setting, is_target=is_target).items():
                plain = _unclamped(result)
                if _is_weighted(plain) and not _divides(plain):
                    continue  # twice a mark is no result that anybody has
                direction = self._direction(result)
                quantity = parameter.quantity
                if isinstance(plain, Symbol):
                    quantity = self.line.sources[plain.name].quantity
                # `result > limit` is missed at the limit if more is better, and kept there if less is.
                is_wanted = (operation.args[0] == result) == (direction > 0)
                divides = any(n.op in _QUOTIENTS and n.args[1] == setting for n in self.operations)
                yield Indicator(
                    self._over_measures(plain),
                    quantity,
                    Basis.TARGET if is_target else Basis.THRESHOLD,
                    reference,
                    direction,
                    strict=operation.op is (Op.MORE if is_wanted else Op.AT_LEAST),
                    relative=divides and self.line.effect is Effect.BONUS,
                    counted=tree.substitute(result, self.counted),
                )

    def thresholds(self) -> Iterator[Indicator]:
        """Yield results that the formula holds against numbers of its own."""
        for threshold in thresholds_in(self.formula, self.evidence):
            result, limit, quantity = self._as_read(threshold)
            direction = self._direction(threshold.result)
            is_equality = threshold.comparison.op is Op.EQUAL
            is_guard = limit == ZERO and (is_equality or (direction >= 0 and quantity.low == 0))
            is_choice = quantity.unit is Unit.YES_NO or (is_equality and quantity.unit in IN_WORDS)
            if is_guard or is_choice or _asks_a_table(threshold.comparison):
                continue
            is_wanted = (threshold.comparison.args[0] == threshold.result) == (direction > 0)
            yield Indicator(
                self._over_measures(result),
                quantity,
                Basis.THRESHOLD,
                tree.substitute(limit, self.bound),
                direction,
                strict=threshold.comparison.op is (Op.MORE if is_wanted else Op.AT_LEAST),
                reached=self._reached(threshold.comparison),
            )

    def _as_read(self, threshold: Threshold) -> tuple[Node, Node, Quantity]:
        """Return result, limit and quantity as people read them: a quotient of like figures in per cent."""
        result = _unclamped(threshold.result)
        quantities = [self.line.sources[symbol.name].quantity for symbol in symbols(result)]
        if len({quantity.unit for quantity in quantities}) > 1:
            return result, threshold.limit, ANY
        match result:
            case Symbol():
                return result, threshold.limit, quantities[0]
            case Apply(Op.ADD | Op.SUBTRACT) if quantities[0].unit not in IN_WORDS:
                return result, threshold.limit, quantities[0].within(None, None)
            case Apply(Op.MULTIPLY, (factor, Apply(op))) if op in _QUOTIENTS and factor == HUNDRED:
                return result, threshold.limit, PERCENT
            case Apply(Op.MULTIPLY, (Apply(op) as share, factor)) if op in _QUOTIENTS:
                if factor == HUNDRED:
                    return tree.multiply(HUNDRED, share), threshold.limit, PERCENT
            case Apply(op, (part, whole, *_)) if op in _QUOTIENTS and self._is_evidence(whole):
                if (bare := _without_hundred(result)) is not None:
                    return tree.multiply(HUNDRED, bare), threshold.limit, PERCENT
                if not _is_weighted(part):
                    limit = tree.multiply(HUNDRED, threshold.limit)
                    return tree.multiply(HUNDRED, result), limit, PERCENT
        return result, threshold.limit, ANY

    def _reached(self, node: Node) -> Node:
        self.conditions = self.conditions or conditions_of_reaching(self.formula)
        condition = self.conditions[node]
        return ONE if _asks_a_table(condition) else tree.substitute(condition, self.bound)

    def _direction(self, result: Node) -> int:
        """Return whether more of *result* is better, by the form of the rule or else by the numbers of the line."""
        if self.directions[result]:
            return self.directions[result]
        if self.line.rule.id == TOWARDS_TARGET:
            return 1 if self.line.bound["better"] == "higher" else -1
        over_measures = tree.substitute(result, self.evidence)
        return self.sign * proved_direction(self.line.formula, over_measures)

    def _held_against(self, setting: Symbol, *, is_target: bool) -> dict[Node, Apply]:
        references: list[Node] = [setting]
        if (
            is_target
        ):  # `(2 * target - actual) / target` is the usual form of "the lower the better"
            references.append(Apply(Op.MULTIPLY, (tree.constant(2), setting)))
        results: dict[Node, Apply] = {}
        for operation in self.operations:
            if operation.op not in (_OPPOSING if is_target else _COMPARISONS):
                continue
            for result, other in (operation.args[:2], operation.args[1::-1]):
                if other in references and self._is_evidence(result):
                    results.setdefault(result, operation)
        # In `points * actual / target` the evidence stands in a product.
        for operation in self.operations if is_target and not results else ():
            match operation:
                case Apply(Op.DIVIDE, (Apply(Op.MULTIPLY, (Symbol("points"), result)), divisor)):
                    if divisor == setting and self._is_evidence(result):
                        results[result] = operation
        return results

    def shares(self) -> Iterator[Indicator]:
        """Yield the shares of one figure in another that no target covers."""
        for operation in self.operations:
            if operation.op not in _QUOTIENTS or not self._is_evidence(operation):
                continue
            names = {symbol.name for symbol in symbols(operation)}
            units = {self.line.sources[name].quantity.unit for name in names}
            is_share = len(units) == 1 and all(map(self._is_evidence, operation.args[:2]))
            quotient = _without_hundred(operation) or operation
            if is_share and not names <= self.covered and not _is_weighted(quotient.args[0]):
                share = tree.multiply(HUNDRED, self._over_measures(quotient))
                reached = self._reached(operation) if operation.args[2:] == (ZERO,) else None
                yield Indicator(
                    share, PERCENT, direction=self.directions[operation], reached=reached
                )

    def prohibitions(self) -> Iterator[Indicator]:
        """Yield the count of an award that is lost with the first case."""
        match self.formula:
            case Apply(
                Op.WHEN, (Apply(Op.EQUAL, (Symbol() as count, limit)), Symbol("points"), rest)
            ):
                is_award = self.line.effect is Effect.AWARD
                if is_award and limit == rest == ZERO and self._is_evidence(count):
                    quantity = self.line.sources[count.name].quantity
                    if quantity.unit is Unit.COUNT:
                        yield Indicator(
                            self._over_measures(count), quantity, Basis.THRESHOLD, ZERO, -1
                        )

    def sums(self) -> Iterator[Indicator]:
        """Yield the sums of like figures that nothing else covers, the outermost first."""
        for operation in reversed(self.operations):
            if not is_sum(operation) or not self._is_evidence(operation):
                continue
            names = [symbol.name for symbol in symbols(operation)]
            quantities = [self.line.sources[name].quantity for name in names]
            units = {quantity.unit for quantity in quantities}
            if self.covered.isdisjoint(names) and units in ({Unit.COUNT}, {Unit.MONEY}):
                yield Indicator(self._over_measures(operation), quantities[0])

    def _is_evidence(self, node: Node) -> bool:
        names = {symbol.name for symbol in symbols(node)}
        return bool(names) and names <= self.evidence.keys()

    def _over_measures(self, node: Node) -> Node:
        self.covered |= {symbol.name for symbol in symbols(node)}
        return tree.substitute(node, self.evidence)


def _without_hundred(quotient: Node) -> Apply | None:
    """Return `a / b` for `100 * a / b`, which Python reads as `(100 * a) / b`."""
    match quotient:
        case Apply(op, (Apply(Op.MULTIPLY, factors), whole, *rest)) if HUNDRED in factors:
            if rest in ([], [ZERO]):
                return Apply(op, (factors[1 - factors.index(HUNDRED)], whole, *rest))
    return None


def _is_weighted(part: Node) -> bool:
    """Say whether figures are counted more than once in *part*, so that it is no share of anything."""
    match part:
        case Apply(Op.MULTIPLY, factors):
            return any(isinstance(factor, Constant) and factor.value > 1 for factor in factors)
        case Apply(Op.ADD, terms):
            return any(map(_is_weighted, terms))
    return False


def _divides(root: Node) -> bool:
    return any(isinstance(node, Apply) and node.op in _QUOTIENTS for node in arrange([root]))


def _asks_a_table(root: Node) -> bool:
    """Say whether *root* depends on a table of the covenant, which the rule's formula only names."""
    nodes = arrange([root])
    return any(isinstance(n, Apply) and n.op is Op.TABLE and isinstance(n.data, str) for n in nodes)


def _unclamped(node: Node) -> Node:
    match node:
        case Apply(Op.MINIMUM | Op.MAXIMUM, (inner, Constant())) | Apply(Op.LABEL, (inner,)):
            return _unclamped(inner)
    return node


def _directions(formula: Node, direction: int) -> Mapping[Node, int]:
    """Return for each node whether more of it is better (1), worse (-1), or may be either (0)."""
    directions = {formula: direction}
    for node in reversed(arrange([formula])):
        if not isinstance(node, Apply):
            continue
        for position, argument in enumerate(node.args):
            inherited = directions[node] * _direction_in(node, position)
            if directions.setdefault(argument, inherited) != inherited:
                directions[argument] = 0
    return directions


def _direction_in(node: Apply, position: int) -> int:
    if node.op in (Op.EQUAL, Op.TABLE):
        return 0
    if node.op in (Op.MULTIPLY, Op.WHEN, *_QUOTIENTS) and any(map(_is_negative, node.args)):
        return 0
    if node.op is Op.WHEN and position == 0:
        return (node.args[2] == ZERO) - (node.args[1] == ZERO)
    return -1 if node.op is Op.NOT or (node.op in _OPPOSING and position == 1) else 1


def _is_negative(node: Node) -> bool:
    if isinstance(node, Apply):
        return node.op is Op.SUBTRACT and node.args[0] == ZERO
    return isinstance(node, Constant) and node.value < 0
