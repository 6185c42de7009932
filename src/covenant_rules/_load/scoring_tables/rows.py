"""What each row of a scoring table prints: label, text and standard points."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from fractions import Fraction
from typing import NamedTuple

from attrs import evolve, frozen

from covenant_rules._load.scoring_tables.columns import Columns, is_wording
from covenant_rules._load.scoring_tables.header import Cells
from covenant_rules._load.scoring_tables.numbering import Label, parse_label, split_label
from covenant_rules._load.scoring_tables.printed import (
    IN_TITLE,
    TOTAL_START,
    match_points,
    names_total,
    parse_figure,
)
from covenant_rules._load.scoring_tables.table import ScoringTable
from covenant_rules._load.tabular.grid import CellNumber
from covenant_rules._load.tabular.values import decimal_mark_of

MAX_TITLE = 1_000
MAX_CODE = 30
# “Tổng cộng:” (total).
_BARE_TOTAL = re.compile("tổng(?: cộng| số)?(?: điểm)?:?", re.IGNORECASE)
# “Tổng hợp báo cáo” (compiling reports) is a task, and no sum.
_COMPILING = re.compile("tổng hợp(?!.*điểm)", re.IGNORECASE)
# A line that begins an item or a rule, and so is not the rest of a title: “mỗi lỗi trừ 1 điểm” (less 1 for each
# error).
_NO_TITLE = re.compile(r"^[a-zđ][.)] |[\d:]|\b(?:điểm|nếu|thì|khi|mỗi|cứ|không|chưa)\b")
# A title that states a rule, so that its points are no standard: “Nộp chậm trừ 1 điểm” (late: less 1 point).
_RULE = re.compile(
    r"(?<!căn )\b(?:mỗi|cứ)\b|(?<!công )(?<!tổng )\b(?:trừ|cộng)[ :(]{1,3}\d", re.IGNORECASE
)


@frozen(eq=False)
class PrintedRow:
    """One row, or the section that a column of groups names beside a row.

    Attributes:
        points: the standard points; negative for a penalty.
        points_text: the cell from which they were read.
        detail: the points in the second column of points.
        group_level: from 1, where it is such a section.
        is_wide: whether its text begins in the column of numbers.
    """

    table: ScoringTable
    number: int
    label: Label
    text: str
    points: Fraction | None = None
    points_text: str = ""
    detail: Fraction | None = None
    group_level: int = 0
    is_wide: bool = False

    @property
    def title(self) -> str:
        """The first line of its text."""
        return title_of(self.text)

    @property
    def is_total(self) -> bool:
        """Whether it prints a total or subtotal."""
        has_figure = self.points or self.points_text[:1].isdigit()
        # With a figure and no label, any title that begins “Tổng cộng” (total) will do.
        if has_figure and self.label == Label() and TOTAL_START.match(self.title):
            return True
        # Under a number of its own, “Tổng hợp” (compiling) is a task.
        return names_total(self.title) and not (
            self.label.segments and _COMPILING.match(self.title)
        )

    def cell(self, column: int) -> str:
        """Return the text in a column; a group has no cells of its own."""
        return "" if self.group_level else self.table.body.get(self.number, {}).get(column, "")


def title_of(text: str) -> str:
    """Return the title that a criterion takes from the text of its row."""
    return text.partition("\n")[0][:MAX_TITLE].strip()


def with_whole_title(text: str) -> str:
    r"""Return *text* with its title on one line, where line breaks cut it.

    >>> with_whole_title("Vốn của hợp\ntác xã\nmỗi lỗi trừ 1 điểm").splitlines()
    ['Vốn của hợp tác xã', 'mỗi lỗi trừ 1 điểm']
    """
    title, *rest = text.split("\n")
    while rest and rest[0][:1].islower() and not title.endswith((".", ":", ";")):
        if _NO_TITLE.search(rest[0]):
            break
        title += f" {rest.pop(0)}"
    return "\n".join([title, *rest])


def points_in_title(text: str) -> Fraction | None:
    """Return the points with which a title ends, as in “Dự họp (5 điểm)” (meetings); they may be on the next line."""
    title, _, rest = text.partition("\n")
    match = IN_TITLE.search(title) or IN_TITLE.match(rest.partition("\n")[0])
    if match is None or _RULE.search(title):
        return None
    return parse_figure(match["figure"])


class _Entry(NamedTuple):
    """A group or a row, and the column of its text."""

    row: PrintedRow
    column: int


def printed_rows(table: ScoringTable) -> Iterator[PrintedRow]:
    """Yield the rows of a table in their order, each after the groups that begin beside it."""
    columns = table.columns
    decimal_mark = _decimal_mark(table)
    open_groups: dict[int, str] = {}  # the last text in each column of groups
    for number in table.body:
        *groups, own = _entries(table, number)
        for group, column in groups:
            if open_groups.get(column) != group.text:  # it may be repeated instead of merged
                open_groups[column] = group.text
                # Only the innermost groups can have a column of points.
                points_column = columns.group_points if column == columns.groups[-1] else 0
                points = _points(table, number, points_column, decimal_mark)
                yield evolve(group, points=points or points_in_title(group.text))
        # The row itself is no group, wherever its text stands.
        yield _with_points(evolve(own.row, group_level=0), decimal_mark)


def _with_points(row: PrintedRow, decimal_mark: str | None) -> PrintedRow:
    """Return a row with its standard points: from their column, from the second such column, or from its title."""
    table = row.table
    columns = table.columns
    cells = table.body[row.number]
    column = columns.points
    # Where groups have points, the second column is theirs.
    detail = (
        None if columns.group_points else _points(table, row.number, columns.detail, decimal_mark)
    )
    # A row with neither points nor a method takes its standard points from the second column.
    if column not in cells and columns.method not in cells:
        column = columns.detail
        detail = None
    points = _points(table, row.number, column, decimal_mark)
    # A title's points count only in a heading, or in a table that has no column for them.
    has_cell_of_points = bool(cells.keys() & {column, columns.bonus, columns.penalty})
    is_heading = row.label.number or row.is_wide or row.is_total or row.title[:8].isupper()
    if not has_cell_of_points and (is_heading or not columns.points):
        points = points_in_title(row.text)
    return evolve(row, points=points, points_text=cells.get(column, ""), detail=detail)


def _entries(table: ScoringTable, number: int) -> list[_Entry]:
    """Return the sections that begin beside a row, and last the row itself, all still without points.

    The cells `I | Kinh tế | 1 | Thu ngân sách` give the section “I Kinh tế” (economy), and then the row
    “1 Thu ngân sách” (revenue).
    """
    columns = table.columns
    cells = table.body[number]
    entries = []
    previous_column = 0
    for position, column in enumerate(_text_columns(cells, columns) or [columns.text], 1):
        # The label of each text stands between the text before it and itself; a criterion's may also follow it.
        labels = [
            cells[index]
            for index in columns.numbers
            if index in cells
            and (previous_column < index < column or column == columns.text < index)
        ]
        label, text = _label_and_text(labels, cells.get(column, ""))
        # Sections nest from left to right. The caller resets the level of the last entry, which is no section.
        level = columns.groups.index(column) + 1 if column in columns.groups else position
        row = PrintedRow(
            table, number, label, text, group_level=level, is_wide=column < columns.text
        )
        entries.append(_Entry(row, column))
        previous_column = column
    return entries


def _text_columns(cells: Cells, columns: Columns) -> list[int]:
    """Return the columns in which a row names its groups and itself."""
    first = min(cells)
    # “Tổng cộng” (total) left of the text; the words beside it say what it is the total of.
    if first < columns.text and _BARE_TOTAL.fullmatch(cells[first]):
        return [first]
    if usual := [column for column in (*columns.groups, columns.text) if column in cells]:
        return usual
    if TOTAL_START.match(cells[first]):  # a total may be named in any column
        return [first]
    # The text stands elsewhere, as when a heading is merged from the column of numbers.
    for column, text in cells.items():
        is_before_points = column < max(columns.points, columns.text)
        if is_before_points and column != columns.method and is_wording(text):
            return [column]
    return []


def _label_and_text(labels: Sequence[str], text: str) -> tuple[Label, str]:
    """Return the label of a row, from its cells of *labels* or else from the start of its *text*, and its words."""
    leading, rest = split_label(text)
    if not labels:
        return leading, rest
    # Beside a running number, a second column holds the number in the outline. So the last one counts.
    label = next(filter(None, map(parse_label, reversed(labels))), None)
    if label is None:
        is_code = len(labels[-1]) <= MAX_CODE and any(map(str.isdigit, labels[-1]))  # as `KT-01`
        if not is_code:
            return leading, rest
        label = Label(labels[-1])
    # The label has a cell of its own, so the text keeps a number that it begins with, but no bullet.
    return label, rest if leading.bullet else text.lstrip("' ")


def _points(
    table: ScoringTable, number: int, column: int, decimal_mark: str | None
) -> Fraction | None:
    """Return the points in a cell, or None. They are negative after a minus or “trừ” (subtract)."""
    match = match_points(table.body[number].get(column, ""))
    if match is None:
        return None
    # A number that a spreadsheet stores is exact, while the text `1.500` could be read in two ways.
    value = table.grid.value(*table.origin(number, column))
    figure = (
        CellNumber(value.shown.lstrip("-")) if isinstance(value, CellNumber) else match["figure"]
    )
    points = parse_figure(figure, decimal_mark)
    is_negative = (match["sign"] or "+").casefold() not in ("+", "cộng")
    return -points if points and is_negative else points


def _decimal_mark(table: ScoringTable) -> str | None:
    """Return the decimal mark that the column of standard points uses, or None if nothing shows it.

    `1.000` alone may be one or a thousand. Beside `250` and `400` it is their total, a thousand, so the decimal mark
    is the other sign, a comma.
    """
    matches = (match_points(cells.get(table.columns.points, "")) for cells in table.body.values())
    figures = [match["figure"] for match in matches if match]
    sum_of_whole_numbers = sum(int(figure) for figure in figures if figure.isdecimal())
    for figure in figures:
        if re.fullmatch(r"[1-9][.,]\d\d0", figure):
            as_thousands = int(figure[0] + figure[2:])
            # It is likely a total if the whole numbers make up half of it. Its separator is then that of thousands.
            if 2 * sum_of_whole_numbers >= as_thousands:
                return "," if "." in figure else "."
    return decimal_mark_of(figures)
