"""What changes during the year, for the independent scorer: the table of criteria, and units that merge."""

from __future__ import annotations

from datetime import date, timedelta
from fractions import Fraction


def overlap(*spans):
    return max(span.get("from", "0") for span in spans) <= min(span.get("to", "9") for span in spans)


def table_in(period, sheet):
    """Return a written-out covenant as if it had only the criteria in force in *period*; `all_tables` has them all."""
    if not any("valid" in criterion for content in sheet["contents"] for criterion in content["criteria"]):
        return sheet
    contents = []
    for content in sheet["contents"]:
        if criteria := criteria_in(period, content):
            # A content states the points of its fullest period.
            most = max(points_of(criteria_in(other, content)) for other in sheet["periods"])
            lacking = most - points_of(criteria) if content.get("combine", "sum") == "sum" else 0
            contents.append(content | {"criteria": criteria, "points": str(Fraction(content["points"]) - lacking)})
    return sheet | {"contents": contents, "all_tables": sheet}


def criteria_in(period, content):
    return [criterion for criterion in content["criteria"] if overlap(criterion.get("valid", {}), period["valid"])]


def points_of(criteria):
    return sum(Fraction(criterion["points"]) for criterion in criteria)


def precedes_merger(period, successor, covenant):
    ids = [each["id"] for each in covenant.get("periods", [])]
    return "merged_in" in successor and ids.index(period["id"]) < ids.index(successor["merged_in"])


def with_dates_of_mergers(units, covenant, last_period):
    """Return *units* with the days that follow from `merged_in`. A former unit is ranked only before its merger."""
    by_id = {unit["unit"]: unit for unit in units}
    for successor in (unit for unit in units if "merged_in" in unit):
        first_day = next(each for each in covenant["periods"] if each["id"] == successor["merged_in"])["valid"]["from"]
        eve = str(date.fromisoformat(first_day) - timedelta(days=1))
        by_id[successor["unit"]] = successor | {"active": {"from": first_day} | successor.get("active", {})}
        for name in by_id.keys() & successor["merged_from"]:  # those of the year's start need no registration
            active = by_id[name].get("active", {})
            by_id[name] = by_id[name] | {"active": active | {"to": min(eve, active.get("to", eve))}}
            if not precedes_merger(last_period, successor, covenant):
                by_id[name]["ranked"] = "false"
    return list(by_id.values())
