"""A rule that reads a number from outside its arguments scores with today's number."""

import logging
import os
import sqlite3
import sys
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from contextvars import ContextVar
from dataclasses import dataclass
from decimal import ROUND_HALF_EVEN, ROUND_HALF_UP, Decimal, localcontext
from enum import Enum, StrEnum
from threading import Barrier, local
from types import MappingProxyType, SimpleNamespace
from typing import Annotated, NamedTuple
from unittest.mock import patch

import attrs
import pytest

import covenant_rules as cr
from covenant_rules._engine.rules import sector as sectors
from covenant_rules.plugin import Number, Points, Quantity, Sector

Count = Annotated[Number, Quantity("count", low=0, high=100)]
EACH = 2
LOG = logging.getLogger("office")


def criterion_with(price):
    def fine(late: Count, /, *, points: Points) -> Points:
        return max(points - late * price(), 0)

    sector = Sector("prices", vi="Giá", en="Prices")
    return cr.Criterion("c", "Files", 10, rule=sector.rule(vi="Phạt", en="Fine", better="lower")(fine)), sector


def by_load(criterion, registry):
    covenant = cr.covenant_of("Fines", [criterion], registry=registry)
    return cr.score(cr.load(covenant, reports=[{"unit": "a", "c": 1}], registry=registry))["a"].total


def by_evaluate(criterion, registry):
    return cr.evaluate(criterion, {"late": 1}, registry=registry).points


def prices_behind_classes(table):
    """Return functions that each read `table["each"]` through some code of a class."""

    class Fault(Enum):
        LATE = "each"

        @property
        def price(self):
            return table[self.value]

    class FaultText(StrEnum):
        LATE = "each"

        def price(self):
            return table[self.value]

    class Defaults(dict):
        def __missing__(self, key):
            return table[key]

    class Row(NamedTuple):
        key: str

        def price(self):
            return table[self.key]

    class Prices:
        @staticmethod
        def each():
            return table["each"]

    @dataclass(frozen=True, slots=True)
    class Frozen:
        prices: dict

    @attrs.frozen
    class OfAttrs:
        prices: dict

    @attrs.frozen
    class Converted:
        each: int = attrs.field(converter=attrs.converters.optional(lambda key: table[key]))

    class Inherited(Prices):
        pass

    late, defaults, row, frozen, view = Fault.LATE, Defaults(), Row("each"), Frozen(table), MappingProxyType(table)
    fixed = frozendict(prices=table)
    of_attrs = OfAttrs(table)
    return {
        "enum": lambda: Fault.LATE.price,
        "member": lambda: late.price,
        "enum of texts": lambda: FaultText.LATE.price(),  # noqa: PLW0108  (the rule names the class)
        "missing key": lambda: defaults["each"],
        "named tuple": row.price,
        "base class": lambda: Inherited.each(),  # noqa: PLW0108
        "frozen dataclass": lambda: frozen.prices["each"],
        "frozen attrs": lambda: of_attrs.prices["each"],
        "converter of attrs": lambda: Converted("each").each,
        "read-only view": lambda: view["each"],
        "frozendict": lambda: fixed["prices"]["each"],
    }


SOURCES = ["database", "global", "dict", "object", "function", "class", "environment", "factory", "thread"]


@pytest.fixture(params=[*SOURCES, *prices_behind_classes({})])
def source(request, monkeypatch):
    """Yield a function that reads a price of 2, and one that raises it to 3."""
    table, settings, of_thread, variable = {"each": 2}, SimpleNamespace(each=2), local(), os.environ.get
    lazily = defaultdict(lambda: 2)

    class Config:
        pass

    def helper():
        return getattr(helper, "each", 2)

    with closing(sqlite3.connect(":memory:")) as database:
        database.execute("create table price as select 2 as value")
        sources = {
            "database": (
                lambda: database.execute("select value from price").fetchone()[0],
                lambda: database.execute("update price set value = 3"),
            ),
            "global": (lambda: EACH, lambda: monkeypatch.setitem(globals(), "EACH", 3)),
            "dict": (lambda: table["each"], lambda: table.update(each=3)),
            "object": (lambda: settings.each, lambda: setattr(settings, "each", 3)),
            "function": (helper, lambda: setattr(helper, "each", 3)),
            "class": (lambda: getattr(Config, "each", 2), lambda: setattr(Config, "each", 3)),
            "environment": (lambda: int(variable("EACH", "2")), lambda: monkeypatch.setenv("EACH", "3")),
            "factory": (lambda: lazily.copy()["each"], lambda: setattr(lazily, "default_factory", lambda: 3)),
            "thread": (lambda: getattr(of_thread, "each", 2), lambda: setattr(of_thread, "each", 3)),
        }
        for name, price in prices_behind_classes(table).items():
            sources[name] = (price, lambda: table.update(each=3))
        yield sources[request.param]


@pytest.mark.parametrize("has_registry", [False, True])
@pytest.mark.parametrize("points", [by_load, by_evaluate])
def test_a_changed_number_counts_at_the_next_call(source, points, has_registry):
    price, raise_price = source
    criterion, sector = criterion_with(price)
    registry = cr.Registry.of(sector) if has_registry else None
    assert [points(criterion, registry) for _ in range(2)] == [8, 8]
    raise_price()
    assert points(criterion, registry) == 7


def test_an_unchanged_number_keeps_the_compiled_covenant(source):
    covenant = cr.covenant_of("Fines", [criterion_with(source[0])[0]])
    assert cr.load(covenant).covenant.contents is cr.load(covenant).covenant.contents


def test_a_loaded_year_keeps_the_number_that_it_was_loaded_with(source):
    price, raise_price = source
    criterion, _ = criterion_with(price)
    bloc = cr.load(cr.covenant_of("Fines", [criterion]), reports=[{"unit": "a", "c": 1}])
    raise_price()
    assert (by_load(criterion, None), cr.score(bloc)["a"].total) == (7, 8)


def test_a_price_behind_the_level_that_a_rule_is_given_counts_at_the_next_call():
    table = {"poor": 2, "good": 0}

    class Grade(Enum):
        poor = "poor"
        good = "good"

        @property
        def fine(self):
            return table[self.value]

    def graded(grade: Annotated[Grade, Quantity("level", names=("poor", "good"))], /, *, points: Points) -> Points:
        return max(points - grade.fine, 0)

    rule = Sector("grades", vi="Loại", en="Grades").rule(vi="Loại", en="Grade")(graded)
    criterion = cr.Criterion("c", "Files", 10, rule=rule)
    assert cr.evaluate(criterion, {"grade": "poor"}).points == 8
    table["poor"] = 3
    assert cr.evaluate(criterion, {"grade": "poor"}).points == 7


def test_a_number_that_changes_while_its_rule_is_traced_counts_at_the_next_call():
    table = {"each": 2}
    criterion, sector = criterion_with(lambda: table["each"])
    build_rule = sectors.build_rule

    def build_and_raise_the_price(*arguments, **keywords):
        rule = build_rule(*arguments, **keywords)
        table["each"] = 3
        return rule

    with patch.object(sectors, "build_rule", build_and_raise_the_price):
        cr.Registry.of(sector)

    assert by_evaluate(criterion, None) == 7


def test_a_year_is_recorded_with_its_own_number_whatever_was_loaded_since():
    office = ContextVar("price", default=2)
    criterion, sector = criterion_with(office.get)
    registry = cr.Registry.of(sector)
    north = cr.load(cr.covenant_of("Fines", [criterion]), reports=[{"unit": "a", "c": 1}])
    office.set(5)
    assert by_load(criterion, registry) == 5

    kept = cr.record(north)
    assert kept == cr.record(north, registry=registry)
    assert cr.verify(kept).standings["a"].total == 8
    with pytest.raises(cr.CovenantError, match="E712"):  # the rule that it is compared with now takes 5
        cr.verify(kept, registry=registry)
    office.set(2)
    assert cr.verify(kept, registry=registry).standings["a"].total == 8


def test_a_year_is_recorded_after_its_database_was_closed():
    with closing(sqlite3.connect(":memory:")) as database:
        criterion, _ = criterion_with(lambda: database.execute("select 2").fetchone()[0])
        bloc = cr.load(cr.covenant_of("Fines", [criterion]), reports=[{"unit": "a", "c": 1}])

    assert cr.verify(cr.record(bloc)).standings["a"].total == 8


def test_a_ready_criterion_follows_the_number_of_its_rule():
    table = {"each": 2}
    criterion, sector = criterion_with(lambda: table["each"])
    late = sector.measure("late", Quantity("count", low=0, high=100), vi="Trễ", en="Late")
    lines = [{"award": criterion.rule, "from": {"late": late}}]
    citation = cr.plugin.Citation("Quy chế thử", "Điều 1", read="text")
    ready = sector.criterion("files", vi="Hồ sơ", en="Files", source=citation, lines=lines)
    registry = cr.Registry.of(sector)

    assert cr.evaluate(ready, {"late": 1}, points=10, registry=registry).points == 8
    table["each"] = 3
    assert cr.evaluate(ready, {"late": 1}, points=10, registry=registry).points == 7


@dataclass(frozen=True)
class Prices:
    each: int


class Fine(Enum):
    LATE = 2


class PriceRow(NamedTuple):
    each: int


@attrs.frozen
class CheckedPrices:
    each: int = attrs.field(validator=attrs.validators.ge(0))


@attrs.define
class OpenPrices:
    each: int


PRICES = Prices(2)
OF_ATTRS = (CheckedPrices(2), OpenPrices(2))
PRICE_ROW = PriceRow(2)


def logged_price():
    LOG.debug("asked for the price")
    logging.getLogger(__name__).debug("and again")
    return 2


@pytest.mark.parametrize(
    "price",
    [
        logged_price,
        lambda: PRICES.each,
        lambda: Fine.LATE.value,
        lambda: Prices(2).each,
        lambda: PRICE_ROW.each,
        lambda: OF_ATTRS[0].each,
    ],
    ids=["logger", "dataclass", "enum", "new object", "named tuple", "attrs"],
)
@pytest.mark.parametrize("points", [by_load, by_evaluate])
def test_a_logger_or_a_constant_has_no_rule_traced_again(price, points):
    criterion, _ = criterion_with(price)
    assert points(criterion, None) == 8
    with patch.object(sectors, "build_rule") as traced:
        assert points(criterion, None) == 8
    traced.assert_not_called()


@pytest.fixture
def quick_switches():
    interval = sys.getswitchinterval()
    sys.setswitchinterval(1e-4)
    yield
    sys.setswitchinterval(interval)


@pytest.mark.slow
@pytest.mark.usefixtures("quick_switches")
def test_four_offices_in_threads_load_score_record_and_verify_with_their_own_prices():
    office = local()
    criterion, sector = criterion_with(lambda: office.database.execute("select value from price").fetchone()[0])
    prices = [1, 2, 3, 5]
    start = Barrier(len(prices))

    def totals_of_one_round(registry):
        try:
            covenant = cr.covenant_of("Fines", [criterion])
            bloc = cr.load(covenant, reports=[{"unit": "a", "c": 1}])
            verified = cr.verify(cr.record(bloc), registry=registry)
        except cr.CovenantError as error:
            return {error.diagnostics[0].code}
        return {cr.score(bloc)["a"].total, verified.standings["a"].total, by_evaluate(criterion, registry)}

    def totals(price):
        with closing(sqlite3.connect(":memory:")) as office.database:
            office.database.execute("create table price as select ? as value", [price])
            start.wait()
            registry = cr.Registry.of(sector)
            return set().union(*(totals_of_one_round(registry) for _ in range(200)))

    with ThreadPoolExecutor(len(prices)) as pool:
        assert list(pool.map(totals, prices)) == [{9}, {8}, {7}, {5}]


@pytest.mark.parametrize("route", [by_load, by_evaluate])
@pytest.mark.parametrize(
    "price",
    [lambda: Decimal("2.5").quantize(Decimal(1)), lambda: Decimal("2.5").to_integral_value()],
    ids=["quantize", "integral"],
)
def test_a_decimal_is_rounded_by_the_context_of_its_load(route, price):
    criterion, sector = criterion_with(price)
    registry = cr.Registry.of(sector)

    for rounding, points in ((ROUND_HALF_EVEN, 8), (ROUND_HALF_UP, 7), (ROUND_HALF_EVEN, 8)):
        with localcontext(rounding=rounding):
            assert route(criterion, registry) == points
