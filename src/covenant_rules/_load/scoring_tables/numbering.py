"""The numbers of an outline: `II`, `1.3`, `a)`, `Tiêu chí 2`, and bullets."""

from __future__ import annotations

import re
from functools import cached_property

from attrs import frozen

ROMAN = tuple(
    tens + ones
    for tens in ("", "X", "XX")
    for ones in ("", "I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX")
)
# Lists are lettered in the Vietnamese alphabet, with or without its accented vowels, or in the English one.
ALPHABETS = (" abcdđeghiklmnopqrstuvxy", " abcdefghijklmnopqrstuvwxyz", " abcdeêghiklmnoôơpqrstuưv")
MAX_ID = 20
# An optional word before the number: “Tiêu chí ” (criterion) or “Phần ” (part).
_WORD = (
    r"(?i:(?P<word>phần|mục|nhóm(?: tiêu chí)?|tiêu chuẩn|tiêu chí|chỉ tiêu|chỉ số|nội dung"
    r"|lĩnh vực|điều|tc|nd|part|section|criterion)(?: số)?(?: |\.?(?=\d)))?"
)
# “II”, “1.3”, “a” or “2.1.b”.
_NUMBER = (
    r"(?P<number>(?:[IVX]{1,6}|[ivx]{1,4}|[A-Za-zđĐêôơư]|\d{1,3}+)(?:[.,]?\d{1,2}+){0,7}"
    r"(?:\.[a-zđ]\b|(?<=\d)[a-zđ]\b)?)"
)
# A cell that is only a label: “Tiêu chí 2:” or “a)”.
_ALONE = re.compile(rf"\(?{_WORD}{_NUMBER} ?[.):/-]{{0,2}}")
# A label before a text: “1.3. Dự họp” (meetings). The group `end` is its punctuation.
_LEADING = re.compile(rf"\(?{_WORD}{_NUMBER}(?P<end>[.):/-]{{1,2}}(?!\d)| [-–:](?= \D)|(?=\s))\s*")
_BULLETS = {"+": "+", "*": "*"} | dict.fromkeys("-–—•·", "-")


@frozen
class Label:
    """What stands before the text of a row: a *number*, perhaps after a *word*, or a *bullet*."""

    number: str = ""
    word: str = ""
    bullet: str = ""

    @cached_property
    def segments(self) -> tuple[str, ...]:
        """The runs of digits or letters in the number: `("a", "7", "1")` for both `a.7.1` and `a7.01`."""
        return tuple(run.lstrip("0") or "0" for run in re.findall(r"[^\W\d_]+|\d+", self.number))

    @cached_property
    def style(self) -> str:
        """The first number of its kind: `2.3` gives `1.1`, `IV` gives `I`. Siblings share it."""
        return ".".join(map(_first_of_kind, self.segments))

    @property
    def id(self) -> str:
        """The number in the characters that an id may have."""
        spelled = {"đ": "dd", "Đ": "DD", "ê": "ee", "ô": "oo", "ơ": "ow", "ư": "uw"}
        number = "".join(spelled.get(letter, letter) for letter in self.number)
        return re.sub(r"[^A-Za-z0-9.\-]", "", number)[:MAX_ID].strip(".-")

    @property
    def is_first(self) -> bool:
        """Whether a list begins with this number."""
        return bool(self.segments) and self.segments[-1] in ("1", "a", "A", "I", "i")

    def extends(self, parent: Label) -> bool:
        """Say whether the number begins with that of *parent*, as `2.1` does with `2`."""
        own = [segment.casefold() for segment in self.segments]
        prefix = [segment.casefold() for segment in parent.segments]
        return 0 < len(prefix) < len(own) and own[: len(prefix)] == prefix

    def follows(self, before: Label, *, any_case: bool = False) -> bool:
        """Say whether the number is the next after *before*, as `2.4` is after `2.3`, and `IV` after `III`.

        With *any_case*, small and capital letters may follow each other.
        """
        if not (self.segments and before.segments) or self.segments[:-1] != before.segments[:-1]:
            return False
        own = self.segments[-1]
        previous = before.segments[-1]
        if own.isdecimal() or previous.isdecimal():
            return (own + previous).isdecimal() and int(own) == int(previous) + 1
        if own.islower() != previous.islower() and not any_case:
            return False
        if own.upper() in ROMAN and previous.upper() in ROMAN:
            return ROMAN.index(own.upper()) == ROMAN.index(previous.upper()) + 1
        # Two letters follow each other if they stand side by side in some alphabet.
        return any((previous + own).lower() in alphabet for alphabet in ALPHABETS)


def _first_of_kind(segment: str) -> str:
    if segment.isdecimal():
        return "1"
    if segment in ROMAN:
        return "I"
    return "a" if segment.islower() else "A"


def parse_label(text: str) -> Label | None:
    """Return the label that is all of *text*, or None."""
    if text in _BULLETS:
        return Label(bullet=_BULLETS[text])
    match = _ALONE.fullmatch(text)
    return _label(match) if match else None


def split_label(text: str) -> tuple[Label, str]:
    """Return the label with which *text* begins, and the rest.

    >>> split_label("2.4.Tủ sách")[0].number, split_label("100 hộ dân")[0].number
    ('2.4', '')
    """
    text = text.lstrip("' ")  # an apostrophe before a dash keeps Excel from reading a formula
    if text[:1] in _BULLETS:
        return Label(bullet=_BULLETS[text[0]]), text[1:].lstrip("* ")
    match = _LEADING.match(text)
    if match is None or match.end() == len(text):  # a label needs some text after it
        return Label(), text
    rest = text[match.end() :]
    # Punctuation marks a label before a space or a capital: “a) dự họp”, but not “V/v” or “E-mail”.
    is_punctuated = match["end"] and (match[0][-1].isspace() or rest[0].isupper())
    # Without it, a word or a dotted number must stand before a capital: “1.5 Dự họp”, but not “1.5 triệu” (million).
    is_bare_label = (match["word"] or "." in match["number"]) and rest[0].isupper()
    return (_label(match), rest) if is_punctuated or is_bare_label else (Label(), text)


def _label(match: re.Match[str]) -> Label:
    return Label(match["number"].replace(",", "."), (match["word"] or "").casefold())
