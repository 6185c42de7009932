"""What both versions of the interface share: types of requests, and errors as diagnostics."""

from __future__ import annotations

import json
from collections.abc import Mapping
from datetime import date
from functools import partial
from http import HTTPStatus
from itertools import islice
from typing import Annotated, Any

import covenant_rules as cr
from django.contrib.auth.decorators import login_not_required
from django.http import HttpRequest, HttpResponse, JsonResponse, RawPostDataException
from ninja import NinjaAPI, Router
from ninja.errors import AuthenticationError, HttpError, ValidationError
from ninja.parser import Parser
from pydantic import (
    BaseModel,
    BeforeValidator,
    ValidatorFunctionWrapHandler,
    WithJsonSchema,
    WrapValidator,
    model_validator,
)

from covenant_rules_server.throttle import PROGRAMS

# An answer names at most this many errors, as the library does.
MAX_ERRORS = 100
# No body of the allowed size has so many rows that name their units, but it may have millions of empty ones.
MAX_OBJECTS = 800_000
TOO_MANY_VALUES = "E108"
WRONG_KIND = "E201"
CODES = {"missing": "E202", "extra_forbidden": "E203"}
DESCRIBED = cr.Text(vi="nội dung như mô tả ở `/docs`", en="what `/docs` describes")
SEE_DOCS = {"vi": "xem mô tả của yêu cầu ở `docs`", "en": "see the description of the request at `docs`"}
FEWER_ROWS = {"vi": "gửi mỗi đơn vị một đối tượng trong `rows`", "en": "send one object for each unit in `rows`"}
OTHER = cr.Text(vi="giá trị kiểu khác", en="a value of another kind")
NO_JSON = cr.Text(vi="nội dung không phải JSON hợp lệ", en="a body that is not valid JSON")
OBJECT = cr.Text(vi="một đối tượng JSON", en="a JSON object")
STRING = cr.Text(vi="một chuỗi", en="a string")
HOW_TO_CALL = (
    "A request holds a year's files, as text or JSON; `covenant-rules schema` prints the JSON Schema of each file."
    f" One address may send {PROGRAMS.limit} requests a minute."
)
WANTED = {  # by the kind of error that pydantic reports
    "value_error": cr.Text(vi="một ngày có thật, dạng 2026-12-31", en="a real day such as 2026-12-31"),
    "bytes_type": STRING,
    "string_type": STRING,
    "dict_type": OBJECT,
    "list_type": cr.Text(vi="một mảng", en="an array"),
}

# Text arrives as bytes, since the library takes a `str` for the name of a file.
FileText = Annotated[bytes, WithJsonSchema({"type": "string"})]
Day = Annotated[date, BeforeValidator(lambda value: date.fromisoformat(str(value)))]  # no timestamp


def _in_portions(items: Any, validate: ValidatorFunctionWrapHandler) -> Any:
    """Validate a list in slices of `MAX_ERRORS` items, and stop at the first slice that has an error.

    Given the whole list, pydantic would build an error for every wrong item, of which there may be millions.
    """
    if not isinstance(items, list):
        return validate(items)
    for start in range(0, len(items), MAX_ERRORS):
        end = start + MAX_ERRORS
        try:
            # Replacing the items frees them, so a long list is never held twice.
            items[start:end] = validate(items[start:end])
        except ValueError:
            validate(items[:end])  # The same errors are raised with their places in the whole list.
            raise
    return items


FEW_ERRORS = WrapValidator(_in_portions)
# PHP writes an empty object as `[]`.
Values = Annotated[dict[str, Any], BeforeValidator(lambda value: {} if value == [] else value)]
Rows = Annotated[list[Values], FEW_ERRORS]
Location = tuple[str | int, ...]


class FewUnknownKeys(BaseModel):
    """A request of whose unknown keys only the first are looked at, and in which an optional key may be null."""

    @model_validator(mode="before")
    @classmethod
    def _without_unset_keys(cls, body: Any) -> Any:
        """Leave out each optional key that is null, which is how C# and Java write one that was not set."""
        if not isinstance(body, dict):
            return body
        optional = {name for name, field in cls.model_fields.items() if not field.is_required()}
        return {name: value for name, value in body.items() if value is not None or name not in optional}

    @model_validator(mode="before")
    @classmethod
    def _shorten(cls, body: Any) -> Any:
        """Keep the first keys and all known ones, since pydantic would build an error for every unknown key."""
        if not isinstance(body, dict) or len(body) <= MAX_ERRORS:
            return body
        known = {name: body[name] for name in cls.model_fields if name in body}
        return dict(islice(body.items(), MAX_ERRORS)) | known


class BoundedParser(Parser):
    """Refuses a body of too many objects and arrays before they are built."""

    def parse_body(self, request: HttpRequest) -> Any:
        """Return the values in the body."""
        body = request.body
        if body.count(b"{") + body.count(b"[") > MAX_OBJECTS:
            raise cr.SpecError(cr.Diagnostic(TOO_MANY_VALUES, values={"limit": cr.Text.same(str(MAX_OBJECTS))}))
        return self.decode(body)

    def decode(self, body: bytes) -> Any:
        """Return the values of a JSON text."""
        return json.loads(body)


def make_api(fields: Mapping[str, str], description: str = "", **options: Any) -> NinjaAPI:
    """Return an interface that reports every mistake as the library's diagnostics; *fields* are those of `as_json`."""
    description = f"{HOW_TO_CALL} {description}".strip()
    api = NinjaAPI(title="covenant-rules", description=description, default_router=Router(by_alias=True), **options)
    api.add_exception_handler(cr.CovenantError, partial(_refused, fields))
    api.add_exception_handler(AuthenticationError, unauthorised)
    api.add_exception_handler(ValidationError, _misshapen)
    for error in (RawPostDataException, HttpError):
        api.add_exception_handler(error, _unreadable)
    return api


def open_urls(api: NinjaAPI) -> Any:
    """Return the addresses of an interface, for which nobody signs in."""
    urls: Any = api.urls
    patterns, _app_name, _namespace = urls
    for pattern in patterns:
        login_not_required(pattern.callback)  # this marks the view in place
    return urls


def warnings_of_results(standings: cr.Standings, fields: Mapping[str, str]) -> list[dict[str, Any]]:
    """Return the warnings that can affect a result, and those about the awards."""
    of_awards = [as_json(warning, fields) for warning in cr.conclude(standings).warnings]
    return [*warnings_of(standings.bloc, fields), *of_awards]


def warnings_of(bloc: cr.Bloc, fields: Mapping[str, str]) -> list[dict[str, Any]]:
    """Return the warnings that can affect a result."""
    return [as_json(warning, fields) for warning in bloc.warnings if warning.affects_results]


def remarks_of(verification: cr.Verification) -> dict[str, Any]:
    """Return what a verification says beside the results."""
    warnings = [warning.to_dict() for warning in verification.warnings]
    return {"corrections": list(verification.corrections), "warnings": warnings}


def as_json(diagnostic: cr.Diagnostic, fields: Mapping[str, str]) -> dict[str, Any]:
    """Return a diagnostic whose `loc` begins with the request's field, which *fields* has by argument of `load`."""
    described = diagnostic.to_dict()
    if described["loc"]:
        argument, *keys = described["loc"]
        described["loc"] = [fields.get(argument, argument), *keys]
    return described


def _refused(fields: Mapping[str, str], request: HttpRequest, error: Any) -> HttpResponse:
    return _unprocessable([as_json(diagnostic, fields) for diagnostic in error.diagnostics])


def unauthorised(request: HttpRequest, error: Any = None) -> HttpResponse:
    """Answer a request that lacks a valid token."""
    status = HTTPStatus.UNAUTHORIZED
    return JsonResponse({"detail": status.phrase}, status=status, headers={"WWW-Authenticate": "Bearer"})


def _unreadable(request: HttpRequest, error: Any) -> HttpResponse:
    """Answer a body that was not parsed: it has too many objects for `BoundedParser`, or it is no JSON."""
    if isinstance(error.__cause__, cr.CovenantError):  # ninja wraps whatever its parser raises.
        (problem,) = error.__cause__.diagnostics
        return _unprocessable([{**problem.to_dict(), "help": FEWER_ROWS, "file": "request"}])
    return _unprocessable([_of_request(WRONG_KIND, (), NO_JSON, OBJECT)])


def _misshapen(request: HttpRequest, error: Any) -> HttpResponse:
    """Answer pydantic's validation errors with one diagnostic for each field."""
    kinds_by_field: dict[Location, list[str]] = {}  # a field that takes two types has an error for each
    for problem in error.errors:
        # A location begins with "body" and the view's argument, as in ("body", "year", "covenant").
        kinds_by_field.setdefault(_field_of(problem["loc"][2:]), []).append(problem["type"])
    diagnostics = []
    for field, kinds in islice(kinds_by_field.items(), MAX_ERRORS):
        if field:
            code = CODES.get(kinds[0], WRONG_KIND)
            wanted = list(dict.fromkeys(WANTED.get(kind, DESCRIBED) for kind in kinds))
        else:  # the body as a whole is no object
            code = WRONG_KIND
            wanted = [OBJECT]
        diagnostics.append(_of_request(code, field, OTHER, cr.Text.joined(" / ", wanted)))
    return _unprocessable(diagnostics)


def _field_of(location: Location) -> Location:
    """Return the field of the request that a pydantic location is in: `("rows", 3)`, `("covenant",)`, or the body."""
    match location:
        case ("rows", int(), *_):
            return location[:2]
    return location[:1]


def _of_request(code: str, field: Location, found: cr.Text, wanted: cr.Text) -> dict[str, Any]:
    key = "".join(f"[{step}]" if isinstance(step, int) else step for step in field)
    values = {"found": found, "wanted": wanted, "known": DESCRIBED, "key": cr.Text.same(key)}
    place = {"file": "request", "path": key, "loc": list(field)}
    return {**cr.Diagnostic(code, values=values).to_dict(), "help": SEE_DOCS, **place}


def _unprocessable(diagnostics: list[dict[str, Any]]) -> HttpResponse:
    return JsonResponse(diagnostics, safe=False, status=HTTPStatus.UNPROCESSABLE_ENTITY)
