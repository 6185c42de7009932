"""Results as JSON for programs, the same text for the same result.

Exact numbers are strings, since a number of JSON is a float to most programs.
"""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from fractions import Fraction
from typing import Any

from attrs import fields, has

from covenant_rules._common.diagnostics import Diagnostic
from covenant_rules._common.language import Language, Text, exact_text
from covenant_rules._common.progress import track_progress
from covenant_rules._engine.awards.conclude import Conclusions, conclude
from covenant_rules._engine.awards.decided_terms import classes_by_term
from covenant_rules._engine.awards.evaluate import State
from covenant_rules._engine.awards.reasons import Verdict
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.scoring.periods import scored_term
from covenant_rules._engine.scoring.scorecard import STATUSES_WITH_KNOWN_TOTAL, Earned, Scorecard
from covenant_rules._engine.scoring.standing import Position, Result, Standings
from covenant_rules._engine.scoring.subtotals import subtotals

_LISTED = ("stated", "missing", "vetoes", "open_vetoes", "because")
MAX_TIE_LISTED = 50


def json_document(document: object) -> str:
    """Return plain data as a JSON document."""
    return json.dumps(document, ensure_ascii=False, indent=2) + "\n"


def to_plain_data(value: object, *without: str, **renamed: str) -> Any:
    """Return a value as the dicts, lists and strings of JSON; an attrs value becomes a dict of its fields.

    Of that outermost dict, the fields named in *without* are left out, and those in *renamed* get another key.
    """
    match value:
        case Fraction():
            return exact_text(value)
        case Text():
            return {"vi": value.vi, "en": value.en}
        case Interval():
            return _ends(value) if value.exact is None else exact_text(value.exact)
        case Mapping():
            return {str(key): to_plain_data(item) for key, item in value.items()}
        case str():
            return str(value)  # also of a `StrEnum`
        case Sequence():
            return [to_plain_data(item) for item in value]
    cls: Any = type(value)
    if not has(cls):  # no attrs class, so a number, a bool or None
        return value
    names = (field.name for field in fields(cls) if field.name not in without)
    return {renamed.get(name, name): to_plain_data(getattr(value, name)) for name in names}


def _ends(interval: Interval) -> dict[str, Any]:
    return {"low": to_plain_data(interval.low), "high": to_plain_data(interval.high)}


def json_text(standings: Standings, _language: Language = "vi") -> str:
    """Return the standings as one JSON document; it holds both languages."""
    return json_document(standings_data(standings))


def standings_data(standings: Standings) -> dict[str, Any]:
    """Return the standings as plain data: every unit with its points, its rank, its class and awards."""
    covenant = standings.covenant
    conclusions = conclude(standings)
    classes = conclusions.classes
    awards = defaultdict[str, list[str]](list)
    for award in conclusions.awards:
        awards[award.unit].append(award.name)
    return {
        "covenant": covenant.id,
        "edition": covenant.edition,
        "stage": standings.stage,
        **_period(standings),
        "illustrative": standings.bloc.illustrative,
        "units": [
            _unit(result)
            | {"class": classes.get(result.card.unit), "awards": awards[result.card.unit]}
            for result in track_progress(standings, "results")
        ],
        "receipt": to_plain_data(standings.receipt),
    }


def _period(standings: Standings) -> dict[str, str]:
    """Return the key `period`, which only the documents of a part of the year have."""
    term = scored_term(standings.covenant)
    return {} if term is None else {"period": term.name}


def _unit(result: Result) -> dict[str, Any]:
    """Return a unit's results. Points that are still open are None, and their range stands beside them."""
    card, position = result.card, result.position
    has_total = card.status in STATUSES_WITH_KNOWN_TOTAL
    return {
        "unit": card.unit,
        "title": to_plain_data(card.title),
        "status": str(card.status),
        "total": to_plain_data(card.total.exact) if has_total else None,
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
        **({"periods": _periods(result)} if card.filled.periods else {}),
        **{name: to_plain_data(getattr(card, name)) for name in _LISTED},
    }


def _tied_with(position: Position) -> tuple[str, ...]:
    """Return the other units of a tie. In a large one, only the first lists them all; the others name the first."""
    if len(position.tied) <= MAX_TIE_LISTED or position.unit == position.tied[0]:
        return position.tied_with
    return position.tied[:1]


def _periods(result: Result) -> dict[str, Any]:
    """Return the total of each period, quarter and half-year, with its `class` if it has one."""
    card = result.card
    periods: dict[str, Any] = {
        name: None if total is None else {"total": to_plain_data(total.exact), **_ends(total)}
        for name, total in card.periods.items()
    }
    for term, class_id in classes_by_term(result.bloc, card.stage, card.unit):
        if periods.get(term.name) is not None:
            periods[term.name]["class"] = class_id
    return periods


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
        # The other keys appear only in the unusual case: open points, stated points, or an exemption.
        **(_ends(score.points) if score.points.exact is None else {}),
        **({"stated": True} if score.stated else {}),
        **({} if score.applies else {"applies": False}),
    }


def diagnostics_json(diagnostics: Iterable[Diagnostic]) -> str:
    """Return diagnostics as JSON text, with their places, in both languages."""
    return json_document([diagnostic.to_dict() for diagnostic in diagnostics])


def awards_json(conclusions: Conclusions, chosen: Verdict | None = None) -> str:
    """Return all conclusions as JSON text, or only the *chosen* verdict."""
    return json_document(conclusions_data(conclusions) if chosen is None else _verdict(chosen))


def conclusions_data(conclusions: Conclusions) -> dict[str, Any]:
    """Return the classes and awards that are given or open, with their reasons, and the remarks on them."""
    standings = conclusions.standings
    policy = conclusions.policy
    return {
        "covenant": standings.covenant.id,
        "edition": standings.covenant.edition,
        "stage": standings.stage,
        **_period(standings),
        "illustrative": standings.bloc.illustrative or policy.year.illustrative,
        "decisions": [_verdict(verdict) for verdict in _not_refused(conclusions)],
        "classes": dict(conclusions.classes),
        "conflicts": to_plain_data(conclusions.conflicts),
        "shares": [
            {
                "share": share.rule.id,
                "state": str(share.state),
                "part": share.part,
                "whole": share.whole,
                "needed": exact_text(share.rule.non_leaders.least),
                "strict": share.rule.non_leaders.strict,
            }
            for share in conclusions.shares
        ],
        "policy": policy.digest,
        "engines": list(conclusions.engines),
    }


def _not_refused(conclusions: Conclusions) -> list[Verdict]:
    return [verdict for verdict in conclusions.verdicts if verdict.state is not State.REFUSED]


def _verdict(verdict: Verdict) -> dict[str, Any]:
    """Return a decision with each reason: what it asks, whether that is met, its facts, and what would change it."""
    return {
        **to_plain_data(verdict, "reasons", name="award", who="unit"),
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
            for reason in verdict.reasons
        ],
    }


def awards_record_data(conclusions: Conclusions) -> dict[str, Any]:
    """Return what a record holds of the conclusions: who gets what, and what is open.

    It holds no reasons, so that a record still verifies when a later release explains them better.
    """
    return {
        "decisions": [
            {
                "sort": verdict.sort,
                "award": verdict.name,
                "unit": verdict.who,
                "state": str(verdict.state),
            }
            for verdict in _not_refused(conclusions)
        ],
        "conflicts": [
            f"{conflict.award}: {len(conflict.registered)} > {conflict.places}"
            for conflict in conclusions.conflicts
        ],
        "shares": [
            f"{share.rule.id}: {share.part}/{share.whole} {share.state}"
            for share in conclusions.shares
        ],
    }
