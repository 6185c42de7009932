"""An aggregate of a computed figure in each bloc, such as the mean rate, or the best result against its own target.

Such a figure may be any fraction. For a maximum or minimum it is first computed rounded, and exactly only for the rows
that then lead. Other aggregates need it exactly in all rows, and a sum may have thousands of digits.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from itertools import accumulate
from math import lcm

import polars as pl
from attrs import evolve

from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.switches import Role, formula_in_period, split_variable_name
from covenant_rules._engine.formula.ends import HIGH_END_SUFFIX, LOW_END_SUFFIX
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.lowering import DENOMINATOR_SUFFIX
from covenant_rules._engine.formula.rounding import RoundingMode
from covenant_rules._engine.formula.tree import Symbol
from covenant_rules._engine.scoring.evidence import aggregate_with
from covenant_rules._frames.exact.inputs import Inputs
from covenant_rules._frames.exact.integers import MAX_NUMERATOR, hex_column, integer_column
from covenant_rules._frames.exact.plan import Plan, interval_of
from covenant_rules._frames.not_plain import NotPlainError
from covenant_rules._frames.scores.bloc_ranks import FIGURE, SIGNS
from covenant_rules._frames.scores.ranking import BLOC_NUMBER
from covenant_rules._frames.scores.row_group import RowGroup

ROUGH_DECIMALS = 3
MOST_BITS = 2**16  # of the common denominator of a sum, whose cost grows with their square
SUFFIXES = ("", LOW_END_SUFFIX, HIGH_END_SUFFIX, DENOMINATOR_SUFFIX)
Row = tuple[int | None, ...]  # a number for each of those


@once_per_value
def plan_of_figure(covenant: Covenant, measure: str) -> Plan:
    """Return the formula of a computed figure, which may name a period."""
    name, _, period = measure.partition("@")
    return Plan({FIGURE: formula_in_period(covenant.computed[name].source.clamped, period or None)})


class ComputedAggregate:
    """A symbol such as `bloc:mean:rate`. First `add` takes all rows, and then `of_blocs` gives its values."""

    def __init__(self, symbol: Symbol, covenant: Covenant) -> None:
        self._symbol = symbol
        _, (self.kind, self.measure) = split_variable_name(symbol.name)
        self._figures_by_bloc: dict[int, list[Interval]] = {}
        self._column_of: Callable[[Sequence[int | None]], pl.Series] = integer_column
        self._plan = plan_of_figure(covenant, self.measure)
        self._roles = {own.name: split_variable_name(own.name)[0] for own in self._plan.symbols()}
        # A rank differs by unit, and a figure that needs another aggregate would need another pass.
        if self.kind in SIGNS or Role.BLOC in self._roles.values():
            raise NotPlainError(cause="computed_figure")

    def add(self, group: RowGroup) -> None:
        """Take in some rows that take part in the comparison."""
        is_extreme = self.kind in ("maximum", "minimum")
        rows = self._exact(self._leading(group)).unique() if is_extreme else self._exact(group)
        for bloc, low, high, count in rows.group_by(rows.columns).len().iter_rows():
            self._figures_by_bloc.setdefault(bloc, []).extend([interval_of(low, high)] * count)

    def of_blocs(self) -> pl.DataFrame:
        """Return the number and the aggregate of each bloc in which some unit takes part, and fix their type."""
        rows = []
        for figures in self._figures_by_bloc.values():
            if self.kind in ("mean", "sum") and _has_too_many_digits(figures):
                raise NotPlainError(cause="computed_figure")
            rows.append(_as_row(aggregate_with(self.kind, figures[0], figures[1:])))
        is_wide = any(abs(number or 0) > MAX_NUMERATOR for row in rows for number in row)
        # The steps between two ends are counted in polars, so a figure with steps never becomes text.
        if is_wide and self._symbol.quantity.grain is None:
            self._column_of = hex_column
        numbers = pl.Series(BLOC_NUMBER, list(self._figures_by_bloc), pl.Int64)
        return self._columns(rows).hstack([numbers])

    def own_columns(self, group: RowGroup) -> pl.DataFrame:
        """Return the aggregate of units that are compared with themselves."""
        ends = self._exact(group).iter_rows()
        return self._columns([_as_row(interval_of(low, high)) for _, low, high in ends])

    def _columns(self, rows: Sequence[Row]) -> pl.DataFrame:
        return pl.DataFrame(
            self._column_of([row[index] for row in rows]).alias(self._symbol.name + suffix)
            for index, suffix in enumerate(SUFFIXES)
        )

    def _leading(self, group: RowGroup) -> RowGroup:
        """Return the rows that may have the maximum or the minimum of their bloc."""
        roundings = {FIGURE: (ROUGH_DECIMALS, RoundingMode.HALF_UP)}
        rough = self._plan.run(self._inputs(group), {FIGURE: ROUGH_DECIMALS}, (), roundings)
        ends = pl.col(rough.columns).to_physical()
        best = ends.max() if self.kind == "maximum" else ends.min()
        # Rounding keeps the order, so the leader has the best rounded end, or one without a limit.
        leads = pl.any_horizontal((ends == best.over(BLOC_NUMBER)).fill_null(value=True))
        is_leading = rough.with_columns(group.table[BLOC_NUMBER]).select(leads).to_series()
        return group.filter(is_leading.to_numpy())

    def _exact(self, group: RowGroup) -> pl.DataFrame:
        """Return the bloc of each row, and the two ends of its figure as text."""
        ends = self._plan.run(self._inputs(group), {FIGURE: None})
        return group.table.select(BLOC_NUMBER).hstack(ends)

    def _inputs(self, group: RowGroup) -> Inputs:
        inputs = group.inputs(self._plan.symbols())
        # `inputs` fills a gap whose own line gives zero for it, but the bloc still waits for that figure.
        figures = {name: group.column(name)[0] for name, role in self._roles.items() if not role}
        return evolve(inputs, table=inputs.table.with_columns(**figures))


def _as_row(figure: Interval) -> Row:
    """Return a range as a mean is kept: its value if it is settled, its two ends, and their denominator.

    >>> _as_row(interval_of("1/3", "0.5"))
    (None, 2, 3, 6)
    """
    ends = (figure.low, figure.high)
    common = lcm(*(end.denominator for end in ends if end is not None))
    low, high = (None if end is None else end.numerator * common // end.denominator for end in ends)
    return (low if low == high else None), low, high, common


def _has_too_many_digits(figures: Iterable[Interval]) -> bool:
    ends = (end for figure in figures for end in (figure.low, figure.high) if end is not None)
    denominators = {end.denominator for end in ends}
    return any(common.bit_length() > MOST_BITS for common in accumulate(denominators, lcm))
