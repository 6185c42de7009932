"""Choose which tables of a file make up the scoring table.

One scoring table may be printed as a run of several, such as one for each page or section.
A table's *caption* is the heading above it. Its `hint` for a column says what the header suggests, such as standard
points or penalties. An outline *has proof* if some printed sum is that of the rows under it.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from attrs import frozen

from covenant_rules._common.diagnostics import ReportError, Span, diagnostic
from covenant_rules._compiler.covenant.builder import MAX_LINES
from covenant_rules._compiler.documents.problems import LARGEST_FILE
from covenant_rules._load.scoring_tables.header import ABOUT_POINTS, Hint
from covenant_rules._load.scoring_tables.numbering import Label, split_label
from covenant_rules._load.scoring_tables.rows import PrintedRow, points_in_title, printed_rows
from covenant_rules._load.scoring_tables.table import ScoringTable
from covenant_rules._load.scoring_tables.words import says, sign_of
from covenant_rules._office.drafting.class_rows import class_rows
from covenant_rules._office.drafting.items import Item
from covenant_rules._office.drafting.regrouping import Regrouper
from covenant_rules._office.drafting.row_items import items_of
from covenant_rules._office.drafting.running_numbers import running_rows
from covenant_rules._office.drafting.totals import Outline, build_outline

TOO_MUCH_TEXT = "E106"
TOO_MANY_ROWS = "E116"
DETAIL_FACTOR = 3  # a table with this many times the rows of another, and its total, spells it out
MAX_CANDIDATES = 30
# The caption for a table of only bonuses or penalties that has none.
_ADJUSTMENTS = {Hint.BONUS: "Điểm thưởng", Hint.PENALTY: "Điểm trừ"}


@frozen(eq=False)
class Candidate:
    """One or several tables that read as one, with their rows by name and their outline.

    The *notes* are the rows that list classes. They count as paragraphs under the table, and so are no *items*.
    """

    tables: tuple[ScoringTable, ...]
    rows: dict[str, PrintedRow]
    items: tuple[Item, ...]
    outline: Outline
    notes: tuple[PrintedRow, ...]


def select_tables(
    tables: Sequence[ScoringTable], *, join_all: bool, columns_chosen: bool
) -> tuple[Candidate | None, list[ScoringTable]]:
    """Pick the scoring table among the *tables* of a file. Return it, or None, and the others that have points.

    With *join_all*, the user has chosen these tables, and they are read as one. With *columns_chosen*, the user has
    named the column of points.

    Raises:
        ReportError: the only scoring table is larger than a covenant may be.
    """
    regrouper = Regrouper()
    candidates = []
    too_large = None
    runs = [list(tables)] if join_all and tables else list(_runs(tables))
    for run in runs[:MAX_CANDIDATES]:
        try:
            candidate = _candidate(run, regrouper)
        except ReportError as error:  # it matters only if no other table will do
            too_large = error
            continue
        # Unless the user vouches for it, a table needs a header that speaks of points, or sums that hold.
        if join_all or columns_chosen or _names_points(run[0]) or _proves_itself(candidate):
            candidates.append(candidate)
    if too_large is not None and not candidates:
        raise too_large
    if not candidates:
        return None, []
    best = _best_candidate(candidates)
    return best, [table for table in tables if table not in best.tables and _names_points(table)]


def _best_candidate(candidates: Sequence[Candidate]) -> Candidate:
    best = max(candidates, key=_rank)
    # A file may print a summary beside the full table. Prefer a much longer table with the same total.
    for candidate in candidates:
        is_detailed = len(candidate.rows) >= DETAIL_FACTOR * len(best.rows)
        if is_detailed and candidate.outline.root.worth == best.outline.root.worth:
            best = candidate
    return best


def _names_points(table: ScoringTable) -> bool:
    """Say whether the header of a table's column of points speaks of points, or its points stand in its text."""
    if not table.columns.points:
        return True
    hint = table.hint(table.columns.points)
    return hint in ABOUT_POINTS or hint in _ADJUSTMENTS


def _proves_itself(candidate: Candidate) -> bool:
    """Say whether a table that never speaks of points has sections that add up."""
    outline = candidate.outline
    return outline.has_proof and any(section.scored_children for section in outline.root.children)


def _rank(candidate: Candidate) -> tuple[bool, bool, bool]:
    """Return the key to sort by: a header about points counts most, then a sum that holds, then “standard points”."""
    table = candidate.tables[0]
    is_standard = table.hint(table.columns.points) is Hint.STANDARD
    return _names_points(table), candidate.outline.has_proof, is_standard


def _runs(tables: Sequence[ScoringTable]) -> Iterator[list[ScoringTable]]:
    run: list[ScoringTable] = []
    for table in tables:
        if run and not _continues(run, table):
            yield run
            run = []
        run.append(table)
    if run:
        yield run


def _continues(run: Sequence[ScoringTable], table: ScoringTable) -> bool:
    """Say whether a table continues *run*, and is not another form."""
    if table.is_continuation:  # it was recognised as the rest of the table before it
        return True
    caption = caption_row(table)
    # A table under `Điểm thưởng` (bonus points) adds to the one before it, whatever its columns.
    if caption is not None and sign_of(caption.title):
        return True
    # Any other table must have its points in the same column.
    if table.columns.points != run[-1].columns.points or not _names_points(table):
        return False
    previous_caption = caption_row(run[-1])
    first_row = next(printed_rows(table), None)
    first_of_run = next(printed_rows(run[0]), None)
    # A table that begins with the same row is another copy of the form.
    if first_row is None or first_of_run is None or first_row.title == first_of_run.title:
        return False
    if caption and previous_caption and caption.label.follows(previous_caption.label):
        # `II.` after `I.` is the next section, unless it is another `bảng` (table), or `đối với` (for) other units.
        title = caption.title.casefold()
        return "bảng" not in title and "đối với" not in title
    # Without such captions, it must repeat the headers with no text above it, or begin with a numbered row. And its
    # numbers must not start over.
    is_next_page = table.headers == run[-1].headers and not table.preamble
    begins_anew = first_row.label == first_of_run.label
    return (is_next_page or bool(first_row.label.segments)) and not begins_anew


def caption_row(table: ScoringTable) -> PrintedRow | None:
    """Return the line above a table that serves as its heading, as a row with the number 0; None if there is none.

    It is one of the last two lines above: a numbered one, as `II. Xây dựng Đảng` (party building), or one about
    bonuses or penalties, as `Điểm thưởng` (bonus points).
    """
    # If the column of points is headed as bonuses or penalties, the caption must say so, or the rows would count as
    # standard points. Such a table takes no merely numbered caption, and gets this one if it has no other.
    default_caption = _ADJUSTMENTS.get(table.hint(table.columns.points))
    for line in reversed(table.preamble[-2:]):
        label, text = split_label(" ".join(line.split()))
        if sign_of(text) or (label.segments and not default_caption):
            return PrintedRow(table, 0, label, text, points_in_title(text))
    if default_caption and not table.is_continuation:  # a continuation stays under the earlier one
        return PrintedRow(table, 0, Label(), default_caption)
    return None


def captions(tables: Sequence[ScoringTable]) -> list[PrintedRow | None]:
    """Return the caption of each table.

    Above a first table of standard points, a sentence such as `Điểm thưởng: mỗi sáng kiến cộng 1 điểm` (bonus: each
    initiative adds 1 point) is a rule, and no caption.
    """
    headings = [caption_row(table) for table in tables]
    first = headings[0]
    if first is not None and tables[0].hint(tables[0].columns.points) is Hint.STANDARD:
        is_sentence = says("amount", first.text) or first.text.endswith(".")
        if is_sentence and sign_of(first.title):
            headings[0] = None
    return headings


def _candidate(tables: Sequence[ScoringTable], regrouper: Regrouper) -> Candidate:
    """Read *tables* as one scoring table, and work out the outline of its rows.

    Raises:
        ReportError: the tables have too many rows, or too much text.
    """
    location = tables[0].grid.span(1, 1)
    _check_size(tables, location)
    all_rows = _named_rows(tables)
    by_name = dict(all_rows)
    notes = tuple(by_name[note.row] for note in class_rows(items_of(all_rows)))
    rows = [(name, row) for name, row in all_rows if row not in notes]
    items = items_of(rows)
    if len(items) > 2 * MAX_LINES:  # one row can give several items
        raise ReportError(diagnostic(TOO_MANY_ROWS, location, limit=MAX_LINES))

    # Building an outline changes its items. So this is looked up first, and each further attempt gets fresh ones.
    possible_running_rows = list(running_rows(items))
    outline = build_outline(items, regrouper)
    # If the sums fail, the table may number its criteria 1, 2, 3 straight through headings that have numbers of their
    # own. Such an outline is taken only if it makes all sums hold.
    if not outline.is_proved:
        for running in possible_running_rows:
            fresh_items = items_of(rows)
            for item in fresh_items:
                item.is_running = item.row in running and item.is_numbered
            other = build_outline(fresh_items, regrouper)
            if other.is_proved and other.has_proof:
                return Candidate(tuple(tables), by_name, tuple(fresh_items), other, notes)
    return Candidate(tuple(tables), by_name, tuple(items), outline, notes)


def _check_size(tables: Sequence[ScoringTable], location: Span) -> None:
    """Raise a `ReportError` at *location* if the *tables* together have too many rows, or too much text."""
    body_rows = [cells for table in tables for cells in table.body.values()]
    if len(body_rows) > MAX_LINES:
        raise ReportError(diagnostic(TOO_MANY_ROWS, location, limit=MAX_LINES))
    if sum(len(text) for cells in body_rows for text in cells.values()) > LARGEST_FILE:
        raise ReportError(diagnostic(TOO_MUCH_TEXT, location, limit=LARGEST_FILE // 1_000_000))


def _named_rows(tables: Sequence[ScoringTable]) -> list[tuple[str, PrintedRow]]:
    """Return all rows with their names: `15` or, among several tables, `2:15`.

    A caption is a row too if it is about bonuses or penalties, or if the tables are printed one for each section.
    """
    headings = captions(tables)
    has_sections = any(heading and not sign_of(heading.title) for heading in headings[1:])
    rows: list[PrintedRow] = []
    for table, heading in zip(tables, headings, strict=True):
        if heading is not None and (has_sections or sign_of(heading.title)):
            rows.append(heading)
        rows += printed_rows(table)
    if len(tables) == 1:
        return [(str(row.number), row) for row in rows]
    return [(f"{row.table.position}:{row.number}", row) for row in rows]
