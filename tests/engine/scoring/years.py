"""Small bloc-years as values: one criterion of 100 points that gives the per cent `rate`, unless said otherwise."""

from calendar import monthrange

import covenant_rules as cr

CORE = cr.Registry.of()
PERCENT = {"title": "Tỷ lệ", "unit": "percent", "low": 0, "high": 100}
COUNT = {"title": "Số vụ", "unit": "count", "low": 0, "high": 100}
MONTHS = [
    {
        "id": f"t{month}",
        "title": f"Tháng {month}",
        "weight": 1,
        "valid": {"from": f"2026-{month:02}-01", "to": f"2026-{month:02}-{monthrange(2026, month)[1]}"},
    }
    for month in range(1, 13)
]
TWO_MONTHS = MONTHS[:2]


def share(part, whole):
    return {"ratio": {"of": part, "to": whole, "if_zero": 100}, "low": 0, "high": 100}


OF_BEST = share("rate", {"bloc": "maximum", "of": "rate"})


def criterion(name="1.1", source="rate", points=100, **more):
    rule = (
        {}
        if {"lines", "registered", "graded"} & more.keys()
        else {"rule": "core.percentage", "from": {"value": source}}
    )
    return {"id": name, "title": name, "points": points, **rule, **more}


def covenant(*criteria, combine="sum", **more):
    content = {"id": "1", "title": "Nhiệm vụ", "points": 100, "combine": combine}
    return {
        "covenant": "cum",
        "edition": "2026",
        "title": "Giao ước",
        "year": {"from": "2026-01-01", "to": "2026-12-31"},
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "measures": {"rate": PERCENT, "other": PERCENT, "cases": COUNT},
        "contents": [{**content, "criteria": list(criteria or [criterion()])}],
        **more,
    }


def parts(figures, units=None):
    """Return registrations and reports; *figures* are by unit and key, `bloc` among the keys."""
    units = units or {unit: {} for unit in figures}
    signed = [{"unit": unit, "title": f"Xã {unit}", **keys} for unit, keys in units.items()]
    rows = [
        {"unit": unit, "measure": key, "value": str(value), "note": "Hội nghị", "bloc": values.get("bloc", "")}
        for unit, values in figures.items()
        for key, value in values.items()
        if key != "bloc"
    ]
    return {"registrations": {"covenant": "cum", "units": signed}, "reports": rows or None, "registry": CORE}


def score(sheet, figures, units=None, **options):
    return cr.score(cr.load(sheet, **parts(figures, units)), **options)


def totals(standings):
    return {result.unit: result.total for result in standings}


def with_posts():
    return covenant(
        criterion("1.1", not_applicable="drop"),
        criterion("1.2", "other", not_applicable="drop"),
        combine="mean",
        periods=TWO_MONTHS,
        posts={"clerk": ["1.1"], "leader": ["1.2"]},
    )


def with_jury(verdict, *jurors, **more):
    marks = {f"m{number}": {**PERCENT, "juror": juror} for number, juror in enumerate(jurors)}
    return covenant(criterion(source={verdict: list(marks)}), measures=marks, **more)


def merging(way, *criteria):
    return covenant(*criteria, measures={"rate": {**PERCENT, "merge": way}})
