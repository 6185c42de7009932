"""`covenant-rules batch`: a file of evidence in, a file of scores out, of any size."""

from __future__ import annotations

import sys
from contextlib import nullcontext
from pathlib import Path
from typing import Annotated, Literal

from attrs import evolve
from cyclopts import Parameter
from rich.console import Console
from rich.progress import Progress

from covenant_rules._api.score import batch
from covenant_rules._common.language import Language, Text, key_for_count, say
from covenant_rules._common.progress import reporting_progress_to
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.formula.rounding import TABLE_DECIMALS
from covenant_rules._load.changed_files import FileHashes
from covenant_rules._load.loader import inspect_files
from covenant_rules._load.loading_phases import NO_UNITS
from covenant_rules._load.year_files import Files
from covenant_rules._office.cli.blocs import installed_rules, scorable_bloc
from covenant_rules._office.cli.options import Lang, Period, Registrations
from covenant_rules._office.cli.screen import CLEAN, ERRORS, language_of, show


def batch_command(  # noqa: PLR0913  (the options of the command)
    path: Path,
    *,
    in_: Annotated[Path, Parameter(name="--in")],
    out: Path,
    ledger: bool = False,
    decimals: int | Literal["exact"] = TABLE_DECIMALS,
    strict: bool = False,
    bad: Path | None = None,
    stage: str | None = None,
    period: Period = None,
    registrations: Registrations = None,
    all_registered: bool = False,
    progress: Annotated[bool | None, Parameter(negative="--no-progress")] = None,
    lang: Lang = None,
) -> int:
    """Score a large file of figures (.parquet, .csv, .arrow) into a file of scores.

    Example: covenant-rules batch covenant.yaml --in evidence.parquet --out scores.parquet

    Parameters
    ----------
    path
        The covenant's folder, or its covenant.yaml; registrations.yaml is used if present.
    in_
        The evidence: a row for each unit, or unit, measure and value in each row.
    out
        The output file; it appears only when it is complete.
    ledger
        Write the points of every line too.
    decimals
        Round contents, lines, bonus and penalty to so many decimals; exact writes fractions such as 25/3.
    strict
        Stop at the first invalid row and write no output.
    bad
        The file for invalid rows; by default beside the scores, ending in .bad.csv.
    stage
        The stage to score, where the evidence has a column for it.
    all_registered
        Also score and rank registered units that have no row, as score does.
    progress
        Show or hide the progress bar; by default it is shown on a terminal.
    """
    language = language_of(lang)
    bloc = _load_without_reports(path, registrations, language)

    console = Console(stderr=True)
    shows_bar = console.is_terminal if progress is None else progress
    bar = Progress(console=console, transient=console.is_terminal, disable=not shows_bar)
    # Before rich 14.3, a disabled bar still prints an empty line when it stops.
    running_bar = bar if shows_bar else nullcontext()
    with reporting_progress_to(None), running_bar:  # this bar replaces the usual ones
        task = bar.add_task(say("commands.step_score", language), total=None)
        summary = batch(
            bloc, in_, out, stage=stage, period=period, ledger=ledger, strict=strict, bad=bad, language=language,
            all_registered=all_registered, decimals=None if decimals == "exact" else decimals,
            watch=lambda read, rows: bar.update(task, completed=read, total=rows),
        )  # fmt: skip

    if summary.warnings:
        show(summary.warnings, language)
    key = key_for_count("commands.scored", summary.scored)
    sentences = [say(key, language, _count_text(summary.scored), summary.out)]
    if summary.refused:
        sentences.append(
            say("commands.refused", language, _count_text(summary.refused), summary.bad)
        )
    sys.stderr.write(" ".join(sentences) + "\n")
    return ERRORS if summary.refused else CLEAN


def _load_without_reports(path: Path, registrations: Path | None, language: Language) -> Bloc:
    """Load the covenant and its registrations, and show their warnings."""
    # This command has a bar of its own, which its options switch on and off.
    with reporting_progress_to(None):
        files = Files.of(path, registrations=registrations).without_reports
        # The files are hashed now and checked below, so that one which is saved meanwhile is noticed.
        hashes = FileHashes.of(files)
        loaded = inspect_files(files, installed_rules(), wants_advice=False)
    # It is no cause for a warning that no unit is registered: the units then come from the table.
    problems = tuple(problem for problem in loaded.diagnostics if problem.code != NO_UNITS)
    bloc = scorable_bloc(evolve(loaded, diagnostics=problems), language)
    hashes.check()
    return bloc


def _count_text(number: int) -> Text:
    """Return a number with thousands separators: "12.000" in Vietnamese, and "12,000" in English."""
    return Text(vi=f"{number:,}".replace(",", "."), en=f"{number:,}")
