"""Our results beside those of a peer, which computes in floats or in decimals of its own."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence

import polars as pl

from benchmarks.timing import verdict

TOLERANCE = 1e-6


def compare(
    ours: pl.DataFrame, theirs: pl.DataFrame, names: Collection[str], decimals: int | None = None
) -> str:
    """Return the verdict on the columns *names* of all units; we rounded all but `total` to *decimals*."""
    left, right = (rows.select("unit", *map(_as_float, names)) for rows in (ours, theirs))
    both = left.join(right, on="unit", how="full")
    agreements = []
    for name in names:
        tolerance = TOLERANCE
        if decimals is not None and name != "total":
            tolerance += 10**-decimals / 2
        agreements.append((pl.col(name) - pl.col(f"{name}_right")).abs() <= tolerance)
    return verdict(len(both) - len(both.filter(agreements)))


def _as_float(name: str) -> pl.Expr:
    """Return a column as floats; an exact content may be text such as `71/6`."""
    parts = pl.col(name).cast(pl.String).str.split_exact("/", 1).struct
    return (parts[0].cast(pl.Float64) / parts[1].cast(pl.Float64).fill_null(1)).alias(name)


def numbered(rows: Sequence[Mapping[str, object]], names: Sequence[str]) -> pl.DataFrame:
    """Return the values *names* of some rows as a frame, with the number of each row as its unit."""
    columns = {name: [float(row[name]) for row in rows] for name in names}
    return pl.DataFrame({"unit": range(len(rows)), **columns})
