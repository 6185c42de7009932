"""Papers compare the same land in each period, in a merger's year and the next. Expected values are model-labelled."""

import pytest
from tests.support.merging_years import QUARTERS, commune, taking_in, year_of

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._office.narrative.overview import Overview

APART = ([*map(commune, "abw")], {"a": [1, 2, 3, 4], "b": [10, 20, 30, 40], "w": [100, 200, 300, 400]})
A_TAKES_B = (
    [taking_in("a", "b", "q3"), commune("b"), commune("w")],
    {"a": [1, 2, 33, 44], "b": [10, 20], "w": [100, 200, 300, 400]},
)
Z_IS_FORMED = (
    [*map(commune, "abw"), commune("z", merged_from=["a", "b"], merged_in="q3")],
    {"a": [1, 2], "b": [10, 20], "z": [None, None, 33, 44], "w": [100, 200, 300, 400]},
)
W_TAKES_BOTH = (
    [taking_in("a", "b", "q2"), commune("b"), taking_in("w", "a", "q4")],
    {"a": [1, 22, 33], "b": [10], "w": [100, 200, 300, 444]},
)
A_TAKES_A_SHARE = (
    [taking_in("a", "b", "q3", shares={"b": 50}), commune("b"), commune("w")],
    {"a": [1, 2, 18, 24], "b": [10, 20, 15, 20], "w": [100, 200, 300, 400]},
)


def alone(names):
    return [*map(commune, names)], {name: [7] * 4 for name in names}


def earlier_figures(before, now, merge="sum"):
    """Return by unit the figure of each quarter with which the report compares it."""
    previous = cr.score(year_of(2025, *before, merge=merge))
    standings = cr.score(year_of(2026, *now, merge=merge))
    figures = {result.unit: dict.fromkeys(QUARTERS) for result in standings}
    for addend in Overview(standings, "en", previous).addends(standings.covenant.criteria):
        figures[addend.unit][addend.topic.figure.period_id] = addend.before and addend.before.value
    return {unit: list(by_quarter.values()) for unit, by_quarter in figures.items()}


@pytest.mark.parametrize(
    ("year", "expected"),
    [
        (A_TAKES_B, {"a": [1, 2, 33, 44], "b": [10, 20, None, None]}),
        (Z_IS_FORMED, {"a": [1, 2, None, None], "b": [10, 20, None, None], "z": [None, None, 33, 44]}),
        (W_TAKES_BOTH, {"a": [1, 22, 33, None], "b": [10, None, None, None], "w": [100, 200, 300, 444]}),
        (A_TAKES_A_SHARE, {"a": [1, 2, None, None], "b": [10, 20, None, None]}),
    ],
)
def test_each_unit_stands_for_itself_until_its_merger(year, expected):
    assert earlier_figures(APART, year) == {"w": [100, 200, 300, 400]} | expected


@pytest.mark.parametrize(
    ("year", "expected"),
    [
        (A_TAKES_B, {"a": [11, 22, 33, 44], "w": [100, 200, 300, 400]}),
        (Z_IS_FORMED, {"z": [11, 22, 33, 44], "w": [100, 200, 300, 400]}),
        (W_TAKES_BOTH, {"w": [111, 222, 333, 444]}),
        (A_TAKES_A_SHARE, {"a": [None, None, 18, 24], "b": [None, None, 15, 20]}),
    ],
)
def test_next_year_a_merged_unit_is_compared_with_all_its_parts(year, expected):
    assert earlier_figures(year, alone(expected)) == expected


def test_means_of_former_units_are_not_added():
    assert earlier_figures(A_TAKES_B, alone("aw"), merge="mean")["a"] == [None, None, 33, 44]


def test_a_former_unit_with_a_new_id_is_found():
    units = [taking_in("a", "v", "q3"), m.Registration("v", "Xã B")]

    assert earlier_figures(APART, (units, {"a": [7] * 4, "v": [7, 7]}))["a"] == [1, 2, 33, 44]
