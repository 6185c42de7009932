"""Describes all reports that one *party* of like units can give, as symbols and the conditions on them.

In the covenant's formula, what the party has signed becomes a constant, and the rest stays *open*:

- *figures*, named `measure` or `measure@period`;
- *supposed* values, which a registration has yet to give, such as a target or one of its `BUILT_IN_MEASURES`,
  like the days late;
- *aggregates* over the bloc, such as `bloc:mean:late`; the unit's own value in one is its *share*;
- *marks*, the special rows of a report, such as an exemption or a rejection. Each is a symbol that is 1 or 0.

`split_variable_name` splits a symbol's name into its role and its key; a plain figure has the role None.
A line is *absent* if a missing or rejected figure makes it give and take nothing.
"""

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
from covenant_rules.scoring.evidence import SWITCH_ON
from covenant_rules.scoring.value_checks import MARK_IS_CUT, value_checks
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
        self._open: dict[str, Symbol] = {}  # the symbols of all four kinds
        self._values: dict[str, Node] = {}  # what each symbol of the covenant's formula becomes
        self._fixed: dict[Node, Node] = {}  # and what each of its nodes becomes

        # Find the unknowns. The figures come first. Putting the party's registered values into the formulas
        # then fills `supposed`, `aggregates` and `marks` with the symbols that remain.
        self._declare_figures()
        numbers = (number for parts in self._criteria() for number in parts.numbers)
        self._fix(self.formula.total, self.formula.overall.sides.with_penalty, *numbers)

        # Collect the conditions that a valid report keeps.
        conditions = [
            *self._checks(),
            *self._something_is_assessed(),
            *self._bounds_of_aggregates(),
        ]
        limits = ranges(conditions)
        # What is true or false whatever is reported says nothing about reports.
        binding = [
            condition for condition in dict.fromkeys(conditions) if holds(limits[condition]) is None
        ]
        self.space = Space(self._open, binding, solver)
        self.extremes = Extremes(self.space)

    def with_signed_values(self, node: Node) -> Node:
        """Return a node of the covenant's formula with all that the party has signed in place."""
        if node not in self._fixed:
            self._fix(node)
        return self._fixed[node]

    @cached_property
    def allows_marks(self) -> bool:
        """Whether a mark could change the total: a rejection in an aggregate, a waiver, an absence or an exemption."""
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
            for number in dict.fromkeys(map(self.with_signed_values, parts.numbers)):
                for name in self.space.names_in(number):
                    users.setdefault(name, []).append(number)
        return users

    def _criteria(self) -> Iterator[Parts]:
        """Yield the formulas of each criterion whose points come from figures, in each period that counts."""
        for period, criteria in self.party.evidence.participation.scored_from_figures.items():
            nodes = self.formula.periods[period].nodes
            yield from (nodes[criterion.id] for criterion in criteria)

    def _fix(self, *roots: Node) -> None:
        """Store *roots* with the party's constants in place, and open the symbols that remain."""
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
        for period, criteria in participation.scored_from_figures.items():
            lines = (line for criterion in criteria for line in criterion.lines)
            for line in lines:
                if participation.in_force_by_name[line.id]:
                    for measure in measures_of(line, covenant):
                        users.setdefault(id_at_period(measure, period), []).append(line)
        return users

    def _declare_figures(self) -> None:
        """Open a symbol for each figure that the party has to report, with the values that the reader accepts."""
        evidence = self.party.evidence
        measures = self.party.covenant.measures
        # A line may demand that a figure keeps a step, such as half points.
        steps: dict[str, list[Fraction]] = {}
        for check in value_checks(self.party.covenant):
            if isinstance(check.node, Symbol) and check.step:
                steps.setdefault(check.node.name, []).append(Fraction(*check.step))
        for name in self._users:  # each figure that some line in force reads
            measure, _, period = name.partition("@")
            if measure not in measures or name in evidence.linked:
                continue  # it is a fact of the registration, or comes from another year
            if not evidence.is_excused_juror(
                measure, period or None
            ):  # as an absent juror's grade is
                quantity = _on_grid(measures[measure].quantity, steps.get(name, []))
                self.figures[name] = self._opened(Symbol(name, quantity))
        self._values |= self.figures

    def _opened(self, symbol: Symbol) -> Symbol:
        self._open[symbol.name] = symbol
        return symbol

    def _value_of(self, symbol: Symbol) -> Node:
        """Return what replaces *symbol* in the formula for these units: a constant if their registration settles it.

        Whatever is not settled stays an unknown for the solver, and is noted in `aggregates`, `marks` or `supposed`.
        Reported figures never come here, since they are declared beforehand.
        """
        role, key = split_variable_name(symbol.name)
        if role is Role.BLOC:  # a mean, a rank or the like, which depends on the other units
            self.aggregates[symbol.name] = None  # the unit's share is filled in later
            return self._opened(symbol)
        if role is Role.ABSENT:  # whether a line gives nothing for lack of a figure
            return tree.any_of(*self._causes_of_absence(symbol))

        registered = self.party.evidence.symbol_value(role, key)  # a value, a range, or None
        subject = key[0]  # the id of the line, criterion or figure that the symbol is about
        if role is Role.WAIVED and self.with_marks:  # a report may waive this penalty
            return self._mark(Mark.WAIVER, subject)
        if (
            role is Role.APPLIES
            and self.with_marks
            and registered == SWITCH_ON
            and _is_of_node(subject)
        ):
            # This content or criterion applies unless the report exempts it.
            return tree.apply(Op.NOT, self._mark(Mark.NOT_APPLICABLE, subject))
        if registered is not None and registered.exact is not None:
            return Constant(registered.exact)
        if role is None and subject.partition("@")[0] not in BUILT_IN_MEASURES:
            # A figure that was not declared is read only by lines that do not count. Any allowed value will do.
            return Constant(min(symbol.quantity.probes([Fraction(0)]), key=abs))

        # What is left is not registered yet, and is supposed to be anything within its limits.
        limits = registered or symbol.quantity.range
        quantity = _on_grid(symbol.quantity.within(limits.low, limits.high), [])
        self.supposed[symbol.name] = self._opened(Symbol(symbol.name, quantity))
        return self.supposed[symbol.name]

    def _mark(self, kind: Mark, subject: str) -> Symbol:
        name = f"{kind} {subject}"
        self.marks[name] = (kind, subject)
        return self._opened(Symbol(name, SWITCH))

    def _causes_of_absence(self, absent: Symbol) -> Iterator[Node]:
        """Yield a yes-or-no unknown for each thing that can make a line give and take nothing for lack of a value.

        The causes are a fact that was never registered, and a figure that is missing or rejected. Each unknown is also
        noted in `supposed` or `marks`. The symbol *absent* names the line, as `absent:LINE` or `absent:LINE@period`.
        """
        _, (line_in_period,) = split_variable_name(absent.name)
        line_id, _, period = line_in_period.partition("@")
        evidence = self.party.evidence
        line = evidence.participation.lines[line_id]
        # A fact that the registration does not give, such as its date, may never be given.
        lacks_fact = any(
            name in BUILT_IN_MEASURES and not evidence.measure_value(name) for name in line.measures
        )
        if lacks_fact and line.when_missing is Unknown.ZERO:
            self.supposed[absent.name] = self._opened(absent)
            yield absent
        if not self.with_marks:  # only complete reports are meant, so no figure is lacking
            return
        for measure in line.measures:
            figure = id_at_period(measure, period or None)
            for kind, absent_lines in self._forfeits(figure).items():
                if line.id in absent_lines:
                    yield self._mark(kind, figure)

    def _forfeits(self, figure: str) -> dict[Mark, set[str]]:
        """Return the ids of the lines that give and take nothing if *figure* is missing, and if it is rejected.

        Lines that would stay undecided instead are not listed. For them the figure keeps any value, since an exemption
        or a cap can still settle the total.
        """
        users = self._users.get(figure, [])
        missing = {line.id for line in users if line.when_missing is Unknown.ZERO}
        rejected = {line.id for line in users if _when_rejected(line) is Unknown.ZERO}
        if figure in self.party.evidence.linked:  # from another year, so a report cannot omit it
            return {Mark.INVALID: rejected}
        if figure not in self.figures:  # the unit does not report it at all
            return {}
        # Rejecting differs from omitting only if it hits other lines, or takes the unit out of a mean or a rank.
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
                # The key of `bloc:mean:late` ends with the measure, which may be computed from others.
                aggregated = (key[-1] for role, key in line.roles if role is Role.BLOC)
                is_aggregated = any(
                    measure in underlying_measures(aggregate, covenant) for aggregate in aggregated
                )
                # A line that waits after a rejection has no points to examine.
                if is_aggregated and _when_rejected(line) is not Unknown.PENDING:
                    compared.add(figure)
        return compared

    def _is_reported(self, node: Node) -> bool:
        """Say whether every figure in the formula *node* has a value once the unit's report is complete."""
        evidence = self.party.evidence
        for symbol in symbols(node):
            role, key = split_variable_name(symbol.name)
            measure, _, period = key[0].partition("@")
            if role is None and symbol.name not in self.figures:
                # A figure that is not reported may still be linked, registered, or an absent juror's.
                is_known = evidence.measure_value(symbol.name) or measure in BUILT_IN_MEASURES
                if not (is_known or evidence.is_excused_juror(measure, period or None)):
                    return False
        return True

    def _checks(self) -> Iterator[Node]:
        """Yield the checks that `load` makes on computed values, such as that a rate is at most 100 %, as conditions.

        They keep the solver from offering a report that would be refused.
        """
        for check in value_checks(self.party.covenant):
            if check.code == MARK_IS_CUT:  # only a warning, so a proof must cover such a report
                continue
            # A single figure has its limits in its symbol, and a value with unreported figures is never checked.
            if isinstance(check.node, Symbol) or not self._is_reported(check.node):
                continue
            value = self.with_signed_values(check.node)
            if check.low:  # limits and steps are pairs of numerator and denominator
                yield tree.at_least(value, Constant(Fraction(*check.low)))
            if check.high:
                yield tree.at_least(Constant(Fraction(*check.high)), value)
            # A step is stated only for a value that is made of reported figures alone.
            if check.step and all(symbol.name in self.figures for symbol in symbols(check.node)):
                # The value must be a whole number of steps.
                steps = tree.multiply(Constant(1 / Fraction(*check.step)), value)
                yield tree.apply(Op.EQUAL, steps, tree.rounded(steps, 0, RoundingMode.FLOOR))

    def _something_is_assessed(self) -> Iterator[Node]:
        """Yield that exemptions leave something to assess in each period; else the period would not count."""
        covenant = self.party.covenant
        if not self.with_marks:  # these reports have no exemptions
            return
        for period in self.party.evidence.participation.counted_periods:
            nodes = self.formula.periods[period].nodes
            applying = [
                tree.all_of(nodes[content.id].applies, nodes[criterion.id].applies)
                for content in covenant.contents
                for criterion in content.criteria
                if criterion.points
            ]
            if applying:
                yield self.with_signed_values(tree.any_of(*applying))

    def _bounds_of_aggregates(self) -> Iterator[Node]:
        """Yield conditions that keep each number over the bloc realistic: its maximum is at least the unit's value.

        On the way, the formula of the unit's own value is stored in `aggregates`.
        """
        for name in list(self.aggregates):
            _, (kind, figure) = split_variable_name(name)  # such as "mean" and "late"
            self.aggregates[name] = self._own_share(figure)
            rejections = self._rejections(figure)
            bound = self._bound_of_aggregate(name, kind)
            if bound is None:
                continue
            if kind.startswith("rank") and self.party.most_units != 1:
                # A rank keeps within the bloc's size even after a rejection, which puts the unit last.
                # The exception is a unit that is alone, whose rank is then 2.
                yield bound
            else:
                # The bound need not hold if the unit's figure is rejected, and so left out of the aggregate.
                yield tree.any_of(bound, *rejections)

    def _bound_of_aggregate(self, name: str, kind: str) -> Node | None:
        """Return what must hold of the bloc's rank, sum, mean or the like, given that the unit is one of the bloc.

        The bloc's maximum is at least the unit's own value, say. The result is None if nothing is known.
        """
        aggregate = self._open[name]
        share = self.aggregates[name]  # the unit's own value; None if it is not known
        most_units = self.party.most_units  # None for a bloc of any size
        if kind.startswith("rank") and most_units is not None:
            return tree.at_least(tree.constant(most_units), aggregate)  # no rank is after the last
        if share is None:
            return None
        least = aggregate.quantity.range.low
        is_never_negative = least is not None and least >= 0
        # A sum is at least each of its terms only if no other unit can report a negative value.
        if kind == "maximum" or (kind == "sum" and is_never_negative):
            return tree.at_least(aggregate, share)
        if kind == "minimum":
            return tree.at_least(share, aggregate)
        if kind == "mean" and is_never_negative and most_units is not None:
            # The mean times the number of units is the sum, which includes the share.
            return tree.at_least(tree.multiply(tree.constant(most_units), aggregate), share)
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
        """Return the formula of the value that the unit itself adds to the bloc's mean, sum or rank of *figure*.

        It is None if the unit's own report does not settle that value: it is computed from another number over the
        bloc, or from a figure that is not reported.
        """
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
        return (
            self.with_signed_values(node) if self._is_reported(node) and not is_compared else None
        )


def _when_rejected(line: Line) -> Unknown:
    return line.when_invalid or line.when_missing


def _is_of_node(subject: str) -> bool:
    """Say whether *subject* is a content or criterion, and not a period like `@h1`, which a registration decides."""
    return not subject.startswith("@")


def measures_of(line: Line, covenant: Covenant) -> list[str]:
    """Return every measure that *line* looks at, be it the unit's own figure or the bloc's."""
    names = (key[-1] for role, key in line.roles if role in (None, Role.BLOC))
    measures = (measure for name in names for measure in underlying_measures(name, covenant))
    return list(dict.fromkeys(measures))


def _on_grid(quantity: Quantity, steps: list[Fraction]) -> Quantity:
    """Return *quantity* restricted to the values that keep its decimals, its own step and all further *steps*.

    The solver knows only one step for a figure, so they are merged, and the limits are moved inwards onto it.
    """
    grains = [*steps]
    if quantity.step is not None:
        grains.append(quantity.step)
    if quantity.decimals is not None:
        grains.append(Fraction(1, 10**quantity.decimals))
    if not grains:
        return quantity
    # The step is their least common multiple: 0.5 for one decimal and a step of 0.25.
    numerator = lcm(*(grain.numerator for grain in grains))
    step = Fraction(numerator, gcd(*(grain.denominator for grain in grains)))
    limits = quantity.range
    low = None if limits.low is None else ceil(limits.low / step) * step
    high = None if limits.high is None else floor(limits.high / step) * step
    if low is not None and high is not None and low > high:
        # No value keeps all steps. The quantity stays as it is, and any example is refused when it is loaded.
        return quantity
    return evolve(quantity, low=low, high=high, step=step)
