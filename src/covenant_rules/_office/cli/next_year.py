"""`covenant-rules next-year`: writes the folder of next year, started from this one.

The new year takes results from *sources*, which its `links.yaml` finds by their paths from the new folder `out`.
The old year (`bloc`, in `folder`) becomes the source `last-year`. A *notice* tells the user what to check.
"""

from __future__ import annotations

import os
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from covenant_rules._common.atomic_write import make_folder, write_atomically
from covenant_rules._common.diagnostics import CovenantError, Diagnostic, SpecError, diagnostic
from covenant_rules._common.language import Language, say
from covenant_rules._common.stages import corrections_of_final
from covenant_rules._compiler.documents.in_memory import to_yaml_text
from covenant_rules._compiler.documents.problems import read_data
from covenant_rules._compiler.documents.yaml_parser import MAX_UNIT_VALUES
from covenant_rules._engine.awards.officers import offices
from covenant_rules._engine.compiled.bloc import Bloc, refusals_at
from covenant_rules._engine.model.links import Links
from covenant_rules._engine.scoring.report_checks import choose_stage
from covenant_rules._engine.scoring.score import score
from covenant_rules._engine.scoring.unconfirmed import as_source
from covenant_rules._load.changed_files import FileHashes
from covenant_rules._load.conversion import read
from covenant_rules._load.links.movements import running_movements
from covenant_rules._load.links.sources import NO_REPORTS, lacks_reports
from covenant_rules._load.links.structuring import LAST_YEAR
from covenant_rules._load.loader import inspect_files
from covenant_rules._load.next_office import elects_other_officers, without_signers
from covenant_rules._load.next_values import next_path
from covenant_rules._load.next_year import next_year
from covenant_rules._load.office import find_office_file
from covenant_rules._load.year_files import LINKS, WORKBOOK, Files, is_workbook
from covenant_rules._office.cli.blocs import bloc_to_mend, installed_rules
from covenant_rules._office.cli.next_year_review import review_lines
from covenant_rules._office.cli.options import Folder, Lang, Stage
from covenant_rules._office.cli.screen import (
    CLEAN,
    document_language,
    fitted,
    language_of,
    show,
    write,
)
lazy from covenant_rules._office.xlsx.covenant import bloc_workbook

NOT_EMPTY = "E477"
NO_HISTORY = "W457"


def next_year_command(
    path: Folder, *, out: Path, edition: str | None = None, stage: Stage = None, lang: Lang = None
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
    files = Files.of(path)
    folder = path if path.is_dir() else path.parent
    warnings: list[Diagnostic] = []
    hashes = FileHashes.of(files)
    bloc = bloc_to_mend(inspect_files(files, installed_rules(), wants_advice=False), language)
    parts = next_year(bloc, edition, warnings=warnings)
    hashes.check()
    # The new year takes results from other years, its sources. Each needs a path from the new folder, first the old
    # year.
    sources = parts["links"]["sources"] if parts["links"] else {}
    if LAST_YEAR in sources:
        sources[LAST_YEAR]["path"] = _path_from(out, folder)
        _set_stage(sources[LAST_YEAR], bloc, stage)
    notices = [*review_lines(bloc, parts, language), say("links.next_steps", language)]
    as_workbook = is_workbook(files.covenant)
    links_file = WORKBOOK if as_workbook else LINKS
    notices += _set_other_paths(sources, bloc, folder, out, links_file, language)

    # All files are made in memory first, so that an error leaves no half-written folder.
    contents = _file_contents(parts, lang, as_workbook=as_workbook)
    if office := find_office_file(folder):
        contents[office.name], office_notices = _next_office(office, bloc, stage, language)
        notices += office_notices
    make_folder(out)
    for name, content in contents.items():
        write_atomically(out / name, content)
        write(f"{out / name}\n")
    for notice in notices:
        write(fitted(notice + "\n"))
    warnings += _warnings_of_old_year(bloc, is_linked=LAST_YEAR in sources)
    if warnings:
        show(warnings, language)
    return CLEAN


def _set_stage(last_year: dict[str, Any], bloc: Bloc, requested: str | None) -> None:
    """Say in the link *last_year* which stage of the old year to take results from, where that needs saying.

    It does if the user *requested* one, or if the stage that decided is a correction of `final`.
    """
    # This raises where the stage is unclear, which is better now than when the new folder does not load.
    chosen = choose_stage(bloc, requested or bloc.deciding_stage)
    if requested or chosen in corrections_of_final(bloc.stages, bloc.covenant.corrects):
        last_year["stage"] = chosen


def _file_contents(
    parts: dict[str, Any], lang: Language | None, *, as_workbook: bool
) -> dict[str, bytes]:
    """Return the new year's files by name: one workbook, or a YAML file for each of its *parts*."""
    documents = {f"{name}.yaml": values for name, values in parts.items() if values is not None}
    if as_workbook:
        return {WORKBOOK: bloc_workbook(documents, installed_rules(), document_language(lang))}
    return {
        name: to_yaml_text(values, limit=MAX_UNIT_VALUES).encode()
        for name, values in documents.items()
    }


def _next_office(
    office: Path, bloc: Bloc, stage: str | None, language: Language
) -> tuple[bytes, list[str]]:
    """Return the content of next year's `office.yaml`, and notices for the user about it.

    It is copied as it is, unless this year's election chose other officers. The names of its signers would then be
    wrong, and are emptied.
    """
    content = read_data(office, str(office))
    if not offices(bloc):  # the bloc elects nobody
        return content, []
    try:
        if not elects_other_officers(score(as_source(bloc), stage=stage or bloc.deciding_stage)):
            return content, []
    except SpecError as error:  # who is elected is not known until the year is mended
        if not refusals_at(bloc, stage):  # those were shown already
            show(error.diagnostics, language)
        return content, []
    emptied = without_signers(content)
    notices = [say("links.other_officers", language, office.name)]
    if emptied != content:
        notices.append(say("links.signers_emptied", language))
    return emptied, notices


def _set_other_paths(
    sources: dict[str, Any],
    bloc: Bloc,
    folder: Path,
    out: Path,
    links_file: str,
    language: Language,
) -> list[str]:
    """Give the *sources* other than last year their paths from the new folder *out*; return a notice for each.

    A campaign that is still running keeps its folder. Any other source gets its old path with the next year in it, such
    as `../cum-1/2018` for `../cum-1/2017`. If that path names no year, the user is asked to fill it in, in
    *links_file*. *bloc* is the old year, which lies in *folder*.
    """
    notices = []
    for name in sorted(running_movements(bloc) & sources.keys()):
        sources[name]["path"] = _same_path(bloc, name, folder, out)
        notices.append(say("links.moved_path", language, name, sources[name]["path"]))
    for name in sorted(name for name, source in sources.items() if "path" not in source):
        if moved := _moved_path(bloc, name, folder, out):
            sources[name]["path"] = moved
            # Resolved first, since the way there leads through `out`, which is not made yet.
            exists = (out / moved).resolve().exists()
            notice = "links.moved_path" if exists else "links.awaited_path"
            notices.append(say(notice, language, name, moved))
        else:
            notices.append(say("links.needs_path", language, links_file, name))
    return notices


def _warnings_of_old_year(bloc: Bloc, *, is_linked: bool) -> Iterator[Diagnostic]:
    """Warn of what the old year cannot pass on: results without reports, and awards without a first day."""
    if is_linked and lacks_reports(bloc):
        yield diagnostic(NO_REPORTS, source=LAST_YEAR)
    if bloc.awards is not None and bloc.covenant.year.first is None:
        yield diagnostic(NO_HISTORY)


def _same_path(bloc: Bloc, source: str, folder: Path, out: Path) -> str:
    """Return the path from *out* to a source of the year in *folder*."""
    written_path = str(read(Links, bloc).sources[source].path).replace("\\", "/")
    return _path_from(out, folder / written_path)


def _moved_path(bloc: Bloc, source: str, folder: Path, out: Path) -> str | None:
    """Return the path from *out* to a source a year on, such as `../cum-1/2018`; None if its path names no year."""
    old = _same_path(bloc, source, folder, out)
    new = next_path(old, bloc)
    return None if new == old else _path_from(out, out / new)


def _path_from(start: Path, target: Path) -> str:
    """Return the path from the folder *start* to *target*, with forward slashes; relative if it can be."""
    try:
        return Path(os.path.relpath(target.resolve(), start.resolve())).as_posix()
    except ValueError:  # on another drive of Windows
        return target.resolve().as_posix()
