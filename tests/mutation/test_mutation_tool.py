"""Mutation testing starts, and what it names exists."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
pytestmark = [pytest.mark.slow, pytest.mark.skipif(not hasattr(os, "fork"), reason="it forks")]


def test_its_modules_and_tests_exist():
    from tests.mutation.__main__ import TESTS, _paths, _reasons

    excused = {change["where"].partition(":")[0] for kind in _reasons() for change in kind.get("changes", ())}
    for module in (*TESTS, *excused):
        assert _paths(module)[0].is_file(), module
    for folders in TESTS.values():
        assert all(any((ROOT / folder).glob("test_*.py")) for folder in folders)


def test_a_change_of_rounding_is_noticed(tmp_path):
    command = [sys.executable, "-m", "tests.mutation", "_engine.formula.rounding", "--one-in", "4", "--workers", "1"]
    command += ["--tests", "tests/engine/formula/test_rounding.py"]
    environment = os.environ | {"COVENANT_RULES_MUTATION": str(tmp_path)}
    result = subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stdout + result.stderr
    _, module, changes, noticed, *_ = result.stdout.splitlines()[-1].split("|")
    assert module.strip() == "all"
    assert 0 < int(noticed) <= int(changes)
