"""A rule that reads a number from outside its arguments scores with today's number."""

import sqlite3
from contextlib import closing
from types import SimpleNamespace
from typing import Annotated

import pytest

import covenant_rules as cr
from covenant_rules.plugin import Number, Points, Quantity, Sector

Count = Annotated[Number, Quantity("count", low=0, high=100)]
EACH = 2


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


@pytest.fixture(params=["database", "global", "dict", "object"])
def source(request, monkeypatch):
    """Yield a function that reads a price of 2, and one that raises it to 3."""
    table, settings = {"each": 2}, SimpleNamespace(each=2)
    with closing(sqlite3.connect(":memory:")) as database:
        database.execute("create table price as select 2 as value")
        yield {
            "database": (
                lambda: database.execute("select value from price").fetchone()[0],
                lambda: database.execute("update price set value = 3"),
            ),
            "global": (lambda: EACH, lambda: monkeypatch.setitem(globals(), "EACH", 3)),
            "dict": (lambda: table["each"], lambda: table.update(each=3)),
            "object": (lambda: settings.each, lambda: setattr(settings, "each", 3)),
        }[request.param]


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
