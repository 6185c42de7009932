"""The scorecard of each unit: its total, tie-breakers, vetoes and status.

Each line's rule is a Python function, such as those of `rules/core.py`, which loading has turned into `line.formula`.
Lines add up to criteria, criteria to contents, and contents to the total, unless the
covenant asks for a mean or the best. Penalties are subtracted, and the covenant's caps and rounding apply.

A unit whose missing figure leaves a range is pending; it is not classified only if the covenant says so of that figure.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping

from covenant_rules._common.language import Text, word
from covenant_rules._common.memo import once_per_value
from covenant_rules._common.progress import track_progress
from covenant_rules._common.semantics import undone
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.open_ranges import point_interval
from covenant_rules._engine.scoring._shortcuts import quick_totals
from covenant_rules._engine.scoring._shortcuts.generated_code import code_up_to
from covenant_rules._engine.scoring._shortcuts.plain_units import plain_units
from covenant_rules._engine.scoring.attendance import is_on_leave
from covenant_rules._engine.scoring.compiled import Totals, compile_covenant
from covenant_rules._engine.scoring.evidence import UnitEvidence, evidence_of
from covenant_rules._engine.scoring.gaps import (
    required_gaps,
    slots_that_may_veto,
    unclassified_reason,
)
from covenant_rules._engine.scoring.lazy_card import CardDetails, lazy_card
from covenant_rules._engine.scoring.scorecard import Scorecard, Status
from covenant_rules._engine.scoring.shared_formula import compile_shared


def unit_totals(evidence: UnitEvidence) -> Totals:
    """Compute a unit's points in the ordinary way: put its evidence into the formula of its covenant.

    The shared covenant is the one that the unit signed, with variables for its own targets. Where its report
    states the points of a criterion itself, the formula takes those in place of the rule.
    """
    return _totals_with(evidence, evidence.participation.stated)


def _totals_with(evidence: UnitEvidence, stated: frozenset[str]) -> Totals:
    compiled = compile_shared(evidence.shared_covenant, stated)
    evaluation = compiled.points.evaluate(evidence)
    values = evaluation.values(compiled.sections["totals"])
    return compiled.totals(values, evaluation)


def score_units(bloc: Bloc, stage: str, /) -> tuple[Scorecard, ...]:
    """Return the scorecard of every registered unit at *stage*, in the order of registration."""
    units = evidence_of(bloc, stage).registrations
    cards = _cards_so_far(bloc, stage)
    plain_card = _plain_card_maker(bloc, stage)  # a shortcut for large blocs
    for unit in track_progress(units, "scores"):
        if unit not in cards:
            cards[unit] = plain_card(unit) or scorecard_of(bloc, unit, stage)
    return tuple(map(cards.__getitem__, units))


def scorecard_of(bloc: Bloc, unit: str, stage: str, *, keep: bool = True) -> Scorecard:
    """Return the scorecard of one registered unit at *stage*; with *keep* the bloc holds it for later calls."""
    evidence = evidence_of(bloc, stage).of(unit)
    cards = _cards_so_far(bloc, stage)
    card = cards.get(unit) or _card(evidence)
    if keep:
        cards[unit] = card
    return card


def _card(evidence: UnitEvidence) -> Scorecard:
    """Return the unit's card. The fields for its contents and criteria are filled in when first read."""
    registration = evidence.registration
    # Shortcuts give the same numbers. They serve blocs of hundreds of units, and units with own indicators.
    totals = quick_totals(evidence, otherwise=unit_totals)
    vetoes, open_vetoes = _split_vetoes(totals.vetoes)
    if open_vetoes and any("@" in row for row in evidence.participation.stated):
        open_vetoes = _awaited_vetoes(evidence, open_vetoes)

    # The status: a unit may be barred from a class, kept out of the ranking by its registration, or waiting for a
    # figure. `because` is the reason that users see, and `gaps` the lines whose missing figures bar it.
    gaps: tuple[str, ...] = ()
    because = unclassified_reason(evidence)
    if because is not None:
        status = Status.NOT_CLASSIFIED
        gaps = required_gaps(evidence)
    elif not registration.ranked:
        status = Status.EXCLUDED
        because = Text.same(registration.unranked_because or "")
        if registration.ranked_before is not None:
            because = word("standings.merged_away")
    elif totals.total.exact is None:
        status = Status.PENDING
    else:
        status = Status.FINAL

    return lazy_card(
        CardDetails(evidence, totals),
        unit=registration.unit,
        title=registration.title,
        stage=evidence.report.stage,
        bloc=evidence.bloc_evidence.bloc_of(registration),
        status=status,
        because=because,
        total=totals.total,
        unrounded=totals.unrounded,
        ties=totals.tie_breakers,
        vetoes=vetoes,
        open_vetoes=open_vetoes + _slots_with_open_veto(evidence),
        _required_gaps=gaps,
        _is_on_leave=status is Status.NOT_CLASSIFIED and is_on_leave(evidence.participation),
    )


def _plain_card_maker(bloc: Bloc, stage: str) -> Callable[[str], Scorecard | None]:
    """Return a function that gives a plain unit's card quickly, and None for any other unit.

    Plain units are those of a large bloc that differ only in their figures and targets. One `example` stands for
    all of them, and generated code computes their totals.
    """
    plain = plain_units(bloc, stage)
    # The quick card is always final, and has no slot that could still bring a veto.
    if plain is None or unclassified_reason(plain.example) or _slots_with_open_veto(plain.example):
        return lambda _unit: None
    all_units = plain.example.bloc_evidence
    covenant = plain.example.shared_covenant
    no_stated_points = frozenset[str]()
    compiled = compile_covenant(covenant, no_stated_points)
    code = code_up_to(covenant, compiled, "totals")

    def plain_card(unit: str) -> Scorecard | None:
        # A unit that is not plain, or that the generated code cannot compute, is left to the ordinary scoring.
        numbers = plain.numbers(code, unit) if unit in plain.ids else None
        if numbers is None:
            return None
        registration = all_units.registrations[unit]
        totals = compiled.totals(map(point_interval, numbers))
        vetoes, open_vetoes = _split_vetoes(totals.vetoes)
        return lazy_card(
            # The unit's own evidence is built only if somebody reads a detail.
            CardDetails((all_units, unit), totals),
            unit=unit,
            title=registration.title,
            stage=stage,
            bloc=all_units.bloc_of(registration),
            status=Status.FINAL,
            because=None,
            total=totals.total,
            unrounded=totals.unrounded,
            ties=totals.tie_breakers,
            vetoes=vetoes,
            open_vetoes=open_vetoes,
            _required_gaps=(),
            _is_on_leave=False,
        )

    return plain_card


def _split_vetoes(values: Mapping[str, Interval]) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Return the veto lines that apply, and those that still may.

    A veto applies if its value is above 0. It changes neither total nor rank; `_engine/awards/` decides what it bars.
    """
    applying = []
    undecided = []
    for line, value in values.items():
        if value.low is not None and value.low > 0:
            applying.append(line)
        elif value.exact is None:
            undecided.append(line)
    return tuple(applying), tuple(undecided)


def _awaited_vetoes(evidence: UnitEvidence, open_vetoes: tuple[str, ...]) -> tuple[str, ...]:
    """Return the *open_vetoes* that would be open without the points for single periods too.

    Such points may end an exemption, under which nobody was asked for the veto's figure.
    """
    for_the_year = frozenset(row for row in evidence.participation.stated if "@" not in row)
    totals = _totals_with(evidence, for_the_year)
    return tuple(line for line in open_vetoes if totals.vetoes[line].exact is None)


def _slots_with_open_veto(evidence: UnitEvidence) -> tuple[str, ...]:
    """Return the criteria for which the unit has yet to register a rule, and whose rule may hold a veto."""
    # Old records did not allow for what a unit might still register in an empty slot.
    if undone("unfilled-slot-is-open"):
        return ()
    return tuple(slots_that_may_veto(evidence))


@once_per_value
def _cards_so_far(_bloc: Bloc, _stage: str) -> dict[str, Scorecard]:
    """Return the cache of scorecards by unit, which links between the units of one year fill early."""
    return {}
