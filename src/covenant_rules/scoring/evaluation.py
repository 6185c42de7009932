"""Formulas evaluated for one unit: exactly as far as its evidence goes, as ranges only where a gap bears."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from fractions import Fraction
from functools import lru_cache

from covenant_rules.formula.direction import tight_ranges
from covenant_rules.formula.interval import Interval
from covenant_rules.formula.rationals import Pair
from covenant_rules.formula.tree import Calculation, Node, Symbol
from covenant_rules.scoring.evidence import UnitEvidence
from covenant_rules.sheet.bloc import FACTS
from covenant_rules.sheet.switches import role_of
from covenant_rules.text.semantics import undone

MAX_SHARED_POINTS = 2**14


@lru_cache(MAX_SHARED_POINTS)
def _point(pair: Pair) -> Interval:
    """Return a number as an interval; the same few points occur on thousands of cards."""
    return Interval.point(Fraction(*pair))


class Formulas:
    """Formulas prepared once for all the units that signed a covenant."""

    def __init__(self, roots: Iterable[Node]) -> None:
        self.roots = tuple(roots)
        self.calculation = Calculation.of(self.roots)
        self.cuts_branches = not undone("ranges-ignore-what-does-not-apply")
        self.symbols = [node for node in self.calculation.nodes if isinstance(node, Symbol)]
        self.measures = []
        self.switches = []
        for place, name in self.calculation.symbols:
            role, key = role_of(name)
            if role is None and name.partition("@")[0] not in FACTS:
                self.measures.append((place, name))
            else:
                self.switches.append((place, name, role, key))

    def compute(self, evidence: UnitEvidence) -> tuple[list[Pair | None], dict[str, Interval]]:
        """Return the number of every node, None where it is open, and what narrows the open symbols."""
        numbers = list(self.calculation.start)
        figures = evidence.figures
        has_gaps = False
        for place, name in self.measures:
            if name in figures:
                numbers[place] = figures[name].as_integer_ratio()
            else:
                has_gaps = True
        narrowed = {}
        for place, name, role, key in self.switches:
            value = evidence.of_symbol(role, key)
            if value is not None and (exact := value.exact) is not None:
                numbers[place] = exact.as_integer_ratio()
                continue
            has_gaps = True
            if value is not None:
                narrowed[name] = value
        self.calculation.run(numbers, has_gaps=has_gaps)
        return numbers, narrowed


class Evaluation:
    """The values of formulas for one unit; a range is worked out only when it is asked for."""

    __slots__ = ("_computed", "_results", "evidence", "formulas")

    def __init__(self, formulas: Formulas, evidence: UnitEvidence) -> None:
        self.formulas = formulas
        self.evidence = evidence
        numbers, narrowed = formulas.compute(evidence)
        self._results = [numbers[place] for place in formulas.calculation.results]
        self._computed: tuple[list[Pair | None], dict[str, Interval]] | None = (numbers, narrowed)

    def values(self, roots: slice = slice(None)) -> list[Interval]:
        """Return the value, or the range, of some of the formulas."""
        # The numbers of all inner nodes are too many to keep for every unit of a large bloc.
        computed = self._computed
        self._computed = None
        results = self._results[roots]
        if None not in results:
            return list(map(_point, results))
        numbers, narrowed = computed or self.formulas.compute(self.evidence)
        calculation = self.formulas.calculation
        places = calculation.results[roots]
        if self.formulas.cuts_branches:
            return _ranges(calculation, places, numbers, narrowed)
        known = {name: _point(numbers[at]) for at, name in calculation.symbols if numbers[at]}
        ranges = tight_ranges(self.formulas.roots[roots], known | narrowed)
        return [ranges[root] for root in self.formulas.roots[roots]]


def _ranges(
    calculation: Calculation,
    places: Sequence[int],
    numbers: Sequence[Pair | None],
    narrowed: Mapping[str, Interval],
) -> list[Interval]:
    """Return the value at each of *places*, or the range of the formula that remains there."""
    open_places = [place for place in places if numbers[place] is None]
    remaining = calculation.remaining(open_places, numbers)
    ranges = tight_ranges([remaining[place] for place in open_places], narrowed)
    return [_point(numbers[at]) if numbers[at] else ranges[remaining[at]] for at in places]


def values_of(
    roots: tuple[Node, ...], calculation: Calculation, known: Mapping[str, Interval]
) -> dict[Node, Interval]:
    """Return the value of each of *roots*, or its range; *calculation* is theirs."""
    numbers = list(calculation.start)
    for place, name in calculation.symbols:
        if name in known and (exact := known[name].exact) is not None:
            numbers[place] = exact.as_integer_ratio()
    calculation.run(numbers, has_gaps=True)
    return dict(zip(roots, _ranges(calculation, calculation.results, numbers, known), strict=True))
