"""The columns of scores. Those that users get have types that follow from the covenant and the arguments alone.

All chunks of a table, and all partitions on Spark, must give the same columns, so these are fixed before scoring.

The *results* are `total`, `exact` (the total before rounding), `bonus`, `penalty`, `points:CONTENT`, `line:LINE`,
`veto:LINE` and `tie:N`, a tie-breaker. `settled` is `exact` again, but null while that is a range.
A result is a column of decimals with so many `places`, or of exact fractions as text. Its low end stands under its own
name. The *hidden* results, `exact` and `tie:N`, only decide ranks. Where such a fraction is wide, it may be `estimated`
by rounding it.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from fractions import Fraction
from functools import cached_property

import polars as pl
from attrs import evolve, frozen

from covenant_rules._engine.compiled.bloc import BUILT_IN_MEASURES, PERIODS_WORKED
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.one_target import settings_by_line
from covenant_rules._engine.compiled.switches import Role, switch_symbol
from covenant_rules._engine.formula.ends import HIGH_END_SUFFIX
from covenant_rules._engine.formula.lowering import DENOMINATOR_SUFFIX
from covenant_rules._engine.formula.rounding import TABLE_DECIMALS, RoundingMode
from covenant_rules._engine.model.terms import rounds_total
from covenant_rules._engine.scoring.scorecard import Status
from covenant_rules._frames.exact.integers import DEFAULT_DECIMALS
from covenant_rules._frames.exact.plan import NO_STATED_POINTS, Roundings, places_of, plan
from covenant_rules._frames.exact.results import (
    DECIMAL_PRECISION,
    MAX_INT64,
    constant_column,
    only,
    settled,
)
from covenant_rules._frames.reading.names import POINT_KINDS, ColumnMeaning, Kind
from covenant_rules._frames.reading.unit_registry import PEER, UnitRegistry
from covenant_rules._frames.scores.denominators import denominators_of
from covenant_rules._frames.scores.ranking import HIGH, LOW, RANKED, RANKS, TIE

TOTAL = "total"
EXACT_TOTAL = "exact"
SETTLED_TOTAL = "settled"
STATUS = "status"
VETOES = "vetoes"
VETO = "veto:"
IS_OPEN = "#open"  # whether the two ends of a total differ before it is rounded
DISPLAY_ONLY_PREFIXES = ("bonus", "penalty", "points:", "line:")  # the results that decide nothing
# Half up, since a usual total such as 100 is then far from the edges, where floats cannot decide.
ESTIMATE = (8, RoundingMode.HALF_UP)


@frozen(eq=False)
class Layout:
    """The results that are needed.

    Attributes:
        places: the decimals of each; None for exact fractions, written as text.
        roundings: those that are rounded to their places.
        estimated: those among them that decide ranks, so that equal ones must still be compared exactly.
    """

    covenant: Covenant
    places: Mapping[str, int | None]
    has_vetoes: bool
    roundings: Roundings
    estimated: tuple[str, ...]

    @cached_property
    def schema(self) -> dict[str, pl.DataType]:
        """The columns of scores before they are ranked, in order. The last ones, named `#…`, only serve the ranking."""
        types = {
            name: pl.String() if places is None else pl.Decimal(DECIMAL_PRECISION, places)
            for name, places in self.places.items()
        }
        schema: dict[str, pl.DataType] = {STATUS: pl.String()}
        schema |= dict.fromkeys((TOTAL, "low", "high"), types[TOTAL])
        schema |= {
            name: types[name] for name in types if name.startswith(("bonus", "penalty", "points:"))
        }
        if self.has_vetoes:
            schema[VETOES] = pl.String()
        schema |= {name: types[name] for name in types if name.startswith("line:")}
        # What only the ranking reads: whether the total is still a range, the tie-breakers, and both ends of the
        # compared total, which is the unrounded one unless the covenant rounds it and ranks by that.
        if SETTLED_TOTAL in types:
            schema[IS_OPEN] = pl.Boolean()
        for number in range(len(self.covenant.ranking.tie_breakers)):
            schema[f"{TIE}{number}"] = types[f"tie:{number}"]
        compared = types.get(EXACT_TOTAL, types[TOTAL])
        return schema | {LOW: compared, HIGH: compared, RANKED: pl.Boolean()}

    @property
    def written(self) -> list[str]:
        """The columns that users get behind unit and bloc; the ranks follow the range of the total."""
        names = [name for name in self.schema if not name.startswith("#")]
        after = names.index("high") + 1
        return [*names[:after], *RANKS, *names[after:]]

    def rows(self, ends: pl.DataFrame, unclassified: pl.Series, ranked: pl.Series) -> pl.DataFrame:
        """Return the table of scores, with the columns of `schema`, from the computed results.

        *ends* has the least and the greatest value of each result, which differ while a figure is missing. Users then
        see null, and only for the total also its range, as `low` and `high`. *unclassified* and *ranked* say for each
        row whether the unit gets no class, and whether it competes.
        """
        columns = {name: settled(ends, name) for name in self.places if name in ends}
        if SETTLED_TOTAL in columns:  # rounded ends may meet where the exact ones do not
            columns[TOTAL] = only(columns[TOTAL], columns[SETTLED_TOTAL].is_not_null())
        columns[STATUS] = _statuses(columns[TOTAL], unclassified, ranked)
        columns[RANKED] = ranked & ~unclassified
        columns[TOTAL] = only(columns[TOTAL], ~unclassified)
        columns["low"] = ends[TOTAL]
        columns["high"] = ends[TOTAL + HIGH_END_SUFFIX]
        columns |= self._ranking_columns(ends, columns)
        if self.has_vetoes:
            columns[VETOES] = ends[VETOES] if VETOES in ends else _list_vetoes(ends)
        # What these units lack, such as a line of another variant, is null.
        for name in self.schema.keys() - columns.keys():
            columns[name] = pl.Series(dtype=self.schema[name]).clear(len(ends))
        return pl.DataFrame({name: columns[name] for name in self.schema})

    def _ranking_columns(
        self, ends: pl.DataFrame, results: Mapping[str, pl.Series]
    ) -> dict[str, pl.Series]:
        """Return the hidden columns by which units are ranked: the two ends of the total, and the tie-breakers."""
        ranking = self.covenant.ranking
        compared = EXACT_TOTAL if EXACT_TOTAL in self.places else TOTAL
        columns = {LOW: ends[compared], HIGH: ends[compared + HIGH_END_SUFFIX]}
        if SETTLED_TOTAL in results:  # the ends may be estimates, which do not show if they differ
            columns[IS_OPEN] = results[SETTLED_TOTAL].is_null()
        for number in range(len(ranking.tie_breakers)):
            columns[f"{TIE}{number}"] = results[f"tie:{number}"]
        return columns


_STATUSES = (Status.FINAL, Status.PENDING, Status.EXCLUDED, Status.NOT_CLASSIFIED)


def _statuses(totals: pl.Series, unclassified: pl.Series, ranked: pl.Series) -> pl.Series:
    statuses = pl.Series([status.value for status in _STATUSES])
    are_all_final = ranked.all() and not totals.has_nulls() and not unclassified.any()
    if are_all_final:
        return constant_column(Status.FINAL.value, statuses.dtype, len(totals))
    # Indexes into `_STATUSES`, at first 0 (final) with a total and 1 (pending) without.
    indexes = totals.is_null().cast(pl.UInt8).to_numpy(writable=True)
    indexes[~ranked.to_numpy()] = _STATUSES.index(Status.EXCLUDED)
    indexes[unclassified.to_numpy()] = _STATUSES.index(Status.NOT_CLASSIFIED)
    return statuses.gather(indexes)


def _list_vetoes(ends: pl.DataFrame) -> pl.Series:
    """Return for each row the ids of the vetoes that surely strike, with spaces between them."""
    names = [
        name
        for name in ends.columns
        if name.startswith(VETO) and not name.endswith(HIGH_END_SUFFIX)
    ]
    lines = [pl.when(pl.col(name) > 0).then(pl.lit(name.removeprefix(VETO))) for name in names]
    listed = pl.concat_str(pl.lit(None, pl.String), *lines, separator=" ", ignore_nulls=True)
    return ends.with_columns(listed.alias(VETOES))[VETOES]


def layout_of(registry: UnitRegistry, *, lines: bool, decimals: int | None) -> Layout:
    """Return the layout of the scores of any table, with the hidden results as text.

    Args:
        registry: the covenant and the registrations.
        lines: whether the points of every line are wanted.
        decimals: to how many places the results that users see are rounded; None keeps them exact.
    """
    covenant = registry.bloc.covenant
    # Units with different indicators have different lines, so all variants are asked for their results.
    plans = [plan(variant, NO_STATED_POINTS) for variant in registry.variants]
    available = dict.fromkeys(name for of_variant in plans for name in of_variant.results)
    names = _wanted_results(covenant, list(available), with_lines=lines)
    roundings = _roundings(covenant, names, decimals)
    places: dict[str, int | None] = dict.fromkeys(names)
    if rounds_total(covenant.rounding):
        places[TOTAL] = covenant.rounding.decimals
    places |= _places_after(roundings)
    has_vetoes = any(name.startswith(VETO) for name in available)
    return Layout(covenant, places, has_vetoes, roundings, estimated=())


def with_quick_ranks(
    layout: Layout,
    registry: UnitRegistry,
    meanings: Mapping[str, ColumnMeaning],
    any_fractions: Sequence[str],
) -> Layout:
    """Return *layout* with its hidden results as decimals where that is possible, since text is slow to write and sort.

    Some are decimals whatever a table with these *meanings* holds. Those beyond 64 bits are estimated, and only units
    with equal estimates are later compared exactly. *any_fractions* are the aggregates that may have any denominator.
    """
    hidden = [name for name in layout.places if name == EXACT_TOTAL or name.startswith("tie:")]
    names = [name for name in hidden if name not in layout.roundings]
    if not names:
        return layout
    places, wide = _needed_places(registry, meanings, names, any_fractions)
    # Entered points may be any fraction, such as 25/3.
    if any(meaning.kind in POINT_KINDS for meaning in meanings.values()):
        places = {}
    estimated = tuple(name for name in names if name in wide)
    roundings = {**layout.roundings, **dict.fromkeys(estimated, ESTIMATE)}
    if EXACT_TOTAL in estimated:
        # The two ends of a range may get the same estimate, so a further result tells whether they really meet.
        roundings[SETTLED_TOTAL] = ESTIMATE
    places = {**layout.places, **places, **_places_after(roundings)}
    return evolve(layout, places=places, roundings=roundings, estimated=estimated)


def _places_after(roundings: Roundings) -> dict[str, int]:
    return {name: places for name, (places, _mode) in roundings.items()}


def _wanted_results(covenant: Covenant, available: Sequence[str], *, with_lines: bool) -> list[str]:
    """Return the names of the results to compute: those that users see, and those by which units are ranked."""
    names = [TOTAL, "bonus", "penalty", *(f"points:{content.id}" for content in covenant.contents)]
    prefixes = ("line:", "tie:") if with_lines else ("tie:",)
    names += [name for name in available if name.startswith(prefixes)]
    ranks_by_rounded_total = covenant.ranking.rounded and rounds_total(covenant.rounding)
    if not ranks_by_rounded_total:
        names.append(EXACT_TOTAL)
    return names


def _target_scales(registry: UnitRegistry, meanings: Mapping[str, ColumnMeaning]) -> dict[str, int]:
    """Return the denominator of each target that has a column in the table, by its name in formulas."""
    target_columns = {
        meaning.id_and_setting: meaning
        for meaning in meanings.values()
        if meaning.kind is Kind.TARGET
    }
    targets = [
        key for variant in registry.variants for key in settings_by_line(variant, target_columns)
    ]
    return {switch_symbol(Role.TARGET, *key).name: 10**DEFAULT_DECIMALS for key in targets}


def _more_places(first: int | None, second: int | None) -> int | None:
    """Return the greater of two numbers of decimals; None, for a fraction that no decimals can write, exceeds all."""
    if first is None or second is None:
        return None
    return max(first, second)


def _needed_places(
    registry: UnitRegistry,
    meanings: Mapping[str, ColumnMeaning],
    names: Sequence[str],
    any_fractions: Sequence[str],
) -> tuple[dict[str, int | None], set[str]]:
    """Return how many decimals each of the results *names* needs, and which of them may outgrow 64 bits.

    None in place of a number means that the result may be a fraction such as 25/3. Units with different indicators
    share one table of scores, so a result gets the most that any of them needs.
    """
    target_scales = _target_scales(registry, meanings)
    # A value that all units share is a constant of the formula. Dividing by the constant 4 gives decimals, while
    # dividing by a column may give any fraction. A target or a fact that has a column in the table is no constant,
    # whatever the units registered.
    constants = {
        name: value
        for name, value in _shared_values(registry).items()
        if name not in target_scales and name not in meanings
    }
    places: dict[str, int | None] = dict.fromkeys(names, 0)
    wide = set()
    scales = {**registry.target_scales, **target_scales}
    scales |= {name + DENOMINATOR_SUFFIX: 1 for name in any_fractions}
    for of_variant in denominators_of(registry, names, constants, scales):
        for name, denominator_range in of_variant.items():
            places[name] = _more_places(places[name], places_of(denominator_range))
            if max(denominator_range) > MAX_INT64:
                wide.add(name)
    return places, wide


def _roundings(
    covenant: Covenant, names: Sequence[str], decimals: int | None
) -> dict[str, tuple[int, RoundingMode]]:
    """Return the decimals and the mode of each result that is to be rounded.

    The caller's *decimals* round bonus, penalty, contents and lines. A total that the covenant does not round
    gets at least `TABLE_DECIMALS`. The covenant may also round the total for ranking.
    """
    mode = covenant.rounding.mode
    roundings = {}
    if decimals is not None:
        roundings = {
            name: (decimals, mode) for name in names if name.startswith(DISPLAY_ONLY_PREFIXES)
        }
        if not rounds_total(covenant.rounding):
            places = max(TABLE_DECIMALS, decimals, covenant.rounding.decimals)
            roundings[TOTAL] = (places, mode)
            roundings[SETTLED_TOTAL] = ESTIMATE
    if EXACT_TOTAL in names and covenant.ranking.decimals is not None:
        roundings[EXACT_TOTAL] = (covenant.ranking.decimals, mode)
    return roundings


def _shared_values(registry: UnitRegistry) -> dict[str, Fraction]:
    """Return the values that all registrations share, by symbol: targets, built-in facts, and what is in force.

    Formulas can treat these as constants, which often shows that a result is a decimal.
    """
    answers: dict[str, set[Fraction | bool | None]] = {}
    # A peer stands for all registrations that differ from it only in name and targets.
    for peer in registry.table[PEER].unique(maintain_order=True):
        situation = registry.situation(peer)
        for name, holds in situation.evidence.participation.in_force_by_name.items():
            answers.setdefault(f"{Role.IN_FORCE}:{name}", set()).add(holds)
        for name in BUILT_IN_MEASURES:
            if name != PERIODS_WORKED:  # which depends on the report
                answers.setdefault(name, set()).add(situation.fact(name).exact)
    alike = {name: values.pop() for name, values in answers.items() if len(values) == 1}
    known = {name: Fraction(value) for name, value in alike.items() if value is not None}
    return {**registry.shared_targets, **known}
