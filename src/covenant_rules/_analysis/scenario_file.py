"""Reads a YAML file of scenarios: what is assumed, and whether scenarios are drawn.

Each class `…Shape` holds one section of the file as it is written. An entry under `assume` looks like
`{setting: each, of: late, from: 1, to: 3, step: 0.5}`: one key is its kind, and the values may be listed instead.
"""

from __future__ import annotations

from collections.abc import Mapping
from fractions import Fraction
from pathlib import Path

from attrs import frozen

from covenant_rules._analysis.assumptions import (
    Assumed,
    Assumption,
    Draws,
    assumption_errors,
    steps,
)
from covenant_rules._common.diagnostics import SpecError
from covenant_rules._compiler.documents.problems import PathKey, Problems
from covenant_rules._compiler.documents.yaml_parser import read_yaml
from covenant_rules._compiler.structuring import structure
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.model.terms import Id  # read by cattrs


@frozen
class AssumeShape:
    """One assumption: its kind with what it is about, and its values."""

    setting: str | None = None
    standard: str | None = None
    band: str | None = None
    threshold: str | None = None
    cap: str | None = None
    weight: str | None = None
    target: str | None = None
    evidence: str | None = None
    of: str | None = None
    at: Fraction | None = None
    unit: Id | None = None
    values: tuple[Fraction, ...] | None = None
    from_: Fraction | None = None
    to: Fraction | None = None
    step: Fraction | None = None


@frozen
class DrawsShape:
    """How many scenarios are drawn, from which seed."""

    count: Fraction
    seed: Fraction


@frozen
class ScenariosShape:
    """A whole file of scenarios."""

    covenant: Id
    assume: tuple[AssumeShape, ...] = ()
    draws: DrawsShape | None = None


# What each kind needs beside its name; a target may also name a unit.
_NEEDS: Mapping[Assumed, str | None] = {
    Assumed.SETTING: "of", Assumed.CAP: "of", Assumed.TARGET: "of", Assumed.STANDARD: None,
    Assumed.WEIGHT: None, Assumed.BAND: "at", Assumed.THRESHOLD: "at", Assumed.EVIDENCE: "unit",
}  # fmt: skip


def read_scenarios(path: Path, bloc: Bloc) -> tuple[tuple[Assumption, ...], Draws | None]:
    """Return what the file at *path* assumes of *bloc*, and how scenarios are drawn.

    Raises:
        SpecError: with everything that is wrong with it, each at its place.
    """
    document = read_yaml(path, str(path))
    problems = Problems(document.places)
    if isinstance(document.value, dict) and "weights" in document.value:
        problems.add("E845", ("weights",), key=True)
        raise SpecError(problems.diagnostics)
    shape = structure(document, ScenariosShape, problems)
    if shape is None:
        raise SpecError(problems.diagnostics)
    if shape.covenant != bloc.covenant.id:  # the file is meant for another covenant
        problems.add("E826", ("covenant",), found=shape.covenant, wanted=bloc.covenant.id)
    if not shape.assume:  # nothing would vary
        problems.add("E847", ("assume",), key=True)

    # Read each entry under `assume`, and then check the assumptions against the bloc.
    parsed = [
        _assumption(entry, ("assume", index), problems) for index, entry in enumerate(shape.assume)
    ]
    assumptions = tuple(assumption for assumption in parsed if assumption is not None)
    if len(assumptions) == len(parsed):  # only then do their indexes match the file's
        for index, field, fault in assumption_errors(bloc, assumptions):
            key = _key_in_file(assumptions[index].kind, field, shape.assume[index])
            problems.add_error(SpecError(fault), ("assume", index, key))
    draws = None
    if shape.draws is not None:
        for name, value in (("count", shape.draws.count), ("seed", shape.draws.seed)):
            if value.denominator != 1 or value < 0:  # both must be whole numbers, from 0 up
                problems.add("E825", ("draws", name), name=name, value=value)
        draws = Draws(int(shape.draws.count), int(shape.draws.seed))
    if problems.diagnostics:
        raise SpecError(problems.diagnostics)
    return assumptions, draws


def _assumption(shape: AssumeShape, path: PathKey, problems: Problems) -> Assumption | None:
    """Return the assumption that one entry writes; or None, after adding to *problems* what is wrong with it."""
    # An entry must have exactly one kind, the keys of that kind, and either `values` or `from`, `to` and `step`.
    kinds = [kind for kind in Assumed if getattr(shape, kind) is not None]
    span = [number for number in (shape.from_, shape.to, shape.step) if number is not None]
    has_only_list = shape.values is not None and not span
    has_only_span = shape.values is None and None not in (shape.from_, shape.to, shape.step)
    if len(kinds) != 1 or not (has_only_list or has_only_span) or not _has_keys_of(kinds[0], shape):
        problems.add("E846", path, kinds=", ".join(map(_usage, Assumed)))
        return None
    (kind,) = kinds
    written = str(getattr(shape, kind))
    # `weight: "1.1"` gives an id, but `setting: each` gives a name, whose id stands under `of`.
    where, name = (written, "") if shape.of is None else (shape.of, written)
    try:
        values = shape.values if shape.values is not None else steps(*span)
    except SpecError as error:
        problems.add_error(error, (*path, "from"))
        return None
    return Assumption(kind, where, values, name, shape.at, shape.unit)


def _has_keys_of(kind: Assumed, shape: AssumeShape) -> bool:
    """Say whether an entry has just those of the keys `of`, `at` and `unit` that its *kind* takes."""
    keys = {key for key in ("of", "at", "unit") if getattr(shape, key) is not None}
    needed = {_NEEDS[kind]} - {None}
    return keys == needed or (kind is Assumed.TARGET and keys == {"of", "unit"})


def _usage(kind: Assumed) -> str:
    """Return the keys that a kind takes, for a message: `target + of + [unit]`."""
    needed = "" if _NEEDS[kind] is None else f" + {_NEEDS[kind]}"
    return f"`{kind}{needed}{' + [unit]' if kind is Assumed.TARGET else ''}`"


def _key_in_file(kind: Assumed, field: str, shape: AssumeShape) -> str:
    """Return the key of an entry at which to show a fault in *field*: `values`, `at`, `unit`, `of` or `name`."""
    if field == "values":
        return "values" if shape.values is not None else "from"
    if field in ("at", "unit") or (field == "of" and shape.of is not None):
        return field
    # The key of the kind holds the name, as in `setting: each`; or without `of` the id, as in `weight: "1.1"`.
    return str(kind)
