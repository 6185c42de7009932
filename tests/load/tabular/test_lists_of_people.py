"""Who a row is: the same people come from a file, from dicts, from a frame and from `batch`, at every size.

The expected totals are model-labelled: each is the sum of a row's two marks.
"""

import csv
import io

import openpyxl
import polars as pl
import pytest

import covenant_rules as cr
from covenant_rules import model as m

MARKS = ["Chuyên môn", "Đạo đức"]
STAFF = cr.covenant_of(
    "Staff", [m.Criterion("work", MARKS[0], 70, graded=1), m.Criterion("conduct", MARKS[1], 30, graded=1)]
)
AN, BINH = "Nguyễn Văn An", "Trần Thị Bình"


def as_csv(header, rows):
    text = io.StringIO()
    csv.writer(text).writerows([[*header, *MARKS], *rows])
    return text.getvalue().encode()


def totals(reports, **parts):
    return {str(unit.title): unit.total for unit in cr.score(cr.load(STAFF, reports=reports, **parts))}


def by_every_route(header, rows, tmp_path):
    data = as_csv(header, rows)
    (tmp_path / "in.csv").write_bytes(data)
    cr.batch(cr.load(STAFF), tmp_path / "in.csv", tmp_path / "out.parquet")
    frame = pl.read_csv(data)
    tables = [cr.score(cr.load(STAFF), frame).table, pl.read_parquet(tmp_path / "out.parquet")]
    return [totals(data), totals(frame.to_dicts()), *(dict(table.select("unit", "total").rows()) for table in tables)]


@pytest.mark.parametrize("others", [0, 300])
@pytest.mark.parametrize(
    ("header", "first", "second", "names"),
    [
        (["Họ và tên cán bộ", "Đơn vị"], [AN, "Phòng A"], [BINH, "Phòng B"], (AN, BINH)),
        (["Đơn vị", "HỌ TÊN CÁN BỘ, CÔNG CHỨC"], ["Phòng A", AN], ["Phòng A", BINH], (AN, BINH)),
        (["Họ đệm", "Tên", "Đơn vị"], ["Nguyễn Văn", "An", "Phòng A"], ["Trần Thị", "Bình", "Phòng B"], (AN, BINH)),
        (["Họ và tên", ""], ["Nguyễn Văn", "An"], ["Trần Thị", "Bình"], (AN, BINH)),
        (["Mã CB", "Họ và tên"], ["CB01", AN], ["CB02", AN], (f"{AN} (CB01)", f"{AN} (CB02)")),
        (["Mã xã", "Tên xã"], ["X1", "Tân Hòa"], ["X2", "Tân Hòa"], ("Tân Hòa (X1)", "Tân Hòa (X2)")),
        (["Đơn vị", "Họ tên người báo cáo"], ["Phòng A", AN], ["Phòng B", AN], ("Phòng A", "Phòng B")),
    ],
)
def test_every_route_finds_the_same_people(header, first, second, names, others, tmp_path):
    further = [
        [f"K{'abcdefghjk'[n % 10]}{'bcdghklmnp'[n // 10 % 10]}{'xvt'[n // 100]}"] * len(header) for n in range(others)
    ]
    rows = [[*first, 60, 28], [*second, 65, 29], *([*row, 1, 1] for row in further)]
    for scored in by_every_route(header, rows, tmp_path):
        assert len(scored) == len(rows)
        assert [scored[name] for name in names] == [60 + 28, 65 + 29]


def test_a_name_under_a_merged_header_is_whole_and_found_among_the_registered():
    book = openpyxl.Workbook()
    for row in (["Họ và tên", None, *MARKS], ["Nguyễn Văn", "An", 60, 28], ["Tổng cộng", None, 60, 28]):
        book.active.append(row)
    book.active.merge_cells("A1:B1")
    book.save(saved := io.BytesIO())
    assert totals(saved.getvalue(), registrations=[m.Registration("p", AN)]) == {AN: 88}


def test_rows_with_one_code_are_one_person_and_namesakes_stay_apart_across_files():
    header = ["Mã CB", "Họ và tên", "Đơn vị"]
    files = [[["CB01", AN, "Phòng A", 60, ""]], [["CB01", AN, "Phòng B", "", 28]], [["CB02", AN, "Phòng A", "", 29]]]
    assert totals([as_csv(header, rows) for rows in files[:2]]) == {AN: 88}
    assert totals([as_csv(header, rows) for rows in files]) == {f"{AN} (CB01)": 88, f"{AN} (CB02)": None}


@pytest.mark.parametrize("others", [0, 300])
@pytest.mark.parametrize(
    ("label", "first", "second"),
    [("Mã CB", "CB01", "cb-1"), ("Mã CB", "CB01", "-"), ("Mã CB", "CB01", "nt"), ("Đơn vị", "Phòng A", "nt")],
)
def test_another_spelling_or_a_ditto_mark_makes_no_second_person(label, first, second, others, tmp_path):
    rows = [[AN, first, 60, ""], [AN, second, "", 28], *([f"Người {n}", "x", 1, 1] for n in range(others))]
    for scored in by_every_route(["Họ và tên", label], rows, tmp_path):
        assert (len(scored), scored[AN]) == (others + 1, 88)


def test_two_files_may_write_a_code_with_and_without_zeros_but_other_codes_are_in_doubt():
    def files(code):
        return [as_csv(["Mã số", "Họ và tên"], [row]) for row in (["007", AN, 60, ""], [code, AN, "", 28])]

    assert totals(files("7")) == {AN: 88}
    with pytest.raises(cr.CovenantError, match="E528"):
        totals(files("H32"))


def test_new_figures_reach_the_namesakes_of_an_earlier_table():
    header = ["Mã CB", "Họ và tên"]
    bloc = cr.load(STAFF, reports=as_csv(header, [["CB01", AN, 1, 1], ["CB02", AN, 2, 2]]))
    again = cr.with_frame(bloc, pl.read_csv(as_csv(header, [["CB02", AN, 60, 28]])))
    assert cr.score(again)[f"{AN} (CB02)"].total == 88


@pytest.mark.parametrize("others", [0, 300])
@pytest.mark.parametrize(("label", "cells"), [("Đơn vị", ["Phòng A", "Phòng B"]), ("Mã cán bộ", ["CB01", "", "CB02"])])
def test_a_name_that_may_be_two_people_is_refused(label, cells, others):
    halves = [[60, ""], ["", 29], ["", ""]]
    rows = [[AN, cell, *half] for cell, half in zip(cells, halves, strict=False)]
    data = as_csv(["Họ và tên", label], [*rows, *([f"Người {n}", "x", 1, 1] for n in range(others))])
    with pytest.raises(cr.CovenantError, match="E528"):
        totals(data)
    scores = cr.score(cr.load(STAFF), pl.read_csv(data))
    assert scores.table.filter(status="refused")["unit"].to_list() == [AN]


@pytest.mark.parametrize(
    "rows", [[[AN, "Nam"], [BINH, "Nữ"]], [["Nguyễn Văn", "An"], ["Trần Thị", "Bình"]]], ids=["sex", "given name"]
)
def test_a_column_without_a_header_is_joined_only_to_names_that_are_not_registered(rows):
    people = [m.Registration("an", AN), m.Registration("binh", BINH)]
    data = as_csv(["Họ và tên", ""], [[*rows[0], 60, 20], [*rows[1], 50, 10]])
    frame = cr.score(cr.load(STAFF, registrations=people), pl.read_csv(data))

    assert totals(data, registrations=people) == {AN: 80, BINH: 60}
    assert dict(frame.table.select("unit", "total").rows()) == {"an": 80, "binh": 60}


def test_a_registered_person_may_change_office_between_periods():
    months = [m.Period(name, name.upper(), 1) for name in ("t1", "t2")]
    monthly = cr.covenant_of(
        "Staff",
        [m.Criterion("work", MARKS[0], 70, graded=1), m.Criterion("conduct", MARKS[1], 30, graded=1)],
        periods=months,
    )
    registered = [m.Registration("an", AN)]

    def rows(second_month):
        moved = [[AN, "Văn phòng", "t1", 60, 30], [AN, "Phòng Kinh tế", second_month, 50, 30]]
        return as_csv(["Họ và tên", "Đơn vị", "Kỳ"], moved)

    assert cr.score(cr.load(monthly, registrations=registered, reports=rows("t2")))["an"].total == 85
    frame = pl.read_csv(rows("t2"))
    assert cr.score(cr.load(monthly, registrations=registered), frame).table["total"].to_list() == [85]
    for parts in ({"reports": rows("t2")}, {"reports": rows("t1"), "registrations": registered}):
        with pytest.raises(cr.SpecError, match="E528"):
            cr.load(monthly, **parts)
