"""One number for a year whose periods differ. Expected values are worked out in the cases, and are model-labelled."""

from fractions import Fraction

import pytest
from tests.engine.scoring.outcomes import outcome
from tests.engine.scoring.years import COUNT, TWO_MONTHS, covenant, criterion, parts, score

import covenant_rules as cr

FULL = {"award": "core.full"}


def work(effect, *others, limits=None, **keys):
    """A criterion of 10 points gains or loses a point for each case; *limits* are its content's."""
    lines = [FULL, {effect: "core.per_case", "with": {"each": 1}, "from": {"count": "cases"}}]
    measures = {"cases": COUNT | {"high": 20}, **keys.pop("measures", {})}
    terms = covenant(criterion(points=10, lines=lines), *others, measures=measures, periods=TWO_MONTHS, **keys)
    if limits:
        terms["contents"][0]["limits"] = limits
    return terms


def cases(count):
    return {"cases@t1": count, "cases@t2": 0}


CAPPED = work("penalty", limits={"penalty": 2})  # 10 - 6 and 10 count 8 and 10


@pytest.mark.parametrize(
    ("terms", "count", "agreed"),
    [
        (CAPPED, 6, 7.1),  # 9 would fall to 7.55
        (work("bonus", limits={"bonus": 2}), 6, 12.9),  # 11 would rise to 12.45
        (work("penalty", limits={"floor": 0}), 16, 2.1),  # 5 would fall to 2.1
        (work("bonus", limits={"ceiling": 12}), 6, 12.9),  # 11 would rise to 12
        (work("bonus", limits={"ceiling": 14}), 6, 13.1),  # 12 would rise to 13.1
        (CAPPED, 6, 6.9),  # 9 would fall to 7.45
    ],
)
def test_points_that_the_total_does_not_follow_are_refused(terms, count, agreed):
    assert outcome(terms, cases(count) | {"agreed:1.1": agreed}) == "E543"


@pytest.mark.parametrize(
    ("terms", "row", "total"),
    [
        (CAPPED, {"agreed:1.1": 7}, 9),
        (CAPPED, {"agreed:1.1": 10}, 10),
        (CAPPED, {"agreed:1.1": 9.5}, "9.5"),
        (CAPPED, {"agreed:1.1": 3}, "5"),  # 3 + 4 and 3
        (CAPPED, {"agreed:1.1@t1": 9}, "9.5"),
        (CAPPED, {"agreed:1.1": 7.1, "agreed:1.1@t2": 10}, 9),
        (CAPPED, {"agreed:1": 9.1}, "9.1"),
        (work("penalty"), {"agreed:1.1": 7.1}, "7.1"),
        (work("penalty", limits={"penalty": 8, "ceiling": 10}), {"agreed:1.1": 7.1}, "7.1"),
    ],
)
def test_points_that_the_total_follows_count(terms, row, total):
    assert outcome(terms, cases(6) | row) == Fraction(total)


def test_the_way_out_is_named():
    with pytest.raises(cr.CovenantError, match=r"(?s)from 9 to 7\.55.*`agreed:1\.1@t1`") as refused:
        cr.load(CAPPED, **parts({"a": cases(6) | {"agreed:1.1": 7.1}}))

    assert refused.value.bloc.reports[0].stated == {"1.1": Fraction("7.1")}


def test_points_over_those_of_the_months_are_held_against_them():
    months = {"points:1.1@t1": -6, "points:1.1@t2": 10}

    assert outcome(work("penalty"), months | {"agreed:1.1": 2.1}) == Fraction("2.1")
    assert outcome(work("penalty", limits={"floor": 0}), months | {"agreed:1.1": 2.1}) == "E543"


def test_a_subtotal_that_confirms_the_points_does_not_hide_them():
    assert outcome(work("penalty", limits={"floor": 0}), cases(16) | {"agreed:1.1": 2.1, "agreed:1": 2.1}) == "E543"


@pytest.mark.parametrize(("agreed", "expected"), [(10, 20), (7.1, "E543"), (6, 14), (4, 11)])
def test_a_rescaled_period_weighs_more(agreed, expected):
    """The first month's 4 count twice, so the total is (8 + 20) / 2. With 7.1 it would be (14.2 + 17.1) / 2."""
    terms = work("penalty", criterion("1.2", points=10, lines=[FULL], not_applicable="rescale"))
    months = {"points:1.1@t1": 4, "points:1.1@t2": 10, "not_applicable:1.2@t1": "có"}
    terms["contents"][0]["criteria"][0] = criterion(points=10, graded=0.1)
    terms["measures"] = {}

    assert outcome(terms, months | {"agreed:1.1": agreed}) == expected


@pytest.mark.parametrize(("agreed", "expected"), [(13.1, "E543"), (15, 12)])
def test_a_part_of_a_mean_moves_the_total_by_its_share(agreed, expected):
    """The months count 12 and 10. With 13.1 they would count 11.55 each, which adds more than 0.1 / 2."""
    terms = work("bonus", criterion("1.2", points=10, lines=[FULL]), limits={"ceiling": 12})
    terms["contents"][0] |= {"combine": "mean", "points": 10}

    assert outcome(terms, cases(6) | {"agreed:1.1": agreed}) == expected


def test_a_missing_figure_elsewhere_puts_off_the_refusal():
    graded = criterion("1.2", points=10, graded=1)
    terms = work("penalty", graded, limits={"penalty": 2})
    rows = cases(6) | {"agreed:1.1": 7.1, "1.2@t1": 10}

    assert score(terms, {"a": rows})["a"].total is None
    assert outcome(terms, rows | {"1.2@t2": 10}) == "E543"


def test_the_rounding_of_contents_refuses_no_ordinary_raise():
    """The months' 4.4 and 8.4 count 4 and 8, so a raise from 6.4 to 7 adds a whole point."""
    rounding = {"decimals": 0, "mode": "half_up", "at": "content"}
    terms = covenant(criterion(points=10, graded=0.1), measures={}, periods=TWO_MONTHS, rounding=rounding)

    assert outcome(terms, {"1.1@t1": 4.4, "1.1@t2": 8.4, "agreed:1.1": 7}) == 7
