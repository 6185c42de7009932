"""Which units of last year each unit continues, so that papers can compare their figures.

A unit may have had another id or bloc last year.
`same` maps each member of this year to the member of last year that is the same unit.
In either year, each unit stands for itself before the period `merged_in`, and the merged unit for all from then on.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence

from attrs import evolve, field, frozen

from covenant_rules._common.language import Text
from covenant_rules._common.names import name_key
from covenant_rules._engine.compiled.bloc import Registration, merges_after
from covenant_rules._engine.compiled.calendar import is_there
from covenant_rules._engine.compiled.roster import WHOLE_SHARE
from covenant_rules._engine.scoring.evidence import evidence_of
from covenant_rules._engine.scoring.standing import Standings
from covenant_rules._load.links.succession import (
    ids_with_agreeing_titles,
    merged_earlier,
    pair_by_id_and_title,
)


@frozen
class Member:
    """A *unit* of one year's *standings*; *bloc* is their position among the blocs of a paper."""

    bloc: int
    unit: str
    standings: Standings = field(eq=False)

    @property
    def registration(self) -> Registration:
        """What the unit registered in that year."""
        return evidence_of(self.standings.bloc, self.standings.stage).registrations[self.unit]

    @property
    def name(self) -> str:
        """Its title, as titles are compared."""
        return name_key(self.registration.title.vi)

    @property
    def took_all_whole(self) -> bool:
        """Whether it took over each of its former units in full, and not only a share."""
        return all(share == WHOLE_SHARE for share in self.registration.shares.values())

    def merges_after(self, period: str | None) -> bool:
        """Say whether it takes in its former units only after *period*."""
        return merges_after(period, self.registration, self.standings.covenant)

    def is_absent(self, period: str | None) -> bool:
        """Say whether its year has this *period*, and it did not exist then."""
        covenant = self.standings.covenant
        if period is None or period not in covenant.period_ids:
            return False
        return not is_there(covenant, self.registration, [period])


# By this year's unit, and then by period.
Predecessors = Mapping[str, Mapping[str | None, Sequence[Member]]]
TwoYears = tuple[Standings, Standings | None]


def former_ids(standings: Standings, previous: Standings) -> dict[str, str]:
    """Return the id that each unit has in *previous*: as a link to that year says, or else by ids and titles."""
    links = standings.bloc.links
    titles_before = {result.unit: result.title for result in previous}
    # If this year links to *previous*, which is known by its edition and units, the link has paired the units.
    for source, counterparts in links.counterparts.items():
        extract = links.extracts[source]
        is_previous = (
            extract.edition == previous.covenant.edition and extract.units == titles_before
        )
        if is_previous:  # a merged unit has several counterparts, and so no one former id
            return {unit: ids[0] for unit, ids in counterparts.items() if len(ids) == 1}
    titles = {signed.unit: signed.title for signed in standings.bloc.registrations}
    return dict(pair_by_id_and_title(titles, titles_before).pairs)


def predecessors_of(blocs: Sequence[TwoYears]) -> list[Predecessors]:
    """Return the predecessors of the units in each period, for each of *blocs*.

    A unit has none if one of them is not found or was divided, since its figures would not be comparable.
    """
    now, before, same = _members(blocs)
    mergers = _Mergers(_with_moves(same, now, before), before)
    predecessors: list[dict[str, dict[str | None, list[Member]]]] = [{} for _ in blocs]
    periods = dict.fromkeys(period for year, _ in blocs for period in year.covenant.period_ids)
    for period in periods:
        present = [member for member in now if not member.is_absent(period)]
        origins_of = {member: mergers.origins_in(period, member) for member in present}
        # A former unit that several units claim was divided among them.
        claims = Counter(origin for origins in origins_of.values() for origin in origins)
        for member, origins in origins_of.items():
            only_its_own = [old for old in origins if old is not None and claims[old] == 1]
            if origins and len(only_its_own) == len(origins):
                predecessors[member.bloc].setdefault(member.unit, {})[period] = only_its_own
    return list(predecessors)


def _parts_in(period: str | None, old: Member) -> list[Member | None]:
    """Return the units that made up last year's member *old* in *period*. None is a mere share of one.

    If A took in B in July, its first quarter is that of A and B.
    """
    if not old.merges_after(period):
        return [old]
    parts: list[Member | None] = [] if old.is_absent(period) else [old]
    for name in old.registration.merged_from:
        former = evolve(old, unit=name)
        parts += _parts_in(period, former) if _merged_earlier(former, old) else [former]
    if not old.took_all_whole:
        parts.append(None)
    return parts


def _merged_earlier(former: Member, successor: Member) -> bool:
    """Say whether *former* had itself taken in others that year, before it was merged into *successor*."""
    return merged_earlier(former.registration, successor.registration, successor.standings.covenant)


def _members(blocs: Sequence[TwoYears]) -> tuple[list[Member], list[Member], dict[Member, Member]]:
    """Return the members of this year, those of last year, and which are the same unit within each bloc."""
    now: list[Member] = []
    before: list[Member] = []
    same: dict[Member, Member] = {}
    for bloc, (standings, previous) in enumerate(blocs):
        members = [Member(bloc, signed.unit, standings) for signed in standings.bloc.registrations]
        now += members
        if previous is None:
            continue
        before += [Member(bloc, result.unit, previous) for result in previous]
        ids = former_ids(standings, previous)
        for member in members:
            if member.unit in ids:
                same[member] = Member(bloc, ids[member.unit], previous)
    return now, before, same


def _with_moves(
    same: Mapping[Member, Member], now: Sequence[Member], before: Sequence[Member]
) -> dict[Member, Member]:
    """Return *same*, which pairs units within each bloc, corrected for the units that changed their bloc.

    A unit has moved if its name is new in one bloc and gone from another, and nobody else who came or left has it.
    """
    # A pair counts as having stayed only if the name is the same too,
    # since blocs that number their units give a newcomer the id of the unit that left.
    stayed = {new: old for new, old in same.items() if new.name == old.name}
    continued = set(stayed.values())
    came = _by_name([member for member in now if member not in stayed])
    left = _by_name([member for member in before if member not in continued])
    moves = {}
    for name, (new, *namesakes) in came.items():
        if not namesakes and len(left[name]) == 1 and left[name][0].bloc != new.bloc:
            moves[new] = left[name][0]
    # A unit that moved away is no longer the predecessor of whoever took its id.
    moved = set(moves.values())
    return {new: old for new, old in same.items() if old not in moved} | moves


def _by_name(members: Sequence[Member]) -> defaultdict[str, list[Member]]:
    groups = defaultdict[str, list[Member]](list)
    for member in members:
        groups[member.name].append(member)
    return groups


class _Mergers:
    """Finds the units of `merged_from` among those of the year *before*."""

    def __init__(self, same: Mapping[Member, Member], before: Sequence[Member]) -> None:
        self._same = same
        self._continued = set(same.values())
        self._by_name = _by_name(before)
        self._by_id = defaultdict[str, list[Member]](list)
        for member in before:
            self._by_id[member.unit].append(member)

    def origins_in(self, period: str | None, member: Member) -> list[Member | None]:
        """Return the units that made up *member* in last year's *period*. None is one not found, or a share of one."""
        stands_for_itself = member.merges_after(period)
        origins = [self._same.get(member)] if stands_for_itself else self._origins_of(member)
        parts: list[Member | None] = []
        for origin in origins:
            parts += [None] if origin is None else _parts_in(period, origin)
        return list(dict.fromkeys(parts))

    def _origins_of(self, member: Member) -> list[Member | None]:
        """Return what *member* was at the end of last year: itself, and the units merged into it since."""
        origins: list[Member | None] = []
        merged_last_year: Sequence[str] = ()
        if member in self._same:
            origins.append(self._same[member])
            merged_last_year = self._same[member].registration.merged_from
        for former in member.registration.merged_from:
            # A merger that last year's registration lists already is inside that year's figures.
            if former not in merged_last_year:
                origins += self._origins_of_former(former, member)
        if not member.took_all_whole:
            origins.append(None)
        return origins

    def _origins_of_former(self, name: str, successor: Member) -> list[Member | None]:
        """Return what the unit that `merged_from` calls *name* was at the end of last year."""
        # A merger after the first period leaves its former units registered, and so they are paired like any other.
        if successor.merges_after(successor.standings.covenant.period_ids[0]):
            former = evolve(successor, unit=name)
            if _merged_earlier(former, successor):
                return self._origins_of(former)
            if former in self._same:
                return [self._same[former]]
        return [self._find(name, successor)]

    def _find(self, former: str, successor: Member) -> Member | None:
        """Return last year's member that `merged_from` calls *former*; None unless exactly one fits.

        It is sought by title or id in the successor's own bloc, and then among those that no unit continues.
        """
        title = successor.registration.former_names.get(former, Text.same(former))
        candidates = set(self._by_name[name_key(title.vi)])
        for member in self._by_id[former]:
            if ids_with_agreeing_titles({former: title}, {former: member.registration.title}):
                candidates.add(member)
        at_home = {member for member in candidates if member.bloc == successor.bloc}
        matches = at_home or (candidates - self._continued)
        return matches.pop() if len(matches) == 1 else None
