"""Compile the tables in a line's settings (`table:`, `levels:` and `rows:`), and prove that they cover their columns.

A *column* is a figure. A table of bands is written as `{">= 90": 10, "< 90": 5}`, nested for each further column.
A *decision table* is a list of rows such as `{when: {late: 0}, points: 10}`, of which the first match counts.
`otherwise` gives the points of all other values. The table of a computed figure `gives` its values instead of points.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from fractions import Fraction
from itertools import combinations, repeat

from attrs import evolve

from covenant_rules._common.diagnostics import stops_reading
from covenant_rules._common.language import Language, Text
from covenant_rules._common.semantics import undone
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS, Quantity, fit_to_quantity
from covenant_rules._engine.formula.reading import Shape
from covenant_rules._engine.formula.table import (
    EVERYTHING,
    MOST_PROBES,
    Band,
    Row,
    Table,
    Values,
    coverage,
)
from covenant_rules._engine.formula.typed_numbers import DECIMAL_OR_THOUSANDS, READ_AS_DECIMAL
from covenant_rules._engine.model.values import Scalar
lazy from covenant_rules._compiler.documents.problems import PathKey, Problems
lazy from covenant_rules._engine.model.values import Plain

MALFORMED_VALUE_ROW = "E272"
UNCOVERED_VALUES = "E330"
OVERLAPPING_BANDS = "E333"
NO_ROWS = "E334"
NESTED_OTHERWISE = "E335"
MALFORMED_ROW = "E337"
UNKNOWN_COLUMN = "E338"
MALFORMED_TABLE = "E339"
UNREACHABLE_ROW = "W330"
CONTRADICTING_ROWS = "W333"
HIDDEN_ROW = "E304"

OTHERWISE = "otherwise"
MAX_NAMED = 4

Columns = Mapping[str, Quantity]
Rows = list[tuple[Row, "PathKey"]]  # with their paths
Written = tuple[Rows, Fraction | None]  # the latter is `otherwise`


def compile_table(
    shape: Shape,
    value: Plain,
    path: PathKey,
    columns: Columns,
    problems: Problems,
    *,
    gives: Quantity | None = None,
) -> Table | None:
    """Return the table that *value* writes over *columns*; None if it is malformed, or has gaps or overlaps."""
    problems_before = len(problems.diagnostics)
    is_decision_table = shape is Shape.DECISION
    read = _read_decision_table if is_decision_table else _read_bands
    rows, otherwise = read(value, path, columns, problems, gives)
    # Of all that reading may report, only a number that might mean thousands leaves the table usable.
    harmless = (READ_AS_DECIMAL, DECIMAL_OR_THOUSANDS)
    if any(problem.code not in harmless for problem in problems.diagnostics[problems_before:]):
        return None
    if undone("table-keeps-doubted-number") and _has_doubted_points(
        path, problems_before, problems
    ):
        return None  # old records left such a table out
    if not rows:
        problems.add(NO_ROWS, path, key=True)
        return None
    table = Table(tuple(columns), tuple(row for row, _ in rows), otherwise)
    with problems.collecting_errors(path, key=True):
        result = coverage(table, columns, in_order=is_decision_table)
        for position in result.idle:  # the rows that no value of the figures reaches
            _, row_path = rows[position]
            problems.add(UNREACHABLE_ROW, row_path, key=True)
        if result.uncovered and otherwise is None:
            problems.add(UNCOVERED_VALUES, path, key=True, value=ranges_text(result.gaps, columns))
        if is_decision_table:  # its rows may overlap, since the first one wins
            if not _refuse_hidden_rows(rows, problems):
                _warn_of_contradiction(rows, result.doubled, columns, problems)
        elif result.doubled:  # some value lies in two bands, and nothing says which of them counts
            _report_overlap(rows, result.doubled[0], columns, problems)
    has_error = stops_reading(problems.diagnostics[problems_before:])
    return None if has_error else table


def _has_doubted_points(path: PathKey, problems_before: int, problems: Problems) -> bool:
    """Say whether a new warning is about a number that the table at *path* gives, and not about a band's limit."""
    places = problems.places
    table = places.without_alias(path)
    cells = (places.of(each) for each in places.values if each[: len(table)] == table)
    doubts = [problem.span for problem in problems.diagnostics[problems_before:]]
    return bool(doubts) and any(cell in doubts for cell in cells)


def _report_overlap(rows: Rows, values: Values, columns: Columns, problems: Problems) -> None:
    """Add an error at the last of the bands that hold these *values*, which also points to the first."""
    first, *_, last = (row_path for row, row_path in rows if row.holds(values))
    related = (problems.places.of(first, key=True),)
    text = ranges_text([(values, values)], columns)
    problems.add(OVERLAPPING_BANDS, last, key=True, related=related, value=text)


def _refuse_hidden_rows(rows: Rows, problems: Problems) -> bool:
    """Refuse the first row that an earlier one with other points hides whole, as `>= 70` hides `>= 90`; say if any."""
    for (earlier, earlier_path), (later, later_path) in combinations(rows, 2):
        pairs = zip(earlier.bands, later.bands, strict=True)
        if later.points != earlier.points and all(outer.covers(inner) for outer, inner in pairs):
            related = (problems.places.of(earlier_path, key=True),)
            problems.add(
                HIDDEN_ROW,
                later_path,
                key=True,
                related=related,
                counted=earlier.points,
                points=later.points,
            )
            return True
    return False


def _warn_of_contradiction(
    rows: Rows, overlaps: Sequence[Values], columns: Columns, problems: Problems
) -> None:
    """Warn of the first value to which two rows of a decision table give different points.

    A later row that includes the whole earlier one is meant to take the rest, and is no contradiction.
    """
    for values in overlaps[: MOST_PROBES // len(rows)]:  # limited, since each is tried on all rows
        (first, first_path), *later_rows = ((row, at) for row, at in rows if row.holds(values))
        for later, later_path in later_rows:
            pairs = zip(first.bands, later.bands, strict=True)
            includes_first = all(later_band.covers(band) for band, later_band in pairs)
            if later.points != first.points and not includes_first:
                problems.add(
                    CONTRADICTING_ROWS,
                    later_path,
                    key=True,
                    related=(problems.places.of(first_path, key=True),),
                    counted=first.points,
                    points=later.points,
                    value=ranges_text([(values, values)], columns),
                )
                return


def _cell(
    value: Plain, path: PathKey, problems: Problems, gives: Quantity | None
) -> Fraction | None:
    """Return what one row of a table gives, as a number; None with the problem added.

    That is usually points. But the table of a computed figure *gives* values of that figure, and these may be written
    in words: a level, yes or no, or a day.
    """
    if gives is None or gives.unit not in UNITS_IN_WORDS or isinstance(value, dict | list):
        return problems.number(value, path)
    with problems.collecting_errors(path):
        return gives.read(value.text)
    return None  # reached only after an error


def _read_bands(
    value: Plain, path: PathKey, columns: Columns, problems: Problems, gives: Quantity | None
) -> Written:
    """Return the rows and the `otherwise` of a table of bands; each band of the first column may nest the others."""
    (_, quantity), *further_columns = columns.items()
    rows: Rows = []
    otherwise: Fraction | None = None
    if not isinstance(value, dict):
        problems.add(MALFORMED_TABLE, path)
        return rows, otherwise
    for key, entry in value.items():
        entry_path = (*path, key)
        if key == OTHERWISE:
            otherwise = _cell(entry, entry_path, problems, gives)
        elif further_columns:  # the entry is itself a table, over the remaining columns
            band = _band(key, entry_path, quantity, problems)
            inner_rows, inner_otherwise = _read_bands(
                entry, entry_path, dict(further_columns), problems, gives
            )
            if inner_otherwise is not None:  # a table has one `otherwise`, at its top level
                problems.add(NESTED_OTHERWISE, (*entry_path, OTHERWISE), key=True)
            if band is not None:
                rows += [(evolve(row, bands=(band, *row.bands)), at) for row, at in inner_rows]
        elif (points := _cell(entry, entry_path, problems, gives)) is not None:
            band = _band(key, entry_path, quantity, problems)
            if band is not None:
                rows.append((Row((band,), points), entry_path))
    return rows, otherwise


def _read_decision_table(
    value: Plain, path: PathKey, columns: Columns, problems: Problems, gives: Quantity | None
) -> Written:
    """Return the rows of a decision table, and its `otherwise`, which only the last row may be.

    A row is written as `{when: {late: 0}, points: 10}`. The table of a computed figure, which *gives* values of that
    figure, has `value` in place of `points`.
    """
    result_key = "points" if gives is None else "value"
    malformed = MALFORMED_ROW if gives is None else MALFORMED_VALUE_ROW
    rows: Rows = []
    otherwise: Fraction | None = None
    if not isinstance(value, list):
        problems.add(malformed, path)
        return rows, otherwise
    for position, entry in enumerate(value):
        row_path = (*path, position)
        row = entry if isinstance(entry, dict) else {}
        conditions = row.get("when")
        if set(row) == {OTHERWISE} and position == len(value) - 1:
            otherwise = _cell(row[OTHERWISE], (*row_path, OTHERWISE), problems, gives)
        elif set(row) != {"when", result_key} or not isinstance(conditions, dict):
            problems.add(malformed, row_path)
        else:
            points = _cell(row[result_key], (*row_path, result_key), problems, gives)
            bands = _read_conditions(conditions, (*row_path, "when"), columns, problems)
            if points is not None:
                rows.append((Row(bands, points), row_path))
    return rows, otherwise


def _read_conditions(
    conditions: Mapping[str, Plain], path: PathKey, columns: Columns, problems: Problems
) -> tuple[Band, ...]:
    """Return the band of each column under a row's `when`; a column that it leaves out may have any value."""
    bands = dict.fromkeys(columns, EVERYTHING)
    for column, written in conditions.items():
        at = (*path, column)
        if column in columns:
            text = written.text if isinstance(written, Scalar) else ""
            bands[column] = _band(text, at, columns[column], problems) or EVERYTHING
        else:
            problems.add(UNKNOWN_COLUMN, at, key=True, column=column, columns=", ".join(columns))
    return tuple(bands.values())


def _band(text: str, path: PathKey, quantity: Quantity, problems: Problems) -> Band | None:
    """Return the band that *text* writes, such as `>= 90`, in values of *quantity*; None with the problem added."""

    def read_limit(limit: str) -> Fraction:
        number = quantity.read(limit)
        problems.check_thousands(limit, number, quantity, path, figure=quantity, key=True)
        if undone("computed-number-is-its-fraction"):  # old records took the limit as written
            return number
        # A limit such as 66.6666666666667 from a spreadsheet is taken for the value that it stands for.
        return fit_to_quantity(number, quantity)

    with problems.collecting_errors(path, key=True):
        return Band.parse(text, read_limit)
    return None  # reached only after an error


def ranges_text(ranges: Iterable[tuple[Values, Values]], columns: Columns) -> Text:
    """Return the first few *ranges*, each a first and a last value: `0..69.99; 90` or `monthly 1, quarterly 0`."""
    # A figure without a smallest step has more values than the samples show, so only first values are named.
    has_steps = all(quantity.grain is not None for quantity in columns.values())

    def values_text(values: Values, language: Language) -> str:
        texts = map(Quantity.format, columns.values(), values, repeat(language))
        if len(columns) == 1:
            return next(texts)
        return ", ".join(f"{name} {text}" for name, text in zip(columns, texts, strict=True))

    def range_text(first: Values, last: Values, language: Language) -> str:
        if has_steps and first != last:
            return f"{values_text(first, language)}..{values_text(last, language)}"
        return values_text(first, language)

    def whole_text(language: Language) -> str:
        texts = list(dict.fromkeys(range_text(first, last, language) for first, last in ranges))
        if len(texts) > MAX_NAMED:
            texts = [*texts[:MAX_NAMED], "…"]
        return "; ".join(texts)

    return Text.each(whole_text)
