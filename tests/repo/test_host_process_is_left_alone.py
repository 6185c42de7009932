"""A program that installs the library keeps its own pytest files, logging, signals and warning filters."""

import subprocess
import sys

import pytest

pytestmark = pytest.mark.slow

FOREIGN_CASES = {
    "list": b"- user: a\n  status: 200\n",
    "rule-of-a-linter": b"rule: LT01\ncases: [a, b]\n",
    "rule-with-a-dot": b"rule: firewall.allow\ncases:\n  - {port: 22, expect: deny}\n",
    "evidence-of-a-court": b"title: a\nevidence: [photo]\n",
    "anchors": b"base: &b {a: 1}\nother: *b\n---\n!tag x\n",
    "latin-1": b"name: caf\xe9\n",
    "empty": b"",
}
OUR_CASE = "rule: core.percentage\ncases:\n  - {name: half, evidence: {value: 50}, points: 10, gives: 5}\n"


def run_python(folder, *arguments):
    return subprocess.run([sys.executable, *arguments], cwd=folder, capture_output=True, encoding="utf-8", check=False)


def run_pytest(folder):
    return run_python(folder, "-m", "pytest", "-q", "-p", "no:cacheprovider")


def test_pytest_collects_our_cases_and_no_others(tmp_path):
    (tmp_path / "cases").mkdir()
    for name, content in FOREIGN_CASES.items():
        (tmp_path / f"cases/{name}.yaml").write_bytes(content)
    (tmp_path / "cases/share.yaml").write_text(OUR_CASE, "utf-8")
    (tmp_path / "test_own.py").write_text("def test_own():\n    assert 1 + 1 == 2\n", "utf-8")

    process = run_pytest(tmp_path)

    assert process.returncode == 0, process.stdout
    assert "2 passed" in process.stdout


def test_a_file_of_ours_with_a_slip_is_reported(tmp_path):
    slips = {"rule:": "rul:", "gives": "give", "evidence": "evidense", "5}": "5"}
    (tmp_path / "cases").mkdir()
    for number, (right, wrong) in enumerate(slips.items()):
        (tmp_path / f"cases/slip-{number}.yaml").write_text(OUR_CASE.replace(right, wrong), "utf-8")

    assert f"{len(slips)} errors" in run_pytest(tmp_path).stdout


HOST = """
import decimal, gc, logging, os, signal, sys, warnings
import docx, docxtpl, numpy, openpyxl, polars, pyarrow, pyarrow.compute, xlsxwriter  # what they change is their own

def state():
    loggers = [logging.root, *filter(lambda one: isinstance(one, logging.Logger), logging.root.manager.loggerDict.values())]
    return {
        "logging": {one.name: (one.level, one.propagate, [*one.handlers]) for one in loggers if one.level or one.handlers},
        "signals": [signal.getsignal(number) for number in sorted(signal.valid_signals())],
        "timer": signal.getitimer(signal.ITIMER_REAL)[0] > 0,
        "warnings": [*warnings.filters],
        "hooks": (sys.excepthook, sys.gettrace(), sys.getprofile(), sys.stdout, warnings.showwarning),
        "limits": (sys.getrecursionlimit(), sys.get_int_max_str_digits(), decimal.getcontext().prec, gc.isenabled()),
        "surroundings": (os.getcwd(), dict(os.environ), [*sys.path]),
    }

if sys.argv[2] == "timer":
    signal.alarm(3000)
before = state()

import covenant_rules as cr

standings = cr.score(cr.load(sys.argv[1]))
cr.render(standings, "html")
cr.render(standings, "xlsx")
cr.Registry.discover().rules

after = state()
print([(name, before[name], after[name]) for name in before if before[name] != after[name]])
"""


@pytest.mark.skipif(sys.platform == "win32", reason="it has no alarm")
@pytest.mark.parametrize("alarm", ["free", "timer"])
def test_scoring_leaves_the_process_as_it_was(alarm, tmp_path, pytestconfig):
    year = pytestconfig.rootpath / "specs/kien-giang/khoi-1/2017-illustration"

    process = run_python(tmp_path, "-c", HOST, year, alarm)

    assert process.stdout == "[]\n", process.stderr
