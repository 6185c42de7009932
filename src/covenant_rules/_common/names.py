"""Clean pasted text, and match names however they were typed."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Collection, Iterable, Mapping
from decimal import Decimal
from enum import Enum
from functools import lru_cache
from typing import TypeGuard
from uuid import UUID
from zlib import crc32

from covenant_rules._common.language import Text, fold_for_search, id_of

UnitKey = str | int | UUID | Enum
MAX_PRINTED_BITS = 14_000  # `str` refuses an `int` of more than 4,300 digits, but not its `Decimal`

_INVISIBLE = frozenset({"Cc", "Cf", "Cs", "Co", "Zl", "Zp"})
# Word stores characters of the Symbol font in the private use area.
_SYMBOL_FONT = str.maketrans("\uf02d\uf02b\uf0b7\uf0a3\uf0b3\uf03c\uf03e\uf03d\uf025", "-+•≤≥<>=%")
# The Icelandic eth looks like Đ; Word replaces dashes and quotes as they are typed.
_LOOKALIKES = str.maketrans("ð\u2010\u2011\u2013\u2014\u2212\u2018\u2019“”", "đ-----''\"\"")
_TONES = re.compile("[\u0300\u0301\u0303\u0309\u0323]")
_TOKEN = re.compile(r"[^\W\d_]+|\d+|\S")
_FINAL_Y = re.compile(r"^([bhklmstv]|qu|th)y$")


def clean_text(text: str) -> str:
    r"""Return *text* as a reader sees it: composed, trimmed, with no invisible character.

    >>> clean_text(" \uf02d Xã\u200b An Bình\r\n")
    '- Xã An Bình'
    """
    # Most text needs none of this. Word's symbols become ordinary ones first, or they would be dropped as invisible.
    if not text.replace("\n", "").isprintable():
        lines = "\n".join(text.translate(_SYMBOL_FONT).splitlines())
        text = "".join(character for character in lines if not is_invisible(character))
    return unicodedata.normalize("NFC", text).strip()


def is_invisible(character: str) -> bool:
    """Say whether a character is neither printed nor a space, tab or line feed."""
    if character in "\n\t":
        return False
    return character in "\ufffe\uffff" or unicodedata.category(character) in _INVISIBLE


def clean_name(text: str) -> str:
    """Return `clean_text` on one line, with single spaces."""
    return " ".join(clean_text(text).split())


@lru_cache(maxsize=16_384)
def name_key(name: str) -> str:
    """Return a key that all spellings of a name share. It is for comparing, not for showing.

    Case, spacing, Unicode form, the place of a tone mark and a final i or y do not count.
    The tone itself does.

    >>> name_key("Kỉ  luật, HOÀ giải") == name_key("kỷ luật,hòa giải")
    True
    >>> name_key("Tân Thạnh") == name_key("Tân Thành")
    False
    """
    text = (
        unicodedata.normalize("NFKC", clean_text(name))
        .casefold()
        .translate(_LOOKALIKES)
        .rstrip(".:")
    )
    return " ".join(
        [token if token.isdecimal() else _syllable_key(token) for token in _TOKEN.findall(text)]
    )


@lru_cache(maxsize=4096)  # titles are made of few syllables
def _syllable_key(syllable: str) -> str:
    """Return a syllable with its tone mark moved to the end, and with the final y of "kỷ" or "lý" as i."""
    decomposed = unicodedata.normalize("NFD", syllable)
    letters = _FINAL_Y.sub(r"\1i", _TONES.sub("", decomposed))
    return letters + "".join(_TONES.findall(decomposed))


def distinct_ids(names: Collection[str]) -> dict[str, str]:
    """Return `id_of` each name; names that differ only in diacritics get a checksum after it.

    >>> len(set(distinct_ids(["Tân Thạnh", "Tân Thành", "TÂN THÀNH"]).values()))
    2
    """
    keys_by_id: dict[str, set[str]] = {}
    for name in names:
        keys_by_id.setdefault(id_of(name), set()).add(name_key(name))
    ids = {}
    for name in names:
        plain_id = id_of(name)
        is_unique = len(keys_by_id[plain_id]) == 1
        ids[name] = plain_id if is_unique else f"{plain_id}-{checksum(name_key(name))}"
    return ids


def checksum(text: str) -> str:
    """Return four characters that tell *text* from similar ones."""
    return f"{crc32(text.encode()):08x}"[:4]


class NameIndex:
    """Finds ids by id or title. The closest kind of match wins.

    A name typed without any diacritics matches titles that have them.

    >>> units = NameIndex({"a": ["Tân Thạnh"], "b": ["Tân Thành"]})
    >>> units.find("TÂN THÀNH"), units.find("Tan Thanh"), units.matches("Tan Thanh")
    ('b', None, ('a', 'b'))
    """

    def __init__(self, titles: Mapping[str, Text | Iterable[str]]) -> None:
        self._titles = titles
        self._tables: list[dict[str, dict[str, None]]] = []

    def matches(self, name: str) -> tuple[str, ...]:
        """Return the ids that *name* may mean: none, one, or several where it is ambiguous."""
        if name in self._titles:
            return (name,)
        if not self._tables:  # files that use ids never pay for the keys
            self._tables = self._build_tables()
        by_title, by_key, by_bare_key = self._tables
        key = name_key(name)
        # The exact title wins, then another spelling of it, and last a match without diacritics.
        return tuple(by_title.get(name) or by_key.get(key) or by_bare_key.get(key) or {})

    def find(self, name: str) -> str | None:
        """Return the id that *name* means, or None unless there is exactly one."""
        ids = self.matches(name)
        return ids[0] if len(ids) == 1 else None

    def _build_tables(self) -> list[dict[str, dict[str, None]]]:
        """Return three tables of ids: by exact name, by `name_key`, and by that key without diacritics.

        Each entry is a dict that serves as an ordered set of ids.
        """
        tables: list[dict[str, dict[str, None]]] = [{}, {}, {}]
        for identifier, titles in self._titles.items():
            names = (titles.vi, titles.en) if isinstance(titles, Text) else titles
            for name in filter(None, {identifier, *names}):
                key = name_key(name)
                for table, entry in zip(tables, (name, key, fold_for_search(key)), strict=True):
                    table.setdefault(entry, {})[identifier] = None
        return tables


def key_text(key: object) -> str:
    """Return a program's key as text. A member of an enum gives its value if that is text, as it does in a frame.

    >>> key_text(Enum("Team", {"SALES": "sales"}).SALES), key_text(Enum("Team", ["SALES"]).SALES)
    ('sales', 'Team.SALES')
    """
    if isinstance(key, str):
        return str.__str__(key)
    if stands_for_text(key):
        return key_text(key.value)
    if isinstance(key, int) and key.bit_length() > MAX_PRINTED_BITS:
        return str(Decimal(key))
    return str(key)


def stands_for_text(value: object) -> TypeGuard[Enum]:
    """Say whether *value* is a member of an enum whose value is text, as an enum column of a database gives."""
    return isinstance(value, Enum) and isinstance(value.value, str)


def unit_id(key: UnitKey) -> str:
    """Return the id for a program's key of a unit, such as "7" for 7. Text is cleaned as a report's cell is."""
    if isinstance(key, str):
        return " ".join(clean_text(key).split())
    return clean_name(key.value) if stands_for_text(key) else str(key)
