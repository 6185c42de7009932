"""What a content or criterion would get without its entered points, on some assumption about its blanks."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from fractions import Fraction

from attrs import evolve

from covenant_rules._common.diagnostics import SpecError
from covenant_rules._common.memo import once_per_row
from covenant_rules._engine.compiled.covenant import Covenant, Effect, Line, own_measures
from covenant_rules._engine.compiled.switches import Role, id_at_period
from covenant_rules._engine.formula import rationals
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.ranges import EVERY
from covenant_rules._engine.model.terms import Unknown
from covenant_rules._engine.scoring.evaluation import Formulas
from covenant_rules._engine.scoring.evidence import UnitEvidence
from covenant_rules._engine.scoring.line_builder import ANY_SILENT
from covenant_rules._engine.scoring.participation import criteria_under
from covenant_rules._engine.scoring.shared_formula import shared_rows
from covenant_rules._engine.scoring.whole import build_whole_formula

# Says whether a line is taken to give nothing in a period, for lack of a figure.
Assumption = Callable[[UnitEvidence, Line, str | None], bool]


def as_counted(evidence: UnitEvidence, line: Line, period: str | None) -> bool:
    """Assume what the covenant says of a missing or rejected figure."""
    return Unknown.ZERO in evidence.treatments(line, period)


def blanks_unknown(evidence: UnitEvidence, line: Line, period: str | None) -> bool:
    """Assume that a blank may be any figure, even under `when_missing: zero`. A rejection still binds."""
    figures = (id_at_period(name, period) for name in own_measures(line, evidence.shared_covenant))
    is_rejected = any(figure in evidence.report.invalid for figure in figures)
    return is_rejected and as_counted(evidence, line, period)


def no_further_cases(evidence: UnitEvidence, line: Line, period: str | None) -> bool:
    """Assume that a blank gives no bonus or penalty, while that of a scoring line may be any figure."""
    if line.effect is Effect.AWARD:
        return blanks_unknown(evidence, line, period)
    return bool(evidence.treatments(line, period))


def mean_points(
    evidence: UnitEvidence, node: str, periods: Sequence[str | None], assumption: Assumption
) -> Interval:
    """Return the weighted mean of a node's points over some *periods*."""
    weights = {period.id: period.weight for period in evidence.shared_covenant.periods}
    shares = [weights[period] if period else Fraction(1) for period in periods]
    mean = Interval.of(0, 0)
    for period, share in zip(periods, shares, strict=True):
        points = points_in_period(evidence, node, period, assumption)
        mean += points * Interval.point(share / sum(shares))
    return mean


def points_in_period(
    evidence: UnitEvidence, node: str, period: str | None, assumption: Assumption
) -> Interval:
    """Return the points of a node in one period, by the figures, decisions and points in *evidence*."""
    covenant = evidence.shared_covenant
    rows = _rows_inside(covenant, node, period) & evidence.participation.stated
    formulas = _formulas(covenant, node, period, shared_rows(covenant, rows))
    lines = evidence.participation.lines
    switches = {}
    for _place, name, role, key in formulas.other_variables:
        if role is Role.ABSENT:  # the assumption decides in its place
            switches[name] = rationals.ZERO
        elif role is Role.SILENT:  # of a line, or of a whole criterion
            line = lines.get(key[0].partition("@")[0]) if len(key) == 1 else None
            gives_nothing = line is not None and assumption(evidence, line, period)
            switches[name] = rationals.ONE if gives_nothing else rationals.ZERO
    try:
        return formulas.values_given(evidence, switches)[0]
    except SpecError:  # a figure between two bands earns nothing to compare with
        return EVERY


@once_per_row
def _rows_inside(covenant: Covenant, node: str, period: str | None) -> frozenset[str]:
    """Return the rows of points that bear on a node in one period, such as `1`, `1@t3`, `1.1` and `1.1@t3`."""
    nodes = {node, *criteria_under(covenant, [node])}
    return frozenset(nodes.union(id_at_period(each, period) for each in nodes))


@once_per_row
def _formulas(covenant: Covenant, node: str, period: str | None, rows: frozenset[str]) -> Formulas:
    """Return the formula of a node's points, with a switch that silences each line."""
    # Only its own content and period are built, since units differ in their rows.
    contents = [
        content
        for content in covenant.contents
        if node in (content.id, *(criterion.id for criterion in content.criteria))
    ]
    part = evolve(
        covenant,
        contents=tuple(contents),
        periods=tuple(each for each in covenant.periods if each.id == period),
        ranking=evolve(covenant.ranking, tie_breakers=()),
    )
    whole = build_whole_formula(part, rows, silent=ANY_SILENT, assume_bounded_slots=True)
    return Formulas([whole.nodes[node].points])
