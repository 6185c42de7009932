"""How a scoring table prints points and totals."""

from __future__ import annotations

import re
from fractions import Fraction

from covenant_rules.files.tabular.grid import CellNumber, cell_text
from covenant_rules.files.tabular.values import parse_points
from covenant_rules.text.diagnostics import NumberError

MAX_SHORT_TEXT = 100  # of a cell that holds only points, or only names a total
MAX_SCALE = Fraction(10_000)
_NOTE_MARK = re.compile(r"(?<!\bm)(?<!\bkm)[⁰¹²³⁴⁵⁶⁷⁸⁹⁽⁾]+(?!/)|\[\d{1,2}\]|\(\*{1,3}\)")
_FIGURE = r"(?P<figure>\d[\d.,]{0,24}?)"
_AT_MOST = r"(?:tối đa|không quá|đến|dưới|max|≤|<=?):? ?"
_FROM = r"(?:từ )?\d{1,3}(?:[.,]\d{1,2})? ?(?:[-–÷→]|->|đến) ?"
POINTS = re.compile(
    rf"\(?(?P<range>{_AT_MOST}|{_FROM})?(?P<sign>[-–−+]|trừ|cộng)? ?(?:{_AT_MOST})?"
    rf"{_FIGURE}\s?(?:điểm|đ|%|points?)?\)?(?:\s?\(?tối đa\)?)?"
    r"(?P<each> ?/ ?(?:0?1 )?[^\W\d][^\d;]{0,30})?[.*]?",
    re.IGNORECASE,
)
IN_TITLE = re.compile(
    r"(?:\(|:|, | [-–] ) ?(?:(?:tổng|số|điểm|thang|khung|chuẩn|tối đa|là|(?:từ )?0 ?(?:[-–]|đến)):? ?){0,6}"
    rf"{_FIGURE} ?(?:điểm|đ)\)?[.:]?$",
    re.IGNORECASE,
)
TOTAL_START = re.compile("tổng (?:cộng|(?:số )?điểm(?! (?:trừ|thưởng|cộng)))", re.IGNORECASE)
_TOTAL = re.compile(
    r"(?:tổng|cộng(?! điểm$)|(?:mức )?điểm (?:tối đa|tổng)|kết quả chung|(?:sub|grand )?total)"
    r"(?:[\s:.,+=&–-]|\([^()]*\)|\b(?:cộng|hợp|số|điểm|chuẩn|tối đa|đạt|được|chung|của|các|cả|toàn|bộ|bảng"
    r"|thi đua|đánh giá|tự|chấm|rèn luyện|chỉ|cchc|mục|phần|nhóm|tiêu chí|tiêu chuẩn|nội dung|lĩnh vực|và|từ|đến"
    r"|thưởng|trừ|sau khi|cuối cùng|là|[ivx]+|[a-eđ]|\d+)\b)*+",
    re.IGNORECASE,
)


def visible_text(value: object) -> str:
    """Return a cell's lines with single spaces, without the marks of footnotes."""
    lines = _NOTE_MARK.sub(" ", cell_text(value)).split("\n")
    return "\n".join(filter(None, (" ".join(line.split()) for line in lines)))


def match_points(text: str) -> re.Match[str] | None:
    """Match a cell that holds points, such as `2,5`, `- 1 điểm/lần` or `0-10`."""
    match = POINTS.fullmatch(text) if len(text) <= MAX_SHORT_TEXT else None
    return None if match and match["range"] and "%" in text else match  # `dưới 80%` is a level


def parse_figure(figure: str | CellNumber, decimal_mark: str | None = None) -> Fraction | None:
    """Return a number of points, or None where it has two readings or none."""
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
    """Return the number of the one section whose sum a row prints, as in `Cộng mục II`."""
    numbers = re.findall(
        r"\b(?:[IVX]+|[A-EĐ]|\d+(?:\.\d+)*)\b(?! (?:tiêu|nội|mục|phần|điểm))", total
    )
    return numbers[0] if len(numbers) == 1 else None
