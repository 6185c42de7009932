"""The distinct registrations of a bloc, each set apart from the reports and results of its year."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping
from functools import cached_property

from attrs import evolve, frozen

from covenant_rules.compiled.bloc import BUILT_IN_MEASURES, Bloc, Registration, Report
from covenant_rules.compiled.covenant import Covenant
from covenant_rules.compiled.links import LinkedValue, Links
from covenant_rules.compiled.switches import Role
from covenant_rules.evaluation import ANY_UNIT
from covenant_rules.scoring.evidence import UnitEvidence, evidence_of
from covenant_rules.scoring.open_slots import with_slots_kept_open
from covenant_rules.text.language import Text, word
from covenant_rules.text.names import name_key
from covenant_rules.text.stages import FINAL, stages_latest_first

SUPPOSED_BLOC = 5  # the units around a witness where nobody has signed; no claim rests on it


@frozen(eq=False)
class Party:
    """Units that signed alike, so that a proof for one holds for all.

    Attributes:
        bloc: the first of them alone, without reports; what it takes from other years is settled.
        units: their ids; none where nobody has signed the covenant.
        peers: how many other units stand around a witness.
        most_units: the greatest size that their bloc can have; None while any unit may join it.
    """

    bloc: Bloc
    stage: str
    units: tuple[str, ...]
    peers: int
    most_units: int | None

    @property
    def registration(self) -> Registration:
        """What they signed."""
        return self.bloc.registrations[0]

    @cached_property
    def evidence(self) -> UnitEvidence:
        """What is known of the unit before it reports."""
        return evidence_of(self.bloc, self.stage).of(self.registration.unit)

    @property
    def covenant(self) -> Covenant:
        """The covenant with their slots filled."""
        return self.evidence.covenant


def stage_of(bloc: Bloc) -> str:
    """Return the stage whose results count."""
    if not bloc.stages:
        return FINAL
    return stages_latest_first(bloc.stages, bloc.covenant.corrects)[0]


def is_open_to_all(bloc: Bloc) -> bool:
    """Say whether any unit may still join *bloc*: it has none, or only those that its reports name.

    The reader registers such units with nothing but their names. A signed bloc that says no more than that
    counts as open too, which can only leave more undecided.
    """
    reporting = {report.unit for report in bloc.reports}
    return all(
        one.unit in reporting and one == Registration(one.unit, Text.same(one.unit))
        for one in bloc.registrations
    )


def parties_of(bloc: Bloc, *, with_links: bool) -> list[Party]:
    """Return the parties of *bloc*. Without links, a figure from another year is as free as a reported one."""
    is_signed = bool(bloc.registrations)
    is_open = is_open_to_all(bloc)
    if not is_signed:
        bloc = evolve(bloc, registrations=(Registration(ANY_UNIT, word("standings.unit")),))
    if is_open:
        bloc = evolve(bloc, covenant=with_slots_kept_open(bloc.covenant))
    if not with_links:
        bloc = evolve(bloc, links=Links())
    stage = stage_of(bloc)
    every = evidence_of(bloc, stage)
    sizes = Counter(name_key(registration.bloc or "") for registration in bloc.registrations)

    firsts: dict[object, Party] = {}
    units: dict[object, list[str]] = {}
    for registration in bloc.registrations:
        members = every.members[every.bloc_of(registration)]
        peers = (len(members) if is_signed else SUPPOSED_BLOC) - 1
        most_units = None if is_open else _most_units(registration, sizes)
        blank = UnitEvidence(every, registration, Report(registration.unit, stage))
        linked = settled_links(blank)
        for signed in _with_posts(blank):
            key = _likeness(UnitEvidence(every, signed, blank.report), linked, (peers, most_units))
            if key not in firsts:
                links = Links(figures={signed.unit: linked} if linked else {})
                alone = Bloc(bloc.covenant, (signed,), links=links)
                firsts[key] = Party(alone, stage, (), peers, most_units)
            units.setdefault(key, []).append(signed.unit)
    return [
        evolve(party, units=tuple(units[key]) if is_signed else ()) for key, party in firsts.items()
    ]


def _most_units(registration: Registration, sizes: Counter[str]) -> int:
    """Return the greatest size of a unit's bloc; a unit that registered none may name any in its report."""
    if not registration.bloc:
        return sizes.total()
    return sizes[name_key(registration.bloc)] + sizes[""]


def settled_links(evidence: UnitEvidence) -> dict[str, LinkedValue]:
    """Return the figures that a unit takes from other results, as far as those are known."""
    return {name: one for name, one in evidence.linked.items() if one.value.exact is not None}


def _with_posts(evidence: UnitEvidence) -> Iterator[Registration]:
    """Yield the unit's registration; if it lacks a post, then once with each."""
    covenant = evidence.covenant
    if not evidence.participation.lacks_post:
        yield evidence.registration
        return
    for post in covenant.posts:
        posts = dict.fromkeys(covenant.period_ids, post) | dict(evidence.registration.posts)
        yield evolve(evidence.registration, posts=posts)


def _likeness(evidence: UnitEvidence, linked: Mapping[str, LinkedValue], size: object) -> object:
    """Return all about a registration that can change its points."""
    covenant = evidence.covenant
    roles = {role for line in covenant.lines for role in line.roles}
    facts = sorted(key[0] for role, key in roles if role is None and key[0] in BUILT_IN_MEASURES)
    unit = evidence.registration.unit
    return (
        tuple(evidence.registration.slots.items()),
        tuple(evidence.participation.in_force_by_name.items()),
        evidence.participation.counting,
        evidence.participation.exempt,
        frozenset(evidence.registration.targets.items()),
        tuple(evidence.measure_value(fact) for fact in facts),
        frozenset((name, figure.value) for name, figure in linked.items()),
        unit if unit in covenant.jurors.values() else None,
        size if any(role is Role.BLOC for role, _ in roles) else None,
    )
