"""Import the scoring table of an office, and prove the result against what the table prints."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from os import PathLike
from pathlib import Path, PurePath
from typing import Any

from attrs import evolve, field, frozen

from covenant_rules.compiled.bloc import Bloc
from covenant_rules.compiled.covenant import Effect
from covenant_rules.compiler.covenant.builder import MAX_LINES
from covenant_rules.compiler.documents.problems import read_data
from covenant_rules.files.loader import load
from covenant_rules.files.tabular.cells import DEFAULT_STAGE
from covenant_rules.files.tabular.formats import SUFFIXES, read_grids
from covenant_rules.files.tabular.grid import Grid
from covenant_rules.model.caps import Limits
from covenant_rules.office.drafting.added_bands import question_added_bands
from covenant_rules.office.drafting.criteria import RuleState
from covenant_rules.office.drafting.definition import DefinitionBuilder, Passage, Role, leaves_sum
from covenant_rules.office.drafting.documents import add_documents
from covenant_rules.office.drafting.heading import document_title, lists_results, year_of
from covenant_rules.office.drafting.items import unread_rules
from covenant_rules.office.drafting.outside_text import (
    OutsideRule,
    mentions_of_points,
    rules_outside,
)
from covenant_rules.office.drafting.rule_text import printed_words
from covenant_rules.office.drafting.selection import TOO_MANY_ROWS, Candidate, select_tables
from covenant_rules.office.drafting.stated_once import carry_rules
from covenant_rules.office.drafting.words import says
from covenant_rules.office.drafting.writing import plain_values, values, written
from covenant_rules.office.readers.old_word import convert_old_word
from covenant_rules.office.readers.pdf_reader import read_pdf
from covenant_rules.office.rule_text.statements import Note, Origin
from covenant_rules.office.rule_text.writer import Body
from covenant_rules.office.scoring_tables.columns import TableColumns
from covenant_rules.office.scoring_tables.header import ABOUT_POINTS, Hint
from covenant_rules.office.scoring_tables.table import NO_CHOICE, ScoringTable, find_scoring_tables
from covenant_rules.rules.registry import Registry
from covenant_rules.scoring.cards import score_units
from covenant_rules.text.added_fields import AddedFields
from covenant_rules.text.diagnostics import (
    Diagnostic,
    ReportError,
    Span,
    SpecError,
    column_letters,
    diagnostic,
)
from covenant_rules.text.frozen import FrozenDict
from covenant_rules.text.language import Text, id_of, say, word
from covenant_rules.text.names import clean_name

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
POINTS_MENTIONED = "W988"

KINDS = (".docx", ".doc", ".pdf", ".xlsx", ".xls", ".ods", ".csv")
# What no table says, so that the bloc has to decide it.
DECIDED: Body = {
    "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
    "ranking": {"method": "dense", "precision": "rounded", "ties": "shared"},
    "when_missing": "pending",
}
EXAMPLE_UNITS = 2
MAX_CELLS = 200_000  # 500 rows, with two columns for each of 168 communes


@frozen
class RowAccount(AddedFields):
    """What became of one row, called `15` or, among several tables, `2:15`; and what it leaves open.

    Of a criterion, *rule* says whether its rule was `read`, is `left` to a person, or there is `none`.
    *marks* are the ids of the criteria that stay to be confirmed because of this row.
    """

    row: str
    role: Role
    title: str
    points: Fraction | None
    location: Span
    questions: tuple[Text, ...]
    rule: RuleState | None = None
    marks: tuple[str, ...] = ()


@frozen
class Draft(AddedFields):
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
        return dict(values(self._body) if with_notes else plain_values(self._body))

    @property
    def registrations(self) -> str:
        """The text of `registrations.yaml`, with units to be renamed."""
        return written(_example_units(self._body))


def draft(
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
    >>> result = draft(table.encode())
    >>> int(result.perfect_total), result.agrees
    (10, True)
    """
    if not isinstance(source, bytes):
        path = Path(source)
        name = name or path.name
        if path.suffix.lower() not in (*SUFFIXES, *KINDS):
            raise ReportError(diagnostic(UNKNOWN_FORMAT, file=name, kinds=", ".join(KINDS)))
        source = read_data(path, name)
    name = clean_name(name or "") or "bang-diem"
    grids, pictures = _read(source, name)
    grids = _chosen_grids(grids, tables, name)
    # A workbook may hold long lists beside the scoring table.
    oversized = [grid for grid in grids if len(grid.values) * grid.width > MAX_CELLS]
    scoring_tables = [
        *find_scoring_tables([grid for grid in grids if grid not in oversized], columns)
    ]
    results = [] if columns.points else [*filter(lists_results, scoring_tables)]
    candidate, others = select_tables(
        [table for table in scoring_tables if table not in results],
        join_all=bool(tables),
        columns_chosen=bool(columns.points),
    )
    if oversized and (candidate is None or tables):
        raise ReportError(diagnostic(TOO_MANY_ROWS, oversized[0].span(1, 1), limit=MAX_LINES))
    if candidate is None and any(
        table.hint(table.columns.points) in ABOUT_POINTS for table in results
    ):
        raise ReportError(diagnostic(LIST_OF_RESULTS, results[0].grid.span(1, 1)))
    if candidate is None:
        raise ReportError(diagnostic(NO_SCORING_TABLE, Span(name, 1, 1)))
    if unread := set(tables) - {table.position for table in candidate.tables}:
        raise ReportError(
            diagnostic(NO_SCORING_TABLE, grids[sorted({*tables}).index(min(unread))].span(1, 1))
        )
    skipped = [*(table.grid for table in (*others, *results)), *oversized]
    carried = carry_rules(candidate) if rules else set()
    outside = [rule for rule in rules_outside(candidate.tables) if rule.text not in carried]
    try:
        result = _draft(candidate, outside, skipped, name, rules=rules)
    except SpecError:  # some rule does not load: find it, and leave it to a person
        result = _draft(candidate, outside, skipped, name, rules=rules, checks_each=True)
    diagnostics = list(result.diagnostics)
    known = carried | {rule.text for rule in outside}
    for text, location in mentions_of_points(candidate.tables).items():
        if text not in known:
            diagnostics.append(diagnostic(POINTS_MENTIONED, location, text=text))
    if pictures:
        pages = ", ".join(map(str, pictures))
        diagnostics.append(diagnostic(PAGES_SKIPPED, Span(name, 1, 1), pages=pages))
    return evolve(result, diagnostics=tuple(diagnostics))


def _read(data: bytes, name: str) -> tuple[Sequence[Grid], list[int]]:
    """Return the tables of a file, and the pages of a PDF that are only pictures."""
    suffix = PurePath(name).suffix.lower()
    if data.startswith(b"%PDF") or suffix == ".pdf":
        return read_pdf(data, name)
    if suffix == ".doc" and not data.startswith(b"PK"):
        data = convert_old_word(data, name)
    return read_grids(data, name), []


def _chosen_grids(grids: Sequence[Grid], positions: Sequence[int], name: str) -> list[Grid]:
    by_position = {grid.sheet.number if grid.sheet else 1: grid for grid in grids}
    for position in positions:
        if position not in by_position:
            location = Span(name, 1, 1)
            raise ReportError(diagnostic(NO_SUCH_TABLE, location, table=position, count=len(grids)))
    if positions:
        return [by_position[position] for position in sorted({*positions})]
    return [grid for grid in grids if not grid.hidden]


def _draft(
    candidate: Candidate,
    outside: Sequence[OutsideRule],
    skipped: Sequence[Grid],
    name: str,
    *,
    rules: bool,
    checks_each: bool = False,
) -> Draft:
    outline = candidate.outline
    stem = PurePath(name).stem.strip() or name
    title = document_title(candidate.tables[0].preamble) or stem
    loads = _loads if checks_each else None
    questions = [*outline.questions, *question_added_bands(outline.root)]
    builder = DefinitionBuilder(outline.root, title, rules, questions, loads)
    contents = builder.contents()
    is_scored = builder.asks_anything
    contents += builder.further_content([*_passages(candidate, builder, outside)])
    add_documents(candidate, builder.drafted)
    builder.mark_criteria([*_column_doubts(candidate)])
    if builder.line_count > MAX_LINES:
        raise ReportError(diagnostic(TOO_MANY_ROWS, Span(name, 1, 1), limit=MAX_LINES))
    if not (contents and is_scored):
        raise ReportError(diagnostic(NO_SCORING_TABLE, Span(name, 1, 1)))
    printed = outline.total.worth if outline.total else None
    body = {
        "covenant": id_of(stem)[:60] or "bang-diem",
        "edition": year_of(title) or "1",
        "title": title,
        "source": name,
        "scale": printed,
        **DECIDED,
        "limits": builder.limits,
        "contents": contents,
        "measures": builder.measures,
    }
    text = f"{say('drafting.intro', 'vi', name)}\n{written(body)}"
    perfect, highest = _score_perfect_unit(text, body)
    rows = tuple(_account(candidate, builder))
    agrees = printed in (None, perfect) or (printed == highest and outline.root.points == perfect)
    # A ceiling would make any sum agree; only one that the table prints as such is no surplus.
    uncapped = (item for item in builder.ceilings if not says("up_to", item.text))
    surplus = sum((leaves_sum(item) - item.worth for item in uncapped), Fraction())
    agrees = agrees and not (surplus and printed)
    diagnostics = [*_warnings(candidate, rows, outside, skipped)]
    if outline.total and not agrees:
        location = next(row.location for row in rows if row.row == outline.total.row)
        diagnostics.insert(
            0, diagnostic(TOTAL_DIFFERS, location, printed=printed, perfect=perfect + surplus)
        )
    return Draft(
        covenant=text,
        printed_total=printed,
        perfect_total=perfect,
        highest_total=highest,
        agrees=agrees,
        tables=tuple(table.position for table in candidate.tables),
        columns=_columns_read(candidate.tables[0]),
        rows=rows,
        once=tuple(builder.once),
        diagnostics=tuple(diagnostics),
        body=body,
        surplus=surplus,
    )


def _passages(
    candidate: Candidate, builder: DefinitionBuilder, outside: Sequence[OutsideRule]
) -> Iterator[Passage]:
    """Yield the words that no criterion holds: rows with points that are not used, and rules around the table."""
    unused = {row.row for row in _unused(tuple(_account(candidate, builder)))}
    if unused:
        text = "\n".join(printed_words(item) for item in candidate.items if item.row in unused)
        yield Passage(text, word("drafting.unused_rows"))
    for words in builder.waiting_words:  # of a last heading, under which no criterion stands
        yield Passage(words, word("drafting.not_understood"))
    for rule in outside:
        reason = word("drafting.outside_entered" if rule.effects else "drafting.outside")
        yield Passage(rule.text, reason, rule.effects)


def _unused(rows: Sequence[RowAccount]) -> list[RowAccount]:
    return [row for row in rows if row.role is Role.UNUSED and not row.questions]


def _unread_columns(candidate: Candidate) -> dict[ScoringTable, list[int]]:
    """Return the columns of each table that hold points, weights or rules, and are not read."""
    unread = {table: set(table.unread_columns) for table in candidate.tables}
    for row in candidate.rows.values():
        for column in unread_rules(row):
            # A filled table may end with its classes, which stand in the columns of scores.
            is_score = row.table.hint(column) is Hint.SCORE
            if row.points is not None or not is_score:
                unread[row.table].add(column)
    return {table: sorted(columns) for table, columns in unread.items()}


def _column_name(table: ScoringTable, column: int) -> str:
    return " ".join(table.headers.get(column, ())) or column_letters(column)


def _column_doubts(candidate: Candidate) -> Iterator[tuple[str, Text]]:
    """Yield each row that has a cell in a column that is not read, with the doubt about that cell."""
    unread = _unread_columns(candidate)
    for name, row in candidate.rows.items():
        for column in unread[row.table]:
            if cell := row.cell(column):
                header = _column_name(row.table, column)
                yield name, Note(Origin(name), "column", (header, cell)).reason


def _loads(criterion: Body, measures: Body) -> bool:
    content = {
        "id": "noi-dung",
        "title": "…",
        "points": criterion["points"],
        "criteria": [criterion],
    }
    body = {"covenant": "thu", "edition": "1", "title": "…", **DECIDED}
    body |= {"contents": [content], "measures": measures}
    try:
        _score_perfect_unit(written(plain_values(body)), body)
    except SpecError:
        return False
    return True


def _example_units(body: Body) -> Body:
    units = [
        {"unit": f"don-vi-{index}", "title": say("drafting.unit", "vi", index)}
        for index in range(1, EXAMPLE_UNITS + 1)
    ]
    return {"covenant": body["covenant"], "units": units}


def _score_perfect_unit(text: str, body: Body) -> tuple[Fraction, Fraction]:
    """Load the very text that is written, and return its best total without and with bonuses."""
    bloc = load(text.encode(), registry=Registry.of(), registrations=_example_units(body))
    bloc = evolve(bloc, registrations=bloc.registrations[:1])
    highest = _best_total(bloc)
    if all(line.effect is not Effect.BONUS for line in bloc.covenant.lines):
        return highest, highest
    # A limit on the whole would count again what the ceiling of a section has cut.
    contents = tuple(
        evolve(content, limits=evolve(content.limits, bonus=Fraction()))
        for content in bloc.covenant.contents
    )
    without_bonus = evolve(bloc.covenant, contents=contents, limits=Limits())
    return _best_total(evolve(bloc, covenant=without_bonus)), highest


def _best_total(bloc: Bloc) -> Fraction:
    (card,) = score_units(bloc, DEFAULT_STAGE)
    return card.unrounded.high or Fraction()


def _account(candidate: Candidate, builder: DefinitionBuilder) -> Iterator[RowAccount]:
    roles = {item.row: Role.UNUSED for item in candidate.items if item.has_figure}
    roles |= {item.row: Role.TOTAL for item in candidate.items if item.is_total}
    roles |= builder.roles
    reasons: dict[str, dict[Text, None]] = {}
    for question in builder.questions:
        reasons.setdefault(question.item.row, {})[question.reason] = None
    for name, row in candidate.rows.items():
        location = row.table.grid.span(row.number, row.table.columns.text)
        role = roles.get(name, Role.NOTE)
        questions = tuple(reasons.get(name, ()))
        rule = builder.rules.get(name)
        marks = tuple(builder.marks.get(name, ()))
        yield RowAccount(name, role, row.title, row.points, location, questions, rule, marks)


def _warnings(
    candidate: Candidate,
    rows: Sequence[RowAccount],
    outside: Sequence[OutsideRule],
    skipped: Sequence[Grid],
) -> Iterator[Diagnostic]:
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


def _columns_read(table: ScoringTable) -> Mapping[str, tuple[str, str]]:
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
