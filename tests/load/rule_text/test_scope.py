"""A cap or a “mỗi” (each) that serves several clauses. The sentences are made up, and their rules model-labelled."""

from dataclasses import dataclass
from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st
from tests.load.rule_review.review_worksheet import Workbook
from tests.load.rule_text.drawn_rules import CORE
from tests.load.rule_text.worded import imported, totals

import covenant_rules as cr
from covenant_rules._load.rule_review.fingerprints import fingerprint
from covenant_rules._load.rule_text.typed import replace_rule, scored_criteria
from covenant_rules._load.workbook.review import SENTENCES_WHOLE
from covenant_rules._office.xlsx import review

STANDARD = 30
CAUSES = ("vắng họp", "đi muộn", "nộp sai mẫu")
TWO_CLAUSES = "Mỗi báo cáo chậm trừ 1 điểm, mỗi báo cáo không gửi trừ 2 điểm, trừ tối đa 4 điểm"
# Where a cap for all clauses stands, and whether it can be told from caps of their own.
SHARED_CAPS = {
    "{clauses}, trừ tối đa {cap} điểm": False,
    "{clauses}; tối đa {cap} điểm": False,
    "{clauses} nhưng không quá {cap} điểm": False,
    "{clauses} (tối đa {cap} điểm)": False,
    "{clauses}. Trừ không quá {cap} điểm": False,
    "trừ tối đa {cap} điểm, {clauses}": False,
    "trừ tối đa {cap} điểm: {clauses}": True,
    "{clauses}, tổng điểm trừ không quá {cap} điểm": True,
    "{clauses} (tổng điểm trừ tối đa {cap} điểm)": True,
}


@dataclass
class Sentence:
    """Penalties for each case, with the rule that their words were drawn from."""

    words: str
    amounts: list[int]
    own_cap: int | None
    shared_cap: int | None

    def points(self, counts):
        lost = [min(each * count, self.own_cap or STANDARD) for each, count in zip(self.amounts, counts, strict=True)]
        return STANDARD - min(sum(lost), self.shared_cap or STANDARD)


@st.composite
def sentences(draw):
    amounts = draw(st.lists(st.integers(1, 3), min_size=2, max_size=3))
    own_cap = draw(st.sampled_from([None, None, None, 5]))
    places = [place for place, is_certain in SHARED_CAPS.items() if is_certain or not own_cap]
    place = draw(st.sampled_from([*places, "{clauses}"]))
    each = st.sampled_from(["mỗi lần {} trừ {} điểm", "{} trừ {} điểm/lần"])
    is_carried = not own_cap and draw(st.booleans())
    forms = [draw(each), *("{} trừ {} điểm" if is_carried else draw(each) for _ in amounts[1:])]
    ending = f", tối đa {own_cap} điểm" if own_cap else ""
    first, *others = (form.format(*values) + ending for form, *values in zip(forms, CAUSES, amounts, strict=False))
    clauses = first + "".join(draw(st.sampled_from([", ", "; ", " và ", ", còn "])) + other for other in others)
    shared_cap = draw(st.integers(6, 9)) if place in SHARED_CAPS else None
    words = place.format(clauses=clauses, cap=shared_cap)
    return Sentence(words[0].upper() + words[1:], amounts, own_cap, shared_cap)


@given(sentences())
def test_a_sentence_gives_the_rule_that_it_was_drawn_from(sentence):
    draft = imported(str(STANDARD), sentence.words)
    answers = [counts[: len(sentence.amounts)] for counts in ((0, 2, 0), (9, 0, 0), (0, 9, 9), (1, 1, 2), (9, 9, 9))]

    assert totals(draft.definition(), answers) == [*map(sentence.points, answers)]
    assert cr.load(draft.definition()).covenant.unconfirmed == ("1",)
    assert "W905" not in {warning.code for warning in cr.load(draft.covenant.encode()).warnings}


@pytest.mark.parametrize(
    ("words", "counts", "points"),
    [
        (f"{TWO_CLAUSES}. Mỗi lần vắng trừ 3 điểm", (5, 2, 2), 20),
        (f"{TWO_CLAUSES}. Mỗi lần vắng trừ 3 điểm, mỗi lần muộn trừ 1 điểm, tối đa 5 điểm", (5, 2, 2, 1), 21),
        ("Mỗi lần vắng trừ 1 điểm; nếu không có sổ trừ 2 điểm", (3, 4), 25),
        ("Mỗi lần vắng trừ 1 điểm. Không có sổ trừ 2 điểm", (3, 4), 25),
        ("Vắng họp trừ 1 điểm, đi muộn trừ 2 điểm, tối đa 9 điểm", (3, 2), 23),
        ("Không có sổ trừ 8 điểm; mỗi lần vắng trừ 1 điểm, tối đa 3 điểm", (1, 5), 19),
    ],
)
def test_a_cap_and_each_reach_no_further_than_their_sentence_says(words, counts, points, tmp_path):
    book = Workbook.imported(tmp_path, [("Kỷ luật", str(STANDARD), words)])
    assert totals(cr.definition(book.load())["covenant"], [counts]) == [points]


def test_a_penalty_between_full_points_and_none_is_a_level():
    words = "Ban hành đúng hạn: 5 điểm; ban hành chậm trừ 2 điểm; không ban hành: 0 điểm"
    covenant = imported("5", words).definition()
    assert totals(covenant, [["Ban hành đúng hạn"], ["Ban hành chậm"], ["Không ban hành"]]) == [5, 3, 0]


def test_a_row_that_an_earlier_release_imported_keeps_its_lines_and_is_named():
    covenant = imported("10", TWO_CLAUSES).definition()
    (criterion,) = scored_criteria(covenant["contents"])
    del criterion["limits"]
    replace_rule(covenant, criterion, TWO_CLAUSES, by_clause=True)
    criterion["review"] = {"read": fingerprint(criterion)}

    assert totals(covenant, [(5, 2)]) == [1]
    assert cr.load(covenant, registry=CORE).covenant.unconfirmed == ("1",)


def points_in(book):
    return totals(cr.definition(book.load())["covenant"], [(5, 2)])[0]


@pytest.mark.parametrize("worksheet", ["review", "criteria"])
def test_a_sentence_in_a_workbook_of_an_earlier_release_never_changes_in_silence(worksheet, tmp_path, monkeypatch):
    def typed():
        book = Workbook.imported(tmp_path, [("Báo cáo", "10", "")])
        if worksheet == "review":
            book.review("1", correction=TWO_CLAUSES)
        else:
            book.criterion("1", rule=TWO_CLAUSES)
        return book

    assert points_in(typed()) == Fraction(6)

    monkeypatch.delitem(review._RELEASE_FLAGS, SENTENCES_WHOLE)
    book = typed()
    with pytest.raises(cr.SpecError, match="E900") as refusal:
        book.load()
    assert totals(cr.definition(refusal.value.bloc)["covenant"], [(5, 2)]) == [1]
    if worksheet == "review":
        book.review("1", state="Đã xác nhận")
        assert points_in(book) == 1
