"""Plans: formulas ready to be run for many units at a time, as exactly as the fold of one.

Rows are run as columns by numpy. Where evidence is missing, the formulas of the two ends are run.
Where the fold would narrow a range by trying values, these are tried as columns; few such rows are folded.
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
MAY_BE_MISSING = (None, Role.TARGET, Role.SLOT, Role.BLOC)
SHAPING = (Role.APPLIES, Role.IN_FORCE, Role.PRESENT)
Made = TypeVar("Made")
Places = Mapping[str, int | None]  # how many decimals write a result; None: it may be a fraction
Roundings = Mapping[str, tuple[int, RoundingMode]]  # the results that are wanted rounded
NO_ROUNDINGS: Roundings = FrozenDict()


@define(eq=False)
class Plan:
    """Formulas by name, with the programs that were made of them so far."""

    results: dict[str, Node]
    _seen: int = field(default=0, init=False, repr=False)
    _made: dict[Any, Any] = field(factory=dict, init=False, repr=False)

    def symbols(self, names: Collection[str] | None = None) -> tuple[Symbol, ...]:
        """Return what a run of some results needs, or of all; `split_variable_name` tells what each is."""
        wanted = tuple(self.results if names is None else names)
        return self._once(
            ("symbols", wanted), lambda: symbols(*map(self.results.__getitem__, wanted))
        )

    def _once(self, key: Hashable, build: Callable[[], Made]) -> Made:
        """Return what *build* gave for *key* before, or gives now."""
        made: Made | None = self._made.get(key)
        if made is None:
            if len(self._made) >= MAX_KEPT:
                self._made.clear()
            made = self._made.setdefault(key, build())
        return made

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
        shapes: dict[str, Shape | Fraction] = {}
        for symbol in self.symbols(names):
            name, quantity = symbol.name, symbol.quantity
            decimals = FINEST if quantity.decimals is None else quantity.decimals
            ends = [end.denominator for end in (quantity.low, quantity.high) if end is not None]
            scale = lcm(scales.get(name, 1), 10**decimals, *ends)
            shapes[name] = same[name] if name in same else shape(quantity, scale)
            role, key = split_variable_name(name)
            if role is Role.BLOC and key[0] == "mean":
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
        """Return the least value of each result, and under its name with `>` the greatest; null is no limit.

        Of the results *if_settled* nobody needs a range: each is one column, null where its ends differ.
        That is decided before any of the *roundings*.

        Raises:
            KeyError: there is no such result.
            ColumnNotFoundError: a symbol of these results has no column.
        """
        has_gaps = bool(known.gaps(self.symbols(places)))
        self._seen += len(known.table)
        if self._seen <= FEW or known.table.is_empty():
            return self._folded(known, places, if_settled, roundings)
        # Within a program a rounding is mostly decided by an estimate, which saves the wide fraction.
        key = ("rounded", frozenset(if_settled), *roundings.items())
        rounded = self._once(key, lambda: self._rounded(roundings, if_settled))
        waiting = np.ones(len(known.table), bool)
        parts = []
        with suppress(UnsupportedFormulaError):
            if has_gaps:
                known = evolve(known, same={**known.same, **self._idle(places, known.same)})
            for rows, numbers, doubtful in rounded.passes(places, known, waiting):
                columns = _columns(places, numbers, doubtful, if_settled)
                parts.append((rows[~doubtful], columns))
                waiting[rows[~doubtful]] = False
        if waiting.any():
            rows = np.flatnonzero(waiting)
            parts.append((rows, self._folded(known.filter(waiting), places, if_settled, roundings)))
        if len(parts) == 1:
            return parts[0][1]
        order = np.empty(len(waiting), np.int64)
        order[np.concatenate([rows for rows, _ in parts])] = np.arange(len(order))
        return pl.concat([columns for _, columns in parts])[order]

    def passes(
        self, names: Collection[str], known: Known, waiting: Mask
    ) -> Iterator[tuple[Ints, Results, Mask]]:
        """Yield rows, their results and those of them that stay undecided, the cheapest way first.

        The caller strikes the decided rows off *waiting* before the next pass.
        """
        gaps = known.gaps(self.symbols(names))
        if not gaps:
            yield np.flatnonzero(waiting), *self.values(names, known)
            return
        is_missing = known.table.select(pl.col(name).is_null() for name in gaps)
        is_complete = ~is_missing.select(pl.any_horizontal(pl.all())).to_series().to_numpy()
        # Large sums against plans, ranked exactly, need this pass: their ranges outgrow 64 bits,
        # and Python's integers would then compute the complete rows too, five times slower.
        if np.count_nonzero(is_complete) >= WORTH_A_PROGRAM:
            yield np.flatnonzero(is_complete), *self.values(names, known.filter(is_complete))
        names = [*names, *(name + UNROUNDED for name in names if name + UNROUNDED in self.results)]
        yield np.flatnonzero(waiting), *self._ranges(names, known.filter(waiting))
        if np.count_nonzero(waiting) <= FEW:
            return
        symbols = {symbol.name: symbol for symbol in self.symbols(names)}
        undecided = is_missing.with_row_index(ROW).filter(waiting)
        for pattern, alike in undecided.partition_by(gaps, as_dict=True).items():
            missing = [symbols[name] for name in compress(gaps, pattern)]
            count = count_of_trials(missing, known)
            if missing and count is not None and count * ROWS_FOR_A_TRIAL <= len(alike):
                own = evolve(known, table=known.table[alike[ROW]])
                runs = (self.values(names, tried) for tried in filled(missing, own))
                yield alike[ROW].to_numpy(), *ends_of(runs)

    def _rounded(self, roundings: Roundings, if_settled: Collection[str]) -> Plan:
        if not roundings:
            return self
        results = dict(self.results)
        for name in roundings.keys() & self.results.keys():
            results[name] = tree.rounded(self.results[name], *roundings[name])
            if name in if_settled:  # rounded ends may meet where the exact ones do not
                results[name + UNROUNDED] = self.results[name]
        return Plan(results)

    def _idle(self, names: Collection[str], same: Mapping[str, Fraction]) -> dict[str, Fraction]:
        """Return any value for each symbol that cannot count, such as a leader's figure where no row is a leader's."""
        roots = [self.results[name] for name in names]
        return self._once(("idle", *names, *same.items()), lambda: _idle_symbols(roots, same))

    def values(self, names: Collection[str], known: Known) -> tuple[Results, Mask]:
        """Return results where everything is known, and which rows only the fold can decide.

        Raises:
            BeyondError: the fold must decide all rows.
        """
        shapes = known.shapes(self.symbols(names))
        key = ("program", *names, *shapes.values())
        roots = {name: self.results[name] for name in names}
        runner = self._once(key, lambda: ColumnProgram(lower_to_program(roots, shapes)))
        if runner.program.beyond:
            raise UnsupportedFormulaError
        return runner.run(known.arrays(runner.program.inputs), len(known.table))

    def _ranges(self, names: Collection[str], known: Known) -> tuple[Results, Mask]:
        """Return both ends of results, and which rows only the fold can decide."""
        varying = [symbol for symbol in self.symbols(names) if symbol.name not in known.same]
        # All that could be missing counts as open, so that one program serves all rows of a file.
        opened = [
            symbol for symbol in varying if split_variable_name(symbol.name)[0] in MAY_BE_MISSING
        ]
        key = ("ends", *names, *known.same.items())
        ends = self._once(key, lambda: self._ends(names, known.same, opened))
        numbers, doubtful = ends.values(ends.results, known.with_ends(opened))
        doubtful |= holds(numbers[UNDECIDED])
        switches = [s.name for s in varying if split_variable_name(s.name)[0] in SHAPING]
        doubtful |= self._rows_to_try(names, known, switches)
        return numbers, doubtful

    def _ends(
        self, names: Collection[str], same: Mapping[str, Fraction], opened: Sequence[Symbol]
    ) -> Plan:
        roots = {name: self.results[name] for name in names}
        limits = _limits([*roots.values()], same)
        open_names = {symbol.name for symbol in opened}
        ends = end_formulas(roots, limits, open_names)
        for name in names:
            if name.endswith(UNROUNDED):  # a comparison is estimated, and an end is not
                # No estimate can tell that two ends are equal, so those of a complete row are set apart.
                margin = tree.when(_has_gap(roots[name], limits, open_names), tree.ZERO, tree.ONE)
                ends[name + APART] = _pop_ends_differ(ends, name, margin)
        return Plan(ends)

    def _rows_to_try(self, names: Collection[str], known: Known, switches: Sequence[str]) -> Mask:
        """Return the rows that lack something whose values the fold may try one by one.

        More is proved of a formula once its *switches* are set, so rows that share them are asked again.
        """
        roots = [self.results[name] for name in names]
        partly_known = frozenset(n[:-1] for n in known.table.columns if n.endswith(LOW_END_SUFFIX))
        key = ("trial", partly_known, *names, *known.same.items())
        tried = self._once(
            key, lambda: needs_trial(roots, _limits(roots, known.same), partly_known)
        )
        lacking = np.zeros(len(known.table), bool)
        for name in tried:
            lacking |= known.table[name].is_null().to_numpy()
        if not (switches and lacking.any()):
            return lacking
        candidates = known.table.with_row_index(ROW).filter(lacking)
        for settings, rows in candidates.partition_by(switches, as_dict=True).items():
            if len(rows) > 1:
                same = {**known.same, **dict(zip(switches, map(Fraction, settings), strict=True))}
                alike = evolve(known, table=rows, same=same)
                lacking[rows[ROW].to_numpy()] = self._rows_to_try(names, alike, ())
        return lacking

    def _folded(
        self, known: Known, places: Places, if_settled: Collection[str], roundings: Roundings
    ) -> pl.DataFrame:
        """Return the ends of results row by row, as the exact fold gives them."""
        nodes = [self.results[name] for name in places]
        calculation = self._once(("calculation", *places), lambda: Calculation.of(nodes))
        columns = {symbol.name: known.ranges(symbol) for symbol in self.symbols(places)}
        rows = [*zip(*columns.values(), strict=True)] if columns else [()] * len(known.table)
        answers = {
            row: _fold(nodes, dict(zip(columns, row, strict=True)), calculation)
            for row in dict.fromkeys(rows)
        }
        found = [answers[row] for row in rows]
        results = {}
        for place, (name, decimals) in enumerate(places.items()):
            ends = [row[place] for row in found]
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


def places_of(denominators: tuple[int, int]) -> int | None:
    """Return how many decimals write every value of a result; None where some value has no such end."""
    least, most = denominators
    places = decimal_places(Fraction(1, least)) if least == most else None
    return None if places is None or places > PLACES else places


def _has_gap(root: Node, limits: Mapping[Node, Interval], open_names: Collection[str]) -> Node:
    """Return the condition that some symbol of *root* is a range."""
    figures = {symbol.name: symbol for symbol in symbols(root) if symbol.name in open_names}
    own_limits: dict[Node, Interval] = {symbol: limits[symbol] for symbol in figures.values()}
    ends = end_formulas(figures, own_limits, open_names)
    return tree.any_of(*(_pop_ends_differ(ends, name, tree.ZERO) for name in figures))


def _pop_ends_differ(ends: dict[str, Node], name: str, margin: Node) -> Node:
    """Take the ends of *name* out of *ends*, and return the condition that over *margin* lies between them."""
    differ = tree.apply(
        Op.MORE, ends.pop(name + HIGH_END_SUFFIX), tree.add(ends.pop(name + LOW_END_SUFFIX), margin)
    )
    unbounded = [
        ends.pop(name + end + UNBOUNDED_SUFFIX, tree.ZERO)
        for end in (LOW_END_SUFFIX, HIGH_END_SUFFIX)
    ]
    return tree.any_of(differ, *unbounded)


def _limits(roots: Sequence[Node], same: Mapping[str, Fraction]) -> dict[Node, Interval]:
    try:
        return ranges(roots, {name: Interval.point(value) for name, value in same.items()})
    except RuleError as error:
        raise UnsupportedFormulaError from error


def _idle_symbols(roots: Sequence[Node], same: Mapping[str, Fraction]) -> dict[str, Fraction]:
    limits = _limits(roots, same)
    counting = set(roots)
    idle = {}
    for node, limit in reversed(list(limits.items())):
        if limit.exact is not None:
            continue
        if isinstance(node, Symbol) and node not in counting:
            ends = (limit.low, limit.high, Fraction(0))
            idle[node.name] = next(end for end in ends if end is not None)
        elif isinstance(node, Apply) and node in counting:
            choice = limits[node.args[0]].exact if node.op is Op.WHEN else None
            counting.update(node.args if choice is None else [node.args[1 if choice else 2]])
    return idle


def _with_one_end(ends: Mapping[str, pl.Series], if_settled: Collection[str]) -> pl.DataFrame:
    columns = pl.DataFrame(ends)
    settled_columns = [
        settled(columns, name) for name in if_settled if name + HIGH_END_SUFFIX in ends
    ]
    dropped = [column.name + HIGH_END_SUFFIX for column in settled_columns]
    return columns.with_columns(settled_columns).drop(dropped) if dropped else columns


def _columns(
    places: Places, numbers: Results, left_out: Mask, if_settled: Collection[str]
) -> pl.DataFrame:
    """Return the ends of results as exact columns, without the rows that are *left_out*."""
    kept = ~left_out if left_out.any() else slice(None)

    def column(name: str, decimals: int | None, kept: Mask | slice = kept) -> pl.Series:
        tops, bottoms = numbers[name]
        if not isinstance(bottoms, int):
            bottoms = bottoms[kept]
        values = exact_column(tops[kept], bottoms, decimals)
        if name + UNBOUNDED_SUFFIX not in numbers:
            return values
        is_bounded = pl.Series(~holds(numbers[name + UNBOUNDED_SUFFIX])[kept])
        return only(values, is_bounded)

    columns = {}
    for name, decimals in places.items():
        exact = name + UNROUNDED
        is_rounded = exact + APART in numbers or exact + LOW_END_SUFFIX in numbers
        if name in numbers:
            columns[name] = column(name, decimals)
        elif is_rounded or (name in if_settled and decimals is None):  # text is dear to write
            is_settled = _ends_meet(numbers, exact if is_rounded else name) & ~left_out
            positions = only(
                pl.Series(np.cumsum(is_settled[kept]) - 1), pl.Series(is_settled[kept])
            )
            columns[name] = column(name + LOW_END_SUFFIX, decimals, is_settled).gather(positions)
        else:
            columns[name] = column(name + LOW_END_SUFFIX, decimals)
            columns[name + HIGH_END_SUFFIX] = column(name + HIGH_END_SUFFIX, decimals)
        if name not in if_settled:
            columns.setdefault(name + HIGH_END_SUFFIX, columns[name])
    return _with_one_end(columns, if_settled)


def holds(condition: Numbers) -> Mask:
    """Return the rows in which a result is not zero."""
    rows: Mask = np.asarray(condition[0]) != 0
    return rows


def _ends_meet(numbers: Results, name: str) -> Mask:
    if name + APART in numbers:
        return ~holds(numbers[name + APART])
    meet = ~is_less(numbers[name + LOW_END_SUFFIX], numbers[name + HIGH_END_SUFFIX])
    if name + HIGH_END_SUFFIX + UNBOUNDED_SUFFIX in numbers:
        meet &= ~holds(numbers[name + HIGH_END_SUFFIX + UNBOUNDED_SUFFIX])
    return meet


def _fold(
    nodes: Sequence[Node], known: Mapping[str, Interval], calculation: Calculation
) -> Sequence[Interval]:
    """Return the ranges of *nodes*; where everything is known their values, or what is to be raised of them."""
    found = values_of(tuple(nodes), calculation, known)
    return [found[node] for node in nodes]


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
    given = criteria_under(covenant, stated).values()
    silent = {line.id for criterion in given for line in criterion.lines}  # they do not count
    results |= {f"line:{name}": node for name, node in formula.lines.items() if name not in silent}
    results |= {
        f"veto:{line}": tree.apply(Op.MORE, node, tree.ZERO)
        for line, node in formula.vetoes.items()
    }
    return Plan(results)
