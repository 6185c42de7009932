"""Kinds of scoring tables, and the outline that each means. The expectations are model-labelled."""

from __future__ import annotations

from fractions import Fraction

import pytest
from tests.office.drafting.tables import as_csv, as_docx, as_xlsx, rows_of
from tests.support.shared import shared_file

import covenant_rules as cr
from covenant_rules._office.cli import run
from covenant_rules._office.drafting.definition import Role
from covenant_rules._office.drafting.draft import import_table

HEAD = "TT|Nội dung|Điểm chuẩn / "
PLAIN = "I|Kinh tế|60 / 1|Thu thuế|40 / 2|Giải ngân|20 / II|Xã hội|40 / 1|Y tế|30 / 2|Giáo dục|10"
TOTAL = " / |Tổng cộng|100"
USUAL = "60(40 20) 40(30 10)"


def table(drawing):
    return rows_of(drawing.replace(" / ", "\n"))


def sketch(nodes):
    """Return an outline such as `60(40 20)`; a criterion shows each line but points that a person enters."""
    marks = {"award": ":", "bonus": "+", "penalty": "-"}
    texts = []
    for node in nodes:
        lines = (
            mark + line[effect][5:]
            for line in node.get("lines", ())
            for effect, mark in marks.items()
            if effect in line
        )
        inside = f"({sketch(node['criteria'])})" if "criteria" in node else "".join(lines).replace(":graded", "")
        texts.append(f"{float(node['points']):g}{inside}")
    return " ".join(texts)


KINDS = {
    "no header at all": (PLAIN + TOTAL, USUAL),
    "headers of its own": ("Ký hiệu|Việc phải làm|Định mức / " + PLAIN, USUAL),
    "capitals without diacritics": ("STT|NOI DUNG|DIEM TOI DA / " + PLAIN, USUAL),
    "header repeated on a page": (HEAD + PLAIN.replace("II|", HEAD + "II|"), USUAL),
    "numbered columns": (HEAD + "A|B|1 / " + PLAIN, USUAL),
    "total in the column of numbers": (HEAD + PLAIN + " / TỔNG|Toàn bộ năm nay|100", USUAL),
    "total as the result": (HEAD + "1|Thu thuế|6 / 2|Y tế|4 / |Kết quả chung|10", "10(6 4)"),
    "compiling is a task": (HEAD + PLAIN.replace("Giải ngân", "Tổng hợp, đánh giá"), USUAL),
    "subtotal as a sentence": (HEAD + "I|Kinh tế| / 1|Thu thuế|6 / 2|Chi|4 / -|Tốt|4 / -|Khá|2 / |Điểm tối đa mục I là|10", "10(6 4:levels)"),
    "headings of words alone": ("Nội dung|Điểm / Kinh tế| / Thu thuế|40 / Giải ngân|20 / Xã hội| / Y tế|30 / Giáo dục|10", USUAL),
    "numbers that run through such headings": (HEAD + "|Kinh tế| / 1|Thu thuế|40 / 2|Giải ngân|20 / |Xã hội| / 3|Y tế|30 / 4|Giáo dục|10", USUAL),
    "equal rows under a cap": ("Nội dung|Điểm / Phong trào (tối đa 2 điểm)| / Văn nghệ|1 / Thể thao|1 / Hiến máu|1", "2(1 1 1)"),
    "only the lower levels": (HEAD + "1|Đúng giờ|4 / -|Bị nhắc|2 / -|Bị phạt|0 / 2|Dự họp|2 / |Tổng|6", "6(4:levels 2)"),
    "a penalty up to an amount": (HEAD + "1|Thu thuế|6 / 2|Y tế|4 / 3|Gây rối|-3 (tối đa)", "10(6 4 0-graded)"),
    "a section earned case by case": (
        HEAD + "1|Phong trào|10 / 1.1|Điểm cộng|+10 / 1.1.1|Hội viên|4 / 1.1.2|Đội trưởng|3 / 1.1.3|Dự thi|2 điểm/lần"
        " / 1.2|Điểm trừ|-10 / 1.2.1|Kỷ luật|-2¶-5",
        "10(10(4 3 10) 0(0-graded))",
    ),
    "total on top": (HEAD + "|TỔNG ĐIỂM|100 / " + PLAIN, USUAL),
    "title with the total": (HEAD + "|THI ĐUA NĂM NAY|100 / " + PLAIN, USUAL),
    "signatures": (HEAD + PLAIN + TOTAL + " / |NGƯỜI LẬP BIỂU|THỦ TRƯỞNG", USUAL),
    "classes under the total": (HEAD + PLAIN + TOTAL + " / |Xếp loại tốt|90 / |Xếp loại khá|70", f"{USUAL} 0(0:full)"),
    "one numbering at two levels": (HEAD + PLAIN.replace("II|", "2|").replace("I|", "1|") + TOTAL, USUAL),
    "sections without numbers": (HEAD + PLAIN.replace("II|", "|").replace("I|", "|"), USUAL),
    "no numbers": ("Nội dung|Điểm / Kinh tế|60 / Thu thuế|40 / Giải ngân|20 / Xã hội|40 / Y tế|30 / Giáo dục|10", USUAL),
    "no numbers, with levels and a rule": (
        "Nội dung|Điểm / Kinh tế|30 / Thu thuế|10 / Tốt|10 / Khá|7 / Kém|0 / Báo cáo|20 / Mỗi lần chậm trừ 1 điểm| / Y tế|5 / Tổng|35",
        "30(10:levels 20:full-per_case) 5(5)",
    ),
    "a list that happens to add up": (HEAD + "1|Thu thuế|20 / 2|Y tế|10 / 3|Giáo dục|10", "40(20 10 10)"),
    "subtotals below": (
        HEAD + "I|Kinh tế| / 1|Thu thuế|40 / 2|Giải ngân|20 / |Cộng|60 / II|Xã hội| / 1|Y tế|30 / 2|Giáo dục|10 / |Cộng|40",
        USUAL,
    ),
    "subtotals of inner headings": (
        HEAD + "A|Chung| / I|Kinh tế| / 1|Thu thuế|40 / 2|Giải ngân|20 / |Cộng|60 / II|Xã hội| / 1|Y tế|30 / 2|Giáo dục|10 / |Cộng|40" + TOTAL,
        f"100({USUAL})",
    ),
    "sections merged downwards": (
        "TT|Tiêu chuẩn|Tiêu chí|Điểm / 1|Kinh tế (60 điểm)|Thu thuế|40 / ^|^|Giải ngân|20 / 2|Xã hội|Y tế|30 / ^|^|Giáo dục|10 / Tổng|<|<|100",
        USUAL,
    ),
    "sections repeated in each row": (
        "Lĩnh vực|Tiêu chí|Điểm / Kinh tế|Thu thuế|40 / Kinh tế|Giải ngân|20 / Xã hội|Y tế|30 / Xã hội|Giáo dục|10", USUAL,
    ),
    "sections and their points merged downwards": (
        "TT|Tiêu chuẩn|Điểm tối đa|Tiêu chí|Điểm / 1|Kinh tế|60|Thu thuế|40 / ^|^|^|Giải ngân|20 / 2|Xã hội|40|Y tế|30 / ^|^|^|Giáo dục|10",
        USUAL,
    ),
    "two columns of points": (
        "TT|Nội dung|Điểm tối đa|Điểm thành phần / I|Kinh tế|60| / 1|Thu thuế||40 / 2|Giải ngân||20 / II|Xã hội|40| / 1|Y tế||30 / 2|Giáo dục||10",
        USUAL,
    ),
    "points in the titles": (
        "Nội dung|Tự chấm / I. Kinh tế (60 điểm)|50 / 1. Thu thuế (40 điểm)|35 / 2. Giải ngân: 20 điểm|15 / II. Y tế (tối đa 5đ)|4",
        "60(40 20) 5(5)",
    ),
    "targets and scores before the points": (
        "TT|Chỉ tiêu|Đơn vị tính|Kế hoạch|Tự chấm|Điểm chuẩn / 1|Thu thuế|tỷ đồng|120|5|6 / 2|Hộ nghèo|hộ|30|3|4", "10(6 4)",
    ),
    "borders a hair apart": ("TT|Nội dung|<|Điểm|< / 1|Thu thuế|<|6|< / 2|Y tế|3|<|< / 3|Giáo dục|<|<|1", "10(6 3 1)"),
    "a scale of a thousand": (HEAD + "I|Kinh tế|600 / II|Xã hội|400 / |Tổng cộng|1.000", "1000(600 400)"),
    "spellings of points": (HEAD + "1|Thu thuế|0 - 5 / 2|Y tế|Tối đa 03 điểm / 3|Họp|1,5đ / 4|Báo cáo|(0.125) / 5|Hội thi|2¹", "11.625(5 3 1.5 0.125 2)"),
    "dashes and pluses": (HEAD + "1|Kinh tế|10 / |- Thu thuế|6 / |+ Nội địa|3 / |+ Đất đai|3 / |- Giải ngân|4", "10(6(3 3) 4)"),
    "the letter I after H": (HEAD + "H|Kinh tế|3 / 1|Thu thuế|3 / I|Xã hội|2 / 1|Y tế|2", "3(3) 2(2)"),
    "unnumbered headings in a section": (
        HEAD + "I|Chung|100 / " + PLAIN.replace("II|", "|").replace("I|", "|"), f"100({USUAL})",
    ),
    "levels that only the sum shows": (HEAD + "I|Kinh tế|15 / 1|Sáng kiến| / a|Của tỉnh|10 / b|Của xã|5 / 2|Y tế|5", "15(10:levels 5)"),
    "levels beside merged text": (
        "TT|Nội dung|Cách chấm|Điểm / 1|Hồ sơ|≥ 90%|10 / ^|^|Từ 70% - dưới 90%|6 / ^|^|Dưới 70%|0 / 2|Họp|Khối chấm|5", "15(10:banded 5)",
    ),
    "levels with a formula": (HEAD + "1|Hồ sơ|2 / |Đạt 100%|2 / |Từ 80% tính theo công thức| / |Dưới 80%|0", "2(2)"),
    "the method before the criteria": (
        "Cách chấm|Điểm chuẩn|Tiêu chí / Mỗi lần vắng trừ 1 điểm|10|Dự họp / Khối chấm|5|Y tế", "15(10:full-per_case 5)",
    ),
    "rates in the column of points": (HEAD + "1|Dự họp|10 / |Vắng họp|-1/lần / 2|Y tế|5 / 3|Thu thuế|5 / |Có giải|+2", "20(10:full-per_case 5 5+yes_no)"),
    "words that only look like rules": (
        HEAD + "1|Vệ sinh nơi công cộng (5 điểm)|5 / 2|Công tác Đảng - 10 điểm|10 / 3|Tổng số hộ nghèo|2 / 4|Chi theo tỷ lệ quy định|3", "20(5 10 2 3)",
    ),
    "sections earned by plus points": (
        "Nội dung|Thang điểm / I. Học tập (20 điểm)|< / 1. Điểm cộng| / - Đi học đủ|+10 / - Nghiên cứu|+10 / 2. Điểm trừ| / - Bỏ thi|-3 / II. Nội quy (tối đa 25 điểm)|< / 1. Phần cộng điểm| / a. Chấp hành|15 / b. Học phí|5 / c. Dự họp|5 / 2. Phần trừ điểm| / a. Vi phạm|5",
        "20(20(10 10) 0-if_any) 25(25(15 5 5) 0(0-graded))",
    ),
    "ranges of points": (HEAD + "1|Chất lượng|20 / |Tốt|18-20 / |Khá|14 - <18 / |Kém|dưới 14 / 2|Tiến độ|5 đến 10 / |Tổng|30", "30(20 10)"),
    "a column for each level": ("TT|Tiêu chí|Tốt|Khá|Yếu|Điểm / 1|Thái độ|10|8|0| / 2|Năng lực|20|15|0|", "30(10 20)"),
    "several numbers in a cell": (
        HEAD + "1|Kinh tế¶- Thu thuế¶- Giải ngân|10¶6¶4 / 2|- Y tế¶- Giáo dục|3¶3 / 3|Họp¶Tốt¶Khá|4¶2 / |Tổng số điểm của tập thể|20", "20(10 6 4)",
    ),
    "rules in the column of penalties": (
        "TT|Nội dung|Điểm chuẩn|Điểm trừ / 1|Dự họp|10|Vắng 1 buổi trừ 2 điểm / 2|Y tế|5|-1 điểm/vụ", "15(10:full-per_case 5:full-per_case)",
    ),
    "a penalty without its minus": (HEAD + "1|Y tế|10 / 2|Họp|5 / |Mỗi lần vắng trừ 1 điểm|1", "15(10 5:full-per_case)"),
    "two choices under one row": (HEAD + "1|Báo cáo|10 / a|Đúng hạn|4 / b|Trễ hạn|2 / c|Đủ ý|6 / d|Thiếu ý|3", "10(10:levels:levels)"),
    "one merged section among many": (
        "Tiêu chuẩn|Tiêu chí|Điểm / I. Kinh tế|1. Thuế|20 / II. Xã hội¶(10 điểm)|1. Y tế|4 / ^|2. Trường|6 / III. Đảng|1. Họp|5 / IV. Đoàn|1. Thi|5",
        "20(20) 10(4 6) 5(5) 5(5)",
    ),
    "bonuses outside the total": (
        HEAD + PLAIN + TOTAL + " / III|Điểm thưởng|5 / 1|Mỗi sáng kiến|2 / 2|Mô hình mới|4", USUAL + " 0(0+per_case 0+graded)",
    ),
    "capped bonuses inside the total": (
        HEAD + PLAIN + " / III|Điểm thưởng|5 / 1|Sáng kiến|3 / 2|Mô hình mới|4 / |Tổng cộng|105", USUAL + " 0(0+graded 0+graded)",
    ),
    "a total before bonuses and one after": (
        HEAD + PLAIN + " / |Cộng (I+II)|100 / III|Điểm thưởng|5 / |Tổng cộng|105", USUAL + " 0(0+graded)",
    ),
    "numbers that run through numbered headings": (
        HEAD + "I|Chung|30 / 1.|Kinh tế|20 / 1|Thu thuế|12 / 2|Giải ngân|5 / 3|Đất đai|3 / 2.|Xã hội|10 / a)|Y tế|10 / 4|Tiêm chủng|6 / 5|Bảo hiểm|4 / |Tổng|30",
        "30(20(12 5 3) 10(10(6 4)))",
    ),
    "parts without their heading": (HEAD + "1|Y tế|5 / 2|Họp|1 / 3.1|Sân bóng|4 / 3.2|Đèn đường|2", "12(5 1 4 2)"),
    "points and evidence under one header": ("TT|Nội dung|Điểm thi đua/minh chứng / " + PLAIN, USUAL),
    "a sign in a level": (HEAD + "1|Năng suất|5 / a|Cao|5 / b|Năng suất < 4.5|0", "5(5:levels)"),
    "penalties without numbers": (
        HEAD + PLAIN + TOTAL + " / |Điểm trừ| / -|Mất tài sản|5 / -|Bỏ họp|2 điểm/lần", USUAL + " 0(0-graded 0-per_case)",
    ),
}  # fmt: skip


@pytest.mark.bulk
@pytest.mark.parametrize("kind", KINDS)
def test_a_kind_of_table_gives_its_outline(kind):
    drawing, outline = KINDS[kind]
    result = import_table(as_docx(table(drawing)))

    assert sketch(result.definition()["contents"]) == outline
    assert result.agrees
    assert any(row.role is Role.UNUSED for row in result.rows) == (kind == "classes under the total")


FIRST = table(HEAD + "1|Thu thuế|40 / 2|Giải ngân|20 / |Tổng|60")
SECOND = table(HEAD + "1|Y tế|30 / 2|Giáo dục|10 / |Tổng|40")
WHOLE = table(HEAD + PLAIN)


@pytest.mark.parametrize(
    ("blocks", "outline", "skipped"),
    [
        (["I. Kinh tế", FIRST, "II. Xã hội (40 điểm)", SECOND], USUAL, False),
        (["1. Kinh tế", FIRST, "2. Xã hội", SECOND], USUAL, False),
        ([WHOLE[:3], WHOLE[3:], [["Nơi nhận", "TM. KHỐI"]]], USUAL, False),
        ([WHOLE[:4], [WHOLE[0], *WHOLE[4:]]], USUAL, False),
        (["Mẫu 1", FIRST, "Mẫu 2", SECOND], "60(40 20)", True),
        ([table(HEAD + "I|Kinh tế|60 / II|Xã hội|40"), "Chi tiết", WHOLE], USUAL, True),
        (
            [WHOLE, "Điểm trừ", table("TT|Nội dung|Điểm trừ / 1|Bỏ họp|2 / 2|Mất tài sản|5")],
            USUAL + " 0(0-graded 0-graded)",
            False,
        ),
    ],
)
def test_several_tables_are_joined_or_named(blocks, outline, skipped):
    result = import_table(as_docx(*blocks))

    assert sketch(result.definition()["contents"]) == outline
    assert [problem.code for problem in result.diagnostics] == ["W953"] * skipped


def test_options_choose_table_and_columns(tmp_path, capsys):
    second = table("TT|Nội dung|Điểm của xã|Điểm của phường / 1|Y tế|30|7 / 2|Họp. Mỗi lần vắng trừ 1 điểm|10|2")
    (tmp_path / "a.xlsx").write_bytes(as_xlsx(FIRST, second))
    command = ["import", str(tmp_path / "a.xlsx"), "--out", str(tmp_path / "out"), "--yaml", "--lang", "en"]

    for options, code in (("--tables 3", "E950"), ("--tables x", "E951"), ("--text-column 0", "E951")):
        assert run([*command, *options.split()]) == 1
        assert code in capsys.readouterr().err
    assert not (tmp_path / "out").exists()
    assert run([*command, "--tables", "2", "--text-column", "2", "--points-column", "d", "--no-rules"]) == 0
    assert capsys.readouterr().out.startswith("The table prints no total; a perfect unit gets 9.")
    assert {line.rule.id for line in cr.load(tmp_path / "out").covenant.lines} == {"core.graded"}


@pytest.mark.parametrize(
    ("drawing", "perfect", "code"),
    [(PLAIN + " / |Tổng cộng|90", 100, "W303"), (PLAIN.replace("|30", "|25") + TOTAL, 95, "W302")],
)
def test_a_mismatch_comes_first_and_stays_in_check(tmp_path, capsys, drawing, perfect, code):
    (tmp_path / "a.csv").write_bytes(as_csv(table(HEAD + drawing)))

    assert run(["import", str(tmp_path / "a.csv"), "--out", str(tmp_path / "out"), "--lang", "en"]) == 0
    assert f"a perfect unit gets {perfect}: THEY DIFFER" in capsys.readouterr().out.splitlines()[0]
    assert code in {problem.code for problem in cr.check(tmp_path / "out")}


def test_rows_that_count_on_in_their_own_section_stay_siblings():
    first = "I|Ý thức|30 / 1|Đạo đức|10 / 2|Kỷ luật|10 / 3|Thái độ|10"
    second = "II|Nhiệm vụ|70 / 1|Khối lượng|25 / 2|Chất lượng|25 / 3|Soạn thảo|20 / 4|Điều hành|12 / 5|Đoàn kết|8"
    result = import_table(as_csv(table(f"{HEAD}{first} / {second}{TOTAL}")))
    assert sketch(result.definition()["contents"]) == "30(10 10 10) 70(25 25 20 12 8)"
    assert not result.agrees


def test_a_skipped_number_leaves_a_sections_rows_siblings():
    first = "I|Ý thức|30 / 1|Đạo đức|10 / 2|Kỷ luật|10 / 3|Thái độ|10"
    second = "II|Nhiệm vụ|70 / 1|Khối lượng|20 / 2|Chất lượng|25 / 3|Soạn thảo|20 / 4|Điều hành|12 / 5|Đoàn kết|8"
    result = import_table(as_csv(table(f"{HEAD}{first} / {second} / 7|Khác|5{TOTAL}")))
    assert sketch(result.definition()["contents"]) == "30(10 10 10) 70(20 25 20 12 8 5)"


def test_a_section_gives_no_more_than_it_prints():
    result = import_table(as_csv(table(HEAD + PLAIN.replace("|30", "|35") + TOTAL)))

    assert (result.highest_total, result.surplus, result.agrees) == (100, 5, False)
    assert [row.title for row in result.rows if row.questions] == ["Xã hội"]


def test_weights_are_named_as_not_applied():
    result = import_table(as_csv(table("TT|Nội dung|Điểm|Hệ số / 1|Y tế|10|2 / 2|Thu thuế|10|3")))

    assert [problem.code for problem in result.diagnostics] == ["W960"]


@pytest.mark.slow
def test_too_many_rules_are_refused_at_the_table():
    rows = [["1", "Họp", "5", "Mỗi lần vắng trừ 1 điểm; " * 100]] * 21
    with pytest.raises(cr.CovenantError, match="E116") as caught:
        import_table(as_csv([["TT", "Nội dung", "Điểm", "Cách chấm"], *rows]), name="a.csv")

    assert caught.value.diagnostics[0].span.file == "a.csv"


def test_too_many_cells_are_named_as_cells(monkeypatch):
    monkeypatch.setattr("covenant_rules._office.drafting.draft.MAX_CELLS", 20)
    with pytest.raises(cr.CovenantError, match=r"(?s)E116.*more than 20 cells.*copy only the scoring table"):
        import_table(as_csv(table(HEAD + PLAIN)))


def test_a_wrong_sum_is_named_once_and_in_decimals():
    result = import_table(
        as_csv(table(HEAD + "1|Kinh tế|1,5 / 1.1|Thu thuế|1,25 / 1.2|Giải ngân|1 / 2|Y tế|1 / |Tổng|2,5"))
    )
    (question,) = (question for row in result.rows for question in row.questions)

    assert "1,5" in question.vi
    assert "2.25" in question.en


def test_a_penalty_under_a_ceiling_adds_nothing_to_the_perfect_total():
    drawing = "I|Học tập|20 / 1|Chuyên cần|15 / 2|Kết quả|12 / 3|Vắng|-3 (tối đa) / II|Điểm thưởng| / 1|Sáng kiến|5"
    result = import_table(as_csv(table(HEAD + drawing)))

    assert (result.perfect_total, result.highest_total) == (20, 25)


def test_a_total_that_is_no_number_is_named():
    result = import_table(as_csv(table(HEAD + PLAIN + " / |Tổng điểm cả năm nay|90+10")))

    assert result.rows[-1].role is Role.TOTAL
    assert "90+10" in result.rows[-1].questions[0].en


def test_subtotals_do_not_make_descriptions_the_titles():
    drawing = "TT|Tiêu chí|Mô tả|Điểm / I|Kinh tế|Thu đủ thuế|6 / ||Tổng điểm kinh tế|6 / II|Xã hội|Giảm hộ nghèo|4 / ||Tổng điểm xã hội|4"
    result = import_table(as_csv(table(drawing + " / |Tổng cộng||10")))

    assert [row.title for row in result.rows if row.role is not Role.TOTAL] == ["Kinh tế", "Xã hội"]
    assert result.perfect_total == result.printed_total == 10


def test_a_list_of_figures_is_no_scoring_table():
    with pytest.raises(cr.CovenantError, match="E941"):
        import_table(as_csv(table("TT|Thôn|Số hộ / 1|Thôn Đông|40 / 2|Thôn Tây|60" + TOTAL)))


@pytest.mark.slow
@pytest.mark.parametrize("filler", ["1", "1.", "trừ 1 điểm ", "(", ": tổng ", "từ 1% ", "khối "])
def test_no_rule_is_read_from_an_endless_cell(filler):
    text = "Họp " + filler * (200_000 // len(filler))
    result = import_table(as_docx([["TT", "Nội dung", "Điểm", "Cách chấm"], ["1", text, "5", text]]))

    assert sketch(result.definition()["contents"]) == "5(5)"
    assert result.rows[0].questions


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "sections", "bonus"),
    [
        ("lam-dong.docx", "8 5 12 6.5 5.5 8 12 4.5", 0),
        ("nd335.docx", "10 10 10", 0),
        ("nghia-lam.xlsx", "10 10 10", 0),
        ("da-nang.xlsx", "30 70 0", 6),
        ("ptit.docx", "20 25 20 25 10", 0),
        ("hai-phong.docx", "20 80", 0),
        ("tphcm.docx", "10 20 20 20 30", 0),
        ("ngan-hang.docx", "400", 0),
    ],
)
def test_real_tables_give_their_printed_sections(name, sections, bonus):
    result = import_table(shared_file(f"tables/{name}"))
    printed = [*map(Fraction, sections.split())]

    assert [content["points"] for content in result.definition()["contents"]] == printed
    assert (result.perfect_total, result.highest_total) == (sum(printed), sum(printed) + bonus)
    assert Role.UNUSED not in {row.role for row in result.rows}
