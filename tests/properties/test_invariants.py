"""The invariants on the shared strategy; `tests.properties.campaign` runs them at length."""

import pytest
from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as st
from tests.properties import campaign, invariants
from tests.properties.effort import examples
from tests.properties.invariants import Run
from tests.properties.link_invariants import LINK_INVARIANTS
from tests.support.years import year_of

from covenant_rules.testing import bloc_years
from covenant_rules.testing.years.strategy import seeded_tape

pytestmark = pytest.mark.slow
# Shrinking a whole year takes minutes, and the years are small already.
SEEDED = settings(phases=[Phase.generate], max_examples=examples(400), derandomize=True, deadline=None, suppress_health_check=list(HealthCheck))
TAPES = st.integers(0, 10_000).map(seeded_tape)


@SEEDED
@given(bloc_years(without=["forfeits"]), TAPES)
def test_ranges_hold(year, tape):
    invariants.ranges_hold(Run(year), tape)


@SEEDED
@given(bloc_years(), TAPES)
def test_nothing_stays_open(year, tape):
    invariants.nothing_stays_open(Run(year), tape)


@SEEDED
@given(bloc_years(), TAPES)
def test_values_are_validated(year, tape):
    invariants.values_are_validated(Run(year), tape)


@SEEDED
@given(bloc_years(), TAPES)
def test_bystanders_change_nothing(year, tape):
    invariants.bystanders_change_nothing(Run(year), tape)


@SEEDED
@given(bloc_years(), TAPES)
def test_order_changes_nothing(year, tape):
    invariants.order_changes_nothing(Run(year), tape)


@pytest.mark.parametrize("route", invariants.ROUTES)
@settings(SEEDED, max_examples=examples(200))
@given(year=bloc_years(), tape=TAPES)
def test_routes_agree(route, year, tape):
    invariants.routes_agree(Run(year), tape, route)


@SEEDED
@given(bloc_years(), TAPES)
def test_input_is_never_ignored(year, tape):
    invariants.input_is_never_ignored(Run(year), tape)


@SEEDED
@given(bloc_years(), TAPES)
def test_totals_keep_their_step(year, tape):
    invariants.totals_keep_their_step(Run(year), tape)


@SEEDED
@given(bloc_years(), TAPES)
def test_exemptions_are_neutral(year, tape):
    invariants.exemptions_are_neutral(Run(year), tape)


@settings(SEEDED, max_examples=examples(200))
@given(bloc_years(), TAPES)
def test_filled_forms_decide_all(year, tape):
    invariants.filled_forms_decide_all(Run(year), tape)


@pytest.mark.parametrize("number", invariants.INVARIANTS)
@settings(SEEDED, max_examples=examples(200) // 2)
@given(year=bloc_years(linked=True, without=["forfeits"]), tape=TAPES)
def test_linked_years(number, year, tape):
    invariants.INVARIANTS[number](Run(year), tape)


@pytest.mark.parametrize("check", LINK_INVARIANTS.values(), ids=lambda check: check.__name__)
@settings(SEEDED, max_examples=examples(200))
@given(year=bloc_years(linked=True, without=["forfeits"]), tape=TAPES)
def test_links_keep_their_meaning(check, year, tape):
    check(Run(year), tape)


@pytest.mark.parametrize(("key", "route"), [("juror", "form"), ("posts", "workbook")])
def test_rare_features_go_by_their_hardest_route(key, route, tmp_path):
    year = next(year for year in map(year_of, range(1000)) if repr(key) in str(year.covenant))
    invariants.ROUTES[route](Run(year), tmp_path)


def test_the_campaign_names_and_keeps_a_failing_year(monkeypatch, capsys, tmp_path):
    assert campaign.main(["5", "7", "--only", "2"]) == 0
    assert capsys.readouterr().out == "2 bloc-years, 0 failures\n"

    monkeypatch.setattr("covenant_rules.scoring.standing.Result.total", None)
    assert campaign.main(["5", "7", "--only", "2", "--keep", str(tmp_path)]) == 1
    assert "invariant 2: open total" in capsys.readouterr().out
    assert list(tmp_path.glob("*-2/covenant.yaml"))


@pytest.mark.parametrize("route", invariants.ROUTES)
def test_a_slot_with_a_rule_goes_by_every_route(route, tmp_path):
    year = next(year for year in map(year_of, range(1000)) if "'indicator'" in str(year.registrations))
    invariants.ROUTES[route](Run(year), tmp_path)
