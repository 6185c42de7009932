"""A year for each way to use a ready definition or profile. The earlier release runs this, on its own sectors.

A year has one definition only: where a correction changes the points of one, it would excuse all others.
"""

import csv
import json
from collections.abc import Mapping
from functools import partial
from random import Random

from tests.upgrade import routes
from tests.upgrade.figures import rows_for

import covenant_rules as cr

UNITS = 4
UNITS_UNDER_A_QUOTA = 21
POINTS = 100
TARGET = 2  # where a definition leaves it open
TARGET_NAMES = ("target", "ceiling", "drop")
BONUS_SETTINGS = ("each", "per", "counted", "counted_in", "steps_of", "most")
ALONE = {
    "alone": {},
    "alone-bonus": {"each": 1},
    "alone-relative": {"below": "proportion", "each": 1, "counted": "relative"},
}
SLOT_RULES = {
    "slot": None,
    "slot-proportion": {"below": "proportion"},
    "slot-bonus": {"each": 1, "per": 2},
    "slot-relative": {"below": "proportion", "each": 1, "counted": "relative"},
}
NO_SINGLE_INDICATOR = "E418"
MARK = {"points": POINTS, "rule": "core.declining", "with": {"each": 1}, "from": {"count": "faults"}}


def ready_years():
    """Return a function that writes each year, by definition and way."""
    years = {}
    for sector in cr.Registry.discover().sectors.values():
        for profile in sector.profiles.values():
            name = f"{sector.id}.{profile.id}"
            years[f"profile-{name}"] = {way: partial(_profile, profile, rule) for way, rule in SLOT_RULES.items()}
        for ready in getattr(sector, "ready", {}).values():
            years[f"{ready.kind}-{ready.id}"] = _ways(ready)
    return years


def _ways(ready):
    if ready.kind == "scorecard":
        return {"alone": partial(_scorecard, ready)}
    if ready.kind == "condition":
        return {"alone": partial(_condition, ready)}
    if ready.kind == "quota":
        return {"alone": partial(_quota, ready)}
    alone = {way: partial(_alone, ready, settings) for way, settings in ALONE.items()}
    in_slots = {way: partial(_in_slot, ready, rule) for way, rule in SLOT_RULES.items()}
    return alone | in_slots


def _alone(ready, settings, case):
    if settings:
        settings = _own_target(ready) | settings
    criterion = {"use": ready.id, "points": _points(ready), "with": _settings(ready) | settings}
    _write_definition(case, _covenant([criterion]))
    _write_figures(case, _worked_figures(ready))


def _in_slot(ready, rule, case):
    settings = _settings(ready)
    if rule is not None:
        settings = {"target": value for name, value in settings.items() if name in TARGET_NAMES}
        settings |= _own_target(ready)
    signed = {"slots": {"1.1": {"use": ready.id, "with": settings}}}
    _write_definition(case, _covenant([_slot(rule, _points(ready))]), signed)
    _write_figures(case, _worked_figures(ready))


def _profile(profile, rule, case):
    covenant = _covenant([_slot(rule, POINTS) for _ in profile.slots])
    _write_definition(case, covenant, {"profile": profile.id})
    _free_unfit_slots(case, covenant)
    _write_definition(case, covenant, {"profile": profile.id})
    targets = {}
    for key in cr.score(routes.from_folder(case))["unit-1"].card.missing:
        if key.startswith("target:"):
            _, line, setting = key.split(":")
            targets.setdefault(line, {})[setting] = TARGET
    _write_definition(case, covenant, {"profile": profile.id, "targets": targets})
    _write_figures(case, [])


def _free_unfit_slots(case, covenant):
    """Take the rule off each slot that the profile does not fill with one indicator."""
    try:
        routes.from_folder(case)
    except cr.CovenantError as error:
        unfit = [one.values["slot"].en for one in error.diagnostics if one.code == NO_SINGLE_INDICATOR]
        for criterion in covenant["contents"][0]["criteria"]:
            if criterion["id"] in unfit:
                del criterion["registered"]["with"]


def _scorecard(ready, case):
    parts = cr.definition(cr.load(ready))
    _write_definition(case, parts["covenant"], awards=parts["awards"])
    _write_figures(case, [])


def _condition(ready, case):
    _write_award(case, [{"holds": ready.id}], {"at_most": "none"}, _worked_figures(ready))


def _quota(ready, case):
    usual = {"of": "units", "order": "rank", "ties": "none", "unused": "lost"}
    quota = {key: value for key, value in usual.items() if key not in ready.definition}
    _write_award(case, [], quota | _settings(ready) | {"use": ready.id}, [{}] * UNITS_UNDER_A_QUOTA)


def _write_award(case, conditions, quota, reports):
    covenant = _covenant([MARK])
    covenant["measures"] = {"faults": {"title": _title("Số lỗi"), "unit": "count", "low": 0, "high": POINTS}}
    award = {"id": "flag", "title": _title("Cờ"), "when": conditions, "quota": quota}
    awards = {"covenant": covenant["covenant"], "compare": "exact", "awards": [award]}
    _write_definition(case, covenant, awards=awards, units=len(reports))
    rows = []
    for number, figures in enumerate(reports, start=1):
        for measure, value in (figures | {"faults": number}).items():
            rows.append({"unit": f"unit-{number}", "stage": "final", "measure": measure, "value": str(value)})
    _write_rows(case, rows)


def _points(ready):
    if ready.points is None:
        return int(ready.cases[0].get("points", POINTS))
    return int(ready.points)


def _own_target(ready):
    """Return the target that an indicator needs under another rule, where its text has only a table of points."""
    if ready.points is None or "target" in getattr(ready, "indicator", {}):
        return {}
    return {"target": TARGET}


def _settings(ready):
    """Return the settings of the first worked case, but for a bonus that may be left out."""
    given = ready.cases[0].get("with", {})
    return {name: value for name, value in given.items() if name in ready.required or name not in BONUS_SETTINGS}


def _worked_figures(ready):
    sector = ready.id.partition(".")[0]
    reports = []
    for worked in ready.cases:
        figures = worked.get("figures", {})
        reports.append({name if "." in name else f"{sector}.{name}": value for name, value in figures.items()})
    return reports


def _title(text):
    """The first release needs both languages."""
    return {"vi": text, "en": text}


def _slot(rule, points):
    registered = {"unfilled": "pending"}
    if rule is not None:
        registered["with"] = rule
    return {"points": points, "registered": registered}


def _covenant(criteria):
    numbered = [
        {"id": f"1.{number}", "title": _title(f"Chỉ tiêu {number}"), **keys}
        for number, keys in enumerate(criteria, start=1)
    ]
    points = sum(criterion["points"] for criterion in criteria)
    return {
        "covenant": "khoi",
        "edition": "2026",
        "title": _title("Khối thử"),
        "source": "tự đặt",
        "year": {"from": "2026-01-01", "to": "2026-12-31"},
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "contents": [{"id": "1", "title": _title("Nhiệm vụ"), "points": points, "criteria": numbered}],
    }


def _write_definition(case, covenant, signed=None, awards=None, units=UNITS):
    members = [
        {"unit": f"unit-{number}", "title": _title(f"Đơn vị {number}"), **(signed or {})}
        for number in range(1, units + 1)
    ]
    parts = {
        "covenant": covenant,
        "registrations": {"covenant": covenant["covenant"], "units": members},
        "awards": awards,
    }
    for name, part in parts.items():
        if part is not None:
            routes.write_json(case / routes.YEAR / f"{name}.yaml", json.loads(json.dumps(part, default=_plain)))


def _plain(value):
    return dict(value) if isinstance(value, Mapping) else str(value)


def _write_figures(case, worked):
    _write_rows(case, rows_for(routes.from_folder(case), worked, Random(case.name)))


def _write_rows(case, rows):
    routes.write_json(case / routes.ROWS, rows)
    with (case / routes.YEAR / "reports.csv").open("w", encoding="utf-8", newline="") as stream:
        writer = csv.DictWriter(stream, ["unit", "stage", "measure", "value", "note"])
        writer.writeheader()
        writer.writerows(rows)


def profile_settings(ready):
    """Return the settings with which another author makes a profile of *ready*, as JSON."""
    return json.loads(json.dumps(_settings(ready), default=_plain))


def years_of_profiles(criteria):
    """Yield years in which each unit signs the profile of one of *criteria*, which are given by that profile's id."""
    for points in sorted({_points(ready) for ready in criteria.values()}):
        covenant = _covenant([_slot(None, points)])
        units = []
        rows = []
        for profile, ready in criteria.items():
            if _points(ready) != points:
                continue
            unit = f"unit-{len(units)}"
            units.append({"unit": unit, "title": ready.id, "profile": profile})
            for measure, value in _worked_figures(ready)[0].items():
                rows.append({"unit": unit, "measure": measure, "value": str(value)})
        registrations = {"covenant": covenant["covenant"], "units": units}
        # A worked case may have figures for a bonus that the profile leaves out.
        asked = cr.load(covenant, registrations=registrations).covenant.measures
        rows = [row for row in rows if row["measure"] in asked]
        yield {"path": covenant, "registrations": registrations, "reports": rows}
