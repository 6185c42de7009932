"""A threshold typed as `1.200` is refused as such a figure is; points and rates keep their reading."""

from decimal import Decimal

import pytest
from tests.frames.dirty_tables import ONLY_COLUMNS, UNIT_BY_UNIT
from tests.support.refusals import load_as_read
from tests.support.shortcuts import replaced

import covenant_rules as cr

REVENUE = cr.Measure("Thu (triệu đồng)", "money", low=0, high=1_000_000, decimals=3)
RATE = cr.Measure("Tỷ lệ", "percent", low=0, high=100, decimals=3)


def outcome(rule, settings, evidence, figure=900, measure=REVENUE):
    criterion = cr.Criterion("1", "Thu", 10, rule=rule, with_=settings, from_={evidence: "x"})
    covenant = cr.covenant_of("Giao ước", [criterion], measures={"x": measure}, source="Mẫu")
    bloc = load_as_read(covenant, reports=[{"unit": "an", "x": figure}])
    return cr.score(bloc)["an"].total, [one.code for one in bloc.warnings if one.code in ("W164", "E531")]


@pytest.mark.parametrize(
    ("target", "points", "codes"),
    [
        ("1.200", 10, ["E531"]),
        ("1.200 triệu đồng", 10, ["E531"]),
        ("1200", 0, []),
        ("1.125", 10, ["W164"]),  # a covenant is written with decimal points
        ("1.2000", 10, []),
        ("0.200", 10, []),
        (1.125, 10, []),
        (Decimal("1.200"), 10, []),
    ],
)
def test_a_target(target, points, codes):
    settings = {"target": target, "better": "higher"}

    assert outcome("core.target_met", settings, "actual") == (points, codes)


@pytest.mark.parametrize(
    ("band", "points", "codes"),
    [(">= 1.200", 10, ["E531"]), ("1.200 .. 1.500", 4, ["E531"] * 2), (">= 1200", 4, []), (">= 1.2000", 10, [])],
)
def test_a_band_still_counts(band, points, codes):
    settings = {"table": {band: 10, "otherwise": 4}}

    assert outcome("core.banded", settings, "value") == (points, codes)


def test_thousands_beyond_the_measure_leave_no_doubt():
    settings = {"table": {">= 1.200": 10, "otherwise": 4}}

    assert outcome("core.banded", settings, "value", 50, RATE) == (10, [])


@pytest.mark.parametrize("table", [{">= 900": "1.125", "otherwise": 0}, {"> 900": 10, "otherwise": "1.125"}])
def test_the_points_of_a_band_still_count(table):
    assert outcome("core.banded", {"table": table}, "value") == (Decimal("1.13"), ["W164"])


def with_registered_target(measure):
    settings = {"target": "registered", "exceed": "stop"}
    criterion = cr.Criterion("c", "Rừng", 100, rule="core.proportional", with_=settings, from_={"actual": "x"})
    return cr.covenant_of("Giao ước", [criterion], measures={"x": measure})


AREA = cr.Measure("Rừng trồng (ha)", "number", low=0, high=12_000, decimals=3)
GROWTH = cr.Measure("Tăng trưởng", "percent", low=0, high=10_000, decimals=3)
TARGETS = [(AREA, "1.200", ["E531"]), (AREA, "1.125", ["E531"]), (AREA, "1.2000", []), (AREA, "192.583", []), (GROWTH, "7.125", [])]


@pytest.mark.parametrize(("measure", "target", "codes"), TARGETS)
def test_a_registered_target_is_refused_where_both_readings_fit(measure, target, codes):
    units = {"covenant": "covenant", "units": [{"unit": "an", "title": "An", "targets": {"c": {"target": target}}}]}
    problems = cr.check(with_registered_target(measure), registrations=units)

    assert [problem.code for problem in problems if problem.severity == "error"] == codes


@pytest.mark.parametrize("way", [ONLY_COLUMNS, UNIT_BY_UNIT], ids=["columns", "by unit"])
@pytest.mark.parametrize(("measure", "target", "codes"), TARGETS)
def test_so_is_a_target_in_a_table(way, measure, target, codes):
    with replaced(way):
        scores = cr.score(with_registered_target(measure), {"unit": ["an"], "x": [9], "target:c.target": [target]})

    assert [cell.found.code for cell in scores.bad] == codes


@pytest.mark.parametrize(("target", "codes"), [("1.200", ["E531"]), ("1200", [])])
def test_so_is_the_target_of_a_units_own_indicator(target, codes):
    slot = cr.Criterion("c", "Tự chọn", 100, registered={"unfilled": "pending"})
    rule = {"rule": "core.proportional", "with": {"target": target, "exceed": "stop"}, "from": {"actual": "x"}}
    measures = {"x": {"title": "Rừng", "unit": "number", "low": 0, "high": 12_000, "decimals": 3}}
    unit = {"unit": "an", "title": "An", "slots": {"c": {"title": "Rừng", **rule}}}
    problems = cr.check(
        cr.covenant_of("Giao ước", [slot]),
        registrations={"covenant": "covenant", "measures": measures, "units": [unit]},
    )

    assert [problem.code for problem in problems if problem.severity == "error"] == codes
