"""`below: ratio` scores a missed ceiling as target ÷ result, on every route."""

from typing import Annotated, Literal

import polars as pl
import pytest
from tests.support.one_criterion import covenant_of, points, scored

import covenant_rules as cr
from covenant_rules._office.xlsx.covenant import bloc_workbook
from covenant_rules.plugin import Citation, Number, Points, Quantity, Sector, when

MEASURES = {"fires": {"title": "Fires", "unit": "count", "low": 0, "high": 1000}}
INDICATOR = {"figure": "fires", "better": "lower"}
Count = Annotated[Number, Quantity("count", low=0, high=1000)]


def ceiling(below, target=4):
    settings = {"target": target, "below": below}
    return covenant_of({"title": "Fires", "indicator": INDICATOR, "with": settings}, measures=MEASURES)


@pytest.mark.parametrize(
    ("below", "target", "expected"),
    [("ratio", 4, [10, 10, 8, 5, 4]), ("proportion", 4, [10, 10, 7.5, 0, 0]), ("ratio", 0, [10, 0, 0, 0, 0])],
)
def test_reports_and_frames_give_the_same_points(below, target, expected):
    frame = pl.DataFrame({"unit": list("abcde"), "fires": [0, 4, 5, 8, 10]})
    bloc = cr.load(ceiling(below, target), reports=frame.to_dicts())

    standings = cr.score(bloc)

    assert [standings[unit].total for unit in "abcde"] == expected
    assert list(cr.score(bloc.covenant, frame).table.sort("unit")["total"]) == expected


def test_a_proof_knows_that_less_is_better():
    text = cr.prove(cr.load(ceiling("ratio"))).text("en")

    assert "Less is taken to be better" in text
    assert "The least total is 0.04" in text


def test_one_slot_serves_both_directions_also_in_a_workbook():
    slot = {"title": "Own", "registered": {"unfilled": "pending", "with": {"below": "ratio"}}}
    fillings = {
        "a": {"indicator": INDICATOR, "with": {"target": 4}},
        "b": {"indicator": INDICATOR | {"better": "higher"}, "with": {"target": 20}},
    }
    units = [{"unit": unit, "title": unit, "slots": {"1.1": one}} for unit, one in fillings.items()]
    bloc = cr.load(covenant_of(slot, measures=MEASURES), registrations={"covenant": "khoi", "units": units})

    parts = {f"{name}.yaml": cr.definition(bloc)[name] for name in ("covenant", "registrations")}
    workbook = bloc_workbook(parts, cr.Registry.of(), "vi")
    standings = scored(workbook, {"a": {"fires": 5}, "b": {"fires": 5}})

    assert points(standings) == {"a": 8, "b": 2.5}


def test_a_plugin_keeps_its_own_choice_of_that_name():
    sector = Sector("own", vi="Riêng", en="Own", api=1)
    fires = sector.measure("fires", Quantity("count", low=0, high=1000), vi="Cháy", en="Fires")

    @sector.rule(vi="Một nửa", en="Half")
    def half(actual: Count, /, *, target: Count, below: Literal["nothing", "ratio"], points: Points) -> Points:
        return when(actual <= target, points, points / 2 if below == "ratio" else 0)

    line = {"award": "own.half", "with": {"target": "$target", "below": "$below"}, "from": {"actual": fires}}
    source = Citation("Kế hoạch 1", read="text")
    sector.criterion("few", vi="Ít", en="Few", source=source, lines=[line], indicator=INDICATOR | {"figure": fires})
    covenant = covenant_of({"use": "own.few", "with": {"target": 4, "below": "ratio"}})

    assert points(scored(covenant, {"a": {"own.fires": 5}}, registry=cr.Registry.of(sector))) == {"a": 5}
