"""One indicator for all units, with a level assigned to each: from an office's words to its points.

The expected points are worked out from the words, and model-labelled.
"""

from fractions import Fraction

import openpyxl
import pytest
from tests.load.forms import person
from tests.load.rule_review.review_worksheet import Workbook
from tests.load.rule_text.drawn_rules import CORE
from tests.load.rule_text.targets import points
from tests.office.drafting.tables import as_csv

import covenant_rules as cr
from covenant_rules._load.rule_review.fingerprints import fingerprint
from covenant_rules._load.rule_text.reading import reading_of

ASSIGNED = "Đạt chỉ tiêu được giao: đủ điểm; không đạt thì tính theo tỷ lệ"
IN_PROPORTION = "đạt chỉ tiêu thì đủ điểm, không đạt thì tính theo tỷ lệ"
OR_NOTHING = "đạt chỉ tiêu thì đủ điểm, không đạt thì 0 điểm"
FOREST = f"Hỏi “Trồng rừng (ha)”, càng cao càng tốt, cộng lại: {IN_PROPORTION}"
POVERTY = f"Hỏi “Tỷ lệ hộ nghèo (%)”, càng thấp càng tốt: {IN_PROPORTION}"
BONUS = "cứ tốt hơn chỉ tiêu đủ 5% thì cộng 1 điểm, tối đa 3 điểm"


def imported(title, words):
    table = [["TT", "Nội dung", "Điểm chuẩn", "Cách chấm"], ["1", title, "10", words]]
    return cr.import_table(as_csv(table)).definition()


def only(covenant):
    return covenant["contents"][0]["criteria"][0]


def filled(proposal, unit, better):
    """Return a proposal as a person completes it."""
    proposal = proposal.replace("đơn vị tính?", unit).replace("cao/thấp", better)
    return proposal.replace("cộng lại/", "")


def typed(title, words, text):
    """Return the covenant in which *text* was typed beside the office's *words*."""
    covenant = cr.apply_wording(imported(title, words), "1", text)
    only(covenant)["wording"] = words
    return covenant


def codes(covenant):
    return {warning.code for warning in cr.load(covenant, registry=CORE).warnings} - {"W306"}


@pytest.mark.parametrize(
    ("words", "at_90", "at_112"),
    [
        (ASSIGNED, 9, 10),
        ("Đạt chỉ tiêu giao được điểm tối đa, chưa đạt thì chấm theo tỷ lệ % đạt được", 9, 10),
        ("Hoàn thành kế hoạch: 10 điểm; không hoàn thành: tính điểm theo tỷ lệ", 9, 10),
        ("Đạt mức được giao: 10 điểm; thấp hơn thì tính theo tỷ lệ tương ứng", 9, 10),
        ("Đạt và vượt chỉ tiêu: 10 điểm. Không đạt: điểm = (kết quả/chỉ tiêu) x 10", 9, 10),
        ("Hoàn thành chỉ tiêu đăng ký được 10 điểm, không hoàn thành không được điểm", 0, 10),
        ("Giữ vững hoặc vượt mức được giao thì đạt 10 điểm; không đạt thì 0 điểm", 0, 10),
        ("Giảm còn bằng hoặc dưới mức chỉ tiêu: 10 điểm; không đạt tính theo tỷ lệ", 9, 10),
        ("Không vượt mức được giao: 10 điểm; vượt mức: 0 điểm", 0, 10),
        ("Tính điểm theo tỷ lệ % hoàn thành chỉ tiêu được giao", 9, 10),
        ("Đạt chỉ tiêu được giao", 0, 10),
        (f"{ASSIGNED}. Vượt mỗi 1% cộng 0,1 điểm, tối đa 2 điểm", 9, Fraction("11.2")),
        ("Đạt chỉ tiêu: 10 điểm; cứ vượt 5% cộng 1 điểm, tối đa 3 điểm; không đạt: 0 điểm", 0, 12),
        (f"{ASSIGNED}; vượt 2% thưởng 1 điểm. Điểm thưởng tối đa 4 điểm", 9, 14),
    ],
)
def test_an_assigned_target_is_proposed_and_scores_as_worded(words, at_90, at_112):
    review = only(imported("Đàn bò", words))["review"]
    assert "unit of measure" in review["open"]["en"]

    for better, results in (("cao", [180, 200, 224]), ("thấp", [220, 200, 176])):
        covenant = typed("Đàn bò", words, filled(review["proposed"], "con", better))
        assert points(covenant, results, target=200) == [at_90, 10, at_112]
        assert not codes(covenant)


def test_the_size_of_a_bare_figure_earns_nothing():
    covenant = imported("Tỷ lệ hộ nghèo", ASSIGNED)

    assert [line["award"] for line in only(covenant)["lines"]] == ["core.graded"]
    assert codes(covenant) == {"W906"}


@pytest.mark.parametrize(
    ("title", "opening"),
    [
        ("Tỷ lệ hộ nghèo", "“Tỷ lệ hộ nghèo (đơn vị tính?)”, càng cao/thấp càng tốt, cộng lại/"),
        ("Trồng rừng, ĐVT: ha", "“Trồng rừng (ha)”, càng cao/thấp càng tốt, cộng lại/"),
        ("Hộ nghèo (%)", "“Hộ nghèo (%)”, càng cao/thấp càng tốt: đạt"),
        ("Nước sạch (QCVN)", "“Nước sạch (QCVN) (đơn vị tính?)”"),
    ],
)
def test_only_a_stated_unit_is_filled_in(title, opening):
    assert only(imported(title, ASSIGNED))["review"]["proposed"].startswith(f"Hỏi {opening}")


@pytest.mark.parametrize(
    ("traits", "asked"),
    [
        ("(đơn vị tính?)”, càng cao càng tốt", "unit of measure"),
        ("”, càng cao càng tốt", "unit of measure"),
        ("(ha)”, càng cao/thấp càng tốt", "less is better"),
        ("(ha)”, càng cao càng tốt, càng thấp càng tốt", "in place of"),
        ("(ha)”, càng cao càng tốt, cộng lại/lấy bình quân", "averaged"),
    ],
)
def test_a_blank_that_is_left_is_named(traits, asked):
    with pytest.raises(cr.SpecError) as refusal:
        typed("Rừng", ASSIGNED, f"Hỏi “Rừng {traits}: {IN_PROPORTION}")

    assert asked in refusal.value.text("en")


@pytest.mark.parametrize(
    ("words", "at_90", "at_104"),
    [
        ("Tính điểm theo tỷ lệ hoàn thành kế hoạch", 9, 10),
        ("Đạt 100% kế hoạch: 10 điểm; dưới 100%: tính theo tỷ lệ", 9, 10),
        ("Đạt 100% dự toán: 10 điểm; từ 80% đến dưới 100%: 6 điểm; dưới 80%: 0 điểm", 6, 10),
        ("Không đạt kế hoạch thì tính điểm theo tỷ lệ hoàn thành", 9, 10),
        ("Từ 95% đến 100% kế hoạch: 10 điểm; dưới 95%: 4 điểm", 4, 10),
        (
            "Đạt 100% dự toán: 10 điểm; vượt 1% cộng 0,1 điểm, tối đa 2 điểm; không đạt tính theo tỷ lệ",
            9,
            Fraction("10.4"),
        ),
    ],
)
def test_a_per_cent_of_the_plan_is_asked_as_such(words, at_90, at_104):
    covenant = imported("Thu ngân sách (triệu đồng)", words)
    (measure,) = covenant["measures"].values()

    assert "kế hoạch" in measure["title"]
    assert "triệu" not in measure["title"]
    assert points(covenant, [90, 104]) == [at_90, at_104]
    only(covenant).pop("review")
    assert not codes(covenant)


@pytest.mark.parametrize(
    "words",
    [
        "Theo chỉ tiêu được giao, tính theo tỷ lệ",
        "Đạt chỉ tiêu: 10 điểm; mỗi vụ khiếu nại trừ 1 điểm",
        f"{ASSIGNED}, làm tròn 2 chữ số",
        f"{ASSIGNED}. Vượt chỉ tiêu: cộng 1 điểm",
    ],
)
def test_a_reading_without_its_target_is_never_read(words):
    covenant = imported("Tỷ lệ hộ nghèo", words)

    assert codes(covenant) == {"W906"}
    assert "core.percentage" not in str(only(covenant)["lines"])


@pytest.mark.parametrize(
    "words",
    [
        "Tính điểm theo tỷ lệ",
        "Có kế hoạch: 10 điểm; không có: 0 điểm",
        "Hoàn thành kế hoạch: 10 điểm; không hoàn thành: 0 điểm",
        "Hoàn thành đúng kế hoạch: 10 điểm; mỗi ngày chậm trừ 1 điểm",
    ],
)
def test_other_words_stay_read(words):
    review = only(imported("Tập huấn", words))["review"]
    assert review.keys() == {"open", "read"}
    assert review["open"]["en"].startswith("the rule was read from the words")


@pytest.mark.parametrize("state", ["read", "confirmed"])
def test_a_stored_misreading_keeps_its_points_and_is_told(state):
    covenant = imported("Tỷ lệ hộ nghèo", "Tính điểm theo tỷ lệ")
    criterion = only(covenant)
    criterion["wording"] = ASSIGNED
    criterion["review"] = {"read": fingerprint(criterion), state: fingerprint(criterion)}

    assert points(covenant, [2, 9]) == [Fraction("0.2"), Fraction("0.9")]
    assert "W905" in codes(covenant)


def test_typed_words_keep_their_meaning_and_are_told(tmp_path):
    workbook = Workbook.imported(tmp_path, [("Tỷ lệ hộ nghèo", "10", "")])
    workbook.review("1", correction=ASSIGNED)
    bloc = workbook.load()

    assert [line.rule.id for line in bloc.covenant.lines] == ["core.percentage"]
    assert "W980" in {warning.code for warning in bloc.warnings}
    assert bloc.covenant.unconfirmed == ("1",)


@pytest.mark.parametrize(
    ("text", "differs"),
    [
        (POVERTY, False),
        (FOREST, False),
        ("Hỏi “Rừng”: đạt chỉ tiêu đăng ký thì được 10 điểm, chưa đạt thì tính theo tỷ lệ", False),
        ("Hỏi “Rừng”: đạt 80% thì được 10 điểm, chưa đạt thì tính theo tỷ lệ", False),
        (FOREST.replace(IN_PROPORTION, OR_NOTHING), True),
        (f"{POVERTY}; {BONUS}", True),
    ],
)
@pytest.mark.parametrize("words", [ASSIGNED, "Tính điểm theo tỷ lệ hoàn thành kế hoạch"])
def test_only_a_rule_that_differs_from_the_words_is_told(words, text, differs):
    assert ("W905" in codes(typed("Rừng", words, text))) == differs


@pytest.mark.parametrize(
    ("text", "target", "expected"),
    [
        (f"{POVERTY}; {BONUS}", 20, {25: Fraction("7.5"), 16: 10, 10: 12, 0: 13}),
        (f"{POVERTY}; {BONUS.replace('5%', '5% của chỉ tiêu')}", 20, {19: 11, 10: 13}),
        (f"{FOREST}; {BONUS.replace(',', ', tính cả phần lẻ,')}", 200, {205: Fraction("10.5")}),
        (f"{FOREST}; {BONUS.replace('5%', '50')}", 200, {249: 10, 300: 12}),
        (FOREST.replace(IN_PROPORTION, OR_NOTHING), 200, {199: 0, 200: 10}),
    ],
)
def test_the_sentence_scores_and_is_read_back_in_both_languages(text, target, expected):
    covenant = typed("Chỉ tiêu", ASSIGNED, text)
    criterion = only(covenant)

    assert points(covenant, list(expected), target) == list(expected.values())
    assert reading_of(criterion, covenant["measures"]) == f"{text}."
    again = cr.apply_wording(covenant, "1", reading_of(criterion, covenant["measures"], "en"))
    assert again["measures"] == covenant["measures"]
    assert fingerprint({**only(again), "wording": ASSIGNED}) == fingerprint(criterion)


@pytest.mark.parametrize(
    ("unit", "kind", "result"),
    [
        ("%", "percent", "4,25"),
        ("hộ", "count", "12"),
        ("tỷ đồng", "money", "4,5"),
        ("triệu đồng/người/năm", "money", "62,5"),
        ("lần/người", "number", "2,5"),
        ("‰", "number", "8,2"),
    ],
)
def test_the_unit_decides_what_can_be_reported(unit, kind, result):
    covenant = typed("Rừng", ASSIGNED, FOREST.replace("(ha)", f"({unit})"))

    assert [measure["unit"] for measure in covenant["measures"].values()] == [kind]
    assert points(covenant, [result], target=result) == [10]


def test_the_levels_are_one_grid_beside_the_names(tmp_path):
    late = f"{ASSIGNED}; mỗi báo cáo chậm trừ 1 điểm"
    workbook = Workbook.imported(tmp_path, [("Trồng rừng", "10", late), ("Hộ nghèo", "10", ASSIGNED)])
    assert "Dùng đề xuất" not in workbook.shown("1")["state"]  # it has blanks
    for number, unit, better in (("1", "ha", "cao"), ("2", "%", "thấp")):
        sentence = filled(workbook.shown(number)["correction"], unit, better)
        workbook.review(number, correction=sentence, state="Đã xác nhận")
    workbook.refresh()
    workbook.confirm("1")  # its penalty was in the office's words, whose reading is shown only now
    book = openpyxl.load_workbook(workbook.path)
    heads = [cell.value for cell in book["Đơn vị"][2][1:3]]
    for column, value in enumerate(["Xã An", 200, 4.5], 1):
        book["Đơn vị"].cell(3, column, value)
    book.save(workbook.path)
    reports = "unit,Trồng rừng (ha),Số báo cáo chậm,Hộ nghèo\nXã An,150,1,5.4".encode()
    bloc = cr.load(workbook.path, registry=CORE, reports=reports)

    assert [head.partition(":")[0] for head in heads] == ["Chỉ tiêu 1", "Chỉ tiêu 2"]
    assert not bloc.warnings
    assert cr.score(bloc)["xa-an"].total == Fraction("7.5") - 1 + 8


@pytest.mark.parametrize("added_by_earlier_releases", ["", " (đồng)"])
def test_a_form_asks_for_income_in_the_unit_of_its_title(tmp_path, added_by_earlier_releases):
    name = "Thu nhập (triệu đồng/người)"
    covenant = typed("Kinh tế", ASSIGNED, FOREST.replace("Trồng rừng (ha)", name))
    units = [{"unit": "an", "title": "Xã An", "targets": {"1": {"target": 60}}}]
    registrations = {"covenant": covenant["covenant"], "units": units}
    bloc = cr.load(covenant, registry=CORE, registrations=registrations)
    cr.write_form(bloc, tmp_path / "an.xlsx", unit="an")
    book = person.opened((tmp_path / "an.xlsx").read_bytes())
    ((page, row),) = [(page, row) for page, row, _, key in person.rows(book) if key == "1-1"]

    assert page.cell(row, 2).value == name
    page.cell(row, 2).value += added_by_earlier_releases
    page.cell(row, person.VALUE).value = 54
    (tmp_path / "an.xlsx").write_bytes(person.saved(book))
    bloc = cr.load(covenant, registry=CORE, registrations=registrations, reports=tmp_path / "an.xlsx")
    assert not bloc.warnings
    assert cr.score(bloc)["an"].total == 9


@pytest.mark.parametrize("text", [FOREST, POVERTY])
def test_an_edited_target_keeps_its_question_in_both_languages(text):
    covenant = typed("Chỉ tiêu", ASSIGNED, text)
    (measure,) = covenant["measures"].values()
    measure["title"] = {"vi": measure["title"], "en": "The result"}
    stricter = text.replace(IN_PROPORTION, OR_NOTHING)
    edited = cr.apply_wording(covenant, "1", stricter)
    penalised = cr.apply_wording(covenant, "1", f"{stricter}.\nMỗi báo cáo chậm trừ 1 điểm")

    assert edited["measures"] == covenant["measures"]
    assert sorted(points(edited, [19, 21], target=20)) == [0, 10]
    assert measure in penalised["measures"].values()


@pytest.mark.parametrize(
    ("amounts", "at_210", "at_400"),
    [
        ("2% điểm chuẩn, tối đa 6% điểm chuẩn", "10.2", "10.6"),
        ("11,25 % điểm chuẩn, tối đa 3 điểm", "11.125", "13"),
        ("1 điểm, tối đa 25% điểm chuẩn", "11", "12.5"),
    ],
)
def test_a_bonus_may_be_a_per_cent_of_the_points(amounts, at_210, at_400):
    covenant = typed("Rừng", ASSIGNED, f"{FOREST}; cứ tốt hơn chỉ tiêu đủ 5% thì cộng {amounts}")

    assert points(covenant, [210, 400], target=200) == [Fraction(at_210), Fraction(at_400)]
