"""Write results in the form of `/api/v1`."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping
from decimal import Decimal
from fractions import Fraction
from functools import lru_cache
from typing import Any

import covenant_rules as cr
from covenant_rules.types import Language
from django.http import HttpResponse, StreamingHttpResponse
from django.http.response import HttpResponseBase

from covenant_rules_server.api import v1_documents as documents

Json = dict[str, Any]
DECIMALS = 6
CONTENT_TYPE = "application/json; charset=utf-8"
# Each score takes 600 bytes of an answer, so one with more scores is written piece by piece.
MAX_SCORES_HELD = 10_000
SHARED_TEXTS = 4_096
PRINTED_KEYS = ("columns", "rows", "notes")


def results_response(
    standings: cr.Standings, schema: type[documents.Results], remarks: Json, language: Language | None = None
) -> HttpResponseBase:
    """Answer with the results and *remarks* as JSON, streamed if it is long; with a *language*, also as printed.

    Only the envelope goes through *schema*. Its models would cost far more than scoring does, so each unit is
    written as text, and put into the envelope's empty list of units.
    """
    document = standings.to_dict(language)
    printed = {key: document.pop(key) for key in PRINTED_KEYS if key in document}
    if printed:
        printed["rows"] = [_printed_row(row) for row in printed["rows"]]
    receipt = document["receipt"]
    rules = [{"id": rule, "fingerprint": fingerprint} for rule, fingerprint in receipt["rules"].items()]
    envelope = schema.model_validate({**document, **remarks, "units": [], "receipt": {**receipt, "rules": rules}})
    fields = envelope.model_dump(exclude=set(PRINTED_KEYS)) | printed
    pieces = _pieces(fields, "units", map(_unit_text, standings, document["units"]))
    if len(document["units"]) * len(standings.covenant.nodes) > MAX_SCORES_HELD:
        return StreamingHttpResponse(pieces, content_type=CONTENT_TYPE)
    return HttpResponse(pieces, content_type=CONTENT_TYPE)


def _printed_row(row: Json) -> Json:
    """Return a row as `PrintedRow` describes it. Generated clients cope badly with free keys, and the word `class`."""
    fields = {**row, "class_title": row["class"], "points": list(row["points"].values())}
    return {name: fields[name] for name in documents.PrintedRow.model_fields}


def _pieces(envelope: Json, name: str, members: Iterable[str]) -> Iterator[str]:
    """Yield the JSON text of *envelope*, with the texts of *members* in its empty list *name*."""
    # No string can hold this key, since JSON escapes its quotes.
    before, key, after = json.dumps(envelope).partition(f'"{name}": [')
    yield before + key
    separator = ""
    for member in members:
        yield separator + member
        separator = ", "
    yield after


def amount_of(value: Fraction | None) -> Json | None:
    """Return a number as `Amount` describes it."""
    if value is None:
        return None
    if value.denominator == 1:  # Most bonuses and penalties are 0, and rounding a fraction is slow.
        return {"exact": str(value), "decimal": f"{value.numerator}.{'0' * DECIMALS}"}
    rounded = Decimal(f"{round(value * 10**DECIMALS)}e-{DECIMALS}")
    return {"exact": str(value), "decimal": f"{rounded:f}"}


def points_of(points: cr.Interval) -> Json:
    """Return points as `Points` describes them."""
    if value := amount_of(points.exact):
        return {"value": value, "low": value, "high": value}
    return {"value": None, "low": amount_of(points.low), "high": amount_of(points.high)}


def _period_documents(points: Mapping[str, cr.Interval | None]) -> list[Json]:
    blank = dict.fromkeys(documents.Part.model_fields)
    return [{**blank, "id": name, "points": points_of(value)} for name, value in points.items() if value is not None]


def earned_by(nodes: Iterable[str], card: cr.Scorecard) -> list[Json]:
    """Return what each content, heading or criterion earned, as `Part` describes it."""
    return [json.loads(_node_text(node, card)) for node in nodes]


def _node_text(node: str, card: cr.Scorecard) -> str:
    """Return a `Part` as JSON. Joining texts that many nodes share is faster than encoding its 13 objects."""
    earned = card.score(node)
    return (
        f'{{"id": {_scalar_text(node)}, "points": {_points_text(earned.points)},'
        f' "bonus": {_points_text(earned.bonus)}, "penalty": {_points_text(earned.penalty)},'
        f' "status": {_scalar_text(earned.status)}, "stated": {_scalar_text(earned.stated)},'
        f' "applies": {_scalar_text(earned.applies)}}}'
    )


def _points_text(points: cr.Interval) -> str:
    exact = points.exact
    if exact is None:
        return json.dumps(points_of(points))
    return _exact_text(*exact.as_integer_ratio())  # A fraction is slow to hash.


@lru_cache(SHARED_TEXTS)
def _exact_text(numerator: int, denominator: int) -> str:
    return json.dumps(points_of(cr.Interval.point(Fraction(numerator, denominator))))


@lru_cache(SHARED_TEXTS)
def _scalar_text(value: object) -> str:
    return json.dumps(value)


def _unit_text(result: cr.Result, fields: Json) -> str:
    """Return the result of one unit as the JSON text of a `UnitResult`.

    *fields* is the library's own dict for that unit. Its points are replaced by this interface's form of them.
    """
    card = result.card
    unit = {
        **fields,
        "bloc": card.bloc,
        "class_id": fields["class"],
        "total": {**points_of(card.total), "value": amount_of(result.total)},
        "bonus": points_of(card.bonus),
        "penalty": points_of(card.penalty),
        "contents": earned_by(card.contents, card),
        "subtotals": earned_by(fields.get("subtotals", ()), card),
        "criteria": [],  # their texts are put in below
        "periods": _period_documents(card.periods),
    }
    documented_fields = {name: unit[name] for name in documents.UnitResult.model_fields}
    return "".join(_pieces(documented_fields, "criteria", (_node_text(node, card) for node in card.criteria)))
