"""Blocs as offices keep them: `covenant.xlsx`, and a filled form for each unit."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from contextlib import redirect_stderr, redirect_stdout
from io import StringIO
from pathlib import Path

from benchmarks.drawn_blocs import draw_bloc
from benchmarks.own_covenants import by_command, by_script, write_folder
from benchmarks.own_targets import ROOT
from benchmarks.timing import (
    Comparison,
    Timing,
    middle_of,
    rounds_for,
    scaled,
    time_folders,
    time_once,
    time_process,
    verdict,
)
from covenant_rules._office.cli import run

BLOCS = 40
PEER = "openpyxl, only reading the cells"


def in_excel(folder: Path, scale: float) -> Iterator[Comparison | Timing]:
    """The command beside a script that only reads the same files, and the writing of the forms."""
    count = scaled(BLOCS, scale)
    years = folder / "years"
    blocs = [draw_bloc(number) for number in range(count)]
    writing = 0.0
    for number, bloc in enumerate(blocs):
        plain = folder / str(number)
        write_folder(bloc.arguments, plain)
        writing += _write_in_excel(plain, years / str(number))
    forms = sum(len(bloc.figures) for bloc in blocs)

    def measure() -> Comparison:
        ours = by_command(years, count)
        peer_seconds, _ = time_process([sys.executable, ROOT / "benchmarks/peers/with_openpyxl.py", years])
        differing = sum(own.results != by_script(bloc).results for own, bloc in zip(ours, blocs, strict=True))
        return Comparison(
            f"`covenant-rules score` of {count} such blocs in Excel, from {count + forms} workbooks",
            sum(own.seconds for own in ours),
            PEER,
            peer_seconds,
            verdict(differing),
            megabytes=ours[0].megabytes,
        )

    yield middle_of(measure, rounds_for(scale))
    waited, _, _ = time_folders(years, years / "table.csv")
    yield Timing("the command on the blocs in Excel by the clock, on all cores", waited)
    yield Timing(f"`form --prefill` for the {forms} units of those in Excel", writing)


def _write_in_excel(plain: Path, year: Path) -> float:
    """Write the year of a *plain* folder in Excel, and return the seconds that its forms took."""
    year.mkdir(parents=True)
    _command("sheet", plain, "--out", year / "covenant.xlsx")
    figures = (plain / "reports.csv").rename(year / "reports.csv")
    seconds, _ = time_once(lambda: _command("form", year, "--prefill", "final", "--out", year / "reports"))
    figures.unlink()
    return seconds


def _command(*words: object) -> None:
    printed = StringIO()
    with redirect_stdout(printed), redirect_stderr(printed):
        code = run(list(map(str, words)))
    if code:
        raise RuntimeError(printed.getvalue())
