"""Units of measure beside a number or in a header: `12 vụ` (cases), `1,5 tỷ` (billion), `Thu (triệu đồng)`.

A unit has a *multiplier* or *scale*, such as `triệu` (million), and a *noun*, such as `đồng`; either may be absent.
The *kinds* of a noun are the `Unit`s that it may mean: `đ` is money or points.
A measure's title says in which unit its figures are given: `Thu (triệu đồng)` is revenue in millions of đồng.
"""

from __future__ import annotations

import re
from fractions import Fraction
from functools import cache, lru_cache

from attrs import frozen

from covenant_rules._common.names import NameIndex, clean_name, name_key
from covenant_rules._common.semantics import undone
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS, Quantity, Unit

_SCALES = {
    10**12: "(?:nghìn|ngàn) t[ỷỉ]",
    10**9: "t[ỷỉy]|billions?",
    10**6: r"triệu|trieu|tr\.?(?=đ)|tr|millions?",
    10**3: r"nghìn|ngàn|nghin|1[.,]?000(?= ?[^\W\d])|thousands?",
}
# `tỷ giá` (exchange rate), `triệu tập` (summon) and `triệu chứng` (symptom) only begin like a multiplier.
_NO_SCALE = re.compile(r"\b(t[ỷỉy] gi[áa]|triệu tập|triệu chứng)\b", re.IGNORECASE)
_NOUNS = {
    Unit.MONEY: "đồng|đ|₫|vnd|vnđ",
    Unit.PERCENT: "%|phần trăm|per cent",
    Unit.PERCENTAGE_POINT: "điểm %|điểm phần trăm|percentage points",
    Unit.POINTS: "điểm|đ|point",
    Unit.MINUTE: "phút|minutes",
    Unit.HOUR: "giờ|h|hours",
    Unit.DAY: "ngày|days",
    Unit.AREA: "km²|km2|ki-lô-mét vuông",
    Unit.COUNT: (
        "vụ|vụ việc|việc|lần|lượt|người|trường hợp|hồ sơ|hộ|đơn|cuộc|mô hình|văn bản|báo cáo|bài"
        "|tin|sáng kiến|công trình|lớp|buổi|đợt|cái|đối tượng|dự án|cơ sở"
        "|em|học sinh|em học sinh|cháu|thanh niên|case|cases"
    ),
    Unit.NUMBER: "số",
    Unit.DATE: "ngày tháng năm",
    Unit.YES_NO: "có/không|yes/no",
    Unit.LEVEL: "mức",
}
_OTHER_CURRENCIES = ("usd", "eur", "euro", "đô la", "đô la mỹ")  # never converted
_OTHER_CURRENCY = rf"\b(?i:{'|'.join(_OTHER_CURRENCIES)})\b"
_DURATIONS = {Unit.MINUTE, Unit.HOUR, Unit.DAY}
SECONDS: dict[object, int] = {Unit.MINUTE: 60, Unit.HOUR: 3_600}
_SHORT_TIMES = {"giây": 1, "s": 1, "seconds": 1, "p": 60, "ph": 60, "min": 60, "tiếng": 3_600}
USUAL_DECIMALS = 2
FINE_DECIMALS = 3
_FINE_UNITS = (
    "ha",
    "hecta",
    "héc ta",
    "héc-ta",
    "hectares",
    "km",
    "ki-lô-mét",
    "kilômét",
    "kilometres",
)
_BRACKETED = re.compile(r"(.*)[(\[]([^()\[\]]*)[)\]]")
_LEAD = re.compile(r"\(?(?:đơn vị(?: tính)?|đvt|đ[./]?vị? tính) ?: ?([^()]+)\)?", re.IGNORECASE)


@frozen
class InUnit:
    """The value of a cell whose table states the unit of measure elsewhere."""

    value: object
    unit: str

    def __str__(self) -> str:
        """Return the value with its unit."""
        return f"{self.value} {self.unit}"


@cache
def _nouns() -> NameIndex:
    return NameIndex({unit: nouns.split("|") for unit, nouns in _NOUNS.items()})


@lru_cache(maxsize=1024)
def split_multiplier(text: str) -> tuple[int, str]:
    """Return the multiplier that *text* begins with, and the rest. `Tỷ lệ` (rate) is no billion.

    >>> split_multiplier("triệu đồng"), split_multiplier("Tỷ lệ")
    ((1000000, 'đồng'), (1, 'tỷ lệ'))
    """
    text = clean_name(text).casefold()
    for scale, pattern in _SCALES.items():
        if match := re.match(rf"(?:{pattern})(?:\b|(?=đ))(?! (?:lệ|le|trọng|suất|số))", text):
            return scale, text[match.end() :].strip()
    return 1, text


def multiplier_of(unit: str) -> int:
    """Return the multiplier of a unit such as `triệu đồng`; 1 where it has none."""
    return split_multiplier(unit)[0]


def decimals_of_amount(unit: str) -> int:
    """Return the decimals of a newly stated amount. Offices give billions, hectares and kilometres to three.

    >>> [decimals_of_amount(unit) for unit in ("tỷ đồng", "ha/năm", "triệu đồng")]
    [3, 3, 2]
    """
    scale, noun = split_multiplier(re.split("[/(]", unit)[0])
    if scale >= 10**9 or noun in _FINE_UNITS:
        return FINE_DECIMALS
    return USUAL_DECIMALS


def seconds_in(unit: str) -> int:
    """Return the length of a unit of time; 0 for any other, and for a day, which may be a working day."""
    if unit.casefold() in _SHORT_TIMES:
        return _SHORT_TIMES[unit.casefold()]
    return max((SECONDS.get(kind, 0) for kind in _nouns().matches(unit)), default=0)


def money_or_count_kind(unit: str) -> Unit | None:
    """Return whether *unit* is one of money or of a count, such as `triệu đồng` or `lượt`; None for any other."""
    kinds = _nouns().matches(split_multiplier(unit)[1])
    return next((kind for kind in (Unit.MONEY, Unit.COUNT) if kind in kinds), None)


def is_currency(unit: str) -> bool:
    """Say whether *unit* is đồng, with no multiplier."""
    return Unit.MONEY in _nouns().matches(unit)


def _is_other_currency(noun: str) -> bool:
    return noun in _OTHER_CURRENCIES and not undone("other-currency-is-read")


def _is_amount(quantity: Quantity, title: str) -> bool:
    """Say whether a measure is money, or its title states a currency or a multiplier."""
    return quantity.unit is Unit.MONEY or states_denomination(title)


def states_denomination(title: str) -> bool:
    """Say whether *title* states a currency or a multiplier."""
    return title_scale(title) > 1 or bool(money_unit(title) or re.search(_OTHER_CURRENCY, title))


def is_unit_of_measure(text: str) -> bool:
    """Say whether *text* is a known unit of measure."""
    scale, noun = split_multiplier(text)
    if _nouns().matches(noun):
        return True
    # Any noun in lower case may follow a multiplier; Triệu Phong is a place.
    return scale > 1 and (not noun or text.endswith(noun))


def stated_unit(text: str) -> str:
    """Return the unit of a remark such as `Đơn vị tính: triệu đồng`; empty for other text.

    A foreign currency counts too, although it is never converted, so that its amounts are not taken for đồng.
    """
    match = _LEAD.fullmatch(text)
    if match is None:
        return ""
    unit = match[1]
    _, noun = split_multiplier(unit)
    return unit if _is_other_currency(noun) or is_unit_of_measure(unit) else ""


def split_unit(header: str) -> tuple[str, str]:
    """Return a header without the unit of measure in its last brackets, and that unit.

    >>> split_unit("Thu (triệu đồng)"), split_unit("Thu (năm trước)")
    (('Thu', 'triệu đồng'), ('Thu (năm trước)', ''))
    """
    match = _BRACKETED.fullmatch(header) if header.endswith((")", "]")) else None
    if match:
        unit = stated_unit(match[2]) or match[2]
        if is_unit_of_measure(unit):
            return match[1].strip(), unit
    return header, ""


def last_brackets(title: str) -> str:
    """Return what stands in the brackets that end a title, where any unit of measure may be stated.

    >>> last_brackets("Trồng rừng (ha)"), last_brackets("Trồng rừng")
    ('ha', '')
    """
    match = _BRACKETED.fullmatch(title) if title.endswith((")", "]")) else None
    return match[2].strip() if match else ""


def with_unit(title: str, unit: str) -> str:
    """Return *title* with *unit* in brackets, unless it ends so already."""
    if last_brackets(title).casefold() == unit.casefold():
        return title
    return f"{title} ({unit})"


def money_unit(title: str) -> str:
    """Return the unit of money that a title or remark states, or an empty text.

    Several are joined by commas, which gives a unit that no measure accepts.

    >>> money_unit("Biểu 1 (ĐVT: %, tỷ đồng)"), money_unit("Tỷ đồng"), money_unit("Thu 5 tỷ đồng")
    ('tỷ đồng', 'Tỷ đồng', '')
    """
    if remark := _LEAD.search(title):  # the units follow "Đơn vị tính:" (unit of measure)
        listed = remark[1]
    else:
        _, in_brackets = split_unit(title)
        listed = in_brackets or title
    units = (unit.strip(" .") for unit in re.split("[,;] | và ", listed))
    return ", ".join(unit for unit in units if money_or_count_kind(unit) is Unit.MONEY)


def unit_affects_value(unit: str, quantity: Quantity, title: str) -> bool:
    """Say whether the *unit* that a table states can change what a number of *quantity* means.

    Dates, levels and yes/no take no unit. A per cent matters only for a count or money, and a time only for a
    duration. Otherwise a multiplier or đồng matters for any number, and a foreign currency for an amount.
    """
    scale, noun = split_multiplier(unit)
    kinds = set(_nouns().matches(noun))
    if quantity.unit in UNITS_IN_WORDS:
        return False
    if quantity.unit in _DURATIONS and seconds_in(unit):
        return True  # this covers seconds and short forms such as `ph`, which have no kind
    if Unit.PERCENT in kinds:
        return quantity.unit in (Unit.COUNT, Unit.MONEY) or bool(money_unit(title))
    if kinds & _DURATIONS:  # days too, which have no fixed number of seconds
        return quantity.unit in _DURATIONS
    if scale > 1 or Unit.MONEY in kinds:
        return True
    return _is_other_currency(noun) and _is_amount(quantity, title)


def conversion_factor(unit: str, quantity: Quantity, title: str) -> Fraction | None:
    """Return the factor from *unit* to the unit of the measure; None if they do not agree.

    The *title* of the measure says what it counts, and whether it does so in millions.

    >>> conversion_factor("tỷ", Quantity("money"), "Thu ngân sách (triệu đồng)")
    Fraction(1000, 1)
    """
    if not unit:
        return Fraction(1)
    if quantity.unit in SECONDS and seconds_in(unit):
        return Fraction(seconds_in(unit), SECONDS[quantity.unit])
    scale, noun = split_multiplier(unit)
    kinds = _nouns().matches(noun)
    if quantity.unit not in (Unit.MONEY, Unit.COUNT, Unit.NUMBER, Unit.ANY):
        # A per cent, points, a day and the like take only their own noun, without a multiplier.
        return Fraction(1) if scale == 1 and quantity.unit in kinds else None
    # Otherwise the noun must fit the measure's unit or its title, and then the multipliers decide.
    # It fits if the title has it as whole words, if it counts things for a plain number, or if both name money.
    is_in_title = noun[:1].isalpha() and f" {name_key(noun)} " in f" {name_key(title)} "
    is_counted = quantity.unit is Unit.NUMBER and Unit.COUNT in kinds
    is_money = Unit.MONEY in kinds and money_unit(title)
    if not noun or quantity.unit in kinds or is_in_title or is_counted or is_money:
        return Fraction(scale, title_scale(title))
    if quantity.unit is Unit.NUMBER and unit == last_brackets(title) and not kinds:
        return Fraction(1)  # a sign such as ‰
    return None


def title_scale(title: str) -> int:
    """Return the multiplier in a title such as `Thu (triệu đồng)` or `Thu tính bằng tỷ đồng`."""
    if not undone("exchange-rate-is-no-billion"):
        title = _NO_SCALE.sub("_", title)
    if undone("multiplier-before-any-currency"):
        return _title_scale(title, "đồng|VND")
    return _title_scale(title, f"đồng|VND|{_OTHER_CURRENCY}")


@lru_cache(maxsize=1024)
def _title_scale(title: str, currencies: str) -> int:
    """Return the greatest multiplier in *title*, or 1.

    It counts after a bracket, a colon, a dash, a comma, or `bằng`, `theo` or `in`. It also counts before one of the
    *currencies* at the end, unless it follows a number, as in `Thu 5 tỷ đồng`.
    """
    clauses = re.split(r"[(\[:–-]|, |\b(?:bằng|theo|in) ", title)[1:]
    clauses += re.findall(rf"(?<!\d )\b(?:nghìn )?\w+ (?:{currencies})$", title)
    return max((split_multiplier(clause)[0] for clause in clauses), default=1)
