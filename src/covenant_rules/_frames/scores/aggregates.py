"""The maximum, minimum, sum, mean, median and ranks of a measure in each bloc of a table.

A rule may compare a unit with its bloc, so these values must be known before any unit is scored.
While a unit lacks the figure, the aggregate is null, and only its ends are known.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from math import lcm

import numpy as np
import polars as pl
from attrs import evolve

from covenant_rules._engine.compiled.bloc import BUILT_IN_MEASURES, FACT_LIMITS
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.switches import split_variable_name
from covenant_rules._engine.formula.ends import HIGH_END_SUFFIX, LOW_END_SUFFIX
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.lowering import DENOMINATOR_SUFFIX
from covenant_rules._engine.formula.tree import Symbol
from covenant_rules._frames.exact.integers import (
    DEFAULT_DECIMALS,
    MAX_NUMERATOR,
    filled_at,
    integer_list,
    times,
)
from covenant_rules._frames.not_plain import NotPlainError
from covenant_rules._frames.scores.bloc_ranks import FIGURE, SIGNS, TAKES_PART, BlocRanks
from covenant_rules._frames.scores.computed_aggregates import ComputedAggregate
from covenant_rules._frames.scores.ranking import BLOC_NUMBER
from covenant_rules._frames.scores.row_group import RowGroup

NOBODY_SUFFIX = "#"  # behind the name of an aggregate: whether no unit of the bloc takes part
# A mean is kept as its sum, beside a column with the count.
_REDUCERS = {
    "maximum": pl.Expr.max,
    "minimum": pl.Expr.min,
    "sum": pl.Expr.sum,
    "mean": pl.Expr.sum,
}


class Aggregates:
    """Symbols such as `bloc:maximum:MEASURE` for all blocs, whose units may lie anywhere in the *groups* of a table.

    Attributes:
        blocs: a row for each bloc, with its aggregates. Ranks differ by unit, so `with_unit_values` adds them.
        scales: their denominators.
        fractions: those of computed figures that have more decimals in some bloc than a figure would.

    Raises:
        NotPlainError: one of a computed figure is a rank, or one needs too many digits.
    """

    def __init__(
        self, wanted: Sequence[Symbol], covenant: Covenant, groups: Iterable[RowGroup]
    ) -> None:
        """Gather the compared figures from all *groups* of the table, and compute the *wanted* aggregates."""
        # The kind and the measure of each symbol, such as ("maximum", "revenue").
        self._keys = {symbol.name: split_variable_name(symbol.name)[1] for symbol in wanted}
        self._computed = {
            symbol.name: ComputedAggregate(symbol, covenant)
            for symbol, (_, measure) in zip(wanted, self._keys.values(), strict=True)
            if measure.partition("@")[0] in covenant.computed
        }
        gathered, own_scales = self._gather(groups)
        self.fractions: list[str] = []
        # Compute each aggregate among the units that take part. A rank differs by unit, so it is kept apart.
        self.scales: dict[str, int] = {}
        self._ranks: dict[str, BlocRanks] = {}
        for symbol in wanted:
            name = symbol.name
            if name in self._computed:
                self._add_computed(symbol)
                continue
            kind, measure = self._keys[name]
            limits = _limits_of(measure, covenant)
            figures = pl.concat(gathered[measure]).filter(TAKES_PART).drop(TAKES_PART)
            if _may_overflow(kind, figures, limits, own_scales[measure]):
                raise NotPlainError(cause="digits")
            is_rank = kind in SIGNS
            if is_rank:
                self._ranks[name] = BlocRanks.of(kind, figures, limits, own_scales[measure])
                self.scales[name] = 1
            else:
                self._add(name, figures, limits, own_scales[measure])

    def _gather(
        self, groups: Iterable[RowGroup]
    ) -> tuple[dict[str, list[pl.DataFrame]], dict[str, int]]:
        """Return the reported figures of all *groups* by measure, and their scales. Fill `blocs` and `_computed`."""
        measures = {key[1] for name, key in self._keys.items() if name not in self._computed}
        schema = {BLOC_NUMBER: pl.Int64(), FIGURE: pl.Int128(), TAKES_PART: pl.Boolean()}
        gathered = {measure: [pl.DataFrame(schema=schema)] for measure in measures}
        scales = dict.fromkeys(measures, 1)
        blocs = pl.Series(BLOC_NUMBER, dtype=pl.Int64)
        for group in groups:
            blocs.append(group.table[BLOC_NUMBER].unique())
            for measure in measures:
                gathered[measure].append(_figures(group, measure))
                scales[measure] = _full_scale(group, measure)
            for aggregate in self._computed.values():
                aggregate.add(group.filter(_takes_part(group, aggregate.measure).to_numpy()))
        self.blocs = blocs.unique().to_frame()
        return gathered, scales

    def _add_computed(self, symbol: Symbol) -> None:
        """Add an aggregate of a computed figure to `blocs`."""
        name = symbol.name
        decimals = symbol.quantity.decimals
        joined = self.blocs.join(self._computed[name].of_blocs(), on=BLOC_NUMBER, how="left")
        denominators = joined[name + DENOMINATOR_SUFFIX]
        self.blocs = joined.with_columns(denominators.is_null().alias(name + NOBODY_SUFFIX))
        self.scales[name] = 1
        usual_scale = 10 ** (DEFAULT_DECIMALS if decimals is None else decimals)
        if any(usual_scale % number for number in integer_list(denominators.drop_nulls())):
            self.fractions.append(name)

    def _add(self, name: str, figures: pl.DataFrame, limits: Interval, own_scale: int) -> None:
        """Add the aggregate *name* and its two ends to `blocs`.

        A missing figure may be anything within *limits*. With the limits 0 to 100, the sum of 30, 50 and a
        missing figure is null, and its ends are 80 and 180.
        """
        kind, _ = self._keys[name]
        # Bring figures and limits to one denominator, since a limit stands in for each missing figure.
        ends = (limits.low, limits.high)
        scale = lcm(own_scale, *(end.denominator for end in ends if end is not None))
        lowest, highest = (
            pl.lit(None if end is None else int(end * scale), pl.Int128) for end in ends
        )
        figure = pl.col(FIGURE) * (scale // own_scale)
        by_bloc = figures.group_by(BLOC_NUMBER).agg(
            low=_end(kind, figure.fill_null(lowest), is_high=False),
            high=_end(kind, figure.fill_null(highest), is_high=True),
            count=pl.len().cast(pl.Int64),
            missing=figure.null_count(),
        )
        low = pl.col("low")
        high = pl.col("high")
        count = pl.col("count")
        # `_end` doubles a median, so its limits and its scale are doubled too.
        doubling = 2 if kind == "median" else 1
        # A bloc in which no unit takes part has no row in `by_bloc`, and its ends are the limits themselves.
        is_nobody = count.is_null()
        columns = {
            name: pl.when(pl.col("missing") == 0).then(low),  # both ends are equal then
            name + LOW_END_SUFFIX: pl.when(is_nobody).then(lowest * doubling).otherwise(low),
            name + HIGH_END_SUFFIX: pl.when(is_nobody).then(highest * doubling).otherwise(high),
            name + NOBODY_SUFFIX: is_nobody,
        }
        if kind == "mean":  # it is kept as a sum, with a denominator that must not be null
            columns[name + DENOMINATOR_SUFFIX] = count.fill_null(1)
        joined = self.blocs.join(by_bloc, on=BLOC_NUMBER, how="left")
        self.blocs = joined.with_columns(**columns).drop("low", "high", "count", "missing")
        self.scales[name] = scale * doubling

    def with_unit_values(self, group: RowGroup) -> RowGroup:
        """Return *group* with the aggregates that differ from unit to unit, and so are not in `blocs`.

        These are of two kinds. One is a unit's rank by a measure. The other arises where no unit of a bloc takes part
        in a comparison: each unit is then compared with itself, so its own figure serves as the mean, the maximum and
        so on.
        """
        columns: list[pl.Expr | pl.Series] = []
        for name, (_, measure) in self._keys.items():
            if name in self._ranks:
                columns += self._ranks[name].columns(name, _figures(group, measure))
                continue
            is_alone = group.table[name + NOBODY_SUFFIX]
            if is_alone.any() and name in self._computed:
                own_ends = self._computed[name].own_columns(group.filter(is_alone.to_numpy()))
                columns += [filled_at(group.table[end.name], is_alone, end) for end in own_ends]
            elif is_alone.any():
                values, scale = group.column(measure)
                own = pl.when(name + NOBODY_SUFFIX).then(values).cast(pl.Int128)
                own *= self.scales[name] // scale
                # `own` is null in other blocs, and where the figure is missing; those rows keep what they have.
                for end in (name, name + LOW_END_SUFFIX, name + HIGH_END_SUFFIX):
                    columns.append(own.fill_null(pl.col(end)).alias(end))
        return evolve(group, table=group.table.with_columns(columns)) if columns else group


def _limits_of(measure: str, covenant: Covenant) -> Interval:
    """Return the values that *measure*, which may name a period, can take."""
    declared = covenant.measures.get(measure.partition("@")[0])
    # What the covenant does not declare is a built-in fact of the registration.
    return FACT_LIMITS if declared is None else declared.quantity.range


def _figures(group: RowGroup, measure: str) -> pl.DataFrame:
    """Return for each unit its bloc, its figure, and whether that figure takes part in the aggregate."""
    values, scale = group.column(measure)
    measure_id = measure.partition("@")[0]
    is_registered_fact = measure_id in BUILT_IN_MEASURES and not group.has_column(measure_id)
    if is_registered_fact and values.has_nulls():
        # A fact such as the number of unfilled slots may be known only as a range, which one column cannot hold.
        raise NotPlainError
    return pl.DataFrame(
        {
            BLOC_NUMBER: group.table[BLOC_NUMBER],
            FIGURE: times(values, _full_scale(group, measure) // scale).cast(pl.Int128),
            TAKES_PART: _takes_part(group, measure),
        }
    )


def _full_scale(group: RowGroup, measure: str) -> int:
    """Return the denominator that serves all chunks; each may have dropped the decimals that it does not use."""
    declared = group.covenant.measures.get(measure.partition("@")[0])
    if declared is None:  # a built-in fact of the registration
        _, own_scale = group.column(measure)
        return own_scale
    decimals = declared.quantity.decimals
    scale: int = 10 ** (DEFAULT_DECIMALS if decimals is None else decimals)
    return scale


def _may_overflow(kind: str, figures: pl.DataFrame, limits: Interval, scale: int) -> bool:
    """Say whether an aggregate or one of its ends may pass 128 bits, where polars wraps silently."""
    ends = [end for end in (limits.low, limits.high) if end is not None]
    # Estimate the largest numerator in floats. A missing figure counts as the largest that its limits allow.
    limit = float(max(map(abs, ends), default=0) * scale)
    sizes = pl.col(FIGURE).cast(pl.Float64).abs().fill_null(limit)
    if kind in ("sum", "mean"):
        sizes = sizes.sum().over(BLOC_NUMBER)
    largest: float = max(limit, figures.select(sizes.max()).item() or 0)
    # A limit with more decimals than the figures makes the scale, and so every numerator, larger.
    rescaling = lcm(scale, *(end.denominator for end in ends)) // scale
    # A median adds two figures. The same margin covers the error of the floats.
    return 2 * largest * rescaling >= MAX_NUMERATOR


def _takes_part(group: RowGroup, measure: str) -> pl.Series:
    answers = group.ask(lambda situation: situation.evidence.counts_in_aggregates(measure))
    return pl.Series(np.broadcast_to(answers, len(group.table)).copy())


def _end(kind: str, ends: pl.Expr, *, is_high: bool) -> pl.Expr:
    """Return the low or high end of an aggregate, from the same *ends* of its figures; null is no limit.

    A median is doubled, so that it stays whole: that of 1, 2, 5 and 9 is given as 2 + 5.
    """
    if kind == "median":
        ordered = ends.sort(nulls_last=is_high)
        return ordered.get((pl.len() - 1) // 2) + ordered.get(pl.len() // 2)
    aggregate = _REDUCERS[kind](ends)
    # A minimum is at most each known high end, even if other figures have none. A maximum is the mirror case.
    if kind == ("minimum" if is_high else "maximum"):
        return aggregate
    # In all other cases, one figure without a limit leaves the aggregate without one.
    return pl.when(ends.null_count() == 0).then(aggregate)
