"""Each change to a published plugin is refused by the kit, warned of on loading, or leaves a signed year alone."""

import pytest
from tests.plugins.releases import NO_CHANGE, PINNED, REFUSED, RENAMED, SECOND_EDITION, commit_as_0_7_did, signed_bloc

import covenant_rules as cr
from covenant_rules._testing import kit
from covenant_rules.testing import ConformanceFailure

NEW_MEASURE = {"# more": 'sector.measure("staff", Quantity("count"), vi="Người", en="Staff")'}

# A share of 25 % meets 20 and 24, and twice as much meets 45 and 48: five criteria of 10 points.
SIGNED_TOTAL = 50


def objections(plugin):
    planned = [(check, checked) for check, checked in kit._binding_checks(plugin) if check.code in ("K15", "K19")]
    return "".join(kit.check_one(plugin, check, checked).message for check, checked in planned)


def signed_year(plugin, rule="works.ladder@1", signer="A"):
    """Return the total of the only unit, and the codes of the warnings that affect it."""
    bloc = signed_bloc(cr.Registry.of(plugin.author), rule, signer)
    return cr.score(bloc)["a"].total, [warning.code for warning in bloc.warnings if warning.affects_results]


@pytest.mark.parametrize(("edits", "reason"), REFUSED.values(), ids=REFUSED)
def test_a_change_of_meaning_is_refused(release, edits, reason):
    second = release(edits)

    with pytest.raises(ConformanceFailure, match=reason):
        kit.commit(second)
    assert reason in objections(second)


@pytest.mark.parametrize("commit", [kit.commit, commit_as_0_7_did])
@pytest.mark.parametrize("edits", NO_CHANGE.values(), ids=NO_CHANGE)
def test_what_keeps_the_meaning_passes_and_leaves_the_year_alone(release, edits, commit):
    commit(release({}))
    second = release(edits)

    assert objections(second) == ""
    kit.commit(second)
    assert objections(second) == ""
    assert signed_year(second) == (SIGNED_TOTAL, [])


@pytest.mark.parametrize("commit", [kit.commit, commit_as_0_7_did])
def test_a_new_edition_leaves_a_pinned_name_alone_and_refuses_a_bare_one(release, commit):
    commit(release({}))
    assert "`use: works.training`" in objections(release(SECOND_EDITION))
    second = release(SECOND_EDITION | PINNED)
    kit.commit(second)

    assert objections(second) == ""
    assert signed_year(release({}), "works.ladder") == (SIGNED_TOTAL, [])
    assert signed_year(second, "works.ladder@1") == (SIGNED_TOTAL, [])
    assert signed_year(second, "works.ladder@2") == (SIGNED_TOTAL - 10, [])
    for signer in ("A", "B"):  # the second shares the formulas of the first
        with pytest.raises(cr.SpecError, match="E200"):
            signed_year(second, "works.ladder", signer)
    assert "`works.ladder@1` changed" in objections(release(SECOND_EDITION | PINNED | {">= 20": ">= 21"}))


def test_a_bare_name_in_a_criterion_is_told_to_its_users_and_its_author(release):
    second = release(SECOND_EDITION, "0.2")
    kit.commit(second)

    with pytest.raises(cr.SpecError, match="E200"):
        signed_year(second)
    assert 'write "works.ladder@2"' in objections(second)


def test_a_new_definition_is_committed_and_must_then_stay(release):
    second = release(NEW_MEASURE)
    assert "--commit" in objections(second)
    kit.commit(second)

    assert objections(second) == ""
    assert "`works.staff` is gone" in objections(release({}))


def test_before_version_1_a_commit_forgets_what_was_deleted(release):
    kit.commit(release(RENAMED, "0.2"))

    assert objections(release(RENAMED, "1.0")) == ""


def test_the_version_of_the_source_counts_where_the_installed_one_is_stale(release, tmp_path):
    project = '[project]\nversion = "1.1"\nentry-points.covenant_rules.works = "works"\n'
    (tmp_path / "pyproject.toml").write_text(project)

    with pytest.raises(ConformanceFailure, match="is gone"):
        kit.commit(release(RENAMED, "0.1.0"))


def test_the_new_checks_wait_for_the_next_commit(release):
    commit_as_0_7_did(release({}))
    second = release({"target=48": "target=52", "sector.quota": "# "})

    assert objections(second) == ""
    assert "not run: K19" in kit.Conformance(second, ()).closing()


@pytest.mark.parametrize("code", ["K17", "K18"])
def test_a_failure_that_was_expected_for_terms_may_pass_until_the_next_commit(release, code):
    plugin = release({})
    (check,) = [check for check in kit.READY_CHECKS if check.code == code]
    arguments = (plugin, check, plugin.sector.ready["works.training"], {f"{code} works.training": "no terms"})

    assert kit.check_one(*arguments).is_bad
    commit_as_0_7_did(plugin)
    assert not kit.check_one(*arguments).is_bad


def test_a_level_needs_no_limits(release):
    settings = {"levels": {"own": 2, "world": 6}}
    criterion = cr.model.Criterion("1", "Grade", 10, rule="core.levels", with_=settings, from_={"level": "works.grade"})
    registry = cr.Registry.of(release({}).author)

    assert cr.evaluate(criterion, {"works.grade": "world"}, registry=registry).points == 6
