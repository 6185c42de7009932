"""The shape of `awards.yaml`: its parts are the values of a policy, and conditions are read here."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from attrs import field

from covenant_rules.files.covenant.shapes import shape_hook, text_of
from covenant_rules.files.documents.values import Plain, Scalar
from covenant_rules.formula.quantity import number_from_text
from covenant_rules.formula.table import Band
from covenant_rules.sheet import conditions, policy
from covenant_rules.sheet.converters import Items, freeze_items, to_band, to_text
from covenant_rules.sheet.covenant import Id, Stated, Whole
from covenant_rules.text.diagnostics import (
    NumberError,
    SpecError,
    diagnostic,
    did_you_mean,
    unknown,
)
from covenant_rules.text.language import Text
from covenant_rules.text.value_classes import frozen

if TYPE_CHECKING:
    from cattrs import Converter


@frozen(field_transformer=freeze_items)
class Election:
    """An office that a ballot fills.

    >>> from covenant_rules import model
    >>> head = model.Election("truong", "Khối trưởng", "bau", seats=1, ties=model.Ties.UNDECIDED)
    """

    id: Id
    title: Text = field(converter=to_text)
    ballot: policy.BallotId
    seats: Whole
    ties: Stated[policy.Ties]
    when: Items[conditions.Condition] = ()
    source: str | None = None

    @property
    def office(self) -> policy.Office:
        """The office as an award: those who passed the ballot have it, the most votes first."""
        seats = policy.Places(self.seats)
        quota = policy.Quota(
            policy.Order.VOTES, self.ties, policy.LOST, at_most=seats, ballot=self.ballot
        )
        when = (conditions.Marked("passed", (self.ballot,)), *self.when)
        return policy.Office(self.id, self.title, when, quota, source=self.source)


@frozen(field_transformer=freeze_items)
class Awards:
    """A whole `awards.yaml`.

    >>> from covenant_rules import model
    >>> classes = [model.ClassRule("dat", "Đạt", ">= 50"), model.ClassRule("kem", "Kém", "< 50")]
    >>> awards = model.Awards("khoi-xa", model.Compare.ROUNDED, classes=classes)
    """

    covenant: Id
    compare: Stated[policy.Compare]
    source: str | None = None
    classes: Items[policy.ClassRule] = ()
    vetoed: str | None = None
    vetoes: Items[policy.Named] = ()
    unclassified: Items[policy.Unclassified] = ()
    conditions: Items[policy.Named] = ()
    awards: Items[policy.AwardRule] = ()
    elections: Items[Election] = ()
    ballots: Items[policy.Ballot] = ()
    reports: Items[policy.Due] = ()
    shares: Items[policy.ShareRule] = ()
    withdrawal: policy.Below | None = None
    disqualification: policy.Below | None = None
    facts: policy.Facts | None = None


def awards_hooks(converter: Converter) -> None:
    """Teach *converter* what only awards have: conditions, bands of points, and quotas without a limit."""
    converter.register_structure_hook(conditions.Condition, lambda value, _: _condition(value))
    converter.register_structure_hook(policy.Places, lambda value, _: _places(value))
    converter.register_structure_hook(Band, lambda value, _: _band(value))
    quota = shape_hook(policy.Quota, converter)

    def limited(value: Plain, kind: Any) -> Any:
        match value:
            case {"at_most": Scalar(policy.NONE), **others} if not others:  # in quotes or not
                return None
        return quota(value, kind)

    converter.register_structure_hook(policy.Quota, limited)


MEASURED = ("rank", "points", "percent", "weakest", "measure", "months")
NAMED = (
    "registered", "violation", "veto", "reported", "group", "class", "award", "passed", "holds",
)  # fmt: skip
KINDS = (*MEASURED, *NAMED, "earlier", "leader", "not", "any", "all", "unit")


def _condition(value: Plain) -> conditions.Condition:  # noqa: C901, PLR0912  (one case for each kind)
    """Return the condition that *value* writes, a pair of a kind and what it asks for.

    ```yaml
    when:
      - rank: 1
      - points: {of: "1", is: ">= 650"}
      - not: {violation: any}
    ```

    Raises:
        SpecError: it cannot be read.
    """
    kind, inner = "", value
    if isinstance(value, dict) and len(value) == 1:
        ((kind, inner),) = value.items()
    match kind, inner:
        case "not", part:
            return conditions.Not(_condition(part))
        case "unit", part:
            return conditions.OfUnit(_condition(part))
        case "any" | "all", [_, *_] as parts:
            read = tuple(map(_condition, parts))
            return conditions.AnyOf(read) if kind == "any" else conditions.AllOf(read)
        case "leader", Scalar("true" | "false" as said):
            leads = conditions.Marked("leader", (conditions.ANY,))
            return leads if said == "true" else conditions.Not(leads)
        case "earlier", {"award": Scalar(award), **ways} if len(ways) == 1:
            ((way, years),) = ways.items()
            if way in ("running", "within") and re.fullmatch("[1-9]", _text(years)):
                return conditions.Held(award, int(_text(years)), every=way == "running")
        case "earlier", {"award": Scalar(award), "within": years, "times": times, **more}:
            counts = (_text(times), _text(years))
            if (
                not more
                and re.fullmatch("[1-9] [1-9]", " ".join(counts))
                and counts[0] <= counts[1]
            ):
                return conditions.Held(award, int(counts[1]), every=False, times=int(counts[0]))
        case "rank" | "points" | "months", Scalar() as band:
            return conditions.Measured(kind, _band(band))
        case "measure", {"of": Scalar(name), "over": Scalar(way), "is": band, **more} if not more:
            return conditions.Measured(kind, _band(band), _over_the_year(name, way))
        case "points" | "percent" | "weakest" | "measure", {
            "of": Scalar(node),
            "is": Scalar() as band,
            **more,
        } if not more:
            return conditions.Measured(kind, _band(band), node)
        case _, named if kind in NAMED:
            names = named if isinstance(named, list) else [named]
            texts = tuple(
                text for one in names if (text := _text(one).strip()) not in ("", "…", "null")
            )
            if texts and len(texts) == len(names):
                return conditions.Marked(kind, texts)
    near = did_you_mean(kind, KINDS)
    raise SpecError(diagnostic("E877", kinds=", ".join(KINDS), suggestion=near))


def _over_the_year(measure: str, way: str) -> str:
    if way not in conditions.WAYS_OVER_THE_YEAR:
        raise SpecError(unknown("E216", None, word=way, words=conditions.WAYS_OVER_THE_YEAR))
    return f"{measure}{conditions.OVER_THE_YEAR}{way}"


def _band(value: Plain) -> Band:
    return to_band(text_of(value))


def _places(value: Plain) -> policy.Places:
    """Return how many places *value* writes.

    Raises:
        NumberError: it is no whole number.
    """
    number = number_from_text(text_of(value))
    if number.denominator != 1 or number < 0:
        raise NumberError(diagnostic("E151", value=text_of(value)))
    return policy.Places(int(number))


def _text(value: object) -> str:
    return value.text if isinstance(value, Scalar) else "…"
