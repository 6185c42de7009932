"""The header of a scoring table: which rows it takes, and what its words suggest.

A usual header is “TT | Nội dung | Điểm chuẩn” (number, content, standard points).
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from enum import StrEnum
from functools import lru_cache
from itertools import islice

from covenant_rules._common.language import fold_for_search, normalise
from covenant_rules._common.semantics import undone
from covenant_rules._load.scoring_tables.numbering import parse_label
from covenant_rules._load.scoring_tables.printed import match_points

Cells = Mapping[int, str]  # by column; blank cells are absent

MAX_ROWS_ABOVE = 40
MAX_HEADER_ROWS = 4
MAX_HEADER_TEXT = 200


class Hint(StrEnum):
    """What a header suggests that its column holds."""

    NUMBER = "number"
    TEXT = "text"
    METHOD = "method"
    STANDARD = "standard"
    POINTS = "points"  # without saying whose
    SCORE = "score"  # points that somebody gave
    BONUS = "bonus"
    PENALTY = "penalty"
    REMARK = "remark"
    FIGURE = "figure"  # numbers that are no points
    WEIGHT = "weight"
    NONE = ""


# Without diacritics; the first that matches counts.
_HINTS = (
    # “STT” (No.)
    (r"^(s?tt|so tt|(so )?thu tu|muc|ma( so| tieu chi)?|no)$", Hint.NUMBER),
    # “Điểm và minh chứng” (points and evidence), one column for both
    (r"^diem (?!minh|kiem|ghi)[\w ]*((minh|kiem) chung|ghi chu)", Hint.POINTS),
    # “Ghi chú” (notes)
    (r"(minh|kiem) chung|ghi chu|giai trinh|thuyet minh|ly do|nhan xet|tai lieu|evidence|notes?$", Hint.REMARK),
    # “Nội dung” (content)
    (r"^(noi dung|(ten |cac |nhom )?tieu (chi|chuan)|linh vuc|nhiem vu|criteri\w+)", Hint.TEXT),
    # “Cách chấm” (how to score), but not `cải cách` (reform)
    (r"(?<!cai )cach|phuong phap|huong dan|nguyen tac|muc do|quy dinh (cham|tru|cong)", Hint.METHOD),
    # “Chênh lệch” (difference)
    (r"chenh lech|so sanh|^ty le|xep (loai|hang)|(trung binh|binh quan)|^chi so$", Hint.FIGURE),
    # “Điểm trừ” (penalty)
    (r"diem (bi )?(tru|phat)|^tru|tru$|penalty", Hint.PENALTY),
    # “Điểm thưởng” (bonus)
    (r"diem (thuong|cong)( toi da)?$|^(thuong|cong)( diem)?$|bonus", Hint.BONUS),
    # “Điểm tối đa” (maximum points)
    (r"chuan|toi da|(thang|bieu|khung|muc) diem|diem (quy dinh|giao)|max(imum)?|standard", Hint.STANDARD),
    # “Loại tốt” (good), the best of a column for each level
    (r"^(loai |muc )?(xuat sac|gioi|tot)$", Hint.STANDARD),
    # “Tự chấm” (self-scored)
    (r"cham|danh gia|tham (dinh|tra)|phuc tra|diem (dat|thuc|cua|do)|thong nhat|chinh thuc|hoi dong", Hint.SCORE),
    (r"tu nhan|self|apprais\w+", Hint.SCORE),
    # “Điểm” (points), but not `thời điểm` (time) or `địa điểm` (place)
    (r"(?<!thoi )(?<!dia )diem|points?|score", Hint.POINTS),
    # “Hệ số” (coefficient)
    (r"he so|trong so", Hint.WEIGHT),
    # “Đơn vị phụ trách” (office in charge)
    (r"phu trach|theo doi|chu tri|don vi tinh|dvt|thoi (gian|han)", Hint.REMARK),
    # “Kế hoạch” (plan)
    (r"chi tieu|ke hoach|thuc hien|so lieu|so luong|ket qua|gia tri|^tong( cong)?$", Hint.FIGURE),
)  # fmt: skip
ABOUT_POINTS = frozenset({Hint.STANDARD, Hint.POINTS, Hint.SCORE, Hint.WEIGHT})
# Parts of names that look like `trừ` (deduct) or `điểm` (points) without diacritics: “Tân Trụ”, “Nội trú”, “Diêm Điền”.
_LIKE_A_HINT = re.compile(r"\b(tr[ụùúữ]|di[êễ]m)\b", re.IGNORECASE)


def hint_of(header: str) -> Hint:
    """Return what the words of one header cell suggest. Those before a bracket are tried first.

    >>> hint_of("Điểm chuẩn").name  # standard points
    'STANDARD'
    >>> hint_of("Tự chấm (tối đa 100)").name  # self-scored, at most 100
    'SCORE'
    """
    if len(header) > MAX_HEADER_TEXT:
        return Hint.NONE
    return _hint_of(without_lookalikes(header))


def without_lookalikes(header: str) -> str:
    """Return *header* without the words that only their diacritics tell from a word about points."""
    if undone("accents-tell-words-apart"):
        return header
    return _LIKE_A_HINT.sub("_", normalise(header))


@lru_cache(maxsize=1024)
def _hint_of(header: str) -> Hint:
    words = " ".join(re.findall(r"\w+", fold_for_search(header)))
    before_remark = " ".join(re.findall(r"\w+", fold_for_search(header.partition("(")[0])))
    for text in (before_remark, words):
        for pattern, hint in _HINTS:
            if re.search(rf"\b(?:{pattern})\b", text):
                return hint
    return Hint.NONE


def find_header(rows: Mapping[int, Cells]) -> list[int]:
    """Return the numbers of the header rows; none where no row looks like one.

    The main row is the one near the top that looks most like a header. A row above it and some below may belong to it.
    """
    top = dict(islice(rows.items(), MAX_ROWS_ABOVE))
    main = max(top, key=lambda number: _header_score(top[number]), default=None)
    if main is None or not _header_score(top[main]):
        return []
    # A further header row leaves the columns of number and text empty: they are merged over all its rows.
    text_column = next(
        column for column, text in top[main].items() if hint_of(text) is not Hint.NUMBER
    )
    header = [main]
    above = rows.get(main - 1, {})
    if len(above) > 1 and min(above) > text_column:  # a single cell would be a title
        header.insert(0, main - 1)
    for number in range(main + 1, main + MAX_HEADER_ROWS):
        cells = rows.get(number)
        if not cells or _is_body_row(cells, top[main], text_column):
            break
        header.append(number)
    return header


def _is_body_row(cells: Cells, main_header: Cells, text_column: int) -> bool:
    """Say whether a row under the header has points, or a number or text that does not just repeat the header's."""
    if any(map(match_points, cells.values())):
        return True
    return any(
        column <= text_column and text != main_header.get(column) for column, text in cells.items()
    )


def _header_score(cells: Cells) -> int:
    """Count how many of number, text and points a row names, from 0 to 3."""
    texts = [*cells.values()]
    # One cell is a title. A row that begins with a label, or soon has points, belongs to the body.
    if len(texts) == 1 or parse_label(texts[0]) or any(map(match_points, texts[:3])):
        return 0
    hints = {*map(hint_of, texts)}
    if hints == {Hint.NUMBER}:
        return 0
    return len(hints & {Hint.NUMBER, Hint.TEXT}) + bool(hints & ABOUT_POINTS)


def numbers_columns(cells: Cells) -> bool:
    """Say whether a row only numbers the columns, as in `(1) (2) (3)` or `A B 1`."""
    start = [text.strip("()-") for text in islice(cells.values(), 2)]
    if start not in (["1", "2"], ["A", "B"], ["a", "b"], ["A", "1"]):
        return False
    has_word = any(re.search(r"[^\W\d]{2}", text) for text in cells.values())
    return not has_word
