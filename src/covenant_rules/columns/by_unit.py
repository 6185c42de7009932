"""Score any table that a folder may hold: with the readers of `load`, and unit by unit.

This is the slow way, for tables that cannot be scored as columns; its result has the same shape.
As in columns, a wrong cell costs only its own unit the score.

*signed* is the bloc without reports, and a *member* is a unit's registration. A *signing* cell stands under `ranked`
or `target:…`, and so says what a registration would. A *form* is the covenant with one choice of indicators in its
slots; the *roll* knows each unit's form. A *span* is a place in a file.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from pathlib import Path

import polars as pl
from attrs import evolve

from covenant_rules.columns.cells import BadCell
from covenant_rules.columns.checks import replaced_target
from covenant_rules.columns.layout import EXACT, TOTAL, VETOES, Layout, layout_of
from covenant_rules.columns.names import MARKS, OF_A_NAME, Kind, Word
from covenant_rules.columns.outcome import Outcome, Request, warn_of_absent_units
from covenant_rules.columns.plausibility import percent_targets
from covenant_rules.columns.ranking import GROUP, RANKED, BlocNumbers
from covenant_rules.columns.results import folded_column, rounded_range
from covenant_rules.columns.roll import FORM, ID, SIGNED, Roll
from covenant_rules.columns.situations import NO_REASON
from covenant_rules.columns.tables import pick_stage
from covenant_rules.compiled.bloc import Bloc, Registration
from covenant_rules.compiled.one_target import settings_by_line
from covenant_rules.compiled.roster import roster_of
from covenant_rules.compiler.documents.in_memory import Given
from covenant_rules.compiler.target_check import missing_percent_sign_warning
from covenant_rules.files.reports.builder import attach_reports
from covenant_rules.files.reports.consistency import NO_BLOC
from covenant_rules.files.reports.mergers import CANNOT_BE_SCORED
from covenant_rules.files.reports.readers import read_reports
from covenant_rules.files.tabular.cells import BLOC, UNIT, Bundle, Cell, row_by_row
from covenant_rules.files.tabular.grid import Grid, cell_text
from covenant_rules.files.tabular.vocabulary import Vocabulary
from covenant_rules.formula.ends import HIGH_END_SUFFIX
from covenant_rules.formula.interval import Interval
from covenant_rules.formula.ranges import EVERY
from covenant_rules.formula.typed_numbers import has_percent_sign
from covenant_rules.scoring.cards import scorecard_of
from covenant_rules.scoring.evidence import evidence_of
from covenant_rules.scoring.scorecard import Scorecard, Status
from covenant_rules.text.diagnostics import (
    MAX_PROBLEMS,
    Diagnostic,
    NumberError,
    ReportError,
    Severity,
    Span,
)
from covenant_rules.text.language import Text
from covenant_rules.text.names import clean_name, name_key
from covenant_rules.text.stages import corrected_stages, find_stage, stage_key

OF_THE_BLOC = (CANNOT_BE_SCORED, NO_BLOC)


def score_by_unit(request: Request, source: Path | Given) -> Outcome:
    """Return the scores of the units that *source* has rows of, in the order in which they first appear.

    The table is read and checked like the reports of a folder. But where a folder would be refused whole for one
    wrong cell, here only that cell's unit goes without a score.

    Raises:
        ReportError: with the errors that are of the whole file, or of one of its columns.
    """
    # Read all cells, and find out which units they are about.
    problems: list[Diagnostic] = []
    bloc_without_reports = request.signed
    cells = list(row_by_row(read_reports(source, bloc_without_reports, problems, {})))
    ids_by_name = _units_named(bloc_without_reports, cells)
    registrations = _members(bloc_without_reports, ids_by_name)
    registration_columns = _signing_columns(request.roll)

    stage, counting_stages = _stages_to_score(request, cells)
    at_stage = [cell for key in counting_stages for cell in cells if stage_key(cell.stage) == key]

    # Cells such as targets amend the units' registrations, and all others are checked as reports. Only errors at the
    # stages that count cost a score.
    registration_cells = (
        cell for cell in at_stage if cell.measure in registration_columns and cell_text(cell.value)
    )
    registrations |= _signed_members(
        registrations, registration_cells, ids_by_name, request.roll, problems
    )
    reporting = _reporting_bloc(request, registrations, ids_by_name)
    bloc = attach_reports(reporting, _as_reported(cells, registration_columns), problems)
    errors = [
        (cell, error)
        for cell, error in cells_at_fault(problems, cells)
        if stage_key(cell.stage) in counting_stages
    ]

    # Score the units that have no error.
    bloc_by_unit = _blocs_of_listed_units(request, at_stage, ids_by_name)
    present = tuple(registrations[unit] for unit in bloc_by_unit if unit in registrations)
    bloc = evolve(bloc, covenant=request.roll.bloc.covenant, registrations=present)
    stage = find_stage(stage, bloc.stages) or stage
    refused = {unit for cell, _ in errors for unit in ids_by_name[cell.unit]}
    layout, scores = _score_accepted(request, bloc, stage, refused)
    rows = _with_scores(_heads(bloc, stage, bloc_by_unit, registrations), scores)

    # Gather what the caller is told beside the scores.
    warnings = [problem for problem in problems if problem.severity is Severity.WARNING]
    absent = pl.Series(
        [unit for unit in registrations if unit not in bloc_by_unit], dtype=pl.String
    )
    warnings += warn_of_absent_units(request.roll, absent, str(source))
    bad = tuple(bad_cell(cell, error, ids_by_name[cell.unit][0]) for cell, error in errors)
    has_blocs = rows[BLOC].count() > 0
    return Outcome(rows.lazy(), layout, has_blocs, bad, tuple(warnings))


def _signing_columns(roll: Roll) -> dict[str, Word]:
    words = roll.known.words
    return {name: word for name, word in words.items() if word.kind in (Kind.RANKED, Kind.TARGET)}


def _reporting_bloc(
    request: Request, members: Mapping[str, Registration], units: Mapping[str, tuple[str, ...]]
) -> Bloc:
    """Return the bloc of those *members* that the table names, or of all if units need no row.

    Unlike a folder, a table is ranked among the units that it has.
    """
    reporting = {unit for ids in units.values() for unit in ids}
    if request.scores_absent_units:
        reporting.update(members)
    kept = tuple(member for unit, member in members.items() if unit in reporting)
    # Without any registration, every name in the table would pass for a unit, so then all are kept.
    return evolve(request.signed, registrations=kept or request.signed.registrations)


def _score_accepted(
    request: Request, bloc: Bloc, stage: str, refused: set[str]
) -> tuple[Layout, pl.DataFrame]:
    """Score the units of *bloc* that are not *refused*, and return the layout and the rows, as columns would."""
    accepted = [member.unit for member in bloc.registrations if member.unit not in refused]
    cards = [scorecard_of(bloc, unit, stage) for unit in accepted]
    # Stated points may be any fraction, such as 25/3, so the results must then be written as text.
    has_stated_points = any(report.stated for report in bloc.at(stage).values())
    layout = layout_of(
        request.roll,
        words={},
        lines=request.lines,
        fractions=request.fractions or has_stated_points,
        decimals=request.decimals,
        estimates=False,
    )
    return _scores(layout, cards)


def _signed_members(
    members: Mapping[str, Registration],
    signing_cells: Iterable[Cell],
    units: Mapping[str, tuple[str, ...]],
    roll: Roll,
    problems: list[Diagnostic],
) -> dict[str, Registration]:
    """Return the registrations of the units for which the table gives targets or `ranked`, amended by those cells."""
    cells_by_unit: dict[str, list[Cell]] = {}
    for cell in signing_cells:
        for unit in members.keys() & units[cell.unit]:
            cells_by_unit.setdefault(unit, []).append(cell)
    # Units that chose different indicators have different targets. Without registrations, all have form 0.
    forms = dict(roll.table.select(ID, FORM).iter_rows())
    return {
        unit: _sign(members[unit], cells, roll, forms.get(unit, 0), problems)
        for unit, cells in cells_by_unit.items()
    }


def _blocs_of_listed_units(
    request: Request, cells: Iterable[Cell], units: Mapping[str, tuple[str, ...]]
) -> dict[str, str | None]:
    """Return the units that get a row of scores, in order, each with the bloc that its first cell names."""
    blocs: dict[str, str | None] = {}
    for cell in cells:
        for unit in units[cell.unit]:
            blocs.setdefault(unit, cell.bloc)
    if request.scores_absent_units:
        for member in request.signed.registrations:
            blocs.setdefault(member.unit, None)
    return blocs


def _units_named(signed: Bloc, cells: Iterable[Cell]) -> dict[str, tuple[str, ...]]:
    """Return for each name in the column of units the ids of the units whose score it bears on.

    That is mostly one id. A unit that was merged into others stands for these successors.
    """
    vocabulary = Vocabulary.of(signed)
    roster = roster_of(signed)
    unregistered: dict[str, str] = {}  # the first spelling of each unknown name serves as its id
    units = {}
    for name in dict.fromkeys(cell.unit for cell in cells):
        unit = vocabulary.unit(name) or unregistered.setdefault(name_key(name), clean_name(name))
        successors = roster.successors.get(unit, ())
        # A unit that handed on only a part of itself is still registered, and is scored beside its successors.
        is_only_former = successors and unit not in roster.registrations
        units[name] = successors if is_only_former else (unit, *successors)
    return units


def _members(signed: Bloc, units: Mapping[str, tuple[str, ...]]) -> dict[str, Registration]:
    """Return the registrations by unit; if nobody registered, a bare one for each unit of the table."""
    if signed.registrations:
        return dict(roster_of(signed).registrations)
    return {unit: Registration(unit, Text.same(unit)) for (unit,) in units.values() if unit}


def _stages_to_score(request: Request, cells: Sequence[Cell]) -> tuple[str, list[str]]:
    """Return the stage to score, and the keys of all stages whose cells count: any that it corrects, then its own."""
    corrects = request.year.corrects
    reported_stages = list(dict.fromkeys(cell.stage for cell in cells))
    stage = pick_stage(reported_stages, request.stage, corrects)
    return stage, [*reversed(corrected_stages(stage, corrects)), stage_key(stage)]


def _with_scores(units: pl.DataFrame, scores: pl.DataFrame) -> pl.DataFrame:
    """Return the rows of *units* beside their *scores*, which are null for a refused unit."""
    rows = units.join(scores, on=UNIT, how="left", maintain_order="left")
    # Without scores, the registration says whether a unit is ranked.
    return rows.with_columns(pl.coalesce(RANKED, SIGNED)).drop(SIGNED)


def _with_table_targets(
    member: Registration,
    table_targets: Mapping[tuple[str, str], tuple[Cell, Fraction]],
    problems: list[Diagnostic],
) -> Registration:
    """Return *member* with a table's targets in place of its own, and add warnings about that to *problems*."""
    targets = dict(member.targets)
    warning_by_column = {}  # a column may serve several lines, but is warned of once
    for key, (cell, value) in table_targets.items():
        for warning in replaced_target(targets.get(key), value):
            warning_by_column[cell.measure] = evolve(warning, span=cell.value_span)
        targets[key] = value
    problems += warning_by_column.values()
    return evolve(member, targets=targets)


def _sign(
    member: Registration, cells: Iterable[Cell], roll: Roll, form: int, problems: list[Diagnostic]
) -> Registration:
    """Return the registration *member*, amended by the unit's *cells* under `ranked` and `target:…`.

    A table may give these in place of a file of registrations. *form* numbers the unit's choice of indicators, which
    decides what targets it has. Errors and warnings are added to *problems*.
    """
    table_targets = {}
    for cell in cells:
        word = roll.own[form].read(cell.measure)
        if isinstance(word, Diagnostic):  # the column means nothing in this unit's form
            problems.append(evolve(word, span=cell.value_span))
            continue
        try:
            value = word.number(cell.value)
        except NumberError as error:
            problems += [evolve(problem, span=cell.value_span) for problem in error.diagnostics]
            continue
        # A table can take a unit out of the ranking, but cannot put it back in.
        if word.kind is Kind.RANKED:
            member = evolve(member, ranked=member.ranked and bool(value))
        else:
            table_targets[word.target] = (cell, value)
        # A target in per cent that is typed without its sign may have been meant in another scale.
        percent_target = percent_targets(roll.forms[form]).get(cell.measure)
        if percent_target and value > 0 and not has_percent_sign(cell_text(cell.value)):
            checker, criterion = percent_target
            sign_warning = missing_percent_sign_warning(
                checker, criterion, value, member.unit, None
            )
            if sign_warning is not None:
                problems.append(evolve(sign_warning, span=cell.value_span))
    return _with_table_targets(member, settings_by_line(roll.forms[form], table_targets), problems)


def _as_reported(cells: Iterable[Cell], signing: Mapping[str, Word]) -> Iterator[Cell]:
    """Yield *cells* so that the checks of a folder's reports accept what only a table allows.

    A report has no targets and no `ranked`, so the cells of those columns, *signing*, are emptied. And it must give a
    reason for each waiver, exemption or rejection, which a table need not, so a dash stands in.
    """
    marks = tuple(f"{mark}:" for mark in MARKS)
    for cell in cells:
        if cell.measure in signing:
            yield cell._replace(value=None)
        elif not cell.note and cell.measure.startswith(marks) and cell_text(cell.value):
            yield cell._replace(note=NO_REASON)
        else:
            yield cell


def _spans_of(cell: Cell) -> list[Span]:
    """Return the places in the file at which an error about *cell* may point."""
    origin = cell.origin
    spans = [cell.value_span, cell.unit_span]  # its value, and its unit's name
    is_in_long_table = origin.unit_column and origin.measure_column
    if is_in_long_table:
        spans.append(cell.measure_span)  # its measure's name
    if origin.lists_tasks and isinstance(origin.grid, Grid):  # any cell in the row of a task
        spans += [origin.grid.span(cell.row, n) for n in origin.grid.filled_columns(cell.row)]
    return spans


def cells_at_fault(
    problems: Iterable[Diagnostic], cells: Iterable[Cell]
) -> list[tuple[Cell, Diagnostic]]:
    """Return each error among *problems* with the cell that it is about, so that only that unit is refused.

    An error knows only its place in the file, so the cells are looked up by their places.

    Raises:
        ReportError: some error is about the whole file, a column or the bloc, so no unit can be scored.
    """
    errors = [problem for problem in problems if problem.severity is Severity.ERROR]
    lines = {error.span.line for error in errors if error.span}
    by_span: dict[object, Cell] = {}
    for cell in _on_lines(cells, lines):
        for span in _spans_of(cell):
            by_span.setdefault(span, cell)

    def is_general(error: Diagnostic) -> bool:
        cell = by_span.get(error.span)
        if cell is None or error.code in OF_THE_BLOC:
            return True
        # A wrong name in a wide table is of the whole column, though a frame's header shares its first row's span.
        return error.code in OF_A_NAME and not cell.origin.measure_column

    if any(map(is_general, errors)):
        raise ReportError(list(dict.fromkeys(errors))[:MAX_PROBLEMS])
    return [(by_span[error.span], error) for error in errors]


def _on_lines(cells: Iterable[Cell], lines: set[int]) -> Iterator[Cell]:
    """Yield the single cells on some *lines*; a `Bundle` of many cells is taken apart only if it has such a line."""
    if not lines:
        return
    for cell in cells:
        if not isinstance(cell.value, Bundle):
            if cell.row in lines:
                yield cell
        elif not lines.isdisjoint(cell.value.rows):
            yield from (single for single in cell.value.cells() if single.row in lines)


def bad_cell(cell: Cell, error: Diagnostic, unit: str) -> BadCell:
    """Return the cell that an *error* is about, as one that costs *unit* its score."""
    row = cell.row - (cell.origin.header_row or 0)
    is_about_unit_name = error.span == cell.unit_span and cell.unit_span != cell.value_span
    if is_about_unit_name:
        return BadCell(row, UNIT, cell.unit, error, unit or None)
    # A task is a whole row, and has no single value to show.
    value = None if cell.origin.lists_tasks else cell.value
    return BadCell(row, cell.measure, value, error, unit or None)


def _heads(
    bloc: Bloc,
    stage: str,
    named_blocs: Mapping[str, str | None],
    members: Mapping[str, Registration],
) -> pl.DataFrame:
    """Return the columns that stand before the scores: each unit, its bloc, and whether it would be ranked."""
    evidence = evidence_of(bloc, stage)
    rows = []
    for unit, bloc_name in named_blocs.items():
        # An unknown unit is refused, but still gets its row, in the bloc that the table names.
        member = members.get(unit) or Registration(unit, Text.same(unit), bloc=bloc_name)
        rows.append((unit, evidence.bloc_of(member), member.ranked))
    heads = pl.DataFrame(rows, {UNIT: pl.String, BLOC: pl.String, SIGNED: pl.Boolean}, orient="row")
    return heads.with_columns(pl.Series(GROUP, BlocNumbers(heads[BLOC]).of(heads[BLOC])))


def _fit_decimals(ranges: Iterable[Interval], decimals: int) -> bool:
    """Say whether all ends of *ranges* can be written exactly with so many *decimals*."""
    ends = (end for limit in ranges for end in (limit.low, limit.high) if end is not None)
    return all(10**decimals % end.denominator == 0 for end in ends)


def _scores(layout: Layout, cards: Sequence[Scorecard]) -> tuple[Layout, pl.DataFrame]:
    """Return a row of scores for each of *cards*, as columns would give it, and the layout of those rows.

    The *layout* says how many decimals each result has. If some value does not fit them, as after a merger of units,
    that column becomes text, and the returned layout says so.
    """
    places = dict(layout.places)
    ends = {VETOES: pl.Series([" ".join(card.vetoes) for card in cards], dtype=pl.String)}
    for name, decimals in layout.places.items():
        ranges = [_result(card, name) for card in cards]
        if name in layout.roundings:
            # A range is rounded only for the total that ranks compare. Other results stay unknown until they are one
            # number.
            rounding = layout.roundings[name]
            ranges = [rounded_range(limit, *rounding, if_settled=name != EXACT) for limit in ranges]
        if decimals is not None and not _fit_decimals(ranges, decimals):
            places[name] = None  # which stands for text
        # A result is a range while a figure is missing, so it has a column for each end.
        ends[name] = folded_column([limit.low for limit in ranges], places[name])
        ends[name + HIGH_END_SUFFIX] = folded_column([limit.high for limit in ranges], places[name])
    layout = evolve(layout, places=places)
    statuses = pl.Series([card.status.value for card in cards], dtype=pl.String)
    rows = layout.rows(
        pl.DataFrame(ends),
        unclassified=statuses == Status.NOT_CLASSIFIED.value,
        ranked=statuses != Status.EXCLUDED.value,
    )
    return layout, rows.hstack([pl.Series(UNIT, [card.unit for card in cards], pl.String)])


def _result(card: Scorecard, name: str) -> Interval:
    """Return the range of a result such as `total`, `points:CONTENT`, `line:LINE` or `tie:0`, the first tie-breaker."""
    kind, _, key = name.partition(":")
    match kind:
        case "points":
            return card.contents[key].points
        case "line":
            return card.lines.get(key, EVERY)
        case "tie":
            return card.ties[int(key)]
    overall = {
        TOTAL: card.total,
        EXACT: card.unrounded,
        "bonus": card.bonus,
        "penalty": card.penalty,
    }
    return overall[name]
