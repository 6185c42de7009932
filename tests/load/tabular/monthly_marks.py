"""A year of periods in which one person gets one mark, and tables that report it."""

import openpyxl
import pytest

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._engine.model.periods import days_of_months

HEADER = ["Họ và tên", "Điểm"]
LAN = "Trần Thị Lan"
MARK = [LAN, 80]
MONTHS = m.periods_of(2026)
QUARTERS = m.periods_of(2026, "quarter")
UNDATED = [m.Period(f"k{month}", f"Tháng {month}") for month in (1, 2, 3)]
NUMBERED = [m.Period(f"k{month}", f"Kỳ {month}", valid=days_of_months(2026, month, month)) for month in (1, 2, 3)]


def months_from(year, first, count):
    starts = [(year + (first - 1 + step) // 12, (first - 1 + step) % 12 + 1) for step in range(count)]
    return [m.Period(f"t{month}", f"Tháng {month}", valid=days_of_months(of, month, month)) for of, month in starts]


SCHOOL = months_from(2026, 9, 9)
FROM_DECEMBER = months_from(2025, 12, 12)


def covenant(periods=MONTHS):
    return cr.covenant_of("Staff", [m.Criterion("diem", "Điểm", 100, graded=1)], periods=periods, edition="2026")


def workbook(tmp_path, rows, sheet="Sheet1", name="bao-cao"):
    book = openpyxl.Workbook()
    book.active.title = sheet
    for row in rows:
        book.active.append([row] if isinstance(row, str) else row)
    book.save(tmp_path / f"{name}.xlsx")
    return tmp_path / f"{name}.xlsx"


def load(reports, periods=MONTHS):
    return cr.load(covenant(periods), registrations=[m.Registration("lan", LAN)], reports=reports)


def marks(reports, periods=MONTHS):
    """Return Lan's mark in each period that has one."""
    bloc = load(reports, periods)
    totals = {period.id: cr.score(bloc, period=period.id)["lan"].total for period in periods}
    return {period: total for period, total in totals.items() if total is not None}


def refusal(reports, periods=MONTHS):
    with pytest.raises(cr.CovenantError) as raised:
        marks(reports, periods)
    (error,) = raised.value.diagnostics
    return error
