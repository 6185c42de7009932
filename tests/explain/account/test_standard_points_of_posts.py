"""An account counts only the standard points that a person can earn."""

import pytest

import covenant_rules as cr

PERIODS = [{"id": name, "title": name, "weight": 1} for name in ("p1", "p2", "p3")]


def account(policy, post, *, periods=None, duties=80):
    """Return the account of somebody with 50 of 60 common points, and 32 of the 40 of each post."""
    of_posts = [
        {"id": "1.2.1", "title": "Managing", "points": 40, "graded": 1, "not_applicable": policy},
        {"id": "1.2.2", "title": "Doing", "points": 40, "graded": 1, "not_applicable": policy},
    ]
    criteria = [
        {"id": "1.1", "title": "Conduct", "points": 60, "graded": 1},
        {"id": "1.2", "title": "Duties", "points": duties, "criteria": of_posts},
    ]
    covenant = {
        "covenant": "staff",
        "edition": "2026",
        "title": "Staff",
        "when_missing": "pending",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "posts": {"manager": ["1.2.1"], "clerk": ["1.2.2"]},
        "contents": [{"id": "1", "title": "Work", "points": 60 + duties, "criteria": criteria}],
    }
    figures = {"1.1": 50, "1.2.1" if post == "manager" else "1.2.2": 32}
    if periods:
        covenant["periods"] = periods
        figures = {f"1.1@{period['id']}": 50 for period in periods}
        figures |= {"1.2.2@p1": 32, "1.2.1@p2": 32, "1.2.1@p3": 32}
    registrations = {"covenant": "staff", "units": [{"unit": "a", "title": "An", "post": post}]}
    bloc = cr.load(covenant, registrations=registrations, reports=[{"unit": "a", **figures}])
    return cr.score(bloc)["a"].ledger


def standards(ledger):
    return {row["id"]: row["standard"] for row in ledger.to_dict(language="en")["rows"] if row["id"]}


@pytest.mark.parametrize("arithmetic", [False, True])
def test_the_criteria_of_another_post_are_not_counted(arithmetic):
    text = account("drop", "manager").text("en", arithmetic=arithmetic)

    assert "1 Work: 82 of 100 points" in text
    assert "1.2 Duties: 32 of 40 points" in text


def test_the_printed_standards_add_up_and_the_exact_data_stay():
    ledger = account("drop", "manager")

    assert standards(ledger) == {"1": "100", "1.1": "60", "1.2": "40", "1.2.1": "40"}
    assert ledger.to_dict()["nodes"][0]["standard"] == "140"


def test_another_posts_criterion_has_no_standard_where_the_content_states_one_posts_points():
    ledger = account("drop", "manager", duties=40)

    assert standards(ledger) == {"1": "100", "1.1": "60", "1.2": "40", "1.2.1": "40"}


def test_a_promotion_divides_the_standard_by_the_periods_in_each_post():
    ledger = account("drop", {"p1": "clerk", "p2": "manager"}, periods=PERIODS)

    assert standards(ledger) == {"1": "100", "1.1": "60", "1.2": "40", "1.2.1": "26.67", "1.2.2": "13.33"}


@pytest.mark.parametrize("policy", ["rescale", "full", "zero"])
def test_a_standard_stays_where_the_maximum_does_not_shrink(policy):
    ledger = account(policy, "manager")

    assert standards(ledger) == {"1": "140", "1.1": "60", "1.2": "80", "1.2.1": "40", "1.2.2": "40"}
