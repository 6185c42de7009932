"""The limits of conditions on levels, answers and days, read in the words of their measure as a table reads them."""

from __future__ import annotations

import re
from collections.abc import Mapping
from fractions import Fraction
from functools import partial
from typing import TYPE_CHECKING

from attrs import evolve, frozen

from covenant_rules.formula.quantity import (
    UNITS_IN_WORDS,
    Measure,
    Quantity,
    Unit,
    unambiguous_text,
)
from covenant_rules.formula.table import Band
from covenant_rules.model.converters import read_limit, to_band
from covenant_rules.model.values import Plain, Scalar
from covenant_rules.text.diagnostics import NumberError
from covenant_rules.text.semantics import undone

if TYPE_CHECKING:
    from covenant_rules.compiler.documents.problems import Document, PathKey, Problems

NAME_AND_POSITION = "W877"
POSITION_IN_ANOTHER_NAME = "W878"


def with_numeric_limits(
    document: Document, measures: Mapping[str, Measure], problems: Problems
) -> Document:
    """Return *document* with numbers in place of the words in the limits of its conditions on *measures*.

    What is malformed otherwise stays as it is, for the ordinary checks to name.
    """
    return evolve(document, value=_Reader(measures, problems).rewrite(document.value, ()))


@frozen
class _Reader:
    measures: Mapping[str, Measure]
    problems: Problems

    def rewrite(self, value: Plain, path: PathKey) -> Plain:
        if isinstance(value, list):
            return [self.rewrite(item, (*path, number)) for number, item in enumerate(value)]
        if not isinstance(value, dict) or path == ("facts",):
            return value
        if path[-1:] == ("measure",):
            return self._comparison(value, (*path, "is"))
        return {key: self.rewrite(inner, (*path, key)) for key, inner in value.items()}

    def _comparison(self, comparison: dict[str, Plain], path: PathKey) -> dict[str, Plain]:
        name = comparison.get("of")
        limits = comparison.get("is")
        if not isinstance(name, Scalar) or not isinstance(limits, Scalar):
            return comparison
        measure = self.measures.get(name.text.partition("@")[0])
        if measure is None or limits.is_null or not limits.text.strip():
            return comparison
        way = comparison.get("over")
        is_sum = isinstance(way, Scalar) and way.text == "sum"  # a sum of levels is no level
        with self.problems.collecting_errors(path):
            if measure.quantity.unit in UNITS_IN_WORDS and not is_sum:
                band = Band.parse(limits.text, partial(self._limit, measure.quantity, path))
                return comparison | {"is": Scalar(band.written(unambiguous_text))}
            to_band(limits.text)  # no words are allowed here
        return comparison

    def _limit(self, quantity: Quantity, path: PathKey, text: str) -> Fraction:
        """Return the number of a limit. A level's name comes first; any other number is a position."""
        try:
            number = read_limit(text)
        except NumberError:
            return quantity.read(text)
        if quantity.unit is not Unit.LEVEL or undone("levels-by-name"):
            return number
        try:
            level = quantity.read(text)
        except NumberError:
            self._check_position(quantity, path, text.strip(), number)
            return number
        if level != number and number in range(len(quantity.names)):
            other = quantity.names[int(number)]
            self.problems.add(NAME_AND_POSITION, path, name=text.strip(), other=other)
        return level

    def _check_position(
        self, quantity: Quantity, path: PathKey, text: str, position: Fraction
    ) -> None:
        """Warn of a position that is the number in another level's name, as 2 is in `mức 2`."""
        named = {
            index: name
            for index, name in enumerate(quantity.names)
            if position in map(Fraction, re.findall(r"[0-9]+(?:\.[0-9]+)?", name))
        }
        if named and position not in named:
            self.problems.add(POSITION_IN_ANOTHER_NAME, path, number=text, name=named[min(named)])
