"""The words, numbers and titles from which the sentences of a proof are made."""

from __future__ import annotations

from collections.abc import Sequence
from fractions import Fraction
from functools import partial

from covenant_rules._common.language import Text, decimal_places, key_for_count, spoken_text, word
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.printed_numbers import format_number

MOST_NAMED = 6
INDENT = "  "


def phrase(key: str, **values: object) -> Text:
    """Return an entry of the catalogue of proofs with its gaps filled."""
    return word(f"proofs.{key}").filled(**values)


def number(value: Fraction | None) -> Text:
    """Return a number without its unit. One whose decimals never end stays a fraction, if that is simple.

    >>> number(Fraction("1250.5")).en, number(Fraction(25, 3)).en
    ('1,250.5', '8 1/3')
    """
    if value is None:
        return Text.same("…")
    if decimal_places(value) is None:
        # Rounded to two decimals, the points before and after a small loss could look the same.
        return Text.each(partial(spoken_text, value))
    return Text.each(partial(format_number, value))


def points(value: Fraction) -> Text:
    """Return a number with "point" or "points"."""
    return word(key_for_count("amounts.points", value)).filled(number(value))


def listed(names: Sequence[Text]) -> Text:
    """Return the first few *names*, and how many more there are."""
    shown = Text.joined(", ", names[:MOST_NAMED])
    if len(names) <= MOST_NAMED:
        return shown
    return phrase("and_more", names=shown, count=len(names) - MOST_NAMED)


def figure_title(name: str, covenant: Covenant) -> Text:
    """Return the title and the id of a figure, perhaps in one period."""
    measure = covenant.measures[name.partition("@")[0]]
    return phrase("named", title=measure.title, id=name)


def indented(line: Text) -> Text:
    """Return *line* as an item under a heading."""
    return Text.joined("", [Text.same(INDENT), line])
