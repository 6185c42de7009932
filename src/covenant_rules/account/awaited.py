"""Sentences on the figures and slots that keep totals open."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from covenant_rules.compiled.bloc import Bloc
from covenant_rules.compiled.switches import Role, split_variable_name
from covenant_rules.compiled.titles import item_title, measure_title
from covenant_rules.scoring.evidence import UnitEvidence, evidence_of, value_of
from covenant_rules.scoring.scorecard import Scorecard
from covenant_rules.text.language import Text, word

MAX_UNITS_NAMED = 10


def awaited_data_notes(bloc: Bloc, cards: Iterable[Scorecard]) -> Iterator[Text]:
    """Say whose figures the comparisons with the bloc wait for, and which slots leave a total without ends."""
    compared: dict[tuple[str, str | None, str], None] = {}
    slots: dict[str, None] = {}
    for card in cards:
        if card.total.exact is not None:
            continue
        for role, key in map(split_variable_name, card.missing):
            if role is Role.BLOC:
                compared[card.stage, card.bloc, key[1]] = None
            elif role is Role.SLOT and None in (card.total.low, card.total.high):
                slots[key[0]] = None
    for stage, name, measure in compared:
        every = evidence_of(bloc, stage)
        titles = [
            unit.registration.title
            for unit in map(every.of, every.members.get(name, ()))
            if unit.is_compared(measure) and _lacks(measure, unit)
        ]
        if len(titles) > MAX_UNITS_NAMED:
            titles[MAX_UNITS_NAMED:] = [Text.same("…")]
        if titles:
            title = measure_title(bloc.covenant, measure)
            yield word("standings.waits").filled(title, Text.joined(", ", titles))
    if slots:
        criteria = (item_title([bloc.covenant], slot) for slot in slots)
        yield word("standings.open_slots").filled(Text.joined("; ", criteria))


def _lacks(measure: str, evidence: UnitEvidence) -> bool:
    if measure.partition("@")[0] in evidence.covenant.computed:
        return value_of(measure, evidence).exact is None
    return evidence.measure_value(measure) is None
