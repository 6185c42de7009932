"""Find units by the names that offices give them.

A name such as `UBND xã An Bình` has an *office* (UBND, the people's committee), a *kind of place* (xã, commune)
and the place's own name. Tables often leave out the first two, or add a list number, a footnote mark, or the unit's
post in the bloc, such as `(Trưởng khối)` for its head.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Mapping
from functools import cached_property

from attrs import frozen

from covenant_rules._common.language import Text, fold_for_search, id_of
from covenant_rules._common.names import NameIndex, clean_name

MAX_NAME_LENGTH = 2_000
FLOAT_CODE = r"^([0-9]+)\.0$"  # pandas makes floats of whole numbers with a gap among them
_OFFICE = re.compile(
    r"^(ubnd|(ủy|uỷ) ban nhân dân|trường(?= (?:th|thcs|thpt|tiểu học|mầm non|mẫu giáo) )) ",
    re.IGNORECASE,
)
_KINDS = "xã|phường|thị trấn|thị xã|huyện|tỉnh|thành phố"
_KIND_OF_PLACE = re.compile(rf"^({_KINDS}) (?=\D)", re.IGNORECASE)
_SPECIAL_ZONE = "đặc khu"
_NUMBERING = re.compile(r"^([-+•*]|[0-9]+(\.[0-9]+)+\.?|([0-9]+|[a-zđ]|[IVX]+)[.)]) ")
_FOOTNOTE = re.compile(r" ?(\(([0-9]{1,2}|\*+)\)|\*+|(?<!\bm)[⁰¹²³⁴⁵⁶⁷⁸⁹⁽⁾]{1,4})$")
_POST_IN_BLOC = re.compile(
    r" ?\(((cụm|khối) (trưởng|phó)|(trưởng|phó) (cụm|khối))\)$", re.IGNORECASE
)
_ABBREVIATIONS = {"x": "xã", "p": "phường", "tt": "thị trấn", "tx": "thị xã", "tp": "thành phố"}


@frozen(eq=False)
class UnitNames:
    """Finds units by id, title or short name: `UBND` and `xã` may be left out.

    >>> UnitNames({"a": Text.same("UBND xã An Bình")}).matches("An Bình")
    ('a',)
    """

    titles: Mapping[str, Text]

    def matches(self, name: str) -> tuple[str, ...]:
        """Return the ids that *name* may mean: none, one, or several where it is ambiguous."""
        if name in self.titles:
            return (name,)
        # So long a text is no name, and is not worth the search.
        if not self.titles or len(name) > MAX_NAME_LENGTH:
            return ()
        if units := self._index.matches(name):
            return units
        # pandas may have turned the id `7` into `7.0`.
        if (code := re.match(FLOAT_CODE, name)) and code[1] in self.titles:
            return (code[1],)
        # Else compare the bare place, as it is typed and then with `P.` or `&` written out.
        place = _bare_place(name)
        index = self._short_index
        units = index.matches(place) or index.matches(_unabbreviated(place).replace("&", " và "))
        # Last, the name may be that of a special zone ("đặc khu") without those words. It must come last: in a signed
        # year that has both a commune and a zone of that name, `Cô Tô` has meant the commune.
        return units or index.matches(f"{_SPECIAL_ZONE} {place}")

    def id_for(self, name: str) -> str:
        """Return the id of the one unit that *name* means, or else *name* as it is."""
        units = self.matches(name)
        return units[0] if len(units) == 1 else name

    @cached_property
    def _index(self) -> NameIndex:
        return NameIndex(self.titles)

    @cached_property
    def _short_index(self) -> NameIndex:
        """The units by their shorter names, such as `xã An Bình` and `An Bình`."""
        return NameIndex(
            {
                unit: (without_office(title.vi), place_name(title.vi))
                for unit, title in self.titles.items()
            }
        )


def without_office(name: str) -> str:
    """Return `xã An Bình` for `UBND xã An Bình`."""
    return _OFFICE.sub("", name)


def place_name(name: str) -> str:
    """Return `An Bình` for `UBND xã An Bình`."""
    return _KIND_OF_PLACE.sub("", without_office(name))


def loose_names(name: str) -> list[str]:
    """Return *name* without office, kind of place and diacritics; then also without each place that it lies in.

    >>> loose_names("UBND xã Tân Hòa, tỉnh Đồng Tháp")
    ['tan hoa tinh dong thap', 'tan hoa']
    """
    place = _unabbreviated(_bare_place(name))
    kinds = fold_for_search(f"{_KINDS}|{_SPECIAL_ZONE}")
    bare = re.sub(rf"^({kinds}) (?=\D)", "", id_of(place).replace("-", " "))
    # Any further kind of place, such as "tinh" (province), begins a place that it lies in.
    shorter = [bare[: kind.start()] for kind in re.finditer(rf" ({kinds})\b", bare)]
    return [bare, *shorter]


def have_other_accents(name: str, other: str) -> bool:
    """Say whether some word has accents in each name that it lacks in the other. Leaving accents out does not count.

    >>> have_other_accents("Xã Tân Thạnh", "Tân Thành"), have_other_accents("An Bình", "An Binh")
    (True, False)
    """
    accents, other_accents = _accents_by_word(name), _accents_by_word(other)
    return any(
        accents[word] - other_accents[word] and other_accents[word] - accents[word]
        for word in accents.keys() & other_accents.keys()
    )


def _accents_by_word(name: str) -> dict[str, set[str]]:
    return {
        id_of(word): set(filter(unicodedata.combining, unicodedata.normalize("NFD", word)))
        for word in name.split()
    }


def _bare_place(name: str) -> str:
    """Return `xã An Bình` for `1. UBND xã An Bình (Trưởng khối)*`."""
    return without_office(_POST_IN_BLOC.sub("", without_number_and_footnote(name)))


def without_number_and_footnote(name: str) -> str:
    """Return *name* without a list number before it and a footnote mark after it."""
    return _FOOTNOTE.sub("", _NUMBERING.sub("", clean_name(name)))


def _unabbreviated(place: str) -> str:
    """Return `phường 1` for `P.1`, and any other name as it is."""
    first, _, rest = place.replace(".", " ", 1).partition(" ")
    kind = _ABBREVIATIONS.get(first.lower())
    return f"{kind} {rest}" if kind else place
