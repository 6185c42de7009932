"""Find the periods that a written name means: an id, a title, or a month or quarter as offices write it.

Tables of reports, the workbook and `awards.yaml` all read names here.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from functools import cached_property, lru_cache
from typing import NamedTuple

from attrs import frozen

from covenant_rules._common.language import fold_for_search, id_of, word
from covenant_rules._common.memo import once_per_value
from covenant_rules._common.names import NameIndex, clean_name
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.model.periods import days_of_months
from covenant_rules._engine.model.terms import Period
from covenant_rules._engine.scoring.periods import CALENDAR, Term, term_named, terms_of

# The correction by which tables read more than the id and the title of a period.
CALENDAR_NAMES = "period-is-read-in-any-spelling"
MAX_NAME_LENGTH = 60
_ROMAN = {"i": "1", "ii": "2", "iii": "3", "iv": "4"}

# These patterns are matched in lower case and without diacritics.
YEAR = r"(?:19|20)\d\d"
_MONTH = r"0?(?P<month>1[0-2]|[1-9])"
_QUARTER = r"0?(?P<quarter>[1-4]|iv|i{1,3})"
_MARK = r" ?[/._–-] ?"
_AND_YEAR = rf"(?:(?:(?:{_MARK}|,? ?)nam ?|{_MARK}|,? )(?P<year>{YEAR}))?"
_SPELLINGS = (
    rf"(?:thang|t)[ ._-]?{_MONTH}{_AND_YEAR}",  # `Tháng 03 năm 2026`, `T3.2026`
    rf"{_MONTH}(?:{_MARK}| ?nam ?)(?P<year>{YEAR})",  # `3/2026`
    # `2026/1` is left out, since a spreadsheet makes that number of `2026.10`.
    rf"(?P<year>{YEAR}){_MARK}(?P<month>0[1-9]|1[0-2])",
    # Excel and pandas store a month as its first day, the latter at midnight.
    rf"(?P<year>{YEAR}){_MARK}(?P<month>0[1-9]|1[0-2]){_MARK}(?P<day>01)(?:[ t]00:00:00(?:\.0+)?)?",
    rf"(?P<day>0?1){_MARK}{_MONTH}{_MARK}(?P<year>{YEAR})",  # that day in a CSV file of Excel
    rf"(?:qu[yi]|quarter|q)[ ._-]?{_QUARTER}{_AND_YEAR}",  # `Quý III/2026`
    rf"(?P<year>{YEAR})[ -]?q(?P<quarter>[1-4])",  # `2026Q3`, as pandas writes it
    rf"(?:0?6|sau) thang (?P<half>dau|cuoi)(?: nam)?{_AND_YEAR}",  # `6 tháng đầu năm 2026`
    rf"(?P<half>first|second) half{_AND_YEAR}",
    rf"h(?P<half>[12]){_AND_YEAR}",
)


class Months(NamedTuple):
    """The months of the calendar from *first* to *last*, with their *year* if it is known."""

    first: int
    last: int
    year: int | None = None
    is_day: bool = False  # whether it was written as a date, which may also mean just that day

    @property
    def numbers(self) -> range:
        """The numbers of the months."""
        return range(self.first, self.last + 1)


@lru_cache(maxsize=4096)
def months_named(name: str) -> Months | None:
    """Return the month, quarter or half-year that *name* spells; None for any other text.

    >>> months_named("Quý III năm 2026")[:3], months_named("T03")[:3], months_named("3/26")
    ((7, 9, 2026), (3, 3, None), None)
    """
    if len(name) > MAX_NAME_LENGTH:
        return None
    bare = fold_for_search(clean_name(name)).rstrip(".:")
    for number in range(1, 13):  # `March 2026` is read as `t3 2026`
        bare = re.sub(rf"^{word(f'months.t{number}').en.lower()}\b", f"t{number}", bare)
    match = next(filter(None, (re.fullmatch(pattern, bare) for pattern in _SPELLINGS)), None)
    if match is None:
        return None
    parts = match.groupdict()
    if month := parts.get("month"):
        first = last = int(month)
    elif quarter := parts.get("quarter"):
        first, last = CALENDAR[f"q{_ROMAN.get(quarter, quarter)}"]
    else:
        first, last = CALENDAR["h1" if parts["half"] in ("dau", "first", "1") else "h2"]
    year = int(parts["year"]) if parts["year"] else None
    return Months(first, last, year, is_day="day" in parts)


@frozen(slots=False)
class PeriodNames:
    """The names of a covenant's *periods*. Its *edition* tells the year of those that have no dates.

    >>> from covenant_rules import model as m
    >>> names = PeriodNames(m.periods_of(2026))
    >>> names.find("Tháng 03/2026"), names.find("Quý 1"), names.find("3/2025")
    (('t3',), ('t1', 't2', 't3'), ())
    """

    periods: tuple[Period, ...]
    edition: str = ""

    def find(self, name: str) -> tuple[str, ...]:
        """Return the ids of the period that *name* means, or of those in its quarter; none if it is unclear."""
        if period := self.titled(name) or self._by_title_as_id.find(name):
            return (period,)
        months = months_named(name) if self.periods else None
        return () if months is None else self.of_months(months)

    def of_months(self, months: Months) -> tuple[str, ...]:
        """Return the ids of the periods that stand for just these *months*."""
        return self._titled_as(months) or self._dated_as(months)

    def titled(self, name: str) -> str | None:
        """Return the period with the id or the title *name*; `Tuần 03` (week) is also tried as `Tuần 3`."""
        return self._by_title.find(name) or self._by_title.find(re.sub(r"\b0(?=[1-9])", "", name))

    def months_of(self, period_id: str) -> Months | None:
        """Return the months for which a period stands, by its title or else by its dates."""
        return self._months_by_id[period_id]

    def is_of_other_year(self, period_id: str, year: int) -> bool:
        """Say whether a period is known not to be of *year*.

        A year that begins in December calls that month by its own number too.
        """
        own_years = self._years_by_id[period_id]
        if not own_years or year in own_years:
            return False
        last_year = max(max(years, default=0) for years in self._years_by_id.values())
        return year != last_year or not set(self._years_of_edition) <= {last_year}

    def _titled_as(self, months: Months) -> tuple[str, ...]:
        """Return the one period whose title spells *months*, although its dates may be missing or shifted."""
        ids = tuple(
            period_id
            for period_id, own in self._months_by_title.items()
            if own.numbers == months.numbers
            and (months.year is None or months.year in self._years_by_id[period_id])
        )
        return ids if len(ids) == 1 else ()

    def _dated_as(self, months: Months) -> tuple[str, ...]:
        """Return the periods that last just these *months*, unless several years have such periods."""
        years = {period.valid.first.year for period in self.periods if period.valid.first}
        matches = [
            ids
            for year in years
            if months.year in (None, year) and (ids := self._lasting(year, months))
        ]
        return matches[0] if len(matches) == 1 else ()

    def _lasting(self, year: int, months: Months) -> tuple[str, ...]:
        days = days_of_months(year, months.first, months.last)
        if exact := [period.id for period in self.periods if period.valid == days]:
            return tuple(exact) if len(exact) == 1 else ()
        inside = [period for period in self.periods if period.valid.meets(days)]
        starts = [period.valid.first for period in inside if period.valid.first]
        ends = [period.valid.last for period in inside if period.valid.last]
        are_dated = len(starts) == len(ends) == len(inside) > 0
        if are_dated and (min(starts), max(ends)) == (days.first, days.last):
            return tuple(period.id for period in inside)
        return ()

    @cached_property
    def _by_title(self) -> NameIndex:
        return NameIndex({period.id: period.title for period in self.periods})

    @cached_property
    def _by_title_as_id(self) -> NameIndex:
        """The periods by names such as `hoc-ky-1`, as a file is called."""
        return NameIndex({period.id: [id_of(period.title.vi)] for period in self.periods})

    @cached_property
    def _months_by_title(self) -> Mapping[str, Months]:
        return {
            period.id: months
            for period in self.periods
            if (months := months_named(period.title.vi) or months_named(period.title.en))
        }

    @cached_property
    def _months_by_id(self) -> Mapping[str, Months | None]:
        return {
            period.id: self._months_by_title.get(period.id) or _months_of_dates(period)
            for period in self.periods
        }

    @cached_property
    def _years_by_id(self) -> Mapping[str, Iterable[int]]:
        """The year in the title of each period, or else those of its days, or else those of the edition."""
        years: dict[str, Iterable[int]] = {}
        for period in self.periods:
            first, last = period.valid.first, period.valid.last
            titled = self._months_by_title.get(period.id)
            if titled and titled.year:
                years[period.id] = [titled.year]
            elif first and last:
                years[period.id] = range(first.year, last.year + 1)
            else:
                years[period.id] = self._years_of_edition
        return years

    @cached_property
    def _years_of_edition(self) -> list[int]:
        return [int(year) for year in re.findall(rf"(?<!\d){YEAR}(?!\d)", self.edition)]


def _months_of_dates(period: Period) -> Months | None:
    first, last = period.valid.first, period.valid.last
    if first and last and period.valid == days_of_months(first.year, first.month, last.month):
        return Months(first.month, last.month, first.year)
    return None


@once_per_value
def period_names_of(covenant: Covenant) -> PeriodNames:
    """Return the names of the periods of *covenant*."""
    return PeriodNames(tuple(covenant.periods), covenant.edition)


def term_written(covenant: Covenant, name: str) -> Term:
    """Return the term that people mean by *name*, as `Quý 1`, or by a range of two such names.

    Raises:
        ReportError: the covenant has no such period.
    """
    terms = terms_of(covenant)

    def id_for(text: str) -> str:
        if text in terms:
            return text
        periods = period_names_of(covenant).find(text.strip())
        for term_id, term in terms.items():
            if term.periods == periods:
                return term_id
        return f"{periods[0]}..{periods[-1]}" if periods else text  # a month of weeks

    if name in terms or ".." not in name:
        return term_named(covenant, id_for(name))
    first, _, last = name.partition("..")
    return term_named(covenant, f"{id_for(first)}..{id_for(last)}")
