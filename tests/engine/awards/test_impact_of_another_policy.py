"""What another edition, or another policy, gives and takes: classes and awards."""

from __future__ import annotations

from pathlib import Path
from shutil import copytree

import pytest
from attrs import evolve
from tests.engine.awards.blocs import bloc, with_policy
from tests.engine.awards.class_policies import DECREE

from covenant_rules._analysis.impact import Impact, award_changes
from covenant_rules._engine.scoring.score import score
from covenant_rules._office.cli import run

SPECS = Path(__file__).parents[3] / "specs"
FLAG = """
awards:
  - {id: co, title: {vi: Cờ, en: Flag}, when: [{points: ">= 90"}], quota: {at_most: none}}
"""


def test_a_higher_limit_costs_a_class_and_an_award() -> None:
    """With 95 for 90 points a unit of 92 falls from excellent to good and loses the flag; one of 96 loses nothing."""
    units = {"a": 92, "b": 96, "c": 60}
    old, new = (score(with_policy(bloc(units), (DECREE + FLAG).replace("90", limit))) for limit in ("90", "95"))
    (found,) = award_changes(Impact(old, new, ())).items()

    assert found[0] == "a"
    assert (found[1].old_class.en, found[1].new_class.en) == ("Excellent", "Good")
    assert ([t.en for t in found[1].gained], [t.en for t in found[1].lost]) == ([], ["Flag"])


def test_without_two_policies_nothing_is_compared() -> None:
    """An edition without a policy has given nothing, so nothing is lost to it."""
    old = score(with_policy(bloc({"a": 92}), DECREE + FLAG))
    new = score(evolve(bloc({"a": 92}), awards=None))

    assert award_changes(Impact(old, new, ())) == {}


def test_diff_tells_it(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    """`diff` of two editions names whose class and awards change, in both languages."""
    old = SPECS / "nghe-an" / "du-thao" / "2025"
    new = copytree(old, tmp_path / "new")
    policy = (new / "awards.yaml").read_text(encoding="utf-8")
    (new / "awards.yaml").write_text(
        policy.replace('">= 90"', '">= 91"').replace("80 ..< 90", "80 ..< 91"), encoding="utf-8"
    )
    assert run(["diff", str(old), str(new), "--lang", "vi"]) == 0
    assert "Đơn vị A: xếp loại Hoàn thành xuất sắc nhiệm vụ → Hoàn thành tốt nhiệm vụ" in capsys.readouterr().out
    assert run(["diff", str(old), str(new), "--lang", "en"]) == 0
    assert "loses “Voted excellent”" in capsys.readouterr().out
