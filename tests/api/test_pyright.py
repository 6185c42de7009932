"""pyright, which VS Code runs, accepts the example of the README and finds each mistake that mypy finds."""

import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

PYRIGHT = "pyright@1.1.414"
EXAMPLES = Path(__file__).parents[1] / "typing"


@pytest.mark.external
def test_pyright_accepts_the_example_and_rejects_mistakes(tmp_path):
    npx = shutil.which("npx")
    if npx is None:
        assert os.environ.get("COVENANT_RULES_NODE") != "required", "apt-get install nodejs npm"
        pytest.skip("needs Node.js")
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
