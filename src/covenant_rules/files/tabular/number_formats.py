"""What a number in a spreadsheet means under its format: a number, a percentage or a date."""

from __future__ import annotations

import re
from datetime import datetime, time
from fractions import Fraction

from attrs import frozen

from covenant_rules.files.tabular.grid import BadCell, CellNumber
from covenant_rules.formula.quantity import SURE_DIGITS, shortest_decimal
from covenant_rules.text.language import exact_text

UNSAVED_FORMULA = "E917"
ERROR_VALUE = "E918"
TIME_OF_DAY = "E921"
TOO_MANY_DIGITS = "E923"

# Quoted text, colours and locales, and a character that is escaped, pads (_) or fills (*).
_LITERALS = re.compile(r'"[^"]*"|[\\_*].|\[(?![hms]+\])[^\]]*\]')
_MAX_CODE_LENGTH = 255


@frozen
class NumberFormat:
    """What matters of a number format."""

    is_date: bool = False
    is_duration: bool = False
    percent: bool = False
    places: int | None = None

    @classmethod
    def parse(cls, code: str) -> NumberFormat:
        """Return the meaning of a format code of Excel.

        >>> NumberFormat.parse("0.0%").percent, NumberFormat.parse("0.0_%").percent
        (True, False)
        """
        code = _LITERALS.sub("", code[:_MAX_CODE_LENGTH].lower()).partition(";")[0]
        fixed = re.fullmatch(r"[^.e/]*0(?:\.(0+))?[^0#?e,/.]*", code)
        return cls(
            is_date=re.search("[dmyhs]", code) is not None,
            is_duration="[" in code,
            percent="%" in code,
            places=len(fixed[1] or "") if fixed else None,
        )

    def read(self, number: float, *, since_1904: bool = False) -> object:
        """Return the value of a cell that holds *number*."""
        if self.is_date:
            return self._read_date(number, since_1904=since_1904)
        decimal = shortest_decimal(number)
        if not decimal.is_finite() or abs(decimal) >= 10**SURE_DIGITS:
            return BadCell(TOO_MANY_DIGITS, str(decimal))
        shown = exact_text(Fraction(decimal * 100 if self.percent else decimal))
        return CellNumber(shown, self.percent, self.places)

    def _read_date(self, number: float, *, since_1904: bool) -> object:
        from openpyxl.utils.datetime import MAC_EPOCH, WINDOWS_EPOCH, from_excel  # noqa: PLC0415

        epoch = MAC_EPOCH if since_1904 else WINDOWS_EPOCH
        try:
            return _date_only(from_excel(number, epoch, timedelta=self.is_duration))
        except (OverflowError, ValueError):  # Excel shows no date either
            return BadCell(ERROR_VALUE, "#VALUE!")


def read_iso_date(text: str) -> object:
    """Return the value of a cell that holds a date or a time as ISO text."""
    try:
        return _date_only(datetime.fromisoformat(text))
    except ValueError:
        return BadCell(TIME_OF_DAY, text)


def _date_only(moment: object) -> object:
    if isinstance(moment, datetime) and moment.time() == time():
        return moment.date()
    return BadCell(TIME_OF_DAY, str(moment))
