"""A year that takes the total, class and awards of each unit from another. Every release runs this same program."""

from tests.upgrade import corrected_years

import covenant_rules as cr

SOURCE = "cum"
POINTS = {"unit": "points", "low": -100_000, "high": 100_000, "decimals": 2}


def drawing_on(folder):
    """Return a bloc with a criterion for each result of the year in *folder*."""
    source = cr.load(folder)
    links = {"total": {"take": "points"}}
    policy = cr.definition(source)["awards"] or {}
    for section, take in (("classes", "class"), ("awards", "award")):
        for rule in policy.get(section) or []:
            if rule.get("to") != "people":
                links[f"{take}-{rule['id']}"] = {"take": take, "of": rule["id"]}
    measures = {name: {"title": name, "unit": "yes_no"} for name in links} | {"total": POINTS | {"title": "Tổng"}}
    by_total = {"rule": "core.achievement", "with": {"target": 10_000}, "from": {"actual": "total"}}
    criteria = [{"id": "total", "title": "Tổng", "points": 10_000, **by_total}]
    by_answer = {"points": 1, "rule": "core.yes_no", "with": {"yes": 1, "no": 0}}
    criteria += [{"id": name, "title": name, "from": {"met": name}, **by_answer} for name in links if name != "total"]
    figures = {name: link | {"from": SOURCE} for name, link in links.items()}
    return cr.load(
        corrected_years.covenant(criteria) | {"measures": measures},
        links={"sources": {SOURCE: {"path": folder.name}}, "units": [SOURCE], "figures": figures},
        sources={SOURCE: folder},
    )
