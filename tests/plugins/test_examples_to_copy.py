"""Four shipped sectors are the examples that authors copy, so they show what the guide teaches."""

import re
from pathlib import Path

import pytest

import covenant_rules as cr
from covenant_rules._engine.rules.ready import indicator_of

PLUGINS = Path(__file__).parents[2] / "plugins"
pytestmark = pytest.mark.parametrize("sector", ["military", "police", "courts", "districts"])


def criteria_of(sector):
    return [one for one in cr.Registry.discover().sector(sector).ready.values() if one.kind == "criterion"]


def test_the_readme_lists_every_ready_criterion(sector):
    readme = (PLUGINS / f"covenant-rules-{sector}" / "README.md").read_text(encoding="utf-8")
    rows = re.findall(r"^\| `(\w+\.\w+)` \| (.+) \| (.+) \|(.+)\|$", readme, re.MULTILINE)

    listed = {name: (vi, en, *re.findall(r"\w+", settings)) for name, vi, en, settings in rows}

    assert listed == {one.id: (one.title.vi, one.title.en, *one.required) for one in criteria_of(sector)}


def test_an_indicator_is_declared_and_any_other_criterion_pins_its_rules(sector):
    for criterion in criteria_of(sector):
        if indicator_of(criterion) is None:
            assert all("@" in line["award"] for line in criterion.definition["lines"]), criterion
        else:
            assert criterion.indicator, criterion
