"""The library and a scorer that was written from the manual alone agree on random bloc-years."""

from __future__ import annotations

import pytest
from tests.differential.covenant_keys import chosen_seeds
from tests.properties.independent_comparison import compare

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("first_seed", [0, 30])
def test_an_independent_reading_of_the_page_agrees(first_seed):
    counts, differences = compare(range(first_seed, first_seed + 30))
    assert differences == []
    assert counts["years compared exactly"] > 120


@pytest.mark.parametrize("name", ["covenant", "registrations"])
def test_the_years_in_which_every_key_counts_agree(name):
    counts, differences = compare(chosen_seeds(name), years=1)
    assert differences == []
    assert counts["years compared exactly"] > counts["covenants"] / 2
