"""Word the figures and the conditions of an outline, in which figures go by their titles and not by letters."""

from __future__ import annotations

from fractions import Fraction

from attrs import define, field

from covenant_rules._engine.compiled.covenant import Effect
from covenant_rules._engine.compiled.printed_numbers import has_named_values
from covenant_rules._engine.formula.quantity import ANY, Quantity, Unit
from covenant_rules._engine.formula.rounding import RoundingMode
from covenant_rules._engine.formula.table import Band
from covenant_rules._engine.formula.tree import Apply, Constant, Node, Op, Symbol
from covenant_rules._explain.rules.arithmetic import listed
from covenant_rules._explain.rules.clause_words import (
    MOST_MENTIONS,
    ClauseWords,
    band_words,
    figure_is,
)
from covenant_rules._explain.rules.clauses import SUBTOTAL
from covenant_rules._explain.rules.compound_figures import compound_of, figure_quantity, has_name
from covenant_rules._explain.rules.conditions import (
    PERCENT,
    Condition,
    FigureComparison,
    InBand,
    Joined,
    condition_of,
    is_tally,
    quantity_of,
)
from covenant_rules._explain.rules.folding import is_short, product_of
from covenant_rules._explain.rules.premises import whole_numbers_of
from covenant_rules._explain.rules.title_phrases import answer_text, is_benchmark


@define
class ConditionWords(ClauseWords):
    """Adds names for compound figures, tallies and the subtotal, and an office's phrases for conditions."""

    _tallies: set[Node] = field(factory=set, init=False)

    def __attrs_post_init__(self) -> None:
        key = "subtotal" if self.effect is Effect.AWARD else f"subtotal_{self.effect}"
        self.names = {**self.names, SUBTOTAL: self._say(key)}

    def operand(self, node: Node, beside: Quantity = ANY) -> str:
        """Return a figure by its name, also one that is made of others; else a formula or a number."""
        if is_tally(node):
            return self._tally(node)
        compound = compound_of(node)
        if compound is None:
            return super().operand(node, beside)
        names = [self.operand(operand) for operand in compound.operands]
        if compound.kind in ("difference_of", "days_between"):
            return self._say(compound.kind, *names)
        return self._say(compound.kind, listed(names, self.language))

    def _tally(self, tally: Apply) -> str:
        """Return "the number of conditions met", with their list unless it is the only one, and was given before."""
        if self._tallies == {tally}:
            return self._say("tally")
        self._tallies.add(tally)
        tests = (self._condition(condition_of(test), subject=None) for test in tally.args)
        return self._say("tally_of", "; ".join(tests), len(tally.args))

    def _operator_in_words(self, node: Apply) -> str:
        return self._tally(node) if is_tally(node) else super()._operator_in_words(node)

    def _benchmark(self, node: Node, beside: Quantity) -> str:
        """Return what a figure is held against; `0.8 * plan` is "80 % of “Plan”"."""
        match node:
            case Apply(Op.ROUND, (exact,), (0, RoundingMode.FLOOR | RoundingMode.CEILING as mode)):
                if isinstance(product_of(exact).core, Symbol):
                    return self._say(f"to_{mode}", self._benchmark(exact, beside))
        product = product_of(node)
        is_part = isinstance(product.core, Symbol) and 0 < product.rate < 1
        if is_part and is_short(product.rate) and not has_named_values(quantity_of(product.core)):
            share = self.operand(Constant(100 * product.rate), PERCENT)
            return self._say("per_cent_of", share, self.operand(product.core))
        return self.operand(node, beside)

    def _should_swap(self, figure: Node, other: Node) -> bool:
        """Say whether a sentence on two figures is really about the *other*, as in `required - held`."""
        if not isinstance(other, Symbol):
            return False
        if not isinstance(figure, Symbol):  # `0.8 * due <= done` is about what is done
            is_result = self.rule.line is not None and other.name in self.rule.line.sources
            return (
                is_result
                and not has_name(figure)
                and not is_benchmark(self.names[other], self.language)
            )
        # A share is the unit's result, even if its name has the word "plan" for its whole.
        if self._is_share(figure) or self._is_share(other):
            return not self._is_share(figure)
        # "“Held” is below “Required”" reads better than "“Required” is above “Held”".
        figure_is_benchmark = is_benchmark(self.names[figure], self.language)
        if figure_is_benchmark != is_benchmark(self.names[other], self.language):
            return figure_is_benchmark
        # The titles do not decide, so the sentence is about the earlier of the rule's parameters.
        parameters = self.rule.line.sources if self.rule.line else ()
        for parameter in parameters:
            if parameter in (figure.name, other.name):
                return parameter != figure.name
        return False

    def _is_share(self, figure: Symbol) -> bool:
        source = self.rule.figures.get(figure)
        return source is not None and source.making is not None and source.making.kind == "ratio"

    def _condition(self, condition: Condition, subject: Node | None) -> str:
        if isinstance(condition, InBand):
            return self._in_band(condition, subject)
        if isinstance(condition, FigureComparison):
            return self._comparison(condition)
        if same := self._same_for_all(condition):
            return same
        # A "not" at the beginning could be taken for that of all members.
        members = tuple(sorted(condition.members, key=_is_no))
        return super()._condition(Joined(members, condition.is_all), subject)

    def _in_band(self, test: InBand, subject: Node | None) -> str:
        quantity = figure_quantity(test.figure)
        predicate = band_words(as_counted(test.band, quantity), quantity, self.language)
        if test.figure == subject:
            return predicate
        name = self.operand(test.figure)
        if is_answer(test.figure):
            return answer_text(name, self.language, is_yes=is_yes(test))
        return figure_is(name, predicate, quantity, self.language)

    def _comparison(self, test: FigureComparison) -> str:
        if self._should_swap(test.figure, test.other):
            test = test.mirrored()
        quantity = quantity_of(test.figure)
        name = self.operand(test.figure)
        day = "_day" if quantity.unit is Unit.DATE else ""
        predicate = self._say(f"{test.side}{day}", self._benchmark(test.other, quantity))
        return figure_is(name, predicate, quantity, self.language)

    def _same_for_all(self, condition: Joined) -> str:
        """Return "A, B and C are all 90 % or more"; "" unless *condition* asks the same of three figures or more."""
        tests = [
            test
            for test in condition.members
            if isinstance(test, InBand) and isinstance(test.figure, Symbol)
        ]
        is_long = len(tests) == len(condition.members) > MOST_MENTIONS
        demands = {(test.band, quantity_of(test.figure)) for test in tests}
        if not condition.is_all or not is_long or len(demands) > 1 or is_answer(tests[0].figure):
            return ""
        names = listed([self.operand(test.figure) for test in tests], self.language)
        return self._say("all_are", names, self._in_band(tests[0], subject=tests[0].figure))


def is_answer(figure: Node) -> bool:
    """Say whether *figure* is a question that is answered yes or no."""
    quantity = quantity_of(figure)
    return quantity.unit is Unit.YES_NO and has_named_values(quantity)


def is_yes(condition: Condition) -> bool:
    """Say whether *condition* is that a question is answered yes."""
    return (
        isinstance(condition, InBand)
        and is_answer(condition.figure)
        and condition.band.holds(Fraction(1))
    )


def _is_no(condition: Condition) -> bool:
    return isinstance(condition, InBand) and is_answer(condition.figure) and not is_yes(condition)


def as_counted(band: Band, quantity: Quantity) -> Band:
    """Return "more than 0 and up to 2" of a count as "1 to 2", and "1 to less than 2" as "exactly 1"."""
    is_counted = quantity.grain == 1 and quantity.unit in (Unit.COUNT, Unit.DAY)
    if not is_counted or band.low is None or band.high is None:
        return band
    whole = whole_numbers_of(band)
    return whole if whole.low == whole.high or not band.with_low else band
