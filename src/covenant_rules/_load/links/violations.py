"""Carries violations from the member blocs, whose units take part here, so that the rules here can judge them.

Only the kind is handed on, since a note is meant for the bloc that wrote it.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping

from covenant_rules._common.semantics import undone
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.links import Extract, LinkedViolation
from covenant_rules._engine.model.links import Links
from covenant_rules._load.links.succession import Succession
from covenant_rules._load.links.vetoes import same_units


def needs_violations(shape: Links, source: str) -> bool:
    """Say whether *source* hands on the violations of its units."""
    return source in shape.units and not undone("violations-follow-their-unit")


def violations_by_unit(bloc: Bloc) -> dict[str, tuple[str, ...]]:
    """Return the kinds of violation of each unit of a source, with those that it took from its own members."""
    own = bloc.awards.year.violations if bloc.awards else None
    people = {person.person for person in bloc.awards.year.people} if bloc.awards else set()
    kinds = defaultdict[str, set[str]](set)
    for violation in own or ():
        if violation.unit not in people:
            kinds[violation.unit].add(violation.kind)
    for linked in bloc.links.violations:
        kinds[linked.unit].add(linked.kind)
    return {unit: tuple(sorted(kinds[unit])) for unit in sorted(kinds)}


def linked_violations(
    shape: Links, extracts: Mapping[str, Extract], successions: Mapping[str, Succession]
) -> Iterator[LinkedViolation]:
    """Yield the violations of the member blocs, under the ids that their units have here."""
    for source in shape.units:
        extract = extracts[source]
        for unit, unit_there in same_units(shape.sources[source], successions[source]):
            for kind in extract.violations.get(unit_there, ()):
                yield LinkedViolation(unit, kind, extract.label.vi)
