"""Sentences on what keeps totals open: missing figures that the whole bloc is compared with, and empty slots."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from covenant_rules._common.language import Text, word
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.switches import Role, split_variable_name
from covenant_rules._engine.compiled.titles import item_title, measure_title
from covenant_rules._engine.scoring.evidence import UnitEvidence, evidence_of, value_of
from covenant_rules._engine.scoring.scorecard import Scorecard

MAX_UNITS_NAMED = 10


def awaited_data_notes(bloc: Bloc, cards: Iterable[Scorecard]) -> Iterator[Text]:
    """Yield notes on two causes of an open total, which a unit cannot mend by completing its own report.

    A rule may compare each unit with the bloc's mean, which is unknown until all have reported. The note then reads
    "Points relative to the bloc wait for “Revenue” of: An Bình, Tân Phú".
    Or a slot has no rule registered yet, so that nothing limits the total. One last note names those slots.
    """
    # Collect what the open totals wait for. Both dicts serve as ordered sets.
    comparisons: dict[tuple[str, str | None, str], None] = {}
    slots: dict[str, None] = {}
    for card in cards:
        if card.total.exact is not None:
            continue
        is_unlimited = card.total.low is None or card.total.high is None
        for role, key in map(split_variable_name, card.missing):
            if role is Role.BLOC:
                measure = key[1]  # the key of `bloc:mean:revenue` is ("mean", "revenue")
                comparisons[card.stage, card.bloc, measure] = None
            elif role is Role.SLOT and is_unlimited:
                slot_id = key[0]
                slots[slot_id] = None

    # Name the units that hold each comparison up.
    for stage, bloc_name, measure in comparisons:
        if titles := _units_lacking(measure, bloc, stage, bloc_name):
            title = measure_title(bloc.covenant, measure)
            yield word("standings.waits").filled(title, Text.joined(", ", titles))
    if slots:
        criteria = (item_title([bloc.covenant], slot) for slot in slots)
        yield word("standings.open_slots").filled(Text.joined("; ", criteria))


def _units_lacking(measure: str, bloc: Bloc, stage: str, bloc_name: str | None) -> list[Text]:
    """Return the titles of the units that are compared in *measure* but lack it; "…" ends a long list."""
    evidence = evidence_of(bloc, stage)
    titles = [
        unit.registration.title
        for unit in map(evidence.of, evidence.members.get(bloc_name, ()))
        if unit.counts_in_aggregates(measure) and _lacks(measure, unit)
    ]
    if len(titles) > MAX_UNITS_NAMED:
        return [*titles[:MAX_UNITS_NAMED], Text.same("…")]
    return titles


def _lacks(measure: str, evidence: UnitEvidence) -> bool:
    """Say whether a unit has no figure for *measure*, such as `late` or `late@h1`; a computed one may be a range."""
    if measure.partition("@")[0] in evidence.covenant.computed:
        return value_of(measure, evidence).exact is None
    return evidence.measure_value(measure) is None
