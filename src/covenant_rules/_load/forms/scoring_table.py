"""Read the scoring table itself as a report: units hand it in with their self-scores, and appraisers add theirs.

A *copy* is the tables that together print the covenant once.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Container, Iterator, Mapping, Sequence
from itertools import islice
from typing import Any

from attrs import evolve

from covenant_rules._common.diagnostics import Diagnostic, diagnostic
from covenant_rules._common.language import Text, fold_for_search
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.covenant import Covenant, Criterion, Effect
from covenant_rules._engine.compiled.dated_criteria import parts_out_of_force
from covenant_rules._engine.compiled.posts import parts_of_other_posts
from covenant_rules._engine.model.terms import NotApplicable
from covenant_rules._load.forms.scoring_columns import (
    Scorer,
    numeric_columns,
    score_columns,
    unclear_names,
)
from covenant_rules._load.forms.scoring_points import ColumnReader, graded_line
from covenant_rules._load.forms.scoring_rows import (
    Matching,
    match_rows,
    nodes_of,
    row_title_key,
    unplaced_namesakes,
    with_own_namesakes,
)
from covenant_rules._load.scoring_tables.header import Hint, hint_of
from covenant_rules._load.scoring_tables.printed import match_points
from covenant_rules._load.scoring_tables.rows import PrintedRow, printed_rows
from covenant_rules._load.scoring_tables.table import ScoringTable, find_scoring_tables
from covenant_rules._load.scoring_tables.words import number
from covenant_rules._load.tabular.captions import (
    asks_for_person,
    captions_of_one_file,
    read_caption,
)
from covenant_rules._load.tabular.cells import UNIT, Cell
from covenant_rules._load.tabular.grid import Grid
from covenant_rules._load.tabular.labels import PERSON, column_role
from covenant_rules._load.tabular.layout import Figures
from covenant_rules._load.tabular.period_checks import caption_refusals
from covenant_rules._load.tabular.vocabulary import Vocabulary

NO_UNIT = "E958"
NO_PERIOD = "E959"
OTHER_STANDARD = "E949"
STANDARD_OR_SCORES = "E952"
UNCOUNTED_AMOUNT = "E953"
UNITS_OR_APPRAISERS = "E954"
TABLE_NOT_READ = "W901"
HIDDEN_CELLS = "W904"
ROW_DIFFERS = "W957"
NOT_FILLED = "W958"
COLUMN_NOT_READ = "W959"

MAX_ROWS = 4_000  # twice the lines that a covenant may have
MAX_LETTERHEAD_ROWS = 6
_NUMBER = re.compile(r"[-+]?\d[\d.,/ ]*([eE][-+]?\d+|%)?")  # "1.250,5", "1e3" or "95%"
_SCORE = re.compile(r"[-–+ ]*\d[\d.,/ ]*(điểm|đ)?")  # "8/10" or "- 2 điểm"
# "Điểm đánh giá" (points of assessment) or "Thang chấm" (scale of scoring), without diacritics, names no scorer.
_NO_SCORER = re.compile(
    r"(?P<scale>thang |muc |khung )?(so |diem )*(danh gia|cham)( diem)?( ?\(.*)?"
)
Copy = dict[ScoringTable, list[PrintedRow]]  # the tables that print the covenant once


def read_scoring_tables(
    grids: Sequence[Grid], bloc: Bloc, problems: list[Diagnostic]
) -> list[Cell] | None:
    """Return the scores in the filled scoring tables of one file; None where it has no such table."""
    visible = [grid for grid in grids if not grid.hidden and len(grid.values) <= MAX_ROWS]
    vocabulary = Vocabulary.of(bloc)
    copies = list(_copies_for_scores(visible, bloc, vocabulary))
    if not copies:
        return None
    captions = []
    for copy, _ in copies:
        first = _first_table(copy)
        # The text above the table may say whose scores these are, and of which period.
        grid = _with_letterhead(first.grid, first.preamble, grids)
        if len(copies) == 1 and not vocabulary.unit_titles:
            # With nobody registered, the worksheet's name is no unit's: every unit's file has the same.
            grid = evolve(grid, sheet=None)
        captions.append(read_caption(grid, (), vocabulary))
    cells: list[Cell] = []
    for (copy, matching), caption in zip(copies, captions_of_one_file(captions), strict=True):
        cells += _read_copy(copy, matching, caption, vocabulary, problems)
    read_grids = {table.grid for copy, _ in copies for table in copy}
    problems += _grid_warnings(grids, read_grids)
    return cells


def _copies_for_scores(
    grids: Sequence[Grid], bloc: Bloc, vocabulary: Vocabulary
) -> Iterator[tuple[Copy, Matching]]:
    """Yield each printed copy of the covenant that is meant for scores, and how its rows match the covenant.

    A file may print the covenant once for each unit.
    """
    for copy in _copies(grids, vocabulary):
        matching = match_rows([row for rows in copy.values() for row in rows], bloc.covenant)
        if _is_table_of_scores(_first_table(copy), matching, vocabulary):
            yield copy, matching


def _first_table(copy: Copy) -> ScoringTable:
    return next(iter(copy))


def _grid_warnings(grids: Sequence[Grid], read_grids: Container[Grid]) -> Iterator[Diagnostic]:
    """Yield a warning for hidden rows or columns in a grid that was read, and for numbers in one that was not."""
    for grid in grids:
        if grid in read_grids:
            if count := len(grid.hidden_rows) + len(grid.hidden_columns):
                yield diagnostic(HIDDEN_CELLS, grid.span(1, 1), count=count)
        elif grid.sheet and _has_figures(grid):
            yield diagnostic(TABLE_NOT_READ, grid.span(1, 1), sheet=grid.sheet.name)


def _has_figures(grid: Grid) -> bool:
    """Say whether a grid has something like points outside its first column, which may just number the rows."""
    rows = islice(grid.values.values(), MAX_ROWS)
    return any(match_points(str(value)) for row in rows for value in row[1:] if value is not None)


def _copies(grids: Sequence[Grid], vocabulary: Vocabulary) -> Iterator[Copy]:
    """Group the tables of a file so that each group prints the covenant once, as it does for one unit.

    A covenant may be spread over several tables. A table whose criteria were mostly seen already begins the next group.
    """

    def own_unit(grid: Grid, preamble: Sequence[str]) -> str:
        return read_caption(_with_letterhead(grid, preamble, grids), (), vocabulary).unit

    # Titles are counted, since several criteria may have the same.
    all_titles = Counter(
        node.title_key for node in nodes_of(vocabulary.covenant) if node.is_criterion
    )
    copy: Copy = {}
    unseen_titles = all_titles
    is_personal = False  # a person's name stands only above the first page of a form
    for found in find_scoring_tables(grids, vocabulary=vocabulary, own_unit=own_unit):
        is_personal |= asks_for_person(_with_letterhead(found.grid, found.preamble, grids).caption)
        table = evolve(found, is_personal=is_personal)
        rows = [*printed_rows(table)]
        # The covenant's criteria that this table names; `&` keeps the smaller of two counts.
        titles = Counter(row_title_key(row, all_titles) for row in rows) & all_titles
        continues_copy = bool(copy) and table.is_continuation  # as after a page break
        # Any other table, such as a letterhead or the signatures, is passed over.
        if not (titles or continues_copy):
            continue
        unseen_count = (titles & unseen_titles).total()
        # Less than half of its criteria are new, so the covenant starts again.
        if 2 * unseen_count < titles.total():
            yield copy
            copy = {}
            unseen_titles = all_titles
        copy[table] = rows
        unseen_titles = unseen_titles - titles
    if copy:
        yield copy


def _is_table_of_scores(table: ScoringTable, matching: Matching, vocabulary: Vocabulary) -> bool:
    """Say whether a table holds points, and not figures.

    A table of figures can look much the same, since measures often have the titles of their criteria. Reading its
    figures as points would give wrong results, so the table must show some sign of being about points.
    """
    layout = table.columns
    criteria = [node.item for node in matching.rows if isinstance(node.item, Criterion)]
    unknown_rows = [row for row in matching.unknown if row.points]
    if len(criteria) <= len(unknown_rows):  # it is mostly about something else
        return False
    # The table's column of points must be headed as standard points or as scores, unless there is none.
    hint = table.hint(layout.points)
    has_standard = hint in (Hint.STANDARD, Hint.POINTS, Hint.WEIGHT) or not layout.points
    if not (has_standard or hint is Hint.SCORE):  # its numbers are headed "Kết quả" (result), say
        return False
    # A scoring table has no column of units; a long table of figures has.
    if _names_units_in_rows(table):
        return False
    # `scored` are the columns that are headed as scores and also hold numbers.
    numeric = numeric_columns(table) - {layout.points}
    scored = score_columns(table, vocabulary).keys() & {*numeric, layout.points}
    if not scored:
        # It is a scoring table that nobody filled in, if all its numbers are the covenant's own.
        covenant_columns = {*layout.numbers, layout.detail, layout.bonus, layout.penalty}
        return has_standard and numeric <= covenant_columns
    # Filled columns need one more sign that they hold points.
    return (
        all(map(graded_line, criteria))  # their figures are points anyway
        or _has_sums(matching, scored)
        or _is_headed_as_points(table, scored, has_standard=has_standard)
    )


def _names_units_in_rows(table: ScoringTable) -> bool:
    """Say whether a column left of the titles is headed "Đơn vị" (unit) or the like, as in a long table of figures."""
    headers = (text for column in table.columns.groups for text in table.headers[column])
    return any(column_role(text) in (UNIT, PERSON) for text in headers)


def _has_sums(matching: Matching, columns: Collection[int]) -> bool:
    """Say whether *columns* are filled beside a content, a heading or a total, where no figure would stand."""
    sum_rows = [row for node, row in matching.rows.items() if not node.is_criterion]
    sum_rows += [row for row, _ in matching.totals]
    return any(row.cell(column) for row in sum_rows for column in columns)


def _is_headed_as_points(
    table: ScoringTable, columns: Collection[int], *, has_standard: bool
) -> bool:
    """Say whether a header of *columns* has "điểm" (points). Beside a standard, "Tự chấm" (self-scored) is enough."""
    headers = [
        text for column in columns for text in table.headers[column] if text not in table.unit_names
    ]
    return any(
        "diem" in fold_for_search(text) or (has_standard and hint_of(text) is Hint.SCORE)
        for text in headers
    )


def _with_letterhead(table: Grid, preamble: Sequence[str], grids: Sequence[Grid]) -> Grid:
    """Return *table* with all that stands above its header as its caption, where its unit and period are sought.

    That is its *preamble*, whose cells are parted by tabs, and the small tables right before it: a letterhead is one.
    Each cell becomes a line, but a label stays with its value, as in "Đơn vị: An Bình".
    """
    lines = [line.replace(":\t", ": ").replace("\t", "\n") for line in preamble]
    earlier_grids = grids[: grids.index(table)]
    for grid in reversed(earlier_grids):
        # A long table, or one with figures, is no letterhead, and what stands before it belongs to something else.
        if len(grid.values) > MAX_LETTERHEAD_ROWS or _has_figures(grid):
            break
        cells = (
            grid.text(row, column) for row in grid.values for column in grid.filled_columns(row)
        )
        letterhead = "\n".join(cells).replace(":\n", ": ")
        lines = [grid.caption, letterhead, *lines]
    return evolve(table, caption="\n".join(lines))


def _read_copy(
    copy: Copy,
    matching: Matching,
    caption: Figures,
    vocabulary: Vocabulary,
    problems: list[Diagnostic],
) -> Iterator[Cell]:
    """Yield the report's cells for each filled column of scores in one printed copy of the covenant.

    Each column needs a unit, and a period if the covenant has periods. They come from its header, or else from the text
    above the table, its *caption*. If one stays unknown, that is reported and the reading stops.
    """
    covenant = vocabulary.covenant
    registered = vocabulary.unit_titles
    location = _first_table(copy).grid.span(1, 1)
    filled = _filled_columns(copy, matching, vocabulary, problems)
    if not filled:
        problems.append(diagnostic(NOT_FILLED, location))
        return
    problems += _check_names(_first_table(copy), vocabulary)
    problems += _check_standard_as_scores(_first_table(copy), matching, vocabulary)
    problems += _namesake_warnings(matching, covenant)
    periods_used = [scorer.period or caption.period for scorer, _ in filled]
    needs_caption = not all(scorer.period for scorer, _ in filled)
    problems += caption_refusals(
        caption.doubts, periods_used, location, vocabulary, needs_caption=needs_caption
    )
    readers = []
    matchings: list[Matching] = []
    for (scorer, _), columns in filled.items():
        name = scorer.unit or caption.unit
        unit = vocabulary.unit(name) or name
        period = scorer.period or caption.period
        # A caption may be any text, so where units are registered it counts only if it names one of them.
        caption_names_no_unit = bool(registered) and not scorer.unit and unit not in registered
        if not unit or caption_names_no_unit:
            examples = Text.joined(", ", islice(registered.values(), 10))
            problems.append(diagnostic(NO_UNIT, location, units=examples))
            return
        if covenant.periods and not period:
            periods = Text.joined(", ", (period.title for period in covenant.periods))
            problems.append(diagnostic(NO_PERIOD, location, periods=periods))
            return
        title = registered.get(unit, Text.same(unit))
        resolved = Scorer(unit, scorer.stage, period)
        dropped = _dropped_parts(resolved, vocabulary)
        own = with_own_namesakes(matching, covenant, dropped)
        if own not in matchings:  # most tables have one for all columns
            matchings.append(own)
            problems += _check_changed_rows(own)
        readers.append(ColumnReader(covenant, own, columns, resolved, title, problems, dropped))
        yield from readers[-1].read()
    for own in matchings:
        own_readers = [reader for reader in readers if reader.matching == own]
        problems += _check_uncounted_amounts(own, own_readers)


def _dropped_parts(scorer: Scorer, vocabulary: Vocabulary) -> frozenset[str]:
    """Return the ids of the contents and criteria that are another post's, or not in force, in a column's period."""
    covenant = vocabulary.covenant
    period = scorer.period or None
    if period not in covenant.period_ids:  # the report is refused for that
        return frozenset()
    registration = vocabulary.reporters.get(scorer.unit)
    post = registration.posts.get(period, "") if registration else ""
    of_other_posts = parts_of_other_posts(covenant, post, (NotApplicable.DROP,))
    return of_other_posts | parts_out_of_force(covenant, period)


def _check_names(table: ScoringTable, vocabulary: Vocabulary) -> Iterator[Diagnostic]:
    """Yield a refusal if the names that head the columns may be units, or may be one unit's appraisers."""
    if names := unclear_names(table, vocabulary):
        location = table.grid.span(min(table.body), min(names))
        quoted = ", ".join(f"“{name}”" for name in dict.fromkeys(names.values()))
        yield diagnostic(UNITS_OR_APPRAISERS, location, names=quoted)


def _check_uncounted_amounts(
    matching: Matching, readers: Sequence[ColumnReader]
) -> Iterator[Diagnostic]:
    """Yield a refusal for each criterion with a bonus or penalty in a column of its own that nothing accounts for.

    A line of the covenant does, since tables print its amounts there. So does a written sum, or a score that is the
    standard after these amounts.
    """
    for node, row in matching.rows.items():
        if not isinstance(node.item, Criterion):
            continue
        effects = {line.effect for line in node.item.lines}
        amounts = {
            column: amount if effect is Effect.BONUS else -amount
            for column, effect in _adjustment_columns(row.table).items()
            if effect not in effects and (amount := number(row.cell(column)))
        }
        scoring = [reader for reader in readers if node in reader.points]
        if not (amounts and scoring):
            continue
        adjusted = node.item.points + sum(amounts.values())
        if not any(
            reader.points[node] == adjusted or reader.is_confirmed(node) for reader in scoring
        ):
            column = min(amounts)
            yield diagnostic(
                UNCOUNTED_AMOUNT,
                row.table.grid.span(row.number, column),
                amount=abs(amounts[column]),
                column=" ".join(row.table.headers[column]),
                node=node.item.id,
            )


def _adjustment_columns(table: ScoringTable) -> dict[int, Effect]:
    """Return the columns that are headed as bonuses or penalties."""
    effects = {Hint.BONUS: Effect.BONUS, Hint.PENALTY: Effect.PENALTY}
    hints = {
        column: table.hint(column) for column in table.headers if column != table.columns.points
    }
    return {column: effects[hint] for column, hint in hints.items() if hint in effects}


def _filled_columns(
    copy: Copy, matching: Matching, vocabulary: Vocabulary, problems: list[Diagnostic]
) -> dict[tuple[Scorer, int], dict[ScoringTable, int]]:
    """Find the columns in which somebody has written scores, and warn of numbers in columns that are not read.

    The covenant may be spread over several tables, so the result has the column in each of them. Its key is whose
    scores they are, with a count from 1: two columns with the same header so stay two, and are refused later.
    """
    # Scores stand on the rows of criteria and their details. The rows of contents and headings mostly hold sums.
    criterion_rows = {row for node, row in matching.rows.items() if node.is_criterion}
    criterion_rows.update(*matching.details.values())
    section_rows = {*matching.rows.values()} - criterion_rows
    filled: dict[tuple[Scorer, int], dict[ScoringTable, int]] = {}
    for table, rows in copy.items():
        scorers = score_columns(table, vocabulary)
        occurrences: Counter[Scorer] = Counter()
        for column, scorer in scorers.items():
            occurrences[scorer] += 1
            texts = [row.cell(column) for row in rows if row in criterion_rows]
            # Above an empty column, the sums of Excel show "0" or "0,00", which is no score.
            texts += [row.cell(column).strip("0.,") for row in rows if row in section_rows]
            if any(map(_SCORE.fullmatch, texts)):
                filled.setdefault((scorer, occurrences[scorer]), {})[table] = column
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
        # Units head the columns, so any of them may be a unit's, even if its numbers do not look like points.
        for cells in table.body.values():
            numeric.update(column for column, text in cells.items() if _NUMBER.fullmatch(text))
    return [
        column for column in sorted(numeric - {*scorers, layout.points}) if column > layout.text
    ]


def _check_standard_as_scores(
    table: ScoringTable, matching: Matching, vocabulary: Vocabulary
) -> Iterator[Diagnostic]:
    """Yield a refusal if the first column of points is read as scores, but seems to be the standard.

    It may also hold a perfect unit's scores, or a penalty under full marks.
    """
    column = table.columns.points
    header = " ".join(table.headers.get(column, ()))
    match = _NO_SCORER.fullmatch(fold_for_search(header))
    scored = score_columns(table, vocabulary)
    # The last column of scores is trusted, unless it is called a scale.
    if not match or column not in scored or (column == max(scored) and not match["scale"]):
        return
    # Where another column has the same scores, as for a perfect unit, both readings give the same points.
    rows = [row for node, row in matching.rows.items() if node.is_criterion]
    rows += [row for details in matching.details.values() for row in details]
    for other in scored.keys() - {column}:
        if all(row.cell(other) == row.cell(column) for row in rows):
            return
    criteria = [node for node in matching.rows if node.is_criterion and node.item.points]
    if criteria and all(matching.rows[node].points == node.item.points for node in criteria):
        yield diagnostic(
            STANDARD_OR_SCORES, table.grid.span(min(table.body), column), column=header
        )


def _check_changed_rows(matching: Matching) -> Iterator[Diagnostic]:
    """Yield a diagnostic for each row whose title or standard points are not the covenant's, as in an outdated table.

    A criterion with another standard is refused, since its score is out of that. Other differences change no points.
    """
    for node, row in matching.rows.items():
        item = node.item
        columns = row.table.columns
        # Points are compared only if the column holds standards and not scores, and the covenant gives this row some.
        has_standard = row.table.hint(columns.points) is not Hint.SCORE and bool(item.points)
        # Above details without a text, a row prints only its first level. Nor is "5/lần" (5 each time) a maximum.
        is_first_level = any(not detail.text for detail in matching.details.get(node, ()))
        prints_maximum = not is_first_level and "/" not in row.points_text
        has_other_points = has_standard and prints_maximum and row.points not in (None, item.points)
        # An imported section may be titled only by its number, such as “II”, which leaves no words to compare.
        has_title = item.title.vi != row.label.number
        has_other_title = has_title and row_title_key(row, {node.title_key}) != node.title_key
        location = row.table.grid.span(row.number, columns.text)
        values: dict[str, Any] = {"node": item.id, "title": item.title, "points": item.points}
        if has_other_points and node.is_criterion:
            yield diagnostic(OTHER_STANDARD, location, printed=row.points, **values)
        elif has_other_points or has_other_title:
            yield diagnostic(ROW_DIFFERS, location, **values)


def _namesake_warnings(matching: Matching, covenant: Covenant) -> Iterator[Diagnostic]:
    """Yield a warning for each row that could as well be its namesake under another heading."""
    for node in unplaced_namesakes(matching, covenant):
        row = matching.rows[node]
        item = node.item
        yield diagnostic(
            ROW_DIFFERS,
            row.table.grid.span(row.number, row.table.columns.text),
            node=item.id,
            title=item.title,
            points=item.points,
            heading=node.parents[0].item.title,
        )
