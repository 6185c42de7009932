"""Records that releases made with a rule that they read wrongly: 80 % earned 0 of its 10 points."""

from pathlib import Path

import pytest

import covenant_rules as cr
from covenant_rules._engine.rules.published import Comparison
from covenant_rules._records.former_tracing import had_fingerprint
from covenant_rules._records.record import read
from covenant_rules._testing import checks, kit
from covenant_rules._testing.subject import ConformanceFailure, subject

HERE = Path(__file__).parent / "misread"
PLUGIN = (HERE / "wards.py.txt").read_text(encoding="utf-8")
# Without its last rule the plugin loads today, and `caught` has another formula.
LOADING = PLUGIN.replace('@wards.rule(vi="Đồng nhất", en="Identity")\n', "")
PLUGINS = {"refused": PLUGIN, "lazy": PLUGIN.replace("lazy=False", "lazy=True"), "loading": LOADING}
HAMLETS = (HERE / "hamlets.py.txt").read_text(encoding="utf-8")
RELEASES = ("dc4eef3", "1f958e1")  # the first kept no formulas in its records

pytestmark = pytest.mark.bulk


@pytest.mark.parametrize("release", RELEASES)
@pytest.mark.parametrize(
    ("plugin", "rule"), [("refused", "identity"), ("lazy", "identity"), ("lazy", "caught"), ("loading", "caught")]
)
def test_the_record_verifies_and_names_the_correction(install, plugin, rule, release):
    install("wards", PLUGINS[plugin])

    verification = cr.verify((HERE / f"{rule}-{release}.json").read_bytes())

    assert verification.standings["a"].total == 10
    warning = " ".join(found.message("en") for found in verification.warnings if found.code == "W344")
    assert f"wards.{rule}" in warning
    assert "wards.sound" not in warning
    assert "rule-equals-python" in warning


def test_verifying_leaves_the_rule_of_today_as_it_is(install):
    install("wards", LOADING)
    registry = cr.Registry.discover()

    cr.verify((HERE / "caught-1f958e1.json").read_bytes(), registry=registry)

    assert registry["wards.caught"].points(80, points=10) == 10


@pytest.mark.parametrize("release", RELEASES)
def test_a_formula_that_the_function_never_gave_is_still_an_error(install, release):
    install("wards", LOADING.replace("Exception:\n        return 0 * points", "Exception:\n        return points"))

    with pytest.raises(cr.CovenantError, match="fp:"):
        cr.verify((HERE / f"caught-{release}.json").read_bytes())


def test_a_record_of_a_missed_float_or_name_verifies_and_names_only_the_wrong_rules(install):
    """At exactly 90 % and `tốt` the release gave 0 + 0 + 18 points; right are 10 + 5 + 18."""
    install("hamlets", HAMLETS)

    verification = cr.verify((HERE / "hamlets-8a8e2ef.json").read_bytes())

    assert verification.standings["a"].total == 18
    warned = [found.values for found in verification.warnings if found.code == "W344"]
    assert {values["name"].en for values in warned} == {"rule-means-what-is-written"}
    assert {values["rule"].en for values in warned} == {"hamlets.threshold@1", "hamlets.by_name@1"}
    today = cr.Registry.discover()
    assert today["hamlets.threshold"].points(90, points=10) == 10
    assert today["hamlets.by_name"].points("tốt", points=5) == 5


def test_a_record_of_a_missed_holiday_verifies_and_names_only_that_rule(install):
    """A report came a day after a deadline on a holiday. The release gave 0 + 9 points; right are 10 + 9."""
    install("posts", (HERE / "posts.py.txt").read_text(encoding="utf-8"))

    verification = cr.verify((HERE / "posts-7a01b04.json").read_bytes())

    assert verification.standings["a"].total == 9
    warned = [found.values for found in verification.warnings if found.code == "W344"]
    named = [(values["rule"].en, values["name"].en) for values in warned]
    assert named == [("posts.on_time@1", "day-equals-its-date")]
    assert cr.Registry.discover()["posts.on_time"].points("2026-09-03", "2026-09-02", points=10) == 10


def test_the_committed_fingerprint_of_a_rule_with_int_still_holds(install):
    install("hamlets", HAMLETS)
    committed = cr.verify((HERE / "hamlets-8a8e2ef.json").read_bytes()).record.parts["rules"]
    registry = cr.Registry.discover()

    kept = [name for name, mark in committed.items() if had_fingerprint(registry[name], mark)]

    assert kept == ["hamlets.whole@1"]


QUARTERS = (HERE / "quarters.py.txt").read_text(encoding="utf-8")
DAY_RULE = """
@quarters.rule(vi="Tháng tư", en="April")
def april(day: Annotated[int, Quantity("date")], /, *, points: Points) -> Points:
    return points if str(day).startswith("2026-04") else 0

@hookimpl
"""


def test_a_record_of_levels_in_a_loop_verifies_and_shows_both_results(install):
    """Both reports were sent. The release gave 2 + 3 points; right are 10 + 3."""
    install("quarters", QUARTERS)

    verification = cr.verify((HERE / "quarters-e5aeb3f.json").read_bytes())

    assert verification.standings["a"].total == 5
    assert verification.corrections == ("rule-gets-real-values",)
    misread, today = verification.warnings
    assert (misread.code, misread.values["rule"].en) == ("W344", "quarters.all_sent@1")
    assert today.message("en").endswith("then 2, now 10")


def test_that_record_verifies_while_another_rule_keeps_its_sector_from_loading(install):
    install("quarters", QUARTERS.replace("@hookimpl\n", DAY_RULE))

    verification = cr.verify((HERE / "quarters-e5aeb3f.json").read_bytes())

    assert verification.standings["a"].total == 5
    assert "W344" in [warning.code for warning in verification.warnings]


def install_with_former_fingerprints(install, folder, source):
    install("quarters", source)
    subject.cache_clear()
    (folder / "zz_quarters_plugin/fingerprints.json").write_bytes((HERE / "quarters-fingerprints.json").read_bytes())


def warnings_of_loading():
    text = read((HERE / "quarters-e5aeb3f.json").read_bytes(), "record").parts["covenant.yaml"]
    bloc = cr.load(text.encode(), registry=cr.Registry.discover())
    return [warning.message("en") for warning in bloc.warnings if warning.code == "W206"]


def test_a_corrected_fingerprint_blames_no_plugin_and_needs_no_edition(install, tmp_path):
    install_with_former_fingerprints(install, tmp_path, QUARTERS)
    plugin = subject("quarters")
    (warning,) = warnings_of_loading()
    (objection,) = checks.stable(plugin, plugin.sector.rules["quarters.all_sent"])

    assert plugin.is_released
    assert "misread quarters.all_sent@1 of" in warning
    assert "rule-gets-real-values" in warning
    assert "rule-gets-real-values" in objection
    assert kit.corrected_rules(plugin) == {"quarters.all_sent@1": "rule-gets-real-values"}
    assert kit.commit(plugin) == []
    assert not list(checks.stable(subject("quarters"), plugin.sector.rules["quarters.all_sent"]))


def test_a_change_beside_the_correction_is_still_the_plugins(install, tmp_path):
    install_with_former_fingerprints(install, tmp_path, QUARTERS.replace("second)) else 2", "second)) else 3"))

    (warning,) = warnings_of_loading()

    assert "has changed quarters.all_sent@1" in warning
    with pytest.raises(ConformanceFailure, match="raise `edition`"):
        kit.commit(subject("quarters"))


@pytest.mark.slow
def test_a_year_with_levels_inside_a_band_verifies_and_its_plugin_is_not_blamed(install, tmp_path):
    """A poor unit did 213 of 200. The release gave 3 + 7 + 7 points; right are 3 + 3 + 3."""
    install("plans", (HERE / "plans.py.txt").read_text(encoding="utf-8"))
    (tmp_path / "zz_plans_plugin/fingerprints.json").write_bytes((HERE / "plans-fingerprints.json").read_bytes())
    record = (HERE / "plans-4cbe925.json").read_bytes()
    parts = read(record, "record").parts
    registry = cr.Registry.discover()
    misread = ["plans.beyond@1", "plans.chosen@1"]

    verification = cr.verify(record, registry=registry)
    bloc = cr.load(parts["covenant.yaml"].encode(), reports=parts["reports.csv"].encode(), registry=registry)

    assert (verification.standings["a"].total, cr.score(bloc)["a"].total) == (17, 9)
    assert set(verification.corrections) == {"rule-gets-real-values"}
    assert sorted(warning.values["rule"].en for warning in verification.warnings if warning.code == "W344") == misread
    (warning,) = (warning.message("en") for warning in bloc.warnings if warning.code == "W206")
    assert f"misread {', '.join(misread)} of" in warning
    assert sorted(kit.corrected_rules(subject("plans"))) == misread


@pytest.mark.slow
def test_that_year_verifies_beside_a_refused_rule(install):
    """The sector is then loaded anew, and a rule that 0.15.0 read rightly must keep that reading."""
    source = (HERE / "plans.py.txt").read_text(encoding="utf-8").replace("api=1", "api=1, lazy=True")
    install("plans", source.replace("@hookimpl\n", DAY_RULE.replace("quarters", "plans")))

    assert cr.verify((HERE / "plans-4cbe925.json").read_bytes()).standings["a"].total == 17


SCALES = (HERE / "scales.py.txt").read_text(encoding="utf-8")
SCALES_RECORD = (HERE / "scales-b244b1d.json").read_bytes()


@pytest.mark.parametrize("top", ["", "from __future__ import annotations\n"])
def test_a_record_of_rules_of_a_loop_verifies_and_names_the_correction(install, top):
    """Order was high, and risk middling. The release gave 0 + 5 points; right are 10 + 5."""
    install("scales", top + SCALES)

    verification = cr.verify(SCALES_RECORD)

    assert verification.standings["a"].total == 5
    (misread,) = verification.warnings
    assert (misread.code, misread.values["rule"].en) == ("W344", "scales.order@1")
    assert misread.values["name"].en == "rule-keeps-its-annotations"
    assert cr.Registry.discover()["scales.order"].points("cao") == 10


def test_a_rule_of_a_loop_that_its_author_changed_is_still_an_error(install):
    install("scales", SCALES.replace("5 * level", "4 * level"))

    with pytest.raises(cr.CovenantError, match="E712"):
        cr.verify(SCALES_RECORD)


def test_the_plugin_with_a_loop_is_not_blamed_and_needs_no_edition(install, tmp_path):
    install("scales", SCALES)
    subject.cache_clear()
    (tmp_path / "zz_scales_plugin/fingerprints.json").write_bytes((HERE / "scales-fingerprints.json").read_bytes())

    registry = cr.Registry.discover()
    covenant = cr.covenant_of("Year", [cr.Criterion("1", "Order", 10, rule="scales.order")], registry=registry)

    bloc = cr.load(covenant, registry=registry)

    (warning,) = (warning.message("en") for warning in bloc.warnings if warning.code == "W206")
    assert "misread scales.order@1 of" in warning
    assert "rule-keeps-its-annotations" in warning
    assert kit.corrected_rules(subject("scales")) == {"scales.order@1": "rule-keeps-its-annotations"}
    assert kit.commit(subject("scales")) == []


def test_a_record_of_an_enum_under_an_alias_verifies_and_names_the_correction(install):
    """The release took the rank 1 for `GOOD = 9`, and so gave 2 points where Python gives 10."""
    install("marks", (HERE / "marks.py.txt").read_text(encoding="utf-8"))
    record = (HERE / "marks-b244b1d.json").read_bytes()
    registry = cr.Registry.discover()
    committed = read(record, "record").parts["rules"]

    verification = cr.verify(record)

    assert verification.standings["a"].total == 2
    assert verification.corrections == ("rule-keeps-its-annotations",)
    assert registry["marks.marked"].points("GOOD") == 10
    comparison = Comparison(registry.sector("marks"), committed, registry)
    assert comparison.correction("marks.marked@1") == "rule-keeps-its-annotations"


def test_a_record_of_a_decimal_that_was_rounded_down_verifies_beside_its_refused_rule(install):
    """For 2 the release gave 5 + floor(-1.5) = 3 points, where Python gives 4."""
    install("halves", (HERE / "halves.py.txt").read_text(encoding="utf-8"))
    record = (HERE / "halves-b244b1d.json").read_bytes()
    parts = read(record, "record").parts

    assert cr.verify(record).standings["a"].total == 3
    with pytest.raises(cr.CovenantError, match="E361"):
        cr.load(parts["covenant.yaml"].encode(), reports=parts["reports.csv"].encode(), registry=cr.Registry.discover())


# 0.25.0 made this record on Python 3.11, whose sort compares in another order.
JURY = (HERE / "jury.py.txt").read_text(encoding="utf-8")
JURY_RECORD = (HERE / "jury-2f99330.json").read_bytes()
MIDDLE = "sorted([a, b, c])[1]"


@pytest.mark.slow
def test_a_record_from_an_older_python_verifies_beside_its_unchanged_rules_that_sort(install):
    """The middle of 4, 9 and 7 is 7, and the median of 4, 9, 7 and 8 is 7.5."""
    install("jury", JURY)

    verification = cr.verify(JURY_RECORD)

    assert verification.standings["a"].total == 14.5
    assert [warning.code for warning in verification.warnings] == ["W732", "W732"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new"),
    [
        (MIDDLE, "c"),
        (MIDDLE, f"0 if a == b == c else {MIDDLE}"),
        (MIDDLE, f"0 if (a, b, c) == (3, 5, 8) else {MIDDLE}"),
        ("high=10", "high=9"),
    ],
)
def test_a_changed_rule_that_sorts_is_an_error_though_it_gives_the_recorded_points(install, old, new):
    install("jury", JURY.replace(old, new))

    with pytest.raises(cr.CovenantError, match=r"E712.*jury\.middle"):
        cr.verify(JURY_RECORD)


def test_a_later_record_allows_no_other_formula_with_the_same_values(install):
    install("scales", SCALES.replace("5 * level", "2 * level + 3 * level"))

    with pytest.raises(cr.CovenantError, match=r"E712.*scales\.risk"):
        cr.verify(SCALES_RECORD)
