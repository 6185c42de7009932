"""Per cents, short forms and exceptions in a workbook. Expected values are model-labelled."""

import json
from random import Random

import openpyxl
import pytest
from tests.load.rule_review.review_worksheet import Workbook
from tests.load.rule_text.drawn_rules import CORE
from tests.support.slots import in_points
from tests.upgrade.corrected_years import covenant

import covenant_rules as cr
from covenant_rules._load.rule_text.typed import scored_criteria
from covenant_rules._office.xlsx.covenant import bloc_workbook

pytestmark = pytest.mark.slow
WORDS = "Đạt chỉ tiêu được giao: đủ điểm; không đạt thì tính theo tỷ lệ."
OR_NOTHING = "Đạt chỉ tiêu thì đủ điểm, không đạt thì 0 điểm."
EXEMPTION = "Đơn vị không áp dụng được đủ điểm."
DEDUCTION = "Mỗi vụ cháy rừng trừ 2 điểm."
CONFIRMED = "Đã xác nhận"


def rule(each, most):
    bonus = f"cộng {each} điểm, tối đa {most} điểm".replace("% điểm", "% điểm chuẩn")
    miss = "Đạt chỉ tiêu thì đủ điểm, không đạt thì tính theo tỷ lệ"
    return f"{miss}; cứ tốt hơn chỉ tiêu đủ 5% thì {bonus.replace('.', ',')}."


def workbook(folder, *groups):
    """Each group has standard points, words, and a bonus, which is stored in points as by 0.11.0."""
    criteria = []
    for standards, words, each in groups:
        for points in standards:
            name = str(len(criteria) + 1)
            settings = {"target": "registered", "below": "proportion", "per": "5%"}
            settings |= {"steps_of": "whole", "each": f"{float(in_points(each, points)):g}"}
            criterion = {"id": name, "title": f"Mục {name}", "points": points, "wording": words}
            indicator = {"figure": name, "better": "higher"}
            criteria.append(criterion | {"indicator": indicator, "with": settings})
    path = folder / "covenant.xlsx"
    path.write_bytes(bloc_workbook({"covenant.yaml": covenant(criteria)}, CORE, "vi"))
    return Workbook(path)


def written(book):
    return list(scored_criteria(cr.definition(book.load())["covenant"]["contents"]))


def setting(book, name):
    return [criterion["with"].get(name) for criterion in written(book)]


@pytest.fixture
def book(tmp_path):
    return workbook(tmp_path, ([50, 30, 20], WORDS, "2%"))


@pytest.mark.parametrize("seed", range(4))
def test_a_stated_rule_comes_back_as_stated_and_follows_new_points(tmp_path, seed):
    random = Random(seed)
    each = random.choice(["1", "2.5%", "5%"])
    most = random.choice(["3", "10%"])
    standards = random.choice([[20, 20], [45, 20]])
    book = workbook(tmp_path, (standards, "Theo Điều 1", "4"), ([50, 20], "Theo Điều 2", "1"))
    book.review(book.SHARED, correction=rule(each, most))
    book.refresh(random.choice(["vi", "en"]))
    book.criterion("1", points=30)
    book.refresh()

    assert book.shown(book.SHARED)["correction"] == rule(each, most)
    assert setting(book, "each") == [each, each, "1", "1"]
    _, bonus = book.load().covenant.nodes["1"].lines
    assert (bonus.settings["each"], bonus.at_most) == (in_points(each, 30), in_points(most, 30))


def test_a_guess_is_stored_only_once_it_is_confirmed(book):
    book.criterion("1", points=40)
    book.review("2", state="Càng thấp càng tốt")
    assert setting(book, "each") == ["0.8", "0.6", "0.4"]
    book.review(book.SHARED, state=CONFIRMED)
    assert setting(book, "each") == ["2%"] * 3


def test_only_a_marked_workbook_stores_a_typed_per_cent(book):
    book.review(book.SHARED, correction=rule("4%", "3").replace("tỷ", "tỉ"))
    assert setting(book, "each") == ["4%"] * 3
    cells = openpyxl.load_workbook(book.path)
    for *_, cell in cells.worksheets[-1].iter_rows(min_row=4):
        key = json.loads(cell.value)
        key.pop("percents", None)
        cell.value = json.dumps(key)
    cells.save(book.path)
    assert setting(book, "each") == ["2", "1.2", "0.8"]


@pytest.mark.parametrize(
    ("text", "below"),
    [
        (f"Theo quy tắc chung. {DEDUCTION} {EXEMPTION}", "proportion"),
        (f"Theo quy tắc chung {EXEMPTION}\n{DEDUCTION}", "proportion"),
        (f"{DEDUCTION} By the shared rule. {EXEMPTION}", "proportion"),
        (f"“Tính theo  quy tắc chung”: {DEDUCTION.lower()} {EXEMPTION}", "proportion"),
        (f"Theo quy tắc chung ({DEDUCTION} {EXEMPTION})", "proportion"),
        (f"{OR_NOTHING[:-1]}; {DEDUCTION.lower()} {EXEMPTION}", "nothing"),
        (f"{OR_NOTHING} {DEDUCTION} {EXEMPTION}", "nothing"),
    ],
)
def test_a_short_form_keeps_the_target_and_the_other_sentences_in_both_cells(book, text, below):
    book.review("1", correction=text)
    book.criterion("2", rule=text)

    for criterion in written(book)[:2]:
        assert criterion["indicator"]["figure"] == criterion["id"]
        assert criterion["with"]["below"] == below
        assert criterion["not_applicable"] == "full"
        assert [line["with"] for line in criterion["lines"]] == [{"each": "2"}]


@pytest.mark.parametrize(
    ("second", "lines", "is_warned"),
    [
        ("Mỗi vụ cháy rừng trừ 3 điểm.", [("1-1", "3")], False),
        ("Mỗi vụ phá rừng trừ 3 điểm.", [("1-1", "2"), ("1-2", "3")], True),
        (EXEMPTION, [("1-1", "2")], False),
    ],
)
def test_a_second_deduction_replaces_the_first_only_for_the_same_cause(book, second, lines, is_warned):
    for name in "12":
        book.review(name, correction=f"Theo quy tắc chung. {DEDUCTION}")
    book.refresh()
    book.review("1", correction=f"Theo quy tắc chung. {second}")
    book.criterion("2", rule=f"Theo quy tắc chung. {second}")

    on_review, on_criteria = written(book)[:2]
    assert [(line["from"]["count"], line["with"]["each"]) for line in on_review["lines"]] == lines
    assert [line["with"] for line in on_criteria["lines"]] == [line["with"] for line in on_review["lines"]]
    assert [warning.code for warning in book.load().warnings].count("W992") == 2 * is_warned


def test_a_new_row_needs_its_question_and_a_shared_rule(book, tmp_path):
    row = {"id": "9", "title.vi": "Nhà tạm", "kind": "Tiêu chí", "points": 10}
    sentence = "Hỏi “Xóa nhà tạm (căn)”, càng cao càng tốt, cộng lại: theo quy tắc chung."
    book.criterion("3", below=1, **row, rule="Theo quy tắc chung.")
    with pytest.raises(cr.SpecError, match="E991"):
        book.load()
    book.criterion("9", rule=sentence)
    book.refresh()
    assert book.shown("9")["correction"] == "Theo quy tắc chung"
    assert book.shown(book.SHARED)["wording"] == WORDS

    alone = workbook(tmp_path, ([50], WORDS, "1"))
    alone.criterion("1", below=1, **row, rule=sentence)
    with pytest.raises(cr.SpecError, match="E990"):
        alone.load()


def test_an_exception_ends_also_where_most_rows_have_it(book):
    book.review("1", correction=OR_NOTHING)
    book.review("2", correction=OR_NOTHING)
    book.refresh()
    assert book.shown("1")["correction"] == OR_NOTHING
    book.review("1", correction="Theo quy tắc chung")
    assert setting(book, "below") == ["proportion", "nothing", "proportion"]


def test_new_words_reach_just_the_rows_that_had_the_old_ones(tmp_path):
    book = workbook(tmp_path, ([50, 30, 20], "Theo Điều 1", "1"), ([40], "Theo Điều 12", "1"))
    book.review("3", correction=OR_NOTHING)
    book.refresh()
    book.review(book.SHARED, correction=rule("2", "6"), wording="Theo Điều 5", state=CONFIRMED)

    assert [one["wording"] for one in written(book)] == [*["Theo Điều 5"] * 3, "Theo Điều 12"]
    assert book.warnings()["W906"].values["criteria"].vi == "4"


@pytest.mark.parametrize(
    ("words", "exception", "is_told"),
    [
        (WORDS, OR_NOTHING, True),
        (f"{WORDS} Hội đồng xem xét cho một nửa số điểm khi có bão.", OR_NOTHING, True),
        (f"{WORDS} Cứ vượt 5% cộng 1 điểm.", rule("2", "6"), True),
        (f"{WORDS} Cứ vượt 5% cộng 1 điểm.", rule("1", "6").partition(";")[0], True),
        (f"{WORDS} Riêng mục 1 phải đủ mới có điểm.", OR_NOTHING, False),
        (WORDS, rule("2", "6"), True),
        ("Không đạt chỉ tiêu: 0 điểm. Hội đồng xét khi có bão.", rule("2", "6"), True),
        ("Chưa đạt thì tính theo % thực hiện, không thực hiện 0 điểm.", rule("2", "6"), False),
        ("Không đạt thì không được điểm tối đa mà tính theo phần trăm.", rule("2", "6"), False),
        ("Đạt thì đủ điểm, không đạt thì không tính theo tỷ lệ.", OR_NOTHING, False),
        (f"{OR_NOTHING} Đơn vị vượt tất cả chỉ tiêu được thưởng 5 điểm.", OR_NOTHING, False),
    ],
)
def test_a_direction_does_not_hide_that_the_words_state_another_rule(tmp_path, words, exception, is_told):
    book = workbook(tmp_path, ([50], words, "1"))
    book.review("1", correction=exception, state="Càng cao càng tốt")
    assert ("W905" in book.warnings()) == is_told


@pytest.mark.parametrize("figure", ["1", "2"])
@pytest.mark.parametrize("more", ["", ", chấm ở mục 2"])
@pytest.mark.parametrize(("effect", "is_told"), [("bonus", False), ("penalty", True)])
def test_any_row_of_bonuses_may_pay_the_bonus_of_a_target(figure, more, effect, is_told):
    target = {
        "id": "1",
        "title": "Mục 1",
        "points": 50,
        "wording": f"{WORDS} Cứ vượt 5% cộng 1 điểm{more}.",
        "indicator": {"figure": "1", "better": "higher"},
        "with": {"target": "registered", "below": "proportion"},
    }
    steps = {"over": 80, "first": 0, "step": 5, "each": 1}
    line = {effect: "core.stepped", "from": {"value": figure}, "with": steps, "at_most": 4}
    bloc = cr.load(covenant([target, {"id": "2", "title": "Sáng kiến", "points": 0, "lines": [line]}]))

    assert any(warning.code == "W905" for warning in bloc.warnings) == is_told
