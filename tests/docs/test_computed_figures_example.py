"""The example of computed figures in the guide."""

import re
from pathlib import Path

import pytest
import yaml
from tests.engine.compiled.schools import covenant

import covenant_rules as cr

GUIDE = Path(__file__).parents[2] / "docs" / "covenant.md"


@pytest.mark.parametrize(("pupils", "passed", "points"), [(200, 190, 10), (199, 190, 6), (200, 189, 0)])
def test_the_measures_of_the_guide_are_computed(pupils, passed, points):
    block = re.search(r"guide_are_computed -->\n```yaml\n(.*?)```", GUIDE.read_text("utf-8"), re.DOTALL)[1]
    levels = {"chưa đạt": 0, "mức 1": 6, "mức 2": 10}
    criterion = {"rule": "core.levels", "with": {"levels": levels}, "from": {"level": "level"}}

    bloc = cr.load(
        covenant(yaml.safe_load(block)["measures"], [criterion]),
        reports=[{"unit": "a", "pupils": pupils, "passed": passed}],
    )

    assert cr.score(bloc)["a"].total == points
