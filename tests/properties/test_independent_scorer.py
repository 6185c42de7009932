"""The library and a scorer that was written from `docs/covenant.md` alone agree on random bloc-years."""

from __future__ import annotations

import pytest
from tests.properties.independent_comparison import compare

pytestmark = pytest.mark.slow


def test_an_independent_reading_of_the_page_agrees():
    number, found = compare(range(30))
    assert (number > 150, found) == (True, [])
