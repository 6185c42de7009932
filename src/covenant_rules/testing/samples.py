"""Random calls of a rule: quantities, tables, settings, and evidence at and around their thresholds."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import date
from fractions import Fraction
from math import ceil, floor
from typing import TypeVar

from attrs import evolve, frozen
from hypothesis import HealthCheck, Phase, given
from hypothesis import settings as configure
from hypothesis import strategies as st

from covenant_rules.formula.calling import as_meant
from covenant_rules.formula.quantity import UNITS_IN_WORDS, Quantity, Unit, intersect_quantities
from covenant_rules.formula.reading import ParameterKind, Shape, number_of_result
from covenant_rules.formula.table import EVERYTHING, Band, Row, Table
from covenant_rules.formula.tree import Apply, Node, Symbol, arrange, constant, evaluate
from covenant_rules.rules.rule import POINTS_SETTING, Rule, bind_rule
from covenant_rules.text.language import exact_text

T = TypeVar("T")
SPREAD = 12  # how far values go where a quantity has no limit
QUARTER = Fraction(1, 4)
_BYTE = 256
_CHUNK = st.binary(min_size=96, max_size=96)


class Tape:
    """Makes small choices, each from the next byte."""

    def __init__(self, draw: st.DrawFn) -> None:
        self._draw = draw
        self._bytes = b""
        self._next = 0

    def _byte(self) -> int:
        if self._next == len(self._bytes):
            self._bytes, self._next = self._draw(_CHUNK), 0
        self._next += 1
        return self._bytes[self._next - 1]

    def below(self, n: int) -> int:
        """Return a whole number from 0 up to, but without, *n*."""
        return (self._byte() if n <= _BYTE else self._byte() * _BYTE + self._byte()) % n

    def of(self, options: Sequence[T]) -> T:
        """Return one of *options*; the first is the simplest."""
        return options[self.below(len(options))]

    def chance(self, n: int) -> bool:
        """Say yes once in *n* times."""
        return self.below(n) == n - 1

    def maybe(self, make: Callable[[], T], n: int = 3) -> T | None:
        """Return what *make* makes once in *n* times, else None."""
        return make() if self.chance(n) else None

    def number(self, low: int | Fraction, high: int | Fraction) -> Fraction:
        """Return a decimal number from *low* to *high*, often a whole one."""
        grain = Fraction(1) if self.below(2) == 0 else QUARTER
        return self._multiple(grain, Fraction(low), Fraction(high))

    def _multiple(self, grain: Fraction, low: Fraction, high: Fraction) -> Fraction:
        first, last = ceil(low / grain), floor(high / grain)
        return grain * (first + self.below(last - first + 1)) if first <= last else low

    def value(self, quantity: Quantity) -> Fraction:
        """Return a value that *quantity* allows: within its limits, on its decimals and its step."""
        low, high = quantity.low, quantity.high
        if low is None:
            low = Fraction(-SPREAD) if high is None else high - SPREAD
        if high is None:
            high = low + 2 * SPREAD
        grain = quantity.grain
        if grain is None:
            return low + (high - low) * Fraction(self.below(13), 12)
        return self._multiple(grain, low, high)


@st.composite
def _from_tape(draw: st.DrawFn, make: Callable[[Tape], T]) -> T:
    return make(Tape(draw))


def tape_strategy(make: Callable[[Tape], T]) -> st.SearchStrategy[T]:
    """Return the strategy of what *make* makes from a tape."""
    return _from_tape(make)


LEVELS = ("none", "some", "full")
YEAR = (date(2026, 1, 1).toordinal(), date(2026, 12, 31).toordinal())


def draw_table(
    tape: Tape, columns: Mapping[str, Quantity], points: tuple[int, int], shape: Shape | None
) -> Table:
    """Return a table in which every value of *columns* finds a row, or else the `otherwise`."""
    names = tuple(columns)

    def earned() -> Fraction:
        return tape.number(*points)

    if shape is None:
        shape = Shape.DECISION if len(columns) != 1 or tape.chance(4) else Shape.BANDS
        shape = Shape.GRID if len(columns) == 2 and tape.chance(2) else shape  # noqa: PLR2004
    if shape is Shape.DECISION:
        choices = [[*partition(tape, quantity), EVERYTHING] for quantity in columns.values()]
        rows = [
            Row(tuple(tape.of(bands) for bands in choices), earned())
            for _ in range(1 + tape.below(3))
        ]
        if tape.chance(2):
            return Table(names, (*rows, Row((EVERYTHING,) * len(names), earned())))
        return Table(names, tuple(rows), earned())
    first, *rest = columns.values()
    if shape is Shape.LEVELS:
        exact = [Band(Fraction(n), Fraction(n)) for n in range(len(first.names))]
        return Table(names, tuple(Row((band,), earned()) for band in exact))
    rows = [
        Row((band, *inner), earned())
        for band in partition(tape, first)
        for inner in ([(b,) for b in partition(tape, rest[0])] if rest else [()])
    ]
    if tape.chance(2):
        return Table(names, tuple(rows))
    rows.pop(tape.below(len(rows)))
    return Table(names, tuple(rows), earned())


def partition(tape: Tape, quantity: Quantity) -> list[Band]:
    """Return bands that hold every number exactly once, parted at values of *quantity*."""
    written = evolve(quantity, decimals=1) if quantity.decimals is None else quantity
    cuts = sorted({tape.value(written) for _ in range(1 + tape.below(2))})
    upward = [tape.chance(2) for _ in cuts]  # whether a cut belongs to the band above it
    return [
        Band(
            cuts[n - 1] if n else None,
            cuts[n] if n < len(cuts) else None,
            upward[n - 1] if n else True,
            not upward[n] if n < len(cuts) else True,
        )
        for n in range(len(cuts) + 1)
    ]


Setting = Fraction | Table | str


def settings(tape: Tape, rule: Rule) -> dict[str, Setting]:
    """Return settings with which *rule* can be called, its standard points among them."""
    columns = {p.name: quantity_of(rule, p.name) for p in rule.evidence}
    if rule.takes_every_evidence:
        columns = {f"column_{n}": quantity_of(rule, "*") for n in range(1 + tape.below(2))}
    found: dict[str, Setting] = {}
    for parameter in rule.parameters:
        if parameter.kind is ParameterKind.CHOICE:
            found[parameter.name] = tape.of(parameter.choices)
        elif parameter.table is not None:
            names = parameter.table.evidence or tuple(columns)
            over = {name: columns[name] for name in names}
            found[parameter.name] = draw_table(tape, over, (-3, 3), parameter.table.shape)
        elif not parameter.is_evidence:
            quantity = quantity_of(rule, parameter.name)
            found[parameter.name] = _setting(tape, parameter.name, quantity)
    return found


def _setting(tape: Tape, name: str, quantity: Quantity) -> Fraction:
    """Return a number for a setting: a day, a level or an answer that there is, else any in its limits."""
    if quantity.unit in UNITS_IN_WORDS:
        return tape.value(quantity)
    low, high = quantity.low, quantity.high
    if name == POINTS_SETTING:
        low, high = Fraction(0), Fraction(10)
    return tape.number(-5 if low is None else low, SPREAD if high is None else high)


def quantity_of(rule: Rule, name: str) -> Quantity:
    """Return the values of evidence, or of a setting, as a covenant has them: named levels, days of some year."""
    known = {parameter.name: parameter for parameter in rule.parameters}
    parameter = known.get(name, rule.evidence[0]) if rule.evidence else known[name]
    quantity = parameter.quantity
    if parameter.like is not None:
        other = quantity_of(rule, parameter.like)
        quantity = intersect_quantities(quantity, other) or other
    if quantity.unit is Unit.LEVEL and not quantity.names:
        return evolve(quantity, low=0, high=len(LEVELS) - 1, names=LEVELS)
    if quantity.unit is Unit.DATE and quantity.low is None is quantity.high:
        return quantity.within(*YEAR)
    return quantity.within(quantity.range.low, quantity.range.high)


def exact_value_text(value: Fraction, quantity: Quantity) -> str:
    """Return *value* exactly, as a file holds it."""
    return quantity.format(value, "en") if quantity.unit in UNITS_IN_WORDS else exact_text(value)


def evidence(tape: Tape, rule: Rule, given: Mapping[str, Setting]) -> tuple[Fraction, ...]:
    """Return evidence for *rule*, mostly at or beside a threshold of its settings or of its own tables."""
    tables = [setting for setting in given.values() if isinstance(setting, Table)]
    columns = len(tables[-1].columns) if tables else 1
    nodes = arrange(rule.reading.formulas.values())
    tables += [n.data for n in nodes if isinstance(n, Apply) and isinstance(n.data, Table)]
    limits = {x for one in tables for row in one.rows for band in row.bands for x in band.limits}
    limits |= {Fraction(0)} | {
        x for s in given.values() if isinstance(s, Fraction) for x in (s, 2 * s)
    }
    near = sorted({x + n * QUARTER for x in limits for n in (-1, 0, 1)})
    found: list[Fraction] = []
    for parameter in rule.evidence:
        quantity = quantity_of(rule, parameter.name)
        grain = quantity.grain
        inside = [x for x in near if quantity.range.contains(x)]
        allowed = [x for x in inside if grain is None or (x / grain).denominator == 1]
        count = columns if parameter.kind is ParameterKind.EVERY_EVIDENCE else 1
        found += [
            tape.of(allowed) if allowed and tape.below(4) else tape.value(quantity)
            for _ in range(count)
        ]
    return tuple(found)


SAMPLES = 60


@frozen
class Call:
    """A call of a rule: its evidence by name, and all its settings."""

    rule: Rule
    evidence: Mapping[str, Fraction]
    settings: Mapping[str, Fraction | Table | str]

    @property
    def standard(self) -> Fraction:
        """The standard points of the call; one where the rule takes none."""
        points = self.settings.get(POINTS_SETTING)
        return points if isinstance(points, Fraction) else Fraction(1)

    @property
    def formula(self) -> Node:
        """The formula with the settings in place, over symbols for the evidence."""
        nodes = {name: Symbol(name, quantity_of(self.rule, name)) for name in self.evidence}
        bound = {n: constant(v) if isinstance(v, Fraction) else v for n, v in self.settings.items()}
        return bind_rule(self.rule, nodes, bound)

    def by_formula(self) -> Fraction:
        """Return the points by the exact fold."""
        return evaluate([self.formula], self.evidence)[0]

    def by_function(self) -> object:
        """Return what the author's own function returns on exact numbers."""
        function = self.rule.function
        if function is None:
            return None
        result = as_meant(function)(*self.evidence.values(), **self.settings)
        return number_of_result(result, self.rule.reading.result)


def samples(rule: Rule, count: int = SAMPLES) -> list[Call]:
    """Return *count* calls of *rule*, many of them at and beside its thresholds."""
    found: list[Call] = []

    @configure(
        max_examples=count,
        database=None,
        deadline=None,
        derandomize=True,
        phases=[Phase.generate],
        suppress_health_check=list(HealthCheck),
    )
    @given(st.data())
    def collect(data: st.DataObject) -> None:
        chosen = data.draw(tape_strategy(lambda tape: settings(tape, rule)))
        values = data.draw(tape_strategy(lambda tape: evidence(tape, rule, chosen)))
        names = [p.name for p in rule.evidence]
        if rule.takes_every_evidence:
            tables = [v for v in chosen.values() if isinstance(v, Table)]
            names = (
                list(tables[0].columns) if tables else [f"value_{n}" for n in range(len(values))]
            )
        found.append(Call(rule, dict(zip(names, values, strict=True)), chosen))

    collect()
    return found
