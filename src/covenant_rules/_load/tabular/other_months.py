"""Words above a table or in its header that look like its month, but are a scale of marks or a person's own date."""

from __future__ import annotations

import re

from covenant_rules._common.language import fold_for_search
from covenant_rules._common.semantics import undone

# The correction for these words, for columns that are shown for comparison, and for the titles that give a period.
OWN_MONTH = "table-keeps-its-month"
# Marks are out of 4, 5 or 10. With another number or with a year, `thang` is a month whose tone was forgotten.
SCALE = re.compile(r"\bthang (4|5|10)\b(?!\W*(n[aă]m\b|\d))", re.IGNORECASE)
# Birth, length of service, seniority, hiring and appointment. These are whole phrases, since a month may well stand
# under `học sinh` (pupils), `sinh hoạt` (meetings) or `kết quả công tác` (results of work).
_OWN_DATE = re.compile(
    r"\b((ngay|thang|nam) sinh(?! hoat)|thoi gian cong tac|tham nien|tuyen dung|bo nhiem)\b"
)


def has_diacritics(text: str) -> bool:
    """Say whether *text* was typed with Vietnamese letters, so that `thang` in it is not `tháng`."""
    return not text.isascii() and any(char.isalpha() and not char.isascii() for char in text)


def is_scale(name: str, among: str) -> bool:
    """Say whether *name* is a scale of marks. *among* is all the text in which it stands.

    >>> is_scale("thang 10", "Điểm (thang 10)"), is_scale("thang 10", "Diem thang 10")
    (True, False)
    """
    return bool(SCALE.fullmatch(name.strip("() .:"))) and _may_have_scale(among)


def without_scale(text: str) -> str:
    """Return *text* without a scale of marks.

    >>> without_scale("BẢNG ĐIỂM THANG 10"), without_scale("BẢNG ĐIỂM THANG 10/2026")
    ('BẢNG ĐIỂM', 'BẢNG ĐIỂM THANG 10/2026')
    """
    return SCALE.sub("", text).strip() if _may_have_scale(text) else text


def _may_have_scale(text: str) -> bool:
    return has_diacritics(text) and not undone(OWN_MONTH)


def names_own_date(text: str) -> bool:
    """Say whether *text* speaks of a date in a person's life, as `Thời gian tuyển dụng` (time of hiring) does."""
    return bool(_OWN_DATE.search(fold_for_search(text))) and not undone(OWN_MONTH)
