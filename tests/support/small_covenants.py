"""Small covenants as plain data, with only what a test is about spelt out."""

SHARE = {"title": "Rate", "unit": "percent", "low": 0, "high": 100, "decimals": 1}
COUNT = {"title": "Cases", "unit": "count", "low": 0, "high": 20}


def percentage(value, **more):
    return {"award": "core.percentage", "from": {"value": value}, **more}


def banded(value, table, effect="award", **more):
    return {effect: "core.banded", "with": {"table": table}, "from": {"value": value}, **more}


def per_case(effect, count, each, **more):
    return {effect: "core.per_case", "with": {"each": each}, "from": {"count": count}, **more}


def proportional(actual, target, exceed="stop", **more):
    settings = {"target": target, "exceed": exceed}
    return {"award": "core.proportional", "with": settings, "from": {"actual": actual}, **more}


def share(part, whole, if_zero=0):
    return {"ratio": {"of": part, "to": whole, "if_zero": if_zero}, "low": 0, "high": 100}


def criterion(points, *lines, **more):
    return {"points": points, "lines": list(lines), **more}


def content(name, criteria, points=None, **more):
    numbered = [{"id": f"{name}.{number}", "title": "Item", **one} for number, one in enumerate(criteria, 1)]
    if points is None:
        points = sum(one["points"] for one in criteria)
    return {"id": name, "title": "Tasks", "points": points, "criteria": numbered, **more}


def covenant(criteria, measures, points=None, **more):
    return {
        "covenant": "own",
        "edition": "2026",
        "title": "Own",
        "source": "made up",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "measures": measures,
        "contents": [content("1", criteria, points)],
        **more,
    }
