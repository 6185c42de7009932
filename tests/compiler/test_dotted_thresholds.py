"""A threshold typed as `1.200` is read as a decimal, and gets the warning that such a figure gets."""

from decimal import Decimal

import pytest

import covenant_rules as cr

REVENUE = cr.Measure("Thu (triệu đồng)", "money", low=0, high=1_000_000, decimals=3)
RATE = cr.Measure("Tỷ lệ", "percent", low=0, high=100, decimals=3)


def outcome(rule, settings, evidence, figure=900, measure=REVENUE):
    criterion = cr.Criterion("1", "Thu", 10, rule=rule, with_=settings, from_={evidence: "x"})
    covenant = cr.covenant_of("Giao ước", [criterion], measures={"x": measure}, source="Mẫu")
    bloc = cr.load(covenant, reports=[{"unit": "an", "x": figure}])
    return cr.score(bloc)["an"].total, [one.code for one in bloc.warnings].count("W164")


@pytest.mark.parametrize(
    ("target", "points", "warnings"),
    [
        ("1.200", 10, 1),
        ("1.200 triệu đồng", 10, 1),
        ("1200", 0, 0),
        ("1.2000", 10, 0),
        ("0.200", 10, 0),
        (1.125, 10, 0),
        (Decimal("1.200"), 10, 0),
    ],
)
def test_a_target(target, points, warnings):
    settings = {"target": target, "better": "higher"}

    assert outcome("core.target_met", settings, "actual") == (points, warnings)


@pytest.mark.parametrize(
    ("band", "points", "warnings"),
    [(">= 1.200", 10, 1), ("1.200 .. 1.500", 4, 2), (">= 1200", 4, 0), (">= 1.2000", 10, 0)],
)
def test_a_band_still_counts(band, points, warnings):
    settings = {"table": {band: 10, "otherwise": 4}}

    assert outcome("core.banded", settings, "value") == (points, warnings)


def test_thousands_beyond_the_measure_leave_no_doubt():
    settings = {"table": {">= 1.200": 10, "otherwise": 4}}

    assert outcome("core.banded", settings, "value", 50, RATE) == (10, 0)


@pytest.mark.parametrize("table", [{">= 900": "1.125", "otherwise": 0}, {"> 900": 10, "otherwise": "1.125"}])
def test_the_points_of_a_band_still_count(table):
    assert outcome("core.banded", {"table": table}, "value") == (Decimal("1.13"), 1)
