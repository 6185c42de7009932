"""Read a number as a person typed it, for a figure or for a target: `1.200`, `4,5 tỷ` (4.5 billion), `0%`.

Digits such as `1.200` have two *readings*: the *decimal* 1.2, and the *thousands* 1200.
The *factor* converts the unit that was typed into that of the measure: 1000 from billions to millions.
`undone(NAME)` is true only while a record is replayed that was made before the change of that name.
"""

from __future__ import annotations

import re
from fractions import Fraction

from attrs import evolve

from covenant_rules._common.diagnostics import OWN_HELP, Diagnostic, NumberError, diagnostic
from covenant_rules._common.language import Text, word
from covenant_rules._common.names import clean_text
from covenant_rules._common.semantics import undone
from covenant_rules._engine.formula.amounts import (
    compound_amount,
    numbers_by_decimal_mark,
    split_amount,
)
from covenant_rules._engine.formula.quantity import (
    DIGITS_PER_GROUP,
    UNITS_IN_WORDS,
    Quantity,
    Unit,
    percent_error,
    rescale,
    unambiguous_text,
    without_float_noise,
)
from covenant_rules._engine.formula.rounding import RoundingMode, round_exact
from covenant_rules._engine.formula.units_of_measure import InUnit, conversion_factor, is_currency

TWO_READINGS = "E160"
OTHER_UNIT_OF_MEASURE = "E162"
READ_AS_DECIMAL = "W164"
DECIMAL_OR_THOUSANDS = "E531"
EXPONENT = "E166"
_EXPONENT = re.compile(r"[+-]?[0-9](?:[.,][0-9]+)?[eE][+-]?[0-9]{1,3}")
_DOT_BEFORE_THREE_DIGITS = re.compile(r"[^0-9]*?([+-]?[1-9][0-9]{0,2}\.[0-9]{3})[^0-9]*")


def parse_typed_number(
    text: str,
    quantity: Quantity,
    title: str = "",
    unit: str = "",
    decimal_mark: str | None = None,
    *,
    is_target: bool = False,
) -> Fraction:
    """Return the number that *text* writes for the measure with this *title*, allowed or not.

    *unit* and *decimal_mark* are those that the table around the text states. A target may have more
    decimals than its *quantity*.

    >>> parse_typed_number("4,5 tỷ", Quantity("money"), "Thu (triệu đồng)")
    Fraction(4500, 1)
    """
    if quantity.unit in UNITS_IN_WORDS:
        return quantity.read(clean_text(text))
    # Noise goes first, since a small float is printed with an exponent, which `split_amount` cannot read.
    digits, own_unit = split_amount(without_float_noise(text))
    if undone("computed-number-is-its-fraction"):
        # Older records also removed the noise from digits that stood beside a unit.
        digits = without_float_noise(digits)
    readings = numbers_by_decimal_mark(digits)
    if not readings or "rưỡi" in own_unit.casefold():  # "rưỡi" is "and a half"
        return _read_words(clean_text(text), quantity, title)
    factor = unit_factor(digits, own_unit or unit, quantity, title)
    number = _choose_reading(digits, readings, factor, quantity, decimal_mark)
    # Both readings remain, so only the unit đồng can still decide; otherwise the person must.
    if number is None:
        # Beside points, `đ` stands for `điểm` (points), and not for đồng.
        is_in_dong = is_currency(own_unit) and quantity.unit is not Unit.POINTS
        if not is_in_dong:
            allowed = evolve(quantity, decimals=None, step=None) if is_target else quantity
            raise NumberError(_ambiguity_error(digits, readings, factor, allowed))
        number = max(readings.values(), key=abs)  # the đồng has no thousandths
    return rescale(number, factor)


def thousands_warning(typed: object, number: Fraction, quantity: Quantity) -> Diagnostic | None:
    """Return a warning if *typed* was read as the decimal *number*, and thousands would fit too.

    >>> thousands_warning("1.200", Fraction("1.2"), Quantity("money", decimals=3)).message("en")
    '`1.200` is read as a decimal number, not as 1200'
    """
    text = typed.value if isinstance(typed, InUnit) else typed
    match = _DOT_BEFORE_THREE_DIGITS.fullmatch(text) if isinstance(text, str) else None
    if match is None or number != Fraction(match[1]):
        return None
    thousands = number * 10**DIGITS_PER_GROUP
    if not quantity.range.contains(thousands):
        return None
    advised = f"{match[1]}0"  # `1.2000` cannot mean thousands
    return diagnostic(READ_AS_DECIMAL, value=match[1], grouped=thousands, decimal=advised)


def thousands_refusal(typed: object, number: Fraction, quantity: Quantity) -> Diagnostic | None:
    """Return `thousands_warning` as an error, for a reported figure."""
    warning = thousands_warning(typed, number, quantity)
    return warning and evolve(warning, code=DECIMAL_OR_THOUSANDS)


def thousands_problem(
    typed: object, number: Fraction, quantity: Quantity, figure: Quantity
) -> Diagnostic | None:
    """Return the refusal of a target or limit such as `1.200`, if the *figure* that it is compared with may be 1200.

    Points and rates are hardly ever in the thousands, so they keep their reading and get a warning.
    """
    warning = thousands_warning(typed, number, quantity)
    if warning is None or figure.unit in (
        Unit.POINTS,
        Unit.ANY,
        Unit.PERCENT,
        Unit.PERCENTAGE_POINT,
    ):
        return warning
    return thousands_refusal(typed, number, figure) or warning


def has_percent_sign(text: str) -> bool:
    """Say whether a number is written as a per cent, by the sign or in words.

    >>> has_percent_sign("0,5 %"), has_percent_sign("1 phần trăm"), has_percent_sign("0.5")
    (True, True, False)
    """
    _, unit = split_amount(text)
    return bool(unit) and conversion_factor(unit, Quantity(Unit.PERCENT), "") is not None


def with_sign_if_small(digits: str, value: Fraction, quantity: Quantity) -> str:
    """Return the *digits* of a figure, with the sign of a per cent below 1, which could else be a fraction.

    >>> with_sign_if_small("0.75", Fraction("0.75"), Quantity("percent"))
    '0.75%'
    """
    return f"{digits}%" if is_small_rate(value, quantity) and "/" not in digits else digits


def is_small_rate(value: Fraction, quantity: Quantity) -> bool:
    """Say whether a figure is a per cent between 0 and 1."""
    return quantity.unit is Unit.PERCENT and 0 < value < 1


def _read_words(text: str, quantity: Quantity, title: str) -> Fraction:
    """Return the value of a text that is more than a number and its unit."""
    if amount := compound_amount(text):
        number, unit = amount
        return number * unit_factor(number, unit, quantity, title)
    if _EXPONENT.fullmatch(text):
        raise NumberError(diagnostic(EXPONENT, value=text))
    return quantity.read(text)  # a ratio, or the reason why it is no number


def _choose_reading(
    digits: str,
    readings: dict[str, Fraction],
    factor: Fraction,
    quantity: Quantity,
    decimal_mark: str | None,
) -> Fraction | None:
    """Return the decimal or the thousands, if the measure or the file's *decimal_mark* decides; else None.

    `1.200` is the decimal 1.2 for a per cent up to 100, and the thousands 1200 for a count without limit. For an
    amount with two decimals it is 1200 in a file whose mark is the comma, and otherwise open.
    *factor* converts the typed unit into the measure's.
    """
    decimal = min(readings.values(), key=abs)
    thousands = max(readings.values(), key=abs)
    # There is only one reading; or an older record is replayed, which always took the decimal.
    if decimal == thousands or undone("dot-may-group-thousands"):
        return decimal
    separator = digits[-DIGITS_PER_GROUP - 1]
    declares_three_decimals = (quantity.decimals or 0) >= DIGITS_PER_GROUP
    # In a larger unit three decimals are natural: 1.200 billion is 1,200 million.
    allows_three_decimals = declares_three_decimals or quantity.decimals is None or factor > 1

    # First the range decides, if it rules the thousands out.
    if not quantity.range.contains(thousands * factor):
        is_count_or_money = quantity.unit in (Unit.COUNT, Unit.MONEY)
        if is_count_or_money and quantity.decimals == 0 and not allows_three_decimals:
            # Nobody writes a count of 2 as `2.000`, so it is rather two thousand, and too much.
            return None
        return decimal

    # Then the file's mark decides, if it states one.
    if decimal_mark is not None:
        if separator != decimal_mark:
            return thousands
        return decimal if allows_three_decimals else None

    # Last, the measure may rule the decimal out, or expect it.
    is_decimal_impossible = not quantity.range.contains(decimal * factor) or (
        quantity.decimals == 0 and not is_value_of(decimal * factor, quantity)
    )
    if is_decimal_impossible:
        return thousands
    if declares_three_decimals and separator == "." and factor == 1:
        return decimal  # as targets and records have it; `thousands_refusal` refuses a new figure
    return None


def _ambiguity_error(
    digits: str, readings: dict[str, Fraction], factor: Fraction, quantity: Quantity
) -> Diagnostic:
    """Return the error for *digits* with two readings. If the measure refuses either, the advice says so."""
    decimal, thousands = sorted(readings.values(), key=abs)
    error = diagnostic(
        TWO_READINGS, value=digits, grouped=thousands, decimal=unambiguous_text(decimal)
    )
    if is_value_of(decimal * factor, quantity) and is_value_of(thousands * factor, quantity):
        return error
    advice = word("numbers.two_readings").filled(
        _advice(thousands, factor, quantity), _advice(decimal, factor, quantity)
    )
    return evolve(error, values={**error.values, OWN_HELP: advice})


def _advice(number: Fraction, factor: Fraction, quantity: Quantity) -> Text:
    """Return how to write *number* so that it is taken, or why it cannot be."""
    try:
        quantity.check(number * factor)
    except NumberError as error:
        reason = Text.each(error.diagnostics[0].message)
    else:
        return word("numbers.write").filled(unambiguous_text(number))
    # It is refused as it stands, but may fit once it is rounded.
    if quantity.decimals and factor == 1:  # a count is never rounded
        rounded = round_exact(number, quantity.decimals, RoundingMode.HALF_UP)
        if is_value_of(rounded, quantity):
            return word("numbers.write_rounded").filled(unambiguous_text(rounded), reason)
    return word("numbers.not_taken").filled(reason)


def is_value_of(number: Fraction, quantity: Quantity) -> bool:
    """Say whether *number* is a value of *quantity*."""
    # A shortcut for the commonest refusal, since `check` is slow to word its error.
    decimals = quantity.decimals
    has_too_many_decimals = decimals is not None and 10**decimals % number.denominator != 0
    if has_too_many_decimals:
        return False
    try:
        quantity.check(number)
    except NumberError:
        return False
    return True


def unit_factor(number: object, unit: str, quantity: Quantity, title: str) -> Fraction:
    """Return the factor from *unit* to that of the measure, or raise NumberError if there is none."""
    factor = conversion_factor(unit, quantity, title)
    if factor is not None:
        return factor
    if unit == "%":
        raise percent_error(f"{number}%", quantity)
    raise NumberError(
        diagnostic(OTHER_UNIT_OF_MEASURE, value=number, written=unit, unit=quantity.name)
    )
