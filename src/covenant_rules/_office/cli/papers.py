"""`covenant-rules papers` and `templates`: the papers of a year, and the Word files that they come from.

Several folders give the papers of a province. Among them may be *movements*: campaigns on one theme, whose
covenants say `themed` and have dates and stages of their own. A bloc's *deciding* stage is the one that counts.
"""

from __future__ import annotations

import gc
import sys
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import cycle
from pathlib import Path
from typing import Annotated
lazy import logging

from attrs import evolve, frozen
from cyclopts import Parameter

from covenant_rules._common.atomic_write import make_folder
from covenant_rules._common.diagnostics import (
    ReportError,
    Span,
    SpecError,
    diagnostic,
    unknown_name_diagnostic,
)
from covenant_rules._common.disk import Backups
from covenant_rules._common.language import Language, say, without_control_characters
from covenant_rules._common.progress import track_progress
from covenant_rules._common.stages import find_stage, is_half_year
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.scoring.report_checks import choose_stage
from covenant_rules._engine.scoring.score import score
from covenant_rules._engine.scoring.scorecard import Status
from covenant_rules._engine.scoring.standing import Standings
from covenant_rules._engine.scoring.unconfirmed import as_source
from covenant_rules._load.links.movements import began_before
from covenant_rules._load.office import find_office_file, read_office
from covenant_rules._load.year_files import Files
from covenant_rules._office.backups import write_document
from covenant_rules._office.cli.blocs import opened
from covenant_rules._office.cli.options import Folder, Lang, Period, Reports, Stage
from covenant_rules._office.cli.screen import (
    CLEAN,
    backing_up,
    document_language,
    language_of,
    show,
    write,
)
lazy from covenant_rules._explain.results.tables import standings_by_bloc
lazy from covenant_rules._office.docx import template_builder
lazy from covenant_rules._office.docx.notices import Notices
lazy from covenant_rules._office.narrative.half_year import quoted_titles, year_end_criteria
lazy from covenant_rules._office.papers import paper_writers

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
    period: Period = None,
    reports: Reports = None,
    previous: Annotated[tuple[Path, ...], Parameter(negative="", show_default=False)] = (),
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
    previous
        The folder of the year before, to compare with; repeat it for each bloc.
    office
        A file with the heading and the signers, instead of the folder's office.yaml.
    templates
        A folder of the office's own Word templates.
    replace
        Replace files that are already there; edited ones, and those of another period or stage, are moved to ban-cu.
    """
    # The command shows the warnings itself, in its own language.
    logging.getLogger(paper_writers.__module__).addHandler(logging.NullHandler())

    language = language_of(lang)
    # Several folders give the summary of a province, in place of one bloc's papers.
    is_province = bool(others)
    # The signed covenant (giao ước) holds no results, so missing figures do not matter to it.
    needs_results = not only.startswith("giao")
    scorer = _Scorer(language, period, is_province, needs_results)
    folders = (path, *others)
    blocs = [
        _load(path, language, stage, reports),
        *(_load(folder, language, stage) for folder in others),
    ]
    years = [
        scorer.standings(folder, bloc, stage, blocs)
        for folder, bloc in zip(folders, blocs, strict=True)
    ]
    previous_years = scorer.previous_years(previous, years)

    labels = []
    if is_province:
        for folder, year in zip(folders, years, strict=True):
            labels.append(_bloc_label(folder, year.bloc, document_language(lang)))
    elif not office:  # a bloc's office.yaml serves only its own papers
        office = find_office_file(path)
    # This collects the warnings that come up while the papers are made, to be shown at the end.
    notices = Notices()
    writers = paper_writers(
        years if is_province else years[0],
        labels=labels,
        notices=notices,
        office=office,
        previous=previous_years,
        templates=templates,
        language=document_language(lang),
    )
    _write_papers(writers, out, only, language, replace=replace)
    if warnings := notices.take():
        show(warnings, language)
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
    make_folder(out)
    with backing_up(language_of(lang)) as backups:
        for name in template_builder.TEMPLATES:
            template = template_builder.default_template(name, document_language(lang))
            _write_unless_different(out / f"{name}.docx", template, backups, replace=replace)
    return CLEAN


def _load(
    folder: Path, language: Language, stage: str | None = None, reports: Path | None = None
) -> Bloc:
    """Load the bloc-year in *folder*, with these *reports* if given, and show its warnings."""
    with opened(Files.of(folder, reports=reports), language=language, stage=stage) as bloc:
        if bloc.refusals:  # of other stages, whose points the papers leave out
            show(bloc.refusals, language, is_scoring=False)
        return bloc


@frozen
class _Scorer:
    """Scores the bloc-years of one command; with *needs_results* it also warns of missing figures."""

    language: Language
    period: str | None
    is_province: bool
    needs_results: bool

    def standings(
        self, folder: Path, bloc: Bloc, stage: str | None, blocs: list[Bloc]
    ) -> Standings:
        """Score *bloc* at *stage*, or else at its deciding one; *blocs* are all those in the same papers."""
        period = self.period
        if self.is_province and bloc.covenant.themed:  # a movement has a calendar of its own
            period = None
            stage = _stage_of_movement(bloc, stage, blocs)
        standings = score(bloc, stage=_stage_of(bloc, stage, folder), period=period)
        if self.needs_results:
            _warn_of_gaps(standings, folder, self.language)
        return standings

    def previous_years(
        self, folders: Sequence[Path], years: list[Standings]
    ) -> Standings | list[Standings] | None:
        """Score the earlier years in *folders*, to compare with *years*: None, one alone, or a list of several."""
        scored = []
        # Each earlier year is scored at the stage that matches the year it is compared with.
        for folder, year in zip(folders, _compared_years(years, len(folders)), strict=False):
            last_year = as_source(_load(folder, self.language))
            stage = _stage_before(last_year, year.stage)
            scored.append(self.standings(folder, last_year, stage, blocs=[]))
        if len(scored) == 1:
            return scored[0]
        return scored or None


def _compared_years(years: list[Standings], count: int) -> Iterator[Standings]:
    """Return, in order, those of *years* with which *count* earlier years are compared.

    Unless every year has an earlier one, the movements are taken to have none.
    """
    if count != len(years):
        years = [year for year in years if not year.covenant.themed] or years
    return cycle(years)  # one folder of a province has an earlier year for each of its blocs


def _bloc_label(folder: Path, bloc: Bloc, language: Language) -> str:
    """Return the name of the office in *folder*, or else the folder as it was typed."""
    with suppress(SpecError):  # a fault there stops the bloc's own papers, and not the province's
        name = read_office(find_office_file(folder), bloc).name
        if name is not None:
            return name.in_(language)
    return str(folder)


def _stage_of(bloc: Bloc, wanted: str | None, folder: Path) -> str:
    """Return the *wanted* stage, or else the deciding one. An error says which folder it is about."""
    try:
        return choose_stage(bloc, wanted or bloc.deciding_stage)
    except ReportError as error:
        place = Span(str(folder), 1, 1, path="")
        raise ReportError([evolve(problem, span=place) for problem in error.diagnostics]) from None


def _stage_of_movement(movement: Bloc, wanted: str | None, blocs: list[Bloc]) -> str | None:
    """Return the stage at which to score a themed campaign for a province's papers; None means its deciding stage.

    *wanted* is the stage that the user asked for, and *blocs* are all those in the papers.
    """
    if wanted is None or find_stage(wanted, movement.stages) is None:
        return None  # it has its own calendar, and may be over at mid-year
    year_covenant = next((bloc.covenant for bloc in blocs if not bloc.covenant.themed), None)
    # The stages of a movement that began earlier are not those of this year, whatever their names.
    if year_covenant is not None and began_before(movement.covenant, year_covenant):
        # It has no deciding stage if it is unclear which of its stages is the last. Then the user's choice holds.
        return movement.deciding_stage or wanted
    return wanted


def _stage_before(last_year: Bloc, stage: str) -> str:
    """Return the stage of *last_year* to compare with this year's *stage*.

    A year's end is compared with whichever stage decided last year; otherwise both have the same stage.
    """
    deciding = last_year.deciding_stage
    if deciding is None or is_half_year(deciding) or is_half_year(stage):
        return stage
    return deciding


def _warn_of_gaps(standings: Standings, folder: Path, language: Language) -> None:
    """Warn if a year has no reports at all, or units whose results still wait for figures."""
    # A council's year may take all its figures from linked years, and then needs no reports.
    if not standings.bloc.reports and not standings.bloc.sources:
        show([diagnostic(NO_REPORTS, folder=folder)], language)
        return
    pending = 0
    for name, bloc in standings_by_bloc(standings).items():
        # A mid-year review leaves some criteria to the year's end. They are named, in case one was forgotten.
        if criteria := year_end_criteria(bloc):
            line = say("overview.review_only", language, name or folder, quoted_titles(criteria))
            sys.stderr.write(without_control_characters(line) + "\n")
        else:
            pending += sum(result.status is Status.PENDING for result in bloc)
    if pending:
        show([diagnostic(MISSING_FIGURES, folder=folder, count=pending)], language)


def _write_papers(
    writers: Mapping[str, Callable[[], bytes]],
    out: Path,
    prefix: str,
    language: Language,
    *,
    replace: bool,
) -> None:
    """Write into the folder *out* the papers whose file names begin with *prefix*."""
    names = [name for name in writers if name.startswith(prefix)]
    if not names:
        raise ReportError(unknown_name_diagnostic(UNKNOWN_PAPER, None, name=prefix, names=writers))
    make_folder(out)
    # Existing files come first, so that a refusal to replace one comes before any new file.
    names.sort(key=lambda name: not (out / name).exists())
    with backing_up(language) as backups:
        for name in track_progress(names, "writing"):
            _write_unless_different(out / name, writers[name](), backups, replace=replace)
            # A document is full of reference cycles, and commands seldom collect. Only new objects are visited.
            gc.collect(0)


def _write_unless_different(path: Path, data: bytes, backups: Backups, *, replace: bool) -> None:
    """Write a file. Without *replace*, refuse if a different one is there, into which somebody may have typed."""
    if not replace and path.is_file() and path.read_bytes() != data:
        raise ReportError(diagnostic(WOULD_REPLACE, file=path))
    write_document(path, data, backups)
    write(f"{path}\n")
