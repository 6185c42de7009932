"""The library and a scorer that was written from the manual alone agree on random bloc-years."""

from __future__ import annotations

import pytest
from tests.properties.independent_comparison import compare

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("first_seed", range(0, 120, 30))
def test_an_independent_reading_of_the_page_agrees(first_seed):
    counts, differences = compare(range(first_seed, first_seed + 30))
    assert differences == []
    assert counts["years compared exactly"] > 120
