"""A criterion applies to a unit while any of its awards is in force."""

import covenant_rules as cr
from covenant_rules._testing.worked_cases import COVENANT


def test_one_of_two_awards_in_force_is_enough():
    line = {"award": "core.declining", "with": {"each": 1}, "from": {"count": "faults"}}
    lines = [line | {"valid": {"to": "2026-06-30"}}, line | {"valid": {"from": "2026-07-01"}}]
    criterion = {"id": "1.1", "title": "Files", "points": 10, "not_applicable": "drop"}
    criteria = [criterion | {"combine": "mean", "lines": lines}]
    covenant = {
        **COVENANT,
        "year": {"from": "2026-01-01", "to": "2026-12-31"},
        "measures": {"faults": {"title": "Faults", "unit": "count", "low": 0, "high": 10}},
        "contents": [{"id": "1", "title": "Tasks", "points": 10, "criteria": criteria}],
    }
    unit = {"unit": "a", "title": "A", "active": {"from": "2026-07-01"}}

    bloc = cr.load(covenant, registrations={"covenant": "case", "units": [unit]}, reports=[{"unit": "a", "faults": 3}])

    assert cr.score(bloc)["a"].total == 7
