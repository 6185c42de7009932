"""What the HTML page shows in place of a ranking when a half-year has too few figures to rank its units.

An `Overview` gives the sentences of the bloc's report in one language, and the page needs both.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import zip_longest

from attrs import frozen

from covenant_rules._common.language import Text, word
from covenant_rules._engine.compiled.covenant import Content
from covenant_rules._engine.compiled.table_standards import contents_in_force
from covenant_rules._engine.compiled.titles import numbered_title
from covenant_rules._engine.scoring.standing import Standings
from covenant_rules._office.narrative.half_year import quoted_titles, unreported
from covenant_rules._office.narrative.last_year import linked_year_before
from covenant_rules._office.narrative.overview import Overview


@frozen
class CriterionProgress:
    """The *summary* of a criterion for the bloc, and the *results* of its units."""

    title: Text
    summary: Text
    results: Sequence[Text]


@frozen
class BlocProgress:
    """The criteria that have figures, and *notes* on those that have none and on missing reports."""

    name: str
    notes: Sequence[Text]
    criteria: Sequence[CriterionProgress]


def bloc_progress(name: str, standings: Standings) -> BlocProgress:
    """Return how far the units of one bloc have come, in the words of its report."""
    previous = linked_year_before(standings)
    vietnamese = Overview(standings, "vi", previous)
    english = Overview(standings, "en", previous)
    contents = contents_in_force(standings.covenant)
    notes = []
    if silent := unreported(standings):
        notes.append(word("overview.unreported").filled(Text.joined("; ", silent)))
    blank = [criterion for content in contents for criterion in vietnamese.without_figures(content)]
    if blank:
        notes.append(word("overview.without_figures").filled(quoted_titles(blank)))
    criteria: list[CriterionProgress] = []
    for content in contents:
        criteria += _criteria(vietnamese, english, content)
    return BlocProgress(name, notes, criteria)


def _criteria(
    vietnamese: Overview, english: Overview, content: Content
) -> Iterator[CriterionProgress]:
    """Yield the progress in each criterion of a content that has figures, in both languages."""
    blank = {criterion.id for criterion in vietnamese.without_figures(content)}
    for declared in content.criteria:
        if declared.id in blank:
            continue
        # A slot that all units fill with the same indicator is reported as an ordinary criterion.
        criterion = vietnamese.as_common_criterion(content, declared)
        vi = vietnamese.of_criterion(content, criterion)
        en = english.of_criterion(content, criterion)
        # Units with the same words share a line, so one language may have fewer lines.
        lines = zip_longest([*vi.sums, *vi.results], [*en.sums, *en.results], fillvalue="")
        yield CriterionProgress(
            numbered_title(criterion.id, criterion.title),
            Text(vi.summary, en.summary),
            [Text(*line) for line in lines],
        )
