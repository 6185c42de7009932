"""What the lints find in real sheets, each for a reason that stands in the source."""

from fractions import Fraction
from pathlib import Path

import pytest

import covenant_rules as cr
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._load.loader import check

SPECS = Path(__file__).parents[2] / "specs"


def found(folder: str) -> set[tuple[str, str]]:
    """Return the codes of a sheet with the nodes that they name."""
    return {
        (d.code, d.values["node"].vi if "node" in d.values else "")
        for d in check(SPECS / folder, registry=Registry.discover())
    }


def test_tien_giang_prints_penalties_without_a_floor_and_a_bonus_limit_out_of_reach() -> None:
    """Seven items can fall below zero, as 2.1 (standard 1, 2 off for each warning); d2 cannot.

    The limit of d2 is 7 either way. Its penalties pass 7, and 7 - 7 is 0; its only bonus is 2 at most.
    """
    below_zero = {("W305", node) for node in ("b4", "2.1", "2.2", "3.3", "4.2", "4.3", "5-chung")}
    assert found("tien-giang/moi-truong/mau") == {*below_zero, ("W307", "d2")}


@pytest.mark.slow
def test_the_decree_leaves_a_gap_for_bodies() -> None:
    """Article 8 has units without a class."""
    assert found("nghi-dinh-335/2026/cong-chuc") == set()
    assert found("nghi-dinh-335/2026/to-chuc") == {("W874", "")}


def test_the_police_can_have_what_is_printed() -> None:
    """650 + 40 + 200 and the printed 91.25 make 981.25; with the ten unnamed points, 986.25 is in reach."""
    card = cr.score(cr.load(SPECS / "kien-giang/khoi-1/2017"))["cong-an-tinh"].card
    assert card.total.high == Fraction("991.25")
