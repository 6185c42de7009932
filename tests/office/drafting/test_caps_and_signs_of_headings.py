"""No cap or sign that was guessed from a heading decides points unseen. Expected values are model-labelled."""

import polars as pl
import pytest
from tests.load.rule_review.review_worksheet import Workbook
from tests.load.rule_text.drawn_rules import CORE
from tests.load.rule_text.worded import confirmed
from tests.office.drafting.tables import as_csv, as_docx

import covenant_rules as cr

HEAD = ("TT", "Nội dung", "Điểm chuẩn", "Cách chấm")
WAITS = "E984"
ENTERED = (100, 3, 3)
BONUSES = [("1", "Có mô hình mới", 3), ("2", "Có sáng kiến cấp tỉnh", 3)]
PENALTIES = [("1", "Báo cáo", 30, "Mỗi báo cáo chậm trừ 1 điểm"), ("2", "Hội họp", 30, "Mỗi lần vắng trừ 1 điểm")]


def section(title, points="", second="Có sáng kiến cấp tỉnh"):
    """Return a table with 100 points, and two rows of 3 under *title*."""
    tasks = [("I", "Nhiệm vụ", 100), ("1", "Nhiệm vụ chính", 100)]
    return as_csv([HEAD, *tasks, ("II", title, points), ("2", "Có mô hình mới", 3), ("3", second, 3)])


def definition(table):
    return cr.import_table(table).definition()


def doubts(table):
    return " ".join(question.en for row in cr.import_table(table).rows for question in row.questions)


def or_refusal(score):
    try:
        return score()
    except cr.SpecError as error:
        return error.diagnostics[0].code


def total(covenant, figures):
    row = {"unit": "a", **dict(zip(covenant["measures"], figures, strict=True))}
    return or_refusal(lambda: cr.score(cr.load(covenant, registry=CORE, reports=[row]))["a"].total)


@pytest.mark.parametrize(
    ("title", "once_confirmed"),
    [
        ("Điểm thưởng (mỗi tiêu chí không quá 3 điểm)", 100 + 2 * 3),
        ("Điểm thưởng (tối đa 3 điểm/nội dung)", 100 + 2 * 3),
        ("Điểm trừ (mỗi nội dung trừ tối đa 3 điểm)", 100 - 2 * 3),
        ("Điểm thưởng (tổng không quá 5 điểm)", 100 + 5),
        ("Điểm thưởng (tối đa 5 điểm/năm)", 100 + 5),
        ("Điểm thưởng (tối đa 5 điểm/tháng)", 100 + 5),
        ("Điểm thưởng (mỗi đơn vị không quá 5 điểm)", 100 + 5),
        ("Điểm thưởng (mỗi cá nhân không quá 5 điểm)", 100 + 5),
        ("Điểm trừ cho mỗi lần vi phạm (tổng không quá 5 điểm)", 100 - 5),
    ],
)
def test_a_cap_among_other_words_waits_and_then_limits_what_it_names(title, once_confirmed):
    covenant = definition(section(title))
    assert total(covenant, ENTERED) == WAITS
    assert total(confirmed(covenant), ENTERED) == once_confirmed


@pytest.mark.parametrize(
    ("table", "doubt"),
    [
        (section("Điểm thưởng (riêng sáng kiến tối đa 3 điểm)"), "the sum of the whole content"),
        (section("Điểm trừ trong các trường hợp sau (riêng hội họp tối đa 3 điểm)"), "the sum of the whole content"),
        (section("Điểm thưởng (mỗi tiêu chí không quá 3 điểm)", 3), "the sum of the whole content"),
        (section("Điểm thưởng (5%)"), "is not applied"),
        (section("Điểm thưởng (tối đa 5%)"), "is not applied"),
        (section("Điểm thưởng (tối đa 5% tổng số điểm)"), "is not applied"),
        (section("Điểm thưởng (5 điểm)", 10), "is not applied"),
        (section("Điểm thưởng (tối đa 5 điểm, mỗi nội dung không quá 3 điểm)"), "is not applied"),
        (section("Điểm cộng, điểm trừ", second="Vắng họp"), "a bonus or a penalty"),
        (section("Điểm thưởng (không quá năm điểm)"), "is not applied"),
        (section("Điểm thưởng", "5%"), "the cap of 5 points"),
        (section("Phong trào (hệ số 2)"), "is not applied"),
    ],
    ids=range(12),
)
def test_entered_points_wait_for_their_cap_or_sign(table, doubt):
    assert doubt in doubts(table)
    assert total(definition(table), ENTERED) == WAITS


@pytest.mark.parametrize(
    ("title", "points"),
    [
        ("Điểm thưởng (tối đa 5 điểm)", ""),
        ("Điểm thưởng (tối đa 5)", ""),
        ("Điểm thưởng (5 điểm)", ""),
        ("Điểm thưởng (5%)", 5),
        ("Điểm thưởng", 5),
    ],
)
def test_a_bare_heading_with_its_points_stays_settled(title, points):
    table = section(title, points)
    assert (doubts(table), total(definition(table), ENTERED)) == ("", 100 + 5)


def test_entered_points_do_not_wait_for_words_that_were_not_understood():
    table = as_csv([HEAD, ("1", "Sáng kiến", 30, "Tùy mức độ cho từ 10 đến 30 điểm")])
    assert "not understood" in doubts(table)
    assert total(definition(table), [20]) == 20


def test_entered_points_do_not_wait_for_an_exemption_on_their_heading():
    table = as_csv([HEAD, ("I", "Tiếp dân (không đánh giá đối với cấp xã)", 30), ("1", "Lịch", 10), ("2", "Sổ", 20)])
    assert "may not apply" in doubts(table)
    assert total(definition(table), [10, 15]) == 25


@pytest.mark.parametrize(
    ("words", "is_applied", "points"),
    [("Trừ tối đa 5 điểm/tiêu chí", False, 60 - 2 * 4), ("Tổng điểm trừ không quá 5 điểm", True, 60 - 5)],
)
def test_the_doubt_about_a_cap_beside_a_heading_is_true(words, is_applied, points):
    table = as_csv([HEAD, ("I", "Nhiệm vụ", 60, words), *PENALTIES])
    assert ("whole content" in doubts(table), "not applied" in doubts(table)) == (is_applied, not is_applied)
    assert total(confirmed(definition(table)), [4, 4]) == points


def test_a_cap_in_a_top_row_is_said_to_limit_the_whole_table():
    table = as_csv([HEAD, *PENALTIES, ("3", "Tổng điểm trừ không quá 5 điểm")])
    assert "the sum of the whole table" in doubts(table)
    assert total(confirmed(definition(table)), [4, 4]) == 60 - 5


def test_an_import_of_an_earlier_release_scores_as_it_did():
    covenant = definition(section("Điểm thưởng (tối đa 5% tổng số điểm)"))
    for criterion in covenant["contents"][1]["criteria"]:
        criterion["review"] = {"open": {"vi": "“tối đa 5% tổng số điểm” chưa được áp dụng", "en": "not applied"}}
    assert total(covenant, ENTERED) == 100 + 2 * 3


@pytest.mark.slow
@pytest.mark.parametrize("title", ["Điểm thưởng (mỗi tiêu chí không quá 3 điểm)", "Điểm thưởng (5%)"])
def test_dicts_a_folder_the_workbook_and_a_frame_agree(title, tmp_path):
    covenant = definition(section(title))
    row = {"unit": "a", **dict(zip(covenant["measures"], ENTERED, strict=True))}
    book = Workbook.of_table(tmp_path, section(title))
    folder = tmp_path / "year"
    folder.mkdir()

    def totals():
        bloc = cr.load(covenant, registry=CORE)
        (folder / "covenant.yaml").write_text(bloc.texts["covenant.yaml"], encoding="utf-8")
        in_frame = or_refusal(lambda: cr.score(bloc, pl.DataFrame([row])).table["total"][0])
        blocs = [cr.load(source, registry=CORE, reports=[row]) for source in (covenant, folder, book.path)]
        return [in_frame, *(or_refusal(lambda bloc=bloc: cr.score(bloc)["a"].total) for bloc in blocs)]

    assert totals() == [WAITS] * 4
    confirmed(covenant)
    book.confirm("2", "3")
    assert totals() == [100 + 2 * 3] * 4


def test_a_cap_above_that_of_its_criterion_is_doubted():
    words = "Mỗi báo cáo chậm trừ 1 điểm. Tổng điểm trừ không quá {} điểm. "
    words += "Mỗi lần vắng họp trừ 2 điểm. Tổng điểm trừ không quá 4 điểm."
    assert "one part has a cap of 10" in doubts(as_csv([HEAD, ("1", "Kỷ luật", 20, words.format(10))]))
    assert "one part has a cap" not in doubts(as_csv([HEAD, ("1", "Kỷ luật", 20, words.format(3))]))


@pytest.mark.parametrize(
    ("table", "once_confirmed"),
    [
        (section("Điểm thưởng (mỗi nội dung 3 điểm)", 3), 100 + 3),
        (section("Điểm thưởng (3 điểm/nội dung)", 3), 100 + 3),
        (section("Điểm thưởng thi đua (5 điểm)"), 100 + 5),
    ],
    ids=range(3),
)
def test_an_amount_that_caps_the_sum_is_said_to_do_so(table, once_confirmed):
    assert ("whole content" in doubts(table), "not applied" in doubts(table)) == (True, False)
    assert total(definition(table), ENTERED) == WAITS
    assert total(confirmed(definition(table)), ENTERED) == once_confirmed


def test_a_penalty_for_each_row_in_the_cell_of_points_caps_no_sum():
    covenant = definition(section("Điểm trừ", "3 điểm/tiêu chí"))
    assert total(covenant, ENTERED) == WAITS
    assert total(confirmed(covenant), ENTERED) == 100 - 2 * 3


@pytest.mark.parametrize(
    ("cell", "at_first", "once_confirmed"),
    [
        ("5", 60 - 5, 60 - 5),
        ("-5 điểm (tối đa)", 60 - 5, 60 - 5),
        ("tối đa 3 điểm/tiêu chí", WAITS, 60 - 2 * 3),
        ("tổng không quá 5 điểm", WAITS, 60 - 5),
        ("5%", WAITS, 60 - 5),
    ],
)
def test_a_cap_in_the_column_of_penalties_waits_if_it_has_other_words(cell, at_first, once_confirmed):
    rows = [("I", "Nhiệm vụ", 60, cell), ("1", "Báo cáo", 30, 3), ("2", "Hội họp", 30, 3)]
    covenant = definition(as_csv([("TT", "Nội dung", "Điểm chuẩn", "Điểm trừ"), *rows]))
    figures = [measure["high"] for measure in covenant["measures"].values()]
    assert total(covenant, figures) == at_first
    assert total(confirmed(covenant), figures) == once_confirmed


@pytest.mark.slow
def test_a_corrected_row_keeps_the_doubt_about_its_heading(tmp_path):
    book = Workbook.of_table(tmp_path, section("Điểm thưởng (5%)"))
    book.confirm("2")
    book.review("3", correction="Có sáng kiến cấp tỉnh: cộng 3 điểm")
    book.refresh("en")
    assert "“Điểm thưởng (5%)” is not applied" in book.shown("3")["state"]
    assert book.load().covenant._added_bands == ("3",)


@pytest.mark.parametrize("header", ["Cách chấm", "Ghi chú"])
def test_a_cap_beside_a_heading_of_bonuses_waits_and_then_limits_them(header):
    rows = [("I", "Nhiệm vụ", 100), ("II", "Điểm thưởng", "", "Không quá 5 điểm"), *BONUSES]
    covenant = definition(as_csv([(*HEAD[:3], header), *rows]))
    assert total(covenant, ENTERED) == WAITS
    assert total(confirmed(covenant), ENTERED) == 100 + 5


def test_a_note_that_repeats_the_points_of_its_row_changes_nothing():
    rows = [("I", "Nhiệm vụ", 100, "Tối đa 100 điểm"), ("II", "Điểm thưởng", 5, "Tối đa 5 điểm"), *BONUSES]
    assert total(definition(as_csv([(*HEAD[:3], "Ghi chú"), *rows])), ENTERED) == 100 + 5


TASKS = [HEAD, ("I", "Nhiệm vụ", 100), ("II", "Điểm thưởng")]
TOTAL = ("", "Tổng cộng", 100)
CAP = "Ghi chú: Tổng điểm thưởng không quá 5 điểm"


def padded(rows):
    return [(*row, "", "")[:4] for row in rows]


@pytest.mark.parametrize("last_rows", [[("", CAP)], [("", CAP), TOTAL], [TOTAL, ("", CAP)]], ids=range(3))
def test_a_cap_that_closes_the_bonuses_waits_and_then_limits_them(last_rows):
    covenant = definition(as_csv([*TASKS, *BONUSES, *last_rows]))
    assert total(covenant, ENTERED) == WAITS
    assert total(confirmed(covenant), ENTERED) == 100 + 5


@pytest.mark.parametrize(
    "blocks",
    [
        [[TOTAL], CAP],
        [[TOTAL], "Lưu ý: Điểm thưởng tối đa không quá 5% tổng số điểm chuẩn."],
        [[TOTAL], "Tổng điểm của mỗi đơn vị (kể cả điểm thưởng) không vượt quá 100 điểm."],
        [[("", "Tổng điểm thưởng không quá 5% tổng điểm"), TOTAL]],
        [[("", "Tổng cộng (điểm thưởng không quá 5 điểm)", 100)]],
        [[("III", "Báo cáo", 10), ("", "Tổng cộng", 110), ("", CAP)]],
    ],
    ids=range(6),
)
def test_entered_bonuses_wait_for_a_cap_that_stands_apart_from_them(blocks):
    last_rows, *paragraphs = blocks
    covenant = definition(as_docx(padded([*TASKS, *BONUSES, *last_rows]), *paragraphs))
    bloc = cr.load(covenant, registry=CORE, reports=[{"unit": "a", "Có mô hình mới": 3}])
    assert or_refusal(lambda: cr.score(bloc)) == WAITS


def test_a_cap_in_the_total_of_the_column_of_penalties_is_questioned():
    rows = [("TT", "Nội dung", "Điểm chuẩn", "Điểm trừ"), ("1", "Báo cáo", 30, 3), ("2", "Hội họp", 30, 3)]
    assert "sum of the rows" in doubts(as_csv([*rows, ("", "Tổng cộng", 60, "tối đa 5")]))
    assert "sum of the rows" not in doubts(as_csv([*rows, ("", "Tổng cộng", 60, 6)]))


def test_a_paragraph_that_repeats_the_cap_of_the_heading_holds_up_nothing():
    rows = [*TASKS[:2], ("II", "Điểm thưởng", 5), *BONUSES, ("", "Tổng điểm tối đa (chưa tính điểm thưởng)", 100)]
    assert total(definition(as_docx(padded(rows), CAP)), ENTERED) == 100 + 5


def test_a_cap_under_each_bonus_stays_with_its_row():
    own_cap = ("", "Tổng điểm thưởng không quá 3 điểm")
    covenant = definition(as_csv([*TASKS, BONUSES[0], own_cap, BONUSES[1], own_cap]))
    assert total(confirmed(covenant), ENTERED) == 100 + 2 * 3


@pytest.mark.parametrize("title", ["Điểm bị trừ", "Nhóm điểm trừ", "Quy định điểm trừ", "Tiêu chí trừ"])
def test_faults_under_a_heading_in_other_words_earn_no_points_unasked(title):
    table = section(title, second="Có cán bộ bị kỷ luật")
    assert "a bonus or a penalty" in doubts(table)
    assert total(definition(table), ENTERED) == WAITS


@pytest.mark.parametrize(
    ("title", "last_row"),
    [("Phòng trừ sâu bệnh", ()), ("Phong trào (chưa tính điểm trừ)", ()), ("Nhóm điểm cộng", ("", "Tổng cộng", 106))],
)
def test_a_section_of_standard_points_is_not_asked_for_its_sign(title, last_row):
    assert "a bonus or a penalty" not in doubts(as_csv([*TASKS[:2], ("II", title), *BONUSES, last_row]))


@pytest.mark.parametrize("text", ["A person enters the bonus, from 0 to 3 points.", "Mỗi mô hình cộng 1 điểm"])
def test_another_wording_keeps_the_doubt_about_the_heading(text):
    covenant = definition(section("Điểm thưởng (5%)"))
    for number in "23":
        covenant = cr.apply_wording(covenant, number, text)
    bloc = cr.load(covenant, registry=CORE, reports=[{"unit": "a", "measure": "points:2", "value": 3}])
    assert or_refusal(lambda: cr.score(bloc)) == WAITS


@pytest.mark.parametrize(
    ("heading", "last_rows", "limits"),
    [
        (("II", "Điểm thưởng", 10), [("", CAP)], {"bonus": 10}),
        (("II", "Điểm thưởng"), [("", "Tổng điểm thưởng của mục 2 không quá 2 điểm")], {}),
    ],
    ids=range(2),
)
def test_a_closing_cap_that_may_be_for_one_row_is_only_questioned(heading, last_rows, limits):
    table = as_csv([*TASKS[:2], heading, *BONUSES, *last_rows])
    _, bonuses = definition(table)["contents"]
    assert (bonuses.get("limits", {}), len(bonuses["criteria"])) == (limits, len(BONUSES))
    assert "sum of the rows" in doubts(table)


@pytest.mark.parametrize(
    ("last_row", "paragraph"),
    [
        (("", "Tổng điểm (chưa tính điểm thưởng) tối đa 100 điểm", 100), ""),
        (("", "Tổng cộng", 100), "Minh chứng điểm thưởng gửi về khối không quá 15 ngày sau khi nhận."),
        (("", "Tổng cộng", 100), "Xét cả điểm thưởng, số đơn vị xuất sắc không quá 20% tổng số đơn vị."),
    ],
    ids=range(3),
)
def test_a_limit_of_something_else_holds_up_no_bonus(last_row, paragraph):
    rows = [*TASKS[:2], ("II", "Điểm thưởng", 5), *BONUSES, last_row]
    assert total(definition(as_docx(padded(rows), paragraph)), ENTERED) == 100 + 5


def test_a_cap_for_each_row_beside_their_heading_is_no_further_bonus():
    table = as_csv([*TASKS[:2], ("II", "Điểm thưởng", "", "Mỗi nội dung không quá 3 điểm"), *BONUSES])
    assert "“Mỗi nội dung không quá 3 điểm” is not applied" in doubts(table)
    assert total(definition(table), ENTERED) == WAITS
    assert total(confirmed(definition(table)), ENTERED) == 100 + 2 * 3


@pytest.mark.parametrize("order", [(3, 2, 1, 0), (1, 0, 2, 3)])
def test_headings_are_found_by_numbers_to_the_right_of_the_titles(order):
    rows = padded([HEAD, ("I", "Nhiệm vụ", 60), *PENALTIES, ("II", "Điểm thưởng", 5), *BONUSES])
    covenant = definition(as_csv([[row[column] for column in order] for row in rows]))
    assert total(confirmed(covenant), (1, 2, 3, 3)) == 60 - 1 - 2 + 5


def test_a_total_that_leaves_out_the_bonuses_may_still_state_their_cap():
    last_row = ("", "Tổng cộng (chưa tính điểm thưởng tối đa 5 điểm)", 100)
    table = as_csv(padded([*TASKS[:2], ("II", "Điểm thưởng", ""), *BONUSES, last_row]))
    assert total(definition(table), ENTERED) == WAITS


def test_figures_under_tt_to_the_right_of_the_titles_are_no_numbers_of_rows():
    """“TT” also stands for “thực tế” (actual)."""
    rows = [("I. Sản xuất", 60, 55), ("1. Diện tích lúa", 40, 37), ("2. Đàn gia súc", 20, 18)]
    (content,) = definition(as_csv([("Nội dung", "Điểm chuẩn", "TT"), *rows]))["contents"]
    assert [criterion["title"] for criterion in content["criteria"]] == ["Diện tích lúa", "Đàn gia súc"]
