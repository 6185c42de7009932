"""Golden cases: both sides of every edge, with the answers of `score`, and figures for which doubles fail."""

import json
import shutil
import subprocess
from pathlib import Path

import pytest
from tests.docs.pages import DOCS, blocks
from tests.support.folders import HEAD

from covenant_rules import load, score
from covenant_rules._office.cli import run

SHEET = (
    HEAD
    + """
measures:
  done: {title: {vi: Việc xong, en: Done}, unit: count, low: 0, high: 40}
  late: {title: {vi: Việc chậm, en: Late}, unit: count, low: 0, high: 50}
contents:
  - id: "1"
    title: {vi: Một, en: One}
    points: 20
    criteria:
      - id: "1.1"
        title: {vi: Một, en: One}
        points: 10
        rule: core.banded
        with: {table: {"< 7": 0, "7 .. 20": 5, "> 20": 10}}
        from: {value: done}
      - {id: "1.2", title: {vi: Hai, en: Two}, points: 10, rule: core.declining, with: {each: 0.005}, from: {count: late}}
"""
)


@pytest.fixture(scope="module")
def golden(tmp_path_factory):
    """Return the document that the command writes for a folder."""

    def written(folder):
        out = tmp_path_factory.mktemp("golden") / "cases.json"
        assert run(["golden", str(folder), "--out", str(out)]) == 0
        return json.loads(out.read_text(encoding="utf-8"))

    return written


@pytest.fixture(scope="module")
def small(golden, tmp_path_factory):
    """Return the document of a small sheet, which has no registrations."""
    folder = tmp_path_factory.mktemp("sheet")
    (folder / "covenant.yaml").write_text(SHEET, encoding="utf-8")
    return golden(folder)


def figures(document, measure):
    """Return every figure of a measure that some case has."""
    return {f[measure] for case in document["cases"] for f in case["evidence"].values() if measure in f}


def test_every_edge_of_a_band_has_a_case_on_both_sides(small):
    """Under 7, from 7 to 20, above 20: the figures beside the edges are 6 and 7, and 20 and 21."""
    assert {"6", "7", "20", "21"} <= figures(small, "done")


@pytest.mark.slow
def test_the_bloc_of_2017_has_every_band_and_both_sides_of_a_cap(golden):
    """Its table has a band for each of four levels; of 100 over a target of 70, at most 15 points are a bonus."""
    found = golden("specs/kien-giang/khoi-1/2017")
    assert figures(found, "party_class") == {"yếu kém", "hoàn thành", "hoàn thành tốt", "trong sạch vững mạnh"}
    units = [unit for case in found["cases"] for unit in case["units"] if unit["unit"] == "bo-chi-huy-quan-su"]
    bonus = {unit["criteria"]["1.1"]["bonus"] for unit in units}
    assert {"0", "0.01", "14.99", "15"} == bonus


@pytest.mark.bulk
@pytest.mark.parametrize("folder", ["specs/nghe-an/du-thao/2025", "specs/rule-forms/R19", "specs/rule-forms/R32"])
def test_the_answers_are_those_of_score_on_the_same_evidence(golden, folder):
    """Read back as reports, the evidence of each case is accepted and gives its answers."""
    for case in golden(folder)["cases"]:
        rows = [{"unit": unit, **said} for unit, said in case["evidence"].items()]
        assert score(load(folder, reports=rows)).to_dict()["units"] == case["units"]


def test_places_are_shared_by_more_and_more_units(small):
    """The last cases have one, two and three units with the most points, so every quota is passed with equals."""
    ranks = [[unit["rank"] for unit in case["units"]] for case in small["cases"][-3:]]
    assert ranks == [[1, 2, 2], [1, 1, 2], [1, 1, 1]]


@pytest.mark.bulk
def test_the_page_shows_a_case_that_is_written(golden):
    """The excerpt of the page is a part of one case of the command above it."""
    (shown,) = (
        json.loads(block.text) for block in blocks(DOCS / "json-and-http.md") if "test_golden_cases.py" in block.note
    )
    (answer,) = shown["units"]
    assert any(
        shown["about"].items() <= case["about"].items()
        and shown["evidence"].items() <= case["evidence"].items()
        and any(answer.items() <= unit.items() for unit in case["units"])
        for case in golden("specs/rule-forms/R27")["cases"]
    )


OURS = """
export function total({ done, late }) {
  const points = (done < 7 ? 0 : done <= 20 ? 5 : 10) + (10 - 0.005 * late);
  return String(Math.round(points * 100) / 100);
}
"""


@pytest.mark.skipif(shutil.which("node") is None, reason="node is not installed")
def test_a_program_with_doubles_finds_its_errors(small, tmp_path):
    """Half up, 9.995 is 10; in JavaScript it is 9.99, which the program that the page names tells, and nothing else."""
    program = Path(__file__).with_name("compare.mjs").read_text(encoding="utf-8")
    files = {"compare.mjs": program, "ours.mjs": OURS, "cases.json": json.dumps(small)}
    for name, text in files.items():
        (tmp_path / name).write_text(text, encoding="utf-8")
    done = subprocess.run(["node", "compare.mjs"], cwd=tmp_path, capture_output=True, text=True, check=False)
    *wrong, _ = done.stdout.splitlines()
    assert done.returncode == 1, done.stderr
    assert wrong
    assert all(line.endswith("; floating point gives another answer") for line in wrong)
