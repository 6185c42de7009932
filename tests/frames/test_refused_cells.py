"""A refused cell names its unit, and a reason in place of a yes is not refused."""

import polars as pl
import pytest
from tests.frames.frames import sheet

import covenant_rules as cr
from covenant_rules.plugin import Quantity, Sector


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


def test_a_cell_names_its_numbered_unit_by_a_text(tmp_path):
    (cell,) = cr.score(sheet(tmp_path), {"unit": [7, 8], "rate": [90, 150]}).bad
    assert cell.unit == "8"


@pytest.mark.parametrize("extra", [{}, {"self_score:1.1": [20]}], ids=["columns", "unit by unit"])
@pytest.mark.parametrize(("reason", "status"), [
    ("có", "final"), ("Không áp dụng", "final"), ("Đơn vị mới thành lập", "refused"), ("không phát sinh", "refused"),
    ("không có", "pending"), ("không đúng", "refused"), ("không được miễn", "refused"), ("không có miễn trừ", "refused"),
    ("chưa có thông tin", "refused"), ("no exemption granted", "refused"),
])  # fmt: skip
def test_only_a_clear_yes_exempts(tmp_path, reason, status, extra):
    scores = cr.score(sheet(tmp_path), {"unit": ["a"], "rate": [90], "not_applicable:2.1": [reason], **extra})
    assert scores.table.select("status", "total").row(0) == (status, 30 if status == "final" else None)


# A sector's yes or no has two values in a frame too, though it declares no limits.


def test_a_frame_refuses_the_answer_that_rows_refuse():
    sector = Sector("desk", vi="Một cửa", en="Front desk")
    sector.measure("planned", Quantity("yes_no"), vi="Có kế hoạch", en="Plan issued")
    registry = cr.Registry.of(sector)
    plan = cr.Criterion("1", "Plan", 10, rule="core.yes_no", with_={"yes": 10, "no": 0}, from_={"met": "desk.planned"})
    bloc = cr.load(cr.covenant_of("Covenant", [plan], registry=registry), registry=registry)
    rows = [{"unit": "a", "desk.planned": 1}, {"unit": "b", "desk.planned": 3}]

    with pytest.raises(cr.CovenantError, match="E156"):
        cr.with_frame(bloc, rows)
    assert pl.DataFrame(cr.score(bloc, pl.DataFrame(rows)))["status"].to_list() == ["final", "refused"]
