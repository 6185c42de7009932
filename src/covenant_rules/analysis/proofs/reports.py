"""All reports that one party can give, as a space of symbols, and its covenant's formulas over them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from enum import StrEnum
from fractions import Fraction
from functools import cached_property
from math import ceil, floor, gcd, lcm

from attrs import evolve

from covenant_rules.analysis.proofs.extremes import Extremes
from covenant_rules.analysis.proofs.parties import Party
from covenant_rules.analysis.proofs.solver import Solver
from covenant_rules.analysis.proofs.space import Space
from covenant_rules.analysis.proofs.sums import replaced
from covenant_rules.compiled.bloc import BUILT_IN_MEASURES
from covenant_rules.compiled.covenant import Covenant, Line, underlying_measures
from covenant_rules.compiled.switches import (
    Role,
    formula_in_period,
    id_at_period,
    split_variable_name,
)
from covenant_rules.formula import tree
from covenant_rules.formula.quantity import SWITCH, Quantity
from covenant_rules.formula.ranges import holds, ranges
from covenant_rules.formula.rounding import RoundingMode
from covenant_rules.formula.tree import Constant, Node, Op, Symbol, symbols
from covenant_rules.model.caps import Parts
from covenant_rules.model.terms import Unknown
from covenant_rules.scoring.evidence import ON
from covenant_rules.scoring.value_checks import MARK_IS_CUT, checks_of
from covenant_rules.scoring.whole import Whole, build_whole_formula
from covenant_rules.text.memo import once_per_value


class Mark(StrEnum):
    """What a report may say in place of figures, and so change its points."""

    NOT_APPLICABLE = "not_applicable"  # of a content or criterion
    WAIVER = "waiver"  # of a penalty
    MISSING = "missing"  # of a figure whose lines then give and take nothing
    INVALID = "invalid"  # likewise, if it is rejected


@once_per_value
def formula_of(covenant: Covenant) -> Whole:
    """Return the formula of *covenant*; an unfilled slot keeps to its standard points and stated limits."""
    return build_whole_formula(covenant, usual_slots=True)


class Reports:
    """The reports of a party that `load` takes without doubting them.

    They are complete, and have no marks unless *with_marks*.

    Attributes:
        figures: the symbols that a report gives.
        supposed: the symbols that a registration still has to give: targets, the points of slots, facts.
        aggregates: the symbols that depend on the other units, each with the unit's own share if that is known.
        marks: the symbols of marks, each with its kind and what it is said of.
    """

    def __init__(self, party: Party, solver: Solver, *, with_marks: bool = False) -> None:
        self.party = party
        self.with_marks = with_marks
        self.formula = formula_of(party.covenant)
        self.figures: dict[str, Symbol] = {}
        self.supposed: dict[str, Symbol] = {}
        self.aggregates: dict[str, Node | None] = {}
        self.marks: dict[str, tuple[Mark, str]] = {}
        self._open: dict[str, Symbol] = {}
        self._values: dict[str, Node] = {}
        self._fixed: dict[Node, Node] = {}

        self._declare_figures()
        numbers = (number for parts in self._criteria() for number in parts.numbers)
        self._fix(self.formula.total, self.formula.overall.sides.with_penalty, *numbers)
        conditions = [*self._checks(), *self._assessed(), *self._bounds_of_aggregates()]
        limits = ranges(conditions)
        # What is true or false whatever is reported says nothing about reports.
        binding = [one for one in dict.fromkeys(conditions) if holds(limits[one]) is None]
        self.space = Space(self._open, binding, solver)
        self.extremes = Extremes(self.space)

    def fixed(self, node: Node) -> Node:
        """Return a node of the covenant's formula with all that the party has signed in place."""
        if node not in self._fixed:
            self._fix(node)
        return self._fixed[node]

    @cached_property
    def allows_marks(self) -> bool:
        """Whether a mark could change the total."""
        roles = (split_variable_name(symbol.name) for symbol in symbols(self.formula.total))
        return bool(self._compared) or any(
            role in (Role.WAIVED, Role.ABSENT) or (role is Role.APPLIES and _is_of_node(key[0]))
            for role, key in roles
        )

    @cached_property
    def numbers_using(self) -> Mapping[str, list[Node]]:
        """For each symbol, the award, bonus, penalty and points of the criteria that have it."""
        users: dict[str, list[Node]] = {}
        for parts in self._criteria():
            for number in dict.fromkeys(map(self.fixed, parts.numbers)):
                for name in self.space.names_in(number):
                    users.setdefault(name, []).append(number)
        return users

    def _criteria(self) -> Iterator[Parts]:
        for period, criteria in self.party.evidence.participation.derived.items():
            nodes = self.formula.periods[period].nodes
            yield from (nodes[criterion.id] for criterion in criteria)

    def _fix(self, *roots: Node) -> None:
        for symbol in symbols(*roots):
            if symbol.name not in self._values:
                self._values[symbol.name] = self._value_of(symbol)
        self._fixed |= replaced(roots, self._values)

    @cached_property
    def _users(self) -> Mapping[str, list[Line]]:
        """The lines that count for the party, by each figure that they look at, its own or the bloc's."""
        covenant = self.party.covenant
        participation = self.party.evidence.participation
        users: dict[str, list[Line]] = {}
        for period, criteria in participation.derived.items():
            lines = (line for criterion in criteria for line in criterion.lines)
            for line in lines:
                if participation.in_force_by_name[line.id]:
                    for measure in measures_of(line, covenant):
                        users.setdefault(id_at_period(measure, period), []).append(line)
        return users

    def _declare_figures(self) -> None:
        evidence = self.party.evidence
        measures = self.party.covenant.measures
        steps: dict[str, list[Fraction]] = {}
        for check in checks_of(self.party.covenant)[0]:
            if isinstance(check.node, Symbol) and check.step:
                steps.setdefault(check.node.name, []).append(Fraction(*check.step))
        for name in self._users:
            measure, _, period = name.partition("@")
            if measure not in measures or name in evidence.linked:
                continue
            if not evidence.is_excused(measure, period or None):
                quantity = _on_grid(measures[measure].quantity, steps.get(name, []))
                self.figures[name] = self._opened(Symbol(name, quantity))
        self._values |= self.figures

    def _opened(self, symbol: Symbol) -> Symbol:
        self._open[symbol.name] = symbol
        return symbol

    def _value_of(self, symbol: Symbol) -> Node:
        """Return the constant that a symbol has for the party, or what stands for it while it is open."""
        role, key = split_variable_name(symbol.name)
        if role is Role.BLOC:
            self.aggregates[symbol.name] = None
            return self._opened(symbol)
        if role is Role.ABSENT:
            return tree.any_of(*self._gaps(symbol))
        known = self.party.evidence.symbol_value(role, key)
        if role is Role.WAIVED and self.with_marks:
            return self._mark(Mark.WAIVER, key[0])
        if role is Role.APPLIES and self.with_marks and known == ON and _is_of_node(key[0]):
            return tree.apply(Op.NOT, self._mark(Mark.NOT_APPLICABLE, key[0]))
        if known is not None and known.exact is not None:
            return Constant(known.exact)
        limits = known or symbol.quantity.range
        if role is None and key[0].partition("@")[0] not in BUILT_IN_MEASURES:
            # Only lines that do not count have it, so any value will do.
            return Constant(min(symbol.quantity.probes([Fraction(0)]), key=abs))
        quantity = _on_grid(symbol.quantity.within(limits.low, limits.high), [])
        self.supposed[symbol.name] = self._opened(Symbol(symbol.name, quantity))
        return self.supposed[symbol.name]

    def _mark(self, kind: Mark, subject: str) -> Symbol:
        name = f"{kind} {subject}"
        self.marks[name] = (kind, subject)
        return self._opened(Symbol(name, SWITCH))

    def _gaps(self, absent: Symbol) -> Iterator[Node]:
        """Yield the conditions under which a line is *absent*; only gaps that leave no points open are tried."""
        _, (line_in_period,) = split_variable_name(absent.name)
        line_id, _, period = line_in_period.partition("@")
        evidence = self.party.evidence
        line = evidence.participation.lines[line_id]
        lacks_fact = any(
            one in BUILT_IN_MEASURES and not evidence.measure_value(one) for one in line.measures
        )
        if lacks_fact and line.when_missing is Unknown.ZERO:
            self.supposed[absent.name] = self._opened(absent)
            yield absent
        if not self.with_marks:
            return
        for measure in line.measures:
            name = id_at_period(measure, period or None)
            for kind, lines in self._forfeits(name).items():
                if line.id in lines:
                    yield self._mark(kind, name)

    def _forfeits(self, figure: str) -> dict[Mark, set[str]]:
        """Return the lines that give and take nothing if *figure* is missing, and if it is rejected.

        Its other lines wait for it. They keep the figure free, since an exemption or a cap can still settle the total.
        """
        users = self._users.get(figure, [])
        missing = {line.id for line in users if line.when_missing is Unknown.ZERO}
        rejected = {line.id for line in users if _when_rejected(line) is Unknown.ZERO}
        if figure in self.party.evidence.linked:
            return {Mark.INVALID: rejected}
        if figure not in self.figures:
            return {}
        if rejected == missing and figure not in self._compared:
            return {Mark.MISSING: missing}  # a second mark would change nothing
        return {Mark.MISSING: missing, Mark.INVALID: rejected}

    @cached_property
    def _compared(self) -> set[str]:
        """The figures whose rejection can take the unit out of an aggregate over the bloc."""
        covenant = self.party.covenant
        compared = set()
        for figure in (*self.figures, *self.party.evidence.linked):
            measure = figure.partition("@")[0]
            for line in self._users.get(figure, []):
                aggregated = (key[-1] for role, key in line.roles if role is Role.BLOC)
                is_behind = any(
                    measure in underlying_measures(aggregate, covenant) for aggregate in aggregated
                )
                if is_behind and _when_rejected(line) is not Unknown.PENDING:
                    compared.add(figure)
        return compared

    def _is_reported(self, node: Node) -> bool:
        """Say whether a complete report has all figures of *node*; a check of others is never made."""
        evidence = self.party.evidence
        for symbol in symbols(node):
            role, key = split_variable_name(symbol.name)
            measure, _, period = key[0].partition("@")
            if role is None and symbol.name not in self.figures:
                is_known = evidence.measure_value(symbol.name) or measure in BUILT_IN_MEASURES
                if not (is_known or evidence.is_excused(measure, period or None)):
                    return False
        return True

    def _checks(self) -> Iterator[Node]:
        """Yield what the reader of reports demands of several figures together."""
        for check in checks_of(self.party.covenant)[0]:
            if check.code == MARK_IS_CUT:  # such a report is possible, so a proof must cover it
                continue
            if isinstance(check.node, Symbol) or not self._is_reported(check.node):
                continue
            value = self.fixed(check.node)
            if check.low:
                yield tree.at_least(value, Constant(Fraction(*check.low)))
            if check.high:
                yield tree.at_least(Constant(Fraction(*check.high)), value)
            if check.step and all(one.name in self.figures for one in symbols(check.node)):
                steps = tree.multiply(Constant(1 / Fraction(*check.step)), value)
                yield tree.apply(Op.EQUAL, steps, tree.rounded(steps, 0, RoundingMode.FLOOR))

    def _assessed(self) -> Iterator[Node]:
        """Yield that exemptions leave something to assess in each period; else the period would not count."""
        covenant = self.party.covenant
        if not self.with_marks:
            return
        for period in self.party.evidence.participation.counting:
            nodes = self.formula.periods[period].nodes
            applying = [
                tree.all_of(nodes[content.id].applies, nodes[criterion.id].applies)
                for content in covenant.contents
                for criterion in content.criteria
                if criterion.points
            ]
            if applying:
                yield self.fixed(tree.any_of(*applying))

    def _bounds_of_aggregates(self) -> Iterator[Node]:
        """Yield what follows for the bloc from the unit being in it, and note the unit's own share."""
        for name in list(self.aggregates):
            _, (kind, figure) = split_variable_name(name)
            self.aggregates[name] = self._own_share(figure)
            rejections = self._rejections(figure)
            bound = self._bound_of_aggregate(name, kind)
            if bound is None:
                continue
            if kind.startswith("rank") and self.party.most_units != 1:
                yield bound  # a rejected unit stands last, which is second only if it is alone
            else:
                yield tree.any_of(bound, *rejections)

    def _bound_of_aggregate(self, name: str, kind: str) -> Node | None:
        """Return the condition that an aggregate keeps while the unit counts in it."""
        aggregate = self._open[name]
        own = self.aggregates[name]
        most_units = self.party.most_units
        if kind.startswith("rank") and most_units is not None:
            return tree.at_least(tree.constant(most_units), aggregate)
        if own is None:
            return None
        least = aggregate.quantity.range.low
        is_never_negative = least is not None and least >= 0
        if kind == "maximum" or (kind == "sum" and is_never_negative):
            return tree.at_least(aggregate, own)
        if kind == "minimum":
            return tree.at_least(own, aggregate)
        if kind == "mean" and is_never_negative and most_units is not None:
            return tree.at_least(tree.multiply(tree.constant(most_units), aggregate), own)
        return None

    def _rejections(self, figure: str) -> list[Node]:
        """Return the marks with which the unit does not count in the aggregates of *figure*."""
        if not self.with_marks:
            return []
        measure, _, period = figure.partition("@")
        behind = underlying_measures(measure, self.party.covenant)
        names = (id_at_period(source, period or None) for source in behind)
        return [self._mark(Mark.INVALID, name) for name in names if name in self._compared]

    def _own_share(self, figure: str) -> Node | None:
        covenant = self.party.covenant
        measure, _, period = figure.partition("@")
        if measure in covenant.computed:
            node = formula_in_period(covenant.computed[measure].source.clamped, period or None)
        elif measure in covenant.measures or measure in BUILT_IN_MEASURES:
            node = Symbol(figure, {**BUILT_IN_MEASURES, **covenant.measures}[measure].quantity)
        else:
            return None
        is_compared = any(
            split_variable_name(symbol.name)[0] is Role.BLOC for symbol in symbols(node)
        )
        return self.fixed(node) if self._is_reported(node) and not is_compared else None


def _when_rejected(line: Line) -> Unknown:
    return line.when_invalid or line.when_missing


def _is_of_node(mark: str) -> bool:
    """Say whether *mark* names a content or criterion rather than a period, which a registration decides."""
    return not mark.startswith("@")


def measures_of(line: Line, covenant: Covenant) -> list[str]:
    """Return every measure that *line* looks at, be it the unit's own figure or the bloc's."""
    names = (key[-1] for role, key in line.roles if role in (None, Role.BLOC))
    return list(dict.fromkeys(one for name in names for one in underlying_measures(name, covenant)))


def _on_grid(quantity: Quantity, steps: list[Fraction]) -> Quantity:
    """Return *quantity* with one step for its decimals and all *steps*, and with ends that lie on that step."""
    grains = [*steps]
    if quantity.step is not None:
        grains.append(quantity.step)
    if quantity.decimals is not None:
        grains.append(Fraction(1, 10**quantity.decimals))
    if not grains:
        return quantity
    top = lcm(*(grain.numerator for grain in grains))
    step = Fraction(top, gcd(*(grain.denominator for grain in grains)))
    limits = quantity.range
    low = None if limits.low is None else ceil(limits.low / step) * step
    high = None if limits.high is None else floor(limits.high / step) * step
    if low is not None and high is not None and low > high:
        return quantity  # no value is allowed, which the replay of any witness shows
    return evolve(quantity, low=low, high=high, step=step)
