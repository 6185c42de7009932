"""Tables: bands, grids and decision tables are one thing, rows of conditions with points.

A band is an interval with open or closed limits. A table is total when every value of its
columns finds a row; it is proved so on values that stand for all others, or the value that
falls through is named.
"""

from __future__ import annotations

import re
from bisect import bisect_left, bisect_right
from collections import Counter, defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from fractions import Fraction
from functools import cached_property, reduce
from heapq import heappop, heappush
from itertools import product
from math import lcm, prod
from operator import and_
from typing import TYPE_CHECKING

from attrs import evolve, frozen

from covenant_rules._common.diagnostics import NumberError, SpecError, diagnostic
from covenant_rules._common.semantics import undone
from covenant_rules._engine.formula.interval import Interval

if TYPE_CHECKING:
    from covenant_rules._engine.formula.quantity import Quantity


@frozen
class Band:
    """The values between two limits, each of which is in the band or not; None is no limit.

    >>> Band.parse("80 ..< 90", Fraction).holds(Fraction(90))
    False
    """

    low: Fraction | None = None
    high: Fraction | None = None
    with_low: bool = True
    with_high: bool = True

    def holds(self, value: Fraction) -> bool:
        """Say whether *value* is in the band."""
        if self.low is not None and (value < self.low if self.with_low else value <= self.low):
            return False
        return self.high is None or (value <= self.high if self.with_high else value < self.high)

    def meets(self, values: Interval) -> bool:
        """Say whether some number of *values* is in the band."""
        low, high = values.low, values.high
        begins = self.high is None or low is None or self._reaches(low, self.high, self.with_high)
        ends = self.low is None or high is None or self._reaches(self.low, high, self.with_low)
        return begins and ends

    def covers(self, other: Band) -> bool:
        """Say whether every value of *other* is in the band too."""
        begins = self.low is None or (
            other.low is not None
            and (other.low, not other.with_low) >= (self.low, not self.with_low)
        )
        ends = self.high is None or (
            other.high is not None and (other.high, other.with_high) <= (self.high, self.with_high)
        )
        return begins and ends

    def _split(self, other: Band) -> tuple[Band | None, list[Band]]:
        """Return the part of the band inside *other*, if any, and the parts outside it."""
        inside = self
        outside = []
        if not Band(low=other.low, with_low=other.with_low).covers(self):
            outside.append(evolve(self, high=other.low, with_high=not other.with_low))
            inside = evolve(inside, low=other.low, with_low=other.with_low)
        if not Band(high=other.high, with_high=other.with_high).covers(self):
            outside.append(evolve(self, low=other.high, with_low=not other.with_high))
            inside = evolve(inside, high=other.high, with_high=other.with_high)
        if inside.low is None or inside.high is None:
            return inside, outside
        if self._reaches(inside.low, inside.high, inside.with_low and inside.with_high):
            return inside, outside
        return None, [self]

    @staticmethod
    def _reaches(lower: Fraction, upper: Fraction, limit_included: bool) -> bool:  # noqa: FBT001
        # Every unit is held against every class, and integers compare several times faster than fractions.
        gap = upper.numerator * lower.denominator - lower.numerator * upper.denominator
        return gap > 0 or (limit_included and gap == 0)

    def written(self, limit: Callable[[Fraction], str]) -> str:
        """Return the band as `parse` reads it, its limits as *limit* writes them; nothing for no limit."""
        low, high = ("" if end is None else limit(end) for end in (self.low, self.high))
        if low and high:
            dots = f"{'' if self.with_low else '<'}..{'' if self.with_high else '<'}"
            return low if self.low == self.high else f"{low} {dots} {high}"
        if low:
            return f">{'=' if self.with_low else ''} {low}"
        return f"<{'=' if self.with_high else ''} {high}" if high else ""

    @property
    def limits(self) -> list[Fraction]:
        """The limits that the band has."""
        return [limit for limit in (self.low, self.high) if limit is not None]

    @classmethod
    def parse(cls, text: str, number: Callable[[str], Fraction]) -> Band:
        """Return the band that *text* writes; *number* reads its limits.

        `80 .. 90` has both limits, `80 ..< 90` not the upper, `80 <.. 90` not the lower,
        `80 <..< 90` neither; `> 90`, `>= 90`, `< 70`, `<= 70` have one limit; `100` is one value.

        Raises:
            NumberError: the text is no band, or its limits are the wrong way round.
        """
        written = text.strip().replace("≥", ">=").replace("≤", "<=")

        def read(limit: str) -> Fraction:
            try:
                return number(limit)
            except NumberError as error:
                if error.diagnostics[0].code == "E151":  # a word, where a band may stand too
                    raise NumberError(diagnostic("E331", band=written)) from error
                raise

        if found := re.fullmatch(r"(?P<op>[<>]=?|=)\s*(?P<limit>[^<>=]+)", written):
            limit = read(found["limit"])
            match found["op"]:
                case "=":
                    return cls(limit, limit)
                case ">" | ">=" as op:
                    return cls(low=limit, with_low=op == ">=")
                case op:
                    return cls(high=limit, with_high=op == "<=")
        if found := re.fullmatch(
            r"(?P<low>[^<>=]+?)\s*(?P<op><?\.\.<?)\s*(?P<high>[^<>=]+)", written
        ):
            band = cls(
                read(found["low"]),
                read(found["high"]),
                with_low=not found["op"].startswith("<"),
                with_high=not found["op"].endswith("<"),
            )
            low, high = band.limits
            if low > high or (low == high and not (band.with_low and band.with_high)):
                raise NumberError(diagnostic("E332", band=written))
            return band
        if any(mark in written for mark in ("<", ">", "=", "..")):
            raise NumberError(diagnostic("E331", band=written))
        value = read(written)
        return cls(value, value)


EVERYTHING = Band()
MAX_REGIONS = 500  # rows that overlap in many columns can part a table into exponentially many
Bands = tuple[Band, ...]


def _split_region(region: Bands, row: Bands) -> tuple[Bands | None, list[Bands]]:
    """Return the part of *region* in which *row* holds, if any, and the parts in which it does not."""
    inside: list[Band] = []
    outside: list[Bands] = []
    for column, band in enumerate(region):
        shared, rest = band._split(row[column])  # noqa: SLF001  (no part of what authors see)
        if shared is None:
            return None, [region]
        outside += [(*inside, part, *region[column + 1 :]) for part in rest]
        inside.append(shared)
    return tuple(inside), outside


@frozen
class Row:
    """One line of a table: a band for each column, and the points it gives.

    >>> Row((Band(low=Fraction(90)),), Fraction(5)).points
    Fraction(5, 1)
    """

    bands: tuple[Band, ...]
    points: Fraction

    def holds(self, values: Sequence[Fraction]) -> bool:
        """Say whether every value is in the band of its column."""
        return all(band.holds(value) for band, value in zip(self.bands, values, strict=True))


@frozen
class Axis:
    """The rows of a table of one column in the order of their values, so that bisection finds them.

    A place is a limit or the space between two neighbouring limits: no row tells the values there apart.

    Attributes:
        limits: the limits of all rows, in order.
        first: for each place the number of the first row that holds, or None.
        holding: for each place how many rows hold.
    """

    limits: tuple[Fraction, ...]
    first: tuple[int | None, ...]
    holding: tuple[int, ...]

    @classmethod
    def of(cls, bands: Sequence[Band]) -> Axis:
        """Sweep over all places once, from the lowest, with the rows that hold there."""
        limits = tuple(sorted({limit for band in bands for limit in band.limits}))
        begin: defaultdict[int, list[tuple[int, int]]] = defaultdict(list)
        end: Counter[int] = Counter()
        for number, band in enumerate(bands):
            least = 0 if band.low is None else 2 * bisect_left(limits, band.low) + 1
            most = 2 * len(limits) if band.high is None else 2 * bisect_left(limits, band.high) + 1
            least, most = least + (not band.with_low), most - (not band.with_high)
            begin[least].append((number, most))
            end[most + 1] += 1
        # A heap: the first row on top, with the last place that it holds.
        rows: list[tuple[int, int]] = []
        first: list[int | None] = []
        holding = [0]
        for place in range(2 * len(limits) + 1):
            for row in begin[place]:
                heappush(rows, row)
            while rows and rows[0][1] < place:
                heappop(rows)
            first.append(rows[0][0] if rows else None)
            holding.append(holding[-1] + len(begin[place]) - end[place])
        return cls(limits, tuple(first), tuple(holding[1:]))

    def place(self, value: Fraction) -> int:
        """Return the place of *value*: odd on a limit, even between two."""
        at = bisect_left(self.limits, value)
        return 2 * at + (at < len(self.limits) and self.limits[at] == value)


@frozen
class Table:
    """Rows of conditions over named columns; the first row that holds gives the points.

    Attributes:
        columns: the names of the columns, in the order of the bands of a row.
        rows: the rows, in the order of the covenant.
        otherwise: points where no row holds; None where the covenant does not say.

    >>> from covenant_rules.plugin import bands
    >>> top = Row((Band(low=Fraction(90)),), Fraction(5))
    >>> bands(95, Table(("rate",), (top,), otherwise=Fraction(0)))
    Fraction(5, 1)
    """

    columns: tuple[str, ...]
    rows: tuple[Row, ...]
    otherwise: Fraction | None = None

    @cached_property
    def _axis(self) -> Axis | None:
        """The rows in the order of their values; None where the table has several columns."""
        return Axis.of([row.bands[0] for row in self.rows]) if len(self.columns) == 1 else None

    @cached_property
    def _regions(self) -> tuple[Row, ...]:
        regions: list[Row] = []
        uncovered: list[Bands] = [(EVERYTHING,) * len(self.columns)]
        for row in self.rows:
            parts = [_split_region(region, row.bands) for region in uncovered]
            regions += [Row(inside, row.points) for inside, _ in parts if inside is not None]
            uncovered = [region for _, outside in parts for region in outside]
            if len(regions) + len(uncovered) > MAX_REGIONS:
                return ()
        if self.otherwise is not None:
            regions += [Row(region, self.otherwise) for region in uncovered]
        return tuple(regions)

    def find(self, values: Sequence[Fraction]) -> Row | None:
        """Return the first row that holds for *values*."""
        number, _ = self._holding(values)
        return None if number is None else self.rows[number]

    def _holding(self, values: Sequence[Fraction]) -> tuple[int | None, int]:
        """Return the number of the first row that holds for *values*, and how many hold."""
        if self._axis is not None:
            (value,) = values
            place = self._axis.place(value)
            return self._axis.first[place], self._axis.holding[place]
        found = [number for number, row in enumerate(self.rows) if row.holds(values)]
        return (found[0] if found else None), len(found)

    def points(self, values: Sequence[Fraction]) -> Fraction:
        """Return the points for *values*.

        Raises:
            SpecError: no row holds and the table has no `otherwise`; a proved table never raises.
        """
        row = self.find(values)
        if row is not None:
            return row.points
        if self.otherwise is None:
            raise SpecError(diagnostic("E330", value=", ".join(map(str, values))))
        return self.otherwise

    def _points_of_pairs(self, values: Sequence[tuple[int, int]]) -> tuple[int, int]:
        """Return `points` for numerators and denominators; one column is looked up in whole numbers."""
        if self._bands_in_integers is not None:
            scale, limits, points = self._bands_in_integers
            top, bottom = values[0]
            whole, rest = divmod(top * scale, bottom)
            place = bisect_right(limits, whole)
            on_limit = not rest and place > 0 and limits[place - 1] == whole
            if pair := points[2 * place - on_limit]:
                return pair
        return self.points([Fraction(*pair) for pair in values]).as_integer_ratio()

    @cached_property
    def _bands_in_integers(self) -> tuple[int, list[int], list[tuple[int, int] | None]] | None:
        """A common denominator of the limits, their numerators, and the points at each place of the axis."""
        if self._axis is None:
            return None
        scale = lcm(*(limit.denominator for limit in self._axis.limits))
        points = [
            self.otherwise if row is None else self.rows[row].points for row in self._axis.first
        ]
        pairs = [None if value is None else value.as_integer_ratio() for value in points]
        return scale, [int(limit * scale) for limit in self._axis.limits], pairs

    def reach(self, values: Sequence[Interval]) -> tuple[Fraction, ...]:
        """Return the points that some numbers of *values* may give."""
        exact = [interval.exact for interval in values]
        known = [value for value in exact if value is not None]
        if len(known) == len(values):
            return (self.points(known),)
        rows = self._regions
        if not rows or undone("table-ranges-exact"):
            rows = self.rows
            if self.otherwise is not None:
                rows += (Row((EVERYTHING,) * len(self.columns), self.otherwise),)
        return tuple(
            row.points
            for row in rows
            if all(band.meets(v) for band, v in zip(row.bands, values, strict=True))
        )


def regions_of(table: Table) -> tuple[Row, ...]:
    """Return *table* as rows that do not overlap, `otherwise` among them; none where they are too many."""
    return table._regions  # noqa: SLF001  (no part of what authors see)


MOST_PROBES = 200_000


Values = tuple[Fraction, ...]


@frozen
class Coverage:
    """What probing found.

    Attributes:
        uncovered: values that no row holds.
        gaps: the same, in runs of neighbours: the first and the last value of each.
        doubled: values that several rows hold.
        idle: rows that nothing reaches, by number.
    """

    uncovered: tuple[Values, ...] = ()
    gaps: tuple[tuple[Values, Values], ...] = ()
    doubled: tuple[Values, ...] = ()
    idle: tuple[int, ...] = ()


def rows_allowing(table: Table, column: int, value: Fraction) -> int:
    """Return a bit for each row whose band in *column* holds *value*; the first row is the lowest bit."""
    return sum(1 << n for n, row in enumerate(table.rows) if row.bands[column].holds(value))


def _probe(table: Table, axes: Sequence[Sequence[Fraction]]) -> Iterator[tuple[int | None, int]]:
    """Yield for each combination of values the first row that holds, and how many do."""
    if len(axes) <= 1:
        yield from map(table._holding, product(*axes))  # noqa: SLF001  (no part of what authors see)
        return
    allowed = [[rows_allowing(table, n, value) for value in axis] for n, axis in enumerate(axes)]
    for by_column in product(*allowed):
        rows = reduce(and_, by_column)
        yield ((rows & -rows).bit_length() - 1 if rows else None), rows.bit_count()


def coverage(
    table: Table, quantities: Mapping[str, Quantity], *, in_order: bool = False
) -> Coverage:
    """Prove that *table* gives every value of its columns exactly one row, or name the exceptions.

    Values between two neighbouring limits are alike, so one probe stands for all of them.

    Args:
        table: what is proved.
        quantities: the values that each column takes.
        in_order: several rows may hold, since the first one counts: with `otherwise` such a table is
            complete in any size.

    Raises:
        NumberError: the table has several columns, and too many limits to try them together.
    """
    axes = []
    for position, column in enumerate(table.columns):
        limits = [limit for row in table.rows for limit in row.bands[position].limits]
        axes.append(quantities[column].probes(limits))
    if len(axes) > 1 and prod(map(len, axes)) * max(1, len(table.rows)) > MOST_PROBES:
        if in_order and table.otherwise is not None:
            return Coverage()
        raise NumberError(diagnostic("E336"))
    uncovered: list[Values] = []
    gaps: list[tuple[Values, Values]] = []
    doubled: list[Values] = []
    reached: set[int] = set()
    in_gap = False
    for values, (first, holding) in zip(product(*axes), _probe(table, axes), strict=True):
        if first is not None:
            reached.add(first)
        else:
            uncovered.append(values)
            if in_gap and len(axes) == 1:  # only on a single axis are probes neighbours
                gaps[-1] = (gaps[-1][0], values)
            else:
                gaps.append((values, values))
        if holding > 1:
            doubled.append(values)
        in_gap = first is None
    idle = tuple(number for number in range(len(table.rows)) if number not in reached)
    return Coverage(tuple(uncovered), tuple(gaps), tuple(doubled), idle)
