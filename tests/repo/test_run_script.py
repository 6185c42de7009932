"""`run.py test` shows progress while its suites run, and still reports each of them."""

import re
import sys

import pytest
import run

pytestmark = pytest.mark.slow

# The second test ends only when the test of `run.py` has seen the progress of the first.
TWO_TESTS = """
import pathlib, time

def test_first():
    pass

def test_second():
    while not pathlib.Path("seen").exists():
        time.sleep(0.01)
    assert False
"""


def test_progress_is_shown_before_a_suite_ends(tmp_path, monkeypatch, capfd):
    (tmp_path / "test_two.py").write_text(TWO_TESTS, encoding="utf-8")
    suite = run.Suite("two", ["--verbose", "-p", "no:randomly", "test_two.py"], profile="default")
    write = sys.stderr.write

    def watch(text):
        if "50%" in text or text.startswith(" 60 s"):  # after a minute, fail instead of hanging
            (tmp_path / "seen").touch()
        return write(text)

    monkeypatch.setattr(run, "ROOT", tmp_path)
    monkeypatch.setattr(run, "PYTHON", sys.executable)
    monkeypatch.setattr(run, "PROGRESS_SECONDS", 0.1)
    monkeypatch.setattr(run, "suites", lambda _: [suite])
    monkeypatch.setattr(sys.stderr, "write", watch)

    assert run.run_tests([]) == 1

    printed = capfd.readouterr()
    assert re.search(r"\d+ s: two 50%\n", printed.err)
    assert printed.out.endswith("FAILED: two\nTotal: 1 passed, 1 failed, 0 skipped\n")
