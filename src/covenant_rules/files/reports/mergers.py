"""Checks of the figures that a merged unit takes from its predecessors."""

from __future__ import annotations

from collections.abc import Iterator

from covenant_rules.compiled.bloc import Bloc
from covenant_rules.compiled.covenant import Covenant, Line
from covenant_rules.compiled.roster import roster_of
from covenant_rules.compiled.switches import id_at_period
from covenant_rules.files.reports.locating import Locate, keys_of, locate_any
from covenant_rules.formula.interval import Interval
from covenant_rules.formula.quantity import UNITS_IN_WORDS
from covenant_rules.formula.ranges import range_of
from covenant_rules.formula.tree import Apply, Op, arrange, symbols
from covenant_rules.scoring.evidence import UnitEvidence, evidence_of
from covenant_rules.text.diagnostics import CovenantError, Diagnostic, diagnostic
from covenant_rules.text.semantics import undone
from covenant_rules.text.stages import stage_name

NO_MERGE_RULE = "W505"
NOT_TAKEN_OVER = "W510"
CANNOT_BE_SCORED = "E644"
BEYOND_MEASURE = "W652"
BETWEEN_VALUES = "W653"
CANNOT_BE_MERGED = "W654"


def check_merged_values(evidence: UnitEvidence, locate: Locate) -> Iterator[Diagnostic]:
    """Hold each merged value against its measure: the limits and tables of lines were proved for that alone."""
    if not evidence.registration.merged_from or undone("merged-figures-validated"):
        return
    report = evidence.report
    for name, value in evidence.merged_figures.items():
        if name in report.values and name not in report.invalid:
            continue
        measure, _, period = name.partition("@")
        quantity = evidence.shared.measures[measure].quantity
        in_range = quantity.range.contains(value)
        if in_range and not (quantity.grain and value % quantity.grain):
            continue
        lines = [line for line in evidence.covenant.lines if measure in line.measures]
        broken = [line.id for line in lines if not _keeps_limits(line, evidence, period or None)]
        at = locate_any(evidence, [name], locate)
        unit = report.unit
        if broken:
            yield diagnostic(
                CANNOT_BE_SCORED, at, measure=name, unit=unit, value=value, line=broken[0]
            )
        elif not in_range:
            limits = quantity.range_text
            yield diagnostic(BEYOND_MEASURE, at, measure=name, unit=unit, value=value, range=limits)
        elif quantity.unit in UNITS_IN_WORDS or any(_is_looked_up(measure, line) for line in lines):
            yield diagnostic(BETWEEN_VALUES, at, measure=name, unit=unit, value=value)


def _keeps_limits(line: Line, evidence: UnitEvidence, period: str | None) -> bool:
    known: dict[str, Interval] = {}
    for measure in line.measures:
        if value := evidence.measure_value(id_at_period(measure, period)):
            known[measure] = value
    try:
        return range_of(line.formula, known).within(range_of(line.formula))
    except CovenantError:  # no band, or a divisor of zero
        return False


def _is_looked_up(measure: str, line: Line) -> bool:
    tables = [
        node for node in arrange([line.formula]) if isinstance(node, Apply) and node.op is Op.TABLE
    ]
    return any(symbol.name == measure for symbol in symbols(*tables))


def check_predecessors(bloc: Bloc, locate: Locate) -> Iterator[Diagnostic]:
    """Name, once for each key, what predecessors report and their successor does not take over."""
    successors = roster_of(bloc).successors
    named = set()
    for report in bloc.reports:
        for unit in successors.get(report.unit, ()):
            own_values = evidence_of(bloc, report.stage).of(unit).report.values
            for key in keys_of(report):
                measure = bloc.covenant.measures.get(key.partition("@")[0])
                if measure is None or (measure.merge and key in own_values):
                    code = NOT_TAKEN_OVER
                    name = key
                elif not measure.merge and key not in own_values:
                    code = (
                        NO_MERGE_RULE
                        if _is_declared(measure.id, bloc.covenant)
                        else CANNOT_BE_MERGED
                    )
                    name = measure.id
                else:
                    continue
                if key not in named:
                    named.add(key)
                    at = locate(report.unit, report.stage, key)
                    stage = stage_name(report.stage)
                    yield diagnostic(
                        code, at, measure=name, unit=unit, part=report.unit, stage=stage
                    )


def _is_declared(measure: str, covenant: Covenant) -> bool:
    """Return whether `merge:` can be written at a measure; not at a grade, nor at a sum of tasks."""
    is_grade = any(line.id == measure and line.rule.id == "core.graded" for line in covenant.lines)
    return not is_grade and measure.rpartition(".")[0] not in covenant.tasks
