"""No vote is lost without a word: it is explained, or refused where it could count for nobody."""

import pytest
from tests.load.links.years import award, parts
from tests.office.output.reading import word_text
from tests.support.refusals import opened

import covenant_rules as cr

BALLOT = {
    "id": "v",
    "title": "Vote",
    "members": 5,
    "denominator": "members",
    "passes": "> 50 %",
    "manner": "secret",
    "written": False,
    "quorum": {"share": "none"},
}
PEOPLE = [{"person": name, "title": name.title(), "unit": "a", "leader": False} for name in ("lan", "minh")]
ONE = {"at_most": 1, "order": "rank", "ties": "undecided", "unused": "lost"}
PASSED = {"passed": "v"}
ELECTION = {"elections": [{"id": "head", "title": "Head", "ballot": "v", "seats": 1, "ties": "undecided"}]}
TO_PEOPLE = {"awards": [award("merit", PASSED, to="people", quota=ONE | {"order": "listed"})]}
NAMED = {"conditions": [{"id": "voted", "title": "Voted", "when": [PASSED]}]}


def voted(rules, **count):
    """Return a year in which `a` ranks before `b` and `c`."""
    facts = {"people": PEOPLE, "groups": {"new": ["minh"]}, "ballots": {"v": count}}
    if any(rule.get("to") for rule in rules.get("awards", ())):
        facts["proposed"] = {"merit": ["lan", "minh"]}
    values = parts({"a": 90, "b": 80, "c": 70}, facts=facts)
    values["awards"] |= {"ballots": [BALLOT], **rules}
    return opened(cr.load, **values)


def refusals(bloc):
    return [refusal.code for refusal in bloc.refusals]


def on_most_votes(bloc):
    minutes = word_text(cr.papers(cr.score(bloc), language="en")["bien-ban.docx"])
    return [line for line in minutes.splitlines() if "the most votes but" in line]


@pytest.mark.parametrize("condition", [PASSED, {"holds": "voted"}])
@pytest.mark.parametrize(
    ("votes", "named"),
    [
        ({"a": 3, "b": 5, "c": 4}, "b has"),
        ({"a": 3, "b": 5, "c": 5}, "b; c have"),
        ({"a": 3, "c": 4}, "c has"),
        ({"a": 5, "b": 5, "c": 5}, None),
        ({"a": 5, "b": 4}, None),
    ],
)
def test_the_minutes_say_why_the_most_votes_lost(condition, votes, named):
    bloc = voted({"awards": [award("flag", condition, quota=ONE)], **NAMED}, present=5, votes=votes)

    assert [winner.unit for winner in cr.conclude(cr.score(bloc)).awards] == ["a"]
    assert [f"{named} the most votes but" in line and "“flag”" in line for line in on_most_votes(bloc)] == (
        [True] if named else []
    )


def test_the_loser_reads_it_in_its_own_account():
    bloc = voted({"awards": [award("flag", PASSED, quota=ONE)]}, present=5, votes={"a": 3, "b": 5})
    assert "the vote is only a condition" in cr.conclude(cr.score(bloc)).why("b", paper="account", language="en")


def test_so_it_is_for_a_person_who_was_proposed_later():
    (line,) = on_most_votes(voted(TO_PEOPLE, present=5, votes={"lan": 3, "minh": 5}))
    assert "Minh" in line


def test_a_person_with_the_most_votes_who_fails_a_condition_is_told_that():
    rules = {"awards": [award("merit", PASSED, {"not": {"group": "new"}}, to="people")]}
    bloc = voted(rules, present=5, votes={"lan": 3, "minh": 5})
    assert "Minh is not proposed for “merit”" in word_text(cr.papers(cr.score(bloc), language="en")["bien-ban.docx"])


@pytest.mark.parametrize(
    ("rules", "refused"),
    [
        (ELECTION, {"lan"}),
        ({"awards": [award("flag", {"holds": "voted"})], **NAMED}, {"lan"}),
        ({"awards": [award("merit", {"unit": PASSED}, to="people")]}, {"lan"}),
        (TO_PEOPLE, {"b"}),
        ({"awards": [*TO_PEOPLE["awards"], award("flag", PASSED)]}, set()),
    ],
)
@pytest.mark.parametrize("who", ["lan", "b"])
def test_votes_for_somebody_whom_the_ballot_cannot_choose_are_refused(rules, refused, who):
    for count in ({"present": 5, "votes": {who: 3}}, {"stated": [who]}):
        assert ("E666" in refusals(voted(rules, **count))) == (who in refused)
    both = voted(rules, present=5, votes={"lan": 3, "b": 2})
    assert refusals(both) == ["E666"] * len(refused)
    assert "E666" not in refusals(voted(rules, present=5, votes={who: 0}))


def merit_winners(count, places=1, proposed=("lan",), when=(), vetoes=(), **facts):
    quota = ONE | {"at_most": places, "order": "votes", "ballot": "v"}
    facts |= {"people": PEOPLE, "proposed": {"merit": list(proposed)}, "ballots": {"v": count}}
    values = parts({"a": 90}, facts=facts)
    merit = award("merit", PASSED, *when, to="people", quota=quota)
    values["awards"] |= {"ballots": [BALLOT], "withdrawal": "move_up", "awards": [merit], "vetoes": list(vetoes)}
    if vetoes:
        values["awards"]["vetoed"] = "none"
    return sorted(given.unit for given in cr.conclude(cr.score(cr.load(**values))).awards)


@pytest.mark.parametrize(
    ("count", "places", "with_minh"),
    [
        ({"present": 5, "votes": {"lan": 3, "minh": 5}}, 1, ["minh"]),
        ({"present": 5, "votes": {"lan": 5, "minh": 3}}, 2, ["lan", "minh"]),
        ({"present": 5, "votes": {"lan": 4, "minh": 4}}, 1, []),  # a tie for the meeting
        ({"stated": ["minh"]}, 1, ["minh"]),
    ],
)
def test_the_voters_choice_who_is_on_no_list_is_refused(count, places, with_minh):
    with pytest.raises(cr.SpecError, match=r"E668.*Minh"):
        merit_winners(count, places)

    assert merit_winners(count, places, proposed=["lan", "minh"]) == with_minh
    assert "minh" not in merit_winners(count, places, withdrawn=[{"unit": "minh", "because": "declines"}])


@pytest.mark.parametrize(("votes", "places"), [({"lan": 3, "minh": 1}, 2), ({"lan": 5, "minh": 3}, 1)])
def test_votes_for_somebody_on_no_list_pass_if_they_fail_or_are_outvoted(votes, places):
    assert merit_winners({"present": 5, "votes": votes}, places) == ["lan"]


@pytest.mark.parametrize(
    "rules",
    [
        {"when": [{"not": {"violation": "any"}}]},
        {"vetoes": [{"id": "reprimanded", "title": "Reprimanded", "when": [{"violation": "reprimand"}]}]},
    ],
)
def test_somebody_who_passed_but_cannot_win_need_not_be_proposed(rules):
    count = {"present": 5, "votes": {"lan": 3, "minh": 5}}

    assert merit_winners(count, violations=[{"unit": "minh", "kind": "reprimand"}], **rules) == ["lan"]
    with pytest.raises(cr.SpecError, match=r"E668.*Minh"):
        merit_winners(count, violations=[{"unit": "lan", "kind": "reprimand"}], **rules)
