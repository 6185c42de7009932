"""The number of a setting: a plain one as files write it, and any other as a figure is typed."""

from __future__ import annotations

import re
from collections.abc import Callable
from fractions import Fraction

from covenant_rules.compiler.documents.problems import PathKey, Problems
from covenant_rules.formula.quantity import Quantity, as_decimal
from covenant_rules.text.diagnostics import NumberError

_USUAL = re.compile(r"[0-9]+(\.[0-9]{1,2})?")


def read_setting(
    text: str,
    quantity: Quantity,
    path: PathKey,
    problems: Problems,
    read_typed: Callable[[str], Fraction],
) -> Fraction | None:
    """Return the number within the limits of *quantity* that *text* writes, or None with the problem added."""
    if _USUAL.fullmatch(text) or _is_plain(text, quantity):
        return problems.amount(text, quantity, path)
    with problems.taking(path):
        number = read_typed(text)
        # A target may lie between the values that a report can give, so only its range counts.
        if not quantity.range.contains(number):
            quantity.check(number)
        return number
    return None


def _is_plain(text: str, quantity: Quantity) -> bool:
    try:
        quantity.read(as_decimal(text, quantity))
    except NumberError:
        return False
    return True
