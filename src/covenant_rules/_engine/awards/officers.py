"""Who holds the elected offices of a year, such as the head of the bloc and its deputy."""

from __future__ import annotations

import re
from collections.abc import Iterable

from covenant_rules._common.language import Text
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.titles import upper_first
from covenant_rules._engine.model.policy import AwardRule

# Such as "Next year's ", " năm học 2026–2027" (school year) or " nhiệm kỳ tới" (next term).
_TERM_OF_OFFICE = re.compile(
    r"^next year['’]s "
    r"|,? \(?(?:cho |for |in |of )?"
    r"(?:(?:năm học |năm |nhiệm kỳ )?20\d\d(?: ?[-–] ?20\d\d)?(?![\d/])"
    r"|(?:năm học|năm|nhiệm kỳ) (?:sau|tới|tiếp theo|kế tiếp)|next year)\)?",
    re.IGNORECASE,
)


def offices(bloc: Bloc) -> list[AwardRule]:
    """Return the offices that *bloc* fills by election."""
    if bloc.awards is None:
        return []
    return [rule for rule in bloc.awards.awards if rule.elected]


def officers(bloc: Bloc) -> dict[str, set[str]]:
    """Return, by office, the units that were elected to it in the year before that of *bloc*.

    Elections are *stated* under `facts.earlier` in `awards.yaml`, or come from a *linked* earlier year.
    A stated one replaces the linked one, so that a head can be corrected.
    """
    if bloc.awards is None:
        return {}
    ids = [office.id for office in offices(bloc)]
    stated = [win for win in bloc.awards.year.earlier or () if win.award in ids]
    linked = [win for win in bloc.links.earlier or () if win.award in ids and not win.is_open]
    year = _year_of_election(bloc, [win.year for win in stated] + [win.year for win in linked])
    holders = {}
    for office in ids:
        stated_units = {win.unit for win in stated if (win.award, win.year) == (office, year)}
        linked_units = {win.who for win in linked if (win.award, win.year) == (office, year)}
        holders[office] = stated_units or linked_units
    return holders


def _year_of_election(bloc: Bloc, known_years: Iterable[int]) -> int | None:
    """Return the year before that of *bloc*; for a covenant without dates, the last with a known election."""
    first_day = bloc.covenant.year.first
    if first_day is None:
        return max(known_years, default=None)
    return first_day.year - 1


def without_term(office: Text) -> Text:
    """Return the title of an office without its term, since earlier elections were for other years.

    >>> without_term(Text(vi="Khối trưởng năm học 2026–2027", en="Next year's head"))
    Text(vi='Khối trưởng', en='Head')
    """

    def shorten(title: str) -> str:
        bare = _TERM_OF_OFFICE.sub("", title)
        return upper_first(bare) if title[:1].isupper() else bare

    return Text.each(lambda language: shorten(office.in_(language)))
