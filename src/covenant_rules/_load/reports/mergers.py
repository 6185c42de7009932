"""Check the figures that a merged unit takes from its predecessors.

A measure's `merge` says how their figures are put together, for example as a sum or a mean. The result may be
a value that no single unit could report: beyond the measure's limits, or between two of its steps or levels.
"""

from __future__ import annotations

from collections.abc import Container, Iterator

from covenant_rules._common.diagnostics import CovenantError, Diagnostic, diagnostic
from covenant_rules._common.language import word
from covenant_rules._common.refusals import of_report
from covenant_rules._common.semantics import undone
from covenant_rules._common.stages import stage_name
from covenant_rules._engine.compiled.bloc import Bloc, Report, is_before_merger
from covenant_rules._engine.compiled.covenant import Covenant, Line
from covenant_rules._engine.compiled.roster import keeps_its_figures, roster_of
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS
from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.tree import Apply, Op, arrange, symbols
from covenant_rules._engine.scoring.evidence import UnitEvidence, evidence_of
from covenant_rules._load.reports.locating import Locate, keys_of, locate_any
from covenant_rules._load.reports.merger_losses import is_needed, loss_refusal
from covenant_rules._load.tabular.cells import INVALID
from covenant_rules._load.tabular.vocabulary import Vocabulary
from covenant_rules._load.tabular.zero_figures import as_refusal, first_zero_key

COUNTED_TWICE = "E434"
NO_MERGE_RULE = "W505"
NOT_TAKEN_OVER = "W510"
CANNOT_BE_SCORED = "E644"
BEYOND_MEASURE = "W652"
BETWEEN_VALUES = "W653"
CANNOT_BE_MERGED = "W654"


def check_merged_values(evidence: UnitEvidence, locate: Locate) -> Iterator[Diagnostic]:
    """Yield a diagnostic for each merged figure that its measure does not allow.

    A line was checked only for allowed values. So it is an error if some line cannot score this one, else a warning.
    """
    # Old records took merged figures unchecked.
    if not evidence.registration.merged_from or undone("merged-figures-validated"):
        return
    report = evidence.report
    for name, value in evidence.merged_figures.items():
        if name in report.values or name in report.invalid:
            continue  # the unit's own figure, or its rejection, counts instead
        measure, _, period = name.partition("@")
        quantity = evidence.shared_covenant.measures[measure].quantity
        in_range = quantity.range.contains(value)
        # A mean of whole counts, say, may be 2.5.
        is_between_steps = quantity.grain and value % quantity.grain
        if in_range and not is_between_steps:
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
            # Between two steps matters only for a level, a date or a yes, or for a rule's table.
            yield diagnostic(BETWEEN_VALUES, at, measure=name, unit=unit, value=value)


def _keeps_limits(line: Line, evidence: UnitEvidence, period: str | None) -> bool:
    """Say whether *line* has points for the unit's figures, and these are within what it can give for any others."""
    known: dict[str, Interval] = {}
    for measure in line.measures:
        value = evidence.measure_value(id_at_period(measure, period))
        if value is not None:
            known[measure] = value
    try:
        return range_of(line.formula, known).within(range_of(line.formula))
    except CovenantError:  # no band, or a divisor of zero
        return False


def _is_looked_up(measure: str, line: Line) -> bool:
    """Say whether *line* looks up *measure* in a table, rather than computing with it."""
    tables = [
        formula
        for formula in arrange([line.formula])
        if isinstance(formula, Apply) and formula.op is Op.TABLE
    ]
    return any(symbol.name == measure for symbol in symbols(*tables))


def check_predecessors(bloc: Bloc, locate: Locate) -> Iterator[Diagnostic]:
    """Report what predecessors give and their successor does not take over; each key gets one warning."""
    successors = roster_of(bloc).successors
    warned = set()
    for report in bloc.reports:
        refused_keys = set()  # once, although a divided unit has several successors
        if len(successors.get(report.unit, ())) > 1:
            yield from _check_divided_sums(report, bloc, locate)
        for unit in successors.get(report.unit, ()):
            successor = evidence_of(bloc, report.stage).of(unit)
            if keeps_its_figures(bloc, report.unit, successor.registration):
                continue
            yield from _check_rejections(report, successor, locate)
            successor_values = {*successor.report.values, *successor.linked}
            for key in keys_of(report):
                if is_before_merger(key, bloc.covenant, successor.registration):
                    continue  # it counts for the former unit itself
                if refusal := loss_refusal(key, report, successor, bloc, locate):
                    if key not in refused_keys:
                        refused_keys.add(key)
                        yield of_report(refusal, unit, report.stage)
                    continue
                measure, _, period = key.partition("@")
                if successor.is_excused_juror(measure, period or None):
                    continue  # this mark would not count for the successor, so it lacks nothing
                warning = _why_not_taken_over(key, successor_values, bloc.covenant)
                if warning is None or key in warned:
                    continue
                warned.add(key)
                code, name = warning
                at = locate(report.unit, report.stage, key)
                stage = stage_name(report.stage)
                problem = diagnostic(
                    code, at, measure=name, unit=unit, part=report.unit, stage=stage
                )
                is_lost = code != NOT_TAKEN_OVER and is_needed(key, successor)
                zero_key = first_zero_key([key], Vocabulary.of(bloc)) if is_lost else None
                yield as_refusal(problem, zero_key)


def _check_divided_sums(predecessor: Report, bloc: Bloc, locate: Locate) -> Iterator[Diagnostic]:
    """Refuse the first summed figure of a divided *predecessor* that several successors take in full."""
    units = roster_of(bloc).successors[predecessor.unit]
    successors = [evidence_of(bloc, predecessor.stage).of(unit) for unit in units]
    for name in predecessor.values:
        measure = bloc.covenant.measures.get(name.partition("@")[0])
        if measure is None or measure.merge != "sum" or not predecessor.values[name]:
            continue
        takers = [
            successor.registration.unit
            for successor in successors
            if predecessor.unit not in successor.registration.shares
            and not is_before_merger(name, bloc.covenant, successor.registration)
            and name not in {*successor.report.values, *successor.report.invalid, *successor.linked}
        ]
        if len(takers) > 1:
            at = locate(predecessor.unit, predecessor.stage, name)
            refusal = diagnostic(
                COUNTED_TWICE, at, measure=name, unit=predecessor.unit, successors=", ".join(takers)
            )
            yield of_report(refusal, predecessor.unit, predecessor.stage)
            return


def _check_rejections(
    predecessor: Report, successor: UnitEvidence, locate: Locate
) -> Iterator[Diagnostic]:
    """Warn where a rejection for a *predecessor* leaves its *successor* without a figure, under `when_missing`."""
    for name in predecessor.invalid:
        if is_before_merger(name, successor.shared_covenant, successor.registration):
            continue
        is_missing = successor.measure_value(name) is None and name not in successor.report.invalid
        if is_missing and is_needed(name, successor):
            yield diagnostic(
                NOT_TAKEN_OVER,
                locate(predecessor.unit, predecessor.stage, f"{INVALID}:{name}"),
                measure=name,
                unit=successor.registration.unit,
                part=predecessor.unit,
                own_help=word("files.rejected_for_predecessor").filled(),
            )


def _why_not_taken_over(
    key: str, successor_keys: Container[str], covenant: Covenant
) -> tuple[str, str] | None:
    """Return the code of the warning for a predecessor's *key*, and the name that it shows; None if it needs none."""
    measure = covenant.measures.get(key.partition("@")[0])
    if measure is None:  # a special row is never taken over
        return NOT_TAKEN_OVER, key
    if key in successor_keys:
        # The successor's own figure comes first. That is a surprise only if the measure says how to merge.
        return (NOT_TAKEN_OVER, key) if measure.merge else None
    if measure.merge:
        return None
    # Nothing says how to merge the figure, so the successor lacks it.
    code = NO_MERGE_RULE if _may_declare_merge(measure.id, covenant) else CANNOT_BE_MERGED
    return code, measure.id


def _may_declare_merge(measure: str, covenant: Covenant) -> bool:
    """Say whether a covenant can write `merge:` at a measure; it cannot at a grade, nor at a sum of tasks."""
    is_grade = any(line.id == measure and line.rule.id == "core.graded" for line in covenant.lines)
    is_sum_of_tasks = measure.rpartition(".")[0] in covenant.tasks  # named like `LIST.done`
    return not (is_grade or is_sum_of_tasks)
