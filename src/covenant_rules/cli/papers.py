"""`covenant-rules papers` and `templates`: the papers of a year, and the Word files that they come from."""

from __future__ import annotations

import gc
from pathlib import Path

from covenant_rules.cli.blocs import installed_rules, ready
from covenant_rules.cli.options import Folder, Lang, Reports, Stage
from covenant_rules.cli.screen import CLEAN, backing_up, document_language, language_of, show, write
from covenant_rules.files.disk import Backups
from covenant_rules.files.loader import Files, Seen, inspect
from covenant_rules.files.office import office_beside
from covenant_rules.office.backups import write_document
from covenant_rules.output.atomic_write import make_folder
from covenant_rules.scoring.score import score
from covenant_rules.scoring.scorecard import Status
from covenant_rules.scoring.standing import Standings
from covenant_rules.text.diagnostics import ReportError, diagnostic, unknown
from covenant_rules.text.language import Language
from covenant_rules.text.progress import tracked

UNKNOWN_PAPER = "E566"
WOULD_REPLACE = "E567"
NO_REPORTS = "W570"
MISSING_FIGURES = "W571"


def papers_command(  # noqa: PLR0913  (each is an option of the command)
    path: Folder,
    /,
    *others: Path,
    out: Path,
    only: str = "",
    stage: Stage = None,
    period: str | None = None,
    reports: Reports = None,
    previous: Path | None = None,
    office: Path | None = None,
    templates: Path | None = None,
    replace: bool = False,
    lang: Lang = None,
) -> int:
    """Write the papers of a year as Word files: covenant, reports, minutes, proposal, forms.

    Example: covenant-rules papers specs/kien-giang/khoi-1/2017-illustration --out van-ban

    Parameters
    ----------
    others
        The folders of further blocs; then the province's summary is written.
    out
        The folder to write into.
    only
        Only the papers whose names begin like this, such as bien-ban or mau-02.
    period
        A part of the year to score alone: a period, q1 to q4, h1, h2, or FIRST..LAST.
    previous
        The folder of the year before, which the report compares with.
    office
        A file with the heading and the signers, instead of the folder's office.yaml.
    templates
        A folder of the office's own Word templates.
    replace
        Replace files that are already there; edited ones are moved to ban-cu.
    """
    import logging  # noqa: PLC0415

    from covenant_rules.office.papers import papers  # noqa: PLC0415  (help does not wait for Word)

    # The command shows the warnings itself, in its own language.
    logging.getLogger(papers.__module__).addHandler(logging.NullHandler())

    def scored(folder: Path, at: str | None, other_reports: Path | None = None) -> Standings:
        files = Files.of(folder, reports=other_reports)
        snapshot = Seen.of(files)
        loaded = inspect(files, installed_rules(), doubts=False)
        standings = score(ready(loaded, language_of(lang)), stage=at, period=period)
        snapshot.check()
        if not only.startswith("giao"):  # the covenant holds no results
            _warn_of_gaps(standings, folder, language_of(lang))
        return standings

    first = scored(path, stage, reports)
    files = papers(
        [first, *(scored(folder, stage) for folder in others)] if others else first,
        office=office if office or others else office_beside(path),
        previous=None if previous is None else scored(previous, first.stage),
        templates=templates,
        language=document_language(lang),
    )
    names = [name for name in files if name.startswith(only)]
    if not names:
        raise ReportError(unknown(UNKNOWN_PAPER, None, name=only, names=files))
    make_folder(out)
    # A refusal comes before the first new file.
    names.sort(key=lambda name: not (out / name).exists())
    with backing_up(language_of(lang)) as backups:
        for name in tracked(names, "writing"):
            _write(out / name, files[name], backups, replace=replace)
            # A document is full of cycles, and commands seldom collect. Only new objects are visited.
            gc.collect(0)
    return CLEAN


def templates_command(*, out: Path, replace: bool = False, lang: Lang = None) -> int:
    """Write the Word templates of the papers, for an office to edit.

    Example: covenant-rules templates --out mau-van-ban

    Parameters
    ----------
    out
        The folder to write into.
    replace
        Replace files that are already there; edited ones are moved to ban-cu.
    """
    from covenant_rules.office.docx import template_builder  # noqa: PLC0415

    make_folder(out)
    with backing_up(language_of(lang)) as backups:
        for name in template_builder.TEMPLATES:
            template = template_builder.default_template(name, document_language(lang))
            _write(out / f"{name}.docx", template, backups, replace=replace)
    return CLEAN


def _warn_of_gaps(standings: Standings, folder: Path, language: Language) -> None:
    pending = sum(result.status is Status.PENDING for result in standings)
    if not standings.bloc.reports and not standings.bloc.sources:
        show([diagnostic(NO_REPORTS, folder=folder)], language)
    elif pending:
        show([diagnostic(MISSING_FIGURES, folder=folder, count=pending)], language)


def _write(path: Path, data: bytes, backups: Backups, *, replace: bool) -> None:
    """Write a file, unless that would lose what somebody typed into its blanks."""
    if not replace and path.is_file() and path.read_bytes() != data:
        raise ReportError(diagnostic(WOULD_REPLACE, file=path))
    write_document(path, data, backups)
    write(f"{path}\n")
