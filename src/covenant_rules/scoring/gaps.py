"""The evidence that a unit lacks, and whether it can be classified without it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import TYPE_CHECKING

from covenant_rules.compiled.bloc import (
    BELOW_FLOOR,
    UNFILLED,
    Bloc,
    compared_in_slots,
    deciding_figures,
)
from covenant_rules.compiled.covenant import Line, measures_behind
from covenant_rules.compiled.switches import Role, at_period, role_of
from covenant_rules.model.terms import Unknown
from covenant_rules.scoring.compiled import Compiled
from covenant_rules.scoring.evidence import UnitEvidence, evidence_of, value_of
from covenant_rules.scoring.participation import is_marked
from covenant_rules.text.language import Text, word
from covenant_rules.text.semantics import undone

if TYPE_CHECKING:
    from covenant_rules.scoring.scorecard import Scorecard

MAX_UNITS_NAMED = 10


def live_lines(evidence: UnitEvidence) -> Iterator[tuple[Line, str | None]]:
    """Yield each line with each period in which its evidence matters."""
    participation = evidence.participation
    for period, criteria in participation.derived.items():
        for criterion in criteria:
            for line in criterion.lines:
                waived = is_marked(evidence.report.waivers, line.id, period)
                if participation.in_force_by_name[line.id] and not waived:
                    yield line, period


def why_unclassified(compiled: Compiled, evidence: UnitEvidence) -> Text | None:
    """Return why a unit has no rank and no class, or None where it may have them."""
    participation = evidence.participation
    if not participation.counting and not undone("nothing-to-assess"):
        return word("standings.nothing_to_assess")
    if participation.lacks_post:
        return word("standings.no_post")
    blockers = required_gaps(compiled, evidence)
    return word("standings.unclassified").filled(", ".join(blockers)) if blockers else None


def required_gaps(compiled: Compiled, evidence: UnitEvidence) -> tuple[str, ...]:
    """Return the lines and slots for want of which a unit that takes part is not classified."""
    participation = evidence.participation
    if participation.lacks_post or not (participation.counting or undone("nothing-to-assess")):
        return ()
    blockers = []
    if compiled.required_lines:
        lacking = {
            line.id
            for line, period in live_lines(evidence)
            if Unknown.NOT_CLASSIFIED in evidence.treatments(line, period)
        }
        blockers = [line for line in compiled.required_lines if line in lacking]
    blockers += [
        criterion.id
        for criterion in participation.open_slots
        if criterion.slot and criterion.slot.unfilled is Unknown.NOT_CLASSIFIED
    ]
    return tuple(blockers)


def slots_that_may_veto(evidence: UnitEvidence) -> list[str]:
    """Return the slots whose filling is awaited and may bring a veto."""
    return [
        criterion.id
        for criterion in evidence.participation.unfilled_slots
        if criterion.slot
        and criterion.slot.unfilled is Unknown.PENDING
        and not criterion.slot.bounded
    ]


def missing_evidence(compiled: Compiled, evidence: UnitEvidence) -> tuple[str, ...]:
    """Return the names of the evidence that is not known although a line, a tie-breaker or an award needs it."""
    idle = evidence.idle
    unknown = []
    for symbol in compiled.symbols:
        if symbol.name not in evidence.figures and not symbol.name.endswith(idle):
            role, key = role_of(symbol.name)
            if (evidence.of_symbol(role, key) or symbol.quantity.range).exact is None:
                unknown.append(f"slot:{key[0]}" if role is Role.SLOT else symbol.name)
    missing = []
    if unknown:
        needed = _needed(evidence)
        missing = [name for name in unknown if name in needed]
    if not undone("missing-names-every-figure"):
        missing += list(_further_gaps(evidence, missing))
    return tuple(dict.fromkeys(missing))


def _further_gaps(evidence: UnitEvidence, missing: Sequence[str]) -> Iterator[str]:
    """Yield the unit's unknown figures that comparisons with its bloc, tie-breakers and awards wait for."""
    if not evidence.participation.counting:
        return
    compared = [key[1] for role, key in map(role_of, missing) if role is Role.BLOC]
    figures: list[str] = []
    for name in (*compared, *compared_in_slots(evidence.bloc)):
        if evidence.is_compared(name):
            figures += measures_behind(name, evidence.covenant)
    for figure in (*figures, *deciding_figures(evidence.bloc)):
        measure, _, period = figure.partition("@")
        if figure.endswith(evidence.idle) or evidence.is_excused(measure, period or None):
            continue
        if value_of(figure, evidence).exact is None:
            yield figure


def _needed(evidence: UnitEvidence) -> set[str]:
    participation = evidence.participation
    needed = {f"slot:{criterion.id}" for criterion in participation.open_slots}
    for line, period in live_lines(evidence):
        for role, key in line.roles:
            if key[0] in (UNFILLED, BELOW_FLOOR):
                continue  # the slot or target that they wait for is named
            if role is None and not evidence.is_excused(key[0], period):
                needed.add(at_period(key[0], period))
            elif role is Role.BLOC:
                needed.add(at_period(":".join((role, *key)), period))
    # A target is owed even while its line is waived.
    derived = {node.id: node for criteria in participation.derived.values() for node in criteria}
    for criterion in derived.values():
        for line in criterion.lines:
            needed.update(":".join((role, *key)) for role, key in line.roles if role is Role.TARGET)
    return needed


def awaited(bloc: Bloc, cards: Iterable[Scorecard]) -> Iterator[Text]:
    """Say whose figures the comparisons with the bloc wait for, and which slots leave a total without ends."""
    from covenant_rules.scoring.statement.titles import item_title, measure_title  # noqa: PLC0415  (commands start sooner)

    compared: dict[tuple[str, str | None, str], None] = {}
    slots: dict[str, None] = {}
    for card in cards:
        if card.total.exact is not None:
            continue
        for role, key in map(role_of, card.missing):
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
    return evidence.of_measure(measure) is None
