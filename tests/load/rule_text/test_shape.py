"""A rule in an office's words is settled by its shape, whether it is imported, typed or stored."""

import pytest

import covenant_rules as cr

from .worded import imported, is_listed

EACH = "Mỗi lần chậm trừ 1 điểm"
SETTLED = [
    EACH,
    "Chậm: trừ 1 điểm/lần.",
    "Trừ 1 điểm cho mỗi hồ sơ trễ hạn",
    f"{EACH}, không quá 4 điểm",
    f"{EACH} (trừ tối đa 4 điểm)",
    "Để xảy ra cháy trừ 10 điểm",
    "Có kế hoạch: 10 điểm",
    "Tốt: 10 điểm; khá: 7 điểm; yếu: 0 điểm",
    "Từ 90% trở lên: 10 điểm; dưới 90%: 0 điểm",
    "Tỷ lệ x 10",
]
TO_CONFIRM = {
    f"- {EACH}\n- Không có báo cáo trừ 2 điểm\n(Trừ tối đa 4 điểm)": "several parts",
    f"{EACH}. Không có báo cáo trừ 2 điểm.": "several parts",
    f"Trừ tối đa 4 điểm: {EACH.lower()}, mỗi lần vắng trừ 2 điểm": "several parts",
    "Ban hành đúng hạn: 6 điểm; ban hành chậm: 4 điểm": "several parts",
    "Nộp chậm trừ 2 điểm": "taken once",
    f"{EACH} (lần đầu chỉ nhắc nhở)": "further words",
    "Có mua bảo hiểm (không mua bị trừ 10 điểm)": "further words",
}


def criterion_of(covenant):
    return covenant["contents"][0]["criteria"][0]


def typed(words):
    return cr.apply_wording(imported("10", "").definition(), "1", words)


@pytest.mark.parametrize("words", SETTLED)
def test_one_plain_question_is_settled(words):
    draft = imported("10", words)
    assert not is_listed(draft)
    assert cr.load(draft.definition()).covenant.unconfirmed == ()
    assert cr.load(typed(words)).covenant.unconfirmed == ()


@pytest.mark.parametrize(("words", "reason"), TO_CONFIRM.items())
def test_any_other_rule_is_to_be_confirmed(words, reason):
    draft = imported("10", words)
    assert is_listed(draft)
    for covenant in (draft.definition(), typed(words)):
        assert reason in criterion_of(covenant)["review"]["open"]["en"]
        assert cr.load(covenant).covenant.unconfirmed == ("1",)

    as_stored_without_question = draft.definition()
    del criterion_of(as_stored_without_question)["review"]["open"]
    assert cr.load(as_stored_without_question).covenant.unconfirmed == ("1",)


@pytest.mark.parametrize(
    ("heading", "is_open"), [("Báo cáo (lần đầu chỉ nhắc nhở)", True), ("Báo cáo (10 điểm)", False)]
)
def test_brackets_in_a_heading_open_a_count_unless_they_hold_only_its_points(heading, is_open):
    draft = imported("10", EACH, section=heading)
    assert is_listed(draft) is is_open
    assert bool(cr.load(draft.definition()).covenant.unconfirmed) is is_open


def test_fixed_sentences_have_one_reading():
    sentences = (
        "Được sẵn 10 điểm. Hỏi “Chậm”: mỗi trường hợp trừ 1 điểm. "
        "Hỏi “Vắng”: có trường hợp nào thì trừ 2 điểm, chỉ một lần."
    )
    covenant = cr.load(typed(sentences)).covenant
    assert (len(covenant.measures), covenant.unconfirmed) == (2, ())


@pytest.mark.parametrize(
    ("words", "question"),
    [
        ("Mỗi báo cáo chậm trừ 1 điểm", "Số báo cáo chậm"),
        ("Có sáng kiến cấp tỉnh được 2 điểm/sáng kiến", "Số sáng kiến: Có sáng kiến cấp tỉnh"),
        ("Thiếu tài liệu của 01 mục trừ 1 điểm", "Số trường hợp: Thiếu tài liệu của 01 mục"),
        ("(Vắng 01 lần (không có phép) trừ 1 điểm)", "Số trường hợp: Vắng 01 lần (không có phép)"),
    ],
)
def test_an_imported_question_keeps_the_order_of_the_words(words, question):
    assert [measure["title"] for measure in imported("10", words).definition()["measures"].values()] == [question]


def test_a_typed_sentence_keeps_the_title_by_which_stored_reports_name_it():
    assert [measure["title"] for measure in typed("Vắng 01 buổi trừ 1 điểm")["measures"].values()] == ["Số buổi vắng"]
