"""Score any table that a folder may hold: with the readers of `load`, and unit by unit.

This is the slow way. As in columns, a wrong cell costs only its own unit the score, and the result has the same shape.

The *registration columns* are `ranked` and `target:…`, which say what a registration would. `ids_by_name` has for each
name in the table the ids of the units that it stands for: mostly one, but the successors of a merged unit.
A `Span` is a place in a file.
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from pathlib import Path
from typing import NamedTuple

import polars as pl
from attrs import evolve

from covenant_rules._common.diagnostics import Diagnostic, NumberError, Severity, diagnostic
from covenant_rules._common.language import Text
from covenant_rules._common.names import clean_name, name_key
from covenant_rules._common.refusals import without_other_stages
from covenant_rules._common.stages import corrected_stages, find_stage, stage_key
from covenant_rules._compiler.documents.in_memory import Given
from covenant_rules._compiler.target_check import missing_percent_sign_warning
from covenant_rules._engine.compiled.bloc import Bloc, Registration
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.one_target import settings_by_line
from covenant_rules._engine.compiled.roster import roster_of
from covenant_rules._engine.formula.ends import HIGH_END_SUFFIX
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.ranges import EVERY
from covenant_rules._engine.formula.typed_numbers import has_percent_sign
from covenant_rules._engine.scoring.cards import scorecard_of
from covenant_rules._engine.scoring.evidence import evidence_of
from covenant_rules._engine.scoring.scorecard import Scorecard, Status
from covenant_rules._engine.scoring.term_blocs import bloc_of_periods, registrations_for_term
from covenant_rules._engine.scoring.unconfirmed import require_confirmed
from covenant_rules._frames.checking.checks import replaced_target_warning
from covenant_rules._frames.checking.plausibility import percent_targets
from covenant_rules._frames.checking.refused_cells import bad_cell, cells_at_fault
from covenant_rules._frames.exact.results import fraction_column, rounded_range
from covenant_rules._frames.outcome import Outcome, Request, warn_of_absent_units
from covenant_rules._frames.pivoting.namesakes import (
    NAMESAKE_NUMBER,
    NumberedCells,
    number_namesakes,
    unnumbered,
    without_numbers,
)
from covenant_rules._frames.reading.cells import BadCell
from covenant_rules._frames.reading.names import OF_THE_YEAR, YES_NO_KINDS, ColumnMeaning, Kind
from covenant_rules._frames.reading.situations import NO_REASON
from covenant_rules._frames.reading.spellings import bloc_numbers
from covenant_rules._frames.reading.unit_registry import COMPETES, UNIT_ID, VARIANT, UnitRegistry
from covenant_rules._frames.scores.layout import (
    EXACT_TOTAL,
    SETTLED_TOTAL,
    TOTAL,
    VETOES,
    Layout,
    layout_of,
)
from covenant_rules._frames.scores.ranking import BLOC_NUMBER, RANKED
from covenant_rules._frames.tables import pick_stage
from covenant_rules._load.report_files import read_reports
from covenant_rules._load.reports.absent_zeros import ABSENT_ZERO
from covenant_rules._load.reports.builder import attach_reports
from covenant_rules._load.reports.drafts import BLANK_UNIT
from covenant_rules._load.reports.likely_slips import SELF_SCORE_DIFFERS
from covenant_rules._load.reports.special_rows import REPORTED_TWICE
from covenant_rules._load.tabular.cells import BLOC, UNIT, Cell, row_by_row
from covenant_rules._load.tabular.grid import Grid, cell_text
from covenant_rules._load.tabular.vocabulary import Vocabulary

IdsByName = Mapping[str, tuple[str, ...]]


def score_by_unit(request: Request, source: Path | Given) -> Outcome:
    """Return the scores of the units that *source* has rows of, in the order in which they first appear.

    The table is read and checked like the reports of a folder. But where a folder would be refused whole for one
    wrong cell, here only that cell's unit goes without a score.

    Raises:
        ReportError: with the errors that are of the whole file, or of one of its columns.
    """
    table = _read_and_check(request, source)
    registrations = table.registrations
    # The reports were checked against the whole year, but the request may score only one period.
    bloc = evolve(table.bloc, covenant=request.registry.bloc.covenant)
    if request.period is not None:
        bloc = bloc_of_periods(bloc) or bloc
        in_term = registrations_for_term(bloc.covenant, tuple(registrations.values()))
        registrations = dict(zip(registrations, in_term, strict=True))
    listed = tuple(registrations[unit] for unit in table.listed_units if unit in registrations)
    bloc = evolve(bloc, registrations=listed)
    stage = find_stage(table.stage, bloc.stages) or table.stage
    layout, scores = _score_accepted(request, bloc, stage, table.refused_units)
    rows = _with_scores(_unit_columns(bloc, stage, table.listed_units, registrations), scores)
    rows = rows.with_columns(pl.col(UNIT).str.replace(NAMESAKE_NUMBER, ""))

    absent = [unit for unit in registrations if unit not in table.listed_units]
    absent_units = pl.Series(absent, dtype=pl.String)
    warnings = (*table.warnings, *warn_of_absent_units(absent_units, str(source)))
    has_blocs = rows[BLOC].count() > 0
    return Outcome(rows.lazy(), layout, has_blocs, table.bad, tuple(map(unnumbered, warnings)))


class _CheckedTable(NamedTuple):
    """A table that was read like the reports of a folder."""

    bloc: Bloc  # with its reports
    stage: str  # the one to score
    registrations: Mapping[str, Registration]  # by unit, amended by the table
    listed_units: Mapping[str, str | None]  # those that get a row, with the names of their blocs
    refused_units: set[str]
    bad: tuple[BadCell, ...]
    warnings: list[Diagnostic]


def _read_and_check(request: Request, source: Path | Given) -> _CheckedTable:
    """Read all cells of *source*. Those such as targets amend the registrations, and the others become reports."""
    problems: list[Diagnostic] = []
    cells = list(row_by_row(read_reports(source, request.bloc, problems, {})))
    stage, counting_stages = _stages_to_score(request, cells)
    numbered = NumberedCells(cells)
    if not request.bloc.registrations:
        numbered = number_namesakes(cells, counting_stages)
    problems += numbered.errors
    registration_columns = _registration_columns(request.registry)
    of_the_year = registration_columns.keys() - request.year_covenant.measures.keys()
    cells = [_without_row_period(cell, of_the_year) for cell in numbered.cells]
    ids_by_name = _ids_by_name(request.bloc, cells)
    at_stage = [cell for key in counting_stages for cell in cells if stage_key(cell.stage) == key]
    listing = _listing_cells(request, cells, counting_stages, ids_by_name)
    listed_units = _blocs_of_listed_units(request, listing, ids_by_name)
    # Rows that no namesake owns are listed as refused, but are no unit's report.
    for cell in numbered.unowned:
        ids_by_name.pop(cell.unit, None)
    cells = [cell for cell in cells if cell.unit in ids_by_name]

    amendments = (
        cell
        for cell in at_stage
        if cell.unit in ids_by_name
        and cell.measure in registration_columns
        and cell_text(cell.value)
    )
    registrations = _amended_registrations(request, amendments, ids_by_name, problems)
    without_reports = _reporting_bloc(request, registrations, ids_by_name)
    reported = _as_reported(cells, registration_columns)
    bloc = attach_reports(
        without_reports, reported, problems, are_units_new=not request.bloc.registrations
    )
    # Only an error at a stage that counts costs a unit its score, and no refusal that a correction has ended.
    errors = [
        (cell, error)
        for cell, error in cells_at_fault(without_other_stages(problems, stage), cells)
        if stage_key(cell.stage) in counting_stages
    ]
    refused_names = [*numbered.claimants, *(cell.unit for cell, _ in errors)]
    bad = [_unowned_row(c) for c in numbered.unowned if stage_key(c.stage) in counting_stages]
    for cell, error in errors:
        bad.append(bad_cell(cell, unnumbered(error), without_numbers(ids_by_name[cell.unit][0])))
    warnings = [problem for problem in problems if problem.severity is Severity.WARNING]
    if bad:  # as in columns, these two wait until every row is accepted
        warnings = [each for each in warnings if each.code not in (ABSENT_ZERO, SELF_SCORE_DIFFERS)]
    return _CheckedTable(
        bloc,
        stage,
        registrations,
        listed_units,
        refused_units={unit for name in refused_names for unit in ids_by_name[name]},
        bad=tuple(bad),
        warnings=warnings,
    )


def _without_row_period(cell: Cell, names: Container[str]) -> Cell:
    """Return *cell* without the period of its row, if it gives one of the *names*, which hold for the whole year."""
    name, _, period = cell.measure.partition("@")
    origin = cell.origin
    if not period or name not in names or not isinstance(origin.grid, Grid):
        return cell
    if origin.measure_column:
        written = origin.grid.text(cell.row, origin.measure_column)
    else:
        written = origin.grid.text(origin.header_row or 0, cell.column)
    # Who writes `target:c.target@q1` means a target for one quarter, which is refused.
    return cell if "@" in written else cell._replace(measure=name)


def _unowned_row(cell: Cell) -> BadCell:
    """Return the refusal of a row that names no bloc, and that no single namesake can own."""
    error = diagnostic(BLANK_UNIT, cell.unit_span, column=BLOC)
    refusal = bad_cell(cell, error, without_numbers(cell.unit))
    return evolve(refusal, column=BLOC, value="")


def _registration_columns(registry: UnitRegistry) -> dict[str, ColumnMeaning]:
    meanings = registry.known_columns.meanings
    return {name: meaning for name, meaning in meanings.items() if meaning.kind in OF_THE_YEAR}


def _reporting_bloc(
    request: Request, registrations: Mapping[str, Registration], ids_by_name: IdsByName
) -> Bloc:
    """Return the bloc of those *registrations* that the table names, or of all if units need no row.

    Unlike a folder, a table is ranked among the units that it has.
    """
    reporting = {unit for ids in ids_by_name.values() for unit in ids}
    if request.scores_absent_units:
        reporting.update(registrations)
    kept = tuple(registration for unit, registration in registrations.items() if unit in reporting)
    # Without any registration, every name in the table would pass for a unit, so then all are kept.
    return evolve(request.bloc, registrations=kept or request.bloc.registrations)


def _score_accepted(
    request: Request, bloc: Bloc, stage: str, refused: set[str]
) -> tuple[Layout, pl.DataFrame]:
    """Score the units of *bloc* that are not *refused*, and return the layout and the rows, as columns would."""
    accepted = [member.unit for member in bloc.registrations if member.unit not in refused]
    require_confirmed(bloc, stage)
    cards = [scorecard_of(bloc, unit, stage) for unit in accepted]
    layout = layout_of(request.registry, lines=request.lines, decimals=request.decimals)
    return layout, _scores(layout, cards)


def _amended_registrations(
    request: Request, amendments: Iterable[Cell], ids_by_name: IdsByName, problems: list[Diagnostic]
) -> dict[str, Registration]:
    """Return the registrations by unit, with the *amendments*, the cells that give targets or `ranked`."""
    registrations = _registrations_by_unit(request.bloc, ids_by_name)
    cells_by_unit: dict[str, list[Cell]] = {}
    for cell in amendments:
        for unit in registrations.keys() & ids_by_name[cell.unit]:
            cells_by_unit.setdefault(unit, []).append(cell)
    # Units that chose different indicators have different targets. Without registrations, all have variant 0.
    variant_by_unit = dict(request.registry.table.select(UNIT_ID, VARIANT).iter_rows())
    for unit, cells in cells_by_unit.items():
        variant = variant_by_unit.get(unit, 0)
        registrations[unit] = _amended(
            registrations[unit], cells, request.registry, variant, problems
        )
    return registrations


def _listing_cells(
    request: Request, cells: Sequence[Cell], counting_stages: Sequence[str], ids_by_name: IdsByName
) -> list[Cell]:
    """Return the cells that give their units a row, stage by stage.

    An unregistered unit with rows only at other stages is awaited, and is listed among those of the stage to score.
    """
    present = {ids_by_name[cell.unit] for cell in cells if stage_key(cell.stage) in counting_stages}
    by_stage: dict[str, list[Cell]] = {key: [] for key in counting_stages}
    for cell in cells:
        if stage_key(cell.stage) in by_stage:
            by_stage[stage_key(cell.stage)].append(cell)
        elif cell.unit and ids_by_name[cell.unit] not in present and not request.bloc.registrations:
            by_stage[counting_stages[-1]].append(cell)
    return [cell for of_stage in by_stage.values() for cell in of_stage]


def _blocs_of_listed_units(
    request: Request, cells: Iterable[Cell], ids_by_name: IdsByName
) -> dict[str, str | None]:
    """Return the units that get a row of scores, in order, each with the bloc that its first cell names."""
    blocs: dict[str, str | None] = {}
    for cell in cells:
        for unit in ids_by_name[cell.unit]:
            blocs.setdefault(unit, cell.bloc)
    if request.scores_absent_units:
        for registration in request.bloc.registrations:
            blocs.setdefault(registration.unit, None)
    return blocs


def _ids_by_name(bloc: Bloc, cells: Iterable[Cell]) -> dict[str, tuple[str, ...]]:
    """Return for each name in the column of units the ids of the units whose score it bears on.

    That is mostly one id. A unit that was merged into others stands for these successors.
    """
    vocabulary = Vocabulary.of(bloc)
    roster = roster_of(bloc)
    unregistered: dict[str, str] = {}  # the first spelling of each unknown name serves as its id
    ids_by_name = {}
    for name in dict.fromkeys(cell.unit for cell in cells):
        unit = vocabulary.unit(name) or unregistered.setdefault(name_key(name), clean_name(name))
        successors = roster.successors.get(unit, ())
        # A unit that handed on only a part of itself is still registered, and is scored beside its successors.
        is_only_former = successors and unit not in roster.registrations
        ids_by_name[name] = successors if is_only_former else (unit, *successors)
    return ids_by_name


def _registrations_by_unit(bloc: Bloc, ids_by_name: IdsByName) -> dict[str, Registration]:
    """Return the registrations by unit; if nobody registered, a bare one for each unit of the table."""
    if bloc.registrations:
        return dict(roster_of(bloc).registrations)
    return {unit: Registration(unit, Text.same(unit)) for (unit,) in ids_by_name.values() if unit}


def _stages_to_score(request: Request, cells: Sequence[Cell]) -> tuple[str, list[str]]:
    """Return the stage to score, and the keys of all stages whose cells count: any that it corrects, then its own."""
    corrects = request.year_covenant.corrects
    reported_stages = list(dict.fromkeys(cell.stage for cell in cells))
    stage = pick_stage(reported_stages, request.stage, corrects)
    return stage, [*reversed(corrected_stages(stage, corrects)), stage_key(stage)]


def _with_scores(units: pl.DataFrame, scores: pl.DataFrame) -> pl.DataFrame:
    """Return the rows of *units* beside their *scores*, which are null for a refused unit."""
    rows = units.join(scores, on=UNIT, how="left", maintain_order="left")
    # Without scores, the registration says whether a unit is ranked.
    return rows.with_columns(pl.coalesce(RANKED, COMPETES)).drop(COMPETES)


def _with_table_targets(
    registration: Registration,
    table_targets: Mapping[tuple[str, str], tuple[Cell, Fraction]],
    problems: list[Diagnostic],
) -> Registration:
    """Return *registration* with a table's targets in place of its own, and add warnings about that to *problems*."""
    targets = dict(registration.targets)
    warning_by_column = {}  # a column may serve several lines, but is warned of once
    for key, (cell, value) in table_targets.items():
        if warning := replaced_target_warning(targets.get(key), value):
            warning_by_column[cell.measure] = evolve(warning, span=cell.value_span)
        targets[key] = value
    problems += warning_by_column.values()
    return evolve(registration, targets=targets)


def _amended(
    registration: Registration,
    cells: Iterable[Cell],
    registry: UnitRegistry,
    variant: int,
    problems: list[Diagnostic],
) -> Registration:
    """Return *registration*, amended by the unit's *cells* under `ranked` and `target:…`.

    A table may give these in place of a file of registrations. *variant* numbers the unit's choice of indicators, which
    decides what targets it has. Errors and warnings are added to *problems*.
    """
    covenant = registry.variants[variant]
    table_targets = {}
    first_values: dict[tuple[str, str], Fraction] = {}  # by stage and column
    for cell in cells:
        meaning = registry.known_columns_by_variant[variant].meaning_of(cell.measure)
        if isinstance(meaning, Diagnostic):  # the column means nothing in this unit's variant
            problems.append(evolve(meaning, span=cell.value_span))
            continue
        try:
            value = meaning.parse(cell.value)
        except NumberError as error:
            problems += [evolve(problem, span=cell.value_span) for problem in error.diagnostics]
            continue
        if doubt := meaning.thousands_problem(cell.value, value):
            problems.append(evolve(doubt, span=cell.value_span))
        # One predecessor of a merged unit may be ranked, and another not.
        may_differ = meaning.kind is Kind.RANKED and registration.merged_from
        first = first_values.setdefault((stage_key(cell.stage), cell.measure), value)
        if first != value and not may_differ:
            twice = diagnostic(REPORTED_TWICE, unit=cell.unit, measure=cell.measure)
            problems.append(evolve(twice, span=cell.value_span))
            continue
        # A table can take a unit out of the ranking, but cannot put it back in.
        if meaning.kind is Kind.RANKED:
            registration = evolve(registration, ranked=registration.ranked and bool(value))
        else:
            table_targets[meaning.id_and_setting] = (cell, value)
        if warning := _percent_sign_warning(covenant, cell, value, registration.unit):
            problems.append(evolve(warning, span=cell.value_span))
    return _with_table_targets(registration, settings_by_line(covenant, table_targets), problems)


def _percent_sign_warning(
    covenant: Covenant, cell: Cell, value: Fraction, unit: str
) -> Diagnostic | None:
    """Return a warning if a target in per cent was typed without its sign, and may be meant in another scale."""
    percent_target = percent_targets(covenant).get(cell.measure)
    if percent_target is None or value <= 0 or has_percent_sign(cell_text(cell.value)):
        return None
    checker, criterion = percent_target
    return missing_percent_sign_warning(checker, criterion, value, unit, None)


def _as_reported(
    cells: Iterable[Cell], registration_columns: Mapping[str, ColumnMeaning]
) -> Iterator[Cell]:
    """Yield *cells* so that the checks of a folder's reports accept what only a table allows.

    A report has no targets and no `ranked`, so the cells of the *registration_columns* are emptied. And it must give a
    reason for each waiver, exemption or rejection, which a table need not, so a dash stands in.
    """
    prefixes = tuple(f"{kind}:" for kind in YES_NO_KINDS)
    for cell in cells:
        if cell.measure in registration_columns:
            yield cell._replace(value=None)
        elif not cell.note and cell.measure.startswith(prefixes) and cell_text(cell.value):
            yield cell._replace(note=NO_REASON)
        else:
            yield cell


def _unit_columns(
    bloc: Bloc,
    stage: str,
    named_blocs: Mapping[str, str | None],
    registrations: Mapping[str, Registration],
) -> pl.DataFrame:
    """Return what stands before the scores: each unit, its bloc's name, whether it competes, and its bloc's number."""
    evidence = evidence_of(bloc, stage)
    rows = []
    for unit, bloc_name in named_blocs.items():
        # An unknown unit is refused, but still gets its row, in the bloc that the table names.
        member = registrations.get(unit) or Registration(unit, Text.same(unit), bloc=bloc_name)
        rows.append((unit, evidence.bloc_of(member), member.ranked))
    units = pl.DataFrame(
        rows, {UNIT: pl.String, BLOC: pl.String, COMPETES: pl.Boolean}, orient="row"
    )
    return units.with_columns(pl.Series(BLOC_NUMBER, bloc_numbers(units[BLOC])))


def _scores(layout: Layout, cards: Sequence[Scorecard]) -> pl.DataFrame:
    """Return a row of scores for each of *cards*, as columns would give it."""
    ends = {VETOES: pl.Series([" ".join(card.vetoes) for card in cards], dtype=pl.String)}
    for name, decimals in layout.places.items():
        ranges = [_result(card, name) for card in cards]
        if name in layout.roundings:
            # A total is given as a range. Any other result stays unknown until it is one number.
            is_total = name in (TOTAL, EXACT_TOTAL)
            rounding = layout.roundings[name]
            ranges = [
                rounded_range(limit, *rounding, settled_only=not is_total) for limit in ranges
            ]
        # A result is a range while a figure is missing, so it has a column for each end.
        ends[name] = fraction_column([limit.low for limit in ranges], decimals)
        ends[name + HIGH_END_SUFFIX] = fraction_column([limit.high for limit in ranges], decimals)
    statuses = pl.Series([card.status.value for card in cards], dtype=pl.String)
    rows = layout.rows(
        pl.DataFrame(ends),
        unclassified=statuses == Status.NOT_CLASSIFIED.value,
        ranked=statuses != Status.EXCLUDED.value,
    )
    return rows.hstack([pl.Series(UNIT, [card.unit for card in cards], pl.String)])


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
        EXACT_TOTAL: card.unrounded,
        SETTLED_TOTAL: card.unrounded,
        "bonus": card.bonus,
        "penalty": card.penalty,
    }
    return overall[name]
