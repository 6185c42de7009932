"""A rule is ordinary Python: generated source equals the plain function on every route, or is refused."""

from collections import Counter
from fractions import Fraction
from random import Random

import polars as pl
import pytest

import covenant_rules as cr
from covenant_rules import model
from covenant_rules.plugin import Sector

from . import level_source
from .effort import examples
from .rule_source import EVIDENCE, Writer, draw, judge

pytestmark = pytest.mark.bulk

MEASURES = {
    "share": model.Measure("Share", model.Unit.PERCENT, low=0, high=100, decimals=1),
    "done": model.Measure("Done", model.Unit.COUNT, low=0, high=50),
    "due": model.Measure("Due", model.Unit.COUNT, low=0, high=50),
    "change": model.Measure("Change", model.Unit.NUMBER, low=-20, high=20),
    "hard": model.Measure("Hard", model.Unit.YES_NO),
    "level": model.Measure("Level", model.Unit.LEVEL, names=("poor", "fair", "good")),
}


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


def covenant_of(rule):
    criterion = model.Criterion(
        "1.1", "Tiêu chí", 10, rule=rule, with_={"target": 50}, from_={n: n for n in MEASURES}
    )
    return model.Covenant(
        covenant="khoi",
        edition="2026",
        title="Giao ước",
        rounding=model.Rounding(2, model.RoundingMode.HALF_EVEN, at=model.Stage.TOTAL),
        ranking=model.Ranking(model.Method.COMPETITION, precision="rounded", ties="shared"),
        when_missing=model.Unknown.PENDING,
        measures=MEASURES,
        contents=[model.Content("1", "Nhiệm vụ", 10, [criterion])],
    )


def row_of(unit, figures):
    row = {name: f"{float(value):g}" for name, value in figures.items()}
    return {"unit": unit, **row, "level": ("poor", "fair", "good")[int(figures["level"])]}


SOUND_SEEDS = [
    seed
    for seed in range(examples(1000))
    if Writer(seed).result == "Points" and not Writer(seed).doubt
]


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
        unit: round(
            Fraction(meant(*figures.values(), target=Fraction(50), points=Fraction(10))), 2
        )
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
