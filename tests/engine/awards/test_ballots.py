"""Ballots: every rule of rule-forms 1.6 as a worked case, with the vote just under, at and above its limit."""

from __future__ import annotations

import pytest
from tests.engine.awards.blocs import concluded, given, states
from tests.office.output.reading import word_text

from covenant_rules._office.docx.minutes import write_minutes
from covenant_rules._office.docx.year import Year


def ballot(
    members: int, denominator: str, passes: str, count: str, *, written: int = 0, quorum: str = "{share: none}"
) -> str:
    return f"""
awards:
  - {{id: danh-hieu, title: {{vi: Danh hiệu, en: Title}}, when: [{{passed: phieu}}], quota: {{at_most: none}}}}
ballots:
  - id: phieu
    title: {{vi: Bỏ phiếu, en: Ballot}}
    members: {members}
    denominator: {denominator}
    passes: "{passes}"
    manner: secret
    written: {str(bool(written)).lower()}
    quorum: {quorum}
facts: {{ballots: {{phieu: {count}}}}}
"""


def passes(text: str) -> bool:
    return given(concluded({"a": 90, "b": 80}, text), "danh-hieu") == ["a"]


TWO_THIRDS = '{share: ">= 2/3", counts: present}'
OF_ALL = {"denominator": "members"}
CALLED = {"denominator": "present_and_written", "written": 6, "quorum": TWO_THIRDS}
LIMITS: dict[str, tuple[int, str, int, dict[str, object], str]] = {
    # NĐ 91/2017 Đ.45.8 [S29]: at least 90 % of all members, the absent voting in writing
    "nine tenths of all 20": (20, ">= 90 %", 15, {**OF_ALL, "written": 5}, "17 18"),
    # the same where three of 20 are absent and do not write: 17 votes are 85 % of all, 100 % of those present
    "nine tenths of all, of whom three are absent": (20, ">= 90 %", 17, OF_ALL, "17 -"),
    "nine tenths of those present": (20, ">= 90 %", 17, {"denominator": "present"}, "15 16"),
    # QĐ 2264/QĐ-KTNN 2014 [S30]: fighters need more than 90 %, flags and orders more than half of all
    "more than nine tenths": (20, "> 90 %", 20, OF_ALL, "18 19"),
    "more than half of 20": (20, "> 50 %", 20, OF_ALL, "10 11"),
    "more than half of 9": (9, "> 50 %", 9, OF_ALL, "4 5"),
    # TT 35/2015/TT-BGDĐT [S31]: 70 % of those who attend or are consulted, 90 % for the top titles
    "seven tenths of 24 and 6": (30, ">= 70 %", 24, CALLED, "20 21"),
    "nine tenths of 24 and 6": (30, ">= 90 %", 24, CALLED, "26 27"),
    # the same: valid with at least two thirds of 30 present
    "a meeting of 19 of 30": (30, ">= 70 %", 19, {"denominator": "present", "quorum": TWO_THIRDS}, "19 -"),
    "a meeting of 20 of 30": (30, ">= 70 %", 20, {"denominator": "present", "quorum": TWO_THIRDS}, "13 14"),
    # Đồng Nai prototype [S33]: two thirds of 7 are 5, and nothing has to be rounded for it
    "two thirds of 7": (7, ">= 2/3", 7, OF_ALL, "4 5"),
    # Bloc VI of HCMC (plo.vn 520036): all nine
    "all of 9": (9, ">= 100 %", 9, OF_ALL, "8 9"),
}


@pytest.mark.parametrize("case", LIMITS)
def test_a_vote_at_its_limit(case: str) -> None:
    """The last number of votes that fails, and the first that passes; `-` where none does."""
    members, limit, present, more, votes = LIMITS[case]
    written = more.get("written", 0)
    for count, wanted in zip(votes.split(), (False, True), strict=True):
        if count != "-":
            result = f"{{present: {present}, written: {written}, votes: {{a: {count}}}}}"
            assert passes(ballot(members, passes=limit, count=result, **more)) is wanted


HUE = """
awards:
  - id: cstd-co-so
    title: {vi: Chiến sĩ thi đua cơ sở, en: Fighter of the base}
    when: [{points: ">= 0"}]
    quota: {at_most: none}
  - id: cstd-tinh
    title: {vi: Chiến sĩ thi đua cấp tỉnh, en: Fighter of the province}
    when: [{award: cstd-co-so}, {passed: phieu}]
    quota: {percent: 10, of: award cstd-co-so, rounding: down, order: votes, ballot: phieu, ties: none, unused: lost}
ballots:
  - {id: phieu, title: {vi: Phiếu, en: Ballot}, members: 10, denominator: members, passes: ">= 90 %", manner: secret, written: false, quorum: {share: none}}
facts: {ballots: {phieu: {present: 10, votes: VOTES}}}
"""


def test_a_tenth_of_the_fighters_of_the_base() -> None:
    """Huế 2017 [S32]: fighters of the province need 90 % and are at most 10 % of those of the base: 1 of 10, 2 of 20."""
    ten, twenty = ({f"u{n}": 50 for n in range(1, count + 1)} for count in (10, 20))
    text = HUE.replace("VOTES", "{u1: 9, u2: 10, u3: 8}")

    assert given(concluded(ten, text), "cstd-tinh") == ["u2"]
    assert given(concluded(twenty, text), "cstd-tinh") == ["u1", "u2"]
    assert given(concluded({f"u{n}": 50 for n in range(1, 10)}, text), "cstd-tinh") == []


def test_a_ballot_without_a_result_leaves_it_open() -> None:
    """A vote that was not held yet is neither passed nor failed."""
    text = ballot(9, "members", "> 50 %", "{present: 9, votes: {a: 9}}").partition("facts:")[0]

    assert states(concluded({"a": 90, "b": 80}, text), "danh-hieu") == {"a": "open", "b": "open"}


def test_who_was_not_put_to_the_vote_did_not_pass() -> None:
    """Only candidates of a ballot that was held can pass it."""
    found = concluded({"a": 90, "b": 80}, ballot(9, "members", "> 50 %", "{present: 9, votes: {a: 5}}"))

    assert states(found, "danh-hieu") == {"a": "given", "b": "refused"}


def test_a_document_without_counts_states_who_passed() -> None:
    """Where a document prints no counts, `stated` names who passed, with its source."""
    found = concluded({"a": 90, "b": 80}, ballot(9, "members", "> 50 %", "{stated: [b], source: van-ban}"))

    assert given(found, "danh-hieu") == ["b"]
    assert [fact.source for award in found.awards for fact in award.because] == ["van-ban"]


ELECTION = """
elections:
  - {id: khoi-truong, title: {vi: Khối trưởng, en: Head}, ballot: bau-truong, seats: 1, ties: undecided}
  - {id: khoi-pho, title: {vi: Khối phó, en: Deputy}, ballot: bau-pho, seats: 1, ties: undecided, when: [{not: {award: khoi-truong}}]}
ballots:
  - {id: bau-truong, title: {vi: Bầu, en: Election}, members: 6, denominator: members, passes: ">= 1/3", manner: open, written: false, quorum: {share: none}}
  - {id: bau-pho, title: {vi: Bầu, en: Election}, members: 6, denominator: members, passes: ">= 1/3", manner: open, written: false, quorum: {share: none}}
facts: {ballots: {bau-truong: HEAD, bau-pho: DEPUTY}}
"""


def elected(head: str, deputy: str) -> tuple[dict[str, str], dict[str, str]]:
    text = ELECTION.replace("HEAD", head).replace("DEPUTY", deputy)
    found = concluded({"a": 90, "b": 80, "c": 70}, text)
    return states(found, "khoi-truong"), states(found, "khoi-pho")


def test_an_office_goes_to_the_most_votes_and_not_to_the_first_rank() -> None:
    """Kiên Giang 2017 (source 000): head and deputy are neither the first nor the second of the bloc."""
    head, deputy = elected("{present: 6, votes: {c: 4, a: 2}}", "{present: 6, votes: {b: 6}}")

    assert head == {"a": "refused", "b": "refused", "c": "given"}
    assert deputy == {"a": "refused", "b": "given", "c": "refused"}


def test_equal_votes_for_one_office_need_another_vote() -> None:
    """Two with three votes of six each: the office stays open, and so does what depends on it."""
    head, deputy = elected("{present: 6, votes: {a: 3, b: 3}}", "{present: 6, votes: {b: 6}}")

    assert head == {"a": "open", "b": "open", "c": "refused"}
    assert deputy == {"a": "refused", "b": "open", "c": "refused"}


@pytest.mark.parametrize(
    ("count", "winners", "waiting", "reason"),
    [
        ("{present: 2, votes: {b: 2}}", [], "abc", "A quota of 2, and a ballot without a quorum gives no order"),
        ("{stated: [b]}", ["b"], "ac", "A quota of 2, and no count of votes gives the order behind those stated"),
    ],
)
def test_reasons_and_minutes_say_why_places_wait_for_a_valid_count(count, winners, waiting, reason):
    text = ballot(9, "present", "> 50 %", count, quorum=TWO_THIRDS).replace("{passed: phieu}", "")
    text = text.replace("at_most: none", "at_most: 2, order: votes, ballot: phieu, ties: all, unused: lost")
    conclusions = concluded({"a": 90, "b": 80, "c": 70}, text)

    assert states(conclusions, "danh-hieu") == dict.fromkeys(winners, "given") | dict.fromkeys(waiting, "open")
    assert reason in conclusions.why("a", "danh-hieu", language="en")
    minutes = word_text(write_minutes(Year(conclusions.standings, "en")))
    assert "not decided" in minutes
    assert ("the meeting had no quorum" in minutes) == ("present" in count)
