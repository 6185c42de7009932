"""What the checks of ready definitions share: the covenant that a worked case is tried in, and its report."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from covenant_rules._engine.rules.ready import Ready

Case = Mapping[str, Any]
UNIT = "unit"
USUAL_POINTS = 10  # of a case that names none
GRADED = {"id": "1.1", "title": "1.1", "points": 1_000_000, "graded": 1}
COVENANT = {
    "covenant": "case",
    "edition": "1",
    "title": "case",
    "year": {"from": "2025-01-01", "to": "2025-12-31"},
    "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
    "ranking": {"method": "competition", "precision": "exact", "ties": "shared"},
    "when_missing": "pending",
    "contents": [{"id": "1", "title": "1", "points": GRADED["points"], "criteria": [GRADED]}],
}


def points_of(ready: Ready, case: Case) -> Any:
    """Return the standard points of a case of a criterion."""
    return case.get("points", USUAL_POINTS) if ready.points is None else ready.points


def row_of(ready: Ready, case: Case) -> dict[str, object]:
    """Return the report of a case; a figure of the same sector may go without the sector's name."""
    sector = ready.id.partition(".")[0]
    row: dict[str, object] = {"unit": UNIT}
    for name, value in case.get("figures", {}).items():
        row[name if "." in name else f"{sector}.{name}"] = value
    return row
