"""Loading warns of the definitions in use that differ from their plugin's `fingerprints.json`."""

import json
import sys
from types import ModuleType

import pytest
from tests.plugins.releases import NO_CHANGE, REFUSED, commit_as_0_7_did, signed_bloc
from tests.support.refusals import opened

import covenant_rules as cr
from covenant_rules._common.semantics import undoing
from covenant_rules._engine.rules.loading import Claim
from covenant_rules._engine.rules.published import PUBLISHED
from covenant_rules._testing import kit
from covenant_rules._testing.subject import ConformanceFailure
from covenant_rules.plugin import hookimpl

pytestmark = pytest.mark.bulk

FORMULA = {">= 20": ">= 30"}
TOLD = {
    "a formula": "works.ladder@1",
    "a default choice": "works.ladder@1",
    "a formula behind a new name": "works.ladder@1",
    "an edition under a bare name": "works.training",
    "merging": "works.share",
    "the scale in a title": "works.share",
    "a computed measure": "works.twice",
    "the figure of a line": "works.training",
    "a default setting": "works.plan",
    "an indicator": "works.capital",
    "a late indicator": "works.plan",
    "a profile": "works.factory",
}
SCORECARD = """
from covenant_rules._testing.worked_cases import COVENANT
criteria = [{"id": "1.1", "use": "works.plan", "points": 10, "with": {"target": 61}}]
contents = [{"id": "1", "title": "Tasks", "points": 10, "criteria": criteria}]
sector.scorecard("card", vi="Bảng", en="Card", source=LAW, covenant={**COVENANT, "contents": contents})
"""


@pytest.fixture
def install(monkeypatch):
    """Return a function that gives the registry with a release, loaded by its entry point."""

    def registry_with(plugin):
        module = ModuleType("works")
        module.__file__ = str(plugin.module.__file__)
        module.covenant_rules_sector = hookimpl(lambda: plugin.author)
        monkeypatch.setitem(sys.modules, "works", module)
        claim = Claim("works", "works", plugin.sector.origin)
        return cr.Registry((*cr.Registry.of().plugins, claim.plugin()))

    return registry_with


def told(bloc):
    return [one.values["names"].en for one in bloc.warnings if one.code == "W206"]


@pytest.mark.parametrize(("change", "name"), TOLD.items())
def test_a_change_in_use_is_told_once(release, install, change, name):
    registry = install(release(REFUSED[change][0]))

    for signer in ("A", "A", "B"):  # later loads share the work of the first
        bloc = opened(signed_bloc, registry, signer=signer)
        assert told(bloc) == [name]
        assert {error.code for error in bloc.refusals} == ({"E200"} if "bare name" in change else set())


@pytest.mark.parametrize("edits", NO_CHANGE.values(), ids=NO_CHANGE)
def test_what_keeps_the_meaning_is_not_told(release, install, edits):
    assert told(signed_bloc(install(release(edits)))) == []


def test_a_condition_is_told_only_where_it_is_used(release, install):
    registry = install(release({">= 50": ">= 60"}))
    bloc = signed_bloc(registry)
    when = [{"holds": "works.fair"}]
    flag = {"id": "flag", "title": "Flag", "when": when, "quota": {"at_most": "none"}}
    awards = {"covenant": "case", "compare": "exact", "awards": [flag]}

    with_awards = cr.load(cr.definition(bloc)["covenant"], awards=awards, registry=registry)

    assert told(bloc) == []
    assert told(with_awards) == ["works.fair"]


def test_a_scorecard_is_told(release, install):
    kit.commit(release({"# more": SCORECARD}))
    registry = install(release({"# more": SCORECARD.replace("61", "62")}))

    bloc = cr.load(registry.ready("works.card", "scorecard"), registry=registry)

    assert told(bloc) == ["works.card"]


def test_a_warned_year_is_scored_and_recorded(release, install):
    registry = install(release(FORMULA | {"target=48": "target=52"}))
    bloc = signed_bloc(registry)

    verified = cr.verify(cr.record(bloc, registry=registry), registry=registry).standings

    assert told(bloc) == ["works.factory, works.ladder@1"]
    assert verified["a"].total == 30  # two ladders give half, and the slot nothing
    assert told(verified.bloc) == []
    with undoing(["result-meets-equal-target"]):
        assert told(signed_bloc(registry)) == []


@pytest.mark.parametrize("spoil", [commit_as_0_7_did, lambda plugin: plugin.file.unlink()], ids=["of 0.7", "absent"])
def test_nothing_is_told_without_published_meanings(release, install, spoil):
    spoil(release({}))

    assert told(signed_bloc(install(release(FORMULA)))) == []


@pytest.mark.parametrize("text", ["<<<<<<< HEAD", "", "[1]"])
def test_a_damaged_file_hides_no_change(release, install, text):
    plugin = release(FORMULA)
    plugin.file.write_text(text)

    (names,) = told(signed_bloc(install(plugin)))

    assert "works.ladder@1" in names
    with pytest.raises(ConformanceFailure, match="cannot be read as JSON"):
        kit.commit(plugin)
    assert plugin.file.read_text() == text


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_loading_and_the_kit_read_a_file_that_windows_saved(release, install, encoding):
    plugin = release(FORMULA, "0.2")
    plugin.file.write_text(plugin.file.read_text(), encoding=encoding)

    assert told(signed_bloc(install(plugin))) == ["works.ladder@1"]
    assert kit.commit(plugin) == ["works.ladder@1"]


@pytest.mark.parametrize("entry", [None, {}, "text", {"fingerprint": "", "limits": 3}])
def test_a_damaged_entry_locks_no_year(release, install, entry):
    plugin = release({})
    plugin.file.write_text(json.dumps(plugin.committed | {PUBLISHED + "works.share": entry}))

    assert told(signed_bloc(install(plugin))) == ["works.share"]


def test_a_file_without_scales_still_holds(release, install):
    plugin = release(REFUSED["the scale in a title"][0])
    plugin.file.write_text(plugin.file.read_text().replace(', "scale": 1', ""))

    assert told(signed_bloc(install(plugin))) == []


def test_a_running_process_keeps_the_file_that_it_imported(release, install):
    running = release({})
    signed_bloc(install(running))
    kit.commit(release(FORMULA, "0.2"))

    assert told(signed_bloc(install(running), signer="B")) == []


def test_a_commit_names_what_it_overwrites(release):
    plugin = release(FORMULA | {"sector.quota": "# "}, "0.2")

    assert kit.commit(plugin) == ["use: works.few", "works.ladder@1"]
    assert kit.commit(plugin) == []
