"""What an account says beside the points is true of the exact figures, and said once."""

import pytest
from tests.support.one_criterion import covenant_of, scored

import covenant_rules as cr

COUNT = {"unit": "count", "low": 0, "high": 1000}
MEASURES = {"done": {"title": "Done", **COUNT}, "due": {"title": "Due", **COUNT}}
SHARE = {"ratio": {"of": "done", "to": "due", "if_zero": 100}, "low": 0, "high": 100}


def account(criterion, *units, measures=MEASURES):
    covenant = covenant_of({"title": "One", **criterion}, measures=measures)
    return scored(covenant, dict(zip("ab", units, strict=False)))["a"].ledger.text("en")


def test_a_gap_in_per_cent_of_the_target_is_that_of_the_exact_share():
    """10/289 is 3.4602 %, which lies 15.34 % above 3 %; the printed 3.46 would give 15.33."""
    settings = {"target": 3, "per": 1, "each": 0.1, "better": "higher", "steps_of": "part"}
    lines = [{"award": "core.full"}, {"bonus": "core.exceed_relative", "with": settings, "from": {"actual": SHARE}}]

    assert "above the target of 3 % by 0.46 percentage points (15.34 %)" in account(
        {"lines": lines}, {"done": 10, "due": 289}
    )


def test_the_leader_is_printed_with_as_few_decimals_as_the_others():
    best = {"from": {"bloc": "maximum", "of": SHARE}}
    criterion = {"rule": "core.achievement", "with": {"target": best}, "from": {"actual": SHARE}}

    text = account(criterion, {"done": 26, "due": 27}, {"done": 1, "due": 2})

    assert "26/27, or 96.3 %," in text


@pytest.mark.parametrize(("done", "has_working"), [(4, False), (3, True)])
def test_all_done_needs_no_working(done, has_working):
    text = account({"rule": "core.percentage", "from": {"value": SHARE}}, {"done": done, "due": 4})

    assert ("Working" in text) == has_working


def test_a_mark_stands_once_under_a_heading_and_in_a_sentence_without_one():
    covenant = covenant_of({"title": "One", "graded": 0.5})
    (name,) = cr.load(covenant).covenant.measures

    assert (
        scored(covenant, {"a": {name: 6.5}})["a"]
        .ledger.text("en", "1.1")
        .splitlines()[-1]
        .endswith("One: 6.5 of 10 points")
    )
    assert "earns 6.5 points" in cr.evaluate(cr.Criterion("1", "One", 10, graded=0.5), {"1": 6.5}).text("en")


def test_a_limit_and_a_condition_on_two_amounts_say_that_they_bind_both():
    steps = {"first": 1, "over": 2, "step": 2, "each": 1}
    bonus = {"bonus": "core.stepped", "with": steps, "from": {"value": "done"}, "at_most": 4, "only_if": "full"}
    award = {
        "award": "core.base_and_steps",
        "with": {
            "base": 5,
            "threshold": 2,
            "step": 2,
            "each": 2.5,
            "most": 10,
            "better": "higher",
            "steps_of": "whole",
        },
        "from": {"value": "done"},
    }
    bloc = cr.load(covenant_of({"title": "One", "lines": [award, bonus]}, measures=MEASURES))

    first, second = cr.rule_in_words(bloc, "1.1", language="en").splitlines()[1:]

    assert first.endswith("up to 10 points in all.")
    assert "; all of this only if" in second
