"""Tables of reports as offices make them. Inputs are made up, and expected values are model-labelled."""

import struct
from contextlib import nullcontext
from datetime import date
from fractions import Fraction
from pathlib import Path

import pytest
from tests.office.drafting.tables import as_docx, rows_of
from tests.support.folders import CORE
from tests.support.formatted_tables import Number, write_xls
from tests.support.office import COVENANT, HALF_YEARS, REGISTRATIONS, TASKS, as_csv, as_xlsx, zipped

import covenant_rules as cr
from covenant_rules._load.readers.formats import read_grids
from covenant_rules._office.cli import run

CASES = "Số vụ khiếu nại"
TASK_HEADER = "Họ và tên;Kỳ;Công việc;Hệ số;Được giao;Hoàn thành;Sai sót;Trễ hạn\n"


def load(reports, more="", *, registered=True):
    data = reports.encode() if isinstance(reports, str) else reports
    units = REGISTRATIONS.encode() if registered else None
    return cr.load((COVENANT + more).encode(), registrations=units, reports=data, registry=CORE)


def values(bloc):
    return {report.unit: dict(report.values) for report in bloc.reports}


def errors(reports, more=""):
    with pytest.raises(cr.CovenantError) as caught:
        load(reports, more)
    return [f"{error.code} {error.span.within}" for error in caught.value.diagnostics]


@pytest.mark.parametrize(
    ("table", "expected"),
    [
        (f"sep=;\nXã;1. {CASES} (vụ)\nTân Thạnh;3", {"vu": 3}),
        (f";{CASES} (*)\nUBND xã Tân Thạnh;3", {"vu": 3}),
        (f"Mã đơn vị;Tên đơn vị;{CASES}\n0017;Xã Tân Thạnh;3", {"vu": 3}),
        (f"TT;Đơn vị;{CASES}\nA;B;1\nI;Cụm 1;\n1;a;3\n;Bình quân;3", {"vu": 3}),
        (f"Đơn vị;{CASES};\n;Kế hoạch;Thực hiện\na;9;3", {"vu": 3}),
        (f"Đơn vị;{CASES};\n;KH;TH\na;9;3", {"vu": 3}),
        (f"Đơn vị;{CASES}¹\nX.Tân Thạnh (Cụm trưởng);3", {"vu": 3}),
        (f"Đơn vị;Chỉ tiêu;Kết quả đạt được\na;{CASES};3\n;ho_so;90", {"vu": 3, "ho_so": 90}),
        (f"Đơn vị;{CASES};\n;Năm 2025;Năm 2026\na;9;3", {"vu": 3}),
        (f"Đơn vị;{CASES} năm 2025;{CASES} năm 2026\na;9;3", {"vu": 3}),
        ("Đơn vị;Thu ngân sách (triệu đồng)\na;1,5", {"thu": 1_500_000}),
        ("Đơn vị;Thu ngân sách\n;(tỷ đồng)\na;2", {"thu": 2 * 10**9}),
        ("BẢNG TỔNG HỢP (ĐVT: triệu đồng)\nĐơn vị;Thu ngân sách\na;2", {"thu": 2 * 10**6}),
        ("Đơn vị tính: %, triệu đồng, vụ.;\nĐơn vị;Thu ngân sách\na;2", {"thu": 2 * 10**6}),
        ("Đơn vị;Tài chính (triệu đồng);\n;Thu ngân sách;Nợ đọng\na;2;1", {"thu": 2 * 10**6}),
        ("ĐVT: triệu đồng\nĐơn vị;thu;vu\na;;3\nCộng;;3\nĐơn vị;thu;vu\na;2;", {"thu": 2 * 10**6, "vu": 3}),
        ("Chỉ tiêu;ĐVT;a\nNợ đọng;Triệu đồng;1\nThu ngân sách;nt;2", {"thu": 2 * 10**6}),
        ("Đơn vị;Kế hoạch;;Thực hiện;\n;vu;ho_so;vu;ho_so\na;1;1;3;90", {"vu": 3, "ho_so": 90}),
        (";Năm 2025;Năm 2026\nĐơn vị;vu;vu\na;1;3", {"vu": 3}),
        ("Đơn vị;Kế hoạch;\n;Ngày gửi kế hoạch;Người ký\na;2026-03-05;", {"ngay": date(2026, 3, 5).toordinal()}),
        ("Đ.vị tính: triệu đồng\nĐơn vị;Thu ngân sách\na;2", {"thu": 2 * 10**6}),
        ("Đơn vị;ĐVT;thu;vu\na;Triệu đồng;2;3", {"thu": 2 * 10**6, "vu": 3}),
        ("Tên xã;Chỉ tiêu;Đơn vị;Kết quả\na;thu;Triệu đồng;2", {"thu": 2 * 10**6}),
        ("Đơn vị;Thu ngân sách\nĐVT;Triệu đồng\na;2", {"thu": 2 * 10**6}),
        (f"ĐVT: triệu đồng\nĐơn vị;Thu ngân sách;{CASES}\na;2;3", {"thu": 2 * 10**6, "vu": 3}),
        (
            "Đơn vị:;Xã Tân Thạnh\nNội dung;Đơn vị;Chỉ tiêu;Thực hiện\nThu ngân sách;Triệu đồng;9;2\nDiện tích lúa;ha;1;1",
            {"thu": 2 * 10**6},
        ),
        (f"ỦY BAN NHÂN DÂN\nXÃ TÂN THẠNH\nChỉ tiêu;Số liệu\n{CASES};3", {"vu": 3}),
        (f"Chỉ tiêu;Xã Tân Thạnh;;Tổng\n;Kế hoạch;Kết quả;\n{CASES};9;3;3", {"vu": 3}),
        ("Đơn vị;vu\na;3\n\nBảng 2\nĐơn vị;thu\na;7", {"vu": 3, "thu": 7}),
        ("Đơn vị;vu\na;3\nTrưởng phòng;Chánh văn phòng\nNguyễn Văn A;Trần Thị B", {"vu": 3}),
        ("unit;vu;ho_so\na;2.000;95,5", {"vu": 2000, "ho_so": Fraction(191, 2)}),
        ("unit;vu;thu\na;2.000;1.500", {"vu": 2000, "thu": 1500}),
    ],
)
def test_a_table_with_one_meaning_is_read(table, expected):
    assert values(load(table)) == {"a": expected}


@pytest.mark.parametrize(
    ("table", "expected"),
    [
        ("Đơn vị;vu\nXa Tan Thanh;3", "E618 2:1"),
        ("Đơn vị;vu;thu\nPhường Tân Thạnh;3;4", "E510 2:1"),
        ("Đơn vị;thu;Số vụ khiếu nai\na;1;3\nb;1;3", "E513 1:12"),
        (f"Đơn vị;vu;{CASES}\na;1;3", "E502 1:11"),
        (f"Đơn vị;{CASES} (%)\na;3", "E922 2:3"),
        ("Chỉ tiêu;a;Xã Tân Thàn\nvu;1;3", "E510 1:12"),
        ("Chỉ tiêu;a\nthu;1\nKhiếu nại;3", "E513 3:1"),
        ("Đơn vị;Dân cư\na;3", "E905 1:1"),
        ("<html><table></table></html>", "E929 1:1"),
        ("unit;vu\na;1\u202e2", "E105 2:4"),
        ("Đơn vị;vu\na;".encode() + b"\xff", "E104 2:3"),
        (as_xlsx([["unit", "vu"], ["a", 3], ["b"]], ["B2:B3"]), "E919 Sheet1!B3"),
        (as_xlsx([["unit", "vu"], ["a", "=1+2"]]), "E917 Sheet1!B2"),
        (as_xlsx([["unit", "vu"], ["a", ("0", 2.5)]]), "E157 Sheet1!B2"),
        (
            zipped(
                {
                    "content.xml": '<table><table-row number-rows-repeated="999999999"><table-cell><p>x</p></table-cell></table-row></table>'
                }
            ),
            "E904 1:1",
        ),
    ],
    ids=lambda value: value if isinstance(value, str) else "file",
)
def test_what_is_unclear_is_refused_once_at_its_cell(table, expected):
    assert errors(table) == [expected]


@pytest.mark.parametrize(
    "table",
    [
        f"Đơn vị;Kỳ;{CASES}\na;6 tháng đầu;1\na;h2;2",
        f"Đơn vị;{CASES} (6 tháng đầu);{CASES}, 6 tháng cuối\na;1;2",
        f";6 tháng đầu;;6 tháng cuối;\nĐơn vị;thu;{CASES};thu;{CASES}\na;;1;;2",
        as_xlsx([["Đơn vị", CASES], [None, "6 tháng đầu", "6 tháng cuối"], ["a", 1, 2]], ["A1:A2", "B1:C1"]),
        as_xlsx([["Đơn vị", "Kỳ", "vu"], ["a", "h1", 1], [None, "h2", 2]], ["A2:A3"]),
        as_xlsx([["Chỉ tiêu", "6 tháng đầu", "6 tháng cuối"], [CASES, 1, 2]], name="Tân Thạnh"),
    ],
    ids=range(6),
)
def test_periods_stand_in_rows_or_headers(table):
    assert values(load(table, HALF_YEARS)) == {"a": {"vu@h1": 1, "vu@h2": 2}}


def test_stages_are_matched_by_title():
    bloc = load(f"Đơn vị;{CASES};\n;Sơ kết;Tổng kết\na;1;2")
    assert {report.stage: report.values["vu"] for report in bloc.reports} == {"half_year": 1, "final": 2}
    bloc = load("unit;stage;vu\na;Tự chấm;1\na;Final;2\nb;final;3")
    assert bloc.stages == ("Tự chấm", "final")
    assert cr.score(bloc, stage="self").stage == "Tự chấm"


@pytest.mark.parametrize(
    ("cell", "expected", "warnings"),
    [
        (("0.0_%", 9.5), "9.5", []),
        (("General", "=191/2", 95.5), "95.5", []),
        (("0.00%", "=796/867", 796 / 867), "91.81", ["W163"]),
    ],
)
def test_a_number_cell_counts_as_it_shows(cell, expected, warnings):
    bloc = load(as_xlsx([["unit", "ho_so", "note"], ["a", cell, "\uf02d một\r\nhai"]]))
    assert values(bloc) == {"a": {"ho_so": Fraction(expected)}}
    assert bloc.reports[0].notes == {"ho_so": "- một\nhai"}
    assert [warning.code for warning in bloc.warnings] == warnings


@pytest.mark.parametrize("name", ["saved.xls", "saved.ods"])
def test_workbooks_that_libreoffice_saved(name):
    """Both have a merged header, a percentage, a formula, a date, a hidden row and a second table."""
    path = Path(__file__).with_name(name)
    bloc = load(path)
    first = {"ho_so": Fraction("95.5"), "thu": 1_500_000_000, "ngay": date(2026, 3, 5).toordinal(), "quy_che": 1}
    assert values(bloc) == {"a": first, "b": {"ho_so": 88, "thu": 88}}
    assert [warning.code for warning in bloc.warnings] == ["W904", "W424", "W901"]
    _, other = read_grids(path.read_bytes(), name)
    assert (other.hidden, other.text(1, 1), other.at(1, 2).problem.code) == (True, "1.10", "E918")


def old_workbook(*, runs_on=False, loops=False):
    """Return an xls file with a 7. In those of PHPExcel, the chain of short streams *runs on* into the workbook."""
    data = bytearray(write_xls([Number(7, own_code="0")]))
    if runs_on:  # the root entry names the first sector of the short streams, and their size
        struct.pack_into("<ii", data, data.index("Root Entry".encode("utf-16-le")) + 116, 0, 512)
    if loops:  # in the table of chains, sector 1 leads back to sector 0
        (table,) = struct.unpack_from("<i", data, 76)
        struct.pack_into("<i", data, 512 * (table + 1) + 4, 0)
    return bytes(data)


def test_an_xls_file_as_phpexcel_writes_it_is_read():
    (grid,) = read_grids(old_workbook(runs_on=True), "in.xls")
    assert (grid.text(2, 1), grid.text(2, 2)) == ("u0", "7")


@pytest.mark.parametrize("runs_on", [False, True])
def test_an_xls_file_that_loops_or_is_cut_short_is_refused(runs_on):
    assert errors(old_workbook(runs_on=runs_on, loops=True)) == ["E902 1:1"]
    assert errors(old_workbook(runs_on=runs_on)[:2000]) == ["E902 1:1"]


WEB_PAGE = "<div><TABLE><TR><TD>Đơn vị</TD><TD>vu</TD></TR>\n<TR><TD>a</TD><TD>3</TD></TR></TABLE></div>"


@pytest.mark.parametrize(
    ("name", "text", "encoding"),
    [
        ("in.xls", WEB_PAGE, "utf-8"),
        ("in.XLS", f"Biểu số 1\n{WEB_PAGE}", "utf-8"),
        ("in.xls", f"Biểu số 1<br>{WEB_PAGE}", "utf-16"),
        ("upload", WEB_PAGE, "utf-16"),
        ("upload", f"\ufeff{WEB_PAGE}", "utf-16-be"),
        ("upload", f"MIME-Version: 1.0\nContent-Type: text/html\n\n{WEB_PAGE}", "utf-8"),
    ],
    ids=range(6),
)
def test_a_web_page_is_told_what_it_is(name, text, encoding, tmp_path):
    (tmp_path / name).write_bytes(text.encode(encoding))
    with pytest.raises(cr.CovenantError) as caught:
        load(tmp_path / name)
    (error,) = caught.value.diagnostics
    assert error.code == "E929"
    assert "open it in a browser" in error.help("en")


@pytest.mark.parametrize(
    ("name", "note", "encoding"),
    [("in.xls", "", "utf-16"), ("in.xls", "xem <table 2>", "utf-8"), ("in.csv", "<table><tr><td>1", "utf-8")],
)
def test_text_with_tabs_is_no_web_page(name, note, encoding, tmp_path):
    (tmp_path / name).write_bytes(f"unit\tvu\tnote\r\na\t3\t{note}\r\n".encode(encoding))
    assert values(load(tmp_path / name)) == {"a": {"vu": 3}}


def test_a_note_under_ids_is_refused_beside_a_ditto_mark_and_counts_above_the_table():
    note = "Đơn vị tính: triệu đồng"
    with pytest.raises(cr.CovenantError) as refusal:
        load(f"unit,thu\na,2\n{note},\nnt,3\nTổ: 1,4\n", registered=False)
    assert {error.span.line for error in refusal.value.diagnostics if error.code == "E534"} == {3, 4}
    assert values(load(f"{note},\nunit,thu\na,2\n", registered=False)) == {"a": {"thu": 2 * 10**6}}


def test_one_line_says_what_was_skipped():
    (warning,) = load("BÁO CÁO\nĐơn vị;vu;Địa chỉ\na;3;ấp 1\nCộng;3;").warnings
    assert warning.message("en") == "skipped: column C “Địa chỉ”; row 4 “Cộng 3”"


@pytest.mark.parametrize(
    "table",
    [
        "Tỉnh;vu;thu\nI. Miền Trung;;\nĐà Nẵng;1;\nKhánh Hòa;2;\nKHÁNH HOÀ;;5\nCả nước;3;5",
        "Chỉ tiêu;ĐVT;Đà Nẵng;Khánh Hòa;Tổng cộng\nvu;vụ;1;2;3\nthu;đồng;;5;5",
    ],
)
def test_without_registrations_units_come_from_the_table(table):
    bloc = load(table, registered=False)
    assert values(bloc) == {"Đà Nẵng": {"vu": 1}, "Khánh Hòa": {"vu": 2, "thu": 5}}
    assert cr.score(bloc)["Đà Nẵng"].card.criteria["1.3"].points.exact == Fraction("9.5")
    replayed = cr.verify(cr.record(bloc, registry=CORE), registry=CORE).standings
    assert {result.unit for result in replayed} == {"Đà Nẵng", "Khánh Hòa"}


def test_without_registrations_units_come_from_the_files(tmp_path):
    (tmp_path / "Đà Nẵng.xlsx").write_bytes(as_xlsx([["Chỉ tiêu", "Kết quả"], [CASES, 1]], name="Phụ lục"))
    (tmp_path / "2.csv").write_bytes(as_csv([["Đơn vị: Huế"], ["Chỉ tiêu", "Kết quả"], [CASES, 2]]))
    (tmp_path / "scan.pdf").write_bytes(b"%PDF")
    bloc = load(tmp_path, registered=False)
    assert values(bloc) == {"Đà Nẵng": {"vu": 1}, "Huế": {"vu": 2}}
    assert "W620" in {warning.code for warning in bloc.warnings}


def test_tasks_may_stand_in_two_files_but_not_twice(tmp_path):
    """Assigned: 1.5 x 4 + 1 x 2."""
    (tmp_path / "1.csv").write_text(TASK_HEADER + "a;6 tháng đầu;Đề án;1,5;4;4;0;0\na;h1;Cộng;;4;4;0;0", "utf-8")
    (tmp_path / "2.csv").write_text(TASK_HEADER + "a;h1;Báo cáo;1;2;1;0;0", "utf-8")
    assert values(load(tmp_path, HALF_YEARS + TASKS))["a"]["work.assigned@h1"] == 8
    (tmp_path / "3.csv").write_text(TASK_HEADER + "a;h1;Báo cáo;1;2;2;0;0", "utf-8")
    assert errors(tmp_path, HALF_YEARS + TASKS) == ["E930 2:6"]


def test_a_generator_is_not_read_twice():
    rows = (row for row in [{"unit": "a", "vu": 1}])
    assert values(load(rows)) == {"a": {"vu": 1}}
    assert errors(rows) == ["E612 1:1"]


def test_mistakes_of_all_files_come_at_once_and_nothing_is_written(tmp_path, capsys):
    (tmp_path / "covenant.yaml").write_text(COVENANT, "utf-8")
    (tmp_path / "reports").mkdir()
    files = {
        "a.xlsx": b"damaged",
        "b.xlsx": as_xlsx([["unit", "vu"], ["b", "ba"]]),
        "c.csv": b"unit,vu\nc,-1",
        "d.csv": b"unit,vu\nd,1",
    }
    for name, data in files.items():
        (tmp_path / "reports" / name).write_bytes(data)
    assert run(["score", str(tmp_path), "--out", str(tmp_path / "out.xlsx")]) == 1
    printed = capsys.readouterr().err
    assert all(place in printed for place in ("a.xlsx:1:1", "b.xlsx:Sheet1!B2", "c.csv:2:3"))
    assert not list(tmp_path.glob("*out*"))


BOTH = {"a": {"vu": 3, "ho_so": 90}, "b": {"vu": 4, "ho_so": 80}}


@pytest.mark.parametrize("registered", [True, False])
@pytest.mark.parametrize(
    "pages",
    [
        ["Đơn vị|vu|ho_so\na|3|90", "b|4|80", "Nơi nhận:||CỤM TRƯỞNG"],
        ["Đơn vị|vu|ho_so", "(1)|(2)|(3)\na|3|90", "(1)|(2)|(3)\nb|4|80"],
        ["Đơn vị|vu|ho_so\na|3|90", "Đơn vị|ho_so|vu\nb|80|4"],
        ["Chỉ tiêu|a|b\nvu|3|4", "ho_so|90|80"],
        ["Đơn vị|Chỉ tiêu|Kết quả\na|vu|3", "|ho_so|90\nb|vu|4\n^|ho_so|80"],
    ],
)
def test_a_word_table_goes_on_over_pages(pages, registered):
    assert values(load(as_docx(*map(rows_of, pages)), registered=registered)) == BOTH


@pytest.mark.parametrize(
    ("between", "rest", "units"),
    [
        ("(tiếp theo)", "b|4", ["a", "b"]),
        ("Số liệu năm trước", "b|4", ["a"]),
        ("", "b|4|5", ["a"]),
        ("", "Thôn|2025\nĐông|4", ["a"]),
    ],
)
def test_another_word_table_is_no_further_page(between, rest, units):
    bloc = load(as_docx(rows_of("Đơn vị|vu\na|3"), between, rows_of(rest)), registered=False)
    assert list(values(bloc)) == units


@pytest.mark.parametrize(
    "table",
    [
        "Chỉ tiêu;Năm 2025;a;b;Tăng (%)\nvu;1;3;4;5\nho_so;1;90;80;5",
        "Đơn vị;vu;ho_so\n1. a;3;90\n2. b;4;80\nTổng cộng các xã;7;\nChung toàn cụm;;85",
        "TT;Đơn vị;vu;ho_so\nI;Vùng cao;7;85\n1;a;3;90\n2;b;4;80",
        "Đơn vị;vu\na;3\nb;4\nBiểu 2;\nĐVT: %;\nĐơn vị;ho_so\na;90\nb;80",
    ],
)
def test_sums_of_groups_and_titles_are_no_units(table):
    assert values(load(table, registered=False)) == BOTH


@pytest.mark.parametrize("between", ["", "Các phường"])
def test_the_unit_of_money_holds_under_a_repeated_header(between):
    document = as_docx("ĐVT: triệu đồng", rows_of("Đơn vị|thu\na|3"), between, rows_of("Đơn vị|thu\nb|4"))
    assert values(load(document)) == {"a": {"thu": 3_000_000}, "b": {"thu": 4_000_000}}


@pytest.mark.parametrize(
    ("table", "code"),
    [("Đơn vị;ho_so;Năm 2025;\n;;vu;thu\na;90;3;4", "E513"), ("ĐVT: tỷ đồng, triệu đồng;\nĐơn vị;thu\na;3", "E162")],
)
def test_figures_of_another_year_or_of_an_unclear_unit_are_refused(table, code):
    with pytest.raises(cr.CovenantError, match=code):
        load(table)


@pytest.mark.parametrize(
    ("blocks", "is_refused"),
    [
        (["Đơn vị|thu\na|2\nGhi chú: tính bằng tỷ đồng|"], True),
        (["Số liệu tính bằng tỷ đồng", "Đơn vị|thu\na|2"], True),
        (["Biểu 1|ĐVT: tỷ đồng", "Đơn vị|thu\na|2"], True),
        (["Chỉ tiêu|Kết quả|Tính theo|Tên xã\nthu|2|tỷ đồng|a"], True),
        (["Cả cụm thu 5 tỷ đồng", "Đơn vị|thu\na|2"], False),
        (["Số liệu tính bằng tỷ đồng", "Đơn vị|Thu ngân sách (tỷ đồng)|vu\na|2|3"], False),
        (["Số liệu tính bằng tỷ đồng", "Chỉ tiêu|ĐVT|a\nthu|đồng|2"], False),
        (["ĐVT: tỷ đồng", "Đơn vị|thu\na|2"], False),
    ],
)
def test_a_unit_of_money_that_was_not_applied_is_refused(blocks, is_refused):
    with pytest.raises(cr.CovenantError, match="E533") if is_refused else nullcontext():
        load(as_docx(*(rows_of(block) if "|" in block else block for block in blocks)))


def test_units_may_head_their_measures():
    assert values(load("Chỉ tiêu;Kết quả\nI. Xã Tân Thạnh;\nvu;3\nho_so;90\nII. Xã Tân Thành;\nvu;4\nho_so;80")) == BOTH


def test_a_gap_among_repeated_units_is_refused():
    with pytest.raises(cr.CovenantError, match="E803"):
        load("Đơn vị;Chỉ tiêu;Kết quả\na;vu;3\na;thu;5\n;ho_so;80\nb;vu;4")


def test_a_title_can_say_that_a_number_is_money():
    covenant = COVENANT.replace("(đồng), unit: money", "(triệu đồng), unit: number").encode()
    bloc = cr.load(covenant, reports=[{"unit": "a", "Thu ngân sách (tỷ VNĐ)": "1,5"}], registry=CORE)
    assert values(bloc) == {"a": {"thu": 1500}}
    with pytest.raises(cr.CovenantError, match="E922"):
        cr.with_frame(bloc, [{"unit": "a", "Thu ngân sách (%)": 105}])


def test_a_file_with_the_month_first_leaves_dates_open():
    table = "Dấu thời gian;Đơn vị;ngay\n12/25/2026 8:00;a;03/05/2026\n;b;{}"
    assert [error[:4] for error in errors(table.format("04/4/2026"))] == ["E624"]
    assert values(load(table.format("25/03/2026")))["a"] == {"ngay": date(2026, 5, 3).toordinal()}


@pytest.mark.bulk
def test_batch_scores_no_date_that_may_have_the_month_first(tmp_path):
    (tmp_path / "in.csv").write_text("unit,ngay\na,03/05/2026\nb,12/25/2026\nc,2026-03-05\n")
    cr.batch(load(None), tmp_path / "in.csv", tmp_path / "out.csv")
    assert "03/05/2026,E624" in (tmp_path / "out.bad.csv").read_text("utf-8")
