"""When to warn that a retitled row still asks its old question: only while no report answers it.

A table or form of figures holds the question, so it would be refused once the question is changed.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import Path

from covenant_rules.compiled.bloc import Bloc, Report
from covenant_rules.files.reports.builder import attach_reports
from covenant_rules.files.reports.readers import read_reports, report_files
from covenant_rules.files.year_files import Files
from covenant_rules.text.diagnostics import Diagnostic

OLD_QUESTION = "W995"


def take_old_questions(problems: list[Diagnostic]) -> tuple[Diagnostic, ...]:
    """Remove these warnings from *problems* and return them, to wait until the reports are read."""
    warnings = tuple(problem for problem in problems if problem.code == OLD_QUESTION)
    for warning in warnings:
        problems.remove(warning)
    return warnings


def without_answered_questions(
    problems: Sequence[Diagnostic], bloc: Bloc, files: Files | None = None
) -> list[Diagnostic]:
    """Return *problems* without the warnings whose figure stands in a report of *bloc*, or beside its *files*."""
    if all(problem.code != OLD_QUESTION for problem in problems):
        return list(problems)
    reports = list(bloc.reports)
    if files is not None:
        reports += _reports_left_aside(bloc, files)
    answered = {
        name.partition("@")[0] for report in reports for name in (*report.values, *report.invalid)
    }
    return [
        problem
        for problem in problems
        if problem.code != OLD_QUESTION or problem.values["measure"].en not in answered
    ]


def _reports_left_aside(bloc: Bloc, files: Files) -> Iterator[Report]:
    """Yield the folder's reports where a command such as `form` loads none; their mistakes do not matter here."""
    if files.reports is not None or not isinstance(files.covenant, Path):
        return
    for path in report_files(files.covenant.parent):
        yield from attach_reports(bloc, read_reports(path, bloc, [], {}), []).reports
