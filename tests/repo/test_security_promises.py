"""Every promise of SECURITY.md has tests that exist, so that it can fail."""

import ast
import re
import tomllib
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
GUARDS = tomllib.loads(Path(__file__).with_name("security_promises.toml").read_text(encoding="utf-8"))


@pytest.mark.parametrize("test", [test for tests in GUARDS.values() for test in tests])
def test_named_tests_exist(test):
    file, _, name = test.partition("::")
    tree = ast.parse((ROOT / file).read_text(encoding="utf-8"))

    assert name in {node.name for node in ast.walk(tree) if isinstance(node, ast.FunctionDef)}


def test_every_promise_has_a_test():
    page = (ROOT / "SECURITY.md").read_text(encoding="utf-8")
    section = page.partition("## What is promised")[2].partition("\n## ")[0]
    promises = re.findall(r"^- (?:\*\*)?(.+?):", section, re.MULTILINE)

    assert promises == [promise for promise, tests in GUARDS.items() if tests]
