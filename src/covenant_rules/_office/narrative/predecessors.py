"""Which units of last year each unit continues, so that papers can compare their figures.

A unit may have had another id or bloc last year.
`same` maps each member of this year to the member of last year that is the same unit.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence

from attrs import field, frozen

from covenant_rules._common.language import Text
from covenant_rules._common.names import name_key
from covenant_rules._engine.compiled.bloc import Registration
from covenant_rules._engine.compiled.roster import WHOLE_SHARE
from covenant_rules._engine.scoring.evidence import evidence_of
from covenant_rules._engine.scoring.standing import Standings
from covenant_rules._load.links.succession import ids_with_agreeing_titles, pair_by_id_and_title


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


Predecessors = Mapping[str, Sequence[Member]]  # by this year's unit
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
    """Return the predecessors of the units, for each of *blocs*.

    A unit has none if one of them is not found or was divided, since its figures would not be comparable.
    """
    now, before, same = _members(blocs)
    mergers = _Mergers(_with_moves(same, now, before), before)
    origins_of = {member: mergers.origins_of(member) for member in now}
    # A former unit that several units claim was divided among them.
    successor_counts = Counter(origin for origins in origins_of.values() for origin in origins)
    predecessors: list[dict[str, list[Member]]] = [{} for _ in blocs]
    for member, origins in origins_of.items():
        only_its_own = [old for old in origins if old is not None and successor_counts[old] == 1]
        # A registration may also say itself that it took over only a share of a former unit.
        took_all_whole = all(share == WHOLE_SHARE for share in member.registration.shares.values())
        if origins and len(only_its_own) == len(origins) and took_all_whole:
            predecessors[member.bloc][member.unit] = only_its_own
    return list(predecessors)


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

    def origins_of(self, member: Member) -> list[Member | None]:
        """Return what *member* was last year: itself, and the units merged into it since. None is one not found."""
        origins: list[Member | None] = []
        merged_earlier: Sequence[str] = ()
        if member in self._same:
            origins.append(self._same[member])
            merged_earlier = self._same[member].registration.merged_from
        # A merger that last year's registration lists already is inside that year's figures.
        formers = member.registration.merged_from
        origins += [
            self._find(former, member) for former in formers if former not in merged_earlier
        ]
        return list(dict.fromkeys(origins))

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
