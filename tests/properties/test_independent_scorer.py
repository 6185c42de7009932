"""The library and a scorer that was written from the manual alone agree on random bloc-years."""

from __future__ import annotations

import pytest
from tests.differential.covenant_keys import chosen_seeds
from tests.differential.missing_figures import REGISTRATIONS, draw_year
from tests.properties.independent_comparison import compare, differences

import covenant_rules as cr

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("first_seed", [0, 30, -30])
def test_an_independent_reading_of_the_page_agrees(first_seed):
    counts, apart = compare(range(first_seed, first_seed + 30))
    assert apart == []
    assert counts["years compared exactly"] > 120


@pytest.mark.parametrize("name", ["covenant", "registrations"])
def test_the_years_in_which_every_key_counts_agree(name):
    counts, apart = compare(chosen_seeds(name), years=1)
    assert apart == []
    assert counts["years compared exactly"] > counts["covenants"] / 2


def test_agreed_points_without_figures_take_the_least_bonus_and_penalty():
    for seed in range(200):
        covenant, rows, unit = draw_year(seed)
        standings = cr.score(cr.load(covenant, registrations=REGISTRATIONS, reports=rows))
        assert list(differences([unit], standings)) == [], f"seed {seed}"
