"""Carry a rule that a table states once to all of its rows, as if each of them printed it.

A merged cell and `Như trên` (as above) mean the rule above; a blank cell does not. A rule of targets on a heading, or
around the table, is for the rows that have a unit of measure and no rule. A row's `rule_source` says where its rule
came from. The *closing notes* are the rows of mere words that end the table.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence

from covenant_rules._common.language import fold_for_search
from covenant_rules._engine.formula.units_of_measure import is_unit_of_measure
from covenant_rules._load.rule_text.composer import only_states_standard_points
from covenant_rules._load.rule_text.questions import stated_unit_of
from covenant_rules._load.rule_text.statements import Clause, Requirement
from covenant_rules._load.rule_text.vocabulary import search_pattern
from covenant_rules._load.scoring_tables.rows import PrintedRow
from covenant_rules._load.scoring_tables.table import ScoringTable
from covenant_rules._load.scoring_tables.words import says
from covenant_rules._office.drafting.arithmetic import is_group, nodes_under
from covenant_rules._office.drafting.items import MAX_RULE_TEXT, Item
from covenant_rules._office.drafting.outside_text import (
    is_rule_of_targets,
    paragraphs_around,
    rule_of_targets,
)
from covenant_rules._office.drafting.rule_text import statements_of, wording_of
from covenant_rules._office.drafting.selection import Candidate

# `Như trên` (as above), `Chấm tương tự như mục trên` (scored like the item above), `-nt-` or a ditto mark
AS_ABOVE = (
    r"^[-–( ]*(?:(?:(?:cách )?(?:chấm|tính)(?: điểm)? )?(?:tương tự như|giống như|như|giống|tương tự)"
    r"(?: (?:mục|tiêu chí|chỉ tiêu))? trên\b|(?:nt|n/t|tương tự|[\"”〃]|//)(?=[-–). ]*$))[-–).]*"
)
# `Chấm như mục 2` (scored like item 2)
_AS_ELSEWHERE = r"^\(?(?:\w+ ){0,3}(?:như|tương tự) (?:mục|tiêu chí|chỉ tiêu) (?:số )?[\dIVX]+\b"
# No unit of measure: `-`, `điểm` (points), `Đạt/không đạt` (pass or fail), `định tính` (qualitative), or a long text.
_NO_UNIT = (
    r"^(?:[-–—.…_/x ]*|điểm|đạt|có|định tính|mức(?: độ)?|(?:xếp )?loại|.*\bkhông\b.*|.{41,})$"
)


def assign_units(candidate: Candidate) -> None:
    """Give each row its unit of measure, also one without points: that may become a figure for information."""
    units = units_by_row(candidate)
    for node in nodes_under(candidate.outline.root):
        if not (node.is_method or is_group(node)):
            node.unit_of_measure = units.get(node.row, "")


def carry_rules(candidate: Candidate) -> set[str]:
    """Copy each rule that the table states only once into all rows that it is meant for.

    Return the paragraphs around the table that were used so, which the caller then need not report as unapplied.

    The nearest rule wins: that of the row above, then of the innermost heading, then of the text around the table.
    """
    nodes = [node for node in nodes_under(candidate.outline.root) if not node.is_method]
    criteria = [node for node in nodes if node.worth and not is_group(node)]
    # A unit of measure marks a row as measured, and so as one that a rule about targets is meant for.
    units = units_by_row(candidate)
    _carry_down(nodes, candidate.rows)

    # Headings are taken from the last to the first, so that an inner one comes before the one around it.
    closing_notes = _closing_notes(candidate)
    without_rule = [row for row in criteria if not _has_rule(row, closing_notes)]
    for heading in filter(is_group, reversed(nodes)):
        below = [row for row in without_rule if heading in row.ancestry() and not row.rule_source]
        # A table without a column of units does not show which rows are measured, so all of them get the rule.
        _carry_from_heading(heading, _measured(below) if units else below, closing_notes)

    # A rule around the table is only for the remaining rows that are measured, or else look like targets.
    without_rule = [row for row in without_rule if not row.rule_source]
    targets = _measured(without_rule) if units else list(filter(_seems_a_target, without_rule))
    used_paragraphs = _carry_from_outside(candidate, targets, closing_notes)
    _flag_shared_target_rules(criteria)
    return used_paragraphs


def _flag_shared_target_rules(criteria: Sequence[Item]) -> None:
    """Flag each criterion whose rule of targets was carried to it, or is printed in other rows too."""
    counts = Counter(map(wording_of, criteria))
    for criterion in criteria:
        wording = wording_of(criterion)
        is_repeated = bool(criterion.rule_source) or counts[wording] > 1
        criterion.has_shared_target_rule = is_repeated and is_rule_of_targets(wording)


def units_by_row(candidate: Candidate) -> dict[str, str]:
    """Return what the column `ĐVT` (unit of measure) says, by row: `ha` for `(Ha)`, but `USD` as it is."""
    columns = {table: _unit_column(table) for table in candidate.tables}
    units = {}
    above = ""
    for name, row in candidate.rows.items():
        column = columns[row.table]
        cell = " ".join((row.cell(column) or merged_from_above(row, column)).split())
        if search_pattern(AS_ABOVE, cell):  # `Như trên` (as above)
            cell = above
        above = cell or above
        unit = re.sub(r"[()\[\]]", "", cell)
        # The column also holds words that are no unit, such as `Đạt/không đạt` (pass or fail).
        if not search_pattern(_NO_UNIT, unit):
            # A capital at the start is only the cell's style, but other capitals belong to the unit.
            units[name] = unit.lower() if unit == unit.capitalize() else unit
    return units


def _unit_column(table: ScoringTable) -> int:
    """Return the column headed `ĐVT` or `Đơn vị tính` (unit of measure); 0 if there is none."""
    for column, texts in table.headers.items():
        lowest_header = "".join(texts[-1:])
        letters = re.sub(r"\W", "", fold_for_search(lowest_header))
        if letters in ("dvt", "dvtinh", "donvitinh", "donvido"):
            return column
        # `Đơn vị` (unit) alone may also be the body in charge, so its cells decide.
        cells = (row[column] for row in table.body.values() if column in row)
        if letters == "donvi" and any(map(is_unit_of_measure, cells)):
            return column
    return 0


def merged_from_above(row: PrintedRow, column: int) -> str:
    """Return the text of a cell that is merged down into this row; "" if there is none."""
    grid = row.table.grid
    top, _ = grid.merged_area_corners.get((row.number, column), (row.number, column))
    return row.table.body.get(top, {}).get(column, "") if top < row.number else ""


def _carry_down(nodes: Sequence[Item], rows: Mapping[str, PrintedRow]) -> None:
    """Repeat the rule of a merged cell in each row beside it, and in place of `Như trên` (as above)."""
    rules_above: dict[int, str] = {}  # by column; empty after a cell that is no rule
    for node in nodes:
        if node.row not in rows or node.group_level:  # such a heading has no cells of its own
            continue
        row = rows[node.row]
        columns = row.table.columns
        for column in (columns.method, columns.bonus, columns.penalty, *row.table.remark_columns):
            cell = row.cell(column)
            rule = rules_above.get(column, "")
            is_merged = bool(merged_from_above(row, column))
            if (ditto := search_pattern(AS_ABOVE, cell)) and rule:
                # `Như trên, tối đa 2 điểm` (as above, at most 2 points): the rule above, with whatever follows.
                _remove_cell(node, cell)
                _give_rule(node, rule + cell[ditto.end() :], "above")
            elif (ditto or search_pattern(_AS_ELSEWHERE, cell)) and column == columns.method:
                # No rule stands above, or it says `Chấm như mục 2` (scored like item 2). A person will be asked.
                node.rule_source = "unknown"
            elif cell:  # the row has words of its own, which the next rows may refer to
                rules_above[column] = cell if _states_rule(node, cell) else ""
            elif is_merged and rule and not is_group(node):  # a merged rule; a heading takes none
                _give_rule(node, rule, "above")
            elif is_merged and column in (columns.bonus, columns.penalty):
                # A bare amount is merged over several rows. It may be for each of them, or for all together.
                node.rule_source = "unknown"


def _states_rule(node: Item, cell: str) -> bool:
    """Say whether a cell of a row was taken for words about its points."""
    texts = [node.text.partition("\n")[2], *(item.text for item in node.children if item.is_method)]
    return any(cell[:MAX_RULE_TEXT] in text for text in texts) and any(map(str.isalpha, cell))


def _remove_cell(node: Item, cell: str) -> None:
    """Remove the words of a cell from wherever *node* holds them, and drop a method item that is then empty."""
    node.text = node.text.removesuffix(f"\n{cell}")
    node.bonus = node.bonus.replace(cell, "")
    node.penalty = node.penalty.replace(cell, "")
    for child in node.children:
        if child.is_method:
            child.text = child.text.replace(cell, "", 1).strip()
    node.children = [
        child for child in node.children if child.text or child.has_figure or not child.is_method
    ]


def _give_rule(node: Item, rule: str, source: str) -> None:
    """Add *rule* to a row as its method, or to its text if the row prints only a bonus or a penalty."""
    node.rule_source = source
    node.is_cut |= len(rule) > MAX_RULE_TEXT
    if node.points is None and node.effect:  # both say what one case gives or takes
        node.text = f"{node.text}\n{rule[:MAX_RULE_TEXT]}"
    else:
        node.add(Item(node.row, rule[:MAX_RULE_TEXT], is_method=True))


def _has_rule(criterion: Item, closing_notes: Sequence[Item]) -> bool:
    """Say whether a criterion's own words say more about points than its standard; closing notes are not its own."""
    rows_of_notes = {note.row for note in closing_notes}
    for statement in statements_of(criterion, criterion.worth, ""):
        repeats_points = isinstance(statement, Clause) and only_states_standard_points(
            statement, criterion.worth
        )
        is_without_points = isinstance(statement, Requirement)
        if not (repeats_points or is_without_points or statement.origin.row in rows_of_notes):
            return True
    return False


def _measured(criteria: Sequence[Item]) -> list[Item]:
    return [row for row in criteria if row.unit_of_measure or _has_unit_in_title(row)]


def _has_unit_in_title(row: Item) -> bool:
    """Say whether a title names its unit of measure, as `Trồng rừng (ha)` (planting forest) does."""
    _, unit = stated_unit_of(row.title)
    return bool(unit)


def _seems_a_target(criterion: Item) -> bool:
    """Say whether a row seems to be measured, in a table without a column of units of measure.

    Its title names a unit or begins with `Tỷ lệ` (rate), or it or a heading above it says `chỉ tiêu` (target).
    """
    if _has_unit_in_title(criterion) or search_pattern(r"^t[ỷỉ] lệ\b", criterion.title):
        return True
    return any(search_pattern(r"\bchỉ tiêu\b", row.title) for row in criterion.ancestry())


def _carry_from_heading(
    heading: Item, criteria: Sequence[Item], closing_notes: Sequence[Item]
) -> None:
    """If *heading* states how targets are scored, move that rule from it into each of *criteria*.

    The rule may stand in brackets in its title, in the lines under its title, or in a row of mere words below it.
    The notes at the end of the table do not count: they only happen to follow the last heading.
    """
    remarks = [row for row in heading.children if _is_remark(row) and row not in closing_notes]
    _, _, under_title = heading.text.partition("\n")
    in_brackets = re.findall(r"\((.+)\)", heading.title)
    paragraphs = rule_of_targets([*in_brackets, under_title, *(remark.text for remark in remarks)])
    if not paragraphs:
        return
    rule = "\n".join(paragraphs)
    for criterion in criteria:
        _give_rule(criterion, rule, "heading")
    # Once some row has the rule, from here or through a merged cell, remove it from the heading. There it would be
    # reported as a rule that is not applied.
    if any(node.rule_source and rule in wording_of(node) for node in nodes_under(heading)):
        _detach([remark for remark in remarks if remark.text in paragraphs])
        for paragraph in paragraphs:
            without_brackets = heading.text.replace(f"({paragraph})", "")
            heading.text = without_brackets.removesuffix(paragraph).strip()


def _is_remark(item: Item) -> bool:
    return not (item.has_figure or item.is_numbered or item.children)


def _closing_notes(candidate: Candidate) -> list[Item]:
    """Return the rows of words that end the table. In a workbook they are what stands under it.

    They begin after the total, with a row merged across the columns, or with `Ghi chú` (note).
    """
    notes: list[Item] = []
    is_after_total = False
    for item in candidate.items:
        if not _is_remark(item):  # the table goes on
            notes = []
            is_after_total = item.is_total
            continue
        may_begin_notes = is_after_total or item.is_wide or says("note", item.text)
        if not item.is_method and (notes or may_begin_notes):
            notes.append(item)
    return notes


def _carry_from_outside(
    candidate: Candidate, criteria: Sequence[Item], closing_notes: Sequence[Item]
) -> set[str]:
    """Give *criteria* the rule of targets around the table or in its closing notes; return the paragraphs used."""
    around = paragraphs_around(candidate)
    common_rule = rule_of_targets([*around, *(note.text for note in closing_notes)])
    rules = dict(_rules_by_table(candidate.tables, common_rule))
    used: set[str] = set()
    for criterion in criteria:
        row = candidate.rows.get(criterion.row)
        if row is not None and rules[row.table]:
            _give_rule(criterion, "\n".join(rules[row.table]), "outside")
            used.update(rules[row.table])
    # A note that became a rule leaves the outline, or it would also be read as a part of the last row.
    _detach([note for note in closing_notes if note.text in used])
    return used


def _rules_by_table(
    tables: Sequence[ScoringTable], common_rule: list[str]
) -> Iterator[tuple[ScoringTable, list[str]]]:
    """Yield each table with its rule: the one above it where each of several has its own, or else the common one."""
    rules_above = [
        rule_of_targets([" ".join(line.split()) for line in table.preamble]) for table in tables
    ]
    each_has_own = len(tables) > 1 and all(rules_above)
    for table, rule_above in zip(tables, rules_above, strict=True):
        yield table, rule_above if each_has_own else common_rule


def _detach(items: Sequence[Item]) -> None:
    for item in items:
        if item.parent is not None and item in item.parent.children:
            item.parent.children.remove(item)
