"""The minutes give every reason that is needed, and none that the ranking and the lists of winners show.

The plain reference says who wins, and from that, who would ask why.
"""

import re
from copy import deepcopy
from typing import NamedTuple
from unittest.mock import patch

import pytest
from attrs import evolve
from hypothesis import assume, given
from hypothesis import strategies as st
from tests.properties.award_reference import NO_LIMIT, as_award, rank_of
from tests.properties.effort import examples, never_few, seeded
from tests.properties.small_policies import ballots, classes, conditions, mixed, quotas
from tests.properties.small_years import COVENANT, small_years
from tests.support.refusals import opened

import covenant_rules as cr
from covenant_rules._engine.awards.conclude import apply_policy
from covenant_rules._explain.results.awards import conclusion_lines
from covenant_rules._office.docx.year import Year

pytestmark = pytest.mark.slow

CLEAN = {"not": {"violation": "any"}}
VOTED = {"passed": "vote"}
RUNNERS_UP = {"not": {"rank": 1}}
# Each condition, with the words by which a reader knows that it stopped a unit.
HURDLES = {
    "violation “Fault": CLEAN,
    "has not submitted “Summary” on time": {"reported": "summary"},
    "belongs to the group “new”": {"not": {"group": "new"}},
    "does not have a total of 5 points or more": {"points": ">= 5"},
    "has not passed the ballot": VOTED,
}
LIMITS = {
    "does not rank from first to third": {"rank": "<= 3"},
    "it ranks first": RUNNERS_UP,
    "it is proposed for “Flag”": {"not": {"award": "flag"}},
}
KNOWN = [*HURDLES.values(), *LIMITS.values()]
REFUSAL = re.compile(
    r"(?P<names>Unit \w(?:; Unit \w)*) (?:ranks \w+ but |passed the ballot but )?"
    r"(?:(?:is|are) not (?:proposed for|elected as)|do(?:es)? not get) "
    r"(?P<titles>“.*?”)(?:, (?:each )?because |: )(?P<cause>.*)"
)
MISSED_CLASS = re.compile(r"(?P<names>Unit \w(?:; Unit \w)*): The points suffice for “(?P<title>.*?)”")


def hurdles(drawing, names):
    """Return three classes, three awards and an office, whose conditions many units miss."""
    tape = drawing.tape

    def some(choices):
        return deepcopy([choice for choice in choices.values() if tape.one_in(4)])

    def quota():
        ties = tape.of(("all", "none"))
        return {"at_most": tape.of((1, 2)), "order": "rank", "ties": ties, "unused": "lost"}

    def award(name, when):
        return {"id": name, "title": name.title(), "when": when, "quota": quota()}

    ballot = {
        "id": "vote",
        "title": "Vote",
        "members": 9,
        "denominator": "members",
        "passes": "> 1/2",
        "manner": "open",
        "written": False,
        "quorum": {"share": "none"},
    }
    votes = {name: tape.of((9, 6, 2)) for name in names if not tape.one_in(3)}
    return {
        "covenant": COVENANT["covenant"],
        "compare": "rounded",
        "vetoed": "none",
        "withdrawal": tape.of(("move_up", "stay")),
        "reports": [{"id": "summary", "title": "Summary", "due": "2026-12-15"}],
        "ballots": [ballot],
        "classes": [
            {"id": "good", "title": "Good", "points": ">= 3", "quota": quota(), "otherwise": "next"},
            {
                "id": "fair",
                "title": "Fair",
                "points": "2 ..< 3",
                "when": [{"reported": "summary"}],
                "otherwise": "next",
            },
            {"id": "poor", "title": "Poor", "points": "< 2"},
        ],
        "elections": [{"id": "head", "title": "Head", "ballot": "vote", "seats": 1, "ties": "none"}],
        "awards": [
            award("flag", [{"rank": "<= 3"}, deepcopy(CLEAN), *some(HURDLES)]),
            award("letter", some(HURDLES | LIMITS)),
            award("praise", [{"not": {"award": "flag"}}, *some(HURDLES)]),
        ],
        "facts": {
            "violations": [{"unit": name, "kind": f"Fault of {name}"} for name in names if tape.one_in(3)],
            "withdrawn": [
                {"unit": name, "from": tape.of(("all", "flag")), "because": "Modesty"}
                for name in names
                if tape.one_in(5)
            ],
            "reports": {"summary": {name: tape.of(("2026-12-15", "2026-12-16")) for name in names}},
            "ballots": {"vote": {"present": 9, "votes": votes or {names[0]: 2}}},
            "groups": {"new": [name for name in names if tape.one_in(3)]},
            "registered": {},
        },
    }


class Loser:
    """A unit that does not get an award, as the reference sees it."""

    def __init__(self, meeting, holders, rule, name):
        self.meeting = meeting
        self.holders = holders
        self.rule = rule
        self.name = name
        self.quota = rule.get("quota", NO_LIMIT)
        self.is_office = rule not in meeting.policy["awards"]
        self.rank = self.rank_of(name)
        self.winners = self.in_own_bloc(holders[rule["id"]])
        self.unmet = [asked for asked in rule["when"] if not self.holds(asked)]
        self.held = [one["id"] for one in meeting.policy["awards"] if name in holders[one["id"]]]
        self.is_gone = name in meeting.gone(rule["id"])

    def rank_of(self, name):
        return rank_of(name, self.meeting.units, self.meeting.method)

    def holds(self, asked):
        return self.meeting.holds(self.name, asked, self.holders, self.rule["id"])

    def in_own_bloc(self, names):
        units = self.meeting.units
        return [name for name in names if name in units and units[name].bloc == units[self.name].bloc]

    def needs_reason(self):
        """Return whether the minutes must tell it why; None for a rare policy, of which the manual says nothing."""
        if self.has_another_award():
            return False
        if self.held and not self.is_office and any(asked not in KNOWN for asked in self.unmet):
            return None
        if self.quota.get("order") == "votes" and self.meeting.passed(self.name, self.quota["ballot"]):
            return True
        if self.is_office:
            return False
        if self.has_award_of_own_group():
            return None
        ranks = [self.rank_of(winner) for winner in self.winners]
        if self.rank is not None and any(rank is not None and self.rank <= rank for rank in ranks):
            return True
        if self.quota != NO_LIMIT:
            if not self.has_plain_quota():
                return None if self.could_have_a_place() else False
            if self.rank is None or None in ranks:
                return None if self.could_have_a_place() else False
            if len(ranks) >= self.quota["at_most"]:
                return False
        if self.has_the_rank():
            return True
        if self.unmet or self.meeting.is_vetoed(self.name):
            return False if self.names_ranks_plainly() else None
        return True if self.is_gone else self.lost_a_tie()

    def has_another_award(self):
        if self.is_office or not self.held:
            return False
        if any({"not": {"award": award}} in self.unmet for award in self.held):
            return True
        return RUNNERS_UP in self.unmet

    def has_award_of_own_group(self):
        """Say whether this award is for another group, while some award is kept for the unit's own."""
        conditions = [asked for award in self.meeting.policy["awards"] for asked in award["when"]]
        on_groups = [asked for asked in conditions if "group" in asked.get("not", asked)]
        return any(asked in on_groups for asked in self.unmet) and any(map(self.holds, on_groups))

    def has_plain_quota(self):
        """Say whether an award has the same few places in each bloc, whatever else is decided."""
        awards = self.meeting.policy["awards"]
        inherits = any(one.get("quota", {}).get("unused") == self.rule["id"] for one in awards)
        is_varied = {"within", "exception", "at_least", "ballot"} & self.quota.keys()
        return bool(self.quota.get("at_most")) and not inherits and not is_varied

    def could_have_a_place(self):
        is_candidate = not self.unmet and not self.meeting.is_vetoed(self.name)
        return is_candidate or self.has_the_rank() or not self.names_ranks_plainly()

    def names_ranks_plainly(self):
        """Say whether no rank and no other award hides inside another condition."""
        plain = [asked for asked in self.rule["when"] if "rank" in asked or asked in KNOWN]
        others = [asked for asked in self.rule["when"] if asked not in plain]
        return not re.search("rank|holds|award", str(others))

    def has_the_rank(self):
        """Say whether it has a rank that the award names, or else is among the best for the places."""
        limits = [one for one in self.rule["when"] if "rank" in one and ">" not in str(one["rank"])]
        if limits:
            return any(map(self.holds, limits))
        if self.rank is None or not self.names_ranks_plainly():
            return False
        places = self.quota.get("at_most")
        if not isinstance(places, int) or not places:
            places = 1
        if {"not": {"award": "flag"}} in self.rule["when"]:
            places += len(self.in_own_bloc(self.holders["flag"]))
        return self.rank <= places

    def lost_a_tie(self):
        """Say whether a candidate is among those tied for the places that stay empty."""
        meeting = self.meeting
        ahead = [
            other
            for other in self.in_own_bloc(meeting.units)
            if meeting.meets(other, self.rule["when"], self.holders, self.rule["id"])
            and not meeting.is_vetoed(other)
            and other not in meeting.gone(self.rule["id"])
            and meeting.key(other, self.rule) > meeting.key(self.name, self.rule)
        ]
        return len(ahead) < self.quota["at_most"]

    def true_causes(self):
        """Return whether each thing that a sentence may say is true of it."""
        causes = {words: asked in self.unmet for words, asked in (HURDLES | LIMITS).items()}
        causes["falls under a veto"] = self.meeting.is_vetoed(self.name)
        causes["withdrew"] = self.is_gone
        is_candidate = all(asked == CLEAN for asked in self.unmet)  # but for a private violation
        causes["is filled by"] = is_candidate and not self.lost_a_tie()
        causes["has fewer places than"] = causes["is filled by"]
        causes["tied"] = not self.unmet
        if self.is_office:  # it is filled from all blocs
            causes["is filled by"] = not self.unmet
        votes = self.meeting.facts["ballots"]["vote"]["votes"]
        if self.name not in votes and any(asked != VOTED for asked in self.unmet):
            causes["has not passed the ballot"] = False  # it never stood
        return causes


class Refusal(NamedTuple):
    names: list
    titles: list
    cause: str


def refusals_in(sentences):
    matches = filter(None, (REFUSAL.fullmatch(sentence.strip()) for sentence in sentences))
    return [
        Refusal(units_in(match["names"]), re.findall("“(.*?)”", match["titles"]), match["cause"]) for match in matches
    ]


def units_in(text):
    return re.findall(r"Unit (\w)\b", text)


def causes_for(name, title, refusals):
    return [one.cause for one in refusals if name in one.names and title in one.titles]


def papers_of(year):
    """Return the papers even of a year whose drawn facts contradict its rules, as those of an old record may."""
    papers = Year(cr.score(evolve(opened(year.load), refusals=())), "en")
    with patch("covenant_rules._office.docx.year.conclude_as_decided", apply_policy):
        assert papers.conclusions is not None  # they are kept from here on
    return papers


def settled(year):
    """Return the reference, its winners and the papers of a year in which no tie is left to the meeting."""
    meeting = year.reference()
    holders, *other_outcomes = meeting.outcomes()
    assume(not other_outcomes)
    return meeting, holders, papers_of(year)


def losers(meeting, holders):
    for rule in (*meeting.policy["awards"], *map(as_award, meeting.policy.get("elections", ()))):
        if rule.get("to") != "people":
            names = [name for name in meeting.units if name not in holders[rule["id"]]]
            yield from (Loser(meeting, holders, rule, name) for name in names)


SUBJECTS = [hurdles, conditions, quotas, classes, ballots, mixed]


@pytest.mark.parametrize("subject", SUBJECTS)
@seeded(examples(200))
@given(data=st.data())
def test_a_unit_that_is_passed_over_is_told_why(subject, data):
    """The minutes and the command tell each needed reason once, and no other; the account has them too."""
    meeting, holders, papers = settled(data.draw(small_years(subject)))
    minutes = refusals_in([*papers.decisions("award"), *papers.decisions("election")])

    assert refusals_in(conclusion_lines(papers.conclusions, "en")) == minutes
    for loser in losers(meeting, holders):
        title = papers.conclusions.policy.title(loser.rule["id"]).en
        told = causes_for(loser.name, title, minutes)
        in_account = causes_for(loser.name, title, refusals_in(papers.own_reasons(loser.name)))
        is_needed = loser.needs_reason()

        assert len(told) in {True: [1], False: [0], None: [0, 1]}[is_needed], (loser.name, title)
        assert len(told) <= len(in_account) <= 1
        if loser.has_another_award():
            assert not in_account
        if subject is hurdles:
            is_true = loser.true_causes()
            for cause in (*told, *in_account):
                assert {is_true[words] for words in is_true if words in cause} == {True}, cause


@seeded(examples(200))
@given(small_years(hurdles))
def test_the_same_reason_stands_in_one_sentence(year):
    """Units that lose the same awards for one cause share a sentence, and no unit hears a cause twice."""
    _, _, papers = settled(year)
    refusals = refusals_in(papers.decisions("award"))
    of_awards = [(one.cause, tuple(one.titles)) for one in refusals]
    of_units = [(one.cause, name) for one in refusals for name in one.names]

    assert len(set(of_awards)) == len(of_awards)
    assert len(set(of_units)) == len(of_units)


def classes_missed(meeting, name, holders):
    current = meeting.first_class(name)
    while current in meeting.class_ids and name not in holders[current]:
        yield current
        current = meeting.class_below(meeting.named("classes", current))


@pytest.mark.parametrize("subject", [hurdles, classes, mixed])
@seeded(examples(100))
@given(data=st.data())
def test_the_minutes_name_just_those_who_miss_the_class_of_their_points(subject, data):
    meeting, holders, papers = settled(data.draw(small_years(subject)))
    title = papers.conclusions.policy.title
    remarks = list(filter(None, map(MISSED_CLASS.match, papers.decisions("class"))))
    by_rules = set(meeting.units) - meeting.decided(*meeting.class_ids)
    told = [(name, remark["title"]) for remark in remarks for name in by_rules.intersection(units_in(remark["names"]))]
    needed = [
        (name, title(missed).en)
        for name in by_rules
        for missed in classes_missed(meeting, name, holders)
        if not meeting.is_vetoed(name)
    ]

    assert sorted(told) == sorted(needed), papers.decisions("class")
    causes = [remark.string.removeprefix(remark["names"]) for remark in remarks]
    assert len(set(causes)) == len(causes)
    for name, missed in needed:
        assert any(f"suffice for “{missed}”" in text for text in papers.own_reasons(name))
    is_plain = all(unit.key for unit in meeting.units.values())
    if subject is hurdles and is_plain:  # ranks alone fill the quota
        assert not any(map(units_in, causes)), causes


@pytest.mark.parametrize("subject", [hurdles, mixed])
@seeded(examples(50))
@given(data=st.data())
def test_an_account_says_what_the_unit_gets_and_a_form_names_no_colleague(subject, data):
    meeting, holders, papers = settled(data.draw(small_years(subject)))
    conclusions = papers.conclusions
    for name in meeting.units:
        account = conclusions.why(name, paper="account", language="en").splitlines()
        form = conclusions.why(name, paper="staff_form", language="en")

        assert account == [f"{sentence}." for sentence in papers.own_reasons(name)]
        assert set(units_in(form)) <= {name}
        for section, heading in (("awards", "Proposed for: "), ("elections", "Elected as: ")):
            rules = meeting.policy.get(section, ())
            won = [rule["id"] for rule in rules if name in holders[rule["id"]]]
            titles = "; ".join(conclusions.policy.title(award).en for award in won)
            expected = [f"{heading}{titles}."] if won else []
            assert [line for line in account if line.startswith(heading)] == expected


@seeded(never_few(400))
@given(small_years(hurdles))
def test_only_a_violation_that_decides_is_published(year):
    """Without a published violation, the unit would have other awards, or would have been put to the vote."""
    papers = papers_of(year)
    published = "\n".join(
        [*conclusion_lines(papers.conclusions, "en"), *papers.decisions("class"), *papers.decisions("award")]
    )
    facts = year.policy["facts"]

    for violation in facts["violations"]:
        policy = deepcopy(year.policy)
        policy["facts"]["violations"].remove(violation)
        decides = evolve(year, policy=policy).reference().outcomes() != year.reference().outcomes()
        is_left_out = violation["unit"] not in facts["ballots"]["vote"]["votes"]
        needs_vote = any(VOTED in rule["when"] for rule in policy["awards"])
        assert decides or (is_left_out and needs_vote) or violation["kind"] not in published
