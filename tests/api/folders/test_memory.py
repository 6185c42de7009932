"""A run over many years in Excel does not keep their definitions."""

import pytest
import yaml

import covenant_rules as cr
from covenant_rules._load.compiled_definition import RECENT_DEFINITIONS
from covenant_rules._load.definition_cache import MAX_NEWCOMERS
from covenant_rules._office.cli import run
from covenant_rules._testing.worked_cases import COVENANT


@pytest.mark.slow
def test_only_the_last_workbooks_stay_in_the_cache(tmp_path):
    sizes = range(1, MAX_NEWCOMERS + 3)
    for points in sizes:
        criteria = [{"id": "1.1", "title": "Tasks", "points": points, "graded": 1}]
        contents = [{"id": "1", "title": "Tasks", "points": points, "criteria": criteria}]
        (tmp_path / "covenant.yaml").write_text(yaml.safe_dump({**COVENANT, "contents": contents}), encoding="utf-8")
        year = tmp_path / "years" / str(points)
        year.mkdir(parents=True)
        (year / "reports.csv").write_text(f"unit,1.1\na,{points}\n", encoding="utf-8")
        assert run(["sheet", str(tmp_path), "--out", str(year / "covenant.xlsx")]) == 0
    RECENT_DEFINITIONS.clear()

    totals = [scored.rows[0].total for scored in cr.score_folders(tmp_path / "years")]

    assert totals == list(sizes)
    assert sum(entry.definition is not None for entry in RECENT_DEFINITIONS._entries.values()) == MAX_NEWCOMERS
