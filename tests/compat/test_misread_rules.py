"""Records that releases made with a rule that they read wrongly: 80 % earned 0 of its 10 points."""

from pathlib import Path

import pytest

import covenant_rules as cr
from covenant_rules.compat.former_tracing import had_fingerprint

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
    ("plugin", "rule"),
    [("refused", "identity"), ("lazy", "identity"), ("lazy", "caught"), ("loading", "caught")],
)
def test_the_record_verifies_and_names_the_correction(install, plugin, rule, release):
    install("wards", PLUGINS[plugin])

    verification = cr.verify((HERE / f"{rule}-{release}.json").read_bytes())

    assert verification.standings["a"].total == 10
    warning = " ".join(
        found.message("en") for found in verification.warnings if found.code == "W344"
    )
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
    install(
        "wards",
        LOADING.replace(
            "Exception:\n        return 0 * points", "Exception:\n        return points"
        ),
    )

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
