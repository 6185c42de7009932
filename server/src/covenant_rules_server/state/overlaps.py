"""Merge an edit of the facts with what others saved while its page was open."""

from __future__ import annotations

from typing import Any

from covenant_rules_server.state.facts import TABLES, FactTable

BALLOTS = "ballots"


class OverlapError(Exception):
    """Two people gave different values for one ballot or one row."""


def merge_section(name: str, shown: Any, edited: Any, saved: Any) -> Any:
    """Return the *saved* section of facts with the changes that turned *shown* into *edited*.

    Raises:
        OverlapError: a change would replace something that was saved since.
    """
    if shown == saved:
        return edited
    if name == BALLOTS:
        return _merge_ballots(shown or {}, edited or {}, saved or {})
    return _merge_rows(TABLES[name], shown, edited, saved)


def _merge_ballots(shown: dict[str, Any], edited: dict[str, Any], saved: dict[str, Any]) -> dict[str, Any]:
    """Take each ballot whole, since a mix of two counts is one that nobody made."""
    merged = dict(saved)
    for ballot in shown | edited:
        count = edited.get(ballot)
        if count == shown.get(ballot):
            continue
        if saved.get(ballot) not in (shown.get(ballot), count):
            raise OverlapError
        if count:
            merged[ballot] = count
        else:
            merged.pop(ballot, None)
    return merged


def _merge_rows(table: FactTable, shown: Any, edited: Any, saved: Any) -> Any:
    shown_rows = table.rows(shown)
    edited_rows = table.rows(edited)
    rows = table.rows(saved)
    for row in shown_rows:
        if rows.count(row) > edited_rows.count(row):
            rows.remove(row)
    for row in edited_rows:
        if row in shown_rows or row in rows:
            continue
        if any(table.key(row) == table.key(other) for other in rows if other not in shown_rows):
            raise OverlapError
        rows.append(row)
    return table.section(rows, saved)
