"""Merge an edit of the facts with what others saved while its page was open.

It is a three-way merge of one section: as the page had *shown* it, as the user *edited* it, and as it is *saved* now.
"""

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
    """Take each ballot whole, since a mix of two tallies is one that nobody made."""
    merged = dict(saved)
    for ballot in shown | edited:
        edited_tally = edited.get(ballot)
        if edited_tally == shown.get(ballot):  # the user did not touch this ballot
            continue
        if saved.get(ballot) not in (shown.get(ballot), edited_tally):  # somebody saved a third tally
            raise OverlapError
        if edited_tally:
            merged[ballot] = edited_tally
        else:
            merged.pop(ballot, None)
    return merged


def _merge_rows(table: FactTable, shown: Any, edited: Any, saved: Any) -> Any:
    """Return the saved section without the rows that the user removed, and with those that they added."""
    shown_rows = table.rows(shown)
    edited_rows = table.rows(edited)
    merged_rows = table.rows(saved)
    for row in shown_rows:
        if merged_rows.count(row) > edited_rows.count(row):  # counted, since a row may stand twice
            merged_rows.remove(row)
    for row in edited_rows:
        if row in shown_rows or row in merged_rows:  # the user did not add it, or somebody else has added it too
            continue
        added_since = (other for other in merged_rows if other not in shown_rows)
        if any(table.key(row) == table.key(other) for other in added_since):  # the same fact with another value
            raise OverlapError
        merged_rows.append(row)
    return table.section(merged_rows, saved)
