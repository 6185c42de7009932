"""The share of the upgrade trial that CI runs; `python -m tests.upgrade --help` tells of more."""

import pytest
from tests.upgrade import corrected_years, releases, routes
from tests.upgrade.after import check_case, check_database, check_refused, check_third_party, check_titles
from tests.upgrade.releases import LAST, RELEASES
from tests.upgrade.writing import write_cases, write_database, write_refused, write_third_party, write_titles

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore::DeprecationWarning")]

LAST_WITH_FORMER_PROFILES = "1f958e12"
FIRST_WITH_SLOT_RULES = "3bc47237"
LAST_WITH_PICKLES = "8d142081"  # later ones only pass between the processes of one release
LAST_WITH_FORMER_TITLES = "33710616"
LAST_WITH_CIRCULAR_QUOTAS = "406e1a5a"


def code_of(release, tmp_path):
    """Return the folder in which *release* is unpacked and compiled, once for all tests of a process."""
    return tmp_path.parent / f"code-{release}"


def store(release, folder, **choice):
    try:
        write_cases(release, code_of(release, folder), folder / "cases", **choice)
    except releases.NoHistoryError as error:
        if releases.is_ci():
            raise
        pytest.skip(str(error))


def sound_cases(release, folder, **choice):
    """Let *release* store the chosen years, check that none fails today, and return their folders."""
    store(release, folder, **choice)
    cases = sorted((folder / "cases").iterdir())
    outcomes = {case.name: check_case(case, RELEASES[release]) for case in cases}

    assert {name: outcome.failures for name, outcome in outcomes.items() if outcome.failures} == {}
    steps = {step for outcome in outcomes.values() for step in outcome.steps}
    stored = [route for route in routes.ROUTES if route != "pickle" or RELEASES[release] <= RELEASES[LAST_WITH_PICKLES]]
    assert {"verify folder final", "record rows", "go on", *(f"open {route}" for route in stored)} <= steps
    return cases


@pytest.mark.parametrize(("release", "years"), [(LAST, 12), (LAST_WITH_PICKLES, 6)])
def test_drawn_years_are_left_alone(release, years, tmp_path):
    assert len(sound_cases(release, tmp_path, years=years)) == years


def test_ready_definitions_are_left_alone(tmp_path):
    assert len(sound_cases(LAST, tmp_path, words=[], one_in=18)) > 30


@pytest.mark.parametrize("release", corrected_years.YEARS)
def test_a_correction_changes_its_own_years_and_not_their_neighbours(release, tmp_path):
    store(release, tmp_path, corrected=True)

    for name, (correction, _) in corrected_years.YEARS[release].items():
        outcome = check_case(tmp_path / "cases" / name, RELEASES[release])
        expected = {correction, corrected_years.REFUSED_LATER.get(name)} - {None}
        assert (outcome.failures, outcome.corrections) == ({}, expected), name
        assert any(step.startswith("verify") for step in outcome.steps), name


@pytest.mark.parametrize("release", [LAST_WITH_CIRCULAR_QUOTAS, LAST])
def test_a_correction_fails_no_linked_record_and_locks_no_year_on_a_server(release, tmp_path):
    pytest.importorskip("covenant_rules_server")
    store(release, tmp_path, corrected=True)
    cases = tmp_path / "cases"

    for case in sorted(cases.glob("recorded-*")):
        outcome = check_case(case, RELEASES[release])
        assert outcome.failures == {}, case.name
        # That one year has no units to draw on.
        assert "verify linked" in outcome.steps or case.name == "recorded-contradictions-are-refused", case.name
    refused = write_refused(release, code_of(release, tmp_path), cases)
    assert refused or release == LAST
    if refused:
        assert check_refused(cases / routes.REFUSED) == []


@pytest.mark.parametrize("release", [LAST_WITH_FORMER_TITLES, LAST])
def test_every_shipped_title_is_still_found(release, tmp_path):
    store(release, tmp_path)
    write_titles(release, code_of(release, tmp_path), tmp_path)

    assert all(routes.read_json(tmp_path / routes.TITLES).values())
    assert check_titles(tmp_path / routes.TITLES) == []


def test_a_server_goes_on_with_its_database(tmp_path):
    pytest.importorskip("covenant_rules_server")
    store(LAST, tmp_path, words=["profile-*+slot-bonus"], one_in=3)
    write_database(LAST, code_of(LAST, tmp_path), tmp_path / "cases")

    assert check_database(tmp_path / "cases" / routes.DATABASE) == []


def test_another_authors_plugin_is_left_alone(tmp_path):
    store(LAST, tmp_path)
    write_third_party(LAST, code_of(LAST, tmp_path), tmp_path)

    assert check_third_party(tmp_path / routes.THIRD_PARTY) == []


def test_profiles_are_left_alone_by_the_corrections_of_their_lines(tmp_path):
    assert len(sound_cases(FIRST_WITH_SLOT_RULES, tmp_path, words=["profile-*+slot-proportion"])) > 10


def test_profiles_are_left_alone_by_the_corrections_of_their_bonuses(tmp_path):
    assert len(sound_cases(LAST_WITH_FORMER_PROFILES, tmp_path, words=["profile-"])) == 10
