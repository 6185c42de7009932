"""Scenario files and programs of release 666de8e8: moved limits, limits of weights, a function for each assumption."""

import json
import shutil
from pathlib import Path

import pytest

import covenant_rules as cr
from covenant_rules.cli import run
from covenant_rules.columns import whatif

RELEASE = Path(__file__).parents[1] / "released" / "666de8e"
YEAR = RELEASE / "years" / "small"
TABLE = '{">= 90": 40, "80 ..< 90": 32, "< 80": 20}'


def with_table(folder, table):
    shutil.copytree(YEAR, folder, dirs_exist_ok=True)
    covenant = folder / "covenant.yaml"
    covenant.write_text(covenant.read_text("utf-8").replace(TABLE, table), "utf-8")
    return cr.load(folder)


def test_moved_limits_score_as_a_covenant_written_so(tmp_path):
    """The units reported 95.5, 88 and 79.9, so the limits fall on, below and above figures."""
    assumptions = [
        whatif.threshold("1.1/1", 90, [88, "88.1", 96]),
        whatif.threshold("1.1/1", 80, ["79.9", 80]),
        whatif.band("1.1/1", 85, [30]),
    ]
    scenarios = cr.what_if(cr.load(YEAR), assumptions, executor="numpy")

    assert len(scenarios) == 6
    for number in range(6):
        upper, lower, _ = map(float, scenarios.values(number).values())
        table = f'{{">= {upper}": 40, "{lower} ..< {upper}": 30, "< {lower}": 20}}'
        for result in cr.score(with_table(tmp_path, table)):
            assert scenarios.total(result.unit, number) == result.card.total


@pytest.mark.parametrize(
    ("table", "moves", "code"),
    [
        (TABLE, {85: [86]}, "E850"),
        (TABLE, {90: [80]}, "E839"),
        (TABLE, {80: [86], 90: [85]}, "E839"),
        ('{">= 90": 40, "<= 89.9": 20}', {90: [92]}, "E839"),
    ],
    ids=["no such limit", "meets its neighbour", "two cross", "opens a gap"],
)
def test_a_move_that_breaks_the_table_is_refused(table, moves, code, tmp_path):
    assumptions = [whatif.threshold("1.1/1", limit, places) for limit, places in moves.items()]

    with pytest.raises(cr.SpecError, match=code):
        cr.what_if(with_table(tmp_path, table), assumptions)


@pytest.mark.parametrize(
    ("assumption", "total"),
    [
        (whatif.setting("1.1/2", "each", whatif.steps(1, 2)), 91.5 - 1.5),
        (whatif.standard("1.2", [20]), 91.5 - 10),
        (whatif.cap("1", "bonus", [0]), 91.5 - 1),
        (whatif.weight("2", [2]), 91.5 + 30),
        (whatif.evidence("xa-b", "late", [0]), 91.5 + 1.5),
    ],
    ids=repr,
)
def test_each_function_assumes_its_number(assumption, total):
    """Commune B has 32 - 3 x 0.5 + 1 + 30 + 30 = 91.5 points."""
    assert cr.what_if(cr.load(YEAR), [assumption]).total("xa-b", 0).exact == total


def test_limits_of_weights_are_answered_on_the_command_line(capsys):
    """A has the points of B in content 2 and more in content 1, and C has fewest in both."""
    command = ["what-if", str(YEAR), str(RELEASE / "scenarios" / "weights.yaml"), "--lang", "en"]

    assert run([*command, "--format", "json"]) == 0
    units = json.loads(capsys.readouterr().out)["weights"]
    assert [(unit["best"]["bound"], unit["worst"]["bound"]) for unit in units] == [(1, 1), (2, 2), (3, 3)]
    assert run(command) == 0
    assert "worst place" in capsys.readouterr().out
