"""A rule is scored as it was given, whatever else is installed and however its text was loaded."""

import importlib
import sys

import pytest
from covenant_rules_police import covenant_rules_sector

import covenant_rules as cr
from covenant_rules import model

TEXT = """\
from typing import Annotated
from covenant_rules.plugin import Number, Points, Quantity, Sector
sector = Sector("{sector}", vi="Riêng", en="Own", api=1)
@sector.rule(vi="Quy tắc", en="Rule")
def {name}(x: Annotated[Number, Quantity("count", low=0, high=20)], /, *, points: Points) -> Points:
    return {body}
"""
# In decimals 1 // 0.1 is 10, and in floats 9.
TENTHS = "points * min(x, 1 // 0.1) / 10"
HALF = "points if x == 0 else points / 2"


def text_of(body, sector="own", name="rule"):
    return TEXT.format(sector=sector, name=name, body=body)


@pytest.fixture
def imported(tmp_path, monkeypatch):
    """Return a function that writes a module and imports it afresh."""
    monkeypatch.syspath_prepend(str(tmp_path))
    monkeypatch.setattr(sys, "dont_write_bytecode", True)
    names = set()

    def write(text, name="hosted"):
        (tmp_path / f"{name}.py").write_text(text, encoding="utf-8")
        names.add(name)
        sys.modules.pop(name, None)
        importlib.invalidate_caches()
        return importlib.import_module(name)

    yield write
    for name in names:
        del sys.modules[name]


def scored(rule, x, **options):
    return cr.evaluate(cr.Criterion("1", "Tiêu chí", 10, rule=rule), {"x": x}, **options)


def codes(result):
    return [warning.code for warning in result.warnings]


def covenant_of(*rules, evidence="x"):
    criteria = [
        cr.Criterion(f"1.{number}", "Tiêu chí", 10, rule=rule, from_={evidence: "x"})
        for number, rule in enumerate(rules, start=1)
    ]
    return model.Covenant(
        "k", "2026", "Khối", contents=[model.Content("1", "Nhiệm vụ", 10 * len(rules), criteria)],
        measures={"x": model.Measure("Số vụ", "count", low=0, high=20)}, when_missing="pending", **model.USUAL,
    )  # fmt: skip


@pytest.mark.parametrize("name", ["no_hot_spots", "not_installed"])
def test_a_function_is_not_replaced_by_an_installed_sector_of_its_name(imported, name):
    module = imported(text_of(HALF, "police", name))
    as_rule = cr.Registry.of(module.sector)[f"police.{name}"]

    assert scored(getattr(module, name), 1).points == 5
    assert scored(as_rule, 1).points == 5


def test_a_namesake_is_recorded_with_its_own_sector(imported):
    module = imported(text_of(HALF, "police", "no_hot_spots"))
    bloc = cr.load(covenant_of(module.no_hot_spots), reports=[{"unit": "a", "x": 1}])
    own = cr.Registry.discover(module.sector)

    assert cr.record(bloc) == cr.record(bloc, registry=own)
    assert cr.verify(cr.record(bloc, registry=own), registry=own).standings["a"].total == 5


def test_an_installed_function_keeps_the_origin_of_its_plugin():
    rule = cr.Registry.discover()["police.no_hot_spots"]
    assert rule.function._covenant_rules_name.sector is covenant_rules_sector()

    bloc = cr.load(covenant_of(rule.function, evidence="spots"), reports=[{"unit": "a", "x": 0}])

    assert b"covenant-rules-police" in cr.record(bloc)


def test_a_clash_that_cannot_be_settled_is_refused_by_name(imported):
    first = imported(text_of(HALF))
    second = imported(text_of(TENTHS), "hosted_too")
    core = imported(text_of(HALF, "core", "percentage"), "hosted_core")

    with pytest.raises(cr.CovenantError, match=r"P149.*own\.rule"):
        cr.load(covenant_of(first.rule, second.rule))
    with pytest.raises(cr.CovenantError, match=r"P149.*own\.rule"):
        scored(first.rule, 1, registry=cr.Registry.of(second.sector))
    with pytest.raises(cr.CovenantError, match=r"P149.*core\.percentage"):
        scored(core.percentage, 1)


def test_the_same_text_imported_twice_is_no_clash(imported):
    first = imported(text_of(HALF))
    second = imported(text_of(HALF))

    assert scored(first.rule, 1, registry=cr.Registry.of(second.sector)).points == 5


def test_each_version_of_an_edited_file_is_scored_by_its_own_text(imported, tmp_path):
    first = imported(text_of(TENTHS))
    second = imported("# edited\n" + text_of(f"{TENTHS} / 2"))
    (tmp_path / "hosted.py").unlink()
    imported(text_of(HALF))

    results = [scored(module.rule, 10) for module in (first, second)]

    assert [(result.points, codes(result)) for result in results] == [(10, []), (5, [])]
    assert first.rule(10, points=10) == 10


def test_a_rule_without_source_runs_with_one_warning():
    names = {"__name__": "stored"}
    exec(text_of(HALF), names)

    result = scored(names["rule"], 1)

    assert (result.points, codes(result)) == (5, ["W358"])


@pytest.mark.parametrize("clock", ["date.today().year", "datetime.now().year", "int(time.time() > 0)"])
def test_a_rule_without_branches_that_reads_the_clock_is_refused(imported, clock):
    imports = "import time\nfrom datetime import date, datetime\n"
    module = imported(imports + text_of(f"points * x / 20 * min({clock}, 1)"))

    with pytest.raises(cr.SpecError, match="E357"):
        scored(module.rule, 10)


def test_a_time_of_day_that_is_written_out_is_no_clock(imported):
    module = imported("import datetime\n" + text_of("points * x / 20 * datetime.time(1, 30).hour"))

    assert scored(module.rule, 10).points == 5


def test_a_refusal_names_the_missing_source():
    names = {"__name__": "stored"}
    exec(text_of("points * {0: 1}.get(x, 0)"), names)

    with pytest.raises(cr.CovenantError, match="source file"):
        scored(names["rule"], 1)


def test_a_helper_whose_file_has_changed_is_named(imported, tmp_path):
    imported("def tenths(x):\n    return min(x, 1 // 0.1)\n", "hosted_helpers")
    module = imported("from hosted_helpers import tenths\n" + text_of("points * tenths(x) / 10"))
    (tmp_path / "hosted_helpers.py").write_text("", encoding="utf-8")

    (warning,) = scored(module.rule, 10).warnings

    assert (warning.code, "`tenths`" in warning.message("en")) == ("W358", True)


def test_a_registry_lists_and_finds_its_rules():
    registry = cr.Registry.of()

    assert list(registry) == list(registry.rules)
    assert "core.percentage@1" in registry
    assert "core.nothing" not in registry
    assert 5 not in registry
