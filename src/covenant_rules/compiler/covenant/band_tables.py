"""`table:`, `levels:` and `rows:`: tables as covenants write them, proved to cover their columns."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from fractions import Fraction
from itertools import repeat
from typing import TYPE_CHECKING

from attrs import evolve

from covenant_rules.formula.quantity import (
    UNITS_IN_WORDS,
    Quantity,
    fit_to_quantity,
    unambiguous_text,
)
from covenant_rules.formula.reading import Shape
from covenant_rules.formula.table import EVERYTHING, MOST_PROBES, Band, Row, Table, Values, coverage
from covenant_rules.formula.typed_numbers import READ_AS_DECIMAL
from covenant_rules.text.language import Language, Text
from covenant_rules.text.semantics import undone

if TYPE_CHECKING:
    from covenant_rules.compiler.documents.problems import PathKey, Problems
    from covenant_rules.model.values import Plain

TABLE_LEFT_OUT = "W334"
OTHERWISE = "otherwise"
MAX_NAMED = 4

Columns = Mapping[str, Quantity]
Rows = list[tuple[Row, "PathKey"]]  # with their places
Written = tuple[Rows, Fraction | None]  # the latter is `otherwise`


def table(
    shape: Shape,
    value: Plain,
    path: PathKey,
    columns: Columns,
    problems: Problems,
    *,
    gives: Quantity | None = None,
) -> Table | None:
    """Return the table that *value* writes over *columns*, proved; None with the problems added.

    The table of a computed figure *gives* its values instead of points.
    """
    before = len(problems.found)
    read = _decision if shape is Shape.DECISION else _bands
    rows, otherwise = read(value, path, columns, problems, gives)
    if any(problem.code != READ_AS_DECIMAL for problem in problems.found[before:]):
        return None
    if not rows:
        problems.add("E334", path, key=True)
        return None
    found = Table(tuple(columns), tuple(row for row, _ in rows), otherwise)
    with problems.collecting_errors(path, key=True):
        result = coverage(found, columns, in_order=shape is Shape.DECISION)
        for position in result.idle:
            problems.add("W330", rows[position][1], key=True)
        if result.uncovered and otherwise is None:
            problems.add("E330", path, key=True, value=in_words(result.gaps, columns))
        if result.doubled and shape is not Shape.DECISION:  # there the first row wins
            values = result.doubled[0]
            first, *_, last = (place for row, place in rows if row.holds(values))
            related = (problems.places.of(first, key=True),)
            shown = in_words([(values, values)], columns)
            problems.add("E333", last, key=True, related=related, value=shown)
        if shape is Shape.DECISION:
            _contradicting(rows, result.doubled, columns, problems)
    failed = any(one.code.startswith("E") for one in problems.found[before:])
    return None if failed else found


def _contradicting(
    rows: Rows, doubled: Sequence[Values], columns: Columns, problems: Problems
) -> None:
    """Name a value to which two rows give different points, unless the later one stands for all the rest."""
    for values in doubled[: MOST_PROBES // len(rows)]:  # each is held against all rows
        (first, place), *others = (one for one in rows if one[0].holds(values))
        for row, later in others:
            wider = all(b.covers(a) for a, b in zip(first.bands, row.bands, strict=True))
            if row.points != first.points and not wider:
                related = (problems.places.of(place, key=True),)
                problems.add(
                    "W333", later, key=True, related=related, counted=first.points, points=row.points,
                    value=in_words([(values, values)], columns),
                )  # fmt: skip
                return


def _cell(
    value: Plain, path: PathKey, problems: Problems, gives: Quantity | None
) -> Fraction | None:
    """Return what a row gives: a number, or a level, an answer or a day in words."""
    if gives is None or gives.unit not in UNITS_IN_WORDS or isinstance(value, dict | list):
        before = len(problems.found)
        number = problems.number(value, path)
        is_doubted = len(problems.found) > before
        if number is not None and is_doubted and undone("table-keeps-doubted-number"):
            del problems.found[before:]  # That warning says that the number counts.
            problems.add(TABLE_LEFT_OUT, path, decimal=unambiguous_text(number))
        return number
    with problems.collecting_errors(path):
        return gives.read(value.text)
    return None


def _bands(
    value: Plain, path: PathKey, columns: Columns, problems: Problems, gives: Quantity | None
) -> Written:
    """Read bands over the first column: each gives points, or bands over the columns that are left."""
    (_, quantity), *others = columns.items()
    rows: list[tuple[Row, PathKey]] = []
    otherwise: Fraction | None = None
    if not isinstance(value, dict):
        problems.add("E339", path)
        return rows, otherwise
    for key, given in value.items():
        here = (*path, key)
        if key == OTHERWISE:
            otherwise = _cell(given, here, problems, gives)
        elif others:
            band = _band(key, here, quantity, problems)
            inner, rest = _bands(given, here, dict(others), problems, gives)
            if rest is not None:
                problems.add("E335", (*here, OTHERWISE), key=True)
            if band is not None:
                rows += [(evolve(row, bands=(band, *row.bands)), place) for row, place in inner]
        elif (points := _cell(given, here, problems, gives)) is not None:
            band = _band(key, here, quantity, problems)
            rows += [] if band is None else [(Row((band,), points), here)]
    return rows, otherwise


def _decision(
    value: Plain, path: PathKey, columns: Columns, problems: Problems, gives: Quantity | None
) -> Written:
    result = "points" if gives is None else "value"
    malformed = "E337" if gives is None else "E272"
    rows: list[tuple[Row, PathKey]] = []
    otherwise: Fraction | None = None
    if not isinstance(value, list):
        problems.add(malformed, path)
        return rows, otherwise
    for position, given in enumerate(value):
        here, row = (*path, position), given if isinstance(given, dict) else {}
        conditions = row.get("when")
        if set(row) == {OTHERWISE} and position == len(value) - 1:
            otherwise = _cell(row[OTHERWISE], (*here, OTHERWISE), problems, gives)
        elif set(row) != {"when", result} or not isinstance(conditions, dict):
            problems.add(malformed, here)
        else:
            points = _cell(row[result], (*here, result), problems, gives)
            bands = dict.fromkeys(columns, EVERYTHING)
            for column, band in conditions.items():
                place = (*here, "when", column)
                if column in columns:
                    written = getattr(band, "text", "")
                    bands[column] = _band(written, place, columns[column], problems) or EVERYTHING
                else:
                    names = ", ".join(columns)
                    problems.add("E338", place, key=True, column=column, columns=names)
            if points is not None:
                rows.append((Row(tuple(bands.values()), points), here))
    return rows, otherwise


def _band(text: str, path: PathKey, quantity: Quantity, problems: Problems) -> Band | None:
    def read_limit(limit: str) -> Fraction:
        number = quantity.read(limit)
        problems.warn_of_thousands(limit, number, quantity, path, key=True)
        if undone("computed-number-is-its-fraction"):
            return number
        return fit_to_quantity(number, quantity)

    with problems.collecting_errors(path, key=True):
        return Band.parse(text, read_limit)
    return None


def in_words(gaps: Iterable[tuple[Values, Values]], columns: Columns) -> Text:
    """Return the first few runs of values, such as `0..69.99; 90` or `monthly 1, quarterly 0`."""
    # Between the probes of a quantity without a grain lies more than they show.
    grained = all(quantity.grain is not None for quantity in columns.values())

    def one(values: Values, language: Language) -> str:
        shown = map(Quantity.format, columns.values(), values, repeat(language))
        if len(columns) == 1:
            return next(shown)
        return ", ".join(f"{name} {value}" for name, value in zip(columns, shown, strict=True))

    def every(language: Language) -> str:
        runs = [(a, b) if grained and a != b else (a,) for a, b in gaps]
        shown = dict.fromkeys("..".join(one(end, language) for end in run) for run in runs)
        return "; ".join([*list(shown)[:MAX_NAMED], *["…"][: len(shown) > MAX_NAMED]])

    return Text.each(every)
