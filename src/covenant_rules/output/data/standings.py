"""Results as JSON for programs, the same text for the same result.

Exact numbers are strings, since a number of JSON is a float to most programs.
"""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from fractions import Fraction
from typing import TYPE_CHECKING, Any

from attrs import fields, has

from covenant_rules.awards.conclude import Conclusions, conclude
from covenant_rules.awards.evaluate import State
from covenant_rules.formula.interval import Interval
from covenant_rules.scoring.scorecard import STATUSES_WITH_KNOWN_TOTAL, Earned, Scorecard
from covenant_rules.scoring.subtotals import subtotals
from covenant_rules.text.language import Language, Text, exact_text
from covenant_rules.text.progress import track_progress

if TYPE_CHECKING:
    from covenant_rules.awards.reasons import Verdict
    from covenant_rules.scoring.standing import Position, Standings
    from covenant_rules.text.diagnostics import Diagnostic

_LISTED = ("stated", "missing", "vetoes", "open_vetoes", "because")
MAX_TIE_LISTED = 50


def json_document(document: object) -> str:
    """Return plain data as a JSON document."""
    return json.dumps(document, ensure_ascii=False, indent=2) + "\n"


def to_plain_data(value: object, *without: str, **named: str) -> Any:
    """Return a frozen value as plain data.

    Of its own fields those *without* are left out, and those *named* have another name.
    """
    match value:
        case Fraction():
            return exact_text(value)
        case Text():
            return {"vi": value.vi, "en": value.en}
        case Interval():
            ends = {"low": to_plain_data(value.low), "high": to_plain_data(value.high)}
            return ends if value.exact is None else exact_text(value.exact)
        case Mapping():
            return {str(key): to_plain_data(one) for key, one in value.items()}
        case str():
            return str(value)
        case Sequence():
            return [to_plain_data(one) for one in value]
    kind: Any = type(value)
    if not has(kind):
        return value
    own = (one.name for one in fields(kind) if one.name not in without)
    return {named.get(name, name): to_plain_data(getattr(value, name)) for name in own}


def _ends(interval: Interval) -> dict[str, Any]:
    return {"low": to_plain_data(interval.low), "high": to_plain_data(interval.high)}


def json_text(standings: Standings, _language: Language = "vi") -> str:
    """Return the standings as one JSON document; it holds both languages."""
    return json_document(standings_data(standings))


def standings_data(standings: Standings) -> dict[str, Any]:
    """Return the standings as plain data: every unit with its points, its rank, its class and awards."""
    covenant, found = standings.covenant, conclude(standings)
    classes, awards = found.classes, defaultdict[str, list[str]](list)
    for award in found.awards:
        awards[award.unit].append(award.name)
    return {
        "covenant": covenant.id,
        "edition": covenant.edition,
        "stage": standings.stage,
        "illustrative": standings.bloc.illustrative,
        "units": [
            _unit(result.card, result.position)
            | {"class": classes.get(result.card.unit), "awards": awards[result.card.unit]}
            for result in track_progress(standings, "results")
        ],
        "receipt": to_plain_data(standings.receipt),
    }


def _unit(card: Scorecard, position: Position) -> dict[str, Any]:
    return {
        "unit": card.unit,
        "title": to_plain_data(card.title),
        "status": str(card.status),
        "total": to_plain_data(card.total.exact)
        if card.status in STATUSES_WITH_KNOWN_TOTAL
        else None,
        **_ends(card.total),
        "rank": position.rank,
        "rank_best": position.best,
        "rank_worst": position.worst,
        "tied_with": list(_tied_with(position)),
        "broken_by": position.broken_by,
        "bonus": to_plain_data(card.bonus.exact),
        "penalty": to_plain_data(card.penalty.exact),
        "contents": {
            node: to_plain_data(score.points.exact) for node, score in card.contents.items()
        },
        "content_ranges": {
            node: _ends(score.points)
            for node, score in card.contents.items()
            if score.points.exact is None
        },
        "criteria": {node: _criterion(score) for node, score in card.criteria.items()},
        **_subtotals(card),
        **({"bloc": card.bloc} if card.bloc else {}),
        **({"periods": _periods(card)} if card.filled.periods else {}),
        **{name: to_plain_data(getattr(card, name)) for name in _LISTED},
    }


def _tied_with(position: Position) -> tuple[str, ...]:
    """Return the others of a tie; in a large one only the first names all, and each of them the first."""
    if len(position.tied) <= MAX_TIE_LISTED or position.unit == position.tied[0]:
        return position.tied_with
    return position.tied[:1]


def _periods(card: Scorecard) -> dict[str, Any]:
    return {
        name: None if total is None else {"total": to_plain_data(total.exact), **_ends(total)}
        for name, total in card.periods.items()
    }


def _subtotals(card: Scorecard) -> dict[str, Any]:
    """Return the key `subtotals`, which only a covenant with nested criteria has."""
    sums = {
        heading: {"points": to_plain_data(points.exact), **_ends(points)}
        for heading, points in subtotals(card).items()
    }
    return {"subtotals": sums} if sums else {}


def _criterion(score: Earned) -> dict[str, Any]:
    return {
        "points": to_plain_data(score.points.exact),
        "bonus": to_plain_data(score.bonus.exact),
        "penalty": to_plain_data(score.penalty.exact),
        "status": str(score.status),
        **(_ends(score.points) if score.points.exact is None else {}),
        **({"stated": True} if score.stated else {}),
        **({} if score.applies else {"applies": False}),
    }


def diagnostics_json(found: Iterable[Diagnostic]) -> str:
    """Return diagnostics as JSON text, with their places, in both languages."""
    return json_document([one.to_dict() for one in found])


def awards_json(found: Conclusions, chosen: Verdict | None = None) -> str:
    """Return what was concluded as JSON text, or the one decision that was *chosen*."""
    return json_document(conclusions_data(found) if chosen is None else _verdict(chosen))


def conclusions_data(found: Conclusions) -> dict[str, Any]:
    """Return every decision that is not refused, and what was asked of it."""
    standings, policy = found.standings, found.policy
    return {
        "covenant": standings.covenant.id,
        "edition": standings.covenant.edition,
        "stage": standings.stage,
        "illustrative": standings.bloc.illustrative or policy.year.illustrative,
        "decisions": [_verdict(one) for one in found.verdicts if one.state is not State.REFUSED],
        "classes": dict(found.classes),
        "conflicts": to_plain_data(found.conflicts),
        "shares": [
            {
                "share": one.rule.id,
                "state": str(one.state),
                "part": one.part,
                "whole": one.whole,
                "needed": exact_text(one.rule.non_leaders.least),
                "strict": one.rule.non_leaders.strict,
            }
            for one in found.shares
        ],
        "policy": policy.digest,
        "engines": list(found.engines),
        "alone": None if found.alone is None else to_plain_data(Text.each(found.alone.message)),
    }


def _verdict(one: Verdict) -> dict[str, Any]:
    return {
        **to_plain_data(one, "reasons", name="award", who="unit"),
        "reasons": [
            {
                "asks": to_plain_data(reason.says),
                "state": str(reason.state),
                "facts": [
                    {
                        "kind": fact.what,
                        "says": to_plain_data(fact.says),
                        "source": fact.source or None,
                    }
                    for fact in reason.facts
                ],
                "change": to_plain_data(reason.change),
            }
            for reason in one.reasons
        ],
    }


def awards_record_data(found: Conclusions) -> dict[str, Any]:
    """Return what a decision record holds: who gets what, and what is open.

    Reasons are told anew by whoever recomputes the record, so that it outlives a better explanation.
    """
    return {
        "decisions": [
            {"sort": one.sort, "award": one.name, "unit": one.who, "state": str(one.state)}
            for one in found.verdicts
            if one.state is not State.REFUSED
        ],
        "conflicts": [
            f"{one.award}: {len(one.registered)} > {one.places}" for one in found.conflicts
        ],
        "shares": [f"{one.rule.id}: {one.part}/{one.whole} {one.state}" for one in found.shares],
    }
