"""A file of scenarios: what is assumed, and whether scenarios are drawn."""

from __future__ import annotations

from collections.abc import Mapping
from fractions import Fraction
from pathlib import Path
from typing import TYPE_CHECKING

from attrs import frozen

from covenant_rules.analysis.assumptions import Assumed, Assumption, Draws, assumption_errors, steps
from covenant_rules.compiler.documents.problems import PathKey, Problems
from covenant_rules.compiler.documents.yaml_parser import read_yaml
from covenant_rules.compiler.structuring import structure
from covenant_rules.model.terms import Id  # read by cattrs
from covenant_rules.text.diagnostics import SpecError

if TYPE_CHECKING:
    from covenant_rules.compiled.bloc import Bloc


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
class SpanShape:
    """The least and the greatest weight."""

    from_: Fraction
    to: Fraction


@frozen
class WeightsShape:
    """The limits of weights, and whether they keep the sum of the standard points."""

    same_maximum: bool
    limits: dict[str, SpanShape]


@frozen
class ScenariosShape:
    """A whole file of scenarios."""

    covenant: Id
    assume: tuple[AssumeShape, ...] = ()
    draws: DrawsShape | None = None
    weights: WeightsShape | None = None


# What each kind needs beside its name; a target may also name a unit.
_NEEDS: Mapping[Assumed, str | None] = {
    Assumed.SETTING: "of", Assumed.CAP: "of", Assumed.TARGET: "of", Assumed.STANDARD: None,
    Assumed.WEIGHT: None, Assumed.BAND: "at", Assumed.THRESHOLD: "at", Assumed.EVIDENCE: "unit",
}  # fmt: skip


def read_scenarios(
    path: Path, bloc: Bloc
) -> tuple[tuple[Assumption, ...], Draws | None, WeightsShape | None]:
    """Return what the file at *path* assumes of *bloc*, how scenarios are drawn, and its limits of weights.

    Raises:
        SpecError: with everything that is wrong with it, each at its place.
    """
    document = read_yaml(path, str(path))
    problems = Problems(document.places)
    shape = structure(document, ScenariosShape, problems)
    if shape is None:
        raise SpecError(problems.found)
    if shape.covenant != bloc.covenant.id:
        problems.add("E826", ("covenant",), found=shape.covenant, wanted=bloc.covenant.id)
    if not shape.assume and shape.weights is None:
        problems.add("E847", ("assume",), key=True)
    found = [_assumption(one, ("assume", n), problems) for n, one in enumerate(shape.assume)]
    assumptions = tuple(one for one in found if one is not None)
    if len(assumptions) == len(found):
        for number, field, told in assumption_errors(bloc, assumptions):
            place = _place(assumptions[number].kind, field, shape.assume[number])
            problems.take(SpecError(told), ("assume", number, place))
    draws = None
    if shape.draws is not None:
        for name, value in (("count", shape.draws.count), ("seed", shape.draws.seed)):
            if value.denominator != 1 or value < 0:
                problems.add("E825", ("draws", name), name=name, value=value)
        draws = Draws(int(shape.draws.count), int(shape.draws.seed))
    if problems.found:
        raise SpecError(problems.found)
    return assumptions, draws, shape.weights


def _assumption(shape: AssumeShape, path: PathKey, problems: Problems) -> Assumption | None:
    kinds = [kind for kind in Assumed if getattr(shape, kind) is not None]
    ends = [end for end in (shape.from_, shape.to, shape.step) if end is not None]
    ways = (shape.values is not None, len(ends))
    given = {name for name in ("of", "at", "unit") if getattr(shape, name) is not None}
    if len(kinds) == 1 and ways in ((True, 0), (False, 3)):
        (kind,) = kinds
        needed = {_NEEDS[kind]} - {None}
        if given == needed or (kind is Assumed.TARGET and given == {"of", "unit"}):
            written = str(getattr(shape, kind))
            where, name = (written, "") if shape.of is None else (shape.of, written)
            try:
                values = shape.values if shape.values is not None else steps(*ends)
            except SpecError as error:
                problems.take(error, (*path, "from"))
                return None
            return Assumption(kind, where, values, name, shape.at, shape.unit)
    problems.add("E846", path, kinds=", ".join(map(_spelt, Assumed)))
    return None


def _spelt(kind: Assumed) -> str:
    needed = "" if _NEEDS[kind] is None else f" + {_NEEDS[kind]}"
    return f"`{kind}{needed}{' + [unit]' if kind is Assumed.TARGET else ''}`"


def _place(kind: Assumed, field: str, shape: AssumeShape) -> str:
    """Return the key under which the field of an assumption is written."""
    if field == "values":
        return "values" if shape.values is not None else "from"
    if field in ("at", "unit"):
        return field
    return "of" if field == "of" and shape.of is not None else str(kind)
