"""Runs the laws that `period_laws.py` states, on the first of their years; `tests.properties.campaign` runs more."""

import pytest
from tests.properties.effort import examples
from tests.properties.period_laws import LAWS

from covenant_rules._testing.years.strategy import seeded_tape

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("law", LAWS)
def test_a_law_of_periods_holds(law):
    for seed in range(examples(400) // 4):
        print(f"seed {seed}")  # pytest shows it after a failure
        law(seeded_tape(seed))
