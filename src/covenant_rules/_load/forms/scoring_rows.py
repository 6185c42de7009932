"""Match the rows of a filled scoring table to the contents, headings and criteria of a covenant.

They are compared by their *title keys*, which are their titles in one normal spelling.
A row's `label` is its printed number, such as "1.2" or "a)", with its `segments` and its `style` of numbering.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Container, Mapping, Sequence
from difflib import SequenceMatcher
from functools import cache
from itertools import takewhile
from typing import Any

from attrs import evolve, frozen

from covenant_rules._common.memo import once_per_value
from covenant_rules._common.names import name_key
from covenant_rules._common.semantics import undone
from covenant_rules._engine.compiled.covenant import Content, Covenant, Criterion, Heading
from covenant_rules._engine.compiled.pairing import pair_by_title
from covenant_rules._load.scoring_tables.numbering import Label
from covenant_rules._load.scoring_tables.printed import IN_TITLE, visible_text
from covenant_rules._load.scoring_tables.rows import PrintedRow, title_of, with_whole_title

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

    item: Content | Heading | Criterion
    title_key: str
    parents: tuple[Node, ...]

    @property
    def is_criterion(self) -> bool:
        """Whether it is scored, and no sum."""
        return isinstance(self.item, Criterion)


@frozen
class Matching:
    """What each row of a table is.

    Attributes:
        rows: the row of each node that the table has.
        details: the levels, bonuses and penalties under the row of a criterion.
        totals: each row that prints a sum, with the last node above it.
        unknown: rows that the covenant does not have.
        in_order: the node of each row from top to bottom, or None for what may be an unknown heading.
    """

    rows: dict[Node, PrintedRow]
    details: dict[Node, list[PrintedRow]]
    totals: list[tuple[PrintedRow, Node | None]]
    unknown: list[PrintedRow]
    in_order: list[Node | None]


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
            path: list[Content | Heading | Criterion] = [content, *criterion.headings, criterion]
            for item in path:
                if item.id not in nodes:
                    nodes[item.id] = Node(item, title_key(item.title.vi), parents)
                parents = (nodes[item.id], *parents)
    return tuple(nodes.values())


def match_rows(rows: Sequence[PrintedRow], covenant: Covenant) -> Matching:
    """Sort the *rows* of a table into those of nodes, totals, details of the criterion above, and unknown rows."""
    titled_rows = [row for row in rows if row.text and not row.is_total]
    node_of = _pair_rows_with_nodes(titled_rows, nodes_of(covenant))
    node_rows = {node: row for row, node in node_of.items()}
    matching = Matching(rows=node_rows, details={}, totals=[], unknown=[], in_order=[])
    node_above = None
    for row in rows:
        if row in node_of:
            node_above = node_of[row]
            matching.in_order.append(node_above)
        elif row.is_total:
            matching.totals.append((row, node_above))
        elif node_above is not None and _is_detail(row, node_above, matching):
            matching.details.setdefault(node_above, []).append(row)
        else:
            matching.unknown.append(row)
            follows_heading = node_above is not None and not node_above.is_criterion
            is_remark = follows_heading and not row.label.segments and not row.points  # "Of which:"
            if not is_remark:
                matching.in_order.append(None)
    return matching


def with_own_namesakes(matching: Matching, covenant: Covenant, dropped: Container[str]) -> Matching:
    """Where criteria with one title and heading have a single row, give it to the only one that is not *dropped*.

    A table prints "Tiến độ" (progress) once, while the covenant has one until June and another from July.
    """
    if not dropped or undone("scores-go-to-the-criterion-that-applies"):
        return matching
    namesakes = defaultdict(list)
    for node in nodes_of(covenant):
        if node.is_criterion:
            namesakes[node.title_key, node.parents].append(node)
    own: dict[Node, Node] = {}
    for nodes in namesakes.values():
        printed = [node for node in nodes if node in matching.rows]
        applying = [node for node in nodes if node.item.id not in dropped]
        if len(printed) == len(applying) == 1:
            own[printed[0]] = applying[0]
    return evolve(
        matching,
        rows={own.get(node, node): row for node, row in matching.rows.items()},
        details={own.get(node, node): rows for node, rows in matching.details.items()},
    )


def unplaced_namesakes(matching: Matching, covenant: Covenant) -> list[Node]:
    """Return the nodes that have a namesake under another heading, and got their row only by its position.

    "Area" may be that of "Rice" or of "Fish" if the table lacks or rewords the heading above it.
    """
    nodes = nodes_of(covenant)
    criteria = [node for node in nodes if node.is_criterion]
    printed_criteria = [node for node in matching.in_order if node and node.is_criterion]
    has_all_headings = matching.rows.keys() == set(nodes)
    if printed_criteria == criteria and (has_all_headings or None not in matching.in_order):
        return []  # the table is the covenant's own, with all its headings or without some
    parents_by_title = defaultdict(set)
    for node in nodes:
        parents_by_title[node.title_key, node.is_criterion].add(node.parents)
    unplaced = []
    headings_above: tuple[Node, ...] = ()
    for printed in matching.in_order:
        if printed is None:  # it may be a reworded heading
            headings_above = ()
            continue
        has_namesake = len(parents_by_title[printed.title_key, printed.is_criterion]) > 1
        if has_namesake and printed.parents and printed.parents[0] not in headings_above:
            unplaced.append(printed)
        if not printed.is_criterion:
            headings_above = (printed, *printed.parents)
    return unplaced


def row_title_key(row: PrintedRow, known: Container[str]) -> str:
    """Return the key under which a row is among the *known* keys, or else that of its first line.

    Where a line break cuts a title, a covenant may have all of it or only the first line.
    A ready criterion may also have got another title since the table was printed.
    """
    whole = title_key(with_whole_title(row.text))
    first_line = title_key(row.title)
    renamed = _present_keys()
    for key in (whole, first_line, renamed.get(whole), renamed.get(first_line)):
        if key is not None and key in known:
            return key
    return first_line


@cache
def _present_keys() -> dict[str, str]:
    return {title_key(former): title_key(present) for former, present in PRESENT_TITLES.items()}


def _pair_rows_with_nodes(
    rows: Sequence[PrintedRow], nodes: Sequence[Node]
) -> dict[PrintedRow, Node]:
    """Return the node of each row that has one.

    Titles and headings decide where they can. The other rows are paired by their order, as in a diff.
    """
    known_keys = {node.title_key for node in nodes}
    keys = {row: row_title_key(row, known_keys) for row in rows}
    nodes = _without_unprinted_parents(nodes, Counter(keys.values()))
    pairs = _pair_by_title_and_heading(rows, nodes, keys)
    taken = set(pairs.values())
    # Align both lists of titles. Each opcode is a stretch in which they are equal, or differ.
    matcher = SequenceMatcher(None, [*keys.values()], [node.title_key for node in nodes])
    for _, row_start, row_end, node_start, node_end in matcher.get_opcodes():
        free_rows = [row for row in rows[row_start:row_end] if row not in pairs]
        free_nodes = [node for node in nodes[node_start:node_end] if node not in taken]
        pairs.update(_pair_changed_rows(free_rows, free_nodes, keys))
    return pairs


def _pair_by_title_and_heading(
    rows: Sequence[PrintedRow], nodes: Sequence[Node], keys: Mapping[PrintedRow, str]
) -> dict[PrintedRow, Node]:
    """Pair the titles that both sides have once, and then do the same below each heading that was paired.

    So the row "Area" below "Rice" finds its node wherever "Rice" stands, although "Fish" has an "Area" too.
    """
    row_titles: dict[Any, str] = {row: keys[row] for row in rows}
    node_titles: dict[Any, str] = {node: node.title_key for node in nodes}
    if list(row_titles.values()) == list(node_titles.values()):  # nothing has moved here
        return dict(zip(rows, nodes, strict=True))
    pairs: dict[PrintedRow, Node] = pair_by_title(row_titles, node_titles)
    if undone("scores-keep-their-heading"):
        return pairs
    headings = {row: node for row, node in pairs.items() if not node.is_criterion}
    rows_below = _split_at(rows, headings)
    nodes_below = _split_at(nodes, set(headings.values()))
    for row, node in headings.items():
        for part_rows, part_nodes in _parts_below(
            row, node, rows_below[row], nodes_below[node], keys
        ):
            pairs |= _pair_by_title_and_heading(part_rows, part_nodes, keys)
    return pairs


def _parts_below(
    heading_row: PrintedRow,
    heading: Node,
    rows: list[PrintedRow],
    nodes: list[Node],
    keys: Mapping[PrintedRow, str],
) -> list[tuple[list[PrintedRow], list[Node]]]:
    """Divide the *rows* and *nodes* below a heading into its own and the later ones, if the table shows where it ends.

    The later ones may belong to a heading that the table rewords or lacks, and have the same titles.
    """
    own_nodes = [node for node in nodes if heading in node.parents]
    own_rows = list(takewhile(lambda row: not row.label.follows(heading_row.label), rows))
    has_next_number = len(own_rows) < len(rows)  # such as "II" after "I"
    has_just_its_titles = sorted(keys[row] for row in rows) == sorted(
        node.title_key for node in own_nodes
    )
    if has_next_number or has_just_its_titles:
        return [(own_rows, own_nodes), (rows[len(own_rows) :], nodes[len(own_nodes) :])]
    return [(rows, nodes)]


def _split_at[Key](items: Sequence[Key], headings: Container[Key]) -> dict[Key, list[Key]]:
    """Return the *items* that stand between each of the *headings* and the next.

    >>> _split_at(["Plan", "Rice", "Area", "Yield", "Fish", "Area"], {"Rice", "Fish"})
    {'Rice': ['Area', 'Yield'], 'Fish': ['Area']}
    """
    sections = {}
    section: list[Key] = []
    for item in items:
        if item in headings:
            section = []
            sections[item] = section
        else:
            section.append(item)
    return sections


def _without_unprinted_parents(nodes: Sequence[Node], row_counts: Counter[str]) -> list[Node]:
    """Return *nodes* without the contents and headings for which the table prints no row of their own.

    A content that was made around a single row has that row's title. If the table has the title less often than the
    covenant, the row must go to the criterion, so its parent is left out. *row_counts* counts the table's titles.
    """
    node_counts = Counter(node.title_key for node in nodes)
    unprinted = {
        node.parents[0]
        for node in nodes
        if node.parents
        and node.title_key == node.parents[0].title_key
        and row_counts[node.title_key] < node_counts[node.title_key]
    }
    return [node for node in nodes if node not in unprinted]


def _pair_changed_rows(
    rows: Sequence[PrintedRow], nodes: Sequence[Node], keys: Mapping[PrintedRow, str]
) -> dict[PrintedRow, Node]:
    """Give each row the first free node that has its title, or else its number and its standard points.

    The number need only end the node's id: a table may print "2" for the criterion `1.2`.
    """
    pairs = {}
    free_nodes = {node: Label(node.item.id).segments for node in nodes}
    for row in rows:
        row_number = Label(row.label.id).segments
        for node, node_number in free_nodes.items():
            has_number = bool(row_number) and node_number[-len(row_number) :] == row_number
            if node.title_key == keys[row] or (has_number and row.points == node.item.points):
                pairs[row] = node
                del free_nodes[node]
                break
    return pairs


def _is_detail(row: PrintedRow, node: Node, matching: Matching) -> bool:
    """Say whether *row* is a detail of the *node* above it, and no criterion or heading that the covenant lacks."""
    # Only a criterion has levels, bonuses and penalties under it.
    if not node.is_criterion:
        return False
    if matching.totals:
        _, node_above_total = matching.totals[-1]
        if node_above_total is node:  # a total has closed it
            return False
    if not row.label.segments:  # it has no number
        return True
    # After the criterion "1.2", "a)" is a detail, but "1.3" is its neighbour.
    if row.label.style == matching.rows[node].label.style:
        return False
    # Under the heading "I", "II" begins the next one.
    parent_row = matching.rows.get(node.parents[0])
    return parent_row is None or not row.label.follows(parent_row.label)
