"""Scoring, explaining and JSON work with attrs, cattrs, pluggy and PyYAML alone, as docs/install.md says."""

import subprocess
import sys

import pytest
from tests.docs.pages import ROOT, blocks

pytestmark = pytest.mark.slow

SMALL_INSTALL = """
import sys

INSTALLED = {"attr", "attrs", "cattrs", "typing_extensions", "pluggy", "yaml", *sys.stdlib_module_names}

class Absent:
    @staticmethod
    def find_spec(name, path=None, target=None):
        package = name.partition(".")[0]
        if package not in INSTALLED and not package.startswith(("covenant_rules", "_sysconfigdata")):
            raise ModuleNotFoundError(f"No module named {name!r}", name=name)

sys.meta_path.insert(0, Absent)
"""
YEAR = """
import json
import covenant_rules as cr

standings = cr.score(cr.load(sys.argv[1]))
units = json.loads(standings.to_json())["units"]
print([unit["total"] for unit in units])
print(next(iter(standings)).ledger.text("en"))
"""


def run_small(program, *arguments):
    command = [sys.executable, "-X", "utf8", "-c", SMALL_INSTALL + program, *arguments]
    return subprocess.run(command, capture_output=True, encoding="utf-8", check=False)


def test_the_other_packages_are_absent():
    assert "No module named 'docxtpl'" in run_small("import docxtpl").stderr


def test_the_first_script_of_the_readme_runs():
    script = next(block.text for block in blocks(ROOT / "README.md") if block.mark == "first.py")

    process = run_small(script)

    assert process.stderr == ""
    assert "Total: 97" in process.stdout  # 95 % of 60, and all of 30 and of 10


def test_a_folder_is_scored_explained_and_written_as_json():
    process = run_small(YEAR, ROOT / "specs/kien-giang/khoi-1/2017-illustration")

    assert process.stderr == ""
    totals, _, account = process.stdout.partition("\n")
    assert "986.25" in totals
    assert "986.25" in account
