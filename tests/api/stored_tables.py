"""A table as a host stores it, and helpers that edit it and collect its errors."""

import copy

import covenant_rules as cr

GONE = object()
MARK = {"id": "2.2.1", "title": "Mark", "points": 10, "graded": 0.5}
BANDS = {">= 90.5": 10, "< 90.5": 0}
RATE = {"id": "2.2.2", "title": "Rate", "points": 10, "rule": "core.banded", "with": {"table": BANDS}}
FILES = {"id": "1.1", "title": "Files", "points": 60, "rule": "core.achievement", "with": {"target": "90"}}
LATE = {"id": "2.1", "title": "Late", "points": 20, "rule": "core.declining", "with": {"each": "2,5"}}
HEADING = {"id": "2.2", "title": "Culture", "points": 20, "criteria": [MARK, RATE]}
TABLE = [
    {"id": "1", "title": "Tasks", "points": 60, "criteria": [FILES]},
    {"id": "2", "title": "Conduct", "points": 40, "criteria": [LATE, HEADING]},
]
AT_FILES = (0, "criteria", 0)
AT_LATE = (1, "criteria", 0)
AT_MARK = (1, "criteria", 1, "criteria", 0)
AT_RATE = (1, "criteria", 1, "criteria", 1)
AN = {"unit": "an", "1.1": 80, "2.1": 1, "2.2.1": 8.5, "2.2.2": 91}  # 53 1/3 + 17.5 + 8.5 + 10


def edited(table, changes):
    """Return a copy of *table* with the value at each path replaced, or deleted if it is `GONE`."""
    table = copy.deepcopy(table)
    for (*parents, key), value in changes.items():
        holder = table
        for step in parents:
            holder = holder[step]
        if value is GONE:
            del holder[key]
        else:
            holder[key] = value
    return table


def errors_of(listed, reports=None, **terms):
    try:
        cr.load(cr.covenant_of("Covenant", listed, **terms), reports=reports)
    except cr.CovenantError as error:
        return [problem for problem in error.diagnostics if problem.severity == "error"]
    return []


def places_of(listed, reports=None, **terms):
    return {problem.loc for problem in errors_of(listed, reports, **terms)}
