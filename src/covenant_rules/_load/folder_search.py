"""Finds the bloc-years in a folder of folders. It follows no symbolic link, so it can neither leave nor circle.

A *missed place* is a path where a bloc-year may have been overlooked, such as an unopened archive.
Its *obstacle* is the diagnostic that says why. A place without an obstacle is to be loaded.
"""

from __future__ import annotations

import os
import re
from collections.abc import Iterator
from pathlib import Path
from unicodedata import normalize

from attrs import frozen

from covenant_rules._common.diagnostics import Diagnostic, Severity, diagnostic, system_reason
from covenant_rules._common.disk import BACKUPS
from covenant_rules._load.readers.formats import USUAL_SUFFIXES
from covenant_rules._load.report_files import report_files
from covenant_rules._load.year_files import (
    AWARDS,
    COVENANT,
    LINKS,
    REGISTRATIONS,
    REPORTS,
    WORKBOOK,
    covenant_file_in,
)

NOTHING_FOUND = "W597"
UNOPENED_ARCHIVE = "W598"
ARCHIVES = (".zip", ".rar", ".7z")

_BESIDE = (REGISTRATIONS, REPORTS, AWARDS, LINKS)
# Neither a workbook that was replaced nor what a Mac adds to a zip file is a bloc-year.
_SKIPPED = (BACKUPS, "__MACOSX")
# Tones do not count. A diacritic sorts after z, so đ follows d; the breve is moved down, so that ă precedes â.
_ALPHABET = str.maketrans(
    {"đ": "d\u0300", "\u0306": "\u0300"} | dict.fromkeys("\u0300\u0301\u0303\u0309\u0323")
)


@frozen
class Folder:
    """A folder to score, its *name* in the table, and the *obstacle* that kept the search out of it."""

    path: Path
    name: str
    obstacle: Diagnostic | None = None


def folders_under(root: Path) -> list[Folder]:
    """Return the folders of bloc-years in *root*, by path, and the places where one may have been missed.

    These are links, archives, unreadable folders, folders with reports or units but without a covenant,
    and the root's own folders that gave nothing. If the search finds neither a folder to load nor an error,
    the root is returned too, so that loading it names the missing covenant.
    """
    places = _search(root) if root.is_dir() else {}
    obstacles = [obstacle for obstacle in places.values() if obstacle is not None]
    has_folder_to_load = len(obstacles) < len(places)
    has_error = any(obstacle.severity is not Severity.WARNING for obstacle in obstacles)
    if not has_folder_to_load and not has_error:
        places[root] = None  # no obstacle, so it is loaded
    ordered = sorted(places, key=lambda path: [_alphabetical(segment) for segment in path.parts])
    return [Folder(path, path_text(path.relative_to(root)), places[path]) for path in ordered]


def covenant_beside(file: Path) -> Path:
    """Return the covenant to which *file* belongs, or *file* itself if it is no part of a bloc-year."""
    return covenant_file_in(file.parent) if file.name in _BESIDE else file


def path_text(path: Path) -> str:
    """Return *path* as a table can hold it, also where its bytes are not UTF-8."""
    return path.as_posix().encode(errors="backslashreplace").decode()


def _search(root: Path) -> dict[Path, Diagnostic | None]:
    """Return the bloc-years and the missed places under *root*, each with its obstacle or None."""
    years: set[Path] = set()
    missed: dict[Path, Diagnostic | None] = {}
    top_folders: list[Path] = []

    def note_unreadable(error: OSError) -> None:
        obstacle = diagnostic("E590", folder=error.filename, reason=system_reason(error))
        missed[Path(error.filename)] = obstacle

    for name, children, files in os.walk(root, onerror=note_unreadable):
        place = Path(name)
        children[:] = [child for child in children if child not in _SKIPPED]
        # A folder with a covenant is a bloc-year. In any other, look for signs that one was missed.
        if COVENANT in files or WORKBOOK in files:
            years.add(place)
            continue
        if place == root:
            top_folders = [root / child for child in children if not child.startswith(".")]
        missed.update(_missed_in(place, children, files))

    places: dict[Path, Diagnostic | None] = dict.fromkeys(years)  # a year has no obstacle
    places.update(_missed_apart_from_years(missed, years))
    is_folder_of_folders = bool(places) and root not in places
    if is_folder_of_folders:  # then each of its own folders should have given something
        with_finds = {folder for path in places for folder in (path, *path.parents)}
        for folder in set(top_folders) - with_finds:
            places[folder] = diagnostic(NOTHING_FOUND, folder=folder)
    return places


def _missed_in(place: Path, children: list[str], files: list[str]) -> dict[Path, Diagnostic | None]:
    """Return where a bloc-year may hide in a folder without a covenant, with the obstacle of each place or None.

    That is an archive, the folder itself if it looks like a year or cannot be read, or a link to another folder.
    """
    missed: dict[Path, Diagnostic | None] = {}
    for archive in _unopened_archives(place, children, files):
        missed[archive] = diagnostic(UNOPENED_ARCHIVE, file=archive, folder=archive.stem)
    try:
        if _looks_like_a_year(place, files):
            missed[place] = None  # loading it names the missing covenant
        for child in children:
            if (place / child).is_symlink():
                missed[place / child] = diagnostic("W591", folder=place / child)
    except OSError as error:
        missed[place] = diagnostic("E590", folder=place, reason=system_reason(error))
    return missed


def _missed_apart_from_years(
    missed: dict[Path, Diagnostic | None], years: set[Path]
) -> dict[Path, Diagnostic | None]:
    """Return the *missed* places that lie neither in a year nor around one; of nested ones, only the outermost."""
    around_years = {parent for year in years for parent in year.parents}
    kept: dict[Path, Diagnostic | None] = {}
    for path in sorted(missed):  # a folder comes before what it holds
        is_in_year = not years.isdisjoint(path.parents)  # as a year's folder of reports is
        is_in_missed_place = not kept.keys().isdisjoint(path.parents)
        if not (is_in_year or is_in_missed_place or path in around_years):
            kept[path] = missed[path]
    return kept


def _unopened_archives(place: Path, folders: list[str], files: list[str]) -> Iterator[Path]:
    """Yield the archives among *files* that have no folder of their name beside them."""
    archives = [place / name for name in files if name.lower().endswith(ARCHIVES)]
    if not archives:
        return
    unpacked = {normalize("NFC", name).casefold() for name in folders}
    for archive in archives:
        is_hidden = archive.name.startswith(".")
        if not is_hidden and normalize("NFC", archive.stem).casefold() not in unpacked:
            yield archive


def _alphabetical(name: str) -> tuple[list[str | int], str]:
    """Return a key for the order of a Vietnamese list: Đà Nẵng before Hà Nội, and cum-2 before cum-10."""
    letters = normalize("NFD", name.casefold()).translate(_ALPHABET)
    pieces = re.split("([0-9]+)", letters)  # texts and numbers take turns: "cum-", "10", ""
    return [int(piece) if index % 2 else piece for index, piece in enumerate(pieces)], name


def _looks_like_a_year(folder: Path, files: list[str]) -> bool:
    return REGISTRATIONS in files or any(map(_holds_reports, report_files(folder)))


def _holds_reports(path: Path) -> bool:
    """Say whether *path* is a file of reports or holds one. Other software has folders `reports` too."""
    files = path.iterdir() if path.is_dir() else [path]
    return any(file.suffix.lower() in USUAL_SUFFIXES for file in files)
