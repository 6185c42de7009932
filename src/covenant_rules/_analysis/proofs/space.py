"""The space of reports: the values that figures may take, and the conditions that tie some together.

A *plain* value is easy to read: it has few digits and is small.
"""

from __future__ import annotations

from collections import ChainMap
from collections.abc import Iterable, Mapping, Sequence
from fractions import Fraction
from functools import cached_property, lru_cache
from math import ceil, floor

from covenant_rules._analysis.proofs.solver import (
    NARROWING_EFFORT,
    VERDICT_EFFORT,
    Figures,
    NoFigures,
    Solver,
)
from covenant_rules._analysis.proofs.sums import replaced
from covenant_rules._engine.formula.curves import ROUND_NUMBERS
from covenant_rules._engine.formula.quantity import Quantity
from covenant_rules._engine.formula.table import Table
from covenant_rules._engine.formula.tree import Apply, Calculation, Constant, Node, Symbol, arrange

HUNDREDTH = Fraction(1, 100)  # for the values to try of a figure that takes any decimals
FINEST_GRAIN_TRIED = Fraction(1, 10**9)
FAR = 1_000_000  # stands for an end that is open
MOST_CANDIDATES = 60


def simplicity_key(value: Fraction) -> tuple[int, Fraction]:
    """Return the key that sorts numbers for a reader: few digits first, then small ones.

    >>> [str(value) for value in sorted(map(Fraction, ["2.25", "87", "100", "5"]), key=simplicity_key)]
    ['5', '100', '87', '9/4']
    """
    digits = str(abs(value.numerator)).rstrip("0")
    return len(digits) + value.denominator - 1, abs(value)


def step_to_try(quantity: Quantity) -> Fraction:
    """Return the distance between the values of *quantity* that are tried: its grain, unless that is too fine.

    A figure without a declared measure has 15 decimals, but `load` takes the last ones for the noise of a float.
    It is tried in hundredths, or finer if its whole range is narrower than that.
    """
    grain = quantity.grain
    if grain is None:
        return HUNDREDTH
    if grain >= FINEST_GRAIN_TRIED:
        return grain
    step = HUNDREDTH
    limits = quantity.range
    if limits.low is not None and limits.high is not None:
        while step > max(limits.high - limits.low, grain):
            step /= 10
    return ceil(step / grain) * grain  # a multiple of the grain, so that the values are allowed


@lru_cache(maxsize=1024)
def values_near(
    quantity: Quantity, thresholds: frozenset[Fraction] = frozenset()
) -> Sequence[Fraction]:
    """Return the values of a figure that are worth trying, the easiest to read first.

    They are the ends of its range, round numbers, and the values at and beside *thresholds*, where points may jump.
    """
    limits = quantity.range
    step = step_to_try(quantity)
    # The step differs from the grain only where that is too fine to try, as for a figure without a declared measure.
    is_undeclared = quantity.grain not in (None, step)
    ends = {
        Fraction(-FAR) if limits.low is None else limits.low,
        Fraction(FAR) if limits.high is None else limits.high,
    }
    values = {floor(Fraction(number) / step) * step for number in ROUND_NUMBERS}
    for threshold in thresholds:
        # In whole numbers, a threshold of 90 gives 89, 90 and 91, and one of 90.5 gives 90 and 91.
        below = floor(threshold / step)
        above = ceil(threshold / step)
        values |= {count * step for count in (above - 1, below, above, below + 1)}
        if is_undeclared:
            # Its range is huge, so the next power of ten is tried too: 10,000 after 4,500.
            power_of_ten = 10 ** len(str(ceil(abs(threshold))))
            values.add(floor(power_of_ten / step) * step)
    # The list is cut short to save time, but never loses the ends.
    inside = sorted(filter(limits.contains, values - ends), key=simplicity_key)[:MOST_CANDIDATES]
    return sorted([*inside, *filter(limits.contains, ends)], key=simplicity_key)


def thresholds_in(formula: Node) -> list[Fraction]:
    """Return the constants of *formula* and the limits of its tables."""
    thresholds = []
    for node in arrange([formula]):
        if isinstance(node, Constant):
            thresholds.append(node.value)
        elif isinstance(node, Apply) and isinstance(node.data, Table):
            bands = (band for row in node.data.rows for band in row.bands)
            thresholds += [limit for band in bands for limit in band.limits]
    return thresholds


class Space:
    """All values of some symbols for which some conditions hold.

    Symbols that share a condition, directly or through others, form a *cluster*. Whoever sets one of them sets
    all, so that figures for different clusters can be merged freely.
    """

    def __init__(
        self, symbols: Mapping[str, Symbol], conditions: Sequence[Node], solver: Solver
    ) -> None:
        self.symbols = symbols
        self.solver = solver
        self._names: dict[Node, tuple[str, ...]] = {}
        self._calculations: dict[Node, Calculation] = {}
        self._conditions: dict[str, list[Node]] = {}
        self._clusters: dict[str, tuple[str, ...]] = {name: (name,) for name in symbols}
        for condition in conditions:
            # A condition merges the clusters of all its symbols.
            cluster = self.tied_to(self.names_in(condition))
            for name in cluster:
                self._clusters[name] = cluster
            for name in self.names_in(condition):
                self._conditions.setdefault(name, []).append(condition)

    def names_in(self, node: Node) -> tuple[str, ...]:
        """Return the names of the symbols under *node*."""
        if node not in self._names:
            below = arrange([node])
            self._names[node] = tuple(leaf.name for leaf in below if isinstance(leaf, Symbol))
        return self._names[node]

    def tied_to(self, names: Iterable[str]) -> tuple[str, ...]:
        """Return *names* with all others of their clusters."""
        return tuple(dict.fromkeys(other for name in names for other in self._clusters[name]))

    def conditions_on(self, names: Iterable[str]) -> list[Node]:
        """Return the conditions in which one of *names* occurs."""
        conditions = (condition for name in names for condition in self._conditions.get(name, ()))
        return list(dict.fromkeys(conditions))

    def independent(self, nodes: Iterable[Node]) -> list[list[Node]]:
        """Return the formulas *nodes* in groups that cannot affect each other, so that each can be examined alone.

        `a + b`, `b * c` and `d` make two groups, unless some condition links `d` to one of the other figures.
        """
        groups: dict[Node, list[Node]] = {}  # by their leader, which is their latest node
        leader_of: dict[Node, Node] = {}
        last_user_of: dict[str, Node] = {}  # for each symbol
        for node in nodes:
            # The node leads a new group, which absorbs all groups that use one of its clusters.
            names = self.tied_to(self.names_in(node))
            absorbed = dict.fromkeys(
                leader_of[last_user_of[name]] for name in names if name in last_user_of
            )
            groups[node] = [member for leader in absorbed for member in groups.pop(leader)]
            groups[node].append(node)
            leader_of |= dict.fromkeys(groups[node], node)
            last_user_of |= dict.fromkeys(names, node)
        return list(groups.values())

    def value(self, node: Node, figures: Figures) -> Fraction:
        """Return the exact value of *node*; a symbol that *figures* lack has its default value."""
        return self._compute(node, ChainMap(figures, self.default_values))  # type: ignore[arg-type]

    def _compute(self, node: Node, figures: Figures) -> Fraction:
        if node not in self._calculations:
            self._calculations[node] = Calculation.of([node])
        return self._calculations[node](figures)[0]

    def allows(self, figures: Figures, names: Iterable[str]) -> bool:
        """Say whether *figures* keep the conditions on *names*."""
        return all(self.value(condition, figures) for condition in self.conditions_on(names))

    def solve(self, *wanted: Node, effort: int = VERDICT_EFFORT) -> Figures | NoFigures:
        """Return figures of this space for which the *wanted* conditions hold too."""
        names = self.tied_to(name for node in wanted for name in self.names_in(node))
        return self.solver.solve([*wanted, *self.conditions_on(names)], effort)

    def clusters_in(self, node: Node) -> list[tuple[str, ...]]:
        """Return the clusters of the symbols under *node*, in order of appearance."""
        return list(dict.fromkeys(self._clusters[name] for name in self.names_in(node)))

    def solve_near(
        self, figures: Figures, freed: Iterable[Sequence[str]], *wanted: Node
    ) -> Figures | None:
        """Return *figures* with only the *freed* clusters changed so that the *wanted* conditions hold."""
        start = {**self.default_values, **figures}
        free = {name for cluster in freed for name in cluster}
        fixed = {name: Constant(value) for name, value in start.items() if name not in free}
        simpler = replaced(wanted, fixed)
        solved = self.solve(*(simpler[node] for node in wanted), effort=NARROWING_EFFORT)
        return None if isinstance(solved, NoFigures) else start | dict(solved)

    def values_to_try(self, name: str, nodes: Iterable[Node]) -> Sequence[Fraction]:
        """Return the values of a symbol at which something may happen in *nodes*, plain ones first."""
        thresholds = frozenset(threshold for node in nodes for threshold in thresholds_in(node))
        return values_near(self.symbols[name].quantity, thresholds)

    @cached_property
    def default_values(self) -> Figures:
        """A value for every symbol, near to zero; it keeps the conditions unless the space `seems_empty`."""
        values = {
            name: min(values_near(symbol.quantity), key=abs)
            for name, symbol in self.symbols.items()
        }
        for cluster in dict.fromkeys(self._clusters.values()):
            conditions = self.conditions_on(cluster)
            if not all(self._compute(condition, values) for condition in conditions):
                values |= self._any_allowed(cluster, conditions)
        return values

    def _any_allowed(self, cluster: Sequence[str], conditions: Sequence[Node]) -> Figures:
        """Return values for *cluster* that keep its *conditions*: all near one round number, or else the solver's."""
        for number in ROUND_NUMBERS:
            alike = {
                name: min(values_near(self.symbols[name].quantity), key=lambda x: abs(x - number))
                for name in cluster
            }
            if all(self._compute(condition, alike) for condition in conditions):
                return alike
        solved = self.solver.solve(conditions)
        return {} if isinstance(solved, NoFigures) else solved

    @cached_property
    def seems_empty(self) -> bool:
        """Whether no report was found that keeps the conditions; of no report, anything could be proved."""
        return not self.allows({}, self.symbols)
