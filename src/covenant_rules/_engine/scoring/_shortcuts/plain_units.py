"""The formulas of a large bloc's plain units, computed straight from their figures and targets.

A unit is *plain* if it reported every figure and nothing else, and registered nothing but targets. Plain units differ
only in their numbers. So the evidence of one stands for all, and that of another is built when somebody asks for it.
"""

from __future__ import annotations

from collections.abc import Collection

from covenant_rules._common.memo import once_per_value
from covenant_rules._common.semantics import is_replay, undone
from covenant_rules._engine.compiled.bloc import Bloc, Registration, Report, is_checked
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.formula.rationals import Pair
from covenant_rules._engine.model.terms import ALWAYS
from covenant_rules._engine.scoring._shortcuts.generated_code import MANY_UNITS, GeneratedCode
from covenant_rules._engine.scoring.evidence import UnitEvidence, evidence_of

# Among the names of undone corrections, this makes a replay take the shortcut, as the record's release did.
REPLAY_WITH_SHORTCUT = "replay-with-plain-units"


class PlainUnits:
    """The ids of the plain units of a bloc at one stage, and the evidence of one of them as an *example*."""

    def __init__(self, ids: Collection[str], example: UnitEvidence) -> None:
        self.ids = ids
        self.example = example

    def numbers(self, code: GeneratedCode, unit: str) -> list[Pair] | None:
        """Return the result of each formula in *code* for a plain *unit*; None if that needs the ordinary way."""
        function = code.compiled_for(self.example)  # it serves all plain units
        if function is None:
            return None
        all_units = self.example.bloc_evidence
        figures = all_units.reports[unit].values
        return function.plain_numbers(figures, all_units.registrations[unit].targets)


@once_per_value
def plain_units(bloc: Bloc, stage: str, /) -> PlainUnits | None:
    """Return the plain units at *stage*; None unless they are many."""
    covenant = bloc.covenant
    if is_replay() and not undone(REPLAY_WITH_SHORTCUT):
        return None
    # The shortcut does not pay in a small bloc.
    if len(bloc.reports) < MANY_UNITS or _tells_units_apart(bloc):
        return None
    all_units = evidence_of(bloc, stage)
    figure_count = len(covenant.measures) * len(covenant.period_ids)
    units = [
        unit
        for unit, registration in all_units.registrations.items()
        if _has_only_targets(registration)
        and _has_only_figures(all_units.reports.get(unit), covenant, figure_count)
    ]
    if not units or len(units) < MANY_UNITS:
        return None
    example = all_units.of(units[0])
    # If some period does not count, each unit needs its own warning about its figures for that period.
    return None if example.uncounted_period_suffixes else PlainUnits(dict.fromkeys(units), example)


def _tells_units_apart(bloc: Bloc) -> bool:
    """Say whether units with the same figures and targets may still differ, by links, posts, juries or a deadline."""
    covenant = bloc.covenant
    has_links = bloc.links.shape is not None or bloc.links.figures
    return bool(has_links or covenant.posts or covenant.jurors or covenant.registration_due)


def _has_only_targets(registration: Registration) -> bool:
    if registration.slots or registration.posts or registration.merged_from:
        return False
    is_always_active = registration.active is ALWAYS or registration.active == ALWAYS
    return registration.ranked and is_always_active


def _has_only_figures(report: Report | None, covenant: Covenant, figure_count: int) -> bool:
    # A checked report has no other keys than the measures, so counting them is enough.
    if report is None or not is_checked(report, covenant) or len(report.values) != figure_count:
        return False
    return not (report.invalid or report.stated or report.waivers or report.not_applicable)
