"""What a copy takes from its original, and a slot from its content."""

import pytest
from tests.engine.scoring.years import COUNT, covenant, criterion, score, totals


def copy_reading(**new_names):
    return {"id": "1.2", "title": "Bản sao", "points": 50, "like": "1.1", "from": new_names}


def test_a_copy_has_its_own_target_although_a_bonus_reads_that_measure():
    award = {"award": "core.achievement", "with": {"target": {"from": "plan"}}, "from": {"actual": "done"}}
    bonus = {"bonus": "core.per_case", "at_most": 1, "with": {"each": 1}, "from": {"count": "plan"}}
    figures = {"done": 10, "plan": 10, "plan2": 20}
    original = criterion(points=50, lines=[award, bonus])
    terms = covenant(original, copy_reading(plan="plan2"), measures=dict.fromkeys(figures, COUNT))
    assert totals(score(terms, {"a": figures})) == {"a": (50 + 1) + (25 + 1)}


def test_a_copy_keeps_both_terms_of_a_sum_that_come_to_read_one_measure():
    original = criterion(points=50, source={"sum": {"rate": 0.25, "other": 0.5}})
    terms = covenant(original, copy_reading(rate="other"))
    assert totals(score(terms, {"a": {"rate": 40, "other": 80}})) == {"a": 50 / 2 + 60 / 2}


def test_a_condition_of_a_copy_names_its_own_line():
    award = {"award": "core.percentage", "from": {"value": "rate"}}
    bonus = {"bonus": "core.per_case", "only_if": "1.1/1", "with": {"each": 1}, "from": {"count": "cases"}}
    terms = covenant(criterion(points=50, lines=[award, bonus]), copy_reading(rate="other"))
    assert totals(score(terms, {"a": {"rate": 80, "other": 100, "cases": 3}})) == {"a": 40 + (50 + 3)}


@pytest.mark.parametrize(
    ("of_covenant", "of_content", "of_filling", "status"),
    [
        ("zero", "pending", None, "pending"),
        ("pending", "zero", None, "final"),
        ("zero", "not_classified", None, "not_classified"),
        ("zero", "pending", "zero", "final"),
    ],
)
def test_a_slot_follows_the_nearest_when_missing(of_covenant, of_content, of_filling, status):
    slot = criterion("1.2", points=50, registered={"unfilled": "pending"})
    terms = covenant(criterion(points=50), slot, when_missing=of_covenant)
    terms["contents"][0]["when_missing"] = of_content
    filling = {"rule": "core.percentage", "from": {"value": "other"}, "when_missing": of_filling}
    standings = score(terms, {"a": {"rate": 80}}, {"a": {"slots": {"1.2": filling}}})
    assert standings["a"].card.status == status
