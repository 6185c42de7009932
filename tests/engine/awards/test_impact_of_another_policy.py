"""What another edition, or another policy, gives and takes: classes and awards."""

from __future__ import annotations

import json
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


def test_an_award_that_waits_for_a_figure_is_not_lost() -> None:
    """With 32 points and up to 60 awaited, `a` may still reach 90; with 80, `b` cannot."""
    years = ({"a": 92, "b": 96}, {"a": (None, 32), "b": 80})
    old, new = (score(with_policy(bloc(units), DECREE + FLAG)) for units in years)
    changes = award_changes(Impact(old, new, ()))

    assert {unit: [title.en for title in change.lost] for unit, change in changes.items()} == {"a": [], "b": ["Flag"]}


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


QUARTERLY = """
covenant: staff
edition: "2026"
title: Staff
when_missing: pending
rounding: {decimals: 0, mode: half_up, at: total}
ranking: {method: competition, precision: rounded, ties: shared}
periods: [{id: q1, title: Spring}, {id: q2, title: Summer}]
contents:
  - {id: "1", title: Results, points: 100, criteria: [{id: work, title: Work, points: 100, graded: 1}]}
"""
CLASSES_OF_QUARTERS = """
covenant: staff
compare: rounded
periods:
  - classes: [{id: a, title: A, points: ">= 90"}, {id: b, title: B, points: "< 90"}]
"""


@pytest.fixture
def diff(tmp_path, capsys):
    """Return what `diff` prints for other awards. Lan has 92 in spring and 96 in summer."""

    def printed(new_awards, *options):
        for name, awards in (("old", CLASSES_OF_QUARTERS), ("new", new_awards)):
            (tmp_path / name).mkdir(exist_ok=True)
            (tmp_path / name / "covenant.yaml").write_text(QUARTERLY)
            (tmp_path / name / "awards.yaml").write_text(awards)
            (tmp_path / name / "reports.csv").write_text("unit,period,work\nLan,q1,92\nLan,q2,96\n")
        assert run(["diff", str(tmp_path / "old"), str(tmp_path / "new"), "--lang", "en", *options]) == 0
        return capsys.readouterr().out

    return printed


def test_diff_tells_of_a_quarters_class(diff):
    stricter = CLASSES_OF_QUARTERS.replace("90", "95")

    text = diff(stricter)
    assert "Lan, Spring: class A → B" in text
    assert "Summer" not in text
    assert "the same" not in text
    periods = json.loads(diff(stricter, "--format", "json"))["periods"]
    assert {name: list(units) for name, units in periods.items()} == {"q1": ["Lan"]}


def test_other_rules_are_not_the_same_even_if_no_class_changes(diff):
    text = diff(CLASSES_OF_QUARTERS.replace("90", "91"))

    assert "The rules or facts for classes and awards differ." in text
    assert "the same" not in text


def test_a_comment_is_no_difference(diff):
    assert "The two editions are the same." in diff(f"# As agreed in January.\n{CLASSES_OF_QUARTERS}")
