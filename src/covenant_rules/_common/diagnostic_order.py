"""Diagnostics sorted by their location, without those that only repeat another."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from pathlib import PurePath

lazy from covenant_rules._common.diagnostics import Diagnostic
lazy from covenant_rules._common.language import Text

MISSING_TARGET = "W410"
_UNUSABLE_PLUGIN = "E205"
_RULE_OF_MISSING_SECTOR = "E207"
_MEASURE_OF_MISSING_SECTOR = "E208"
_SECTOR_ERRORS = (_UNUSABLE_PLUGIN, _RULE_OF_MISSING_SECTOR, _MEASURE_OF_MISSING_SECTOR)
_NO_TARGET_TO_REGISTER = "E408"
_AFTER_ALL_FILES = "\uffff"


def in_file_order(diagnostics: Iterable[Diagnostic]) -> tuple[Diagnostic, ...]:
    """Return *diagnostics* without repetitions: by file, sheet, line and column, those without a location last."""
    unique = {
        (problem.code, problem.span, tuple(sorted(problem.values.items()))): problem
        for problem in diagnostics
    }
    return tuple(_once_per_missing_sector(sorted(unique.values(), key=_sort_key)))


def _sort_key(problem: Diagnostic) -> tuple[str, int, int, int, int, str]:
    span = problem.span
    if span is None:
        return _AFTER_ALL_FILES, 0, 0, 0, 0, problem.code
    sheet = span.sheet.number if span.sheet else 0
    return span.file, sheet, span.line, span.column, span.length, problem.code


def _once_per_missing_sector(diagnostics: list[Diagnostic]) -> Iterator[Diagnostic]:
    """Yield *diagnostics* with only one error for each missing or broken sector plugin in a folder.

    Every rule and measure of that sector brings an error, but installing or repairing the plugin fixes them all.
    """
    unusable = {
        problem.values.get("sector") for problem in diagnostics if problem.code == _UNUSABLE_PLUGIN
    }
    reported: set[tuple[PurePath, Text]] = set()
    for problem in diagnostics:
        # A line whose rule is missing has no targets, so those that units registered for it seem wrong too.
        if problem.code == _NO_TARGET_TO_REGISTER and any(
            folder_of(problem) == folder for folder, _sector in reported
        ):
            continue
        if problem.code in _SECTOR_ERRORS and "sector" in problem.values:
            sector = problem.values["sector"]
            folder = folder_of(problem)
            # Only the error about the plugin knows that it is installed, and why it did not load.
            has_better_error = sector in unusable and problem.code != _UNUSABLE_PLUGIN
            if (folder, sector) in reported or has_better_error:
                continue
            reported.add((folder, sector))
        yield problem


def without_repeats(diagnostics: Iterable[Diagnostic]) -> list[Diagnostic]:
    """Return *diagnostics* without a second, identical warning that a unit's target is missing.

    A criterion with a bonus needs the same target on two lines, so it would be warned of twice.
    """
    kept = []
    seen = set()
    for problem in diagnostics:
        if problem.code == MISSING_TARGET:
            target = (problem.span, problem.message("en"))
            if target in seen:
                continue
            seen.add(target)
        kept.append(problem)
    return kept


def folder_of(problem: Diagnostic) -> PurePath:
    """Return the folder of the file that *problem* lies in."""
    return PurePath(file_of(problem)).parent


def file_of(problem: Diagnostic) -> str:
    """Return the file that *problem* lies in, or "" if it has no location."""
    return problem.span.file if problem.span else ""
