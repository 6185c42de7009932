"""A figure that `load` accepts is scored alike in a table of any size."""

from decimal import Decimal
from fractions import Fraction
from random import Random

import polars as pl
import pytest
from tests.frames.frames import expected, got

import covenant_rules as cr
from covenant_rules._engine.formula.quantity import Quantity
from covenant_rules._frames import batch, tables
from covenant_rules._frames.reading.cells import read_cells
from covenant_rules._frames.reading.names import ColumnMeaning, Kind

ROWS = 45
CHUNK = 20
AGGREGATES = ("maximum", "minimum", "sum", "mean", "median", "rank_highest_first")


@pytest.fixture
def large(monkeypatch):
    """Treat every table as a national one, which is read in chunks."""
    monkeypatch.setattr(batch, "SMALL_CELLS", 0)
    monkeypatch.setattr(tables, "CHUNK", CHUNK)


@pytest.fixture
def in_columns(large, monkeypatch):
    """Forbid scoring unit by unit."""
    monkeypatch.setattr(batch, "score_by_unit", None)


def covenant(high, decimals, source="amount"):
    """Return a covenant whose points show every digit of a positive amount."""
    measure = cr.Measure("Thu", "money", low=-high, high=high, decimals=decimals)
    criterion = cr.Criterion(
        "1", "Thu", 60, rule="core.scaled", with_={"worst": 1, "best": high}, from_={"actual": source}
    )
    return cr.covenant_of("Giao ước", [criterion], edition="2026", measures={"amount": measure})


def table(amounts, name="amount"):
    """Return a frame with a unit for each amount."""
    return pl.DataFrame({"unit": [f"u{row}" for row in range(len(amounts))], name: amounts})


def drawn(size):
    """Return small amounts with a gap, and some of that *size* in the middle chunk alone."""
    dice = Random(size)
    amounts = [dice.randint(-9, 9) for _ in range(ROWS)]
    amounts[CHUNK : CHUNK + 4] = [size, -size, size - size // 10, None]
    return amounts


def assert_as_loaded(signed, frame, scores):
    """Hold points, ranges and ranks against those of the same rows in `load`."""
    wanted = expected(cr.load(signed, reports=frame.to_dicts()))
    for unit, row in got(scores).items():
        assert row == {name: wanted[unit][name] for name in row}
    assert len(scores) == len(frame)


@pytest.mark.slow
@pytest.mark.usefixtures("in_columns")
@pytest.mark.parametrize("kind", [int, float, str, Decimal])
@pytest.mark.parametrize(("size", "decimals"), [(15_000, 15), (10**17, 18), (10**13, 6), (10**17, 2), (10**20, 0)])
def test_amounts_beyond_64_bits_stay_in_columns(kind, size, decimals):
    signed = covenant(max(size, 10**17), decimals)
    amounts = [None if amount is None else kind(amount) for amount in drawn(size)]
    frame = table(pl.Series(amounts, dtype=pl.Int128 if kind is int and size > 2**63 else None))

    assert_as_loaded(signed, frame, cr.score(cr.load(signed), frame, decimals=None))


@pytest.mark.slow
@pytest.mark.usefixtures("in_columns")
@pytest.mark.parametrize("aggregate", AGGREGATES)
@pytest.mark.parametrize("gap", [None, 0], ids=["with a gap", "complete"])
def test_an_aggregate_joins_chunks_of_any_width_and_scale(aggregate, gap, tmp_path):
    signed = covenant(10**17, 15, {"bloc": aggregate, "of": "amount"})
    # The first chunk fits 64 bits, the second needs 128, and the last fits without its decimals.
    amounts = [gap if amount is None else amount for amount in [*drawn(15_000), 20_000]]
    amounts[CHUNK] = 100_000 / 7
    amounts[CHUNK + 5] = 1 / 3
    frame = table(pl.Series(amounts, dtype=pl.Float64))
    frame.write_csv(tmp_path / "in.csv")

    cr.batch(cr.load(signed), tmp_path / "in.csv", tmp_path / "out.parquet", decimals=None)

    assert_as_loaded(signed, frame, pl.read_parquet(tmp_path / "out.parquet"))


@pytest.mark.usefixtures("in_columns")
def test_points_from_the_sum_of_a_bloc_are_not_rounded():
    signed = covenant(1001, 15, {"bloc": "sum", "of": "amount"})

    scores = cr.score(cr.load(signed), table([5] * ROWS))

    assert Fraction(scores.table["points:A"][0]) == Fraction(60 * (5 * ROWS - 1), 1000)


@pytest.mark.slow
@pytest.mark.usefixtures("large")
@pytest.mark.parametrize(
    ("high", "amounts", "source"),
    [
        (10**30, drawn(10**30), "amount"),
        (10**30, drawn(10), "amount"),
        (10**30, drawn(10), {"bloc": "rank_highest_first", "of": "amount"}),
        (10**19, [10**19] * ROWS, {"bloc": "mean", "of": "amount"}),
        (10**19, [1] + [None] * ROWS, {"bloc": "sum", "of": "amount"}),
    ],
    ids=["a figure", "the limit of a gap", "the limit of a rank", "a sum", "the end of a sum"],
)
def test_nothing_wraps_at_128_bits(high, amounts, source):
    signed = covenant(high, 18, source)
    frame = table([None if amount is None else str(amount) for amount in amounts])

    assert_as_loaded(signed, frame, cr.score(cr.load(signed), frame, decimals=None))


def score_against_target(figure, target):
    """Return the scores of units that may earn 60 points, and whose target stands in the frame."""
    criterion = cr.Criterion("1", "Thu", 60, rule="core.achievement", with_={"target": "registered"})
    frame = table([figure] * ROWS, "1").with_columns(pl.lit(target).alias("target:1.target"))
    return cr.score(cr.load(cr.covenant_of("Giao ước", [criterion])), frame)


@pytest.mark.usefixtures("in_columns")
def test_a_budget_in_dong_may_be_a_target():
    scores = score_against_target(3 * 10**14, 4 * 10**14)

    assert set(scores.table["total"]) == {45}  # three quarters of 60


@pytest.mark.usefixtures("large")
def test_a_target_may_be_too_fine_for_columns():
    scores = score_against_target(25, 100 / 3)

    assert set(scores.table["total"]) == {45}


def test_only_the_column_that_needs_them_has_more_bits():
    quantity = Quantity("money", 0, 10**6, 15)
    columns = {"small": [1, 2], "whole": [1, 15_000], "fine": [1 / 3, 15_000.0], "wrong": [1, 10**7]}
    words = {name: ColumnMeaning(Kind.MEASURE, name, quantity) for name in columns}

    cells = read_cells(pl.DataFrame(columns), words, lambda: None)

    assert cells.numbers.dtypes == [pl.Int64, pl.Int64, pl.Int128, pl.Int64]


@pytest.mark.parametrize("columns", [["unit"], ["unit", "measure", "value"]])
def test_a_table_without_rows_has_no_scores_where_slots_differ(columns, tmp_path):
    bloc = cr.load("specs/kien-giang/khoi-1/2017-illustration")
    empty = pl.DataFrame(schema=dict.fromkeys(columns, pl.String))
    empty.write_parquet(tmp_path / "in.parquet")

    assert cr.score(bloc, empty).table.select("unit", "total", "rank").is_empty()
    assert cr.batch(bloc, tmp_path / "in.parquet", tmp_path / "out.csv").scored == 0
