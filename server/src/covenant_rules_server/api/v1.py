"""`/api/v1`: the library for anybody, and published results for whoever has a token."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from decimal import Decimal
from fractions import Fraction
from typing import Any

import covenant_rules as cr
from django.db.models import QuerySet
from django.http import HttpRequest
from django.shortcuts import get_object_or_404
from ninja.security import HttpBearer

from covenant_rules_server.api import v1_documents as documents
from covenant_rules_server.api.common import make_api, remarks_of, warnings_of
from covenant_rules_server.api.documents import Diagnostic, Failure
from covenant_rules_server.api.v1_requests import ExactParser, early_errors, load_arguments, load_year
from covenant_rules_server.models import Audience, Publication, Token
from covenant_rules_server.services.accounts import digest_of
from covenant_rules_server.state.results import summary_of
from covenant_rules_server.wording import both_languages

Json = dict[str, Any]
DECIMALS = 6
FAILURES: dict[int, Any] = {400: Failure, 404: Failure, 422: list[Diagnostic], 429: Failure}
WITH_TOKEN = {**FAILURES, 401: Failure}

api = make_api(version="1", urls_namespace="v1", parser=ExactParser())


class TokenAuth(HttpBearer):
    """A token that the head of a bloc or an administrator made."""

    def authenticate(self, request: HttpRequest, token: str) -> Token | None:
        """Return the token, if it is one."""
        return Token.objects.filter(digest=digest_of(token)).first()


@api.post("/check", operation_id="check", response={200: list[Diagnostic], **FAILURES})
def check(request: HttpRequest, year: documents.BlocYear) -> list[Json]:
    """Report all that is wrong with a bloc-year, or worth saying."""
    return [diagnostic.to_dict() for diagnostic in early_errors(year) or cr.check(**load_arguments(year))]


@api.post("/score", operation_id="score", response={200: documents.Results, **FAILURES})
def score(request: HttpRequest, year: documents.BlocYear) -> Json:
    """Score every unit and rank them."""
    return _results(cr.score(load_year(year), stage=year.stage))


@api.post("/explain", operation_id="explain", exclude_unset=True, response={200: documents.Explanation, **FAILURES})
def explain(request: HttpRequest, year: documents.UnitOfYear) -> Json:
    """Account for every point of one unit."""
    bloc = load_year(year)
    result = cr.score(bloc, stage=year.stage)[year.unit]
    ledger = result.ledger
    account = ledger.to_dict(notes=year.notes)
    described = zip(ledger.entries, account["entries"], strict=True)
    entries = [{**fields, "points": _points(entry.points)} for entry, fields in described]
    nodes = [
        {
            "id": node.id,
            "title": both_languages(node.title),
            "standard": _amount(node.standard),
            "points": _points(node.points),
        }
        for node in ledger.nodes
    ]
    return {
        **account,
        "total": _points(result.card.total),
        "entries": entries,
        "text": {"vi": ledger.text("vi", notes=year.notes), "en": ledger.text("en", notes=year.notes)},
        "nodes": nodes,
        "subtotals": _earned_by(account.get("subtotals", ()), result.card),
        "warnings": warnings_of(bloc),
    }


@api.post("/record", operation_id="record", response={200: documents.RecordText, **FAILURES})
def record(request: HttpRequest, year: documents.Decision) -> Json:
    """Make the record of a decision, from which anybody can compute it again years later."""
    bloc = load_year(year)
    return {"record": cr.record(bloc, stage=year.stage, at=year.at, previous=year.previous).decode()}


@api.post("/verify", operation_id="verify", response={200: documents.VerifiedResults, **FAILURES})
def verify(request: HttpRequest, proof: documents.Proof) -> Json:
    """Compute a decision again from its record alone."""
    verification = cr.verify(proof.record, previous=proof.previous)
    return _results(verification.standings) | remarks_of(verification)


@api.get(
    "/results", operation_id="listResults", auth=TokenAuth(), response={200: list[documents.Published], **WITH_TOKEN}
)
def list_results(request: HttpRequest) -> list[Json]:
    """List the publications that the token opens."""
    return [_published(publication) for publication in _readable(request).defer("summary")]


@api.get(
    "/results/{int:number}",
    operation_id="getResults",
    auth=TokenAuth(),
    response={200: documents.PublishedResults, **WITH_TOKEN},
)
def get_results(request: HttpRequest, number: int) -> Json:
    """Give the ranks, totals, classes and awards of a publication."""
    publication = get_object_or_404(_readable(request), pk=number)
    units = [{**row, "total": row["total"] and _amount(Fraction(row["total"]))} for row in summary_of(publication)]
    return {**_published(publication), "units": units}


def _readable(request: Any) -> QuerySet[Publication]:
    """Return what a token opens. Ratings of persons need a token of their own year."""
    year = request.auth.year
    scope = {"round__year": year} if year else {"round__year__rates_persons": False}
    publications = Publication.objects.filter(**scope).exclude(audience=Audience.WITHDRAWN)
    return publications.select_related("round__year").defer("record", "page", "minutes")


def _published(publication: Publication) -> Json:
    round_ = publication.round
    return {
        "id": publication.pk,
        "bloc": round_.year.title,
        "edition": round_.year.edition,
        "round_id": round_.pk,
        "round_kind": round_.kind,
        "period": round_.period,
        "published_at": publication.at,
    }


def _amount(value: Fraction | None) -> Json | None:
    if value is None:
        return None
    rounded = Decimal(f"{round(value * 10**DECIMALS)}e-{DECIMALS}")
    return {"exact": str(value), "decimal": f"{rounded:f}"}


def _points(points: cr.Interval) -> Json:
    return {"value": _amount(points.exact), "low": _amount(points.low), "high": _amount(points.high)}


def _parts_of(points: Mapping[str, cr.Interval | None]) -> list[Json]:
    return [{"id": name, "points": _points(value)} for name, value in points.items() if value is not None]


def _earned_by(nodes: Iterable[str], card: cr.Scorecard) -> list[Json]:
    parts = []
    for node in nodes:
        earned = card.score(node)
        parts.append(
            {
                "id": node,
                "points": _points(earned.points),
                "bonus": _points(earned.bonus),
                "penalty": _points(earned.penalty),
                "status": str(earned.status),
                "stated": earned.stated,
                "applies": earned.applies,
            }
        )
    return parts


def _unit(result: cr.Result, fields: Json) -> Json:
    """Return the *fields* that the commands print of a unit, with numbers and parts in this interface's form."""
    card = result.card
    return {
        **fields,
        "bloc": card.bloc,
        "class_id": fields["class"],
        "total": {**_points(card.total), "value": _amount(result.total)},
        "bonus": _points(card.bonus),
        "penalty": _points(card.penalty),
        "contents": _earned_by(card.contents, card),
        "subtotals": _earned_by(fields.get("subtotals", ()), card),
        "criteria": _earned_by(card.criteria, card),
        "periods": _parts_of(card.periods),
    }


def _results(standings: cr.Standings) -> Json:
    document = standings.to_dict()
    receipt = document["receipt"]
    rules = [{"id": rule, "fingerprint": fingerprint} for rule, fingerprint in receipt["rules"].items()]
    return {
        **document,
        "units": [_unit(result, fields) for result, fields in zip(standings, document["units"], strict=True)],
        "receipt": {**receipt, "rules": rules},
        "warnings": warnings_of(standings.bloc),
    }
