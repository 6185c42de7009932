"""The drawn years on which the laws of common sense are checked."""

import pytest
from tests.properties.written_years import drawn_year

SEEDS = range(60)


@pytest.mark.slow
def test_at_most_a_twentieth_of_the_seeds_gives_no_year():
    """A new refusal must not empty the laws in silence."""
    dropped = [seed for seed in SEEDS if drawn_year(seed) is None]

    assert len(dropped) <= len(SEEDS) / 20, dropped
