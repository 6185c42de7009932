"""A rule with a unit's figures filled in: the case that held, and arithmetic that comes out as printed."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from fractions import Fraction
from functools import partial

from attrs import define, field

from covenant_rules.compiled.covenant import Effect
from covenant_rules.formula.branches import BRANCHING, branches
from covenant_rules.formula.clauses import Amount, Cases, Clause, Each, Limit, points_of
from covenant_rules.formula.conditions import (
    ALWAYS,
    Compared,
    Condition,
    InBand,
    Joined,
    holds,
    is_day,
    joined,
    negated,
    quantity_of,
    simple_parts,
    value_of,
)
from covenant_rules.formula.quantity import ANY, IN_WORDS, POINTS, Quantity, Unit
from covenant_rules.formula.rounding import RoundingMode, round_exact
from covenant_rules.formula.tree import Apply, Constant, Node, Op, Symbol
from covenant_rules.scoring.statement.arithmetic import (
    arithmetic,
    is_arithmetic,
    listed,
    operation_text,
)
from covenant_rules.scoring.statement.clause_words import amount_text, band_words, stated
from covenant_rules.scoring.statement.line_clauses import LineClause
from covenant_rules.scoring.statement.numbers import (
    MAX_DECIMALS,
    MIN_DECIMALS,
    format_figure,
    format_number,
    rounded_beside,
)
from covenant_rules.text.language import Language, decimal_places, say

ABOUT = "\N{ALMOST EQUAL TO}"
Rounded = Callable[[Fraction], Fraction]


@define
class Working:
    """The steps by which one line gives one unit its points.

    Attributes:
        known: the value of each symbol of the rule.
        rounded: gives points as the account prints them.
        gives: the values that the rule computes, where these are no points.
    """

    rule: LineClause
    names: Mapping[Symbol, str]
    known: dict[Node, Fraction]
    effect: Effect
    language: Language
    rounded: Rounded
    gives: Quantity | None = None
    _steps: list[str] = field(factory=list, init=False)
    _worked: set[Node] = field(factory=set, init=False)

    def text(self) -> str:
        """Return the steps from the inside out; the last one has the points."""
        last = self._clause(self.rule.clause, self.gives, self.rounded, self.rule.subject)
        return "; ".join([*self._steps, last])

    def _say(self, key: str, *values: object) -> str:
        return say(f"clauses.{key}", self.language, *values)

    def _clause(
        self, clause: Clause, gives: Quantity | None, rounded: Rounded, subject: Node | None
    ) -> str:
        match clause:
            case Amount(formula):
                return self._amount(formula, gives, rounded)
            case Each():
                return self._clause(clause.spelt_out(), gives, rounded, subject)
            case Limit():
                return self._limited(clause, gives, rounded, subject)
        place = next(n for n, case in enumerate(clause.cases) if holds(case.condition, self.known))
        reasons = list(self._reasons(clause, place, subject))
        before = len(self._steps)
        case = self._clause(clause.cases[place].clause, gives, rounded, subject)
        # The steps of a case follow its condition.
        case = "; ".join([*self._steps[before:], case])
        del self._steps[before:]
        if not reasons:
            return case
        reason = listed(reasons, self.language)
        return case if case.startswith(f"{reason}: ") else f"{reason}: {case}"

    def _limited(
        self, limit: Limit, gives: Quantity | None, rounded: Rounded, subject: Node | None
    ) -> str:
        before = points_of(limit.clause, self.known)
        after = points_of(limit, self.known)
        if before == after:
            return self._clause(limit.clause, gives, rounded, subject)
        text = self._clause(
            limit.clause, gives, lambda value: rounded_beside(value, after), subject
        )
        size = format_figure(after, gives or POINTS, self.language, exactly=True)
        return f"{text}, {self._say('least' if after > before else 'most', size)}"

    def _amount(self, formula: Node, gives: Quantity | None, rounded: Rounded) -> str:
        if is_arithmetic(formula, self._divides):
            return self._equation(formula, rounded)
        value = value_of(formula, self.known)
        if not isinstance(formula, Constant):
            self._work(formula)
            value = rounded(value)
        if gives is None:
            return amount_text(value, self.effect, self.language)
        return format_figure(value, gives, self.language, exactly=True)

    def _reasons(self, cases: Cases, place: int, subject: Node | None) -> Iterator[str]:
        """Yield why the case at *place* applies: what is true of the unit in it, and in those that it missed."""
        case = cases.cases[place]
        found = list(self._facts(case.condition))
        if cases.overlap or case.condition == ALWAYS:
            for missed in cases.cases[:place]:
                lacking = list(self._facts(negated(missed.condition)))
                # Of many missed cases one reason each is enough; of the only one, a unit wants to know all.
                found += lacking if place == 1 else lacking[:1]
        facts = joined(found, is_all=True)
        parts = list(simple_parts(facts))
        for fact in parts:
            yield self._fact(fact, is_subject=len(parts) == 1 and fact.figure == subject)

    def _facts(self, condition: Condition) -> Iterator[Condition]:
        """Yield the comparisons by which a true *condition* holds."""
        if not isinstance(condition, Joined):
            yield condition
            return
        for member in condition.members:
            if holds(member, self.known):
                yield from self._facts(member)

    def _fact(self, fact: InBand | Compared, *, is_subject: bool) -> str:
        quantity = quantity_of(fact.figure)
        value = value_of(fact.figure, self.known)
        if isinstance(fact, InBand):
            band = fact.band
        else:
            self._work(fact.other)
            limit = value_of(fact.other, self.known)
            band = fact.side.band(limit if limit == value else _short(limit, value))
        where = band_words(band, quantity, self.language)
        if quantity.unit in IN_WORDS and quantity.unit is not Unit.DATE and value.denominator == 1:
            where = format_figure(value, quantity, self.language)
        if isinstance(fact, Compared) and isinstance(fact.other, Symbol):
            day = "_day" if quantity.unit is Unit.DATE else ""
            other = format_figure(band.limits[0], quantity, self.language, exactly=True)
            where = self._say(f"{fact.side}{day}", f"{self.names[fact.other]} ({other})")
        if isinstance(fact.figure, Symbol):
            return (
                where
                if is_subject
                else stated(self.names[fact.figure], where, quantity, self.language)
            )
        if is_arithmetic(fact.figure, self._divides):
            figure = self._equation(fact.figure, lambda result: _short(result, *band.limits))
        else:
            self._work(fact.figure)
            figure = format_figure(
                _short(value, *band.limits), quantity, self.language, exactly=True
            )
        return self._say("which_is", figure, where)

    def _divides(self, ratio: Apply) -> bool:
        return value_of(ratio.args[1], self.known) != 0

    def _equation(self, formula: Node, rounded: Rounded) -> str:
        """Return arithmetic and its result, with as many decimals as it takes to give that result."""
        parts: list[Node] = []

        def noted(part: Node) -> str:
            parts.append(part)
            return format_number(value_of(part, self.known), self.language)

        arithmetic(formula, noted, self._divides)
        for part in parts:
            self._work(part)
        result = rounded(value_of(formula, self.known))
        printed, comes_out = self._as_printed(
            formula, parts, lambda value: rounded(value) == result
        )

        def number(part: Node) -> str:
            return format_number(value_of(part, printed), self.language, exactly=True)

        sign = "=" if comes_out == result else ABOUT
        shown = format_number(result, self.language, exactly=True)
        return f"{arithmetic(formula, number, self._divides)} {sign} {shown}"

    def _as_printed(
        self, formula: Node, parts: list[Node], is_right: Callable[[Fraction], bool]
    ) -> tuple[dict[Node, Fraction], Fraction]:
        """Return the shortest decimals for *parts* with which *formula* is right, and what it gives with them."""
        exact: dict[Node, Fraction] = {
            part: value_of(part, self.known) for part in parts if not isinstance(part, Constant)
        }
        for decimals in range(MIN_DECIMALS, MAX_DECIMALS + 1):
            printed = {part: _to_decimals(value, decimals) for part, value in exact.items()}
            values = dict(printed)
            try:
                result = value_of(formula, values)
            except ZeroDivisionError:
                continue
            computed = (node for node in values if node not in printed and isinstance(node, Apply))
            divides_alike = all(
                self._divides(node) == bool(value_of(node.args[1], values))
                for node in computed
                if node.op is Op.RATIO
            )
            if divides_alike and is_right(result):
                return printed, result
        return exact, value_of(formula, self.known)

    def _work(self, part: Node) -> None:
        """Add the steps that give the value of *part*, unless it is a figure or was worked already."""
        if not isinstance(part, Apply) or part in self._worked:
            return
        self._worked.add(part)
        if is_arithmetic(part, self._divides):
            step = self._equation(part, _short)
        elif part.op in BRANCHING:
            step = self._clause(branches(part), ANY, _short, None)
        else:
            step = self._operation(part)
        self._steps.append(step)

    def _operation(self, node: Apply) -> str:
        for arg in node.args:
            if not is_arithmetic(arg, self._divides):
                self._work(arg)
        value = value_of(node, self.known)
        result = _short(value)
        printed, _ = self._as_printed(node, list(node.args), lambda other: _short(other) == result)
        beside = next((quantity_of(arg) for arg in node.args if is_day(arg)), ANY)
        operands = []
        for arg in node.args:
            shown = value_of(arg, printed)
            quantity = quantity_of(arg, beside)
            text = format_figure(
                shown, quantity if quantity.unit is Unit.DATE else ANY, self.language, exactly=True
            )
            if is_arithmetic(arg, self._divides):
                equation = self._equation(arg, partial(_rounded_like, shown))
                if len(node.args) == 1:
                    text = equation
                else:
                    self._steps.append(equation)
            operands.append(text)
        shown_result = format_figure(result, beside if is_day(node) else ANY, self.language)
        return self._say("gives", operation_text(node, operands, self.language), shown_result)


def _to_decimals(value: Fraction, decimals: int) -> Fraction:
    """Return a figure as it was reported, and a quotient at so many decimals."""
    if decimal_places(value) is not None:
        return value
    return round_exact(value, decimals, RoundingMode.HALF_UP)


def _rounded_like(shown: Fraction, value: Fraction) -> Fraction:
    decimals = decimal_places(shown)
    if decimals is None:
        return value
    return round_exact(value, max(decimals, MIN_DECIMALS), RoundingMode.HALF_UP)


def _short(value: Fraction, *limits: Fraction) -> Fraction:
    """Return *value* with few decimals, yet on its side of zero and of each limit."""
    if value in limits:
        return value
    return rounded_beside(value, Fraction(0), *limits)
