"""Runs the laws of `change_laws.py` and `calendar_laws.py` on their first years; `tests.properties.campaign` runs more."""

import pytest
from tests.properties import calendar_laws, change_laws
from tests.properties.effort import examples

from covenant_rules._testing.years.strategy import seeded_tape

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("law", [*change_laws.LAWS, *calendar_laws.LAWS])
def test_a_law_of_changes_holds(law):
    for seed in range(examples(300) * 2 // 3):
        print(f"seed {seed}")  # pytest shows it after a failure
        law(seeded_tape(seed))
