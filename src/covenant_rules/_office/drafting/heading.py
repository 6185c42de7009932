"""What the lines above a table, and its header, say about the document: its title, its year, and what it lists."""

from __future__ import annotations

import re
from collections.abc import Sequence

from covenant_rules._common.language import fold_for_search
from covenant_rules._load.scoring_tables.header import Hint
from covenant_rules._load.scoring_tables.table import ScoringTable

MAX_TITLE = 250
MAX_TITLE_LINES = 3
# `Phụ lục 1: Bảng chấm điểm thi đua` (annex 1: scoring table of the emulation); the group is all after the annex.
_TITLE = re.compile(
    r"(?:(?:phụ lục|mẫu|bảng|biểu)(?: số)? [\divx]+[a-z]?\b[.: -]*)?"
    r"((?:bảng|phiếu|biểu|thang|khung|bộ|giao ước|tiêu chí|tiêu chuẩn|chỉ số|nội dung|quy định)\b"
    r".*(?:điểm|đánh giá|thi đua|xếp loại|tiêu chí|chỉ số).*|(?:tiêu chí|chỉ số) .+)",
    re.IGNORECASE,
)
# A line that no longer belongs to a title: `(Kèm theo …)` (attached to), `I. Nhiệm vụ` (tasks), `Đơn vị: …` (unit).
_AFTER_TITLE = re.compile(
    r"[(\[_-]|(?:ban hành )?kèm theo|\w{1,4}[.)] |.*(?::|…|\.\.\.|\t)", re.IGNORECASE
)
# `năm 2026` (year 2026), `năm học 2025-2026` (school year)
_YEAR = re.compile(r"\bnăm(?: học| thi đua)?:? (20\d\d)(?: ?[-–] ?(20\d\d))?\b", re.IGNORECASE)
# Without accents, a header such as `Tên đơn vị` (name of the unit) or `Họ và tên` (full name).
_HEADER_OF_NAMES = (
    r"(?:ten )?(?:cac )?(?:don vi|co quan|dia phuong|truong|xa|phuong|tap the|ca nhan|chi bo)\b"
    r"|ho (?:va )?ten"
)
_HEADER_OF_RANKS = r"\b(?:xep (?:hang|thu)|thu hang|vi thu)\b"  # `Xếp hạng` (rank)
# `Xã An Bình` (a commune) or `Phòng Nội vụ` (an office), but not `Phòng, chống …` (prevention).
_NAME_OF_UNIT = re.compile(
    r"(?:Xã|Phường|Huyện|Thị trấn|Sở|UBND|Trường (?!hợp)|Phòng (?!,|chống|ngừa)|Chi cục) ?[A-ZĐ]"
)


def document_title(lines: Sequence[str]) -> str:
    """Return the title among the lines above a table; empty if none looks like one.

    >>> document_title(["UBND XÃ", "BẢNG CHẤM ĐIỂM", "Khối trường học năm 2026", "(Kèm theo …)"])
    'BẢNG CHẤM ĐIỂM Khối trường học năm 2026'
    """
    for index, line in enumerate(lines):
        match = _TITLE.fullmatch(line.strip()) if len(line) <= MAX_TITLE else None
        if match is None or line.rstrip().endswith((":", ".")):  # a sentence is no title
            continue
        # Drop a lead such as `Phụ lục 1:` (annex 1). The title may go on in the next lines, until one that is plainly
        # something else, such as `Đơn vị: …` (unit).
        title = [match[1]]
        for following in lines[index + 1 : index + MAX_TITLE_LINES]:
            if _AFTER_TITLE.match(following) or len(following) > MAX_TITLE:
                break
            title.append(following)
        before_reference, _, _ = " ".join(title).partition("(Kèm theo")  # “(Attached to …”
        return " ".join(before_reference.split())
    return ""


def year_of(title: str) -> str:
    """Return the year that a title names, as `2026` or `2025-2026`; empty if it names none."""
    match = _YEAR.search(title)
    return "-".join(filter(None, match.groups())) if match else ""


def lists_results(table: ScoringTable) -> bool:
    """Say whether the rows of a table are units or people with their scores, and no criteria."""
    columns = table.columns
    text_header = fold_for_search(" ".join(table.headers.get(columns.text, ())))
    if table.hint(columns.text) is Hint.TEXT:  # a header such as `Tiêu chí` (criterion)
        return False
    if re.match(_HEADER_OF_NAMES, text_header):  # `Tên đơn vị` (name of the unit)
        return True
    all_headers = (fold_for_search(" ".join(texts)) for texts in table.headers.values())
    if any(re.search(_HEADER_OF_RANKS, header) for header in all_headers):  # `Xếp hạng` (rank)
        return True
    # No header decides, so more than half of the rows must begin like the name of a unit.
    texts = [cells[columns.text] for cells in table.body.values() if columns.text in cells]
    unit_names = [text for text in texts if _NAME_OF_UNIT.match(text)]
    return 2 * len(unit_names) > len(texts)
