"""Labels for *namesakes*: results of a summary that have one title, but were not added to each other."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from attrs import frozen

from covenant_rules._common.language import Language, say
from covenant_rules._common.names import name_key
from covenant_rules._engine.compiled.titles import printed_number, without_number_and_points
from covenant_rules._office.narrative.shared_figures import Place, Question


@frozen
class Origin:
    """The *question* that a result answers, and the positions of the *blocs* whose units did."""

    question: Question
    blocs: tuple[int, ...]

    @property
    def places(self) -> list[Place]:
        """Where each of these blocs first asks it."""
        return [self.question.places[bloc][0] for bloc in self.blocs]


def label_of(title: str, origin: Origin, namesakes: Sequence[Origin], language: Language) -> str:
    """Return what tells the result *title* from its *namesakes*, such as "Blood donors"; "" if it has none.

    The label has its headings, and its criterion where that differs.
    If nothing else differs, not even the blocs, it has the number of its row.
    """
    # The sum of a figure and the count of those that met its target are about the same thing.
    others = [other for other in namesakes if other != origin]
    if not others:
        return ""
    headings = _headings(origin, language)
    parts = [headings]
    criteria = _criteria(origin, language)
    criteria_differ = any(_criteria(other, language) != criteria for other in others)
    if criteria_differ and name_key(criteria) != name_key(without_number_and_points(title)):
        parts.append(criteria)
    stands_twice = any(
        other.blocs == origin.blocs
        and _headings(other, language) == headings
        and _criteria(other, language) == criteria
        for other in others
    )
    if stands_twice:
        rows = _listed(printed_number(place.row) or place.row for place in origin.places)
        parts.append(say("overview.in_row", language, rows))
    return " – ".join(filter(None, parts))


def _headings(origin: Origin, language: Language) -> str:
    return _listed(
        " – ".join(without_number_and_points(title.in_(language)) for title in place.above)
        for place in origin.places
    )


def _criteria(origin: Origin, language: Language) -> str:
    """Return the titles of its criteria; of "Funds" and "Funds (VND)", only the first."""
    keys = {place.criterion_key for place in origin.places}
    return _listed(
        without_number_and_points(place.criterion.in_(language))
        for place in origin.places
        if place.criterion_key == place.key_without_unit or place.key_without_unit not in keys
    )


def _listed(texts: Iterable[str]) -> str:
    """Return the different *texts* as a list, each in one spelling."""
    return "; ".join({name_key(text): text for text in texts if text}.values())
