"""Advice names numbers that a person can aim at, and the near misses first: model-calculated."""

from fractions import Fraction

import pytest

import covenant_rules as cr
from covenant_rules.analysis.gains import Wish, compute_gains
from covenant_rules.output.wording.advice import gains_section


def advised(criteria, figures):
    bloc = cr.load(cr.covenant_of("Covenant", criteria), reports=[{"unit": "a", **figures}])
    card = cr.score(bloc)["a"].card
    return compute_gains(bloc, card), card


@pytest.mark.parametrize(
    ("rule", "settings", "reported", "wanted"),
    [
        ("core.percentage", {}, 95, "96.67"),  # a point is 100/60 per cent
        ("core.percentage", {}, 100 / 7, "15.96"),
        ("core.banded", {"table": {"> 90": 60, "<= 90": 5}}, 80, "90.01"),
        ("core.banded", {"table": {"< 3": 60, ">= 3": 5}}, 8, "2.99"),
        ("core.banded", {"table": {">= 192.583": 60, "< 192.583": 5}}, 80, "192.583"),
        ("core.declining", {"each": 2.5}, 2, "1"),
        ("core.declining", {"each": 2.5}, 2.5, "2.1"),
        ("core.declining", {"each": 8}, 9, "7"),  # the points run out at 7.5
        ("core.declining", {"each": 7}, 10, "8"),
    ],
)
def test_an_undeclared_figure_is_advised_in_short_numbers(rule, settings, reported, wanted):
    criterion = cr.Criterion("t", "Task", 60, rule=rule, with_=settings)

    found, _ = advised([criterion], {"t": reported})

    (gain,) = (gain for gain in found.gains if gain.wish is Wish.POINT)
    assert gain.after == Fraction(wanted)
    assert not gain.is_smallest


def test_among_equal_whole_points_the_nearest_miss_comes_first():
    rows = {"zero": (0, 1.9), "far": (50, 1.8), "near": (99, 1), "large": (10, 3)}
    criteria = [
        cr.Criterion(name, name, points, rule="core.banded", with_={"table": {">= 100": points, "< 100": 0}})
        for name, (_, points) in rows.items()
    ]

    section = gains_section(*advised(criteria, {name: figure for name, (figure, _) in rows.items()}))

    assert [line.en.partition(":")[0] for line in section.lines] == ["large", "near", "far", "zero"]


def test_under_one_point_the_larger_gain_comes_first():
    rows = {"hundredths": (99, 0.02), "most": (10, 0.9), "near": (98, 0.5), "far": (20, 0.5), "whole": (5, 1)}
    criteria = [
        cr.Criterion(name, name, points, rule="core.banded", with_={"table": {">= 100": points, "< 100": 0}})
        for name, (_, points) in rows.items()
    ]

    section = gains_section(*advised(criteria, {name: figure for name, (figure, _) in rows.items()}))

    assert [line.en.partition(":")[0] for line in section.lines] == ["whole", "most", "near", "far", "hundredths"]
