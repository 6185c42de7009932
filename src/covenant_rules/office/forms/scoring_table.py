"""The scoring table itself as a report: units hand it in with their self-scores, appraisers add theirs."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from itertools import islice

from attrs import evolve

from covenant_rules.compiled.bloc import Bloc
from covenant_rules.compiled.covenant import Criterion
from covenant_rules.files.tabular.captions import read_caption
from covenant_rules.files.tabular.cells import UNIT, Cell
from covenant_rules.files.tabular.grid import Grid
from covenant_rules.files.tabular.labels import PERSON, column_role
from covenant_rules.files.tabular.vocabulary import Vocabulary
from covenant_rules.office.forms.scoring_columns import Scorer, numeric_columns, score_columns
from covenant_rules.office.forms.scoring_points import ColumnReader, entered_line
from covenant_rules.office.forms.scoring_rows import Matching, match_rows, nodes_of, row_key
from covenant_rules.office.scoring_tables.header import Hint, hint_of
from covenant_rules.office.scoring_tables.printed import match_points
from covenant_rules.office.scoring_tables.rows import PrintedRow, printed_rows
from covenant_rules.office.scoring_tables.table import ScoringTable, find_scoring_tables
from covenant_rules.text.diagnostics import Diagnostic, diagnostic
from covenant_rules.text.language import Text, fold_for_search

NO_UNIT = "E958"
NO_PERIOD = "E959"
TABLE_NOT_READ = "W901"
HIDDEN_CELLS = "W904"
ROW_DIFFERS = "W957"
NOT_FILLED = "W958"
COLUMN_NOT_READ = "W959"

MAX_ROWS = 4_000  # twice the lines that a covenant may have
MAX_LETTERHEAD_ROWS = 6
_NUMBER = re.compile(r"[-+]?\d[\d.,/ ]*([eE][-+]?\d+|%)?")
Copy = dict[ScoringTable, list[PrintedRow]]  # the tables that print the covenant once


def read_scoring_tables(
    grids: Sequence[Grid], bloc: Bloc, problems: list[Diagnostic]
) -> list[Cell] | None:
    """Return the scores in the filled scoring tables of one file; None where it has no such table."""
    visible = [grid for grid in grids if not grid.hidden and len(grid.values) <= MAX_ROWS]
    vocabulary = Vocabulary.of(bloc)
    copies = []
    for copy in _copies(visible, vocabulary):
        matching = match_rows([row for rows in copy.values() for row in rows], bloc.covenant)
        if _holds_scores(next(iter(copy)), matching, vocabulary):
            copies.append((copy, matching))
    if not copies:
        return None
    cells: list[Cell] = []
    for copy, matching in copies:
        first = next(iter(copy))
        grid = _with_letterhead(first.grid, first.preamble, grids)
        if len(copies) == 1 and not vocabulary.unit_titles:
            grid = evolve(grid, sheet=None)  # every unit's file has the same worksheet name
        cells += _read_copy(copy, matching, grid, vocabulary, problems)
    read = {table.grid for copy, _ in copies for table in copy}
    for grid in grids:
        if grid in read and (count := len(grid.hidden_rows) + len(grid.hidden_columns)):
            problems.append(diagnostic(HIDDEN_CELLS, grid.span(1, 1), count=count))
        elif grid not in read and grid.sheet and _has_figures(grid):
            problems.append(diagnostic(TABLE_NOT_READ, grid.span(1, 1), sheet=grid.sheet.name))
    return cells


def _has_figures(grid: Grid) -> bool:
    rows = islice(grid.values.values(), MAX_ROWS)
    return any(match_points(str(value)) for row in rows for value in row[1:] if value is not None)


def _copies(grids: Sequence[Grid], vocabulary: Vocabulary) -> Iterator[Copy]:
    """Group the tables that name criteria; one that begins with the first again is another unit's."""

    def own_unit(grid: Grid, preamble: Sequence[str]) -> str:
        return read_caption(_with_letterhead(grid, preamble, grids), (), vocabulary).unit

    known = Counter(node.key for node in nodes_of(vocabulary.covenant) if node.is_criterion)
    copy: Copy = {}
    left = known
    for table in find_scoring_tables(grids, vocabulary=vocabulary, own_unit=own_unit):
        rows = [*printed_rows(table)]
        named = Counter(row_key(row, known) for row in rows) & known
        if not (named or (copy and table.is_continuation)):
            continue
        if 2 * (named & left).total() < named.total():
            yield copy
            copy = {}
            left = known
        copy[table] = rows
        left = left - named
    if copy:
        yield copy


def _holds_scores(table: ScoringTable, matching: Matching, vocabulary: Vocabulary) -> bool:
    """Say whether the numbers of a table are points. Measures may have the titles of their criteria."""
    criteria = [node.part for node in matching.rows if isinstance(node.part, Criterion)]
    strangers = [row for row in matching.strangers if row.points]
    hint = table.hint(table.columns.points)
    has_standard = hint in (Hint.STANDARD, Hint.POINTS, Hint.WEIGHT) or not table.columns.points
    if len(criteria) <= len(strangers) or not (has_standard or hint is Hint.SCORE):
        return False
    if any(
        column_role(text) in (UNIT, PERSON)
        for column in table.columns.groups
        for text in table.headers[column]
    ):
        return False
    numeric = numeric_columns(table) - {table.columns.points}
    scored = score_columns(table, vocabulary).keys() & {*numeric, table.columns.points}
    if not scored:
        return has_standard and numeric <= {
            *table.columns.numbers,
            table.columns.detail,
            table.columns.bonus,
            table.columns.penalty,
        }
    headers = [
        text for column in scored for text in table.headers[column] if text not in table.unit_names
    ]
    sums = [row for node, row in matching.rows.items() if not node.is_criterion]
    sums += [row for row, _ in matching.totals]
    return (
        all(map(entered_line, criteria))
        or any(row.cell(column) for row in sums for column in scored)
        or any(
            "diem" in fold_for_search(text) or (has_standard and hint_of(text) is Hint.SCORE)
            for text in headers
        )
    )


def _with_letterhead(table: Grid, preamble: Sequence[str], grids: Sequence[Grid]) -> Grid:
    """Return the grid with all that stands above the header as its caption; a letterhead is a table."""
    lines = [line.replace(":\t", ": ").replace("\t", "\n") for line in preamble]
    for grid in reversed(grids[: grids.index(table)]):
        if len(grid.values) > MAX_LETTERHEAD_ROWS or _has_figures(grid):
            break
        cells = (
            grid.text(row, column) for row in grid.values for column in grid.filled_columns(row)
        )
        lines[:0] = [grid.caption, "\n".join(cells).replace(":\n", ": ")]
    return evolve(table, caption="\n".join(lines))


def _read_copy(
    copy: Copy, matching: Matching, grid: Grid, vocabulary: Vocabulary, problems: list[Diagnostic]
) -> Iterator[Cell]:
    covenant = vocabulary.covenant
    location = next(iter(copy)).grid.span(1, 1)
    caption = read_caption(grid, (), vocabulary)
    filled = _filled_columns(copy, matching, vocabulary, problems)
    if not filled:
        problems.append(diagnostic(NOT_FILLED, location))
        return
    problems += _differences(matching)
    for (scorer, _), columns in filled.items():
        name = scorer.unit or caption.unit
        unit = vocabulary.unit(name) or name
        period = scorer.period or caption.period
        if not unit or (
            vocabulary.unit_titles and not scorer.unit and unit not in vocabulary.unit_titles
        ):
            examples = Text.joined(", ", islice(vocabulary.unit_titles.values(), 10))
            problems.append(diagnostic(NO_UNIT, location, units=examples))
            return
        if covenant.periods and not period:
            periods = Text.joined(", ", (period.title for period in covenant.periods))
            problems.append(diagnostic(NO_PERIOD, location, periods=periods))
            return
        title = vocabulary.unit_titles.get(unit, Text.same(unit))
        resolved = Scorer(unit, scorer.stage, period)
        yield from ColumnReader(covenant, matching, columns, resolved, title, problems).read()


def _filled_columns(
    copy: Copy, matching: Matching, vocabulary: Vocabulary, problems: list[Diagnostic]
) -> dict[tuple[Scorer, int], dict[ScoringTable, int]]:
    """Return the column of each scorer in each table. Two with one header stay two, and are refused later."""
    scored = {row for node, row in matching.rows.items() if node.is_criterion}
    scored.update(*matching.details.values())
    sections = {*matching.rows.values()} - scored
    filled: dict[tuple[Scorer, int], dict[ScoringTable, int]] = {}
    for table, rows in copy.items():
        scorers = score_columns(table, vocabulary)
        repeats: Counter[Scorer] = Counter()
        for column, scorer in scorers.items():
            repeats[scorer] += 1
            texts = [row.cell(column) for row in rows if row in scored]
            # Above an empty column, the sums of Excel show zero.
            texts += [row.cell(column).strip("0.,") for row in rows if row in sections]
            if any(re.fullmatch(r"[-–+ ]*\d[\d.,/ ]*(điểm|đ)?", text) for text in texts):
                filled.setdefault((scorer, repeats[scorer]), {})[table] = column
        for column in _unread_numbers(table, scorers):
            location = table.grid.span(rows[0].number, column)
            header = " ".join(table.headers.get(column, ()))
            problems.append(diagnostic(COLUMN_NOT_READ, location, column=header))
    return filled


def _unread_numbers(table: ScoringTable, scorers: Mapping[int, Scorer]) -> list[int]:
    """Return the columns right of the titles that hold numbers and are not used, whatever their headers say."""
    layout = table.columns
    numeric = numeric_columns(table) - {layout.detail}
    if any(scorer.unit for scorer in scorers.values()):
        # Any of them may be a unit's, even if its numbers are written in a way that points are not.
        for cells in table.body.values():
            numeric.update(column for column, text in cells.items() if _NUMBER.fullmatch(text))
    return [
        column for column in sorted(numeric - {*scorers, layout.points}) if column > layout.text
    ]


def _differences(matching: Matching) -> Iterator[Diagnostic]:
    """Name the rows whose title or standard points a unit changed."""
    for node, row in matching.rows.items():
        part = node.part
        columns = row.table.columns
        has_standard = row.table.hint(columns.points) is not Hint.SCORE and bool(part.points)
        is_level = any(not detail.text for detail in matching.details.get(node, ()))
        is_maximum = not is_level and "/" not in row.points_text
        other_points = has_standard and is_maximum and row.points not in (None, part.points)
        if other_points or row_key(row, {node.key}) != node.key:
            location = row.table.grid.span(row.number, columns.text)
            yield diagnostic(
                ROW_DIFFERS, location, node=part.id, title=part.title, points=part.points
            )
