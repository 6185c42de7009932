"""`office.yaml`: who issues and signs the papers. It changes no points, so no record holds it."""

from __future__ import annotations

from collections.abc import Mapping
from enum import StrEnum
from os import PathLike
from pathlib import Path

from attrs import field, frozen

from covenant_rules.files.covenant.shapes import structure
from covenant_rules.files.documents.in_memory import written
from covenant_rules.files.documents.problems import Problems
from covenant_rules.files.documents.yaml_parser import parse_yaml, read_yaml
from covenant_rules.sheet.bloc import Bloc
from covenant_rules.text.diagnostics import SpecError, unknown
from covenant_rules.text.language import Text

OFFICE = "office.yaml"
UNKNOWN_UNIT = "E550"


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


def office_beside(path: Path) -> Path | None:
    """Return the office file of a folder, or the one beside a covenant, if there is one."""
    file = (path if path.is_dir() else path.parent) / OFFICE
    return file if file.exists() else None


def read_office(source: OfficeSource, *blocs: Bloc) -> Office:
    """Read an office from values, a file, or the folder that may hold one.

    Raises:
        SpecError: a key, a value or a member is wrong.
    """
    if isinstance(source, str | PathLike) and Path(source).is_dir():
        source = office_beside(Path(source))
    if source is None:
        return BLANK_OFFICE
    if isinstance(source, Mapping):
        document = parse_yaml(written(source, shown="office"), "office", in_paths=True)
    else:
        document = read_yaml(Path(source), str(source))
    problems = Problems(document.places, [])
    office = structure(document, Office, problems)
    if office is None:
        raise SpecError(problems.found)
    units = dict.fromkeys(
        registration.unit for bloc in blocs for registration in bloc.registrations
    )
    for unit in office.members:
        if unit not in units:
            location = document.places.of(("members", unit), key=True)
            raise SpecError(unknown(UNKNOWN_UNIT, location, unit=unit, units=units))
    return office
