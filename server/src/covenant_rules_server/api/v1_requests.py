"""Read a request of `/api/v1`: exact numbers, and each part either as text or as plain JSON."""

from __future__ import annotations

import json
import re
from decimal import Decimal
from functools import lru_cache
from typing import Any

import covenant_rules as cr
from ninja.errors import ValidationError

from covenant_rules_server.api.common import BoundedParser
from covenant_rules_server.api.v1_documents import BlocYear

MOST_DIGITS = 100
SHARED_NUMBERS = 2**14
MANY_ROWS = 20_000
FIRST_ROWS = 500
# No later row can mend these errors: a refused value, and a missing, unknown or repeated name.
SURE_ERRORS = frozenset(
    {
        "E151",
        "E152",
        "E154",
        "E155",
        "E156",
        "E157",
        "E158",
        "E159",
        "E162",
        "E501",
        "E503",
        "E510",
        "E511",
        "E512",
        "E514",
    }
)
UNKNOWN_MEASURE = "E513"
PLAIN_FIELDS = {
    "covenant": "covenant_object",
    "registrations": "registrations_object",
    "awards": "awards_object",
    "links": "links_object",
    "reports": "rows",
}


class ExactParser(BoundedParser):
    """Reads every digit of a number, which a float would not."""

    def decode(self, body: bytes) -> Any:
        """Return the values of a JSON text."""
        # Equal numbers share one object, which is 25 times the size of a short number's text.
        return json.loads(body, parse_float=lru_cache(SHARED_NUMBERS)(_number))


def _number(text: str) -> Decimal | str:
    number = Decimal(text)
    if len(text) > MOST_DIGITS or abs(number.adjusted()) > MOST_DIGITS:
        return text  # too long to calculate with; the library refuses it at its place
    return number


def load_year(year: BlocYear) -> cr.Bloc:
    """Return the loaded bloc-year of a request."""
    if errors := early_errors(year):
        raise cr.SpecError(errors)
    return cr.load(**load_arguments(year))


def early_errors(year: BlocYear) -> list[cr.Diagnostic]:
    """Return the sure errors in the first of many rows, since the library sorts all rows before it reads one."""
    if not year.rows or len(year.rows) < MANY_ROWS:
        return []
    arguments = load_arguments(year) | {"reports": year.rows[:FIRST_ROWS]}
    return [problem for problem in cr.check(**arguments) if _is_sure(problem)]


def _is_sure(problem: cr.Diagnostic) -> bool:
    if problem.code == UNKNOWN_MEASURE:
        # An unknown title is spare if a later row gives the measure that it resembles. An id never is.
        return re.search(r"`[a-z0-9_.]+`", problem.message("en")) is not None
    return problem.code in SURE_ERRORS


def load_arguments(year: BlocYear) -> dict[str, Any]:
    """Return the arguments of `load` or `check`. None is a `str`, which would be opened as a path."""
    parts = {name: _part(year, name, plain_name) for name, plain_name in PLAIN_FIELDS.items()}
    covenant = parts.pop("covenant")
    if covenant is None:
        raise ValidationError([{"loc": ("body", "year", "covenant"), "type": "missing"}])
    sources = {source.name: source.record for source in year.sources}
    return {"path": covenant, "sources": sources, **parts}


def _part(year: BlocYear, name: str, plain_name: str) -> object:
    values = (getattr(year, name), getattr(year, plain_name))
    given = [value for value in values if value not in (None, [])]
    if len(given) > 1:
        fields = {"text": cr.Text.same(name), "plain": cr.Text.same(plain_name)}
        raise cr.SpecError(cr.Diagnostic("E575", values=fields))
    return given[0] if given else None
