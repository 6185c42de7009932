"""Match the rows of a filled scoring table to the contents, headings and criteria of a covenant."""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Sequence
from difflib import SequenceMatcher
from functools import cache

from attrs import frozen

from covenant_rules.compiled.covenant import Content, Covenant, Criterion, Heading
from covenant_rules.office.scoring_tables.numbering import Label
from covenant_rules.office.scoring_tables.printed import IN_TITLE, visible_text
from covenant_rules.office.scoring_tables.rows import PrintedRow, title_of, with_whole_title
from covenant_rules.text.memo import once_per_value
from covenant_rules.text.names import name_key

# A covenant that uses a ready criterion takes its present title, while the tables that units stored keep the former.
PRESENT_TITLES = {
    "Hoàn thành chỉ tiêu tuyển quân, giao quân": (
        "Hoàn thành chỉ tiêu tuyển quân, giao quân, gọi thanh niên nhập ngũ"
    ),
    "Tuyển chọn và gọi thanh niên nhập ngũ": "Tuyển quân và tỷ lệ thanh niên tình nguyện nhập ngũ",
}


@frozen(eq=False)
class Node:
    """A content, heading or criterion, with the key of its title and the nodes around it, innermost first."""

    part: Content | Heading | Criterion
    key: str
    parents: tuple[Node, ...]

    @property
    def is_criterion(self) -> bool:
        """Whether it is scored, and no sum."""
        return isinstance(self.part, Criterion)


@frozen
class Matching:
    """What each row of a table is.

    Attributes:
        rows: the row of each node that the table has.
        details: the levels, bonuses and penalties under the row of a criterion.
        totals: each row that prints a sum, with the last node above it.
        strangers: rows that the covenant does not have.
    """

    rows: dict[Node, PrintedRow]
    details: dict[Node, list[PrintedRow]]
    totals: list[tuple[PrintedRow, Node | None]]
    strangers: list[PrintedRow]


def title_key(title: str) -> str:
    """Return a key that all spellings of a title share, with or without its `(10 điểm)`."""
    return name_key(IN_TITLE.sub("", title_of(visible_text(title))).rstrip(" ;,"))


@once_per_value
def nodes_of(covenant: Covenant) -> tuple[Node, ...]:
    """Return the nodes of a covenant in the order in which a table prints them."""
    nodes: dict[str, Node] = {}
    for content in covenant.contents:
        for criterion in content.criteria:
            parents: tuple[Node, ...] = ()
            parts: list[Content | Heading | Criterion] = [content, *criterion.headings, criterion]
            for part in parts:
                if part.id not in nodes:
                    nodes[part.id] = Node(part, title_key(part.title.vi), parents)
                parents = (nodes[part.id], *parents)
    return tuple(nodes.values())


def match_rows(rows: Sequence[PrintedRow], covenant: Covenant) -> Matching:
    """Match by title and order; a reworded row by its number and points."""
    node_of = _pair([row for row in rows if row.text and not row.is_total], nodes_of(covenant))
    matching = Matching({node: row for row, node in node_of.items()}, {}, [], [])
    last = None
    for row in rows:
        if row in node_of:
            last = node_of[row]
        elif row.is_total:
            matching.totals.append((row, last))
        elif last is not None and _is_detail(row, last, matching):
            matching.details.setdefault(last, []).append(row)
        else:
            matching.strangers.append(row)
    return matching


def row_key(row: PrintedRow, known: Container[str]) -> str:
    """Return the key of a row; of a title that a line break cuts, a covenant may have all or the start."""
    whole = title_key(with_whole_title(row.text))
    start = title_key(row.title)
    present = _present_keys()
    for key in (whole, start, present.get(whole), present.get(start)):
        if key is not None and key in known:
            return key
    return start


@cache
def _present_keys() -> dict[str, str]:
    return {title_key(former): title_key(present) for former, present in PRESENT_TITLES.items()}


def _pair(rows: Sequence[PrintedRow], nodes: Sequence[Node]) -> dict[PrintedRow, Node]:
    node_counts = Counter(node.key for node in nodes)
    keys = {row: row_key(row, node_counts) for row in rows}
    row_counts = Counter(keys.values())
    # A content that was made around a single row has the title of that row, and no row of its own.
    twins = {
        node.parents[0]
        for node in nodes
        if node.parents
        and node.key == node.parents[0].key
        and row_counts[node.key] < node_counts[node.key]
    }
    nodes = [node for node in nodes if node not in twins]
    node_counts = Counter(node.key for node in nodes)
    unique = {
        node.key: node for node in nodes if node_counts[node.key] == row_counts[node.key] == 1
    }
    pairs = {row: unique[keys[row]] for row in rows if keys[row] in unique}
    matcher = SequenceMatcher(None, [*keys.values()], [node.key for node in nodes])
    for change, row_start, row_end, node_start, node_end in matcher.get_opcodes():
        free_rows = [row for row in rows[row_start:row_end] if keys[row] not in unique]
        free_nodes = [node for node in nodes[node_start:node_end] if node.key not in unique]
        if change == "equal":
            pairs.update(zip(free_rows, free_nodes, strict=True))
            continue
        numbers = {node: Label(node.part.id).parts for node in free_nodes}
        for row in free_rows:
            number = Label(row.label.id).parts
            for node, parts in numbers.items():
                has_number = bool(number) and parts[-len(number) :] == number
                if node.key == keys[row] or (has_number and row.points == node.part.points):
                    pairs[row] = node
                    del numbers[node]
                    break
    return pairs


def _is_detail(row: PrintedRow, node: Node, matching: Matching) -> bool:
    """Say whether *row* stands under a criterion, and not beside it or beside one of its headings."""
    if not node.is_criterion or (matching.totals and matching.totals[-1][1] is node):
        return False
    own = matching.rows[node].label
    if row.label.parts:
        labels = [
            matching.rows[above].label for above in node.parents[:1] if above in matching.rows
        ]
        return row.label.style != own.style and not any(map(row.label.follows, labels))
    return True
