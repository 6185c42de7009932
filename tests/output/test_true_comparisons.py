"""A shortfall is stated only where there is one, and advice asks for no more than is needed."""

from typing import Annotated

from tests.support.one_criterion import scored
from tests.support.small_covenants import COUNT, SHARE, banded, covenant, criterion

import covenant_rules as cr
from covenant_rules.output.wording.overview import Overview
from covenant_rules.plugin import Number, Points, Quantity, Sector

Count = Annotated[Number, Quantity("count", low=0, high=20)]
Share = Annotated[Number, Quantity("percent", low=1, high=100)]


def overview_of(line, figures):
    standings = scored(covenant([criterion(10, line)], {"cases": COUNT, "limit": {**COUNT, "title": "Limit"}}), figures)
    content = standings.covenant.contents[0]
    return Overview(standings, "en").of_criterion(content, content.criteria[0])[0]


def test_a_bloc_below_its_limit_is_not_short_of_a_plan():
    line = {"award": "core.target_met", "with": {"target": {"from": "limit"}, "better": "lower"}, "from": {"actual": "cases"}}

    text = overview_of(line, {"a": {"cases": 3, "limit": 4}, "b": {"cases": 4, "limit": 6}})

    assert "cases: 7, against the target of 10." in text
    assert "short" not in text


def test_the_median_of_a_bloc_is_not_added_up_as_a_plan():
    median = {"from": {"bloc": "median", "of": "cases"}}
    line = {"award": "core.target_met", "with": {"target": median, "better": "higher"}, "from": {"actual": "cases"}}

    assert "plan" not in overview_of(line, {"a": {"cases": 3}, "b": {"cases": 5}, "c": {"cases": 9}})


def test_figures_that_must_rise_together_rise_only_to_the_next_band():
    line = banded({"least": ["first", "second"]}, {">= 60": 15, "50 ..< 60": 10, "< 50": 4})
    measures = {"first": {**SHARE, "title": "First"}, "second": {**SHARE, "title": "Second"}}

    text = scored(covenant([criterion(15, line)], measures), {"a": {"first": 40, "second": 30}})["a"].ledger.text("en")

    assert "first must reach 50" in text
    assert "second must reach 50" in text


def test_a_share_of_nothing_misses_no_target():
    sector = Sector("own", vi="Riêng", en="Own", api=1)

    @sector.rule(vi="Khắc phục", en="Put right")
    def put_right(fixed: Count, found: Count, /, *, target: Share, points: Points) -> Points:
        if found == 0:
            return points
        return points if 100 * fixed / found >= target else 0

    line = {"award": "own.put_right", "with": {"target": 95}, "from": {"fixed": "fixed", "found": "found"}}
    sheet = covenant([criterion(10, line)], {"fixed": {**COUNT, "title": "Fixed"}, "found": {**COUNT, "title": "Found"}})
    standings = scored(sheet, {"a": {"fixed": 0, "found": 0}, "b": {"fixed": 1, "found": 2}}, registry=cr.Registry.of(sector))

    assert standings["a"].total == 10
    assert "short of" not in standings["a"].ledger.text("en")
    assert "45 percentage points short of the target" in standings["b"].ledger.text("en")
