"""The measure behind a *typed target*, which a unit typed into a slot on the server.

The server names that measure after the slot's number, so its id does not say what it measures.
Papers add and compare figures by an id made from the title instead.
"""

from __future__ import annotations

from attrs import evolve

from covenant_rules._common.language import id_of
from covenant_rules._engine.compiled.bloc import Registration
from covenant_rules._engine.formula.quantity import Measure
from covenant_rules._engine.formula.units_of_measure import last_brackets
from covenant_rules._engine.scoring.evidence import evidence_of
from covenant_rules._engine.scoring.standing import Standings

# The server stores such a measure under its slot's number. So one id may hold a forest for
# one unit and a herd for another, while the same forest has several ids.
TYPED_PREFIX = "ket-qua-"


def measure_of(standings: Standings, unit: str, name: str) -> Measure | None:
    """Return a measure as *unit* means it: that of a typed target takes its title and id from the target."""
    measure = standings.covenant.measures.get(name)
    if measure is None or not name.startswith(TYPED_PREFIX):
        return measure
    return as_registered(measure, evidence_of(standings.bloc, standings.stage).registrations[unit])


def as_registered(measure: Measure, registration: Registration) -> Measure:
    """Return the *measure* of a typed target under the title that the unit gave that target."""
    for filling in registration.slots.values():
        if {used for line in filling.lines for used in line.measures} == {measure.id}:
            # This slot measures nothing else. Its title serves, unless the measure's has a unit in brackets.
            title = measure.title
            if filling.title is not None and not last_brackets(title.vi):
                title = filling.title
            return evolve(measure, id=id_of(title.vi), title=title)
    return measure


def reported_as(standings: Standings, unit: str, meant: str) -> str:
    """Return the name under which *unit* reports the measure that `measure_of` calls *meant*."""
    registration = evidence_of(standings.bloc, standings.stage).registrations[unit]
    lines = (line for filling in registration.slots.values() for line in filling.lines)
    for name in (used for line in lines for used in line.measures):
        measure = measure_of(standings, unit, name)
        if measure is not None and measure.id == meant:
            return name
    return meant
