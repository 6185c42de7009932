"""The surface for plugin authors: pinned names, and a whole plugin in 18 lines."""

from fractions import Fraction
from pathlib import Path

from covenant_rules import plugin
from covenant_rules._engine.rules.registry import Registry

ROOT = Path(__file__).parents[3]
PLUGIN = ROOT / "tests" / "typing" / "police_plugin.py"  # mypy reads it with the sources


def test_the_surface_is_pinned():
    """API 1 is exactly these names: one may be added with care, none may go."""
    assert sorted(plugin.__all__) == [
        "ANY", "Amount", "Band", "Citation", "Like", "Measure", "Number", "Points", "Profile", "Quantity", "Ready", "Row", "Sector", "Shape",
        "Signed", "Table", "TableOver", "Within", "all_of", "any_of", "bands", "clamp", "decide", "equals",
        "grid", "hookimpl", "label", "logarithm", "maximum", "mean", "minimum", "none_of", "percent_of", "ratio", "root",
        "rounded", "steps", "when",
    ]  # fmt: skip
    assert all(hasattr(plugin, name) for name in plugin.__all__)


def test_a_whole_plugin_in_20_lines():
    """The documented plugin works as it stands: 17.5 minutes on a target of 15 give 25/3 of 10 points."""
    text, space = PLUGIN.read_text(encoding="utf-8"), {}
    assert len(text.splitlines()) == 20
    exec(compile(text, str(PLUGIN), "exec"), space)
    exact = space["response_time"](Fraction(35, 2), target=Fraction(15), points=Fraction(10))
    assert exact == Fraction(25, 3)
    rule = Registry.of(space["covenant_rules_sector"]())["police.response_time"]
    assert rule.points("17.5", target=15, points=10) == Fraction(25, 3)


def test_the_hook_mark_takes_the_options_of_pluggy(install):
    source = PLUGIN.read_text(encoding="utf-8").replace("police", "wards")
    install("wards", source.replace("@hookimpl", "@hookimpl(tryfirst=True)"))

    assert "wards.response_time" in Registry.discover()
