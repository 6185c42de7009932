"""No unit is lost as a total, none is made of a header, and only unread figures get a warning."""

import io

import openpyxl
import polars as pl
import pytest

import covenant_rules as cr
from covenant_rules import model as m

VISITS = "Số cuộc kiểm tra"
RATE = "Tỷ lệ đúng hạn"


def covenant():
    """Return a covenant that gives half a point for each visit and each per cent."""
    measures = {
        "x": m.Measure(VISITS, "count", low=0, high=100_000),
        "r": m.Measure(RATE, "percent", low=0, high=100, decimals=2),
    }
    criteria = [
        m.Criterion("1.1", VISITS, 50, rule="core.achievement", with_={"target": 100}, from_={"actual": "x"}),
        m.Criterion("1.2", RATE, 50, rule="core.achievement", with_={"target": 100}, from_={"actual": "r"}),
    ]
    return m.Covenant(
        "k",
        "2026",
        "K",
        contents=[m.Content("1", "Chung", 100, criteria)],
        measures=measures,
        when_missing="pending",
        **m.USUAL,
    )


def csv(*rows):
    return "".join(";".join(map(str, row)) + "\n" for row in rows).encode()


def load(reports):
    return cr.load(covenant(), reports=reports)


def totals(bloc):
    return {result.unit: result.total for result in cr.score(bloc)}


def codes(bloc):
    return {warning.code for warning in bloc.warnings if warning.affects_results}


@pytest.mark.parametrize(
    ("label", "visits", "rate", "is_unit"),
    [
        ("Tổng hợp", 9, 85, True),
        ("Tổng hợp", 14, 83, False),
        ("Tổng hợp", 7, 80, False),
        ("Công", 14, 80, True),
        ("Tòng", 7, 80, True),
        ("Cộng", 9, 85, False),
        ("Cong", 9, 85, True),
        ("Cong", 14, 85, False),
        ("Trung Bình", 9, 85, True),
        ("Trung Bình", 7, 80, False),
        ("Trung bình", 8, 83, False),
        ("Tổng cộng", 99, 1, False),
        ("Tổng công", 14, 80, False),
    ],
)
def test_accents_and_figures_tell_a_unit_from_a_total_on_every_route(label, visits, rate, is_unit):
    rows = [("Hành chính", 4, 70), ("Kế toán", 10, 90)]
    rows.insert(1 if is_unit else 2, (label, visits, rate))  # a total stands last
    expected = {unit: (x + r) / 2 for unit, x, r in rows if is_unit or unit != label}
    wide = [{"unit": unit, "x": x, "r": r} for unit, x, r in rows]
    long = [{"unit": row["unit"], "measure": name, "value": row[name]} for row in wide for name in "xr"]
    side_by_side = csv(*zip(("Chỉ tiêu", VISITS, RATE), *rows, strict=True))

    for reports in (wide, long, csv(("Đơn vị", VISITS, RATE), *rows), side_by_side):
        assert totals(load(reports)) == expected
    assert {result.unit for result in cr.verify(cr.record(load(wide))).standings} == set(expected)
    for frame in (wide, long):
        assert set(pl.DataFrame(cr.score(cr.load(covenant()), pl.DataFrame(frame)))["unit"]) == set(expected)


@pytest.mark.slow
@pytest.mark.parametrize(("visits", "units"), [(9, 3001), (6000, 3000)])
def test_a_table_that_is_read_in_bulk_compares_all_its_rows(visits, units):
    rows = [{"unit": f"u{number}", "measure": "x", "value": 1 + number % 3} for number in range(3000)]
    place = 1500 if units > len(rows) else len(rows)  # a total stands last
    rows.insert(place, {"unit": "Tổng hợp", "measure": "x", "value": visits})
    frame = pl.DataFrame(rows)

    assert len(totals(load(frame))) == units
    assert len(pl.DataFrame(cr.score(cr.load(covenant()), frame))) == units


@pytest.mark.parametrize("figures", [(5, 7, 9), (8, 8, 8), (5, None, 9)])
def test_a_middling_tied_or_late_department_is_scored(figures):
    bloc = load(
        [{"unit": unit, "x": x} for unit, x in zip(("Hành chính", "Tổng hợp", "Kế toán"), figures, strict=True)]
    )

    assert "Tổng hợp" in totals(bloc)


def test_subtotals_of_groups_stay_skipped():
    rows = [("An", 3), ("Ba", 4), ("Tổng hợp", 7), ("Ca", 5), ("Da", 6), ("Tổng hợp", 11)]

    assert set(totals(load(csv(("Đơn vị", VISITS), *rows)))) == {"An", "Ba", "Ca", "Da"}


@pytest.mark.parametrize("subtotal", [3 + 4, 5 + 6])
def test_a_department_that_may_be_the_subtotal_of_one_side_is_refused_until_it_is_named(subtotal):
    def table(label):
        return csv(("Đơn vị", VISITS), ("An", 3), ("Ba", 4), (label, subtotal), ("Ca", 5), ("Da", 6))

    with pytest.raises(cr.CovenantError, match="E534"):
        load(table("Tổng hợp"))
    assert len(totals(load(table("Tổng cộng")))) == 4
    assert len(totals(load(table("Phòng Tổng hợp")))) == 5


def report(first, second):
    return csv(["Đơn vị: Xã Một"], ["Chỉ tiêu", first, second], [VISITS, 100, 80], [RATE, 100, 90])


@pytest.mark.parametrize("other", ["Kế hoạch", "TH 2025", "Thực hiện cùng kỳ", "TH/KH"])
@pytest.mark.parametrize(
    "header", ["Ước thực hiện", "TH 2026", "ƯTH cả năm", "Kết quả thực hiện năm 2026", "Thực hiện đến 31/12/2026"]
)
def test_a_header_of_results_is_no_unit(header, other):
    assert totals(load(report(other, header))) == {"Xã Một": 85}


def test_schools_stay_units():
    assert totals(load(report("TH Sông Xanh", "TH 19/5"))) == {"TH Sông Xanh": 100, "TH 19/5": 85}


def test_a_result_goes_before_an_estimate():
    assert totals(load(report("Ước thực hiện", "Thực hiện"))) == {"Xã Một": 85}


def test_nobody_guesses_between_two_columns_of_results():
    with pytest.raises(cr.CovenantError, match="E502"):
        load(report("Thực hiện 9 tháng", "Ước cả năm"))


def workbook(*worksheets):
    book = openpyxl.Workbook()
    for rows in worksheets:
        worksheet = book.create_sheet()
        for row in rows:
            worksheet.append(row)
    file = io.BytesIO()
    book.save(file)
    return file.getvalue()


def test_only_unread_figures_get_a_warning():
    letterhead = [
        ["UBND XÃ MỘT", "CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM"],
        ["Số:", 12],
        ["6 tháng đầu năm, tại thời điểm báo cáo"],
    ]
    table = [["Đơn vị: Xã Một"], ["Chỉ tiêu", "Kết quả"], [VISITS, 80], [RATE, 30]]
    signatures = [["Người lập biểu", "CHỦ TỊCH"], ["(Đã ký)", "(Ký, đóng dấu)"]]

    assert codes(load(workbook(letterhead + table + signatures, signatures))) == set()
    assert codes(load(workbook([*table, ["Diện tích lúa", 7]], [["Bổ sung", "2 tỷ"]]))) == {"W614", "W901"}


@pytest.mark.parametrize(("header", "is_doubted"), [(RATE, True), (f"{RATE} (%)", False)])
def test_a_rate_with_its_sign_is_not_taken_for_points(header, is_doubted):
    problems = cr.check(covenant(), reports=csv(["Bảng điểm"], ["Đơn vị", header], ["Xã Một", 30]))

    assert ("E526" in {problem.code for problem in problems}) == is_doubted


@pytest.mark.parametrize("header", ["Thực hiện", "Ước thực hiện năm 2026"])
def test_results_beside_self_scores_are_named_with_a_remedy_that_works(header):
    rows = [
        ["Đơn vị: Xã Một"],
        ["STT", "Chỉ tiêu", header, "Điểm chuẩn", "Điểm tự chấm"],
        ["1.1", VISITS, 80, 50, 50],
        ["1.2", RATE, 90, 50, 50],
    ]
    bloc = load(workbook(rows))

    assert (totals(bloc), codes(bloc)) == ({"Xã Một": 100}, {"W959"})
    assert totals(load(workbook([row[:3] for row in rows]))) == {"Xã Một": 85}


def totals_on_each_route(name, folder, **parts):
    """Yield the sorted totals and the warnings of a table in which *name* has full points, and An has 40."""
    wide = csv(["Đơn vị", VISITS, RATE], [name, 100, 100], ["An", 20, 60])
    rows = [{"unit": name, "x": 100, "r": 100}, {"unit": "An", "x": 20, "r": 60}]
    long = [{"unit": row["unit"], "measure": key, "value": row[key]} for row in rows for key in "xr"]
    for reports in (wide, rows, long, pl.DataFrame(rows)):
        bloc = cr.load(covenant(), reports=reports, **parts)
        yield sorted(totals(bloc).values()), codes(bloc)
    bloc = cr.load(covenant(), **parts)
    for table in (rows, long):
        scores = cr.score(bloc, pl.DataFrame(table))
        yield sorted(scores.table["total"]), {warning.code for warning in scores.warnings}
    (folder / "in.csv").write_bytes(wide)
    done = cr.batch(bloc, folder / "in.csv", folder / "out.csv")
    yield sorted(pl.read_csv(folder / "out.csv")["total"]), {warning.code for warning in done.warnings}


@pytest.mark.bulk
@pytest.mark.parametrize("units", [None, [m.Registration("An", "An")]])
@pytest.mark.parametrize("label", ["Điểm chuẩn", "SỐ ĐIỂM TỐI ĐA:", "Thang điểm 100", "diem chuan"])
def test_a_row_of_standard_points_is_skipped_with_a_warning(label, units, tmp_path):
    for points, warnings in totals_on_each_route(label, tmp_path, registrations=units):
        assert points == [40]
        assert "W614" in warnings


@pytest.mark.bulk
@pytest.mark.parametrize(
    ("name", "unit"),
    [("Điểm chuẩn", "dc"), ("Thang điểm", "td"), ("Thắng Diễm", None), ("Kế hoạch", None), ("Điểm trường 1", None)],
)
def test_a_registered_unit_or_a_similar_name_is_not_taken_for_standard_points(name, unit, tmp_path):
    units = [m.Registration(unit, name), m.Registration("An", "An")] if unit else None

    for points, warnings in totals_on_each_route(name, tmp_path, registrations=units):
        assert points == [40, 100]
        assert "W614" not in warnings


@pytest.mark.parametrize("label", ["Điểm chuẩn", "Thang điểm"])
def test_a_column_of_standard_points_is_a_unit_only_if_registered(label):
    table = csv(["Chỉ tiêu", label, "An", "Ba"], [VISITS, 100, 20, 10], [RATE, 100, 60, 10])
    units = [m.Registration(unit, title) for unit, title in (("u", label), ("An", "An"), ("Ba", "Ba"))]

    assert totals(load(table)) == {"An": 40, "Ba": 10}
    assert totals(cr.load(covenant(), reports=table, registrations=units)) == {"u": 100, "An": 40, "Ba": 10}


@pytest.mark.parametrize("row", [{"unit": "an"}, {"unit": "an", "stage": "final", "note": "x"}])
def test_names_without_a_column_of_figures_get_a_warning(row):
    assert "W615" in codes(load([row]))
    assert "W615" in codes(load(pl.DataFrame([row])))
    assert "W615" not in codes(load([row | {"x": None}]))
