"""Months and units as offices write them in a table."""

from __future__ import annotations

import io
from datetime import date

import pytest
from openpyxl import Workbook
from tests.load.rule_text.targets import imported

import covenant_rules as cr
from covenant_rules._engine.rules.registry import Registry

TITLES = {"school": "Trường THPT An Bình", "commune": "Xã An Bình", "office": "Sở Khoa học và Công nghệ"}


def loaded(unit, month):
    covenant = imported("Báo cáo", "Mỗi báo cáo chậm trừ 1 điểm; mỗi báo cáo thiếu trừ 3 điểm").definition()
    covenant["periods"] = [
        {"id": "t3", "title": "Tháng 3", "weight": 1, "valid": {"from": "2026-03-01", "to": "2026-03-31"}},
        {"id": "rest", "title": "Quý II", "weight": 3, "valid": {"from": "2026-04-01", "to": "2026-06-30"}},
    ]
    book = Workbook()
    book.active.append(["Đơn vị", "Tháng", "Dự họp"])
    book.active.append([unit, month, 4])
    stream = io.BytesIO()
    book.save(stream)
    units = [{"unit": name, "title": title} for name, title in TITLES.items()]
    registrations = {"covenant": "bang-diem", "units": units}
    return cr.load(covenant, registry=Registry.of(), registrations=registrations, reports=stream.getvalue())


@pytest.mark.parametrize("month", ["03/2026", "2026-03", "T3-2026", "Tháng 3 năm 2026", date(2026, 3, 1)])
def test_a_month_may_have_its_year(month):
    assert dict(loaded("school", month).at("final")["school"].values) == {"2@t3": 4}


@pytest.mark.parametrize("month", ["03/2025", "2025-03", "2026.3", "4/2026", date(2026, 3, 4)])
def test_another_year_or_part_of_a_period_is_refused(month):
    with pytest.raises(cr.CovenantError, match="E617"):
        loaded("school", month)


@pytest.mark.parametrize(
    ("name", "unit"), [("THPT An Bình", "school"), ("An Bình", "commune"), ("Sở Khoa học & Công nghệ", "office")]
)
def test_short_names_of_units(name, unit):
    assert [*loaded(name, 3).at("final")] == [unit]


def test_waivers_say_which_penalty_they_lift():
    rows = cr.questions(loaded("school", 3), "school")[-1].rows

    assert [row.how for row in rows if row.kind == "waiver"] == ["Số báo cáo chậm", "Số báo cáo thiếu"]
