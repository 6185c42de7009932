"""Find a title that may name another period than the worksheet or the file that gives a table its own.

People copy a worksheet, and change only its title. `period_lines.py` takes a period only from a clear line. Here any
month counts against the name, unless it surely is of something else.
"""

from __future__ import annotations

import re

from covenant_rules._common.language import fold_for_search
from covenant_rules._engine.scoring.period_names import Months, months_named
from covenant_rules._load.tabular.day_ranges import EARLIEST_START, days_as_months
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

# A title or a period, perhaps after the office's name; the label `Kỳ` (period) or `Thời gian` (time); or `Từ … đến`
# (from … to). Other words after such a label, as in `Thời gian họp` (of the meeting), make it another time.
_BEGINNING = re.compile(
    rf"(^\W*|[–—-] )({TITLE.pattern}|{MENTION.pattern})"
    r"|^\W*((k[yi]|thoi gian)( bao cao| danh gia| thi dua| tinh diem)?(:| tu )|tu .* den )"
)
# From these words on, or to the end of their brackets, a title speaks of plans, a running total, or another paper.
_SOMETHING_ELSE = re.compile(
    rf"({COMPARISON.pattern}|\b(phuong huong|cach mang|luy ke tu|ban hanh|can cu|kem theo|nop)\b"
    r"|(,| va) (ke hoach|nhiem vu)|\(theo |\b(lap|gui|in|cap nhat) thang)[^)]*"
)
# `chào mừng 30/4 - 1/5` or `kỷ niệm 2 tháng 9`: the days of an anniversary, which are no range and no month.
_ANNIVERSARY = re.compile(
    r"\b(chao mung|k[yi] niem)\b(?:(?!\btu ).)*?\b\d\d?(/| thang )\d\d?\b[\d/ –-]*"
)
_WORDS = "một,hai,ba,tư,năm,sáu,bảy,tám,chín,mười,mười một,mười hai"
_NUMBERS = {word: number for number, word in enumerate(_WORDS.split(","), 1)}
_NUMBERS |= {"giêng": 1, "bốn": 4, "chạp": 12}
_SPELLINGS = _NUMBERS | {fold_for_search(word): number for word, number in _NUMBERS.items()}
# `Hàng tháng` is monthly, `tháng sau` next month, and in `tháng năm 2026` the month was left blank.
# Without tones, `tháng tự chấm` (self-scored) and `thang ba mức` (a scale of three levels) look like months too.
_IN_WORDS = re.compile(
    rf"(?<!h[aàằ]ng )\b(?!tháng sau|thang \w+ (?:m[uứ]c|b[aậ]c|tr[aă]m|khi|tinh|hanh)\b)"
    rf"(th[aá]ng) ({'|'.join(sorted(_SPELLINGS, key=len, reverse=True))})\b"
    r"(?!(?<=n[aă]m):? (\d|h[oọ]c|nay)|(?<=tu) (cham|danh gia|xep loai|nhan|ngay|\d\d?\b))"
)


def may_name_other_period(line: str, name: Place, vocabulary: Vocabulary) -> bool:
    """Say whether *line* is a title that speaks of some time, and leaves out the period of a worksheet's *name*."""
    words = days_as_months(_words_on_own_time(line), _usual_length(name, vocabulary))
    if name.months is None:  # as for a week
        place = place_of_title(words, vocabulary)
        is_range = re.search(r"\b\d\d? ?[–-] ?\d\d?\b", words)
        return place is not None and place.period not in (None, name.period) and not is_range
    months = _months_spanned(words, name.months, vocabulary)
    return bool(months) and months.isdisjoint(name.months.numbers)


def _usual_length(name: Place, vocabulary: Vocabulary) -> int | None:
    """Return how many months a *name* stands for; None for a week, or if its period begins late in its first month."""
    if name.months is None:
        return None
    start = next(each for each in vocabulary.covenant.periods if each.id == name.period).valid.first
    if start and start.month == name.months.first and start.day >= EARLIEST_START:
        return None
    return len(name.months.numbers)


def _words_on_own_time(line: str) -> str:
    """Return what a title may say of its table's time, folded and with months as numbers; "" for any other line.

    >>> _words_on_own_time("KẾT QUẢ THÁNG BA SO VỚI THÁNG 2")
    'ket qua thang 3 '
    """
    if len(line) > MAX_LABEL_LENGTH or names_own_date(line):
        return ""
    in_numbers = _IN_WORDS.sub(lambda match: f"{match[1]} {_SPELLINGS[match[2]]}", line.lower())
    words = _SOMETHING_ELSE.sub("", fold_for_search(without_scale(in_numbers)))
    words = _ANNIVERSARY.sub("", words)
    words = words.replace("tu dau nam den", "tu thang 1 den")  # from the start of the year to
    beginning = _BEGINNING.search(words)
    return words[beginning.start() :] if beginning else ""


def _months_spanned(words: str, own: Months, vocabulary: Vocabulary) -> set[int]:
    """Return the months from the first that *words* name to the last, to be compared with a name's *own*.

    In `quy i thang 3`, only the month counts against a month, and only the quarter against a quarter.
    """
    mentions = list(MENTION.finditer(words))
    named = [months for mention in mentions if (months := months_named(mention[0]))]
    if not _opens_in_january(vocabulary):  # then `Quý I` may be counted from the covenant's start
        named = [months for months in named if len(months.numbers) <= len(own.numbers)]
    named = [months for months in named if len(months.numbers) == len(own.numbers)] or named
    if not named:
        return set()
    start = named[0]
    end = named[-1]
    steps = (end.last - start.first) % 12
    if start.year and end.year:  # from November to next November is a whole year
        steps = max(steps, 12 * (end.year - start.year) + end.last - start.first)
    if RANGE_GOES_ON.match(words, mentions[-1].end()):  # its end is not read, as in `tháng 1 đến 3`
        steps = 12 - start.first
    return {(start.first - 1 + step) % 12 + 1 for step in range(steps + 1)}


def _opens_in_january(vocabulary: Vocabulary) -> bool:
    names = vocabulary.period_names
    opening = names.months_of(names.periods[0].id)
    return opening is None or opening.first == 1
