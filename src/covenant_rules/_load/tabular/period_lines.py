"""Read what one line above a table, or one name, says of the table's period.

Many such lines hold a month that is not the table's: that of the signature, of a decision, or of last year's figures.
So a line gives the period only if it says nothing else, has a period's label, or is a title that ends with it.
Exclude only what surely is no period. A line that is misread meets the worksheet's name and is refused, but one that
is ignored lets a copied worksheet's old month win in silence.
The patterns are matched in lower case and without diacritics.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from datetime import date
from typing import NamedTuple

from covenant_rules._common.language import fold_for_search
from covenant_rules._common.memo import once_per_value
from covenant_rules._common.semantics import undone
from covenant_rules._engine.model.terms import Period
from covenant_rules._engine.scoring.period_names import YEAR, Months
from covenant_rules._load.tabular.labels import MAX_LABEL_LENGTH
from covenant_rules._load.tabular.other_months import (
    OWN_MONTH,
    has_diacritics,
    is_scale,
    names_own_date,
    without_scale,
)
from covenant_rules._load.tabular.vocabulary import Vocabulary

# `tháng 3 năm 2026`, `Quý I/2026` or `6 tháng đầu năm` inside a line.
MENTION = re.compile(
    r"\b(?:(?:0?6|sau) thang (?:dau|cuoi)(?: nam)?|thang ?\d\d?|qu[yi] (?:0?[1-4]|iv|i{1,3}))\b"
    rf"(?:(?: ?[/.,–-] ?| )(?:nam )?{YEAR}\b(?! ?[–-] ?{YEAR}))?|\b[tq]\d\d?[/.]{YEAR}\b"
)
# `tuần 5` (week), perhaps with its month, and its year or school year.
_WEEK = re.compile(
    r"\btuan ?(?:thu )?(?P<week>\d\d?)\b(?:[ ,/–-]+thang ?\d\d?\b)?"
    rf"(?:[ ,./–-]+(?:nam (?:hoc:? )?)?{YEAR}(?: ?[–-] ?{YEAR})?)?"
)
_MOST_WEEKS_IN_MONTH = 5
_SCHOOL_YEAR = re.compile(rf"\bnam (?:hoc:? )?({YEAR}) ?[/–-] ?({YEAR})")
_TERM = re.compile(r"hoc k[yi]\b")  # `Học kỳ` (semester)
_SECOND_TERM = re.compile(r"\b(hoc k[yi] |hk ?)(ii|2)\b")
_MONTH_ALONE = re.compile(r"thang ?(\d\d?)")
# A school year opens with the covenant, unless that is a calendar year, perhaps from December, or a second term.
_OPEN_NO_SCHOOL_YEAR = (12, 1, 2)
_AUGUST = 8
# `Tháng: 3 Năm: 2026`, as a printed form is filled in.
_IN_BLANKS = re.compile(r"\W*(thang|qu[yi]) ?:")
# `Kỳ báo cáo` (period of the report), `Thời gian` (time).
_PERIOD_LABEL = re.compile(r"\b(k[yi]|thang|qu[yi]|dot|thoi gian|thoi diem|period|month|quarter)\b")
# `Bảng` (table), `Báo cáo` (report), `Kết quả` (results), `Phiếu` (sheet), `Thi đua` (emulation).
TITLE = re.compile(
    r"(bang|bieu|bao cao|ket qua|tong hop|phieu|danh sach|danh gia|xep loai|cham diem|so lieu"
    r"|thi dua|thong ke|theo doi|phu luc)\b"
)
# `so với` (compared with), `cùng kỳ` (the same period of last year), `tháng trước` (last month).
COMPARISON = re.compile(r"\b(so voi|so sanh|cung k[yi]|doi chieu|(nam|k[yi]|thang) truoc)\b")
# Before a month, these words make it another than the table's.
_OF_OTHER_TIME = re.compile(
    r"\bngay\W*\d*\W*$"  # a day, perhaps left blank: `ngày 5 tháng 12`
    r"|\bphuong huong\b"  # what is planned next
    r"|\b(chao mung|k[yi] niem|cach mang)\b"  # an anniversary, such as the August Revolution's
)
# These do so too, except perhaps in a title.
_REFERENCE = re.compile(
    r"\b(theo(?! doi)|can cu|ban hanh)\b"  # another paper; but `theo dõi` is to monitor
    r"|\bden( het)?\W*$"  # until
    r"|\b(lap|lap bieu|lap bang|nop|gui|in|cap nhat|ngay k[yi])\W*$"  # written, sent or printed
)
# After its month, a title may still say whose table it is: `của Văn phòng` (of the office),
# `đối với viên chức` (for the staff) or `- Phòng Kế toán`.
_END_OF_TITLE = re.compile(r"[ .,:]*((cua |doi voi |[–—-] ?[a-z]).+)?")
# After a month, these begin the other end of a range: `tháng 1/2026 đến 3/2026`.
RANGE_GOES_ON = re.compile(r"\W*(den|toi|va|\d\d?)\b")
_DAY = re.compile(r"\b[0-3]?\d $")  # of `Phường 2 tháng 9`, a ward that is named after that day
_ONLY_YEAR = re.compile(rf"\W*nam:? ?({YEAR})\W*")
_YEAR_IN_TITLE = re.compile(rf" nam ({YEAR})\b")
_REMARK = re.compile(r" ?\([^()]*\)")
WHOLE_YEAR = (1, 12)

# Only for the replay of records from before the correction `OWN_MONTH`.
_FORMER_TITLE = re.compile(
    r"(bang|bieu|bao cao|ket qua|tong hop|phieu|danh sach|danh gia|xep loai|cham diem|so lieu)\b"
)
_FORMER_END_OF_TITLE = re.compile(r"[ .,:]*(cua .+)?")
_FORMER_SCHOOL_YEAR = re.compile(
    rf"tháng (\d\d?),? năm (?:học )?({YEAR}) ?[–-] ?({YEAR})", re.IGNORECASE
)


class Place(NamedTuple):
    """A line or a name that speaks of the table's time. *period* is the covenant's period that it names, if any."""

    text: str
    period: str | None
    months: Months | None
    gives_period: bool = True  # or the months stand inside other words, and only their year counts
    is_unknown_week: bool = False  # the covenant has weeks, but not this one


def place_of_name(name: str, vocabulary: Vocabulary, text: str = "") -> Place | None:
    """Return the place if all of *name* is a period, be it one that the covenant lacks. It is quoted as *text*."""
    if period := vocabulary.period(name):
        return Place(text or name, period, vocabulary.period_names.months_of(period))
    months = vocabulary.months(name)
    return Place(text or name, None, months) if months else None


def place_of_line(line: str, vocabulary: Vocabulary, *, is_alone: bool) -> Place | None:
    """Return what a *line* says of the table's time. *is_alone* says that its row has no other cell."""
    if len(line) > MAX_LABEL_LENGTH:
        return None
    bare = fold_for_search(line)
    if year := _ONLY_YEAR.fullmatch(bare):
        return Place(line, None, Months(*WHOLE_YEAR, int(year[1])), gives_period=False)
    without_colons = line.replace(":", " ").strip("()")
    if _IN_BLANKS.match(bare) and (place := place_of_name(without_colons, vocabulary, line)):
        return place
    if ":" not in line:
        # Beside another cell, `02/2026` may be the number of the paper.
        is_clear = is_alone or vocabulary.period_names.titled(line) or not bare[:1].isdigit()
        place = place_of_name(line, vocabulary) or place_of_name(
            line.strip("() "), vocabulary, line
        )
        return place if place and is_clear else place_of_title(line, vocabulary)
    return _place_behind_label(line, vocabulary)


def _place_behind_label(line: str, vocabulary: Vocabulary) -> Place | None:
    """Return the period that stands behind the last colon of a *line*, if its label asks for one."""
    *labels, answer = line.split(":")
    written_label = labels[-1].strip("( ")
    label = fold_for_search(written_label)
    if any(pattern.search(label) for pattern in (COMPARISON, _OF_OTHER_TIME, _REFERENCE)):
        return None
    is_title = _title_words().match(label) is not None
    asks_for_period = _PERIOD_LABEL.search(label) or (label == "tuan" and _weeks(vocabulary))
    # In `Phòng: Tuyển dụng - Tháng: 3`, the words of hiring only answer the first label.
    ends_earlier_answer = len(labels) > 1 and _PERIOD_LABEL.fullmatch(label.rpartition(" ")[2])
    is_own_date = names_own_date(re.split(r" [–-] ", label)[-1]) and not ends_earlier_answer
    if not is_title and (is_own_date or not asks_for_period):
        return None

    answer = answer.strip()
    answer = answer.rstrip(")") if "(" not in answer else answer
    first_word = written_label.partition(" ")[0]
    names = [answer, f"{first_word} {answer}"]  # `Tháng đánh giá: 3` is `Tháng 3`
    if not undone(OWN_MONTH):
        if first_word.lower() in ("thang", "quy") and has_diacritics(written_label):
            # `Thang điểm: 10` is a scale, and `Quy mô: 3` a size.
            names = [answer] if vocabulary.months(answer) and not is_scale(answer, line) else []
        elif not asks_for_period and (is_scale(answer, line) or _asks_for_number(written_label)):
            names = []
    places = (place_of_name(name, vocabulary, line) for name in names)
    return next(filter(None, places), None) or place_of_title(line, vocabulary)


def _asks_for_number(label: str) -> bool:
    """Say whether a *label* asks for the number of a paper, as in `Phiếu số: 02/2026`."""
    return label.lower().endswith((" số", " so"))


def place_of_title(line: str, vocabulary: Vocabulary) -> Place | None:
    """Return the one week, month or quarter that a *line* names among other words, unless it is of something else."""
    text = without_scale(line)
    has_week = _weeks(vocabulary) and _WEEK.search(fold_for_search(text))
    pattern = _WEEK if has_week else MENTION
    # A remark in brackets does not count, unless only it names a period.
    words = _REMARK.sub("", text)
    if not pattern.search(fold_for_search(words)):
        words = text.replace("(", "").replace(")", "")
    bare = _as_formerly_read(words, vocabulary) if undone(OWN_MONTH) else fold_for_search(words)
    mentions = list(pattern.finditer(bare))
    if len(mentions) != 1:
        return None
    (mention,) = mentions
    before, after = bare[: mention.start()], bare[mention.end() :]
    title_words = _title_words()
    begins_as_title = title_words.match(before) is not None
    # `An Bình, tháng 2` is the date of signing.
    follows_day = before.rstrip().endswith(",") or _DAY.search(before)
    is_date = follows_day and not has_week and not title_words.search(before)
    if has_week:
        place = _place_of_week(mention, vocabulary, line)
    else:
        place = place_of_name(_with_its_year(mention, line, vocabulary), vocabulary, line)
    if place is None or is_date or COMPARISON.search(bare) or _OF_OTHER_TIME.search(before):
        return None
    if _REFERENCE.search(before):
        # In `BẢNG ĐIỂM THEO QUY CHẾ THÁNG 3` (by the rules), the month may be the table's or that of the rules.
        return place._replace(gives_period=False) if begins_as_title else None
    is_title = begins_as_title or words[: mention.start()].isupper() or not before
    return place._replace(gives_period=is_title and _ends_title(mention, after))


def _ends_title(mention: re.Match[str], after: str) -> bool:
    """Say whether the words *after* a period leave it the table's own. After its year, all but a range do."""
    if undone(OWN_MONTH):
        return _FORMER_END_OF_TITLE.fullmatch(after) is not None
    if re.search(YEAR, mention[0]) and not RANGE_GOES_ON.match(after):
        return True
    return _END_OF_TITLE.fullmatch(_SCHOOL_YEAR.sub("", after).rstrip(" –—-")) is not None


def year_of_title(line: str) -> Place | None:
    """Return the year with which a title ends that names no month, as `BẢNG TỔNG HỢP ĐIỂM NĂM 2025` does."""
    if len(line) > MAX_LABEL_LENGTH:
        return None
    bare = fold_for_search(without_scale(_REMARK.sub("", line)))
    year = _YEAR_IN_TITLE.search(bare)
    if year is None or not TITLE.match(bare) or len(re.findall(YEAR, bare)) > 1:
        return None
    before, after = bare[: year.start()], bare[year.end() :]
    if (
        _is_of_something_else(before, bare)
        or MENTION.search(bare)
        or not _END_OF_TITLE.fullmatch(after)
    ):
        return None
    return Place(line, None, Months(*WHOLE_YEAR, int(year[1])), gives_period=False)


def periods_outside_school_year(line: str, vocabulary: Vocabulary) -> list[str]:
    """Return the periods that are not of the school year which a *line* gives, alone or in a title.

    For `NĂM HỌC 2025-2026` under a covenant for 2026, those are September to December.
    """
    bare = fold_for_search(_REMARK.sub("", line) or line) if len(line) <= MAX_LABEL_LENGTH else ""
    school_year = _SCHOOL_YEAR.search(bare)
    if school_year is None or len(_SCHOOL_YEAR.findall(bare)) > 1:
        return []
    before = bare[: school_year.start()].strip("( ")
    if "hoc" not in school_year[0] or _is_of_something_else(before, bare):
        return []
    if before and not (TITLE.match(before) or MENTION.match(before) or _TERM.match(before)):
        return []
    names = vocabulary.period_names
    opening = _opening_of_school_year(vocabulary)
    outside = []
    for period in names.periods:
        months = names.months_of(period.id)
        numbers = months.numbers if months else ()
        years = {int(school_year[1 if number >= opening else 2]) for number in numbers}
        # Offices count August to either school year, unless their covenant begins with it.
        if _AUGUST in numbers and period != names.periods[0]:
            years |= {int(school_year[1]), int(school_year[2])}
        if years and all(names.is_of_other_year(period.id, year) for year in years):
            outside.append(period.id)
    return outside


def _is_of_something_else(before: str, title: str) -> bool:
    """Say whether a year in a *title* is not the table's own, given the words *before* that year."""
    return bool(
        COMPARISON.search(title)
        or _REFERENCE.search(before)
        or _OF_OTHER_TIME.search(before)
        or names_own_date(before)
    )


def _title_words() -> re.Pattern[str]:
    return _FORMER_TITLE if undone(OWN_MONTH) else TITLE


def _with_its_year(mention: re.Match[str], line: str, vocabulary: Vocabulary) -> str:
    """Return the period that a *line* mentions, with the year that the line gives to a month further on.

    `Tháng 1 - học kỳ I năm học 2026-2027` (school year) is `thang 1/2027`.
    """
    month = _MONTH_ALONE.fullmatch(mention[0])
    if month is None or undone(OWN_MONTH):
        return mention[0]
    rest = fold_for_search(line).partition(mention[0])[2]
    if school_year := _SCHOOL_YEAR.search(rest):
        is_first_year = int(month[1]) >= _opening_of_school_year(vocabulary)
        return f"{mention[0]}/{school_year[1 if is_first_year else 2]}"
    # A year in brackets, or after `theo` (by), may be that of the form or of the rules.
    after = mention.string[mention.end() :]
    year = _YEAR_IN_TITLE.search(after)
    if year is None or _REFERENCE.search(after[: year.start()]):
        return mention[0]
    return f"{mention[0]}/{year[1]}"


def _opening_of_school_year(vocabulary: Vocabulary) -> int:
    names = vocabulary.period_names
    opening = names.months_of(names.periods[0].id)
    return _AUGUST if opening is None or opening.first in _OPEN_NO_SCHOOL_YEAR else opening.first


def _as_formerly_read(line: str, vocabulary: Vocabulary) -> str:
    """Return *line* folded for the replay of an old record, in which a school year opened with the covenant."""
    names = vocabulary.period_names
    opening = names.months_of(names.periods[0].id)
    bare = fold_for_search(line)
    match = _FORMER_SCHOOL_YEAR.search(line)
    if match is None or opening is None:
        return bare
    month, first_year, second_year = match.groups()
    year = first_year if int(month) >= opening.first else second_year
    return bare.replace(fold_for_search(match[0]), f"thang {month}/{year}")


def _place_of_week(mention: re.Match[str], vocabulary: Vocabulary, line: str) -> Place | None:
    """Return the place of a *line* that mentions a week; None if that may be counted within a month or a school term.

    `Tuần 2 tháng 3` is the covenant's `Tuần 2` only if that week has days in March.
    """
    number = int(mention["week"])
    week = _weeks(vocabulary).get(number)
    days = [day for day in (week.valid.first, week.valid.last) if day] if week else []
    month = _MONTH_ALONE.search(mention.string)
    if month and number <= _MOST_WEEKS_IN_MONTH and all(int(month[1]) != day.month for day in days):
        return None
    bare = fold_for_search(line)
    if _SECOND_TERM.search(bare) and all(day.month >= _AUGUST for day in days):
        return None
    school_year = _SCHOOL_YEAR.search(bare)
    is_of_other_year = school_year and days and not _is_in_school_year(days[0], int(school_year[1]))
    if week is None or is_of_other_year:
        return Place(line, None, None, is_unknown_week=True)
    return Place(line, week.id, None)


def _is_in_school_year(day: date, first_year: int) -> bool:
    return date(first_year, _AUGUST, 1) <= day < date(first_year + 1, _AUGUST, 1)


def _weeks(vocabulary: Vocabulary) -> Mapping[int, Period]:
    return {} if undone(OWN_MONTH) else _weeks_by_number(vocabulary)


@once_per_value
def _weeks_by_number(vocabulary: Vocabulary) -> Mapping[int, Period]:
    """Return the periods whose titles begin as `Tuần 5` does; none if two have one number."""
    weeks = {}
    for period in vocabulary.covenant.periods:
        if match := _WEEK.match(fold_for_search(period.title.vi)):
            number = int(match["week"])
            if number in weeks:
                return {}
            weeks[number] = period
    return weeks
