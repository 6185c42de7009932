"""The questions of a criterion as units see them: their titles, and the answers that they accept."""

from __future__ import annotations

import re
from collections.abc import Mapping
from fractions import Fraction
from typing import Any

from covenant_rules._common.diagnostics import NumberError
from covenant_rules._engine.formula.table import Band
from covenant_rules._engine.formula.units_of_measure import split_unit
from covenant_rules._load.rule_text.vocabulary import OUTCOME, PLAN, read_number, search_pattern

_UNIT_WORD = (
    r"(?:t[ỷỉ]|triệu|nghìn|ngàn|tr\.?đ?|đồng|đ|vn[đd]|usd|ha|km[2²]?|m[23²³]?|tấn|tạ|kg|lít"
    r"|người|hộ|lượt|vụ|hồ sơ|giờ|ngày|năm|tháng)"
)
# “triệu đồng” (million đồng) or “tấn/ha” (tonnes per hectare).
_UNIT_WORDS = rf"{_UNIT_WORD}(?:[ /]{_UNIT_WORD}){{0,4}}"
# “đơn vị tính:” (unit of measure), or its abbreviation “ĐVT:”.
_INTRODUCTION = r"(?:đvt|đơn vị tính|đơn vị(?= ?:)|tính bằng|tính theo) ?:? ?"
# “Thu ngân sách (triệu đồng)” (revenue, million đồng) or “Trồng rừng, đơn vị tính: ha” (planting, unit: ha).
_STATED_UNIT = (
    rf" ?[(\[](?:{_INTRODUCTION})?{_UNIT_WORDS}[)\]]"
    rf"|(?:[,;.:]| [-–]) (?:{_INTRODUCTION})?{_UNIT_WORDS}(?=\.?$|, )"
)
_STEP_RULES = ("core.exceed_points", "core.exceed_relative", "core.stepped")
_FULL_PERCENT = 100
# Every measure has a range; the worksheet of measures can give another.
UPPER_LIMITS = {"money": 10**15, "percent": 1000}
USUAL_HIGHEST = 10**9


def without_unit(title: str) -> str:
    """Return a title without the unit of measure that it states, for a question about a per cent.

    >>> without_unit("Thu ngân sách (triệu đồng), so với kế hoạch")
    'Thu ngân sách, so với kế hoạch'
    """
    return re.sub(_STATED_UNIT, "", title, flags=re.IGNORECASE).strip() or title


def stated_unit_of(title: str) -> tuple[str, str]:
    """Return a title without the unit of measure that it ends with, and that unit; it may be empty.

    >>> stated_unit_of("Trồng rừng, đơn vị tính: ha"), stated_unit_of("Nước sạch (theo quy chuẩn)")
    (('Trồng rừng', 'ha'), ('Nước sạch (theo quy chuẩn)', ''))
    """
    stated = search_pattern(rf"(?:{_STATED_UNIT})\.?$", title)
    if stated is None:
        return split_unit(title)
    unit = re.sub(_INTRODUCTION, "", stated[0], flags=re.IGNORECASE)
    return title[: stated.start()], unit.strip(" ()[],;.:-–")


def is_only_an_amount(title: str) -> bool:
    """Say whether a title states points and nothing that they are for.

    >>> is_only_an_amount("Được cộng 02 điểm."), is_only_an_amount("Nộp chậm trừ 1 điểm")
    (True, False)
    """
    rest = re.sub(OUTCOME, "", title, flags=re.IGNORECASE)
    return rest != title and not re.search(r"\w", rest)


def may_exceed_100_percent(lines: list[Mapping[str, Any]], words: str) -> bool:
    """Say whether the per cent that *lines* score can be above 100, as it can against a plan or a target."""
    if not all(map(_scores_any_excess, lines)):
        return False
    return search_pattern(PLAN, words) is not None or any(map(_measures_from_target, lines))


def _rule_of(line: Mapping[str, Any]) -> str:
    return str(line.get("award") or line.get("bonus") or line.get("penalty"))


def _measures_from_target(line: Mapping[str, Any]) -> bool:
    """Say whether a line treats its per cent as one of a target: it has steps from one, or full points from 100 %."""
    if _rule_of(line) in _STEP_RULES:  # steps from nothing count a share
        return bool(line["with"].get("target"))
    if _rule_of(line) == "core.proportional":
        return bool(line["with"]["target"] == _FULL_PERCENT)
    return any(band.high is None and band.low == _FULL_PERCENT for band in bands_of(line))


def _scores_any_excess(line: Mapping[str, Any]) -> bool:
    """Say whether a line can score any value above 100 %, and still stays within its criterion's points."""
    settings = line.get("with") or {}
    if _rule_of(line) in _STEP_RULES:
        # Rising steps of an award would pass the standard points.
        return "award" not in line or settings.get("better") == "lower"
    if _rule_of(line) == "core.proportional":
        return bool(settings["exceed"] == "stop")  # its points stop growing at the target
    # A table needs a band without an upper limit, such as `>= 100`.
    return any(band.high is None for band in bands_of(line))


def bands_of(line: Mapping[str, Any]) -> list[Band]:
    """Return the bands in the table of a written line."""
    table = (line.get("with") or {}).get("table") or ()
    try:
        return [Band.parse(band, _limit) for band in table if band != "otherwise"]
    except NumberError:
        return []  # loading names the band, with its place


def _limit(text: str) -> Fraction:
    return read_number(text.strip(), decimal_mark=".") or Fraction()
