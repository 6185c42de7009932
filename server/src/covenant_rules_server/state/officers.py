"""Whether a year has elected other officers, so that its signers must not go into the next.

The rule is that of `covenant-rules next-year`, which has no public name; `test_officers.py` holds the two together.
"""

from __future__ import annotations

import covenant_rules as cr


def elects_other_officers(standings: cr.Standings) -> bool:
    """Say whether some election is decided, and its winners are not known to hold that office already."""
    bloc = standings.bloc
    if bloc.awards is None:
        return False
    offices = {rule.id for rule in bloc.awards.awards if rule.elected}
    stated = [held for held in bloc.awards.year.earlier or () if held.award in offices]
    linked = [held for held in bloc.links.earlier or () if held.award in offices and not held.is_open]
    known_years = [held.year for held in stated] + [held.year for held in linked]
    first_day = bloc.covenant.year.first
    year = first_day.year - 1 if first_day else max(known_years, default=None)
    given = cr.conclude(standings).awards if offices else ()
    for office in offices:
        winners = {award.unit for award in given if award.name == office}
        stated_units = {held.unit for held in stated if (held.award, held.year) == (office, year)}
        linked_units = {held.who for held in linked if (held.award, held.year) == (office, year)}
        if winners and winners != (stated_units or linked_units):
            return True
    return False
