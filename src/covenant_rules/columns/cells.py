"""Cells of a table as exact whole numbers, whole columns at a time.

What one cell means is decided in one place, `Quantity.accept`. Here only plain cells are converted at
once, in ways that surely agree with it: a float, for instance, where the nearest decimal of the declared
precision is the very same float. Every other cell, a wrong one among them, is asked there.
"""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from fractions import Fraction
from math import ceil, floor

import numpy as np
import polars as pl
from attrs import evolve, frozen

from covenant_rules.columns.names import MARKS, Word
from covenant_rules.files.tabular.cells import LARGEST_CELL
from covenant_rules.files.tabular.marks import parse_mark
from covenant_rules.files.tabular.values import parse_value
from covenant_rules.formula.quantity import Quantity, Unit
from covenant_rules.text.diagnostics import Diagnostic, NumberError, diagnostic
from covenant_rules.text.language import exact_text

LARGEST = 2**63 - 1
SURE_FLOAT = 10**15  # every decimal number of at most 15 digits is a float of its own
FINEST = 6  # decimals of a number that may have any
PARTS = 10**FINEST * 9 * 7 * 11 * 13  # thirds and other means of a few numbers have no decimals
DIGITS = 18  # of a text that surely fits 64 bits
EPOCH = date(1970, 1, 1).toordinal()
Wrong = tuple[int, str, Diagnostic]  # a refused cell: its place in the table, its column, and why
IN_WORDS = (Unit.YES_NO, Unit.DATE)


@frozen
class BadCell:
    """A cell that was refused, so that the unit of its row is not scored.

    Attributes:
        row: the row of the frame or file, counted from 1, its header aside.
        column: the name of the column, in long form that of the measure.
    """

    row: int
    column: str
    value: object
    found: Diagnostic

    @property
    def at(self) -> int:
        """The row, counted from 0."""
        return self.row - 1


@frozen(eq=False)
class Cells:
    """The cells of a table as numbers.

    Attributes:
        numbers: for each column how many parts of one over its scale; null where a cell is empty or wrong.
        scales: the denominator of each column.
        wrong: the cells that were refused.
    """

    numbers: pl.DataFrame
    scales: Mapping[str, int]
    wrong: list[Wrong]


def read_cells(table: pl.DataFrame, words: Mapping[str, Word]) -> Cells:
    """Return the cells of *table* under *words*; an empty cell or blank text is missing."""
    table = table.select(_asked_as(table[name]) for name in words)
    words = {name: _typed(word, table.schema[name]) for name, word in words.items()}
    decimals = {name: word.quantity.decimals for name, word in words.items()}
    scales = {name: 10 ** (FINEST if own is None else own) for name, own in decimals.items()}
    plain = table.with_columns(
        _plain(pl.col(name), table.schema[name], word).alias(name) for name, word in words.items()
    )
    wrong: list[Wrong] = []
    found: list[pl.Series] = []
    for column, (name, word) in zip(plain, words.items(), strict=True):
        rows = (column.is_null() & table[name].is_not_null()).arg_true()
        if len(rows):
            cells = table[name].gather(rows).to_list()
            answers = {cell: _meaning(cell, word) for cell in set(cells)}
            known = {c: a for c, a in answers.items() if isinstance(a, Fraction)}
            tops = {cell: int(number * scales[name]) for cell, number in known.items()}
            for cell in [cell for cell, top in tops.items() if abs(top) > LARGEST]:
                answers[cell] = diagnostic("E152", value=str(cell))
                del tops[cell]
            column = column.scatter(rows, [tops.get(cell) for cell in cells])  # noqa: PLW2901
            wrong += [
                (row, name, answer)
                for row, cell in zip(rows, cells, strict=True)
                if isinstance(answer := answers[cell], Diagnostic)
            ]
        found.append(column)
    return Cells(pl.DataFrame(found), scales, wrong)


def _asked_as(column: pl.Series) -> pl.Series:
    """Return *column* with cells of which each distinct one can be asked."""
    if column.dtype == pl.Float32:  # whose shortest decimal is not that of the same double float
        return column.cast(pl.String).cast(pl.Float64)
    if column.dtype.is_float():  # half floats too: their own arithmetic rounds
        return column.cast(pl.Float64)
    if column.dtype.is_nested() or column.dtype in (pl.Binary, pl.Object):
        return pl.Series(column.name, [None if c is None else str(c) for c in column], pl.String)
    return column.cast(pl.String) if column.dtype in (pl.Categorical, pl.Enum) else column


def _typed(word: Word, kind: pl.DataType) -> Word:
    """Return *word* with the decimals of a column of its type, where it may have any number of them."""
    decimals = kind.scale if isinstance(kind, pl.Decimal) else 0 if kind.is_integer() else FINEST
    if word.quantity.decimals is not None or decimals > FINEST or kind == pl.String:
        return word
    return evolve(word, quantity=evolve(word.quantity, decimals=decimals))


def _meaning(cell: object, word: Word) -> Fraction | Diagnostic | None:
    """Return the number in a cell, None where it is blank, or what is wrong with it."""
    if isinstance(cell, str):
        if not cell.strip():
            return None
        if len(cell) > LARGEST_CELL:
            return diagnostic("E152", value=cell[:40] + "…")
    try:
        if word.kind in MARKS:
            return Fraction(parse_mark(word.kind, cell))
        value = parse_value(cell, word.quantity)
        for step in word.steps:
            step.check(value)
    except NumberError as error:
        return error.diagnostics[0]
    if word.quantity.decimals is None and PARTS % value.denominator:
        return diagnostic("E157", value=exact_text(value), decimals=FINEST)
    return value


def _plain(cell: pl.Expr, kind: pl.DataType, word: Word) -> pl.Expr:
    """Return the numbers of plain cells in parts of their last decimal, null for all others."""
    quantity = word.quantity
    asked = quantity.decimals is None or quantity.unit is Unit.LEVEL  # whose numbers are names
    number = None if asked else _number(cell, kind, quantity)
    if word.kind in MARKS or quantity.decimals is None or number is None:
        return pl.lit(None, pl.Int64)
    unit = 10**quantity.decimals
    low = -LARGEST if quantity.low is None else max(-LARGEST, ceil(quantity.low * unit))
    high = LARGEST if quantity.high is None else min(LARGEST, floor(quantity.high * unit))
    fits = number.is_between(low, high)
    for step in (one.step for one in (quantity, *word.steps) if one.step is not None):
        parts = step * unit
        fits &= (number % parts.numerator == 0) if parts.denominator == 1 else pl.lit(value=False)
    return pl.when(fits).then(number).cast(pl.Int64)


def _number(cell: pl.Expr, kind: pl.DataType, quantity: Quantity) -> pl.Expr | None:
    """Return plain cells of one type as whole numbers, or None where it has none."""
    decimals = quantity.decimals or 0
    unit = 10**decimals
    if kind == pl.String and quantity.unit not in IN_WORDS:
        text = cell.str.strip_chars()
        rest = rf"(\.[0-9]{{1,{decimals}}})?" if decimals else ""
        written = text.str.contains(rf"^-?[0-9]{{1,{DIGITS - decimals}}}{rest}$")
        number = pl.when(written).then(text)
        if not decimals:
            return number.cast(pl.Int64, strict=False)
        return number.cast(pl.Decimal(38, decimals), strict=False).to_physical()
    if kind.is_integer():
        whole = cell.cast(pl.Int64, strict=False)
        return pl.when(whole.is_between(-LARGEST // unit, LARGEST // unit)).then(whole * unit)
    if kind.is_float():
        return cell.map_batches(lambda column: _nearest(column, unit), return_dtype=pl.Int64)
    if isinstance(kind, pl.Decimal):
        parts, finer = cell.to_physical(), 10 ** max(0, kind.scale - decimals)
        coarser = 10 ** max(0, decimals - kind.scale)
        small = parts.abs() <= LARGEST // coarser * finer
        return pl.when(small & (parts % finer == 0)).then(parts // finer * coarser)
    if kind == pl.Boolean and quantity.unit is Unit.YES_NO:
        return cell.cast(pl.Int64)
    if kind == pl.Date and quantity.unit is Unit.DATE and not decimals:
        return cell.to_physical().cast(pl.Int64) + EPOCH
    return None


def _nearest(column: pl.Series, unit: int) -> pl.Series:
    """Return floats that are decimals of so many places; polars would divide by multiplying, which is not exact."""
    floats = column.fill_null(float("nan")).to_numpy()
    with np.errstate(invalid="ignore", over="ignore"):
        near = np.rint(floats * unit)
        sure = (near / unit == floats) & (np.abs(near) < SURE_FLOAT)
    whole = pl.Series(column.name, np.where(sure, near, 0).astype(np.int64))
    return whole if sure.all() else whole.set(pl.Series(~sure), None)
