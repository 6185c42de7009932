"""The part `results` of a record: what was decided.

It is the JSON document of the standings, cut down to fixed keys: `HEAD` at the top, `UNIT` for each unit, and
`CRITERION` for each of its criteria. `plain` writes every number as text.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import cache
from typing import Any

from covenant_rules._engine.awards.conclude import conclude
from covenant_rules._engine.scoring.scorecard import Status
from covenant_rules._engine.scoring.standing import Standings
from covenant_rules._explain.results.data import awards_record_data, standings_data
from covenant_rules._records.record import Json, plain

# What a record of this form says; whatever later engines add to their documents stays out of it.
HEAD = ("covenant", "edition", "stage", "illustrative")
UNIT = (
    "unit", "title", "status", "total", "low", "high", "rank", "rank_best", "rank_worst", "tied_with",
    "broken_by", "bonus", "penalty", "contents", "content_ranges", "criteria", "stated", "missing",
    "vetoes", "open_vetoes", "because", "awards",
)  # fmt: skip
UNIT_SINCE_FORMAT_2 = ("bloc", "periods")
CRITERION = ("points", "bonus", "penalty", "status", "low", "high", "stated", "applies")


def results_of(standings: Standings, *, format_1: bool = False) -> Json:
    """Return points, ranks, classes and awards as a record holds them; in *format_1*, without the later keys."""
    document = standings_data(standings)
    keys = UNIT if format_1 else UNIT + UNIT_SINCE_FORMAT_2
    units = [_only(unit, keys) for unit in document["units"]]
    # Most of a record is criteria, and the same few scores stand there again and again.
    # So they are taken out here, and put back below with each distinct score converted only once.
    criteria = [unit.pop("criteria") for unit in units]
    results = plain({**_only(document, HEAD), "units": list(_with_each_tie_listed_once(units))})
    recorded_score = cache(_recorded_score)
    recorded_name = cache(plain)
    for unit, scores in zip(results["units"], criteria, strict=True):
        unit["criteria"] = {
            recorded_name(name): recorded_score(tuple(score.items()))
            for name, score in scores.items()
        }
    if standings.bloc.awards is not None:
        results["awards"] = plain(awards_record_data(conclude(standings)))
    return results


def _recorded_score(items: tuple[tuple[str, object], ...]) -> Json:
    """Return a criterion's score as a record holds it. It is given by its *items*, since a cache takes no dict."""
    return plain(_only(dict(items), CRITERION))


def comparable(results: Json) -> Json:
    """Return *results* so that those of any release can be compared: in today's shape, and without our own wording.

    Three things differ between releases without changing a decision. The first records named all other units of a tie
    under every unit, and held the reasons for awards (`facts`) and a key `engines`. And the sentence that says why a
    unit is not classified may be reworded. A forged record may have any shape, so each type is checked.
    """
    if isinstance(results.get("units"), list):
        results = {
            **results,
            "units": list(map(_without_sentence, _with_each_tie_listed_once(results["units"]))),
        }
    awards = results.get("awards")
    if not isinstance(awards, dict) or not isinstance(awards.get("decisions"), list):
        return results
    decisions = [_without(decision, "facts") for decision in awards["decisions"]]
    return {**results, "awards": {**_without(awards, "engines"), "decisions": decisions}}


def _without_sentence(unit: Json) -> Json:
    """Leave out why a unit is not classified. Why one is excluded stays: those are the office's own words."""
    if isinstance(unit, dict) and unit.get("status") == Status.NOT_CLASSIFIED:
        return _without(unit, "because")
    return unit


def _without(value: Json, unwanted: str) -> Json:
    if not isinstance(value, dict):
        return value
    return {key: inner for key, inner in value.items() if key != unwanted}


def _only(mapping: Mapping[str, Any], keys: tuple[str, ...]) -> dict[str, Any]:
    return {key: mapping[key] for key in keys if key in mapping}


def _with_each_tie_listed_once(units: list[Json]) -> Iterator[Json]:
    """Yield *units* with each tie written out only once, since a large one would be repeated for every unit in it.

    If `a`, `b` and `c` are tied, `a` keeps `b` and `c` under `tied_with`, and these two name only `a`.
    """
    firsts: dict[frozenset[str], Json] = {}
    for unit in units:
        others = unit.get("tied_with") if isinstance(unit, dict) else None
        # In a tie of two, each names only the other anyway.
        if isinstance(others, list) and len(others) > 1:
            tie = frozenset(map(str, [unit.get("unit"), *others]))
            if tie in firsts:
                yield {**unit, "tied_with": [firsts[tie]]}
                continue
            firsts[tie] = unit.get("unit")
        yield unit
