"""Read the worksheet Criteria, whose rows are contents, criteria and lines, into the tree under `contents`.

The column `kind` says what a row is, and so its *depth*: 0 for a content, 1 for a criterion, 2 for a line or a group
of lines, and 3 for a line in a group. A criterion also has a *level*: the number of headings over it.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from attrs import define, field, frozen

from covenant_rules._common.diagnostics import Diagnostic, Span, diagnostic
from covenant_rules._common.language import Text
from covenant_rules._common.names import name_key
from covenant_rules._engine.compiled.covenant import MAX_HEADINGS
from covenant_rules._load.tabular.grid import Box
from covenant_rules._load.workbook.cell_syntax import UNKNOWN_WORD
from covenant_rules._load.workbook.review import REVIEW
from covenant_rules._load.workbook.typed_rules import TypedRule, is_typed
from covenant_rules._load.workbook.workbook_values import WorkbookValues
from covenant_rules._load.workbook.worksheet_tables import Row
from covenant_rules._load.workbook.worksheets import (
    CRITERION_ROW,
    GROUPS,
    IN_GROUP,
    KIND,
    KINDS,
    LINES,
    READY,
    RowKind,
    kind_text,
    nested_kind_text,
)
lazy from covenant_rules._compiler.documents.problems import PathKey

NO_PARENT_ROW = "E944"
READY_IN_LINE = "E947"


@frozen
class _Node:
    """A row that was read: its path in the YAML, its values, and the key of the list for the rows under it, if any."""

    path: PathKey
    body: dict[str, Any]
    children_key: str | None


@define
class _Outline:
    """The rows read so far that can still take the next row under them."""

    parents: list[_Node]  # what a row of each depth would go under
    open_criteria: list[_Node] = field(factory=list)  # the last criterion of each level

    def end_rows_from(self, depth: int) -> None:
        """End the rows of this *depth* and deeper, so that no later row goes under them."""
        del self.parents[depth + 1 :]

    def place_for(self, kind: RowKind, level: int) -> tuple[_Node, str] | None:
        """Return the parent of the next row and the key of the list that takes it; None if no row can hold it."""
        if kind.depth >= len(self.parents):  # such as a line directly after a content
            return None
        list_key = self.parents[kind.depth].children_key
        # No criterion may have more dashes than there are headings over it, or than are allowed.
        lacks_heading = level > min(len(self.open_criteria), MAX_HEADINGS + 1)
        if list_key is None or lacks_heading:
            return None
        parent = self.open_criteria[level - 1] if level else self.parents[kind.depth]
        return parent, list_key

    def remember(self, node: _Node, kind: RowKind, level: int) -> None:
        """Make *node* a possible parent of the rows below it."""
        self.parents.append(node)
        if kind.key == "content":
            self.open_criteria.clear()
        elif kind.key == "criterion":
            self.open_criteria[level:] = [node]


def read_criteria(book: WorkbookValues, rows: Iterator[Row]) -> None:
    """Build the tree of contents, criteria and lines in *book* from the flat *rows* of the worksheet.

    As in an outline, a row belongs to the last row above it whose depth is one less: a line to its criterion, a
    criterion to its content, and a `– Criterion` to the criterion that is its heading. A row without one is reported.
    """
    labels = {kind: kind_text(*kind) for kind in KINDS}
    kinds_by_label = {
        name_key(text): kind for kind, label in labels.items() for text in (label.vi, label.en)
    }
    outline = _Outline(parents=[_Node((), book.values, "contents")])
    for row in rows:
        if all(key == REVIEW for key, _ in row):  # people clear only the cells that they see
            continue
        text, span = _kind_as_written(row)
        label, level = _split_level(text, kinds_by_label)
        kind = kinds_by_label.get(name_key(label))
        if kind is None:
            allowed = Text.joined(", ", labels.values())
            book.errors.append(diagnostic(UNKNOWN_WORD, span, word=label, words=allowed))
            continue

        outline.end_rows_from(kind.depth)
        place = outline.place_for(kind, level)
        if place is None:
            orphan = nested_kind_text(level) if level else kind_text(*kind)
            book.errors.append(diagnostic(NO_PARENT_ROW, span, kind=orphan))
            continue

        parent, list_key = place
        if list_key == "criteria":  # a heading has no rule to confirm
            parent.body.pop(REVIEW, None)
        node = _add_node(book, parent, list_key, kind.key, span)
        outline.remember(node, kind, level)
        other_cells = _take_typed_rule(book, row, node, parent, kind)
        _fill_node(book, node, kind.key, other_cells)


def _kind_as_written(row: Row) -> tuple[str, Span]:
    """Return the text in the column `kind` and its place; for a blank cell, the place of the row's first one."""
    _, first_cell = row[0]
    kind_cell = next((box for key, box in row if key == KIND), None)
    return (kind_cell.text, kind_cell.span) if kind_cell else ("", first_cell.span)


def _split_level(text: str, kinds_by_label: Mapping[str, RowKind]) -> tuple[str, int]:
    """Return the label in a cell of the column `kind`, and under how many headings it puts a criterion.

    `– – Criterion` gives `("Criterion", 2)`. A line in a group keeps its dash: `- Bonus` gives `("– Bonus", 0)`.
    """
    label = text.replace("- ", "– ", 1)
    undashed = label.lstrip("–- ")
    if kinds_by_label.get(name_key(undashed)) == CRITERION_ROW:
        return undashed, label.count("–") + label.count("-")
    return label, 0


def _add_node(book: WorkbookValues, parent: _Node, list_key: str, kind: str, span: Span) -> _Node:
    """Append an empty content, criterion or line to the list under *list_key* in *parent*, and return it."""
    siblings = parent.body.setdefault(list_key, [])
    path = (*parent.path, list_key, len(siblings))
    body: dict[str, Any] = {}
    siblings.append(body)
    book.cells[path] = span
    if kind in GROUPS:  # the lines of a group stand under its kind, such as `best_of`
        return _Node(path, body, kind)
    return _Node(path, body, {"content": "criteria", "criterion": "lines"}.get(kind))


def _take_typed_rule(
    book: WorkbookValues, row: Row, node: _Node, parent: _Node, kind: RowKind
) -> Row:
    """Set a rule that is typed in words aside in *book*, and return the other cells of the row.

    Such a rule is applied only when all worksheets are read, since it uses and declares measures. It may stand in the
    row of a criterion, or of a line directly under one. Any other row is returned whole.
    """
    typed = next((box for key, box in row if key == "rule" and is_typed(box)), None)
    if typed and kind.key == "criterion":
        book.typed_rules.append(TypedRule(typed, criterion=node.body, line=None))
    elif typed and kind.key in LINES and kind.depth < IN_GROUP:
        book.typed_rules.append(TypedRule(typed, criterion=parent.body, line=node.body))
    else:
        return row
    return [(key, box) for key, box in row if box is not typed]


def _fill_node(book: WorkbookValues, node: _Node, kind: str, row: Row) -> None:
    """Put the cells of a content, criterion or line into its body."""
    if kind != "criterion":  # the hidden cell is left from a criterion that was typed over
        row = [(key, box) for key, box in row if key != REVIEW]
    # The one column `rule` stands for several keys of the YAML. A ready criterion goes under `use`.
    if kind == "criterion":
        row = [_as_use(key, box) for key, box in row]
    elif kind in LINES and kind not in GROUPS:
        book.errors += _refuse_ready_criterion(row)
        # A line has its rule under its kind, as in `penalty: core.per_case`.
        row = [(kind if key == "rule" else key, box) for key, box in row]
    book.fill(node.body, node.path, row)
    # A group such as `best_of` needs a list for its lines, unless a cell of its row gave it one.
    if kind in GROUPS:
        node.body.setdefault(kind, [])
    if kind in LINES and kind not in node.body:
        node.body[kind] = None  # so that the loader reports the rule as left empty
    if "from" in node.body:  # it may call measures by their titles, which become ids later
        book.bodies_with_measures.append(node.body)


def _as_use(key: str, box: Box) -> tuple[str, Box]:
    """Return the key and the cell as they are, unless a ready criterion was chosen as the rule.

    A `rule` that ends in `use: police.clearance` becomes the key `use` with the text `police.clearance`.
    """
    if key != "rule" or READY not in box.text:
        return key, box
    name = box.text.rpartition(READY)[2]
    return "use", Box(name.strip(), box.span)


def _refuse_ready_criterion(row: Row) -> Iterator[Diagnostic]:
    """Refuse a ready criterion in the row of a line; one list serves the whole column, so it is offered there."""
    for key, box in row:
        new_key, name = _as_use(key, box)
        if key == "rule" and new_key == "use":
            yield diagnostic(READY_IN_LINE, box.span, name=name.text)
