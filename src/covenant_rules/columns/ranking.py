"""Ranks of many blocs at a time, the very ones that `standing.rank` gives to each.

A bloc in which something that decides a place is not known has no ranks, only the places that are
still possible; a unit whose evidence was refused counts there as one of which nothing is known.
"""

from __future__ import annotations

from collections.abc import Sequence

import polars as pl

from covenant_rules.columns.results import comparable
from covenant_rules.files.tabular.cells import BLOC
from covenant_rules.sheet.covenant import Method, Ranking

RANKS = ("rank", "rank_best", "rank_worst")
LOW, HIGH, TIE = "#low", "#high", "#tie"  # the ends of the total, and each tie-breaker
RANKED = "#ranked"
PLACE = "#place"


def ranks(table: pl.DataFrame, ranking: Ranking) -> pl.DataFrame:
    """Return for each row its rank, and the best and the worst place that are possible.

    Args:
        table: for each unit its `bloc`, whether it is `RANKED`, and exact numbers: `LOW` and `HIGH` for
            the ends between which its total lies, null where one is open, and `TIE` with a number for
            each tie-breaker, null where it is not known.
        ranking: how the sheet ranks.
    """
    low, high = comparable([table[LOW], table[HIGH]])
    ties = [f"{TIE}{number}" for number, _ in enumerate(ranking.tie_breakers)]
    keys = table.select(pl.col(BLOC).rank("dense"), low.alias(LOW), high.alias(HIGH), *ties, RANKED)
    keys = keys.with_row_index(PLACE).filter(RANKED).drop(RANKED)
    known = pl.all_horizontal(*(pl.col(t).is_not_null() for t in ties), pl.lit(value=True))
    known |= pl.struct(BLOC, LOW).is_unique()  # there is no tie to break
    known &= pl.col(LOW) == pl.col(HIGH)
    closed = keys.select(known.fill_null(value=False).all().over(BLOC)).to_series()
    found = [_decided(keys.filter(closed), ties, ranking), _possible(keys.filter(~closed), ranking)]
    places = table.select(pl.int_range(pl.len(), dtype=pl.UInt32).alias(PLACE))
    return places.join(pl.concat(found), on=PLACE, how="left", maintain_order="left").select(RANKS)


def _decided(table: pl.DataFrame, ties: Sequence[str], ranking: Ranking) -> pl.DataFrame:
    """Return the ranks of blocs in which everything is known."""
    if ties:  # they are looked at where totals are equal
        tied = table.filter(pl.struct(BLOC, LOW).is_duplicated())
        codes = tied.select(PLACE, *(comparable([tied[name]])[0].alias(name) for name in ties))
        table = table.select(PLACE, BLOC, LOW).join(codes, on=PLACE, how="left")
    keys = [BLOC, LOW, *ties]
    best_first = [key != BLOC for key in keys]
    order = table.sort(keys, descending=best_first, maintain_order=ranking.listed_last)
    new_bloc, *_ = changes = [pl.col(key).ne_missing(pl.col(key).shift()) for key in keys]
    new_key, row = pl.any_horizontal(changes), pl.int_range(pl.len())
    number = new_key.cum_sum() if ranking.method is Method.DENSE else row
    first, ahead = (pl.when(new).then(number).forward_fill() for new in (new_bloc, new_key))
    rank = ahead - first + 1
    if ranking.listed_last:
        rank += row - pl.when(new_key).then(row).forward_fill()
    return order.select(PLACE, *(rank.cast(pl.Int32).alias(name) for name in RANKS))


def _possible(table: pl.DataFrame, ranking: Ranking) -> pl.DataFrame:
    """Return the places that units may still take, whatever the missing evidence will be."""
    ahead = _beyond(table, pl.col(HIGH), pl.col(LOW))
    behind = _beyond(table, -pl.col(LOW), -pl.col(HIGH))
    if ranking.method is Method.DENSE:
        ahead = ahead.clip(upper_bound=1)
    return table.select(
        PLACE,
        pl.lit(None, pl.Int32).alias("rank"),
        (ahead + 1).cast(pl.Int32).alias("rank_best"),
        (pl.len().over(BLOC) - behind).cast(pl.Int32).alias("rank_worst"),
    )


def _beyond(table: pl.DataFrame, own: pl.Expr, others: pl.Expr) -> pl.Series:
    """Return for each unit how many *others* of its bloc are surely greater than its *own* number.

    An open end is greater than nothing, and nothing is greater than it.
    """
    ends = [
        table.select(BLOC, PLACE, end.alias("end"), pl.lit(counts).alias("counts"))
        for end, counts in ((own, 0), (others, 1))
    ]
    ends[1] = ends[1].drop_nulls("end")
    order = pl.concat(ends).sort(BLOC, "end", "counts", descending=[False, True, False])
    found = order.with_columns(pl.col("counts").cum_sum().over(BLOC).alias("before"))
    return found.filter(pl.col("counts") == 0).sort(PLACE)["before"]
