"""The engine and all plugins in a browser's Python: WebAssembly, without threads, alarms or compiled packages."""

import shutil
import subprocess
import sysconfig
from pathlib import Path

import pytest

import covenant_rules as cr

pytestmark = pytest.mark.external

ROOT = Path(__file__).parents[2]
PYODIDE = "pyodide@^315.0.0-alpha.2"  # its first number names the Python inside


def test_a_browser_computes_the_same_bytes(tmp_path):
    """The document of the bloc of 2017 does not depend on what Python runs on."""
    if not (shutil.which("node") and shutil.which("npm")):
        pytest.skip("Node.js is not installed")
    npm = ["npm", "install", "--silent", "--no-audit", "--no-fund", "--prefix", str(tmp_path), PYODIDE]
    if subprocess.run(npm, check=False, stdin=subprocess.DEVNULL).returncode:
        pytest.skip("pyodide cannot be fetched")
    shutil.copy(Path(__file__).with_name("pyodide.mjs"), tmp_path)
    command = ["node", "pyodide.mjs", sysconfig.get_path("purelib"), str(ROOT)]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, check=False)
    assert done.returncode == 0, done.stderr.decode()[-2000:]
    folder = ROOT / "specs/kien-giang/khoi-1/2017-illustration"
    assert done.stdout.decode() == cr.score(cr.load(folder)).to_json()
