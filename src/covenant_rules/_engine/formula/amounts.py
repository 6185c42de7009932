"""The grammar of amounts as people write them: `1.500,5`, `12 vụ` (cases), `₫15,000`.

An amount may be a sum of parts, each of digits and a unit: `18 tỷ 500 triệu` (18 billion 500 million),
or `1 giờ 30 phút` (1 hour 30 minutes).
"""

from __future__ import annotations

import re
from fractions import Fraction
from typing import NamedTuple

from covenant_rules._common.names import clean_name
from covenant_rules._engine.formula.quantity import LONGEST_NUMBER
from covenant_rules._engine.formula.units_of_measure import (
    multiplier_of,
    seconds_in,
    split_multiplier,
)

_NUMBER = r"[0-9](?:[0-9., ]*[0-9])?"
_NUMBER_AND_UNIT = re.compile(rf"'?([+-]?{_NUMBER}) ?(km2|[^0-9.,/][^0-9]*)?")
_CURRENCY_FIRST = re.compile(rf"([+-]?)(₫|vn[dđ]) ?({_NUMBER})", re.IGNORECASE)
_PART = re.compile(rf"({_NUMBER}) ?([^0-9]*?)(?:,? (?:và )?|)(?=[0-9]|$)")
_SPELLINGS = {  # by decimal mark
    ".": re.compile(r"[+-]?([0-9]+|[1-9][0-9]{0,2}((,[0-9]{3})+|( [0-9]{3})+))(\.[0-9]+)?"),
    ",": re.compile(r"[+-]?([0-9]+|[1-9][0-9]{0,2}((\.[0-9]{3})+|( [0-9]{3})+))(,[0-9]+)?"),
}
_UNGROUP = str.maketrans("", "", "., ")
_CLOCK = re.compile(r"([0-9]{1,4}):([0-5][0-9]):([0-5][0-9])")
_HALF = re.compile(r"([0-9]{1,3}) ?(\w+) rưỡi(?: (\w+))?")
_HOUR = 3_600


class _Part(NamedTuple):
    digits: str
    unit: str


def split_amount(text: str) -> tuple[str, str]:
    """Return the digits of a number and its unit of measure; both empty if it is none.

    >>> split_amount("1,5 tỷ"), split_amount("₫15,000")
    (('1,5', 'tỷ'), ('15,000', '₫'))
    """
    text = _cleaned(text)
    if match := _CURRENCY_FIRST.fullmatch(text):
        sign, currency, digits = match.groups()
        return sign + digits, currency
    match = _NUMBER_AND_UNIT.fullmatch(text)
    return (match[1], match[2] or "") if match else ("", "")


def numbers_by_decimal_mark(digits: str) -> dict[str, Fraction]:
    """Return the number that *digits* write, for each decimal mark under which they are well formed.

    >>> numbers_by_decimal_mark("1.500"), numbers_by_decimal_mark("1,5")
    ({'.': Fraction(3, 2), ',': Fraction(1500, 1)}, {',': Fraction(3, 2)})
    """
    readings = {}
    for mark, spelling in _SPELLINGS.items():
        if spelling.fullmatch(digits):
            whole, _, decimals = digits.partition(mark)
            readings[mark] = Fraction(
                int(whole.translate(_UNGROUP) + decimals), 10 ** len(decimals)
            )
    return readings


def compound_amount(text: str) -> tuple[Fraction, str] | None:
    """Return an amount that is written in several parts, as one number and its unit; else None.

    `1 tỷ 5` is none: in speech it is 1.5 billion.

    >>> compound_amount("18 tỷ 500 triệu đồng"), compound_amount("1 giờ 30 phút")
    ((Fraction(18500, 1), 'triệu đồng'), (Fraction(90, 1), 'phút'))
    """
    text = _cleaned(text).casefold()
    if clock := _CLOCK.fullmatch(text):  # 1:30:00
        text = "{} giờ {} phút {} giây".format(*clock.groups())
    elif half := _HALF.fullmatch(text):
        return _amount_and_a_half(*half.groups())
    sign = -1 if text.startswith("-") else 1
    parts = _split_into_parts(text.removeprefix("-"))
    if parts is None:
        return None
    total = _total(parts)
    return None if total is None else (sign * total, parts[-1].unit)


def _amount_and_a_half(
    whole: str, halved_unit: str, noun: str | None
) -> tuple[Fraction, str] | None:
    """Return the number and unit of an amount such as "2 tỷ rưỡi", two and a half billion.

    Only a multiplier or a time has such a half; for any other unit the result is None.
    """
    can_be_halved = multiplier_of(halved_unit) > 1 or seconds_in(halved_unit)
    unit = f"{halved_unit} {noun or ''}".strip()
    return (int(whole) + Fraction(1, 2), unit) if can_be_halved else None


def _split_into_parts(text: str) -> list[_Part] | None:
    """Return the numbers in *text*, each with its unit; None if it is no amount in several parts."""
    matches = list(_PART.finditer(text))
    # It takes at least two parts, with nothing else before, between or after them.
    if len(matches) <= 1 or "".join(match[0] for match in matches) != text:
        return None
    parts = [_Part(*match.groups()) for match in matches]
    before_last, last = parts[-2:]
    if seconds_in(before_last.unit) == _HOUR and not last.unit and len(last.digits) > 1:
        parts[-1] = _Part(last.digits, "phút")  # in "1h30" the last digits are minutes
    return parts


def _total(parts: list[_Part]) -> Fraction | None:
    """Return the sum of *parts* in the unit of the last, or None if they do not clearly form one amount."""
    # A duration is added up in seconds, and any other amount in ones: "triệu" (million) has the size 1,000,000.
    sizes = [seconds_in(part.unit) for part in parts]
    is_duration = all(sizes)
    if not is_duration:
        nouns = (split_multiplier(part.unit)[1] for part in parts[:-1])
        if any(nouns):  # only the last part may name what is counted, such as đồng
            return None
        sizes = [multiplier_of(part.unit) for part in parts]
    total = _sum_of_falling_parts(parts, sizes)
    if total is None:
        return None
    previous_size, last_size = sizes[-2:]
    if not is_duration and last_size == 1:
        # Speech leaves out the last multiplier, so "1 triệu 200" and "1 triệu 200 đồng" may both be 1.2 million.
        # "1 triệu 200.000 đồng" is clear: it has its noun, and is too large to mean a number of thousands.
        last_amount = total % previous_size  # the earlier parts are whole multiples of that size
        next_lower_multiplier = Fraction(previous_size, 1000)
        if not parts[-1].unit or last_amount < next_lower_multiplier:
            return None
    return total / last_size


def _sum_of_falling_parts(parts: list[_Part], sizes: list[int]) -> Fraction | None:
    """Return the sum of each part's number times the size of its unit; None if the parts are not well formed.

    Each part must be less than one of the unit before it, so "1 giờ 90 phút" (1 hour 90 minutes) is refused.
    """
    total = Fraction(0)
    previous_size = None
    for position, (part, size) in enumerate(zip(parts, sizes, strict=True), start=1):
        number = _number_of_part(part.digits, size)
        if number is None:
            return None
        if number.denominator > 1 and position < len(parts):  # only the last may have decimals
            return None
        amount = number * size
        if previous_size is not None and (size >= previous_size or amount >= previous_size):
            return None
        total += amount
        previous_size = size
    return total


def _number_of_part(digits: str, unit_size: int) -> Fraction | None:
    """Return the number that *digits* write, or None if they have no reading or two."""
    readings = set(numbers_by_decimal_mark(digits).values())
    if len(readings) > 1 and unit_size == 1:  # nobody splits a đồng in thousandths
        return max(readings)
    return readings.pop() if len(readings) == 1 else None


def _cleaned(text: str) -> str:
    text = clean_name(text).replace("\u2212", "-")
    return text if len(text) <= LONGEST_NUMBER else ""
