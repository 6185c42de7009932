"""Faulty plugins as installed packages: the check meant for a fault catches it, and nobody else notices.

The first line of each file in `faulty` names the codes that must catch it, and the fault: a `P` code
is told by the loader, a `K` code by the conformance kit.
"""

import re
import shutil
from pathlib import Path

import pytest

from covenant_rules._testing.checks import CHECKS

pytestmark = pytest.mark.slow

FAULTY = Path(__file__).parent / "faulty"
OTHER_STATUS = {"P142": "conflicting", "P145": "incompatible"}
# What a formula said when its fingerprint was committed.
LAST_YEAR = {"silent_change": ("/ 100 / 2", "/ 100")}


def codes_of(name):
    """Return the codes that must catch the plugin *name*."""
    first = (FAULTY / f"{name}.py").read_text(encoding="utf-8").splitlines()[0]
    return re.fullmatch(r"# ((?:[EP]\d{3} ?|K\d\d ?)+): .+", first)[1].split()


CODES = {path.stem: codes_of(path.stem) for path in sorted(FAULTY.glob("*.py"))}
REFUSED = [name for name, codes in CODES.items() if codes[0][0] != "K"]


def installed(environment, name):
    """Install the plugin *name*, as its fault wants it."""
    environment.install(name, FAULTY / f"{name}.py")
    if name == "claimed_twice":
        environment.install(name, FAULTY / f"{name}.py", claimant="2")
    if name in LAST_YEAR:
        module = environment.install(name, FAULTY / f"{name}.py", change=LAST_YEAR[name])
        environment.probe(name, commit=[name])
        assert (module / "fingerprints.json").exists()
        environment.install(name, FAULTY / f"{name}.py")


def test_what_cannot_be_loaded_is_named_and_harms_nobody(environment, undisturbed):
    """Each plugin that the loader refuses is told with its own code, to its sheets and to its author too."""
    for name in REFUSED:
        installed(environment, name)
    found = environment.probe(*REFUSED)
    assert found.pop("neighbour") == undisturbed
    told = {name: {code for code, _ in one["reasons"]} for name, one in found.items()}
    assert told == {name: {*CODES[name]} for name in REFUSED}
    for name, one in found.items():
        status = OTHER_STATUS.get(CODES[name][0], "failed")
        assert one["status"] == [status]
        ((code, message),) = one["wanted"]
        assert code == "E205"
        assert one["reasons"][0][1] in message
        assert one["kit"]["refused"].startswith(f"K01 identity: sector `{name}` is {status}: ")
        assert one["reasons"][0][1] in one["kit"]["refused"]


LOADED = [name for name in CODES if name not in REFUSED]
# A plugin that changes the engine itself has a process of its own; the others share a few, which start slowly.
PROCESSES = [["own_arithmetic"], *([n for n in LOADED if n != "own_arithmetic"][i::3] for i in range(3))]


@pytest.mark.parametrize("names", PROCESSES, ids=lambda names: names[0])
def test_a_broken_law_is_caught_and_harms_nobody(names, environment, undisturbed):
    """The checks that a faulty plugin names catch it, no others, and its neighbour scores as without it."""
    for name in names:
        installed(environment, name)
    found = environment.probe(*names, commit=[n for n in names if "K15" not in CODES[n]])
    assert found.pop("neighbour") == undisturbed
    assert {name: (one["status"], one["reasons"]) for name, one in found.items()} == {
        name: (["loaded"], []) for name in names
    }
    without = found.pop("no_rules", None)
    if without is not None:
        assert [code for code, _ in without["wanted"]] == ["E204"]
        assert without["kit"]["refused"].startswith("K01 identity: ")
    failed = {n: {*one["kit"].get("failed", ["K01"])} for n, one in found.items()}
    assert failed == {name: {*CODES[name]} for name in found}
    assert not {"E204", "E205"} & {code for one in found.values() for code, _ in one["wanted"]}


def test_every_law_of_the_kit_is_broken_by_a_plugin():
    """Each of the sixteen checks has a plugin that only it, or it first, catches."""
    assert {codes[0] for codes in CODES.values()} >= {check.code for check in CHECKS}


def test_the_neighbour_alone(undisturbed):
    """The healthy neighbour scores what an independent calculation gives."""
    # a: 100 of 300 trees of 10 points, half of 10, and 10 - 3 × 0.5; b: the plan met, 5, and all of 10
    assert undisturbed["points"] == {
        "a": {"1.1": "10/3", "1.2": "5", "1.3": "17/2", "total": "1683/100"},
        "b": {"1.1": "10", "1.2": "5", "1.3": "10", "total": "25"},
    }
    assert (undisturbed["status"], undisturbed["rules"]) == ("loaded", 2)


@pytest.mark.parametrize(("ending", "loads"), [("return parks", 1), ("raise OSError", 3)], ids=["sound", "faulty"])
def test_many_folders_load_a_sound_plugin_once_and_try_a_faulty_one_for_each(environment, ending, loads):
    hook = f"print('asked for the sector')\n    {ending}"
    environment.install("parks", FAULTY.with_name("healthy_neighbour.py"), change=("return parks", hook))
    for name in ("a", "b", "c"):
        shutil.copytree(environment.bloc, environment.folder / "year" / name)

    done = environment.run("-m", "covenant_rules", "score", "year", "--jobs", "1", "--format", "csv")

    assert done.stderr.count("asked for the sector") == loads
    assert done.stdout.count("\n") == (1 + 3 * 2 if loads == 1 else 1)
