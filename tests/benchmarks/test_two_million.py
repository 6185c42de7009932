"""The run of two million officials, at a small size: it compares all results, and writes its table."""

import re
import sys

import polars as pl
import pytest
from benchmarks import ministry
from benchmarks.drawn_provinces import write_province
from benchmarks.peers import provinces_in_polars
from polars import col

pytestmark = [pytest.mark.slow, pytest.mark.skipif(sys.platform != "linux", reason="it reads /proc")]


def test_the_command_writes_its_true_size_and_the_memory(tmp_path, monkeypatch):
    page = tmp_path / "benchmarks.md"
    page.write_bytes(ministry.PAGE.read_bytes())
    monkeypatch.setattr(ministry, "PAGE", page)
    monkeypatch.setattr(ministry, "PROVINCE_SIZE", 250)

    ministry.main(["--provinces", "2", "--write"])

    text = page.read_text(encoding="utf-8")
    assert "| 500 officials in 2 provinces |" in text
    assert "| people also compared with fractions | 400 |\n| people whose results differ | 0 |" in text
    assert re.search(r"together \| \d{3}\sMB", text)


def test_both_peers_agree_despite_gaps_and_each_kind_of_difference_is_counted(tmp_path):
    province = tmp_path / "province"
    write_province(province, 250, gaps=0.1)
    ministry.run_example([province])
    by_query = provinces_in_polars.results(province)
    right = pl.read_parquet((province / "results.parquet").read_bytes())

    def count_differing(results):
        results.write_parquet(province / "results.parquet")
        return ministry.compare(province, by_query)["differing"]

    assert count_differing(right) == 0
    assert count_differing(right.head(-1)) == 1
    # Only the query sees the last people, and only the fractions know ranges and open classes.
    first, last = right.drop_nulls().head(1), right.drop_nulls().tail(1)
    for wrong in (
        last.with_columns(col("total", "low", "high") - 1),
        last.with_columns(col("total") - 1),
        last.with_columns(col("class") + "?"),
        first.with_columns(pl.lit(None, pl.String).alias("class")),
        right.filter(col("low") < col("high")).head(1).with_columns(col("high") + 1),
    ):
        assert count_differing(right.update(wrong, on="unit", include_nulls=True)) == 1
