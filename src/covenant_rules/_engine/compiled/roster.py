"""The registrations of a bloc, indexed once however often its reports are replaced."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Mapping
from fractions import Fraction
from functools import cached_property

from attrs import frozen

from covenant_rules._common.diagnostics import UnknownUnitError
from covenant_rules._common.memo import memo_of, once_per_value
from covenant_rules._common.names import name_key
from covenant_rules._common.semantics import undone
from covenant_rules._engine.compiled.bloc import (
    Bloc,
    Filling,
    Registration,
    merges_after,
    shared_slots,
    unknown_unit_error,
)

WHOLE_SHARE = Fraction(100)


@frozen(eq=False)
class Roster:
    """The units that signed a covenant."""

    units: tuple[Registration, ...]

    @cached_property
    def registrations(self) -> Mapping[str, Registration]:
        """The registrations by unit."""
        return {registration.unit: registration for registration in self.units}

    @cached_property
    def successors(self) -> Mapping[str, tuple[str, ...]]:
        """For each former unit, the units that it was merged into; several if it was divided."""
        successors: dict[str, tuple[str, ...]] = {}
        for registration in self.units:
            for former in registration.merged_from:
                successors[former] = (*successors.get(former, ()), registration.unit)
        return successors

    @cached_property
    def absorbed(self) -> tuple[str, ...]:
        """The former units that other units took over in full: their shares add up to 100 per cent."""
        taken = defaultdict[str, Fraction](Fraction)
        for registration in self.units:
            for former in registration.merged_from:
                if former != registration.unit:
                    taken[former] += registration.shares.get(former, WHOLE_SHARE)
        return tuple(former for former, share in taken.items() if share >= WHOLE_SHARE)

    @cached_property
    def bloc_names(self) -> Mapping[str, str]:
        """One spelling of each bloc that a registration names, by its `name_key`."""
        names = {registration.bloc for registration in self.units if registration.bloc}
        # In reverse, so that of several spellings the first in sorted order is kept.
        return {name_key(name): name for name in sorted(names, reverse=True)}

    @cached_property
    def choices(self) -> Counter[frozenset[tuple[str, Filling]]]:
        """The number of units that made each choice of indicators for their slots."""
        return Counter(map(shared_slots, self.units))

    @cached_property
    def without_bloc(self) -> tuple[str, ...]:
        """The units whose registration names no bloc."""
        return tuple(registration.unit for registration in self.units if not registration.bloc)


@once_per_value
def roster_of(bloc: Bloc) -> Roster:
    """Return the roster of *bloc*; copies of it with other reports share one."""
    # Such copies have the same covenant and the same tuple of registrations, so the covenant caches its latest roster.
    cache = memo_of(bloc.covenant)
    roster: Roster | None = cache.get(Roster)
    if roster is None or roster.units is not bloc.registrations:
        roster = Roster(bloc.registrations)
        cache[Roster] = roster
    return roster


def keeps_its_figures(bloc: Bloc, former: str, successor: Registration) -> bool:
    """Say whether *former* gave only a share away during the year. What it reports afterwards is of its rest alone."""
    if not merges_after(bloc.covenant.period_ids[0], successor, bloc.covenant):
        return False
    roster = roster_of(bloc)
    goes_on = former in roster.registrations and former not in roster.absorbed
    return goes_on and not undone("giver-keeps-its-figures")


def registration_of(bloc: Bloc, unit: str) -> Registration:
    """Return what *unit* signed, or raise an `UnknownUnitError` that lists the units of *bloc*."""
    registrations = roster_of(bloc).registrations
    if unit not in registrations:
        titles = {member.unit: member.title for member in bloc.registrations}
        raise UnknownUnitError(unknown_unit_error(unit, titles))
    return registrations[unit]
