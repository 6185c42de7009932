"""A table's figures stay in its own period, beside scales, compared columns, school years and a person's dates."""

import csv
from datetime import date

import openpyxl
import polars as pl
import pytest
from tests.load.tabular.monthly_marks import (
    FROM_DECEMBER,
    HEADER,
    LAN,
    MARK,
    MONTHS,
    QUARTERS,
    SCHOOL,
    covenant,
    load,
    marks,
    months_from,
    refusal,
    workbook,
)

import covenant_rules as cr
from covenant_rules import model as m

MARCH = {"t3": 80}
WEEKS = [m.Period(f"w{week}", f"Tuần {week}") for week in (2, 4, 5, 12)]
DATED_WEEKS = [
    m.Period("w2", "Tuần 2 (12/1 - 18/1)", valid=m.Dates(date(2026, 1, 12), date(2026, 1, 18))),
    m.Period("w10", "Tuần 10 (9/3 - 15/3)", valid=m.Dates(date(2026, 3, 9), date(2026, 3, 15))),
]


def table(columns):
    return [["STT", "Họ và tên", *columns], [1, LAN, *columns.values()]]


def skipped(reports):
    (warning,) = (warning for warning in load(reports).warnings if warning.code == "W614")
    return warning.message("en")


@pytest.mark.parametrize("header", ["Điểm (thang 10)", "Điểm thang 4", "ĐIỂM - THANG 5"])
def test_a_column_with_a_scale_is_of_no_month(tmp_path, header):
    path = workbook(tmp_path, table({"Điểm": 80, header: 4}), sheet="Tháng 3")
    assert marks(path) == MARCH
    assert header in skipped(path)

    with pytest.raises(cr.CovenantError):
        load(workbook(tmp_path, table({header: 4}), sheet="Tháng 3"))


def test_a_scale_in_a_header_of_two_rows_is_no_month(tmp_path):
    rows = [["STT", "Họ và tên", "Điểm", None], [None, None, "Tháng 3", "Thang 10"], [1, LAN, 80, 8]]
    assert marks(workbook(tmp_path, rows)) == MARCH


def test_a_measure_may_have_a_scale_in_its_title():
    terms = cr.covenant_of("Staff", [m.Criterion("diem", "Điểm (thang 10)", 10, graded=1)], periods=MONTHS)
    bloc = cr.load(terms, reports=[{"Họ và tên": LAN, "Điểm (thang 10) tháng 3": 8}])
    assert [result.total for result in cr.score(bloc, period="t3")] == [8]


@pytest.mark.parametrize(
    ("header", "period"),
    [
        ("Diem thang 3", "t3"),
        ("Diem thang 10/2026", "t10"),
        ("Điểm (thang 3 nam 2026)", "t3"),
        ("Điểm thang 10/2026", "t10"),
    ],
)
def test_a_header_may_lack_the_tone_of_its_month(tmp_path, header, period):
    assert marks(workbook(tmp_path, table({header: 80}))) == {period: 80}


@pytest.mark.parametrize("name", ["thang 3", "thang 10"])
def test_a_worksheet_or_a_label_may_lack_the_tone_of_its_month(tmp_path, name):
    expected = {f"t{name.split()[1]}": 80}
    assert marks(workbook(tmp_path, [HEADER, MARK], sheet=name)) == expected
    assert marks(workbook(tmp_path, [f"Kỳ báo cáo: {name}", HEADER, MARK])) == expected


@pytest.mark.parametrize(
    "line",
    [
        "Thang điểm: 10",
        "Thang điểm: thang 10",
        "BẢNG ĐIỂM THANG 10",
        "Quy mô: 3",
        "Thời gian tuyển dụng: 09/2015",
        "Tháng năm sinh: 09/1990",
        "Chức vụ: Trưởng phòng - Thời gian bổ nhiệm: 02/2026",
        "Phiếu số: 02/2026",
        "BẢNG TỔNG HỢP ĐIỂM NĂM 2026",
        "BẢNG ĐIỂM THEO QUY CHẾ NĂM 2025",
        "BẢNG ĐIỂM NĂM HỌC 2025-2026",
        "DANH SÁCH CÁN BỘ TUYỂN DỤNG NĂM 2025",
        "KẾT QUẢ SO VỚI NĂM 2025",
        "KẾT QUẢ THÁNG 1/2026 ĐẾN 3/2026",
        "KẾT QUẢ THÁNG 1/2026 - 3/2026",
        "KẾT QUẢ TỪ THÁNG 12 ĐẾN THÁNG 2",
        "BẢNG ĐIỂM (Ban hành kèm theo Quy chế tháng 2/2026)",
        "BẢNG ĐIỂM (lập tháng 4/2026)",
        "Phụ lục kèm theo báo cáo tháng 4/2026",
        "BẢNG ĐIỂM THÁNG    NĂM 2026",
        "BẢNG ĐIỂM CHÀO MỪNG CÁCH MẠNG THÁNG TÁM",
        "BẢNG ĐIỂM CHÀO MỪNG NGÀY 20 THÁNG 11",
        "TRƯỜNG MẦM NON THÁNG TÁM",
        "Thời gian nộp: từ 01/4/2026 đến 05/4/2026",
        "Số liệu tính đến ngày 02/4/2026",
        "Kỳ: từ 26/12/2025 đến 25/1/2026",
    ],
)
def test_a_line_that_is_about_something_else_gives_no_month_and_does_no_harm(tmp_path, line):
    assert marks(workbook(tmp_path, [line, HEADER, MARK], sheet="Tháng 1")) == {"t1": 80}
    assert refusal(workbook(tmp_path, [line, HEADER, MARK])).code == "E618"


@pytest.mark.parametrize(
    "line",
    [
        "BANG DIEM THANG 3/2026",
        "BẢNG ĐIỂM THANG 3",
        "BẢNG ĐIỂM THÁNG 3 THANG 10",
        "PHÒNG KẾ TOÁN - BẢNG ĐIỂM THÁNG 3/2026",
        "SỔ THEO DÕI NỀ NẾP THÁNG 3",
        "BẢNG ĐIỂM THÁNG 3/2026 - PHÒNG KẾ TOÁN",
        "Thống kê điểm tháng 3 đối với viên chức",
        "ĐIỂM THI ĐUA TỔ 1 THÁNG 3/2026",
        "BẢNG ĐIỂM THÁNG 3 NĂM HỌC 2025-2026",
        "BẢNG ĐIỂM THÁNG 3 - NĂM HỌC: 2025-2026",
        "Kỳ tính điểm: 03/2026",
        "Tháng đánh giá: 3",
        "Tháng sinh hoạt: 3",
        "Phòng: Kế toán - Tháng: 3/2026",
        "Phòng: Tuyển dụng - Tháng: 3/2026",
        "Báo cáo tuyển dụng: 03/2026",
        "Kết quả hồ sơ: 03/2026",
        "Phòng: Tuyển dụng - Kỳ đánh giá: 03/2026",
        "Tổ tuyển dụng - Tháng: 3/2026",
        "BẢNG ĐIỂM THÁNG 3/2026 PHÒNG KẾ TOÁN",
        "BẢNG ĐIỂM THÁNG 3/2026 - 10A1",
        "BẢNG ĐIỂM THÁNG 3/2026 NĂM HỌC 2025-2026",
        "BẢNG ĐIỂM THÁNG 3 - HỌC KỲ II NĂM HỌC 2025-2026",
        "BẢNG ĐIỂM THÁNG 3 - THEO QUY CHẾ NĂM 2025",
        "BẢNG ĐIỂM THÁNG 3 (mẫu năm 2025)",
    ],
)
def test_a_line_gives_its_month_and_contradicts_a_copied_worksheet(tmp_path, line):
    assert marks(workbook(tmp_path, [line, HEADER, MARK])) == MARCH
    assert refusal(workbook(tmp_path, [line, HEADER, MARK], sheet="Tháng 2")).code == "E619"


@pytest.mark.parametrize("line", ["TRƯỜNG MẦM NON THÁNG 8", "Thời gian họp: tháng 4/2026"])
def test_a_column_of_periods_overrules_a_line_that_is_taken_for_one(tmp_path, line):
    lines = [line, "BẢNG TỔNG HỢP ĐIỂM THÁNG 3 NĂM 2026"]
    assert "“Kỳ”" in refusal(workbook(tmp_path, [*lines, HEADER, MARK])).help("en")
    assert marks(workbook(tmp_path, [*lines, *table({"Kỳ": "Tháng 3", "Điểm": 80})])) == MARCH


@pytest.mark.parametrize(
    "ending", ["- HỌC KỲ II NĂM HỌC 2024-2025", "- PHÒNG KẾ TOÁN NĂM 2025", "(NĂM HỌC 2024-2025)", "NĂM HỌC 2024/2025"]
)
def test_a_year_further_on_in_the_title_counts(tmp_path, ending):
    assert refusal(workbook(tmp_path, [f"BẢNG ĐIỂM THÁNG 3 {ending}", HEADER, MARK], sheet="Tháng 3")).code == "E621"


@pytest.mark.parametrize("heading", ["Biểu mẫu số 02 - Nghị định 335 năm 2025", "PHỤ LỤC QUY CHẾ THI ĐUA NĂM 2025"])
def test_the_year_of_a_form_leaves_a_month_that_has_its_own(tmp_path, heading):
    assert marks(workbook(tmp_path, [heading, "BẢNG ĐIỂM THÁNG 3/2026", HEADER, MARK])) == MARCH


@pytest.mark.parametrize(("name", "column"), [("Tháng 1", {}), ("T01.2026", {}), ("bang", {"Kỳ": "Tháng 1"})])
def test_last_december_is_skipped_wherever_january_is_named(tmp_path, name, column):
    rows = table(column | {"Điểm tháng 12": 60, "Điểm": 80})
    assert marks(workbook(tmp_path, rows, name=name)) == {"t1": 80}


@pytest.mark.parametrize(
    ("ending", "is_read"),
    [
        ("NĂM HỌC 2026-2027", True),
        ("- HỌC KỲ I", True),
        ("NĂM HỌC 2025-2026", False),
        ("- HỌC KỲ II", False),
        ("CỦA THÁNG 10", False),
    ],
)
def test_a_week_of_another_year_term_or_month_is_not_the_covenants(tmp_path, ending, is_read):
    weeks = [
        m.Period(f"w{n}", f"Tuần {n}", valid=m.Dates(date(2026, 9, 7 * n), date(2026, 9, 7 * n + 6))) for n in (1, 2)
    ]
    path = workbook(tmp_path, [f"BẢNG ĐIỂM TUẦN 2 {ending}", HEADER, MARK])

    if is_read:
        assert marks(path, weeks) == {"w2": 80}
    else:
        assert refusal(path, weeks).code == "E618"


def test_last_months_mark_may_stand_beside_this_months(tmp_path):
    path = workbook(tmp_path, table({"Điểm": 60}), sheet="Tháng 2")
    book = openpyxl.load_workbook(path)
    march = book.create_sheet("Tháng 3")
    for row in table({"Điểm tháng 2": 60, "Điểm": 80}):
        march.append(row)
    book.save(path)

    assert marks(path) == {"t2": 60, "t3": 80}
    assert "Điểm tháng 2" in skipped(path)


@pytest.mark.parametrize("own", ["Điểm", "Điểm tháng 1"])
@pytest.mark.parametrize("compared", ["Điểm tháng 12", "Điểm (Tháng 12)"])
def test_last_december_is_not_this_december(tmp_path, compared, own):
    rows = ["BẢNG ĐIỂM THÁNG 1 NĂM 2026", *table({compared: 60, own: 80})]
    assert marks(workbook(tmp_path, rows)) == {"t1": 80}


@pytest.mark.parametrize("header", ["Điểm (Tháng 2)", "diem@t2"])
def test_an_earlier_month_that_is_set_apart_is_a_report(tmp_path, header):
    assert marks(workbook(tmp_path, table({header: 60, "Điểm": 80}), sheet="Tháng 3")) == {"t2": 60, "t3": 80}


@pytest.mark.parametrize("sheet", ["Sheet1", "Tháng 1", "Tháng 3"])
def test_a_table_of_all_months_so_far_is_read_whole(tmp_path, sheet):
    rows = table({"Điểm tháng 1": 60, "Điểm tháng 2": 70, "Điểm tháng 3": 80})
    assert marks(workbook(tmp_path, rows, sheet=sheet)) == {"t1": 60, "t2": 70, "t3": 80}


@pytest.mark.parametrize(
    "title", ["BẢNG TỔNG HỢP ĐIỂM NĂM 2025", "BẢNG ĐIỂM TỔ 1 NĂM 2025", "Kết quả năm 2025 - Phòng Kế toán (bản in)"]
)
def test_last_years_summary_is_refused(tmp_path, title):
    rows = [title, *table({"Điểm tháng 1": 60, "Điểm tháng 2": 80})]
    assert refusal(workbook(tmp_path, rows)).code == "E621"


@pytest.mark.parametrize(
    ("periods", "month", "right", "wrong"),
    [
        (MONTHS, 3, "2025-2026", "2026-2027"),
        (MONTHS, 10, "2026-2027", "2025-2026"),
        (FROM_DECEMBER, 10, "2026-2027", "2025-2026"),
        (SCHOOL, 3, "2026-2027", "2025-2026"),
    ],
)
def test_a_school_year_gives_the_year_of_its_month(tmp_path, periods, month, right, wrong):
    def titled(years):
        return workbook(tmp_path, [f"BẢNG ĐIỂM THÁNG {month} NĂM HỌC {years}", HEADER, MARK], sheet=f"Tháng {month}")

    assert marks(titled(right), periods) == {f"t{month}": 80}
    assert refusal(titled(wrong), periods).code == "E621"


@pytest.mark.parametrize(
    ("group", "period"),
    [("Thời gian công tác", "t3"), ("Thời gian", "t7"), ("Kết quả công tác", "t7"), ("Đánh giá học sinh", "t7")],
)
def test_only_a_persons_own_months_are_no_column_of_periods(tmp_path, group, period):
    rows = [["STT", "Họ và tên", group, None, "Điểm"], [None, None, "Năm", "Tháng", None], [1, LAN, None, 7, 80]]
    assert marks(workbook(tmp_path, rows, sheet="Tháng 3")) == {period: 80}


@pytest.mark.parametrize(
    ("line", "week"),
    [
        ("BẢNG ĐIỂM THI ĐUA TUẦN 5", "w5"),
        ("Bảng điểm tuần 05 năm 2026", "w5"),
        ("LỚP 10 TUẦN THỨ 5 - NĂM HỌC 2026-2027", "w5"),
        ("BẢNG ĐIỂM TUẦN 5 (từ ngày 29 tháng 9)", "w5"),
        ("BẢNG ĐIỂM TUẦN 12 THÁNG 11", "w12"),
        ("Tuần: 5", "w5"),
    ],
)
def test_a_title_gives_its_week_and_contradicts_a_copied_worksheet(tmp_path, line, week):
    assert marks(workbook(tmp_path, [line, HEADER, MARK]), WEEKS) == {week: 80}
    assert refusal(workbook(tmp_path, [line, HEADER, MARK], sheet="Tuần 4"), WEEKS).code == "E619"


@pytest.mark.parametrize(("line", "code"), [("BẢNG ĐIỂM TUẦN 6", "E619"), ("BẢNG ĐIỂM TUẦN 4 NĂM 2025", "E621")])
def test_a_week_that_the_covenant_lacks_is_refused(tmp_path, line, code):
    assert refusal(workbook(tmp_path, [line, HEADER, MARK], sheet="Tuần 4"), WEEKS).code == code


@pytest.mark.parametrize(
    "line", ["KẾT QUẢ SO VỚI TUẦN 2", "KẾT QUẢ TUẦN 2-5", "KẾT QUẢ TUẦN 2 ĐẾN TUẦN 5", "BẢNG ĐIỂM TUẦN 2 THÁNG 3"]
)
def test_a_line_about_other_weeks_leaves_the_worksheets(tmp_path, line):
    assert marks(workbook(tmp_path, [line, HEADER, MARK], sheet="Tuần 4"), WEEKS) == {"w4": 80}


def test_a_week_of_a_month_is_the_covenants_only_if_it_has_days_in_that_month(tmp_path):
    assert marks(workbook(tmp_path, ["BẢNG ĐIỂM TUẦN 2 THÁNG 1", HEADER, MARK]), DATED_WEEKS) == {"w2": 80}
    assert refusal(workbook(tmp_path, ["BẢNG ĐIỂM TUẦN 2 THÁNG 3", HEADER, MARK]), DATED_WEEKS).code == "E618"


def test_a_week_in_a_title_leaves_a_covenant_of_months_its_month(tmp_path):
    assert marks(workbook(tmp_path, ["BẢNG ĐIỂM TUẦN 2 THÁNG 3/2026", HEADER, MARK])) == MARCH


@pytest.mark.slow
@pytest.mark.parametrize("count", [3, 300])
def test_dicts_frames_and_files_skip_the_same_scale(tmp_path, count):
    rows = [{"Họ và tên": f"Cán bộ {n}", "Điểm tháng 3": 80, "Điểm (thang 10)": 8} for n in range(count)]
    with (tmp_path / "diem.csv").open("w", encoding="utf-8", newline="") as file:
        csv.writer(file).writerows([rows[0], *(row.values() for row in rows)])
    book = workbook(tmp_path, [list(rows[0]), *(list(row.values()) for row in rows)])

    for period, total in (("t3", 80), ("t10", None)):
        for reports in (rows, tmp_path / "diem.csv", book):
            assert {result.total for result in cr.score(cr.load(covenant(), reports=reports), period=period)} == {total}
        assert set(cr.score(covenant(), pl.DataFrame(rows), period=period).table["total"]) == {total}


@pytest.mark.parametrize(("periods", "right"), [(MONTHS, "2025-2026"), (SCHOOL, "2026-2027")])
@pytest.mark.parametrize("line", ["NĂM HỌC {}", "(Năm học: {})", "Học kỳ II, năm học {}", "BẢNG ĐIỂM NĂM HỌC {}"])
def test_a_school_year_counts_apart_from_its_month(tmp_path, periods, right, line):
    def titled(years):
        return workbook(tmp_path, [line.format(years), HEADER, MARK], sheet="Tháng 3")

    assert marks(titled(right), periods) == MARCH
    assert refusal(titled("2024-2025"), periods).code == "E621"


@pytest.mark.parametrize("years", ["2025-2026", "2026-2027"])
def test_august_may_end_one_school_year_or_begin_the_next(tmp_path, years):
    assert marks(workbook(tmp_path, [f"NĂM HỌC {years}", HEADER, MARK], sheet="Tháng 8")) == {"t8": 80}


def test_august_that_opens_the_covenant_is_not_of_last_school_year(tmp_path):
    rows = ["BẢNG ĐIỂM NĂM HỌC 2025-2026", *table({"Điểm tháng 9": 60, "Điểm tháng 10": 80})]
    assert refusal(workbook(tmp_path, rows), months_from(2026, 8, 10)).code == "E621"


def test_last_school_years_summary_is_refused(tmp_path):
    rows = ["BẢNG ĐIỂM NĂM HỌC 2025-2026", *table({"Điểm tháng 9": 60, "Điểm tháng 10": 80})]
    assert refusal(workbook(tmp_path, rows), SCHOOL).code == "E621"


@pytest.mark.parametrize(
    "line", ["BẢNG ĐIỂM THEO QUY CHẾ NĂM HỌC 2024-2025", "So với năm học 2024-2025", "Lớp tiên tiến năm học 2024-2025"]
)
def test_the_school_year_of_something_else_does_no_harm(tmp_path, line):
    assert marks(workbook(tmp_path, [line, HEADER, MARK], sheet="Tháng 3")) == MARCH


@pytest.mark.parametrize(
    "line",
    [
        "BẢNG ĐIỂM THÁNG 3 QUÝ I NĂM 2026",
        "BẢNG ĐÁNH GIÁ THEO TIÊU CHÍ THÁNG 3/2026",
        "BẢNG ĐIỂM THI ĐUA THÁNG 3 CHÀO MỪNG NGÀY 26/3",
        "BẢNG ĐIỂM CHÀO MỪNG ĐẠI HỘI THÁNG 3/2026",
        "PHÒNG KẾ TOÁN - BẢNG ĐIỂM THÁNG BA NĂM 2026",
        "KẾT QUẢ THÁNG 3 SO VỚI THÁNG 2",
        "KẾT QUẢ THÁNG 3, PHƯƠNG HƯỚNG THÁNG 4",
        "Kỳ: từ 01/3/2026 đến 31/3/2026",
        "(Từ ngày 1 tháng 3 đến ngày 31 tháng 3 năm 2026)",
        "Thời gian: 01/03/2026 - 31/03/2026",
        "BẢNG ĐIỂM (01/3 - 31/3/2026)",
        "BANG DIEM THANG BA",
        "BẢNG ĐIỂM THÁNG BA BẬC TIỂU HỌC",
        "BANG DIEM THANG BA PHONG KE TOAN",
        "Kỳ: từ 26.2.2026 đến 25.3.2026",
        "Kỳ: từ 26-2-2026 tới 25-3-2026",
        "Kỳ: từ 01.3 đến 31.3.2026",
        "Kỳ: từ 26-2 đến 25-3-2026",
        "Kỳ: từ 26/2/2026, đến 25/3/2026",
        "BẢNG ĐIỂM (từ ngày 01 đến ngày 31/3/2026)",
        "Kỳ: từ 01 - 31/3",
        "Kỳ: 01-31/3/2026",
        "Kỳ: từ ngày 1 đến ngày 3/3",
        "Kỳ: từ: 01 đến 31/3",
        "Kỳ: từ 26 đến 25/3/2026",
        "Kỳ: từ 26 tháng 2 đến 25 tháng 3",
        "BANG DIEM THANG BA NAM 2026 CUA PHONG KE TOAN",
        "BẢNG ĐIỂM THANG BA NĂM 2026",
        "Kỳ: từ 26/02/2026 đến 25/3/2026",
        "BẢNG ĐIỂM (từ ngày 15 tháng 2 đến ngày 14 tháng 3)",
    ],
)
def test_a_title_that_gives_no_month_still_contradicts_a_copied_worksheet(tmp_path, line):
    assert refusal(workbook(tmp_path, [line, HEADER, MARK], name="T2")).code == "E619"
    assert marks(workbook(tmp_path, [line, HEADER, MARK], sheet="Tháng 3")) == MARCH
    assert refusal(workbook(tmp_path, [line, HEADER, MARK], sheet="Tháng 2")).code == "E619"
    assert marks(workbook(tmp_path, [line, "Kỳ: tháng 2", HEADER, MARK], sheet="Tháng 2")) == {"t2": 80}


@pytest.mark.parametrize(
    "line",
    [
        "BẢNG ĐIỂM (theo Quy chế tháng 12/2025)",
        "BẢNG ĐIỂM THI ĐUA KỶ NIỆM NGÀY THÀNH LẬP ĐẢNG (03/02/1930 - 03/02/2026)",
        "Thi đua lập thành tích chào mừng 30/4 - 1/5",
        "BẢNG ĐIỂM THI ĐUA CHÀO MỪNG 20 THÁNG 11",
        "BẢNG ĐIỂM HÀNG THÁNG TƯ PHÁP - HỘ TỊCH",
        "BÁO CÁO QUÝ I VÀ KẾ HOẠCH THÁNG 4",
        "BẢNG ĐIỂM QUÝ I (lũy kế từ tháng 1)",
        "Số liệu từ đầu năm",
        "Thời gian chấm: từ 01/4 đến 05/4/2026",
        "Thời gian thi đua: từ 16/11/2025 đến 15/11/2026",
        "Kỳ Anh, tháng 4 năm 2026",
        "Kỷ luật: khiển trách tháng 12/2025",
        "Từ tháng 1/2026 áp dụng thang điểm mới",
        "PHIEU DANH GIA THANG TU CHAM",
        "BANG DIEM THANG NAM 2026",
        "BẢNG ĐIỂM THANG MƯỜI",
        "BẢNG ĐIỂM (thang một trăm)",
        "BANG DIEM THANG TAM TINH",
        "BẢNG ĐIỂM (chấm từ 8.5 đến 9.5 điểm)",
        "BẢNG ĐIỂM (thang điểm từ 1 đến 5/5)",
        "BẢNG ĐIỂM (chấm từ 0 đến 10/10)",
        "BẢNG ĐIỂM (từ 1-10/10)",
        "BẢNG ĐIỂM (chấm từ 01 đến 10/10)",
        "Kết quả tăng hạng từ 5 đến 2/12 đơn vị",
        "Xếp loại: từ 7-8/10 điểm là Khá",
        "Kết quả xếp hạng từ 1 đến 12/12 đơn vị",
        "BẢNG ĐIỂM (Thông tư 08 - 12/4/2026)",
        "BẢNG ĐIỂM TIÊU CHÍ TỪ 1.4 ĐẾN 2.5",
        "BẢNG ĐIỂM THÁNG 3 (chấm từ 01 đến 05/4)",
        "Kỳ: từ 11/2 đến 10/3",
        "Kỳ: từ 11/3 đến 10/4",
        "Kỳ: từ 26/3 đến 02/4",
        "KẾT QUẢ từ 20/3 đến 19/5",
    ],
)
def test_the_time_of_something_else_does_not_contradict_a_worksheet(tmp_path, line):
    assert marks(workbook(tmp_path, [line, HEADER, MARK], sheet="Tháng 3")) == MARCH


@pytest.mark.parametrize(
    ("periods", "days", "own", "touched"),
    [
        (MONTHS, "01/3 đến 01/4", "t3", "t4"),
        (MONTHS, "26/12/2025 đến 25/01/2026", "t1", "t12"),
        (QUARTERS, "15/3/2026 đến 14/6/2026", "q2", "q1"),
    ],
)
def test_a_range_of_days_is_not_of_a_period_that_it_only_touches(tmp_path, periods, days, own, touched):
    rows = [f"Kỳ: từ {days}", HEADER, MARK]
    assert marks(workbook(tmp_path, rows, sheet=own), periods) == {own: 80}
    assert refusal(workbook(tmp_path, rows, sheet=touched), periods).code == "E619"


def test_a_period_that_begins_late_in_its_month_may_print_its_days(tmp_path):
    periods = [m.Period("t2", "Tháng 2", valid=m.Dates(date(2026, 2, 16), date(2026, 3, 15)))]
    path = workbook(tmp_path, ["Kỳ: từ 16/2 đến 15/3", HEADER, MARK], sheet="Tháng 2")
    assert marks(path, periods) == {"t2": 80}


def test_a_year_from_december_may_count_its_own_quarters(tmp_path):
    path = workbook(tmp_path, ["BẢNG ĐIỂM QUÝ I", HEADER, MARK], sheet="Tháng 12")
    assert marks(path, FROM_DECEMBER) == {"t12": 80}


def test_a_title_that_names_its_quarter_may_name_a_month_too(tmp_path):
    rows = ["BẢNG ĐIỂM QUÝ I THEO QUY CHẾ THÁNG 12", HEADER, MARK]
    assert marks(workbook(tmp_path, rows, sheet="Quý 1"), QUARTERS) == {"q1": 80}
    assert refusal(workbook(tmp_path, rows, sheet="Quý 4"), QUARTERS).code == "E619"


def test_a_title_of_another_quarter_contradicts_a_month(tmp_path):
    assert marks(workbook(tmp_path, ["BẢNG ĐIỂM QUÝ I", HEADER, MARK], sheet="T3")) == MARCH
    assert refusal(workbook(tmp_path, ["BẢNG ĐIỂM QUÝ II", HEADER, MARK], sheet="T3")).code == "E619"


def test_an_unclear_title_contradicts_a_copied_week(tmp_path):
    rows = ["BẢNG ĐIỂM THEO TIÊU CHÍ TUẦN 5", HEADER, MARK]
    assert marks(workbook(tmp_path, rows, sheet="Tuần 5"), WEEKS) == {"w5": 80}
    assert refusal(workbook(tmp_path, rows, sheet="Tuần 4"), WEEKS).code == "E619"


@pytest.mark.parametrize(
    ("header", "column", "sheet"),
    [("Diem (thang 10)", {}, "Sheet1"), ("Diem thang 10", {}, "Tháng 3"), ("Diem thang 10", {"Ky": "T3"}, "Sheet1")],
)
def test_a_scale_without_diacritics_may_be_a_month(tmp_path, header, column, sheet):
    assert refusal(workbook(tmp_path, table(column | {header: 8}), sheet=sheet)).code == "E631"


@pytest.mark.parametrize("month", [4, 5, 10])
def test_a_month_without_its_tone_is_read_where_nothing_else_gives_a_period(tmp_path, month):
    path = workbook(tmp_path, table({f"Diem thang {month}": 80}), name=f"diem-thang-{month}")
    assert marks(path) == {f"t{month}": 80}


@pytest.mark.parametrize("names", [{"name": "diem-thang-3"}, {"name": "diem_thang_3"}, {"sheet": "Diem thang 3"}])
def test_a_month_without_its_tone_may_be_a_scale_where_a_name_mentions_another(tmp_path, names):
    assert refusal(workbook(tmp_path, table({"Diem thang 10": 8}), **names)).code == "E631"


def test_the_table_may_show_that_it_is_a_month(tmp_path):
    assert marks(workbook(tmp_path, table({"Diem thang 10": 8}), sheet="Tháng 10")) == {"t10": 8}
    assert marks(workbook(tmp_path, table({"Diem thang 4": 3, "Diem thang 5": 4}))) == {"t4": 3, "t5": 4}


@pytest.mark.slow
@pytest.mark.parametrize("count", [3, 300])
@pytest.mark.parametrize("names", ["unit", "Họ và tên"])
def test_dicts_and_frames_refuse_the_same_scale(names, count):
    rows = [{names: f"Cán bộ {n}", "Diem (thang 10)": 8} for n in range(count)]

    with pytest.raises(cr.CovenantError, match="E631"):
        cr.load(covenant(), reports=rows)
    with pytest.raises(cr.CovenantError, match="E631"):
        cr.score(covenant(), pl.DataFrame(rows))


def in_rows(figures):
    return [["Họ và tên", "Chỉ tiêu", "Kết quả"], *([LAN, name, value] for name, value in figures.items())]


@pytest.mark.parametrize("layout", [table, in_rows])
def test_december_in_januarys_table_needs_its_year(tmp_path, layout):
    def january(figures):
        return workbook(tmp_path, layout({"Điểm tháng 1": 80} | figures), sheet="Tháng 1")

    assert refusal(january({"Điểm tháng 12": 60})).code == "E631"
    assert marks(january({"Điểm tháng 12/2025": 60})) == {"t1": 80}
    assert marks(january({"Điểm tháng 12/2026": 60})) == {"t1": 80, "t12": 60}
    assert len(marks(january({f"Điểm tháng {month}": 60 for month in range(2, 13)}))) == 12
