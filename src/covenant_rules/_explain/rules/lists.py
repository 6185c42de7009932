"""Lay out the words of a rule as a list, with a line for each case or addend."""

from __future__ import annotations

import re
from collections.abc import Iterator

from attrs import frozen

from covenant_rules._engine.compiled.titles import upper_first

INDENT = "  "
ITEM_MARKERS = "+•◦"  # by depth; deeper lists reuse the last


@frozen
class Entry:
    """A line of words, and the *items* that are listed under it."""

    text: str
    items: tuple[Entry, ...] = ()

    def after(self, heading: str) -> Entry:
        """Return the entry with "HEADING: " before its words."""
        return Entry(f"{heading}: {self.text}" if self.text else heading, self.items)

    def lines(self, depth: int = 0) -> Iterator[str]:
        """Yield the entry and its items, each after the marker of its depth."""
        text = f"{self.text}:" if self.items and self.text else self.text
        yield _marker(depth) + capital(text) if depth else text
        for item in self.items:
            yield from item.lines(depth + 1)


def _marker(depth: int) -> str:
    return f"{INDENT * (depth - 1)}{ITEM_MARKERS[min(depth, len(ITEM_MARKERS)) - 1]} "


def nested(text: str, depth: int) -> str:
    """Return a rule's words for a place *depth* lists deep, so that its lines are not taken for that list's."""

    def deeper(start: re.Match[str]) -> str:
        if start[1] is None:  # a sentence after the list
            return "\n" + INDENT * depth
        return "\n" + _marker(len(start[1]) // len(INDENT) + 1 + depth)

    return re.sub(rf"\n(?:( *)[{ITEM_MARKERS}] )?", deeper, text)


def followed_by(text: str, rest: str) -> str:
    """Return *text* and the *rest*, which begins with its punctuation; after a list it gets a line of its own."""
    return f"{text}\n{capital(rest.lstrip('.;, '))}" if "\n" in text else text + rest


def capital(text: str) -> str:
    """Return *text* as the beginning of a sentence; a letter of a formula stays small."""
    if re.match(r"(.|[a-z]\d+) ", text):
        return text
    return upper_first(text)
