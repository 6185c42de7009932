"""A host's own numbers and keys go in and come out as it means them."""

from decimal import Decimal
from fractions import Fraction

import polars as pl
import pytest
import yaml

import covenant_rules as cr
from covenant_rules import model as m


@pytest.mark.slow
@pytest.mark.parametrize("in_filling", [True, False])
@pytest.mark.parametrize("hundred", [100.0, Decimal(100), Fraction(100)], ids=repr)
def test_a_unit_exactly_on_its_computed_target_meets_it(hundred, in_filling):
    covenant = cr.covenant_of("C", [cr.Criterion("1", "Task", 40, registered=m.Slot("pending", with_={"below": "nothing"}))])
    units = []
    rows = []
    expected = {}
    for offences in range(101, 141):
        unit = f"u{offences}"
        target = {"target": hundred * 83 / offences}
        filling = m.Filling(use="police.clearance", with_=target if in_filling else {"target": "registered"})
        units.append(m.Registration(unit, unit, slots={"1": filling}, targets={} if in_filling else {"1": target}))
        solved = 83 if offences % 4 else 82
        rows.append({"unit": unit, "police.solved_cases": solved, "police.offences": offences})
        expected[unit] = 40 if solved == 83 else 0
    bloc = cr.load(covenant, registrations=m.Registrations(covenant.covenant, units), reports=rows)

    assert {result.unit: result.total for result in cr.verify(cr.record(bloc)).standings} == expected
    assert dict(pl.DataFrame(cr.score(bloc, pl.DataFrame(rows))).select("unit", "total").rows()) == expected


@pytest.mark.parametrize("dump", [yaml.safe_dump, yaml.dump])
def test_classes_are_written_as_a_plain_dict(dump):
    covenant = cr.covenant_of("C", [cr.Criterion("x", "X", 10, graded=1)])
    awards = cr.Awards(covenant.covenant, "rounded", classes=[cr.ClassRule("good", "Good", ">= 0")])
    standings = cr.score(cr.load(covenant, reports=[{"unit": "a", "x": 9}], awards=awards))

    assert dump(cr.conclude(standings).classes) == "a: good\n"
