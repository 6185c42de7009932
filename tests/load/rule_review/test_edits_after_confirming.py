"""“Confirmed” stands in a row of Review, and somebody edits that row. Expected values are model-labelled."""

import json

import pytest
from tests.load.rule_review.review_worksheet import Workbook
from tests.load.rule_text.drawn_rules import CORE
from tests.office.drafting.tables import as_csv

import covenant_rules as cr

pytestmark = pytest.mark.slow

ONCE = "Để đơn thư quá hạn: trừ 2 điểm"
EACH = "Mỗi đơn thư quá hạn trừ 2 điểm"
BACKWARDS = "Mỗi đơn thư quá hạn bị hạ 2 điểm"
SENTENCES = "Start with 10 points.\nAsk “Cases”: for each case take 2 points.\nThe least is 0 points."
WAITS = "E984"


@pytest.fixture(scope="module")
def confirmed(tmp_path_factory):
    book = Workbook.imported(tmp_path_factory.mktemp("imported"), [("Giải quyết đơn thư", "10", ONCE)])
    book.confirm("1")
    return book.path.read_bytes()


@pytest.fixture
def book(confirmed, tmp_path):
    (tmp_path / "covenant.xlsx").write_bytes(confirmed)
    return Workbook(tmp_path / "covenant.xlsx")


def points_for_three_cases(book):
    bloc = cr.load(book.path, registry=CORE)
    (measure,) = bloc.covenant.measures
    try:
        return cr.evaluate(bloc, {measure: 3}).points
    except cr.SpecError as error:
        return error.diagnostics[0].code


@pytest.mark.parametrize(
    ("cells", "points"),
    [
        ({"correction": BACKWARDS}, WAITS),
        ({"reading": BACKWARDS}, WAITS),
        ({"correction": f"Start with 10 points.\n{EACH}."}, WAITS),
        ({"wording": EACH}, WAITS),
        ({"wording": "Để đơn thư quá hạn: trừ 5 điểm"}, WAITS),
        ({"wording": "Đơn thư quá hạn thì mất hết"}, WAITS),  # nothing shows whether these words agree
        ({}, 10 - 2),
        ({"wording": "Có đơn thư quá hạn: trừ 2 điểm"}, 10 - 2),
        ({"title": "Xử lý đơn thư"}, 10 - 2),
        ({"correction": SENTENCES, "wording": EACH}, 10 - 3 * 2),
    ],
)
def test_the_state_counts_only_for_what_was_shown_or_stated(book, cells, points):
    book.review("1", **cells)
    assert points_for_three_cases(book) == points


def test_typed_words_are_confirmed_once_the_workbook_shows_them(book):
    book.review("1", correction=EACH, wording=EACH)
    assert "--replace" in book.warnings()["W906"].to_dict()["help"]["en"]

    book.refresh()
    book.confirm("1")
    assert points_for_three_cases(book) == 10 - 3 * 2


@pytest.mark.parametrize(("cells", "points"), [({"correction": EACH}, 10 - 3 * 2), ({"wording": EACH}, 10 - 2)])
def test_a_workbook_of_an_earlier_release_reads_as_it_did(book, cells, points):
    key = json.loads(book.shown("1")["key"])
    del key["shown_only"]
    book.review("1", key=json.dumps(key), **cells)
    assert points_for_three_cases(book) == points


def test_a_bonus_or_penalty_that_is_left_to_a_person_keeps_its_maximum(tmp_path):
    rows = [
        ("TT", "Nội dung", "Điểm chuẩn", "Cách chấm"),
        ("I", "Nhiệm vụ", 100),
        ("II", "Điểm thưởng"),
        ("1", "Mô hình", 3, "Mỗi mô hình cộng 1 điểm"),
        ("2", "Sáng kiến", "2,5", "Tùy mức độ cho từ 1 đến 2,5 điểm"),
        ("3", "Có giải cấp tỉnh", "+2"),
        ("III", "Điểm trừ"),
        ("4", "Hội họp", 4, "Mỗi lần vắng trừ 1 điểm"),
        ("5", "Báo cáo", "", "Mỗi báo cáo chậm trừ 1 điểm"),
    ]
    book = Workbook.of_table(tmp_path, as_csv(rows))
    for number in "12345":
        book.review(number, state="Entered by a person")
    _, *criteria = book.load().covenant.criteria
    lines = [(line.rule.id, line.points) for criterion in criteria for line in criterion.lines]
    assert lines == [("core.graded", most) for most in (3, 2.5, 2, 4, 999)]
