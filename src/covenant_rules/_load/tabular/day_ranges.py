"""Say for which months a range of days in a title stands. Titles are in lower case and without diacritics.

Offices often close their books before a month ends, so that March runs from 26 February to 25 March.
"""

from __future__ import annotations

import re

# `26/3/2026` or `ngày 26 tháng 3 năm 2026`
_DAY = re.compile(r"((ngay )?\b\d\d?/|ngay\W*\d* ?thang )\d\d?\b((/| nam )\d+)?")
# In a range, a day may also be `26.3.2026`, `26-3-2026` or `26 tháng 3`. The groups are day, month and year.
_END_OF_RANGE = (
    r"(?:ngay\W*|\b(?=\d))(\d{0,2})(?:/| ?thang |[.-](?=\d\d?[.-]\d{4}))(\d\d?)\b"
    r"(?:(?:/| nam |[.-](?=\d{4}))(\d+))?"
)
_UNTIL = r",? ?(?:(?:den|toi)(?: het)?|[–—-]) ?"
_RANGE_OF_DAYS = re.compile(f"{_END_OF_RANGE}{_UNTIL}{_END_OF_RANGE}")
# After `từ` (from) or `kỳ:`, a first day may lean on the last: `từ 01.4 đến 30.4.2026`, or `từ 01 đến 30/4`.
# `Thông tư 08` is a circular. The groups are the first day and its month, and then those of the last.
_SHORT_START = re.compile(
    r"\b(?:(?<!thong )tu:?|k[yi]:) (?:ngay )?(0?[1-9]|[1-3]\d)(?:[.-](\d\d?))?"
    rf"(?={_UNTIL}{_END_OF_RANGE})"
)
# A period may begin on this day of the month before it, or end on this day of the month after it.
EARLIEST_START = 15
_LATEST_END = 5


def days_as_months(title: str, length: int | None) -> str:
    """Return *title* with months in place of each range of days, in a table for a period of *length* months.

    >>> days_as_months("ky: 26/2 - 25/3", 1), days_as_months("ky: 26/2 - 25/3", 3)
    ('ky: thang 3, thang 3', 'ky: thang 2, thang 3')
    """
    title = _SHORT_START.sub(_start_with_month, title)
    title = _RANGE_OF_DAYS.sub(lambda days: _months_of(days, length), title)
    return _DAY.sub("", title)  # a single day is that of a signature or a holiday


def _start_with_month(start: re.Match[str]) -> str:
    """Return the first day of a range as `tu 26/2`. One without a month is the latest such day up to the last."""
    day, month, last_day, last_month, year = start.groups()
    if month:
        return f"tu {day}/{month}"
    if not last_day:
        return start[0]
    is_written_as_date = year or "ngay" in start[0]
    if not is_written_as_date and int(last_day) <= int(last_month):
        return start[0]  # `từ 7 đến 8/10` may be marks out of ten
    if int(day) <= int(last_day):
        return f"tu {day}/{last_month}"
    return f"tu {day}/{_month_before(int(last_month))}"


def _month_before(month: int) -> int:
    return (month - 2) % 12 + 1


def _months_of(days: re.Match[str], length: int | None) -> str:
    """Return the first and the last month of a range, without one that a period of *length* months only touches."""
    first_day = days[1]
    first_month = int(days[2])
    first_year = f"/{days[3]}" if days[3] else ""
    last_day = days[4]
    last_month = int(days[5])
    last_year = f"/{days[6]}" if days[6] else ""
    is_one_month_too_long = (last_month - first_month) % 12 == length
    if is_one_month_too_long and first_day and last_day:
        starts_late = int(first_day) >= EARLIEST_START
        ends_early = int(last_day) <= _LATEST_END
        if starts_late and not ends_early:
            return f"thang {first_month % 12 + 1}, thang {last_month}"
        if ends_early and not starts_late:
            return f"thang {first_month}, thang {_month_before(last_month)}"
    return f"thang {first_month}{first_year}, thang {last_month}{last_year}"
