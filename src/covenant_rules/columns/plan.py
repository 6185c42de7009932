"""Plans: formulas ready to be run for many units at a time, with the very results that one unit alone would get.

Scoring a million units one by one would be too slow, so a covenant's formulas are computed a whole column at a time.

There are two ways to compute. A *program* is the formulas as steps over whole numbers, which numpy runs over columns.
The *fold* evaluates them for one row with exact fractions. It is slow, and takes what programs leave *undecided*.

`Known` holds the inputs: a column for each symbol, and under `same` the values that all rows share. A null is a *gap*.
With a gap a result is a range, and a program computes its low and high *ends*; it is *settled* where they meet.
Where the fold would narrow a range by *trying* every value of a missing figure, these are tried as columns too.
A *switch* is a symbol that is 1 or 0, such as whether a criterion applies. `places` names the wanted results,
each with its number of decimals, or with None if it is written as text.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Hashable, Iterator, Mapping, Sequence
from contextlib import suppress
from fractions import Fraction
from itertools import compress
from math import lcm
from typing import Any, TypeVar

import numpy as np
import polars as pl
from attrs import define, evolve, field

from covenant_rules.columns.arrays import Ints, Mask
from covenant_rules.columns.cells import FINEST
from covenant_rules.columns.known import Known, shape
from covenant_rules.columns.program import ColumnProgram
from covenant_rules.columns.results import (
    PLACES,
    exact_column,
    folded_column,
    only,
    rounded_range,
    settled,
)
from covenant_rules.columns.trials import Results, count_of_trials, ends_of, filled
from covenant_rules.columns.wide_rows import Numbers, is_less
from covenant_rules.compiled.covenant import Covenant
from covenant_rules.compiled.switches import Role, split_variable_name
from covenant_rules.formula import tree
from covenant_rules.formula.direction import needs_trial
from covenant_rules.formula.ends import (
    HIGH_END_SUFFIX,
    LOW_END_SUFFIX,
    UNBOUNDED_SUFFIX,
    UNDECIDED,
    end_formulas,
)
from covenant_rules.formula.interval import Interval
from covenant_rules.formula.lowering import (
    DENOMINATOR_SUFFIX,
    UNBOUNDED_LIMIT,
    Shape,
    lower_to_program,
)
from covenant_rules.formula.program import UnsupportedFormulaError
from covenant_rules.formula.ranges import ranges
from covenant_rules.formula.rounding import RoundingMode
from covenant_rules.formula.tree import Apply, Calculation, Node, Op, Symbol, symbols
from covenant_rules.scoring.compiled import compile_covenant
from covenant_rules.scoring.evaluation import values_of
from covenant_rules.scoring.participation import criteria_under
from covenant_rules.text.diagnostics import RuleError
from covenant_rules.text.frozen import FrozenDict
from covenant_rules.text.language import decimal_places
from covenant_rules.text.memo import once_per_value

FEW = 16  # rows that are folded sooner than a program is made of the formulas; measured
WORTH_A_PROGRAM = 2**13  # complete rows that are run apart from those with gaps; measured
ROWS_FOR_A_TRIAL = 4  # that are folded in the time of one more pass; measured
MAX_KEPT = 256  # programs and proofs of one plan
ROW = "#row"
# After the name of a rounded result: its exact value, and whether the two ends of that differ.
UNROUNDED = "#unrounded"
APART = "#apart"
# The roles of symbols that may have gaps; a figure has the role None.
MAY_BE_MISSING = (None, Role.TARGET, Role.SLOT, Role.BLOC)
# The switches that decide which parts of a formula count.
SHAPING = (Role.APPLIES, Role.IN_FORCE, Role.PRESENT)
Cached = TypeVar("Cached")
Places = Mapping[str, int | None]  # how many decimals write a result; None: it may be a fraction
Roundings = Mapping[str, tuple[int, RoundingMode]]  # the results that are wanted rounded
NO_ROUNDINGS: Roundings = FrozenDict()


@define(eq=False)
class Plan:
    """Formulas by name, with the programs that were made of them so far."""

    results: dict[str, Node]
    _rows_seen: int = field(default=0, init=False, repr=False)
    _cache: dict[Any, Any] = field(factory=dict, init=False, repr=False)

    def symbols(self, names: Collection[str] | None = None) -> tuple[Symbol, ...]:
        """Return the symbols in the formulas of the results *names*, or of all results."""
        wanted = tuple(self.results if names is None else names)
        return self._once(
            ("symbols", wanted), lambda: symbols(*(self.results[name] for name in wanted))
        )

    def _once(self, key: Hashable, build: Callable[[], Cached]) -> Cached:
        """Return the cached value for *key*; the first call builds it."""
        value: Cached | None = self._cache.get(key)
        if value is None:
            if len(self._cache) >= MAX_KEPT:
                self._cache.clear()
            value = self._cache.setdefault(key, build())
        return value

    def denominators(
        self,
        names: Collection[str],
        same: Mapping[str, Shape | Fraction],
        scales: Mapping[str, int],
    ) -> dict[str, tuple[int, int]]:
        """Return the least and the greatest denominator that each of some results is computed with."""
        key = ("denominators", tuple(names), tuple(same.items()), tuple(scales.items()))
        return self._once(key, lambda: self._denominators(names, same, scales))

    def _denominators(
        self,
        names: Collection[str],
        same: Mapping[str, Shape | Fraction],
        scales: Mapping[str, int],
    ) -> dict[str, tuple[int, int]]:
        """Return the least and the greatest denominator of each result, whatever figures will be reported.

        They show whether a result is always a decimal. To find them, the formulas are turned into integer arithmetic
        for the full range of each variable, without running it. *same* has the variables that are known more closely,
        and *scales* the denominators of columns.
        """
        shapes: dict[str, Shape | Fraction] = {}
        for symbol in self.symbols(names):
            name, quantity = symbol.name, symbol.quantity
            decimals = FINEST if quantity.decimals is None else quantity.decimals
            ends = [end.denominator for end in (quantity.low, quantity.high) if end is not None]
            scale = lcm(scales.get(name, 1), 10**decimals, *ends)
            shapes[name] = same[name] if name in same else shape(quantity, scale)
            role, key = split_variable_name(name)
            if role is Role.BLOC and key[0] == "mean":  # it is divided by any number of units
                shapes[name + DENOMINATOR_SUFFIX] = Shape((1, UNBOUNDED_LIMIT))
        program = lower_to_program({name: self.results[name] for name in names}, shapes)
        return {name: program.bounds[bottom] for name, (_, bottom) in program.results.items()}

    def run(
        self,
        known: Known,
        places: Places,
        if_settled: Collection[str] = (),
        roundings: Roundings = NO_ROUNDINGS,
    ) -> pl.DataFrame:
        """Compute the results that *places* names, for all rows of *known*.

        A result is a range while a figure is missing. So it gets two columns: its least value under its name, and its
        greatest under the name with `>`; null is no limit. Of the results *if_settled* nobody needs a range: each is
        one column, null where its ends differ. That is decided before any of the *roundings*.

        Rows are computed as whole columns where possible, and the rest one by one with exact fractions.

        Raises:
            KeyError: there is no such result.
            ColumnNotFoundError: a symbol of these results has no column.
        """
        has_gaps = bool(known.gaps(self.symbols(places)))
        self._rows_seen += len(known.table)
        # Preparing the formulas for columns costs more than computing a few rows one by one.
        if self._rows_seen <= FEW or known.table.is_empty():
            return self._folded(known, places, if_settled, roundings)
        # Rounding inside the formulas lets floats decide most rows, which saves fractions of over 64 bits.
        key = ("rounded", frozenset(if_settled), *roundings.items())
        rounding_plan = self._once(key, lambda: self._rounded(roundings, if_settled))
        waiting = np.ones(len(known.table), bool)
        parts = []
        # Each pass over the columns decides some of the waiting rows. If columns cannot compute the formulas at all,
        # the rows just stay waiting.
        with suppress(UnsupportedFormulaError):
            if has_gaps:
                # A missing figure that cannot affect any result gets some value, so that it makes no range.
                known = evolve(known, same={**known.same, **self._stand_ins(places, known.same)})
            for rows, numbers, undecided in rounding_plan.passes(places, known, waiting):
                columns = _columns(places, numbers, undecided, if_settled)
                parts.append((rows[~undecided], columns))
                waiting[rows[~undecided]] = False
        # What is left is computed row by row.
        if waiting.any():
            rows = np.flatnonzero(waiting)
            parts.append((rows, self._folded(known.filter(waiting), places, if_settled, roundings)))
        return _in_row_order(parts, len(waiting))

    def passes(
        self, names: Collection[str], known: Known, waiting: Mask
    ) -> Iterator[tuple[Ints, Results, Mask]]:
        """Compute the results *names* in several passes over the columns, the cheapest first.

        Each pass yields the numbers of its rows, their results, and which of them it could not decide. Rows with all
        figures come first. Then rows with missing figures get the two ends of their ranges. Last, where that is not
        enough, every value of the missing figures is tried. The caller strikes the decided rows off *waiting* before
        it asks for the next pass.
        """
        gaps = known.gaps(self.symbols(names))
        if not gaps:
            yield np.flatnonzero(waiting), *self.values(names, known)
            return
        is_missing = known.table.select(pl.col(name).is_null() for name in gaps)
        is_complete = ~is_missing.select(pl.any_horizontal(pl.all())).to_series().to_numpy()
        # Many complete rows get a pass of their own; a few just join the next one. Ranges may outgrow 64 bits, and
        # the complete rows would then be computed with Python's integers too, five times slower.
        if np.count_nonzero(is_complete) >= WORTH_A_PROGRAM:
            yield np.flatnonzero(is_complete), *self.values(names, known.filter(is_complete))
        # Only its unrounded ends tell whether a rounded result is settled.
        names = [*names, *(name + UNROUNDED for name in names if name + UNROUNDED in self.results)]
        yield np.flatnonzero(waiting), *self._ranges(names, known.filter(waiting))
        # A few remaining rows are computed sooner one by one, which the caller does.
        if np.count_nonzero(waiting) > FEW:
            yield from self._trials(names, known, is_missing, waiting)

    def _trials(
        self, names: Collection[str], known: Known, is_missing: pl.DataFrame, waiting: Mask
    ) -> Iterator[tuple[Ints, Results, Mask]]:
        """Find ranges by trying every value of the missing figures, such as each level of a grade.

        The *waiting* rows that lack the same figures form a group, and each group yields one pass: its rows, the
        least and greatest results over all tries, and the undecided rows. A group is skipped, and so left to be
        computed row by row, if its values cannot be listed or it has too few rows to pay for so many tries.
        """
        gaps = is_missing.columns
        symbols = {symbol.name: symbol for symbol in self.symbols(names)}
        undecided = is_missing.with_row_index(ROW).filter(waiting)
        for pattern, group in undecided.partition_by(gaps, as_dict=True).items():
            missing = [symbols[name] for name in compress(gaps, pattern)]
            count = count_of_trials(missing, known)
            if missing and count is not None and count * ROWS_FOR_A_TRIAL <= len(group):
                of_group = evolve(known, table=known.table[group[ROW]])
                runs = (self.values(names, tried) for tried in filled(missing, of_group))
                yield group[ROW].to_numpy(), *ends_of(runs)

    def _rounded(self, roundings: Roundings, if_settled: Collection[str]) -> Plan:
        """Return a plan whose formulas do the *roundings* themselves."""
        if not roundings:
            return self
        results = dict(self.results)
        for name in roundings.keys() & self.results.keys():
            results[name] = tree.rounded(self.results[name], *roundings[name])
            if name in if_settled:  # rounded ends may meet where the exact ones do not
                results[name + UNROUNDED] = self.results[name]
        return Plan(results)

    def _stand_ins(
        self, names: Collection[str], same: Mapping[str, Fraction]
    ) -> dict[str, Fraction]:
        """Return any value for each symbol that cannot count, such as a leader's figure where no row is a leader's."""
        roots = [self.results[name] for name in names]
        return self._once(("idle", *names, *same.items()), lambda: _unused_symbols(roots, same))

    def values(self, names: Collection[str], known: Known) -> tuple[Results, Mask]:
        """Return results where everything is known, and which rows only the fold can decide.

        Raises:
            UnsupportedFormulaError: the fold must decide all rows.
        """
        shapes = known.shapes(self.symbols(names))
        key = ("program", *names, *shapes.values())
        roots = {name: self.results[name] for name in names}
        runner = self._once(key, lambda: ColumnProgram(lower_to_program(roots, shapes)))
        if runner.program.needs_fractions:  # it has a function that only the fold can compute
            raise UnsupportedFormulaError
        return runner.run(known.arrays(runner.program.inputs), len(known.table))

    def _ranges(self, names: Collection[str], known: Known) -> tuple[Results, Mask]:
        """Return the least and the greatest value of each result, for rows in which figures may be missing.

        Each end has a formula of its own, in the ends of the inputs. Also return the rows for which those formulas
        cannot give the true range, and which need a slower way.
        """
        varying = [symbol for symbol in self.symbols(names) if symbol.name not in known.same]
        # Whatever could be missing is treated as a range, so that one program serves all chunks of a file.
        may_be_missing = [symbol for symbol in varying if _role_of(symbol) in MAY_BE_MISSING]
        key = ("ends", *names, *known.same.items())
        plan_of_ends = self._once(key, lambda: self._ends(names, known.same, may_be_missing))
        numbers, undecided = plan_of_ends.values(
            plan_of_ends.results, known.with_ends(may_be_missing)
        )
        undecided |= holds(numbers[UNDECIDED])
        switches = [symbol.name for symbol in varying if _role_of(symbol) in SHAPING]
        # Where a result both rises and falls with a missing figure, trying its values may give a narrower range.
        undecided |= self._rows_to_try(names, known, switches)
        return numbers, undecided

    def _ends(
        self, names: Collection[str], same: Mapping[str, Fraction], opened: Sequence[Symbol]
    ) -> Plan:
        """Return a plan whose formulas give the least and the greatest value of the results *names*.

        Each of the *opened* symbols may be missing, and so enters as a range. *same* has the values that all rows
        share.
        """
        roots = {name: self.results[name] for name in names}
        limits = _limits([*roots.values()], same)
        open_names = {symbol.name for symbol in opened}
        ends = end_formulas(roots, limits, open_names)
        for name in names:
            if name.endswith(UNROUNDED):
                # The unrounded twin of a rounded result only has to tell whether its ends differ, so they are
                # replaced by that comparison. Floats decide a comparison quickly unless its sides are equal, as they
                # are in every complete row. Such a row is therefore asked whether its ends lie over 1 apart, which is
                # clearly false.
                margin = tree.when(_has_gap(roots[name], limits, open_names), tree.ZERO, tree.ONE)
                ends[name + APART] = _pop_ends_differ(ends, name, margin)
        return Plan(ends)

    def _rows_to_try(self, names: Collection[str], known: Known, switches: Sequence[str]) -> Mask:
        """Return the rows whose range must be found by trying each value of a missing figure.

        The scoring of one unit does so where it cannot prove that a result only rises or only falls with the figure,
        and columns must give the same range. *switches* are the yes-or-no columns, such as whether a criterion
        applies.
        """
        roots = [self.results[name] for name in names]
        # The symbols that have ends of their own, such as the aggregates of a bloc.
        partly_known = frozenset(
            column.removesuffix(LOW_END_SUFFIX)
            for column in known.table.columns
            if column.endswith(LOW_END_SUFFIX)
        )
        key = ("trial", partly_known, *names, *known.same.items())
        figures_to_try = self._once(
            key, lambda: needs_trial(roots, _limits(roots, known.same), partly_known)
        )
        needs_trying = np.zeros(len(known.table), bool)
        for name in figures_to_try:
            needs_trying |= known.table[name].is_null().to_numpy()
        if not (switches and needs_trying.any()):
            return needs_trying
        # More can be proved once the switches are constants. So each group of rows that agree in them is asked again,
        # and may turn out to need no trying.
        candidates = known.table.with_row_index(ROW).filter(needs_trying)
        for switch_values, rows in candidates.partition_by(switches, as_dict=True).items():
            if len(rows) > 1:
                constants = {
                    **known.same,
                    **dict(zip(switches, map(Fraction, switch_values), strict=True)),
                }
                alike = evolve(known, table=rows, same=constants)
                needs_trying[rows[ROW].to_numpy()] = self._rows_to_try(names, alike, switches=())
        return needs_trying

    def _folded(
        self, known: Known, places: Places, if_settled: Collection[str], roundings: Roundings
    ) -> pl.DataFrame:
        """Compute the results row by row with exact fractions: the slow way, which works for any formula.

        The columns are those that `run` describes: the least and the greatest value of each result.
        """
        folded_rows = self._ranges_by_row(known, places)
        results = {}
        # Turn the rows into two columns for each result, rounded where that was asked for.
        for index, (name, decimals) in enumerate(places.items()):
            ends = [row[index] for row in folded_rows]
            if name in roundings:
                rounding = roundings[name]
                ends = [
                    rounded_range(end, *rounding, if_settled=name in if_settled) for end in ends
                ]
            results[name] = folded_column([end.low for end in ends], decimals, high=False)
            results[name + HIGH_END_SUFFIX] = folded_column(
                [end.high for end in ends], decimals, high=True
            )
        return _with_one_end(results, if_settled)

    def _ranges_by_row(self, known: Known, names: Collection[str]) -> list[Sequence[Interval]]:
        """Return for each row the range of each of the results *names*; rows with equal inputs are computed once."""
        nodes = [self.results[name] for name in names]
        calculation = self._once(("calculation", *names), lambda: Calculation.of(nodes))
        columns = {symbol.name: known.ranges(symbol) for symbol in self.symbols(names)}
        rows = [*zip(*columns.values(), strict=True)] if columns else [()] * len(known.table)
        by_inputs = {
            row: _fold(nodes, dict(zip(columns, row, strict=True)), calculation)
            for row in dict.fromkeys(rows)
        }
        return [by_inputs[row] for row in rows]


def places_of(denominators: tuple[int, int]) -> int | None:
    """Return how many decimals write a result with this least and greatest denominator; None if it needs text.

    >>> places_of((8, 8)), places_of((3, 3)), places_of((1, 100))
    (3, None, None)
    """
    least, most = denominators
    places = decimal_places(Fraction(1, least)) if least == most else None
    return None if places is None or places > PLACES else places


def _role_of(symbol: Symbol) -> Role | None:
    role, _ = split_variable_name(symbol.name)
    return role


def _in_row_order(parts: Sequence[tuple[Ints, pl.DataFrame]], row_count: int) -> pl.DataFrame:
    """Join *parts*, each of which is the numbers of some rows and their results, in the order of the rows."""
    if len(parts) == 1:
        [(_, columns)] = parts
        return columns
    # Invert the permutation: if the parts have the rows 2, 0, 1, then the rows stand at 1, 2, 0.
    positions = np.empty(row_count, np.int64)
    positions[np.concatenate([rows for rows, _ in parts])] = np.arange(row_count)
    return pl.concat([columns for _, columns in parts])[positions]


def _has_gap(root: Node, limits: Mapping[Node, Interval], open_names: Collection[str]) -> Node:
    """Return the condition that some symbol of *root* is a range."""
    figures = {symbol.name: symbol for symbol in symbols(root) if symbol.name in open_names}
    own_limits: dict[Node, Interval] = {symbol: limits[symbol] for symbol in figures.values()}
    ends = end_formulas(figures, own_limits, open_names)
    return tree.any_of(*(_pop_ends_differ(ends, name, tree.ZERO) for name in figures))


def _pop_ends_differ(ends: dict[str, Node], name: str, margin: Node) -> Node:
    """Remove the formulas for the ends of *name* from *ends*, and return the condition that they differ.

    They differ if more than *margin* lies between them, or if one of them is unbounded.
    """
    differ = tree.apply(
        Op.MORE, ends.pop(name + HIGH_END_SUFFIX), tree.add(ends.pop(name + LOW_END_SUFFIX), margin)
    )
    unbounded = [
        ends.pop(name + end + UNBOUNDED_SUFFIX, tree.ZERO)
        for end in (LOW_END_SUFFIX, HIGH_END_SUFFIX)
    ]
    return tree.any_of(differ, *unbounded)


def _limits(roots: Sequence[Node], same: Mapping[str, Fraction]) -> dict[Node, Interval]:
    """Return the range of every node of some formulas, arguments first, given the values that all rows share."""
    try:
        return ranges(roots, {name: Interval.point(value) for name, value in same.items()})
    except RuleError as error:
        raise UnsupportedFormulaError from error


def _unused_symbols(roots: Sequence[Node], same: Mapping[str, Fraction]) -> dict[str, Fraction]:
    """Return some allowed value for each symbol that cannot affect the formulas *roots*, given the values *same*.

    If no row is a leader's, say, then a leader's figure is empty everywhere, but lies in a branch that is never
    taken. Giving it a value spares computing ranges. To find such symbols, the walk marks what is used from the
    results downwards, and stops at constant nodes and at branches never taken.
    """
    limits = _limits(roots, same)
    used = set(roots)
    unused = {}
    for node, limit in reversed(list(limits.items())):
        if limit.exact is not None:  # it is the same whatever its arguments are
            continue
        if isinstance(node, Symbol) and node not in used:
            ends = (limit.low, limit.high, Fraction(0))
            unused[node.name] = next(end for end in ends if end is not None)
        elif isinstance(node, Apply) and node in used:
            condition = limits[node.args[0]].exact if node.op is Op.WHEN else None
            if condition is None:
                used.update(node.args)
            else:  # all rows take the same branch
                _, then, otherwise = node.args
                used.add(then if condition else otherwise)
    return unused


def _with_one_end(ends: Mapping[str, pl.Series], if_settled: Collection[str]) -> pl.DataFrame:
    """Return *ends* as a frame in which each of the results *if_settled* is one column, null where its ends differ."""
    columns = pl.DataFrame(ends)
    settled_columns = [
        settled(columns, name) for name in if_settled if name + HIGH_END_SUFFIX in ends
    ]
    dropped = [column.name + HIGH_END_SUFFIX for column in settled_columns]
    return columns.with_columns(settled_columns).drop(dropped) if dropped else columns


def _spread_out(values: pl.Series, has_value: Mask) -> pl.Series:
    """Return *values* in the rows that have one, and null in the others: 7, 9 over yes, no, yes give 7, null, 9."""
    positions = pl.Series(np.cumsum(has_value) - 1)
    return values.gather(only(positions, pl.Series(has_value)))


def _columns(
    places: Places, numbers: Results, left_out: Mask, if_settled: Collection[str]
) -> pl.DataFrame:
    """Turn the exact *numbers* that one pass computed into columns of decimals or text, as `Plan.run` returns them.

    *places* has the decimals of each result, or None for text. The rows *left_out* were not decided, and are dropped.
    A result normally gets a column for each end of its range. One that is *if_settled* gets a single column, which is
    null where the ends differ.
    """
    kept = ~left_out if left_out.any() else slice(None)
    columns = {}
    for name, decimals in places.items():
        low_name, high_name = name + LOW_END_SUFFIX, name + HIGH_END_SUFFIX
        unrounded = name + UNROUNDED
        # A rounded result that is wanted only if settled comes with its unrounded twin, whose ends decide that.
        is_rounded = unrounded + APART in numbers or unrounded + LOW_END_SUFFIX in numbers
        is_text_if_settled = name in if_settled and decimals is None
        if name in numbers:  # a pass of complete rows, which gives values and no ends
            columns[name] = _column(numbers, name, decimals, kept)
        elif is_rounded or is_text_if_settled:
            # Only settled rows are written, since text is costly.
            is_settled = _ends_meet(numbers, unrounded if is_rounded else name) & ~left_out
            values = _column(numbers, low_name, decimals, is_settled)
            columns[name] = _spread_out(values, is_settled[kept])
        else:
            columns[name] = _column(numbers, low_name, decimals, kept)
            columns[high_name] = _column(numbers, high_name, decimals, kept)
        if name not in if_settled:
            columns.setdefault(high_name, columns[name])  # a value is both of its ends
    return _with_one_end(columns, if_settled)


def _column(numbers: Results, name: str, decimals: int | None, kept: Mask | slice) -> pl.Series:
    """Return the *kept* rows of one value or end as decimals or text; null where an end is unbounded."""
    numerators, denominators = numbers[name]
    if not isinstance(denominators, int):
        denominators = denominators[kept]
    values = exact_column(numerators[kept], denominators, decimals)
    if name + UNBOUNDED_SUFFIX not in numbers:
        return values
    is_bounded = pl.Series(~holds(numbers[name + UNBOUNDED_SUFFIX])[kept])
    return only(values, is_bounded)


def holds(condition: Numbers) -> Mask:
    """Return the rows in which a result is not zero."""
    numerators, _ = condition
    rows: Mask = np.asarray(numerators) != 0
    return rows


def _ends_meet(numbers: Results, name: str) -> Mask:
    """Return the rows in which the result *name* is settled."""
    if name + APART in numbers:  # the program has compared the ends already
        return ~holds(numbers[name + APART])
    meet = ~is_less(numbers[name + LOW_END_SUFFIX], numbers[name + HIGH_END_SUFFIX])
    if name + HIGH_END_SUFFIX + UNBOUNDED_SUFFIX in numbers:
        meet &= ~holds(numbers[name + HIGH_END_SUFFIX + UNBOUNDED_SUFFIX])
    return meet


def _fold(
    nodes: Sequence[Node], known: Mapping[str, Interval], calculation: Calculation
) -> Sequence[Interval]:
    """Return the range of each of *nodes* for one row; it is a single point where the result is settled."""
    by_node = values_of(tuple(nodes), calculation, known)
    return [by_node[node] for node in nodes]


@once_per_value
def plan(covenant: Covenant, stated: frozenset[str] = frozenset(), /) -> Plan:
    """Return every result of a covenant, its slots filled.

    They are `total` (as the covenant rounds it), `exact` (before rounding), `settled` (the same, for a run that
    wants it only if it is settled), `bonus` and `penalty` of the covenant; `tie:<n>`, what the n-th tie-breaker
    compares; `points:<id>`, `bonus:<id>`, `penalty:<id>` of a content or criterion;
    `line:<id>`; `veto:<id>`, 1 where the veto strikes.

    Args:
        covenant: the covenant.
        stated: the contents and criteria whose points are given (symbols `points:<id>`).
    """
    formula = compile_covenant(covenant, stated).formula
    overall = formula.overall
    results = {
        "total": formula.total,
        "exact": overall.points,
        "settled": overall.points,
        "bonus": overall.bonus,
        "penalty": overall.penalty,
    }
    results |= {f"tie:{number}": node for number, node in enumerate(formula.ties)}
    for name, parts in formula.nodes.items():
        results |= {
            f"points:{name}": parts.points,
            f"bonus:{name}": parts.bonus,
            f"penalty:{name}": parts.penalty,
        }
    # Where points are stated, the lines under them do not count.
    stated_criteria = criteria_under(covenant, stated).values()
    unused = {line.id for criterion in stated_criteria for line in criterion.lines}
    results |= {f"line:{name}": node for name, node in formula.lines.items() if name not in unused}
    results |= {
        f"veto:{line}": tree.apply(Op.MORE, node, tree.ZERO)
        for line, node in formula.vetoes.items()
    }
    return Plan(results)
