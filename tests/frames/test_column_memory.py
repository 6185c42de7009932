"""Columns that are read from Arrow's memory hold what polars says they hold."""

import numpy as np
import polars as pl
from hypothesis import given, settings
from hypothesis import strategies as st

from covenant_rules._frames.exact.integers import SAMPLE, distinct_rows, in_lowest_terms, with_zeros
from covenant_rules._frames.exact.memory import digits_and_mask, mask_of
from covenant_rules._frames.reading.spellings import bloc_numbers


def sliced(cells, dtype, start, *, is_whole):
    """Return the *cells* from *start* on, as a slice of one chunk or of two."""
    column = pl.Series(cells, dtype=dtype)
    return (column if is_whole else pl.concat([column[:5], column[5:]], rechunk=False))[start:]


@given(st.lists(st.none() | st.integers(-(2**63), 2**63 - 1), max_size=30), st.integers(0, 11), st.booleans())
@settings(max_examples=50, deadline=None)
def test_masks_and_gaps_of_any_slice(cells, start, is_whole):
    column = sliced(cells, pl.Int64, start, is_whole=is_whole)
    answers = sliced([cell is None for cell in cells], pl.Boolean, start, is_whole=is_whole)

    assert with_zeros(column).tolist() == [cell or 0 for cell in cells[start:]]
    assert mask_of(answers).tolist() == [cell is None for cell in cells[start:]]
    assert mask_of(column.is_null()).tolist() == [cell is None for cell in cells[start:]]


@given(st.lists(st.sampled_from([None, 0, -7, 950, -(2**63), 2**63, 2**64 + 5]), min_size=3), st.integers(0, 2))
@settings(max_examples=50, deadline=None)
def test_decimals_give_their_digits_only_if_all_fit_64_bits(cells, start):
    column = sliced(cells, pl.Int128, 0, is_whole=True).cast(pl.Decimal(scale=0))[start:]

    read = digits_and_mask(column)

    if {2**63, 2**64 + 5} & set(cells[start:]):
        assert read is None
    else:
        assert [array.tolist() for array in read] == [column.fill_null(0).to_list(), column.is_not_null().to_list()]


def test_each_of_many_masks_parts_rows():
    masks = list(np.tile(np.eye(130, dtype=bool), 2))

    examples, example_of_row = distinct_rows(masks, 260)

    assert (examples.tolist(), example_of_row.tolist()) == ([*range(130)], [*range(130)] * 2)


def test_a_late_half_point_keeps_the_scale():
    numerators, scale = in_lowest_terms(np.array([100] * SAMPLE + [50]), 100)

    assert (numerators[-2:].tolist(), scale) == ([2, 1], 2)


def test_a_bloc_has_one_number_in_all_its_runs_and_spellings():
    def numbers(*runs):
        return bloc_numbers(pl.Series([name for name in runs for _ in range(3)]))[::3].tolist()

    assert numbers("Hòa", "An") == [1, 2]
    assert numbers("Hòa", "An", "HOÀ", "Hóa") == [1, 2, 1, 3]
    assert numbers("Hòa", " ", "An", None) == [1, 0, 2, 0]
