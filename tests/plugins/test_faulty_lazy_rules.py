"""A faulty rule of a lazy sector stops only what names that sector, and `plugins` finds it."""

import json
import os
import subprocess
import sys

import pytest

import covenant_rules as cr

SECTOR = """
import sys
from typing import Annotated
from covenant_rules.plugin import Number, Points, Quantity, Sector, hookimpl

desk = Sector("desk", vi="Một cửa", en="Front desk", api=1, lazy=True)
Count = Annotated[Number, Quantity("count", low=0, high=5)]

@desk.rule(vi="Đúng", en="Sound")
def sound(count: Count, /, *, points: Points) -> Points:
    return points * count / 5

@desk.rule(vi="Sai", en="Faulty")
def faulty(count: Count, /, *, points: Points) -> Points:
    print("reading the faulty rule")
    {body}

@hookimpl
def covenant_rules_sector():
    return desk
"""
FAULTS = {"exceeds its points": "return points * count", "raises": "raise KeyError('lost')", "exits": "sys.exit(3)"}


@pytest.fixture(params=FAULTS)
def fault(request, install, monkeypatch):
    install("desk", SECTOR.format(body=FAULTS[request.param]))
    monkeypatch.setenv("COVENANT_RULES_PLUGINS", "desk")
    cr.Registry.of().rules
    return request.param


def test_the_other_rules_are_listed(fault):
    rules = cr.Registry.discover().rules

    assert set(cr.Registry.of().rules) <= set(rules)
    assert "desk.faulty" not in rules
    assert "desk.sound" in rules


def test_a_misspelt_rule_of_another_sector_gets_its_own_error(fault):
    with pytest.raises(cr.CovenantError, match=r"core\.percentage"):
        cr.Registry.discover()["core.percentge"]


def test_strict_discovery_raises(fault):
    with pytest.raises(cr.CovenantError):
        cr.Registry.discover(strict=True)


@pytest.mark.slow
def test_commands_that_do_not_name_the_sector_succeed_and_plugins_finds_it(put_package, tmp_path):
    put_package(tmp_path / "site", "desk", SECTOR.format(body=FAULTS["exceeds its points"]))
    (tmp_path / "table.csv").write_text("TT,Nội dung,Điểm chuẩn\n1,Nhiệm vụ,60\n2,Phong trào,40\n", "utf-8")
    search_path = os.pathsep.join([str(tmp_path / "site"), os.environ.get("PYTHONPATH", "")])
    environment = os.environ | {"PYTHONPATH": search_path, "COVENANT_RULES_PLUGINS": "desk"}

    def run(*arguments):
        command = [sys.executable, "-m", "covenant_rules", *arguments]
        return subprocess.run(
            command, cwd=tmp_path, env=environment, capture_output=True, encoding="utf-8", check=False
        )

    assert run("import", "table.csv", "--out", "bloc").returncode == 0
    assert (tmp_path / "bloc/covenant.xlsx").exists()
    assert "desk.sound" in json.dumps(json.loads(run("schema").stdout))
    listing = run("rules")
    assert listing.returncode == 0
    assert "desk.faulty" in listing.stderr

    (listed,) = [one for one in json.loads(run("plugins", "list", "--json").stdout) if one["sector"] == "desk"]
    assert (listed["status"], listed["rules"]) == ("failed", 1)
    doctor = run("plugins", "doctor", "desk")
    assert doctor.returncode == 1
    assert "desk.faulty" in doctor.stdout
