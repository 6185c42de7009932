"""What each row of a scoring table prints: label, text and standard points."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from fractions import Fraction

from attrs import evolve, frozen

from covenant_rules.files.tabular.grid import CellNumber
from covenant_rules.files.tabular.values import decimal_mark_of
from covenant_rules.office.scoring_tables.columns import is_wording
from covenant_rules.office.scoring_tables.numbering import Label, parse_label, split_label
from covenant_rules.office.scoring_tables.printed import (
    IN_TITLE,
    TOTAL_START,
    match_points,
    names_total,
    parse_figure,
)
from covenant_rules.office.scoring_tables.table import ScoringTable

MAX_TITLE = 1_000
MAX_CODE = 30
_BARE_TOTAL = re.compile("tổng(?: cộng| số)?(?: điểm)?:?", re.IGNORECASE)
_COMPILING = re.compile("tổng hợp(?!.*điểm)", re.IGNORECASE)  # as a task, it is no sum
_NO_TITLE = re.compile(r"^[a-zđ][.)] |[\d:]|\b(?:điểm|nếu|thì|khi|mỗi|cứ|không|chưa)\b")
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
        if has_figure and self.label == Label() and TOTAL_START.match(self.title):
            return True
        return names_total(self.title) and not (self.label.parts and _COMPILING.match(self.title))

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
    """Return the points with which a title ends, as in `Cơ sở vật chất (20 điểm)`."""
    title, _, rest = text.partition("\n")
    match = IN_TITLE.search(title) or IN_TITLE.match(rest.partition("\n")[0])
    if match is None or _RULE.search(title):
        return None
    return parse_figure(match["figure"])


def printed_rows(table: ScoringTable) -> Iterator[PrintedRow]:
    """Yield the rows of a table in their order."""
    columns = table.columns
    decimal_mark = _decimal_mark(table)
    open_groups: dict[int, str] = {}
    for number, cells in table.body.items():
        entries = _entries(table, number)
        for group, column in entries[:-1]:
            if open_groups.get(column) != group.text:  # it may be repeated instead of merged
                open_groups[column] = group.text
                beside = columns.group_points if column == columns.groups[-1] else 0
                printed = _points(table, number, beside, decimal_mark)
                yield evolve(group, points=printed or points_in_title(group.text))
        row = evolve(entries[-1][0], group_level=0)
        column = columns.points
        detail = (
            None if columns.group_points else _points(table, number, columns.detail, decimal_mark)
        )
        if column not in cells and columns.method not in cells:
            column = columns.detail
            detail = None
        points = _points(table, number, column, decimal_mark)
        is_heading = row.label.number or row.is_wide or row.is_total or row.title[:8].isupper()
        if not cells.keys() & {column, columns.bonus, columns.penalty} and (
            is_heading or not columns.points
        ):
            points = points_in_title(row.text)
        yield evolve(row, points=points, points_text=cells.get(column, ""), detail=detail)


def _entries(table: ScoringTable, number: int) -> list[tuple[PrintedRow, int]]:
    """Return the groups that begin in a row and then the row itself, each with its column."""
    columns = table.columns
    cells = table.body[number]
    worded = [column for column in (*columns.groups, columns.text) if column in cells]
    first = min(cells)
    if first < columns.text and _BARE_TOTAL.fullmatch(cells[first]):
        worded = [first]  # the words beside it say what it is the total of
    elif not worded and TOTAL_START.match(cells[first]):
        worded = [first]
    elif not worded:
        others = (column for column in cells if column < max(columns.points, columns.text))
        worded = [
            column for column in others if column != columns.method and is_wording(cells[column])
        ][:1]
    entries = []
    start = 0
    for level, column in enumerate(worded or [columns.text], 1):
        labels = [
            cells[index] for index in columns.numbers if start < index < column and index in cells
        ]
        label, text = _label_and_text(labels, cells.get(column, ""))
        row = PrintedRow(table, number, label, text, is_wide=column < columns.text)
        depth = columns.groups.index(column) + 1 if column in columns.groups else level
        entries.append((evolve(row, group_level=depth), column))
        start = column
    return entries


def _label_and_text(labels: Sequence[str], text: str) -> tuple[Label, str]:
    leading, rest = split_label(text)
    if not labels:
        return leading, rest
    # Beside a running number, a second column holds the number in the outline.
    label = next(filter(None, map(parse_label, reversed(labels))), None)
    if label is None:
        is_code = len(labels[-1]) <= MAX_CODE and any(map(str.isdigit, labels[-1]))
        label = Label(labels[-1]) if is_code else leading
    return label, rest if leading.bullet or label is leading else text.lstrip("' ")


def _points(
    table: ScoringTable, number: int, column: int, decimal_mark: str | None
) -> Fraction | None:
    match = match_points(table.body[number].get(column, ""))
    if match is None:
        return None
    value = table.grid.value(*table.origin(number, column))
    figure = (
        CellNumber(value.shown.lstrip("-")) if isinstance(value, CellNumber) else match["figure"]
    )
    points = parse_figure(figure, decimal_mark)
    is_negative = (match["sign"] or "+").casefold() not in ("+", "cộng")
    return -points if points and is_negative else points


def _decimal_mark(table: ScoringTable) -> str | None:
    """Return the decimal mark of the standard points. Beside `250` and `40`, `1.000` is a thousand."""
    matches = (match_points(cells.get(table.columns.points, "")) for cells in table.body.values())
    figures = [match["figure"] for match in matches if match]
    whole = sum(int(figure) for figure in figures if figure.isdecimal())
    for figure in figures:
        if re.fullmatch(r"[1-9][.,]\d\d0", figure) and 2 * whole >= int(figure[0] + figure[2:]):
            return "," if "." in figure else "."
    return decimal_mark_of(figures)
