"""Columns give, with `==`, what the exact fold gives; see also `campaign`."""

from __future__ import annotations

import pytest

from .covenants import differences, draw

pytestmark = pytest.mark.slow

COVENANTS, ROWS, PART = 60, 203, 15


@pytest.mark.parametrize("part", range(COVENANTS // PART))
def test_columns_equal_the_exact_fold(part):
    """Generated covenants over the whole algebra and tree, on columns with every boundary, ties at a
    half, zeros, extremes, missing evidence and values beyond 2^53 and 2^63: no result differs."""
    for seed in range(part * PART, (part + 1) * PART):
        case = draw(seed, ROWS)
        assert [] == differences(case)
