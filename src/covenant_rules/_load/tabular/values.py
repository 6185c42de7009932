"""Turn what a person typed, or a spreadsheet holds, into an exact value of a measure.

A measure's *quantity* says which values it takes, and its *title* may state a scale, as `Thu (triệu đồng)` does
(revenue in millions). A *unit* is here always a unit of measure; `InUnit` is a cell with the unit that its table
states, and a *factor* converts from that unit to the measure's. A `CellNumber` is a spreadsheet's number: `shown` has
all its digits, `rounded` is as its format rounds it, and `unit` is the word that its format adds.
A `ScaledNumber` is one that stores 1500000 but shows `1.5 triệu` (million); its `reading` picks one of the two.
`UNITS_IN_WORDS` are the kinds of measures that are no numbers: levels, dates, and yes or no.
"""

from __future__ import annotations

import re
import sys
from collections.abc import Callable, Iterable
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from enum import Enum
from fractions import Fraction
from functools import partial
from math import ceil, floor
from numbers import Integral
from uuid import UUID

from attrs import evolve

from covenant_rules._common.diagnostics import Diagnostic, NumberError, diagnostic
from covenant_rules._common.language import Text
from covenant_rules._common.memo import MemoizedFunction
from covenant_rules._common.names import MAX_PRINTED_BITS, key_text
from covenant_rules._common.semantics import is_replay, undone
from covenant_rules._engine.formula.amounts import numbers_by_decimal_mark, split_amount
from covenant_rules._engine.formula.quantity import (
    ANSWERS,
    ANY,
    DIGITS_BEFORE_TRACE,
    LONGEST_NUMBER,
    STATED_POINTS,
    UNITS_IN_WORDS,
    Quantity,
    Unit,
    exact_from_program,
    fit_to_quantity,
    percent_error,
    rescale,
    shortest_decimal,
    unambiguous_text,
)
from covenant_rules._engine.formula.typed_numbers import (
    is_value_of,
    parse_typed_number,
    unit_factor,
)
from covenant_rules._engine.formula.units_of_measure import (
    SECONDS,
    InUnit,
    conversion_factor,
    is_currency,
    is_unit_of_measure,
    money_unit,
    multiplier_of,
    states_denomination,
    title_scale,
    unit_affects_value,
)
from covenant_rules._load.tabular.grid import BadCell, CellDuration, CellNumber
from covenant_rules._load.tabular.scaled_numbers import AbbreviatedNumber, ScaledNumber

PlainParser = Callable[[str | CellNumber], Fraction | None]

READ_AS_DISPLAYED = "W163"
DAY_NUMBER = "E167"
HOURS_OR_MINUTES = "E168"
UNIT_NOT_APPLIED = "W169"
OTHER_UNIT = "E532"
DATE_FOR_NUMBER = "E920"
TIME_OF_DAY = "E921"

_REMEMBERED_NUMBERS = 2**14  # of one quantity; a percentage with two decimals has 10,001
_PLAIN_ANSWERS = {
    spelling: Fraction(answer)
    for word, answer in {**ANSWERS, "1.0": 1, "0.0": 0}.items()  # as in a column of floats
    for spelling in (word, word.capitalize(), word.upper())
}
_PLAIN = re.compile(r"([0-9]{1,18})(?:[.,]([0-9]{1,2}))?")  # `12`, `95,5`, `7.25`
# A number such as `66.66667` cannot mean thousands, and is read alike as text, as a decimal and as a float.
LONG_NUMBER = re.compile(r"-?[0-9]{1,9}\.[0-9]{4,28}")
_FLOAT = re.compile(r"-?[0-9]{1,16}\.[0-9]{1,21}")  # `1.0`
_ISO_DATE = re.compile("[0-9]{4}-[0-9]{2}-[0-9]{2}")
_DAY_ZERO_OF_EXCEL = date(1899, 12, 30)
_DAY_NUMBER = re.compile("[345][0-9]{4}")  # 1982 to 2064
_MAY_BE_THOUSANDS = re.compile(r"[^0-9]*[1-9][0-9]{0,2}[.,][0-9]{3}[^0-9]*")  # `2.500 tỷ`
_FOREIGN_CURRENCY = re.compile(r"[$€£¥￥₩฿]|\b(usd|eur|euro|gbp|jpy|cny|đô la)\b", re.IGNORECASE)


def parse_value(
    value: object, quantity: Quantity, *, title: str = "", decimal_mark: str | None = None
) -> Fraction:
    """Return the value of a cell that is not blank, checked against *quantity*.

    Args:
        value: text, or what a spreadsheet, frame or program holds.
        quantity: the values that the measure takes.
        title: the title of the measure, which may say that it is counted in millions.
        decimal_mark: the one that the other numbers of the file use, where they agree.

    Raises:
        NumberError: the cell holds no such value, or can be read in two ways.

    >>> parse_value("1,5 tỷ", Quantity("money"), title="Thu (triệu đồng)")
    Fraction(1500, 1)
    """
    if type(value) is int and value.bit_length() > MAX_PRINTED_BITS:
        value = key_text(value)  # it is refused as a text, which a message can quote
    if type(value) is Fraction:
        return quantity.accept(value)
    # Unwrap the cell, and find its unit of measure: its table may state one, and so may its format.
    cell, unit = (value.value, value.unit) if isinstance(value, InUnit) else (value, "")
    if isinstance(cell, ScaledNumber):
        cell = cell.reading(unit, quantity, title)
    if quantity.unit is Unit.DATE:
        _refuse_day_number(cell)
    if isinstance(cell, CellNumber):
        unit = _unit_of(cell, unit, quantity, title)
    elif isinstance(cell, CellDuration):
        return _parse_duration(cell, quantity)

    try:
        if not isinstance(cell, str):
            return _parse_non_text(cell, quantity, _factor(cell, unit, quantity, title))
        return quantity.accept(parse_typed_number(cell, quantity, title, unit, decimal_mark))
    except NumberError:
        # A program may have written a yes or a level as `1.0`, which gets a second try as a float.
        if quantity.unit is Unit.DATE or not isinstance(cell, str | Decimal):
            raise
        if not is_written_float(str(cell)):
            raise
        return _parse_non_text(float(cell), quantity, _factor(cell, unit, quantity, title))


def is_written_float(text: str) -> bool:
    """Say whether *text* is a whole number as Python prints a float, perhaps with a rounding error.

    Such a text may stand for a yes, a no or a level.

    >>> is_written_float("1.0"), is_written_float("56.99999999999999"), is_written_float("1.000")
    (True, True, False)
    """
    if not _FLOAT.fullmatch(text) or repr(float(text)) != text:
        return False
    if not undone("computed-number-is-its-fraction"):
        # Fitting drops the rounding error, after which a whole number must remain.
        return fit_to_quantity(Fraction(text), Quantity(Unit.NUMBER)).denominator == 1
    # An old record is replayed, in which any short number with a rounding error counts.
    meant = shortest_decimal(float(text))
    is_misrounded = meant != Decimal(text) and len(meant.as_tuple().digits) <= DIGITS_BEFORE_TRACE
    return is_misrounded or text.endswith(".0")


def _parse_duration(value: CellDuration, quantity: Quantity) -> Fraction:
    """Return a time such as `1:30:00` in the minutes or hours of a measure; for minutes, `1:30` is ambiguous."""
    if quantity.unit not in SECONDS:
        raise NumberError(value.problem())
    if value.may_be_minutes and quantity.unit is Unit.MINUTE:
        raise NumberError(diagnostic(HOURS_OR_MINUTES, value=value))
    return quantity.accept(value.seconds / SECONDS[quantity.unit])


def _refuse_day_number(value: object) -> None:
    """Refuse a number such as 46086, which Excel shows for a date that has lost its format, and name that day."""
    if isinstance(value, str | CellNumber) and _DAY_NUMBER.fullmatch(str(value)):
        day = _DAY_ZERO_OF_EXCEL + timedelta(int(str(value)))
        raise NumberError(diagnostic(DAY_NUMBER, value=value, day=f"{day:%d/%m/%Y}"))


def _unit_of(value: CellNumber, stated: str, quantity: Quantity, title: str) -> str:
    """Return the unit that a number is read in: that of its format, or the one *stated* in its table.

    The sign of the đồng is a button in Excel, which people also press in tables of millions.
    """
    if not is_currency(value.unit) and unit_affects_value(value.unit, quantity, title):
        return value.unit
    if _is_converted_by_label(value, quantity, title):
        return value.label
    return stated


def _is_converted_by_label(cell: CellNumber, quantity: Quantity, title: str) -> bool:
    """Say whether the words before a cell's digits are a scale that its measure converts, as in `Tỷ đồng 1.5`."""
    if not cell.label or cell.unit or undone("scale-before-digits-is-read"):
        return False
    has_scale = multiplier_of(cell.label) > 1 and is_unit_of_measure(cell.label.casefold())
    factor = conversion_factor(cell.label, quantity, title) if has_scale else None
    return factor is not None and (quantity.unit is Unit.MONEY or states_denomination(title))


def reading_problem(value: object, quantity: Quantity, title: str) -> Diagnostic | None:
    """Return a diagnostic if `parse_value` took a spreadsheet's number otherwise than its cell may suggest.

    A word of the cell's format that was not applied is refused, as in `1500 tạ` for tonnes. Only the sign of the đồng
    gets a mere warning, since people also press that button in tables of millions; but there a number from a million
    on may well be đồng, and is refused. A number that was rounded to what the cell displays, as 66.666 to 66.7, gets a
    warning too.
    """
    cell, table_unit = (value.value, value.unit) if isinstance(value, InUnit) else (value, "")
    if not isinstance(cell, CellNumber) or quantity.unit in UNITS_IN_WORDS:
        return None
    scale = multiplier_of(table_unit) if table_unit else title_scale(title)

    def not_applied(shown: CellNumber, word: str) -> Diagnostic:
        may_be_whole_sum = scale > 1 and abs(Fraction(cell.shown)) >= scale
        if is_currency(word) and not may_be_whole_sum:
            return diagnostic(UNIT_NOT_APPLIED, value=shown, written=word)
        return diagnostic(OTHER_UNIT, value=shown, written=word, title=title)

    # Under millions, `1.5M` may be the stored 1500000 or the 1.5 that is shown.
    if isinstance(cell, AbbreviatedNumber) and scale > 1 and cell.shown != "0":
        return not_applied(cell.displayed, cell.displayed.unit)
    number = cell
    if isinstance(cell, ScaledNumber):
        number = cell.reading(table_unit, quantity, title)
        # To read 1500000 for `1.5 triệu` drops the word, but does no harm since both are one amount.
        drops_word = number.unit != cell.unit
        if drops_word and not cell.is_one_amount:
            return not_applied(cell, cell.unit)
    applied_unit = _unit_of(number, table_unit, quantity, title)
    applied_factor = _factor(number, applied_unit, quantity, title)
    word = number.unit
    factor_of_word = conversion_factor(word, quantity, title)
    if word and factor_of_word != applied_factor:
        # A word such as `người` (people) asks for no conversion. It is harmless unless the table states a unit too.
        is_counting_word = is_unit_of_measure(word) and not is_currency(word)
        if table_unit or not is_counting_word or factor_of_word is not None:
            return not_applied(number, word)
    if cell.label and _label_names_other_unit(cell, applied_factor, quantity, title):
        return not_applied(cell, cell.label)
    # Only a number that is not converted is rounded as it is displayed.
    if applied_factor == 1 and is_read_as_displayed(number, quantity):
        return diagnostic(READ_AS_DISPLAYED, value=number.shown, shown=number.rounded)
    return None


def _label_names_other_unit(
    cell: CellNumber, applied_factor: Fraction, quantity: Quantity, title: str
) -> bool:
    """Say whether the words before a cell's digits name another currency or scale than was applied.

    Under a measure in đồng, those of `$80` and `Thu: tỷ đồng 80` (billions) do, but not those of `Đạt 80` (reached).
    """
    is_money = quantity.unit is Unit.MONEY or money_unit(title)
    if is_money and _FOREIGN_CURRENCY.search(cell.label) and not _FOREIGN_CURRENCY.search(title):
        return True
    if isinstance(cell, ScaledNumber):  # its scale is applied, or has an error of its own
        return False
    scale = max(multiplier_of(cell.label), title_scale(cell.label))  # `Tỷ đồng`, or `Thu: tỷ đồng`
    names_scale = scale > 1 or is_currency(cell.label)
    return names_scale and Fraction(scale, title_scale(title)) != applied_factor


def plain_number_parser(quantity: Quantity) -> PlainParser:
    """Return a quick parser for the usual cells of a *quantity*, such as `12`, `95,5` or a computed rate.

    It gives what `parse_value` would, or None where that must decide. It remembers the cells that it has seen.
    """
    if quantity.unit is Unit.YES_NO:
        return _remembering(_PLAIN_ANSWERS.get, quantity)
    if quantity.unit in UNITS_IN_WORDS:
        return _remembering(partial(_parse_plain_word, quantity), quantity)
    # Work out once which numbers are surely valid, to spare them the slow check `is_value_of`.
    # A quantity with a step always needs the check.
    limits = quantity.range
    lowest = 0 if limits.low is None else ceil(limits.low)
    highest = sys.maxsize if limits.high is None else floor(limits.high)
    valid_integers = range(lowest, highest + 1) if quantity.step is None else range(0)
    # Decimals may follow all of these but the highest: up to a limit of 100, 99.5 is valid and 100.5 is not.
    valid_before_decimals = valid_integers[:-1]
    max_decimals = sys.maxsize if quantity.decimals is None else quantity.decimals

    def parse(text: str) -> Fraction | None:
        plain = _PLAIN.fullmatch(text)
        if plain is None:
            return _parse_long_number(quantity, text)
        whole, decimals = plain.groups("")
        if not decimals and (integer := int(whole)) in valid_integers:
            return Fraction(integer)
        number = Fraction(int(whole + decimals), 10 ** len(decimals))
        if len(decimals) <= max_decimals and int(whole) in valid_before_decimals:
            return number
        return number if is_value_of(number, quantity) else None

    return _remembering(parse, quantity)


def _remembering(parse: Callable[[str], Fraction | None], quantity: Quantity) -> PlainParser:
    """Return *parse* with a cache, for texts and for a spreadsheet's numbers.

    It is the cache's own look-up, so a known text costs no call in Python.
    """

    def parse_cell(cell: str | CellNumber) -> Fraction | None:
        if isinstance(cell, str):
            return parse(cell)
        is_wrong_percent = cell.percent and quantity.unit is not Unit.PERCENT
        if cell.unit or cell.label or is_wrong_percent or is_read_as_displayed(cell, quantity):
            return None  # it may be converted, refused or warned of
        if quantity.unit in UNITS_IN_WORDS:
            return parse(str(cell))  # with its format, since `1.1` and `1.10` may be two levels
        return parse(cell.shown)

    return MemoizedFunction(parse_cell, _REMEMBERED_NUMBERS).__getitem__


def _parse_long_number(quantity: Quantity, text: str) -> Fraction | None:
    """Return the figure in a number such as `66.66666666666667`; None for any other text."""
    # An old record is replayed by rules that depend on the number's type, which its text no longer tells.
    if not LONG_NUMBER.fullmatch(text) or is_replay():
        return None
    number = fit_to_quantity(Fraction(*Decimal(text).as_integer_ratio()), quantity)
    return number if is_value_of(number, quantity) else None


def _parse_plain_word(quantity: Quantity, text: str) -> Fraction | None:
    """Return the level with exactly this name, or the day of `2026-03-05`; None for any other text."""
    if text not in quantity.names and not _ISO_DATE.fullmatch(text):
        return None
    try:
        return quantity.parse(text)
    except NumberError:
        return None


def parse_points(value: object, maximum: Fraction, decimal_mark: str | None = None) -> Fraction:
    """Return the points that a cell states for something worth *maximum*.

    The maximum is no limit here. It only rules out an absurd reading: of 30 points, `26.125` is not 26,125.

    >>> parse_points("26.125", Fraction(30))
    Fraction(209, 8)
    """
    quantity = STATED_POINTS
    if may_be_thousands(value):
        # `parse_value` drops a reading that is out of range. This range keeps any reading as decimals,
        # but one as thousands only up to twice the maximum.
        largest_with_decimals = Fraction("999.999")
        limit = max(2 * maximum, largest_with_decimals)
        quantity = quantity.within(-limit, limit)
    return parse_value(value, quantity, decimal_mark=decimal_mark)


def canonical_number(text: str) -> str:
    """Return a number that has one reading as YAML files write it, and any other text as it is.

    >>> canonical_number("2.000.000,5"), canonical_number("2,500"), canonical_number("1.10")
    ('2000000.5', '2,500', '1.10')
    """
    digits = text.removesuffix("%").rstrip()
    is_canonical = re.fullmatch(r"[+-]?[0-9]+(\.[0-9]+)?", digits)
    if is_canonical or len(text) > LONGEST_NUMBER:
        return text
    readings = set(numbers_by_decimal_mark(digits).values())
    if len(readings) != 1:
        return text
    percent_sign = text[len(digits) :]
    return unambiguous_text(readings.pop()) + percent_sign


def may_be_thousands(value: object) -> bool:
    """Say whether *value* is text such as `2.500`, whose meaning depends on the decimal mark."""
    text = value.value if isinstance(value, InUnit) else value
    return isinstance(text, str) and _MAY_BE_THOUSANDS.fullmatch(text) is not None


def decimal_mark_of(values: Iterable[object]) -> str | None:
    """Return the decimal mark that the numbers among *values* show; None for neither or both.

    >>> decimal_mark_of(["2.500", "95,5"]), decimal_mark_of(["2.500", "12"])
    (',', None)
    """
    marks = {shown_decimal_mark(value, ANY) for value in values} - {None}
    return marks.pop() if len(marks) == 1 else None


def shown_decimal_mark(value: object, quantity: Quantity) -> str | None:
    """Return the only decimal mark under which *value* is a number of *quantity*, or None.

    `95,5` shows the comma. `2.500` shows nothing, except as a count: that cannot be 2.5, so the mark is the comma.
    """
    text = value.value if isinstance(value, InUnit) else value
    if not isinstance(text, str) or text.isdecimal() or quantity.unit in UNITS_IN_WORDS:
        return None
    digits, unit = split_amount(text)
    readings = numbers_by_decimal_mark(digits)
    has_unit = unit or isinstance(value, InUnit)  # in millions, even a count may have decimals
    # Of two readings of a whole number, drop the one that the measure cannot take.
    if len(readings) > 1 and quantity.decimals == 0 and not has_unit:
        readings = {
            mark: number for mark, number in readings.items() if is_value_of(number, quantity)
        }
    return next(iter(readings)) if len(readings) == 1 else None


def _factor(number: object, unit: str, quantity: Quantity, title: str) -> Fraction:
    """Return the factor that converts *number* from *unit* to the unit of its measure."""
    if isinstance(number, CellNumber) and number.unit:
        number = evolve(number, unit="")  # An error names the unit beside the number.
    return unit_factor(number, unit, quantity, title)


def _parse_non_text(value: object, quantity: Quantity, factor: Fraction) -> Fraction:
    """Return the value of a cell that holds a number, a date or a program's object, converted by *factor*."""
    if isinstance(value, CellNumber):
        return _parse_cell_number(value, quantity, factor)
    if isinstance(value, BadCell):
        raise NumberError(value.problem())
    if isinstance(value, datetime):
        if value.time() != time():
            raise NumberError(diagnostic(TIME_OF_DAY, value=value))
        value = value.date()
    if isinstance(value, date) and quantity.unit is not Unit.DATE:
        shown = Text(vi=f"{value:%d/%m/%Y}", en=value.isoformat())
        raise NumberError(diagnostic(DATE_FOR_NUMBER, value=shown, unit=quantity.name))
    is_level = quantity.unit is Unit.LEVEL and not isinstance(value, bool)
    if is_level and isinstance(value, Integral | float | Decimal):
        # A number is the name of a level, and not its index: 1.0 is the level called `1`.
        number = Decimal(str(value))
        value = f"{number.normalize():f}" if number.is_finite() else str(number)
    elif is_level and isinstance(value, UUID | Enum):
        value = str(value)
    return quantity.accept(value if factor == 1 else rescale(exact_from_program(value), factor))


def _parse_cell_number(value: CellNumber, quantity: Quantity, factor: Fraction) -> Fraction:
    """Return the value of a spreadsheet's number, converted by *factor*."""
    if value.percent and quantity.unit is not Unit.PERCENT:
        raise percent_error(value, quantity)
    if quantity.unit in UNITS_IN_WORDS:
        # A level may be named as the format writes the number, such as `1.10` or `Loại 1` (class 1).
        formatted = str(value)
        return quantity.parse(formatted if formatted in quantity.names else value.shown)
    # A computed 66.666 that is displayed as 66.7 counts as the writer saw it, unless it is converted.
    is_rounded = factor == 1 and is_read_as_displayed(value, quantity)
    digits = value.rounded if is_rounded else value.shown
    return quantity.accept(rescale(Fraction(digits), factor))


def is_read_as_displayed(value: CellNumber, quantity: Quantity) -> bool:
    """Say whether a cell holds more decimals than its measure has, and its format rounds it to just as many.

    So 66.666 that is displayed as 66.7 counts as 66.7 in a measure with one decimal.
    A count is never rounded: 2.5 is rather what Excel made of `2.500`.
    """
    if value.places is None or value.places != quantity.decimals:
        return False
    may_round = value.places > 0 or quantity.unit is Unit.PERCENT
    return may_round and len(value.shown.partition(".")[2]) > value.places
