"""Two ways to write one year give the same results. `campaign.py` draws more years for each law."""

import pytest
from tests.properties import equal_years
from tests.properties.effort import examples

from covenant_rules._testing.years.strategy import seeded_tape

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("seed", range(examples(500)))
def test_a_computed_figure_counts_as_a_reported_one(seed):
    equal_years.computed_counts_as_reported(seeded_tape(seed))


@pytest.mark.parametrize("seed", range(examples(1000)))
def test_a_year_equals_its_longhand(seed):
    equal_years.year_equals_longhand(seeded_tape(seed))


@pytest.mark.parametrize("seed", range(examples(800)))
def test_a_linked_year_equals_its_longhand(seed):
    equal_years.links_equal_longhand(seeded_tape(seed))
