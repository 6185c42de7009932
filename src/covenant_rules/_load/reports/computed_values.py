"""Check the values that a covenant computes from reported ones: ratios, sums, and the marks of juries.

A `ValueCheck` has a formula (`node`), the `quantity` whose limits and step its value must keep, and the `code` of its
diagnostic. If it has a `pair`, it checks that a part does not exceed its whole.
"""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction

from covenant_rules._common.diagnostics import Diagnostic, diagnostic
from covenant_rules._common.refusals import of_report
from covenant_rules._common.semantics import undone
from covenant_rules._common.stages import deciding_stage
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.covenant import measures_needed_by
from covenant_rules._engine.compiled.switches import split_variable_name
from covenant_rules._engine.formula.tree import symbols
from covenant_rules._engine.scoring.band_gaps import figures_in_gaps
from covenant_rules._engine.scoring.evidence import UnitEvidence
from covenant_rules._engine.scoring.value_checks import (
    LINE_OUT_OF_RANGE,
    MARK_IS_CUT,
    NEGATIVE_DIVISOR,
    NO_JUROR,
    OFF_STEP,
    OUT_OF_RANGE,
    PART_OF_NOTHING,
    WARNING_FOR_OTHERS_FIGURES,
    ValueCheck,
    checks_of,
)
from covenant_rules._load.reports.locating import Locate, locate_any
from covenant_rules._load.reports.wholes import explain_excess
from covenant_rules._load.tabular.cells import NOT_APPLICABLE


def check_bands(bloc: Bloc, locate: Locate) -> Iterator[Diagnostic]:
    """Yield an error for each figure that falls between two bands.

    A line without `otherwise` has no points for such a figure, so that error stops the reading. It is left to the
    scoring of its stage, unless that stage decides.
    """
    deciding = deciding_stage(bloc.stages, bloc.covenant.corrects)
    for stage in bloc.stages:
        for gap in figures_in_gaps(bloc, stage, of_lines=not undone("gaps-refuse-the-year")):
            lookup = gap.lookup
            if lookup.is_of_narrow_gaps or lookup.criterion is None or stage == deciding:
                measures = measures_needed_by(lookup.failure_condition, bloc.covenant)
                error = gap.error(locate_any(gap.evidence, measures, locate))
                yield of_report(error, gap.evidence.registration.unit, stage)


def check_computed_values(evidence: UnitEvidence, locate: Locate) -> Iterator[Diagnostic]:
    """Yield a diagnostic for each value that the figures of one unit make impossible."""
    checks, formulas = checks_of(evidence.shared_covenant)
    if not checks:
        return
    numbers, _ = formulas.compute(evidence)
    for check, place in zip(checks, formulas.calculation.results, strict=True):
        number = numbers[place]  # a numerator and denominator; None while a figure is missing
        if number is not None and check.refuses(number):
            yield from _explain(check, Fraction(*number), evidence, locate)


def _explain(
    check: ValueCheck, value: Fraction, evidence: UnitEvidence, locate: Locate
) -> Iterator[Diagnostic]:
    """Yield the diagnostic for a computed *value* that has failed its *check*, unless it does not matter here."""
    if check.pair is not None:  # a part exceeds its whole, which has its own wording
        yield from explain_excess(check.pair, check.period, evidence, locate)
        return
    code = _code_to_report(check, value, evidence)
    if code is None:
        return
    measures = _measures_behind(check)
    if code == NO_JUROR:  # point at a row that excuses a juror, in this period or in all
        marks = (*measures, *(measure.partition("@")[0] for measure in measures))
        keys = [f"{NOT_APPLICABLE}:{mark}" for mark in marks]
    else:
        keys = measures
    values = message_values(code, check, value, evidence.registration.unit)
    at = locate_any(evidence, keys, locate)
    yield diagnostic(code, at, related=(), suggestion=None, **values)


def _code_to_report(check: ValueCheck, value: Fraction, evidence: UnitEvidence) -> str | None:
    """Return the code of the diagnostic for a *value* that has failed its *check*; None if it needs none."""
    # A unit is left out of a measure's aggregates where that measure does not apply to it, as when it is exempt.
    do_figures_count = any(map(evidence.counts_in_aggregates, _measures_behind(check)))
    is_beyond_limits_or_steps = check.code in (OFF_STEP, LINE_OUT_OF_RANGE)  # those of a line
    if not is_beyond_limits_or_steps and not do_figures_count:
        return None
    # It is an error only if the value follows from this report alone, with no link or other unit behind it.
    if _has_reported_all(check, evidence):
        return check.code
    if not is_beyond_limits_or_steps:
        return WARNING_FOR_OTHERS_FIGURES.get(check.code, check.code)
    if check.code == OFF_STEP or check.quantity.range.contains(value):
        return None  # it is only between two steps, as a mean of marks may be
    return WARNING_FOR_OTHERS_FIGURES[OUT_OF_RANGE] if do_figures_count else None


def _measures_behind(check: ValueCheck) -> list[str]:
    """Return the measure that each variable of *check* is about: `late` for both `late` and `bloc:mean:late`."""
    variables = (split_variable_name(symbol.name) for symbol in symbols(check.node))
    return [key[-1] for _role, key in variables]


def _has_reported_all(check: ValueCheck, evidence: UnitEvidence) -> bool:
    """Say whether each variable of *check* is a figure in the unit's own report."""
    variables = (split_variable_name(symbol.name) for symbol in symbols(check.node))
    # A measure has no role, and its key is just its name.
    return all(role is None and key[0] in evidence.report.values for role, key in variables)


def message_values(code: str, check: ValueCheck, value: Fraction, unit: str) -> dict[str, object]:
    """Return what the message of the diagnostic *code* is filled with."""
    quantity = check.quantity
    values_by_code: dict[str, dict[str, object]] = {
        OFF_STEP: {"value": quantity.text(value), "step": quantity.text(quantity.step or value)},
        LINE_OUT_OF_RANGE: {"line": check.name, "value": value, "range": quantity.range_text},
        OUT_OF_RANGE: {
            "name": check.name,
            "unit": unit,
            "value": value,
            "range": quantity.range_text,
        },
        PART_OF_NOTHING: {"name": check.name, "unit": unit, "value": value},
        MARK_IS_CUT: {"name": check.name, "unit": unit, "value": value, "limit": quantity.high},
        NEGATIVE_DIVISOR: {"name": check.name, "unit": unit, "value": value},
        NO_JUROR: {"name": check.name, "unit": unit},
    }
    values_by_code |= {
        warning: values_by_code[error]
        for error, warning in WARNING_FOR_OTHERS_FIGURES.items()
        if error in values_by_code
    }
    return values_by_code[code]
