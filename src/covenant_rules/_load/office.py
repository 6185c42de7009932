"""`office.yaml`: who issues and signs the papers. It changes no points, so no record holds it."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping
from enum import StrEnum
from os import PathLike
from pathlib import Path

from attrs import evolve, field, frozen

from covenant_rules._common.diagnostics import SpecError, diagnostic, unknown_name_diagnostic
from covenant_rules._common.language import Text
from covenant_rules._common.names import name_key
from covenant_rules._compiler.documents.in_memory import to_yaml_text
from covenant_rules._compiler.documents.problems import Places, Problems
from covenant_rules._compiler.documents.yaml_parser import parse_yaml, read_yaml
from covenant_rules._compiler.structuring import structure
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.model.values import Plain, Scalar

OFFICE = "office.yaml"
SIGNERS = ("signer", "secretary")
UNKNOWN_UNIT = "E550"
MEMBER_TWICE = "E569"


class Body(StrEnum):
    """Who meets: a bloc, a cluster, a council over units, or an agency that assesses its staff."""

    BLOC = "bloc"
    CLUSTER = "cluster"
    COUNCIL = "council"
    STAFF = "staff"


@frozen
class Signer:
    """Somebody who signs."""

    title: Text | None = None
    name: Text | None = None


@frozen
class Member:
    """Who signs for a unit; of a civil servant, their own name, post and workplace."""

    title: Text | None = None
    name: Text | None = None
    workplace: Text | None = None


@frozen
class Office:
    """The heading and the signers of all papers; what is left out is printed as a blank."""

    parent: Text | None = None
    name: Text | None = None
    code: Text | None = None
    place: Text | None = None
    recipient: Text | None = None
    kind: Body | None = None
    signer: Signer = field(factory=Signer)
    secretary: Signer = field(factory=Signer)
    members: Mapping[str, Member] = field(factory=dict, hash=False)


BLANK_OFFICE = Office()
OfficeSource = str | PathLike[str] | Mapping[str, object] | None


def find_office_file(path: Path) -> Path | None:
    """Return the office file of a folder, or the one beside a covenant, if there is one."""
    file = (path if path.is_dir() else path.parent) / OFFICE
    return file if file.exists() else None


def read_office(source: OfficeSource, *blocs: Bloc) -> Office:
    """Read an office from values, a file, or the folder that may hold one; its members must be units of *blocs*.

    Raises:
        SpecError: a key, a value or a member is wrong.
    """
    if isinstance(source, str | PathLike) and Path(source).is_dir():
        source = find_office_file(Path(source))
    if source is None:
        return BLANK_OFFICE
    if isinstance(source, Mapping):
        document = parse_yaml(to_yaml_text(source, shown="office"), "office", in_paths=True)
    else:
        document = read_yaml(Path(source), str(source))
    _drop_empty_names(document.value)
    problems = Problems(document.places, [])
    office = structure(document, Office, problems)
    if office is None:
        raise SpecError(problems.diagnostics)
    return evolve(office, members=_members_by_unit_id(office, blocs, document.places))


def _members_by_unit_id(office: Office, blocs: Iterable[Bloc], places: Places) -> dict[str, Member]:
    """Return the members of *office* by the ids of their units, which the file may call by their titles.

    Raises:
        SpecError: a name fits no unit or several, or a unit is named twice.
    """
    units = {
        registration.unit: registration.title
        for bloc in blocs
        for registration in bloc.registrations
    }
    ids_by_title = defaultdict[str, set[str]](set)
    for unit, title in units.items():
        for name in (title.vi, title.en):
            ids_by_title[name_key(name)].add(unit)
    members: dict[str, Member] = {}
    for name, member in office.members.items():
        candidates = {name} if name in units else ids_by_title[name_key(name)]
        location = places.of(("members", name), key=True)
        if len(candidates) != 1:
            raise SpecError(unknown_name_diagnostic(UNKNOWN_UNIT, location, unit=name, units=units))
        (unit,) = candidates
        if unit in members:
            raise SpecError(diagnostic(MEMBER_TWICE, location, unit=name))
        members[unit] = member
    return members


def _drop_empty_names(office: Plain) -> None:
    """Take a signer's empty name as left out; `next-year` leaves it so after an election."""
    if not isinstance(office, dict):
        return
    for signer in map(office.get, SIGNERS):
        if not isinstance(signer, dict):
            continue
        name = signer.get("name")
        if isinstance(name, Scalar) and not name.text:
            del signer["name"]
