"""A rule with a unit's figures filled in: the case that held, and arithmetic that comes out as printed."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from fractions import Fraction
from functools import partial

from attrs import define, evolve, field

from covenant_rules.compiled.covenant import Effect
from covenant_rules.formula.branches import BRANCHING, branches, with_choice_outside
from covenant_rules.formula.clauses import Amount, Cases, Clause, Each, Limit, points_of, quotient
from covenant_rules.formula.conditions import (
    ALWAYS,
    DAYS,
    PERCENT,
    Compared,
    Condition,
    InBand,
    Joined,
    holds,
    in_band,
    is_day,
    joined,
    negated,
    quantity_of,
    simple_parts,
    value_of,
)
from covenant_rules.formula.quantity import ANY, IN_WORDS, POINTS, Quantity, Unit
from covenant_rules.formula.rounding import RoundingMode, round_exact
from covenant_rules.formula.table import Band
from covenant_rules.formula.tree import Apply, Constant, Node, Op, Symbol, arrange, rewrite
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
    is_named,
    rounded_beside,
)
from covenant_rules.text.language import Language, decimal_places, say

ABOUT = "\N{ALMOST EQUAL TO}"
_STEPPED = (Op.MINIMUM, Op.MAXIMUM, Op.ROUND, Op.STEPS)
Rounded = Callable[[Fraction], Fraction]


@define
class Working:
    """The steps by which one line gives one unit its points.

    Attributes:
        known: the value of each symbol of the rule.
        rounded: gives points as the account prints them.
        gives: the values that the rule computes, where these are no points.
        repeats_figures: whether a case shows the figure that falls in it.
    """

    rule: LineClause
    names: Mapping[Symbol, str]
    known: dict[Node, Fraction]
    effect: Effect
    language: Language
    rounded: Rounded
    gives: Quantity | None = None
    repeats_figures: bool = True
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
                return self._amount(formula, gives, rounded, subject)
            case Each(rate=Constant(rate), base=Constant(base), is_of_base=True):
                return self._clause(self._in_points(clause, rate, base), gives, rounded, subject)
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

    def _in_points(self, each: Each, rate: Fraction, base: Fraction) -> Each:
        """Return steps of a per cent of the *base* as steps of points, and add how these follow."""
        points = base * rate / 100
        amounts = [
            format_figure(value, quantity, self.language, exactly=True)
            for value, quantity in ((rate, PERCENT), (base, POINTS), (points, POINTS))
        ]
        if points_of(each, self.known) != base:
            self._steps.append(self._say("rate_of_base", *amounts))
        return evolve(each, rate=Constant(points), is_of_base=False)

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

    def _amount(
        self, formula: Node, gives: Quantity | None, rounded: Rounded, subject: Node | None
    ) -> str:
        choice = with_choice_outside(formula)
        if isinstance(choice, Apply) and choice.op in BRANCHING:
            return self._clause(branches(choice), gives, rounded, subject)
        formula = rewrite(formula, self._without_idle_parts)
        if is_arithmetic(formula, self._divides):
            return self._equation(formula, rounded)
        value = value_of(formula, self.known)
        if not isinstance(formula, Constant):
            self._work(formula)
            value = rounded(value)
        if gives is None:
            return amount_text(value, self.effect, self.language)
        return format_figure(value, gives, self.language, exactly=True)

    def _without_idle_parts(self, node: Node) -> Node:
        """Return *node* without a limit or a worked term that changes nothing for this unit."""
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
        parts = [fact for fact in parts if not self._only_allows_a_share(fact)] or parts
        for part in parts:
            fact = part
            if isinstance(part, Compared) and part.other == self.rule.subject:
                fact = part.mirrored()
            yield self._fact(fact, is_subject=len(parts) == 1 and fact.figure == subject)

    def _only_allows_a_share(self, fact: InBand | Compared) -> bool:
        """Return whether *fact* says no more than that the whole of a share is above zero."""
        if not isinstance(fact, InBand) or not isinstance(fact.figure, Symbol):
            return False
        if fact != in_band(fact.figure, Band(Fraction(0), with_low=False)):
            return False
        makings = (source.making for source in self.rule.figures.values())
        wholes = [making.parts[1].node for making in makings if making and making.kind == "ratio"]
        return self.rule.figures[fact.figure].node in wholes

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
            return self._placed(fact, band, where, is_subject=is_subject)
        formula = rewrite(fact.figure, self._without_idle_parts)
        if is_arithmetic(formula, self._divides):
            figure = self._equation(formula, lambda result: _short(result, *band.limits))
        else:
            figure = self._worked_figure(fact.figure, _short(value, *band.limits))
        return self._say("which_is", figure, where)

    def _worked_figure(self, figure: Node, shown: Fraction) -> str:
        """Return the value of a computed *figure*; its last step stands for it where that ends on the same number."""
        before = len(self._steps)
        self._work(figure)
        is_operation = isinstance(figure, Apply) and figure.op not in BRANCHING
        if is_operation and len(self._steps) > before and self.known[figure].denominator == 1:
            return self._steps.pop()
        return format_figure(shown, quantity_of(figure), self.language, exactly=True)

    def _placed(self, fact: InBand | Compared, band: Band, where: str, *, is_subject: bool) -> str:
        """Return that the figure of *fact* lies *where*, with its value unless those words give it."""
        assert isinstance(fact.figure, Symbol)
        quantity = fact.figure.quantity
        if is_subject and not self.repeats_figures:
            return where
        name = self._say("result") if is_subject else self.names[fact.figure]
        value = self.known[fact.figure]
        if decimal_places(value) is None:
            value = _short(value, *band.limits)
        shown = format_figure(value, quantity, self.language, exactly=True)
        is_told = is_named(quantity) or where in (shown, self._say("exactly", shown))
        if is_told or not self.repeats_figures:
            return stated(name, where, quantity, self.language)
        if isinstance(fact, Compared):
            return stated(f"{name} ({shown})", where, quantity, self.language)
        if is_subject and quantity.unit is not Unit.DATE:
            return self._say("result_in_band", shown, where)
        return self._say("figure_in_band", name, shown, where)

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
        elif part.op is Op.STEPS:
            step = self._whole_steps(part)
        else:
            step = self._operation(part)
        if step != format_number(value_of(part, self.known), self.language, exactly=True):
            self._steps.append(step)

    def _whole_steps(self, node: Apply) -> str:
        figure, start, step = node.args
        count = quotient(Apply(Op.SUBTRACT, (figure, start)), step)
        whole = value_of(node, self.known)
        text = self._equation(count, lambda value: _short(value, whole, whole + 1))
        if value_of(count, self.known) == whole:
            return text
        return self._say("whole_count", text, format_number(whole, self.language))

    def _operation(self, node: Apply) -> str:
        for arg in node.args:
            if not is_arithmetic(arg, self._divides):
                self._work(arg)
        value = value_of(node, self.known)
        result = _short(value)
        printed, _ = self._as_printed(node, list(node.args), lambda other: _short(other) == result)
        beside = next((quantity_of(arg) for arg in node.args if is_day(arg)), ANY)
        free = [arg for arg in node.args if not isinstance(arg, Constant)]
        operands = []
        for arg in node.args:
            shown = value_of(arg, printed)
            quantity = quantity_of(arg, beside)
            text = format_figure(
                shown, quantity if quantity.unit is Unit.DATE else ANY, self.language, exactly=True
            )
            if is_arithmetic(arg, self._divides):
                equation = self._equation(arg, partial(_rounded_like, shown))
                if len(free) == 1:
                    text = equation
                else:
                    self._steps.append(equation)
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


def _short(value: Fraction, *limits: Fraction) -> Fraction:
    """Return *value* with few decimals, yet on its side of zero and of each limit."""
    if value in limits:
        return value
    return rounded_beside(value, Fraction(0), *limits)
