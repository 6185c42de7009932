"""Which units of last year each unit continues, though it has merged or changed its bloc."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence

from attrs import field, frozen

from covenant_rules.compiled.bloc import Registration
from covenant_rules.compiled.roster import WHOLE_SHARE
from covenant_rules.files.links.succession import ids_with_agreeing_titles, pair_by_id_and_title
from covenant_rules.scoring.evidence import evidence_of
from covenant_rules.scoring.standing import Standings
from covenant_rules.text.language import Text
from covenant_rules.text.names import name_key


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
    """Return the id that each unit has in *previous*; where that year is linked, as the link says."""
    links = standings.bloc.links
    titles_before = {result.unit: result.title for result in previous}
    for source, counterparts in links.counterparts.items():
        extract = links.extracts[source]
        if extract.edition == previous.covenant.edition and extract.units == titles_before:
            return {unit: names[0] for unit, names in counterparts.items() if len(names) == 1}
    titles = {unit.unit: unit.title for unit in standings.bloc.registrations}
    return dict(pair_by_id_and_title(titles, titles_before).pairs)


def predecessors_of(blocs: Sequence[TwoYears]) -> list[Predecessors]:
    """Return the predecessors for each of *blocs*. A unit has none if one was divided, or is in doubt."""
    now: list[Member] = []
    before: list[Member] = []
    same: dict[Member, Member] = {}
    for bloc, (standings, previous) in enumerate(blocs):
        units = [Member(bloc, one.unit, standings) for one in standings.bloc.registrations]
        now += units
        if previous is not None:
            before += [Member(bloc, result.unit, previous) for result in previous]
            ids = former_ids(standings, previous)
            same |= {one: Member(bloc, ids[one.unit], previous) for one in units if one.unit in ids}
    same = _with_moves(same, now, before)
    mergers = _Mergers(same, before)
    claims = {member: mergers.parts_of(member) for member in now}
    successors = Counter(part for parts in claims.values() for part in parts)
    found: list[dict[str, list[Member]]] = [{} for _ in blocs]
    for member, parts in claims.items():
        own = [part for part in parts if part is not None and successors[part] == 1]
        is_whole = all(share == WHOLE_SHARE for share in member.registration.shares.values())
        if own and len(own) == len(parts) and is_whole:
            found[member.bloc][member.unit] = own
    return list(found)


def _with_moves(
    same: Mapping[Member, Member], now: Sequence[Member], before: Sequence[Member]
) -> dict[Member, Member]:
    """Add to *same* each newcomer that has the title of the one unit which left another bloc."""
    # Blocs that number their units give a newcomer the id of the unit that left.
    stayed = {new: old for new, old in same.items() if new.name == old.name}
    continued = set(stayed.values())
    came = _by_name([member for member in now if member not in stayed])
    left = _by_name([member for member in before if member not in continued])
    moves = {}
    for name, (new, *namesakes) in came.items():
        if not namesakes and len(left[name]) == 1 and left[name][0].bloc != new.bloc:
            moves[new] = left[name][0]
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

    def parts_of(self, member: Member) -> list[Member | None]:
        """Return what *member* was last year; None stands for a unit that is not found."""
        parts: list[Member | None] = []
        merged_earlier: Sequence[str] = ()
        if member in self._same:
            parts.append(self._same[member])
            merged_earlier = self._same[member].registration.merged_from
        formers = member.registration.merged_from
        parts += [self._find(former, member) for former in formers if former not in merged_earlier]
        return list(dict.fromkeys(parts))

    def _find(self, former: str, successor: Member) -> Member | None:
        """Return the one such unit of the successor's bloc, or else the one that left another."""
        title = successor.registration.former_names.get(former, Text.same(former))
        candidates = set(self._by_name[name_key(title.vi)])
        for member in self._by_id[former]:
            if ids_with_agreeing_titles({former: title}, {former: member.registration.title}):
                candidates.add(member)
        at_home = {member for member in candidates if member.bloc == successor.bloc}
        found = at_home or candidates - self._continued
        return found.pop() if len(found) == 1 else None
