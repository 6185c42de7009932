"""`covenant-rules sheet`: converts a bloc-year from YAML files to one workbook, and back.

A loaded bloc has the YAML `texts` of its parts by file name, also if it was read from a workbook. A *moved* number
is one that, in an edited workbook, has passed to another criterion.
"""

from __future__ import annotations

from pathlib import Path

from covenant_rules._common.atomic_write import create_atomically
from covenant_rules._common.diagnostics import CovenantError, ReportError, diagnostic
from covenant_rules._common.disk import Backups
from covenant_rules._common.language import Language, say
from covenant_rules._compiler.documents.yaml_parser import MAX_UNIT_VALUES, parse_yaml
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.model.values import python_values
from covenant_rules._engine.rules.ready import Kind
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._load.changed_files import FileHashes
from covenant_rules._load.definition import definition
from covenant_rules._load.loader import Loaded, inspect_files
from covenant_rules._load.moved_numbers import NUMBER_MOVED
from covenant_rules._load.year_files import (
    AWARDS,
    COVENANT,
    LINKS,
    REGISTRATIONS,
    WORKBOOK,
    Files,
    is_workbook,
)
from covenant_rules._load.year_parts import scorecard_files
from covenant_rules._office.backups import write_keeping_old
from covenant_rules._office.cli.blocs import bloc_to_mend, installed_rules, show_warnings
from covenant_rules._office.cli.codes import FILE_EXISTS, UNSUPPORTED_FILE_TYPE
from covenant_rules._office.cli.options import Folder, Lang
from covenant_rules._office.cli.screen import CLEAN, document_language, language_of, write
lazy from covenant_rules._load.workbook.reader import read_award_settings
lazy from covenant_rules._office.xlsx.covenant import bloc_workbook

XLSX = ".xlsx"
SUFFIXES = (XLSX, ".yaml")
NO_SUCH_PART = "E948"
# A folder would read these files as something else than the covenant.
OTHER_FILES = (REGISTRATIONS, AWARDS, LINKS, "reports.xlsx")


def sheet_command(path: Folder, *, out: Path, replace: bool = False, lang: Lang = None) -> int:
    """Convert a bloc-year to an editable workbook, or to YAML.

    Example: covenant-rules sheet specs/kien-giang/khoi-1/2017 --out covenant.xlsx

    Every command reads covenant.xlsx like the YAML files. YAML comments are not kept.

    Parameters
    ----------
    out
        The file to write, .xlsx or .yaml; name it registrations.yaml or awards.yaml for that part.
    replace
        Replace files that are already there; edited ones are moved to ban-cu.
    """
    if out.suffix.lower() not in SUFFIXES:
        kinds = ", ".join(SUFFIXES)
        raise ReportError(diagnostic(UNSUPPORTED_FILE_TYPE, file=out, kinds=kinds, suggestion=XLSX))
    language = language_of(lang)
    registry = installed_rules()
    files = _files_or_scorecard(path, registry)
    hashes = FileHashes.of(files)
    loaded = inspect_files(files, registry, wants_advice=False)
    bloc = bloc_to_mend(loaded, language)
    # Criteria were renumbered in the workbook, while the reports may still use the old numbers.
    if loaded.places is not None and loaded.places.moved:
        _warn_of_moved_numbers(path, registry, loaded, language)

    # The name of the file says which part it gets; any name but those of the other parts means the covenant.
    texts = bloc.texts
    part = out.name.lower()  # Windows and macOS find a file in any case
    # The year has no such part. Writing the covenant under that name would make the folder misread it.
    if part in OTHER_FILES and part not in texts:
        names = ", ".join([WORKBOOK, *texts])
        raise ReportError(diagnostic(NO_SUCH_PART, file=out, part=part, names=names))
    to_workbook = out.suffix.lower() == XLSX
    if to_workbook:
        data = _workbook_of(bloc, files, registry, document_language(lang))
    else:
        data = texts.get(part, texts[COVENANT]).encode()

    if replace and out.is_file():
        hashes.check()  # an edit that was saved meanwhile is not in the new file
        _replace(out, data, language)
    elif not create_atomically(out, data):
        raise CovenantError(diagnostic(FILE_EXISTS, file=out))
    write(f"{out}\n")
    if LINKS in texts and part != LINKS:  # the user must know where the links now stand
        notice = "paths_start_here" if to_workbook else "stays_beside"
        write(say(f"links.{notice}", language) + "\n")
    return CLEAN


def _workbook_of(bloc: Bloc, files: Files, registry: Registry, language: Language) -> bytes:
    """Return a workbook with all parts of *bloc*, which was loaded from *files*."""
    parts = {
        name: python_values(parse_yaml(text, name, limit=MAX_UNIT_VALUES).value)
        for name, text in bloc.texts.items()
    }
    if AWARDS in parts:
        # The definition has ids in place of names, and a workbook finds its rows by id.
        parts[AWARDS] = definition(bloc)["awards"]
    elif is_workbook(files.covenant):  # it has no awards yet, but may have settings for them
        source = Path(str(files.covenant))
        parts[AWARDS] = read_award_settings(source.read_bytes(), str(source))
    return bloc_workbook(parts, registry, language)


def _warn_of_moved_numbers(
    path: Path, registry: Registry, without_reports: Loaded, language: Language
) -> None:
    """Name the rows of reports that use a moved number, since the new file will not know that it moved."""
    with_reports = inspect_files(Files.of(path), registry, wants_advice=False)
    warnings = [
        problem
        for problem in with_reports.diagnostics
        if problem.code == NUMBER_MOVED and problem not in without_reports.diagnostics
    ]
    show_warnings(warnings, language)


def _replace(file: Path, data: bytes, language: Language) -> None:
    """Write over *file*, and say where its backup is: it may hold remarks that are not carried over."""
    backups = Backups()
    try:
        write_keeping_old(file, data, backups)
    finally:  # after a failure too, if the file could not be put back
        if backups.count:
            write(say("worksheets.old_file", language, str(backups.folder)) + "\n")


def _files_or_scorecard(path: Path, registry: Registry) -> Files:
    """Return the files at *path*. If it does not exist, it may be `SECTOR.NAME`, a covenant that a sector ships."""
    name = str(path)
    sector = None if path.exists() else registry.sector(name.partition(".")[0])
    if sector is None:
        return Files.of(path).without_reports
    return scorecard_files(registry.ready(name, Kind.SCORECARD))
