"""A refused cell names its unit, and a reason in place of a yes is not refused."""

import copyreg
import pickle

import polars as pl
import pytest
from tests.columns.frames import sheet

import covenant_rules as cr
from covenant_rules.columns.cells import BadCell


@pytest.mark.parametrize("text", [
    "unit,rate\nan,90\nbinh,150\n",
    "unit,rate\nan,90\nbinh,15,7\n",
    "unit,measure,value\nan,rate,90\nbinh,late,1\nbinh,rate,150\n",
    "unit,measure,value\nan,rate,90\nbinh,late,1\nbinh,late,2\n",
    "Báo cáo năm\nĐơn vị,Tỷ lệ\nan,90\nbinh,150\n",
])  # fmt: skip
def test_the_unit_is_the_last_column_of_refused_cells(tmp_path, text):
    (tmp_path / "in.csv").write_text(text, encoding="utf-8")
    done = cr.batch(sheet(tmp_path), tmp_path / "in.csv", tmp_path / "out.csv")
    cells = pl.read_csv(done.bad)
    assert cells.columns == ["row", "column", "value", "code", "reason", "unit"]
    assert cells["unit"].to_list() == ["binh"]


def test_a_cell_without_a_unit_is_still_made_and_unpickled(tmp_path):
    (cell,) = cr.score(sheet(tmp_path), {"unit": [7, 8], "rate": [90, 150]}).bad
    assert cell.unit == "8"
    state = {"row": 2, "column": "rate", "value": 150, "found": cell.found}

    class Released:
        def __reduce__(self):
            return copyreg._reconstructor, (BadCell, object, None), state

    assert pickle.loads(pickle.dumps(Released())) == BadCell(*state.values())
