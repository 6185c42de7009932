"""Which refusals hold: at which stages, and while an earlier decision is computed again.

A *refusal* is an error whose entry in the catalogue says `stops_reading = false`. The code that finds one goes on with
one of the readings. So the year opens to be mended, and a record that was decided on that reading still replays.

A refusal of a report names the entries that it doubts, and withholds only the results of their stages. So a slip in a
self-score does not hold up the appraisal. Any other error withholds every stage.
"""

from __future__ import annotations

from collections.abc import Iterable

from attrs import evolve

from covenant_rules._common.diagnostics import Diagnostic, Entry, Severity, is_refusal, template_of
from covenant_rules._common.semantics import undone
from covenant_rules._common.stages import stage_key


def about(problem: Diagnostic, entries: Iterable[Entry]) -> Diagnostic:
    """Return *problem* as a refusal of just these *entries*. What is no refusal stays as it is."""
    return evolve(problem, _entries=frozenset(entries)) if is_refusal(problem) else problem


def of_report(problem: Diagnostic, unit: str, stage: str, *keys: str) -> Diagnostic:
    """Return *problem* as a refusal of one report, or of its entries under some *keys*."""
    return about(problem, [Entry(unit, stage, key) for key in keys or [""]])


def entries_in_doubt(problem: Diagnostic) -> frozenset[Entry]:
    """Return the entries that a refusal of reports is about; none for any other diagnostic."""
    return problem._entries  # noqa: SLF001


def errors_at(problems: Iterable[Diagnostic], stage: str | None) -> tuple[Diagnostic, ...]:
    """Return the errors that withhold the results of *stage*; for None, those that withhold every stage."""
    return tuple(problem for problem in problems if withholds(problem, stage))


def withholds(problem: Diagnostic, stage: str | None) -> bool:
    """Say whether *problem* is among the `errors_at` a *stage*."""
    if entries := entries_in_doubt(problem):
        stages = {stage_key(entry.stage) for entry in entries}
        return stage is not None and stage_key(stage) in stages
    return problem.severity is Severity.ERROR


def without_other_stages(
    problems: Iterable[Diagnostic], stage: str | None
) -> tuple[Diagnostic, ...]:
    """Return *problems* without the refusals that leave the results of *stage* alone."""
    return tuple(
        problem
        for problem in problems
        if not entries_in_doubt(problem) or withholds(problem, stage)
    )


def refused_reports(problems: Iterable[Diagnostic]) -> set[tuple[str, str]]:
    """Return the unit and the stage of each report that one of *problems* doubts."""
    return {(unit, stage) for problem in problems for unit, stage, _ in entries_in_doubt(problem)}


def in_force(problems: Iterable[Diagnostic], *, of_record: bool = False) -> list[Diagnostic]:
    """Return *problems* without the refusals that are passed over.

    The replay of an earlier release passes over all. The texts *of_record* are never refused by a reader.
    """
    if undone("contradictions-are-refused"):
        return [problem for problem in problems if not is_refusal(problem)]
    if of_record:
        return [problem for problem in problems if template_of(problem.code).holds_in_records]
    return list(problems)
