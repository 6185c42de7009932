"""A province never gives a unit that was merged in its bloc last year's figure of only a part of it.

Expected values are model-labelled.
"""

import pytest
from tests.support.merging_years import QUARTERS, commune, taking_in, year_of

import covenant_rules as cr
from covenant_rules import model as m

LAST_YEAR = {"a": [100] * 4, "b": [300] * 4, "w": [100] * 4}
FROM_JULY = [taking_in("a", "b", "q3"), commune("b"), commune("w")]
HOUSES = {"a": [100, 100, 200, 200], "b": [300, 300], "w": [90] * 4}


def taking(source, measure, **keys):
    return {measure: m.Link(take="figure", from_=[source], of="houses", period="each", **keys)}


def province(bloc, units=None, reports=None, old=LAST_YEAR, default=None, **source):
    figures = taking("bloc", "houses") | taking("old", "houses_before", default=default)
    links = m.Links(sources={"bloc": m.Source(), "old": m.Source(**source)}, units=["bloc"], figures=figures)
    sources = {"bloc": bloc, "old": year_of(2025, [commune(name) for name in old], old)}
    covenant = m.read(m.Covenant, year_of(2026, [commune("w")], {}, target={"from": "houses_before"}))
    return cr.load(covenant, registrations=units, reports=reports, links=links, sources=sources)


def baselines(year, unit):
    linked = (year.links.figures[unit].get(f"houses_before@{quarter}") for quarter in QUARTERS)
    return [figure and figure.value.exact for figure in linked]


def test_the_figure_is_asked_from_the_merger_on_and_the_record_verifies():
    bloc = year_of(2026, FROM_JULY, HOUSES)
    assert baselines(province(bloc), "a") == [100, 100, None, None]

    year = province(bloc, reports=[{"unit": "a", "houses_before@q3": 400, "houses_before@q4": 400}])
    standings = cr.verify(cr.record(year), sources={"bloc": bloc}).standings
    assert (standings["a"].total, standings["w"].total) == ((100 + 100 + 50 + 50) / 4, 90)


def test_a_merger_of_the_whole_year_leaves_no_period():
    bloc = year_of(2026, [commune("a", merged_from=["b"]), commune("w")], {"a": [200] * 4, "w": [90] * 4})

    assert (baselines(province(bloc), "a"), baselines(province(bloc), "w")) == ([None] * 4, [100] * 4)


def test_the_merger_is_known_two_levels_up():
    cluster = province(year_of(2026, FROM_JULY, HOUSES))

    assert baselines(province(cluster), "a") == [100, 100, None, None]


def test_no_default_stands_in_and_only_that_unit_is_named():
    year = province(year_of(2026, FROM_JULY, HOUSES), default=1)

    assert baselines(year, "a") == [100, 100, None, None]
    assert [warning.message("en")[-3:] for warning in year.warnings if warning.code == "W452"] == [": a"]


@pytest.mark.parametrize(
    ("keys", "figures"),
    [
        ({"mergers": False}, [100] * 4),
        ({"match": {"a": ["a"]}}, [100] * 4),
        ({"old": {"a": [400] * 4, "w": [100] * 4}}, [400] * 4),
        ({"units": FROM_JULY}, [100, 100, 400, 400]),
    ],
    ids=["told so", "matched", "merged there too", "registered here"],
)
def test_a_figure_that_is_meant_or_whole_is_still_taken(keys, figures):
    assert baselines(province(year_of(2026, FROM_JULY, HOUSES), **keys), "a") == figures
