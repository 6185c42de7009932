"""A rule's warnings reach its author, and an office hears only those that bear on its points."""

import json
import os
import subprocess
import sys

import pytest

pytestmark = pytest.mark.slow

PLUGIN = '''
from typing import Annotated, Literal
from covenant_rules.plugin import Points, Quantity, Sector, hookimpl

sector = Sector("parks", vi="Công viên", en="Parks")
Trees = Annotated[int, Quantity("count", low=0, high=500)]

@sector.rule(vi="Trồng cây", en="Planting")
def planting(trees: Trees, /, *, plan: Trees, soil: Literal["sand", "clay"], points: Points) -> Points:
    """All points for the plan, or for any tree on rock."""
    if plan is None or soil == "rock":
        return points
    return points if trees >= plan else 0

@hookimpl
def covenant_rules_sector():
    return sector
'''
PROGRAM = """
import covenant_rules as cr
from covenant_rules_parks import sector
task = cr.Criterion("1", "Trees", 10, rule="parks.planting", with_={"plan": 5, "soil": "sand"})
for registry in (None, cr.Registry.of(sector)):
    bloc = cr.load(cr.covenant_of("Covenant", [task], registry=registry), registry=registry)
    print(*sorted(warning.code for warning in bloc.warnings if warning.code.startswith("W35")))
"""
CHECK = ("-m", "covenant_rules", "plugins", "check", "parks", "--commit", "--lang", "en")


@pytest.fixture
def printed(tmp_path):
    files = {
        "covenant_rules_parks/__init__.py": PLUGIN,
        "covenant_rules_parks-0.1.dist-info/METADATA": "Name: covenant-rules-parks\nVersion: 0.1\n",
        "covenant_rules_parks-0.1.dist-info/entry_points.txt": "[covenant_rules]\nparks = covenant_rules_parks\n",
    }
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(text, encoding="utf-8")
    environment = {**os.environ, "PYTHONPATH": str(tmp_path)}

    def run(*arguments):
        return subprocess.run(
            [sys.executable, *arguments],
            cwd=tmp_path,
            env=environment,
            capture_output=True,
            encoding="utf-8",
            check=True,
        ).stdout

    return run


def test_the_check_passes_and_prints_each_warning_once(printed):
    text = printed(*CHECK)

    assert (text.count("warning[W350]"), text.count("warning[W351]")) == (1, 1)
    assert "plan is None" in text


def test_the_check_gives_the_warnings_as_data(printed):
    document = json.loads(printed(*CHECK, "--json"))

    assert document["passed"]
    assert sorted((one["rule"], one["code"]) for one in document["warnings"]) == [
        ("parks.planting", "W350"),
        ("parks.planting", "W351"),
    ]


def test_only_a_programs_own_rule_warns_a_bloc_of_a_test_for_none(printed):
    assert printed("-c", PROGRAM).splitlines() == ["W351", "W350 W351"]
