"""The documents of the library as OpenAPI describes them. They may gain keys, so no answer is made from these."""

from __future__ import annotations

from typing import Any, Literal

from ninja import Field, Schema

Number = str | None
Status = Literal["final", "pending", "not_classified", "excluded"]


class Text(Schema):
    """A text in both languages."""

    vi: str
    en: str


class Diagnostic(Schema):
    """What is wrong or worth saying, with its remedy and its place: a line, or the path to a value."""

    code: str
    severity: Literal["error", "warning"]
    message: Text
    help: Text
    file: str | None
    line: int | None
    column: int | None
    length: int | None
    path: str | None = None
    # An item has no declared type, since generated clients have none for "a string or an integer".
    loc: list[Any] = Field(
        default_factory=list,
        description="The field of the request, then the keys and indices that lead to the value. Empty for a text.",
    )


class Failure(Schema):
    """Why a request was not looked at, in the words of its status."""

    detail: str


class Criterion(Schema):
    """What a criterion gives; while evidence is missing `points` is null, and `low` and `high` are there."""

    points: Number
    bonus: Number
    penalty: Number
    status: Status
    low: Number = None
    high: Number = None
    stated: bool | None = None
    applies: bool | None = None


class Unit(Schema):
    """The result of a unit; `total` and `rank` are null while evidence is missing."""

    unit: str
    title: Text
    status: Status
    total: Number
    low: Number
    high: Number
    rank: int | None
    rank_best: int | None
    rank_worst: int | None
    tied_with: list[str]
    broken_by: str | None
    bonus: Number
    penalty: Number
    contents: dict[str, Number]
    content_ranges: dict[str, dict[str, Number]]
    criteria: dict[str, Criterion]
    subtotals: dict[str, dict[str, Number]] | None = None
    bloc: str | None = None
    periods: dict[str, dict[str, Number] | None] | None = None
    stated: list[str]
    missing: list[str]
    vetoes: list[str]
    open_vetoes: list[str]
    because: Text | None
    class_: str | None = Field(alias="class")
    awards: list[str]


class Standings(Schema):
    """The results of a bloc, best first, and what they were computed from."""

    covenant: str
    edition: str
    stage: str
    period: str | None = Field(None, description="Only where a part of the year was scored.")
    illustrative: bool
    units: list[Unit]
    receipt: dict[str, Any]
    corrections: list[str] | None = Field(None, description="Of `verify`: later corrections that change the result.")
    warnings: list[Diagnostic] | None = None


class Entry(Schema):
    """A step of an account: what it adds, and the figures and the sums behind it."""

    id: str
    of: list[str]
    kind: str
    points: str | list[Number]
    text: Text
    facts: list[dict[str, Any]]
    steps: list[Text]


class Account(Schema):
    """Every point of a unit: the entries add up to the total."""

    unit: str
    stage: str
    status: Status
    total: str | list[Number]
    nodes: list[dict[str, Any]]
    entries: list[Entry]
