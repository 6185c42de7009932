"""A column of names that holds lists is refused by its header."""

from functools import partial

import polars as pl
import pytest

import covenant_rules as cr

COVENANT = cr.covenant_of("Covenant", [cr.Criterion("work", "Work", 10, graded=1)])
ROWS = {"unit": ["a", "b"], "work": [1, 2]}


@pytest.mark.parametrize("column", ["bloc", "Khối", "unit", "stage"])
@pytest.mark.parametrize("as_rows", [False, True])
@pytest.mark.parametrize("read", [partial(cr.score, cr.load(COVENANT)), lambda table: cr.load(COVENANT, reports=table)])
def test_lists_of_names_are_refused(column, as_rows, read):
    frame = pl.DataFrame(ROWS | {column: [["x"], ["y"]]})

    with pytest.raises(cr.CovenantError, match=f"`{column}` holds lists"):
        read(frame.to_dicts() if as_rows else frame)


def test_a_note_may_be_a_list():
    frame = pl.DataFrame(ROWS | {"note": [["x"], ["y"]]})

    assert not cr.score(COVENANT, frame).warnings
    assert cr.score(cr.load(COVENANT, reports=frame))["b"].total == 2
