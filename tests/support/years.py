"""Bloc-years of the shared strategy by seed, with a small sector so that profiles are drawn too."""

from functools import cache

from covenant_rules.plugin import Quantity, Sector
from covenant_rules.rules.registry import Registry
from covenant_rules.testing.years.strategy import draw_year, seeded_tape


@cache
def registry():
    sector = Sector("desk", vi="Một cửa", en="Front desk", api=1)
    sector.measure("late", Quantity("count", low=0, high=5), vi="Hồ sơ trễ", en="Late files")
    filling = {"rule": "core.declining", "with": {"each": 1}, "from": {"count": "desk.late"}}
    sector.profile("office", vi="Văn phòng", en="Office", slots=[filling])
    return Registry.of(sector)


def year_of(seed, **options):
    """Return the bloc-year of *seed*; *options* are those of `draw_year`."""
    return draw_year(seeded_tape(seed), registry(), **options)
