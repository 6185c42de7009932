"""Before `merged_in` each unit takes its own linked figure; from then on the merged unit takes that of all.

Expected values are model-labelled.
"""

import polars as pl
import pytest
from tests.support.merging_years import QUARTERS, commune, taking_in, year_of

import covenant_rules as cr
from covenant_rules import model as m

LAST_YEAR = {"a": 100, "b": 300, "w": 50}
A_TAKES_B = [taking_in("a", "b", "q3"), commune("b"), commune("w")]


def this_year(units, houses=None, merge="sum", **source):
    before = {name: [figure] * 4 for name, figure in LAST_YEAR.items()}
    old = year_of(2025, [commune(name) for name in LAST_YEAR], before, merge=merge)
    link = m.Link(take="figure", from_=["old"], of="houses", period="each")
    links = m.Links(sources={"old": m.Source(**source)}, figures={"houses_before": link})
    target = {"from": "houses_before"}
    return year_of(2026, units, houses or {}, merge=merge, target=target, links=links, sources={"old": old})


def baselines(year, unit):
    figures = year.links.figures.get(unit, {})
    linked = (figures.get(f"houses_before@{quarter}") for quarter in QUARTERS)
    return [figure and figure.value.exact for figure in linked]


@pytest.mark.parametrize(("merge", "merged"), [("sum", 400), ("mean", 200), (None, None)])
def test_a_unit_takes_its_own_figure_until_it_takes_in_another(merge, merged):
    year = this_year(A_TAKES_B, merge=merge)

    assert baselines(year, "a") == [100, 100, merged, merged]
    assert baselines(year, "b")[:2] == [300, 300]


@pytest.mark.parametrize(("merge", "merged"), [("sum", 400), ("mean", 200)])
def test_a_signed_quarter_stays_and_the_record_verifies(merge, merged):
    houses = {"a": [100, 100, merged, merged], "b": [270, 270], "w": [40] * 4}
    year = this_year(A_TAKES_B, houses, merge)
    verification = cr.verify(cr.record(year))

    assert {result.unit: result.total for result in cr.score(year, period="q1")} == {"a": 100, "b": 90, "w": 80}
    assert (verification.standings["a"].total, verification.corrections) == (100, ())


def test_a_frame_is_held_against_the_same_figures():
    houses = {"houses@q1": [50, 270], "houses@q2": [50, 270], "houses@q3": [300, None], "houses@q4": [300, None]}
    scored = cr.score(this_year(A_TAKES_B), pl.DataFrame({"unit": ["a", "b"], **houses})).table

    assert dict(scored.select("unit", "total").iter_rows()) == {"a": (50 + 50 + 75 + 75) / 4, "b": 90, "w": None}


def test_a_new_unit_needs_no_figure_before_it_is_formed():
    units = [*map(commune, "abw"), commune("z", merged_from=["a", "b"], merged_in="q3")]
    year = this_year(units, {"w": [40] * 4})

    assert baselines(year, "z") == [None, None, 400, 400]
    assert not year.warnings


@pytest.mark.parametrize("is_renamed", [False, True])
def test_a_former_unit_with_a_new_id_is_found_on_both_sides_of_the_merger(is_renamed):
    # B now has the id that W had.
    former = m.Registration("w", "Phường Mới" if is_renamed else "Xã B")
    units = [taking_in("a", "w", "q3"), former, m.Registration("v", "Xã W")]
    year = this_year(units, match={"w": ["b"]} if is_renamed else {})

    assert baselines(year, "a") == [100, 100, 400, 400]
    assert baselines(year, "w")[:2] == [300, 300]
    assert baselines(year, "v") == [50] * 4


@pytest.mark.parametrize("first", [taking_in("a", "b", "q2"), commune("z", merged_from=["a", "b"], merged_in="q2")])
@pytest.mark.parametrize(("merge", "merged"), [("sum", 450), (None, None)])
def test_a_second_merger_includes_the_first(first, merge, merged):
    units = {unit.unit: unit for unit in (commune("a"), commune("b"), first, taking_in("w", first.unit, "q4"))}

    assert baselines(this_year(list(units.values()), merge=merge), "w") == [50, 50, 50, merged]


def test_a_unit_that_gives_away_a_share_cannot_keep_its_whole_figure_afterwards():
    units = [taking_in("a", "b", "q3", shares={"b": 40}), commune("b"), commune("w")]
    with pytest.raises(cr.CovenantError, match="E490"):
        this_year(units)

    year = this_year(units, match={"b@q3..q4": []})
    assert baselines(year, "a") == [100, 100, 220, 220]
    assert baselines(year, "b") == [300, 300, None, None]
