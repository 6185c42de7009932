"""Small covenants and policies as plain values, for the tests of what decides beside the points."""

import covenant_rules as cr

HALVES = [
    {"id": "h1", "title": "H1", "weight": 1, "valid": {"from": "2026-01-01", "to": "2026-06-30"}},
    {"id": "h2", "title": "H2", "weight": 1, "valid": {"from": "2026-07-01", "to": "2026-12-31"}},
]
PERCENT = {"unit": "percent", "low": 0, "high": 100}


def covenant(*contents, periods=(), tie_breakers=(), **measures):
    """Return a covenant with the measures `care` and `rate`; each of *contents* is a list of criteria."""
    definition = {
        "covenant": "k",
        "edition": "2026",
        "title": "K",
        "year": {"from": "2026-01-01", "to": "2026-12-31"},
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {
            "method": "competition",
            "precision": "rounded",
            "ties": "shared",
            "tie_breakers": list(tie_breakers),
        },
        "when_missing": "pending",
        "measures": {
            name: {"title": f"Figure {name}", **keys}
            for name, keys in {"care": PERCENT, "rate": PERCENT, **measures}.items()
        },
        "contents": [content(str(number), criteria) for number, criteria in enumerate(contents, 1)],
    }
    return definition | ({"periods": list(periods)} if periods else {})


def content(name, criteria):
    numbered = [
        {"id": f"{name}.{number}", "title": f"Criterion {name}.{number}", **keys}
        for number, keys in enumerate(criteria, 1)
    ]
    return {
        "id": name,
        "title": f"Content {name}",
        "points": sum(keys["points"] for keys in criteria),
        "criteria": numbered,
    }


def share(measure, points, **keys):
    return {"points": points, "rule": "core.percentage", "from": {"value": measure}, **keys}


def award(name, *when):
    return {"id": name, "title": name.title(), "when": list(when), "quota": {"at_most": "none"}}


def policy(*awards, **keys):
    return {"covenant": "k", "compare": "rounded", "awards": list(awards), **keys}


def gets(bloc, unit):
    return cr.conclude(cr.score(bloc)).of(unit)
