"""`covenant-rules explain`: the account of one unit, every point of it."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated, Any, Literal

from cyclopts import Parameter, validators

from covenant_rules.account.awaited import awaited_data_notes
from covenant_rules.analysis.gains import compute_gains as find_gains
from covenant_rules.analysis.goals import Goal, seek_goal
from covenant_rules.analysis.reasons import find_loss_reasons as find_reasons
from covenant_rules.cli.blocs import opened
from covenant_rules.cli.options import Folder, Lang, Reports, Stage
from covenant_rules.cli.screen import (
    CLEAN,
    backing_up,
    document_language,
    fitted,
    language_of,
    write,
)
from covenant_rules.compiled.bloc import Bloc, resolve_title_to_id, unknown_unit_error
from covenant_rules.files.office import find_office_file, read_office
from covenant_rules.files.year_files import Files
from covenant_rules.formula.quantity import number_from_text
from covenant_rules.office.backups import write_document
from covenant_rules.output.atomic_write import check_writable
from covenant_rules.output.data.analysis import gains_data, goal_data, reasons_data
from covenant_rules.output.data.standings import json_document
from covenant_rules.output.wording.advice import (
    gains_section,
    goal_section,
    reasons_sections,
    render_sections,
)
from covenant_rules.output.wording.ties import ties_by_unit
from covenant_rules.scoring.score import score
from covenant_rules.scoring.standing import Standings
from covenant_rules.scoring.subtotals import criteria_of
from covenant_rules.text.diagnostics import ReportError, diagnostic, did_you_mean
from covenant_rules.text.language import Language, word

WORD = ".docx"
PAGE = ".html"


def explain_command(  # noqa: PLR0913  (one argument is one option of the command line)
    path: Folder,
    unit: str,
    *,
    criterion: str | None = None,
    stage: Stage = None,
    reports: Reports = None,
    arithmetic: bool = False,
    notes: bool = False,
    gains: bool = False,
    goal_rank: Annotated[int | None, Parameter(validator=validators.Number(gte=1))] = None,
    goal_total: str | None = None,
    goal_class: str | None = None,
    reasons: bool = False,
    out: Path | None = None,
    templates: Path | None = None,
    format: Literal["text", "markdown", "json", "html"] = "text",  # noqa: A002
    lang: Lang = None,
) -> int:
    """Explain every point of one unit.

    Example: covenant-rules explain specs/kien-giang/khoi-1/2017-illustration cong-an-tinh

    Parameters
    ----------
    unit
        The unit, by its id or its name.
    criterion
        Only this content or criterion.
    arithmetic
        Every step of the arithmetic, with file and line of each figure, instead of sentences.
    notes : bool
        Show the note on each figure, in text, markdown or json.
    gains
        Show how to gain a point and the next rank.
    goal_rank
        Show how the unit could reach this rank.
    goal_total
        Show how the unit could reach this total.
    goal_class
        Show how the unit could reach this class or a better one.
    reasons
        Show where points were lost, compared with the standard and the best unit.
    out
        A Word document (.docx) to be signed, or a page (.html).
    templates
        A folder of the office's own Word templates.
    format
        text or markdown for people, json for programs; html is a page of its own, with all advice.
    """
    language = language_of(lang)
    _check_notes(notes=notes, is_paper=out is not None or format == "html")
    with opened(
        Files.of(path, reports=reports), language=language, doubts=format == "html"
    ) as bloc:
        standings = score(bloc, stage=stage)
    unit = _known_unit(standings, unit)
    _check_node(bloc, criterion)
    if out is not None:
        _write_file(out, standings, unit, document_language(lang), path, templates)
        return CLEAN
    result, goals = standings[unit], list[Goal]()
    place = result.position.rank
    if gains and format != "html" and place is not None and place > 1:
        goals.append(Goal(rank=place - 1))
    if goal_rank is not None:
        goals.append(Goal(rank=goal_rank))
    if goal_total is not None:
        goals.append(Goal(total=number_from_text(goal_total)))
    if goal_class is not None:
        goals.append(Goal(class_id=_class(bloc, goal_class)))
    sought = [seek_goal(standings, unit, goal) for goal in dict.fromkeys(goals)]
    if format == "html":
        from covenant_rules.output.html.page import Scope, render_page  # noqa: PLC0415  (an extra)

        write(render_page(standings, language, Scope(unit, criterion, sought)).decode())
        return CLEAN
    sections = []
    ledger = result.ledger
    data: dict[str, Any] = ledger.to_dict(notes=notes)
    if gains:
        found = find_gains(bloc, result.card)
        sections.append(gains_section(found, result.card))
        data["gains"] = gains_data(found)
    if sought:
        sections += (goal_section(goal, bloc, result.card) for goal in sought)
        data["goal"] = [goal_data(one) for one in sought]
    if reasons:
        cards = {one.card.unit: one.card for one in standings}
        lost = find_reasons([*cards.values()], unit)
        sections += reasons_sections(lost, cards)
        data["reasons"] = reasons_data(lost)
    if format == "json":
        write(json_document(data))
    else:
        account = ledger.text if format == "text" else ledger.markdown
        told = account(language, criterion, arithmetic=arithmetic, notes=notes)
        remarks = [word("sentences.arithmetic")] if arithmetic else []
        remarks += [
            *ties_by_unit(standings).get(unit, ()),
            *awaited_data_notes(bloc, [result.card]),
        ]
        told += "".join(f"{remark.in_(language)}\n" for remark in remarks)
        told += render_sections(sections, format, language)
        write(fitted(told) if format == "text" else told)
    return CLEAN


def _known_unit(standings: Standings, name: str) -> str:
    """Return the id of the unit with that id or title."""
    units = {result.card.unit: result.card.title for result in standings}
    unit = resolve_title_to_id(name, units)
    if unit not in units:
        raise ReportError(unknown_unit_error(unit, units))
    return unit


def _check_notes(*, notes: bool, is_paper: bool) -> None:
    """Refuse to leave out the notes that were asked for (E574)."""
    if notes and is_paper:
        raise ReportError(diagnostic("E574"))


def _check_node(bloc: Bloc, name: str | None) -> None:
    """Refuse the id of a content or criterion that the covenant does not have (E515)."""
    nodes = bloc.covenant.nodes
    if name is not None and name not in nodes and not criteria_of(bloc.covenant, name):
        near = did_you_mean(name, nodes)
        raise ReportError(diagnostic("E515", node=name, nodes=", ".join(nodes), suggestion=near))


def _write_file(
    out: Path,
    standings: Standings,
    unit: str,
    language: Language,
    folder: Path,
    templates: Path | None,
) -> None:
    if out.suffix.lower() not in (WORD, PAGE):
        raise ReportError(diagnostic("E561", file=out, kinds=f"{WORD}, {PAGE}", suggestion=WORD))
    check_writable(out)
    if out.suffix.lower() == PAGE:
        from covenant_rules.output.html.page import Scope, render_page  # noqa: PLC0415

        data = render_page(standings, language, Scope(unit))
    else:
        from covenant_rules.office.docx.year import Year  # noqa: PLC0415
        from covenant_rules.office.papers import read_templates, unit_paper  # noqa: PLC0415

        office = read_office(find_office_file(folder), standings.bloc)
        own_templates = {} if templates is None else read_templates(templates)
        data = unit_paper(Year(standings, language, office, own_templates), unit)
    with backing_up(language) as backups:
        write_document(out, data, backups)
    write(f"{out}\n")


def _class(bloc: Bloc, name: str) -> str:
    """Return *name*, which must be the id of a class of the policy (else E895 or E870)."""
    if bloc.awards is None:
        raise ReportError(diagnostic("E895"))
    known = [one.id for one in bloc.awards.classes]
    if name not in known:
        names, near = ", ".join(known) or "—", did_you_mean(name, known)
        what = word("files.what_class")
        raise ReportError(diagnostic("E870", what=what, name=name, names=names, suggestion=near))
    return name
