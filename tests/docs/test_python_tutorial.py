"""The last step of the tutorial is a test file, so pytest has to run it."""

import subprocess
import sys

import pytest

from .pages import DOCS, blocks


@pytest.mark.slow
@pytest.mark.parametrize("name", ["tutorial.md", "vi/huong-dan-python.md"])
def test_the_invariants_of_the_tutorial_pass(name, tmp_path):
    scripts = []
    for block in blocks(DOCS / name):
        if ">>>" not in block.text:
            scripts.append(block.text)
        if "invariants(" in block.text:
            break
    (tmp_path / "test_covenant.py").write_text("\n".join(scripts), encoding="utf-8")

    command = [sys.executable, "-m", "pytest", "--quiet"]
    process = subprocess.run(command, cwd=tmp_path, capture_output=True, encoding="utf-8", check=False)

    assert process.returncode == 0, process.stdout
    assert "5 passed" in process.stdout
