"""A rule that a table states once: how it reaches its rows, and its one cell on Review.

The expected points are worked out from the words, and model-labelled.
"""

import io
from fractions import Fraction

import docx
import openpyxl
import pytest
from tests.load.rule_review.review_worksheet import Workbook
from tests.load.rule_text.drawn_rules import CORE

import covenant_rules as cr
from covenant_rules._engine.scoring.unconfirmed import as_if_confirmed
from covenant_rules._load.rule_text.typed import scored_criteria
from covenant_rules._office.cli import run

WORDS = "Hoàn thành chỉ tiêu được giao thì được điểm tối đa; chưa hoàn thành thì tính theo tỷ lệ"
WITH_EXCEPTION = f"{WORDS}. Riêng xã bị thiên tai thì Hội đồng xem xét cho một nửa số điểm."
IN_PROPORTION = "đạt chỉ tiêu thì đủ điểm, không đạt thì tính theo tỷ lệ"
OR_NOTHING = "Đạt chỉ tiêu thì đủ điểm, không đạt thì 0 điểm"
WITH_BONUS = (
    "Đạt chỉ tiêu thì đủ điểm, không đạt thì tính theo tỷ lệ, với mức trần thì lấy chỉ tiêu chia cho kết quả; "
    "cứ tốt hơn chỉ tiêu đủ 5% thì cộng 2% điểm chuẩn, tối đa 6% điểm chuẩn."
)
MERGED = None


def word_table(heading="", rules=("", "", ""), above="", below=""):
    rows = [
        ("STT", "Tiêu chí", "ĐVT", "Điểm chuẩn", "Cách chấm"),
        ("I", "Kinh tế", "", "110", heading),
        ("1", "Đường bê tông", "Km", "50", rules[0]),
        ("2", "Đàn bò", "con", "30", rules[1]),
        ("3", "Hộ nghèo", "%", "20", rules[2]),
        ("4", "Dân vận", "", "10", ""),
    ]
    document = docx.Document()
    for paragraph in ("BẢNG ĐIỂM", *above.splitlines()):
        document.add_paragraph(paragraph)
    table = document.add_table(len(rows), len(rows[0]))
    for number, row in enumerate(rows):
        for column, text in enumerate(row):
            if text is MERGED:
                table.cell(number - 1, column).merge(table.cell(number, column))
            else:
                table.cell(number, column).text = text
    document.add_paragraph(below)
    file = io.BytesIO()
    document.save(file)
    return file.getvalue()


def imported(**layout):
    return list(scored_criteria(cr.import_table(word_table(**layout)).definition()["contents"]))


def choose_directions(book):
    book.review("1", state="Càng cao càng tốt - cộng lại")
    book.review("2", state="More is better - averaged")
    book.review("3", state="Càng thấp càng tốt")


def total(book):
    """Return the points for 22 of 20 km, 400 of 500 cows, and 5 % of poverty against 4 %."""
    covenant = cr.definition(book.load())["covenant"]
    targets = {"1": {"target": 20}, "2": {"target": 500}, "3": {"target": 4}}
    units = [{"unit": "an", "title": "Xã An", "targets": targets}]
    bloc = cr.load(
        covenant,
        registry=CORE,
        registrations={"covenant": covenant["covenant"], "units": units},
        reports=b"unit,1-1,2-1,3-1,4\nan,22,400,5,0",
    )
    return cr.score(as_if_confirmed(bloc))["an"].total


@pytest.mark.parametrize(("words", "rule"), [(WORDS, IN_PROPORTION), (WITH_EXCEPTION, "theo quy tắc chung")])
@pytest.mark.parametrize("place", ["above", "list", "below", "heading", "merged", "ditto", "each"])
def test_a_rule_reaches_the_measured_rows_from_any_place(place, words, rule):
    layout = {
        "list": {"above": "- " + words.replace("; ", "\n- ")},
        "merged": {"rules": (words, MERGED, MERGED)},
        "ditto": {"rules": (words, "Như trên", "-nt-")},
        "each": {"rules": (words, words, words)},
    }
    *targets, judged = imported(**layout.get(place, {place: words}))

    for criterion, unit in zip(targets, ("km", "con", "%"), strict=True):
        assert criterion["review"]["proposed"].startswith(f"Hỏi “{criterion['title']} ({unit})”")
        assert criterion["review"]["proposed"].endswith(f": {rule}.")
        assert criterion["review"]["open"]
        assert criterion["wording"].count("tính theo tỷ lệ") == 1
    assert not judged.get("review")


@pytest.mark.parametrize(
    "words",
    [
        "Số điểm bằng tỷ lệ hoàn thành kế hoạch nhân với thang điểm của chỉ tiêu.",
        "Các chỉ tiêu: hoàn thành thì hưởng trọn số điểm, hụt bao nhiêu thì giảm bấy nhiêu.",
        "1. Đối với chỉ tiêu\na) Đạt: 100% số điểm.\nb) Đối với chỉ tiêu giảm, tính ngược lại.",
        f"{WORDS}.\nĐiểm thưởng: cứ vượt 1% kế hoạch cộng 0,5 điểm.",
    ],
)
def test_paragraphs_about_the_plan_are_shown_whole_and_make_no_criterion(words):
    criteria = imported(above=words)

    assert [criterion.get("wording") for criterion in criteria] == [words, words, words, None]
    assert all(criterion["review"]["proposed"] for criterion in criteria[:3])


@pytest.mark.parametrize("repeated", [MERGED, "Như trên."])
def test_a_repeated_deduction_is_applied_and_stays_open(repeated):
    first, second, blank, _ = imported(rules=("Mỗi lần chậm trừ 3 điểm", repeated, ""))

    assert second["lines"][-1]["with"] == {"each": 3}
    assert second["review"]["open"] != first["review"]["open"]  # it has a doubt of its own
    assert not blank.get("wording")


@pytest.mark.parametrize(
    ("paragraph", "is_told"),
    [
        ("Tốt được 100% điểm chuẩn; khá được 70% điểm chuẩn.", True),
        ("Tiêu chí thiếu minh chứng thì không được tính điểm.", True),
        ("Nộp chậm bị trừ một nửa số điểm.", True),
        ("Điểm của xã miền núi nhân với hệ số 1,05.", True),
        ("Thang điểm: 110 điểm", False),
        ("Các xã gửi bảng tự chấm điểm và kế hoạch năm sau trước ngày 15/12.", False),
    ],
)
def test_any_other_paragraph_about_points_is_told(paragraph, is_told):
    draft = cr.import_table(word_table(above=WORDS, below=paragraph))
    told = [one.values["text"].vi for one in draft.diagnostics if one.code == "W974"]

    assert told == ([paragraph] if is_told else [])


@pytest.mark.slow
@pytest.mark.parametrize("first", ["both", "rule", "directions"])
def test_the_rule_and_the_directions_may_come_in_any_order(tmp_path, first):
    book = Workbook.of_table(tmp_path, word_table(below=WITH_EXCEPTION))
    if first == "directions":
        choose_directions(book)
        assert "no shared rule yet" in book.warnings()["E932"].message("en")
        book.refresh()
    book.review(book.SHARED, correction=WITH_BONUS, state="Đã xác nhận")
    if first == "rule":
        book.refresh()
    if first != "directions":
        choose_directions(book)

    assert [warning.code for warning in book.load().warnings].count("W907") == 1
    assert book.warnings()["W907"].message("en").endswith("Also changed under the shared rule: 2, 3")
    book.refresh()
    assert not book.warnings()
    assert total(book) == 52 + 24 + 16
    assert book.shown(book.SHARED)["correction"] == WITH_BONUS
    assert "lấy bình quân" in book.shown("2")["reading"]


@pytest.fixture
def book(tmp_path):
    workbook = Workbook.of_table(tmp_path, word_table(below=WORDS))
    choose_directions(workbook)
    workbook.refresh()
    return workbook


@pytest.mark.slow
def test_one_edit_changes_all_rows_but_an_exception(book):
    assert total(book) == 50 + 24 + 15
    book.review("2", correction=OR_NOTHING)
    book.refresh()
    book.review(book.SHARED, correction=WITH_BONUS, wording="Theo hướng dẫn mới")
    assert total(book) == 52 + 0 + 16
    assert book.load().covenant.nodes["3"].wording == "Theo hướng dẫn mới"
    book.refresh()
    book.review("2", correction="theo quy tắc chung")
    assert total(book) == 52 + 24 + 16


@pytest.mark.slow
def test_a_bonus_in_per_cent_follows_new_points(book):
    book.review(book.SHARED, correction=WITH_BONUS)
    book.refresh()
    book.criterion("1", points=40)
    book.criterion("2", points=40)
    assert total(book) == Fraction("41.6") + 32 + 16
    book.criterion("I", **{"limits.bonus": 1})
    assert total(book) == 41 + 32 + 16


@pytest.mark.slow
def test_an_unreadable_rule_is_one_error_and_a_deleted_row_changes_nothing(book):
    book.review(book.SHARED, correction="Vượt thì thưởng")
    with pytest.raises(cr.SpecError) as refusal:
        book.load()
    assert [one.code for one in refusal.value.diagnostics] == ["E989"]

    workbook = openpyxl.load_workbook(book.path)
    workbook.worksheets[-1].delete_rows(8)
    workbook.save(book.path)
    assert total(book) == 50 + 24 + 15


@pytest.mark.slow
def test_the_help_confirms_a_row_again_after_its_points_changed(tmp_path):
    book = Workbook.of_table(tmp_path, word_table(below=WITH_EXCEPTION))
    book.review(book.SHARED, correction=WITH_BONUS, state="Đã xác nhận")
    choose_directions(book)
    book.refresh()
    book.criterion("1", points=40)
    book.criterion("I", points=100)
    assert book.shown("1")["state"] == "Đã xác nhận"

    _, *command = book.warnings()["W906"].help("en").split("`")[1].split()
    assert run([part.replace("FOLDER", str(tmp_path)) for part in command]) == 0
    book.review("1", state="Đã xác nhận")

    assert not book.warnings()
