"""The workbook names a correcting stage in words."""

import openpyxl
import pytest
from tests.support.office import COVENANT

import covenant_rules as cr
from covenant_rules.cli import run


@pytest.mark.slow
@pytest.mark.parametrize(
    ("typed", "corrects", "rewritten"),
    [
        ("the council corrects the final figures", {"council": "final"}, "Hội đồng sửa số liệu tổng kết"),
        ("standing_body: final", {"standing_body": "final"}, "Cơ quan thường trực sửa số liệu tổng kết"),
        ("Thẩm định", {"appraised": "final"}, "appraised: final"),
        ("head: self", {"head": "self"}, "head: self"),
    ],
)
def test_a_correction_is_read_and_written_again(tmp_path, typed, corrects, rewritten):
    (tmp_path / "covenant.yaml").write_text(COVENANT, "utf-8")
    path = tmp_path / "year/covenant.xlsx"
    path.parent.mkdir()
    assert run(["sheet", str(tmp_path), "--out", str(path), "--lang", "vi"]) == 0
    book = openpyxl.load_workbook(path)
    (offered,) = (one for one in book["Quy định chung"].data_validations.dataValidation if "B31" in one)
    assert "Hội đồng sửa số liệu tổng kết" in offered.formula1
    book["Quy định chung"]["B31"] = typed
    book.save(path)
    assert run(["sheet", str(path.parent), "--out", str(path), "--replace", "--lang", "vi"]) == 0
    assert openpyxl.load_workbook(path)["Quy định chung"]["B31"].value == rewritten
    assert cr.load(path.parent).covenant.corrects == corrects
