"""What the test of keys and their places needs to know about `awards.yaml`."""

from functools import partial

from attrs import evolve
from tests.properties.period_reference import Reference, draw_complete_year
from tests.properties.wide_policies import wide_year

from covenant_rules._testing.years.strategy import seeded_tape

# Every third year is on conditions, which have the most pairs.
SEEDS = [*range(600), *range(600, 2100, 3)]
SEEDS_OF_PERIODS = range(120)
WORDS = {"covenant", "id", "title", "source", "note", "because", "authority", "illustrative", "ballot.manner"}
WORDS |= {"awards.groups"}  # their titles
LIMITS_OF_FACTS = {"ballot.written", "quota.exception"}  # they only say which facts are refused (E883, E891)
NOT_DECIDING = WORDS | LIMITS_OF_FACTS
EXCUSED = {
    "class.quota: by_class": "The class would depend on itself, which is refused (E872).",
    "unclassified.when: class": "The class would depend on itself, which is refused (E872).",
    "class.when: class": "It may name only a higher class, which no candidate has.",
    "award.when: veto": "No candidate is under a veto, whichever is named.",
    "class.when: veto": "No candidate is under a veto, whichever is named.",
    "election.when: veto": "No candidate is under a veto, whichever is named.",
    **dict.fromkeys(
        [
            "periodrules.classes: floors",
            "periodrules.classes: otherwise",
            "periodrules.unclassified: *",
            "periodrules.conditions: when",
            "awards.periods: conditions",
            "year.exceptions: period",
        ],
        "A period is decided by the same code as the year, in which this key counts.",
    ),
    **dict.fromkeys(
        ["condition.*: periods", "person_condition.unit: periods", "[enu]*.when: periods"],
        "It is a number of the unit, like `points`, and counts in a class and in an award.",
    ),
}


def draws():
    for seed in SEEDS:
        year = wide_year(seed)
        if not year.reference().refusal():
            yield year.policy, partial(results_of, year)
    for seed in SEEDS_OF_PERIODS:
        year = draw_complete_year(seeded_tape(seed))
        yield year.awards, partial(results_of_periods, year)


def results_of_periods(year, policy):
    return Reference(evolve(year, awards=policy)).outcomes()


def results_of(year, policy):
    meeting = evolve(year, policy=policy).reference()
    return None if meeting.refusal() else meeting.outcomes()
