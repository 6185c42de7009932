"""The ranges that scoring remembers between units are those that the plain folds give for each unit alone."""

import pytest
from tests.support.years import year_of

from covenant_rules._engine.formula.direction import tight_ranges
from covenant_rules._engine.formula.ranges import ranges
from covenant_rules._engine.scoring.compiled import compile_covenant
from covenant_rules._engine.scoring.evidence import evidence_of, known_values


@pytest.mark.bulk
@pytest.mark.parametrize("seed", range(20))
def test_every_number_of_a_card_equals_the_reference(seed):
    bloc = year_of(seed, complete=False).load()
    every = evidence_of(bloc, "final")
    for evidence in map(every.of, every.registrations):
        compiled = compile_covenant(evidence.covenant, frozenset(evidence.report.stated))
        formulas = compiled.points
        known = known_values(compiled.symbols, evidence)
        outer = ranges(formulas.roots, known)
        places = formulas.calculation.results
        remaining = formulas.calculation.remaining(places, formulas.compute(evidence)[0])
        tight = tight_ranges([remaining[place] for place in places if place in remaining], known)
        for root, place, value in zip(formulas.roots, places, formulas.evaluate(evidence).values(), strict=True):
            assert value == (tight[remaining[place]] if place in remaining else outer[root])
