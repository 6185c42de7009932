"""Which tables of a file make up the scoring table."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from attrs import frozen

from covenant_rules.compiler.covenant.builder import MAX_LINES
from covenant_rules.compiler.documents.problems import LARGEST_FILE
from covenant_rules.office.drafting.arithmetic import Regrouper
from covenant_rules.office.drafting.items import Item, items_of
from covenant_rules.office.drafting.running_numbers import running_rows
from covenant_rules.office.drafting.totals import Outline, build_outline
from covenant_rules.office.drafting.words import says, sign_of
from covenant_rules.office.scoring_tables.header import ABOUT_POINTS, Hint
from covenant_rules.office.scoring_tables.numbering import Label, split_label
from covenant_rules.office.scoring_tables.rows import PrintedRow, points_in_title, printed_rows
from covenant_rules.office.scoring_tables.table import ScoringTable
from covenant_rules.text.diagnostics import ReportError, diagnostic

TOO_MUCH_TEXT = "E106"
TOO_MANY_ROWS = "E116"
DETAIL_FACTOR = 3  # a table with this many times the rows of another, and its total, spells it out
MAX_CANDIDATES = 30
_ADJUSTMENTS = {Hint.BONUS: "Điểm thưởng", Hint.PENALTY: "Điểm trừ"}


@frozen(eq=False)
class Candidate:
    """One or several tables that read as one, with their rows by name and their outline."""

    tables: tuple[ScoringTable, ...]
    rows: dict[str, PrintedRow]
    items: tuple[Item, ...]
    outline: Outline


def select_tables(
    tables: Sequence[ScoringTable], *, join_all: bool, columns_chosen: bool
) -> tuple[Candidate | None, list[ScoringTable]]:
    """Return the first scoring table whose sums hold, and the other tables that have points.

    Raises:
        ReportError: the only scoring table is larger than a covenant may be.
    """
    regrouper = Regrouper()
    candidates = []
    too_large = None
    series = [[*tables]] if join_all and tables else [*_series(tables)]
    for run in series[:MAX_CANDIDATES]:
        try:
            candidate = _candidate(run, regrouper)
        except ReportError as error:
            too_large = error
            continue
        if join_all or columns_chosen or _names_points(run[0]) or _proves_itself(candidate):
            candidates.append(candidate)
    if too_large is not None and not candidates:
        raise too_large
    best = max(candidates, key=_rank, default=None)
    if best is None:
        return None, []
    for candidate in candidates:
        is_detailed = len(candidate.rows) >= DETAIL_FACTOR * len(best.rows)
        if is_detailed and candidate.outline.root.worth == best.outline.root.worth:
            best = candidate
    return best, [table for table in tables if table not in best.tables and _names_points(table)]


def _names_points(table: ScoringTable) -> bool:
    return not table.columns.points or table.hint(table.columns.points) in ABOUT_POINTS | {
        *_ADJUSTMENTS
    }


def _proves_itself(candidate: Candidate) -> bool:
    """Say whether a table that never speaks of points has sections that add up."""
    outline = candidate.outline
    return outline.has_proof and any(section.scoring for section in outline.root.items)


def _rank(candidate: Candidate) -> tuple[bool, bool, bool]:
    table = candidate.tables[0]
    is_standard = table.hint(table.columns.points) is Hint.STANDARD
    return _names_points(table), candidate.outline.has_proof, is_standard


def _series(tables: Sequence[ScoringTable]) -> Iterator[list[ScoringTable]]:
    run: list[ScoringTable] = []
    for table in tables:
        if run and not _goes_on(run, table):
            yield run
            run = []
        run.append(table)
    if run:
        yield run


def _goes_on(run: Sequence[ScoringTable], table: ScoringTable) -> bool:
    """Say whether a table is the next part of *run*, and not another form."""
    if table.is_continuation:
        return True
    heading = caption_row(table)
    if heading is not None and sign_of(heading.title):
        return True
    if table.columns.points != run[-1].columns.points or not _names_points(table):
        return False
    before = caption_row(run[-1])
    first = next(printed_rows(table), None)
    start = next(printed_rows(run[0]), None)
    if first is None or start is None or first.title == start.title:
        return False
    if heading is not None and before is not None and heading.label.follows(before.label):
        return "bảng" not in heading.title.casefold() and "đối với" not in heading.title.casefold()
    is_next_page = table.headers == run[-1].headers and not table.preamble
    return (is_next_page or bool(first.label.parts)) and first.label != start.label


def caption_row(table: ScoringTable) -> PrintedRow | None:
    """Return the numbered heading above a table as its row 0; a table of only penalties always has one."""
    adjustment = _ADJUSTMENTS.get(table.hint(table.columns.points))
    for line in reversed(table.preamble[-2:]):
        label, text = split_label(" ".join(line.split()))
        if sign_of(text) or (label.parts and not adjustment):
            return PrintedRow(table, 0, label, text, points_in_title(text))
    if adjustment and not table.is_continuation:
        return PrintedRow(table, 0, Label(), adjustment)
    return None


def captions(tables: Sequence[ScoringTable]) -> list[PrintedRow | None]:
    """Return the heading of each table. Above the standard points, `Điểm thưởng: …` may be a rule instead."""
    headings = [caption_row(table) for table in tables]
    first = headings[0]
    if first is not None and tables[0].hint(tables[0].columns.points) is Hint.STANDARD:
        is_sentence = says("amount", first.text) or first.text.endswith(".")
        if is_sentence and sign_of(first.title):
            headings[0] = None
    return headings


def _candidate(tables: Sequence[ScoringTable], regrouper: Regrouper) -> Candidate:
    location = tables[0].grid.span(1, 1)
    bodies = [cells for table in tables for cells in table.body.values()]
    if len(bodies) > MAX_LINES:
        raise ReportError(diagnostic(TOO_MANY_ROWS, location, limit=MAX_LINES))
    if sum(len(text) for cells in bodies for text in cells.values()) > LARGEST_FILE:
        raise ReportError(diagnostic(TOO_MUCH_TEXT, location, limit=LARGEST_FILE // 1_000_000))
    headings = captions(tables)
    has_sections = any(heading and not sign_of(heading.title) for heading in headings[1:])
    rows: list[PrintedRow] = []
    for table, heading in zip(tables, headings, strict=True):
        if heading is not None and (has_sections or sign_of(heading.title)):
            rows.append(heading)
        rows += printed_rows(table)
    named = [
        (f"{row.table.position}:{row.number}" if len(tables) > 1 else str(row.number), row)
        for row in rows
    ]
    items = items_of(named)
    if len(items) > 2 * MAX_LINES:
        raise ReportError(diagnostic(TOO_MANY_ROWS, location, limit=MAX_LINES))
    runs = list(running_rows(items))
    outline = build_outline(items, regrouper)
    for run in () if outline.is_proved else runs:
        again = items_of(named)  # an outline changes its items
        for item in again:
            item.is_running = item.row in run and bool(item.label.parts)
        if (through := build_outline(again, regrouper)).is_proved and through.has_proof:
            return Candidate(tuple(tables), dict(named), tuple(again), through)
    return Candidate(tuple(tables), dict(named), tuple(items), outline)
