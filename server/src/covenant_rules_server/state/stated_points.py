"""Stated points give way where the figures of other units make them impossible.

A leader's points follow the staff, and some criteria follow the bloc's mean. Each form is checked alone, so only
the whole round shows such a contradiction. The points stay on their form, and count again if it goes away.
"""

from __future__ import annotations

import covenant_rules as cr
from attrs import evolve, frozen

from covenant_rules_server.state.rules import Rules

IMPOSSIBLE_POINTS = "E522"


@frozen
class Overruled:
    """The stated points of a unit that do not count at a stage, with the library's reason."""

    unit: str
    stage: str
    key: str
    reason: cr.Diagnostic


def without_impossible_points(rules: Rules, bloc: cr.Bloc) -> tuple[cr.Bloc, list[Overruled]]:
    """Return a bloc without the stated points that its reports together contradict, and those points."""
    # Only a stage in which a unit that depends on others has stated points needs to be read again.
    stages = dict.fromkeys(
        report.stage for report in bloc.reports if report.stated and rules.depends_on_others(report.unit)
    )
    overruled: list[Overruled] = []
    replaced: dict[tuple[str, str], cr.Report | None] = {}  # by unit and stage; None if nothing is left of a report
    for stage in stages:
        remaining_reports, impossible = _read_together(evolve(bloc, reports=bloc.at(stage).values()))
        replaced |= {(points.unit, stage): remaining_reports.get(points.unit) for points in impossible}
        overruled += impossible
    if not replaced:
        return bloc, []
    kept = (replaced.get((report.unit, report.stage), report) for report in bloc.reports)
    return evolve(bloc, reports=[report for report in kept if report is not None]), overruled


def _read_together(bloc: cr.Bloc) -> tuple[dict[str, cr.Report], list[Overruled]]:
    """Read the reports of one stage together, and drop the stated points that the library calls impossible.

    Return the remaining reports by unit, and what was dropped.
    """
    overruled: list[Overruled] = []
    rows = list(cr.read_entries(bloc).figures)
    while rows:  # a leader who loses points may in turn contradict those of the next superior
        try:
            return {report.unit: report for report in cr.with_frame(bloc, rows).reports}, overruled
        except cr.CovenantError as error:
            # The line of an error is the number of its row, counted from 1.
            reasons = {
                problem.span.line: problem
                for problem in error.diagnostics
                if problem.code == IMPOSSIBLE_POINTS and problem.span
            }
            if not reasons:  # another fault, which must not close every page: publishing and the folder name it
                return {}, []
            for line, reason in reasons.items():
                row = rows[line - 1]
                overruled.append(Overruled(row["unit"], row["stage"], row["measure"], reason))
            rows = [row for line, row in enumerate(rows, start=1) if line not in reasons]
    return {}, overruled
