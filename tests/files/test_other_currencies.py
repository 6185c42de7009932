"""A table in another currency is read for a measure of that currency, and refused for any other."""

import openpyxl
import pytest

import covenant_rules as cr


def reported(tmp_path, caption, title):
    covenant = {
        "covenant": "k",
        "edition": "2026",
        "title": "K",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "measures": {"rev": {"title": title, "unit": "money", "low": 0, "high": 10**12}},
        "contents": [
            {
                "id": "1",
                "title": "Thu",
                "points": 10,
                "criteria": [{"id": "1.1", "title": "Thu", "points": 10, "rule": "core.proportional", "with": {"target": 5, "exceed": "stop"}, "from": {"actual": "rev"}}],
            }
        ],
    }
    book = openpyxl.Workbook()
    for row in ([caption], ["Đơn vị", "rev"], ["Xã A", 2]):
        book.active.append(row)
    book.save(tmp_path / "r.xlsx")
    (report,) = cr.load(covenant, reports=tmp_path / "r.xlsx").reports
    return report.values["rev"]


@pytest.mark.parametrize(
    ("caption", "title", "value"),
    [
        ("ĐVT: triệu USD", "Xuất khẩu (triệu USD)", 2),
        ("Đơn vị tính: Triệu USD", "Xuất khẩu (nghìn USD)", 2_000),
        ("ĐVT: triệu USD", "Xuất khẩu triệu USD", 2),
        ("ĐVT: tỷ euro", "Xuất khẩu triệu Euro", 2_000),
        ("ĐVT: USD", "Xuất khẩu (USD)", 2),
    ],
)
def test_the_currency_of_the_measure_is_read(tmp_path, caption, title, value):
    assert reported(tmp_path, caption, title) == value


@pytest.mark.parametrize("caption", ["ĐVT: triệu USD", "Đơn vị tính: EUR", "(ĐVT: nghìn đô la Mỹ)"])
@pytest.mark.parametrize("title", ["Thu ngân sách (triệu đồng)", "Thu ngân sách"])
def test_another_currency_is_refused(tmp_path, caption, title):
    with pytest.raises(cr.CovenantError, match="E162"):
        reported(tmp_path, caption, title)
