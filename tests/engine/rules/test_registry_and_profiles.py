"""Plugins as installed packages: a faulty one has a status and a reason, and harms nobody."""

import sys
import time
from concurrent.futures import ThreadPoolExecutor
from fractions import Fraction

import pytest
from tests.support.folders import load_bloc

from covenant_rules._common.diagnostics import PluginError, SpecError, UnknownRuleError
from covenant_rules._engine.rules.loading import PluginStatus
from covenant_rules._engine.rules.registry import ALLOWED_PLUGINS_VARIABLE, STRICT_VARIABLE, Registry
from covenant_rules._office.cli import run
from covenant_rules.plugin import Points, Sector

HEALTHY = """
from covenant_rules._office.cli import run
from covenant_rules.plugin import Points, Sector, hookimpl

{id} = Sector("{id}", vi="Khỏe", en="Healthy", api=1)

@{id}.rule(vi="Đủ", en="Full")
def full(*, points: Points) -> Points:
    "Give all."
    return points

@hookimpl
def covenant_rules_sector() -> Sector:
    return {id}
"""


def plugin(sector, registry=None):
    """Return the only plugin of *sector*."""
    (found,) = [p for p in (registry or Registry.discover()).plugins if p.sector == sector]
    return found


FAULTS = {
    "import error": ("import no_such_module_zz", "P143", "ModuleNotFoundError: No module named 'no_such_module_zz'"),
    "syntax error": ("def (", "P143", "SyntaxError"),
    "exit at import": ("import sys; sys.exit(3)", "P143", "SystemExit: 3"),
    "hook raises": (HEALTHY.replace("return {id}", "raise OSError('disk is full')"), "P143", "OSError: disk is full"),
    "hook exits": (HEALTHY.replace("return {id}", "raise SystemExit"), "P143", "SystemExit"),
    "unknown hook argument": (
        HEALTHY.replace("covenant_rules_sector()", "covenant_rules_sector(wish)"),
        "P143",
        "wish",
    ),
    "wrong type": (HEALTHY.replace("return {id}", "return 'wards'"), "P144", "`str`"),
    "no hook": ("x = 1", "P144", "`@hookimpl`"),
    "another id": (HEALTHY.replace('Sector("{id}"', 'Sector("{id}_other"'), "P146", "`{id}_other`"),
    "rule cannot be read": (HEALTHY.replace("return points", "return len(points)"), "P122", "`len()`"),
    "rule breaks its promise": (HEALTHY.replace("return points", "return points * 2"), "P104", "`points`"),
    "rule exits while it is read": (HEALTHY.replace("return points", "raise SystemExit(5)"), "P143", "SystemExit: 5"),
}


@pytest.mark.parametrize("name", FAULTS)
def test_a_faulty_plugin_is_named_with_its_own_error(name, install):
    """Whatever a plugin does wrong, its status is `failed`, and the reason names the very fault."""
    source, code, said = FAULTS[name]
    install("wards", source.replace("{id}", "wards"))
    found = plugin("wards")
    assert found.status is PluginStatus.FAILED
    assert [r.code for r in found.reasons] == [code]
    for language in ("vi", "en"):
        assert said.replace("{id}", "wards") in found.reasons[0].message(language)
    assert (found.origin.package, found.origin.version) == ("covenant-rules-wards", "1.0")


def in_a_thread(work, *arguments):
    with ThreadPoolExecutor(1) as pool:
        return pool.submit(work, *arguments).result()


def test_a_program_that_is_its_own_plugin_loads_off_the_main_thread(install):
    asks = "\nimport covenant_rules as cr\nLOADED = cr.Registry.discover().sector('wards')\n"
    install("wards", HEALTHY.format(id="wards") + asks, module="zz_host")

    assert in_a_thread(__import__, "zz_host").LOADED.id == "wards"


def test_an_error_that_cannot_be_told_is_named_by_its_kind(install):
    """The text of an error is code of the plugin as well, and may fail."""
    install("wards", "class Odd(Exception):\n    def __str__(self): return self.args[0]\nraise Odd")
    assert [(r.code, r.values["error"].en) for r in plugin("wards").reasons] == [("P143", "Odd")]


def test_a_plugin_that_prints_stays_off_the_results(install, capsys):
    """On the command line stdout has the results alone; what a plugin prints goes to stderr."""
    install("wards", "print('hello from wards')\n" + HEALTHY.format(id="wards"))
    assert run(["rules", "--lang", "en"]) == 0
    printed = capsys.readouterr()
    assert "hello from wards" in printed.err
    assert "hello from wards" not in printed.out


def test_loading_leaves_stdout_and_stderr_to_the_program(install):
    """Threads that load at the same time find the program's own streams, during and after it."""
    install("wards", "import time\ntime.sleep(0.2)\n" + HEALTHY.format(id="wards"), module="zz_slow")
    own = sys.stdout, sys.stderr
    with ThreadPoolExecutor(2) as pool:
        loading = [pool.submit(Registry.discover) for _ in range(4)]
        while not all(one.done() for one in loading):
            assert (sys.stdout, sys.stderr) == own
            time.sleep(0.01)
    assert (sys.stdout, sys.stderr) == own


PARKS = """
from typing import Annotated
from covenant_rules.plugin import Number, Points, Quantity, Sector, hookimpl

parks = Sector("parks", vi="Công viên", en="Parks", api=1)

@parks.rule(vi="Cây", en="Trees", formerly=["parks.bushes"])
def trees(planted: Annotated[Number, Quantity("count", low=0, high=9)], /, *, points: Points) -> Points:
    "In proportion to nine trees."
    return points * planted / 9

@hookimpl
def covenant_rules_sector() -> Sector:
    return parks
"""
ALLEYS = """
from covenant_rules.plugin import Quantity, Sector, hookimpl
from covenant_rules._engine.rules.core import core
from {parks} import parks, trees

alleys = Sector("alleys", vi="Ngõ", en="Alleys", api=1)
{line}

@hookimpl
def covenant_rules_sector() -> Sector:
    return alleys
"""
# What a package declares, and whose sector it may not.
DECLARED = {
    "a later edition": ("parks.rule(vi='Cây', en='Trees', edition=2)(trees)", "parks"),
    "a measure": ("parks.measure('n', Quantity('count'), vi='Số', en='Number')", "parks"),
    "a profile": ("parks.profile('ward', vi='Phường', en='Ward', slots=[])", "parks"),
    "a rule of core": ("core.rule(vi='Đủ', en='Full', edition=9)(trees)", "core"),
    "its own rule": ("alleys.rule(vi='Cây', en='Trees', formerly=['parks.bushes'])(trees)", None),
}


@pytest.mark.parametrize("first", ["alleys", "parks"])
@pytest.mark.parametrize("shared", ["zz_", "zz_vn."])  # packages of their own, or in one namespace
@pytest.mark.parametrize("name", DECLARED)
def test_a_sector_belongs_to_its_package(name, shared, first, install):
    """A package that declares anything on another's sector is refused and named, whichever is loaded first, and
    the sector stays whole; its functions may be declared again as rules of one's own."""
    line, owner = DECLARED[name]
    for sector, text in {"parks": PARKS, "alleys": ALLEYS}.items():
        source = text.replace("{parks}", f"{shared}parks").replace("{line}", line)
        install(sector, source, module=f"{shared}{sector}")
    registry = Registry.discover()
    registry.sector(first)
    reasons = plugin("alleys", registry).reasons
    assert [(r.code, r.values["module"].en, r.values["sector"].en) for r in reasons] == (
        [("P147", f"{shared}alleys", owner)] if owner else []
    )
    parks = registry.sector("parks")
    assert (set(parks.editions), {*parks.measures, *parks.profiles}) == ({"parks.trees@1"}, set())
    for rule in ("parks.trees", "parks.bushes", *(["alleys.trees"] if owner is None else [])):
        assert registry[rule].points(3, points=9) == 3  # 9 × 3 / 9
    assert registry["parks.bushes"].origin.package == "covenant-rules-parks"
    assert registry["core.full"].edition == 1


def test_a_sector_is_imported_when_it_is_named(install):
    """A registry imports no plugin that nothing asks for, and reads the same one once in a process."""
    install("parks", HEALTHY.format(id="parks"))
    install("wards", HEALTHY.format(id="wards"))
    first = Registry.discover()
    assert {"zz_parks_plugin", "zz_wards_plugin"}.isdisjoint(sys.modules)
    assert first["parks.full"].points(points=2) == 2
    assert "zz_parks_plugin" in sys.modules
    assert "zz_wards_plugin" not in sys.modules
    assert Registry.discover()["parks.full"] is first["parks.full"]


def test_another_api_is_incompatible(install):
    """A sector that speaks another API says which side to upgrade, and is not loaded."""
    install("wards", HEALTHY.format(id="wards").replace("api=1", "api=99"))
    found = plugin("wards")
    assert found.status is PluginStatus.INCOMPATIBLE
    assert found.reasons[0].code == "P145"
    assert "uses API 99, but this engine uses 1" in found.reasons[0].message("en")


def test_two_packages_that_claim_one_sector(install):
    """Neither of two claimants wins by luck, and both are named."""
    install("wards", HEALTHY.format(id="wards"), package="first", module="zz_first")
    install("wards", HEALTHY.format(id="wards"), package="second", module="zz_second")
    registry = Registry.discover()
    claims = [p for p in registry.plugins if p.sector == "wards"]
    assert [c.status for c in claims] == [PluginStatus.CONFLICTING] * 2
    assert all("first, second" in c.reasons[0].message("en") for c in claims)
    assert "wards" not in registry.sectors
    assert "zz_first" not in sys.modules


def test_core_cannot_be_claimed(install):
    """`core` is the engine's own: a claimant is refused, not imported, and core is as before."""
    install("core", HEALTHY.format(id="core"))
    registry = Registry.discover()
    own, claimant = (p for p in registry.plugins if p.sector == "core")
    assert (own.status, claimant.status) == (PluginStatus.LOADED, PluginStatus.CONFLICTING)
    assert "covenant-rules, covenant-rules-core" in claimant.reasons[0].message("en")
    assert "zz_core_plugin" not in sys.modules
    assert registry["core.per_case"].points(3, each="0.5") == Fraction(3, 2)
    with pytest.raises(UnknownRuleError) as caught:
        registry["core.per_cas"]
    assert caught.value.diagnostics[0].code == "E204"


@pytest.mark.parametrize(
    ("name", "code", "suggestion"),
    [
        ("courts.resolution", "E207", None),  # sounds like `core.reduction`
        ("districts.poverty_reduction", "E207", None),
        ("oversight.none_allowed", "E207", None),  # `core` has a rule of this name, and is not meant
        ("cor.banded", "E204", "core.banded"),
    ],
)
def test_a_missing_sector_is_no_misspelling(name, code, suggestion):
    """A rule of a sector that is not installed is never taken for a rule of another that sounds like it."""
    with pytest.raises(UnknownRuleError) as caught:
        Registry.of()[name]
    (found,) = caught.value.diagnostics
    assert (found.code, found.suggestion) == (code, suggestion)


def test_broken_metadata(install):
    """A package whose metadata is gone is named by its entry point, and stops nothing."""
    for name in ("one", "two"):
        install("wards", "x = 1", package=name, module=f"zz_{name}", metadata=False)
    found = [p for p in Registry.discover().plugins if p.sector == "wards"]
    assert {p.origin.package for p in found} <= {"zz_one", "zz_two"}
    assert all(p.status is not PluginStatus.LOADED for p in found)


def test_two_spellings_of_a_package_are_one_beside_a_broken_package(install):
    install("other", "", points="[console_scripts]\nno entry point\n")
    for package in ("My_Plug", "my.plug"):
        install("wards", HEALTHY.format(id="wards"), package=package)

    assert Registry.discover().sector("wards") is not None


SHEET = """
contents:
  - id: "1"
    title: {vi: Một, en: One}
    points: 10
    criteria:
      - {id: "1.1", title: {vi: Một, en: One}, points: 10, rule: RULE}
"""
UNITS = "units: [{unit: a, title: {vi: A, en: A}}]"


def test_a_healthy_neighbour_scores_as_before(install, tmp_path):
    """A plugin beside a broken one is loaded, and its points are the same."""
    import covenant_rules as cr

    install("parks", HEALTHY.format(id="parks"))

    def total():
        bloc = load_bloc(tmp_path / "bloc", SHEET.replace("RULE", "parks.full"), UNITS, registry=Registry.discover())
        return cr.score(bloc)["a"].card.total.exact

    before = total()
    install("wards", "raise RuntimeError('no')")
    registry = Registry.discover()
    assert plugin("parks", registry).status is PluginStatus.LOADED
    assert plugin("parks", registry).rules == 1
    assert plugin("wards", registry).status is PluginStatus.FAILED
    assert (before, total()) == (10, 10)


def test_a_sheet_that_needs_a_failed_plugin(install, tmp_path):
    """Such a sheet is refused at the rule; plugin and original error are named in both languages."""
    install("wards", "import no_such_module_zz")
    with pytest.raises(SpecError) as caught:
        load_bloc(tmp_path / "bloc", SHEET.replace("RULE", "wards.full"), UNITS, registry=Registry.discover())
    (found,) = caught.value.diagnostics
    span = found.span
    assert found.code == "E205"
    assert span.text[span.column - 1 :][: span.length] == "wards.full"
    for language in ("vi", "en"):
        assert "`covenant-rules-wards`" in found.message(language)
        assert "No module named 'no_such_module_zz'" in found.message(language)
    assert "cannot be loaded" not in found.message("vi")


def test_allow_list(install, monkeypatch):
    """With COVENANT_RULES_PLUGINS only the named sectors are imported, the others are `disabled`."""
    install("parks", HEALTHY.format(id="parks"))
    install("wards", "raise RuntimeError('no')")
    monkeypatch.setenv(ALLOWED_PLUGINS_VARIABLE, " parks , ")
    registry = Registry.discover(strict=True)
    assert plugin("parks", registry).status is PluginStatus.LOADED
    assert plugin("wards", registry).status is PluginStatus.DISABLED
    assert "COVENANT_RULES_PLUGINS" in plugin("wards", registry).reasons[0].help("vi")
    assert "core" in registry.sectors
    monkeypatch.setenv(ALLOWED_PLUGINS_VARIABLE, "")
    assert plugin("parks").status is PluginStatus.DISABLED


@pytest.mark.parametrize("by", ["argument", "environment"])
def test_strict_mode_raises_all_reasons(by, install, monkeypatch):
    """In strict mode every plugin that was not loaded is an error, all of them told at once."""
    install("parks", "import no_such_module_zz")
    install("wards", HEALTHY.format(id="wards").replace("api=1", "api=99"))
    if by == "environment":
        monkeypatch.setenv(STRICT_VARIABLE, "1")
    with pytest.raises(PluginError) as caught:
        Registry.discover(strict=True if by == "argument" else None)
    assert {"P143", "P145"} <= {d.code for d in caught.value.diagnostics}
    assert plugin("parks", Registry.discover(strict=False)).status is PluginStatus.FAILED


def ward_profiles(*slots, beside=()):
    """Return a registry with a sector whose profile `ward` fills the given slots, and the sectors *beside* it."""
    sector = Sector("wards", vi="Phường", en="Wards", api=1)

    @sector.rule(vi="Nửa", en="Half", formerly=("wards.part",))
    def half(*, points: Points) -> Points:
        return points / 2

    sector.profile("ward", vi="Phường", en="Ward", slots=slots)
    return Registry.of(sector, *beside)


SLOTS = """
contents:
  - id: "1"
    title: {vi: Một, en: One}
    points: 30
    criteria:
      - {id: "1.1", title: {vi: Ô một, en: Slot one}, points: 10, registered: {unfilled: zero}}
      - {id: "1.2", title: {vi: Ô hai, en: Slot two}, points: 20, registered: {unfilled: zero}}
"""
WARD = "units: [{unit: a, title: {vi: A, en: A}, profile: ward SLOTS}]"
HALF = {"title": {"vi": "Nửa", "en": "Half"}, "rule": "wards.half"}
ALL = {"lines": [{"award": "core.full", "when_missing": "zero"}]}


def totals(folder, registry, more=""):
    """Return total and criteria of a unit that signs the profile `ward`."""
    import covenant_rules as cr

    card = cr.score(load_bloc(folder, SLOTS, WARD.replace("SLOTS", more), registry=registry))["a"].card
    return card, [card.criteria[c].points.exact for c in ("1.1", "1.2")]


def test_a_profile_fills_the_slots_in_order(tmp_path):
    """The first ready registration fills the first slot of the sheet, the second the second."""
    card, points = totals(tmp_path, ward_profiles(HALF, ALL))
    assert points == [5, 20]
    assert next(card.filled.criteria).title.vi == "Nửa"


def test_what_a_unit_writes_goes_before_its_profile(tmp_path):
    """A slot that the unit fills itself replaces that of the profile; slots beyond it stay unfilled."""
    own = ', slots: {"1.1": {rule: core.full}}'
    assert totals(tmp_path, ward_profiles(HALF), own)[1] == [10, 0]


def refused(folder, registry):
    """Return the diagnostics with which the bloc is refused."""
    with pytest.raises(SpecError) as caught:
        load_bloc(folder, SLOTS, WARD.replace("SLOTS", ""), registry=registry)
    return caught.value.diagnostics


def test_a_profile_of_two_sectors(tmp_path):
    """Where two sectors call a profile by one name, the unit says whose it means; neither replaces the other."""
    other = Sector("alleys", vi="Ngõ", en="Alleys", api=1)
    other.profile("ward", vi="Phường", en="Ward", slots=[ALL])
    (found,) = refused(tmp_path, ward_profiles(HALF, beside=[other]))
    assert (found.code, found.values["profiles"].en) == ("E406", "alleys.ward, wards.ward")


def test_an_unknown_profile(tmp_path):
    """A profile that no sector has is refused, and the known ones are named."""
    sector = Sector("wards", vi="Phường", en="Wards", api=1)
    sector.profile("wart", vi="Phường", en="Ward", slots=[])
    (found,) = refused(tmp_path, Registry.of(sector))
    assert (found.code, found.suggestion) == ("E406", "wart")


def test_a_profile_with_too_many_slots(tmp_path):
    """A profile for three slots does not fit a sheet with two."""
    (found,) = refused(tmp_path, ward_profiles(HALF, HALF, HALF))
    assert found.code == "E407"
    assert "has 3 criteria, the covenant only 2" in found.message("en")


def test_a_fault_inside_a_profile_is_told_at_the_unit(tmp_path):
    """What is wrong in a profile has no line of its own, so it is told where the unit names it."""
    found = refused(tmp_path, ward_profiles({"rule": "wards.hal"}))[0]
    span = found.span
    assert (found.code, found.suggestion) == ("E204", "wards.half")
    assert span.text[span.column - 1 :][: span.length] == "ward"


def test_a_former_name_is_a_warning(tmp_path):
    """A rule under its former id works, with the new name in a warning."""
    bloc = load_bloc(tmp_path, SHEET.replace("RULE", "wards.part"), UNITS, registry=ward_profiles())
    (found,) = [w for w in bloc.warnings if w.code == "W204"]
    assert "wards.half" in found.message("vi")


@pytest.mark.parametrize(("statement", "code"), [("limit = undefined", "P143"), ("Quantity('hectare')", "P131")])
def test_a_fault_at_import_is_shown_at_its_line(install, capsys, statement, code):
    install("wards", f"from covenant_rules.plugin import Quantity\n{statement}\n")

    (reason,) = plugin("wards").reasons

    assert (reason.code, reason.span.line, reason.span.text) == (code, 2, statement)
    assert run(["plugins", "doctor", "wards"]) == 1
    assert f"places: {reason.span.file}:2:" in capsys.readouterr().out


def test_a_rule_and_a_ready_criterion_are_told_apart_by_their_keys():
    registry = Registry.discover()

    with pytest.raises(UnknownRuleError) as as_a_rule:
        registry["police.fewer_offences"]
    with pytest.raises(UnknownRuleError) as as_a_criterion:
        registry.ready("police.fall")

    assert as_a_rule.value.diagnostics[0].suggestion == "use: police.fewer_offences"
    assert as_a_criterion.value.diagnostics[0].suggestion == "rule: police.fall"
