"""Read a request of `/api/v1`: exact numbers, and each part either as text or as plain JSON."""

from __future__ import annotations

import json
from decimal import Decimal
from typing import Any

import covenant_rules as cr
from django.http import HttpRequest
from ninja.errors import ValidationError
from ninja.parser import Parser

from covenant_rules_server.api.v1_documents import BlocYear

MOST_DIGITS = 100
PLAIN_FIELDS = {
    "covenant": "covenant_object",
    "registrations": "registrations_object",
    "awards": "awards_object",
    "links": "links_object",
    "reports": "rows",
}


class ExactParser(Parser):
    """Reads every digit of a number, which a float would not."""

    def parse_body(self, request: HttpRequest) -> Any:
        """Return the values in the body."""
        return json.loads(request.body, parse_float=_number)


def _number(text: str) -> Decimal | str:
    number = Decimal(text)
    if len(text) > MOST_DIGITS or abs(number.adjusted()) > MOST_DIGITS:
        return text  # too long to calculate with; the library refuses it at its place
    return number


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
