"""Bands, shares, conditions, terms and reasons in words, on paper and for programs."""

from __future__ import annotations

from fractions import Fraction
from itertools import product

import pytest
from attrs import evolve
from tests.engine.awards.blocs import bloc, concluded, scored, with_policy
from tests.office.output.reading import word_text

import covenant_rules as cr
from covenant_rules._common.language import Text, words
from covenant_rules._engine.awards.phrases import band_text
from covenant_rules._engine.awards.words import condition_text, share_text
from covenant_rules._engine.formula.quantity import Measure, Quantity
from covenant_rules._engine.formula.table import Band
from covenant_rules._engine.model.conditions import ANY, AllOf, AnyOf, Held, Marked, Measured, Not, OfUnit
from covenant_rules._engine.model.policy import AwardRule, Ballot, Denominator, Manner, Policy, Quorum, Share
from covenant_rules._office.docx.account import write_account
from covenant_rules._office.docx.minutes import write_minutes
from covenant_rules._office.docx.terms import agreed_terms
from covenant_rules._office.docx.year import Year

UNITS = {"a": 95, "b": 91, "c": 80}
ONE = "{at_most: 1, order: rank, ties: undecided, unused: lost}"
FACTS = """
reports: [{id: summary, title: Summary, due: 2026-12-15}]
facts:
  reports: {summary: {a: 2026-12-17, b: 2026-12-15}}
  groups: {north: [a], south: [b]}
  earlier: []
  violations: []
"""


def flag(when):
    return f"awards: [{{id: flag, title: Flag, when: [{when}], quota: {ONE}}}]{FACTS}"


@pytest.mark.parametrize(
    ("when", "clause"),
    [
        ("{rank: 2..12}", "ranks from second to number 12"),
        ("{not: {rank: '<= 2'}}", "ranks neither first nor second"),
        ("{not: {not: {group: north}}}", "belongs to the group “north”"),
        ("{points: {of: '1', is: '>= 50'}}", "earns 50 points or more in item 1"),
        ("{not: {earlier: {award: flag, running: 2}}}", "went without “Flag” in at least one of the previous 2 years"),
        ("{not: {earlier: {award: flag, within: 2}}}", "did not receive “Flag” in any of the previous 2 years"),
        (
            "{not: {group: [north, south]}}",
            "meets all of the following conditions: (1) does not belong to the group “north”; (2) does not belong to the group “south”",
        ),
        (
            "{not: {all: [{rank: 1}, {violation: any}]}}",
            "meets at least one of the following conditions: (1) does not rank first; (2) has no violation on record",
        ),
    ],
)
def test_a_program_gets_the_terms_that_are_signed(when, clause):
    standings = scored(UNITS, flag(when))
    sentences = cr.rule_in_words(standings.bloc, "flag", language="en").splitlines()

    assert sentences[0] == f"The award “Flag” is open to a unit that {clause}."
    assert " ".join(sentences).removesuffix(".") in agreed_terms(Year(standings, "en"))


def test_every_condition_has_a_clause_and_a_negation():
    short_forms = {key for key in words("awards") if key.startswith(("asks_", "any_"))} - {"any_value"}
    needed = {prefix + key.removeprefix("asks_") for prefix, key in product(("", "not_"), short_forms)}

    assert needed - words("conditions").keys() == set()


def test_a_criterion_keeps_its_id_against_an_award():
    year = with_policy(bloc(UNITS), flag("{rank: 1}").replace("id: flag", "id: '1'"))

    assert cr.rule_in_words(year, "1") == cr.rule_in_words(bloc(UNITS), "1")


@pytest.mark.parametrize("others", [0, 70])
@pytest.mark.parametrize("rank", ["1", "'>= 1'"])
def test_a_late_leader_is_told_in_both_signed_papers(rank, others):
    units = UNITS | {f"u{number}": 50 for number in range(others)}
    year = Year(scored(units, flag(f"{{rank: {rank}}}, {{reported: summary}}")), "vi")
    sentence = "a xếp thứ nhất nhưng không được đề nghị tặng “Flag”, vì không nộp “Summary” đúng hạn (thực tế: nộp ngày 17/12/2026, hạn 15/12/2026)."

    assert sentence in word_text(write_minutes(year))
    assert sentence in word_text(write_account(year, "a"))
    assert year.own_reasons("c") == []


def test_a_program_gets_a_units_reasons():
    conclusions = concluded(UNITS, flag("{rank: 1}"))

    assert "✗ Required: ranks first. Actual: rank 2." in conclusions.why("b", language="en")
    assert conclusions.why("b") == conclusions.why("b", "flag")
    with pytest.raises(KeyError, match="`z`"):
        conclusions.why("z")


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
    """Limits with their signs, in the reader's decimals."""
    assert (band_text(written, "vi"), band_text(written, "en")) == (vi, en)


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


BALLOT = Ballot(
    "suy-ton",
    Text(vi="Suy tôn", en="Vote"),
    6,
    Denominator.MEMBERS,
    Share(Fraction(1, 2), strict=True),
    Manner.OPEN,
    False,
    Quorum(Share(Fraction(0), strict=False)),
)
POLICY = Policy(
    "x",
    rounded=True,
    awards=(AwardRule("co", Text(vi="Cờ", en="Flag"), (), None),),
    ballots=(BALLOT, evolve(BALLOT, id="bau", passes=Share(Fraction(5, 8), strict=False))),
)
RANK = Measured("rank", band(1, 1))


@pytest.mark.parametrize(
    ("asked", "vi", "en"),
    [
        (RANK, "hạng 1", "rank 1"),
        (Measured("points", band(90)), "tổng điểm từ 90 điểm trở lên", "total 90 points or more"),
        (Measured("points", band("90.5")), "tổng điểm từ 90,5 điểm trở lên", "total 90.5 points or more"),
        (Measured("points", band(50), "1.1"), "điểm mục 1.1 từ 50 điểm trở lên", "points of 1.1 50 points or more"),
        (
            Measured("percent", band(90)),
            "tổng điểm đạt từ 90% trở lên so với điểm chuẩn",
            "total at 90 % or more of the standard points",
        ),
        (
            Measured("percent", band(90), "2"),
            "điểm mục 2 đạt từ 90% trở lên so với điểm chuẩn",
            "points of 2 at 90 % or more of the standard",
        ),
        (
            Measured("weakest", band(90), "criteria"),
            "mỗi tiêu chí đạt từ 90% trở lên so với điểm chuẩn",
            "every criterion at 90 % or more of its standard points",
        ),
        (
            Measured("weakest", band(90), "contents"),
            "mỗi nội dung đạt từ 90% trở lên so với điểm chuẩn",
            "every content at 90 % or more of its standard points",
        ),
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
    [
        ("weakest", "criteria"),
        ("weakest", "contents"),
        ("percent", None),
        ("percent", "1"),
        ("points", None),
        ("points", "1"),
        ("without_bonus", None),
        ("months", None),
    ],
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


def test_an_exception_without_a_base_is_signed_as_its_percentage():
    quota = ONE.replace("at_most: 1", "at_most: 1, exception: {percent: 75}")
    standings = scored(UNITS, f"awards: [{{id: co, title: Flag, when: [], quota: {quota}}}]")

    assert "may raise the limit to at most 75" in str(list(agreed_terms(Year(standings, "en"))))
