"""Runs the law that `confirmation_law.py` states, on the first of its seeds; that module runs more."""

import pytest
from tests.properties.confirmation_law import a_rule_that_scores_was_shown_or_stated
from tests.properties.effort import examples

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("seed", range(examples(200)))
def test_a_rule_that_scores_was_shown_or_stated(seed, tmp_path):
    a_rule_that_scores_was_shown_or_stated(seed, tmp_path)
