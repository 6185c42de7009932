"""The figure in a condition, and the band of its values for which the condition holds.

threshold := [từ | trên] N (đến | -) [dưới] N | comparison N | N (trở lên | trở xuống) | N

The words mean from, above, to, below, upwards and downwards.
"""

from __future__ import annotations

import re
from fractions import Fraction

from covenant_rules._engine.formula.table import Band
from covenant_rules._load.rule_text.statements import Threshold
from covenant_rules._load.rule_text.vocabulary import NUMBER, ORDINAL, read_number, search_pattern

# Numbers that name something: the date “31/12/2026”, the document “15/KH-UBND”, “Điều 5” (article 5) or “loại 1”
# (grade 1).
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
# “dưới 80%” (below 80 %), or with the group `second` “từ 3 ngày đến dưới 5 ngày” (from 3 to under 5 days).
_THRESHOLD = (
    rf"(?:(?:(?<!\w)|(?=[<>≤≥]))(?P<sign>{_SIGN}) ?)?(?P<first>{NUMBER})(?P<percent> ?%)?"
    r"(?:(?P<unit>(?: [^\W\d]\w*){0,3}?) ?(?:đến|tới|[-–]|và(?= dưới))"
    rf" ?(?P<open>dưới |cận |< ?)?(?P<second>{NUMBER})(?P<percent_after> ?%)?)?"
)
# “trở lên” (or more) or “trở xuống” (or less).
_ONWARDS = r"\btrở (?:(?P<up>lên)|xuống)\b"
# A number in words: “ba” (three). `năm` is five only before days or times, since it is also a year.
_SPELLED = r"(?:một|hai|ba|bốn|năm(?= (?:ngày|lần|buổi))|sáu|bảy|tám|chín|mười|nửa)\b"
# “quá ba ngày” (over three days), “5 lần trở lên” (5 times or more) or “3-5”.
_ANY_COMPARISON = (
    rf"(?:(?<!\w)|(?=[<>≤≥]))(?:{_SIGN}) ?(?:{NUMBER}|{_SPELLED})"
    rf"|\d[^.;:]{{0,60}}{_ONWARDS}|(?<![\w/-])\d{{1,3}} ?[-–] ?\d{{1,3}}\b"
)


def without_names(text: str) -> str:
    """Return *text* without the numbers that only name something."""
    return re.sub(_NAMES, " ", text)


def chain_in_words(text: str) -> str:
    """Return *text* with each chain of two comparisons in words.

    >>> chain_in_words("80% ≤ tỷ lệ < 95%")  # the rate, from 80 % to below 95 %
    'tỷ lệ từ 80% đến dưới 95%'
    """

    def in_words(chain: re.Match[str]) -> str:
        low, low_sign, name, high_sign = chain.groups()
        start = "trên" if low_sign == "<" else "từ"
        end = "đến dưới" if high_sign == "<" else "đến"
        return f"{name} {start} {low} {end} "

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

    Its unit is `%` or the word after the figure, and its words are the condition with `…` in the figure's place.

    >>> read_threshold("Đạt từ 80% đến dưới 90% kế hoạch năm 2026").band.written(str)
    '80 ..< 90'
    """
    # Numbers that only name something, such as the year, are removed. Exactly one number or range must remain, and the
    # pattern would misread a fraction or a negative number.
    text = without_names(chain_in_words(condition))
    matches = list(re.finditer(_THRESHOLD, text, re.IGNORECASE))
    has_fraction_or_minus = search_pattern(r"\d/\d|(?<![\d%])(?<![\d%] )[-−]\d", text)
    if len(matches) != 1 or has_fraction_or_minus:
        return None
    (match,) = matches
    after = text[match.end() :]
    is_percent = bool(match["percent"] or match["percent_after"])
    band = _band(match, search_pattern(_ONWARDS, after), is_percent=is_percent)
    has_other_comparison = search_pattern("[<>≤≥]", text[: match.start()] + after)
    if band is None or has_other_comparison:  # a sign that was not read could change the range
        return None
    after = re.sub(_ONWARDS, "", after, flags=re.IGNORECASE)
    noun = re.match(r" ?([^\W\d]\w*)", after)
    unit = "%" if is_percent else noun[1].casefold() if noun else ""
    return Threshold(band, unit, " ".join(f"{text[: match.start()]} … {after}".split()))


def _band(match: re.Match[str], onwards: re.Match[str] | None, *, is_percent: bool) -> Band | None:
    """Return the band of a match of `_THRESHOLD`, or None where its words contradict each other."""
    first = read_number(match["first"], may_group=not is_percent)
    if first is None:
        return None
    sign = _comparison_sign(match["sign"] or "")
    # “Từ 80% đến dưới 90%: 5 điểm” (from 80 % to below 90 %).
    if match["second"]:
        second = read_number(match["second"], may_group=not is_percent)
        if second is None or second <= first or sign in ("<", "<=") or onwards:
            return None
        return Band(first, second, with_low=sign != ">", with_high=not match["open"])
    # “Từ 90% trở lên: 5 điểm” (90 % or more).
    if onwards and onwards["up"]:
        return None if sign in ("<", "<=") else Band(low=first, with_low=sign != ">")
    # “Từ 2% trở xuống: 5 điểm” (2 % or less).
    if onwards:
        return None if sign == ">" else Band(high=first, with_high=sign != "<")
    # “Dưới 80%” (below 80 %), or one value. `Band.parse` knows the signs. It gets a dummy 0 for the number, which is
    # already read, and the function puts that number in its place.
    return Band.parse(f"{sign} 0", lambda _: Fraction(first))


def _comparison_sign(words: str) -> str:
    """Return the sign that *words* stand for, such as `>=` for “ít nhất” (at least); empty for none."""
    for sign, pattern in _COMPARISONS.items():
        if re.fullmatch(pattern, words, re.IGNORECASE):
            return sign
    return ""
