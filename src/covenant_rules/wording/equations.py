"""Arithmetic with a unit's figures, in as many decimals as it takes to come out as printed."""

from __future__ import annotations

from collections.abc import Callable
from fractions import Fraction
from functools import partial

from attrs import define, field

from covenant_rules.compiled.printed_numbers import (
    MAX_DECIMALS,
    MIN_DECIMALS,
    format_figure,
    format_number,
    printed_points,
    round_without_crossing,
)
from covenant_rules.formula.interval import Interval
from covenant_rules.formula.quantity import ANY, Unit
from covenant_rules.formula.rounding import RoundingMode, round_exact
from covenant_rules.formula.tree import ONE, ZERO, Apply, Constant, Node, Op, Symbol, arrange
from covenant_rules.model.terms import Rounding
from covenant_rules.text.language import Language, decimal_places, key_for_count, say
from covenant_rules.wording.arithmetic import (
    arithmetic,
    is_arithmetic,
    operation_text,
    under_absolute_value,
)
from covenant_rules.wording.branches import BRANCHING
from covenant_rules.wording.clauses import quotient
from covenant_rules.wording.conditions import DAYS, is_day, quantity_of, value_of

ABOUT = "\N{ALMOST EQUAL TO}"
_STEPPED = (Op.MINIMUM, Op.MAXIMUM, Op.ROUND, Op.STEPS)
Rounded = Callable[[Fraction], Fraction]


@define
class Equations:
    """The arithmetic of one working.

    Attributes:
        known: the value of each symbol of the rule.
        word_choice: words a choice between cases that stands inside the arithmetic.
        steps: the inner results that were worked out so far.
    """

    known: dict[Node, Fraction]
    language: Language
    word_choice: Callable[[Apply], str]
    steps: list[str] = field(factory=list, init=False)
    _worked: set[Node] = field(factory=set, init=False)

    def _say(self, key: str, *values: object) -> str:
        return say(f"clauses.{key}", self.language, *values)

    def without_idle_parts(self, node: Node) -> Node:
        """Return *node* without a limit, a factor or a worked term that changes nothing for this unit."""
        match node:
            case Apply(Op.MULTIPLY, (Apply(Op.SUBTRACT | Op.RATIO) as steps, Constant(1))):
                return steps
        if not isinstance(node, Apply) or node.op not in (Op.MINIMUM, Op.MAXIMUM, Op.ADD):
            return node
        try:
            values = [value_of(arg, self.known) for arg in node.args]
        except ZeroDivisionError:  # it lies in a branch that is not taken
            return node
        if node.op is Op.ADD:
            terms = [
                term
                for term, value in zip(node.args, values, strict=True)
                if value or not _needs_steps(term)
            ]
            if not any(values):
                return node
            return terms[0] if len(terms) == 1 else Apply(Op.ADD, tuple(terms))
        free = [arg for arg in node.args if not isinstance(arg, Constant)]
        if len(free) == 1 and value_of(free[0], self.known) == value_of(node, self.known):
            return free[0]
        return node

    def divides(self, ratio: Apply) -> bool:
        """Return whether the denominator of *ratio* is not zero for this unit."""
        return value_of(ratio.args[1], self.known) != 0

    def equation(self, formula: Node, rounded: Rounded) -> str:
        """Return arithmetic and its result, with as many decimals as it takes to give that result."""
        parts: list[Node] = []

        def noted(part: Node) -> str:
            parts.append(part)
            return format_number(value_of(part, self.known), self.language)

        arithmetic(formula, noted, self.divides)
        for part in parts:
            self.work(part)
        result = rounded(value_of(formula, self.known))
        printed, comes_out = self._as_printed(
            formula, parts, lambda value: rounded(value) == result
        )

        def number(part: Node) -> str:
            return format_number(value_of(part, printed), self.language, exactly=True)

        sign = "=" if comes_out == result else ABOUT
        shown = format_number(result, self.language, exactly=True)
        return f"{arithmetic(formula, number, self.divides)} {sign} {shown}"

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
                self.divides(node) == bool(value_of(node.args[1], values))
                for node in computed
                if node.op is Op.RATIO
            )
            if divides_alike and is_right(result):
                return printed, result
        return exact, value_of(formula, self.known)

    def work(self, part: Node) -> None:
        """Add the steps that give the value of *part*, unless it is a figure or was worked already."""
        if not isinstance(part, Apply) or part in self._worked:
            return
        self._worked.add(part)
        signed = under_absolute_value(part)
        if isinstance(signed, Symbol):
            if self.known[signed] >= 0:
                return
            shown = format_number(self.known[signed], self.language, exactly=True)
            size = format_number(-self.known[signed], self.language, exactly=True)
            step = self._say("is", self._say("absolute", shown), size)
        elif is_arithmetic(part, self.divides):
            step = self.equation(part, shortened)
        elif part.op in BRANCHING:
            step = self.word_choice(part)
        elif part.op is Op.STEPS:
            step = self._whole_steps(part)
        else:
            step = self._operation(part)
        if step != format_number(value_of(part, self.known), self.language, exactly=True):
            self.steps.append(step)

    def _whole_steps(self, node: Apply) -> str:
        figure, start, step = node.args
        count = figure if start == ZERO else Apply(Op.SUBTRACT, (figure, start))
        if step != ONE:
            count = quotient(count, step)
        whole = value_of(node, self.known)
        if is_arithmetic(count, self.divides):
            text = self.equation(count, lambda value: shortened(value, whole, whole + 1))
        else:
            self.work(count)
            shown = shortened(value_of(count, self.known), whole, whole + 1)
            text = format_number(shown, self.language, exactly=True)
        if value_of(count, self.known) == whole:
            return text
        key = key_for_count("whole_count", whole) if whole else "no_whole_step"
        return self._say(key, text, format_number(whole, self.language))

    def _operation(self, node: Apply) -> str:
        for arg in node.args:
            if not is_arithmetic(arg, self.divides):
                self.work(arg)
        value = value_of(node, self.known)
        result = shortened(value)
        printed, _ = self._as_printed(
            node, list(node.args), lambda other: shortened(other) == result
        )
        beside = next((quantity_of(arg) for arg in node.args if is_day(arg)), ANY)
        free = [arg for arg in node.args if not isinstance(arg, Constant)]
        operands = []
        for arg in node.args:
            shown = value_of(arg, printed)
            quantity = quantity_of(arg, beside)
            text = format_figure(
                shown, quantity if quantity.unit is Unit.DATE else ANY, self.language, exactly=True
            )
            if is_arithmetic(arg, self.divides):
                equation = self.equation(arg, partial(_rounded_like, shown))
                if len(free) == 1:
                    text = equation
                else:
                    self.steps.append(equation)
            operands.append(text)
        shown_result = format_figure(result, beside if is_day(node) else ANY, self.language)
        if node.op in (Op.MINIMUM, Op.MAXIMUM, Op.ROUND) and len(free) == 1:
            operand = operands[node.args.index(free[0])]
            if value_of(free[0], self.known) == value:
                return operand
            if node.op is not Op.ROUND:
                return self._say(f"held_{node.op}", operand, shown_result)
        if node.op is Op.SUBTRACT and not is_day(node):
            days = format_figure(result, DAYS, self.language)
            return self._say("days_counted" if value >= 0 else "days_before", *operands, days)
        return self._say("gives", operation_text(node, operands, self.language), shown_result)


def equation_text(
    formula: Node, known: dict[Node, Fraction], rounding: Rounding, language: Language
) -> str:
    """Return arithmetic without choices, and its result as an account prints points."""
    equations = Equations(known, language, word_choice=repr)
    last = equations.equation(
        formula,
        lambda points: printed_points(Interval.point(points), rounding).exact or Fraction(0),
    )
    return "; ".join([*equations.steps, last])


def _needs_steps(term: Node) -> bool:
    """Return whether *term* takes steps of its own, none of which says what the unit missed."""
    operators = {node.op for node in arrange([term]) if isinstance(node, Apply)}
    return operators.isdisjoint(BRANCHING) and not operators.isdisjoint(_STEPPED)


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


def shortened(value: Fraction, *limits: Fraction) -> Fraction:
    """Return *value* with few decimals, yet on its side of zero and of each limit."""
    if value in limits:
        return value
    return round_without_crossing(value, Fraction(0), *limits)
