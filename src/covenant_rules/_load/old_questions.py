"""Decides when to warn of an *old question*: a workbook's criterion has a new title, but asks units what it did before.

The warning is given only while no report answers that question. A filled table or form holds the question's text,
so it would be refused once the question was changed.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import Path

from covenant_rules._common.diagnostics import Diagnostic
from covenant_rules._engine.compiled.bloc import Bloc, Report
from covenant_rules._load.report_files import read_reports, report_files
from covenant_rules._load.reports.builder import attach_reports
from covenant_rules._load.year_files import Files

OLD_QUESTION = "W995"


def take_old_questions(problems: list[Diagnostic]) -> tuple[Diagnostic, ...]:
    """Remove the warnings of old questions from *problems* and return them, to wait for the reports."""
    warnings = tuple(problem for problem in problems if problem.code == OLD_QUESTION)
    for warning in warnings:
        problems.remove(warning)
    return warnings


def without_answered_questions(
    problems: Sequence[Diagnostic], bloc: Bloc, files: Files | None = None
) -> list[Diagnostic]:
    """Return *problems* without the old questions that a report answers, in *bloc* or unread beside its *files*."""
    if all(problem.code != OLD_QUESTION for problem in problems):
        return list(problems)
    reports = list(bloc.reports)
    if files is not None:
        reports += _reports_left_aside(bloc, files)
    # The ids of the reported measures, without their periods; a rejected figure is an answer too.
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
