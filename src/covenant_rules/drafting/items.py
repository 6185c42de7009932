"""The rows of a scoring table as nodes of an outline, while it is being worked out."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from fractions import Fraction

from attrs import define, field, frozen

from covenant_rules.drafting.words import PARTS, PATTERNS, Effect, number, says
from covenant_rules.files.tabular.labels import is_signature
from covenant_rules.files.tabular.scoring_tables.numbering import Label, split_label
from covenant_rules.files.tabular.scoring_tables.printed import match_points, parse_figure
from covenant_rules.files.tabular.scoring_tables.rows import PrintedRow, title_of
from covenant_rules.text.language import Text, number_text, word

MAX_RULE_TEXT = 4_000  # no rule is read from a longer cell: this bounds the time of the patterns
MAX_QUOTED_CELL = 100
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
        plus: points that are printed with a plus, and so taken for a bonus.
        is_section: whether it is a top section without a number.
        sign: what the section of bonuses or penalties around it does.
        limit: in such a section, the points that the row prints.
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
    plus: Fraction | None = None
    is_total: bool = False
    is_wide: bool = False
    is_section: bool = False
    sign: Effect | None = None
    limit: Fraction | None = None
    under: Item | None = field(default=None, repr=False)
    items: list[Item] = field(factory=list)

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
    """What a row leaves open, and why."""

    item: Item
    reason: Text


def ask(item: Item, key: str, *values: object) -> Question:
    """Return a question about *item*."""
    shown = (
        Text(vi=number_text(value, "vi"), en=number_text(value, "en"))
        if isinstance(value, Fraction)
        else value
        for value in values
    )
    return Question(item, word(f"drafting.{key}").filled(*shown))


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
    if item.has_figure or says("amount", item.text) or says("formula", item.text):
        return True
    has_rule = any(says(name, item.text) for name in ("cap", "worth", "unranked"))
    return has_rule or item.is_how or (bool(item.label.number) and not item.is_wide)


def _row_items(name: str, row: PrintedRow, *, is_bonus: bool) -> list[Item]:
    """Return the item of a row, then the levels and rules that its column of methods names."""
    columns = row.table.columns
    method = row.cell(columns.method)
    item = Item(
        name,
        row.text[:MAX_RULE_TEXT],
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
    printed = match_points(row.points_text)
    item.is_rough = bool(printed and printed["range"])
    for effect, column in (("bonus", columns.bonus), ("penalty", columns.penalty)):
        cell = row.cell(column)[:MAX_RULE_TEXT]
        if (
            says("amount", cell)
            and (says("each", cell) if match_points(cell) else True)
            and row.points
        ):
            method = f"{method}\n{cell}".strip()  # a rule in words, where a figure was expected
            setattr(item, effect, "")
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
    if row.detail is not None and method:
        options = [_detail(name, method, row)]
        rules = ""
    else:
        options, rules = _split_method(name, method)
    if item.points is None and item.effect and not options:  # both say what one case gives or takes
        item.text = f"{item.text}\n{rules}".strip()
        rules = ""
    items = [item] if item.text or item.has_figure else []
    items += stacked or options
    if rules:
        items.append(Item(name, rules, is_how=True))
    return items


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
    return "" if _NOTHING.fullmatch(cell) else " ".join(cell[:MAX_QUOTED_CELL].split())


def _detail(name: str, method: str, row: PrintedRow) -> Item:
    if (row.detail or 0) < 0:
        return Item(name, method, penalty=row.cell(row.table.columns.detail), is_how=True)
    return Item(name, method, points=row.detail, is_how=True)


def _has_levels_beside(row: PrintedRow) -> bool:
    columns = row.table.columns
    below = row.table.body.get(row.number + 1, {})
    goes_on = {columns.method, columns.points} <= below.keys() and min(below) > columns.text
    return row.points is not None and (goes_on or not row.text)


def _split_method(name: str, method: str) -> tuple[list[Item], str]:
    """Return the levels that a method states with their points, and the rest of its words."""
    options = []
    rules = []
    for part in PARTS.split(method):
        clauses = re.split("(?<=điểm), ", part.strip())
        levels = [match for match in map(PATTERNS["worth"].search, clauses) if match]
        if len(levels) < len(clauses) or any(
            says(kind, part) for kind in ("amount", "cap", "rate")
        ):
            rules.append(part.strip())
            continue
        options += [
            Item(name, level["what"].strip("+- "), points=number(level[2]), is_how=True)
            for level in levels
        ]
    return options, "\n".join(filter(None, rules))
