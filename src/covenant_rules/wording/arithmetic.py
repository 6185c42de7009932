"""Formulas as a pupil writes them: signs, and at most one level of brackets.

Whatever else a formula has is a *part*. The words of a rule give a part a letter, and a working gives its value.
"""

from __future__ import annotations

import re
from collections.abc import Callable

from attrs import field, frozen

from covenant_rules.compiled.printed_numbers import MINUS
from covenant_rules.formula.tree import Apply, Constant, Node, Op
from covenant_rules.text.language import Language, say
from covenant_rules.wording.conditions import is_day

TIMES = "\N{MULTIPLICATION SIGN}"
LONGEST = 60  # letters of a bracket or a term that can be read at a glance
_SUMS = (Op.ADD, Op.SUBTRACT)
_QUOTIENTS = (Op.DIVIDE, Op.RATIO)
_MINUS_ONE = -1
_FRACTION = re.compile(r"[\d.,]+/[\d.,]+ ?%?")

Part = Callable[[Node], str]
Divides = Callable[[Apply], bool]


def is_arithmetic(node: Node, divides: Divides) -> bool:
    """Return whether *node* is written with a sign; a ratio is where it simply *divides*, and days never are."""
    if not isinstance(node, Apply):
        return False
    if node.op in _SUMS:
        return not any(map(is_day, node.args))
    if node.op is Op.RATIO:
        return divides(node)
    return node.op in (Op.MULTIPLY, Op.DIVIDE)


def arithmetic(root: Node, part: Part, divides: Divides) -> str:
    """Return *root* with signs; *part* gives what stands for a number, a symbol, or what would nest."""
    return _Writer(part, divides).written(root)


@frozen
class _Writer:
    part: Part
    divides: Divides
    texts: dict[Node, str] = field(factory=dict)

    def written(self, node: Node) -> str:
        if not is_arithmetic(node, self.divides):
            return self.part(node)
        assert isinstance(node, Apply)
        if node not in self.texts:
            self.texts[node] = self._terms(node) if node.op in _SUMS else self._factors(node)
        return self.texts[node]

    def _operand(self, node: Node, *, needs_brackets: bool, is_first: bool = False) -> str:
        text = self.written(node)
        is_long = is_arithmetic(node, self.divides) and len(text) > LONGEST
        has_minus = text.startswith(MINUS) and not is_first
        if is_long or ((needs_brackets or has_minus) and "(" in text):
            text = self.part(node)
            needs_brackets = False
        if needs_brackets or (text.startswith(MINUS) and not is_first):
            return f"({text})"
        return text

    def _is_sum(self, node: Node) -> bool:
        return isinstance(node, Apply) and node.op in _SUMS and is_arithmetic(node, self.divides)

    def _terms(self, node: Apply) -> str:
        text = self._operand(node.args[0], needs_brackets=False, is_first=True)
        for term in node.args[1:]:
            positive = _without_minus(term)
            is_subtracted = (node.op is Op.SUBTRACT) == (positive is term)
            needs_brackets = is_subtracted and self._is_sum(positive)
            sign = MINUS if is_subtracted else "+"
            text += f" {sign} {self._operand(positive, needs_brackets=needs_brackets)}"
        return text

    def _factors(self, node: Apply) -> str:
        first, second = node.args[:2]
        left = self._operand(first, needs_brackets=self._is_sum(first), is_first=True)
        if node.op is Op.MULTIPLY:
            return f"{left} {TIMES} {self._operand(second, needs_brackets=self._is_sum(second))}"
        right = self._operand(second, needs_brackets=is_arithmetic(second, self.divides))
        if _FRACTION.fullmatch(right):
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
    """Return the figure whose absolute value *node* is, if it is one."""
    match node:
        case Apply(Op.MAXIMUM, (figure, Apply(Op.SUBTRACT, (Constant(0), other)))) if (
            other == figure
        ):
            return figure
    return None


def operation_text(node: Apply, operands: list[str], language: Language) -> str:
    """Return an operator that has no sign in words, over the texts of its arguments."""
    if node.op in (Op.MINIMUM, Op.MAXIMUM):
        return say(f"clauses.{node.op}", language, listed(operands, language))
    if node.op in _SUMS:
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
    return say("clauses.divided" if node.op in _QUOTIENTS else "clauses.steps", language, *operands)


def _days_text(node: Apply, operands: list[str], language: Language) -> str:
    if node.op is Op.SUBTRACT:
        key = "clauses.days_earlier" if is_day(node) else "clauses.days_between"
        return say(key, language, *operands)
    place = next(place for place, arg in enumerate(node.args) if is_day(arg))
    days = " + ".join([*operands[:place], *operands[place + 1 :]])
    return say("clauses.days_later", language, operands[place], days)


def listed(items: list[str], language: Language) -> str:
    """Return *items* as a list in a sentence."""
    if len(items) == 1:
        return items[0]
    return ", ".join(items[:-1]) + say("clauses.and", language) + items[-1]
