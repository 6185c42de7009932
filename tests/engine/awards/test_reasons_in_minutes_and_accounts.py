"""Which reasons stand in the minutes and in a unit's own paper, in years worked out by hand."""

import gc
import pickle
import weakref

import pytest
from attrs import evolve
from tests.engine.awards.blocs import bloc, concluded, scored, with_policy
from tests.office.output.reading import word_text

import covenant_rules as cr
from covenant_rules._explain.results import grounds
from covenant_rules._office.docx.account import write_account
from covenant_rules._office.docx.staff_forms import write_form_02
from covenant_rules._office.docx.year import Year

UNITS = {"a": 99, "b": 95, "c": 92, "d": 85, "e": 60}
REPORT = "reports: [{id: summary, title: Summary, due: 2026-12-10}]\n"
VOTE = """
ballots:
  - {id: vote, title: Vote, members: 5, denominator: members, passes: "> 1/2", manner: open, written: false, quorum: {share: none}}
"""
AWAITED = "The result also depends on a report, which is judged at the final review"


def quota(places):
    return f"{{at_most: {places}, order: rank, ties: undecided, unused: lost}}"


def award(name, when, places=1):
    limit = quota(places) if places else "{at_most: none}"
    return f"  - {{id: {name.lower()}, title: {name}, when: [{when}], quota: {limit}}}\n"


def classes(limit):
    return f"""
vetoed: none
classes:
  - {{id: best, title: Best, points: ">= 90", {limit}, otherwise: next}}
  - {{id: good, title: Good, points: "< 90"}}
"""


def minutes(policy, units=UNITS, kind="award"):
    return Year(scored(units, policy), "en").decisions(kind)


def in_june(policy):
    year = with_policy(bloc(UNITS), policy)
    reports = tuple(evolve(report, stage="half_year") for report in year.reports)
    return Year(cr.score(evolve(year, reports=reports), stage="half_year"), "en")


@pytest.mark.parametrize(
    "second",
    [
        "{not: {award: flag}}",
        "{not: {any: [{award: flag}, {points: '< 10'}]}}",
        "{rank: 2..3}",
        "{not: {rank: 1}}",
        "{points: '< 98'}",
        "{class: good}",
    ],
)
def test_the_flags_winner_is_no_loser_of_a_lesser_award(second):
    policy = "awards:\n" + award("Flag", "{rank: 1}") + award("Letter", second)
    policy += classes(f"quota: {quota(1)}")

    assert minutes(policy) == ["Flag: a", "Letter: b"]
    assert concluded(UNITS, policy).why("a", paper="account", language="en").splitlines() == [
        "The class “Best” is for whoever has a total of 90 points or more.",
        "Proposed for: Flag.",
    ]


def test_a_leader_with_a_lesser_award_is_told_why_it_has_no_flag():
    policy = "awards:\n" + award("Letter", "{rank: 1}") + award("Flag", "{rank: 1}, {points: '> 99'}")

    assert minutes(policy)[2].startswith(
        "a ranks first but is not proposed for “Flag”, because it does not have a total"
    )


def test_the_flags_winner_is_told_why_it_is_not_head():
    policy = (
        "awards:\n"
        + award("Flag", "{rank: 1}")
        + VOTE
        + """
elections: [{id: head, title: Head, ballot: vote, seats: 1, ties: undecided, when: [{not: {award: flag}}]}]
facts: {ballots: {vote: {present: 5, votes: {a: 5}}}}
"""
    )

    assert minutes(policy, kind="election") == [
        "Head: nobody",
        "a passed the ballot but is not elected as “Head”, because it is proposed for “Flag” in the same round",
    ]


@pytest.mark.parametrize(("votes", "is_named"), [("{b: 5}", True), ("{a: 1, b: 4}", False)])
def test_a_leader_that_never_stood_is_told_of_its_violation_and_not_of_the_vote(votes, is_named):
    policy = "awards:\n" + award("Flag", "{not: {violation: any}}, {passed: vote}") + VOTE
    policy += f"facts: {{violations: [{{unit: a, kind: Late}}], ballots: {{vote: {{present: 5, votes: {votes}}}}}}}"
    _, reason = minutes(policy)

    assert ("“Late”" in reason) is is_named
    assert ("ballot" in reason) is not is_named


@pytest.mark.parametrize(
    ("unit", "sentences"),
    [
        ("a", ["a does not get “Flag”, “Letter” or “Praise”: withdrew (merger)"]),
        ("d", ["d does not get “Praise”: withdrew (merger)"]),
        ("e", []),
    ],
)
def test_a_withdrawal_is_told_once_and_only_where_it_costs_an_award(unit, sentences):
    policy = "awards:\n" + award("Flag", "{rank: '>= 1'}") + award("Letter", "{not: {award: flag}}")
    policy += award("Praise", "{points: '>= 80'}", places=None) + VOTE
    policy += f"""
elections: [{{id: head, title: Head, ballot: vote, seats: 1, ties: undecided}}]
withdrawal: move_up
facts:
  withdrawn: [{{unit: {unit}, because: merger}}]
  ballots: {{vote: {{present: 5, votes: {{c: 5}}}}}}
"""
    year = Year(scored(UNITS, policy), "en")

    assert [line for line in [*year.decisions("award"), *year.decisions("election")] if "merger" in line] == sentences
    assert [line for line in year.own_reasons(unit) if "merger" in line] == sentences


def test_a_unit_that_is_barred_twice_is_still_told():
    policy = (
        "awards:\n"
        + award("Praise", "{points: '>= 80'}", places=None)
        + """
withdrawal: stay
disqualification: stay
facts: {withdrawn: [{unit: d, because: merger}], disqualified: [{unit: d, because: fraud}]}
"""
    )

    assert minutes(policy) == ["Praise: a; b; c", "d does not get “Praise”: withdrew (merger)"]


def test_a_veto_is_told_once_in_a_year_without_classes():
    year = Year(scored(UNITS, "awards:\n" + award("Flag", "{rank: '>= 1'}"), a=1, e=1), "en")
    told = [line for line in [*year.decisions("class"), *year.decisions("award")] if "veto" in line]

    assert sorted(line[0] for line in told) == ["a", "e"]
    assert len(year.own_reasons("a")) == 1


def test_those_below_a_full_class_share_a_sentence_and_their_accounts_name_the_rival():
    year = Year(scored(UNITS, classes(f"quota: {quota(1)}")), "en")

    assert year.decisions("class")[2:] == [
        "b; c: The points suffice for “Best”, but the quota of 1 is filled by those who rank higher"
    ]
    assert "ahead are a" in year.own_reasons("c")[0]


def test_the_order_of_a_class_moves_nobody_up_for_a_withdrawal():
    policy = classes(f"quota: {quota(2)}") + "awards:\n" + award("Flag", "{rank: 1}")
    year = Year(scored(UNITS, policy + "withdrawal: move_up\nfacts: {withdrawn: [{unit: a, because: merger}]}"), "en")

    assert year.own_reasons("c")[0].endswith("a – rank 1; b – rank 2; c – rank 3")


def test_an_open_tie_does_not_fill_a_class():
    remarks = minutes(classes(f"quota: {quota(1)}"), UNITS | {"b": 99}, "class")

    assert (
        remarks[-1]
        == "c: The points suffice for “Best”, but the quota of 1 has fewer places than there are candidates who rank higher"
    )


def test_a_lost_tie_does_not_fill_the_place_of_a_group():
    limit = "quota: {at_most: 1, within: group, order: points, ties: none, unused: lost}"
    policy = classes(limit) + "facts: {groups: {north: [a, b, c], south: [d]}}"

    remarks = minutes(policy, {"a": 99, "b": 99, "c": 95, "d": 60}, "class")

    (of_third,) = (remark for remark in remarks if remark.startswith("c: "))
    assert of_third.endswith("the quota of 1 has fewer places than there are candidates who rank higher")


def test_at_mid_year_nobody_has_lost_an_award():
    policy = "awards:\n" + award("Flag", "{rank: 1}, {reported: summary}") + award("Letter", "{rank: '>= 1'}")
    year = in_june(
        f"{policy}{REPORT}withdrawal: stay\nfacts: {{reports: {{summary: {{}}}}, withdrawn: [{{unit: a, because: merger}}]}}"
    )

    assert year.decisions("award") == ["Letter (half-year, provisional): b"]
    assert year.own_reasons("a") == []
    assert year.own_reasons("b") == ["Proposed for: Letter (half-year, provisional)"]
    assert "Summary" in year.conclusions.why("a", "flag", language="en")


@pytest.mark.parametrize(
    ("policy", "units"),
    [
        (classes("when: [{reported: summary}]"), "a; b; c"),
        (
            classes("when: []") + "vetoes: [{id: v, title: Silent, when: [{not: {reported: summary}}]}]\n",
            "a; b; c; d; e",
        ),
        (
            classes("when: []") + "unclassified: [{id: u, title: Silent, when: [{not: {reported: summary}}]}]\n",
            "a; b; c; d; e",
        ),
    ],
)
def test_at_mid_year_no_class_blames_a_unit_for_decembers_report(policy, units):
    year = in_june(f"{policy}{REPORT}facts: {{reports: {{summary: {{}}}}}}")

    assert [line for line in year.decisions("class") if not line.startswith("Class")] == [f"{units}: {AWAITED}"]
    assert year.own_reasons("a") == [AWAITED]


def test_at_mid_year_a_class_keeps_its_other_reasons():
    year = in_june(
        classes("when: [{reported: summary}, {points: '>= 99'}]") + f"{REPORT}facts: {{reports: {{summary: {{}}}}}}"
    )
    (reason,) = year.own_reasons("b")

    assert "99 points or more" in reason
    assert "Summary" not in reason


def test_a_part_of_the_year_has_no_awards_to_explain():
    standings = cr.score(cr.load("specs/nghi-dinh-335/2026/cong-chuc"), period="q1")
    year = Year(standings, "en")
    conclusions = cr.conclude(standings)

    assert year.decisions("class") + year.decisions("award") == []
    assert {conclusions.why(result.unit, paper="staff_form") for result in standings} == {""}


def test_a_program_gets_the_sentences_that_are_signed():
    policy = (
        "awards:\n" + award("Flag", "{rank: '>= 1'}, {reported: summary}") + award("Letter", "{not: {award: flag}}")
    )
    year = Year(scored(UNITS, f"{policy}{REPORT}facts: {{reports: {{summary: {{b: 2026-12-01}}}}}}"), "vi")
    sentences = year.conclusions.why("a", paper="account").splitlines()

    assert sentences == [
        "Được đề nghị tặng: Letter.",
        "a xếp thứ nhất nhưng không được đề nghị tặng “Flag”, vì không nộp “Summary” đúng hạn (thực tế: chưa nộp (hạn 10/12/2026)).",
    ]
    for paper in (write_account, write_form_02):
        assert all(sentence in word_text(paper(year, "a")) for sentence in sentences)


def test_an_account_says_that_a_tie_is_open():
    conclusions = concluded(UNITS | {"b": 99}, "awards:\n" + award("Flag", "{rank: 1}"))

    assert conclusions.why("b", paper="account", language="en") == "Not decided: Flag."


@pytest.mark.parametrize(
    ("arguments", "paper", "error"),
    [(["a"], "minutes", ValueError), (["a", "flag"], "account", ValueError), (["z"], "account", KeyError)],
)
def test_a_wrong_request_for_a_paper_is_refused(arguments, paper, error):
    conclusions = concluded(UNITS, "awards:\n" + award("Flag", "{rank: 1}"))

    with pytest.raises(error, match=r"paper|unknown unit `z`"):
        conclusions.why(*arguments, paper=paper)


def test_why_collects_the_names_of_a_year_once_and_keeps_nothing_alive(monkeypatch):
    calls = []
    names_of = grounds.names_of
    monkeypatch.setattr(grounds, "names_of", lambda year: calls.append(1) or names_of(year))
    conclusions = concluded(UNITS, "awards:\n" + award("Flag", "{rank: 1}"))
    for unit in UNITS:
        conclusions.why(unit)
        conclusions.why(unit, paper="account")

    assert len(calls) == 1
    assert b"_explain" not in pickle.dumps(conclusions)
    reference = weakref.ref(conclusions)
    gc.disable()
    try:
        del conclusions
        assert reference() is None
    finally:
        gc.enable()


def refusal_for(violation, veto=""):
    policy = "awards:\n" + award("Flag", "{not: {violation: any}}") + veto
    return " ".join(minutes(f"{policy}facts: {{violations: [{{unit: a, {violation}}}]}}"))


def test_a_violation_that_was_typed_in_words_is_printed_in_those_words():
    refusal = refusal_for("kind: khien-trach, note: Khiển trách")

    assert "violation “Khiển trách”" in refusal
    assert "khien-trach" not in refusal


def test_a_note_that_says_more_than_the_kind_stands_beside_it():
    assert "violation “fire” (two hectares)" in refusal_for("kind: fire, note: two hectares")


@pytest.mark.parametrize(
    ("title", "words"), [("Discipline", "“Discipline” (Khiển trách)"), ("Khiển trách", "“Khiển trách”)")]
)
def test_a_typed_violation_keeps_the_title_of_its_veto_unless_that_repeats_it(title, words):
    veto = f"vetoes: [{{id: veto, title: {title}, when: [{{violation: khien-trach}}]}}]\n"

    assert words in refusal_for("kind: khien-trach, note: Khiển trách", veto)


GROUPS = """
conditions: [{id: rural, title: Rural, when: [{group: communes}]}]
facts: {groups: {offices: [a, c], communes: [b, d, e]}, violations: [{unit: a, kind: fire}]}
"""


@pytest.mark.parametrize(
    "communes",
    [
        "{group: communes}",
        "{not: {group: offices}}",
        "{holds: rural}",
        "{all: [{group: communes}, {points: '> 1'}]}",
        "{any: [{group: communes}, {not: {group: offices}}]}",
    ],
)
def test_nobody_is_told_of_the_award_of_another_group(communes):
    policy = "awards:\n" + award("Flag", "{group: offices}, {not: {violation: any}}") + award("Letter", communes, 2)
    flag, barred, letter = minutes(policy + GROUPS)

    assert (flag, letter) == ("Flag: c", "Letter: b; d")
    assert barred.startswith("a ranks first but is not proposed for “Flag”, because")


def test_a_leader_whose_group_has_no_award_is_told_why():
    policy = "awards:\n" + award("Letter", "{group: communes}, {not: {violation: any}}")

    assert minutes(policy + GROUPS)[1].startswith("a ranks first but is not proposed for “Letter”")
