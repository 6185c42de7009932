"""Random calls of a rule: its settings and tables, and evidence at and around their thresholds.

All choices come from a `Tape` of bytes that Hypothesis draws, so their order decides what a seed gives.
A rule that `takes_every_evidence`, such as a decision table, takes any number of figures under any names.

A `Table` has a column for each figure, and rows with a `Band` of values for each column and the points that they earn.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import date
from fractions import Fraction
from functools import cache
from math import ceil, floor
from typing import TypeVar

from attrs import evolve, frozen
from hypothesis import HealthCheck, Phase, given
from hypothesis import settings as configure
from hypothesis import strategies as st

from covenant_rules._common.language import exact_text
from covenant_rules._engine.formula.calling import as_meant
from covenant_rules._engine.formula.quantity import (
    UNITS_IN_WORDS,
    Quantity,
    Unit,
    intersect_quantities,
)
from covenant_rules._engine.formula.reading import ParameterKind, Shape, number_of_result
from covenant_rules._engine.formula.table import EVERYTHING, Band, Row, Table
from covenant_rules._engine.formula.tree import Apply, Node, Symbol, arrange, constant, evaluate
from covenant_rules._engine.rules.rule import (
    LARGE_STANDARD,
    POINTS_SETTING,
    Rule,
    bind_rule,
    fits_points,
)

T = TypeVar("T")
SPREAD = 12  # how far values go where a quantity has no limit
QUARTER = Fraction(1, 4)
GRID_COLUMNS = 2
_BYTE = 256
_CHUNK = st.binary(min_size=96, max_size=96)


class Tape:
    """Makes small random choices, each from the next byte that Hypothesis drew; a zero gives the simplest."""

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
        number = self._byte()
        if n > _BYTE:
            number = number * _BYTE + self._byte()
        return number % n

    def of(self, options: Sequence[T]) -> T:
        """Return one of *options*; the first is the simplest."""
        return options[self.below(len(options))]

    def one_in(self, n: int) -> bool:
        """Say yes once in *n* times."""
        return self.below(n) == n - 1

    def number(self, low: int | Fraction, high: int | Fraction) -> Fraction:
        """Return a decimal number from *low* to *high*, often a whole one."""
        grain = Fraction(1) if self.below(2) == 0 else QUARTER
        return self._multiple(grain, Fraction(low), Fraction(high))

    def _multiple(self, grain: Fraction, low: Fraction, high: Fraction) -> Fraction:
        """Return a multiple of *grain* from *low* to *high*; *low* itself if there is none."""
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
        if grain is None:  # any fraction will do, so the range is cut into twelfths
            return low + (high - low) * Fraction(self.below(13), 12)
        return self._multiple(grain, low, high)


@st.composite
def _from_tape[T](draw: st.DrawFn, make: Callable[[Tape], T]) -> T:
    return make(Tape(draw))


def tape_strategy[T](make: Callable[[Tape], T]) -> st.SearchStrategy[T]:
    """Return the strategy of what *make* makes from a tape."""
    return _from_tape(make)


LEVELS = ("none", "some", "full")
YEAR = (date(2026, 1, 1).toordinal(), date(2026, 12, 31).toordinal())


def draw_table(
    tape: Tape, columns: Mapping[str, Quantity], points: tuple[int, int], shape: Shape | None
) -> Table:
    """Return a random table of points over *columns*, in which every value finds a row or else the `otherwise`.

    *points* are the least and the most that a row earns. Without a *shape*, one is drawn that fits the columns.
    """
    names = tuple(columns)

    def draw_points() -> Fraction:
        return tape.number(*points)

    if shape is None:
        shape = _draw_shape(tape, len(columns))
    if shape is Shape.DECISION:  # a few rows that may overlap, and leave gaps
        choices = [[*partition(tape, quantity), EVERYTHING] for quantity in columns.values()]
        rows = [
            Row(tuple(tape.of(bands) for bands in choices), draw_points())
            for _ in range(1 + tape.below(3))
        ]
        if tape.one_in(2):  # a last row that takes everything, in place of `otherwise`
            return Table(names, (*rows, Row((EVERYTHING,) * len(names), draw_points())))
        return Table(names, tuple(rows), otherwise=draw_points())
    first, *others = columns.values()
    if shape is Shape.LEVELS:  # a row for each level, by its position
        levels = [Band(Fraction(n), Fraction(n)) for n in range(len(first.names))]
        return Table(names, tuple(Row((band,), draw_points()) for band in levels))
    rows = []
    # Bands or a grid: rows that cover every value exactly once.
    for band in partition(tape, first):
        if others:  # a grid, which divides each band again by its second column
            rows += [Row((band, inner), draw_points()) for inner in partition(tape, others[0])]
        else:
            rows.append(Row((band,), draw_points()))
    if tape.one_in(2):
        return Table(names, tuple(rows))
    rows.pop(tape.below(len(rows)))  # a gap for `otherwise` to fill
    return Table(names, tuple(rows), otherwise=draw_points())


def _draw_shape(tape: Tape, column_count: int) -> Shape:
    """Return mostly bands for one column, a grid or a decision table for two, and else a decision table."""
    if column_count == 1:
        return Shape.DECISION if tape.one_in(4) else Shape.BANDS
    if column_count == GRID_COLUMNS and tape.one_in(2):
        return Shape.GRID
    return Shape.DECISION


def partition(tape: Tape, quantity: Quantity) -> list[Band]:
    """Return two or three bands that hold every number exactly once, such as `< 3`, `3 .. 7` and `> 7`."""
    # A cut must be a decimal, so that a covenant can write it.
    writable = evolve(quantity, decimals=1) if quantity.decimals is None else quantity
    cuts = sorted({tape.value(writable) for _ in range(1 + tape.below(2))})
    bands = []
    low: Fraction | None = None
    includes_low = True
    for cut in cuts:
        belongs_above = tape.one_in(2)
        bands.append(Band(low, cut, includes_low, not belongs_above))
        low, includes_low = cut, belongs_above
    return [*bands, Band(low, None, includes_low)]


Setting = Fraction | Table | str


def settings(tape: Tape, rule: Rule) -> dict[str, Setting]:
    """Return settings with which *rule* can be called, its standard points among them."""
    columns = {parameter.name: quantity_of(rule, parameter.name) for parameter in rule.evidence}
    if rule.takes_every_evidence:  # one or two figures, with names that are made up
        columns = {f"column_{n}": quantity_of(rule, "*") for n in range(1 + tape.below(2))}
    drawn: dict[str, Setting] = {}
    for parameter in rule.parameters:
        if parameter.kind is ParameterKind.CHOICE:
            drawn[parameter.name] = tape.of(parameter.choices)
        elif parameter.table is not None:
            # By default, a table is over all evidence.
            names = parameter.table.evidence or tuple(columns)
            own_columns = {name: columns[name] for name in names}
            drawn[parameter.name] = draw_table(tape, own_columns, (-3, 3), parameter.table.shape)
        elif not parameter.is_evidence:
            quantity = quantity_of(rule, parameter.name)
            drawn[parameter.name] = _draw_number(tape, parameter.name, quantity)
    points = drawn.get(POINTS_SETTING)
    if isinstance(points, Fraction):
        drawn[POINTS_SETTING] = points + least_points(rule)
    return drawn


@cache
def least_points(rule: Rule) -> Fraction:
    """Return the fewest whole standard points that loading accepts for *rule*: 3 for `points if done else 2.5`."""
    standards = range(int(LARGE_STANDARD))
    return next((Fraction(n) for n in standards if fits_points(rule, Fraction(n))), LARGE_STANDARD)


def _draw_number(tape: Tape, name: str, quantity: Quantity) -> Fraction:
    """Return a number for a setting: a day, a level or an answer that there is, else any in its limits."""
    if quantity.unit in UNITS_IN_WORDS:
        return tape.value(quantity)
    low, high = quantity.low, quantity.high
    # Standard points are kept small, as in a real criterion.
    if name == POINTS_SETTING:
        low, high = Fraction(0), Fraction(10)
    return tape.number(-5 if low is None else low, SPREAD if high is None else high)


def quantity_of(rule: Rule, name: str) -> Quantity:
    """Return the values of a rule's evidence or setting, made definite as by a covenant: levels get names, days a year.

    A *name* that the rule does not have, such as a column of a decision table, means its first evidence.
    """
    parameters = {parameter.name: parameter for parameter in rule.parameters}
    parameter = parameters.get(name, rule.evidence[0]) if rule.evidence else parameters[name]
    quantity = parameter.quantity
    if parameter.like is not None:  # such as a target, which has the unit of the result
        other = quantity_of(rule, parameter.like)
        quantity = intersect_quantities(quantity, other) or other
    if quantity.unit is Unit.LEVEL and not quantity.names:
        return evolve(quantity, low=0, high=len(LEVELS) - 1, names=LEVELS)
    if quantity.unit is Unit.DATE and quantity.low is None and quantity.high is None:
        return quantity.within(*YEAR)
    # `range` also has the limits that the unit implies, such as 0 and 1 for yes or no. They become declared ones.
    return quantity.within(quantity.range.low, quantity.range.high)


def exact_value_text(value: Fraction, quantity: Quantity) -> str:
    """Return *value* exactly, as a file holds it."""
    return quantity.format(value, "en") if quantity.unit in UNITS_IN_WORDS else exact_text(value)


def evidence(tape: Tape, rule: Rule, settings: Mapping[str, Setting]) -> tuple[Fraction, ...]:
    """Return evidence for *rule*, three times in four at or beside one of its thresholds."""
    tables = [setting for setting in settings.values() if isinstance(setting, Table)]
    # A decision table takes as many figures as it has columns.
    column_count = len(tables[-1].columns) if tables else 1
    thresholds = _thresholds(rule, settings)
    # Mistakes in a rule mostly show at its thresholds, so those and their neighbours are the preferred values.
    nearby = sorted({limit + offset for limit in thresholds for offset in (-QUARTER, 0, QUARTER)})
    values: list[Fraction] = []
    for parameter in rule.evidence:
        quantity = quantity_of(rule, parameter.name)
        grain = quantity.grain
        allowed = [
            value
            for value in nearby
            if quantity.range.contains(value) and (grain is None or value % grain == 0)
        ]
        # Such a parameter takes a figure for each column of the table.
        count = column_count if parameter.kind is ParameterKind.EVERY_EVIDENCE else 1
        for _ in range(count):
            is_at_threshold = bool(allowed) and tape.below(4) != 0
            values.append(tape.of(allowed) if is_at_threshold else tape.value(quantity))
    return tuple(values)


def _thresholds(rule: Rule, settings: Mapping[str, Setting]) -> set[Fraction]:
    """Return where the points may jump or bend: 0, each numeric setting and its double, and the ends of all bands."""
    thresholds = {Fraction(0)}
    nodes = arrange(rule.reading.formulas.values())  # with the tables that the author wrote
    tables = [
        node.data for node in nodes if isinstance(node, Apply) and isinstance(node.data, Table)
    ]
    for setting in settings.values():
        if isinstance(setting, Table):
            tables.append(setting)
        elif isinstance(setting, Fraction):
            thresholds.update((setting, 2 * setting))
    bands = (band for table in tables for row in table.rows for band in row.bands)
    return thresholds | {limit for band in bands for limit in band.limits}


SAMPLES = 60


@frozen
class Call:
    """A call of a rule: its evidence by name, and all its settings."""

    rule: Rule
    evidence: Mapping[str, Fraction]
    settings: Mapping[str, Fraction | Table | str]

    @property
    def standard(self) -> Fraction:
        """The standard points of the call; where the rule takes none, the fewest that it fits, and at least one."""
        points = self.settings.get(POINTS_SETTING)
        return points if isinstance(points, Fraction) else max(Fraction(1), least_points(self.rule))

    @property
    def formula(self) -> Node:
        """The formula with the settings in place, over symbols for the evidence."""
        symbols = {name: Symbol(name, quantity_of(self.rule, name)) for name in self.evidence}
        settings = {
            name: constant(value) if isinstance(value, Fraction) else value
            for name, value in self.settings.items()
        }
        return bind_rule(self.rule, symbols, settings)

    def by_formula(self) -> Fraction:
        """Return the exact value of the formula."""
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

    # Hypothesis takes its seed from the source of `collect`, so editing that gives every plugin other samples.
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
