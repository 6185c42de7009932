"""Find the rows under a table's total that are only paragraphs, such as the list of classes.

In Word these stand under the table. A worksheet has nothing but rows, so there they look like a part of it.
"""

from __future__ import annotations

from collections.abc import Sequence
from itertools import takewhile

from covenant_rules._load.scoring_tables.words import says
from covenant_rules._office.drafting.items import Item

# Words that state bonuses or penalties, limit them, or head a list of them.
_ADJUSTING = ("amount", "cap", "adjustments", "may_adjust")


def notes_below(items: Sequence[Item]) -> list[Item]:
    """Return the rows of mere words directly under the last total. Bonuses and penalties there stay rows."""
    below = list(takewhile(lambda item: not item.is_total, reversed(items)))[::-1]
    if len(below) == len(items):  # there is no total
        return []
    notes = list(takewhile(_is_paragraph, below))
    if len(notes) < len(below):
        # The table goes on, and words without points directly above that may be its heading.
        while notes and not says("figure", notes[-1].text):
            notes.pop()
    return notes


def _is_paragraph(item: Item) -> bool:
    has_number_in_own_cell = item.is_numbered and not item.is_wide
    if item.has_figure or item.is_method or item.group_level or has_number_in_own_cell:
        return False
    return not any(says(cue, item.text) for cue in _ADJUSTING)
