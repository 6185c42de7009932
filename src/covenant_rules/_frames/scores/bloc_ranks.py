"""The rank of each unit in its bloc by one measure, as `_engine/scoring/evidence.py` gives it to single units.

While a figure is missing, ranks are ranges.
With the figures 90, 70 and a missing one, highest first, the first unit has rank 1 to 2, and the second 2 to 3.
"""

from __future__ import annotations

import polars as pl
from attrs import frozen

from covenant_rules._engine.formula.ends import HIGH_END_SUFFIX, LOW_END_SUFFIX
from covenant_rules._engine.formula.interval import End, Interval
from covenant_rules._frames.scores.ranking import BLOC_NUMBER

SIGNS = {"rank_highest_first": 1, "rank_lowest_first": -1}
FIGURE = "#figure"
TAKES_PART = "#takes_part"


@frozen(eq=False)
class BlocRanks:
    """How many units of each bloc stand above each figure.

    Attributes:
        above: for each bloc and figure, how many units have a better one.
        blocs: how many units take part in each (`count`), lack the figure (`missing`), and have the worst figure that
            there can be (`at_worst`).
        best: the best figure that the measure allows, if it has such a limit.
    """

    above: pl.DataFrame
    blocs: pl.DataFrame
    best: int | None

    @classmethod
    def of(cls, kind: str, figures: pl.DataFrame, limits: Interval, scale: int) -> BlocRanks:
        """Return the ranks among *figures*: the `BLOC_NUMBER` and `FIGURE` of each unit that takes part."""
        best = _scaled(limits.high, scale)
        worst = _scaled(limits.low, scale)
        is_highest_first = SIGNS[kind] > 0
        if not is_highest_first:
            best, worst = worst, best
        figure = pl.col(FIGURE)
        # Equal figures share a place: 90, 90 and 70, highest first, have 0, 0 and 2 units above them.
        place = figure.rank("min", descending=is_highest_first).over(BLOC_NUMBER).cast(pl.Int64)
        above = figures.drop_nulls().with_columns(above=place - 1).unique([BLOC_NUMBER, FIGURE])
        # These counts bound the ranks while figures are missing.
        blocs = figures.group_by(BLOC_NUMBER).agg(
            count=pl.len(),
            missing=figure.null_count(),
            at_worst=(figure == pl.lit(worst, pl.Int128)).sum(),
        )
        return cls(above, blocs.cast(pl.Int64), best)

    def columns(self, name: str, units: pl.DataFrame) -> list[pl.Series]:
        """Return three columns for *units*: the best rank that each may get, the worst, and the rank itself.

        The rank is null while the first two differ. *units* have `BLOC_NUMBER`, `FIGURE` and `TAKES_PART`.
        """
        units = units.join(self.above, on=[BLOC_NUMBER, FIGURE], how="left", maintain_order="left")
        units = units.join(self.blocs, on=BLOC_NUMBER, how="left", maintain_order="left")
        figure = pl.col(FIGURE)
        # A bloc in which no unit takes part has no count; a unit there is compared with itself alone.
        count = pl.col("count").fill_null(1)
        # A unit with its figure comes after those above it. Each missing figure may pass it too, unless it has the
        # best that there can be.
        has_best = figure == pl.lit(self.best, pl.Int128)
        may_pass = pl.when(has_best).then(0).otherwise(pl.col("missing"))
        place = pl.col("above") + 1
        # A unit without its figure may be first. At worst it is last, in a tie with those that have the worst figure.
        last_place = count - pl.col("at_worst")
        best = pl.when(figure.is_null()).then(1).otherwise(place)
        worst = pl.when(figure.is_null()).then(last_place).otherwise(place + may_pass)
        # A unit that takes no part comes after all others.
        stays_out = ~pl.col(TAKES_PART)
        low_name = name + LOW_END_SUFFIX
        high_name = name + HIGH_END_SUFFIX
        ends = units.select(
            pl.when(stays_out).then(count + 1).otherwise(best).alias(low_name),
            pl.when(stays_out).then(count + 1).otherwise(worst).alias(high_name),
        )
        rank = pl.when(pl.col(low_name) == pl.col(high_name)).then(pl.col(low_name))
        return ends.with_columns(rank.alias(name)).get_columns()


def _scaled(end: End, scale: int) -> int | None:
    """Return a limit as a numerator over *scale*; None if there is no limit, or no figure can equal it."""
    if end is None or (end * scale).denominator != 1:
        return None
    return int(end * scale)
