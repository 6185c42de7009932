"""pyright, which VS Code runs, accepts the example of the README and finds each mistake that mypy finds."""

import doctest
import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

PYRIGHT = "pyright@1.1.414"
EXAMPLES = Path(__file__).parents[1] / "typing"


@pytest.fixture
def npx():
    program = shutil.which("npx")
    if program is None:
        assert os.environ.get("COVENANT_RULES_NODE") != "required", "apt-get install nodejs npm"
        pytest.skip("needs Node.js")
    return program


@pytest.mark.external
def test_both_checkers_accept_the_guide(npx, tmp_path):
    page = (Path(__file__).parents[2] / "docs/python.md").read_text(encoding="utf-8")
    sources = []
    for block in re.findall(r"```python\n(.*?)```", page, re.DOTALL):
        if "thi_dua.models" in block:  # Django's models need a plugin of the checker.
            continue
        sources += [example.source for example in doctest.DocTestParser().get_examples(block)] or [block]
    (tmp_path / "guide.py").write_text("".join(sources), encoding="utf-8")

    assert any("covenant_of" in source for source in sources)
    for checker in (
        [sys.executable, "-m", "mypy", "--strict"],
        [npx, "--yes", PYRIGHT, "--pythonpath", sys.executable],
    ):
        process = subprocess.run([*checker, "guide.py"], cwd=tmp_path, capture_output=True, text=True, check=False)
        assert process.returncode == 0, process.stdout + process.stderr


@pytest.mark.external
def test_pyright_accepts_the_example_and_rejects_mistakes(npx, tmp_path):
    names = ("readme_model.py", "wrong_model.py", "police_plugin.py", "everyday_rules.py")
    for name in names:
        shutil.copy(EXAMPLES / name, tmp_path)
    settings = {"typeCheckingMode": "strict", "enableTypeIgnoreComments": False}
    (tmp_path / "pyrightconfig.json").write_text(json.dumps(settings))

    command = [npx, "--yes", PYRIGHT, "--outputjson", "--pythonpath", sys.executable]
    process = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)

    assert process.stdout.startswith("{"), process.stderr
    report = json.loads(process.stdout)
    reported = {(Path(error["file"]).name, error["range"]["start"]["line"]) for error in report["generalDiagnostics"]}
    mistakes = {
        (name, number)
        for name in names
        for number, line in enumerate((EXAMPLES / name).read_text(encoding="utf-8").splitlines())
        if "# type: ignore" in line
    }
    assert report["summary"]["filesAnalyzed"] == len(names)
    assert reported == mistakes, process.stdout
    assert '\\"Criterion\\"' in process.stdout
    assert "Shape" not in process.stdout
