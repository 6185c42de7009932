"""Bloc-years of the shared strategy as `tests.fuzz.commands` writes and shrinks them: plain JSON values."""

from __future__ import annotations

import json
from typing import Any

from tests.support.years import core

from covenant_rules._testing.years.strategy import draw_year, seeded_tape

Year = dict[str, Any]  # the files of a bloc-year by name: trees, and the lines of its reports


def draw(number: int) -> Year:
    """Return the bloc-year of *number*; every other one is incomplete."""
    year = draw_year(seeded_tape(number), core(), complete=number % 2 == 0)
    rows = [[row["unit"], "final", row["measure"], row["value"], row["note"]] for row in year.reports]
    files: Year = {
        "covenant.yaml": year.covenant,
        "registrations.yaml": year.registrations,
        "reports.csv": [["unit", "stage", "measure", "value", "note"], *rows],
    }
    if year.awards is not None:
        files["awards.yaml"] = year.awards
    return json.loads(json.dumps(files, default=float))  # its numbers are short decimals
