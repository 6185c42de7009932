"""The deepest formula that the limits allow is scored, and a finished bloc leaves nothing to the garbage collector."""

import gc
import weakref
from fractions import Fraction
from pathlib import Path

import pytest
from benchmarks.drawn_blocs import draw_bloc

import covenant_rules as cr
from covenant_rules._compiler.covenant.builder import MAX_LINES
from covenant_rules._load.compiled_definition import RECENT_DEFINITIONS

LINKED_YEAR = next(Path("specs").rglob("links.yaml")).parent
YEARS = {
    "without slots": draw_bloc(0).arguments,
    "with slots": draw_bloc(1).arguments,
    "with links": {"path": LINKED_YEAR},
}


@pytest.mark.slow
def test_the_best_of_the_most_lines_is_scored():
    names = [f"m{number}" for number in range(MAX_LINES)]
    lines = [{"award": "core.percentage", "from": {"value": name}} for name in names]
    criterion = {"id": "a", "title": "Best", "points": 10, "combine": "best_of", "lines": lines}
    covenant = draw_bloc(0).arguments["path"] | {
        "measures": {name: {"title": name, "unit": "percent", "low": 0, "high": 100} for name in names},
        "contents": [{"id": "1", "title": "All", "points": 10, "criteria": [criterion]}],
    }
    figures = {name: number % 90 for number, name in enumerate(names)}
    late = {name: figures[name] for name in names[1:]}

    standings = cr.score(cr.load(covenant, reports=[{"unit": "whole", **figures}, {"unit": "late", **late}]))

    assert standings["whole"].total == Fraction(89, 10)
    assert (standings["late"].card.total.low, standings["late"].card.total.high) == (Fraction(89, 10), 10)


def finish(arguments):
    standings = cr.score(cr.load(**arguments))
    cr.conclude(standings)
    return [(result.card.criteria, result.card.missing) for result in standings]


@pytest.fixture
def without_collector():
    gc.disable()
    yield
    gc.set_debug(0)
    gc.garbage.clear()
    gc.enable()


@pytest.mark.parametrize("year", YEARS)
@pytest.mark.usefixtures("without_collector")
def test_a_finished_bloc_is_freed_by_counting(year):
    finish(YEARS[year])  # imports and traces rules
    RECENT_DEFINITIONS.clear()
    gc.collect()

    finish(YEARS[year])
    RECENT_DEFINITIONS.clear()
    gc.set_debug(gc.DEBUG_SAVEALL)
    gc.collect()

    kinds = {type(value) for value in gc.garbage}
    assert {kind for kind in kinds if kind.__module__.startswith("covenant_rules.")} == set()


@pytest.mark.parametrize("year", YEARS)
def test_a_card_outlives_its_bloc(year):
    kept = cr.load(**YEARS[year])
    expected = [result.card for result in cr.score(kept)]
    RECENT_DEFINITIONS.clear()
    bloc = cr.load(**YEARS[year])
    cards = [result.card for result in cr.score(bloc)]
    cache = weakref.ref(bloc._memo)

    del bloc
    RECENT_DEFINITIONS.clear()

    assert cache() is None
    assert cards == expected
