"""The maximum, minimum, sum, mean, median and ranks of a measure in each bloc of a table."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from math import lcm

import numpy as np
import polars as pl
from attrs import evolve

from covenant_rules.columns.bloc_ranks import FIGURE, SIGNS, TAKES_PART, BlocRanks
from covenant_rules.columns.cells import FINEST
from covenant_rules.columns.evidence import Evidence
from covenant_rules.columns.integers import MAX_NUMERATOR, times
from covenant_rules.columns.names import NotPlainError
from covenant_rules.columns.ranking import GROUP
from covenant_rules.compiled.bloc import BUILT_IN_MEASURES, FACT_LIMITS
from covenant_rules.compiled.covenant import Covenant
from covenant_rules.compiled.switches import split_variable_name
from covenant_rules.formula.ends import HIGH_END_SUFFIX, LOW_END_SUFFIX
from covenant_rules.formula.interval import Interval
from covenant_rules.formula.lowering import DENOMINATOR_SUFFIX
from covenant_rules.formula.tree import Symbol

NOBODY = "#"  # behind the name of an aggregate: whether no unit of the bloc takes part
_JOINS = {"maximum": pl.Expr.max, "minimum": pl.Expr.min, "sum": pl.Expr.sum, "mean": pl.Expr.sum}


class Aggregates:
    """Symbols such as `bloc:maximum:MEASURE` for all blocs, whose units may lie anywhere in the *parts* of a table.

    Attributes:
        blocs: a row for each bloc, with those that are the same for all its units.
        scales: their denominators.

    Raises:
        NotPlainError: one is of a computed measure, or needs more than 128 bits.
    """

    def __init__(
        self, wanted: Sequence[Symbol], covenant: Covenant, parts: Iterable[Evidence]
    ) -> None:
        self._keys = {symbol.name: split_variable_name(symbol.name)[1] for symbol in wanted}
        measures = dict.fromkeys(measure for _, measure in self._keys.values())
        if any(measure.partition("@")[0] in covenant.computed for measure in measures):
            raise NotPlainError
        schema = {GROUP: pl.Int64(), FIGURE: pl.Int128(), TAKES_PART: pl.Boolean()}
        gathered = {measure: [pl.DataFrame(schema=schema)] for measure in measures}
        own_scales = dict.fromkeys(measures, 1)
        for part in parts:
            for measure in measures:
                gathered[measure].append(_figures(part, measure))
                own_scales[measure] = _full_scale(part, measure)
        self.blocs = pl.concat(gathered[next(iter(measures))]).select(GROUP).unique()
        self.scales: dict[str, int] = {}
        self._ranks: dict[str, BlocRanks] = {}
        for name, (kind, measure) in self._keys.items():
            declared = covenant.measures.get(measure.partition("@")[0])
            limits = FACT_LIMITS if declared is None else declared.quantity.range
            figures = pl.concat(gathered[measure]).filter(TAKES_PART).drop(TAKES_PART)
            if _may_overflow(kind, figures, limits, own_scales[measure]):
                raise NotPlainError
            if kind in SIGNS:
                self._ranks[name] = BlocRanks.of(kind, figures, limits, own_scales[measure])
                self.scales[name] = 1
            else:
                self._add(name, figures, limits, own_scales[measure])

    def _add(self, name: str, figures: pl.DataFrame, limits: Interval, own_scale: int) -> None:
        """Add an aggregate with its ends: each unit that lacks the measure may have any value within *limits*."""
        kind = self._keys[name][0]
        ends = (limits.low, limits.high)
        scale = lcm(own_scale, *(end.denominator for end in ends if end is not None))
        lowest, highest = (
            pl.lit(None if end is None else int(end * scale), pl.Int128) for end in ends
        )
        figure = pl.col(FIGURE) * (scale // own_scale)
        blocs = figures.group_by(GROUP).agg(
            _end(kind, figure.fill_null(lowest), is_high=False).alias(name + LOW_END_SUFFIX),
            _end(kind, figure.fill_null(highest), is_high=True).alias(name + HIGH_END_SUFFIX),
            pl.len().cast(pl.Int64).alias(name + DENOMINATOR_SUFFIX),
            figure.null_count().alias(name),
        )
        terms = 2 if kind == "median" else 1
        is_nobody = pl.col(name + DENOMINATOR_SUFFIX).is_null()
        self.blocs = self.blocs.join(blocs, on=GROUP, how="left").with_columns(
            pl.when(pl.col(name) == 0).then(name + LOW_END_SUFFIX).alias(name),
            pl.when(is_nobody)
            .then(lowest * terms)
            .otherwise(name + LOW_END_SUFFIX)
            .alias(name + LOW_END_SUFFIX),
            pl.when(is_nobody)
            .then(highest * terms)
            .otherwise(name + HIGH_END_SUFFIX)
            .alias(name + HIGH_END_SUFFIX),
            is_nobody.alias(name + NOBODY),
            pl.col(name + DENOMINATOR_SUFFIX).fill_null(1),
        )
        if kind != "mean":
            self.blocs = self.blocs.drop(name + DENOMINATOR_SUFFIX)
        self.scales[name] = scale * terms

    def with_own(self, part: Evidence) -> Evidence:
        """Return *part* with each unit's ranks, and its own figure as the aggregate where nobody takes part."""
        columns: list[pl.Expr | pl.Series] = []
        for name, (_, measure) in self._keys.items():
            if name in self._ranks:
                columns += self._ranks[name].columns(name, _figures(part, measure))
            elif part.table[name + NOBODY].any():
                values, scale = part.measure(measure)
                own = pl.when(name + NOBODY).then(values).cast(pl.Int128)
                own *= self.scales[name] // scale
                for end in (name, name + LOW_END_SUFFIX, name + HIGH_END_SUFFIX):
                    columns.append(own.fill_null(pl.col(end)).alias(end))
        return evolve(part, table=part.table.with_columns(columns)) if columns else part


def _figures(part: Evidence, measure: str) -> pl.DataFrame:
    values, scale = part.measure(measure)
    bare = measure.partition("@")[0]
    if bare in BUILT_IN_MEASURES and bare not in part.scales and values.has_nulls():
        raise NotPlainError  # it may be known to lie within a range
    return pl.DataFrame(
        {
            GROUP: part.table[GROUP],
            FIGURE: times(values, _full_scale(part, measure) // scale).cast(pl.Int128),
            TAKES_PART: _takes_part(part, measure),
        }
    )


def _full_scale(part: Evidence, measure: str) -> int:
    """Return the denominator that serves all chunks; each may have dropped the decimals that it does not use."""
    declared = part.covenant.measures.get(measure.partition("@")[0])
    if declared is None:
        return part.measure(measure)[1]
    decimals = declared.quantity.decimals
    scale: int = 10 ** (FINEST if decimals is None else decimals)
    return scale


def _may_overflow(kind: str, figures: pl.DataFrame, limits: Interval, scale: int) -> bool:
    """Say whether an aggregate or one of its ends may pass 128 bits, where polars wraps silently."""
    ends = [end for end in (limits.low, limits.high) if end is not None]
    limit = float(max(map(abs, ends), default=0) * scale)
    sizes = pl.col(FIGURE).cast(pl.Float64).abs().fill_null(limit)
    if kind in ("sum", "mean"):
        sizes = sizes.sum().over(GROUP)
    largest: float = max(limit, figures.select(sizes.max()).item() or 0)
    finer = lcm(scale, *(end.denominator for end in ends)) // scale
    # A median adds two figures. The same margin covers the error of the floats.
    return 2 * largest * finer >= MAX_NUMERATOR


def _takes_part(part: Evidence, measure: str) -> pl.Series:
    answers = part.ask(lambda situation: situation.evidence.is_compared(measure))
    return pl.Series(np.broadcast_to(answers, len(part.table)).copy())


def _end(kind: str, ends: pl.Expr, *, is_high: bool) -> pl.Expr:
    """Return one end of an aggregate from those *ends* of its figures, null being no limit; twice that of a median."""
    if kind == "median":
        ordered = ends.sort(nulls_last=is_high)
        return ordered.get((pl.len() - 1) // 2) + ordered.get(pl.len() // 2)
    joined = _JOINS[kind](ends)
    if kind == ("minimum" if is_high else "maximum"):
        return joined  # an open end gives way to any other
    return pl.when(ends.null_count() == 0).then(joined)
