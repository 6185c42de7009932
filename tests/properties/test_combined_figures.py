"""Figures that are combined over predecessors or periods, against plain arithmetic."""

from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st
from tests.properties.effort import examples, seeded

import covenant_rules as cr
from covenant_rules._testing.worked_cases import COVENANT

pytestmark = pytest.mark.bulk

WAYS = ("sum", "mean", "minimum", "maximum")
MEASURE = {"title": "Files", "unit": "number", "low": 0, "high": 1000, "decimals": 4}
POINT_FOR_EACH = {"rule": "core.proportional", "with": {"target": 1000, "exceed": "stop"}, "from": {"actual": "files"}}


def covenant(measure, criterion=POINT_FOR_EACH, **keys):
    criteria = [{"id": "1.1", "title": "Files", "points": 1000, **criterion}]
    contents = [{"id": "1", "title": "Tasks", "points": 1000, "criteria": criteria}]
    return {**COVENANT, "measures": {"files": measure}, "contents": contents, **keys}


def combined(way, values, shares):
    taken = sum(value * share for value, share in zip(values, shares, strict=True))
    by_way = {
        "sum": Fraction(taken, 100),
        "mean": Fraction(taken, sum(shares)),
        "minimum": min(values),
        "maximum": max(values),
    }
    return by_way[way]


@pytest.mark.parametrize("way", WAYS)
@seeded(examples(100))
@given(st.lists(st.tuples(st.integers(0, 200), st.integers(2, 100)), min_size=2, max_size=4))
def test_a_merged_unit_scores_the_figures_of_its_predecessors(way, predecessors):
    values = {f"old-{number}": value for number, (value, _) in enumerate(predecessors)}
    shares = {f"old-{number}": share for number, (_, share) in enumerate(predecessors)}
    unit = {"unit": "new", "title": "New", "merged_from": list(shares), "shares": shares}

    bloc = cr.load(
        covenant(MEASURE | {"merge": way}),
        registrations={"covenant": "case", "units": [unit]},
        reports=[{"unit": name, "files": value} for name, value in values.items()],
    )

    points = cr.score(bloc)["new"].card.criteria["1.1"].points
    assert points.exact == combined(way, values.values(), shares.values())


@seeded(examples(100))
@given(st.lists(st.integers(0, 200), min_size=4, max_size=4))
def test_a_condition_takes_its_figure_over_the_periods(values):
    periods = [{"id": f"q{number}", "title": f"Q{number}", "weight": 1} for number in range(1, 5)]
    figures = {f"files@q{number}": value for number, value in enumerate(values, start=1)}
    awards = []
    for way in WAYS:
        figure = float(combined(way, values, [100] * len(values)))
        bands = (f">= {figure}", f"<= {figure}")
        when = [{"measure": {"of": "files", "over": way, "is": band}} for band in bands]
        awards.append({"id": way, "title": way, "when": when, "quota": {"at_most": "none"}})

    bloc = cr.load(
        covenant(MEASURE, periods=periods),
        awards={"covenant": "case", "compare": "exact", "awards": awards},
        reports=[{"unit": "a", **figures}],
    )

    assert set(cr.conclude(cr.score(bloc)).of("a")) == set(WAYS)
