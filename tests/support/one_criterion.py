"""A covenant around a few criteria, for tests of what a single criterion does."""

from fractions import Fraction

import covenant_rules as cr


def covenant_of(*criteria, year=2026, **more):
    """Return a covenant whose criteria are numbered from 1.1 and have 10 points, unless they say otherwise."""
    numbered = [{"id": f"1.{number}", "points": 10, **one} for number, one in enumerate(criteria, start=1)]
    return {
        "covenant": "khoi",
        "edition": "1",
        "title": "Giao ước",
        "source": "made up",
        "year": {"from": f"{year}-01-01", "to": f"{year}-12-31"},
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "contents": [
            {"id": "1", "title": "Nhiệm vụ", "points": sum(one["points"] for one in numbered), "criteria": numbered}
        ],
        **more,
    }


def with_wholes_raised(figures, covenant):
    """Return *figures* with each whole at least as large as its parts, which a loaded *covenant* knows."""
    raised = dict(figures)
    for pair in covenant.parts:
        if pair.part in figures and pair.whole in figures:
            raised[pair.whole] = max(raised[pair.whole], figures[pair.part], key=Fraction)
    return raised


def scored(covenant, figures, **parts):
    """Return the standings of units whose *figures* are given by unit."""
    rows = [{"unit": unit, **row} for unit, row in figures.items()]
    return cr.score(cr.load(covenant, reports=rows, **parts))


def points(standings, criterion="1.1"):
    return {result.unit: result.card.criteria[criterion].points.exact for result in standings}


def errors(covenant, **parts):
    """Return the code and the path of each error."""
    return [(one.code, one.span.path) for one in cr.check(covenant, **parts) if one.code.startswith("E")]
