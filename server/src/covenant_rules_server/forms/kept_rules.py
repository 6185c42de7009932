"""Which rows keep what the head has made of them when a scoring table is uploaded again.

An upload changes only the rows that the table changed. So a row that the head has edited or confirmed stays while
the table has the same words for it. Any other row is read anew.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from copy import deepcopy
from typing import Any

import covenant_rules as cr
from attrs import frozen

from covenant_rules_server.forms.open_rows import Row, is_marked_by, open_rows
from covenant_rules_server.forms.standard_points import set_points, update_repeated_points
from covenant_rules_server.models import Sheet
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.state.fillings import written_lines
from covenant_rules_server.state.references import without_references
from covenant_rules_server.state.table_pairs import Table
from covenant_rules_server.state.tables import outline
from covenant_rules_server.state.uploaded_table import LastTable, TableRow, last_table_of, table_rows

# Stored in the review of a criterion, and so in both languages.
STILL_RIGHT = {
    "vi": "bảng mới ghi dòng này khác đi, còn cách tính vẫn như đã sửa hoặc đã xác nhận; hãy xem nó còn đúng không",
    "en": "the new table differs in this row, but the rule stays as it was edited or confirmed; check that it fits",
}


@frozen
class KeptRules:
    """The criteria that stay as the head has them.

    Attributes:
        table: the old table, in which they have their points from now on, and are marked where the head is asked.
        new_ids: the new id of each.
        open_rows: those of the new table that the head has not settled yet.
        confirmed: the new ids of those whose confirmation must be stored again, since its fingerprint held old ids.
    """

    table: Table
    new_ids: dict[str, str]
    open_rows: list[Row]
    confirmed: set[str]


def kept_rules(
    draft: Draft, new: Table, rows: list[Row], pairs: Mapping[str, str], others: Collection[str]
) -> KeptRules:
    """Return which criteria of a *draft* stay under a *new* table with these open *rows*.

    *pairs* has the new ids that the titles give. The *others* are the old ids of the criteria with targets and of the
    figures for information, which stay on other terms.
    """
    old = Table(draft.rules)
    present = table_rows(old.rules)
    uploaded = table_rows(new.rules)
    last = last_table_of(Sheet.objects.get(pk=draft.sheet).year, draft.uploaded, present)
    still_open = open_rows(draft)
    new_questions = [row for row in rows if not _is_among(row, last.open_rows)]

    new_ids = {}
    confirmed = set()
    for old_id, new_id in _with_retitled(pairs, last, uploaded).items():
        if old_id in others or old_id not in present:
            continue
        row, now, before = present[old_id], uploaded[new_id], last.rows.get(old_id)
        if now.words not in (row.words, (before or row).words):  # new words bring their own rule
            continue
        # A bonus or penalty has no standard points, so having none is a part of the way of scoring.
        is_other_way = now.has_points != row.has_points
        if is_other_way and (before is None or before.has_points != now.has_points):  # by the table, not the head
            continue
        has_new_points = now.points != (before if before and is_other_way else row).points
        is_changed = has_new_points or _is_read_otherwise(before, now) or _asks(new_questions, new.nodes[new_id])
        is_edited = before is None or not row.is_like(before)
        # Entered points are no rule to keep. And the page's box asks for them in place of the rules that were read.
        has_no_rule_to_keep = is_changed and (_is_entered(old, old_id) or _is_entered(new, new_id))
        is_open = _asks(still_open, old.nodes[old_id])
        if not is_edited and (has_no_rule_to_keep or is_open):
            continue
        if has_new_points and not is_other_way and not _take_points(old, old_id, new.nodes[new_id]["points"]):
            continue
        # Where a person enters the points before and after, other points alone leave no rule to confirm.
        has_jurors = not old.rules.bloc.covenant.jurors.keys().isdisjoint(old.read(old_id))
        stays_entered = _is_entered(old, old_id) and _is_entered(new, new_id) and not (is_other_way or has_jurors)
        if is_changed and (not stays_entered or _asks(new_questions, new.nodes[new_id])):
            _ask_again(old.nodes[old_id], new.nodes[new_id])
        elif new_id != old_id and not is_open and old.nodes[old_id].pop("review", None):
            confirmed.add(new_id)
        new_ids[old_id] = new_id

    def is_settled(question: Row) -> bool:
        if question in new_questions or _is_among(question, draft.open_rows):
            return False
        if criteria := {name for name, node in new.criteria.items() if is_marked_by(question, node)}:
            return criteria.issubset(new_ids.values())
        # One that is about no criterion may be about the total, which the head may have corrected.
        return new.rules.bloc.covenant.scale == old.rules.bloc.covenant.scale

    return KeptRules(old, new_ids, [question for question in rows if not is_settled(question)], confirmed)


def _asks(questions: list[Row], criterion: dict[str, Any]) -> bool:
    return any(is_marked_by(question, criterion) for question in questions)


def _with_retitled(pairs: Mapping[str, str], last: LastTable, uploaded: Mapping[str, TableRow]) -> dict[str, str]:
    """Return *pairs* with the rows that the head has given another title, while the table keeps its own."""
    old = {name: [(row.title,)] for name, row in last.rows.items() if name not in pairs}
    new = {name: [(row.title,)] for name, row in uploaded.items() if name not in pairs.values()}
    return {**pairs, **cr.pair_by_title(old, new)}


def _is_among(question: Row, others: Sequence[Mapping[str, Any]]) -> bool:
    """Say whether an open row is one of the *others*, under any number.

    One that keeps criteria open is known by its title. One about the whole file has the file's name for its title.
    """
    if question.get("marks"):
        return any(other["title"] == question["title"] for other in others)
    alike = (other for other in others if other["questions"] == question["questions"])
    return any(other["title"] == question["title"] or not question["row"] for other in alike)


def _is_read_otherwise(before: TableRow | None, now: TableRow) -> bool:
    """Say whether the same words and points now give another rule, as under another heading."""
    return before is not None and (before.words, before.points) == (now.words, now.points) and before.rule != now.rule


def _is_entered(table: Table, criterion: str) -> bool:
    return all(line.rule.id == "core.graded" for line in table.lines(criterion))


def _take_points(table: Table, criterion: str, points: str) -> bool:
    """Give a criterion of *table* other standard points as its own page does; say whether its rule can have them."""
    trial = deepcopy(table.covenant)
    _set_points(table, trial, criterion, points)
    try:
        without_references(trial)
    except cr.CovenantError:
        return False
    _set_points(table, table.covenant, criterion, points)
    return True


def _set_points(table: Table, covenant: dict[str, Any], criterion: str, points: str) -> None:
    """Change the points of a criterion in *covenant*, which is that of *table* or a copy of it."""
    node = next(node for node, _siblings in outline(covenant["contents"]) if node["id"] == criterion)
    shared = {measure for other in table.criteria if other != criterion for measure in table.read(other)}
    own_measures = [covenant["measures"][name] for name in table.read(criterion) if name not in shared]
    old_points = node["points"]
    set_points(covenant, node, points)
    update_repeated_points(list(written_lines(node)), own_measures, old_points, points)


def _ask_again(node: dict[str, Any], imported: Mapping[str, Any]) -> None:
    """Mark a kept criterion as unconfirmed, and give it the documents that its *imported* row names."""
    node["review"] = {"open": STILL_RIGHT}
    if "documents" in imported:
        node["documents"] = imported["documents"]
