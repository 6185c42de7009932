"""A column of names that holds lists is refused by its header."""

import polars as pl
import pytest

import covenant_rules as cr

COVENANT = cr.covenant_of("Covenant", [cr.Criterion("work", "Work", 10, graded=1)])
ROWS = {"unit": ["a", "b"], "work": [1, 2]}


@pytest.mark.parametrize("column", ["bloc", "Khối", "unit", "stage"])
def test_lists_of_names_are_refused(column):
    with pytest.raises(cr.ReportError, match=f"`{column}` holds lists"):
        cr.score(COVENANT, pl.DataFrame(ROWS | {column: [["x"], ["y"]]}))


def test_a_note_may_be_a_list():
    assert not cr.score(COVENANT, pl.DataFrame(ROWS | {"note": [["x"], ["y"]]})).warnings
