"""A criterion earns nothing in a period for which its whole content is exempt or has given points."""

from fractions import Fraction

import pytest
from tests.support.years import load_without_lints, year_of

import covenant_rules as cr

from .years import TWO_MONTHS, covenant, criterion, parts

EXEMPT = {"not_applicable:1@t2": "yes"}
AGREED = {"agreed:1@t2": 10}
AWARDS = {
    "covenant": "cum",
    "compare": "rounded",
    "classes": [
        {"id": "good", "title": "Tốt", "points": ">= 1", "floors": {"criteria": 80}, "otherwise": "next"},
        {"id": "weak", "title": "Yếu", "points": "< 1"},
    ],
}


def load(figures, treatment="rescale", **options):
    """Return a year of two months and two contents of 50 points; `rate` decides 1.1, which breaks ties."""
    contents = [
        {
            "id": "1",
            "title": "Một",
            "points": 50,
            "not_applicable": treatment,
            "criteria": [criterion(points=50, not_applicable="full")],
        },
        {"id": "2", "title": "Hai", "points": 50, "criteria": [criterion("2.1", "other", 50)]},
    ]
    definition = covenant(contents=contents, periods=TWO_MONTHS)
    definition["ranking"]["tie_breakers"] = [{"points": "1.1"}]
    usual = {"rate@t1": 80, "other@t1": 100, "other@t2": 100}
    return cr.load(definition, **parts({unit: usual | own for unit, own in figures.items()}), **options)


def ledger_sum(ledger, *node):
    return sum((entry.points.exact for entry in ledger.within(*node)), Fraction(0))


@pytest.mark.parametrize("treatment", ["rescale", "full", "zero"])
@pytest.mark.parametrize(
    ("mark", "february"),
    [
        (EXEMPT, {}),
        (EXEMPT, {"rate@t2": 60}),
        (EXEMPT, {"not_applicable:1.1@t2": "yes"}),
        (AGREED, {}),
        (AGREED, {"rate@t2": 60}),
    ],
)
def test_card_and_ledger_count_january_alone(treatment, mark, february):
    """80 % of 50 points in one of two months are 20."""
    result = cr.score(load({"a": mark | february}, treatment))["a"]

    assert result.card.criteria["1.1"].points.exact == ledger_sum(result.ledger, "1", "1.1") == 20
    assert next(iter(result.card.lines.values())).exact == 20
    assert ledger_sum(result.ledger) == result.total


def test_a_period_that_does_not_count_breaks_no_tie():
    standings = cr.score(load({"a": EXEMPT, "b": EXEMPT | {"rate@t2": 100}}))

    assert [result.rank for result in standings] == [1, 1]


@pytest.mark.parametrize("mark", [EXEMPT, AGREED])
def test_a_floor_looks_at_the_periods_that_count(mark):
    standings = cr.score(load({"a": mark, "b": mark | {"rate@t1": 79, "rate@t2": 100}}, awards=AWARDS))

    assert [cr.conclude(standings).classes[unit] for unit in "ab"] == ["good", "weak"]


@pytest.mark.slow
def test_the_ledger_of_a_drawn_year_adds_up_to_each_criterion():
    years = [year for year in map(year_of, range(150)) if year.covenant.get("periods")]
    compared = 0
    for year in years:
        for result in cr.score(load_without_lints(year), stage="final"):
            for chapter in result.ledger.chapters():
                for part in chapter.parts:
                    points = [entry.points.exact for entry in part.entries]
                    if None not in points:
                        assert result.card.criteria[part.account.id].points.exact == sum(points)
                        compared += 1
    assert compared > 100
