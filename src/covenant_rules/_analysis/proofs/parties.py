"""Groups the units of a bloc into parties, so that each proof is made once for a party.

A party is set apart from the reports of its year. *Links* are figures that a unit takes from other results, such as
last year's. A bloc is *open* while any unit may still join it. A person's *post* decides which criteria apply.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping
from functools import cached_property

from attrs import evolve, frozen

from covenant_rules._api.evaluate import ANY_UNIT
from covenant_rules._common.language import Text, word
from covenant_rules._common.names import name_key
from covenant_rules._common.stages import FINAL, stages_latest_first
from covenant_rules._engine.compiled.bloc import (
    BUILT_IN_MEASURES,
    Bloc,
    Links,
    Registration,
    Report,
)
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.links import LinkedValue
from covenant_rules._engine.compiled.switches import Role
from covenant_rules._engine.scoring.evidence import UnitEvidence, evidence_of
from covenant_rules._engine.scoring.open_slots import with_slots_kept_open

SUPPOSED_BLOC_SIZE = 5  # the units around a witness where nobody has signed; no claim rests on it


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
        registration.unit in reporting
        and registration == Registration(registration.unit, Text.same(registration.unit))
        for registration in bloc.registrations
    )


def parties_of(bloc: Bloc, *, with_links: bool) -> list[Party]:
    """Group the units of *bloc* by what they registered, so that one proof serves each group.

    With *with_links*, figures from other results, such as last year's, keep their known values.
    Without, they may be anything, as reported figures may. If nobody has signed, one made-up unit stands in.
    """
    has_units = bool(bloc.registrations)
    is_open = is_open_to_all(bloc)
    bloc_to_prove = _bloc_to_prove(bloc, is_open=is_open, with_links=with_links)
    stage = stage_of(bloc_to_prove)
    bloc_evidence = evidence_of(bloc_to_prove, stage)
    # Units may be registered in several named blocs, and are compared only within their own.
    sizes = Counter(
        name_key(registration.bloc or "") for registration in bloc_to_prove.registrations
    )

    parties: dict[object, Party] = {}  # each is built from its first unit
    units: dict[object, list[str]] = {}
    for registration in bloc_to_prove.registrations:
        # Where lines compare units, a sample report needs peers, and a rank is limited by the bloc's greatest size.
        members = bloc_evidence.members[bloc_evidence.bloc_of(registration)]
        peers = (len(members) if has_units else SUPPOSED_BLOC_SIZE) - 1
        most_units = None if is_open else _most_units(registration, sizes)
        # A proof is about all possible reports, so the unit is looked at as if it had not reported yet.
        empty_report = Report(registration.unit, stage)
        before_reporting = UnitEvidence(bloc_evidence, registration, empty_report)
        linked = settled_links(before_reporting)
        # A person whose post is not known joins one party for each possible post.
        for with_post in _with_posts(before_reporting):
            evidence = UnitEvidence(bloc_evidence, with_post, empty_report)
            key = _party_key(evidence, linked, bloc_size=(peers, most_units))
            if key not in parties:
                alone = _bloc_of_one(bloc_to_prove.covenant, with_post, linked)
                parties[key] = Party(alone, stage, units=(), peers=peers, most_units=most_units)
            units.setdefault(key, []).append(with_post.unit)
    # The made-up unit of an unsigned covenant is not named to the user.
    return [
        evolve(party, units=tuple(units[key]) if has_units else ())
        for key, party in parties.items()
    ]


def _bloc_to_prove(bloc: Bloc, *, is_open: bool, with_links: bool) -> Bloc:
    """Return *bloc* as proofs see it; *is_open* says that any unit may still join it."""
    if not bloc.registrations:  # one made-up unit stands for whoever may sign
        bloc = evolve(bloc, registrations=(Registration(ANY_UNIT, word("standings.unit")),))
    if is_open:  # a unit that joins may still fill every slot
        bloc = evolve(bloc, covenant=with_slots_kept_open(bloc.covenant))
    if not with_links:  # figures from other results may then be anything
        bloc = evolve(bloc, links=Links())
    return bloc


def _bloc_of_one(
    covenant: Covenant, registration: Registration, linked: dict[str, LinkedValue]
) -> Bloc:
    """Return a bloc of one unit without reports, which has the *linked* figures from other results."""
    links = Links(figures={registration.unit: linked} if linked else {})
    return Bloc(covenant, (registration,), links=links)


def _most_units(registration: Registration, sizes: Counter[str]) -> int:
    """Return the greatest size of a unit's bloc; a unit that registered none may name any in its report."""
    if not registration.bloc:
        return sizes.total()
    return sizes[name_key(registration.bloc)] + sizes[""]


def settled_links(evidence: UnitEvidence) -> dict[str, LinkedValue]:
    """Return the figures that a unit takes from other results, as far as those are known."""
    return {name: link for name, link in evidence.linked.items() if link.value.exact is not None}


def _with_posts(evidence: UnitEvidence) -> Iterator[Registration]:
    """Yield the unit's registration; if it lacks a post, then once with each."""
    covenant = evidence.covenant
    if not evidence.participation.lacks_post:
        yield evidence.registration
        return
    for post in covenant.posts:
        posts = dict.fromkeys(covenant.period_ids, post) | dict(evidence.registration.posts)
        yield evolve(evidence.registration, posts=posts)


def _party_key(
    evidence: UnitEvidence, linked: Mapping[str, LinkedValue], bloc_size: object
) -> object:
    """Return all about a registration that can change its points; units with equal keys form one party."""
    covenant = evidence.covenant
    # Each symbol that the lines read is a role and a key: a plain figure is `(None, (id,))`.
    roles = {role_and_key for line in covenant.lines for role_and_key in line.roles}
    # Lines may read facts of the registration itself, such as how many days late it was.
    facts = sorted(key[0] for role, key in roles if role is None and key[0] in BUILT_IN_MEASURES)
    compares_with_bloc = any(role is Role.BLOC for role, _ in roles)
    unit = evidence.registration.unit
    return (
        tuple(evidence.registration.slots.items()),
        tuple(evidence.participation.in_force_by_name.items()),
        evidence.participation.counted_periods,  # the periods in which it is assessed
        evidence.participation.exempt,
        frozenset(evidence.registration.targets.items()),
        tuple(evidence.measure_value(fact) for fact in facts),
        frozenset((name, figure.value) for name, figure in linked.items()),
        unit if unit in covenant.jurors.values() else None,  # a juror does not judge itself
        bloc_size if compares_with_bloc else None,
    )
