"""The checks before scoring: which stage is meant, and whether its values are within their limits."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from math import ceil, floor

from attrs import evolve

from covenant_rules._common.diagnostics import (
    Diagnostic,
    NumberError,
    ReportError,
    Span,
    diagnostic,
    did_you_mean,
)
from covenant_rules._common.memo import once_per_value
from covenant_rules._common.refusals import refused_reports
from covenant_rules._common.stages import (
    FINAL,
    corrected_stages,
    deciding_stage,
    find_stage,
    stage_key,
)
from covenant_rules._engine.compiled.bloc import Bloc, is_checked, require_accepted, shared_covenant
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.formula.quantity import Quantity
from covenant_rules._engine.scoring.band_gaps import figures_in_gaps
from covenant_rules._engine.scoring.compiled import compares_units

UNCLEAR_STAGE = "E540"
UNKNOWN_STAGE = "E541"


@once_per_value
def checked_stage(bloc: Bloc, stage: str | None) -> str:
    """Return the stage to score, after checking that its values are within their limits."""
    require_accepted(bloc, stage)
    chosen = choose_stage(bloc, stage)
    problems = list(_beyond_limits(bloc, chosen))
    if not problems:
        # A narrow gap has points to compute with, so only the reader refuses it.
        problems = [
            gap.error() for gap in figures_in_gaps(bloc, chosen) if not gap.lookup.is_of_narrow_gaps
        ]
    if problems:
        raise ReportError(problems)
    return chosen


@once_per_value
def withheld_units(bloc: Bloc, stage: str) -> frozenset[str]:
    """Return the units whose own points at *stage* rest on a refused report, for papers that show other stages too.

    A merged unit counts together with its predecessors.
    """
    refused = refused_reports(bloc.refusals)
    in_doubt = {unit for unit, its_stage in refused if stage_key(its_stage) == stage_key(stage)}
    if not in_doubt:
        return frozenset()
    withheld: set[str] = set()
    for registration in bloc.registrations:
        reporters = {registration.unit, *registration.merged_from}
        covenant = shared_covenant(bloc.covenant, registration)
        depends_on_others = bloc.links.own is not None or compares_units(covenant)
        if depends_on_others or reporters & in_doubt:
            withheld |= reporters
    return frozenset(withheld)


def choose_stage(bloc: Bloc, stage: str | None) -> str:
    """Return the stage to score: the named one, or else the deciding one.

    Raises:
        ReportError: no report has the stage, or it must be named, as among several that no `corrects` ties.
    """
    return choose_stage_among(bloc.stages, stage, bloc.covenant.corrects)


def matching_stage(earlier: Bloc, bloc: Bloc, stage: str) -> str:
    """Return the stage of *earlier* to compare with *stage* of *bloc*: the same, or the one that it corrects."""
    for name in (stage, *corrected_stages(stage, bloc.covenant.corrects)):
        if matching := find_stage(name, earlier.stages):
            return matching
    return choose_stage(earlier, stage)


def choose_stage_among(
    stages: Sequence[str], stage: str | None, corrects: Mapping[str, str]
) -> str:
    """Return the one of *stages* to score: the named *stage*, or else the deciding one.

    *corrects* maps each stage of corrections to the stage that it corrects.

    Raises:
        ReportError: *stage* is not among them, or none is named and the choice is not clear.
    """
    # Nothing has been reported yet, so any stage will do.
    if not stages:
        return FINAL if stage is None else stage
    if stage is None:
        deciding = deciding_stage(stages, corrects)
        # Before the final stage, the caller must say which is meant, unless one builds on all others.
        if deciding is None or not (
            find_stage(FINAL, stages) or _builds_on_all(deciding, stages, corrects)
        ):
            raise ReportError(diagnostic(UNCLEAR_STAGE, stages=", ".join(stages)))
        return deciding
    named = find_stage(stage, stages)
    if named is None:
        near = did_you_mean(stage, stages)
        raise ReportError(
            diagnostic(UNKNOWN_STAGE, stage=stage, stages=", ".join(stages), suggestion=near)
        )
    return named


def _builds_on_all(stage: str, stages: Sequence[str], corrects: Mapping[str, str]) -> bool:
    """Say whether *stage* corrects every other one of *stages*, directly or through others."""
    included = {stage_key(stage), *corrected_stages(stage, corrects)}
    return included.issuperset(map(stage_key, stages))


def _beyond_limits(bloc: Bloc, stage: str) -> Iterator[Diagnostic]:
    """Yield an error for each value beyond the limits of its measure.

    Readers refuse such values, but a program can put one into a report. Formulas are proved within the limits only.
    """
    for unit, report in bloc.at(stage).items():
        # A reader has checked this report against the same limits already.
        if is_checked(report, bloc.covenant):
            continue
        limits = _integer_limits(bloc.covenant)
        for name, value in report.values.items():
            if name not in limits:
                continue
            low, high, quantity = limits[name]
            # Most values pass this quick test in integers. Only the others are compared with the exact limits.
            numerator, denominator = value.as_integer_ratio()
            reaches_low = low is None or low * denominator <= numerator
            if reaches_low and (high is None or numerator <= high * denominator):
                continue
            if not quantity.range.contains(value):
                place = Span("reports", 1, 1, path=f"{unit}.{name}")
                try:
                    quantity.check(value)  # for the error that it raises
                except NumberError as error:
                    yield from (evolve(problem, span=place) for problem in error.diagnostics)


@once_per_value
def _integer_limits(covenant: Covenant) -> dict[str, tuple[int | None, int | None, Quantity]]:
    """Return the limits of each measure rounded inwards to integers, which are quick to compare with."""
    limits = {}
    for name, measure in covenant.measures.items():
        allowed = measure.quantity.range
        low = None if allowed.low is None else ceil(allowed.low)
        high = None if allowed.high is None else floor(allowed.high)
        for period in (None, *covenant.period_ids):
            limits[id_at_period(name, period)] = (low, high, measure.quantity)
    return limits
