"""Small years whose total is their one figure `x`, so that expected values can be read off."""

from tests.support.refusals import told
from tests.support.years import core

import covenant_rules as cr
from covenant_rules._compiler.documents.in_memory import to_yaml_text

UNLIMITED = {"at_most": "none"}
CLASSES = [{"id": "good", "title": "Tốt", "points": ">= 50"}, {"id": "poor", "title": "Kém", "points": "< 50"}]


def award(name, *when, **keys):
    return {"id": name, "title": name, "when": list(when), "quota": UNLIMITED, **keys}


def parts(figures, year=2025, awards=(), facts=None, **covenant_keys):
    """Return what `load` takes; a figure of None is not reported."""
    criterion = {"id": "1.1", "title": "X", "points": 100, "rule": "core.percentage", "from": {"value": "x"}}
    covenant = {
        "covenant": "c",
        "edition": str(year),
        "title": f"Khối {year}",
        "scale": 100,
        "year": {"from": f"{year}-01-01", "to": f"{year}-12-31"},
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "measures": {"x": {"title": "Tỷ lệ", "unit": "percent", "low": 0, "high": 100, "decimals": 1}},
        "contents": [{"id": "1", "title": "Một", "points": 100, "criteria": [criterion]}],
        **covenant_keys,
    }
    rules = [award("flag", {"rank": 1}), *awards]
    return {
        "path": {key: value for key, value in covenant.items() if value is not None},
        "registrations": {"covenant": "c", "units": [{"unit": unit, "title": unit} for unit in figures]},
        "awards": {"covenant": "c", "compare": "rounded", "classes": CLASSES, "awards": rules, "facts": facts or {}},
        "reports": [{"unit": unit, "x": value} for unit, value in figures.items() if value is not None] or None,
        "registry": core(),
    }


def year(figures, *, links=None, sources=None, **options):
    return cr.load(**parts(figures, **options), links=links, sources=sources)


def links_to(source=None, **link):
    return {"sources": {"s": source or {}}, "figures": {"x": {"from": "s", "take": "points", **link}}}


def write(folder, figures, links=None, **options):
    values = parts(figures, **options)
    folder.mkdir(exist_ok=True)
    files = {
        "covenant": values["path"],
        "registrations": values["registrations"],
        "awards": values["awards"],
        "links": links,
    }
    for name, content in files.items():
        if content:
            (folder / f"{name}.yaml").write_text(to_yaml_text(content), encoding="utf-8")
    if values["reports"]:
        (folder / "reports.csv").write_text(
            "unit,x\n" + "".join("{unit},{x}\n".format(**row) for row in values["reports"])
        )
    return folder


def state(bloc, name, who):
    return cr.conclude(cr.score(bloc)).verdict(name, who).state


def titled(values, **titles):
    """Return *values* with these titles for its units; a dict also has the other keys of a registration."""
    for unit in values["registrations"]["units"]:
        given = titles.get(unit["unit"], unit["title"])
        unit.update(given if isinstance(given, dict) else {"title": given})
    return values


def totals(bloc):
    return {result.unit: result.total for result in cr.score(bloc)}


def warned(bloc):
    """Return the codes of the refusals and warnings that a command would show."""
    return sorted(told(bloc))


BALLOT = {
    "id": "vote", "title": "Biểu quyết", "members": 7, "denominator": "present", "passes": "> 50 %",
    "manner": "open", "written": False, "quorum": {"share": "none"},
}  # fmt: skip
