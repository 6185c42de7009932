"""What was asked about results as plain data for JSON: exact numbers are text, titles are in both languages."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from covenant_rules.formula.interval import Interval
from covenant_rules.output.data.standings import to_plain_data
from covenant_rules.text.language import word

if TYPE_CHECKING:
    from covenant_rules.analysis.gains import Gains
    from covenant_rules.analysis.goals import GoalSearchResult, Way
    from covenant_rules.analysis.impact import Impact, Move
    from covenant_rules.analysis.reasons import Reasons
    from covenant_rules.analysis.review import Review, UnitReview
    from covenant_rules.analysis.whatif import Scenarios
    from covenant_rules.scoring.standing import Standings


def gains_data(found: Gains) -> dict[str, Any]:
    """Return what each measure would bring."""
    names = {"exact": "gains", "printed": "gains_rounded", "is_smallest": "smallest"}
    by = {"by": "exact"}  # gains are held against the total before rounding
    return {
        "total": to_plain_data(found.printed),
        "gains": [to_plain_data(gain, "quantity", **names) | by for gain in found.gains],
        "stopped": [to_plain_data(stopped, "quantity") | by for stopped in found.stopped],
        "unproved": {measure: str(why) for measure, (_, why) in found.unproved.items()},
    }


def goal_data(found: GoalSearchResult) -> dict[str, Any]:
    """Return how a goal is reached."""
    return {
        **to_plain_data(found.goal, class_id="class"),
        **to_plain_data(found, "unit", "goal"),
        "ways": [_way(way) for way in found.ways],
        "combined": None if found.combined is None else _way(found.combined),
    }


def _way(way: Way) -> dict[str, Any]:
    return {
        **to_plain_data(way),
        "changes": [to_plain_data(change, "quantity") for change in way.changes],
    }


def reasons_data(found: Reasons) -> dict[str, Any]:
    """Return the reason codes: every node, and the order of those that cost points."""
    return {
        "nodes": to_plain_data(found.all),
        "against_standard": [reason.node for reason in found.against_standard],
        "against_best": [reason.node for reason in found.against_best],
    }


def review_data(found: Review, unit: str | None = None) -> dict[str, Any]:
    """Return the stages side by side; with *unit*, of that unit alone."""
    inflation = []
    for one in found.inflation:
        units = {u: to_plain_data(above) for u, above in one.units.items() if unit in (None, u)}
        means = {
            "mean": to_plain_data(one.mean),
            "largest": to_plain_data(one.largest),
            "most": list(one.most),
        }
        inflation.append(to_plain_data(one, "units") | means | {"units": units})
    return {
        "covenant": found.covenant.id,
        "edition": found.covenant.edition,
        "views": [to_plain_data(view, "bloc") for view in found.views],
        "illustrative": any(view.bloc.illustrative for view in found.views),
        "units": [_reviewed(one) for one in found.units if unit in (None, one.unit)],
        "inflation": inflation,
    }


def _reviewed(unit: UnitReview) -> dict[str, Any]:
    rows = []
    for row in unit.rows:
        reasons = [[change.entry for change in step] for step in unit.reasons(row)]
        rows.append(to_plain_data(row) | {"deltas": to_plain_data(row.deltas), "reasons": reasons})
    changes = [
        [
            to_plain_data(one) | {"kind": one.kind, "moved": to_plain_data(unit.moved(one, step))}
            for one in found
        ]
        for step, found in enumerate(unit.steps)
    ]
    return {**to_plain_data(unit, "rows", "steps"), "rows": rows, "changes": changes}


def impact_data(found: Impact) -> dict[str, Any]:
    """Return what changed between two editions, and whom each change moved."""
    from covenant_rules.analysis.impact import award_changes  # noqa: PLC0415  (other answers need no awards)

    editions = {"old": found.old, "new": found.new}
    ends = {name: {r.card.unit: r for r in end} for name, end in editions.items()}

    def result(edition: str, unit: str) -> dict[str, Any] | None:
        if unit not in ends[edition]:
            return None
        one = ends[edition][unit]
        total, status = _ends(one.card.total), str(one.card.status)
        return {"total": total, "rank": one.position.rank, "status": status}

    return {
        **{name: _edition(end) for name, end in editions.items()},
        "stage": found.new.stage,
        "changes": [
            {
                "details": [to_plain_data(one, "values", about="kind") for one in step.change],
                "moves": {u: _move(m) for u, m in step.moves.items() if not m.is_nothing},
            }
            for step in found.steps
        ],
        "units": {
            unit: {"title": to_plain_data(title), "change": _move(found.moves[unit])}
            | {edition: result(edition, unit) for edition in editions}
            for unit, title in found.units.items()
        },
        "outcomes": {
            unit: {
                "class": {"old": to_plain_data(one.old_class), "new": to_plain_data(one.new_class)},
                "gained": to_plain_data(one.gained),
                "lost": to_plain_data(one.lost),
            }
            for unit, one in award_changes(found).items()
        },
        "order": to_plain_data(word("changes.order")),
    }


def _edition(standings: Standings) -> dict[str, Any]:
    covenant = standings.covenant
    return {"covenant": covenant.id, "edition": covenant.edition, "digest": covenant.digest}


def _move(move: Move) -> dict[str, Any]:
    return {"points": _ends(Interval(move.low, move.high)), "places": move.places}


def _ends(interval: Interval) -> Any:
    """Return the number, or the two ends while it is not known."""
    found = to_plain_data(interval)
    return found if isinstance(found, str) else list(found.values())


def scenarios_data(found: Scenarios) -> dict[str, Any]:
    """Return how often each unit has each rank and class, and its best and worst place."""
    policy = found.bloc.awards
    units = []
    for unit in found.units:
        best, worst = found.extremes(unit)
        own: dict[str, Any] = {"unit": unit, "best": best, "worst": worst}
        own["shares"] = {str(rank): str(share) for rank, share in found.shares(unit).items()}
        if policy is not None and policy.classes:
            own["classes"] = {str(one): str(x) for one, x in found.class_shares(unit).items()}
        units.append(own)
    scenarios = {
        "covenant": found.bloc.covenant.id,
        "stage": found.stage,
        "count": len(found),
        "draws": to_plain_data(found.draws),
        "assume": [{"what": one.title, "range": str(one.range)} for one in found.assumptions],
        "units": units,
    }
    return {"scenarios": scenarios}
