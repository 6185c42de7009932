"""Replace names by ids in the facts of `awards.yaml`, which may call units, people, awards and ballots by their titles.

A field's type says what it names by a *mark*, as in `Annotated[str, "award"]`. A *path* is a place in the file.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Annotated, Any, get_args, get_origin

import attrs
from attrs import evolve, frozen

from covenant_rules.compiled.bloc import Bloc
from covenant_rules.compiler.documents.problems import PathKey, Places, Problems
from covenant_rules.compiler.structuring import fields_by_key
from covenant_rules.model.awards import Awards
from covenant_rules.model.policy import ALL, AwardRule, Ballot, ClassRule, Due, Facts, Policy, Who
from covenant_rules.text.language import Text
from covenant_rules.text.unit_names import UnitNames

AMBIGUOUS_NAME = "E484"
LISTED_TWICE = "E885"
MAX_PIECES = 6  # into which commas may cut one name


def with_ids(shape: Awards, bloc: Bloc, problems: Problems) -> Awards:
    """Return *shape* with ids where its facts have names; an unknown name stays, to be reported as such."""
    # The policy is not compiled yet, and this stand-in only serves to look up titles.
    policy = Policy(
        shape.covenant,
        rounded=True,
        classes=tuple(shape.classes),
        awards=(*shape.awards, *(election.office for election in shape.elections)),
        ballots=tuple(shape.ballots),
        due=tuple(shape.reports),
        year=shape.facts or Facts(),
    )
    resolver = _Resolver(_names(policy, bloc), problems)
    return evolve(shape, facts=resolver.resolve(shape.facts, Facts, ("facts",)))


def plain_with_ids(awards: dict[str, Any], bloc: Bloc) -> dict[str, Any]:
    """Return the plain values of the `awards.yaml` of *bloc* with ids, for what edits or converts them."""
    if bloc.awards is None or not awards.get("facts"):
        return awards
    resolver = _Resolver(_names(bloc.awards, bloc), Problems(Places("", ()), []))
    return awards | {"facts": resolver.resolve(awards["facts"], Facts, ("facts",))}


def is_earlier_id(name: str) -> bool:
    """Say whether the name of an earlier award is taken as written.

    It may be an award that this year does not have, whose id merely resembles another.
    """
    return name.isascii() and name.islower() and " " not in name


def _names(policy: Policy, bloc: Bloc) -> dict[str, UnitNames]:
    """Return, for each kind of name that the facts use, a lookup from titles to ids.

    The kinds are the marks on the fields' types, such as "award" in `Annotated[str, "award"]`.
    """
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
    return {mark: UnitNames(known) for mark, known in titles.items()}


@frozen
class _Resolver:
    names: Mapping[str, UnitNames]
    problems: Problems

    def resolve(self, value: Any, kind: Any, path: PathKey) -> Any:
        """Return a copy of *value* with ids in place of names, at any depth.

        The value is walked together with its declared type *kind*, since only the type says which strings are names,
        and of what. It may be an object of the model, or the same as dicts and lists.
        """
        if value is None:
            return None
        arguments = [argument for argument in get_args(kind) if argument is not type(None)]
        is_optional = len(arguments) < len(get_args(kind))
        if is_optional:  # `T | None` is treated as `T`
            return self.resolve(value, arguments[0], path)
        if get_origin(kind) is Annotated:  # a name
            mark = kind.__metadata__[0]
            return self._id_for(value, mark, path)
        if isinstance(value, tuple | list):
            item_kind = arguments[0]
            # In a list of units or people, a name with a comma may have been split into several items.
            items = self._whole_names(value, path) if item_kind == Who else value
            return type(value)(
                self.resolve(item, item_kind, (*path, number)) for number, item in enumerate(items)
            )
        if kind is Text:  # a title, which names nothing
            return value
        if isinstance(value, Mapping) and attrs.has(kind):  # an object as plain values
            fields = fields_by_key(kind)
            return {key: self.resolve(value[key], fields[key].type, (*path, key)) for key in value}
        if isinstance(value, Mapping):
            key_kind, value_kind = arguments[0], arguments[1]
            return self._resolve_mapping(value, key_kind, value_kind, path)
        if attrs.has(type(value)):
            changes = {
                field.name: self.resolve(getattr(value, field.name), field.type, (*path, key))
                for key, field in fields_by_key(type(value)).items()
            }
            return evolve(value, **changes)
        return value

    def _whole_names(self, pieces: Sequence[str], path: PathKey) -> list[str]:
        """Return a list of units or people in which the names that were split at their commas are whole again."""
        places = self.problems.places.values
        names: list[str] = []
        start = 0
        while start < len(pieces):
            name, count = _first_name(pieces[start : start + MAX_PIECES], self.names["person"])
            if (*path, start) in places:  # later checks know only the new position
                places[*path, len(names)] = places[*path, start]
            names.append(name)
            start += count
        return names

    def _resolve_mapping(
        self, mapping: Mapping[str, Any], key_kind: Any, value_kind: Any, path: PathKey
    ) -> dict[str, Any]:
        """Return *mapping* with ids in its keys and values, and report two keys that name the same thing."""
        resolved = {}
        for name, value in mapping.items():
            key = self.resolve(name, key_kind, (*path, name))
            if key in resolved:
                self.problems.add(LISTED_TWICE, (*path, name), key=True, id=key)
            resolved[key] = self.resolve(value, value_kind, (*path, name))
            if key != name:  # the key was a title, and has become an id
                is_nested = isinstance(value, tuple | Mapping) or attrs.has(type(value))
                self._keep_places((*path, name), (*path, key), is_nested=is_nested)
        return resolved

    def _keep_places(self, written: PathKey, resolved: PathKey, *, is_nested: bool) -> None:
        """Copy the place of the path *written* to the path *resolved*, and if *is_nested* all places under it.

        Later checks know only the id, and can then still point to where the name stands.
        """
        places = self.problems.places
        for marks in (places.keys, places.values):
            for path in list(marks) if is_nested else [written]:
                if path in marks and path[: len(written)] == written:
                    marks.setdefault((*resolved, *path[len(written) :]), marks[path])

    def _id_for(self, name: str, mark: str, path: PathKey) -> str:
        """Return the id that *name* stands for; an unknown name stays, and an ambiguous one is reported."""
        if mark == "earlier" and is_earlier_id(name):
            return name
        ids = self.names[mark].matches(name)
        if len(ids) > 1:
            is_key = path[-1] == name
            self.problems.add(AMBIGUOUS_NAME, path, key=is_key, name=name, ids=", ".join(ids))
        return ids[0] if ids else name


def _first_name(pieces: Sequence[str], known: UnitNames) -> tuple[str, int]:
    """Return the name that *pieces* begin with, and how many of them it takes.

    “Sở Văn hóa” and “Thể thao và Du lịch” are one name if a unit has it. Pieces that each name somebody stay apart.
    """
    ids = [known.matches(piece) for piece in pieces]
    for count in range(len(pieces), 1, -1):  # the longest name first
        if all(len(matches) == 1 for matches in ids[:count]):  # each piece names somebody itself
            break
        # A workbook has already put an id for a piece that is another unit's whole title.
        titles = [
            known.titles[piece].vi if piece in known.titles else piece for piece in pieces[:count]
        ]
        name = ", ".join(titles)
        if known.matches(name):
            return name, count
    return pieces[0], 1


def _titles(rules: Iterable[ClassRule | AwardRule | Ballot | Due]) -> dict[str, Text]:
    return {rule.id: rule.title for rule in rules}
