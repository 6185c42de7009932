"""Replace names by ids in the facts of `awards.yaml`, which may call units, people, awards and ballots by title."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Annotated, Any, get_args, get_origin

import attrs
from attrs import evolve, frozen

from covenant_rules._common.language import Text
from covenant_rules._common.unit_names import UnitNames
from covenant_rules._compiler.documents.problems import PathKey, Places, Problems
from covenant_rules._compiler.structuring import fields_by_key
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.model.awards import Awards
from covenant_rules._engine.model.policy import (
    ALL,
    AwardRule,
    Ballot,
    ClassRule,
    Decided,
    Due,
    Facts,
    Policy,
    Raised,
    Who,
)

AMBIGUOUS_NAME = "E484"
LISTED_TWICE = "E885"
MAX_PIECES = 6  # into which commas may cut one name


def with_ids(shape: Awards, bloc: Bloc, problems: Problems, *, of_term: bool = False) -> Awards:
    """Return *shape* with ids where its facts have names; an unknown name stays, to be reported as such.

    A decision for a month or quarter names a class of that term, so it waits for a call with *of_term*.
    """
    if shape.facts is None:
        return shape
    # The policy is not compiled yet, and this stand-in only serves to look up titles.
    policy = Policy(
        shape.covenant,
        rounded=True,
        classes=tuple(shape.classes),
        awards=(*shape.awards, *(election.office for election in shape.elections)),
        ballots=tuple(shape.ballots),
        due=tuple(shape.reports),
        year=shape.facts,
    )
    resolver = _Resolver(_lookups_by_sort(policy, bloc), problems, of_term)
    return evolve(shape, facts=resolver.resolve(shape.facts, Facts, ("facts",)))


def plain_with_ids(awards: dict[str, Any], bloc: Bloc) -> dict[str, Any]:
    """Return the plain values of the `awards.yaml` of *bloc* with ids, for what edits or converts them."""
    if bloc.awards is None or not awards.get("facts"):
        return awards
    resolver = _Resolver(_lookups_by_sort(bloc.awards, bloc), Problems(Places("", ()), []))
    return awards | {"facts": resolver.resolve(awards["facts"], Facts, ("facts",))}


def is_earlier_id(name: str) -> bool:
    """Say whether the name of an earlier award is taken as written.

    It may be an award that this year does not have, whose id merely resembles another.
    """
    return name.isascii() and name.islower() and " " not in name


def _lookups_by_sort(policy: Policy, bloc: Bloc) -> dict[str, UnitNames]:
    """Return, for each sort of name that the facts use, a lookup from titles to ids."""
    units = {registration.unit: registration.title for registration in bloc.registrations}
    people = {person.person: person.title for person in policy.year.people}
    titles = {
        "unit": units,
        "person": units | people,  # such a field takes a unit too
        "award": _titles(policy.awards),
        "from": _titles(policy.awards) | {ALL: Text.same(ALL)},  # what a unit withdraws from
        "earlier": _titles(policy.decisions),
        "quota": _titles(policy.decisions),
        "class": _titles(policy.classes),
        "ballot": _titles(policy.ballots),
        "report": _titles(policy.due),
    }
    return {sort: UnitNames(known) for sort, known in titles.items()}


@frozen
class _Resolver:
    """Replaces names by ids. Later checks know only the result, so the file's places are copied to its paths."""

    lookups: Mapping[str, UnitNames]  # by sort
    problems: Problems
    of_term: bool = False  # whether the lookups have the classes of a month or quarter

    def resolve(self, value: Any, declared_type: Any, path: PathKey) -> Any:
        """Return a copy of *value* with ids in place of names, at any depth.

        The value is walked together with its declared type, since only the type says which strings are names, and of
        what. It may be an object of the model, or the same as dicts and lists.
        """
        if value is None:
            return None
        inner_types = [inner for inner in get_args(declared_type) if inner is not type(None)]
        is_optional = len(inner_types) < len(get_args(declared_type))
        if is_optional:  # `T | None` is treated as `T`
            return self.resolve(value, inner_types[0], path)
        if get_origin(declared_type) is Annotated:  # a name
            return self._id_for(value, sort=declared_type.__metadata__[0], path=path)
        if isinstance(value, tuple | list):
            return self._resolve_list(value, item_type=inner_types[0], path=path)
        if declared_type is Text:  # a title, which names nothing
            return value
        if isinstance(value, Mapping) and not attrs.has(declared_type):
            key_type = inner_types[0]
            value_type = inner_types[1]
            return self._resolve_mapping(value, key_type, value_type, path)
        return self._resolve_fields(value, declared_type, path)

    def _resolve_fields(self, value: Any, declared_type: Any, path: PathKey) -> Any:
        """Return an object of the model, or the dict that writes one, with ids in its fields; any other value stays."""
        if not self.of_term and _is_decision_for_term(value, declared_type):
            return self._with_id_of_unit(value, path)
        if isinstance(value, Mapping):
            fields = fields_by_key(declared_type)
            return {key: self.resolve(value[key], fields[key].type, (*path, key)) for key in value}
        if attrs.has(type(value)):
            changes = {
                field.name: self.resolve(getattr(value, field.name), field.type, (*path, key))
                for key, field in fields_by_key(type(value)).items()
            }
            return evolve(value, **changes)
        return value

    def _with_id_of_unit(self, decision: Any, path: PathKey) -> Any:
        """Return a term's decision with the id of its unit, if it is plain values; a shape is resolved later."""
        if not isinstance(decision, Mapping) or "unit" not in decision:
            return decision
        return {**decision, "unit": self._id_for(decision["unit"], "person", (*path, "unit"))}

    def _resolve_list(self, written: Any, item_type: Any, path: PathKey) -> Any:
        lists_units_or_people = item_type == Who
        items = self._rejoin_split_names(written, path) if lists_units_or_people else written
        return type(written)(
            self.resolve(item, item_type, (*path, number)) for number, item in enumerate(items)
        )

    def _rejoin_split_names(self, pieces: Sequence[str], path: PathKey) -> list[str]:
        """Return a list of units or people in which the names that were split at their commas are whole again."""
        units_and_people = self.lookups["person"]  # a field of that sort takes units too
        places = self.problems.places.values
        names: list[str] = []
        start = 0
        while start < len(pieces):
            name, count = _leading_name(pieces[start : start + MAX_PIECES], units_and_people)
            if (*path, start) in places:  # the name's new index gets the place of its first piece
                places[*path, len(names)] = places[*path, start]
            names.append(name)
            start += count
        return names

    def _resolve_mapping(
        self, mapping: Mapping[str, Any], key_type: Any, value_type: Any, path: PathKey
    ) -> dict[str, Any]:
        """Return *mapping* with ids in its keys and values, and report two keys that name the same thing."""
        resolved = {}
        for name, value in mapping.items():
            written_path = (*path, name)
            own_id = self.resolve(name, key_type, written_path)
            if own_id in resolved:
                self.problems.add(LISTED_TWICE, written_path, key=True, id=own_id)
            resolved[own_id] = self.resolve(value, value_type, written_path)
            if own_id != name:  # later diagnostics about the id must point to the title
                has_children = isinstance(value, tuple | Mapping) or attrs.has(type(value))
                self._copy_places(written_path, (*path, own_id), with_children=has_children)
        return resolved

    def _copy_places(self, old: PathKey, new: PathKey, *, with_children: bool) -> None:
        """Give the path *new* the place of the path *old*; *with_children*, do the same for all paths under *old*."""
        places = self.problems.places
        for place_by_path in (places.keys, places.values):
            if with_children:
                paths = [path for path in place_by_path if path[: len(old)] == old]
            else:  # a single value needs no search through the file
                paths = [old] if old in place_by_path else []
            for path in paths:
                subpath = path[len(old) :]
                place_by_path.setdefault((*new, *subpath), place_by_path[path])

    def _id_for(self, name: str, sort: str, path: PathKey) -> str:
        """Return the id that *name* stands for; an unknown name stays, and an ambiguous one is reported."""
        # An earlier year may have had an award that this year lacks. Its id must not be taken for a similar one.
        if sort == "earlier" and is_earlier_id(name):
            return name
        ids = self.lookups[sort].matches(name)
        if len(ids) > 1:
            is_key = path[-1] == name
            self.problems.add(AMBIGUOUS_NAME, path, key=is_key, name=name, ids=", ".join(ids))
        return ids[0] if ids else name


def _is_decision_for_term(value: Any, declared_type: Any) -> bool:
    if declared_type not in (Decided, Raised):
        return False
    return (value.get("period") if isinstance(value, Mapping) else value.period) is not None


def _leading_name(pieces: Sequence[str], known: UnitNames) -> tuple[str, int]:
    """Return the first name in a list that was split at commas, and how many of its *pieces* that name takes.

    “Sở Văn hóa” and “Thể thao và Du lịch” are one name if a unit has it. Pieces that each name somebody stay apart.
    """
    names_somebody = [len(known.matches(piece)) == 1 for piece in pieces]
    for count in range(len(pieces), 1, -1):  # the longest name first
        if all(names_somebody[:count]):
            break
        # Reading a workbook turns a piece that is another unit's whole title into that unit's id. This undoes it.
        titles = [
            known.titles[piece].vi if piece in known.titles else piece for piece in pieces[:count]
        ]
        name = ", ".join(titles)
        if known.matches(name):
            return name, count
    return pieces[0], 1


def _titles(rules: Iterable[ClassRule | AwardRule | Ballot | Due]) -> dict[str, Text]:
    return {rule.id: rule.title for rule in rules}
