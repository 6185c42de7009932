"""What a release stored, and programs written against it, still give that release's answers."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

HERE = Path(__file__).parent
RELEASES = sorted(path.parent.name for path in HERE.glob("*/cases.json"))


@pytest.mark.slow
@pytest.mark.parametrize("release", RELEASES)
def test_every_case_of_a_release_holds(release):
    case_count = len(json.loads((HERE / release / "cases.json").read_text(encoding="utf-8")))
    search_path = os.pathsep.join([str(Path(sys.executable).parent), os.environ["PATH"]])

    process = subprocess.run(
        [sys.executable, HERE / "check.py", release],
        env=os.environ | {"PATH": search_path},
        capture_output=True,
        encoding="utf-8",
        check=False,
    )

    assert process.stdout.splitlines() == [f"{case_count} of {case_count} right"], process.stderr
