"""`covenant-rules what-if`: a file of scenarios in, tables, JSON and files out, and faults at their places."""

from __future__ import annotations

import json
import os
from fractions import Fraction as F
from pathlib import Path

import polars as pl
import pytest

import covenant_rules as cr
from covenant_rules._analysis.scenario_file import read_scenarios
from covenant_rules._analysis.whatif import Assumption, Draws, steps, what_if
from covenant_rules._common.diagnostics import SpecError
from covenant_rules._office.cli import run

DEMO = Path(__file__).parents[2] / "specs" / "kien-giang" / "khoi-1" / "2017-illustration"
SCENARIOS = """\
covenant: kien-giang-khoi-1
draws: {count: 40, seed: 2017}
assume:
  - {weight: "1", from: 0.8, to: 1.2, step: 0.01}
  - {cap: bonus, of: "1", values: [30, 40]}
  - {evidence: emulation_plan, unit: cong-an-tinh, values: [10, 13.85]}
"""


@pytest.fixture(scope="module")
def demo():
    """Return the demonstration, loaded once: scenarios change nothing of it."""
    return cr.load(DEMO)


def asked(folder: Path, text: str = SCENARIOS) -> str:
    file = folder / "what-if.yaml"
    file.write_text(text, encoding="utf-8")
    return str(file)


@pytest.mark.slow
def test_the_command_says_what_the_library_finds(tmp_path, capsys):
    """The JSON holds the shares of what_if with the same assumptions and seed, and the file every scenario and unit."""
    out = tmp_path / "all.parquet"
    assert run(["what-if", str(DEMO), asked(tmp_path), "--format", "json", "--out", str(out)]) == 0
    found = json.loads(capsys.readouterr().out)
    assumed = [Assumption("weight", "1", steps("0.8", "1.2", "0.01")), Assumption("cap", "1", [30, 40], "bonus"),
               Assumption("evidence", "emulation_plan", [10, "13.85"], unit="cong-an-tinh")]  # fmt: skip
    same = what_if(cr.load(DEMO), assumed, draws=Draws(40, 2017))
    for unit in found["scenarios"]["units"]:
        shares = {int(rank): F(share) for rank, share in unit["shares"].items()}
        assert shares == same.shares(unit["unit"])
        assert (unit["best"], unit["worst"]) == same.extremes(unit["unit"])
    assert pl.read_parquet(out).equals(same.table())


@pytest.mark.slow
def test_the_file_that_the_manual_shows_works(tmp_path, capsys):
    """Every assumption that stands in the manual is one that the demonstration takes."""
    text = (Path(__file__).parents[2] / "docs" / "what-if.md").read_text(encoding="utf-8")
    shown = text.split("```yaml what-if.yaml\n")[1].split("```")[0].replace("count: 100", "count: 5")
    assert run(["what-if", str(DEMO), asked(tmp_path, shown)]) == 0
    assert capsys.readouterr().out.count("\n- ") == shown.count("\n  - ")


@pytest.mark.parametrize(("lang", "words"), [
    ("vi", ("40 kịch bản, rút ngẫu nhiên, hạt giống 2017", "trọng số: từ 0,8 đến 1,2", "hạng ")),
    ("en", ("40 scenarios, drawn, seed 2017", "weight: 0.8 to 1.2", "places")),
])  # fmt: skip
def test_the_table_speaks_both_languages(tmp_path, capsys, lang, words):
    """A reader sees what was assumed, how scenarios were drawn, and the places, within 80 columns."""
    assert run(["what-if", str(DEMO), asked(tmp_path), "--lang", lang]) == 0
    shown = capsys.readouterr().out
    assert all(word in " ".join(shown.split()) for word in words)
    assert max(map(len, shown.splitlines())) <= 80


@pytest.mark.parametrize(
    ("old", "new", "code", "place"),
    [
        ("covenant: kien-giang-khoi-1", "covenant: khac", "E826", ":1:11"),
        ("seed: 2017", "seed: 0.5", "E825", ":2:26"),
        ("step: 0.01", "step: 0", "E840", ":4:25"),
        ('of: "1"', 'of: "9"', "E830", ":5:22"),
        ("cap: bonus", "cap: floor", "E831", ":5:11"),
        ("unit: cong-an-tinh", "unit: cong-an", "E550", ":6:38"),
        (", values: [30, 40]", "", "E846", ":5:5"),
        ("unit: cong-an-tinh, ", "", "E846", ":6:5"),
    ],
)
def test_each_fault_of_the_file_is_at_its_place(tmp_path, demo, old, new, code, place):
    """What is wrong with a file of scenarios is named with file, line and column."""
    assert SCENARIOS.count(old) == 1
    assert faults(tmp_path, demo, SCENARIOS.replace(old, new)) == [(code, f"what-if.yaml{place}")]


def faults(folder, bloc, text):
    with pytest.raises(SpecError) as caught:
        read_scenarios(Path(asked(folder, text)), bloc)
    return [(found.code, str(found.span).removeprefix(f"{folder}{os.sep}")) for found in caught.value.diagnostics]


def test_limits_of_weights_are_refused_at_their_key(tmp_path, demo):
    text = "covenant: kien-giang-khoi-1\nweights: {same_maximum: false, limits: {}}\n"
    assert faults(tmp_path, demo, text) == [("E845", "what-if.yaml:2:1")]


def test_a_file_that_asks_nothing_is_refused(tmp_path, demo):
    """Without assumptions there is nothing to do, and that is said."""
    ((code, _),) = faults(tmp_path, demo, "covenant: kien-giang-khoi-1\nassume: []\n")
    assert code == "E847"


def test_an_unknown_kind_of_file_is_refused_before_anything_is_scored(tmp_path, capsys):
    """The end of the name decides how a file is written."""
    assert run(["what-if", str(DEMO), asked(tmp_path), "--out", str(tmp_path / "x.xlsx"), "--lang", "en"]) == 1
    assert "E561" in capsys.readouterr().err
    assert not (tmp_path / "x.xlsx").exists()
