"""The value of one cell of an OpenDocument spreadsheet, which stores its displayed text beside it.

So the format of a number is not parsed, but inferred: 1500000 displayed as `1,5 triệu` (1.5 million) has a divisor
of a million, one decimal place, and a word after it. That is its `NumberDisplay`.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from decimal import Decimal
from fractions import Fraction
from itertools import product
from xml.etree.ElementTree import Element

from attrs import evolve

from covenant_rules._engine.formula.computed_numbers import RELIABLE_FLOAT_DIGITS
from covenant_rules._engine.formula.quantity import (
    DIGITS_PER_GROUP,
    LONGEST_NUMBER,
    shortest_decimal,
)
from covenant_rules._load.readers.display import PLAIN, UNSEEN, Run, displayed_text, displayed_value
from covenant_rules._load.readers.number_formats import (
    ERROR_VALUE,
    TIME_OF_DAY,
    UNSAVED_FORMULA,
    NumberDisplay,
    read_duration,
    read_iso_date,
    read_number,
)
from covenant_rules._load.readers.ods_styles import (
    DataStyle,
    Settings,
    Styles,
    attributes_of,
    look_of,
)
from covenant_rules._load.readers.ooxml import name_of
from covenant_rules._load.tabular.grid import BadCell

_WHITESPACE = {"s": " ", "tab": "\t", "line-break": "\n"}
_MAX_SPACES = 100
# “#DIV/0!” or “Err:502”.
_ERROR = re.compile(r"#[A-Z][A-Z/0_]+[!?]?|Err:[0-9]+")
# A number with the separators of any language: “1.234,5” or “1 234.5”.
_DIGITS = re.compile(r"[.,]?[0-9]+(?:[.,'\s][0-9]+)*")
# An exponent, “1,2E+05”, or a column that is too narrow, “###”.
_ROUNDED = re.compile(r"[0-9]E[+-]?[0-9]|^#+$")
# “PT01H30M00S” is an hour and a half.
_DURATION = re.compile(r"(-?)P(?:([0-9]+)D)?T?(?:([0-9]+)H)?(?:([0-9]+)M)?(?:([0-9.]+)S)?")
_SECONDS = (86_400, 3_600, 60, 1)  # of the fields of a duration


def cell_value(cell: Element, attributes: Settings, style: Settings, styles: Styles) -> object:
    """Return the value of a cell as its reader sees it, by the type that its *attributes* state.

    The attributes hold the stored value, and the cell's paragraphs the displayed text. *style* is the cell's settings.
    """
    runs: list[Run] = []
    paragraphs = [child for child in cell if name_of(child) == "p"]
    for paragraph in paragraphs:
        runs += [Run("\n"), *_runs(paragraph, style, styles)]
    runs = runs[1:]  # no line break before the first
    text = "".join(run.text for run in runs)
    value: object
    match attributes.get("value-type"):
        case "float" | "currency" | "percentage" if _ERROR.fullmatch(text):  # as Excel saves them
            value = BadCell(ERROR_VALUE, text)
        case "float" | "currency" | "percentage" as kind:
            number = float(attributes["value"])
            display = NumberDisplay(percent=kind == "percentage")
            if paragraphs:  # the displayed text shows what the format does to the number
                display = _display(number, text, display, styles.data_style(style))
            value = read_number(number, display)
        case "date":
            value = read_iso_date(attributes.get("date-value", text))
        case "time":
            value = _duration(attributes.get("time-value", ""), text, styles.data_style(style))
        case "boolean":
            value = attributes["boolean-value"] == "true"
        case "error":
            value = BadCell(ERROR_VALUE, text)
        case None if "formula" in attributes and not paragraphs:
            # The program that wrote the file did not calculate the formula.
            value = BadCell(UNSAVED_FORMULA, attributes["formula"])
        case _ if text:  # a text
            return displayed_text(runs)
        case _:  # a text that is only stored
            look = look_of(style)
            if paragraphs:  # an empty paragraph shows that its format hides it
                look = evolve(look, is_left_out=True)
            return displayed_text([Run(attributes.get("string-value", ""), look)])
    # A number or a date cannot be read in part, so all of it is left out if any of it is struck or hidden.
    is_left_out = any(run.look.is_left_out for run in runs) or look_of(style).is_left_out
    return displayed_value(value, UNSEEN if is_left_out else PLAIN)


def _runs(element: Element, settings: Settings, styles: Styles) -> Iterator[Run]:
    """Yield the text of a paragraph or span, in the style of its parent and its own."""
    name = name_of(element)
    attributes = attributes_of(element)
    if "style-name" in attributes:
        family = "paragraph" if name == "p" else "text"
        settings = {**settings, **styles.inherited(family, attributes["style-name"])}
    look = look_of(settings)
    if name in _WHITESPACE:  # `c` says how many
        yield Run(_WHITESPACE[name] * min(int(attributes.get("c", 1)), _MAX_SPACES), look)
    if element.text:
        yield Run(element.text, look)
    for child in element:
        yield from _runs(child, settings, styles)
        if child.tail:
            yield Run(child.tail, look)


def _display(number: float, text: str, plain: NumberDisplay, style: DataStyle) -> NumberDisplay:
    """Return the display under which *number* gives *text*, whose separators may be of any language.

    *plain* only says whether it is a percentage. It is returned where the text tells nothing more.
    """
    if text.isdecimal() and text == f"{number:.0f}":  # most cells
        return NumberDisplay(percent=plain.percent, places=0)
    stored = shortest_decimal(number) * (100 if plain.percent else 1)
    is_too_long = not stored.is_finite() or abs(stored) >= 10**RELIABLE_FLOAT_DIGITS
    # A number that is too long is refused later. A fraction, an exponent or `###` says nothing of a scale or a unit.
    if is_too_long or style.only_rounds or _ROUNDED.search(text):
        return plain
    matches = list(_DIGITS.finditer(text[: 2 * LONGEST_NUMBER]))
    if not matches:  # words in place of the digits
        is_rounded_away = abs(stored) < min(style.divisors, default=0) / 2  # as `#` displays 0.4
        if is_rounded_away:
            return plain
        return evolve(plain, before=text, has_digits=False)
    # Find the digits, the divisor and the decimal places by which the stored number rounds to the text.
    for match, divisor in product(matches, sorted(style.divisors) or [1]):
        for places, shown in _possible_numbers(match[0]):
            # Rounding moves a number by half of its last place at most; a hair more allows for the error of floats.
            half_last_place = Decimal("0.500001").scaleb(-places)
            if abs(shown - abs(stored) / divisor) <= half_last_place:
                after = text[match.end() :]
                return evolve(
                    plain,
                    before=text[: match.start()],
                    after=after.replace("%", "") if plain.percent else after,
                    divisor=divisor,
                    places=places,
                    # A minus is already in the text before the digits, unless they are rounded to 0.
                    adds_minus=not shown,
                    is_coloured=style.is_coloured,
                )
    # No digits in the text are the stored number, so the format shows another one.
    return evolve(plain, alters_digits=True)


def _possible_numbers(digits: str) -> Iterator[tuple[int, Decimal]]:
    """Yield the decimal places and the number, first if the last separator groups thousands, then if it is a point.

    >>> list(_possible_numbers("1.500"))
    [(0, Decimal('1500')), (3, Decimal('1.500'))]
    """
    first, *groups = re.split("[^0-9]", digits)
    number = Decimal(first + "".join(groups))
    if not groups or len(groups[-1]) == DIGITS_PER_GROUP:
        yield 0, number
    if groups:
        yield len(groups[-1]), number.scaleb(-len(groups[-1]))


def _duration(stored: str, text: str, style: DataStyle) -> BadCell:
    """Return the value of a cell that stores a time such as `PT01H30M00S`, and displays it as *text*."""
    match = _DURATION.fullmatch(stored[:LONGEST_NUMBER])
    if match is None:
        return BadCell(TIME_OF_DAY, text)
    sign, *fields = match.groups("0")
    seconds = sum(Fraction(field) * length for field, length in zip(fields, _SECONDS, strict=True))
    return read_duration(round(Fraction(-seconds if sign else seconds), 3), style.clock)
