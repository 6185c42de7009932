"""A year of one content, for tests of what people are shown."""

import covenant_rules as cr

COUNT = {"unit": "count", "low": 0, "high": 1_000_000}
MEASURES = {
    "n_done": {"title": "Done", **COUNT},
    "n_due": {"title": "Due", **COUNT},
    "n_late": {"title": "- Late reports.", **COUNT},
    "n_lost": {"title": "Lost files", **COUNT},
}
NAMES = {"xa-an": "An", "xa-binh": "Bình", "xa-chau": "Châu"}
AGAINST_PLAN = {"award": "districts.jobs", "from": {"found": "n_done", "plan": "n_due"}}


def small_year(lines, rows, *, awards=None, criterion=None, **settings):
    """Return a year whose one criterion of 100 points has *lines*; *rows* go to An, Bình and Châu."""
    work = {"id": "cong-viec", "title": "Work", "points": 100, "lines": lines, **(criterion or {})}
    covenant = {
        "covenant": "k", "edition": "1", "title": "K", "when_missing": "pending", "measures": MEASURES,
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "contents": [{"id": "muc-1", "title": "All", "points": 100, "criteria": [work]}],
        **settings,
    }  # fmt: skip
    reports = [{"unit": unit, **row} for unit, row in zip(NAMES, rows, strict=False)]
    units = [{"unit": unit, "title": NAMES[unit]} for unit in dict.fromkeys(row["unit"] for row in reports)]
    return cr.load(covenant, registrations={"covenant": "k", "units": units}, reports=reports, awards=awards)


def per_case(measure, each, effect="penalty", **keys):
    return {effect: "core.per_case", "with": {"each": each}, "from": {"count": measure}, **keys}
