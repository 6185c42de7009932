"""Vietnamese phrases that people type into cells of `covenant.xlsx`, and what the YAML files write for them.

They are bands, shares, tie-breakers, counts of votes, and earlier awards. Each pattern has a text that it is for.
"""

from __future__ import annotations

import re
from typing import Any

from covenant_rules._load.tabular.values import canonical_number

# Each band in words, and as the files write it.
_BANDS = (
    ("từ {} đến dưới {}", "{} ..< {}"),  # from 70 to under 90
    ("trên {} đến dưới {}", "{} <..< {}"),  # over 70 to under 90
    ("trên {} đến {}", "{} <.. {}"),  # over 70 to 90
    ("từ {} đến {}", "{} .. {}"),  # from 70 to 90
    ("từ {} trở lên", ">= {}"),  # from 90 upwards
    ("từ {} trở xuống", "<= {}"),  # from 70 downwards
    ("{} trở lên", ">= {}"),  # 90 or more
    ("{} trở xuống", "<= {}"),  # 70 or less
    ("dưới {}", "< {}"),  # under 70
    ("trên {}", "> {}"),  # over 90
)
_LIMIT_IN_WORDS = r"([0-9.,]+)(?: ?%| điểm)?"  # `90%`, `89,5 điểm` (89.5 points)
_LIMIT_IN_FILES = r"([0-9]+(?:\.[0-9]{1,2})?)"  # `89.5`
_TIE_BREAKERS = {
    # `điểm của tiêu chí 1.2 cao hơn` (higher points of criterion 1.2)
    "points": r"điểm (?:của )?(?:nội dung|tiêu chí|mục|phần) (\S+)(?: cao hơn)?",
    # `nhiều điểm thưởng hơn` (more bonus points)
    "bonus": "nhiều điểm (?:thưởng|cộng) hơn|điểm (?:thưởng|cộng) (?:cao|nhiều) hơn",
    # `ít điểm trừ hơn` (fewer penalty points)
    "penalty": "ít điểm trừ hơn|điểm trừ (?:ít|thấp) hơn",
}
_SHARES = (
    ("(?:trên|quá|hơn) {}", ">"),  # `trên 50%` (over 50 %)
    ("(?:từ|ít nhất|tối thiểu) {}(?: trở lên)?", ">="),  # `ít nhất 2/3` (at least 2/3)
    ("{} trở lên", ">="),  # `70% trở lên` (70 % or more)
)
_PERCENT_OR_FRACTION = "([0-9.]+ ?%|[0-9]+/[0-9]+)"
_HALF = "(một )?nửa|bán"  # `quá nửa` and `quá bán` both mean “more than half”
# `3 phiếu` (3 votes), `6/9 thành viên` (6 of 9 members)
_VOTES = (
    r"(?P<count>[0-9]+)(?: ?/ ?(?P<out_of>[0-9]+))?(?: (?:phiếu|người|thành viên|đơn vị|votes?))?"
)
# `Cờ thi đua 2 năm liền` (the flag 2 years running), `Cờ thi đua 2 lần trong 5 năm` (twice within 5 years)
_AWARD_IN_YEARS = re.compile(
    r"(?P<award>.+?),? (?:0?(?P<running>[0-9]) năm (?:liền|liên tục|liên tiếp)"
    r"|(?:0?(?P<times>[0-9]) lần )?trong 0?(?P<within>[0-9]) năm)"
)


def band_from_words(text: str) -> str:
    """Return a band that is said in Vietnamese as the files write it; any other text as it is.

    >>> band_from_words("từ 70 đến dưới 90"), band_from_words("89,5 điểm trở lên")
    ('70 ..< 90', '>= 89.5')
    """
    for in_words, in_files in _BANDS:
        if match := re.fullmatch(in_words.replace("{}", _LIMIT_IN_WORDS), text, re.IGNORECASE):
            return in_files.format(*map(canonical_number, match.groups()))
    return text


def range_from_words(text: str) -> str:
    """Return a range of classes or levels that is said in Vietnamese with its sign; any other text as it is.

    >>> range_from_words("Tốt trở lên"), range_from_words("từ Khá trở xuống")
    ('>= Tốt', '<= Khá')
    """
    match = re.fullmatch("(?:từ )?(.+) trở (?:(lên)|xuống)", text, re.IGNORECASE)
    if match is None:
        return text
    return f"{'>=' if match[2] else '<='} {match[1]}"


def band_in_words(text: str) -> str:
    """Return a band of the files as people say it in Vietnamese; any other text as it is.

    >>> band_in_words("70 ..< 89.5")
    'từ 70 đến dưới 89,5'
    """
    for in_words, in_files in _BANDS:
        pattern = re.escape(in_files).replace(r"\{\}", _LIMIT_IN_FILES)
        if match := re.fullmatch(pattern, text):
            return in_words.format(*(limit.replace(".", ",") for limit in match.groups()))
    return text


def tie_breaker_from_words(value: Any) -> Any:
    """Return a tie-breaker that is said in Vietnamese as the files write it; any other value as it is.

    >>> tie_breaker_from_words("điểm của tiêu chí 1.2 cao hơn"), tie_breaker_from_words("ít điểm trừ hơn")
    ({'points': '1.2'}, 'penalty')
    """
    for kind, pattern in _TIE_BREAKERS.items():
        if match := re.fullmatch(pattern, str(value), re.IGNORECASE):
            return {kind: match[1]} if match.groups() else kind
    return value


def share_from_words(value: Any) -> Any:
    """Return a share that is said in Vietnamese as the files write it; any other value as it is.

    >>> share_from_words("trên 50%"), share_from_words("từ 2/3 trở lên"), share_from_words("quá nửa")
    ('> 50%', '>= 2/3', '> 1/2')
    """
    text = re.sub(_HALF, "1/2", str(value).lower()).replace(",", ".")
    for pattern, sign in _SHARES:
        if match := re.fullmatch(pattern.format(_PERCENT_OR_FRACTION), text):
            return f"{sign} {match[1]}"
    return value


def count_from_words(value: Any, present: object) -> Any:
    """Return the number of votes or people in *value*; a share counts only if it is of all who are *present*.

    >>> count_from_words("3 phiếu", "9"), count_from_words("6/9", "9"), count_from_words("2/3", "9")
    ('3', '6', '2/3')
    """
    match = re.fullmatch(_VOTES, str(value), re.IGNORECASE)
    return match["count"] if match and match["out_of"] in (None, present) else value


def earlier_award_from_words(text: str) -> dict[str, str] | None:
    """Return the settings of a condition about an award in earlier years; None if *text* names no years.

    >>> earlier_award_from_words("Cờ thi đua 2 năm liền")
    {'award': 'Cờ thi đua', 'running': '2'}
    """
    match = _AWARD_IN_YEARS.fullmatch(text)
    if match is None:
        return None
    return {key: value for key, value in match.groupdict().items() if value}
