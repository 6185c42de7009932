"""Text from a user's file, made safe and short enough to print in a message."""

from __future__ import annotations

import unicodedata
from collections.abc import Sequence

from covenant_rules._common.language import Text

LONGEST_LIST = 400  # characters of one value in a message, which is often a list of names
# Control, format, surrogate and private-use characters, and the separators of lines and paragraphs.
_UNSAFE_CATEGORIES = frozenset({"Cc", "Cf", "Cs", "Co", "Zl", "Zp"})


def sanitised(text: str) -> str:
    """Return *text* with "�" for each character that is invisible or could steer a terminal."""
    if text.isprintable():  # as nearly every text is; it then has none of those characters
        return text
    return "".join(
        "\ufffd" if unicodedata.category(character) in _UNSAFE_CATEGORIES else character
        for character in text
    )


def terminal_width(text: str) -> int:
    """Return how many terminal cells *text* takes: combining marks none, wide characters two."""
    if text.isascii():
        return len(text)
    width = 0
    for character in text:
        if not unicodedata.combining(character):
            is_wide = unicodedata.east_asian_width(character) in ("W", "F")
            width += 2 if is_wide else 1
    return width


def truncated(text: str) -> str:
    """Return *text* cut to `LONGEST_LIST` characters, with "…" if any were cut."""
    return text if len(text) <= LONGEST_LIST else text[:LONGEST_LIST] + "…"


def truncated_list(items: Sequence[Text], separator: str, more: Text, room: int) -> Text:
    """Return as many whole *items* as fit into *room* characters, at least one; *more* counts the rest.

    >>> names = [Text.same(name) for name in ("An Bình", "Hòa Lợi", "Tân Phú")]
    >>> truncated_list(names, ", ", Text.same("{} more"), room=20).en
    'An Bình, 2 more'
    """
    text = Text.joined(separator, items)
    # Each item takes a character at least, so there is no need to try more than *room* of them.
    count = min(len(items), max(room, 2))
    # Drop items from the end until the text fits in both languages, or only one is left.
    while count > 1 and max(len(text.vi), len(text.en)) > room:
        count -= 1
        text = Text.joined(separator, [*items[:count], more.filled(len(items) - count)])
    return text
