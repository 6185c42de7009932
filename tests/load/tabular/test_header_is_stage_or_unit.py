"""A header is a unit only where it is meant as one. The tables are made up."""

from io import BytesIO

import openpyxl
import pytest
from tests.load.tabular.clusters import FIGURES, GRADED, load

import covenant_rules as cr
from covenant_rules._common.unit_names import UnitNames

UNITS = ["Xã An Bình", "Xã Thống Nhất"]
AN_BINH = "u0"
THONG_NHAT = "u1"


def points(owner, *headers):
    """Return a scoring table whose columns give totals of 10, 20 and so on."""
    cells = [5 * number for number in range(1, len(headers[0]) + 1)]
    rows = [[owner], ["STT", "Tiêu chí", "Điểm chuẩn", *headers[0]]]
    rows += [["", "", "", *header] for header in headers[1:]]
    return GRADED, *rows, [1, "Tài chính", 60, *cells], [2, "Một cửa", 40, *cells]


def figures(owner, *headers):
    """Return a table of figures whose columns give totals of 10, 20 and so on."""
    cells = [10 * number for number in range(1, len(headers[0]) + 1)]
    rows = [[owner], ["Chỉ tiêu", *headers[0]], *(["", *header] for header in headers[1:])]
    return FIGURES, *rows, ["Hồ sơ đúng hạn", *cells], ["Thu ngân sách", *cells]


def load_workbook(covenant, *rows, sheet="Sheet1"):
    book = openpyxl.Workbook()
    book.active.title = sheet
    for row in rows:
        book.active.append(row)
    file = BytesIO()
    book.save(file)
    units = [{"unit": f"u{number}", "title": name} for number, name in enumerate(UNITS)]
    registrations = {"covenant": covenant.covenant, "units": units}
    return cr.load(covenant, registrations=registrations, reports=file.getvalue())


def columns(bloc):
    """Return the unit and the stage that each column was read as, from the left."""
    by_total = {
        cr.score(bloc, stage=report.stage)[report.unit].total: (report.unit, report.stage) for report in bloc.reports
    }
    return [by_total[10 * number] for number in range(1, len(by_total) + 1)]


@pytest.mark.parametrize("table", [points, figures])
@pytest.mark.parametrize(
    ("owner", "header", "expected"),
    [
        ("Xã An Bình", ["Thống nhất"], [(AN_BINH, "agreed")]),
        ("Xã An Bình", ["THỐNG NHẤT"], [(AN_BINH, "agreed")]),
        ("Xã An Bình", ["Tự chấm", "Thống nhất"], [(AN_BINH, "self"), (AN_BINH, "agreed")]),
        ("Xã Thống Nhất", ["Tự Chấm", "Thống Nhất"], [(THONG_NHAT, "self"), (THONG_NHAT, "agreed")]),
        ("Xã Thống Nhất", ["Thống nhất"], [(THONG_NHAT, "agreed")]),
        ("Xã Thống Nhất", ["Thống Nhất"], [(THONG_NHAT, "final")]),
        ("Xã An Bình", ["An Bình", "Thống Nhất"], [(AN_BINH, "final"), (THONG_NHAT, "final")]),
        ("Cụm 1", ["Thống Nhất"], [(THONG_NHAT, "final")]),
    ],
)
def test_the_table_tells_the_stage_from_the_commune(table, owner, header, expected):
    assert columns(load(*table(f"Đơn vị: {owner}", header), units=UNITS)) == expected


@pytest.mark.parametrize("table", [points, figures])
def test_one_header_may_have_both(table):
    names = ["An Bình", "", "Thống Nhất", ""]
    bloc = load_workbook(*table("Bảng tổng hợp", names, ["Tự chấm", "Thống nhất"] * 2))

    assert columns(bloc) == [(unit, stage) for unit in (AN_BINH, THONG_NHAT) for stage in ("self", "agreed")]


@pytest.mark.parametrize(
    ("sheet", "owner", "header", "expected"),
    [
        ("Thống Nhất", "Báo cáo", "Kết quả", (THONG_NHAT, "final")),
        ("Thống nhất", "Đơn vị: An Bình", "Kết quả", (AN_BINH, "agreed")),
        ("Thống Nhất", "Báo cáo", "An Bình", (AN_BINH, "agreed")),
        ("An Bình", "Báo cáo", "Thống nhất", (AN_BINH, "agreed")),
    ],
)
def test_the_name_of_a_worksheet_means_one_of_them(sheet, owner, header, expected):
    assert columns(load_workbook(*figures(owner, [header]), sheet=sheet)) == [expected]


@pytest.mark.parametrize(
    ("owner", "header", "units"),
    [
        ("Đơn vị: Xã An Bình", ["Kết quả rà soát"], ["Xã An Bình"]),
        ("Đơn vị: Xã An Bình", ["Kết Quả Rà Soát"], ["Xã An Bình"]),
        ("Đơn vị: Xã An Bình", ["SỐ LIỆU SAU KIỂM TRA"], ["Xã An Bình"]),
        ("Đơn vị: Khối 1", ["Sở Nội vụ"], ["Sở Nội vụ"]),
        ("Đơn vị: Sở Nội vụ", ["Văn phòng", "Thanh tra"], ["Văn phòng", "Thanh tra"]),
        ("Báo cáo", ["Văn phòng"], ["Văn phòng"]),
    ],
)
def test_the_only_column_belongs_to_the_unit_that_the_table_names(owner, header, units):
    assert [unit for unit, _ in columns(load(*figures(owner, header)))] == units


def test_two_columns_of_results_are_both_named():
    with pytest.raises(cr.CovenantError, match=r"E502.*`Thực hiện năm`.*`Ước tính năm`"):
        load(*figures("Đơn vị: Xã An Bình", ["Thực hiện năm", "Ước tính năm"]))


@pytest.mark.parametrize(
    ("name", "unit"), [("Phú Quốc", "a"), ("PHÚ QUỐC", "a"), ("Đặc khu Cô Tô", "b"), ("Cô Tô", "c")]
)
def test_a_special_zone_has_a_short_name_unless_another_place_has_it(name, unit):
    titles = {"a": "UBND đặc khu Phú Quốc", "b": "Đặc khu Cô Tô", "c": "Xã Cô Tô"}

    assert UnitNames({key: cr.Text.same(title) for key, title in titles.items()}).matches(name) == (unit,)


@pytest.mark.parametrize("titles", [[], [["Results of 2026"]]])
@pytest.mark.parametrize("label", ["county", "Mã", ""])
@pytest.mark.parametrize("measures", [["rate", "revenue"], ["Hồ sơ đúng hạn", "Thu ngân sách"]])
@pytest.mark.parametrize("rows_before", [1, 45])
def test_a_county_that_is_named_like_a_measure_does_not_turn_its_table(titles, label, measures, rows_before):
    counties = [[f"Ash {number}", 90, 50] for number in range(rows_before)]

    with pytest.raises(cr.CovenantError) as refusal:
        load(FIGURES, *titles, [label, *measures], *counties, ["Rate", 80, 60], ["Elm", 70, 70])

    assert [error.code for error in refusal.value.diagnostics] == ["E501"]


@pytest.mark.parametrize(
    ("top", "units", "rows"),
    [
        ([["Mã", "Ash", "Elm"]], [], 2),
        ([["class", "Tài chính", "Một cửa"]], [], 2),
        ([["class", "Ash", "Elm"]], ["Ash", "Elm"], 1),
        ([["Chỉ tiêu", "Tài chính", "Một cửa"]], [], 1),
        ([["measure", "Tài chính", "Một cửa"]], [], 1),
        ([["class", "Tài chính", "Elm"]], [], 1),
        ([["class", "Ash", "Elm"]], [], 1),
        ([[1, 2, 3], ["class", "Ash", "Elm"]], [], 2),
        ([[1, 2, 3], ["class", "Ash", "Elm"]], [], 1),
        ([["Results of 2026"], ["", "Ash", "Elm"]], [], 2),
    ],
)
def test_units_side_by_side_may_be_named_or_numbered_like_measures(top, units, rows):
    marks = [["Tài chính", 50, 30], ["Một cửa", 20, 10]]

    standings = cr.score(load(GRADED, *top, *marks[:rows], units=units))

    assert [result.card.criteria["1"].points.exact for result in standings] == [50, 30]


def test_registered_units_that_are_named_like_measures_may_report_a_single_figure():
    bloc = load(FIGURES, ["class", "Rate", "Revenue"], ["Hồ sơ đúng hạn", 50, 30], units=["Rate", "Revenue"])

    assert [(report.unit, report.values["rate"]) for report in bloc.reports] == [("u0", 50), ("u1", 30)]


def load_lettered(text):
    criteria = [cr.Criterion(name, f"Việc loại {name}", 10, rule="core.percentage") for name in "abc"]
    return cr.load(cr.covenant_of("Tổ", criteria), reports=text.encode())


@pytest.mark.parametrize("further_row", ["", "Việc loại a,40,50,60\n"])
@pytest.mark.parametrize("last_row", ["", "Người lập biểu,,,\n", "Tổng cộng,110,130,150\n"])
def test_a_column_of_nothing_but_measures_is_one_whatever_the_units_are_called(further_row, last_row):
    bloc = load_lettered(f"Số liệu tổ,A,B,C\nViệc loại b,70,80,90\n{further_row}{last_row}")

    assert [report.values["b"] for report in bloc.reports] == [70, 80, 90]


@pytest.mark.parametrize("teams", ["AB", "ABC", "ABCD"])
def test_teams_that_are_lettered_like_measures_do_not_turn_their_table(teams):
    rows = "".join(f"{team},40,50,60\n" for team in teams)

    with pytest.raises(cr.CovenantError, match="E501"):
        load_lettered("Tổ,Việc loại a,Việc loại b,Việc loại c\n" + rows)


@pytest.mark.parametrize(
    ("units", "measures"),
    [("Việc loại a,Việc loại b,Việc loại c", ["Việc loại a", "Việc loại b"]), ("A,B,C", ["b"])],
    ids=["words", "letters"],
)
@pytest.mark.parametrize("signature", ["", "Người lập biểu,,,\n"])
def test_a_column_of_measures_is_trusted_where_units_have_the_same_kind_of_name(units, measures, signature):
    rows = "".join(f"{measure},70,80,90\n" for measure in measures)

    bloc = load_lettered(f"Số liệu tổ,{units}\n{rows}{signature}")

    assert [report.values["b"] for report in bloc.reports] == [70, 80, 90]
