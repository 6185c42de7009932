"""The search of a folder of folders. It follows no symbolic link, so it can neither leave nor circle."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator
from pathlib import Path

from attrs import frozen

from covenant_rules.files.disk import BACKUPS
from covenant_rules.files.reports.readers import report_files
from covenant_rules.files.year_files import (
    AWARDS,
    COVENANT,
    LINKS,
    REGISTRATIONS,
    REPORTS,
    WORKBOOK,
    covenant_in,
)
from covenant_rules.text.diagnostics import Diagnostic, diagnostic, system_reason

_BESIDE = (REGISTRATIONS, REPORTS, AWARDS, LINKS)


@frozen
class Folder:
    """A folder to score, its *name* in the table, and the *obstacle* that kept the search out of it."""

    path: Path
    name: str
    obstacle: Diagnostic | None = None


def named_under(folder: Path, name: str) -> list[Path]:
    """Return the files *name* in *folder* and in those inside, in order.

    A folder that may not be read, or that is gone when it is reached, holds nothing.
    """
    paths = [place / name for place, _, files in _walk(folder) if name in files]
    return sorted(path for path in paths if not path.is_symlink())


def bloc_years(path: Path) -> Iterator[Path]:
    """Yield every covenant under *path*: the file itself, the folder's, or those of folders inside.

    A file that belongs to a covenant stands for the covenant beside it.
    """
    if not path.is_dir():
        yield covenant_in(path.parent) if path.name in _BESIDE else path
        return
    covenants = [file for name in (COVENANT, WORKBOOK) for file in named_under(path, name)]
    yield from sorted({file.parent: file for file in covenants}.values()) or [path / COVENANT]


def folders_under(root: Path) -> list[Folder]:
    """Return the folders of bloc-years in *root*, by path, and those where one may have been missed.

    These are links, unreadable folders, and folders with reports or units but without a covenant.
    """
    years: set[Path] = set()
    missed: dict[Path, Diagnostic | None] = {}

    def note_unreadable(error: OSError) -> None:
        obstacle = diagnostic("E590", folder=error.filename, reason=system_reason(error))
        missed[Path(error.filename)] = obstacle

    for place, children, files in _walk(root, note_unreadable):
        if COVENANT in files or WORKBOOK in files:
            years.add(place)
            continue
        try:
            if _looks_like_a_year(place, files):
                missed[place] = None  # loading it names the missing covenant
            for child in children:
                if (place / child).is_symlink():
                    missed[place / child] = diagnostic("W591", folder=place / child)
        except OSError as error:
            missed[place] = diagnostic("E590", folder=place, reason=system_reason(error))

    around_years = {parent for year in years for parent in year.parents}
    paths = set(years)
    for path in sorted(missed):
        # What lies inside a year, such as its folder of reports, is that year's own affair.
        if path not in around_years and paths.isdisjoint(path.parents):
            paths.add(path)
    # Paths themselves sort otherwise on Windows.
    ordered = sorted(paths, key=lambda path: path.parts)
    return [Folder(path, path_text(path.relative_to(root)), missed.get(path)) for path in ordered]


def path_text(path: Path) -> str:
    """Return *path* as a table can hold it, also where its bytes are not UTF-8."""
    return path.as_posix().encode(errors="backslashreplace").decode()


def _looks_like_a_year(folder: Path, files: list[str]) -> bool:
    return REGISTRATIONS in files or bool(report_files(folder))


def _walk(
    root: Path, on_error: Callable[[OSError], None] | None = None
) -> Iterator[tuple[Path, list[str], list[str]]]:
    for place, folders, files in os.walk(root, onerror=on_error):
        if BACKUPS in folders:
            folders.remove(BACKUPS)  # a workbook that was replaced is no bloc-year
        yield Path(place), folders, files
