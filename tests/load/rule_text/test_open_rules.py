"""Every rule in an office's words waits for a person, whether it is imported, typed or stored. It is model-labelled."""

import pytest

import covenant_rules as cr

from .worded import confirmed, imported, is_listed, totals

EACH = "Mỗi lần chậm trừ 1 điểm"
RULES = [
    EACH,
    f"{EACH}, không quá 4 điểm",
    f"{EACH}. Không có báo cáo trừ 2 điểm.",
    "Mỗi lần bị nhắc nhở mất 1 điểm",
    "Nộp chậm trừ 2 điểm; không nộp trừ 5 điểm",
    "Có kế hoạch: 10 điểm",
    "Tốt: 10 điểm; khá: 7 điểm; yếu: 0 điểm",
    "Từ 90% trở lên: 10 điểm; dưới 90%: 0 điểm",
    "Tỷ lệ x 10",
]


def criterion_of(covenant):
    return covenant["contents"][0]["criteria"][0]


def typed(words, warnings=None):
    return cr.apply_wording(imported("10", "").definition(), "1", words, warnings=warnings)


@pytest.mark.parametrize("words", RULES)
def test_a_rule_is_open_until_it_is_confirmed_although_nothing_was_assumed(words):
    draft = imported("10", words)
    as_stored_without_question = draft.definition()
    del criterion_of(as_stored_without_question)["review"]["open"]
    assumptions = []

    for covenant in (draft.definition(), typed(words, assumptions), as_stored_without_question):
        assert cr.load(covenant).covenant.unconfirmed == ("1",)
        assert cr.load(confirmed(covenant)).covenant.unconfirmed == ()
    assert not is_listed(draft)
    assert assumptions == []


def test_entered_points_are_not_open():
    assert cr.load(imported("10", "").definition()).covenant.unconfirmed == ()


def test_an_offices_sentence_among_fixed_ones_is_open():
    assert cr.load(typed(f"Được sẵn 10 điểm. {EACH}.")).covenant.unconfirmed == ("1",)


@pytest.mark.parametrize(
    ("words", "most_cases"),
    [
        ("Mỗi hồ sơ trễ hạn trừ 0,05 điểm", 2_000),
        ("Mỗi hồ sơ trễ hạn trừ 0,005 điểm", 20_000),
        ("Mỗi hồ sơ trễ hạn trừ 0,01 điểm, tối đa 3 điểm", 3_000),
        (EACH, 1_000),
        ("Nộp chậm trừ 2 điểm", 1_000),
        ("Mỗi mô hình được 2 điểm", 1_000),
        (f"{EACH}. Mỗi sáng kiến cộng 1 điểm, tối đa 3 điểm", 1_000),
    ],
)
def test_an_import_allows_many_cases_of_a_penalty_or_a_capped_gain(words, most_cases):
    *_, last_count = imported("10", words).definition()["measures"].values()
    assert last_count["high"] == most_cases


def test_a_gain_without_a_cap_allows_few_cases():
    table = "TT;Nội dung;Điểm;Cách chấm\nI;Chung;5\n1;Họp;5\nII;Điểm cộng\n2;Sáng kiến;;Mỗi sáng kiến cộng 1 điểm"
    *_, count = cr.import_table(table.encode()).definition()["measures"].values()
    assert (count["unit"], count["high"]) == ("count", 100)


def test_the_101st_case_of_a_penalty_is_scored():
    assert totals(imported("10", "Mỗi hồ sơ trễ hạn trừ 0,05 điểm").definition(), [[120]]) == [4]


def test_typed_words_keep_the_limit_that_digests_hold():
    assert [measure["high"] for measure in typed("Mỗi hồ sơ trễ hạn trừ 0,05 điểm")["measures"].values()] == ["100"]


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
