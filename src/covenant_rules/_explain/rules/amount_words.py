"""Word what one line of an outline gives: fixed points, a proportion, a formula, or so much for each step."""

from __future__ import annotations

import re
from enum import StrEnum

from attrs import define, evolve, frozen

from covenant_rules._engine.compiled.printed_numbers import MINUS
from covenant_rules._engine.formula.quantity import POINTS, Unit
from covenant_rules._engine.formula.tree import (
    ONE,
    ZERO,
    Apply,
    Constant,
    Node,
    Op,
    Symbol,
    constant,
)
from covenant_rules._explain.rules.arithmetic import TIMES, operation_text
from covenant_rules._explain.rules.clause_words import has_part_steps, quantity_of_step
from covenant_rules._explain.rules.clauses import SUBTOTAL, Each, figures_in
from covenant_rules._explain.rules.compound_figures import compound_of, figure_quantity, has_name
from covenant_rules._explain.rules.condition_words import ConditionWords
from covenant_rules._explain.rules.conditions import (
    ALWAYS,
    HUNDRED,
    PERCENT,
    Condition,
    is_day,
    is_tally,
)
from covenant_rules._explain.rules.counting import COUNTED_UNITS
from covenant_rules._explain.rules.folding import Product, is_short, product_of
from covenant_rules._explain.rules.title_phrases import (
    counted_noun,
    counted_thing,
    counts_cases,
    has_qualifier,
)

LOWEST_TARGET = 10  # per cent


class Verb(StrEnum):
    """What a clause does with its points; the values are endings of keys of the catalogue.

    Points that a scoring line adds or takes off are never called a bonus or a penalty, since caps count only those.
    """

    AWARD = "award"
    MORE = "more"
    LESS = "less"
    BONUS = "bonus"
    PENALTY = "penalty"


@frozen
class Context:
    """What a reader has been told before a clause.

    Attributes:
        condition: that of the case whose outcome the clause is.
        is_addend: whether the clause begins an item of a sum, so that a short list stays in its line.
        is_in_sum: whether it stands anywhere in such an item, so that a limit must say that it binds no other.
        is_adjustment: whether it replaces a subtotal, so that even a case without points must be said.
    """

    verb: Verb
    subject: Node | None = None
    condition: Condition = ALWAYS
    is_addend: bool = False
    is_in_sum: bool = False
    is_adjustment: bool = False


@define
class AmountWords(ConditionWords):
    """Adds the words for amounts and steps in a `Context`."""

    def _amount_in(self, formula: Node, context: Context) -> str:
        verb = context.verb
        if formula == ZERO and verb is not Verb.AWARD:
            return self._say(f"no_points_{verb}")
        if isinstance(formula, Constant):
            return self._say(verb, self._rate_or_limit(formula, None))
        if product_of(formula).core == SUBTOTAL and (text := self._of_subtotal(formula)):
            return text
        if proportion := self._proportion(formula, context.subject):
            return self._say("taken_as" if verb is Verb.AWARD else f"formula_{verb}", proportion)
        return self._say(f"formula_{verb}", self._formula(formula))

    def _of_subtotal(self, formula: Node) -> str:
        """Return "50 % of the points of step 1", or all of them; "" for any other multiple."""
        rate = product_of(formula).rate
        if not 0 < rate <= 1 or not is_short(rate):
            return ""
        return self._say("taken_as", self._benchmark(formula, POINTS))

    def _formula(self, formula: Node) -> str:
        if isinstance(formula, Apply) and formula.op is Op.ROUND:
            return self._operator_in_words(formula)
        if has_name(formula) and figure_quantity(formula).unit is Unit.POINTS:
            return self.operand(formula)
        return self._arithmetic_text(formula)

    def _proportion(self, formula: Node, subject: Node | None) -> str:
        """Return "this rate × 10 points" or "(this rate − 70 %) / 20 % × 5 points"; "" for any other formula."""
        if isinstance(formula, Apply) and formula.op is Op.ROUND:
            exact = self._proportion(formula.args[0], subject)
            return exact and operation_text(formula, [exact], self.language)
        product = product_of(formula)
        operands: tuple[Node, ...] = (product.core,)
        match product.core:
            case Apply(Op.SUBTRACT, (figure, Constant()) | (Constant(), figure)):
                operands = product.core.args
            case figure:
                pass
        whole = _rate_for_full_points(product)
        points = Constant(product.rate * whole.value)
        if not has_name(figure) or points.value <= 0:
            return ""
        if whole.value <= LOWEST_TARGET:  # the 3 of `(a + b + c) / 3` is no target of 3 %
            return ""
        if figure_quantity(figure).unit is not Unit.PERCENT:
            return ""
        total = compound_of(product.core)
        if total and total.kind == "total_of" and whole.value == 100 * len(total.operands):
            figure = Apply(Op.DIVIDE, (figure, constant(len(total.operands))))  # their mean
            operands, whole = (figure,), HUNDRED
        name = self._say("this_rate") if figure == subject else self.operand(figure)
        share = f" {MINUS} ".join(
            name if operand == figure else self.operand(operand, PERCENT) for operand in operands
        )
        # A name of several words needs brackets, or only its last title would seem to be multiplied.
        is_phrase = name.count("“") > 1 and "(" not in re.sub("“.*?”", "", name)
        if len(operands) > 1 or is_phrase:
            share = f"({share})"
        if whole != HUNDRED:
            share = f"{share} / {self.operand(whole, PERCENT)}"
        return f"{share} {TIMES} {self.operand(points, POINTS)}"

    def _each_in(self, each: Each, context: Context) -> str:
        """Return steps after any base: "10 points; 2 points less for each late report"."""
        has_base = each.base_points != ZERO
        if each.is_subtracted:
            key = "gain_less"
        elif has_base:
            key = f"further_{context.verb}"
        else:
            key = f"gain_{context.verb}"
        gain = self._say(key, self._rate_or_limit(each.rate, None))
        if each.threshold is None:
            text = self._from_zero(each, gain)
        else:
            text = self._from_threshold(each, each.threshold, gain, context)
        if has_part_steps(each) and not each.whole_steps_only:
            text = self._say("started_steps" if each.started_steps_count else "part_steps", text)
        if not has_base:
            return text
        base = self._say(f"gain_{context.verb}", self._rate_or_limit(each.base_points, None))
        return f"{base}; {text}"

    def _names_its_figure(self, each: Each) -> bool:
        """Say whether the sentence of *each* says what it counts, so that it needs no heading."""
        return each.threshold is not None or bool(self._thing(each.figure))

    def _thing(self, figure: Node) -> str:
        """Return "báo cáo chậm" (late report) for a count with the title “Số báo cáo chậm”; else ""."""
        if not isinstance(figure, Symbol) or figure.quantity.unit not in COUNTED_UNITS:
            return ""
        return counted_thing(self.names[figure], self.language)

    def _noun(self, figure: Node) -> str:
        """Return the short word for one of a count or of some days, such as "report"; else ""."""
        unit = figure_quantity(figure).unit
        if is_tally(figure):
            return self._say("one_tallied")
        if unit is not Unit.COUNT:
            return self._say("day") if unit is Unit.DAY else ""
        if not isinstance(figure, Symbol):
            return self._common_noun(figure)
        if not has_qualifier(self.names[figure]):
            if (noun := self._counted_noun(figure)) != self._say("case"):  # a month, say
                return noun
            if noun := counted_noun(self.names[figure], self.language):
                return noun
        return self._say("unit")  # hectares and money are declared as counts too

    def _common_noun(self, compound: Node) -> str:
        """Return "hộ" (household) for “Tổng số hộ” − “Số hộ vắng”, or "case" if the titles share no noun."""
        counts = figures_in(compound)
        nouns = set(map(self._noun, counts))
        if len(nouns) == 1 and self._say("unit") not in nouns:
            return nouns.pop()
        for noun in sorted(nouns):
            if all(f"{self._thing(count)} ".startswith(f"{noun} ") for count in counts):
                return noun
        titles = [self.names[count] for count in counts if isinstance(count, Symbol)]
        are_cases = all(counts_cases(title, self.language) for title in titles)
        return self._say("case" if are_cases else "unit")

    def _step(self, each: Each, noun: str) -> str:
        """Return the size of a step with its number, such as "1 report" or "full 5 percentage points"."""
        if noun and (each.step == ONE or self._thing(each.figure)):
            size = f"{self.operand(each.step)} {noun}"
        elif each.threshold is None:
            size = self.operand(each.step, figure_quantity(each.figure))
        else:
            size = self.operand(each.step, quantity_of_step(figure_quantity(each.figure)))
        is_whole = each.whole_steps_only and has_part_steps(each)
        return self._say("whole_step", size) if is_whole else size

    def _from_zero(self, each: Each, gain: str) -> str:
        noun = self._thing(each.figure) or self._noun(each.figure)
        if noun and not has_part_steps(each):
            return self._say("each", gain, noun)
        return self._say("each_step", gain, self._step(each, noun))

    def _from_threshold(self, each: Each, start: Node, gain: str, context: Context) -> str:
        """Return "if “Held” is below “Required”, 1 point less for each 1 session short"."""
        is_said = context.condition in (each.beyond_start, _swapped(each, start).beyond_start)
        if self._should_swap(each.figure, start):
            each, start = _swapped(each, start), each.figure
        noun = self._noun(each.figure)
        is_subject = each.figure == context.subject
        counted = self._thing(each.figure) or (noun if is_subject else "")
        is_one_by_one = noun and counted and not each.is_downwards and not has_part_steps(each)
        if noun == self._say("unit"):  # no short noun fits "from the 3rd report on"
            noun = self._thing(each.figure) or noun
        elif is_one_by_one and isinstance(start, Constant) and start.value > 0:
            first = self.operand(Constant(start.value + 1))
            return self._say("each_from_nth", gain, counted, noun, first)
        side = "under" if each.is_downwards else "over"
        if is_day(each.figure):
            side += "_day"
        elif each.is_downwards and (
            each.is_subtracted or context.verb in (Verb.LESS, Verb.PENALTY)
        ):
            side = "short"
        steps = self._say(f"each_{side}", gain, self._step(each, noun))
        if is_said and context.condition != ALWAYS:
            return steps
        name = "" if is_subject else self.operand(each.figure)
        quantity = figure_quantity(each.figure)
        beyond = self._say(f"is_{side}", self._benchmark(start, quantity))
        return self._say("if_then", self._say("in_band", name, beyond) if name else beyond, steps)


def _rate_for_full_points(product: Product) -> Constant:
    """Return the 80 of `10 * rate / 80`, but 100 where the divisor only scales, as in `rate / 20` or `rate / 200`."""
    is_target = LOWEST_TARGET < product.whole < HUNDRED.value and product.rate * product.whole != 1
    return Constant(product.whole) if is_target or not is_short(100 * product.rate) else HUNDRED


def _swapped(each: Each, threshold: Node) -> Each:
    """Return the steps by which a is above b as those by which b is below a."""
    return evolve(each, figure=threshold, threshold=each.figure, is_downwards=not each.is_downwards)
