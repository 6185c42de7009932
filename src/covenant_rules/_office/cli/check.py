"""`covenant-rules check`: lists what is wrong with the files of one bloc-year, or of many."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Annotated, Literal

from cyclopts import Parameter

from covenant_rules._common.diagnostics import Diagnostic, Severity, diagnostic, in_file_order
from covenant_rules._common.language import Language, without_control_characters
from covenant_rules._common.progress import track_progress
from covenant_rules._common.stages import stages_latest_first
from covenant_rules._engine.compiled.bloc import Bloc, refusals_at
from covenant_rules._engine.scoring.score import score
from covenant_rules._engine.scoring.unconfirmed import as_if_confirmed
from covenant_rules._load.folder_search import covenant_beside, folders_under
from covenant_rules._load.loader import all_diagnostics, inspect_files
from covenant_rules._load.year_files import Files, covenant_file_in
from covenant_rules._office.cli.blocs import installed_rules
from covenant_rules._office.cli.options import Lang
from covenant_rules._office.cli.screen import CLEAN, ERRORS, language_of, show, write
lazy from covenant_rules._explain.results.data import diagnostics_json
lazy from covenant_rules._office.cli.prove import show_with_proofs
lazy from covenant_rules._office.narrative.read_reports import describe_reports


def check_command(
    *paths: Path,
    prove: bool = False,
    undirected: Annotated[tuple[str, ...], Parameter(negative="", show_default=False)] = (),
    lang: Lang = None,
    format: Literal["text", "json"] = "text",  # noqa: A002
) -> int:
    """Check covenants, registrations and reports for errors.

    Example: covenant-rules check specs/kien-giang/khoi-1/2017

    Parameters
    ----------
    paths
        Folders or covenant.yaml files; a folder of folders is searched.
    prove
        Also prove that totals keep their limits, nobody loses by doing better, and each criterion can be met in full.
    undirected
        For --prove, a measure in which a loss is meant, such as a workload. Repeat it for several.
    format
        text for people, json for programs.
    """
    language = language_of(lang)
    registry = installed_rules()
    # Find all covenants under the paths; without any, under the current folder.
    covenant_files: list[Path] = []
    problems: list[Diagnostic] = []
    for path in paths or (Path(),):
        covenant_files += _covenant_files(path, problems)

    only_bloc = None  # if there is just one, its reports are described too
    for covenant_file in track_progress(covenant_files, "covenants"):
        loaded = inspect_files(Files.of(covenant_file), registry)
        problems += all_diagnostics(loaded)
        if len(covenant_files) == 1 and not loaded.errors:
            only_bloc = loaded.bloc
    diagnostics = in_file_order(problems)

    if prove:
        return show_with_proofs(covenant_files, diagnostics, registry, undirected, language, format)
    if format == "json":
        write(diagnostics_json(diagnostics))
    else:
        show(diagnostics, language)
        if only_bloc is not None and only_bloc.reports:
            _show_reports(only_bloc, language)
    has_errors = any(problem.severity is Severity.ERROR for problem in diagnostics)
    return ERRORS if has_errors else CLEAN


def _covenant_files(path: Path, problems: list[Diagnostic]) -> Iterator[Path]:
    """Yield the covenant of the file *path*, or all those under the folder *path*.

    A place that could not be searched, such as an archive, is added to *problems*.
    """
    if path.name == "audit.yaml":
        problems.append(diagnostic("E601"))
        return
    if not path.is_dir():
        yield covenant_beside(path)
        return
    for folder in folders_under(path):
        if folder.obstacle is None:
            yield covenant_file_in(folder.path)
        else:
            problems.append(folder.obstacle)


def _show_reports(bloc: Bloc, language: Language) -> None:
    """Write to stderr what was read from the reports, so that the user can see that they were understood.

    The latest stage is described first. An earlier one follows only if it has a unit that no later stage has.
    """
    described_units: set[str] = set()
    for stage in stages_latest_first(bloc.stages, bloc.covenant.corrects):
        units = {unit for unit, report in bloc.at(stage).items() if report.values or report.stated}
        if refusals_at(bloc, stage) or (described_units and units <= described_units):
            continue
        described_units |= units
        text = describe_reports(score(as_if_confirmed(bloc), stage=stage), language=language)
        sys.stderr.write(without_control_characters(text) + "\n")
