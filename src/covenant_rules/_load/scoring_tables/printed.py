"""How a scoring table prints points and totals."""

from __future__ import annotations

import re
from fractions import Fraction

from covenant_rules._common.diagnostics import NumberError
from covenant_rules._load.tabular.grid import CellNumber, cell_text
from covenant_rules._load.tabular.values import parse_points

MAX_SHORT_TEXT = 100  # of a cell that holds only points, or only names a total
MAX_SCALE = Fraction(10_000)
# The sign of a footnote: “điểm¹”, “[2]” or “(*)”. Not `m²`.
_FOOTNOTE_SIGN = re.compile(r"(?<!\bm)(?<!\bkm)[⁰¹²³⁴⁵⁶⁷⁸⁹⁽⁾]+(?!/)|\[\d{1,2}\]|\(\*{1,3}\)")
_FIGURE = r"(?P<figure>\d[\d.,]{0,24}?)"
# “tối đa” (at most).
_AT_MOST = r"(?:tối đa|không quá|đến|dưới|max|≤|<=?):? ?"
# The start of a range: “từ 0 đến ” (from 0 to).
_FROM = r"(?:từ )?\d{1,3}(?:[.,]\d{1,2})? ?(?:[-–÷→]|->|đến) ?"
# A cell of points: “2,5”, “tối đa 5 điểm” (at most 5), “0-10”, or with the group `each` “trừ 1 điểm/lần” (less 1 each
# time).
POINTS = re.compile(
    rf"\(?(?P<range>{_AT_MOST}|{_FROM})?(?P<sign>[-–−+]|trừ|cộng)? ?(?:{_AT_MOST})?"
    rf"{_FIGURE}\s?(?:điểm|đ|%|points?)?\)?(?:\s?\(?tối đa\)?)?"
    r"(?P<each> ?/ ?(?:0?1 )?[^\W\d][^\d;]{0,30})?[.*]?",
    re.IGNORECASE,
)
# Points at the end of a title: “Dự họp (5 điểm)” (meetings, 5 points) or “Dự họp: tối đa 5 điểm”.
IN_TITLE = re.compile(
    r"(?:\(|:|, | [-–] ) ?(?:(?:tổng|số|điểm|thang|khung|chuẩn|tối đa|là|(?:từ )?0 ?(?:[-–]|đến)):? ?){0,6}"
    rf"{_FIGURE} ?(?:điểm|đ)\)?[.:]?$",
    re.IGNORECASE,
)
# “Tổng cộng” (total) or “Tổng số điểm” (total points). Not `Tổng điểm trừ` (total penalties).
TOTAL_START = re.compile("tổng (?:cộng|(?:số )?điểm(?! (?:trừ|thưởng|cộng)))", re.IGNORECASE)
# A word for a total, followed only by words that say of what: “Cộng mục II” (sum of section II).
_TOTAL = re.compile(
    r"(?:tổng|cộng(?! điểm$)|(?:mức )?điểm (?:tối đa|tổng)|kết quả chung|(?:sub|grand )?total)"
    r"(?:[\s:.,+=&–-]|\([^()]*\)|\b(?:cộng|hợp|số|điểm|chuẩn|tối đa|đạt|được|chung|của|các|cả|toàn|bộ|bảng"
    r"|thi đua|đánh giá|tự|chấm|rèn luyện|chỉ|cchc|mục|phần|nhóm|tiêu chí|tiêu chuẩn|nội dung|lĩnh vực|và|từ|đến"
    r"|thưởng|trừ|sau khi|cuối cùng|là|[ivx]+|[a-eđ]|\d+)\b)*+",
    re.IGNORECASE,
)


def visible_text(value: object) -> str:
    """Return a cell's lines with single spaces, without the signs of footnotes."""
    lines = _FOOTNOTE_SIGN.sub(" ", cell_text(value)).split("\n")
    return "\n".join(filter(None, (" ".join(line.split()) for line in lines)))


def match_points(text: str) -> re.Match[str] | None:
    """Match a cell that holds points, such as `2,5`, `- 1 điểm/lần` or `0-10`."""
    match = POINTS.fullmatch(text) if len(text) <= MAX_SHORT_TEXT else None
    is_level = match and match["range"] and "%" in text  # “dưới 80%” (below 80 %)
    return None if is_level else match


def parse_figure(figure: str | CellNumber, decimal_mark: str | None = None) -> Fraction | None:
    """Return a number of points; None if it is none, or could be two, as `1.000` without a *decimal_mark*."""
    try:
        return parse_points(figure, MAX_SCALE if decimal_mark else Fraction(), decimal_mark)
    except NumberError:
        return None


def names_total(title: str) -> bool:
    """Say whether *title* names a total and nothing else.

    >>> names_total("Cộng mục II"), names_total("Tổng số hộ nghèo giảm")
    (True, False)
    """
    return len(title) <= MAX_SHORT_TEXT and _TOTAL.fullmatch(title) is not None


def section_of_total_row(total: str) -> str | None:
    """Return the number of the one section whose sum a row prints. A count of criteria or points is no such number.

    >>> section_of_total_row("Cộng mục II"), section_of_total_row("Tổng 5 tiêu chí")  # section II; 5 criteria
    ('II', None)
    """
    numbers = re.findall(
        r"\b(?:[IVX]+|[A-EĐ]|\d+(?:\.\d+)*)\b(?! (?:tiêu|nội|mục|phần|điểm))", total
    )
    return numbers[0] if len(numbers) == 1 else None
