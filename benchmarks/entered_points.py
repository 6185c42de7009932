"""A frame with agreed points under a cap, against the same frame without: `python -m benchmarks.entered_points`.

Ten criteria each score a rate and give a bonus, which their content caps. A meeting cuts the first by up to 5 points.
Each call gets a covenant of its own, so that it includes preparing the formulas.
"""

from __future__ import annotations

import sys
from statistics import median
from time import perf_counter

import numpy as np
import polars as pl

import covenant_rules as cr

ROWS = 100_000
CRITERIA = range(1, 11)
RUNS = 5


def load_covenant(title: str) -> cr.Bloc:
    """Return the covenant, without units."""
    measures = {}
    criteria = []
    for number in CRITERIA:
        rate = f"rate{number}"
        ideas = f"ideas{number}"
        measures[rate] = {"title": rate, "unit": "percent", "low": 0, "high": 100, "decimals": 1}
        measures[ideas] = {"title": ideas, "unit": "count", "low": 0, "high": 20}
        lines = [
            {"award": "core.percentage", "from": {"value": rate}},
            {"bonus": "core.per_case", "with": {"each": 1}, "from": {"count": ideas}, "at_most": 5},
        ]
        criteria.append({"id": f"1.{number}", "title": rate, "points": 10, "lines": lines})
    content = {"id": "1", "title": "Tasks", "points": 100, "limits": {"bonus": 20}}
    return cr.load(
        {
            "covenant": "meeting",
            "edition": "2026",
            "title": title,
            "year": {"from": "2026-01-01", "to": "2026-12-31"},
            "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
            "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
            "when_missing": "pending",
            "measures": measures,
            "contents": [{**content, "criteria": criteria}],
        }
    )


def draw_frame(share: float) -> pl.DataFrame:
    """Return the figures, with agreed points in that *share* of the rows."""
    random = np.random.default_rng(1)
    columns = {}
    for number in CRITERIA:
        columns[f"rate{number}"] = random.integers(500, 1001, ROWS) / 10
        columns[f"ideas{number}"] = random.integers(0, 6, ROWS)
    frame = pl.DataFrame({"unit": [f"u{number}" for number in range(ROWS)], **columns})
    if not share:
        return frame
    cut = np.floor(columns["rate1"] / 10) + columns["ideas1"] - random.integers(0, 5, ROWS)
    agreed = pl.when(pl.Series(random.random(ROWS) < share)).then(pl.Series(cut))
    return frame.with_columns(agreed.alias("agreed:1.1"), note=pl.lit("The meeting"))


def main() -> None:
    """Print the median time of each frame, and its ratio to the first."""
    frames = {share: draw_frame(share) for share in (0, 0.01, 1)}
    times: dict[float, list[float]] = {share: [] for share in frames}
    for run in range(RUNS):
        for share, frame in frames.items():
            bloc = load_covenant(f"Run {run} of {share}")
            start = perf_counter()
            cr.score(bloc, frame)
            times[share].append(perf_counter() - start)
    for share, seconds in times.items():
        ratio = median(seconds) / median(times[0])
        sys.stdout.write(f"{share:4.0%} of the rows: {median(seconds):.2f} s, {ratio:.1f} times\n")


if __name__ == "__main__":
    main()
