"""What a fact or a reason says, as data that is not yet in any language.

`Wording` words it with ids and exact fractions, as JSON has it. Papers and pages use a subclass that knows the titles.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import date
from fractions import Fraction
from functools import partial
from typing import TypeAlias

from attrs import field, frozen

from covenant_rules._common.language import Language, Text, number_text, say, spoken_text
from covenant_rules._engine.compiled.printed_numbers import format_band
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.quantity import ANY, Quantity, Unit
from covenant_rules._engine.formula.table import Band


@frozen
class Phrase:
    """A sentence that is not yet in any language: its *key* in the catalogue, and the *values* for its gaps."""

    key: str
    values: tuple[Fragment, ...] = ()


@frozen
class Joined:
    """Several fragments with a separator, such as "or", between them."""

    separator: Fragment
    parts: tuple[Fragment, ...]


@frozen
class Subjects:
    """The ids of the units or people that a sentence names."""

    ids: tuple[str, ...]


@frozen
class Item:
    """The id of a content or criterion within a phrase."""

    id: str


@frozen
class Quoted:
    """A class, award or other name that a phrase prints in quotes; *title* is its id where it has no other."""

    id: str
    title: Text


@frozen
class ViolationKind:
    """The kind of a violation on record."""

    id: str


@frozen
class InPeriod:
    """The period of a figure."""

    id: str


@frozen
class Limits:
    """The values of *quantity* that a condition accepts."""

    band: Band
    quantity: Quantity = field(default=ANY, kw_only=True)


@frozen
class Figure:
    """The value of a measure."""

    value: Fraction
    quantity: Quantity


Fragment: TypeAlias = (
    Phrase
    | Joined
    | Subjects
    | Item
    | Quoted
    | ViolationKind
    | InPeriod
    | Limits
    | Figure
    | Text
    | Interval
    | date
    | str
    | int
)


def phrase(key: str, *values: Fragment) -> Phrase:
    """Return the sentence `awards.KEY` of the catalogue with its *values*, to be worded later."""
    return Phrase(f"awards.{key}", values)


def joined(separator: Fragment, fragments: Iterable[Fragment]) -> Joined:
    """Return *fragments* with *separator* between them."""
    return Joined(separator, tuple(fragments))


def walk_phrase(fragment: Fragment) -> Iterator[Fragment]:
    """Yield *fragment* and everything inside it."""
    yield fragment
    match fragment:
        case Phrase(_, fragments) | Joined(_, fragments):
            for inner in fragments:
                yield from walk_phrase(inner)


class Wording:
    """Renders a `Phrase`, which is a sentence's key and values, as Vietnamese or English text."""

    __slots__ = ()

    def text(self, fragment: Fragment) -> Text:
        """Return *fragment* in both languages."""
        return Text(vi=self.words(fragment, "vi"), en=self.words(fragment, "en"))

    def words(self, fragment: Fragment, language: Language) -> str:
        """Return *fragment* in one language."""
        match fragment:
            case Phrase(key, values):
                return say(key, language, *(self.words(value, language) for value in values))
            case Joined(separator, fragments):
                between = self.words(separator, language)
                return between.join(self.words(inner, language) for inner in fragments)
            case Subjects(ids):
                return ", ".join(ids)
            case Item(name) | ViolationKind(name) | InPeriod(name):
                return name
            case Quoted(_, title):
                return f"“{title.in_(language)}”"
            case Limits(band, quantity=quantity):  # such as "90 points or more"
                if not band.limits:
                    return say("awards.any_value", language)
                # A band of levels that holds none of them has no name, so its numbers are printed.
                return format_band(band, quantity, language) or format_band(band, ANY, language)
            case Figure():
                return self.figure(fragment, language)
            case Text():
                return fragment.in_(language)
            case date():
                return f"{fragment:%d/%m/%Y}" if language == "vi" else str(fragment)
            case Interval(low, high):  # "82", "82–92", or "82–…" without an upper end
                ends = (low,) if fragment.exact is not None else (low, high)
                return "–".join("…" if end is None else self.number(end, language) for end in ends)
        return str(fragment)

    def number(self, value: Fraction, language: Language) -> str:
        """Return points, a share or a rank as text."""
        return spoken_text(value, language)

    def figure(self, figure: Figure, language: Language) -> str:
        """Return the value of a measure as text."""
        unit = " %" if figure.quantity.unit is Unit.PERCENT else ""
        return figure.quantity.text(figure.value).in_(language) + unit


def plain_text(fragment: Fragment) -> Text:
    """Return a phrase as text in both languages, with ids for names and with exact numbers.

    >>> plain_text(phrase("full", 1, Subjects(("so-a", "so-b")))).en
    'the quota of 1 is used up: ahead are so-a, so-b'
    """
    return Wording().text(fragment)


def band_text(band: Band, language: Language) -> str:
    """Return a band as a reader writes it: `≥ 90`, `80 ≤ … < 90`."""
    limit = partial(number_text, language=language)
    low, high = band.low, band.high
    if low is not None and low == high:
        return f"= {limit(low)}"
    if high is None:
        sign = "≥" if band.with_low else ">"
        least = "" if low is None else limit(low)
        return f"{sign} {least}"

    upper_sign = "≤" if band.with_high else "<"
    upper = f"{upper_sign} {limit(high)}"
    if low is None:
        return upper
    lower_sign = "≤" if band.with_low else "<"
    return f"{limit(low)} {lower_sign} … {upper}"
