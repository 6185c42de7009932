"""Our results beside those of a peer, which computes in floats or in decimals of its own."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence

import polars as pl

from benchmarks.timing import verdict

TOLERANCE = 1e-6  # our tables have six decimals


def compare(ours: pl.DataFrame, theirs: pl.DataFrame, names: Collection[str]) -> str:
    """Return the verdict on the columns *names* of all units."""
    left, right = (rows.select("unit", pl.col(*names).cast(pl.Float64)) for rows in (ours, theirs))
    both = left.join(right, on="unit", how="full")
    agreements = [(pl.col(name) - pl.col(f"{name}_right")).abs() <= TOLERANCE for name in names]
    return verdict(len(both) - len(both.filter(agreements)))


def numbered(rows: Sequence[Mapping[str, object]], names: Sequence[str]) -> pl.DataFrame:
    """Return the values *names* of some rows as a frame, with the number of each row as its unit."""
    columns = {name: [float(row[name]) for row in rows] for name in names}
    return pl.DataFrame({"unit": range(len(rows)), **columns})
