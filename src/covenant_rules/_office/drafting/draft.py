"""Import the scoring table of an office as a draft covenant, and check the result against what the table prints."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from os import PathLike
from pathlib import Path, PurePath
from typing import Any

from attrs import evolve, field, frozen

from covenant_rules._common.diagnostics import (
    Diagnostic,
    ReportError,
    Span,
    SpecError,
    column_letters,
    diagnostic,
)
from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.language import Text, id_of, say, word
from covenant_rules._common.names import clean_name
from covenant_rules._compiler.covenant.builder import MAX_LINES
from covenant_rules._compiler.documents.problems import read_data
from covenant_rules._load.readers.formats import SUFFIXES, read_grids
from covenant_rules._load.readers.old_word import convert_old_word
from covenant_rules._load.readers.pdf_reader import read_pdf
from covenant_rules._load.rule_text.statements import Note, Origin
from covenant_rules._load.rule_text.writer import Body
from covenant_rules._load.scoring_tables.columns import TableColumns
from covenant_rules._load.scoring_tables.header import ABOUT_POINTS, Hint
from covenant_rules._load.scoring_tables.rows import PrintedRow
from covenant_rules._load.scoring_tables.table import NO_CHOICE, ScoringTable, find_scoring_tables
from covenant_rules._load.scoring_tables.words import says
from covenant_rules._load.tabular.grid import Grid
from covenant_rules._office.drafting.added_bands import question_added_bands
from covenant_rules._office.drafting.criteria import RuleState
from covenant_rules._office.drafting.definition import DefinitionBuilder, Passage, Role, leaves_sum
from covenant_rules._office.drafting.documents import add_documents
from covenant_rules._office.drafting.heading import document_title, lists_results, year_of
from covenant_rules._office.drafting.items import Item
from covenant_rules._office.drafting.loose_caps import capped_effects, caps_in_rows
from covenant_rules._office.drafting.outside_text import (
    OutsideRule,
    mentions_of_points,
    rules_outside,
)
from covenant_rules._office.drafting.perfect_unit import (
    DEFAULT_SETTINGS,
    example_registrations,
    loads_alone,
    score_perfect_unit,
)
from covenant_rules._office.drafting.row_items import columns_with_bare_rate, unread_rules
from covenant_rules._office.drafting.rule_text import printed_words
from covenant_rules._office.drafting.selection import TOO_MANY_ROWS, Candidate, select_tables
from covenant_rules._office.drafting.signs import question_unsigned_sections
from covenant_rules._office.drafting.skipped_columns import keep_skipped_words
from covenant_rules._office.drafting.stated_once import assign_units, carry_rules, units_by_row
from covenant_rules._office.drafting.totals import Outline
from covenant_rules._office.drafting.writing import Noted, plain_values, text_values, yaml_text

UNKNOWN_FORMAT = "E940"
NO_SCORING_TABLE = "E941"
NO_SUCH_TABLE = "E950"
TOTAL_DIFFERS = "W950"
OPEN_ROW = "W951"
UNUSED_ROWS = "W952"
TABLES_SKIPPED = "W953"
HIDDEN_ROWS = "W954"
COLUMN_NOT_APPLIED = "W960"
LIST_OF_RESULTS = "E962"
PAGES_SKIPPED = "W973"
RULE_OUTSIDE = "W974"
NO_RULE_READ = "W996"
POINTS_MENTIONED = "W988"

KINDS = (".docx", ".doc", ".pdf", ".xlsx", ".xls", ".ods", ".csv")
MAX_CELLS = 200_000  # 500 rows, with two columns for each of 168 communes


@frozen
class RowAccount:
    """What became of one row, called `15` or, among several tables, `2:15`; and what it leaves open.

    Of a criterion, *rule* says whether its rule was `read`, is `left` to a person, or there is `none`.
    *marks* are the ids of the criteria that stay to be confirmed because of this row.
    *unit_of_measure* is what the row has in the table's column of units, if there is one.
    """

    row: str
    role: Role
    title: str
    points: Fraction | None
    location: Span
    questions: tuple[Text, ...]
    rule: RuleState | None = None
    marks: tuple[str, ...] = ()
    unit_of_measure: str = ""


@frozen
class Draft:
    """The result of `import_table`: a covenant, and what became of every row of the table.

    Attributes:
        covenant: the text of `covenant.yaml`; its comments quote the table.
        printed_total: the total that the table prints, if any.
        perfect_total: the standard points that a perfect unit gets when the covenant is scored.
        highest_total: its points with every bonus.
        agrees: whether one of the two is the printed total, or none is printed, and there is no surplus.
        surplus: by how much criteria exceed their sections, which a ceiling then holds to their points.
        tables: which tables or worksheets were read, from 1.
        columns: the letter and header of each column that was read, by what it holds.
        once: rows that take points once, since nothing in them says `each`.
    """

    covenant: str = field(repr=False)
    printed_total: Fraction | None
    perfect_total: Fraction
    highest_total: Fraction
    agrees: bool
    tables: tuple[int, ...]
    columns: Mapping[str, tuple[str, str]]
    rows: tuple[RowAccount, ...] = field(repr=False)
    once: tuple[str, ...]
    diagnostics: tuple[Diagnostic, ...]
    _body: Body = field(repr=False, eq=False)
    surplus: Fraction = Fraction()

    def definition(self, *, with_notes: bool = False) -> dict[str, Any]:
        """Return the covenant as new dicts that `load` takes; with notes, as a workbook takes it."""
        return dict(text_values(self._body) if with_notes else plain_values(self._body))

    @property
    def registrations(self) -> str:
        """The text of `registrations.yaml`, with units to be renamed."""
        return yaml_text(example_registrations(self._body))


def import_table(
    source: str | PathLike[str] | bytes,
    *,
    name: str | None = None,
    tables: Sequence[int] = (),
    columns: TableColumns = NO_CHOICE,
    rules: bool = True,
) -> Draft:
    r"""Read the scoring table of a Word, PDF, Excel, ods or CSV file, given as a path or as its bytes.

    Args:
        source: the file.
        name: what the file is called in the covenant and in diagnostics.
        tables: the tables or worksheets to read as one, from 1; by default the table is found.
        columns: the columns of numbers, text and points; by default they are found.
        rules: whether words such as `mỗi vụ trừ 1 điểm` become rules. If not, people enter the points.

    Raises:
        CovenantError: the file cannot be read, or has no scoring table.

    >>> table = "TT;Nội dung;Điểm\n1;Dự họp;4\n2;Gửi báo cáo;6\n;Tổng cộng;10"
    >>> result = import_table(table.encode())
    >>> int(result.perfect_total), result.agrees
    (10, True)
    """
    if not isinstance(source, bytes):
        path = Path(source)
        name = name or path.name
        if path.suffix.lower() not in (*SUFFIXES, *KINDS):
            raise ReportError(diagnostic(UNKNOWN_FORMAT, file=name, kinds=", ".join(KINDS)))
        source = read_data(path, name)
    name = clean_name(name or "") or "bang-diem"  # “scoring table”

    # Find the table, and the rules that stand in the paragraphs around it.
    grids, picture_pages = _read_file(source, name)
    grids = _chosen_grids(grids, tables, name)
    candidate, skipped = _find_candidate(grids, tables, columns, name)
    assign_units(candidate)
    carried = carry_rules(candidate) if rules else set()  # paragraphs that became the rules of rows
    outside = [rule for rule in rules_outside(candidate) if rule.text not in carried]

    # Loading each criterion alone is slow, so it is done only if the whole covenant fails.
    try:
        result = _build_draft(candidate, outside, skipped, name, rules=rules)
    except SpecError:  # some rule does not load: find it, and leave it to a person
        result = _build_draft(candidate, outside, skipped, name, rules=rules, checks_each=True)

    # Point out what may hold further rules: other sentences about points, and pages that are only pictures.
    diagnostics = list(result.diagnostics)
    accounted_for = carried | {rule.text for rule in outside}
    for text, location in mentions_of_points(candidate).items():
        if text not in accounted_for:
            diagnostics.append(diagnostic(POINTS_MENTIONED, location, text=text))
    if picture_pages:
        pages = ", ".join(map(str, picture_pages))
        diagnostics.append(diagnostic(PAGES_SKIPPED, Span(name, 1, 1), pages=pages))
    return evolve(result, diagnostics=tuple(diagnostics))


def _find_candidate(
    grids: Sequence[Grid], positions: Sequence[int], columns: TableColumns, name: str
) -> tuple[Candidate, list[Grid]]:
    """Return the scoring table among *grids*, and the other tables with points, which are skipped.

    The user may have chosen the *positions* of the tables, and their *columns*.

    Raises:
        ReportError: there is no scoring table, it is too large, or a chosen table is none.
    """
    # A workbook may hold long lists beside the scoring table.
    oversized = [grid for grid in grids if len(grid.values) * grid.width > MAX_CELLS]
    readable = [grid for grid in grids if grid not in oversized]
    scoring_tables = list(find_scoring_tables(readable, columns))
    # Lists of units with their scores are left out, unless the user has named the column of points.
    results = [] if columns.points else list(filter(lists_results, scoring_tables))
    candidate, others = select_tables(
        [table for table in scoring_tables if table not in results],
        join_all=bool(positions),
        columns_chosen=bool(columns.points),
    )

    # A table that is too large is an error only if it may be the wanted one: the user chose it, or there is no other.
    if oversized and (candidate is None or positions):
        start = oversized[0].span(1, 1)
        advice = word("files.copy_scoring_table")
        raise ReportError(
            diagnostic(TOO_MANY_ROWS, start, limit=MAX_LINES, cells=MAX_CELLS, own_help=advice)
        )
    if candidate is None:
        raise ReportError(_no_table_error(results, name))
    if unread := set(positions) - {table.position for table in candidate.tables}:
        # The user chose a table that is no scoring table. *grids* has just the chosen ones, in ascending order.
        first_unread = grids[sorted(set(positions)).index(min(unread))]
        raise ReportError(diagnostic(NO_SCORING_TABLE, first_unread.span(1, 1)))
    skipped = [table.grid for table in (*others, *results)]
    return candidate, [*skipped, *oversized]


def _no_table_error(lists_of_results: Sequence[ScoringTable], name: str) -> Diagnostic:
    """Return the error for the file *name*, which has no scoring table."""
    # The user may have given us the year's results in place of the scoring table, which gets its own message.
    if any(table.hint(table.columns.points) in ABOUT_POINTS for table in lists_of_results):
        return diagnostic(LIST_OF_RESULTS, lists_of_results[0].grid.span(1, 1))
    return diagnostic(NO_SCORING_TABLE, Span(name, 1, 1))


def _read_file(data: bytes, name: str) -> tuple[Sequence[Grid], list[int]]:
    """Return the tables of a file, and the pages of a PDF that are only pictures."""
    suffix = PurePath(name).suffix.lower()
    if data.startswith(b"%PDF") or suffix == ".pdf":
        return read_pdf(data, name)
    if suffix == ".doc" and not data.startswith(b"PK"):  # `PK` begins a docx under the old suffix
        data = convert_old_word(data, name)
    return read_grids(data, name), []


def _chosen_grids(grids: Sequence[Grid], positions: Sequence[int], name: str) -> list[Grid]:
    """Return the tables or worksheets at *positions*, from 1; without any, all that are not hidden."""
    by_position = {grid.sheet.number if grid.sheet else 1: grid for grid in grids}
    for position in positions:
        if position not in by_position:
            location = Span(name, 1, 1)
            raise ReportError(diagnostic(NO_SUCH_TABLE, location, table=position, count=len(grids)))
    if positions:
        return [by_position[position] for position in sorted({*positions})]
    return [grid for grid in grids if not grid.hidden]


def _build_draft(
    candidate: Candidate,
    outside: Sequence[OutsideRule],
    skipped: Sequence[Grid],
    name: str,
    *,
    rules: bool,
    checks_each: bool = False,
) -> Draft:
    """Write the covenant of the file *name*, score a perfect unit, and compare that with the printed total.

    With *checks_each*, every criterion is first loaded alone, and one that fails is left to a person.
    """
    outline = candidate.outline
    stem = PurePath(name).stem.strip() or name
    title = document_title(candidate.tables[0].preamble) or stem

    # Write the covenant.
    questions = [
        *outline.questions,
        *question_added_bands(outline.root),
        *question_unsigned_sections(outline.root),
    ]
    loads = loads_alone if checks_each else None
    builder = DefinitionBuilder(
        outline.root, title, reads_rules=rules, questions=questions, loads=loads
    )
    contents = _build_contents(candidate, builder, outside, name)
    kept_columns = keep_skipped_words(candidate, builder.drafted)
    builder.flag_criteria(list(_questions_about_columns(candidate)))
    printed_total = outline.total.worth if outline.total else None
    body = {
        "covenant": id_of(stem)[:60] or "bang-diem",
        "edition": year_of(title) or "1",
        "title": title,
        "source": name,
        "scale": printed_total,
        **DEFAULT_SETTINGS,
        "limits": builder.limits,
        "contents": contents,
        "measures": builder.measures,
    }
    text = f"{say('drafting.intro', 'vi', name)}\n{yaml_text(body)}"

    # Check it against the table.
    without_bonus, with_bonus = score_perfect_unit(text, body)
    surplus = _surplus(builder)
    agrees = _agrees_with_total(outline, without_bonus, with_bonus, surplus)
    rows = tuple(_row_accounts(candidate, builder))
    diagnostics = list(_warnings(candidate, rows, outside, skipped))
    diagnostics += _no_rule_warnings(kept_columns)
    if outline.total and not agrees:
        diagnostics.insert(0, _total_warning(outline.total, rows, without_bonus + surplus))
    return Draft(
        covenant=text,
        printed_total=printed_total,
        perfect_total=without_bonus,
        highest_total=with_bonus,
        agrees=agrees,
        tables=tuple(table.position for table in candidate.tables),
        columns=_columns_read(candidate.tables[0]),
        rows=rows,
        once=tuple(builder.once),
        diagnostics=tuple(diagnostics),
        body=body,
        surplus=surplus,
    )


def _agrees_with_total(
    outline: Outline, without_bonus: Fraction, with_bonus: Fraction, surplus: Fraction
) -> bool:
    """Say whether a perfect unit, which gets these points *without_bonus* and *with_bonus*, has the printed total."""
    if outline.total is None:  # the table prints none that could differ
        return True
    printed_total = outline.total.worth
    # It does not count if the total is only met because a section's ceiling cuts off a surplus of its criteria.
    if surplus and printed_total:
        return False
    total_includes_bonus = printed_total == with_bonus and outline.root.points == without_bonus
    return printed_total == without_bonus or total_includes_bonus


def _total_warning(total: Item, rows: Sequence[RowAccount], perfect: Fraction) -> Diagnostic:
    """Return the warning, at the row of the *total*, that the criteria give a *perfect* unit other points."""
    location = next(row.location for row in rows if row.row == total.row)
    return diagnostic(TOTAL_DIFFERS, location, printed=total.worth, perfect=perfect)


def _build_contents(
    candidate: Candidate, builder: DefinitionBuilder, outside: Sequence[OutsideRule], name: str
) -> list[Noted]:
    """Return the table's contents, and one for the words outside them; each criterion has its documents.

    Raises:
        ReportError: they have too many lines, or the table itself scores nothing.
    """
    contents = builder.contents()
    # This is asked before the words outside the table add measures of their own.
    table_scores_something = builder.asks_anything
    contents += builder.further_content(list(_passages(candidate, builder, outside)))
    loose_caps = [(rule.text, effect) for rule in outside for effect in capped_effects(rule.text)]
    for words, effect in [*caps_in_rows(builder.root, candidate.items), *loose_caps]:
        builder.question_loose_cap(words, effect, contents)
    add_documents(candidate, builder.drafted)
    if builder.line_count > MAX_LINES:
        raise ReportError(diagnostic(TOO_MANY_ROWS, Span(name, 1, 1), limit=MAX_LINES))
    if not (contents and table_scores_something):
        raise ReportError(diagnostic(NO_SCORING_TABLE, Span(name, 1, 1)))
    return contents


def _surplus(builder: DefinitionBuilder) -> Fraction:
    """Return by how much criteria exceed the sections that a ceiling holds to their points.

    A ceiling would make any sum agree. Only one that the table prints as such, with `tối đa` (at most), is no surplus.
    """
    sections = (section for section in builder.ceilings if not says("up_to", section.text))
    return sum((leaves_sum(section) - section.worth for section in sections), Fraction())


def _passages(
    candidate: Candidate, builder: DefinitionBuilder, outside: Sequence[OutsideRule]
) -> Iterator[Passage]:
    """Yield the words that no criterion holds: rows with points that are not used, and rules around the table."""
    unused = {row.row for row in _unused(tuple(_row_accounts(candidate, builder)))}
    if unused:
        text = "\n".join(printed_words(item) for item in candidate.items if item.row in unused)
        yield Passage(text, word("drafting.unused_rows"))
    for words in builder.waiting_words:  # of a last heading, under which no criterion stands
        yield Passage(words, word("drafting.not_understood"))
    for rule in outside:
        reason = word("drafting.outside_entered" if rule.effects else "drafting.outside")
        yield Passage(rule.text, reason, rule.effects)


def _unused(rows: Sequence[RowAccount]) -> list[RowAccount]:
    """Return the rows that print points which are neither used nor questioned."""
    return [row for row in rows if row.role is Role.UNUSED and not row.questions]


def _unread_columns(candidate: Candidate) -> dict[ScoringTable, list[int]]:
    """Return the columns of each table that hold points, weights or rules, and are not read."""
    unread = {table: set(table.unread_columns) for table in candidate.tables}
    for row in candidate.rows.values():
        for column in unread_rules(row):
            # A filled table may end with a list of classes, whose words stand in the columns of scores. Those are
            # no rules, so in such a column only rows with points count.
            is_score = row.table.hint(column) is Hint.SCORE
            if row.points is not None or not is_score:
                unread[row.table].add(column)
    return {table: sorted(columns) for table, columns in unread.items()}


def _column_name(table: ScoringTable, column: int) -> str:
    return " ".join(table.headers.get(column, ())) or column_letters(column)


def _questions_about_columns(candidate: Candidate) -> Iterator[tuple[str, Text]]:
    """Yield each row that has a cell about points that is not read, with the words of a question about that cell."""
    unread = _unread_columns(candidate)
    for name, row in candidate.rows.items():
        for column in sorted({*unread[row.table], *columns_with_bare_rate(row)}):
            if row.cell(column):
                yield name, _question_about_cell(name, row, column)


def _question_about_cell(name: str, row: PrintedRow, column: int) -> Text:
    return Note(Origin(name), "column", (_column_name(row.table, column), row.cell(column))).reason


def _row_accounts(candidate: Candidate, builder: DefinitionBuilder) -> Iterator[RowAccount]:
    """Yield what became of each printed row, so that the user can check that none was lost."""
    # Each line overrides the one before. A row that the builder did not take is a total, or else is unused if it
    # prints points, and a mere note if it does not.
    roles = {item.row: Role.UNUSED for item in candidate.items if item.has_figure}
    roles |= {item.row: Role.TOTAL for item in candidate.items if item.is_total}
    roles |= builder.roles
    reasons: dict[str, dict[Text, None]] = {}  # by row, in their order and each once
    for question in builder.questions:
        reasons.setdefault(question.item.row, {})[question.reason] = None
    units = units_by_row(candidate)
    for name, row in candidate.rows.items():
        location = row.table.grid.span(row.number, row.table.columns.text)
        role = roles.get(name, Role.NOTE)
        rates = (_question_about_cell(name, row, column) for column in columns_with_bare_rate(row))
        questions = (*reasons.get(name, ()), *rates)
        rule = builder.rules.get(name)
        to_confirm = tuple(builder.to_confirm.get(name, ()))
        yield RowAccount(
            name,
            role,
            row.title,
            row.points,
            location,
            questions,
            rule,
            to_confirm,
            units.get(name, ""),
        )


def _warnings(
    candidate: Candidate,
    rows: Sequence[RowAccount],
    outside: Sequence[OutsideRule],
    skipped: Sequence[Grid],
) -> Iterator[Diagnostic]:
    """Yield a warning for each question, and for the rows, paragraphs, columns and tables that were not applied."""
    for row in rows:
        for reason in row.questions:
            yield diagnostic(OPEN_ROW, row.location, row=row.row, reason=reason)
    if unused := _unused(rows):
        yield diagnostic(UNUSED_ROWS, unused[0].location, rows=", ".join(row.row for row in unused))
    for table in candidate.tables:
        yield from table.grid.warnings
        if hidden := [row for row in table.grid.hidden_rows if row in table.body]:
            location = table.grid.span(hidden[0], 1)
            yield diagnostic(HIDDEN_ROWS, location, rows=", ".join(map(str, hidden)))
    for rule in outside:
        yield diagnostic(RULE_OUTSIDE, rule.location, text=rule.text)
    # Reversed, so that a header which several tables share is reported at the first of them.
    unread = {
        _column_name(table, column): table.grid.span(1, column)
        for table, columns in reversed(_unread_columns(candidate).items())
        for column in columns
    }
    for header, location in unread.items():
        yield diagnostic(COLUMN_NOT_APPLIED, location, column=header)
    if skipped:
        positions = ", ".join(str(grid.sheet.number) for grid in skipped if grid.sheet)
        yield diagnostic(TABLES_SKIPPED, skipped[0].span(1, 1), tables=positions)


def _no_rule_warnings(columns: Sequence[tuple[ScoringTable, int]]) -> list[Diagnostic]:
    """Return a warning for each header of these *columns*, whose words are only printed."""
    locations: dict[str, Span] = {}
    for table, column in columns:
        locations.setdefault(_column_name(table, column), table.grid.span(1, column))
    return [diagnostic(NO_RULE_READ, span, column=header) for header, span in locations.items()]


def _columns_read(table: ScoringTable) -> Mapping[str, tuple[str, str]]:
    """Return the letter and the header of each column that was read, such as `{"points": ("C", "Điểm")}`."""
    columns = table.columns
    by_role = {
        "text": columns.text,
        "points": columns.points or columns.text,
        "detail": columns.detail,
        "bonus": columns.bonus,
        "penalty": columns.penalty,
        "method": columns.method,
    }
    return FrozenDict(
        {
            role: (column_letters(column), " ".join(table.headers.get(column, ())))
            for role, column in by_role.items()
            if column
        }
    )
