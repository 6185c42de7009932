"""A warning about an award says what is so, and its remedy works."""

from copy import deepcopy

import pytest
from attrs import evolve
from hypothesis import given
from hypothesis import strategies as st
from tests.properties.effort import never_few, seeded
from tests.properties.small_policies import NO_LIMIT, mixed
from tests.properties.small_years import small_years

pytestmark = pytest.mark.slow


def with_flag(year, conditions):
    policy = deepcopy(year.policy)
    flag = {"id": "last-flag", "title": "Last flag", "when": conditions, "quota": NO_LIMIT}
    policy["awards"] = [*policy.get("awards", []), flag]
    return evolve(year, policy=policy).conclude()


def blocs_with(conclusions, *states):
    verdicts = [one for one in conclusions.verdicts if one.name == "last-flag" and one.state in states]
    return {conclusions.standings[verdict.who].card.bloc for verdict in verdicts}


@seeded(never_few(100))
@given(small_years(mixed), st.sampled_from(["< 100", ">= 100"]))
def test_a_flag_is_questioned_just_where_only_its_rank_keeps_it_from_everybody(year, band):
    """The year is decided again with the flag open to every rank."""
    other = {"percent": {"of": "1.2", "is": band}}
    strict = with_flag(year, [{"rank": "1"}, other])
    lenient = with_flag(year, [{"rank": ">= 1"}, other])
    lapsed = blocs_with(lenient, "given") - blocs_with(strict, "given", "open")
    warnings = [one for one in strict.warnings if "“Last flag”" in one.message("en")]
    assert [warning.code for warning in warnings] == ["W688"] * len(lapsed)
