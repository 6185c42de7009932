"""Print a formula with one unit's figures, such as "30 × 82.5 / 90 = 27.5".

A reader must be able to redo the arithmetic, so a number gets as many decimals as it takes to come out as printed.
A formula is a tree of a `Constant`, a `Symbol`, or an `Apply` of an operator to its `args`. What is *arithmetic* is
printed with signs. Anything else in it is a *part*, which is printed as its value; an operator such as a minimum is
first worked out in a *step* of its own. `Op.RATIO` is a division that also has a value for a divisor of 0.
"""

from __future__ import annotations

from collections.abc import Callable
from fractions import Fraction
from functools import partial

from attrs import define, field

from covenant_rules._common.language import Language, decimal_places, key_for_count, say
from covenant_rules._engine.compiled.printed_numbers import (
    MAX_DECIMALS,
    MIN_DECIMALS,
    format_figure,
    format_number,
    printed_points,
    round_without_crossing,
)
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.quantity import ANY, Quantity, Unit
from covenant_rules._engine.formula.rounding import RoundingMode, round_exact
from covenant_rules._engine.formula.tree import (
    ONE,
    ZERO,
    Apply,
    Constant,
    Node,
    Op,
    Symbol,
    arrange,
)
from covenant_rules._engine.model.terms import Rounding
from covenant_rules._explain.rules.arithmetic import (
    arithmetic,
    is_arithmetic,
    operation_text,
    under_absolute_value,
)
from covenant_rules._explain.rules.branches import BRANCHING
from covenant_rules._explain.rules.clauses import quotient
from covenant_rules._explain.rules.conditions import DAYS, TALLY, is_day, quantity_of, value_of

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

    def without_needless_parts(self, node: Node) -> Node:
        """Return *node* without a factor of 1, a term of 0 or a limit that would only lengthen this unit's working."""
        match node:
            # "(75 − 70) × 1" becomes "75 − 70". But "3 × 1" stays, since a bare 3 would be no equation.
            case Apply(Op.MULTIPLY, (Apply(Op.SUBTRACT | Op.RATIO) as count, Constant(1))):
                return count
            case Apply(Op.MULTIPLY, (Constant(1), share)):  # of a proportion
                return share
        if (
            not isinstance(node, Apply)
            or node.op not in (Op.MINIMUM, Op.MAXIMUM, Op.ADD)
            or node.data
        ):
            return node
        try:
            values = [value_of(arg, self.known) for arg in node.args]
        except ZeroDivisionError:  # it lies in a branch that is not taken
            return node
        if node.op is Op.ADD:
            return _without_laborious_zeros(node, values)
        # `min(x, 10)` is just x while x stays within the limit.
        figures = [arg for arg in node.args if not isinstance(arg, Constant)]
        if len(figures) == 1 and value_of(figures[0], self.known) == value_of(node, self.known):
            return figures[0]
        return node

    def is_printed_with_signs(self, node: Node) -> bool:
        """Say whether *node* is arithmetic. A ratio whose divisor is 0 for this unit needs words instead of a "/"."""
        return is_arithmetic(node, self._has_nonzero_divisor)

    def _has_nonzero_divisor(self, ratio: Apply) -> bool:
        return value_of(ratio.args[1], self.known) != 0

    def equation(self, formula: Node, rounded: Rounded) -> str:
        """Return "10 × 2 / 3 ≈ 6.67", with the result as *rounded* prints it, and add the steps of its parts."""
        parts: list[Node] = []

        def collect(part: Node) -> str:
            parts.append(part)
            return format_number(value_of(part, self.known), self.language)

        # Print it once just to collect its parts. A bracket that prints too long becomes a part too.
        arithmetic(formula, collect, self._has_nonzero_divisor)
        for part in parts:
            self.add_steps(part)
        # Print the parts with enough decimals for a reader who redoes the arithmetic to get the same result.
        result = rounded(value_of(formula, self.known))
        printed_values, readers_result = self._with_enough_decimals(parts, formula, rounded, result)

        def number(part: Node) -> str:
            return format_number(value_of(part, printed_values), self.language, exactly=True)

        sign = "=" if readers_result == result else ABOUT
        result_text = format_number(result, self.language, exactly=True)
        return f"{arithmetic(formula, number, self._has_nonzero_divisor)} {sign} {result_text}"

    def _with_enough_decimals(
        self, parts: list[Node], formula: Node, rounded: Rounded, result: Fraction
    ) -> tuple[dict[Node, Fraction], Fraction]:
        """Return the values to print for *parts*, and what a reader gets who computes *formula* from them.

        They have the fewest decimals with which the reader's number, once *rounded*, is the *result*.
        If no number of decimals will do, they stay exact.
        """
        exact: dict[Node, Fraction] = {
            part: value_of(part, self.known) for part in parts if not isinstance(part, Constant)
        }
        for decimals in range(MIN_DECIMALS, MAX_DECIMALS + 1):
            printed = {part: _to_decimals(value, decimals) for part, value in exact.items()}
            readers_values = dict(printed)  # `value_of` adds each node that it computes
            try:
                readers_result = value_of(formula, readers_values)
            except ZeroDivisionError:
                continue
            # Rounding must not turn a divisor into 0, or one that is 0 into something.
            computed = [node for node in readers_values if node not in printed]
            keeps_divisors = all(
                self._has_nonzero_divisor(node) == (value_of(node.args[1], readers_values) != 0)
                for node in computed
                if isinstance(node, Apply) and node.op is Op.RATIO
            )
            if keeps_divisors and rounded(readers_result) == result:
                return printed, readers_result
        return exact, value_of(formula, self.known)

    def add_steps(self, part: Node) -> None:
        """Add the steps that give the value of *part*, unless it is a figure or was worked out already.

        A step is a line such as "the least of 3 and 5, which gives 3". It is appended to `steps`, which are printed
        before the equation that uses the value.
        """
        if not isinstance(part, Apply) or part in self._worked:
            return
        self._worked.add(part)
        signed = under_absolute_value(part)
        if isinstance(signed, Symbol):
            # The absolute value is the figure itself, which needs no step.
            if self.known[signed] >= 0:
                return
            # "the absolute value of −3 is 3"
            negative = format_number(self.known[signed], self.language, exactly=True)
            size = format_number(-self.known[signed], self.language, exactly=True)
            step = self._say("is", self._say("absolute", negative), size)
        elif self.is_printed_with_signs(part):
            step = self.equation(part, shortened)
        elif part.op in BRANCHING or part.data == TALLY:
            step = self.word_choice(part)
        elif part.op is Op.STEPS:
            step = self._whole_steps(part)
        else:
            step = self._operation(part)
        # A step that is only the number says nothing.
        if step != format_number(value_of(part, self.known), self.language, exactly=True):
            self.steps.append(step)

    def _whole_steps(self, node: Apply) -> str:
        """Return how many whole steps a figure lies above a start: "(97 − 90) / 2 = 3.5, or 3 full steps"."""
        figure, start, step = node.args
        distance = figure if start == ZERO else Apply(Op.SUBTRACT, (figure, start))
        formula = distance if step == ONE else quotient(distance, step)
        whole = value_of(node, self.known)

        def rounded(count: Fraction) -> Fraction:
            """Round *count*, but not onto a whole number: 3.999 is 3 full steps, and must not read 4."""
            return shortened(count, whole, whole + 1)

        if self.is_printed_with_signs(formula):
            text = self.equation(formula, rounded)
        else:  # a bare figure, or an operator such as a minimum, which is worked out before
            self.add_steps(formula)
            count = rounded(value_of(formula, self.known))
            text = format_number(count, self.language, exactly=True)
        # Nothing is cut off, so "or 3 full steps" would repeat the number.
        if value_of(formula, self.known) == whole:
            return text
        key = key_for_count("whole_count", whole) if whole else "no_whole_step"
        return self._say(key, text, format_number(whole, self.language))

    def _operation(self, node: Apply) -> str:
        """Return an operator that has no sign with its result, such as "the least of 3 and 5, which gives 3"."""
        # Inner operators get their steps first. Arithmetic is worked out by `_operand_texts` below.
        for arg in node.args:
            if not self.is_printed_with_signs(arg):
                self.add_steps(arg)
        value = value_of(node, self.known)
        result = shortened(value)
        date_quantity = next((quantity_of(arg) for arg in node.args if is_day(arg)), ANY)
        operands = self._operand_texts(node, date_quantity)
        result_text = format_figure(result, date_quantity if is_day(node) else ANY, self.language)
        figures = [arg for arg in node.args if not isinstance(arg, Constant)]
        is_limit = node.op in (Op.MINIMUM, Op.MAXIMUM)
        if len(figures) == 1 and (is_limit or node.op is Op.ROUND):
            (figure,) = figures
            operand = operands[node.args.index(figure)]
            if value_of(figure, self.known) == value:  # the limit or the rounding changes nothing
                return operand
            if is_limit:  # "7, counted as at most 5"; a rounding has no such short words
                return self._say(f"held_{node.op}", operand, result_text)
        # Only a difference with a date in it has no sign, and comes here.
        is_days_between_dates = node.op is Op.SUBTRACT and not is_day(node)
        if is_days_between_dates:  # "FIRST to LAST is 3 days"
            days = format_figure(result, DAYS, self.language)
            return self._say("days_counted" if value >= 0 else "days_before", *operands, days)
        return self._say("gives", operation_text(node, operands, self.language), result_text)

    def _operand_texts(self, node: Apply, date_quantity: Quantity) -> list[str]:
        """Return each argument of an operator as a bare number, a date or an equation; this may append to `steps`.

        *date_quantity* is that of any date among them, by which a constant may be a date too.
        """
        # A reader who applies the operator to the printed numbers must get its printed result.
        result = shortened(value_of(node, self.known))
        printed_values, _ = self._with_enough_decimals(list(node.args), node, shortened, result)
        figure_count = sum(not isinstance(arg, Constant) for arg in node.args)
        operands = []
        for arg in node.args:
            value = value_of(arg, printed_values)
            quantity = quantity_of(arg, beside=date_quantity)
            if quantity.unit is not Unit.DATE:
                quantity = ANY
            text = format_figure(value, quantity, self.language, exactly=True)
            if self.is_printed_with_signs(arg):
                to_same_decimals = partial(rounded_like, value)
                equation = self.equation(arg, rounded=to_same_decimals)
                if figure_count == 1:  # it stands in place: "2 × 4 = 8, counted as at most 5"
                    text = equation
                else:  # each of several is worked out in a step before
                    self.steps.append(equation)
            operands.append(text)
        return operands


def equation_text(
    formula: Node, known: dict[Node, Fraction], rounding: Rounding, language: Language
) -> str:
    """Return arithmetic without choices, and its result as an account prints points."""

    def as_points(points: Fraction) -> Fraction:
        # The range of a single number is always exact, which its type does not show.
        return printed_points(Interval.point(points), rounding).exact or Fraction(0)

    # The formula has no choices, so `word_choice` is never called.
    equations = Equations(known, language, word_choice=repr)
    last = equations.equation(formula, as_points)
    return "; ".join([*equations.steps, last])


def _without_laborious_zeros(total: Apply, values: list[Fraction]) -> Node:
    """Return a sum without those terms whose *values* are 0, and which would take steps of their own to work out."""
    if not any(values):  # something must remain to be shown
        return total
    terms = [
        term
        for term, value in zip(total.args, values, strict=True)
        if value or not _needs_steps(term)
    ]
    return terms[0] if len(terms) == 1 else Apply(Op.ADD, tuple(terms))


def _needs_steps(term: Node) -> bool:
    """Say whether *term* has a limit, rounding or whole steps to work out, but no case that says what was missed."""
    operators = {node.op for node in arrange([term]) if isinstance(node, Apply)}
    return operators.isdisjoint(BRANCHING) and not operators.isdisjoint(_STEPPED)


def _to_decimals(value: Fraction, decimals: int) -> Fraction:
    """Return *value* at so many *decimals* if its own never end; a reported figure stays as it is."""
    if decimal_places(value) is not None:
        return value
    return round_exact(value, decimals, RoundingMode.HALF_UP)


def rounded_like(shown: Fraction, value: Fraction) -> Fraction:
    """Return *value* in as many decimals as *shown* has, and at least the usual ones."""
    decimals = decimal_places(shown)
    if decimals is None:
        return value
    return round_exact(value, max(decimals, MIN_DECIMALS), RoundingMode.HALF_UP)


def shortened(value: Fraction, *limits: Fraction) -> Fraction:
    """Return *value* with few decimals, yet on its side of zero and of each limit."""
    if value in limits:
        return value
    return round_without_crossing(value, Fraction(0), *limits)
