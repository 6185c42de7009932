"""Find a title that may name another period than the worksheet or the file that gives a table its own.

People copy a worksheet, and change only its title. `period_lines.py` takes a period only from a clear line. Here any
month counts against the name, unless it surely is of something else.
"""

from __future__ import annotations

import re

from covenant_rules._common.language import fold_for_search
from covenant_rules._engine.scoring.period_names import months_named
from covenant_rules._load.tabular.labels import MAX_LABEL_LENGTH
from covenant_rules._load.tabular.other_months import names_own_date, without_scale
from covenant_rules._load.tabular.period_lines import (
    COMPARISON,
    MENTION,
    RANGE_GOES_ON,
    TITLE,
    Place,
    place_of_title,
)
from covenant_rules._load.tabular.vocabulary import Vocabulary

# A title, a label such as `Kỳ` (period), `Từ ngày` (from the day) or a period, perhaps after the office's name.
_BEGINNING = re.compile(
    rf"(^\W*|[–—-] )({TITLE.pattern}|(k[yi]|thoi gian)\b|tu (ngay|thang|\d)|{MENTION.pattern})"
)
# From these words on, or to the end of their brackets, a title speaks of plans, an anniversary, or another paper.
_SOMETHING_ELSE = re.compile(
    rf"({COMPARISON.pattern}|\b(phuong huong|cach mang|ban hanh|can cu|kem theo|nop)\b"
    r"|\b(lap|gui|in|cap nhat) thang)[^)]*"
)
# `26/3/2026` or `ngày 26 tháng 3 năm 2026`; the group is the month.
_DAY = r"(?:(?:ngay )?\b\d\d?/|ngay\W*\d* ?thang )(\d\d?)\b(?:(?:/| nam )\d+)?"
_RANGE_OF_DAYS = re.compile(rf"{_DAY} ?(?:den(?: het)?|[–-]) ?{_DAY}")
_WORDS = "một,hai,ba,tư,năm,sáu,bảy,tám,chín,mười,mười một,mười hai"
_NUMBERS = {word: number for number, word in enumerate(_WORDS.split(","), 1)} | {"giêng": 1}
# The longest word is tried first. In `tháng năm 2026`, the month was left blank before `năm` (year).
_IN_WORDS = re.compile(rf"tháng ({'|'.join(reversed(_NUMBERS))})\b(?!(?<=năm):? (\d|học))")


def may_name_other_period(line: str, name: Place, vocabulary: Vocabulary) -> bool:
    """Say whether *line* is a title that speaks of some time, and leaves out the period of a worksheet's *name*."""
    words = _words_on_own_time(line)
    if name.months is None:  # as for a week
        place = place_of_title(words, vocabulary)
        is_range = re.search(r"\b\d\d? ?[–-] ?\d\d?\b", words)
        return place is not None and place.period not in (None, name.period) and not is_range
    months = _months_spanned(words)
    return bool(months) and months.isdisjoint(name.months.numbers)


def _words_on_own_time(line: str) -> str:
    """Return what a title may say of its table's time, folded and with months as numbers; "" for any other line.

    >>> _words_on_own_time("KẾT QUẢ THÁNG BA SO VỚI THÁNG 2"), _words_on_own_time("Kỳ: 26/2 - 25/3")
    ('ket qua thang 3 ', 'ky: thang 2, thang 3')
    """
    if len(line) > MAX_LABEL_LENGTH or names_own_date(line):
        return ""
    in_numbers = _IN_WORDS.sub(lambda match: f"tháng {_NUMBERS[match[1]]}", line.lower())
    words = _SOMETHING_ELSE.sub("", fold_for_search(without_scale(in_numbers)))
    words = words.replace("tu dau nam", "tu thang 1")  # since the start of the year
    beginning = _BEGINNING.search(words)
    if beginning is None:
        return ""
    words = _RANGE_OF_DAYS.sub(r"thang \1, thang \2", words[beginning.start() :])
    return re.sub(_DAY, "", words)  # a single day is that of a signature or a holiday


def _months_spanned(words: str) -> set[int]:
    """Return the months from the first that *words* name to the last. A quarter beside a month adds nothing.

    >>> _months_spanned("quy i thang 3"), sorted(_months_spanned("tu thang 12 den thang 2"))
    ({3}, [1, 2, 12])
    """
    mentions = list(MENTION.finditer(words))
    named = [months for mention in mentions if (months := months_named(mention[0]))]
    named = [months for months in named if months.first == months.last] or named
    if not named:
        return set()
    first, last = named[0].first, named[-1].last
    if RANGE_GOES_ON.match(words, mentions[-1].end()):  # its end is not read, as in `tháng 1 đến 3`
        last = 12
    return {(first - 1 + step) % 12 + 1 for step in range((last - first) % 12 + 1)}
