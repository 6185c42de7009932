"""What the lines above a table, and its header, say about the document."""

from __future__ import annotations

import re
from collections.abc import Sequence

from covenant_rules.office.scoring_tables.header import Hint
from covenant_rules.office.scoring_tables.table import ScoringTable
from covenant_rules.text.language import fold_for_search

MAX_TITLE = 250
MAX_TITLE_LINES = 3
_TITLE = re.compile(
    r"(?:(?:phụ lục|mẫu|bảng|biểu)(?: số)? [\divx]+[a-z]?\b[.: -]*)?"
    r"((?:bảng|phiếu|biểu|thang|khung|bộ|giao ước|tiêu chí|tiêu chuẩn|chỉ số|nội dung|quy định)\b"
    r".*(?:điểm|đánh giá|thi đua|xếp loại|tiêu chí|chỉ số).*|(?:tiêu chí|chỉ số) .+)",
    re.IGNORECASE,
)
_AFTER_TITLE = re.compile(
    r"[(\[_-]|(?:ban hành )?kèm theo|\w{1,4}[.)] |.*(?::|…|\.\.\.|\t)", re.IGNORECASE
)
_YEAR = re.compile(r"\bnăm(?: học| thi đua)?:? (20\d\d)(?: ?[-–] ?(20\d\d))?\b", re.IGNORECASE)
_NAMES_UNITS = (
    r"(?:ten )?(?:cac )?(?:don vi|co quan|dia phuong|truong|xa|phuong|tap the|ca nhan|chi bo)\b"
    r"|ho (?:va )?ten"
)
_NAMES_PLACES = r"\b(?:xep (?:hang|thu)|thu hang|vi thu)\b"
_UNIT = re.compile(
    r"(?:Xã|Phường|Huyện|Thị trấn|Sở|UBND|Trường (?!hợp)|Phòng (?!,|chống|ngừa)|Chi cục) ?[A-ZĐ]"
)


def document_title(lines: Sequence[str]) -> str:
    """Return the title among the lines above a table; empty if none looks like one.

    >>> document_title(["UBND XÃ", "BẢNG CHẤM ĐIỂM", "Khối trường học năm 2026", "(Kèm theo …)"])
    'BẢNG CHẤM ĐIỂM Khối trường học năm 2026'
    """
    for index, line in enumerate(lines):
        match = _TITLE.fullmatch(line.strip()) if len(line) <= MAX_TITLE else None
        if match is None or line.rstrip().endswith((":", ".")):
            continue
        title = [match[1]]
        for following in lines[index + 1 : index + MAX_TITLE_LINES]:
            if _AFTER_TITLE.match(following) or len(following) > MAX_TITLE:
                break
            title.append(following)
        return " ".join(" ".join(title).partition("(Kèm theo")[0].split())
    return ""


def year_of(title: str) -> str:
    """Return the year that a title names, as `2026` or `2025-2026`; empty if it names none."""
    match = _YEAR.search(title)
    return "-".join(filter(None, match.groups())) if match else ""


def lists_results(table: ScoringTable) -> bool:
    """Say whether the rows of a table are units or people with their scores, and no criteria."""
    columns = table.columns
    header = fold_for_search(" ".join(table.headers.get(columns.text, ())))
    if table.hint(columns.text) is Hint.TEXT:
        return False
    if re.match(_NAMES_UNITS, header):
        return True
    others = (fold_for_search(" ".join(texts)) for texts in table.headers.values())
    if any(re.search(_NAMES_PLACES, text) for text in others):
        return True
    texts = [cells[columns.text] for cells in table.body.values() if columns.text in cells]
    return 2 * sum(bool(_UNIT.match(text)) for text in texts) > len(texts)
