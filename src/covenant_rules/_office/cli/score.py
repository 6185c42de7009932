"""`covenant-rules score`: the standings of a bloc-year, on the screen or in a file.

A `Format` writes standings in one way. It may be `printed` by `--format`, be `official` (Vietnamese by default),
and need the classes and awards, which its `concludes` says.
"""

from __future__ import annotations

import sys
from codecs import BOM_UTF8
from collections.abc import Callable
from pathlib import Path
from typing import Literal, cast

from attrs import evolve
from cyclopts import CycloptsError

from covenant_rules._common.atomic_write import check_writable
from covenant_rules._common.diagnostics import Diagnostic, diagnostic
from covenant_rules._common.language import Language, say
from covenant_rules._compiler.covenant.lints import check_results
from covenant_rules._engine.scoring.score import score
from covenant_rules._engine.scoring.standing import Standings
from covenant_rules._load.changed_files import FileHashes
from covenant_rules._load.folder_search import Folder, folders_under
from covenant_rules._load.loader import inspect_files
from covenant_rules._load.year_files import Files, covenant_file_in
from covenant_rules._office.backups import write_document
from covenant_rules._office.cli import options, screen
from covenant_rules._office.cli.blocs import installed_rules, scorable_bloc, show_warnings
from covenant_rules._office.formats import Format, format_names, format_of, require_file_format
lazy from covenant_rules._engine.awards.conclude import conclude
lazy from covenant_rules._load.office import find_office_file, read_office
lazy from covenant_rules._office.cli.score_folders import score_many

SIGNED_FORMATS = ("docx", "xlsx")  # their writers take the office too
NOT_FOR_MANY_FOLDERS = "E595"


def _known_format(name: str, language: Language) -> Format:
    """Return the format that `--format` names.

    Raises:
        CycloptsError: no format of that name is printed.
    """
    output_format = format_of(name)
    if output_format is None or not output_format.printed:
        choices = say("commands.formats", language, ", ".join(format_names(filed=False)))
        raise CycloptsError(msg=f'Invalid value "{name}" for --format. {choices}')
    return output_format


def _folders_inside(path: Path) -> list[Folder]:
    """Return the folders to score if *path* is a folder of folders, and none if it is one bloc-year."""
    if not path.is_dir() or covenant_file_in(path).exists():
        return []
    folders = folders_under(path)
    if [folder.path for folder in folders] == [path]:  # nothing was found inside
        return []
    return folders


def _refused_options(
    path: Path, printed_format: str, out: Path | None, **of_one_bloc: object
) -> list[Diagnostic]:
    """Return an error for each given option that makes no sense for the folder of folders *path*.

    These are the options *of_one_bloc*, and any `--format` but table, csv and json; with `--out`, any but table.
    """
    names = [f"--{name}" for name, value in of_one_bloc.items() if value is not None]
    formats = ("table", "csv", "json") if out is None else ("table",)
    if printed_format not in formats:
        names.append(f"--format {printed_format}")
    return [diagnostic(NOT_FOR_MANY_FOLDERS, option=option, folder=path) for option in names]


def score_command(  # noqa: PLR0913  (each is an option of the command)
    path: Path,
    *,
    stage: options.Stage = None,
    period: options.Period = None,
    reports: options.Reports = None,
    registrations: options.Registrations = None,
    format: str = "table",  # noqa: A002
    out: Path | None = None,
    bom: bool = False,
    jobs: int | None = None,
    lang: options.Lang = None,
) -> int:
    """Score every unit of a bloc-year and rank them.

    Example: covenant-rules score specs/kien-giang/khoi-1/2017 --format json

    Parameters
    ----------
    path
        The folder of the bloc-year, or its covenant.yaml. A folder of folders gives one table of all, as
        .xlsx, .csv or .json.
    format
        table for people, json or csv for programs, or what an installed package adds.
    out
        A file to write, ending in .html, .xlsx, .docx, .json, .csv or what an installed package adds. Workbook
        and minutes are Vietnamese unless --lang en is given; the page has both languages.
    bom
        Begin the CSV file of --out with a byte order mark, so that Excel shows its accents.
    jobs
        How many processes score a folder of folders; by default one for each core.
    """
    language = screen.language_of(lang)
    printed_format = _known_format(format, language)
    if bom and (out is None or out.suffix.lower() != ".csv"):
        raise CycloptsError(msg=say("commands.bom_needs_csv", language))
    if jobs is not None and jobs < 1:
        raise CycloptsError(msg=say("folders.jobs", language))
    # A folder of folders gives one table of all their units, in a way of its own.
    if folders := _folders_inside(path):
        refused = _refused_options(
            path, format, out, period=period, reports=reports, registrations=registrations
        )
        if refused:
            screen.show(refused, language)
            return screen.USAGE
        return score_many(
            folders, stage=stage, printed_format=format, out=out, bom=bom, jobs=jobs, lang=lang
        )

    # One bloc-year. The output file is checked first, so that a wrong name fails before the scoring.
    write_file = None if out is None else _file_writer(out, path, lang, bom=bom)
    files = Files.of(path, registrations=registrations, reports=reports)
    # The files are hashed now and checked after scoring, so that one which is saved meanwhile is noticed.
    hashes = FileHashes.of(files)
    # Classes and awards are needed for a file, and for some printed formats.
    concludes = printed_format.concludes or out is not None
    loaded = inspect_files(files, installed_rules(), concludes=concludes)
    bloc = scorable_bloc(loaded, language, stage)
    standings = score(bloc, stage=stage, period=period)
    if write_file is not None and loaded.places is not None and period is None:
        # A file of the whole year also gets the warnings on the covenant that only its results reveal.
        warnings = (*bloc.warnings, *check_results(bloc, loaded.places))
        standings = evolve(standings, bloc=evolve(bloc, warnings=warnings))
    hashes.check()

    if write_file is not None:
        write_file(standings)
    rendered = printed_format.writer()(standings, language)
    if isinstance(rendered, str):
        screen.write(rendered)
    else:  # a table, which the console lays out
        screen.output().print(rendered)
    if concludes and standings.bloc.awards is not None:
        show_warnings(conclude(standings).warnings, language)
    return screen.CLEAN


def _file_writer(
    path: Path, folder: Path, lang: Literal["vi", "en"] | None, *, bom: bool
) -> Callable[[Standings], None]:
    """Return a function that writes standings to *path*, whole or not at all, and says so on stderr.

    The path is checked now, so that nobody waits for a result that has no place to go. Papers that are signed take
    their heading from the `office.yaml` in *folder*.

    Raises:
        ReportError: the name ends in nothing that is known.
        MissingPackageError: the format needs an extra that is not installed.
        WriteError: the folder is missing, read-only or full.
    """
    kind = path.suffix.removeprefix(".").lower()
    file_format = require_file_format(kind, path)
    check_writable(path)
    file_format.writer()  # imports the writer, so that a missing package shows before the scoring
    language = screen.document_language(lang) if file_format.official else screen.language_of(lang)

    def write(standings: Standings) -> None:
        if kind in SIGNED_FORMATS:
            office = read_office(find_office_file(folder), standings.bloc)
            data = cast("Callable[..., bytes]", file_format.writer())(standings, language, office)
        else:
            data = file_format.file(standings, language)
        with screen.backing_up(screen.language_of(lang)) as backups:
            write_document(path, BOM_UTF8 + data if bom else data, backups)
        sys.stderr.write(say("commands.written_2", screen.language_of(lang), path) + "\n")

    return write
