"""The evidence that a unit lacks, and whether it can be classified without it.

Evidence is named by its variable. A slot that the unit has not filled is reported as `slot:ID`.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from covenant_rules._common.language import Text, word
from covenant_rules._common.semantics import NAMED_FIGURE, undone
from covenant_rules._engine.compiled.bloc import (
    BELOW_FLOOR,
    UNFILLED,
    measures_compared_in_slots,
    tie_and_award_figures,
)
from covenant_rules._engine.compiled.covenant import Line, underlying_measures
from covenant_rules._engine.compiled.switches import Role, id_at_period, split_variable_name
from covenant_rules._engine.model.terms import Unknown
from covenant_rules._engine.scoring.compiled import Compiled, compile_covenant
from covenant_rules._engine.scoring.evidence import UnitEvidence, value_of
from covenant_rules._engine.scoring.participation import has_row_for, is_of_one_criterion
from covenant_rules._engine.scoring.replayed_conditions import figures_asked_out_of_force


def live_lines(evidence: UnitEvidence) -> Iterator[tuple[Line, str | None]]:
    """Yield each line with each period in which it needs evidence: it is scored, in force and not waived."""
    participation = evidence.participation
    for period, criteria in participation.scored_from_figures.items():
        for criterion in criteria:
            has_lapsed = has_row_for(participation.lapsed, criterion.id, period)
            if has_lapsed and not undone("lapsed-criteria-need-nothing"):
                continue
            for line in criterion.lines:
                waived = has_row_for(evidence.report.waivers, line.id, period)
                if participation.is_in_force(line, period) and not waived:
                    yield line, period


def unclassified_reason(evidence: UnitEvidence) -> Text | None:
    """Return why a unit has no rank and no class, or None where it may have them."""
    participation = evidence.participation
    # No period counts for the unit, as when it is exempt from everything. Old records scored it all the same.
    if not participation.counted_periods and not undone("nothing-to-assess"):
        return word("standings.nothing_to_assess")
    if participation.lacks_post:
        return word("standings.no_post")
    blockers = required_gaps(evidence)
    return word("standings.unclassified").filled(", ".join(blockers)) if blockers else None


def required_gaps(evidence: UnitEvidence) -> tuple[str, ...]:
    """Return the ids of the lines and slots whose missing figures or registration leave a unit not classified."""
    participation = evidence.participation
    # A person without a post, or a unit for which no period counts, is unclassified for that reason, and not
    # for missing evidence. Only old records went on to score the latter.
    if participation.lacks_post or not (
        participation.counted_periods or undone("nothing-to-assess")
    ):
        return ()
    blockers = []
    if participation.required_lines:
        # The lines that lack a figure, and whose `when_missing` or `when_invalid` then bars a class.
        lacking = {
            line.id
            for line, period in live_lines(evidence)
            if Unknown.NOT_CLASSIFIED in evidence.treatments(line, period)
        }
        blockers = [line for line in participation.required_lines if line in lacking]
    # And the unfilled slots of which the covenant says the same.
    blockers += [
        criterion.id
        for criterion in participation.open_slots
        if criterion.slot and criterion.slot.unfilled is Unknown.NOT_CLASSIFIED
    ]
    return tuple(blockers)


def slots_that_may_veto(evidence: UnitEvidence) -> list[str]:
    """Return the slots that the unit has yet to fill, and in which it could still register a veto line."""
    return [
        criterion.id
        for criterion in evidence.participation.unfilled_slots
        if criterion.slot
        and criterion.slot.unfilled is Unknown.PENDING
        and not criterion.slot.bounded  # a bounded slot allows no veto
    ]


def missing_evidence(compiled: Compiled, evidence: UnitEvidence) -> tuple[str, ...]:
    """Return the names of the evidence that is not known although a line, a tie-breaker or an award needs it."""
    unknown = _unknown_names(compiled, evidence)
    missing = []
    if unknown:
        needed = _needed_names(evidence)
        missing = [name for name in unknown if name in needed]
    # A shared formula may first meet a name under entered points. Only the unit's own then gives their order.
    covenant = compiled.covenant
    stated = evidence.participation.stated
    has_shared_order = compiled.stated != stated and len(missing) > 1
    if has_shared_order and not all(is_of_one_criterion(covenant, name) for name in missing):
        return missing_evidence(compile_covenant(covenant, stated), evidence)
    # Old records did not list the figures that only a tie-breaker, an award or a comparison needs.
    if not undone("missing-names-every-figure"):
        missing += list(_figures_needed_elsewhere(evidence, missing))
    return tuple(dict.fromkeys(missing))


def _unknown_names(compiled: Compiled, evidence: UnitEvidence) -> list[str]:
    """Return the names of the formula's variables that have no exact value, in the periods that count."""
    uncounted_periods = evidence.uncounted_period_suffixes
    unknown = []
    for symbol in compiled.symbols:
        if symbol.name not in evidence.figures and not symbol.name.endswith(uncounted_periods):
            role, key = split_variable_name(symbol.name)
            known = evidence.symbol_value(role, key)
            possible_values = symbol.quantity.range if known is None else known
            if possible_values.exact is None:
                # The award, bonus and penalty of an unfilled slot all go by the slot's name.
                unknown.append(f"slot:{key[0]}" if role is Role.SLOT else symbol.name)
    return unknown


def _figures_needed_elsewhere(evidence: UnitEvidence, missing: Sequence[str]) -> Iterator[str]:
    """Yield the unit's unknown figures that comparisons with its bloc, tie-breakers and awards wait for.

    If `bloc:mean:late` is *missing*, the unit's own `late` may be one of the figures that the mean lacks.
    """
    # A unit for which no period counts gets no rank, and is compared with nobody.
    if not evidence.participation.counted_periods:
        return
    # The measures by which units are compared, here or in any unit's slot; a computed one needs its inputs.
    compared = []
    for role, key in map(split_variable_name, missing):
        if role is Role.BLOC:
            _aggregate, measure = key
            compared.append(measure)
    figures: list[str] = []
    for name in (*compared, *measures_compared_in_slots(evidence.bloc)):
        if evidence.counts_in_aggregates(name):
            figures += underlying_measures(name, evidence.shared_covenant)
    if undone(NAMED_FIGURE):
        figures += figures_asked_out_of_force(evidence.bloc, evidence.participation.counted_periods)
    for figure in (*figures, *tie_and_award_figures(evidence.bloc)):
        measure, _, period = figure.partition("@")
        # Nobody waits for a period that does not count, or for the mark of an absent juror.
        is_of_uncounted_period = figure.endswith(evidence.uncounted_period_suffixes)
        if is_of_uncounted_period or evidence.is_excused_juror(measure, period or None):
            continue
        if value_of(figure, evidence).exact is None:
            yield figure


def _needed_names(evidence: UnitEvidence) -> set[str]:
    """Return the names of all that the unit's score waits for, whether it is known already or not.

    These are its unfilled slots, the figures and bloc-wide values that its lines read, and its targets. The caller
    lists as missing only what is among them, so that nobody is asked for a figure that cannot count.
    """
    participation = evidence.participation
    needed = {f"slot:{criterion.id}" for criterion in participation.open_slots}
    for line, period in live_lines(evidence):
        # Each variable of the line's formula, such as the figure `late` or the bloc's `bloc:mean:late`.
        for role, key in line.roles:
            # A rule may read the library's own counts of unfilled slots and too low targets. Nobody reports those,
            # so the slot or target itself is named instead.
            if key[0] in (UNFILLED, BELOW_FLOOR):
                continue
            is_measure = role is None
            if is_measure and not evidence.is_excused_juror(key[0], period):
                needed.add(id_at_period(key[0], period))
            elif role is Role.BLOC:
                needed.add(id_at_period(":".join((role, *key)), period))
    # A target is owed even while its line is waived.
    scored_in_any_period = {
        criterion.id: criterion
        for criteria in participation.scored_from_figures.values()
        for criterion in criteria
    }
    for criterion in scored_in_any_period.values():
        for line in criterion.lines:
            needed.update(":".join((role, *key)) for role, key in line.roles if role is Role.TARGET)
    return needed
