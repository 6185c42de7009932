"""`covenant-rules batch`: a file of evidence in, a file of scores out, of any size."""

from __future__ import annotations

import sys
from contextlib import nullcontext
from pathlib import Path
from typing import Annotated

from attrs import evolve
from cyclopts import Parameter
from rich.console import Console
from rich.progress import Progress

from covenant_rules.cli.blocs import installed_rules, ready
from covenant_rules.cli.options import Lang, Registrations
from covenant_rules.cli.screen import CLEAN, ERRORS, language_of, show
from covenant_rules.engine import batch
from covenant_rules.files.changed_files import FileHashes
from covenant_rules.files.loader import inspect_files
from covenant_rules.files.loading_steps import NO_UNITS
from covenant_rules.files.year_files import Files
from covenant_rules.text.language import Text, key_for_count, say
from covenant_rules.text.progress import reporting_progress_to


def batch_command(  # noqa: PLR0913  (the options of the command)
    path: Path,
    *,
    in_: Annotated[Path, Parameter(name="--in")],
    out: Path,
    ledger: bool = False,
    decimals: int | None = None,
    strict: bool = False,
    bad: Path | None = None,
    stage: str | None = None,
    period: str | None = None,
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
        Round contents, lines, bonus and penalty to so many decimals; totals and ranks stay the same.
    strict
        Stop at the first invalid row and write no output.
    bad
        The file for invalid rows; by default beside the scores, ending in .bad.csv.
    stage
        The stage to score, where the evidence has a column for it.
    period
        A part of the year to score alone: a period, q1 to q4, h1, h2, or FIRST..LAST.
    all_registered
        Also score and rank registered units that have no row, as score does.
    progress
        Show or hide the progress bar; by default it is shown on a terminal.
    """
    language = language_of(lang)
    # This command has a bar of its own, which its options switch on and off.
    with reporting_progress_to(None):
        files = Files.of(path, registrations=registrations).without_reports
        seen = FileHashes.of(files)
        loaded = inspect_files(files, installed_rules(), doubts=False)
    # Where none is registered, the units come from the table.
    problems = tuple(problem for problem in loaded.diagnostics if problem.code != NO_UNITS)
    bloc = ready(evolve(loaded, diagnostics=problems), language)
    seen.check()
    screen = Console(stderr=True)
    is_shown = screen.is_terminal if progress is None else progress
    bar = Progress(console=screen, transient=screen.is_terminal, disable=not is_shown)
    # Before rich 14.3, a disabled bar still prints an empty line when it stops.
    with reporting_progress_to(None), bar if is_shown else nullcontext():
        task = bar.add_task(say("commands.step_score", language), total=None)
        done = batch(
            bloc, in_, out, stage=stage, period=period, ledger=ledger, strict=strict, bad=bad, language=language,
            all_registered=all_registered, decimals=decimals,
            watch=lambda read, rows: bar.update(task, completed=read, total=rows),
        )  # fmt: skip
    if done.warnings:
        show(done.warnings, language)
    key = key_for_count("commands.scored", done.scored)
    told = [say(key, language, _count(done.scored), done.out)]
    if done.refused:
        told.append(say("commands.refused", language, _count(done.refused), done.bad))
    sys.stderr.write(" ".join(told) + "\n")
    return ERRORS if done.refused else CLEAN


def _count(number: int) -> Text:
    """Return a number with its thousands apart, as each language parts them."""
    return Text(vi=f"{number:,}".replace(",", "."), en=f"{number:,}")
