"""Turn the cells of a column into texts that read just as the cells do."""

from fractions import Fraction
from functools import cache
from typing import NamedTuple

import polars as pl
from attrs import evolve

from covenant_rules._common.diagnostics import Diagnostic, NumberError, is_refusal
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS, Quantity, unambiguous_text
from covenant_rules._engine.formula.units_of_measure import multiplier_of
from covenant_rules._frames.not_plain import NotPlainError
from covenant_rules._frames.reading.names import ColumnMeaning
from covenant_rules._frames.workbooks.number_texts import number_texts
from covenant_rules._frames.workbooks.sheet_xml import LongSheet
from covenant_rules._load.tabular.cells import BLOC, UNIT
from covenant_rules._load.tabular.grid import BadCell, CellNumber, cell_text
from covenant_rules._load.tabular.values import (
    is_read_as_displayed,
    may_be_thousands,
    reading_problem,
)

# A stored value, perhaps after a formula, as in `<f/><v>95</v>`; or a text in the cell, as in `<is><t>Có</t></is>`.
_VALUE = "(<f/>)?(<v>[^<]*</v>|<v ?/>)?|<is><t[^<>]*>[^<]*</t></is>"
# ` s="2" t="n"><v>95</v></c>`, or the empty ` s="2"/>`.
_USUAL_CELL = f'^( (s|t|cm|vm)="[A-Za-z0-9]{{1,9}}")* ?(/>|>({_VALUE})</c>)$'


class Original(NamedTuple):
    """A *cell* that its text does not fully stand for, with the error or warning that a folder gives it."""

    cell: object
    problem: Diagnostic | None


def column_texts(
    sheet: LongSheet, cells: pl.Series, meaning: ColumnMeaning | None
) -> tuple[pl.Series, dict[int, Original]]:
    """Return the texts for the XML of *cells*, and by row the originals of its figures.

    ` s="2"><v>7.5</v></c>` gives `7.50` if style 2 is `0.00`. Only a column of figures has a *meaning*.
    """
    distinct = cells.drop_nulls().unique().cast(pl.String)
    if not distinct.str.contains(_USUAL_CELL).all():
        raise NotPlainError
    texts = number_texts(sheet, distinct, meaning)
    unread = texts.is_null().arg_true()
    other_texts, originals = _read_singly(sheet, distinct[unread], meaning)
    texts = texts.scatter(unread, other_texts)
    rows_with_original = cells.is_in(list(originals)).arg_true()
    return (
        cells.replace_strict(distinct, texts, default=None, return_dtype=pl.String),
        {row: originals[cells[row]] for row in rows_with_original},
    )


def _read_singly(
    sheet: LongSheet, cells: pl.Series, meaning: ColumnMeaning | None
) -> tuple[pl.Series, dict[str, Original]]:
    """Let the ordinary reader read each of the *cells*. Return their texts, and the originals by their XML."""
    holds_names = cells.name in (UNIT, BLOC)
    texts = []
    originals = {}
    # Computed rates differ in their stored digits, but repeat as they are displayed.
    accepted_text = cache(_accepted_text)
    for xml, cell in sheet.book.values_of(iter(cells)):
        if holds_names and isinstance(cell, BadCell):  # a `#N/A` there stops the whole file
            raise NotPlainError
        text = cell_text(cell)
        if meaning and text:
            displayed = _as_displayed(cell, meaning.quantity)
            if displayed and (text := accepted_text(displayed, meaning)):
                problem = _reading_warning(cell, meaning)
            else:  # also a rate that is refused, whose error may quote all its digits
                text, problem = _figure_text(cell, meaning)
            if problem or text != str(cell):
                originals[xml] = Original(cell, problem)
        texts.append(None if cell is None else text)
    return pl.Series(texts, dtype=pl.String), originals


def _reading_warning(cell: object, meaning: ColumnMeaning) -> Diagnostic | None:
    problem = reading_problem(cell, meaning.quantity, meaning.title)
    if problem is not None and is_refusal(problem):  # the cell's text would be accepted
        raise NotPlainError
    return problem


def _as_displayed(cell: object, quantity: Quantity) -> CellNumber | None:
    """Return 66.7 for a *cell* that stores 66.666 but is read as displayed; None for any other cell."""
    # A level is never rounded, nor is a number that its unit or scale converts.
    if (
        type(cell) is not CellNumber
        or cell.unit
        or multiplier_of(cell.label) > 1
        or quantity.unit in UNITS_IN_WORDS
    ):
        return None
    return evolve(cell, shown=cell.rounded) if is_read_as_displayed(cell, quantity) else None


def _accepted_text(number: CellNumber, meaning: ColumnMeaning) -> str:
    """Return a text that gives the same figure as *number*; it is empty if the number is refused."""
    figure = _figure_or_error(number, meaning)
    return _spelling_of(figure, str(number), meaning) if isinstance(figure, Fraction) else ""


def _figure_text(cell: object, meaning: ColumnMeaning) -> tuple[str, Diagnostic | None]:
    """Return a text that gives the same figure as *cell*, or is refused as well; and the cell's error or warning.

    A typed `95,5` is its own text, and so is a stored value that is refused, such as `#DIV/0!`. A stored number needs
    a spelling with the same value. No text may be like `2.500`, or the stored numbers would decide what that means.
    """
    text = str(cell)
    was_typed = isinstance(cell, str)
    figure = None if was_typed else _figure_or_error(cell, meaning)
    if isinstance(figure, Fraction):
        warning = _reading_warning(cell, meaning)
        return _spelling_of(figure, text, meaning), warning
    if may_be_thousands(text):
        raise NotPlainError
    if not was_typed and not isinstance(_figure_or_error(text, meaning), Diagnostic):
        raise NotPlainError  # the cell is refused, but its text would be read
    return text, figure


def _spelling_of(figure: Fraction, text: str, meaning: ColumnMeaning) -> str:
    """Return the *text* of a stored *figure* if it can only be read as that, or else another: `2.1250` for `2.125`."""
    respelt = unambiguous_text(figure)
    if "%" in text:  # without its sign, 0.5 % would look like a fraction
        respelt += "%"
    for spelling in (text, respelt):
        if not may_be_thousands(spelling) and _figure_or_error(spelling, meaning) == figure:
            return spelling
    raise NotPlainError


def _figure_or_error(cell: object, meaning: ColumnMeaning) -> Fraction | Diagnostic:
    try:
        return meaning.parse(cell)
    except NumberError as error:
        return error.diagnostics[0]
