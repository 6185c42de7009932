"""Formulas that give points in proportion to a share, such as “(số hồ sơ đúng hạn/tổng số hồ sơ) x 10”.

That is files on time, divided by all files, times 10 points. A *symbol* is an operator, a bracket, or the words
between them.

formula := term ("+" term)*
term    := factor (("×" | "/") factor)*
factor  := number | per cent | the standard points | name | "(" term ")"
"""

from __future__ import annotations

import re
from fractions import Fraction

from attrs import define, field

from covenant_rules._load.rule_text.statements import Share
from covenant_rules._load.rule_text.vocabulary import (
    NUMBER,
    POINT_WORD,
    SHARE_WORD,
    STANDARD,
    THIS_ROW,
    TIMES,
    read_number,
    search_pattern,
)

HUNDRED = Fraction(100)
# “/” or “chia cho” (divided by).
_DIVIDED = r"/|÷|\bchia(?: cho)?\b"
# “x”, “/”, “+” or a bracket.
_OPERATOR = rf"({TIMES}|{_DIVIDED}|[+()\[\]])"
# Signs that words are more than the name of a figure: a number, or a word such as “nếu” (if) or “trừ” (minus).
_NOT_A_NAME = rf"[:=<>≤≥]|{NUMBER}|{POINT_WORD}|\b(?:nếu|thì|trừ|cộng|hệ số)\b|(?:^| )[-–](?: |$)"


class _NoFormulaError(Exception):
    """The words are no product of a share and points."""


@define
class _Term:
    """The factors of a product, as they are found.

    Attributes:
        factor: the product of its numbers, which is the points for a whole share.
        target: the per cent by which it divides, if any.
        of_level: whether it names “điểm tương ứng”, the points of the band that the share is in.
        has_points: whether some factor is a number of points.
    """

    standard: Fraction
    factor: Fraction = Fraction(1)
    target: Fraction | None = None
    numerators: list[str] = field(factory=list)
    denominators: list[str] = field(factory=list)
    of_level: bool = False
    has_points: bool = False

    def take(self, words: str, *, divides: bool) -> None:
        """Add one factor: a number, “điểm tối đa” (the standard points), or the name of a figure."""
        number = re.fullmatch(rf"({NUMBER}) ?(%|điểm|đ)?", words, re.IGNORECASE)
        standard = rf"(?:{STANDARD}|(?:số )?điểm){THIS_ROW}( tương ứng)?"
        if number:
            self._take_number(number, divides=divides)
        elif named := re.fullmatch(standard, words, re.IGNORECASE):
            if divides:  # points can only be multiplied
                raise _NoFormulaError
            self.factor *= self.standard
            self.of_level = bool(named[1])  # “điểm tương ứng” (the points of the band)
            self.has_points = True
        elif search_pattern(_NOT_A_NAME, words):  # a number, or a word such as “nếu” (if), is in it
            raise _NoFormulaError
        else:
            (self.denominators if divides else self.numerators).append(words)

    def _take_number(self, number: re.Match[str], *, divides: bool) -> None:
        """Add a number. Only a per cent or 100 may divide, and only once: it is the target, as in “tỷ lệ/85%”."""
        digits, unit = number.groups()
        value = read_number(digits)
        if not value:
            raise _NoFormulaError
        if divides:
            if self.target is not None or (unit != "%" and value != HUNDRED):
                raise _NoFormulaError
            self.target = value
        elif unit == "%":
            self.factor *= value / HUNDRED
        else:
            self.factor *= value
            self.has_points = True


def read_formula(text: str, standard: Fraction) -> Share | None:
    """Return the share that a formula multiplies by points, if it is nothing else.

    >>> read_formula("(tỷ lệ giải ngân/85%) x 10", Fraction(10)).target
    Fraction(85, 1)
    """
    # Brackets that only explain a name, such as `tỷ lệ (%)`, are no part of the arithmetic.
    text = re.sub(r"(?<=[^\W\d]{2}) ?\((%|[^\W\d][\w ,]*)\)", r" \1", text)
    text = text.replace(" : ", " / ")
    symbols = [symbol.strip(" .,") for symbol in re.split(_OPERATOR, text, flags=re.IGNORECASE)]
    try:
        terms = [_read_term(summand, standard) for summand in _summands([*filter(None, symbols)])]
    except _NoFormulaError:
        return None
    first = terms[0]
    # Several terms must be different numerators over one denominator: `(b/a) × 1 + (c/a) × 0,5`.
    if any(
        term.denominators != first.denominators or term.target != first.target for term in terms
    ):
        return None
    # That denominator must be a named figure, and no target such as `/85%`.
    if len(terms) > 1 and (not first.denominators or first.target):
        return None
    parts = tuple((term.numerators[0], term.factor) for term in terms)
    if len(dict(parts)) < len(parts):  # a numerator stands twice
        return None
    return Share(parts, "".join(first.denominators), first.target or HUNDRED, first.of_level)


def _summands(symbols: list[str]) -> list[list[str]]:
    """Split the symbols at each `+`. A sum inside brackets is refused."""
    summands: list[list[str]] = [[]]
    depth = 0
    for symbol in symbols:
        depth += (symbol in "([") - (symbol in ")]")
        if symbol != "+":
            summands[-1].append(symbol)
        elif depth:
            raise _NoFormulaError
        else:
            summands.append([])
    return summands


def _read_term(symbols: list[str], standard: Fraction) -> _Term:
    """Read a product that is one share times points, such as `["(", "b", "/", "a", ")", "x", "5"]`.

    Factors and operators must alternate. Brackets are skipped, since the product is read from left to right.
    """
    term = _Term(standard)
    divides = False
    expects_factor = True
    for symbol in symbols:
        if symbol in "()[]":
            if divides and expects_factor:
                raise _NoFormulaError  # a bracket after `/` may hold a product
        elif re.fullmatch(_OPERATOR, symbol, re.IGNORECASE):
            if expects_factor:
                raise _NoFormulaError
            divides = search_pattern(_DIVIDED, symbol) is not None
            expects_factor = True
        elif expects_factor:
            term.take(symbol, divides=divides)
            expects_factor = False
        else:
            raise _NoFormulaError
    # A share is one name over another, or stands alone as a letter or as “tỷ lệ …” (the rate of …).
    is_share = len(term.numerators) == 1 and (
        len(term.denominators) == 1
        or (not term.denominators and search_pattern(rf"{SHARE_WORD}|^[a-z]$", term.numerators[0]))
    )
    if expects_factor or not is_share or not term.has_points:
        raise _NoFormulaError
    return term
