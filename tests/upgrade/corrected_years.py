"""Years that a correction of the coming release changes, and their neighbours, which it must leave alone.

Drawn years seldom meet a narrow correction, so these are written for it.
"""

import csv
from fractions import Fraction

from tests.upgrade import routes

EXEMPT = "exempt-points-are-rounded"
HEADER = "name-is-no-header"
DENSE = "separate-ranges-take-places"
PERCENT = {"unit": "percent", "low": 0, "high": 100, "decimals": 1}
FLAG = {"id": "flag", "title": "Cờ", "when": [{"rank": "<= 2"}], "quota": {"at_most": "none"}}


def covenant(criteria, *, at="total", method="competition"):
    """Return a covenant of one content; each criterion earns a share of its points by the figure of its id."""
    points = sum(Fraction(criterion["points"]) for criterion in criteria)
    rounding = {"decimals": 2, "mode": "half_up", "at": at}
    if at != "total":
        rounding["and_total"] = True
    return {
        "covenant": "cum",
        "edition": "2026",
        "title": "Giao ước",
        "source": "Mẫu",
        "when_missing": "pending",
        "rounding": rounding,
        "ranking": {"method": method, "precision": "rounded", "ties": "shared"},
        "measures": {one["id"]: {"title": f"Tỷ lệ {one['id']}", **PERCENT} for one in criteria},
        "contents": [{"id": "I", "title": "Nhiệm vụ", "points": str(points), "criteria": criteria}],
    }


def share(name, points, **more):
    rule = {"rule": "core.percentage", "from": {"value": name}}
    return {"id": name, "title": f"Tiêu chí {name}", "points": points, **rule, **more}


def exempt_year(points, at, exempt):
    """One unit earns everything, and another is *exempt* from some parts and earns the rest."""
    criteria = [share(name, points, not_applicable="full") for name in "xyz"]
    rows = [["unit", "measure", "value", "note"]]
    rows += [[unit, name, 100, ""] for unit in ("an", "binh") for name in "xyz"]
    rows += [["binh", f"not_applicable:{name}", "yes", "Không có việc"] for name in exempt]
    terms = covenant(criteria, at=at)
    terms["contents"][0]["not_applicable"] = "full"
    # A unit that is exempt from everything would have no total.
    fixed = {"id": "2", "title": "Dự họp", "points": 10, "rule": "core.full"}
    terms["contents"].append({"id": "II", "title": "Họp", "points": 10, "criteria": [fixed]})
    return {"covenant": terms}, rows


def late_year(method, figures):
    """All units but the last still lack a figure that is worth 5 points."""
    rows = [["unit", "a", "b"]]
    rows += [[f"xa-{number}", figure, ""] for number, figure in enumerate(figures)]
    rows.append(["xa-cuoi", 40, 100])
    parts = {
        "covenant": covenant([share("a", 95), share("b", 5)], method=method),
        "awards": {"covenant": "cum", "compare": "rounded", "awards": [FLAG]},
    }
    return parts, rows


def year_in_columns(header):
    """A table of figures with a column for each of the names or stages in *header*."""
    rows = [header]
    for name, first in (("a", 90), ("b", 70)):
        rows.append([f"Tỷ lệ {name}", *range(first, first + len(header) - 1)])
    if "Tự Chấm" in header:
        rows.insert(0, ["Đơn vị: Xã An Bình"])
    return {"covenant": covenant([share("a", 60), share("b", 40)])}, rows


# Each year with the correction that changes it, if any.
YEARS = {
    "name-like-a-stage": (
        HEADER,
        year_in_columns(["Chỉ tiêu", "An Bình", "Thống Nhất", "Tân Hòa"]),
    ),
    "names-like-no-header": (None, year_in_columns(["Chỉ tiêu", "An Bình", "Tân Hòa"])),
    "names-like-points": (None, year_in_columns(["Chỉ tiêu", "An Bình", "Tân Trụ"])),
    "capitalised-stages": (None, year_in_columns(["Chỉ tiêu", "Tự Chấm", "Thống Nhất"])),
    "exempt-at-criterion": (EXEMPT, exempt_year("100/3", "criterion", "yz")),
    "exempt-at-line": (EXEMPT, exempt_year("100/3", "line", "yz")),
    "exempt-from-a-content": (EXEMPT, exempt_year("100/3", "criterion", "I")),
    "exempt-below-the-rounding": (None, exempt_year("100/3", "content", "yz")),
    "exempt-at-total": (None, exempt_year("100/3", "total", "yz")),
    "exempt-on-the-step": (None, exempt_year("33", "criterion", "yz")),
    "dense-ranges-apart": (DENSE, late_year("dense", [100, 80, 60])),
    "dense-ranges-that-meet": (None, late_year("dense", [100, 98, 96])),
    "competition-ranges-apart": (None, late_year("competition", [100, 80, 60])),
}


def write(name, case):
    _, (parts, rows) = YEARS[name]
    for part, values in parts.items():
        routes.write_json(case / routes.YEAR / f"{part}.yaml", values)
    with (case / routes.YEAR / "reports.csv").open("w", encoding="utf-8", newline="") as file:
        csv.writer(file).writerows(rows)
