"""Turn the words in a condition's limits into numbers, as in `measure: {of: grade, is: ">= khá"}` (at least "fair").

Levels, answers and dates are read by their measure, as in a table. A level's number is its *position* among
the measure's levels, counted from 0.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from contextlib import suppress
from fractions import Fraction
from functools import partial

from attrs import evolve, frozen

from covenant_rules._common.diagnostics import NumberError
from covenant_rules._common.semantics import undone
from covenant_rules._compiler.covenant.line_lints import check_level_order
from covenant_rules._engine.compiled.bloc import all_measures_of
from covenant_rules._engine.formula.quantity import (
    UNITS_IN_WORDS,
    Measure,
    Quantity,
    Unit,
    unambiguous_text,
)
from covenant_rules._engine.formula.table import Band
from covenant_rules._engine.model.converters import read_limit, to_band
from covenant_rules._engine.model.values import Plain, Scalar
lazy from covenant_rules._compiler.documents.problems import Document, PathKey, Problems
lazy from covenant_rules._engine.compiled.covenant import Covenant

POSITION_IN_ANOTHER_NAME = "E800"

_GRANTING_SECTIONS = ("awards", "classes", "elections")
_BARRING_SECTIONS = ("vetoes", "unclassified")


def with_numeric_limits(document: Document, covenant: Covenant, problems: Problems) -> Document:
    """Return *document* with numbers in place of the words in the limits of its conditions on measures.

    What is malformed otherwise stays as it is, for the ordinary checks to name.
    """
    reader = _Reader(covenant, all_measures_of(covenant), problems)
    return evolve(document, value=reader.rewrite(document.value, ()))


def _within_rules(path: PathKey) -> PathKey:
    """Return *path* without its beginning `periods[N]`, since a period's rules are written like the year's."""
    return path[2:] if path[0:1] == ("periods",) and path[2:] else path


def _may_punish(class_rule: dict[str, Plain]) -> bool:
    """Say whether a class takes even a unit without points, as "Failed, for whoever was reprimanded" does."""
    points = class_rule.get("points")
    with suppress(NumberError):  # the ordinary checks name it
        if isinstance(points, Scalar):
            return to_band(points.text).holds(Fraction(0))
    return True


def _prefers_later_levels(band: Band, path: PathKey) -> bool:
    """Say whether the condition at *path* serves a unit with a later level, as an award's `>= B` and a veto's `< B` do.

    A named condition may stand in either, so it prefers nothing.
    """
    section = _within_rules(path)[0]
    if section not in (*_GRANTING_SECTIONS, *_BARRING_SECTIONS):
        return False
    negations = path.count("not") + (section in _BARRING_SECTIONS)
    if negations % 2:
        return band.low is None
    return band.high is None


@frozen
class _Reader:
    covenant: Covenant
    measures: Mapping[str, Measure]
    problems: Problems
    checks_level_order: bool = True

    def rewrite(self, value: Plain, path: PathKey) -> Plain:
        """Return a value of the file with each `measure` condition in it rewritten; the facts have no conditions."""
        if isinstance(value, list):
            return [self.rewrite(item, (*path, number)) for number, item in enumerate(value)]
        if not isinstance(value, dict) or path == ("facts",):
            return value
        if path[-1:] == ("measure",):
            return self._comparison(value, (*path, "is"))
        reader = self
        if _within_rules(path)[:-1] == ("classes",) and _may_punish(value):
            reader = evolve(self, checks_level_order=False)
        return {key: reader.rewrite(inner, (*path, key)) for key, inner in value.items()}

    def _comparison(self, comparison: dict[str, Plain], path: PathKey) -> dict[str, Plain]:
        """Return a condition `{of: MEASURE, is: LIMITS}` with numbers as its limits; a malformed one is unchanged."""
        name = comparison.get("of")
        limits = comparison.get("is")
        if not isinstance(name, Scalar) or not isinstance(limits, Scalar):
            return comparison
        measure = self.measures.get(name.text.partition("@")[0])  # without its period
        if measure is None or limits.is_null or not limits.text.strip():
            return comparison
        over = comparison.get("over")  # how the periods of the year are combined
        is_sum = isinstance(over, Scalar) and over.text == "sum"  # a sum of levels is no level
        with self.problems.collecting_errors(path):
            if measure.quantity.unit in UNITS_IN_WORDS and not is_sum:
                band = Band.parse(limits.text, partial(self._limit, measure.quantity, path))
                if self.checks_level_order and _prefers_later_levels(band, path):
                    check_level_order(self.covenant, measure.id, path, self.problems)
                return comparison | {"is": Scalar(band.written(unambiguous_text))}
            to_band(limits.text)  # raises for words, which this measure does not have
        return comparison

    def _limit(self, quantity: Quantity, path: PathKey, text: str) -> Fraction:
        """Return the number of a limit that is a level, an answer or a date.

        A level may be named by a number, such as "2". The name then wins, and any other number is a position.
        """
        try:
            number = read_limit(text)
        except NumberError:  # words or a date
            return quantity.read(text)
        # Only levels have names that may look like numbers. Old records took every number for a position.
        if quantity.unit is not Unit.LEVEL or undone("levels-by-name"):
            return number
        try:
            return quantity.read(text)
        except NumberError:  # no level has this name
            self._check_position(quantity, path, text.strip(), number)
            return number

    def _check_position(
        self, quantity: Quantity, path: PathKey, text: str, position: Fraction
    ) -> None:
        """Refuse a number that counts as a level's position, although it seems to mean another level's name.

        With the levels `mức 1`, `mức 2` and `mức 3` (level 1, 2, 3), the limit 2 means `mức 3`, since positions
        count from 0. But its writer probably meant `mức 2`.
        """
        # The levels that have this number in their names, by position.
        named = {
            index: name
            for index, name in enumerate(quantity.names)
            if position in map(Fraction, re.findall(r"[0-9]+(?:\.[0-9]+)?", name))
        }
        if named and position not in named:
            names = ", ".join(quantity.names)
            self.problems.add(
                POSITION_IN_ANOTHER_NAME, path, number=text, name=named[min(named)], names=names
            )
