"""The grammar of amounts as people write them: `1.500,5`, `12 vụ`, `₫15,000`, `18 tỷ 500 triệu`, `1 giờ 30 phút`."""

from __future__ import annotations

import re
from fractions import Fraction

from covenant_rules.formula.quantity import LONGEST_NUMBER
from covenant_rules.formula.units_of_measure import multiplier_of, seconds_in, split_multiplier
from covenant_rules.text.names import clean_name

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


def split_amount(text: str) -> tuple[str, str]:
    """Return the digits of a number and its unit of measure; both empty if it is none.

    >>> split_amount("1,5 tỷ"), split_amount("₫15,000")
    (('1,5', 'tỷ'), ('15,000', '₫'))
    """
    text = _cleaned(text)
    if match := _CURRENCY_FIRST.fullmatch(text):
        return match[1] + match[3], match[2]
    match = _NUMBER_AND_UNIT.fullmatch(text)
    return (match[1], match[2] or "") if match else ("", "")


def numbers_by_decimal_mark(digits: str) -> dict[str, Fraction]:
    """Return the number that *digits* write, under each decimal mark that makes them one."""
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
    if clock := _CLOCK.fullmatch(text):
        text = "{} giờ {} phút {} giây".format(*clock.groups())
    elif half := _HALF.fullmatch(text):
        has_half = multiplier_of(half[2]) > 1 or seconds_in(half[2])
        unit = f"{half[2]} {half[3] or ''}".strip()
        return (int(half[1]) + Fraction(1, 2), unit) if has_half else None
    sign = -1 if text.startswith("-") else 1
    text = text.removeprefix("-")
    matches = list(_PART.finditer(text))
    if len(matches) <= 1 or "".join(match[0] for match in matches) != text:
        return None
    parts = [(match[1], match[2]) for match in matches]
    if seconds_in(parts[-2][1]) == _HOUR and not parts[-1][1] and len(parts[-1][0]) > 1:
        parts[-1] = (parts[-1][0], "phút")  # 1h30
    total = _total(parts)
    return None if total is None else (sign * total, parts[-1][1])


def _total(parts: list[tuple[str, str]]) -> Fraction | None:
    """Return the sum of parts in the unit of the last, if each is less than one of the unit before it."""
    sizes = [seconds_in(unit) for _, unit in parts]
    is_duration = all(sizes)
    if not is_duration:
        if any(split_multiplier(unit)[1] for _, unit in parts[:-1]):
            return None
        sizes = [multiplier_of(unit) for _, unit in parts]
    total = Fraction(0)
    for index, (digits, _) in enumerate(parts):
        readings = set(numbers_by_decimal_mark(digits).values())
        if len(readings) > 1 and sizes[index] == 1:  # nobody parts a đồng in thousandths
            readings = {max(readings)}
        if len(readings) != 1:
            return None
        number = readings.pop()
        if number.denominator > 1 and index < len(parts) - 1:
            return None
        if index and (
            sizes[index] >= sizes[index - 1] or number * sizes[index] >= sizes[index - 1]
        ):
            return None
        total += number * sizes[index]
    # A last number without a multiplier must reach up to the part before it: `1 triệu 200` may be 1.2 million.
    last = total % sizes[-2]
    if not is_duration and sizes[-1] == 1 and (not parts[-1][1] or last * 1000 < sizes[-2]):
        return None
    return total / sizes[-1]


def _cleaned(text: str) -> str:
    text = clean_name(text).replace("\u2212", "-")
    return text if len(text) <= LONGEST_NUMBER else ""
