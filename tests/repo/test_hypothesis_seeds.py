"""A developer's run of a law explores and takes a seed, while the README's command and the pipeline repeat."""

import os
import subprocess
import sys
from pathlib import Path

import pytest
import run

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parents[2]
FAILING_LAW = """
from hypothesis import Phase, given, settings, strategies as st
from tests.properties.effort import seeded

@settings(seeded(10), phases=[Phase.generate])
@given(st.binary(min_size=16, max_size=16))
def test_law(example):
    with open("drawn", "w") as drawn:
        print(example, file=drawn)
    assert not any(example)
"""


@pytest.fixture(scope="module")
def run_law(tmp_path_factory):
    """Return a function that runs a failing law outside CI, and gives its last example and pytest's output."""
    # Hypothesis knows a pipeline by any of a dozen variables, so only those that Python needs are kept.
    needed = {name: value for name, value in os.environ.items() if name in ("PATH", "SYSTEMROOT", "LD_LIBRARY_PATH")}
    environment = needed | {"PYTHONPATH": str(ROOT)}
    folder = tmp_path_factory.mktemp("law")
    (folder / "test_law.py").write_text(FAILING_LAW, encoding="utf-8")

    def run_with(*options, **variables):
        command = [
            sys.executable,
            "-m",
            "pytest",
            "--disable-plugin-autoload",
            "-phypothesispytest",
            "-ptests.conftest",
            *options,
        ]
        process = subprocess.run(
            command, cwd=folder, env=environment | variables, capture_output=True, encoding="utf-8", check=False
        )
        assert "1 failed" in process.stdout
        return (folder / "drawn").read_text(encoding="utf-8"), process.stdout

    return run_with


def test_a_developers_run_explores_and_says_how_to_repeat_a_failure(run_law):
    first, output = run_law()
    second, _ = run_law()

    assert first != second
    assert "@reproduce_failure(" in output


def test_a_seed_chooses_the_examples(run_law):
    first, again, other = (run_law(f"--hypothesis-seed={seed}")[0] for seed in (1, 1, 2))

    assert first == again != other


def test_the_pipeline_repeats_its_examples(run_law):
    assert run_law(CI="true")[0] == run_law(CI="true")[0]


def test_the_readmes_command_repeats_its_examples(run_law):
    option = f"--hypothesis-profile={run.UNSHRUNK}"

    assert run_law(option)[0] == run_law(option)[0]
