"""`covenant_rules` over HTTP, for software in any language: nobody signs in, and nothing is kept."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, TypeVar

import covenant_rules as cr
from django.http import HttpRequest, HttpResponse, JsonResponse
from ninja import Field

from covenant_rules_server.api.common import (
    BoundedParser,
    Day,
    FewUnknownKeys,
    FileText,
    Rows,
    Values,
    make_api,
    remarks_of,
    warnings_of_results,
)
from covenant_rules_server.api.documents import Account, Diagnostic, Standings
from covenant_rules_server.api.size_limit import check_record, check_year

Loaded = TypeVar("Loaded")
FIELDS: dict[str, str] = {}  # those of these requests are named like the arguments of `load`

# What is asked


class Year(FewUnknownKeys, extra="forbid"):
    """A bloc-year, each part as the text of its file or as the values that stand in it."""

    covenant: FileText | Values
    registrations: FileText | Values | None = None
    reports: FileText | Rows | None = None
    awards: FileText | Values | None = None
    stage: str | None = Field(None, description="Whose figures count; by default the last ones.")
    period: str | None = Field(None, description="A month, quarter or range such as `t1..t4`; by default the year.")

    def read(self, by: Callable[..., Loaded]) -> Loaded:
        """Return what `check` or `load` makes of the parts."""
        parts = {"path": self.covenant, "registrations": self.registrations, "reports": self.reports}
        check_year(parts, makes_record=isinstance(self, Decision))
        return by(**parts, awards=self.awards)


class YearOfUnit(Year):
    """A bloc-year, and one of its units."""

    unit: str


class Decision(Year):
    """A bloc-year that is decided on."""

    at: Day | None = Field(None, description="The day of the decision.")
    previous: FileText | Values | None = Field(None, description="The record that this one continues.")


class Proof(FewUnknownKeys, extra="forbid"):
    """A decision record, as its text or as its values."""

    record: FileText | Values
    previous: FileText | Values | None = Field(None, description="The record that it must continue.")


# What is answered

api = make_api(FIELDS, description="Exact: numbers are text, `986.25` or `25/3`.", parser=BoundedParser())

# As released: generated clients take every declared error for a list, and stop compiling if one is not.
FAILURES: dict[int, Any] = {422: list[Diagnostic]}


@api.post("/check", operation_id="check", response={200: list[Diagnostic], **FAILURES})
def check(request: HttpRequest, year: Year) -> HttpResponse:
    """Tell all that is wrong with a bloc-year, or worth saying."""
    return JsonResponse([diagnostic.to_dict() for diagnostic in year.read(cr.check)], safe=False)


@api.post("/score", operation_id="score", response={200: Standings, **FAILURES})
def score(request: HttpRequest, year: Year) -> HttpResponse:
    """Score every unit and rank them."""
    standings = cr.score(year.read(cr.load), stage=year.stage, period=year.period)
    answer = standings.to_dict()
    if warnings := warnings_of_results(standings, FIELDS):
        answer["warnings"] = warnings
    return JsonResponse(answer)


@api.post("/explain", operation_id="explain", response={200: Account, **FAILURES})
def explain(request: HttpRequest, year: YearOfUnit) -> HttpResponse:
    """Account for every point of one unit."""
    standings = cr.score(year.read(cr.load), stage=year.stage, period=year.period)
    return JsonResponse(standings[year.unit].ledger.to_dict())


@api.post("/record", operation_id="record", response={200: Values, **FAILURES})
def record(request: HttpRequest, year: Decision) -> HttpResponse:
    """Make the record of a decision, from which anybody can compute it again years later."""
    made = cr.record(year.read(cr.load), stage=year.stage, period=year.period, at=year.at, previous=year.previous)
    return HttpResponse(made, content_type="application/json")


@api.post("/verify", operation_id="verify", response={200: Standings, **FAILURES})
def verify(request: HttpRequest, proof: Proof) -> HttpResponse:
    """Compute a decision again from its record alone, and answer with the standings."""
    check_record(proof.record)
    verification = cr.verify(proof.record, previous=proof.previous)
    remarks = {name: remark for name, remark in remarks_of(verification).items() if remark}
    return JsonResponse(verification.standings.to_dict() | remarks)
