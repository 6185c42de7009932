"""The rows of a scoring table as nodes of an outline, while it is being worked out."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from fractions import Fraction

from attrs import define, field, frozen

from covenant_rules.files.tabular.labels import is_signature
from covenant_rules.office.drafting.words import Effect, says
from covenant_rules.office.rule_text.clauses import read_rate
from covenant_rules.office.rule_text.parser import parse_rule_text
from covenant_rules.office.rule_text.parts import highest_clause_points, likely_parts
from covenant_rules.office.rule_text.sentences import figures_about_points
from covenant_rules.office.rule_text.statements import Cap, Clause, Exemption, Note, Origin, Unread
from covenant_rules.office.rule_text.vocabulary import CHOICE, POINTS_UNIT, search_pattern
from covenant_rules.office.scoring_tables.columns import is_wording
from covenant_rules.office.scoring_tables.header import Hint
from covenant_rules.office.scoring_tables.numbering import Label, split_label
from covenant_rules.office.scoring_tables.printed import match_points, parse_figure
from covenant_rules.office.scoring_tables.rows import PrintedRow, title_of, with_whole_title
from covenant_rules.text.language import Text, fold_for_search

MAX_RULE_TEXT = 4_000  # no rule is read from a longer cell: this bounds the time of the patterns
_OWN_ACCOUNT = "giai trinh|thuyet minh|ly do|nhan xet|ket qua"
_EVIDENCE = "(minh|kiem) chung|tai lieu|evidence"
_NOTES = "ghi chu|luu y|note"
_PER_CASE = r"(?:/ ?|\b(?:từng|theo) )(?:0?1 |số )?(?:lần|lỗi|vụ|lượt|trường hợp)"
_NOTHING = re.compile(r"[-–—.…_/xX0 ]*")


@define(eq=False)
class Item:
    """One row, or one part of how a row is scored: its cells, and what stands under it.

    Attributes:
        row: where it stands, as `15` or, among several tables, `2:15`.
        unread: what its cell of points holds, where that is no number.
        is_how: whether it is a part of how its row is scored.
        is_cut: whether its text was too long to keep.
        is_rough: whether its points are a range or several numbers, from which no rule can be made.
        is_summed: whether its points are only our sum of the levels in its words, which the table does not state.
        is_each: whether the header above its figure says that it is for each case.
        is_running: whether its number runs through the headings of the table.
        plus: points that are printed with a plus, and so taken for a bonus.
        is_section: whether it is a top section without a number.
        sign: what the section of bonuses or penalties around it does.
        limit: in such a section, the points that the row prints.
        rule_source: where its rule stands, if not in its own row: `above`, `heading`, `outside` or `unknown`.
        has_shared_target_rule: whether its words are about the plan, and are those of other rows too.
    """

    row: str
    text: str = ""
    label: Label = field(factory=Label)
    points: Fraction | None = None
    bonus: str = ""
    penalty: str = ""
    unread: str = ""
    group_level: int = 0
    is_how: bool = False
    is_cut: bool = False
    is_rough: bool = False
    is_each: bool = False
    is_running: bool = False
    is_summed: bool = field(default=False, kw_only=True)
    plus: Fraction | None = None
    is_total: bool = False
    is_wide: bool = False
    is_section: bool = False
    sign: Effect | None = None
    limit: Fraction | None = None
    under: Item | None = field(default=None, repr=False)
    items: list[Item] = field(factory=list)
    unit_of_measure: str = ""
    rule_source: str = ""
    has_shared_target_rule: bool = False

    @property
    def position(self) -> list[int]:
        """What orders the rows as the file does."""
        return [int(step) for step in self.row.split(":") if step]

    @property
    def worth(self) -> Fraction:
        """The standard points, or those of all that stands under it."""
        return self.parts_sum if self.points is None else self.points

    @property
    def parts_sum(self) -> Fraction:
        """The standard points of what stands under it."""
        return sum((child.worth for child in self.items), Fraction())

    @property
    def scoring(self) -> list[Item]:
        """The rows directly under it that have standard points, be it zero."""
        return [child for child in self.items if child.points is not None or child.worth]

    @property
    def title(self) -> str:
        """The first line of its text, or else its number."""
        return title_of(self.text) or self.label.number or "…"

    @property
    def cells(self) -> tuple[tuple[Effect, str], ...]:
        """What its columns of bonuses and penalties hold, where they hold anything."""
        cells: tuple[tuple[Effect, str], ...] = (("bonus", self.bonus), ("penalty", self.penalty))
        return tuple((effect, text) for effect, text in cells if text)

    @property
    def effect(self) -> str:
        """Whether its cells give points or take them; empty where they do neither."""
        return self.cells[0][0] if self.cells else ""

    @property
    def has_figure(self) -> bool:
        """Whether one of its cells prints points of any kind."""
        return self.points is not None or bool(self.limit or self.cells or self.unread)

    def add(self, item: Item) -> Item:
        """Put *item* under this one and return it."""
        item.under = self
        self.items.append(item)
        return item

    def walk(self) -> Iterator[Item]:
        """Yield the item and everything under it."""
        yield self
        for child in self.items:
            yield from child.walk()

    def ancestry(self) -> list[Item]:
        """Return the item and those above it, innermost first, without the root."""
        return [] if self.under is None else [self, *self.under.ancestry()]


@frozen
class Question:
    """What a row leaves open, and why.

    Attributes:
        governs: the heading for all of whose criteria the row states a rule, if it does.
    """

    item: Item
    reason: Text
    governs: Item | None = None


def ask(item: Item, key: str, *values: object, governs: Item | None = None) -> Question:
    """Return a question about *item*."""
    return Question(item, Note(Origin(item.row), key, values).reason, governs)


def items_of(rows: Sequence[tuple[str, PrintedRow]]) -> list[Item]:
    """Return the items of named rows in their order, without the signatures under the table."""
    positive = [row for _, row in rows if (row.points or 0) > 0]
    with_plus = {row for row in positive if row.points_text.casefold().startswith(("+", "cộng"))}
    plus_is_bonus = 2 * len(with_plus) < len(positive)  # some tables write it before all points
    items = []
    for name, row in rows:
        if row.points is None and not row.label.number and is_signature(row.points_text):
            continue
        items += _row_items(name, row, is_bonus=plus_is_bonus and row in with_plus)
    while items and not _belongs_to_table(items[-1]):
        items.pop()
    return items


def _belongs_to_table(item: Item) -> bool:
    if item.unread and not (item.text and any(map(str.isdigit, item.unread))):
        return False
    if item.has_figure or item.is_how or says("unranked", item.text):
        return True
    return bool(parse_rule_text(item.text, Fraction())) or (
        bool(item.label.number) and not item.is_wide
    )


def _row_items(name: str, row: PrintedRow, *, is_bonus: bool) -> list[Item]:
    """Return the item of a row, then one for all that its other cells say about its points."""
    columns = row.table.columns
    method = row.cell(columns.method)
    item = Item(
        name,
        with_whole_title(row.text[:MAX_RULE_TEXT]),
        row.label,
        row.points,
        bonus=_figure(row.cell(columns.bonus)),
        penalty=_figure(row.cell(columns.penalty)),
        unread=_figure(row.points_text) if row.points is None else "",
        group_level=row.group_level,
        is_cut=max(len(row.text), len(method)) > MAX_RULE_TEXT,
        is_total=row.is_total,
        is_wide=row.is_wide,
        is_section=row.number == 0,  # the heading above a table
    )
    method = method[:MAX_RULE_TEXT]
    if item.is_total:
        return [item]
    item.is_each = any(
        read_rate(text) or search_pattern(_PER_CASE, text) for text in _figure_headers(row)
    )
    item.is_each &= not any(_header_rules(row))
    printed = match_points(row.points_text)
    item.is_rough = bool(printed and printed["range"])
    method = "\n".join(filter(None, [method, *_rules_in_cells(item, row)]))
    stacked = _stacked_points(item, row)
    if (row.points or 0) < 0:
        item.penalty = item.penalty or row.points_text
        item.points = None
    elif is_bonus:
        item.bonus = item.bonus or row.points_text
        item.plus = item.points
        item.points = None
    elif "/" in row.points_text:  # so much each time is no maximum
        item.unread = _figure(row.points_text)
        item.points = None
    if method and _has_levels_beside(row):
        # The text is merged downwards beside several levels, each with its points.
        level = Item(name, method, points=item.points, penalty=item.penalty, bonus=item.bonus)
        level.is_how = True
        return [Item(name, item.text, item.label), level] if item.text else [level]
    if row.detail is not None and row.detail != item.points and not method:
        item.unread = _figure(row.cell(columns.detail))
    options = []
    if row.detail is not None and method:
        options = [_detail(name, method, row)]
        method = ""
    passages = dict.fromkeys([method, *_remarks(row), *_header_rules(row)])  # columns may repeat it
    rules = "\n".join(filter(None, passages))[:MAX_RULE_TEXT]
    if item.points is None and item.effect and not options:  # both say what one case gives or takes
        item.text = f"{item.text}\n{rules}".strip()
        rules = ""
    elif item.text and not (item.has_figure or stacked or options):
        item.points = _points_in_words(method)
        item.is_summed = item.points not in (None, *figures_about_points(method))
    items = [item] if item.text or item.has_figure else []
    items += stacked or options
    if rules:
        items.append(Item(name, rules, is_how=True))
    return items


def _rules_in_cells(item: Item, row: PrintedRow) -> Iterator[str]:
    """Take out of *item* each rule in words that stands where a bonus or penalty was expected."""
    columns = row.table.columns
    for effect, column in (("bonus", columns.bonus), ("penalty", columns.penalty)):
        cell = row.cell(column)[:MAX_RULE_TEXT]
        if row.points and says("amount", cell) and (says("per", cell) or not match_points(cell)):
            setattr(item, effect, "")
            yield cell


def _figure_headers(row: PrintedRow) -> Iterator[str]:
    columns = row.table.columns
    for column in (columns.points, columns.bonus, columns.penalty):
        if _figure(row.cell(column)):
            yield from row.table.headers.get(column, ())


def unread_rules(row: PrintedRow) -> list[int]:
    """Return the unread columns in which a row speaks of points, if its table has no column of methods."""
    if row.table.columns.method or row.is_total:
        return []
    return [column for column, _ in _words_about_points(row) if not _holds_rules(row, column)]


def _remarks(row: PrintedRow) -> list[str]:
    return [text for column, text in _words_about_points(row) if _holds_rules(row, column)]


def _holds_rules(row: PrintedRow, column: int) -> bool:
    """Say whether a column follows the titles, and is not where a unit may explain its own score."""
    table = row.table
    if column < table.columns.text or table.hint(column) is Hint.SCORE:
        return False
    return not re.search(_OWN_ACCOUNT, fold_for_search(" ".join(table.headers.get(column, ()))))


def _words_about_points(row: PrintedRow) -> Iterator[tuple[int, str]]:
    """Yield the notes of a row, and what any other column of words says about its points, by column."""
    table = row.table
    read = table.columns.read
    for column in table.body.get(row.number, {}):
        text = row.cell(column)[:MAX_RULE_TEXT]
        if column in read or not is_wording(text):
            continue
        header = fold_for_search(" ".join(table.headers.get(column, ())))
        statements = parse_rule_text(text, row.points or Fraction())
        if re.search(_EVIDENCE, header):
            statements = [
                one
                for one in statements
                if isinstance(one, Exemption) or search_pattern(rf"\d{POINTS_UNIT}", one.text)
            ]
        is_about_points = any(
            isinstance(one, Clause | Cap | Exemption | Unread) for one in statements
        )
        changes_rule = search_pattern(CHOICE, text) and not re.search(_EVIDENCE, header)
        is_about_points |= bool(changes_rule or figures_about_points(text) - {row.points})
        is_about_points |= says("not_for_all", text) and not re.search(_EVIDENCE, header)
        if is_about_points or (statements and re.search(_NOTES, header)):
            yield column, text


def _header_rules(row: PrintedRow) -> Iterator[str]:
    """Yield a rule that the header states for every row, as in `Điểm (mỗi lỗi trừ 1 điểm)`."""
    if not row.points:
        return
    columns = row.table.columns
    for column in (columns.points, columns.method, columns.bonus, columns.penalty):
        for header in row.table.headers.get(column, ()):
            clauses = (
                one for one in parse_rule_text(header, row.points) if isinstance(one, Clause)
            )
            if any(clause.sign or clause.share for clause in clauses):
                yield header


def _points_in_words(method: str) -> Fraction | None:
    """Return the standard points that the levels of a method give, where no cell prints them."""
    clauses = [one for one in parse_rule_text(method, Fraction()) if isinstance(one, Clause)]
    levels = [
        clause
        for clause in clauses
        if not clause.sign and (clause.rate is None or clause.rate.is_implied)
    ]
    return (
        (sum(map(highest_clause_points, likely_parts(levels)), Fraction()) or None)
        if levels
        else None
    )


def _stacked_points(item: Item, row: PrintedRow) -> list[Item]:
    """Return the parts of a row whose cell has a number beside each line of its text."""
    matches = [*map(match_points, row.points_text[:MAX_RULE_TEXT].splitlines())]
    plain = (match for match in matches if match and not (match["sign"] or match["each"]))
    figures = [points for match in plain if (points := parse_figure(match["figure"])) is not None]
    if not 1 < len(figures) == len(matches):
        return []
    item.unread = ""
    item.is_rough = True
    lines = item.text.splitlines()
    listed = [line for line in lines[1:] if split_label(line)[0] != Label()]
    is_list = split_label(row.cell(row.table.columns.text))[0].bullet
    if len(listed) == len(figures) - 1 and figures[0] == sum(figures[1:]) and not is_list:
        item.points = figures.pop(0)  # the first stands beside the title
    texts = lines[-len(figures) :] if len(lines) >= len(figures) else ["…"] * len(figures)
    return [
        Item(item.row, text, points=points, is_how=True)
        for text, points in zip(texts, figures, strict=True)
    ]


def _figure(cell: str) -> str:
    return "" if _NOTHING.fullmatch(cell) else " ".join(cell[:MAX_RULE_TEXT].split())


def _detail(name: str, method: str, row: PrintedRow) -> Item:
    if (row.detail or 0) < 0:
        return Item(name, method, penalty=row.cell(row.table.columns.detail), is_how=True)
    return Item(name, method, points=row.detail, is_how=True)


def _has_levels_beside(row: PrintedRow) -> bool:
    columns = row.table.columns
    below = row.table.body.get(row.number + 1, {})
    goes_on = {columns.method, columns.points} <= below.keys() and min(below) > columns.text
    return row.points is not None and (goes_on or not row.text)
