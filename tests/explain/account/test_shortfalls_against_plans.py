"""A shortfall is stated only where there is one, and advice asks for no more than is needed."""

from typing import Annotated

from tests.support.one_criterion import covenant_of, scored
from tests.support.small_covenants import COUNT, SHARE, banded, covenant, criterion

import covenant_rules as cr
from covenant_rules._analysis.gains import compute_gains
from covenant_rules._analysis.goals import Goal, seek_goal
from covenant_rules._office.narrative.advice import gains_section, goal_section
from covenant_rules._office.narrative.overview import Overview
from covenant_rules.plugin import Number, Points, Quantity, Sector

Count = Annotated[Number, Quantity("count", low=0, high=20)]
Share = Annotated[Number, Quantity("percent", low=1, high=100)]


def overview_of(line, figures):
    standings = scored(covenant([criterion(10, line)], {"cases": COUNT, "limit": {**COUNT, "title": "Limit"}}), figures)
    content = standings.covenant.contents[0]
    return Overview(standings, "en").of_criterion(content, content.criteria[0]).summary


def test_a_bloc_below_its_limit_is_not_short_of_a_plan():
    line = {
        "award": "core.target_met",
        "with": {"target": {"from": "limit"}, "better": "lower"},
        "from": {"actual": "cases"},
    }

    text = overview_of(line, {"a": {"cases": 3, "limit": 4}, "b": {"cases": 4, "limit": 6}})

    assert "cases came to 7 (limit 10)." in text
    assert "short" not in text


def test_the_median_of_a_bloc_is_not_added_up_as_a_plan():
    median = {"from": {"bloc": "median", "of": "cases"}}
    line = {"award": "core.target_met", "with": {"target": median, "better": "higher"}, "from": {"actual": "cases"}}

    assert "plan" not in overview_of(line, {"a": {"cases": 3}, "b": {"cases": 5}, "c": {"cases": 9}})


def test_figures_that_must_rise_together_rise_only_to_the_next_band():
    line = banded({"least": ["first", "second"]}, {">= 60": 15, "50 ..< 60": 10, "< 50": 4})
    measures = {"first": {**SHARE, "title": "First"}, "second": {**SHARE, "title": "Second"}}

    text = scored(covenant([criterion(15, line)], measures), {"a": {"first": 40, "second": 30}})["a"].ledger.text("en")

    assert "first rose to 50" in text
    assert "second rose to 50" in text


def test_a_share_of_nothing_misses_no_target():
    sector = Sector("own", vi="Riêng", en="Own", api=1)

    @sector.rule(vi="Khắc phục", en="Put right")
    def put_right(fixed: Count, found: Count, /, *, target: Share, points: Points) -> Points:
        if found == 0:
            return points
        return points if 100 * fixed / found >= target else 0

    line = {"award": "own.put_right", "with": {"target": 95}, "from": {"fixed": "fixed", "found": "found"}}
    sheet = covenant(
        [criterion(10, line)], {"fixed": {**COUNT, "title": "Fixed"}, "found": {**COUNT, "title": "Found"}}
    )
    standings = scored(
        sheet, {"a": {"fixed": 0, "found": 0}, "b": {"fixed": 1, "found": 2}}, registry=cr.Registry.of(sector)
    )

    assert standings["a"].total == 10
    assert "short of" not in standings["a"].ledger.text("en")
    assert "short of the target of 95 % by 45 percentage points" in standings["b"].ledger.text("en")


def test_a_whole_that_is_also_a_result_is_not_called_a_plan():
    """From 20 to 19 cases, 18 handled are a greater share; the band of the cases begins only below 10, and 18 are handled."""
    measures = {"cases": {**COUNT, "title": "Cases"}, "handled": {**COUNT, "title": "Handled", "part_of": "cases"}}
    share = {"ratio": {"of": "handled", "to": "cases", "if_zero": 100}, "low": 0, "high": 100}
    lines = [banded("cases", {"< 10": 10, ">= 10": 4}), {"award": "core.percentage", "from": {"value": share}}]
    sheet = covenant_of(*({"title": "Work", "lines": [line]} for line in lines), measures=measures)
    standings = scored(sheet, {"a": {"cases": 20, "handled": 18}})
    card = standings["a"].card

    told = [line.en for line in gains_section(compute_gains(standings.bloc, card), card).lines]

    assert [line.partition(":")[0] for line in told] == ["Handled"]


def test_a_goal_says_whose_figures_it_waits_for():
    """At 5 a band, a has 10 points, b 5, and c 0 to 5: a is first whatever c reports."""
    lines = [banded(name, {">= 5": 5, "< 5": 0}) for name in ("first", "second")]
    measures = {"first": {**COUNT, "title": "First"}, "second": {**COUNT, "title": "Second"}}
    sheet = covenant_of(*({"title": "Work", "points": 5, "lines": [line]} for line in lines), measures=measures)
    standings = scored(sheet, {"a": {"first": 5, "second": 5}, "b": {"first": 5, "second": 0}, "c": {"first": 0}})

    def told(unit):
        found = seek_goal(standings, unit, Goal(rank=1))
        return goal_section(found, standings.bloc, standings[unit].card).lines[0].en

    assert told("a") == "Reached already."
    assert "the unit's total is known" in told("b")
    assert told("c") == "Not known yet, evidence is missing: Second"


def test_a_cap_beside_a_mean_of_periods_is_that_of_each_period():
    """The bonuses are 3 and 0, of which 2 and 0 count; their mean of 1.5 would seem to lie below the cap."""
    lines = [{"award": "core.full"}, {"bonus": "core.per_case", "with": {"each": 1}, "from": {"count": "cases"}}]
    periods = [{"id": name, "title": name, "weight": 1} for name in ("h1", "h2")]
    sheet = covenant_of(
        {"title": "Work", "lines": lines, "limits": {"bonus": 2}}, measures={"cases": COUNT}, periods=periods
    )

    text = scored(sheet, {"a": {"cases@h1": 3, "cases@h2": 0}})["a"].ledger.text("en")

    assert "a bonus of 1.5, less 0.5 (bonus above its cap, which is 2 in each period)." in text


def test_advice_promises_the_points_of_its_criterion_and_no_total():
    """The bonus of 1.2 is 3 for a, of which 2 count, so another in 1.1 adds nothing; b has room for it."""
    bonuses = [
        {"bonus": "core.per_case", "with": {"each": 1}, "at_most": 5, "from": {"count": name}}
        for name in ("first", "second")
    ]
    mark = {"award": "core.graded", "with": {"step": 1}, "from": {"given": "mark"}}
    measures = {"first": COUNT, "second": COUNT, "mark": {"title": "Mark", "unit": "points", "low": 0, "high": 10}}
    criteria = [
        {"title": "Work", "lines": [award, bonus]}
        for award, bonus in zip((mark, {"award": "core.full"}), bonuses, strict=True)
    ]
    sheet = covenant_of(*criteria, measures=measures, limits={"bonus": 2})
    standings = scored(sheet, {"a": {"mark": 9, "first": 0, "second": 3}, "b": {"mark": 9, "first": 0, "second": 1}})
    followed = scored(sheet, {"a": {"mark": 9, "first": 1, "second": 3}, "b": {"mark": 9, "first": 1, "second": 1}})

    for unit in ("a", "b"):
        text = standings[unit].ledger.text("en", "1.1")
        assert text.splitlines()[-1].strip() == "It would earn 10 points if cases rose to 1."
        assert followed[unit].card.criteria["1.1"].points.exact == 10
    assert followed["a"].total == 21
