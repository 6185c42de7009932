"""Every covenant of `specs/` and of the sectors' examples keeps the invariants that users run on their own."""

from pathlib import Path

import pytest
from tests.properties.effort import examples

import covenant_rules as cr
from covenant_rules.testing import invariants

ROOT = Path(__file__).parents[2]
FILES = [*ROOT.glob("specs/**/covenant.yaml"), *ROOT.glob("plugins/*/example*/**/covenant.yaml")]
YEARS = sorted(path.parent.relative_to(ROOT).as_posix() for path in FILES)
DRAWN = ["ranges_hold", "accounts_add_up", "routes_agree"]
LEAST_DECIDED = 0.95

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("year", YEARS)
def test_a_shipped_covenant_keeps_the_invariants(year):
    test = invariants(ROOT / year, examples=examples(200) // 5)

    for invariant in DRAWN:
        test(invariant)


def test_nothing_shipped_is_refuted_and_nearly_all_is_decided():
    proofs = {year: cr.prove(ROOT / year) for year in YEARS}

    assert {year: proof.text("en") for year, proof in proofs.items() if proof.refuted} == {}
    answers = sum(len(proof.answers) for proof in proofs.values())
    undecided = sum(len(proof.undecided) for proof in proofs.values())
    assert answers > len(YEARS)
    assert 1 - undecided / answers >= LEAST_DECIDED
