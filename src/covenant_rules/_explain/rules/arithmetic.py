"""Print a formula as a pupil writes it, such as `30 × (a − 2) / 5`: with signs, and at most one level of brackets.

Whatever is not printed with a sign is a *part*: a number, a figure, another operator, or what would nest too deeply.
The caller prints these: the words of a rule give a part a letter, and a working gives its value.

`Op.RATIO` is a division with a third argument, its value for a divisor of 0. It gets a sign only where the caller
says that it simply *divides*.
"""

from __future__ import annotations

import re
from collections.abc import Callable

from attrs import field, frozen

from covenant_rules._common.language import Language, say
from covenant_rules._engine.compiled.printed_numbers import MINUS
from covenant_rules._engine.formula.tree import Apply, Constant, Node, Op
from covenant_rules._explain.rules.conditions import TALLY, is_day

TIMES = "\N{MULTIPLICATION SIGN}"
LONGEST = 60  # letters of a bracket or a term that can be read at a glance
_SUMS = (Op.ADD, Op.SUBTRACT)
_QUOTIENTS = (Op.DIVIDE, Op.RATIO)
_MINUS_ONE = -1
_FRACTION = re.compile(r"[\d.,]+/[\d.,]+ ?%?")

PartText = Callable[[Node], str]
Divides = Callable[[Apply], bool]


def is_arithmetic(node: Node, divides: Divides) -> bool:
    """Say whether *node* is printed with a sign; arithmetic on dates is put into words instead."""
    if not isinstance(node, Apply) or node.data == TALLY:
        return False
    if node.op in _SUMS:
        return not any(map(is_day, node.args))
    if node.op is Op.RATIO:
        return divides(node)
    return node.op in (Op.MULTIPLY, Op.DIVIDE)


def arithmetic(root: Node, part_text: PartText, divides: Divides) -> str:
    """Return *root* with signs; *part_text* gives what stands for a number, a symbol, or what would nest."""
    return _Writer(part_text, divides).text(root)


@frozen
class _Writer:
    """Prints one formula; *texts* keeps the text of each node, since a tree may share nodes."""

    part_text: PartText
    divides: Divides
    texts: dict[Node, str] = field(factory=dict)

    def text(self, node: Node) -> str:
        if not is_arithmetic(node, self.divides):
            return self.part_text(node)
        assert isinstance(node, Apply)
        if node not in self.texts:
            self.texts[node] = self._terms(node) if node.op in _SUMS else self._factors(node)
        return self.texts[node]

    def _operand(self, node: Node, *, needs_brackets: bool, is_first: bool = False) -> str:
        """Return an operand, in brackets if it needs them or if its minus would follow a sign.

        One that is long, or would have brackets inside brackets, becomes a part instead.
        """
        text = self.text(node)
        is_long = is_arithmetic(node, self.divides) and len(text) > LONGEST
        has_minus = text.startswith(MINUS) and not is_first
        would_nest = (needs_brackets or has_minus) and "(" in text
        if is_long or would_nest:
            # The caller prints it as a letter or a value, which needs no brackets.
            text = self.part_text(node)
            needs_brackets = False
        if needs_brackets or (text.startswith(MINUS) and not is_first):
            return f"({text})"
        return text

    def _is_sum(self, node: Node) -> bool:
        return isinstance(node, Apply) and node.op in _SUMS and is_arithmetic(node, self.divides)

    def _terms(self, node: Apply) -> str:
        """Return a sum or a difference. A negative term flips its sign, so `a + (−2)` is `a − 2`."""
        text = self._operand(node.args[0], needs_brackets=False, is_first=True)
        for term in node.args[1:]:
            positive = _without_minus(term)
            is_negative = positive is not term
            is_subtracted = (node.op is Op.SUBTRACT) != is_negative
            needs_brackets = is_subtracted and self._is_sum(positive)
            sign = MINUS if is_subtracted else "+"
            text += f" {sign} {self._operand(positive, needs_brackets=needs_brackets)}"
        return text

    def _factors(self, node: Apply) -> str:
        """Return a product or a quotient."""
        first, second = node.args[:2]
        left = self._operand(first, needs_brackets=self._is_sum(first), is_first=True)
        if node.op is Op.MULTIPLY:
            return f"{left} {TIMES} {self._operand(second, needs_brackets=self._is_sum(second))}"
        right = self._operand(second, needs_brackets=is_arithmetic(second, self.divides))
        if _FRACTION.fullmatch(right):  # a number such as 1/3
            right = f"({right})"
        return f"{left} / {right}"


def _without_minus(term: Node) -> Node:
    """Return a negative number or a multiple of minus one without its sign, and any other term as it is."""
    match term:
        case Constant(value, quantity) if value < 0:
            return Constant(-value, quantity)
        case Apply(Op.MULTIPLY, (Constant(value), factor)) if value == _MINUS_ONE:
            return factor
    return term


def under_absolute_value(node: Node) -> Node | None:
    """Return x if *node* is its absolute value, which a formula writes as `max(x, 0 - x)`; else None."""
    match node:
        case Apply(Op.MAXIMUM, (figure, Apply(Op.SUBTRACT, (Constant(0), other)))) if (
            other == figure
        ):
            return figure
    return None


def operation_text(node: Apply, operands: list[str], language: Language) -> str:
    """Return an operator that has no sign in words, such as "the least of a and 5", given its printed *operands*."""
    if node.op in (Op.MINIMUM, Op.MAXIMUM):
        return say(f"clauses.{node.op}", language, listed(operands, language))
    if node.op in _SUMS:  # only those with dates come here
        return _days_text(node, operands, language)
    match node.op, node.data:
        case Op.ROUND, (decimals, mode):
            key = "clauses.round" if decimals else "clauses.round_whole"
            return say(
                key, language, *operands, say(f"choices.rounding.mode.{mode}", language), decimals
            )
        case Op.ROOT, (degree, decimals):
            return say("clauses.root", language, *operands, degree, decimals)
        case Op.LOGARITHM, decimals:
            return say("clauses.logarithm", language, *operands, decimals)
    if node.op in _QUOTIENTS:  # "a / b, counted as 0 where the divisor is 0"
        return say("clauses.divided", language, *operands)
    # "the number of whole steps of 5 by which a exceeds 90"
    return say("clauses.steps", language, *operands)


def _days_text(node: Apply, operands: list[str], language: Language) -> str:
    """Return arithmetic on dates: "the days from a to b", or "the day 3 days after a" or "before a"."""
    if node.op is Op.SUBTRACT:
        key = "clauses.days_earlier" if is_day(node) else "clauses.days_between"
        return say(key, language, *operands)
    date_index = next(index for index, arg in enumerate(node.args) if is_day(arg))
    days = " + ".join([*operands[:date_index], *operands[date_index + 1 :]])
    return say("clauses.days_later", language, operands[date_index], days)


def listed(items: list[str], language: Language) -> str:
    """Return *items* as "a, b and c"."""
    if len(items) == 1:
        return items[0]
    return ", ".join(items[:-1]) + say("clauses.and", language) + items[-1]
