"""A report's sums count each figure of a former unit once. Expected values are model-labelled."""

from datetime import date

import pytest

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._office.narrative.overview import Overview

STILL_LISTED = {"active": m.Dates(last=date(2026, 6, 30)), "ranked": False, "because": "merged"}


@pytest.mark.parametrize(
    ("former", "merged_in"), [({}, "q3"), (STILL_LISTED | {"ranked_in_periods": True}, None), (STILL_LISTED, None)]
)
def test_a_figure_counts_for_a_former_unit_or_for_its_successor(former, merged_in):
    built = m.Criterion("built", "Houses", 100, rule="core.per_case", with_={"each": 1}, from_={"count": "houses"})
    measures = {"houses": m.Measure("Houses", "count", low=0, high=99, merge="sum")}
    covenant = cr.covenant_of("Communes", [built], measures=measures, periods=m.periods_of(2026, "quarter"))
    units = [m.Registration("x", "X", **former), m.Registration("z", "Z", merged_from=["x"], merged_in=merged_in)]
    reports = [{"unit": "x", "houses@q1": 1, "houses@q2": 2}, {"unit": "z", "houses@q3": 4, "houses@q4": 8}]
    standings = cr.score(cr.load(covenant, registrations=units, reports=reports))

    addends = Overview(standings, "en").addends(standings.covenant.criteria)

    assert sum(addend.value for addend in addends) == 1 + 2 + 4 + 8
