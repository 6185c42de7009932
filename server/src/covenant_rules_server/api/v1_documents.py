"""The requests and answers of `/api/v1`. Each field has one type, so that generated clients compile."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated, Any, Literal

from pydantic import BaseModel, BeforeValidator, ConfigDict, Field
from pydantic.json_schema import SkipJsonSchema

from covenant_rules_server.api.common import FEW_ERRORS, Day, FewUnknownKeys, FileText, Rows, Values
from covenant_rules_server.api.documents import Diagnostic, Status, Text

EXAMPLE_COVENANT = """\
covenant: xa
edition: "2026"
title: Xã
rounding: {decimals: 2, mode: half_up, at: total}
ranking: {method: dense, precision: rounded, ties: shared}
when_missing: pending
contents: [{id: "1", title: A, points: 10, criteria: [{id: "1.1", title: B, points: 10, graded: 0.5}]}]
"""
EXAMPLE_YEAR: dict[str, Any] = {"covenant": EXAMPLE_COVENANT, "reports": ["unit,1.1\nxa-a,7.5"]}


def _with_example(**more: str) -> ConfigDict:
    """Return the settings of a request whose description shows the small year, with *more* fields."""
    return ConfigDict(extra="forbid", json_schema_extra={"examples": [{**EXAMPLE_YEAR, **more}]})


def _key_as_text(key: object) -> object:
    """Let an integer name a unit, as it does in a row."""
    return str(key) if type(key) is int else key


class Source(FewUnknownKeys, extra="forbid"):
    """Another bloc-year, as the text of its record."""

    name: str
    record: FileText


class BlocYear(FewUnknownKeys):
    """A bloc-year, each part as the text of its file or as plain JSON. Only the covenant is required."""

    model_config = _with_example()

    # Generated clients know it as a plain string, so the description has no null.
    covenant: FileText | SkipJsonSchema[None] = Field(
        default_factory=lambda: None, description="The text of `covenant.yaml`: the criteria and their rules."
    )
    registrations: FileText | None = Field(
        None, description="The text of `registrations.yaml`; without it, the units are those of the reports."
    )
    awards: FileText | None = Field(None, description="The text of `awards.yaml`: classes and awards.")
    # Some generators of clients require a field whose default is in the description; a factory is not.
    reports: Annotated[list[FileText], FEW_ERRORS] = Field(
        default_factory=list,
        description="Tables of figures or of tasks, each as CSV. Figures have the column `unit` and one for each"
        " measure, or the columns `unit,measure,value`. A criterion with `graded` is its own measure.",
    )
    links: FileText | None = Field(None, description="The text of `links.yaml`: figures taken from other years.")
    sources: Annotated[list[Source], FEW_ERRORS] = Field(
        default_factory=list, description="The years that `links` names."
    )
    stage: str | None = Field(None, description="Whose figures count; by default the last ones.")
    period: str | None = Field(
        None, description="The month, quarter or range to score, explain or record, such as `t3`; by default the year."
    )
    covenant_object: Values | None = Field(None, description="Instead of `covenant`: the same as an object.")
    registrations_object: Values | None = Field(None, description="Instead of `registrations`: the same as an object.")
    awards_object: Values | None = Field(None, description="Instead of `awards`: the same as an object.")
    links_object: Values | None = Field(None, description="Instead of `links`: the same as an object.")
    rows: Rows = Field(
        default_factory=list, description="Instead of `reports`: an object for each row, with its columns as keys."
    )
    language: Literal["vi", "en"] | None = Field(
        None,
        description="The language of `rows` in the answer. Without it, results and an account have none, and a form"
        " has `vi`.",
    )


class UnitOfYear(BlocYear):
    """A bloc-year, and one of its units."""

    model_config = _with_example(unit="xa-a")

    unit: Annotated[str, BeforeValidator(_key_as_text)] = Field(description="The id of the unit.")
    notes: bool = Field(default_factory=bool, strict=True, description="Whether to give the note on each figure.")


class Decision(BlocYear):
    """A bloc-year that is decided on."""

    model_config = _with_example(at="2026-12-31")

    at: Day | None = Field(None, description="The day of the decision.")
    previous: FileText | None = Field(None, description="The record that this one continues.")


class Proof(FewUnknownKeys, extra="forbid"):
    """A decision record to compute again."""

    record: FileText = Field(description="The text that `/record` answered with, unchanged.")
    previous: FileText | None = Field(None, description="The record that it must continue.")


class RecordText(BaseModel):
    """A decision record, as the text of its file."""

    record: str


class Amount(BaseModel):
    """A number."""

    exact: str = Field(description="An integer or a fraction, such as `25/3`.")
    decimal: str = Field(description="The same to six decimals, such as `8.333333`.")


class Points(BaseModel):
    """Points; while evidence is missing `value` is null and they lie from `low` to `high`."""

    value: Amount | None
    low: Amount | None
    high: Amount | None


class Part(BaseModel):
    """The points of a content, heading, criterion or period."""

    id: str
    points: Points
    # Generated clients have one class for all four, so what only some of them have is optional.
    bonus: Points | None = Field(None, description="Null for a period, like the fields after it.")
    penalty: Points | None = None
    status: Status | None = None
    stated: bool | None = Field(None, description="Whether the points were stated without figures.")
    applies: bool | None = None


class UnitResult(BaseModel):
    """The result of a unit."""

    unit: str
    title: Text
    bloc: str | None
    status: Status
    total: Points
    rank: int | None
    class_id: str | None
    awards: list[str]
    contents: list[Part]
    criteria: list[Part]
    periods: list[Part]
    missing: list[str]
    because: Text | None = Field(description="Why the unit is excluded or not classified.")
    rank_best: int | None = Field(description="The best rank that it can still get.")
    rank_worst: int | None
    tied_with: list[str]
    broken_by: str | None = Field(description="The tie-breaker that decided.")
    bonus: Points
    penalty: Points
    subtotals: list[Part] = Field(description="The points of each heading.")
    stated: list[str] = Field(description="The parts whose points were stated without figures.")
    vetoes: list[str] = Field(description="The lines whose veto applies.")
    open_vetoes: list[str] = Field(description="The lines whose veto a missing figure may still trigger.")


class RuleFingerprint(BaseModel):
    """A rule that was applied."""

    id: str
    fingerprint: str


class Receipt(BaseModel):
    """The engine's version, and digests of what it scored."""

    engine: str
    covenant: str
    reports: str
    rules: list[RuleFingerprint]


class PrintedColumn(BaseModel):
    """A column of points in the tables that papers print."""

    key: str = Field(description="An id, a period such as `@q1`, or a key such as `:total` or `1:rounding`.")
    kind: str = Field(description="`content`, `subtotal`, `criterion`, `step`, `total`, `included` or `period`.")
    content: str | None = Field(description="The content in whose table it stands; null for the ranking and periods.")
    title: str
    standard: str | None


class PrintedRow(BaseModel):
    """A unit in those tables. Its texts are for printing, and not for computing."""

    unit: str
    title: str
    bloc: str | None
    rank: str
    class_title: str | None
    awards: list[str]
    because: str | None = Field(description="Why the unit has no rank.")
    points: list[str] = Field(description="Its cells, in the order of `columns`.")


class Results(BaseModel):
    """The results of a bloc, best first, and the warnings that can affect them."""

    covenant: str
    edition: str
    stage: str
    period: str | None = Field(None, description="The part of the year that was scored; null for all of it.")
    illustrative: bool
    units: list[UnitResult]
    warnings: list[Diagnostic]
    receipt: Receipt
    columns: list[PrintedColumn] = Field(default_factory=list, description="Only if the request names a `language`.")
    rows: list[PrintedRow] = Field(default_factory=list, description="Likewise: the units in the order to print.")
    notes: list[str] = Field(default_factory=list, description="Likewise: what to print under the table.")


class VerifiedResults(Results):
    """Results as they were decided. `corrections` names later ones by which they would differ today."""

    corrections: list[str]


class Figure(BaseModel):
    """A figure or target that an entry rests on, and where it was reported."""

    name: str
    title: Text
    value: Text
    place: str | None
    target: bool


class Step(BaseModel):
    """What one entry of an account adds, and why."""

    id: str
    kind: str
    points: Points
    text: Text
    steps: list[Text]
    of: list[str] = Field(description="The ids of the content, criterion and line that it belongs to.")
    facts: list[Figure]


class Node(BaseModel):
    """A content or criterion of an account."""

    id: str
    title: Text
    standard: Amount
    points: Points


class FigureNote(BaseModel):
    """The note on a figure that a criterion rests on."""

    criterion: str
    measure: str
    title: Text
    note: str


class AccountRow(BaseModel):
    """A row of an account as people read it."""

    kind: str = Field(description="`content`, `subtotal`, `criterion`, `step` or `total`.")
    id: str
    depth: int
    title: str
    points: str = Field(description="As printed, and not for computing.")
    standard: str | None
    sentences: list[str]


class Explanation(BaseModel):
    """Every point of a unit: the entries add up to the total."""

    unit: str
    total: Points
    entries: list[Step]
    text: Text = Field(description="The account for people to read.")
    stage: str
    status: Status
    nodes: list[Node]
    subtotals: list[Part]
    warnings: list[Diagnostic]
    notes: list[FigureNote] = Field(default_factory=list, description="Only if the request asks for them.")
    rows: list[AccountRow] = Field(default_factory=list, description="Only if the request names a `language`.")


class FormField(BaseModel):
    """A figure to fill in, and the values that it takes."""

    key: str = Field(description="Its name in `rows`.")
    unit: str = Field(description="Such as `percent`, `count`, `money`, `points`, `date`, `yes_no` or `level`.")
    choices: list[str] = Field(description="The words to choose among; empty for a number or a day.")
    low: str | None = Field(description="The least value, such as `0.5` or `2026-01-01`; null for no limit.")
    high: str | None
    step: str | None = Field(description="The value must be a multiple of it.")
    decimals: int | None = Field(description="The most decimals that it may have.")


class FormRow(BaseModel):
    """A row of a form. Its texts are for printing, and empty where it has none."""

    kind: str = Field(description="`content`, `section`, `criterion`, `measure` or `remark`.")
    id: str = Field(description="The id of a content, heading or criterion.")
    title: str
    points: str = Field(description="The standard points of a content, heading or criterion.")
    target: str = Field(description="The target that the unit signed.")
    how: str = Field(description="The rule in words. That of a criterion ends with its documents.")
    documents: str = Field(description="The documents to hand in for a criterion, by themselves.")
    field: FormField | None = Field(description="Null unless `kind` is `measure`.")


class Form(BaseModel):
    """The figures that a unit is asked for, under their contents and criteria."""

    unit: str
    title: str = Field(description="The name of the unit.")
    rows: list[FormRow]
    warnings: list[Diagnostic]


class Published(BaseModel):
    """A publication. A later one of the same `round_id` replaces it."""

    id: int
    bloc: str
    edition: str
    round_id: int
    round_kind: str
    period: str
    published_at: datetime


class PublishedUnit(BaseModel):
    """The published result of a unit."""

    unit: str
    title: Text
    bloc: str | None
    rank: int | None
    total: Amount | None
    class_title: Text | None
    awards: list[Text]


class PublishedResults(Published):
    """A publication with its ranks and awards."""

    units: list[PublishedUnit]
