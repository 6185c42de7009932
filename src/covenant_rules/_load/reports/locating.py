"""Find the cell that a diagnostic is about, by its key."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator

from covenant_rules._common.diagnostics import Span
from covenant_rules._engine.compiled.bloc import Report
from covenant_rules._engine.compiled.switches import split_variable_name
from covenant_rules._engine.formula.tree import Node, symbols
from covenant_rules._engine.scoring.evidence import UnitEvidence
from covenant_rules._load.tabular.cells import AGREED, INVALID, NOT_APPLICABLE, STATED, WAIVER
lazy from covenant_rules._load.reports.drafts import Draft

# Gives the location of a cell from its unit, stage and key.
Locate = Callable[[str, str, str], Span | None]


def keys_of(report: Report) -> Iterator[str]:
    """Yield the keys of the figures, points, waivers and exemptions of *report*."""
    yield from report.values
    yield from _decisions(report)


def special_keys(report: Report | Draft) -> Iterator[str]:
    """Yield the keys of the special rows that hold in *report*, which a correction can withdraw."""
    yield from _decisions(report)
    for node in report.awaited:
        yield f"{STATED}:{node}"
    for measure in report.invalid:
        yield f"{INVALID}:{measure}"


def _decisions(report: Report | Draft) -> Iterator[str]:
    for node in report.stated:
        yield f"{AGREED if node in report.agreed else STATED}:{node}"
    for line in report.waivers:
        yield f"{WAIVER}:{line}"
    for node in report.not_applicable:
        yield f"{NOT_APPLICABLE}:{node}"


def measures_in(formula: Node) -> list[str]:
    """Return the keys of the figures in *formula*; an aggregate such as `bloc:mean:late` gives `late`."""
    variables = (split_variable_name(symbol.name) for symbol in symbols(formula))
    return [name_parts[-1] for _, name_parts in variables]


def locate_any(evidence: UnitEvidence, keys: Iterable[str], locate: Locate) -> Span | None:
    """Return the cell of the first of *keys* that a unit, or one of its predecessors, reported."""
    registration = evidence.registration
    for key in keys:
        for unit in (registration.unit, *registration.merged_from):
            report = evidence.bloc_evidence.reports.get(unit)
            if report is not None and key in keys_of(report):
                return locate(unit, report.stage, key)
    return None
