"""Whatever the rows of a table say, in whatever order, its draft loads, or the table is refused."""

from __future__ import annotations

import pytest
from attrs import evolve
from hypothesis import given, settings
from hypothesis import strategies as st
from tests.office.drafting.tables import as_docx

from covenant_rules._common.diagnostics import ReportError
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._load.loader import check, inspect_files
from covenant_rules._load.year_files import Files
from covenant_rules._office.drafting import draft
from covenant_rules._office.xlsx.covenant import bloc_workbook

NUMBERS = ["", "I", "II", "A", "B", "1", "2", "1.1", "a", "đ", "a.1.1", "-", "Tổng cộng", "PHẦN I. X"]
WORDS = [
    "", "Có", "Điểm thưởng", "ĐIỂM TRỪ", "Cộng mục I", "+ Tốt", "XÂY DỰNG ĐẢNG", "x: y # z", "Mỗi trường hợp trừ 0,5 điểm", "Chậm: trừ 1 điểm; không quá 2 điểm", "trừ 0 điểm",
    "đạt từ 80% đến dưới 90%", "từ 90% đến 80%", "từ 90% trở lên", "đạt trên 120%", "trên 92% cứ tăng 0% được cộng 0,1 điểm",
    "Ghi chú: Tổng điểm trừ của mục a1 không quá 1,5 điểm", "cộng điểm đối với một trong các trường hợp sau",
]  # fmt: skip
POINTS = ["", "5", "10", "0", "1.000", "x", "-1", "+2", "1/lần"]
CELLS = ["", "+1", "-0,5", "(không xếp loại)", "-"]
WAYS = [
    "",
    "Đạt 100%: 5 điểm; dưới 100%: 0 điểm",
    "Mỗi vụ trừ 1 điểm, tối đa 3 điểm",
    "Có: 5 điểm\nKhông: 0 điểm",
    "Hội đồng chấm",
]
WAYS += ["Đạt chỉ tiêu đăng ký: 5 điểm; cứ giảm 1% trừ 1 điểm", "Thực hiện/kế hoạch x 10", "Mỗi mô hình cộng 1 điểm"]
HEAD = ("TT", "Nội dung", "Điểm chuẩn", "Thưởng", "Trừ", "Cách chấm")
ROW = st.tuples(*map(st.sampled_from, (NUMBERS, WORDS, POINTS, CELLS, CELLS, WAYS)))


def is_plausible(row):
    """No real table has a total below zero."""
    return "-1" not in row or {"Tổng cộng", "Cộng mục I"}.isdisjoint(row)


ROWS = st.lists(ROW.filter(is_plausible), min_size=1, max_size=15)


@pytest.mark.slow
@settings(max_examples=40, deadline=None)
@given(ROWS)
def test_a_draft_of_any_rows_loads(tmp_path_factory, rows):
    """It does as YAML and as a workbook, which say the same."""
    folder = tmp_path_factory.mktemp("khoi")
    try:
        found = draft.import_table(as_docx([HEAD, *rows]))
    except ReportError as error:
        assert error.diagnostics[0].code == "E941"
        return
    (folder / "covenant.yaml").write_text(found.covenant, encoding="utf-8")
    (folder / "registrations.yaml").write_text(found.registrations, encoding="utf-8")
    assert [one for one in check(folder, registry=Registry.of()) if one.code.startswith("E")] == []
    book = bloc_workbook({"covenant.yaml": found.definition(with_notes=True)}, Registry.of(), "vi")
    (folder / "covenant.yaml").rename(folder / "sheet.yaml")
    (folder / "covenant.xlsx").write_bytes(book)
    one, other = (
        inspect_files(Files(folder / name), Registry.of()).bloc.covenant for name in ("sheet.yaml", "covenant.xlsx")
    )
    assert evolve(one, digest="") == evolve(other, digest="")
