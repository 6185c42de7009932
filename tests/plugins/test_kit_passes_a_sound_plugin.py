"""A plugin that follows the manual passes the whole kit."""

import subprocess
import sys

import pytest

PLUGIN = '''"""Rules on days."""

from datetime import date, timedelta
from typing import Annotated

from covenant_rules.plugin import Citation, Number, Points, Quantity, Sector, hookimpl

sector = Sector("deadlines", vi="Thời hạn", en="Deadlines", api=1)
Day = Annotated[Number, Quantity("date")]
HOLIDAYS = {date(2026, 4, 30), date(2026, 5, 1)}


@sector.rule(vi="Đúng hạn", en="On time")
def on_time(sent: Day, due: Day, /, *, points: Points) -> Points:
    """The points of a report that is on time."""
    return points if sent <= due + timedelta(days=2) or due in HOLIDAYS or sent <= date(2026, 1, 5) else 0


sector.quota(
    "flags",
    vi="Số cờ",
    en="Flags",
    source=Citation("Kế hoạch 1", "Điều 2", read="text"),
    limit={"percent": 20, "of": "units", "rounding": "down"},
    cases=[{"of": 14, "gives": 2}],
)


@hookimpl
def covenant_rules_sector() -> Sector:
    """Return the sector to the engine."""
    return sector
'''


@pytest.mark.slow
def test_dates_and_a_quota_that_fixes_its_base_pass(tmp_path):
    package = tmp_path / "covenant_rules_deadlines"
    package.mkdir()
    (package / "__init__.py").write_text(PLUGIN, "utf-8")
    command = [sys.executable, "-m", "covenant_rules", "plugins", "check", "deadlines", "--commit", "--lang", "en"]

    process = subprocess.run(command, cwd=tmp_path, capture_output=True, encoding="utf-8", check=False)

    assert process.returncode == 0, process.stdout + process.stderr
