"""Cells of a table as exact whole numbers, whole columns at a time.

What one cell means is decided in one place, `parse_value`. Here only plain cells are converted at
once, in ways that surely agree with it: a float, for instance, where the nearest decimal of the declared
precision is the very same float. Every other cell, a wrong one among them, is asked there.
"""

from __future__ import annotations

from collections.abc import Callable, Container, Hashable, Iterator, Mapping
from datetime import date
from fractions import Fraction
from math import ceil, floor

import numpy as np
import polars as pl
from attrs import evolve, frozen

from covenant_rules.columns.computed_figures import computed_figures
from covenant_rules.columns.integers import (
    compact,
    filled_at,
    integer_array,
    integer_column,
    times,
    within,
)
from covenant_rules.columns.names import MARKS, Kind, NotPlainError, Word
from covenant_rules.columns.results import only
from covenant_rules.files.reports.builder import VALUE_TOO_LONG, borrowed_mark_warning
from covenant_rules.files.reports.mark_reader import UNCLEAR_ANSWER
from covenant_rules.files.tabular.cells import LARGEST_CELL
from covenant_rules.files.tabular.grid import cell_text
from covenant_rules.files.tabular.marks import is_clear_answer, parse_mark, withdraws_points
from covenant_rules.files.tabular.values import LONG_NUMBER, may_be_thousands, parse_points
from covenant_rules.formula.computed_numbers import RELIABLE_FLOAT_DIGITS, TYPED_DECIMALS
from covenant_rules.formula.quantity import DIGITS_PER_GROUP, PLAIN_DECIMALS, Unit
from covenant_rules.formula.typed_numbers import thousands_warning
from covenant_rules.text import language
from covenant_rules.text.added_fields import AddedFields
from covenant_rules.text.diagnostics import Diagnostic, NumberError, diagnostic
from covenant_rules.text.language import exact_text

SURE_FLOAT = 10**15  # every decimal number of at most 15 digits is a float of its own
FINEST = 6  # decimals of a number that may have any
TOO_FINE = "E773"
MEANS = 9 * 7 * 11 * 13  # thirds and other means of a few numbers have no decimals
DIGITS = 18  # of a text that surely fits 64 bits
VIETNAMESE = r"^-?([0-9]{1,18}|[1-9][0-9]{0,2}(\.[0-9]{3}){1,5})(,[0-9]{1,2})?$"
THREE_DIGITS = r"^[^.,]*[.,][0-9]{3}([^.,0-9][^.,]*)?$"  # after its only mark
MAY_BE_THOUSANDS = r"^-?[1-9][0-9]{0,2}\.[0-9]{3}$"
# Where a sample of a column has so few spellings, as marks and percentages do, each is parsed once.
SAMPLE = 4096
FEW_SPELLINGS = 1024
# Cells of short columns that are converted as one: each step of polars costs as much as thousands.
STACK = 2**17
EPOCH = date(1970, 1, 1).toordinal()
Wrong = tuple[int, str, Diagnostic]  # a refused cell: its place in the table, its column, and why
IN_WORDS = (Unit.YES_NO, Unit.DATE)


@frozen
class BadCell(AddedFields):
    """A cell that was refused, so that the unit of its row is not scored.

    Attributes:
        row: the row of the frame or file, counted from 1, its header aside.
        column: the name of the column, in long form that of the measure.
        unit: the unit that is not scored, as the scores name it.
    """

    row: int
    column: str
    value: object
    found: Diagnostic
    unit: str | None = None

    @property
    def at(self) -> int:
        """The row, counted from 0."""
        return self.row - 1


@frozen(eq=False)
class Cells:
    """The cells of a table as numbers.

    Attributes:
        numbers: for each column how many parts of one over its scale; null where a cell is empty or wrong.
        scales: the denominator of each column, which may differ between the chunks of a table.
        wrong: the errors and warnings of cells.
    """

    numbers: pl.DataFrame
    scales: Mapping[str, int]
    wrong: list[Wrong]


def read_cells(
    table: pl.DataFrame, words: Mapping[str, Word], decimal_mark: Callable[[], str | None]
) -> Cells:
    """Return the cells of *table* under *words*; an empty cell or blank text is missing.

    *decimal_mark* gives that of the whole table; it is asked only where a cell depends on it.
    """
    columns = {name: _asked_as(table.get_column(name)) for name in words}
    typed = {name: _typed(word, columns[name].dtype) for name, word in words.items()}
    numbers = _plain_columns(columns, typed)
    scales = {}
    findings: list[Wrong] = []
    not_plain = {name for name in words if numbers[name].null_count() > columns[name].null_count()}
    for name, word in typed.items():
        cells = columns[name]
        decimals = word.quantity.decimals
        scales[name] = 10 ** (FINEST if decimals is None else decimals)
        if word.kind is Kind.STATED and decimals is None:
            numbers[name] = times(numbers[name], MEANS)
            scales[name] *= MEANS
        is_text_figure = cells.dtype == pl.String and word.kind is Kind.MEASURE
        is_text_figure &= word.quantity.unit not in (*IN_WORDS, Unit.LEVEL)
        if is_text_figure and numbers[name].null_count() > cells.null_count():
            numbers[name] = numbers[name].fill_null(_plain(_respelt(cells, decimal_mark), word))
        if numbers[name].null_count() > cells.null_count():
            is_unread = numbers[name].is_null() & cells.is_not_null()
            rows = is_unread.arg_true()
            tops, problems = _ask(cells.gather(rows), word, scales[name], decimal_mark)
            numbers[name] = filled_at(numbers[name], is_unread, tops)
            findings += [(rows[at], name, problem) for at, problem in problems]
        numbers[name] = compact(numbers[name])
        is_wide_figure = word.kind is Kind.MEASURE and numbers[name].dtype == pl.Int128
        if word.kind is Kind.TARGET or is_wide_figure:
            numbers[name], scales[name] = _shortest(numbers[name], scales[name])
    if not_plain:
        findings += _borrowed_marks(table, words, not_plain, decimal_mark)
    return Cells(pl.DataFrame({name: numbers[name] for name in words}), scales, findings)


def _plain_columns(
    columns: Mapping[str, pl.Series], words: Mapping[str, Word]
) -> dict[str, pl.Series]:
    """Return `_plain` of each column; short ones that are alike, such as the months of a measure, are taken as one."""
    alike: dict[Hashable, list[str]] = {}
    for name, word in words.items():
        alike.setdefault((word.kind, word.quantity, columns[name].dtype), []).append(name)
    numbers = {}
    for names in alike.values():
        height = len(columns[names[0]])
        width = STACK // (height + 1) + 1
        for start in range(0, len(names), width):
            stacked = names[start : start + width]
            cells = pl.concat([columns[name] for name in stacked], rechunk=False)
            plain = _plain(cells, words[names[0]])
            for place, name in enumerate(stacked):
                numbers[name] = plain.slice(place * height, height)
    return numbers


def _borrowed_marks(
    table: pl.DataFrame,
    words: Mapping[str, Word],
    not_plain: Container[str],
    decimal_mark: Callable[[], str | None],
) -> Iterator[Wrong]:
    """Yield the first cell of each measure whose reading rests on the decimal mark of other rows.

    Only the columns that are *not_plain* can have one.
    """
    schema = table.schema
    figures = {
        name: word
        for name, word in words.items()
        if word.kind is Kind.MEASURE
        and word.quantity.unit not in IN_WORDS
        and schema[name] in (pl.String, pl.Categorical, pl.Enum)
    }
    texts = pl.col(list(figures)).cast(pl.String)
    shows_mark = pl.any_horizontal(texts.str.contains("[.,]") & ~texts.str.contains(THREE_DIGITS))
    has_own_mark = None  # of each row; found at most once, since it takes a pass over all columns
    for name, word in figures.items():
        limits = word.quantity.range
        holds_thousands = limits.contains(Fraction(10**DIGITS_PER_GROUP)) or limits.contains(
            Fraction(-(10**DIGITS_PER_GROUP))
        )
        if name not in not_plain or word.quantity.decimals == 0 or not holds_thousands:
            continue  # it has one reading
        cells = table.get_column(name).cast(pl.String)
        has_three_digits = cells.str.contains(THREE_DIGITS)
        if not has_three_digits.any():
            continue
        if has_own_mark is None:
            has_own_mark = table.select(shows_mark.fill_null(value=False)).to_series()
        open_rows = (has_three_digits & ~has_own_mark).arg_true()
        for row in open_rows.filter(cells.gather(open_rows).is_first_distinct()):
            mark = decimal_mark()
            if mark is None:
                return
            if warning := borrowed_mark_warning(table[row, name], word.quantity, word.title, mark):
                yield row, name, warning
                break


def _shortest(numbers: pl.Series, scale: int) -> tuple[pl.Series, int]:
    """Return numbers without the decimals that none of them uses.

    A divisor's would widen every sum above it, and a large amount mostly fits 64 bits without them.
    """
    if scale == 1:
        return numbers, scale
    tails = integer_array(numbers.drop_nulls() % integer_column([scale]))
    common = int(np.gcd.reduce(tails, initial=scale))
    unused = 1
    while common % (10 * unused) == 0:
        unused *= 10
    if unused == 1:
        return numbers, scale
    return compact(numbers // integer_column([unused])), scale // unused


def _respelt(cells: pl.Series, decimal_mark: Callable[[], str | None]) -> pl.Series:
    """Return Vietnamese numbers such as `95,5` and `1.234.567` in plain spelling, null for all other cells."""
    is_sure = cells.str.contains(VIETNAMESE)
    has_one_dot = cells.str.contains(MAY_BE_THOUSANDS)
    if has_one_dot.any() and decimal_mark() != ",":
        is_sure &= ~has_one_dot
    return only(cells, is_sure).str.replace_many({".": "", ",": "."})


def _ask(
    cells: pl.Series, word: Word, scale: int, decimal_mark: Callable[[], str | None]
) -> tuple[pl.Series, list[tuple[int, Diagnostic]]]:
    """Read each distinct cell once. Return the numerators, every error, and the first warning."""
    distinct = cells.unique(maintain_order=True)
    keys = distinct.to_physical()
    number_of = cells.to_physical().replace_strict(keys, range(len(keys)), return_dtype=pl.UInt32)
    tops: list[int | None] = []
    errors = {}
    problems: list[tuple[int, Diagnostic]] = []
    for number, cell in enumerate(distinct.to_list()):
        mark = decimal_mark() if may_be_thousands(cell) else "."
        try:
            value = _meaning(cell, word, mark)
            tops.append(None if value is None else _numerator(value, scale))
        except NumberError as error:
            tops.append(None)
            errors[number] = error.diagnostics[0]
            continue
        if value is not None and not problems and (warning := _warning(cell, value, word, mark)):
            problems.append(((number_of == number).arg_true()[0], warning))
    if errors:
        problems += [(at, errors[number_of[at]]) for at in number_of.is_in(list(errors)).arg_true()]
    return integer_column(tops).gather(number_of), problems


def _asked_as(column: pl.Series) -> pl.Series:
    """Return *column* with cells of which each distinct one can be asked."""
    if column.dtype == pl.Float32:  # whose shortest decimal is not that of the same double float
        return column.cast(pl.String).cast(pl.Float64)
    if column.dtype.is_integer():
        return column
    if column.dtype.is_float():  # half floats too: their own arithmetic rounds
        return column.cast(pl.Float64)
    if column.dtype.is_nested() or column.dtype in (pl.Binary, pl.Object):
        return pl.Series(column.name, [None if c is None else str(c) for c in column], pl.String)
    return column.cast(pl.String) if column.dtype in (pl.Categorical, pl.Enum) else column


def _typed(word: Word, kind: pl.DataType) -> Word:
    """Return *word* with the decimals of a column of its type, where it may have any number of them."""
    decimals = kind.scale if isinstance(kind, pl.Decimal) else 0 if kind.is_integer() else FINEST
    if word.quantity.decimals is not None or decimals >= FINEST:
        return word
    return evolve(word, quantity=evolve(word.quantity, decimals=decimals))


def _meaning(cell: object, word: Word, decimal_mark: str | None) -> Fraction | None:
    """Return the number in a cell, or None where it is blank."""
    if not cell_text(cell):
        return None
    if isinstance(cell, str) and len(cell) > LARGEST_CELL:
        raise NumberError(diagnostic(VALUE_TOO_LONG, value=cell[:40] + "…"))
    if word.kind in MARKS:
        return Fraction(parse_mark(word.kind, cell))
    if word.kind is Kind.STATED:
        if withdraws_points(cell):
            raise NotPlainError  # the readers of a folder know whether its stage corrects another
        return parse_points(cell, word.standard, decimal_mark)
    return word.number(cell, decimal_mark)


def _numerator(value: Fraction, scale: int) -> int:
    if scale % value.denominator:
        raise NumberError(diagnostic(TOO_FINE, value=exact_text(value), decimals=FINEST))
    return value.numerator * (scale // value.denominator)


def _warning(
    cell: object, value: Fraction, word: Word, decimal_mark: str | None
) -> Diagnostic | None:
    """Return the warning about a cell that could have been meant otherwise."""
    if word.kind in MARKS and not is_clear_answer(word.kind, cell):
        answer = language.word("ledger.yes" if value else "ledger.no")
        return diagnostic(UNCLEAR_ANSWER, value=cell, measure=word.name, answer=answer)
    if decimal_mark:
        return None
    return thousands_warning(cell, value, word.quantity)


def _plain(cells: pl.Series, word: Word) -> pl.Series:
    """Return the numbers of plain cells in parts of their last decimal, null for all others."""
    quantity = word.quantity
    decimals = FINEST if quantity.decimals is None else quantity.decimals
    if quantity.unit is Unit.LEVEL and cells.dtype == pl.String and not decimals:
        levels = pl.Enum(quantity.names)
        return cells.cast(levels, strict=False).to_physical().cast(pl.Int64)
    is_asked = word.kind in MARKS or quantity.unit is Unit.LEVEL  # whose numbers are names
    numbers = None if is_asked else _numbers(cells, quantity.unit, decimals)
    step = Fraction(1) if quantity.step is None else quantity.step * 10**decimals
    if numbers is None or step.denominator != 1:
        return pl.Series(dtype=pl.Int64).clear(len(cells))
    if numbers.null_count() > cells.null_count():
        is_unread = numbers.is_null() & cells.is_not_null()
        floats = _as_floats(cells.filter(is_unread), word)
        if floats.count():
            numbers = filled_at(numbers, is_unread, computed_figures(floats, decimals))
    limits = quantity.range
    low = None if limits.low is None else ceil(limits.low * 10**decimals)
    high = None if limits.high is None else floor(limits.high * 10**decimals)
    numbers = within(numbers, low, high)
    if step == 1:
        return numbers
    return only(numbers, numbers % integer_column([step.numerator]) == 0)


def _as_floats(cells: pl.Series, word: Word) -> pl.Series:
    """Return the cells that mean the same as a float, and null for all others."""
    if cells.dtype.is_float():
        return cells
    if word.kind is not Kind.MEASURE or word.quantity.unit in IN_WORDS:
        return pl.Series(dtype=pl.Float64).clear(len(cells))
    texts = cells.cast(pl.String)
    return only(texts, texts.str.contains(f"^{LONG_NUMBER.pattern}$")).cast(pl.Float64)


def _numbers(cells: pl.Series, unit: Unit, decimals: int) -> pl.Series | None:
    """Return plain cells of one type as whole numbers, or None where it has none."""
    kind = cells.dtype
    if kind == pl.String and unit not in IN_WORDS:
        return _from_text(cells, decimals)
    if kind.is_integer():
        return times(cells.cast(pl.Int64, strict=False), 10**decimals)
    if kind.is_float():
        typed = min(decimals, TYPED_DECIMALS)
        return times(_nearest(cells, 10**typed), 10 ** (decimals - typed))
    if isinstance(kind, pl.Decimal):
        digits = cells.to_physical()
        plain_decimals = min(kind.scale, decimals, PLAIN_DECIMALS)
        if kind.scale > plain_decimals:
            finer = pl.Series([10 ** (kind.scale - plain_decimals)], dtype=pl.Int128)
            digits = only(digits // finer, (digits % finer).cast(pl.Boolean).not_())
        return times(digits.cast(pl.Int64, strict=False), 10 ** (decimals - plain_decimals))
    if kind == pl.Boolean and unit is Unit.YES_NO:
        return cells.cast(pl.Int64)
    if kind == pl.Date and unit is Unit.DATE and not decimals:
        return cells.to_physical().cast(pl.Int64) + EPOCH
    return None


def _from_text(cells: pl.Series, decimals: int) -> pl.Series:
    if not decimals:
        return cells.cast(pl.Int64, strict=False)
    if len(cells) <= SAMPLE:
        return _decimals_from_text(cells, decimals)
    spellings = cells.gather_every(len(cells) // SAMPLE).drop_nulls().unique()
    if len(spellings) > FEW_SPELLINGS:
        return _decimals_from_text(cells, decimals)
    spelling_of = cells.cast(pl.Enum(spellings), strict=False).to_physical()
    numbers = _decimals_from_text(spellings, decimals).gather(spelling_of)
    if spelling_of.null_count() == cells.null_count():
        return numbers
    is_rare = spelling_of.is_null() & cells.is_not_null()
    return filled_at(numbers, is_rare, _decimals_from_text(cells.filter(is_rare), decimals))


def _decimals_from_text(cells: pl.Series, decimals: int) -> pl.Series:
    if decimals == FINEST:  # mostly whole numbers, of a column that may have any
        whole = cells.cast(pl.Int64, strict=False)
        if whole.null_count() == cells.null_count():
            return times(whole, 10**decimals)
    typed = min(decimals, TYPED_DECIMALS)
    is_plain = cells.str.contains(rf"^-?[0-9]{{1,{DIGITS}}}(\.[0-9]{{1,{typed}}})?$")
    if (
        decimals < DIGITS_PER_GROUP
    ):  # floats are parsed twice as fast, and have room for so few decimals
        return _nearest(only(cells, is_plain).cast(pl.Float64), 10**decimals)
    is_plain &= ~cells.str.contains(MAY_BE_THOUSANDS)
    if decimals > PLAIN_DECIMALS:  # A longer text may be a printed float.
        is_plain &= cells.str.len_bytes() <= RELIABLE_FLOAT_DIGITS + 1
    exact = only(cells, is_plain).cast(pl.Decimal(scale=decimals), strict=False)
    return compact(exact.to_physical())


def _nearest(column: pl.Series, unit: int) -> pl.Series:
    """Return floats that are decimals of so many places; polars would divide by multiplying, which is not exact."""
    floats = column.to_numpy()
    with np.errstate(invalid="ignore", over="ignore"):
        near = floats * unit
        np.rint(near, out=near)
        whole = pl.Series(near.astype(np.int64))
        if not -SURE_FLOAT < near.min(initial=0) <= near.max(initial=0) < SURE_FLOAT:
            near[np.abs(near) >= SURE_FLOAT] = np.nan
        near /= unit
        sure = near == floats
    return whole if sure.all() else only(whole, pl.Series(sure))
