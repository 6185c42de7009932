"""What a number in a spreadsheet means as it is displayed: a figure in some unit, a date or a duration.

A cell *stores* a number, and its format may *show* it otherwise: 1500000 as `1.5 triệu` (1.5 million). Its value is
read as a date, a `Remarked`, a `BadCell` or one of these:

- `CellNumber`: a figure. Its `shown` is the number as text, with a `label` before it and a `unit` after it.
- `ScaledNumber`: a figure with both readings, the stored and the scaled one, of which a measure later takes one.
- `CellDuration`: a time, which only a measure in minutes or hours can take.
"""

from __future__ import annotations

import re
from datetime import datetime, time
from enum import Enum, auto
from fractions import Fraction

from attrs import astuple, evolve, frozen

from covenant_rules._common.diagnostics import importing_extra
from covenant_rules._common.language import exact_text
from covenant_rules._common.names import clean_name
from covenant_rules._engine.formula.computed_numbers import RELIABLE_FLOAT_DIGITS
from covenant_rules._engine.formula.quantity import ANSWERS, shortest_decimal
from covenant_rules._engine.formula.units_of_measure import is_unit_of_measure, multiplier_of
from covenant_rules._load.readers.display import LEFT_OUT, READ_AS_SCALED, Remarked
from covenant_rules._load.tabular.grid import BadCell, CellDuration, CellNumber
from covenant_rules._load.tabular.scaled_numbers import AbbreviatedNumber, ScaledNumber

SHOWN_OTHERWISE = "E630"
UNSAVED_FORMULA = "E917"
ERROR_VALUE = "E918"
TIME_OF_DAY = "E921"
TOO_MANY_DIGITS = "E923"

SECONDS_PER_DAY = 86_400
_SECONDS_PER_HOUR = 3_600
_ABBREVIATIONS = {"k": 10**3, "m": 10**6, "mn": 10**6, "b": 10**9, "bn": 10**9}
# A sign for a negative number in the words of a format: “-” or “▼”.
_MINUS = re.compile(r"^[-−–]|[-−–▼↓](?![^\W\d_])")
_PUNCTUATION = " '\"()+-−–▲▼↑↓.,:*"


class Clock(Enum):
    """What a format of dates and times displays."""

    DATE = auto()
    ELAPSED = auto()  # such as [h]:mm, which does not begin again after a day
    HOURS_MINUTES = auto()
    HOURS_MINUTES_SECONDS = auto()
    MINUTES_SECONDS = auto()


@frozen
class NumberDisplay:
    """How a cell displays its number.

    Attributes:
        before: the text before the digits, or instead of them.
        after: the text after them, without the sign of a percentage.
        divisor: by what the number is divided, as in a table of thousands.
        places: the decimals, where they are fixed.
        adds_minus: whether a negative number gets its sign, apart from that text.
        is_coloured: whether it has a colour of its own, as negative numbers have in accounts.
        alters_digits: whether the digits are displayed as those of another number.
    """

    before: str = ""
    after: str = ""
    has_digits: bool = True
    divisor: int = 1
    places: int | None = None
    percent: bool = False
    adds_minus: bool = True
    is_coloured: bool = False
    alters_digits: bool = False
    clock: Clock | None = None


def read_number(number: float, display: NumberDisplay, *, since_1904: bool = False) -> object:
    """Return the value of a cell that holds *number*.

    The cases, in order: a date or time; too many digits; words in place of digits; digits alone; a format that shows
    another number, which is an error; digits with words or a scale.

    >>> print(read_number(1_540_000_000, NumberDisplay(after=" tỷ", divisor=10**9, places=1)))
    1.54 tỷ
    """
    if display.clock is not None:
        return _read_moment(number, display.clock, since_1904=since_1904)
    decimal = shortest_decimal(number)
    # The last digits of so long a number may not be those that were typed.
    if not decimal.is_finite() or abs(decimal) >= 10**RELIABLE_FLOAT_DIGITS:
        return BadCell(TOO_MANY_DIGITS, str(decimal))
    stored = Fraction(decimal * 100 if display.percent else decimal)
    figure = CellNumber(exact_text(stored), display.percent, display.places)
    if not display.has_digits:
        return _read_words(figure, display.before)
    has_words = display.before or display.after
    if display.divisor == 1 and display.adds_minus and not has_words:
        return BadCell(SHOWN_OTHERWISE, str(figure)) if display.alters_digits else figure
    if _shows_another_number(stored, display):
        # It is not known whether the stored or the shown number is meant. A zero is accepted in any format.
        return figure if stored == 0 else BadCell(SHOWN_OTHERWISE, str(figure))
    return _with_words(figure, display)


def _read_words(figure: CellNumber, words: str) -> object:
    """Return the value of a number that is displayed as *words*, without digits.

    The number counts where the words mean the same: 1 as “Có” (yes), or 0 as the dash or gap of accounts.
    Otherwise what is displayed counts, with a warning.
    """
    is_same_answer = str(ANSWERS.get(clean_name(words).casefold())) == figure.shown
    if figure.shown == "0" or is_same_answer:
        return figure
    if not words.strip():
        return Remarked(None, LEFT_OUT, str(figure))
    return Remarked(words, READ_AS_SCALED, str(figure))


def _shows_another_number(stored: Fraction, display: NumberDisplay) -> bool:
    """Say whether a format changes the digits or the sign: 5 shown as `5000` or `-5`, or -5 as a plain `5`."""
    has_digit_before = re.search(r"[0-9][.,]?$", display.before)
    has_digit_after = re.match(r"[., ]?[0-9]", display.after)
    if display.alters_digits or has_digit_before or has_digit_after:
        return True
    if stored >= 0:
        return display.before.strip() in ("-", "−")
    # A negative number must be recognisable: by a minus, or by brackets or a colour, as in accounts.
    has_sign = _MINUS.search(display.before + display.after) or "(" in display.before
    return not (display.adds_minus or has_sign or display.is_coloured)


def _with_words(figure: CellNumber, display: NumberDisplay) -> object:
    """Return the value of a number whose format adds words to it, or divides it, as 1500000 shown as `1.5 triệu`.

    A table in đồng needs the stored number there, and one in millions the shown one. So where the two may differ, a
    `ScaledNumber` keeps both, and the measure chooses later.
    """
    label = clean_name(display.before).strip(_PUNCTUATION)
    unit = clean_name(display.after).strip(_PUNCTUATION)
    # A unit may stand before the digits, as `₫` or `VND` do. `Ngày` (day) there is only a label.
    if not unit and (is_unit_of_measure(label) and label.upper() == label):
        unit = label
        label = ""
    scaled_digits = exact_text(Fraction(figure.shown) / display.divisor)
    shown = evolve(figure, shown=scaled_digits, unit=unit, label=label)
    if _ABBREVIATIONS.get(unit.casefold()) == display.divisor:  # `1.5k` is the stored 1500
        return AbbreviatedNumber(figure.shown, figure.percent, displayed=shown)
    if multiplier_of(unit) > 1:  # the word names a scale, as in `1.5 triệu`
        stored = figure if display.divisor == 1 else evolve(figure, places=None)
        return ScaledNumber(*astuple(shown), stored=stored, scaled=shown)
    if display.divisor == 1 or figure.shown == "0":  # both readings are the same, as in `12 ha`
        return shown
    # 1500 is shown as `1.5`, and nothing in the cell says which of the two is in the unit of the table.
    stored = evolve(shown, shown=figure.shown, places=None)
    both = ScaledNumber(*astuple(stored), stored=stored, scaled=shown)
    return Remarked(both, READ_AS_SCALED, figure.shown, shown=str(shown))


def _read_moment(number: float, clock: Clock, *, since_1904: bool) -> object:
    """Return the duration or the date in a cell, which counts in days: 0.5 is 12 hours."""
    with importing_extra("office"):
        from openpyxl.utils.datetime import MAC_EPOCH, WINDOWS_EPOCH, from_excel  # noqa: PLC0415

    # A plain clock time is a duration only below one day; from 1 on, the cell holds a date too.
    is_duration = clock is Clock.ELAPSED or (clock is not Clock.DATE and 0 <= number < 1)
    try:
        if is_duration:
            # A float holds a part of a day only nearly, and spreadsheets count in milliseconds.
            return read_duration(Fraction(round(number * SECONDS_PER_DAY * 1000), 1000), clock)
        return _date_only(from_excel(number, MAC_EPOCH if since_1904 else WINDOWS_EPOCH))
    except OverflowError, ValueError:  # Excel shows no date either
        return BadCell(ERROR_VALUE, "#VALUE!")


def read_duration(seconds: Fraction, clock: Clock) -> BadCell:
    """Return the value of a cell that holds a time: a `CellDuration`, or an error if the format shows another time.

    Under `h:mm`, 5400 seconds are the duration `1:30`. 25 hours are an error, since that clock has gone round.
    """
    total_minutes, second = divmod(int(abs(seconds)), 60)
    hours, minute = divmod(total_minutes, 60)
    sign = "-" if seconds < 0 else ""
    hours_and_minutes = f"{sign}{hours}:{minute:02}"
    text = f"{hours_and_minutes}:{second:02}"
    full_circle = _SECONDS_PER_HOUR if clock is Clock.MINUTES_SECONDS else SECONDS_PER_DAY
    has_gone_round = clock is not Clock.ELAPSED and not 0 <= seconds < full_circle
    if clock is Clock.DATE or has_gone_round:
        return BadCell(TIME_OF_DAY, text)
    if clock is Clock.HOURS_MINUTES:  # people also type `1:30` for 90 seconds
        return CellDuration(TIME_OF_DAY, hours_and_minutes, seconds, may_be_minutes=True)
    return CellDuration(TIME_OF_DAY, text, seconds)


def read_iso_date(text: str) -> object:
    """Return the value of a cell that holds a date or a time as ISO text."""
    try:
        return _date_only(datetime.fromisoformat(text))
    except ValueError:
        return BadCell(TIME_OF_DAY, text)


def _date_only(moment: object) -> object:
    """Return the date of a *moment* at midnight; any other is an error."""
    if isinstance(moment, datetime) and moment.time() == time():
        return moment.date()
    return BadCell(TIME_OF_DAY, str(moment))
