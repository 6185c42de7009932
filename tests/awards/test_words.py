"""The words of awards: bands, shares and conditions as a reader says them."""

from __future__ import annotations

from fractions import Fraction

import pytest
from attrs import evolve

from covenant_rules.awards.phrases import band_text
from covenant_rules.awards.words import condition_text, share_text
from covenant_rules.formula.quantity import Measure, Quantity
from covenant_rules.formula.table import Band
from covenant_rules.model.conditions import ANY, AllOf, AnyOf, Held, Marked, Measured, Not, OfUnit
from covenant_rules.model.policy import (
    AwardRule,
    Ballot,
    Denominator,
    Manner,
    Policy,
    Quorum,
    Share,
)
from covenant_rules.text.language import Text


def band(low=None, high=None, *, with_low=True, with_high=True):
    ends = (None if end is None else Fraction(end) for end in (low, high))
    return Band(*ends, with_low=with_low, with_high=with_high)


@pytest.mark.parametrize(
    ("written", "vi", "en"),
    [
        (band("7.5", "7.5"), "= 7,5", "= 7.5"),
        (band(80), "≥ 80", "≥ 80"),
        (band(80, with_low=False), "> 80", "> 80"),
        (band(high=80), "≤ 80", "≤ 80"),
        (band(high="79.5", with_high=False), "< 79,5", "< 79.5"),
        (band(80, 90), "80 ≤ … ≤ 90", "80 ≤ … ≤ 90"),
        (band("80.5", "90.5"), "80,5 ≤ … ≤ 90,5", "80.5 ≤ … ≤ 90.5"),
        (band(80, 90, with_low=False, with_high=False), "80 < … < 90", "80 < … < 90"),
    ],
)
def test_a_band_as_a_reader_writes_it(written, vi, en):
    """Limits with their signs, in the reader's decimals; a unit stands behind each number."""
    assert (band_text(written, "vi"), band_text(written, "en")) == (vi, en)
    assert band_text(band(80, 90), "vi", " %") == "80 % ≤ … ≤ 90 %"
    assert band_text(band(80, 80), "vi", " %") == "= 80 %"


@pytest.mark.parametrize(
    ("share", "text"),
    [
        (Share(Fraction(9, 10), strict=False), "từ 90% trở lên"),
        (Share(Fraction(1, 2), strict=True), "trên 50%"),
        (Share(Fraction(2, 3), strict=False), "từ 2/3 trở lên"),
        (Share(Fraction(1, 8), strict=False), "từ 12,5% trở lên"),
    ],
)
def test_a_share_as_a_reader_writes_it(share, text):
    """In percent where that is a decimal number, else as a fraction."""
    assert share_text(share, "vi") == text


BALLOT = Ballot("suy-ton", Text(vi="Suy tôn", en="Vote"), 6, Denominator.MEMBERS, Share(Fraction(1, 2), strict=True), Manner.OPEN, False, Quorum(Share(Fraction(0), strict=False)))
POLICY = Policy("x", rounded=True, awards=(AwardRule("co", Text(vi="Cờ", en="Flag"), (), None),), ballots=(BALLOT, evolve(BALLOT, id="bau", passes=Share(Fraction(5, 8), strict=False))))
RANK = Measured("rank", band(1, 1))


@pytest.mark.parametrize(
    ("asked", "vi", "en"),
    [
        (RANK, "hạng 1", "rank 1"),
        (Measured("points", band(90)), "tổng điểm từ 90 điểm trở lên", "total 90 points or more"),
        (Measured("points", band("90.5")), "tổng điểm từ 90,5 điểm trở lên", "total 90.5 points or more"),
        (Measured("points", band(50), "1.1"), "điểm mục 1.1 từ 50 điểm trở lên", "points of 1.1 50 points or more"),
        (Measured("percent", band(90)), "tổng điểm đạt từ 90% trở lên so với điểm chuẩn", "total at 90 % or more of the standard points"),
        (Measured("percent", band(90), "2"), "điểm mục 2 đạt từ 90% trở lên so với điểm chuẩn", "points of 2 at 90 % or more of the standard"),
        (Measured("weakest", band(90), "criteria"), "mỗi tiêu chí đạt từ 90% trở lên so với điểm chuẩn", "every criterion at 90 % or more of its standard points"),
        (Measured("weakest", band(90), "contents"), "mỗi nội dung đạt từ 90% trở lên so với điểm chuẩn", "every content at 90 % or more of its standard points"),
        (Marked("registered", ("co",)), "đăng ký “Cờ”", "registered for “Flag”"),
        (Marked("violation", ("x", "y")), "có vi phạm “x” hoặc “y”", "a violation of kind “x” or “y”"),
        (Marked("violation", (ANY,)), "có vi phạm", "any violation"),
        (Marked("veto", (ANY,)), "bị loại trừ", "any veto"),
        (Marked("veto", ("x",)), "bị loại trừ “x”", "vetoed by “x”"),
        (Marked("award", (ANY,)), "được khen thưởng", "any award"),
        (Marked("award", ("co",)), "được “Cờ”", "has “Flag”"),
        (Marked("leader", (ANY,)), "giữ chức vụ lãnh đạo, quản lý", "holds a leading post"),
        (Marked("reported", ("x",)), "nộp đúng hạn “x”", "“x” in time"),
        (Marked("group", ("x",)), "thuộc nhóm “x”", "of group “x”"),
        (Marked("class", ("x",)), "xếp loại “x”", "class “x”"),
        (Marked("passed", ("suy-ton",)), "được bầu chọn ở “Suy tôn (trên 50%)”", "passed “Vote (more than 50 %)”"),
        (Marked("passed", ("bau",)), "được bầu chọn ở “Suy tôn (từ 62,5% trở lên)”", "passed “Vote (62.5 % or more)”"),
        (Marked("holds", ("x",)), "“x”", "“x”"),
        (Held("co", 2, every=True), "đạt Cờ 2 năm liền trước", "Flag in each of the last 2 years"),
        (Held("co", 5, every=False), "đạt Cờ trong 5 năm trước", "Flag at least once in the last 5 years"),
        (Not(RANK), "không thuộc trường hợp (hạng 1)", "not (rank 1)"),
        (OfUnit(RANK), "về đơn vị nơi công tác, hạng 1", "of the unit, rank 1"),
        (AllOf((RANK, RANK)), "hạng 1 và hạng 1", "rank 1 and rank 1"),
        (AnyOf((RANK, Not(RANK))), "hạng 1 hoặc không thuộc trường hợp (hạng 1)", "rank 1 or not (rank 1)"),
    ],
)
def test_a_condition_in_words(asked, vi, en):
    """What a policy asks, as a reader says it."""
    assert condition_text(POLICY, asked) == Text(vi=vi, en=en)


@pytest.mark.parametrize(
    ("what", "node"),
    [("weakest", "criteria"), ("weakest", "contents"), ("percent", None), ("percent", "1"), ("points", None), ("points", "1"), ("without_bonus", None), ("months", None)],
)
def test_more_than_nothing_of_a_computed_number_is_not_one_or_more(what, node):
    text = condition_text(POLICY, Measured(what, band(0, with_low=False), node))
    assert "trên 0" in text.vi
    assert "more than 0" in text.en


@pytest.mark.parametrize(("merge", "words"), [(None, "từ 1 trở lên"), ("mean", "trên 0")])
def test_more_than_no_case_is_one_or_more_unless_a_merged_unit_takes_the_mean(merge, words):
    cases = Measure("cases", Text.same("Số vụ"), Quantity("count", low=0), merge)
    policy = evolve(POLICY, measures={"cases": cases})
    assert condition_text(policy, Measured("measure", band(0, with_low=False), "cases")).vi == f"Số vụ: {words}"
