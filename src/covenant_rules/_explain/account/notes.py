"""What a report notes beside its figures, such as the cases that were counted."""

from __future__ import annotations

from collections.abc import Iterator

from attrs import frozen

from covenant_rules._common.language import Text
from covenant_rules._engine.compiled.covenant import (
    Covenant,
    Criterion,
    own_measures,
    underlying_measures,
)
from covenant_rules._engine.compiled.roster import roster_of
from covenant_rules._engine.compiled.switches import id_at_period
lazy from covenant_rules._explain.account.ledger import Ledger


@frozen
class FigureNote:
    """The *note* on a figure that *criterion* rests on; *measure* is its key in a report."""

    criterion: str
    measure: str
    title: Text
    note: str


def figure_notes(ledger: Ledger) -> Iterator[FigureNote]:
    """Yield the notes of a unit, and of those merged into it, in the order of the criteria."""
    card = ledger.card
    report_of = ledger.bloc.at(card.stage)
    registration = roster_of(ledger.bloc).registrations[card.unit]
    units = (*registration.merged_from, card.unit)
    reports = [report_of[unit] for unit in units if unit in report_of]
    for criterion in card.filled.criteria:
        # Several lines may use one figure, and the dict keeps it once.
        for key, title in dict(_figures(criterion, card.filled)).items():
            for report in reports:
                if report.notes.get(key):
                    yield FigureNote(criterion.id, key, title, report.notes[key])


def _figures(criterion: Criterion, covenant: Covenant) -> Iterator[tuple[str, Text]]:
    """Yield the key and the title of each reported figure behind *criterion*."""
    used = [name for line in criterion.lines for name in own_measures(line, covenant)]
    reported = [name for figure in used for name in underlying_measures(figure, covenant)]
    for name in reported:
        if name not in covenant.measures:
            continue  # a fact of the registration
        title = covenant.measures[name].title
        yield name, title
        for period in covenant.periods:
            yield id_at_period(name, period.id), Text.same("{}, {}").filled(title, period.title)
