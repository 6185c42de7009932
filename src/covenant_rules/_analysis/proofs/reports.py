"""Describes all reports that one party can give, as symbols and the conditions on them.

In the covenant's formula, what the party has signed becomes a constant. The rest are *unknowns*: figures, special rows,
aggregates such as `bloc:mean:late`, and supposed values, which include `BUILT_IN_MEASURES` like the days late.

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

from covenant_rules._analysis.proofs.extremes import Extremes
from covenant_rules._analysis.proofs.parties import Party
from covenant_rules._analysis.proofs.solver import Solver, nearest_allowed
from covenant_rules._analysis.proofs.space import Space
from covenant_rules._analysis.proofs.sums import replaced
from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.bloc import BUILT_IN_MEASURES
from covenant_rules._engine.compiled.covenant import (
    Covenant,
    Line,
    measures_needed_by,
    own_measures,
    underlying_measures,
)
from covenant_rules._engine.compiled.posts import may_be_claimed
from covenant_rules._engine.compiled.switches import (
    Role,
    formula_in_period,
    id_at_period,
    split_variable_name,
)
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.quantity import SWITCH, Quantity
from covenant_rules._engine.formula.ranges import holds, ranges
from covenant_rules._engine.formula.rounding import RoundingMode
from covenant_rules._engine.formula.tree import Constant, Node, Op, Symbol, symbols
from covenant_rules._engine.model.caps import Parts
from covenant_rules._engine.model.terms import Unknown
from covenant_rules._engine.scoring.evidence import SWITCH_ON
from covenant_rules._engine.scoring.value_checks import MARK_IS_CUT, value_checks
from covenant_rules._engine.scoring.whole import Whole, build_whole_formula


class SpecialRow(StrEnum):
    """What a report may say in place of figures, and so change its points."""

    NOT_APPLICABLE = "not_applicable"  # of a content or criterion
    WAIVER = "waiver"  # of a penalty
    MISSING = "missing"  # of a figure whose lines then give and take nothing
    INVALID = "invalid"  # likewise, if it is rejected


@once_per_value
def formula_of(covenant: Covenant) -> Whole:
    """Return the formula of *covenant*; an unfilled slot keeps to its standard points and stated limits."""
    return build_whole_formula(covenant, assume_bounded_slots=True)


class Reports:
    """The reports of a party that `load` takes without doubting them.

    They are complete, and have no special rows unless *with_special_rows*.

    Attributes:
        figures: the symbols that a report gives.
        supposed: the symbols that a registration still has to give: targets, the points of slots, facts.
        aggregates: the symbols that depend on the other units, each with the formula of the unit's own value, or None.
        special_rows: the symbols of special rows, each with its kind and what it is said of.
    """

    def __init__(self, party: Party, solver: Solver, *, with_special_rows: bool = False) -> None:
        self.party = party
        self.with_special_rows = with_special_rows
        self.formula = formula_of(party.covenant)
        self.figures: dict[str, Symbol] = {}
        self.supposed: dict[str, Symbol] = {}
        self.aggregates: dict[str, Node | None] = {}
        self.special_rows: dict[str, tuple[SpecialRow, str]] = {}
        self._unknowns: dict[str, Symbol] = {}  # the symbols of all four kinds
        self._values: dict[str, Node] = {}  # what each symbol of the covenant's formula becomes
        self._filled_in: dict[Node, Node] = {}  # and what each of its nodes becomes

        # Find the unknowns. The figures come first. Putting the party's registered values into the formulas
        # then fills `supposed`, `aggregates` and `special_rows` with the symbols that remain.
        self._declare_figures()
        # Proofs ask about the total, the points without bonuses, and each criterion's award, bonus, penalty and points.
        without_bonus = self.formula.overall.sides.with_penalty
        of_criteria = (formula for parts in self._criteria() for formula in parts.numbers)
        self._fill_in(self.formula.total, without_bonus, *of_criteria)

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
        self.space = Space(self._unknowns, binding, solver)
        self.extremes = Extremes(self.space)

    def with_registered_values(self, node: Node) -> Node:
        """Return a node of the covenant's formula with the party's registered targets and fillings in place."""
        if node not in self._filled_in:
            self._fill_in(node)
        return self._filled_in[node]

    @cached_property
    def allows_special_rows(self) -> bool:
        """Whether a special row could change the total: a waiver, absence, exemption or rejection in an aggregate."""
        if self._rejectable_in_aggregates:
            return True
        return any(map(_is_set_by_special_row, symbols(self.formula.total)))

    @cached_property
    def formulas_using(self) -> Mapping[str, list[Node]]:
        """For each unknown, those formulas of a criterion's award, bonus, penalty or points in which it occurs."""
        formulas_by_name: dict[str, list[Node]] = {}
        for parts in self._criteria():
            for formula in dict.fromkeys(map(self.with_registered_values, parts.numbers)):
                for name in self.space.names_in(formula):
                    formulas_by_name.setdefault(name, []).append(formula)
        return formulas_by_name

    def _criteria(self) -> Iterator[Parts]:
        """Yield the formulas of each criterion whose points come from figures, in each period that counts."""
        for period, criteria in self.party.evidence.participation.scored_from_figures.items():
            nodes = self.formula.periods[period].nodes
            yield from (nodes[criterion.id] for criterion in criteria)

    def _fill_in(self, *roots: Node) -> None:
        """Store *roots* with the party's constants in place, and add the symbols that remain as unknowns."""
        for symbol in symbols(*roots):
            if symbol.name not in self._values:
                self._values[symbol.name] = self._value_of(symbol)
        self._filled_in |= replaced(roots, self._values)

    @cached_property
    def _lines_by_figure(self) -> Mapping[str, list[Line]]:
        """The lines that count for the party, by each figure that they look at, its own or the bloc's."""
        covenant = self.party.covenant
        participation = self.party.evidence.participation
        lines_by_figure: dict[str, list[Line]] = {}
        for period, criteria in participation.scored_from_figures.items():
            lines = (line for criterion in criteria for line in criterion.lines)
            for line in lines:
                # A line with dates of its own counts only if the unit existed then.
                if participation.is_in_force(line, period):
                    for measure in measures_needed_by(line.formula, covenant):
                        lines_by_figure.setdefault(id_at_period(measure, period), []).append(line)
        return lines_by_figure

    def _declare_figures(self) -> None:
        """Add an unknown for each figure that the party has to report, with the values that the reader accepts."""
        evidence = self.party.evidence
        measures = self.party.covenant.measures
        # A line may demand that a figure keeps a step, such as half points.
        steps: dict[str, list[Fraction]] = {}
        for check in value_checks(self.party.covenant):
            if isinstance(check.node, Symbol) and check.step:
                steps.setdefault(check.node.name, []).append(Fraction(*check.step))
        for name in self._lines_by_figure:
            measure, _, period = name.partition("@")
            if measure not in measures or name in evidence.linked:
                continue  # it is a fact of the registration, or comes from another year
            if evidence.is_excused_juror(measure, period or None):
                continue  # an absent juror gives no grade
            quantity = _restricted_to_steps(measures[measure].quantity, steps.get(name, []))
            self.figures[name] = self._add_unknown(Symbol(name, quantity))
        self._values |= self.figures

    def _add_unknown(self, symbol: Symbol) -> Symbol:
        self._unknowns[symbol.name] = symbol
        return symbol

    def _value_of(self, symbol: Symbol) -> Node:
        """Return what replaces *symbol* in the formula for these units: a constant if their registration settles it.

        Whatever is not settled stays an unknown for the solver, noted in `aggregates`, `special_rows` or `supposed`.
        Reported figures never come here, since they are declared beforehand.
        """
        role, key = split_variable_name(symbol.name)
        if role is Role.BLOC:  # a mean, a rank or the like, which depends on the other units
            self.aggregates[symbol.name] = None  # the unit's own value is filled in later
            return self._add_unknown(symbol)
        if role is Role.ABSENT:  # whether a line gives nothing for lack of a figure
            return tree.any_of(*self._causes_of_absence(symbol))

        registered = self.party.evidence.symbol_value(role, key)  # a value, a range, or None
        item_id = key[0]  # the id of the line, criterion or figure that the symbol is about
        if self.with_special_rows:
            if role is Role.WAIVED:  # a report may waive this penalty
                return self._add_special_row(SpecialRow.WAIVER, item_id)
            applies_as_registered = role is Role.APPLIES and registered == SWITCH_ON
            if applies_as_registered and _may_be_claimed(item_id, self.party.evidence.covenant):
                # It applies unless the report exempts it.
                return tree.apply(Op.NOT, self._add_special_row(SpecialRow.NOT_APPLICABLE, item_id))
        if registered is not None and registered.exact is not None:
            return Constant(registered.exact)
        if role is None and item_id.partition("@")[0] not in BUILT_IN_MEASURES:
            # A figure that was not declared is read only by lines that do not count. Any allowed value will do.
            return Constant(nearest_allowed(symbol.quantity, 0))
        return self._add_supposed(
            symbol, symbol.quantity.range if registered is None else registered
        )

    def _add_supposed(self, symbol: Symbol, limits: Interval) -> Symbol:
        """Add an unknown for a value that is not registered yet, and so may be anything within *limits*."""
        quantity = _restricted_to_steps(symbol.quantity.within(limits.low, limits.high), steps=[])
        self.supposed[symbol.name] = self._add_unknown(Symbol(symbol.name, quantity))
        return self.supposed[symbol.name]

    def _add_special_row(self, kind: SpecialRow, item_id: str) -> Symbol:
        name = f"{kind} {item_id}"
        self.special_rows[name] = (kind, item_id)
        return self._add_unknown(Symbol(name, SWITCH))

    def _causes_of_absence(self, absent: Symbol) -> Iterator[Node]:
        """Yield a yes-or-no unknown for each thing that can make a line give and take nothing for lack of a value.

        The symbol *absent* names the line, as `absent:LINE` or `absent:LINE@period`, and the caller replaces it by
        "any of these causes". They are a fact that is never registered, and a figure that is missing or rejected.
        Each is also noted in `supposed` or `special_rows`.
        """
        _, (line_in_period,) = split_variable_name(absent.name)
        line_id, _, period = line_in_period.partition("@")
        evidence = self.party.evidence
        line = evidence.participation.lines[line_id]
        measures = own_measures(line, self.party.covenant)
        # The registration may lack a fact, like its date. That is no special row, so the cause is named as *absent* is.
        lacks_fact = any(
            name in BUILT_IN_MEASURES and evidence.measure_value(name) is None for name in measures
        )
        if lacks_fact and line.when_missing is Unknown.ZERO:
            self.supposed[absent.name] = self._add_unknown(absent)
            yield absent
        if not self.with_special_rows:  # only complete reports are meant, so no figure is lacking
            return
        for measure in measures:
            figure = id_at_period(measure, period or None)
            for kind, absent_lines in self._absent_lines_by_special_row(figure).items():
                if line.id in absent_lines:
                    yield self._add_special_row(kind, figure)

    def _absent_lines_by_special_row(self, figure: str) -> dict[SpecialRow, set[str]]:
        """Return the special rows that *figure* may have, each with the ids of the lines that it makes absent.

        The figure may be missing, or rejected (`INVALID`). A line is then absent if it counts that as zero.
        A line that would be pending instead is not listed, and so is examined with every value of the figure.
        It cannot be skipped, since an exemption or a cap may settle the total even then.
        """
        lines = self._lines_by_figure.get(figure, [])
        missing = {line.id for line in lines if line.when_missing is Unknown.ZERO}
        rejected = {line.id for line in lines if _when_rejected(line) is Unknown.ZERO}
        if figure in self.party.evidence.linked:  # from another year, so a report cannot omit it
            return {SpecialRow.INVALID: rejected}
        if figure not in self.figures:  # the unit does not report it at all
            return {}
        # Rejecting differs from omitting only if it hits other lines, or takes the unit out of a mean or a rank.
        if rejected == missing and figure not in self._rejectable_in_aggregates:
            return {SpecialRow.MISSING: missing}  # a second special row would change nothing
        return {SpecialRow.MISSING: missing, SpecialRow.INVALID: rejected}

    @cached_property
    def _rejectable_in_aggregates(self) -> set[str]:
        """The figures whose rejection can take the unit out of an aggregate over the bloc."""
        return {
            figure
            for figure in (*self.figures, *self.party.evidence.linked)
            for line in self._lines_by_figure.get(figure, [])
            if _reads_aggregate_of(line, figure, self.party.covenant)
            # If a rejection leaves the line pending, the bloc waits for a new figure, and the unit stays in.
            and _when_rejected(line) is not Unknown.PENDING
        }

    def _is_reported(self, node: Node) -> bool:
        """Say whether every figure in the formula *node* has a value once the unit's report is complete."""
        evidence = self.party.evidence
        for symbol in symbols(node):
            role, key = split_variable_name(symbol.name)
            measure, _, period = key[0].partition("@")
            if role is None and symbol.name not in self.figures:
                # A figure that is not reported may still be linked, registered, or an absent juror's.
                is_known = (
                    evidence.measure_value(symbol.name) is not None or measure in BUILT_IN_MEASURES
                )
                if not (is_known or evidence.is_excused_juror(measure, period or None)):
                    return False
        return True

    def _checks(self) -> Iterator[Node]:
        """Yield the checks that `load` makes on computed values, such as that a rate is at most 100 %, as conditions.

        They keep the solver from offering a report that would be refused.
        """
        for check in value_checks(self.party.covenant):
            # A single figure has its limits in its symbol, unless it is a mark with a lower limit in its rule.
            # A value that even a complete report leaves open is never checked.
            is_limited = isinstance(check.node, Symbol) and check.code != MARK_IS_CUT
            if is_limited or not self._is_reported(check.node):
                continue
            value = self.with_registered_values(check.node)
            if check.low:  # limits and steps are pairs of numerator and denominator
                yield tree.at_least(value, Constant(Fraction(*check.low)))
            if check.high:
                yield tree.at_least(Constant(Fraction(*check.high)), value)
            # A value that is computed from the report alone, without a target or a link, must also keep its step.
            if check.step and all(symbol.name in self.figures for symbol in symbols(check.node)):
                steps = tree.multiply(Constant(1 / Fraction(*check.step)), value)
                yield tree.apply(Op.EQUAL, steps, tree.rounded(steps, 0, RoundingMode.FLOOR))

    def _something_is_assessed(self) -> Iterator[Node]:
        """Yield that exemptions leave something to assess in each period; else the period would not count."""
        covenant = self.party.covenant
        if not self.with_special_rows:  # these reports have no exemptions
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
                yield self.with_registered_values(tree.any_of(*applying))

    def _bounds_of_aggregates(self) -> Iterator[Node]:
        """Yield conditions that keep each number over the bloc realistic: its maximum is at least the unit's value.

        On the way, the formula of the unit's own value is stored in `aggregates`.
        """
        for name in list(self.aggregates):
            _, (kind, figure) = split_variable_name(name)  # such as "mean" and "late"
            self.aggregates[name] = self._own_value(figure)
            rejections = self._rejections(figure)
            bound = self._bound_of_aggregate(name, kind)
            if bound is None:
                continue
            is_always_alone = self.party.most_units == 1
            if kind.startswith("rank") and not is_always_alone:
                # A rejected unit ranks behind all that are compared, which is still within the bloc's size.
                # But a unit that is alone is compared with itself, and so would rank second of one.
                yield bound
            else:
                # The bound need not hold if the unit's figure is rejected, and so left out of the aggregate.
                yield tree.any_of(bound, *rejections)

    def _bound_of_aggregate(self, name: str, kind: str) -> Node | None:
        """Return what must hold of the bloc's rank, sum, mean or the like, given that the unit is one of the bloc.

        The bloc's maximum is at least the unit's own value, say. The result is None if nothing is known.
        """
        aggregate = self._unknowns[name]
        own_value = self.aggregates[name]  # None if it is not known
        most_units = self.party.most_units  # None for a bloc of any size
        if kind.startswith("rank") and most_units is not None:
            return tree.at_least(tree.constant(most_units), aggregate)  # no rank is after the last
        if own_value is None:
            return None
        least = aggregate.quantity.range.low
        is_never_negative = least is not None and least >= 0
        # A sum is at least each of its terms only if no other unit can report a negative value.
        if kind == "maximum" or (kind == "sum" and is_never_negative):
            return tree.at_least(aggregate, own_value)
        if kind == "minimum":
            return tree.at_least(own_value, aggregate)
        if kind == "mean" and is_never_negative and most_units is not None:
            # The mean times the number of units is the sum, which includes the unit's value.
            return tree.at_least(tree.multiply(tree.constant(most_units), aggregate), own_value)
        return None

    def _rejections(self, figure: str) -> list[Node]:
        """Return the special rows that reject *figure* or one behind it, and so take the unit out of its aggregates."""
        if not self.with_special_rows:
            return []
        measure, _, period = figure.partition("@")
        behind = underlying_measures(measure, self.party.covenant)
        names = (id_at_period(source, period or None) for source in behind)
        return [
            self._add_special_row(SpecialRow.INVALID, name)
            for name in names
            if name in self._rejectable_in_aggregates
        ]

    def _own_value(self, figure: str) -> Node | None:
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
            self.with_registered_values(node)
            if self._is_reported(node) and not is_compared
            else None
        )


def _reads_aggregate_of(line: Line, figure: str, covenant: Covenant) -> bool:
    """Say whether *line* reads an aggregate over the bloc of *figure*, or of something that is computed from it."""
    measure = figure.partition("@")[0]
    # `bloc:mean:late` has the role `BLOC`, and a key that ends with the measure.
    aggregated = (key[-1] for role, key in line.roles if role is Role.BLOC)
    return any(measure in underlying_measures(name, covenant) for name in aggregated)


def _is_set_by_special_row(symbol: Symbol) -> bool:
    """Say whether a special row can switch *symbol*, as a waiver does `waived:1.2/1` and an exemption `applies:1.2`."""
    role, key = split_variable_name(symbol.name)
    if role is Role.APPLIES:
        return not key[0].startswith("@")  # a registration decides on a period, such as `@h1`
    return role in (Role.WAIVED, Role.ABSENT)


def _when_rejected(line: Line) -> Unknown:
    return line.when_invalid or line.when_missing


def _may_be_claimed(item_id: str, covenant: Covenant) -> bool:
    """Say whether a report may claim an exemption from *item_id*; a registration decides on a period like `@h1`."""
    name, _, _ = item_id.partition("@")
    node = covenant.nodes.get(name)
    return bool(name) if node is None else may_be_claimed(node)


def _restricted_to_steps(quantity: Quantity, steps: list[Fraction]) -> Quantity:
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
