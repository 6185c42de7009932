"""A rule is ordinary Python: generated source equals the plain function on every route, or is refused."""

from collections import Counter
from fractions import Fraction
from random import Random

import polars as pl
import pytest
from tests.properties.rule_covenants import MEASURES, SOUND_SEEDS, covenant_of, row_of

import covenant_rules as cr
from covenant_rules.plugin import Sector

from . import level_source
from .effort import examples
from .rule_source import EVIDENCE, Writer, draw, judge

pytestmark = pytest.mark.bulk


@pytest.mark.slow
def test_a_rule_equals_its_function_or_is_refused():
    seeds = range(examples(3000))

    verdicts = Counter(map(judge, seeds))

    assert verdicts["equal"] > 0.8 * len(seeds)
    assert len(verdicts) > 1  # some are refused


@pytest.mark.slow
@pytest.mark.parametrize("seed", [*range(examples(400)), 147, 652, 795])  # these three once failed
def test_levels_in_a_loop_or_a_set_give_what_python_gives(seed):
    assert level_source.judge(seed) == "equal"


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(examples(400) // 4))
def test_levels_inside_a_band_of_a_quotient_give_what_python_gives(seed):
    band = list(level_source.BANDS)[seed % 2]

    assert level_source.judge(seed, band) == "equal"


@pytest.mark.parametrize("seed", SOUND_SEEDS)
def test_every_route_gives_what_the_function_gives(seed):
    """Scores, ranges, columns, accounts and records, also where a guarded divisor is zero."""
    writer = Writer(seed)
    meant = writer.meant()
    sector = Sector("own", vi="Riêng", en="Own", api=1)
    covenant = covenant_of(sector.rule(vi="Quy tắc", en="Rule")(writer.function()))
    registry = cr.Registry.of(sector)
    dice = Random(seed)
    units = {f"unit-{number}": draw(dice, EVIDENCE) for number in range(6)}
    units["unit-0"] |= {"due": Fraction(0), "change": Fraction(0)}
    expected = {
        unit: round(Fraction(meant(*figures.values(), target=Fraction(50), points=Fraction(10))), 2)
        for unit, figures in units.items()
    }
    rows = [row_of(unit, figures) for unit, figures in units.items()]
    gaps = [row | {dice.choice(list(MEASURES)): None} for row in rows]

    bloc = cr.load(covenant, reports=rows, registry=registry)
    standings = cr.score(bloc)
    incomplete = cr.score(cr.load(covenant, reports=gaps, registry=registry))
    columns = cr.score(bloc, pl.DataFrame(rows)).table
    verified = cr.verify(cr.record(bloc, registry=registry), registry=cr.Registry.of()).standings

    for unit, total in expected.items():
        assert standings[unit].total == verified[unit].total == total
        assert incomplete[unit].card.total.contains(total)
        assert standings[unit].ledger.text("vi") != incomplete[unit].ledger.text("en")
    assert dict(zip(columns["unit"], map(Fraction, columns["total"]), strict=True)) == expected
