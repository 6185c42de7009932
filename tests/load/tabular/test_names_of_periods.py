"""The ways in which offices write a month or a quarter, and the lines that only look like the table's period."""

from datetime import date, datetime
from pathlib import Path

import openpyxl
import polars as pl
import pytest
from docx import Document
from tests.load.tabular.monthly_marks import (
    FROM_DECEMBER,
    HEADER,
    LAN,
    MARK,
    MONTHS,
    NUMBERED,
    QUARTERS,
    SCHOOL,
    UNDATED,
    covenant,
    load,
    marks,
    refusal,
    workbook,
)

import covenant_rules as cr
from covenant_rules import model as m

SPECS = Path(__file__).parents[3] / "specs"
MARCH = ["Tháng 03 năm 2026", "THÁNG 3-2026", "thang 3 nam 2026", "T03", "T3.2026", "03.2026", "2026-03", "March 2026"]


@pytest.mark.parametrize("periods", [MONTHS, UNDATED, NUMBERED], ids=["dated", "undated", "numbered"])
@pytest.mark.parametrize("name", MARCH)
def test_each_place_reads_each_spelling(tmp_path, name, periods):
    march = {periods[2].id: 80}

    assert marks(workbook(tmp_path, [HEADER, MARK], sheet=name), periods) == march
    assert marks(workbook(tmp_path, [HEADER, MARK], name=name), periods) == march
    assert marks(workbook(tmp_path, [name, HEADER, MARK]), periods) == march
    assert marks(workbook(tmp_path, [[None, name], HEADER, MARK]), periods) == march
    assert marks(workbook(tmp_path, [["Họ và tên", f"Điểm ({name})"], MARK]), periods) == march
    assert marks([{"unit": "lan", "period": name, "diem": 80}], periods) == march


@pytest.mark.parametrize(
    ("label", "cell"),
    [("Quý", "Quý 3"), ("Kỳ", "Quý III/2026"), ("Kỳ", "quí III năm 2026"), ("Quý đánh giá", "III"), ("Kỳ", "2026Q3")],
)
def test_a_cell_names_a_quarter(tmp_path, label, cell):
    assert marks(workbook(tmp_path, [["Họ và tên", label, "Điểm"], [LAN, cell, 80]]), QUARTERS) == {"q3": 80}


@pytest.mark.parametrize(
    ("label", "cell"),
    [
        ("Tháng đánh giá", 3),
        ("Tháng/Năm", "03/2026"),
        ("Tháng", "01/03/2026"),
        ("Tháng", datetime.fromisoformat("2026-03-01")),
    ],
)
def test_a_cell_names_a_month(tmp_path, label, cell):
    assert marks(workbook(tmp_path, [["Họ và tên", label, "Điểm"], [LAN, cell, 80]])) == {"t3": 80}


@pytest.mark.parametrize(
    "cell", ["3/2025", "03/01/2026", "3/26", "202603", date(2026, 3, 31), "2026-03-01 00:00:00+07:00", "Quý I"]
)
def test_what_is_no_month_of_the_year_is_refused(cell):
    assert refusal([{"unit": "lan", "period": cell, "diem": 80}]).code == "E617"


def test_a_header_joins_the_measure_and_the_month(tmp_path):
    header = ["Họ và tên", "Điểm tháng 1", "Điểm T02", "Điểm tháng 03/2026"]

    assert marks(workbook(tmp_path, [header, [LAN, 90, 80, 70]])) == {"t1": 90, "t2": 80, "t3": 70}


def test_last_years_column_beside_this_years_is_not_scored(tmp_path):
    rows = [[None, "Tháng 03/2025", "Tháng 03/2026"], ["Họ và tên", "Điểm", "Điểm"], [LAN, 50, 80]]

    assert marks(workbook(tmp_path, rows, sheet="Tháng 3")) == {"t3": 80}


@pytest.mark.parametrize(
    "line",
    [
        "BẢNG TỔNG HỢP THI ĐUA THÁNG 03/2026",
        "BẢNG THEO DÕI THI ĐUA, THÁNG 3 NĂM 2026.",
        "BẢNG TỔNG HỢP THÁNG 3 (so với tháng 2)",
        "Bảng tổng hợp (Tháng 3 năm 2026)",
        "(Tháng 3 năm 2026)",
        "Kỳ đánh giá: 03/2026",
        "Tháng: 3",
        "Tháng: 3 Năm: 2026",
        "BẢNG ĐIỂM TỔ 2 T3/2026",
        "BẢNG TỔNG HỢP THÁNG 3 NĂM 2026 CỦA VĂN PHÒNG",
    ],
)
def test_a_title_gives_the_month_in_excel_and_in_word(tmp_path, line):
    document = Document()
    document.add_paragraph(line)
    table = document.add_table(2, 2)
    for cell, text in zip((*table.rows[0].cells, *table.rows[1].cells), (*HEADER, *MARK), strict=True):
        cell.text = str(text)
    document.save(tmp_path / "bang.docx")

    assert marks(workbook(tmp_path, [line, HEADER, MARK])) == {"t3": 80}
    assert marks(tmp_path / "bang.docx") == {"t3": 80}


@pytest.mark.parametrize(
    "line",
    [
        "An Bình, ngày 03 tháng 2 năm 2026",
        "An Bình, ngày … tháng 1 năm 2027",
        "An Bình, tháng 2 năm 2026",
        "AN BÌNH, THÁNG 2 NĂM 2026",
        "(Kèm theo Quyết định số 12 ngày 5 tháng 1 năm 2025)",
        "THEO QUY CHẾ NGÀY 5 THÁNG 12 NĂM 2025",
        "KẾT QUẢ THÁNG 1, PHƯƠNG HƯỚNG NHIỆM VỤ THÁNG 2 NĂM 2026",
        "PHƯƠNG HƯỚNG NHIỆM VỤ THÁNG 2 NĂM 2026",
        "KẾT QUẢ SO VỚI CÙNG KỲ THÁNG 1 NĂM 2025",
        "KẾT QUẢ TỪ ĐẦU NĂM ĐẾN THÁNG 3 NĂM 2026",
        "KẾT QUẢ THÁNG 1-3/2026",
        "BẢNG TỔNG HỢP QUÝ I NĂM 2026",
        "Ngày lập: 2026-03-01",
        "Số: 02/2026",
        "Ban hành: 01/2025",
        "Cùng kỳ: Tháng 1 năm 2025",
        "Năm 2026",
        "UBND PHƯỜNG 2 THÁNG 9",
        "THI ĐUA CHÀO MỪNG CÁCH MẠNG THÁNG 8",
        ["Số", "02/2026"],
        [None, date(2026, 3, 1)],
    ],
    ids=str,
)
def test_a_line_about_another_time_gives_no_period_and_leaves_the_worksheets(tmp_path, line):
    assert marks(workbook(tmp_path, [line, HEADER, MARK], sheet="Tháng 1")) == {"t1": 80}
    assert refusal(workbook(tmp_path, [line, HEADER, MARK])).code == "E618"


@pytest.mark.parametrize(
    "line",
    ["Tháng 2", "Tháng 2 năm 2026", "BẢNG TỔNG HỢP THÁNG 02/2026", "Tháng 2 năm 2025", "Kết quả tháng 2 của các phòng"],
)
def test_two_places_that_disagree_are_both_named(tmp_path, line):
    error = refusal(workbook(tmp_path, [line, HEADER, MARK], sheet="T01"))

    assert error.code == "E619"
    assert f"“T01” and “{line}”" in error.message("en")


FILES_OF_MARCH = ["T03", "T3.2026", "Báo cáo tháng 3", "bao-cao-thang-3-2026", "BC_thang_03"]


@pytest.mark.parametrize("name", FILES_OF_MARCH)
def test_a_copied_file_that_kept_last_months_title_is_refused(tmp_path, name):
    assert refusal(workbook(tmp_path, ["BẢNG TỔNG HỢP THÁNG 2 NĂM 2026", HEADER, MARK], name=name)).code == "E619"
    assert marks(workbook(tmp_path, ["BẢNG TỔNG HỢP THÁNG 3 NĂM 2026", HEADER, MARK], name=name)) == {"t3": 80}


@pytest.mark.parametrize("name", ["Báo cáo nộp tháng 4", "ket-qua-thang-1-3", "Tổng hợp đến tháng 4"])
def test_a_file_whose_name_is_about_another_time_leaves_the_title(tmp_path, name):
    assert marks(workbook(tmp_path, ["BẢNG TỔNG HỢP THÁNG 3", HEADER, MARK], name=name)) == {"t3": 80}


@pytest.mark.parametrize("name", FILES_OF_MARCH)
def test_a_workbook_may_be_called_after_its_last_month(tmp_path, name):
    assert marks(workbook(tmp_path, [HEADER, MARK], sheet="Tháng 1", name=name)) == {"t1": 80}


def worksheets(tmp_path, name, titles):
    """Write a worksheet for each name in *titles*. Lan's marks are 81, 82 and so on."""
    book = openpyxl.Workbook()
    book.remove(book.active)
    for mark, (sheet, title) in enumerate(titles.items(), 81):
        worksheet = book.create_sheet(sheet)
        for row in ([title], HEADER, [LAN, mark]):
            worksheet.append(row)
    book.save(tmp_path / f"{name}.xlsx")
    return tmp_path / f"{name}.xlsx"


@pytest.mark.parametrize("name", ["Tháng 3", *FILES_OF_MARCH])
@pytest.mark.parametrize("sheet", ["Sheet{}", "Tháng {}"])
def test_a_workbook_may_be_called_after_one_of_its_tables(tmp_path, name, sheet):
    titles = {sheet.format(month): f"BẢNG TỔNG HỢP THÁNG {month} NĂM 2026" for month in (1, 2, 3)}

    assert marks(worksheets(tmp_path, name, titles)) == {"t1": 81, "t2": 82, "t3": 83}


@pytest.mark.parametrize(
    "titles",
    [
        {"Sheet1": "Tháng 2"},
        {"Sheet1": "Tháng 1", "Sheet2": "Tháng 2"},
        {"Sheet1": "Tháng 2", "Sheet2": "BẢNG TỔNG HỢP"},
        {"Tháng 1": "Tháng 2", "Tháng 3": "Tháng 3"},
    ],
    ids=str,
)
def test_further_worksheets_excuse_no_forgotten_title(tmp_path, titles):
    with pytest.raises(cr.CovenantError, match="E619"):
        load(worksheets(tmp_path, "Tháng 3", titles))


def test_a_worksheet_that_is_named_after_a_team_names_no_month(tmp_path):
    path = workbook(tmp_path, ["Kỳ 3", ["Chỉ tiêu", "Kết quả"], ["Điểm", 80]], sheet="T1")
    bloc = cr.load(covenant(NUMBERED), registrations=[m.Registration("to-1", "T1")], reports=path)

    assert cr.score(bloc, period="k3")["to-1"].total == 80


WITH_MARCH = {
    "worksheet": ("Tháng 3", [HEADER, MARK]),
    "column": ("Sheet1", [["Họ và tên", "Tháng", "Điểm"], [LAN, 3, 80]]),
    "header": ("Sheet1", [["Họ và tên", "Điểm tháng 3"], MARK]),
}


@pytest.mark.parametrize("place", WITH_MARCH)
@pytest.mark.parametrize(
    "line",
    [
        "Tháng 3 năm 2025",
        "BẢNG TỔNG HỢP THÁNG 3 NĂM 2025.",
        "Điểm thi đua tháng 3/2025 của Phòng Nội vụ",
        "BẢNG TỔNG HỢP THÁNG 3 NĂM 2025 (Kèm theo Quyết định ngày 5 tháng 12 năm 2024)",
        "BẢNG TỔNG HỢP QUÝ I NĂM 2025",
        "Năm: 2025",
        "KẾT QUẢ THU NỘP THÁNG 3 NĂM 2025",
    ],
)
def test_a_title_of_another_year_is_refused_wherever_the_month_stands(tmp_path, line, place):
    sheet, rows = WITH_MARCH[place]

    error = refusal(workbook(tmp_path, [line, *rows], sheet=sheet))

    assert error.code == "E621"
    assert line in error.message("en")
    assert marks(workbook(tmp_path, [line.replace("2025", "2026"), *rows], sheet=sheet)) == {"t3": 80}


def test_a_table_with_only_last_years_title_is_told_so(tmp_path):
    with pytest.raises(cr.CovenantError, match="E621"):
        marks(workbook(tmp_path, ["BẢNG TỔNG HỢP THÁNG 3 NĂM 2025", HEADER, MARK]))


def test_a_year_with_a_refused_table_opens_with_its_figures(tmp_path):
    with pytest.raises(cr.CovenantError) as raised:
        marks(workbook(tmp_path, ["Tháng 3 năm 2025", HEADER, MARK], sheet="Tháng 3"))

    (report,) = raised.value.bloc.reports
    assert report.values == {"diem@t3": 80}


@pytest.mark.parametrize(
    ("periods", "month", "right", "wrong"),
    [(MONTHS, 3, 2026, 2025), (UNDATED, 3, 2026, 2025), (SCHOOL, 1, 2027, 2026), (FROM_DECEMBER, 12, 2026, 2024)],
    ids=["calendar", "undated", "school", "from December"],
)
def test_the_year_beside_a_month_must_be_its_own(tmp_path, periods, month, right, wrong):
    def in_column(year):
        return workbook(tmp_path, [["Họ và tên", "Tháng", "Năm", "Điểm"], [LAN, month, year, 80]])

    def in_title(year):
        return workbook(tmp_path, [f"Tháng {month} năm {year}", HEADER, MARK], sheet=f"Tháng {month}")

    for table in (in_column, in_title):
        assert list(marks(table(right), periods).values()) == [80]
        assert refusal(table(wrong), periods).code == "E621"
    assert "W614" not in {warning.code for warning in load(in_column(right), periods).warnings}


@pytest.mark.parametrize("month", [9, 1])
def test_a_title_may_give_the_school_year_of_its_month(tmp_path, month):
    def titled(years):
        return workbook(tmp_path, [f"BẢNG TỔNG HỢP THÁNG {month} NĂM HỌC {years}", HEADER, MARK], sheet=f"T{month}")

    assert marks(titled("2026-2027"), SCHOOL) == {f"t{month}": 80}
    assert refusal(titled("2025 - 2026"), SCHOOL).code == "E621"


def test_the_years_of_birth_of_men_are_no_year_of_the_figures(tmp_path):
    rows = [["Họ và tên", "Nam", "Nữ", "Điểm"], [LAN, 1990, None, 80]]

    assert marks(workbook(tmp_path, rows, sheet="Tháng 3")) == {"t3": 80}


def many_rows(year_of_one):
    """Return two months for 3,000 people. One row in the middle has *year_of_one*."""
    people = [f"Người {number}" for number in range(3000)]
    rows = [[name, month, 2026, 70 + month] for name in people for month in (1, 3)]
    rows[3001][2] = year_of_one
    return pl.DataFrame(rows, schema=["Họ và tên", "Tháng", "Năm", "Điểm"], orient="row")


def test_a_large_frame_is_checked_like_a_small_one():
    two_months = covenant([MONTHS[0], MONTHS[2]])

    assert set(pl.DataFrame(cr.score(two_months, many_rows(2026)))["total"]) == {72}
    with pytest.raises(cr.CovenantError, match="E621"):
        cr.score(two_months, many_rows(2025))


@pytest.mark.parametrize("as_frame", [False, True])
def test_a_long_list_of_tasks_is_checked_in_every_row(as_frame):
    staff = m.read(m.Covenant, cr.load(SPECS / "nghi-dinh-335/2026/cong-chuc/covenant.yaml"))
    header = ["Họ và tên", "Tháng", "Năm", "Nhiệm vụ", "Hệ số", "Được giao", "Hoàn thành", "Sai sót", "Trễ hạn"]

    def score(year_of_one):
        rows = [[f"Người {number % 4}", 1, 2026, f"Việc {number}", 1, 2, 2, 0, 0] for number in range(6000)]
        rows[3001][2] = year_of_one
        tasks = pl.DataFrame(rows, schema=header, orient="row")
        return cr.score(staff, tasks) if as_frame else cr.score(cr.load(staff, reports=tasks.write_csv().encode()))

    assert len(score(2026)) == 4
    with pytest.raises(cr.CovenantError, match="E621"):
        score(2025)


@pytest.mark.parametrize("count", [1, 3000])
def test_a_frame_names_a_month_by_its_first_midnight(count):
    starts = [datetime.fromisoformat(f"2026-0{month}-01") for month in (1, 2, 3)]
    rows = [(f"u{unit}", start, 70 + start.month) for unit in range(count) for start in starts]
    frame = pl.DataFrame(rows, schema=["unit", "period", "diem"], orient="row")

    assert set(pl.DataFrame(cr.score(covenant(MONTHS[:3]), frame))["total"]) == {72}


@pytest.mark.parametrize(
    ("name", "term"), [("Tháng 03", "t3"), ("3/2026", "t3"), ("Quý 1", "q1"), ("T01..Tháng 4", "t1..t4")]
)
def test_rules_and_facts_of_awards_read_the_same_names(name, term):
    classes = [m.ClassRule("dat", "Đạt", ">= 50"), m.ClassRule("kem", "Kém", "< 50")]
    veto = m.Named("kt", "Khiển trách", [m.Marked("violation", "any")])
    awards = m.Awards(
        compare="rounded",
        periods=[m.PeriodRules(classes, of=[name], vetoes=[veto], vetoed="kem")],
        facts=m.Facts(violations=[m.Violation("lan", "late", period=name)]),
    )
    rows = [{"unit": "lan", "period": period.id, "diem": 80} for period in MONTHS]
    bloc = cr.load(covenant(), registrations=[m.Registration("lan", LAN)], reports=rows, awards=awards)

    assert dict(cr.conclude(cr.score(bloc, period=term)).classes) == {"lan": "kem"}


@pytest.mark.parametrize(("name", "total"), [("Tháng 3", 73), ("03/2026", 73), ("Quý I", 72), ("T02..Tháng 3", 72.5)])
def test_the_period_to_score_or_record_is_named_as_in_a_report(name, total):
    rows = [{"unit": "lan", "period": f"t{month}", "diem": 70 + month} for month in (1, 2, 3)]
    bloc = load(rows)

    assert cr.score(bloc, period=name)["lan"].total == total
    assert pl.DataFrame(cr.score(covenant(), pl.DataFrame(rows), period=name))["total"].to_list() == [total]
    assert cr.verify(cr.record(bloc, period=name)).standings["lan"].total == total
