"""A bloc's mean, sum and median of a computed rate are exact in columns, however many digits they have."""

from fractions import Fraction
from random import Random
from statistics import mean, median

import numpy as np
import polars as pl
import pytest
from tests.frames.dirty_tables import ONLY_COLUMNS, UNIT_BY_UNIT, all_that_is_read
from tests.support.shortcuts import replaced

import covenant_rules as cr
from covenant_rules import model
from covenant_rules._frames.exact.results import exact_column

SHARE = {"ratio": {"of": "done", "to": "due", "if_zero": 100}, "low": 0, "high": 100}
MEASURES = {name: model.Measure(name, "money", low=0, high=10**12) for name in ("done", "due")}
AGGREGATES = {"mean": mean, "sum": sum, "median": median}


def against(kind):
    target = {"from": {"bloc": kind, "of": SHARE}}
    criterion = model.Criterion(
        "1",
        "Thu",
        40,
        rule="core.achievement",
        with_={"target": target},
        from_={"actual": SHARE},
        not_applicable="full",
    )
    return cr.load(cr.covenant_of("Thử", [criterion], measures=MEASURES)).covenant


def drawn_rows(count, blocs):
    dice = Random(1)
    dues = [dice.randrange(10**11, 10**12) for _ in range(count)]
    return [
        {"unit": f"u{number}", "bloc": f"b{number % blocs}", "due": due, "done": dice.randrange(due // 2, due)}
        for number, due in enumerate(dues)
    ]


@pytest.mark.parametrize("kind", AGGREGATES)
def test_points_are_those_of_plain_fractions(kind):
    rows = drawn_rows(30, blocs=2)
    rows[2] = rows[0] | {"unit": "twin"}
    shares = [Fraction(row["done"], row["due"]) for row in rows]
    targets = [AGGREGATES[kind](shares[bloc::2]) for bloc in (0, 1)]
    with replaced(ONLY_COLUMNS):
        points = cr.score(against(kind), rows, decimals=None).table.select("^points:.*$").to_series()
    assert list(map(Fraction, points)) == [40 * min(1, share / targets[n % 2]) for n, share in enumerate(shares)]


@pytest.mark.slow
@pytest.mark.parametrize("decimals", [None, 2])
@pytest.mark.parametrize("kind", AGGREGATES)
def test_gaps_and_exemptions_count_as_in_a_small_table(kind, decimals):
    rows = [row | {"not_applicable:1": row["bloc"] == "b0"} for row in drawn_rows(40, blocs=4)]
    rows[0]["done"] = rows[1]["done"] = None
    rows[2]["not_applicable:1"] = True
    rows[3]["points:1"] = 39
    results = []
    for way in (ONLY_COLUMNS, UNIT_BY_UNIT):
        with replaced(way):
            results.append(all_that_is_read(cr.score(against(kind), pl.DataFrame(rows), decimals=decimals)))
    assert results[0] == results[1]


@pytest.mark.slow
@pytest.mark.parametrize("way", [ONLY_COLUMNS, UNIT_BY_UNIT], ids=["large", "small"])
def test_points_that_are_too_long_to_write_name_a_way_out(way, tmp_path):
    frame = pl.DataFrame(drawn_rows(520, blocs=1))
    frame.write_csv(tmp_path / "in.csv")
    with replaced(way):
        with pytest.raises(cr.CovenantError, match="E813") as caught:
            cr.score(against("mean"), frame, decimals=None)
        with pytest.raises(cr.CovenantError, match="E813"):
            cr.batch(against("mean"), tmp_path / "in.csv", tmp_path / "out.csv", decimals=None)
        assert cr.score(against("mean"), frame, decimals=2).table["total"].max() == 40
    assert "decimals=2" in caught.value.diagnostics[0].help("en")


@pytest.mark.parametrize("target", [10, 100], ids=["all capped", "fractions"])
def test_points_from_a_median_have_the_type_of_a_small_table(target):
    figure = {"actual": {"bloc": "median", "of": SHARE}}
    criterion = model.Criterion("1", "Thu", 40, rule="core.achievement", with_={"target": target}, from_=figure)
    rules = cr.load(cr.covenant_of("Thử", [criterion], measures=MEASURES)).covenant
    with replaced(ONLY_COLUMNS):
        as_if_large = all_that_is_read(cr.score(rules, drawn_rows(6, blocs=2)))
    assert as_if_large == all_that_is_read(cr.score(rules, drawn_rows(6, blocs=2)))


def test_a_long_fraction_does_not_lengthen_the_decimals_beside_it():
    tops = np.array([1, 2**70], object)
    bottoms = np.array([29**1000, 2**71], object)
    assert exact_column(tops, bottoms, None).to_list() == [f"1/{29**1000}", "0.5"]
