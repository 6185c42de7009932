"""Edit a year for each of a range of seeds, and count the outcomes: `python -m tests.properties.edits 0 200`."""

import argparse
import sys
from collections import Counter
from random import Random

from tests.properties.edits.office import EQUAL, TOLD, WAYS_TO_REPORT, SilentlyWrongError, finished_year
from tests.properties.edits.steps import STEPS, verify_record
from tests.properties.edits.workbook import WronglyRefusedError

import covenant_rules as cr

REFUSED = "wrongly refused"
WRONG = "silently wrong"
OUTCOMES = (EQUAL, TOLD, REFUSED, WRONG)  # from best to worst


def outcomes_of(seed, length):
    """Yield the outcome of each step of one sequence, which ends at its first fault."""
    random = Random(seed)
    taken = [random.choice(["vi", "en"]), random.choice(list(WAYS_TO_REPORT))]
    try:
        with finished_year(*taken) as office:
            for step in random.choices(STEPS, k=length):
                taken.append(step.__name__)
                yield step(office, random)
            verify_record(office)
    except (WronglyRefusedError, SilentlyWrongError, cr.CovenantError) as error:
        outcome = WRONG if isinstance(error, SilentlyWrongError) else REFUSED
        print(f"seed {seed}, {outcome}: {' '.join(taken)}: {error}", flush=True)
        yield outcome


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("first", type=int)
    parser.add_argument("end", type=int)
    parser.add_argument("--steps", type=int, default=5)
    arguments = parser.parse_args()
    sequences = Counter()
    steps = Counter()
    for seed in range(arguments.first, arguments.end):
        outcomes = list(outcomes_of(seed, arguments.steps))
        steps.update(outcomes)
        sequences[max(outcomes, key=OUTCOMES.index)] += 1
    for outcome in OUTCOMES:
        print(f"{outcome}: {sequences[outcome]} sequences, {steps[outcome]} steps")
    return bool(sequences[REFUSED] or sequences[WRONG])


if __name__ == "__main__":
    sys.exit(main())
