"""Each change to a published plugin is refused by the kit, warned of on loading, or leaves a signed year alone."""

import json
import runpy
from types import SimpleNamespace

import pytest

import covenant_rules as cr
from covenant_rules.rules.registry import ALLOWED_PLUGINS_VARIABLE
from covenant_rules.rules.rule import Origin
from covenant_rules.rules.sector import load_sector
from covenant_rules.testing import ConformanceFailure, kit
from covenant_rules.testing.ready_fingerprints import fingerprints_of
from covenant_rules.testing.subject import LAST_CHECK, TestedSector, fingerprints
from covenant_rules.testing.worked_cases import COVENANT

FIRST = """
from datetime import date
from typing import Annotated, Literal
from covenant_rules.plugin import Citation, Number, Points, Quantity, Sector

sector = Sector("works", vi="Nhà máy", en="Works")
LAW = Citation("Quy chế mẫu", "Điều 4", read="text")
Share = Annotated[Number, Quantity("percent", low=0, high=200)]

@sector.rule(vi="Bậc", en="Ladder")
def ladder(source: Share, /, *, below: Literal["half", "none"] = "half", points: Points) -> Points:
    if source >= 20:
        return points
    return points / 2 if below == "half" else 0

@sector.rule(vi="Nhân", en="Times", formerly=["works.product"])
def times(value: Share, /, *, factor: Share) -> Share:
    return min(value * factor, 200)

share = sector.measure("share", Quantity("percent", low=0, high=100), vi="Tỷ lệ", en="Share", merge="mean")
sector.measure("grade", Quantity("level", names=["own", "world"]), vi="Mức", en="Grade")
twice = sector.measure(
    "twice", Quantity("percent"), vi="Gấp đôi", en="Twice", rule=times, with_={"factor": 2}, from_={"value": share}
)
sector.criterion(
    "training", vi="Đào tạo", en="Training", source=LAW, lines=[{"award": "works.ladder", "from": {"source": share}}]
)
capital = sector.criterion(
    "capital", vi="Vốn", en="Capital", source=LAW, indicator={"figure": twice, "better": "higher", "target": 45}
)
sector.criterion(
    "plan", vi="Kế hoạch", en="Plan", source=LAW, defaults={"target": 24},
    lines=[{"award": "core.target_met", "with": {"target": "$target", "better": "higher"}, "from": {"actual": share}}],
)
sector.condition("fair", vi="Khá", en="Fair", source=LAW, when=[{"points": ">= 50"}])
sector.quota("few", vi="Ít", en="Few", source=LAW, limit={"at_most": 3})
sector.profile("factory", vi="Xưởng", en="Factory", slots=[capital.filling(target=48)])
# more
"""
SECOND_EDITION = {
    "# more": """
@sector.rule(vi="Bậc", en="Steps", edition=2)
def ladder(source: Share, /, *, points: Points) -> Points:
    return points if source >= 30 else 0
"""
}
PINNED = {'"award": "works.ladder"': '"award": "works.ladder@1"'}
RENAMED = {"def ladder": "def stairs", '"award": "works.ladder"': '"award": stairs'}
FORMERLY = {'en="Ladder"': 'en="Ladder", formerly=["works.ladder"]'}
NEW_MEASURE = {"# more": 'sector.measure("staff", Quantity("count"), vi="Người", en="Staff")'}
LATE_INDICATOR = {'en="Plan",': 'en="Plan", indicator={"figure": twice, "better": "lower"},'}

REFUSED = {
    "a formula": ({">= 20": ">= 30"}, "`works.ladder@1` changed"),
    "the limits of a rule": ({"high=200": "high=300"}, "`works.ladder@1` changed"),
    "a default choice": ({'] = "half"': '] = "none"'}, "`works.ladder@1` changed"),
    "an edition in place of the first": ({'en="Ladder"': 'en="Ladder", edition=2'}, "`works.ladder@1` is gone"),
    "an edition under a bare name": (SECOND_EDITION, 'write "works.ladder@1"'),
    "a rule's name": (RENAMED, "`works.ladder@1` is gone"),
    "a formula behind a new name": (RENAMED | FORMERLY | {">= 20": ">= 30"}, "`works.ladder@1` changed"),
    "a former name": ({', formerly=["works.product"]': ""}, "`works.product@1` is gone"),
    "a measure's name": ({'"grade"': '"rank"'}, "`works.grade` is gone"),
    "a unit": ({'"share", Quantity("percent"': '"share", Quantity("count"'}, "`works.share` changed"),
    "narrower limits": ({"high=100": "high=20"}, "`works.share` has narrower limits"),
    "a figure below zero": ({"low=0, high=100": "low=-5, high=100"}, "`works.share` no longer starts at 0"),
    "the order of levels": ({'"own", "world"': '"world", "own"'}, "`works.grade` changed"),
    "the scale in a title": ({'vi="Tỷ lệ"': 'vi="Thu (triệu đồng)"'}, "`works.share` states another scale"),
    "merging": ({'"mean"': '"maximum"'}, "`works.share` changed"),
    "a computed measure": ({'"factor": 2': '"factor": 1'}, "`works.twice` changed"),
    "the figure of a line": ({'"source": share': '"source": twice'}, "`use: works.training` changed"),
    "a default setting": ({'"target": 24': '"target": 26'}, "`use: works.plan` changed"),
    "an indicator": ({'"target": 45': '"target": 55'}, "`indicator: works.capital` changed"),
    "a late indicator": (LATE_INDICATOR, "`indicator: works.plan` is new"),
    "a criterion's name": ({'"training"': '"school"'}, "`use: works.training` is gone"),
    "a condition": ({">= 50": ">= 60"}, "`use: works.fair` changed"),
    "a quota": ({'"at_most": 3': '"at_most": 2'}, "`use: works.few` changed"),
    "a profile": ({"target=48": "target=52"}, "`profile: works.factory` changed"),
    "a deleted profile": ({"sector.profile": "# "}, "`profile: works.factory` is gone"),
}
NO_CHANGE = {
    "titles": {'en="Capital"': 'en="Funds"', 'en="Share"': 'en="Rate"', 'en="Ladder"': 'en="Steps"'},
    "a source": {"Điều 4": "Điều 5"},
    "retiring": {'read="text"': 'read="text", until=date(2026, 12, 31)'},
    "wider limits": {"high=100": "high=150"},
    "the order of keys": {'"figure": twice, "better": "higher"': '"better": "higher", "figure": twice'},
    "pinning": PINNED,
    "a function for its name": {'"award": "works.ladder"': '"award": ladder'},
    "renaming with formerly": RENAMED | FORMERLY,
    "renaming the rule of a measure": {
        "def times": "def scaled",
        "rule=times": "rule=scaled",
        '"works.product"': '"works.product", "works.times"',
    },
}
# A share of 25 % meets 20 and 24, and twice as much meets 45 and 48: five criteria of 10 points.
SIGNED_TOTAL = 50


@pytest.fixture
def release(tmp_path, monkeypatch):
    """Return a function that makes a version of the plugin; all share one `fingerprints.json`."""
    monkeypatch.setenv(ALLOWED_PLUGINS_VARIABLE, "works")

    def with_edits(edits, version="1.1"):
        source = FIRST
        for old, new in edits.items():
            assert source.count(old) == 1, old
            source = source.replace(old, new)
        file = tmp_path / f"works_{len(list(tmp_path.iterdir()))}.py"
        file.write_text(source, encoding="utf-8")
        author = runpy.run_path(str(file))["sector"]
        sector = load_sector(author, Origin("works", version))
        return TestedSector("works", author, sector, SimpleNamespace(__file__=file), installed=True)

    kit.commit(with_edits({}, "1.0"))
    return with_edits


def commit_as_0_7_did(plugin):
    marks = fingerprints(plugin.sector)
    for ready in plugin.sector.ready.values():
        marks |= fingerprints_of(ready, plugin.sector)
    plugin.file.write_text(json.dumps({**marks, "works.visits@1": "fp:deleted", LAST_CHECK: "K18"}))


def objections(plugin):
    planned = [(check, checked) for check, checked in kit._binding_checks(plugin) if check.code in ("K15", "K19")]
    return "".join(kit.check_one(plugin, check, checked).message for check, checked in planned)


def signed_year(plugin, rule="works.ladder@1", signer="A"):
    """Return the total of the only unit, and the codes of the warnings that affect it."""
    bloc = signed_bloc(cr.Registry.of(plugin.author), rule, signer)
    return cr.score(bloc)["a"].total, [warning.code for warning in bloc.warnings if warning.affects_results]


def signed_bloc(registry, rule="works.ladder@1", signer="A"):
    ways = [
        {"rule": rule, "from": {"source": "works.share"}},
        {"use": "works.training"},
        {"use": "works.capital"},
        {"use": "works.plan"},
        {"registered": {"unfilled": "pending"}},
    ]
    criteria = [{"id": f"1.{number}", "title": "Task", "points": 10, **way} for number, way in enumerate(ways, 1)]
    return cr.load(
        {
            **COVENANT,
            "year": {"from": "2026-01-01", "to": "2026-12-31"},
            "contents": [{"id": "1", "title": "Tasks", "points": 50, "criteria": criteria}],
        },
        registrations={"covenant": "case", "units": [{"unit": "a", "title": signer, "profile": "works.factory"}]},
        reports=[{"unit": "a", "works.share": 25}],
        registry=registry,
    )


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
def test_a_new_edition_leaves_a_pinned_name_alone_and_warns_of_a_bare_one(release, commit):
    commit(release({}))
    assert "`use: works.training`" in objections(release(SECOND_EDITION))
    second = release(SECOND_EDITION | PINNED)
    kit.commit(second)

    assert objections(second) == ""
    assert signed_year(release({}), "works.ladder") == (SIGNED_TOTAL, [])
    assert signed_year(second, "works.ladder@1") == (SIGNED_TOTAL, [])
    assert signed_year(second, "works.ladder@2") == (SIGNED_TOTAL - 10, [])
    for signer in ("A", "B"):  # the second shares the formulas of the first
        assert signed_year(second, "works.ladder", signer) == (SIGNED_TOTAL - 10, ["W205"])
    assert "`works.ladder@1` changed" in objections(release(SECOND_EDITION | PINNED | {">= 20": ">= 21"}))


def test_a_bare_name_in_a_criterion_is_told_to_its_users_and_its_author(release):
    second = release(SECOND_EDITION, "0.2")
    kit.commit(second)

    assert signed_year(second) == (SIGNED_TOTAL - 10, ["W205"])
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
