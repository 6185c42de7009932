"""Read a request of `/api/v1`: exact numbers, and each part either as text or as plain JSON."""

from __future__ import annotations

import json
from decimal import Decimal
from functools import lru_cache
from typing import Any

import covenant_rules as cr
from ninja.errors import ValidationError

from covenant_rules_server.api.common import BoundedParser
from covenant_rules_server.api.size_limit import check_year
from covenant_rules_server.api.v1_documents import BlocYear, Decision

MOST_DIGITS = 100
SHARED_NUMBERS = 2**14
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


def load_year(year: BlocYear, *, is_printed: bool = False) -> cr.Bloc:
    """Return the loaded bloc-year of a request."""
    return cr.load(**load_arguments(year, is_printed=is_printed))


def load_arguments(year: BlocYear, *, is_printed: bool = False) -> dict[str, Any]:
    """Return the arguments of `load` or `check`, or refuse a year that is too large.

    No argument is a `str`, which the library would open as a path. *is_printed* says that the answer will have the
    printed rows of all units.
    """
    parts = {name: _part(year, name, plain_name) for name, plain_name in PLAIN_FIELDS.items()}
    covenant = parts.pop("covenant")
    if covenant is None:
        raise ValidationError([{"loc": ("body", "year", "covenant"), "type": "missing"}])
    sources = {source.name: source.record for source in year.sources}
    arguments = {"path": covenant, "sources": sources, **parts}
    check_year(arguments, makes_record=isinstance(year, Decision), is_printed=is_printed)
    return arguments


def _part(year: BlocYear, name: str, plain_name: str) -> object:
    """Return a part that came as text or as plain JSON, or None. A request with both is refused."""
    values = (getattr(year, name), getattr(year, plain_name))
    present = [value for value in values if value not in (None, [])]
    if len(present) > 1:
        fields = {"text": cr.Text.same(name), "plain": cr.Text.same(plain_name)}
        raise cr.SpecError(cr.Diagnostic("E575", values=fields))
    return present[0] if present else None
