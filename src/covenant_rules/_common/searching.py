"""Searching titles for the words that somebody typed, with or without accents."""

from __future__ import annotations

import re

from covenant_rules._common.language import fold_for_search, normalise
from covenant_rules._common.names import name_key

SHORTEST_STEM = 5  # letters; shorter words would begin too many others
_WORD = re.compile(r"[^\W_]+")


def has_words(text: str, query: str) -> bool:
    """Say whether every word of *query* stands in *text*. A word that is typed with accents must have them there.

    >>> [has_words("Bắt đối tượng truy nã", query) for query in ("truy nã", "TRUY NA", "truy ná")]
    [True, True, False]
    >>> has_words("Complaints resolved", "complaint")
    True
    """
    words = _WORD.findall(normalise(text))
    typed_words = _WORD.findall(normalise(query))
    if not typed_words:
        return False
    return all(any(_matches(typed, word) for word in words) for typed in typed_words)


def _matches(typed: str, word: str) -> bool:
    """Say whether *typed* finds *word*. Without accents it also finds its plural, and a long one any longer word."""
    if not typed.isascii():
        return name_key(typed) == name_key(word)
    typed = typed.lower()
    word = fold_for_search(word)
    return word in (typed, f"{typed}s") or (len(typed) >= SHORTEST_STEM and word.startswith(typed))
