"""Read the number of a setting, such as a target.

A *plain* number is written as in files: `82.5`. Any other is read as people type a figure: `4,5 tỷ` (4.5 billion).
A *computed* number, such as 66.6666666666667 from a spreadsheet, is *fitted*: taken for the value that it stands for.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from fractions import Fraction

from covenant_rules._common.diagnostics import NumberError
from covenant_rules._common.semantics import undone
from covenant_rules._compiler.documents.problems import PathKey, Problems
from covenant_rules._compiler.structuring import EMPTY_VALUE
from covenant_rules._engine.formula.computed_numbers import (
    MAX_RATE_DIVISOR,
    RELIABLE_FLOAT_DIGITS,
    TYPED_DECIMALS,
)
from covenant_rules._engine.formula.quantity import (
    ANY,
    Quantity,
    Unit,
    fit_to_quantity,
    unambiguous_decimal_text,
)
from covenant_rules._engine.formula.typed_numbers import thousands_warning

_UP_TO_TWO_DECIMALS = re.compile(r"[0-9]+(\.[0-9]{1,2})?")  # such a number is always plain


def read_setting(
    text: str,
    quantity: Quantity,
    path: PathKey,
    problems: Problems,
    read_typed: Callable[[str], Fraction],
    rounded_as: Callable[[], Quantity] | None = None,
) -> Fraction | None:
    """Return the number within the limits of *quantity* that *text* writes, or None with the problem added.

    *rounded_as* finds the quantity that a computed number is fitted to. That takes time, and few numbers need it.
    """
    if not text.strip():
        problems.add(EMPTY_VALUE, path)
        return None
    if _is_plain(text, quantity):
        number = _read_plain(text, quantity, path, problems, rounded_as)
    else:
        number = _read_as_typed(text, quantity, path, problems, read_typed)
    if number is not None and thousands_warning(text, number, quantity):
        figure = rounded_as() if rounded_as else ANY
        problems.check_thousands(text, number, quantity, path, figure=figure)
    return number


def _read_as_typed(
    text: str,
    quantity: Quantity,
    path: PathKey,
    problems: Problems,
    read_typed: Callable[[str], Fraction],
) -> Fraction | None:
    with problems.collecting_errors(path):
        number = read_typed(text)
        # A target may lie between the values that a report can give, so only its range counts.
        if not quantity.range.contains(number):
            quantity.check(number)  # raises the error that names the limits
        return number
    return None  # reached only after an error


def _read_plain(
    text: str,
    quantity: Quantity,
    path: PathKey,
    problems: Problems,
    rounded_as: Callable[[], Quantity] | None,
) -> Fraction | None:
    """Return a plain number within the limits of *quantity*, fitted if it is computed; None with the problem added.

    *rounded_as* gives the quantity of the figure that it is compared with. A slot's rule has no figure, and gives None.
    """
    number = problems.amount(text, quantity, path)
    if number is None:
        return None
    # Old records took only some long decimals for the fractions that they stand for.
    if undone("computed-number-is-its-fraction"):
        return _former_quotient(number, quantity)
    is_short = len(text) <= RELIABLE_FLOAT_DIGITS and _UP_TO_TWO_DECIMALS.fullmatch(text)
    if rounded_as is None or is_short:  # a short number is not computed
        return number
    # A long number may come from a spreadsheet's formula. It is rounded as a reported figure would be,
    # so that the two compare equal. The text is read anew, since rounding *number* would round twice.
    unrounded = quantity.read(unambiguous_decimal_text(text, quantity))
    fitted = fit_to_quantity(unrounded, rounded_as())
    return fitted if quantity.range.contains(fitted) else number


def _former_quotient(number: Fraction, quantity: Quantity) -> Fraction:
    """Return 200/3 for 66.6666666666667 in just those targets for which 0.7.0 did so, to replay its records."""
    if 10**TYPED_DECIMALS % number.denominator == 0:  # it has so few decimals that it was typed
        return number
    is_exact_rate = quantity.unit is Unit.PERCENT and quantity.decimals is None
    if not is_exact_rate or undone("computed-rate-fits-its-measure"):
        return number
    quotient = number.limit_denominator(MAX_RATE_DIVISOR)
    # The quotient is taken if it agrees with the number in all digits that a float keeps.
    if abs(quotient - number) * 10 ** (RELIABLE_FLOAT_DIGITS - 1) <= abs(number):
        return quotient
    return number


def _is_plain(text: str, quantity: Quantity) -> bool:
    if _UP_TO_TWO_DECIMALS.fullmatch(text):
        return True
    try:
        quantity.read(unambiguous_decimal_text(text, quantity))
    except NumberError:
        return False
    return True
