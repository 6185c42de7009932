"""A program asks for a form before any unit is registered or has reported."""

from pathlib import Path

import covenant_rules as cr

COVENANT = Path(__file__).parents[2] / "specs/rule-forms/R01/covenant.yaml"


def test_any_unit_gets_the_questions_of_a_registered_one():
    alone = cr.load(COVENANT.read_bytes())
    units = {"covenant": alone.covenant.id, "units": [{"unit": "xa-moi", "title": "xa-moi"}]}
    registered = cr.load(COVENANT.read_bytes(), registrations=units)

    assert cr.questions(alone, "xa-moi") == cr.questions(registered, "xa-moi")
