"""Turn the usual numbers of a column into texts all at once, just as the ordinary reader would one by one.

A usual number is at least 1, and its format adds at most zeros, a per cent sign or a unit:

| stored | format | digits | suffix |
|---|---|---|---|
| `7.0999999999999996` | General | `7.1` | |
| `1250000` | `#,##0.00 "đ"` | `1250000.00` | ` đ` |
| `0.955` | `0.00%` | `95.50` | `%` |
"""

import polars as pl

from covenant_rules._engine.formula.computed_numbers import RELIABLE_FLOAT_DIGITS
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS, shortest_decimal
from covenant_rules._engine.formula.units_of_measure import conversion_factor, is_currency
from covenant_rules._frames.exact.results import only
from covenant_rules._frames.reading.cells import plain_numerators
from covenant_rules._frames.reading.names import ColumnMeaning
from covenant_rules._frames.workbooks.sheet_xml import LongSheet

_USUAL_NUMBER = r"^[1-9][0-9]{0,12}\.[0-9]+$"  # as a float is written: `95.0`, but not `1e+16`
_STYLE = {"places": pl.Int64, "is_percent": pl.Boolean, "suffix": pl.String}


def number_texts(sheet: LongSheet, cells: pl.Series, meaning: ColumnMeaning | None) -> pl.Series:
    """Return the text of each of the *cells* that holds a usual number, and null for the others.

    Under a measure, a number is also left null unless it is read as it stands, and without a message.
    """
    # ` s="2"><v>95</v></c>` has the tag ` s="2">`, and stores `95`.
    tags, stored = cells.str.strip_suffix("</v></c>").str.splitn("<v>", 2).struct.unnest()
    places, is_percent, suffixes = _styles(sheet, only(tags, stored.is_not_null()), meaning)
    if not suffixes.count():  # as in a column of names
        return suffixes
    numbers = _without_noise(only(stored, suffixes.is_not_null()))
    if is_percent.any():
        # Multiplying a float by 100 is not exact, but reading `0.955e2` is.
        numbers = _as_floats(numbers + "e2").zip_with(is_percent, numbers)
    digits = _with_places(only(numbers, numbers.str.contains(_USUAL_NUMBER)), places)
    if meaning:
        digits = only(digits, _are_plain_figures(digits, meaning))
    return digits + suffixes


def _styles(sheet: LongSheet, tags: pl.Series, meaning: ColumnMeaning | None) -> pl.DataFrame:
    """Return the `_STYLE` of the cell that each of the *tags* begins; nulls where a format may do more than that."""
    styles = {}
    for tag in tags.drop_nulls().unique():
        sample = sheet.book.sample_number(tag)
        if sample is None:
            continue
        suffix = str(sample).lstrip("0123456789.")  # ` đ` from `7.00 đ`
        if meaning is None or _changes_nothing(suffix.strip(), meaning):
            styles[tag] = (sample.places or 0, sample.percent, suffix)
    # As an enum, each tag becomes the number of its style, or null. That picks one row of styles for each cell.
    positions = tags.cast(pl.Enum(list(styles)), strict=False).to_physical()
    table = pl.DataFrame(list(styles.values()), _STYLE, orient="row")
    return table.select(pl.all().gather(positions))


def _changes_nothing(unit: str, meaning: ColumnMeaning) -> bool:
    """Say whether a number before *unit* counts as it stands. Before `đ`, it does not under a measure in millions."""
    is_number = meaning.quantity.unit not in UNITS_IN_WORDS
    is_usual_unit = unit in ("", "%") or is_currency(unit)
    factor = conversion_factor(unit, meaning.quantity, meaning.title)
    return is_number and is_usual_unit and factor == 1


def _without_noise(stored: pl.Series) -> pl.Series:
    """Return *stored* numbers as floats of the 15 digits that a spreadsheet shows: `58.0` for `57.999999999999993`."""
    numbers = _as_floats(stored)
    digit_counts = numbers.str.len_bytes() - len(".")
    too_long = (digit_counts > RELIABLE_FLOAT_DIGITS).arg_true()
    shortened = [str(shortest_decimal(float(text))) for text in numbers[too_long]]
    return numbers.scatter(too_long, _as_floats(pl.Series(shortened, dtype=pl.String)))


def _as_floats(texts: pl.Series) -> pl.Series:
    """Write each number as its float is written, with the fewest digits: `7.1` for `7.0999999999999996`."""
    return texts.cast(pl.Float64, strict=False).cast(pl.String)


def _with_places(numbers: pl.Series, places: pl.Series) -> pl.Series:
    """Give each float the zeros that its format shows: `95.0` becomes `95` with no places, and `95.00` with two."""
    whole, decimals = numbers.str.strip_suffix("0").str.splitn(".", 2).struct.unnest()
    padded = whole + "." + decimals.str.pad_end(places, "0")
    return padded.str.strip_suffix(".")


def _are_plain_figures(digits: pl.Series, meaning: ColumnMeaning) -> pl.Series:
    """Say for each number whether it fits its measure, and cannot be misread."""
    # `12.00` fits a measure of whole numbers. But `2.500` keeps its zeros, since that text may mean thousands.
    without_zeros = digits.str.replace(r"\.00?$|(\.[1-9])0$", "$1")
    return plain_numerators(without_zeros, meaning).is_not_null()
