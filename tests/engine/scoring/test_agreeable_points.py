"""Agreed points far beyond what a part is worth. Expected values follow the manual's rule, and are model-labelled."""

from fractions import Fraction

import pytest
from tests.engine.scoring.outcomes import outcome
from tests.engine.scoring.years import COUNT, PERCENT, TWO_MONTHS, covenant, criterion, parts

import covenant_rules as cr

FULL = {"award": "core.full"}
STEP = Fraction("0.1")


def per_case(effect, **keys):
    return {effect: "core.per_case", "with": {"each": 1}, "from": {"count": effect}} | keys


def work(*lines, points=10, high=1000, limits=None, **keys):
    """A criterion with these *lines* stands beside one that always earns its 40 points."""
    criteria = [criterion(points=points, lines=list(lines), limits=limits), criterion("1.2", points=40, lines=[FULL])]
    effects = [effect for effect in ("bonus", "penalty") if any(effect in line for line in lines)]
    return covenant(*criteria, measures=dict.fromkeys(effects, COUNT | {"high": high}), **keys)


LIMITS = {
    "no bonus": (work(FULL), {}, -20, 20),
    "a capped bonus": (work(FULL, per_case("bonus", at_most=30)), {"bonus": 1}, -20, 80),
    "a cap at the count's limit": (work(FULL, per_case("bonus", at_most=30), high=30), {"bonus": 1}, -20, 80),
    "the criterion's cap": (work(FULL, per_case("bonus"), limits={"bonus": 5}), {}, -20, 30),
    "a bonus without a cap": (work(FULL, per_case("bonus")), {"bonus": 2}, -20, 24),
    "a blank bonus without a cap": (work(FULL, per_case("bonus")), {}, -20, 20),
    "a large earned bonus": (work(FULL, per_case("bonus")), {"bonus": 70}, -20, 160),
    "a large earned penalty": (work(FULL, per_case("penalty")), {"penalty": 70}, -120, 20),
    "two caps": (work(FULL, per_case("bonus", at_most=5), per_case("penalty", at_most=40)), {}, -60, 30),
    "a capped row of bonuses": (work(per_case("bonus", at_most=2), points=0), {"bonus": 0}, 0, 4),
    "a row of a few bonuses": (work(per_case("bonus"), points=0, high=3), {"bonus": 0}, 0, 6),
    "a row of any bonuses": (work(per_case("bonus"), points=0), {"bonus": 0}, 0, 80),
    "a row of any penalties": (work(per_case("penalty"), points=0), {}, -80, 0),
    "months": (work(FULL, per_case("bonus"), periods=TWO_MONTHS), {"bonus@t1": 0, "bonus@t2": 4}, -20, 24),
}


@pytest.mark.parametrize(("terms", "figures", "low", "high"), LIMITS.values(), ids=LIMITS)
def test_a_meeting_may_give_twice_what_a_part_is_worth(terms, figures, low, high):
    outcomes = [outcome(terms, figures | {"agreed:1.1": float(each)}) for each in (low - STEP, low, high, high + STEP)]

    assert outcomes == ["E544", 40 + low, 40 + high, "E544"]


@pytest.mark.parametrize("row", ["agreed:1", "agreed:1@t1"])
def test_a_content_that_may_be_rescaled_is_held_against_its_standard(row):
    rescaled = {"rule": "core.percentage", "from": {"value": "rate"}, "not_applicable": "rescale"}
    criteria = [criterion("1.1", points=1, **rescaled), criterion("1.2", points=9, **rescaled)]
    terms = covenant(*criteria, measures={"rate": PERCENT}, periods=TWO_MONTHS)
    terms["contents"][0]["points"] = 10

    assert outcome(terms, {"rate@t1": 85, "rate@t2": 85, row: 8.5}) == Fraction("8.5")
    assert outcome(terms, {"rate@t1": 85, "rate@t2": 85, row: 85}) == "E544"


def test_a_bonus_over_a_registered_target_lets_no_absurd_agreed_points_pass():
    """Its bonus has no cap, and looks bounded only because the target is a per cent."""
    settings = {"target": "registered", "better": "lower", "each": 1, "per": 1, "steps_of": "whole"}
    bonus = {"id": "saved", "bonus": "core.exceed_points", "with": settings, "from": {"actual": "rate"}}
    terms = covenant(criterion(points=10, lines=[FULL, bonus]), measures={"rate": PERCENT})
    units = [{"unit": "a", "title": "A", "targets": {"saved": {"target": 5}}}]
    rows = [{"unit": "a", "rate": 4, "agreed:1.1": 150, "note": "Meeting"}]

    with pytest.raises(cr.CovenantError, match="E544"):
        cr.load(terms, registrations={"covenant": terms["covenant"], "units": units}, reports=rows)


def test_the_refused_year_opens_with_its_points():
    with pytest.raises(cr.CovenantError, match=r"(?s)85 of `1\.1`.*-20\.\.20.*decimal mark") as refused:
        cr.load(work(FULL), **parts({"a": {"agreed:1.1": 85}}))

    assert refused.value.bloc.reports[0].stated == {"1.1": 85}
