"""What a release stored, and programs written against it, still give that release's answers."""

import json
import os
import subprocess
import sys
from importlib.util import find_spec
from pathlib import Path

import pytest

HERE = Path(__file__).parent
CASES = {path.parent.name: json.loads(path.read_text("utf-8")) for path in sorted(HERE.glob("*/cases.json"))}


def case_names(release, *, server):
    return [name for name, case in CASES[release].items() if ("server" in " ".join(case["run"])) == server]


def check(release, names):
    search_path = os.pathsep.join([str(Path(sys.executable).parent), os.environ["PATH"]])

    process = subprocess.run(
        [sys.executable, HERE / "check.py", release, *names],
        env=os.environ | {"PATH": search_path},
        capture_output=True,
        encoding="utf-8",
        check=False,
    )

    assert process.stdout.splitlines() == [f"{len(names)} of {len(names)} right"], process.stderr


@pytest.mark.slow
@pytest.mark.parametrize("release", CASES)
def test_every_case_of_the_library_holds(release):
    check(release, case_names(release, server=False))


@pytest.mark.slow
@pytest.mark.skipif(find_spec("covenant_rules_server") is None, reason="covenant-rules-server is not installed")
def test_every_case_of_the_server_holds():
    """The releases take turns: side by side, their programs may choose the same free port."""
    releases = [release for release in CASES if case_names(release, server=True)]

    assert releases
    for release in releases:
        check(release, case_names(release, server=True))
