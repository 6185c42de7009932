"""A rule that a table states once reaches its rows, as if each of them printed it.

A merged cell and `Như trên` mean the rule above; a blank cell does not. A rule about the plan on a heading, or
around the table, is for the rows that have a unit of measure and no rule.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence

from covenant_rules.formula.units_of_measure import is_unit_of_measure
from covenant_rules.office.drafting.arithmetic import is_group, nodes_under
from covenant_rules.office.drafting.items import MAX_RULE_TEXT, Item
from covenant_rules.office.drafting.outside_text import (
    is_rule_of_targets,
    paragraphs_around,
    rule_of_targets,
)
from covenant_rules.office.drafting.rule_text import statements_of, wording_of
from covenant_rules.office.drafting.selection import Candidate
from covenant_rules.office.drafting.words import says
from covenant_rules.office.rule_text.composer import only_states_standard_points
from covenant_rules.office.rule_text.questions import stated_unit_of
from covenant_rules.office.rule_text.statements import Clause, Requirement
from covenant_rules.office.rule_text.vocabulary import search_pattern
from covenant_rules.office.scoring_tables.rows import PrintedRow
from covenant_rules.office.scoring_tables.table import ScoringTable
from covenant_rules.text.language import fold_for_search

AS_ABOVE = (
    r"^[-–( ]*(?:(?:(?:cách )?(?:chấm|tính)(?: điểm)? )?(?:tương tự như|giống như|như|giống|tương tự)"
    r"(?: (?:mục|tiêu chí|chỉ tiêu))? trên\b|(?:nt|n/t|tương tự|[\"”〃]|//)(?=[-–). ]*$))[-–).]*"
)
_AS_ELSEWHERE = r"^\(?(?:\w+ ){0,3}(?:như|tương tự) (?:mục|tiêu chí|chỉ tiêu) (?:số )?[\dIVX]+\b"
_NO_UNIT = (
    r"^(?:[-–—.…_/x ]*|điểm|đạt|có|định tính|mức(?: độ)?|(?:xếp )?loại|.*\bkhông\b.*|.{41,})$"
)


def carry_rules(candidate: Candidate) -> set[str]:
    """Give the rows their units of measure, and the rules stated elsewhere. Return the paragraphs that were used."""
    nodes = [node for node in nodes_under(candidate.outline.root) if not node.is_how]
    criteria = [node for node in nodes if node.worth and not is_group(node)]
    units = _units_of_measure(candidate)
    for criterion in criteria:
        criterion.unit_of_measure = units.get(criterion.row, "")
    _carry_down(nodes, candidate.rows)

    closing_notes = _closing_notes(candidate)
    waiting = [criterion for criterion in criteria if not _has_rule(criterion, closing_notes)]
    for heading in filter(is_group, reversed(nodes)):
        below = [row for row in waiting if heading in row.ancestry() and not row.rule_source]
        _carry_from_heading(heading, _measured(below) if units else below, closing_notes)
    waiting = [criterion for criterion in waiting if not criterion.rule_source]
    targets = _measured(waiting) if units else list(filter(_seems_a_target, waiting))
    used = _carry_from_outside(candidate, targets, closing_notes)

    wordings = Counter(map(wording_of, criteria))
    for criterion in criteria:
        wording = wording_of(criterion)
        is_repeated = bool(criterion.rule_source) or wordings[wording] > 1
        criterion.has_shared_target_rule = is_repeated and is_rule_of_targets(wording)
    return used


def _units_of_measure(candidate: Candidate) -> dict[str, str]:
    """Return what the column ĐVT says, by row."""
    columns = {table: _unit_column(table) for table in candidate.tables}
    units = {}
    above = ""
    for name, row in candidate.rows.items():
        column = columns[row.table]
        cell = " ".join((row.cell(column) or merged_from_above(row, column)).split())
        if search_pattern(AS_ABOVE, cell):
            cell = above
        above = cell or above
        unit = re.sub(r"[()\[\]]", "", cell)
        if not search_pattern(_NO_UNIT, unit):
            units[name] = unit.lower() if unit == unit.capitalize() else unit
    return units


def _unit_column(table: ScoringTable) -> int:
    for column, texts in table.headers.items():
        header = re.sub(r"\W", "", fold_for_search("".join(texts[-1:])))
        cells = (row[column] for row in table.body.values() if column in row)
        if header in ("dvt", "dvtinh", "donvitinh", "donvido"):
            return column
        if header == "donvi" and any(map(is_unit_of_measure, cells)):  # or the body in charge
            return column
    return 0


def merged_from_above(row: PrintedRow, column: int) -> str:
    """Return the text of a cell that is merged down into this row; "" if there is none."""
    grid = row.table.grid
    top, _ = grid.anchors.get((row.number, column), (row.number, column))
    return row.table.body.get(top, {}).get(column, "") if top < row.number else ""


def _carry_down(nodes: Sequence[Item], rows: Mapping[str, PrintedRow]) -> None:
    """Repeat the rule of a merged cell in each row beside it, and in place of `Như trên`."""
    above: dict[int, str] = {}
    for node in nodes:
        if node.row not in rows or node.group_level:
            continue
        row = rows[node.row]
        columns = row.table.columns
        for column in (columns.method, columns.bonus, columns.penalty, *row.table.remark_columns):
            cell = row.cell(column)
            rule = above.get(column, "")
            is_merged = bool(merged_from_above(row, column))
            if (ditto := search_pattern(AS_ABOVE, cell)) and rule:
                _remove_cell(node, cell)
                _give(node, rule + cell[ditto.end() :], "above")
            elif (ditto or search_pattern(_AS_ELSEWHERE, cell)) and column == columns.method:
                node.rule_source = "unknown"
            elif cell:
                above[column] = cell if _states_rule(node, cell) else ""
            elif is_merged and rule and not is_group(node):
                _give(node, rule, "above")
            elif is_merged and column in (columns.bonus, columns.penalty):
                node.rule_source = "unknown"  # the amount may be for each row, or for all together


def _states_rule(node: Item, cell: str) -> bool:
    """Say whether a cell of a row was taken for words about its points."""
    texts = [node.text.partition("\n")[2], *(part.text for part in node.items if part.is_how)]
    return any(cell[:MAX_RULE_TEXT] in text for text in texts) and any(map(str.isalpha, cell))


def _remove_cell(node: Item, cell: str) -> None:
    node.text = node.text.removesuffix(f"\n{cell}")
    node.bonus = node.bonus.replace(cell, "")
    node.penalty = node.penalty.replace(cell, "")
    for part in node.items:
        if part.is_how:
            part.text = part.text.replace(cell, "", 1).strip()
    node.items = [part for part in node.items if part.text or part.has_figure or not part.is_how]


def _give(node: Item, rule: str, source: str) -> None:
    node.rule_source = source
    node.is_cut |= len(rule) > MAX_RULE_TEXT
    if node.points is None and node.effect:  # both say what one case gives or takes
        node.text = f"{node.text}\n{rule[:MAX_RULE_TEXT]}"
    else:
        node.add(Item(node.row, rule[:MAX_RULE_TEXT], is_how=True))


def _has_rule(criterion: Item, closing_notes: Sequence[Item]) -> bool:
    of_table = {note.row for note in closing_notes}
    for statement in statements_of(criterion, criterion.worth, ""):
        is_title = isinstance(statement, Clause) and only_states_standard_points(
            statement, criterion.worth
        )
        if not (is_title or isinstance(statement, Requirement) or statement.origin.row in of_table):
            return True
    return False


def _measured(criteria: Sequence[Item]) -> list[Item]:
    return [row for row in criteria if row.unit_of_measure or stated_unit_of(row.title)[1]]


def _seems_a_target(criterion: Item) -> bool:
    """Say whether its title or a heading shows a row to be measured, in a table without the column ĐVT."""
    if stated_unit_of(criterion.title)[1] or search_pattern(r"^t[ỷỉ] lệ\b", criterion.title):
        return True
    return any(search_pattern(r"\bchỉ tiêu\b", row.title) for row in criterion.ancestry())


def _carry_from_heading(
    heading: Item, criteria: Sequence[Item], closing_notes: Sequence[Item]
) -> None:
    remarks = [row for row in heading.items if _is_remark(row) and row not in closing_notes]
    under_title = heading.text.partition("\n")[2]
    in_title = re.findall(r"\((.+)\)", heading.title)
    paragraphs = rule_of_targets([*in_title, under_title, *(remark.text for remark in remarks)])
    if not paragraphs:
        return
    rule = "\n".join(paragraphs)
    for criterion in criteria:
        _give(criterion, rule, "heading")
    # A cell that is merged downwards has already reached its rows.
    if any(node.rule_source and rule in wording_of(node) for node in nodes_under(heading)):
        _detach([remark for remark in remarks if remark.text in paragraphs])
        for paragraph in paragraphs:
            heading.text = (
                heading.text.replace(f"({paragraph})", "").removesuffix(paragraph).strip()
            )


def _is_remark(item: Item) -> bool:
    return not (item.has_figure or item.label.parts or item.items)


def _closing_notes(candidate: Candidate) -> list[Item]:
    """Return the rows of words that end the table. In a workbook they are what stands under it."""
    notes: list[Item] = []
    is_after_total = False
    for item in candidate.items:
        if not _is_remark(item):
            notes = []
            is_after_total = item.is_total
        elif not item.is_how and (
            notes or is_after_total or item.is_wide or says("note", item.text)
        ):
            notes.append(item)
    return notes


def _carry_from_outside(
    candidate: Candidate, criteria: Sequence[Item], closing_notes: Sequence[Item]
) -> set[str]:
    around = [text for table in candidate.tables for text in paragraphs_around(table)]
    of_all = rule_of_targets([*dict.fromkeys(around), *(note.text for note in closing_notes)])
    rules = dict(_rules_by_table(candidate.tables, of_all))
    used: set[str] = set()
    for criterion in criteria:
        row = candidate.rows.get(criterion.row)
        if row is not None and rules[row.table]:
            _give(criterion, "\n".join(rules[row.table]), "outside")
            used.update(rules[row.table])
    _detach([note for note in closing_notes if note.text in used])
    return used


def _rules_by_table(
    tables: Sequence[ScoringTable], of_all: list[str]
) -> Iterator[tuple[ScoringTable, list[str]]]:
    """Yield the rule of each table: the one above it where each of several has its own, or else all that is said."""
    above = [rule_of_targets([" ".join(line.split()) for line in one.preamble]) for one in tables]
    has_own = len(tables) > 1 and all(above)
    for table, own in zip(tables, above, strict=True):
        yield table, own if has_own else of_all


def _detach(items: Sequence[Item]) -> None:
    for item in items:
        if item.under is not None and item in item.under.items:
            item.under.items.remove(item)
