"""Runs the invariants that `invariants.py` and `link_invariants.py` state; `tests.properties.campaign` runs them at length."""

import pytest
from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as st
from tests.properties import campaign, invariants
from tests.properties.effort import examples
from tests.properties.invariants import Run
from tests.properties.link_invariants import LINK_INVARIANTS
from tests.support.years import year_of

from covenant_rules._testing.years.strategy import seeded_tape
from covenant_rules.testing import bloc_years

pytestmark = pytest.mark.slow
# Shrinking a whole year takes minutes, and the years are small already.
SEEDED = settings(
    phases=[Phase.generate], max_examples=examples(400), deadline=None, suppress_health_check=list(HealthCheck)
)
TAPES = st.integers(0, 10_000).map(seeded_tape)


@pytest.mark.parametrize("check", [check for check in invariants.INVARIANTS if check is not invariants.routes_agree])
@SEEDED
@given(data=st.data(), tape=TAPES)
def test_a_whole_year(check, data, tape):
    year = data.draw(bloc_years(**invariants.options_for(check)))
    check(Run(year), tape)


@pytest.mark.parametrize("check", LINK_INVARIANTS)
@settings(SEEDED, max_examples=examples(200) * 2 // 3)
@given(year=bloc_years(linked=True, without=["forfeits"]), tape=TAPES)
def test_a_linked_year(check, year, tape):
    check(Run(year), tape)


@pytest.mark.parametrize("route", invariants.ROUTES)
@settings(SEEDED, max_examples=examples(200))
@given(year=bloc_years(), tape=TAPES)
def test_routes_agree(route, year, tape):
    invariants.routes_agree(Run(year), tape, route)


@pytest.mark.parametrize("seed", range(examples(400) // 16 + 1))
def test_a_year_that_is_decided_by_period(seed):
    names = [check.__name__ for check in invariants.INVARIANTS]
    assert [(name, error) for name, _, error in campaign.check_seed(seed, names, by_period=True)] == []


@pytest.mark.parametrize(("key", "route"), [("juror", "form"), ("posts", "workbook")])
def test_rare_features_go_by_their_hardest_route(key, route, tmp_path):
    year = next(year for year in map(year_of, range(1000)) if repr(key) in str(year.covenant))
    invariants.ROUTES[route](Run(year), tmp_path)


def test_the_campaign_names_and_keeps_a_failing_year(monkeypatch, capsys, tmp_path):
    assert campaign.main(["5", "7", "--only", "nothing_stays_open"]) == 0
    assert capsys.readouterr().out == "2 bloc-years, 0 failures\n"

    monkeypatch.setattr("covenant_rules._engine.scoring.standing.Result.total", None)
    assert campaign.main(["5", "7", "--only", "nothing_stays_open", "--keep", str(tmp_path)]) == 1
    assert "nothing_stays_open: open total" in capsys.readouterr().out
    assert list(tmp_path.glob("*-nothing_stays_open/covenant.yaml"))


@pytest.mark.parametrize("route", invariants.ROUTES)
@pytest.mark.parametrize("document", ["covenant", "registrations"])
def test_an_indicator_goes_by_every_route(document, route, tmp_path):
    year = next(year for year in map(year_of, range(1000)) if "'indicator'" in str(getattr(year, document)))
    invariants.ROUTES[route](Run(year), tmp_path)
