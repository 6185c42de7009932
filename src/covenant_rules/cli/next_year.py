"""`covenant-rules next-year`: the folder of next year, started from this one."""

from __future__ import annotations

import os
from pathlib import Path

from covenant_rules.cli.blocs import opened
from covenant_rules.cli.options import Folder, Lang
from covenant_rules.cli.screen import CLEAN, fitted, language_of, write
from covenant_rules.files.documents.in_memory import written
from covenant_rules.files.loader import Files
from covenant_rules.files.next_year import LAST_YEAR, next_year
from covenant_rules.output.atomic_write import make_folder, write_whole
from covenant_rules.text.diagnostics import CovenantError, diagnostic
from covenant_rules.text.language import say

NOT_EMPTY = "E477"


def next_year_command(
    path: Folder, *, out: Path, edition: str | None = None, lang: Lang = None
) -> int:
    """Start the folder of next year: the same covenant and units, linked to this year's results.

    Example: covenant-rules next-year specs/kien-giang/cum-1/2017-illustration --out 2018

    Parameters
    ----------
    out
        The folder to write into.
    edition
        The new edition; by default the old one with the next year.
    """
    language = language_of(lang)
    if out.is_dir() and any(out.iterdir()):
        raise CovenantError(diagnostic(NOT_EMPTY, folder=out))
    with opened(Files.of(path)) as bloc:
        parts = next_year(bloc, edition)
    sources = parts["links"]["sources"] if parts["links"] else {}
    if LAST_YEAR in sources:
        sources[LAST_YEAR]["path"] = _path_from(out, path if path.is_dir() else path.parent)
    make_folder(out)
    for name, values in parts.items():
        if values is not None:
            file = out / f"{name}.yaml"
            write_whole(file, written(values).encode())
            write(f"{file}\n")
    write(fitted(say("links.next_steps", language) + "\n"))
    for name in sorted(sources.keys() - {LAST_YEAR}):
        write(fitted(say("links.needs_path", language, name) + "\n"))
    return CLEAN


def _path_from(start: Path, target: Path) -> str:
    try:
        return Path(os.path.relpath(target.resolve(), start.resolve())).as_posix()
    except ValueError:  # on another drive of Windows
        return target.resolve().as_posix()
