"""The shapes of the files: what may be written where, as attrs classes, and how cattrs reads them.

A field's name is its key in YAML, without a trailing underscore. Numbers, dates and words are exact
values here; settings and sources stay as written (`Free`), since only a rule knows them.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import date
from enum import StrEnum
from fractions import Fraction
from functools import cache, partial
from typing import TYPE_CHECKING, Annotated, Any, NewType, TypeVar, get_args, get_origin

import attrs
from attrs import evolve, field
from cattrs import Converter
from cattrs.errors import (
    AttributeValidationNote,
    BaseValidationError,
    ClassValidationError,
    ForbiddenExtraKeysError,
    IterableValidationError,
    IterableValidationNote,
)

from covenant_rules.files.covenant.converters import (
    to_limit,
    to_optional_plain,
    to_plain_tuple,
    to_rule_name,
    to_settings,
)
from covenant_rules.files.documents.values import Plain, Scalar
from covenant_rules.formula.quantity import ANY, Unit, as_decimal, number_from_text, parse_date
from covenant_rules.sheet.caps import CAPS, GAIN, LOSS, Cap
from covenant_rules.sheet.converters import (
    Items,
    freeze_items,
    to_number,
    to_optional_number,
    to_optional_numbers,
    to_optional_text,
    to_optional_texts,
    to_text,
    to_word,
)
from covenant_rules.sheet.covenant import (
    ALWAYS,
    Combine,
    Dates,
    Id,
    Method,
    NotApplicable,
    Period,
    Rounding,
    Slot,
    TaskList,
    Unknown,
    Weight,
    Whole,
)
from covenant_rules.text.diagnostics import (
    MOST_PROBLEMS,
    CovenantError,
    Diagnostic,
    NumberError,
    SpecError,
    diagnostic,
    unknown,
)
from covenant_rules.text.language import Text, word
from covenant_rules.text.value_classes import frozen

if TYPE_CHECKING:
    from covenant_rules.files.documents.problems import Document, PathKey, Problems


if TYPE_CHECKING:
    Free = Plain  # as it was written
else:
    Free = NewType("Free", object)  # the same under a name that cattrs can see

# Types with a mark: an editor is told what it means, and a sheet is held to it when it is resolved.
T = TypeVar("T")
Some = Annotated[Items[T], "not empty"]
Amount = Annotated[Fraction, "not below zero"]
RuleName = Annotated[str, "rule"]


@frozen
class Ranking:
    """How ranks are taken: `precision` is `exact`, `rounded`, or a number of decimals."""

    method: Method
    precision: str = field(converter=to_word)
    ties: str
    tie_breakers: tuple[Free, ...] = field(default=(), converter=to_plain_tuple)


def caps_shape(name: str, caps: Mapping[str, Cap]) -> type:
    """Return a shape with a key for each of *caps*; `net_low` and `net_high` are keys of one called `net`."""
    marks = {GAIN: Amount, LOSS: Annotated[Fraction, "not above zero"]}
    fields: dict[str, Any] = {}
    for key in dict.fromkeys(cap.partition("_")[0] for cap in caps):
        inner = {
            cap.removeprefix(f"{key}_"): caps[cap] for cap in caps if cap.startswith(f"{key}_")
        }
        kind: Any = caps_shape(key, inner) if inner else marks.get(caps[key].allowed, Fraction)
        fields[key] = attrs.field(default=None, type=kind | None, converter=to_optional_number)
    return attrs.make_class(name.title(), fields, frozen=True, kw_only=True)


if TYPE_CHECKING:

    @frozen(kw_only=True)
    class Net:
        """The limits of bonus less penalty."""

        high: Fraction | None = field(default=None, converter=to_optional_number)
        low: Fraction | None = field(default=None, converter=to_optional_number)

    @frozen(kw_only=True)
    class Limits:
        """The caps of a criterion, a content or the covenant; at run time it is made from `CAPS`."""

        bonus: Fraction | None = field(default=None, converter=to_optional_number)
        penalty: Fraction | None = field(default=None, converter=to_optional_number)
        net: Net | None = None
        ceiling: Fraction | None = field(default=None, converter=to_optional_number)
        floor: Fraction | None = field(default=None, converter=to_optional_number)

else:
    Limits = caps_shape("limits", CAPS)
    Net = get_args(attrs.fields(Limits).net.type)[0]


@frozen(field_transformer=freeze_items)
class Measure:
    """A figure that units report, or that is computed from other measures.

    >>> from covenant_rules import model
    >>> rate = model.Measure("Tỷ lệ đúng hạn", model.Unit.PERCENT, low=0, high=100)
    """

    title: Text = field(converter=to_text)
    unit: Unit | None = None
    low: str | None = field(default=None, converter=to_limit)
    high: str | None = field(default=None, converter=to_limit)
    decimals: int | None = None
    names: Items[str] = ()
    merge: str | None = None
    from_: Free | None = field(default=None, converter=to_optional_plain)
    juror: Free | None = field(default=None, converter=to_optional_plain)


@frozen(field_transformer=freeze_items)
class Line:
    """One rule applied to evidence, or a group of lines (`best_of`, `mean`, `sum`).

    >>> import covenant_rules as cr
    >>> late = cr.Line(penalty="core.per_case", with_={"each": 2}, from_={"count": "late"})
    """

    award: RuleName | None = field(default=None, converter=to_rule_name)
    bonus: RuleName | None = field(default=None, converter=to_rule_name)
    penalty: RuleName | None = field(default=None, converter=to_rule_name)
    veto: RuleName | None = field(default=None, converter=to_rule_name)
    best_of: Some[Line] | None = None
    mean: Some[Line] | None = None
    sum: Some[Line] | None = None
    id: Id | None = None
    title: Text | None = field(default=None, converter=to_optional_text)
    points: Fraction | None = field(default=None, converter=to_optional_number)
    with_: dict[str, Free] | None = field(default=None, converter=to_settings)
    from_: dict[str, Free] | None = field(default=None, converter=to_settings)
    round_to: Weight | None = field(default=None, converter=to_optional_number)
    at_most: Amount | None = field(default=None, converter=to_optional_number)
    only_if: str | None = None
    when_missing: Unknown | None = None
    when_invalid: Unknown | None = None
    weight: Weight | None = field(default=None, converter=to_optional_number)
    valid: Dates = ALWAYS
    source: str | None = None


@frozen(field_transformer=freeze_items)
class Criterion:
    """A scored item; one line may be written flat, as `rule`, `with` and `from`.

    Where somebody gives the points, *graded* says in which steps, and nothing else is written. One that is scored
    *like* an earlier criterion writes only what differs, and under `from` its own measures for those of the other.
    One that holds *criteria* is a heading: it shows their subtotal.

    >>> import covenant_rules as cr
    >>> cr.Criterion("1.1", "Dự họp", 4, graded=1).points
    Fraction(4, 1)
    """

    id: Id
    title: Text = field(converter=to_text)
    points: Amount = field(converter=to_number)
    registered: Slot | None = None
    graded: Weight | None = field(default=None, converter=to_optional_number)
    like: Id | None = None
    rule: RuleName | None = field(default=None, converter=to_rule_name)
    with_: dict[str, Free] | None = field(default=None, converter=to_settings)
    from_: dict[str, Free] | None = field(default=None, converter=to_settings)
    round_to: Weight | None = field(default=None, converter=to_optional_number)
    lines: Some[Line] | None = None
    combine: Combine | None = None
    weight: Weight | None = field(default=None, converter=to_optional_number)
    limits: Limits | None = None
    not_applicable: NotApplicable | None = None
    when_missing: Unknown | None = None
    when_invalid: Unknown | None = None
    owner: str | None = None
    source: str | None = None
    criteria: Some[Criterion] | None = None


@frozen(field_transformer=freeze_items)
class Content:
    """A top-level group of criteria.

    >>> import covenant_rules as cr
    >>> cr.Content("1", "Hoạt động", 4, [cr.Criterion("1.1", "Dự họp", 4, graded=1)]).points
    Fraction(4, 1)
    """

    id: Id
    title: Text = field(converter=to_text)
    points: Fraction = field(converter=to_number)
    criteria: Some[Criterion]
    combine: Combine | None = None
    weight: Weight | None = field(default=None, converter=to_optional_number)
    limits: Limits | None = None
    not_applicable: NotApplicable | None = None
    when_missing: Unknown | None = None
    source: str | None = None


@frozen(field_transformer=freeze_items)
class Covenant:
    """A whole `covenant.yaml`."""

    covenant: Id
    edition: str
    title: Text = field(converter=to_text)
    rounding: Rounding
    ranking: Ranking
    contents: Some[Content]
    source: str | None = None
    scale: Fraction | None = field(default=None, converter=to_optional_number)
    year: Dates = ALWAYS
    registration_due: date | None = None
    combine: Combine | None = None
    limits: Limits | None = None
    when_missing: Unknown | None = None
    periods: Items[Period] = ()
    tasks: dict[str, TaskList] | None = None
    corrects: dict[str, str] | None = None
    posts: Mapping[str, Items[Id]] | None = None
    measures: dict[str, Measure] | None = None


@frozen(field_transformer=freeze_items)
class Filling:
    """What a unit registered for one slot; a single line may be written flat."""

    title: Text | None = field(default=None, converter=to_optional_text)
    rule: RuleName | None = field(default=None, converter=to_rule_name)
    with_: dict[str, Free] | None = field(default=None, converter=to_settings)
    from_: dict[str, Free] | None = field(default=None, converter=to_settings)
    round_to: Weight | None = field(default=None, converter=to_optional_number)
    lines: Some[Line] | None = None
    combine: Combine | None = None
    when_missing: Unknown | None = None
    when_invalid: Unknown | None = None


@frozen(field_transformer=freeze_items)
class Registration:
    """One unit with what it signed."""

    unit: Id
    title: Text = field(converter=to_text)
    ranked: bool = True
    because: str | None = None
    signed: date | None = None
    profile: str | None = None
    slots: dict[str, Filling] | None = None
    targets: dict[str, dict[str, Free]] | None = field(default=None, converter=to_settings)
    active: Dates = ALWAYS
    merged_from: Items[Id] = ()
    former_names: Mapping[str, Text] | None = field(default=None, converter=to_optional_texts)
    shares: Mapping[str, Fraction] | None = field(default=None, converter=to_optional_numbers)
    bloc: str | None = None
    post: Free | None = field(default=None, converter=to_optional_plain)


@frozen(field_transformer=freeze_items)
class Registrations:
    """A whole `registrations.yaml`; its measures are those that only slots need."""

    covenant: Id
    units: Items[Registration]
    measures: dict[str, Measure] | None = None


S = TypeVar("S")


def made(kind: type[S], shape: object, **own: Any) -> S:
    """Return the value of *kind* that *shape* writes: fields of one name are taken over, *own* ones are given.

    What is not written, and None, is left to the defaults of *kind*.
    """
    written = {one.name: getattr(shape, one.name, None) for one in keys(kind).values()} | own
    return kind(**{name: value for name, value in written.items() if value is not None})


Hooks = Callable[[Converter], None]
IDENTIFIER = re.compile(r"[A-Za-z0-9_][A-Za-z0-9_.\-]*", re.ASCII)
LONGEST_ID = 80
MOST_DECIMALS = 18
MOST_COUNTED = 1_000_000


def keys(shape: type) -> dict[str, attrs.Attribute[Any]]:
    """Return the fields of a shape by the keys under which they are written."""
    named = {"first": "from", "last": "to"} if shape is Dates else {}
    return {named.get(one.name, one.name.rstrip("_")): one for one in attrs.fields(shape)}


def structure(
    document: Document, shape: type[S], problems: Problems, more: Hooks | None = None
) -> S | None:
    """Return *document* in *shape*, or None with all that is wrong added to *problems*.

    *more* teaches the converter types that only this file has.
    """
    try:
        return _converter(more).structure(document.value, shape)
    except (BaseValidationError, CovenantError) as error:
        for path, key, found in _leaves(error, ()):
            missing = found.values.get("missing") or found.values.get("key")
            place = problems.places.cells.get((*path, missing.vi)) if missing else None
            place = place or problems.places.of(path, key=key)
            told = problems.places.unwritten(found, path) if key else found
            problems.found.append(problems.places.headed(evolve(told, span=place)))
        return None


def _leaves(error: BaseException, path: PathKey) -> Iterator[tuple[PathKey, bool, Diagnostic]]:
    """Yield each error of a tree of them: its path, whether the key is at fault, the diagnostic."""
    if isinstance(error, BaseValidationError):
        names = (
            {one.name: key for key, one in keys(error.cl).items()} if attrs.has(error.cl) else {}
        )
        for inner in error.exceptions:
            yield from _leaves(inner, (*path, *_step(inner, names)))
    elif isinstance(error, ForbiddenExtraKeysError):
        for key in sorted(error.extra_fields):
            yield (*path, key), True, unknown("E203", None, key=key, known=keys(error.cl))
    elif isinstance(error, CovenantError):
        yield from ((path, False, found) for found in error.diagnostics)
    elif isinstance(error, KeyError):  # cattrs notes the missing key as the last step
        key, kinds = error.args[0], [getattr(note, "type", None) for note in error.__notes__]
        if any("stated" in getattr(kind, "__metadata__", ()) for kind in kinds):
            yield path[:-1], True, diagnostic("E878", missing=key, why=word(f"files.why_{key}"))
        else:
            yield path[:-1], False, diagnostic("E202", key=key)
    else:
        raise error


def _step(error: BaseException, names: Mapping[str, str]) -> PathKey:
    """Return the step of the path that cattrs noted on an error."""
    for note in getattr(error, "__notes__", ()):
        if isinstance(note, AttributeValidationNote):
            return (names[note.name],)
        if isinstance(note, IterableValidationNote):
            return (note.index,)
    return ()


def _refuse(value: Plain, wanted: str) -> SpecError:
    found = "wanted_mapping" if isinstance(value, dict) else "wanted_value"
    found = "list" if isinstance(value, list) else found
    return SpecError(
        diagnostic("E201", found=word(f"files.{found}"), wanted=word(f"files.wanted_{wanted}"))
    )


def _scalar(value: Plain) -> Scalar:
    if not isinstance(value, Scalar):
        raise _refuse(value, "value")
    return value


def text_of(value: Plain, _: object = None) -> str:
    """Return the text of a value.

    Raises:
        SpecError: it is a list or a mapping, or says nothing.
    """
    scalar = _scalar(value)
    if scalar.is_null or not scalar.text.strip():
        raise SpecError(diagnostic("E210"))
    return scalar.text


def _id(value: Plain, _: object) -> str:
    text = text_of(value)
    if not IDENTIFIER.fullmatch(text) or len(text) > LONGEST_ID:
        raise SpecError(diagnostic("E211", id=text[:LONGEST_ID]))
    return text


def _number(value: Plain, _: object = None) -> Fraction:
    scalar = _scalar(value)
    if scalar.quoted:
        raise NumberError(diagnostic("E212", value=scalar.text))
    return number_from_text(as_decimal(scalar.text, ANY))


def _whole(limit: int, value: Plain, _: object) -> int:
    number = _number(value)
    if number.denominator != 1 or not 0 <= number <= limit:
        raise NumberError(diagnostic("E213", value=_scalar(value).text, limit=limit))
    return int(number)


def _boolean(value: Plain, _: object) -> bool:
    scalar = _scalar(value)
    if scalar.quoted or scalar.text not in ("true", "false"):
        raise SpecError(diagnostic("E214", value=scalar.text))
    return scalar.text == "true"


def _date(value: Plain, _: object) -> date:
    text = _scalar(value).text
    try:
        return date.fromisoformat(text)
    except ValueError:
        return parse_date(text)


def _bilingual(value: Plain, _: object) -> Text:
    """Return a text in both languages; what is written in one alone stands for the other too."""
    if isinstance(value, Scalar):
        return Text.same(text_of(value))
    if not isinstance(value, dict) or not value or not set(value) <= {"vi", "en"}:
        raise SpecError(diagnostic("E215"))
    said = {language: text_of(text) for language, text in value.items()}
    either = next(iter(said.values()))
    return Text(vi=said.get("vi", either), en=said.get("en", either))


def _word(value: Plain, kind: type[StrEnum]) -> StrEnum:
    text, words = _scalar(value).text, [member for member in kind if member is not Unit.ANY]
    if text not in words:
        raise SpecError(unknown("E216", None, word=text, words=words))
    return kind(text)


_HOOKS: tuple[tuple[Any, Callable[[Any, Any], Any]], ...] = (
    (str, text_of),
    (Id, _id),
    (Fraction, _number),
    (int, partial(_whole, MOST_DECIMALS)),
    (Whole, partial(_whole, MOST_COUNTED)),
    (bool, _boolean),
    (date, _date),
    (Text, _bilingual),
    (StrEnum, _word),
    (Free, lambda value, _: value),
)


@cache
def _converter(more: Hooks | None) -> Converter:
    """Return what structures plain values; cattrs gathers every error with the way to it."""
    converter = Converter(forbid_extra_keys=True)
    for kind, hook in _HOOKS:
        converter.register_structure_hook(kind, hook)
    for held, origins in ((list, (tuple,)), (dict, (dict, Mapping))):
        converter.register_structure_hook_factory(partial(_is_a, origins), partial(_several, held))
    converter.register_structure_hook_factory(lambda t: attrs.has(t) and t is not Text, shape_hook)
    converter.register_structure_hook_func(
        lambda kind: hasattr(kind, "parse"), lambda value, kind: kind.parse(text_of(value))
    )
    if more is not None:
        more(converter)
    return converter


def _is_a(origins: Sequence[Any], kind: object) -> bool:
    return get_origin(kind) in origins


def _several(held: type, kind: Any, converter: Converter) -> Any:
    """Return a hook for a list or a mapping: like that of cattrs, but it ends after too many errors."""
    inner = get_args(kind)[0 if held is list else 1]

    def hook(value: Plain, _: Any) -> Any:
        if not isinstance(value, held):
            raise _refuse(value, "list" if held is list else "mapping")
        steps: Any = value.items() if isinstance(value, dict) else enumerate(value)  # type: ignore[arg-type]
        found, failed = {}, []
        for step, one in steps:
            try:
                found[step] = converter.structure(one, inner)
            except Exception as error:  # noqa: BLE001  (gathered: each becomes a diagnostic)
                note = IterableValidationNote(f"at {step}", step, inner)
                error.__notes__ = [*getattr(error, "__notes__", ()), note]
                failed.append(error)
                if len(failed) > MOST_PROBLEMS:
                    break
        if failed:
            raise IterableValidationError("items", failed, kind)
        return tuple(found.values()) if held is list else found

    return hook


def shape_hook(kind: Any, converter: Converter) -> Any:
    """Return what structures a mapping as the attrs class *kind*, key by key.

    cattrs could generate it, but compiling that code takes longer than reading a covenant.
    """
    attrs.resolve_types(kind)
    fields = keys(kind)

    def hook(value: Plain, _: Any) -> Any:
        if not isinstance(value, dict):
            raise _refuse(value, "mapping")
        arguments = {}
        errors: list[Exception] = []
        for key, attribute in fields.items():
            if key not in value and attribute.default is not attrs.NOTHING:
                continue
            wanted: Any = attribute.type
            try:
                arguments[attribute.alias or attribute.name] = converter.structure(
                    value[key], wanted
                )
            except Exception as error:  # noqa: BLE001  (gathered: each becomes a diagnostic)
                error.add_note(AttributeValidationNote(f"at {key}", attribute.name, wanted))
                errors.append(error)
        if extra := value.keys() - fields.keys():
            errors.append(ForbiddenExtraKeysError("", kind, extra))
        if errors:
            raise ClassValidationError("keys", errors, kind)
        return kind(**arguments)

    return hook
