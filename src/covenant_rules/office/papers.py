"""Which papers a year has, and the public way to get them."""

from __future__ import annotations

import logging
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import partial
from os import PathLike
from pathlib import Path

from attrs import evolve

from covenant_rules.compiler.documents.problems import read_data
from covenant_rules.files.office import Body, OfficeSource, read_office
from covenant_rules.office.docx.account import write_account
from covenant_rules.office.docx.covenant import write_covenant
from covenant_rules.office.docx.minutes import write_minutes
from covenant_rules.office.docx.notices import Notices
from covenant_rules.office.docx.proposal import write_proposal
from covenant_rules.office.docx.report import write_report
from covenant_rules.office.docx.staff_forms import write_form_01, write_form_02
from covenant_rules.office.docx.summary import write_summary
from covenant_rules.office.docx.template_builder import TEMPLATES
from covenant_rules.office.docx.year import Year
from covenant_rules.office.xlsx.standings import standings_workbook
from covenant_rules.output.file_names import file_stems
from covenant_rules.output.wording.last_year import linked_year_before, same_months_of
from covenant_rules.output.wording.tables import standings_by_bloc
from covenant_rules.scoring.score import score
from covenant_rules.scoring.standing import Standings
from covenant_rules.text.arguments import require_type
from covenant_rules.text.diagnostics import (
    Diagnostic,
    ReportError,
    Span,
    diagnostic,
    render_diagnostics,
    unknown_name_diagnostic,
)
from covenant_rules.text.language import Language, environment_language
from covenant_rules.text.stages import is_half_year

SHOWING_AWARDS = ("bao-cao-tong-ket", "bien-ban", "to-trinh", "xep-hang")
UNKNOWN_TEMPLATE = "E564"
NO_TEMPLATES = "E565"
PREVIOUS_OF_SEVERAL = "E568"
PREVIOUS_OF_OTHER_MONTHS = "W499"
Writers = dict[str, Callable[[], bytes]]
YearsBefore = Mapping[int, Standings]  # by the `id` of this year's bloc, which is slow to hash


def papers(  # noqa: PLR0913  (all but the first are optional keywords)
    standings: Standings | Sequence[Standings],
    *,
    office: str | PathLike[str] | Mapping[str, object] | None = None,
    previous: Standings | Sequence[Standings | None] | None = None,
    templates: str | PathLike[str] | None = None,
    language: Language = "vi",
    unpublished: Sequence[str] = (),
    outdated: Sequence[str] = (),
    warnings: list[Diagnostic] | None = None,
) -> Mapping[str, bytes]:
    """Return the papers of a year by file name; each is written when it is looked up.

    Warnings that can affect the results are logged; unless logging is configured, they appear on stderr.

    Args:
        standings: what `score` returned. Those of several covenants give the province's summary and proposal.
            A themed movement that outlasts the year is provisional there, and stays out of the proposal.
        office: the heading and the signers: `office.yaml`, the folder that holds it, or its values.
        previous: the standings of the year before, which the report compares with; by default the linked one.
            For several standings, or for the blocs of a province, give one or None for each, in their order;
            themed movements may be left out.
        templates: a folder of Word templates that replace those of the same name.
        language: `vi` or `en`.
        unpublished: the names of blocs that have no results yet, which the summary says it lacks.
        outdated: the names of blocs whose results rest on a source that has been replaced, as the summary says.
        warnings: receives the warnings about a paper when it is looked up; they are then not logged.

    Raises:
        SpecError: the office cannot be read.
        ReportError: a template is wrong; that is known only when its paper is looked up.

    >>> import covenant_rules as cr
    >>> standings = cr.score(cr.load("specs/kien-giang/cum-1/2017-illustration"))
    >>> files = cr.papers(standings, office={"name": "Cụm thi đua số 1", "place": "An Minh"})
    >>> list(files)
    ['giao-uoc.docx', 'bao-cao-tong-ket.docx', 'bien-ban.docx', 'to-trinh.docx', 'xep-hang.xlsx']
    >>> files["to-trinh.docx"][:2]
    b'PK'
    """
    notices = Notices()
    writers = paper_writers(
        standings,
        office=office,
        previous=previous,
        templates=templates,
        language=language,
        notices=notices,
        caveats={"unpublished": _names(unpublished), "outdated": _names(outdated)},
    )
    return _Papers(writers, notices, _log if warnings is None else warnings.extend)


def _names(given: Sequence[str]) -> list[str]:
    return [given] if isinstance(given, str) else list(given)


def paper_writers(  # noqa: PLR0913  (those of `papers`, and what the command adds)
    standings: Standings | Sequence[Standings],
    *,
    office: OfficeSource,
    previous: Standings | Sequence[Standings | None] | None,
    templates: str | PathLike[str] | None,
    language: Language,
    notices: Notices,
    labels: Sequence[str] = (),
    caveats: Mapping[str, Sequence[str]] | None = None,
) -> Writers:
    """Return what writes each of `papers`.

    Blocs whose covenants have the same title are called by their *labels*. *caveats* has the names for each
    sentence of the summary about missing or outdated results, by the key of that sentence.
    """
    several = list(standings) if isinstance(standings, Sequence) else [standings]
    if not several:
        raise ValueError("`standings` is empty; wanted is what `score` returned")
    if language not in ("vi", "en"):
        raise ValueError(f"`language` is {language!r}; wanted is 'vi' or 'en'")
    for scored in several:
        require_type(scored, Standings, "standings")
    earlier = _years_before(several, previous)
    for scored in several:
        _log_warnings(scored.bloc.warnings)
    issuer = read_office(office, *(scored.bloc for scored in several))
    own_templates = {} if templates is None else read_templates(Path(templates))
    years = [Year(scored, language, issuer, own_templates, notices=notices) for scored in several]
    if labels:
        years = [evolve(year, label=label) for year, label in zip(years, labels, strict=True)]
    years = [_compared(year, earlier) for year in years]
    years.sort(key=lambda year: year.is_movement)  # the first one dates the papers
    first = years[0]
    if not first.is_movement:
        years = [evolve(one, beside=first.standings) if one.is_movement else one for one in years]
    notes = [first.say(key, "; ".join(names)) for key, names in (caveats or {}).items() if names]
    blocs = _distinct(bloc for year in years for bloc in _blocs(year))
    writers = _year_writers(first, blocs) if isinstance(standings, Standings) else {}
    if not writers or (len(blocs) > 1 and first.body is not Body.STAFF):
        council = evolve(first, office=evolve(issuer, kind=Body.COUNCIL))
        writers["tong-hop.docx"] = partial(_write_summary, council, years, earlier, notes)
        if not council.is_interim:
            writers["to-trinh.docx"] = partial(write_proposal, council, blocs)
    elif _members(first.standings) or issuer.kind is Body.COUNCIL:
        writers["tong-hop.docx"] = partial(_write_summary, first, years, earlier, notes)
    for name, write in writers.items():
        if name.startswith(SHOWING_AWARDS):
            writers[name] = partial(_write_with_warnings, write, years)
    return writers


def _write_with_warnings(write: Callable[[], bytes], years: Sequence[Year]) -> bytes:
    """Return a paper that shows the awards of *years*, and note the warnings about them."""
    for year in years:
        if not year.is_interim and year.conclusions is not None:
            for warning in year.conclusions.warnings:
                year.notices.note(warning)
    return write()


def _years_before(
    several: Sequence[Standings], previous: Standings | Sequence[Standings | None] | None
) -> YearsBefore:
    """Return the results that a caller gave for the year before each of *several*, and of their members."""
    if previous is None:
        return {}
    given = list(previous) if isinstance(previous, Sequence) else [previous]
    for before in given:
        if before is not None:
            require_type(before, Standings, "previous")
    if len(given) != len(several):
        several = [scored for scored in several if not scored.covenant.themed] or several
    if len(several) == 1 and not isinstance(previous, Standings):
        several = list(_members(several[0]).values()) or several
    if len(given) != len(several):
        raise ReportError(diagnostic(PREVIOUS_OF_SEVERAL, blocs=len(several), given=len(given)))
    earlier = {}
    for now, before in zip(several, given, strict=True):
        if before is None:
            continue
        earlier[id(now.bloc)] = before
        members_before = _members(before)
        for name, member in _members(now).items():
            if name in members_before:
                earlier[id(member.bloc)] = members_before[name]
    return earlier


def _compared(year: Year, earlier: YearsBefore) -> Year:
    """Return *year* with the same months of the year before: as given, or else as linked."""
    standings = year.standings
    previous = earlier.get(id(standings.bloc))
    if previous is not None:
        previous = _comparable(previous, standings.stage)
    return evolve(year, previous=previous or linked_year_before(standings))


def _comparable(previous: Standings, stage: str) -> Standings | None:
    """Return `same_months_of` of the results that a caller gave, and tell the caller if there are none."""
    comparable = same_months_of(previous, stage)
    if comparable is None:
        _log_warnings([diagnostic(PREVIOUS_OF_OTHER_MONTHS, found=previous.stage, stage=stage)])
    return comparable


def _log_warnings(warnings: Sequence[Diagnostic]) -> None:
    """Tell whoever prints official papers of the doubts about their figures.

    They are logged, not issued by `warnings.warn`, which would stop a program that turns warnings into errors.
    """
    _log([warning for warning in warnings if warning.affects_results])


def _log(warnings: Sequence[Diagnostic]) -> None:
    for text in render_diagnostics(warnings, environment_language()):
        logging.getLogger(__name__).warning("%s", text)


def unit_paper(year: Year, unit: str) -> bytes:
    """Return what one unit signs: form 02 of a civil servant, else its account."""
    write = write_form_02 if year.body is Body.STAFF else write_account
    return write(year, unit)


def read_templates(folder: Path) -> dict[str, tuple[bytes, str]]:
    """Return the templates of *folder* with their paths; one under a wrong name is never passed over."""
    known = {f"{name}.docx": name for name in TEMPLATES}
    templates = {}
    for path in sorted(folder.iterdir()) if folder.is_dir() else ():
        name = path.name.lower()
        if name.startswith(("~", ".")) or not name.endswith((".docx", ".doc", ".dotx", ".odt")):
            continue
        if name not in known:
            raise ReportError(
                unknown_name_diagnostic(
                    UNKNOWN_TEMPLATE, Span(str(path), 1, 1), name=path.name, names=known
                )
            )
        templates[known[name]] = (read_data(path, str(path)), str(path))
    if not templates:
        raise ReportError(diagnostic(NO_TEMPLATES, folder=folder))
    return templates


def _blocs(year: Year) -> list[Year]:
    return [
        evolve(year, standings=part, bloc=name, whole=year)
        for name, part in standings_by_bloc(year.standings).items()
    ]


def _distinct(blocs: Iterable[Year]) -> list[Year]:
    """Return each bloc once, though it was given twice, or both alone and in its province."""
    distinct: dict[object, tuple[Year, Year]] = {}
    for labelled in blocs:
        bloc = evolve(labelled, label="") if labelled.label else labelled
        units = frozenset((result.unit, result.title) for result in bloc.standings)
        time = (bloc.years, bloc.dates) if bloc.is_movement else bloc.years
        key = (bloc.standings.covenant.id, bloc.bloc_name, time, bloc.is_interim, units)
        _, first = distinct.setdefault(key, (bloc, labelled))
        if first is not labelled and _totals_and_ranks(first) != _totals_and_ranks(labelled):
            bloc.notices.note_other_copy(first.bloc_name, labelled.bloc_name)
    names = Counter(bloc.bloc_name for bloc, _ in distinct.values())
    return [
        bloc if names[bloc.bloc_name] == 1 else labelled for bloc, labelled in distinct.values()
    ]


def _totals_and_ranks(bloc: Year) -> dict[str, object]:
    return {result.unit: (result.card.total, result.rank) for result in bloc.standings}


def _members(standings: Standings) -> dict[str, Standings]:
    """Return the sources from which a province takes its units. A movement that does so is no province."""
    if standings.covenant.themed:
        return {}
    links = standings.bloc.links
    return {name: links.standings[name] for name in links.member_blocs if name in links.standings}


def _write_summary(
    council: Year, years: Sequence[Year], earlier: YearsBefore, caveats: Sequence[str]
) -> bytes:
    """Return the summary of *years*, in which a province stands for its blocs."""
    covenants = []
    provinces = []
    for year in years:
        members = _members(year.standings)
        stage = year.standings.stage
        if not members:
            covenants.append(year)
        elif is_half_year(stage) and not all(is_half_year(bloc.stage) for bloc in members.values()):
            # Its links take the year's end, so its own awards are not of these months.
            members = {name: same_months_of(bloc, stage) or bloc for name, bloc in members.items()}
        else:
            provinces.append(year)
        for name, member in members.items():
            covenants.append(_compared(evolve(year, standings=member, label=name), earlier))
    blocs = _distinct(bloc for year in covenants if not year.is_movement for bloc in _blocs(year))
    movements = _distinct(year for year in covenants if year.is_movement)
    write = partial(write_summary, council, blocs, _distinct(provinces), movements, caveats)
    return _write_with_warnings(write, [*covenants, *provinces])


def _year_writers(year: Year, blocs: Sequence[Year]) -> Writers:
    writers: Writers = {}
    stems = file_stems([bloc.bloc for bloc in blocs])
    for bloc in blocs:
        suffix = f"-{stems[bloc.bloc]}" if bloc.bloc else ""
        for name, write in _bloc_writers(bloc):
            writers[f"{name}{suffix}.docx"] = partial(write, bloc)
    writers["xep-hang.xlsx"] = partial(
        standings_workbook, year.standings, year.language, year.office
    )
    if year.body is Body.STAFF:
        for unit, stem in file_stems(
            [registration.unit for registration in year.registrations]
        ).items():
            writers[f"mau-01-{stem}.docx"] = partial(write_form_01, year, unit)
            if not year.is_interim:
                writers[f"mau-02-{stem}.docx"] = partial(write_form_02, year, unit)
    return writers


def _bloc_writers(year: Year) -> Iterator[tuple[str, Callable[[Year], bytes]]]:
    bloc = year.standings.bloc
    # The units of a province signed the covenants of their blocs, and its report is the summary.
    if year.body is not Body.STAFF and (year.is_movement or not bloc.links.member_blocs):
        if not year.is_partial:
            yield "giao-uoc", write_covenant
        for stage in bloc.stages:
            if is_half_year(stage) and not year.is_interim:
                yield "bao-cao-so-ket", partial(_write_earlier_report, stage)
        yield "bao-cao-so-ket" if year.is_interim else "bao-cao-tong-ket", write_report
    yield "bien-ban", write_minutes
    if bloc.awards is None:
        has_awards = year.body is not Body.STAFF and not year.is_interim
    else:
        has_awards = any(not rule.elected for rule in bloc.awards.awards)
    if has_awards:
        yield "to-trinh", write_proposal


def _write_earlier_report(stage: str, year: Year) -> bytes:
    """Return the mid-year report of a year that has ended; half a year is compared with half a year only."""
    standings = standings_by_bloc(score(year.standings.bloc, stage=stage))[year.bloc]
    previous = None
    if year.previous is not None:
        previous = same_months_of(year.previous, stage)
    return write_report(evolve(year, standings=standings, previous=previous, whole=None))


class _Papers(Mapping[str, bytes]):
    """Keeps no file: an agency may have ten thousand."""

    def __init__(
        self, writers: Writers, notices: Notices, warn: Callable[[Sequence[Diagnostic]], None]
    ) -> None:
        self._warn = warn
        self._notices = notices
        self._writers = writers

    def __getitem__(self, name: str) -> bytes:
        paper = self._writers[name]()
        self._warn(self._notices.take())
        return paper

    def __contains__(self, name: object) -> bool:
        return name in self._writers

    def __iter__(self) -> Iterator[str]:
        return iter(self._writers)

    def __len__(self) -> int:
        return len(self._writers)

    def __repr__(self) -> str:
        return f"<papers: {', '.join(self)}>"
