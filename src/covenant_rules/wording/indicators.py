"""What a line measures, and the target, plan or earlier figure that it is held against.

These are the parameters with the documented names. What a rule does with them is said by its clauses.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from enum import StrEnum
from fractions import Fraction

from attrs import evolve, field, frozen

from covenant_rules.compiled.covenant import Effect, Line, Source
from covenant_rules.compiled.targets import DIVISION_OPS, TARGET_NAMES, directions_in, targets_of
from covenant_rules.formula import tree
from covenant_rules.formula.quantity import Quantity, Unit
from covenant_rules.formula.tree import Apply, Constant, Node, Op, Symbol, arrange, symbols
from covenant_rules.rules.indicators import LEADER_RULE
from covenant_rules.rules.rule import Better
from covenant_rules.wording.conditions import HUNDRED, PERCENT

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
        counted: the result as the rule counts it, where that is held to limits.
        has_zero: whether a share has a value where its whole is zero.
        wholes: the figures at whose zero the rule never looks at the result that it holds against a target.
    """

    result: Node
    quantity: Quantity
    basis: Basis | None = None
    reference: Node | None = None
    direction: int = 0
    strict: bool = False
    relative: bool = False
    counted: Node | None = field(default=None, eq=False)
    has_zero: bool = True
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
        """Whether the result is given on a fixed base, so that only its per cent means something."""
        base, _ = self.reference_and_due_share
        is_pair = (
            self.basis in (Basis.PLAN, Basis.BEFORE) and self.quantity.unit is not Unit.PERCENT
        )
        return is_pair and isinstance(base, Symbol) and base.quantity.range.exact in INDEX_BASES


def indicators_of(line: Line, figures: Collection[Source]) -> tuple[Indicator, ...]:
    """Return the indicators of *line*, whose clauses have *figures*; each piece of its evidence is in one."""
    has_only_terms = line.rule.terms is not None and line.rule.wording is None
    if has_only_terms or line.rule.id == LEADER_RULE:  # their figures are listed, and words follow
        return tuple(Indicator(source.node, source.quantity) for source in line.sources.values())
    reader = _Reader(line)
    indicators = [*reader.pairs(), *(_with_wholes(target, figures) for target in reader.targets())]
    told = {symbol for name in reader.covered for symbol in symbols(line.sources[name].node)}
    for figure in figures:
        is_own_share = figure.making is not None and figure not in line.sources.values()
        if figure.making is not None and is_own_share and not told.issuperset(symbols(figure.node)):
            has_zero = bool(figure.making.numbers)
            indicators.append(
                Indicator(figure.node, PERCENT, counted=figure.clamped, has_zero=has_zero)
            )
            reader.covered.update(
                name for name in line.sources if line.sources[name] in figure.making.parts
            )
    indicators += reader.sums()
    for name, source in line.sources.items():
        if name not in reader.covered:
            indicators.append(Indicator(source.node, source.quantity))
    return tuple(dict.fromkeys(indicators))


def _with_wholes(indicator: Indicator, figures: Collection[Source]) -> Indicator:
    """Return *indicator* with the wholes of those shares in it that have no value at zero."""
    wholes = []
    used = set(symbols(indicator.result))
    for figure in figures:
        making = figure.making
        is_guarded = making is not None and making.kind == "ratio" and not making.numbers
        if making is not None and is_guarded and used.issuperset(symbols(figure.node)):
            wholes.append(making.parts[1].node)
    return evolve(indicator, wholes=tuple(wholes))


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
        self.evidence = {name: source.node for name, source in line.sources.items()}
        self.operations = [node for node in arrange([formula]) if isinstance(node, Apply)]
        gains = line.effect in (Effect.AWARD, Effect.BONUS)
        self.directions = directions_in(formula, 1 if gains else -1)
        self.symbols = {symbol.name: symbol for symbol in symbols(formula)}
        self.covered: set[str] = set()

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
                better = self.directions[self.symbols[others[0]]]
                if not better and basis is Basis.PLAN:
                    better = self._declared_direction(others[0])
                yield Indicator(result.node, result.quantity, basis, reference.node, better)

    def _declared_direction(self, parameter: str) -> int:
        """Return the direction that the rule's `better` gives to a figure; it speaks of the first one only."""
        rule = self.line.rule
        if rule.better is None or rule.evidence[0].name != parameter:
            return 0
        return 1 if rule.better == Better.HIGHER else -1

    def targets(self) -> Iterator[Indicator]:
        """Yield results that the formula holds against a target."""
        for target in targets_of(self.line):
            if target.setting not in TARGET_NAMES or target.use.operation is None:
                continue
            plain = target.use.plain_result
            if plain is None or (_is_weighted(plain) and not _divides(plain)):
                continue  # twice a mark is no result that anybody has
            setting = self.symbols[target.setting]
            divides = any(
                n.op in DIVISION_OPS and setting in symbols(n.args[1]) for n in self.operations
            )
            yield Indicator(
                self._over_measures(plain),
                target.quantity,
                Basis.TARGET,
                target.node,
                target.direction,
                strict=target.is_strict,
                relative=divides and self.line.effect is Effect.BONUS,
                counted=target.counted,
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
