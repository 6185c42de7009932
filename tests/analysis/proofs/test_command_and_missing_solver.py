"""`check --prove`, and what happens where the solver is not installed."""

import json
import signal
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from tests.analysis.proofs.covenants import GATED
from tests.support.small_covenants import SHARE, banded, covenant, criterion, percentage

from covenant_rules._office.cli import run
from covenant_rules.testing import invariants

ROOT = Path(__file__).parents[3]
SOUND = covenant([criterion(100, percentage("x"))], {"x": SHARE})
TOO_MANY = covenant([criterion(105, percentage("x"))], {"x": SHARE}, points=100)
OUT_OF_REACH = covenant([criterion(5, banded("x", {">= 50": 4, "< 50": 0}))], {"x": SHARE})


def written(folder, definition):
    folder.mkdir(exist_ok=True)
    (folder / "covenant.yaml").write_text(yaml.safe_dump(definition), encoding="utf-8")
    return str(folder)


@pytest.mark.parametrize(
    ("definition", "language", "code", "sentence"),
    [
        (SOUND, "en", 0, "Proved:\n  the total is at most 100\n"),
        (TOO_MANY, "en", 1, "these figures give 105 points, and the covenant allows 100"),
        (TOO_MANY, "vi", 1, "các số liệu này cho 105 điểm, mà giao ước chỉ cho phép 100"),
        (GATED, "vi", 1, "từ 99,9% thành 100% là tốt hơn, nhưng mất 0,995 điểm ở 1.1"),
        (OUT_OF_REACH, "en", 1, "no report earns the full 5 points of 1.1 “Item”; none gets more than 4"),
        (SOUND | {"rounding": None}, "en", 1, "Nothing was proved"),
    ],
)
def test_the_command_says_what_it_found(definition, language, code, sentence, tmp_path, capsys):
    assert run(["check", "--prove", written(tmp_path, definition), "--lang", language]) == code
    assert sentence in capsys.readouterr().out


def test_the_command_takes_the_figures_in_which_a_loss_is_meant(tmp_path, capsys):
    dipping = covenant(
        [criterion(10, banded("x", {"< 70": 0, "70 ..< 80": 6, "80 ..< 90": 4, ">= 90": 10}))], {"x": SHARE}
    )
    command = ["check", "--prove", written(tmp_path, dipping), "--lang", "en"]

    assert run(command) == 1
    assert run([*command, "--undirected", "x"]) == 0
    assert "named as `undirected`" in capsys.readouterr().out
    assert run([*command, "--undirected", "y"]) == 1
    assert "E362" in capsys.readouterr().err


def test_json_has_the_diagnostics_and_a_proof_of_each_covenant(tmp_path, capsys):
    written(tmp_path / "a", SOUND)
    written(tmp_path / "b", TOO_MANY)

    code = run(["check", "--prove", str(tmp_path), "--format", "json"])

    document = json.loads(capsys.readouterr().out)
    sound, faulty = document["proofs"]
    (answer,) = (one for one in faulty["answers"] if one["verdict"] == "refuted")
    assert (code, sound["verdict"], faulty["verdict"]) == (1, "proved", "refuted")
    assert (answer["limit"], answer["witnesses"][0]["figures"]) == ("100", {"x": "100"})
    assert "W302" in [problem["code"] for problem in document["diagnostics"]]


def test_without_the_solver_the_command_says_what_to_install(tmp_path, capsys, monkeypatch):
    monkeypatch.setitem(sys.modules, "z3", None)

    assert run(["check", "--prove", written(tmp_path, SOUND), "--lang", "en"]) != 0
    assert "pip install z3-solver" in capsys.readouterr().err


@pytest.mark.bulk
def test_without_the_solver_invariants_try_the_extremes_and_say_so(monkeypatch):
    monkeypatch.setitem(sys.modules, "z3", None)

    with pytest.warns(UserWarning, match="nothing was proved"):
        invariants(SOUND, total=(0, 100), examples=5)("totals_within_limits")
    with pytest.raises(AssertionError, match="105 points"):
        invariants(TOO_MANY)("totals_within_limits")
    with pytest.raises(AssertionError, match="more of `x` is better"):
        invariants(GATED)("better_never_scores_less")


DRAWS = """
import sys
from tests.analysis.proofs.covenants import GATED
from covenant_rules.testing import invariants
from covenant_rules._testing.covenants import laws

def note(trial):
    print(trial)
    return iter(())

laws.accounts_add_up = note
sys.path.append(sys.argv[1])
invariants(GATED, examples=100)("accounts_add_up")
print("again")
import literals
invariants(GATED, examples=100)("accounts_add_up")
"""


@pytest.mark.slow
def test_invariants_draw_the_same_reports_whatever_has_been_imported(tmp_path):
    """Hypothesis keeps the literals of every local module that it has seen, so this needs a process of its own."""
    (tmp_path / "literals.py").write_text(f"NUMBERS = {list(range(-50, 1000))}", encoding="utf-8")

    ended = subprocess.run(
        [sys.executable, "-c", DRAWS, tmp_path], cwd=ROOT, check=True, capture_output=True, text=True
    )

    before, after = ended.stdout.split("again\n")
    assert len(set(before.splitlines())) > 30
    assert before == after


def test_without_the_solver_a_loss_beside_an_extreme_needs_no_lucky_draw(monkeypatch):
    monkeypatch.setitem(sys.modules, "z3", None)

    with pytest.raises(AssertionError, match="more of `x` is better"):
        invariants(GATED, examples=1)("better_never_scores_less")


INTERRUPTED = """
import os, signal, threading
import covenant_rules as cr
from tests.analysis.proofs.covenants import EXCLUSIVE, XY
from tests.support.small_covenants import covenant

signal.signal(signal.SIGINT, signal.default_int_handler)  # a background job starts without it
assert cr.prove(covenant(EXCLUSIVE, XY))
reader, writer = os.pipe()
threading.Timer(0.2, signal.pthread_kill, [threading.get_ident(), signal.SIGINT]).start()
release = threading.Timer(20, os.write, [writer, b"x"])
release.daemon = True
release.start()
try:
    os.read(reader, 1)
except KeyboardInterrupt:
    print("interrupted" if release.is_alive() and not release.finished.wait(0.2) else "restarted")
"""


@pytest.mark.slow
@pytest.mark.skipif(not hasattr(signal, "pthread_kill"), reason="needs POSIX signals")
def test_after_a_proof_ctrl_c_still_interrupts_a_read():
    """A handler that Z3 has put back restarts system calls, so the read would end only when it is released."""
    ended = subprocess.run([sys.executable, "-c", INTERRUPTED], cwd=ROOT, check=True, capture_output=True, text=True)

    assert ended.stdout == "interrupted\n"


def test_what_is_out_of_reach_only_warns_in_invariants():
    with pytest.warns(UserWarning, match="no report earns the full 5 points"):
        invariants(OUT_OF_REACH)("totals_within_limits")


def test_a_greater_total_of_the_caller_turns_the_stated_limit_into_a_warning():
    with pytest.warns(UserWarning, match="the covenant allows 100"):
        invariants(TOO_MANY, total=(0, 105))("totals_within_limits")
    with pytest.raises(AssertionError, match="`total` allows 104"):
        invariants(TOO_MANY, total=(0, 104))("totals_within_limits")


@pytest.mark.slow
def test_loading_scoring_and_checking_never_import_the_solver(tmp_path):
    program = """
import sys
import covenant_rules as cr
from covenant_rules._office.cli import run
cr.evaluate(sys.argv[1], {"x": 5}).text()
run(["check", sys.argv[1]])
sys.exit("z3" in sys.modules)
"""
    assert subprocess.run([sys.executable, "-c", program, written(tmp_path, SOUND)], check=False).returncode == 0
