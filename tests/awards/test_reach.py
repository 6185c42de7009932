"""A class is called out of reach only if no report reaches it."""

import pytest

import covenant_rules as cr


@pytest.mark.parametrize("when_missing", ["pending", "zero", "not_classified"])
@pytest.mark.parametrize(("least", "is_out_of_reach"), [(8, False), (10, False), (11, True)])
def test_what_a_missing_figure_forfeits_can_still_be_earned(when_missing, least, is_out_of_reach):
    criterion = {"id": "1.1", "title": "Share", "points": 10, "rule": "core.percentage", "from": {"value": "share"}}
    covenant = {
        "covenant": "own",
        "edition": "2026",
        "title": "Own",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": when_missing,
        "measures": {"share": {"title": "Share", "unit": "percent", "low": 0, "high": 100}},
        "contents": [{"id": "1", "title": "Tasks", "points": 10, "criteria": [criterion]}],
    }
    classes = [{"id": "good", "title": "Good", "points": f">= {least}"}, {"id": "weak", "title": "Weak", "points": f"< {least}"}]
    awards = {"covenant": "own", "compare": "rounded", "classes": classes}

    problems = cr.check(covenant, reports=[{"unit": "a", "share": 100}], awards=awards)

    assert [problem.code for problem in problems].count("W873") == is_out_of_reach
