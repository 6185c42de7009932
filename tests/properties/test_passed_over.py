"""A unit that is passed over is told why. The plain reference says who that is, and what stopped it."""

from copy import deepcopy

import pytest
from attrs import evolve
from hypothesis import assume, given
from hypothesis import strategies as st
from tests.properties.award_reference import rank_of
from tests.properties.effort import examples, never_few, seeded
from tests.properties.small_policies import classes, conditions, mixed, quotas
from tests.properties.small_years import COVENANT, small_years

import covenant_rules as cr
from covenant_rules.office.docx.year import Year
from covenant_rules.output.wording.awards import lines

pytestmark = pytest.mark.slow

CLEAN = {"not": {"violation": "any"}}
# Each condition, with the words by which a reader knows that it stopped a unit.
HURDLES = {
    "violation “Fault": CLEAN,
    "has not submitted “Summary” on time": {"reported": "summary"},
    "belongs to the group “new”": {"not": {"group": "new"}},
    "does not have a total of 5 points or more": {"points": ">= 5"},
}
LIMITS = {
    "does not rank from first to third": {"rank": "<= 3"},
    "it is proposed for “Flag”": {"not": {"award": "flag"}},
}


def hurdles(drawing, names):
    """Return three classes, a flag and a letter, whose conditions many units miss."""
    tape = drawing.tape

    def some(choices):
        return deepcopy([choice for choice in choices.values() if tape.chance(3)])

    def quota():
        return {"at_most": tape.of((1, 2)), "order": "rank", "ties": "all", "unused": "lost"}

    return {
        "covenant": COVENANT["covenant"],
        "compare": "rounded",
        "vetoed": "none",
        "reports": [{"id": "summary", "title": "Summary", "due": "2026-12-15"}],
        "classes": [
            {
                "id": "good",
                "title": "Good",
                "points": ">= 3",
                "quota": quota(),
                "otherwise": "next",
            },
            {
                "id": "fair",
                "title": "Fair",
                "points": "2 ..< 3",
                "when": [{"reported": "summary"}],
                "otherwise": "next",
            },
            {"id": "poor", "title": "Poor", "points": "< 2"},
        ],
        "awards": [
            {
                "id": "flag",
                "title": "Flag",
                "when": [{"rank": "<= 3"}, deepcopy(CLEAN), *some(HURDLES)],
                "quota": quota(),
            },
            {"id": "letter", "title": "Letter", "when": some(HURDLES | LIMITS), "quota": quota()},
        ],
        "facts": {
            "violations": [
                {"unit": name, "kind": f"Fault of {name}"} for name in names if tape.chance(2)
            ],
            "reports": {"summary": {name: tape.of(("2026-12-15", "2026-12-16")) for name in names}},
            "groups": {"new": [name for name in names if tape.chance(3)]},
            "registered": {},
        },
    }


def passed_over(meeting, rule, holders):
    """Yield the losers that have the rank that an award names, or outrank a winner of their bloc."""
    ranks = {name: rank_of(name, meeting.units, meeting.method) for name in meeting.units}
    limits = [asked for asked in rule["when"] if "rank" in asked and ">" not in str(asked["rank"])]
    winners = holders[rule["id"]]
    for name, unit in meeting.units.items():
        if name in winners or ranks[name] is None:
            continue
        has_rank = limits and meeting.meets(name, limits, holders, rule["id"])
        rivals = [
            ranks[winner] or 0 for winner in winners if meeting.units[winner].bloc == unit.bloc
        ]
        if has_rank or ranks[name] < max(rivals, default=0):
            yield name


def classes_missed(meeting, name, holders):
    current = meeting.first_class(name)
    while current in meeting.class_ids and name not in holders[current]:
        yield current
        current = meeting.class_below(meeting.named("classes", current))


@pytest.mark.parametrize("subject", [hurdles, conditions, quotas, classes, mixed])
@seeded(examples(200))
@given(data=st.data())
def test_a_unit_that_is_passed_over_is_told_why(subject, data):
    """The command, the minutes and the unit's account have the same sentence on each such award and class."""
    year = data.draw(small_years(subject))
    meeting = year.reference()
    holders, *other_outcomes = meeting.outcomes()
    assume(not other_outcomes)
    papers = Year(cr.score(year.load()), "en")
    title = papers.conclusions.policy.title
    command = "\n".join(lines(papers.conclusions, "en"))
    minutes = "\n".join([*papers.decisions("class"), *papers.decisions("award")])

    told = []
    for rule in year.policy["awards"]:
        if rule.get("to") == "people":
            continue
        for name in passed_over(meeting, rule, holders):
            (sentence,) = sentences_on(title(rule["id"]).en, papers.award_reasons(name))
            told.append(sentence)
            if subject is hurdles:
                assert_names_a_true_cause(sentence, meeting, name, rule, holders)
    for name in meeting.units:
        for missed in classes_missed(meeting, name, holders):
            if not meeting.is_vetoed(name):
                (sentence,) = sentences_on(title(missed).en, papers.class_reasons(name))
                told.append(sentence)

    assert [
        sentence for sentence in told if sentence not in command or sentence not in minutes
    ] == []


def sentences_on(title, sentences):
    return [
        sentence for sentence in sentences if sentence.partition("“")[2].startswith(f"{title}”")
    ]


def assert_names_a_true_cause(sentence, meeting, name, rule, holders):
    is_true = {
        words: asked in rule["when"] and not meeting.holds(name, asked, holders, rule["id"])
        for words, asked in (HURDLES | LIMITS).items()
    }
    is_true["falls under a veto"] = meeting.is_vetoed(name)
    rivals = [
        winner
        for winner in holders[rule["id"]]
        if meeting.units[winner].bloc == meeting.units[name].bloc
    ]
    ahead = [rival for rival in rivals if meeting.key(rival, rule) > meeting.key(name, rule)]
    is_true["is filled by"] = len(ahead) >= rule["quota"]["at_most"]

    assert {is_true[words] for words in is_true if words in sentence} == {True}, sentence


@seeded(never_few(400))
@given(small_years(hurdles))
def test_only_a_violation_that_decides_is_published(year):
    """Without a published violation, the unit would have other awards."""
    papers = Year(cr.score(year.load()), "en")
    published = "\n".join(
        [*lines(papers.conclusions, "en"), *papers.decisions("class"), *papers.decisions("award")]
    )

    for violation in year.policy["facts"]["violations"]:
        policy = deepcopy(year.policy)
        policy["facts"]["violations"].remove(violation)
        decides = evolve(year, policy=policy).reference().outcomes() != year.reference().outcomes()
        assert decides or violation["kind"] not in published
