"""A confirmation ends every guess about a row's words, but only one that a person could see: model-labelled."""

import json
import re
from fractions import Fraction

import openpyxl
import pytest
from tests.load.rule_review.review_worksheet import Workbook
from tests.upgrade.corrected_years import covenant

import covenant_rules as cr

pytestmark = pytest.mark.slow
USUAL = "Đạt chỉ tiêu được giao thì được điểm tối đa; không đạt thì tính theo tỷ lệ."
EXCEPTION = f"{USUAL} Chỉ tiêu trồng rừng phải đạt 100% mới được tính điểm."
BONUS = f"{USUAL} Cứ vượt 5% cộng 1 điểm."
BONUS_OF_ANOTHER = f"{USUAL} Thu ngân sách vượt 5% cộng 1 điểm."
IN_PROPORTION = "Đạt chỉ tiêu thì đủ điểm, không đạt thì tính theo tỷ lệ."
OR_NOTHING = "Đạt chỉ tiêu thì đủ điểm, không đạt thì 0 điểm."
FOREST_OR_NOTHING = f"Hỏi “Trồng rừng (ha)”, càng cao càng tốt, cộng lại: {OR_NOTHING.lower()}"
CONFIRMED = "Đã xác nhận"
MORE = "Càng cao càng tốt - cộng lại"


def imported(folder, words=USUAL, more_rows=""):
    """Import two targets with *words* as their note, and choose their directions."""
    rows = f"I,Nhiệm vụ,,100\n1,Trồng rừng,ha,60\n2,Việc làm,người,40\n{more_rows}"
    table = f'STT,Tiêu chí,ĐVT,Điểm chuẩn\n{rows},Tổng cộng,,100\n,"Ghi chú: {words}",,\n'
    book = Workbook.of_table(folder, table.encode())
    book.review("1", state=MORE)
    book.review("2", state=MORE)
    return book


@pytest.fixture
def book(tmp_path):
    book = imported(tmp_path)
    book.refresh()
    return book


def doubted(book):
    bloc = book.load()
    return [warning.values["criterion"].vi for warning in bloc.warnings if warning.code == "W905"]


def confirmed_rows(book):
    (content,) = cr.definition(book.load())["covenant"]["contents"]
    return [one["id"] for one in content["criteria"] if "confirmed" in one.get("review", {})]


def as_earlier_release(book):
    cells = openpyxl.load_workbook(book.path)
    for *_, cell in cells.worksheets[-1].iter_rows(min_row=4):
        key = json.loads(cell.value)
        key.pop("unseen", None)
        cell.value = json.dumps(key)
    cells.save(book.path)


def target(words, below):
    criterion = {"id": "1", "title": "Trồng rừng", "points": 50, "wording": words}
    criterion["indicator"] = {"figure": "1", "better": "higher"}
    criterion["with"] = {"target": "registered", "below": below}
    return criterion


def differences(criterion):
    return [warning for warning in cr.load(covenant([criterion])).warnings if warning.code == "W905"]


@pytest.mark.parametrize(
    ("words", "below"),
    [(EXCEPTION, "nothing"), (BONUS_OF_ANOTHER, "proportion"), (USUAL, "nothing"), (BONUS, "proportion")],
)
@pytest.mark.parametrize("language", ["vi", "en"])
def test_following_the_help_ends_a_guess_and_its_caution(words, below, language):
    criterion = target(words, below)
    (warning,) = differences(criterion)

    (fingerprint,) = re.findall('`confirmed: "(.+?)"`', warning.help(language))
    criterion["review"] = {"confirmed": fingerprint}

    assert not differences(criterion)
    assert cr.load(covenant([criterion])).covenant.nodes["1"].caution is None


@pytest.mark.parametrize(("each", "is_advised"), [("Mỗi báo cáo chậm trừ 3 điểm", False), ("Chậm trừ 3 điểm", True)])
def test_a_confirmation_is_advised_just_where_it_helps(tmp_path, each, is_advised):
    book = Workbook.imported(tmp_path, [("Báo cáo", "10", each)])
    book.review("1", correction="Mỗi báo cáo chậm trừ 2 điểm")
    assert (CONFIRMED in book.warnings()["W905"].help("vi")) == is_advised

    book.refresh()
    book.review("1", state=CONFIRMED)
    assert doubted(book) == ([] if is_advised else ["1"])


@pytest.mark.parametrize("state", [MORE, CONFIRMED])
def test_a_new_rule_under_old_words_is_confirmed_once_its_row_shows_the_difference(tmp_path, state):
    book = imported(tmp_path)
    book.review("1", correction=FOREST_OR_NOTHING, state=state)
    assert doubted(book) == ["1"]
    book.refresh()
    assert "Khác lời quy định" in book.shown("1")["state"]

    book.review("1", state=MORE)
    assert doubted(book) == ["1"]
    book.review("1", state=CONFIRMED)
    assert not book.warnings()
    book.refresh()
    assert not book.warnings()


def test_a_rule_that_is_typed_with_its_words_is_confirmed_at_once(tmp_path):
    book = imported(tmp_path)
    book.review("1", correction=FOREST_OR_NOTHING, wording=EXCEPTION, state=CONFIRMED)

    assert book.warnings().keys() == {"W907"}


def test_a_shared_row_confirms_a_difference_once_the_rows_show_it(book):
    book.review(book.SHARED, correction=OR_NOTHING, state=CONFIRMED)
    assert doubted(book) == ["1", "2"]
    book.refresh()
    assert doubted(book) == ["1", "2"]

    book.review(book.SHARED, state=CONFIRMED)
    assert not book.warnings()


def test_a_shared_row_neither_gives_nor_takes_the_confirmation_of_other_words(book):
    book.review("2", wording=BONUS_OF_ANOTHER)
    book.refresh()
    book.review(book.SHARED, state=CONFIRMED)
    assert doubted(book) == ["2"]

    book.review("2", state=CONFIRMED)
    book.refresh()
    book.review(book.SHARED, state=CONFIRMED)
    assert not book.warnings()


@pytest.mark.parametrize(("more_rows", "expected"), [("II,Điểm thưởng,,5\n", []), ("", ["1", "2"])])
def test_a_direction_is_enough_where_a_row_of_bonuses_pays(tmp_path, more_rows, expected):
    book = imported(tmp_path, BONUS, more_rows)
    book.review(book.SHARED, correction=IN_PROPORTION)

    assert doubted(book) == expected
    assert expected or "W906" not in book.warnings()


def test_an_earlier_workbook_keeps_the_confirmation_in_its_digest_and_is_still_told(tmp_path):
    book = imported(tmp_path)
    book.review("1", correction=OR_NOTHING)
    assert confirmed_rows(book) == ["2"]

    as_earlier_release(book)

    assert confirmed_rows(book) == ["1", "2"]
    assert doubted(book) == ["1"]


def corrected(folder, words, clause):
    """Correct an imported row of 10 points to a penalty, and confirm it."""
    book = Workbook.imported(folder, [("Báo cáo", "10", words)])
    book.review("1", correction=f"Start with 10 points. Ask “Số lần”: {clause}. The least is 0 points.")
    book.confirm("1")
    return book


@pytest.mark.parametrize(
    ("words", "clause", "points_at_four"),
    [
        ("Mỗi lần bị nhắc nhở mất 1 điểm", "for each case take 1 point", 6),
        ("Thiếu mỗi tin, bài trừ 0,5 điểm", "for each case take 0.5 points", 8),
        ("Đi muộn 0,005 điểm/lần", "for each case take 0.005 points", Fraction("9.98")),
        ("Mỗi hai lần đi muộn trừ 1 điểm", "for each whole 2 above 0 take 1 point", 8),
        ("Từ lần đi muộn thứ ba, mỗi lần trừ 1 điểm", "for each whole 1 above 2 take 1 point", 8),
        ("Tính theo tỷ lệ hồ sơ quá hạn", "for each whole 1% above 0% take 0.1 points", Fraction("9.6")),
    ],
)
def test_a_confirmed_correction_with_the_amounts_of_the_words_stands(words, clause, points_at_four, tmp_path):
    book = corrected(tmp_path, words, clause)
    bloc = book.load()

    assert (doubted(book), bloc.covenant.nodes["1"].caution) == ([], None)
    assert cr.evaluate(bloc, dict.fromkeys(bloc.covenant.measures, 4)).points == points_at_four


@pytest.mark.parametrize(
    "words",
    [
        "Mỗi lần chậm trừ 3 điểm",
        "Mỗi lần chậm trừ 10 điểm",
        "Mỗi lần chậm trừ 1 điểm, tối đa 4 điểm",
        "Mỗi lần chậm trừ 20% số điểm",
    ],
)
def test_a_confirmed_correction_with_other_amounts_is_still_doubted(words, tmp_path):
    assert doubted(corrected(tmp_path, words, "for each case take 1 point")) == ["1"]
