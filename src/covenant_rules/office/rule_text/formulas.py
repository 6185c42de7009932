"""Formulas that give points in proportion to a share.

formula := term ("+" term)*
term    := factor (("×" | "/") factor)*
factor  := number | per cent | the standard points | name | "(" term ")"
"""

from __future__ import annotations

import re
from fractions import Fraction

from attrs import define, field

from covenant_rules.office.rule_text.statements import Share
from covenant_rules.office.rule_text.vocabulary import (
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
_DIVIDED = r"/|÷|\bchia(?: cho)?\b"
_OPERATOR = rf"({TIMES}|{_DIVIDED}|[+()\[\]])"
_NOT_A_NAME = rf"[:=<>≤≥]|{NUMBER}|{POINT_WORD}|\b(?:nếu|thì|trừ|cộng|hệ số)\b|(?:^| )[-–](?: |$)"


class _NoFormulaError(Exception):
    """The words are no product of a share and points."""


@define
class _Term:
    """The factors of a product, as they are found."""

    standard: Fraction
    factor: Fraction = Fraction(1)
    target: Fraction | None = None
    above: list[str] = field(factory=list)
    below: list[str] = field(factory=list)
    of_level: bool = False
    has_points: bool = False

    def take(self, words: str, *, divides: bool) -> None:
        number = re.fullmatch(rf"({NUMBER}) ?(%|điểm|đ)?", words, re.IGNORECASE)
        standard = rf"(?:{STANDARD}|(?:số )?điểm){THIS_ROW}( tương ứng)?"
        if number:
            self._take_number(number, divides=divides)
        elif named := re.fullmatch(standard, words, re.IGNORECASE):
            if divides:
                raise _NoFormulaError
            self.factor *= self.standard
            self.of_level = bool(named[1])
            self.has_points = True
        elif search_pattern(_NOT_A_NAME, words):
            raise _NoFormulaError
        else:
            (self.below if divides else self.above).append(words)

    def _take_number(self, number: re.Match[str], *, divides: bool) -> None:
        value = read_number(number[1])
        if not value:
            raise _NoFormulaError
        if divides:
            if self.target is not None or (number[2] != "%" and value != HUNDRED):
                raise _NoFormulaError
            self.target = value
        elif number[2] == "%":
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
        terms = [_term(part, standard) for part in _summands([*filter(None, symbols)])]
    except _NoFormulaError:
        return None
    first = terms[0]
    if any(term.below != first.below or term.target != first.target for term in terms):
        return None
    if len(terms) > 1 and (not first.below or first.target):
        return None
    parts = tuple((term.above[0], term.factor) for term in terms)
    if len(dict(parts)) < len(parts):
        return None
    return Share(parts, "".join(first.below), first.target or HUNDRED, first.of_level)


def _summands(symbols: list[str]) -> list[list[str]]:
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


def _term(symbols: list[str], standard: Fraction) -> _Term:
    term = _Term(standard)
    divides = False
    expects_factor = True
    for symbol in symbols:
        if symbol in "()[]":
            if divides and expects_factor:
                raise _NoFormulaError  # a bracket under the line may hold a product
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
    is_share = len(term.above) == 1 and (
        len(term.below) == 1
        or (not term.below and search_pattern(rf"{SHARE_WORD}|^[a-z]$", term.above[0]))
    )
    if expects_factor or not is_share or not term.has_points:
        raise _NoFormulaError
    return term
