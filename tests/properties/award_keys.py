"""What the test of keys and their places needs to know about `awards.yaml`."""

from functools import partial

from attrs import evolve
from tests.properties.wide_policies import wide_year

# Every third year is on conditions, which have the most pairs.
SEEDS = [*range(600), *range(600, 2100, 3)]
WORDS = {"covenant", "id", "title", "source", "note", "because", "authority", "illustrative", "ballot.manner"}
LIMITS_OF_FACTS = {"ballot.written", "quota.exception"}  # they only say which facts are refused (E883, E891)
NOT_DECIDING = WORDS | LIMITS_OF_FACTS
EXCUSED = {
    "class.quota: by_class": "The class would depend on itself, which is refused (E872).",
    "unclassified.when: class": "The class would depend on itself, which is refused (E872).",
    "class.when: class": "It may name only a higher class, which no candidate has.",
    "award.when: veto": "No candidate is under a veto, whichever is named.",
    "class.when: veto": "No candidate is under a veto, whichever is named.",
    "election.when: veto": "No candidate is under a veto, whichever is named.",
}


def draws():
    for seed in SEEDS:
        year = wide_year(seed)
        if not year.reference().refusal():
            yield year.policy, partial(results_of, year)


def results_of(year, policy):
    meeting = evolve(year, policy=policy).reference()
    return None if meeting.refusal() else meeting.outcomes()
