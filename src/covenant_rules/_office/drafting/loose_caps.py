"""Caps on bonuses or penalties that stand apart from their rows: at a section's end, in a total, or around the table.

The rows under such a cap may hold nothing but entered points, which no other question would hold up.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import takewhile

from covenant_rules._load.scoring_tables.words import PATTERNS, Effect, says
from covenant_rules._office.drafting.items import Item


def capped_effects(text: str) -> list[Effect]:
    """Return whether *text* sets an upper limit on bonuses, on penalties, or on both.

    These say “bonuses total at most 5 %” and “the highest total (without bonuses)”:

    >>> capped_effects("Tổng điểm thưởng không quá 5%"), capped_effects("Tổng điểm tối đa (chưa tính điểm thưởng)")
    (['bonus'], [])
    """
    cues: dict[Effect, str] = {"bonus": "cap_of_bonuses", "penalty": "cap_of_penalties"}
    return [effect for effect, cue in cues.items() if says(cue, text)]


def lift_closing_caps(root: Item) -> None:
    """Move a cap that closes a section of bonuses or penalties from under its last row to the section itself.

    That is `Tổng điểm thưởng không quá 5 điểm` (bonuses total at most 5 points) at the end of `Điểm thưởng`.
    It stays if the section prints a cap already, since it may then be for the last row.
    """
    for section in root.children:
        for remark in _closing_remarks(section):
            if remark.parent and not section.limit and _caps(remark.text, section):
                remark.parent.children.remove(remark)
                section.add(remark)


def _caps(text: str, section: Item) -> bool:
    """Say whether *text* only limits, in points, what *section* gives or takes, and names no row by its number."""
    common_cap = PATTERNS["cap_of_all"].search(text)
    names_row = bool(common_cap and common_cap["where"])
    is_only_cap = says("cap", text) and not says("amount", text)
    return is_only_cap and not names_row and capped_effects(text) == [section.sign]


def caps_in_rows(root: Item, items: Sequence[Item]) -> Iterator[tuple[str, Effect]]:
    """Yield the words of each cap among a table's *items* that is no criterion's own, with what it limits."""
    totals = [item for item in items if item.is_total]
    closing = [remark for section in root.children for remark in _closing_remarks(section)]
    rows = [*totals, *closing]
    last_remarks = list(takewhile(_is_remark, reversed(items)))
    follows_total = bool(totals) and totals[-1] is items[-len(last_remarks) - 1]
    if follows_total:
        rows += last_remarks
    for row in dict.fromkeys(rows):
        for effect in capped_effects(row.text):
            yield row.text, effect
    # A bare number in a total's column of bonuses may be only the sum of that column.
    for total in totals:
        for effect, cell in total.adjustment_cells:
            if says("at_most", cell):
                yield cell, effect


def _closing_remarks(section: Item) -> list[Item]:
    """Return the rows of mere words at the end of a section of bonuses or penalties.

    There are none if an earlier row of the section is followed by a cap too, since each row then has its own.
    """
    if section.sign is None:
        return []
    _, *rows = section.walk()
    closing = list(takewhile(_is_remark, reversed(rows)))
    inner = (row for row in rows if row not in closing and row.parent is not section)
    if any(_is_remark(row) and capped_effects(row.text) for row in inner):
        return []
    return closing[::-1]


def _is_remark(row: Item) -> bool:
    return not (row.is_numbered or row.has_figure or row.is_method or row.is_total)
