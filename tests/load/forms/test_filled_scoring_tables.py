"""Units hand in the scoring table itself, filled in. Expected totals are added up beside each table."""

from __future__ import annotations

from fractions import Fraction

import docx
import openpyxl
import pytest
from tests.load.rule_text.worded import confirmed
from tests.office.drafting.tables import as_csv, as_docx, as_xlsx, rows_of
from tests.support.refusals import load_as_read
from tests.support.shared import shared_file

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._common.semantics import undoing
from covenant_rules._office.cli import run
from covenant_rules._office.drafting.draft import import_table

BLANK = rows_of("""
    TT  | Nội dung     | Điểm chuẩn
    I   | Kinh tế      | 30
    1   | Thu thuế     | 20
    a   | Kế hoạch     | 12
    b   | Báo cáo      | 8
    2   | Giải ngân    | 10
    -   | Tốt          | 10
    -   | Khá          | 6
    -   | Yếu          | 2
    II  | Xã hội       | 20
    1   | Báo cáo      | 5
    2   | Dự họp       | 15
    -   | Mỗi lần vắng | -1
    III | Điểm trừ     |
    1   | Mất tài sản  | 4
        | Tổng cộng    | 50
""")
OWN = "23,5|17,5|10|7,5|||6||17|4||2||1|39,5"  # 10 + 7.5 + 6 + 4 + (15 - 2) - 1
APPRAISED = "17|15|9|6|2||||20|5|15||||37"  # 9 + 6 + 2 + 5 + 15
UNITS = {"covenant": "bang-diem", "units": [{"unit": "a", "title": "Xã An Hòa"}, {"unit": "b", "title": "Xã Tân Bình"}]}


def filled(*columns, edits=()):
    rows = [[*row, *scores] for row, *scores in zip(BLANK, *(column.split("|") for column in columns), strict=True)]
    for cell, text in dict(edits).items():
        rows[int(cell[1:]) - 1]["ABCDE".index(cell[0])] = text
    return rows


@pytest.fixture
def load(tmp_path):
    def loaded(files, registrations=None, **more):
        for name, data in files.items():
            (tmp_path / name).write_bytes(data)
        definition = confirmed(import_table(as_csv(BLANK)).definition()) | more
        return load_as_read(definition, registry=cr.Registry.of(), registrations=registrations, reports=tmp_path)

    return loaded


def totals(bloc, stage=None):
    return {result.card.unit: result.total for result in cr.score(bloc, stage=stage)}


def places(problems):
    return [
        f"{problem.code} {problem.span.within.rpartition('!')[2]}"
        for problem in problems
        if problem.code[:2] not in ("W3", "W4")
    ]


@pytest.mark.parametrize(("suffix", "write"), [("docx", as_docx), ("xlsx", as_xlsx), ("csv", as_csv)])
def test_self_score_and_appraisal_are_stages(load, suffix, write):
    bloc = load({f"Xã An Hòa.{suffix}": write(filled(f"Điểm tự chấm|{OWN}", f"Cụm chấm|{APPRAISED}"))})

    assert totals(bloc, "self") == {"Xã An Hòa": 39.5}
    assert totals(bloc, "appraised") == {"Xã An Hòa": 37}
    assert places(bloc.warnings) == []


@pytest.mark.parametrize("registrations", [None, UNITS])
def test_units_stand_side_by_side(load, registrations):
    bloc = load({"all.xlsx": as_xlsx(filled(f"Xã An Hoà|{OWN}", f"Tân Bình|{APPRAISED}"))}, registrations)

    assert [*totals(bloc).values()] == [39.5, 37]


@pytest.mark.parametrize(("name", "write", "merge"), [("all.docx", as_docx, "<"), ("all.csv", as_csv, "")])
def test_each_unit_has_two_stages_side_by_side(load, name, write, merge):
    rows = filled(f"Xã An Hòa|{OWN}", f"{merge}|{APPRAISED}", f"Xã Tân Bình|{APPRAISED}", f"{merge}|{OWN}")
    rows.insert(1, ["", "", "", *["Tự chấm", "Thẩm định"] * 2])
    bloc = load({name: write(rows)}, UNITS)

    assert (totals(bloc, "self"), totals(bloc, "appraised")) == ({"a": 39.5, "b": 37}, {"a": 37, "b": 39.5})


def test_scorers_under_one_header_are_stages_and_no_units(load):
    rows = filled(f"Điểm đánh giá|{OWN}", f"<|{APPRAISED}", f"<|{OWN}")
    rows.insert(1, ["^", "^", "^", "Cá nhân", "Tổ", "Hiệu trưởng"])

    assert load({"a.docx": as_docx(rows)}).stages == ("self", "to", "hieu-truong")


FIRST = filled(f"Tự chấm|{OWN}")
SECOND = filled(f"Tự chấm|{APPRAISED}")


@pytest.mark.parametrize(
    "files",
    [
        lambda: {"all.xlsx": as_xlsx(FIRST, SECOND, names=["An Hòa", "Tân Bình"])},
        lambda: {"all.docx": as_docx("Đơn vị: Xã An Hòa", FIRST[:7], FIRST[7:], "Đơn vị: Xã Tân Bình", SECOND)},
        lambda: {
            "1.docx": as_docx([["UBND XÃ AN HÒA", "Độc lập"]], "BẢNG ĐIỂM", FIRST),
            "xa tan binh.csv": as_csv(SECOND),
        },
    ],
    ids=["worksheets", "captions", "letterhead and file name"],
)
def test_the_unit_is_named_around_the_table(load, files):
    assert totals(load(files(), UNITS)) == {"a": 39.5, "b": 37}


@pytest.mark.parametrize(
    ("edits", "total", "warnings"),
    [
        ({"D3": "18,5", "D16": "40,5"}, 39.5, ["E938 D3", "E938 D16"]),
        ({"D4": "10/12", "D5": "7.5 điểm", "D13": "- 2", "D15": "-1", "D7": "-"}, 39.5, []),
        ({"D12": "13", "D6": "6"}, 39.5, []),
        ({"C13": "1"}, 39.5, []),  # the covenant knows that this row takes points
        ({"D12": "15"}, 39.5, []),
        ({"D11": "", "D13": ""}, 39.5, []),  # the section as a whole
        ({"D11": 4.00001}, 39.5, []),
        ({"B4": "KẾ  HOẠCH (12 điểm)"}, 39.5, []),
        ({"B4": "Lập kế hoạch", "C5": "9"}, 39.5, ["W957 B4", "E949 B5"]),
        ({"D4": ""}, None, ["W956 D4"]),
    ],
)
def test_the_rows_count_and_slips_are_named(load, edits, total, warnings):
    bloc = load({"a.xlsx": as_xlsx(filled(f"Tự chấm|{OWN}", edits=edits))}, UNITS)

    assert totals(bloc)["a"] == total
    assert sorted(places(bloc.warnings)) == sorted(warnings)
    assert all("Xã An Hòa" in warning.message("en") for warning in bloc.warnings if warning.code == "E938")


def test_all_mistakes_of_all_files_come_at_once(load):
    files = {
        "a.docx": as_docx(filled(f"Tự chấm|{OWN}", edits={"D4": "13", "D5": "bảy", "D9": "2", "D12": "9"})),
        "b.docx": as_docx([*SECOND[:5], ["c", "Việc khác", "3", "3"], *SECOND[5:]]),
        "c.docx": as_docx(FIRST),
    }
    with pytest.raises(cr.CovenantError) as caught:
        load(files, UNITS)
    errors = [problem for problem in caught.value.diagnostics if problem.code[0] == "E"]

    assert places(errors) == ["E960 D4", "E151 D5", "E957 D9", "E956 D12", "E955 D6", "E958 A1"]
    assert "".join(error.span.file[-6] for error in errors) == "aaaabc"


def test_a_score_that_may_be_a_loss_is_refused(load):
    with pytest.raises(cr.CovenantError, match="E961"):
        load({"a.csv": as_csv(filled(f"Tự chấm|{OWN}", edits={"B13": "Hội nghị quý I", "C13": ""}))})


def test_a_row_of_units_of_measure_is_part_of_the_header(load):
    assert totals(load({"a.csv": as_csv([FIRST[0], ["", "", "(điểm)", "(số)"], *FIRST[1:]])}), "self") == {"a": 39.5}


def test_what_is_not_read_is_named(load):
    files = {"a.xlsx": as_xlsx(filled(f"Tự chấm|{OWN}", f"Khảo sát|{OWN}"), [["Số hộ", 12]]), "b.docx": as_docx(BLANK)}

    assert sorted(places(load(files, UNITS).warnings)) == ["W901 A1", "W958 A1", "W959 E2"]


PRINTED_PENALTY = """
    TT  | Nội dung                       | Điểm chuẩn | Điểm thưởng | Điểm trừ | Tự chấm
    1   | Tham mưu                       | 10         | {}          |          | {}
    1.1 | Mỗi văn bản trễ hạn trừ 2 điểm |            |             | -2       |
    2   | Dự họp                         | 10         | {}          |          | {}
"""


def with_printed_penalty():
    return cr.import_table(as_csv(rows_of(PRINTED_PENALTY.format(*[""] * 4))), name="a.csv", rules=False).definition()


@pytest.mark.parametrize(
    ("printed", "edits", "unread"),
    [("", {}, []), ("-2", {}, ["Điểm trừ"]), ("", {4: "3"}, ["Điểm trừ"]), ("", {3: "1"}, ["Điểm thưởng"])],
)
def test_amounts_left_of_the_scores_are_named_and_not_counted(tmp_path, printed, edits, unread):
    rows = rows_of(PRINTED_PENALTY.format("", 8, "", 10).replace("-2", printed))
    for column, own_amount in edits.items():
        rows[-1][column] = own_amount
    (tmp_path / "a.csv").write_bytes(as_csv(rows))

    bloc = load_as_read(with_printed_penalty(), reports=tmp_path / "a.csv")

    assert totals(bloc) == {"a": 8 + 10}
    assert [warning.values["column"].vi for warning in bloc.warnings if warning.code == "W959"] == unread
    assert ("E953" in {warning.code for warning in bloc.warnings}) == bool(edits)


@pytest.mark.parametrize(("language", "words"), [("en", "BEFORE the bonuses"), ("vi", "TRƯỚC KHI tính")])
def test_a_form_asks_for_points_before_the_penalties_that_it_asks_for_too(language, words):
    bloc = cr.load(with_printed_penalty(), reports=[{"unit": "a", "2": 10}])

    rows = [row for page in cr.questions(bloc, "a", language=language) for row in page.rows]

    (row,) = (row for row in rows if words in row.how)
    assert "Tham mưu" in row.title


def three_rows(header, cells):
    """Return a table of 40, 35 and 25 points; in *cells*, `{0}` is the standard and `{1}` a score of 35, 20 or 20."""
    rows = [("Báo cáo", 40, 35), ("Dự họp", 35, 20), ("Sáng kiến", 25, 20)]
    body = (f"{number}|{title}|{cells.format(*points)}" for number, (title, *points) in enumerate(rows, 1))
    return rows_of("\n".join([f"TT|Nội dung|{header}", *body]))


def load_three_rows(path, data, **options):
    path.write_bytes(data)
    return load_as_read(import_table(as_csv(three_rows("Điểm chuẩn", "{0}"))).definition(), reports=path, **options)


@pytest.mark.parametrize(
    ("header", "cells", "is_named"),
    [
        ("Điểm đánh giá|Tự chấm", "{0}|{1}", True),
        ("Điểm đánh giá|Tự chấm", "{0}|{0}", False),
        ("Điểm chấm (tối đa 100)|Thẩm định", "{0}|", True),
        ("Thang đánh giá|Không đạt|Đạt", "{0}|x|", True),
        ("Mức điểm chuẩn|Điểm đánh giá", "{0}|{0}", False),
        ("Khung chấm điểm", "{0}", True),
        ("Điểm đánh giá", "{0}", False),
        ("Tự chấm|Điểm đánh giá", "{0}|{0}", False),
        ("Hội đồng chấm|Thống nhất", "{0}|", False),
    ],
)
def test_a_column_that_only_repeats_the_standard_is_refused(tmp_path, header, cells, is_named):
    bloc = load_three_rows(tmp_path / "a.xlsx", as_xlsx(three_rows(header, cells)))

    assert {"a": 100} in [totals(bloc, stage) for stage in bloc.stages]
    assert places(bloc.warnings) == ["E952 C2"] * is_named
    assert all(header.partition("|")[0] in warning.message("vi") for warning in bloc.warnings)


@pytest.mark.parametrize(("header", "cells"), [("Điểm chuẩn|Tự chấm", "{0}|{1}"), ("Điểm đánh giá|Thẩm định", "{1}|")])
def test_real_scores_are_not_taken_for_the_standard(tmp_path, header, cells):
    bloc = load_three_rows(tmp_path / "a.xlsx", as_xlsx(three_rows(header, cells)))

    assert (totals(bloc), places(bloc.warnings)) == ({"a": 75}, [])


@pytest.mark.parametrize(
    ("file", "line", "owner"),
    [
        ("Lê Văn A", "Họ và tên: Lê Văn A\tNgày sinh: 01/01/1990", "a"),
        ("le_van_a", "Họ và tên: Lê Văn A........ Chức vụ: Tổ trưởng   Tổ: 2", "a"),
        ("Lê Văn A Bê", "Họ và tên: Lê Văn A Bê - Lớp: 9A", "b"),
        ("Lê Văn A", "Họ và tên: Lê Văn A Bảy  Ngày sinh: 01/01/1990", None),
        ("Lê Văn A", "Họ và tên: Lê Văn A Bê  Ngày sinh: 01/01/1990", None),
        ("Lê Văn A", "Họ và tên: Lê Văn A Bảy", None),
        ("phieu", "Họ và tên: Lê Văn A  Ngày sinh: 01/01/1990", None),
    ],
)
def test_a_name_that_shares_its_line_is_read_if_the_file_agrees(tmp_path, file, line, owner):
    people = [cr.model.Registration("a", title="Lê Văn A"), cr.model.Registration("b", title="Lê Văn A Bê")]
    data = as_docx(line, three_rows("Điểm chuẩn|Tự chấm", "{0}|{1}"))

    if owner is None:
        with pytest.raises(cr.CovenantError, match="E958"):
            load_three_rows(tmp_path / f"{file}.docx", data, registrations=people)
    else:
        assert totals(load_three_rows(tmp_path / f"{file}.docx", data, registrations=people))[owner] == 75


def load_with_rules(tmp_path, scores=(150, 150), sums=("", ""), answer="", standard="", cap=None, top_cap=None):
    """Load a table whose two rows of 150 may lose points or add 10, and whose third is a figure for information."""
    rule = "Mỗi văn bản trễ hạn trừ 5 điểm. Mỗi đề án cộng 5 điểm, tối đa 10 điểm"
    drawing = """
        TT | Nội dung             | Điểm chuẩn | Cách chấm | Tự chấm
        I  | Nhiệm vụ             | 300        |           | {2}
        1  | Tham mưu             | 150        | {6}       | {0}
        2  | Chương trình         | 150        | {6}       | {1}
        II | Số liệu              |            |           |
        1  | Số tập thể được khen | {5}        |           | {4}
           | Tổng cộng            | 300        |           | {3}
    """
    covenant = import_table(as_csv(rows_of(drawing.format(*[""] * 6, rule)))).definition()
    asked = {"figure": "asked", "better": "higher"}
    covenant["contents"][1]["criteria"] = [
        {"id": "3", "title": "Số tập thể được khen", "points": 0, "indicator": asked}
    ]
    covenant["measures"]["asked"] = {"title": "Số tập thể", "unit": "count", "low": 0, "high": 10**6}
    covenant["contents"][0]["limits"] = cap or {}
    covenant["limits"] = top_cap or {}
    path = tmp_path / "a.xlsx"
    rows = rows_of(drawing.format(*scores, *sums, "", standard, rule))
    rows[5][4] = answer
    path.write_bytes(as_xlsx(rows))
    return load_as_read(covenant, reports=path)


@pytest.mark.parametrize(
    ("answer", "figure"), [(283, 283), ("1 250", 1250), ("", None), ("-", None), (0, None), ("0,0 điểm", None)]
)
def test_a_number_beside_a_figure_for_information_is_that_figure(tmp_path, answer, figure):
    bloc = load_with_rules(tmp_path, sums=(300, 300), answer=answer)

    assert bloc.reports[0].values.get("asked") == figure
    assert (totals(bloc), [place for place in places(bloc.warnings) if "W95" in place]) == ({"a": 300}, [])


@pytest.mark.parametrize("answer", ["", "-", 0, "0 Điểm", "0Đ", "0 diem", "0 điểm.", "0 points", "+0", "-0"])
def test_no_figure_for_information_keeps_the_hash_that_linked_records_hold(tmp_path, answer):
    bloc = load_with_rules(tmp_path, answer=answer)
    rows = [{"unit": "a", "stage": "self", "points:I.1": 150, "points:I.2": 150, "points:3": 0}]

    assert cr.score(bloc).receipt.reports == cr.score(cr.with_frame(bloc, rows)).receipt.reports


def test_a_table_without_a_standard_gives_its_figure_for_information(tmp_path):
    asked = cr.Criterion("2", "Số lượt khách", 0, indicator=cr.model.Indicator("guests", "higher"))
    measures = {"guests": cr.model.Measure("Lượt khách", "count", low=0, high=10**6)}
    covenant = cr.covenant_of(
        "Cụm 1", [cr.Criterion("1", "Dự họp", 10, rule="core.percentage"), asked], measures=measures
    )
    (tmp_path / "a.csv").write_bytes(as_csv(rows_of("TT|Nội dung|Điểm tự chấm\n1|Dự họp|8\n2|Số lượt khách|283")))
    bloc = load_as_read(covenant, reports=tmp_path)

    assert (totals(bloc), bloc.reports[0].values["guests"]) == ({"a": 8}, 283)


@pytest.mark.parametrize(("answer", "standard", "code"), [(9, 10, "E522"), ("nhiều", "", "E151")])
def test_a_score_or_a_word_beside_a_figure_for_information_is_refused(tmp_path, answer, standard, code):
    with pytest.raises(cr.CovenantError, match=code):
        load_with_rules(tmp_path, answer=answer, standard=standard)


@pytest.mark.parametrize(
    ("scores", "cap", "top_cap", "subtotal", "total"),
    [
        ((160, 160), {"bonus": 15}, None, 315, 315),
        ((160, 145), {"bonus": 5}, None, 300, 300),
        ((140, 135), {"penalty": 15}, None, 285, 285),
        ((160, 160), None, {"bonus": 15}, 320, 315),
        ((160, 140), {"penalty": 5}, {"bonus": 8}, 305, 303),
    ],
)
def test_a_sum_within_the_caps_is_right_and_another_is_named(tmp_path, scores, cap, top_cap, subtotal, total):
    right = load_with_rules(tmp_path, scores, (subtotal, total), cap=cap, top_cap=top_cap)
    wrong = load_with_rules(tmp_path, scores, (subtotal - 1, total - 1), cap=cap, top_cap=top_cap)

    assert totals(right) == {"a": total}
    assert "E938" not in {warning.code for warning in right.warnings}
    named = [warning.values["sum"].en for warning in wrong.warnings if warning.code == "E938"]
    assert named == [str(subtotal), str(total)]


def test_what_a_slot_has_not_earned_is_no_penalty_in_a_sum(tmp_path):
    drawing = """
        TT | Nội dung  | Điểm chuẩn | Tự chấm
        I  | Kinh tế   | 20         | 14
        1  | Trồng lúa | 10         | 4
        2  | Thủy lợi  | 10         | 10
           | Tổng cộng | 20         | 14
    """
    slot = m.Criterion("1", "Trồng lúa", 10, registered=m.Slot(unfilled="pending"))
    rows = [slot, m.Criterion("2", "Thủy lợi", 10, graded=1)]
    covenant = cr.covenant_of("Khối", [m.Content("I", "Kinh tế", 20, rows, limits=m.Limits(penalty=3))])
    path = tmp_path / "a.csv"
    path.write_bytes(as_csv(rows_of(drawing)))
    bloc = cr.load(covenant, reports=path)

    assert totals(bloc) == {"a": 14}
    assert "E938" not in {warning.code for warning in bloc.warnings}


def test_periods_come_from_the_header_and_are_never_guessed(load):
    periods = [{"id": f"q{n}", "title": f"Quý {n}", "weight": 1} for n in (1, 2)]
    bloc = load({"a.csv": as_csv(filled(f"Quý 1|{OWN}", f"Quý 2|{APPRAISED}"))}, periods=periods)

    assert totals(bloc) == {"a": (39.5 + 37) / 2}
    with pytest.raises(cr.CovenantError, match="E959"):
        load({"a.csv": as_csv(FIRST)}, periods=periods)


def test_a_title_gives_the_period_unless_it_is_of_another_year(load):
    terms = {"periods": [{"id": "q1", "title": "Quý I", "weight": 1}], "edition": "2026"}

    def titled(year):
        return {"a.csv": as_csv([[f"BẢNG CHẤM ĐIỂM QUÝ 1 NĂM {year}", "", "", ""], *FIRST])}

    assert totals(load(titled(2026), **terms)) == {"a": 39.5}
    with pytest.raises(cr.CovenantError, match="E621"):
        load(titled(2025), **terms)


def test_a_workbook_of_scoring_tables_may_be_called_after_its_last_quarter(tmp_path):
    book = openpyxl.Workbook()
    book.remove(book.active)
    for number in (1, 2):
        worksheet = book.create_sheet(f"Sheet{number}")
        for row in ([f"BẢNG CHẤM ĐIỂM QUÝ {number}"], ["Đơn vị: A"], *FIRST):
            worksheet.append(row)
    book.save(tmp_path / "Quý 2.xlsx")
    periods = [{"id": f"q{number}", "title": f"Quý {number}", "weight": 1} for number in (1, 2)]
    definition = confirmed(import_table(as_csv(BLANK)).definition()) | {"periods": periods}

    assert totals(cr.load(definition, reports=tmp_path)) == {"A": 39.5}


@pytest.mark.slow
@pytest.mark.parametrize(("name", "total"), [("lam-dong.docx", "60.5"), ("da-nang.xlsx", "102")])
def test_a_real_table_scores_itself(name, total):
    table = shared_file(f"tables/{name}")
    bloc = cr.load(confirmed(import_table(table).definition()), reports=table)

    assert totals(bloc) == {table.stem: Fraction(total)}
    assert not [place for place in places(bloc.warnings) if place.startswith("W95")]
    # Only where some rules were read does a section of entered points stand out.


@pytest.mark.slow
def test_five_copies_give_ranks_and_minutes(tmp_path):
    table = shared_file("tables/lam-dong.docx")
    assert run(["import", str(table), "--out", str(tmp_path)]) == 0
    (tmp_path / "reports").mkdir()
    document = docx.Document(table)
    for lost in range(5):
        document.tables[2].rows[2].cells[3].text = f"1,{5 - lost}"
        document.tables[2].rows[1].cells[3].text = ""  # the sum of the first content
        document.save(tmp_path / "reports" / f"Tỉnh {lost}.docx")

    assert run(["score", str(tmp_path), "--out", str(tmp_path / "minutes.docx")]) == 0
    assert [(result.rank, result.total) for result in cr.score(cr.load(tmp_path))] == [
        (lost + 1, Fraction(605 - lost, 10)) for lost in range(5)
    ]
    assert "Tỉnh 4" in docx.Document(tmp_path / "minutes.docx").element.xml


@pytest.mark.parametrize("header", ["Tự chấm", "Cụm trưởng"])
def test_one_tick_chooses_a_level(load, header):
    bloc = load({"a.csv": as_csv(filled(f"{header}|{OWN}", edits={"D8": "x"}))})

    assert totals(bloc) == {"a": 39.5}


@pytest.mark.parametrize(
    ("edits", "code"), [({"D7": "x", "D8": "x"}, "E151"), ({"D4": "x"}, "E151"), ({"D6": "10", "D8": "x"}, "E956")]
)
def test_a_tick_that_chooses_no_single_level_is_refused(load, edits, code):
    with pytest.raises(cr.CovenantError, match=code):
        load({"a.csv": as_csv(filled(f"Tự chấm|{OWN}", edits=edits))})


def numbered(outline, prefix=""):
    """Yield the rows of pairs of a title and its score, or of a heading and its own pairs."""
    for number, (title, body) in enumerate(outline, 1):
        if isinstance(body, list):
            below = list(numbered(body, f"{prefix}{number}."))
            yield [f"{prefix}{number}", title, sum(20 for row in below if row[3]), ""]
            yield from below
        else:
            yield [f"{prefix}{number}", title, 20, body]


def crop(first):
    return [("Diện tích", first), ("Sản lượng", first + 1)]


@pytest.mark.parametrize(
    "rows_below",
    [
        crop,
        lambda first: [("Vụ xuân", crop(first)), ("Vụ mùa", crop(first + 2))],
        lambda first: [*crop(first), *crop(first + 2)],
    ],
    ids=["criteria", "subheadings", "namesakes"],
)
def test_scores_stay_with_their_heading_in_any_order(tmp_path, rows_below):
    rice = ("Cây lúa", rows_below(1))
    maize = ("Cây ngô", rows_below(11))
    others = ("Xã hội", [("Báo cáo", 18), ("Dự họp", 19)])
    header = ["TT", "Nội dung", "Điểm chuẩn", "Tự chấm"]
    signed = list(numbered([maize, rice, others]))
    (tmp_path / "a.csv").write_bytes(as_csv([header, *numbered([rice, maize, others])]))

    bloc = cr.load(import_table(as_csv([row[:3] for row in (header, *signed)])).definition(), reports=tmp_path)

    (standing,) = cr.score(bloc)
    points = [standing.card.criteria[criterion.id].points.exact for criterion in bloc.covenant.criteria]
    assert points == [row[3] for row in signed if row[3]]
    assert places(bloc.warnings) == []


@pytest.mark.parametrize("headings", [("Trồng lúa", "Cây ngô"), ("Cây lúa", "Trồng ngô")])
def test_scores_under_a_moved_and_reworded_heading_go_to_no_other(tmp_path, headings):
    others = ("Xã hội", [("Báo cáo", 18), ("Dự họp", 19)])
    header = ["TT", "Nội dung", "Điểm chuẩn", "Tự chấm"]
    signed = numbered([("Cây ngô", crop(11)), ("Cây lúa", crop(1)), others])
    definition = import_table(as_csv([row[:3] for row in (header, *signed)])).definition()
    rice, maize = headings
    (tmp_path / "a.csv").write_bytes(as_csv([header, *numbered([(rice, crop(1)), (maize, crop(11)), others])]))

    with pytest.raises(cr.CovenantError, match=r"E955.*Diện tích"):
        cr.load(definition, reports=tmp_path)


SOCIAL = ("Xã hội", [("Báo cáo", 18), ("Dự họp", 19)])
MAIZE = ("Cây ngô", crop(11))
RICE = ("Cây lúa", crop(1))


@pytest.mark.parametrize(
    ("sections", "deleted", "warned_lines"),
    [
        ([MAIZE, RICE, SOCIAL], ["Cây ngô", "Cây lúa", "Xã hội"], []),
        ([RICE, SOCIAL], [], []),
        ([RICE, SOCIAL], ["Xã hội"], []),
        ([RICE, SOCIAL], ["Cây lúa"], [2, 3]),
        ([MAIZE, RICE], ["Cây lúa"], [5, 6]),
        ([MAIZE, ("Trồng lúa", [("Diện tích", 1)]), SOCIAL], [], [6]),
    ],
    ids=["whole", "headed", "own titles", "no heading", "under another", "reworded"],
)
def test_a_namesake_that_no_heading_places_is_warned_of(tmp_path, sections, deleted, warned_lines):
    header = ["TT", "Nội dung", "Điểm chuẩn", "Tự chấm"]
    signed = [header, *numbered([MAIZE, RICE, SOCIAL])]
    definition = import_table(as_csv([row[:3] for row in signed])).definition()
    rows = [row for row in numbered(sections) if row[1] not in deleted]
    (tmp_path / "a.csv").write_bytes(as_csv([header, *rows]))

    bloc = cr.load(definition, reports=tmp_path)

    unplaced = [each for each in bloc.warnings if "by its position" in each.message("en")]
    assert [(each.code, each.span.line) for each in unplaced] == [("W957", line) for line in warned_lines]


@pytest.mark.parametrize("sections", [[MAIZE, RICE, SOCIAL], [MAIZE, RICE]])
def test_a_remark_below_a_heading_leaves_its_namesakes_in_place(tmp_path, sections):
    header = ["TT", "Nội dung", "Điểm chuẩn", "Tự chấm"]
    signed = [header, *numbered([MAIZE, RICE, SOCIAL])]
    definition = import_table(as_csv([row[:3] for row in signed])).definition()
    heading, *rows = numbered(sections)
    (tmp_path / "a.csv").write_bytes(as_csv([header, heading, ["", "Trong đó:", "", ""], *rows]))

    assert "W957" not in {warning.code for warning in cr.load(definition, reports=tmp_path).warnings}


def test_reworded_headings_without_numbers_or_points_place_no_namesake(tmp_path):
    def table(*sections):
        rows = [["TT", "Nội dung", "Điểm chuẩn", "Tự chấm"]]
        for title, criteria in sections:
            rows += [["", title, "", ""], *numbered(criteria)]
        return rows

    definition = import_table(as_csv([row[:3] for row in table(MAIZE, RICE)])).definition()
    (tmp_path / "a.csv").write_bytes(as_csv(table(("Trồng lúa", crop(1)), ("Trồng ngô", crop(11)))))

    warnings = cr.load(definition, reports=tmp_path).warnings
    assert [each.span.line for each in warnings if "by its position" in each.message("en")] == [3, 4, 6, 7]


@pytest.mark.parametrize("title", ["NHIỆM VỤ", "I"])
def test_merged_headings_under_one_header_for_numbers_and_titles(tmp_path, title):
    rows = rows_of("""
        Nội dung | <                         | Điểm chuẩn | Tự chấm
        I        | NHIỆM VỤ (Tối đa 60 điểm) | <          | <
        1        | Báo cáo                   | 40         | 35
        2        | Dự họp                    | 20         | 20
        II       | ĐIỂM TRỪ                  | <          | <
        1        | Khiếu nại kéo dài         | 5          | 3
    """)
    (tmp_path / "a.docx").write_bytes(as_docx(rows))
    definition = cr.import_table(tmp_path / "a.docx").definition()
    assert definition["contents"][0]["title"].startswith("NHIỆM VỤ")
    definition["contents"][0]["title"] = title  # a stored folder may have only the number

    bloc = cr.load(definition, reports=tmp_path)

    assert totals(bloc) == {"a": 35 + 20 - 3}
    assert places(bloc.warnings) == []


@pytest.mark.parametrize("correction", ["scores-keep-their-heading", "merged-title-keeps-its-column"])
def test_a_replay_gives_the_scores_under_exchanged_headings_by_position(tmp_path, correction):
    """So did 0.18.0, which also saw no title in these merged headings."""
    rice = ("Cây lúa", crop(11))
    fish = ("Thủy sản", crop(13))
    others = ("Xã hội", [("Báo cáo", 18), ("Dự họp", 19)])
    signed = [row[:3] for row in numbered([fish, rice, others])]
    definition = import_table(as_csv([["TT", "Nội dung", "Điểm chuẩn"], *signed])).definition()
    merged = [row if row[3] else [*row[:2], "<", "<"] for row in numbered([rice, fish, others])]
    (tmp_path / "a.docx").write_bytes(as_docx([["Nội dung", "<", "Điểm chuẩn", "Tự chấm"], *merged]))

    assert cr.load(definition, reports=tmp_path).reports[0].values["1.1"] == 13
    with undoing([correction]):
        assert cr.load(definition, reports=tmp_path).reports[0].values["1.1"] == 11


def test_points_that_are_merged_into_a_column_of_titles_stay_points():
    rows = rows_of("""
        TT | Nội dung | <        | Điểm chuẩn
        1  | Báo cáo  | 40       | <
        2  | Dự họp   | đúng giờ | 20
        3  | Thể thao | <        | 15
    """)
    covenant = cr.load(import_table(as_docx(rows)).definition()).covenant
    assert [criterion.points for criterion in covenant.criteria] == [40, 20, 15]


def test_a_unit_of_measure_that_is_merged_into_a_column_of_titles_stays_a_unit():
    rows = rows_of("""
        TT | Nội dung      | <          | ĐVT | Chỉ tiêu | Điểm chuẩn | Cách chấm
        1  | Thu ngân sách | triệu đồng | <   | 2000     |            | Không tính điểm
        2  | Trồng rừng    | tập trung  | ha  | 50       | 30         |
        3  | Báo cáo       | <          | lần |          | 30         |
    """)
    assert "Thu ngân sách (triệu đồng)" in str(import_table(as_docx(rows)).definition())


@pytest.mark.parametrize(
    ("numbers", "codes"),
    [
        (("NV1", "NV2"), "1212"),
        (("Phần thứ nhất", "Phần thứ hai"), "1212"),
        (("I", "II"), ("KT01", "KT02", "XH01", "XH02")),
    ],
)
def test_a_merged_heading_keeps_its_title_among_unusual_numbers(numbers, codes):
    rows = rows_of(f"""
        Nội dung     | <             | Cách chấm                  | Điểm chuẩn
        {numbers[0]} | Kinh tế       | <                          | 60
        {codes[0]}   | Thu ngân sách | Mỗi lần trễ hạn trừ 1 điểm | 40
        {codes[1]}   | Giải ngân     | Mỗi lần trễ hạn trừ 2 điểm | 20
        {numbers[1]} | Xã hội        | <                          | 40
        {codes[2]}   | Báo cáo       | Mỗi lần trễ hạn trừ 1 điểm | 25
        {codes[3]}   | Dự họp        | Mỗi lần vắng trừ 2 điểm    | 15
    """)
    covenant = cr.load(import_table(as_docx(rows)).definition()).covenant
    assert [(content.title.vi, content.points) for content in covenant.contents] == [("Kinh tế", 60), ("Xã hội", 40)]


PERSONS_NAME = "Họ và tên: Lê Văn An"
POSTS = (f"Trưởng phòng|{APPRAISED}", f"Giám đốc|{APPRAISED}")
COMMUNES = (f"Xã An Hòa|{APPRAISED}", f"Xã Tân Bình|{APPRAISED}")
PERSONS_FORM = filled(f"Tự chấm|{OWN}", *POSTS)


@pytest.mark.parametrize(
    ("name", "data"),
    [
        ("phieu.csv", as_csv([[PERSONS_NAME], *PERSONS_FORM])),
        ("phieu.xlsx", as_xlsx([["Họ và tên:", "Lê Văn An"], *PERSONS_FORM])),
        ("phieu.docx", as_docx(PERSONS_NAME, PERSONS_FORM)),
        ("phieu.docx", as_docx([[PERSONS_NAME, "Năm 2026"]], PERSONS_FORM)),
        ("phieu.docx", as_docx(PERSONS_NAME, PERSONS_FORM[:9], "Trang 2", [PERSONS_FORM[0], *PERSONS_FORM[9:]])),
    ],
    ids=["csv", "xlsx", "docx", "in a letterhead", "on two pages"],
)
def test_the_appraisers_on_a_persons_form_are_no_units(load, name, data):
    bloc = load({name: data})

    assert totals(bloc) == {"Lê Văn An": 39.5}
    assert {place.split()[0] for place in places(bloc.warnings)} == {"W959"}


@pytest.mark.parametrize("header", ["Số điểm tự chấm", "Bản thân tự chấm", "Trưởng phòng tự chấm"])
def test_a_persons_self_scores_may_begin_like_the_name_of_an_office(load, header):
    bloc = load({"phieu.csv": as_csv([[PERSONS_NAME], *filled(f"{header}|{OWN}", *POSTS)])})

    assert totals(bloc) == {"Lê Văn An": 39.5}


def test_self_scores_that_are_no_numbers_are_refused_and_leave_no_appraiser_ranked(load):
    rows = filled("Tự chấm" + "|tốt" * (len(BLANK) - 1), *POSTS)

    with pytest.raises(cr.CovenantError):
        load({"phieu.csv": as_csv([[PERSONS_NAME], *rows])})


def test_a_replay_ranks_the_appraisers_as_it_once_did(load):
    with undoing(["appraisers-are-no-units"]):
        bloc = load({"phieu.csv": as_csv([[PERSONS_NAME], *PERSONS_FORM])})

    assert totals(bloc) == {"Trưởng phòng": 37, "Giám đốc": 37}


@pytest.mark.parametrize(
    ("caption", "columns", "is_refused"),
    [
        ("Đơn vị: Cụm 1", (f"Tự chấm|{OWN}", *COMMUNES), False),
        (PERSONS_NAME, ("Tự chấm" + "|" * (len(BLANK) - 1), *COMMUNES), False),
        ("Người thực hiện: Lê Văn An", (f"Xã Bình Minh (tự chấm)|{OWN}", *COMMUNES), False),
        (PERSONS_NAME, (*COMMUNES, f"Tự chấm|{OWN}"), True),
        (PERSONS_NAME, (f"Tự chấm|{OWN}", f"Tự đánh giá|{OWN}", *COMMUNES), True),
        ("Đơn vị: Cụm 1", (f"Tự chấm|{OWN}", f"Trưởng phòng|{OWN}", f"Giám đốc|{OWN}"), True),
    ],
    ids=["no person", "self-scores empty", "a commune's self-scores", "self-scores last", "two such columns", "posts"],
)
def test_names_beside_self_scores_are_units_or_refused(load, caption, columns, is_refused):
    bloc = load({"khoi.csv": as_csv([[caption], *filled(*columns)])})

    assert ("E954" in {warning.code for warning in bloc.warnings}) == is_refused
    assert is_refused or totals(bloc) == {"Xã An Hòa": 37, "Xã Tân Bình": 37}


@pytest.mark.parametrize("head", ["Trưởng đoàn", "TRƯỞNG BỘ PHẬN", "Trưởng trạm", "Truong phong"])
def test_a_head_among_a_persons_appraisers_is_no_school(load, head):
    columns = (f"Tự chấm|{OWN}", f"{head}|{APPRAISED}", f"Giám đốc|{APPRAISED}")
    bloc = load({"khoi.csv": as_csv([[PERSONS_NAME], *filled(*columns)])})

    assert "E954" not in {warning.code for warning in bloc.warnings}
    assert (len(bloc.registrations), bloc.stages) == (1, ("self",))


@pytest.mark.parametrize("name", ["TÂN TRỤ", "Trù Sơn", "Diêm Điền"])
@pytest.mark.parametrize("is_registered", [False, True])
def test_a_unit_whose_name_resembles_a_header_keeps_its_column(load, name, is_registered):
    names = ["An Hòa", "Tân Bình", name]
    units = UNITS | {"units": [{"unit": f"u{number}", "title": title} for number, title in enumerate(names)]}
    rows = filled(*(f"{title}|{APPRAISED}" for title in names))
    bloc = load({"khoi.csv": as_csv(rows)}, registrations=units if is_registered else None)

    assert (list(totals(bloc).values()), places(bloc.warnings)) == ([37, 37, 37], [])
