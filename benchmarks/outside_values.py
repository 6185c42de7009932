"""`evaluate` of rules that log or read a number, against a plain one: `python -m benchmarks.outside_values`.

All give the same points. Each round declares its rule anew, so that it includes the first call.
"""

import logging
import sqlite3
import sys
from collections.abc import Callable
from dataclasses import dataclass
from statistics import median
from time import process_time
from typing import Annotated

import covenant_rules as cr
from covenant_rules.plugin import Number, Points, Quantity, Sector

CALLS = 500
ROUNDS = 7
LOG = logging.getLogger("office")
Count = Annotated[Number, Quantity("count", low=0, high=100)]


@dataclass(frozen=True)
class Prices:
    """What a fault costs."""

    each: int


PRICES = Prices(2)


def plain(late: Count, /, *, points: Points) -> Points:
    """Deduct 2 points for each late report."""
    return max(points - late * 2, 0)


def logged(late: Count, /, *, points: Points) -> Points:
    """Deduct the same, and log."""
    LOG.debug("late reports: %s", late)
    return max(points - late * 2, 0)


def frozen_constant(late: Count, /, *, points: Points) -> Points:
    """Deduct the price of a frozen dataclass."""
    return max(points - late * PRICES.each, 0)


def database(late: Count, /, *, points: Points) -> Points:
    """Deduct the price that a query gives."""
    connection = sqlite3.connect(":memory:")
    (each,) = connection.execute("select 2").fetchone()
    connection.close()
    return max(points - late * each, 0)


def seconds(function: Callable[..., object], round_number: int) -> float:
    """Return the processor time of declaring the rule, and of all calls."""
    start = process_time()
    sector = Sector(f"{function.__name__}{round_number}", vi="Văn phòng", en="Office")
    sector.rule(vi="Phạt", en="Fine", better="lower")(function)
    registry = cr.Registry.of(sector)
    criterion = cr.Criterion("late", "Late", 100, rule=f"{sector.id}.{function.__name__}")
    covenant = cr.covenant_of("Year", [criterion], registry=registry)
    for call in range(CALLS):
        late = call % 50
        if cr.evaluate(covenant, {"late": late}, registry=registry).points != 100 - 2 * late:
            raise SystemExit(f"{function.__name__} gives a wrong total for {late} late reports")
    return process_time() - start


def main() -> None:
    """Print the median time of a call for each rule, and its ratio to the plain one."""
    functions = (plain, logged, frozen_constant, database)
    rounds = [[seconds(function, number) for function in functions] for number in range(ROUNDS)]
    medians = [median(times) for times in zip(*rounds, strict=True)]
    for function, time in zip(functions, medians, strict=True):
        sys.stdout.write(
            f"{function.__name__:16} {time / CALLS * 1000:6.3f} ms  {time / medians[0]:5.2f}\n"
        )


if __name__ == "__main__":
    main()
