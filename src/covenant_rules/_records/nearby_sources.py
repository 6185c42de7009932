"""Where the sources of a record may be found on this machine, so that `verify` compares them unasked.

The links give the path of each source. A *home* is a folder that holds the recorded year itself.
"""

from __future__ import annotations

import os
from collections.abc import Iterator
from contextlib import suppress
from itertools import islice
from pathlib import Path, PureWindowsPath

from covenant_rules._common.diagnostics import CovenantError, errors_among
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.model.covenant import Covenant
from covenant_rules._engine.model.links import Links
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._load.conversion import read
from covenant_rules._load.year_files import COVENANT, LINKS, WORKBOOK, covenant_file_in
from covenant_rules._records.chain import read_record
from covenant_rules._records.record import Json
from covenant_rules._records.source_comparison import compare_source

MOST_FOLDERS = 5_000


def find_sources(
    bloc: Bloc, record_file: Path, registry: Registry, semantics: int
) -> dict[str, list[Path]]:
    """Return for each source where it may be: where its link leads now, or else in records beside this one."""
    beside = record_file.resolve().parent
    places: dict[str, list[Path]] = {name: [] for name in bloc.links.extracts}
    for name, path in _linked_paths(bloc, beside):
        if name in places and os.path.exists(path):  # noqa: PTH110  (`Path` may raise)
            places[name].append(path.resolve())
    missing = {name for name, paths in places.items() if not paths}
    if not missing:
        return places
    # Some links lead nowhere, so look for records of those years in the same folder.
    for file in sorted(beside.glob("*.json")):
        if file == record_file.resolve():
            continue
        names = list(_sources_recorded_in(file, bloc))
        if len(names) > 1:  # it looks like several sources, so keep those whose results it has
            notes = {name: compare_source(bloc, name, file, registry, semantics) for name in names}
            names = [name for name in names if not errors_among(notes[name])]
        for name in missing.intersection(names):
            places[name].append(file)
    return places


def _linked_paths(bloc: Bloc, beside: Path) -> Iterator[tuple[str, Path]]:
    """Yield the name and the path of each year that the recorded one links to.

    The links are read from the recorded year's own folder, if that is found nearby. Otherwise those inside the record
    serve, relative to the folder *beside* it.
    """
    links_by_home = _homes(bloc, beside)
    for home, links in links_by_home.items():
        for name, path in _source_paths(links):
            yield name, home / path.as_posix()
    if not links_by_home:
        for name, path in _source_paths(read(Links, bloc)):
            # A record comes from somebody else, so it may name no root, no drive and no network share.
            if not path.anchor:
                yield name, beside / path.as_posix()


def _source_paths(links: Links) -> Iterator[tuple[str, PureWindowsPath]]:
    """Yield the name and the path of each source that has one; it may be written with either kind of slash."""
    for name, source in links.sources.items():
        if source.path:
            yield name, PureWindowsPath(source.path)


def _homes(bloc: Bloc, beside: Path) -> dict[Path, Links]:
    """Return the nearest folders that hold the recorded year, with their links as they are now."""
    # From near to far: the record's folder, its parent, what lies under it, and under the working folder.
    searches = ([beside], [beside.parent], _folders_under(beside), _folders_under(Path.cwd()))
    for folders in searches:
        homes = {folder: links for folder in folders if (links := _links_of_year(folder, bloc))}
        if homes:
            return homes
    return {}


def _folders_under(root: Path) -> Iterator[Path]:
    """Yield the folders under *root* that may have links, in a file or a workbook; hidden ones are not entered."""
    for folder, children, files in islice(os.walk(root), MOST_FOLDERS):
        children[:] = sorted(name for name in children if not name.startswith("."))
        if LINKS in files or WORKBOOK in files:
            yield Path(folder)


def _links_of_year(folder: Path, bloc: Bloc) -> Links | None:
    """Return the links in *folder* if its covenant is that of *bloc*, by id, edition and title; else None."""
    recorded = bloc.covenant
    with suppress(CovenantError, OSError):
        covenant = read(Covenant, covenant_file_in(folder))
        identity = (covenant.covenant, covenant.edition, covenant.title)  # the first is its id
        if identity == (recorded.id, recorded.edition, recorded.title):
            return read(Links, folder / (LINKS if (folder / LINKS).exists() else WORKBOOK))
    return None


def _sources_recorded_in(file: Path, bloc: Bloc) -> Iterator[str]:
    """Yield the sources of *bloc* that *file* is a record of, by title, edition, stage and units."""
    with suppress(CovenantError):
        parts = read_record(file).parts
        covenant = read(Covenant, parts[COVENANT].encode())
        identity = (covenant.title, covenant.edition, parts["decision"]["stage"])
        units = _units_in(parts["results"])
        for name, extract in bloc.links.extracts.items():
            is_alike = identity == (extract.title, extract.edition, extract.stage)
            # Several blocs may sign the same covenant, and number their units alike.
            same_units = units & {(unit, title.vi) for unit, title in extract.units.items()}
            has_most_units = 2 * len(same_units) > len(extract.units)
            if is_alike and has_most_units:
                yield name


def _units_in(results: Json) -> set[tuple[str, str]]:
    """Return the ids and titles in the results of a record; none where it has another shape."""
    try:
        return {(unit["unit"], unit["title"]["vi"]) for unit in results["units"]}
    except KeyError, TypeError:
        return set()
