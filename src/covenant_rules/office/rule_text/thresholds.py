"""The figure in a condition.

threshold := [từ | trên] N (đến | -) [dưới] N | comparison N | N (trở lên | trở xuống) | N
"""

from __future__ import annotations

import re
from fractions import Fraction

from covenant_rules.formula.table import Band
from covenant_rules.office.rule_text.statements import Threshold
from covenant_rules.office.rule_text.vocabulary import NUMBER, ORDINAL, read_number, search_pattern

# Numbers that name something: dates, documents, articles, grades.
_NAMES = (
    r"\d+(?:/\d+)*[/-][A-ZĐ][\w/-]*|\d{1,2}/\d{1,2}/\d{2,4}|\(\d{1,2}\)|[A-ZĐ]{2,}[- ]?\d+(?![\d.,]* ?%)\b"
    r"|(?i:\b(?:ngày|tháng|năm|quý|kỳ|điều|khoản|mục|đề án|nghị định|nghị quyết|thông tư|chỉ thị"
    r"|quyết định|tiêu chuẩn|nội dung|mức độ|mức|cấp độ|loại|hạng|nhóm|mẫu|lớp|giai đoạn|thứ|phụ lục)(?: số)? "
    r"\d+(?:[/.-]\d+)*\b(?![\d.,]* ?%))"
)
_COMPARISONS = {
    ">=": r"≥|>=|không (?:dưới|thấp hơn|ít hơn)|ít nhất|tối thiểu|lớn hơn hoặc bằng|từ(?: đủ)?",
    "<=": r"≤|<=|(?:không|chưa) (?:vượt )?quá|không vượt|tối đa|nhỏ hơn hoặc bằng|đến",
    ">": r">|(?:từ )?trên|lớn hơn|cao hơn|nhiều hơn|hơn|vượt quá|quá",
    "<": r"<|dưới|nhỏ hơn|thấp hơn|ít hơn|(?:không|chưa) (?:đạt|đủ|đến)",
}
_SIGN = "|".join(_COMPARISONS.values())
_THRESHOLD = (
    rf"(?:(?:(?<!\w)|(?=[<>≤≥]))(?P<sign>{_SIGN}) ?)?(?P<first>{NUMBER})(?P<percent> ?%)?"
    r"(?:(?P<unit>(?: [^\W\d]\w*){0,3}?) ?(?:đến|tới|[-–]|và(?= dưới))"
    rf" ?(?P<open>dưới |cận |< ?)?(?P<second>{NUMBER})(?P<percent_after> ?%)?)?"
)
_ONWARDS = r"\btrở (?:(?P<up>lên)|xuống)\b"
_SPELLED = r"(?:một|hai|ba|bốn|năm(?= (?:ngày|lần|buổi))|sáu|bảy|tám|chín|mười|nửa)\b"
_ANY_COMPARISON = (
    rf"(?:(?<!\w)|(?=[<>≤≥]))(?:{_SIGN}) ?(?:{NUMBER}|{_SPELLED})"
    rf"|\d[^.;:]{{0,60}}{_ONWARDS}|(?<![\w/-])\d{{1,3}} ?[-–] ?\d{{1,3}}\b"
)


def without_names(text: str) -> str:
    """Return *text* without the numbers that only name something."""
    return re.sub(_NAMES, " ", text)


def chain_in_words(text: str) -> str:
    """Return `80% ≤ tỷ lệ < 95%` as `tỷ lệ từ 80% đến dưới 95%`."""

    def in_words(chain: re.Match[str]) -> str:
        start = "trên" if chain[2] == "<" else "từ"
        end = "đến dưới" if chain[4] == "<" else "đến"
        return f"{chain[3]} {start} {chain[1]} {end} "

    return re.sub(
        rf"({NUMBER} ?%?) ?(≤|<=?) ?([^\d<>≤≥]{{1,60}}?) ?(≤|<=?) ?(?=\d)", in_words, text
    )


def has_figure(text: str) -> bool:
    """Say whether *text* holds a quantity."""
    return search_pattern(NUMBER, without_names(text)) is not None


def comparison_in(text: str) -> re.Match[str] | None:
    """Return the first place where *text* compares a figure, or counts only from a later case on."""
    plain = without_names(text)
    return search_pattern(_ANY_COMPARISON, plain) or search_pattern(ORDINAL, text)


def per_cents_in(text: str) -> set[Fraction | None]:
    """Return the per cents that *text* names; None stands for one with two readings."""
    return {read_number(number) for number in re.findall(rf"({NUMBER}) ?(?:%|phần trăm)", text)}


def read_threshold(condition: str) -> Threshold | None:
    """Return the threshold of a condition that has exactly one.

    >>> read_threshold("Đạt từ 80% đến dưới 90% kế hoạch năm 2026").band.written(str)
    '80 ..< 90'
    """
    text = without_names(chain_in_words(condition))
    matches = list(re.finditer(_THRESHOLD, text, re.IGNORECASE))
    if len(matches) != 1 or search_pattern(r"\d/\d|(?<![\d%])(?<![\d%] )[-−]\d", text):
        return None
    (match,) = matches
    after = text[match.end() :]
    is_percent = bool(match["percent"] or match["percent_after"])
    band = _band(match, search_pattern(_ONWARDS, after), is_percent=is_percent)
    if band is None or search_pattern("[<>≤≥]", text[: match.start()] + after):
        return None
    after = re.sub(_ONWARDS, "", after, flags=re.IGNORECASE)
    noun = re.match(r" ?([^\W\d]\w*)", after)
    unit = "%" if is_percent else noun[1].casefold() if noun else ""
    return Threshold(band, unit, " ".join(f"{text[: match.start()]} … {after}".split()))


def _band(match: re.Match[str], onwards: re.Match[str] | None, *, is_percent: bool) -> Band | None:
    first = read_number(match["first"], may_group=not is_percent)
    if first is None:
        return None
    sign = next(
        (
            sign
            for sign, words in _COMPARISONS.items()
            if re.fullmatch(words, match["sign"] or "", re.IGNORECASE)
        ),
        "",
    )
    if match["second"]:
        second = read_number(match["second"], may_group=not is_percent)
        if second is None or second <= first or sign in ("<", "<=") or onwards:
            return None
        return Band(first, second, with_low=sign != ">", with_high=not match["open"])
    if onwards and onwards["up"]:
        return None if sign in ("<", "<=") else Band(low=first, with_low=sign != ">")
    if onwards:
        return None if sign == ">" else Band(high=first, with_high=sign != "<")
    return Band.parse(f"{sign} 0", lambda _: Fraction(first))
