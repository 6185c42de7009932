"""Cells of a table as exact whole numbers, whole columns at a time.

Points must be exact, and parsing millions of cells one by one would be too slow.

A number is held as its *numerator* over the *scale* of its column: with the scale 100, `92.5` is 9250.
A `Word` is the meaning of a column: its kind, such as a figure or a target, and the quantity that limits its cells.
`MARKS` are the kinds that hold yes or no: waivers, exemptions and rejections.

What one cell means is decided in one place, `parse_value`. Here only *plain* cells are converted at once, in ways
that surely agree with it: a float, for instance, where the nearest decimal of the declared precision is the very
same float. Every other cell, a wrong one among them, is left null at first and then parsed singly.

`1.234` is a thousand times more in Vietnamese than in English. The table's *decimal mark* decides, if it shows one.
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
# Such as `95,5` and `1.234.567`.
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
    """Return the cells of *table* as exact numbers; *words* say what each column holds, and within which limits.

    Most cells, such as `92.5`, are converted a whole column at a time. The rest of each column, such as `95%` or a
    wrong cell, is then parsed more slowly. An empty cell or blank text is missing. *decimal_mark* gives that of the
    whole table; it is costly, and called only where a cell depends on it.
    """
    columns = {name: _with_usual_type(table.get_column(name)) for name in words}
    typed = {name: _with_decimals_of(word, columns[name].dtype) for name, word in words.items()}
    plain = _plain_columns(columns, typed)
    # A cell that the quick way could not convert has become null, so its column has more nulls than before.
    not_plain = {name for name in words if plain[name].null_count() > columns[name].null_count()}
    numbers = {}
    scales = {}
    findings: list[Wrong] = []
    for name, word in typed.items():
        numbers[name], scales[name], problems = _complete_column(
            plain[name], columns[name], word, decimal_mark
        )
        findings += [(row, name, problem) for row, problem in problems]
    # Only such a column can hold an ambiguous number like `2.500`, which deserves a warning.
    if not_plain:
        findings += _borrowed_marks(table, words, not_plain, decimal_mark)
    return Cells(pl.DataFrame(numbers), scales, findings)


def _complete_column(
    numbers: pl.Series, cells: pl.Series, word: Word, decimal_mark: Callable[[], str | None]
) -> tuple[pl.Series, int, list[tuple[int, Diagnostic]]]:
    """Read the *cells* that are still null in *numbers*: Vietnamese spellings at once, and the rest singly.

    Return the numerators, their scale, and the errors and warnings by row.
    """
    decimals = word.quantity.decimals
    scale: int = 10 ** (FINEST if decimals is None else decimals)
    if word.kind is Kind.STATED and decimals is None:
        # Stated points may be a mean such as 25/3, so their scale must divide by 3, 7 and the like.
        numbers = times(numbers, MEANS)
        scale *= MEANS
    # Each unread cell is an extra null in *numbers*. First try spellings such as `95,5`, for the whole column.
    is_text_figure = cells.dtype == pl.String and word.kind is Kind.MEASURE
    is_text_figure &= word.quantity.unit not in (*IN_WORDS, Unit.LEVEL)
    if is_text_figure and numbers.null_count() > cells.null_count():
        numbers = numbers.fill_null(_plain(_respelt(cells, decimal_mark), word))
    # What is still unread goes to the parser of single cells, which also words the errors.
    problems = []
    if numbers.null_count() > cells.null_count():
        is_unread = numbers.is_null() & cells.is_not_null()
        rows = is_unread.arg_true()
        parsed, by_position = _parse_singly(cells.gather(rows), word, scale, decimal_mark)
        numbers = filled_at(numbers, is_unread, parsed)
        problems = [(rows[at], problem) for at, problem in by_position]
    numbers = compact(numbers)
    # Divisors such as targets, and figures beyond 64 bits, are costly, so their numerators are kept small.
    is_wide_figure = word.kind is Kind.MEASURE and numbers.dtype == pl.Int128
    if word.kind is Kind.TARGET or is_wide_figure:
        numbers, scale = _without_unused_decimals(numbers, scale)
    return numbers, scale, problems


def _plain_columns(
    columns: Mapping[str, pl.Series], words: Mapping[str, Word]
) -> dict[str, pl.Series]:
    """Return the numerators of the plain cells of each column.

    A call of polars costs as much as thousands of cells. So short columns that are alike, such as the months of one
    measure, are stacked to about `STACK` cells, converted at once, and cut apart again.
    """
    alike: dict[Hashable, list[str]] = {}
    for name, word in words.items():
        alike.setdefault((word.kind, word.quantity, columns[name].dtype), []).append(name)
    numbers = {}
    for names in alike.values():
        row_count = len(columns[names[0]])
        columns_per_stack = STACK // (row_count + 1) + 1
        for start in range(0, len(names), columns_per_stack):
            stacked = names[start : start + columns_per_stack]
            cells = pl.concat([columns[name] for name in stacked], rechunk=False)
            plain = _plain(cells, words[names[0]])
            for place, name in enumerate(stacked):
                numbers[name] = plain.slice(place * row_count, row_count)
    return numbers


def _allows_both_readings(word: Word) -> bool:
    """Say whether a measure allows both decimals and values in the thousands, so that `2.500` could be either."""
    limits = word.quantity.range
    thousand = Fraction(10**DIGITS_PER_GROUP)
    allows_thousands = limits.contains(thousand) or limits.contains(-thousand)
    return word.quantity.decimals != 0 and allows_thousands


def _borrowed_marks(
    table: pl.DataFrame,
    words: Mapping[str, Word],
    not_plain: Container[str],
    decimal_mark: Callable[[], str | None],
) -> Iterator[Wrong]:
    """Warn of numbers such as `2.500` that were read by the decimal mark of other rows; once for each measure.

    That cell is two and a half in English, and 2,500 in Vietnamese. If its own row has a cell like `95,5`, the unit
    has shown its spelling. Otherwise it *borrows* the mark of the table, which may not be the unit's own. Only the
    columns that are *not_plain* can have such a cell.
    """
    schema = table.schema
    figures = {
        name: word
        for name, word in words.items()
        if word.kind is Kind.MEASURE
        and word.quantity.unit not in IN_WORDS
        and schema[name] in (pl.String, pl.Categorical, pl.Enum)
    }
    # A cell shows its decimal mark unless exactly three digits follow it, as they would in thousands.
    texts = pl.col(list(figures)).cast(pl.String)
    shows_mark = pl.any_horizontal(texts.str.contains("[.,]") & ~texts.str.contains(THREE_DIGITS))
    has_own_mark = None  # of each row; found at most once, since it takes a pass over all columns
    for name, word in figures.items():
        if name not in not_plain or not _allows_both_readings(word):
            continue
        cells = table.get_column(name).cast(pl.String)
        has_three_digits = cells.str.contains(THREE_DIGITS)
        if not has_three_digits.any():
            continue
        if has_own_mark is None:
            has_own_mark = table.select(shows_mark.fill_null(value=False)).to_series()
        borrowers = (has_three_digits & ~has_own_mark).arg_true()
        for row in borrowers.filter(cells.gather(borrowers).is_first_distinct()):
            mark = decimal_mark()
            if mark is None:  # the table has no mark to lend
                return
            if warning := borrowed_mark_warning(table[row, name], word.quantity, word.title, mark):
                yield row, name, warning
                break


def _without_unused_decimals(numbers: pl.Series, scale: int) -> tuple[pl.Series, int]:
    """Return numerators and their scale without the decimals that none of them uses.

    A divisor's would widen every sum above it, and a large amount mostly fits 64 bits without them.

    >>> numbers, scale = _without_unused_decimals(pl.Series([2500, 4000]), 1000)
    >>> numbers.to_list(), scale
    ([25, 40], 10)
    """
    if scale == 1:
        return numbers, scale
    # Find the greatest power of ten that divides the scale and every numerator.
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
    # The dot of `1.234` parts thousands only where the table's decimal mark is the comma.
    if has_one_dot.any() and decimal_mark() != ",":
        is_sure &= ~has_one_dot
    return only(cells, is_sure).str.replace_many({".": "", ",": "."})


def _parse_singly(
    cells: pl.Series, word: Word, scale: int, decimal_mark: Callable[[], str | None]
) -> tuple[pl.Series, list[tuple[int, Diagnostic]]]:
    """Parse the *cells* that no quick way could read, each distinct one only once, since parsing is slow.

    Return their numerators over *scale*, null where a cell is blank or wrong. Also return the problems with their
    positions: every error, since each refuses a unit, but only the first warning.
    """
    distinct = cells.unique(maintain_order=True)
    keys = distinct.to_physical()
    # For each cell its index in `distinct`: `a`, `b`, `a` give 0, 1, 0.
    index_of = cells.to_physical().replace_strict(keys, range(len(keys)), return_dtype=pl.UInt32)
    numerators: list[int | None] = []
    errors = {}
    problems: list[tuple[int, Diagnostic]] = []
    for index, cell in enumerate(distinct.to_list()):
        # The table's mark is costly to find, and matters only for a cell like `2.500`.
        mark = decimal_mark() if may_be_thousands(cell) else "."
        try:
            value = _meaning(cell, word, mark)
            numerators.append(None if value is None else _numerator(value, scale))
        except NumberError as error:
            numerators.append(None)
            errors[index] = error.diagnostics[0]
            continue
        if value is not None and not problems and (warning := _warning(cell, value, word, mark)):
            first_position = (index_of == index).arg_true()[0]
            problems.append((first_position, warning))
    if errors:
        problems += [(at, errors[index_of[at]]) for at in index_of.is_in(list(errors)).arg_true()]
    return integer_column(numerators).gather(index_of), problems


def _with_usual_type(column: pl.Series) -> pl.Series:
    """Return *column* with floats in 64 bits, and with categories, lists, bytes and objects as text."""
    if column.dtype == pl.Float32:  # by way of text, since a cast makes 0.10000000149… of 0.1
        return column.cast(pl.String).cast(pl.Float64)
    if column.dtype.is_integer():
        return column
    if column.dtype.is_float():  # half floats too: their own arithmetic rounds
        return column.cast(pl.Float64)
    if column.dtype.is_nested() or column.dtype in (pl.Binary, pl.Object):
        return pl.Series(column.name, [None if c is None else str(c) for c in column], pl.String)
    return column.cast(pl.String) if column.dtype in (pl.Categorical, pl.Enum) else column


def _with_decimals_of(word: Word, dtype: pl.DataType) -> Word:
    """Return *word*, the meaning of a column, limited to the decimals that a column of *dtype* can hold.

    A measure that allows any decimals is held with six. A column of integers needs none of them, and its numerators
    then stay small. Decimals that the covenant declares are left as they are.
    """
    if isinstance(dtype, pl.Decimal):
        decimals = dtype.scale
    elif dtype.is_integer():
        decimals = 0
    else:
        decimals = FINEST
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
    if decimal_mark:  # with a known mark, `2.500` has one reading
        return None
    return thousands_warning(cell, value, word.quantity)


def _plain(cells: pl.Series, word: Word) -> pl.Series:
    """Convert the simply written cells of a column at once, and return their numerators; null for all others.

    With two decimals, `92.5` gives 9250. Null is no verdict: the caller parses those cells singly. So a cell is also
    left null if it breaks the limits or the step of its measure, and that parser words the error.
    """
    quantity = word.quantity
    decimals = FINEST if quantity.decimals is None else quantity.decimals
    if quantity.unit is Unit.LEVEL and cells.dtype == pl.String and not decimals:
        # A level such as "good" counts as its position among the quantity's names.
        levels = pl.Enum(quantity.names)
        return cells.cast(levels, strict=False).to_physical().cast(pl.Int64)
    is_named_answer = word.kind in MARKS or quantity.unit is Unit.LEVEL  # even `1` is a name there
    numbers = None if is_named_answer else _numbers(cells, quantity.unit, decimals)
    step = Fraction(1) if quantity.step is None else quantity.step * 10**decimals
    # Nothing is plain if the column's type has no quick way, or the step is finer than a numerator can show.
    if numbers is None or step.denominator != 1:
        return pl.Series(dtype=pl.Int64).clear(len(cells))  # all null
    if numbers.null_count() > cells.null_count():
        # Some of the rest may be floats that a program computed, such as 0.30000000000000004.
        is_unread = numbers.is_null() & cells.is_not_null()
        floats = _as_floats(cells.filter(is_unread), word)
        if floats.count():
            numbers = filled_at(numbers, is_unread, computed_figures(floats, decimals))
    return _on_step(_within_limits(numbers, word, 10**decimals), step.numerator)


def _within_limits(numerators: pl.Series, word: Word, scale: int) -> pl.Series:
    """Return *numerators* over *scale*, with null for those beyond the limits of the column's quantity."""
    limits = word.quantity.range
    low = None if limits.low is None else ceil(limits.low * scale)
    high = None if limits.high is None else floor(limits.high * scale)
    return within(numerators, low, high)


def _on_step(numerators: pl.Series, step: int) -> pl.Series:
    """Return *numerators*, with null for those that are no multiple of *step*."""
    if step == 1:
        return numerators
    return only(numerators, numerators % integer_column([step]) == 0)


def _as_floats(cells: pl.Series, word: Word) -> pl.Series:
    """Return the cells that may be floats which a program computed, and null for all others.

    In a CSV file such a float is a long text like `0.30000000000000004`. Only texts of numeric figures are taken so.
    """
    if cells.dtype.is_float():
        return cells
    if word.kind is not Kind.MEASURE or word.quantity.unit in IN_WORDS:
        return pl.Series(dtype=pl.Float64).clear(len(cells))
    texts = cells.cast(pl.String)
    return only(texts, texts.str.contains(f"^{LONG_NUMBER.pattern}$")).cast(pl.Float64)


def _numbers(cells: pl.Series, unit: Unit, decimals: int) -> pl.Series | None:
    """Return the numerators over `10**decimals` of the cells that can be converted at once; null for the rest.

    Each type of column has its own way. The result is None for a type that has none, such as dates written as text.
    """
    kind = cells.dtype
    if kind == pl.String and unit not in IN_WORDS:
        return _from_text(cells, decimals)
    if kind.is_integer():
        return times(cells.cast(pl.Int64, strict=False), 10**decimals)
    if kind.is_float():
        typed = min(decimals, TYPED_DECIMALS)  # a float with more was computed, and is not plain
        return times(_nearest(cells, 10**typed), 10 ** (decimals - typed))
    if isinstance(kind, pl.Decimal):
        # Cells with very many decimals may be computed numbers, which have rules of their own, so they are left null.
        digits = cells.to_physical()  # 92.500 is stored as 92500
        plain_decimals = min(kind.scale, decimals, PLAIN_DECIMALS)
        if kind.scale > plain_decimals:  # only cells whose further decimals are zeros are plain
            finer = pl.Series([10 ** (kind.scale - plain_decimals)], dtype=pl.Int128)
            digits = only(digits // finer, (digits % finer).cast(pl.Boolean).not_())
        return times(digits.cast(pl.Int64, strict=False), 10 ** (decimals - plain_decimals))
    if kind == pl.Boolean and unit is Unit.YES_NO:
        return cells.cast(pl.Int64)
    if kind == pl.Date and unit is Unit.DATE and not decimals:
        # Polars counts days from 1970, and a figure is a date's ordinal.
        return cells.to_physical().cast(pl.Int64) + EPOCH
    return None


def _from_text(cells: pl.Series, decimals: int) -> pl.Series:
    """Return the numerators of plain texts, null for all others.

    If a sample of a long column has few spellings, each of them is converted once and then looked up.
    Only the rare ones that the sample missed are converted in place.
    """
    # Whole numbers need only a cast, which leaves every other text null.
    if not decimals:
        return cells.cast(pl.Int64, strict=False)
    if len(cells) <= SAMPLE:
        return _decimals_from_text(cells, decimals)
    spellings = cells.gather_every(len(cells) // SAMPLE).drop_nulls().unique()
    if len(spellings) > FEW_SPELLINGS:
        return _decimals_from_text(cells, decimals)
    # A cast to an enum gives each cell the index of its spelling, or null if the sample missed it.
    spelling_of = cells.cast(pl.Enum(spellings), strict=False).to_physical()
    numbers = _decimals_from_text(spellings, decimals).gather(spelling_of)
    if spelling_of.null_count() == cells.null_count():
        return numbers
    is_rare = spelling_of.is_null() & cells.is_not_null()
    return filled_at(numbers, is_rare, _decimals_from_text(cells.filter(is_rare), decimals))


def _decimals_from_text(cells: pl.Series, decimals: int) -> pl.Series:
    """Return the numerators of texts such as `92.5`, which is 9250 with two *decimals*; null for other spellings.

    Only texts that surely have one meaning are taken. The caller parses the others singly.
    """
    if decimals == FINEST:  # mostly whole numbers, of a column that may have any
        whole = cells.cast(pl.Int64, strict=False)
        if whole.null_count() == cells.null_count():
            return times(whole, 10**decimals)
    typed = min(decimals, TYPED_DECIMALS)
    is_plain = cells.str.contains(rf"^-?[0-9]{{1,{DIGITS}}}(\.[0-9]{{1,{typed}}})?$")
    # Floats are parsed twice as fast, and have room for one or two decimals.
    if decimals < DIGITS_PER_GROUP:
        return _nearest(only(cells, is_plain).cast(pl.Float64), 10**decimals)
    # With three decimals or more, `1.234` may be a decimal or a Vietnamese thousand, so it is left out.
    is_plain &= ~cells.str.contains(MAY_BE_THOUSANDS)
    if decimals > PLAIN_DECIMALS:  # A longer text may be a printed float.
        is_plain &= cells.str.len_bytes() <= RELIABLE_FLOAT_DIGITS + 1
    exact = only(cells, is_plain).cast(pl.Decimal(scale=decimals), strict=False)
    return compact(exact.to_physical())


def _nearest(column: pl.Series, scale: int) -> pl.Series:
    """Return the numerators over *scale* that give exactly these floats, and null where there is none.

    This needs numpy, since polars would divide by multiplying, which is not exact.

    >>> _nearest(pl.Series([92.5, 0.29, 0.125]), 100).to_list()
    [9250, 29, None]
    """
    floats = column.to_numpy()
    with np.errstate(invalid="ignore", over="ignore"):
        rounded = floats * scale
        np.rint(rounded, out=rounded)
        numerators = pl.Series(rounded.astype(np.int64))
        if not -SURE_FLOAT < rounded.min(initial=0) <= rounded.max(initial=0) < SURE_FLOAT:
            rounded[np.abs(rounded) >= SURE_FLOAT] = np.nan  # too many digits; NaN equals nothing
        # A numerator is right if dividing it gives back the very same float: 12/100 is not 0.125.
        rounded /= scale
        is_exact = rounded == floats
    return numerators if is_exact.all() else only(numerators, pl.Series(is_exact))
