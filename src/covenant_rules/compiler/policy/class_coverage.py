"""Whether the classes of a policy leave nobody out: each kind of unit that there can be is put into one.

Points, measures and what is on record are tried with values that stand for all others. A unit that a veto
strikes is not looked at, since a policy says what becomes of it.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from itertools import product
from math import prod
from typing import TYPE_CHECKING

from attrs import frozen

from covenant_rules.awards.evaluate import expand_named_conditions
from covenant_rules.formula.quantity import ANY, Quantity, Unit
from covenant_rules.formula.table import Band
from covenant_rules.model.conditions import AllOf, AnyOf, Condition, Marked, Measured, Not

if TYPE_CHECKING:
    from covenant_rules.model.policy import ClassRule, Policy

MOST_TRIED = (
    10_000  # kinds of units, of all classes together; those with more conditions are not looked at
)
YES, NO = Fraction(1), Fraction(0)
SHARE = Quantity(Unit.PERCENT, low=0, high=100, decimals=None)

Atom = Condition  # one that stands for itself: a figure with the band of all its values, or something on record
Unit_ = Mapping[Atom, Fraction]


@frozen
class Gap:
    """A class whose points a unit has, and what the unit is like that falls out of it into none."""

    number: int
    unit: tuple[Condition, ...]


def _plain(policy: Policy, asked: Condition) -> Condition:
    """Return a condition with what named ones stand for."""
    match asked:
        case Marked("holds" | "veto"):
            found = expand_named_conditions(policy, asked)
            return found if found == asked else _plain(policy, found)
        case Not(inner):
            return Not(_plain(policy, inner))
        case AllOf(parts):
            return AllOf(tuple(_plain(policy, part) for part in parts))
        case AnyOf(parts):
            return AnyOf(tuple(_plain(policy, part) for part in parts))
    return asked


def _atom(asked: Condition) -> Atom:
    return Measured(asked.what, Band(), asked.node) if isinstance(asked, Measured) else asked


def _atoms(asked: Condition) -> Iterator[Condition]:
    match asked:
        case Not(inner):
            yield from _atoms(inner)
        case AllOf(parts) | AnyOf(parts):
            for part in parts:
                yield from _atoms(part)
        case _:
            yield asked


def _holds(asked: Condition, unit: Unit_) -> bool:
    match asked:
        case Measured(_, band, _):
            return band.holds(unit[_atom(asked)])
        case Not(inner):
            return not _holds(inner, unit)
        case AllOf(parts):
            return all(_holds(part, unit) for part in parts)
        case AnyOf(parts):
            return any(_holds(part, unit) for part in parts)
    return unit[asked] == YES


def gaps(policy: Policy, ranked: int) -> Iterator[Gap]:
    """Yield for each class the plainest unit that has its points, misses its conditions, and gets no other class.

    Where units fall through several classes into the same gap, it is told once, of the last of them.
    """
    vetoes = [_plain(policy, AllOf(one.when)) for one in (*policy.vetoes, *policy.unclassified)]
    asks = {one.id: [_plain(policy, part) for part in one.asks] for one in policy.classes}
    told, left = set[str](), MOST_TRIED
    for number, rule in reversed([*enumerate(policy.classes)]):
        chain = _chain(policy, rule)
        if not told.isdisjoint(one.id for one in chain):
            continue
        asked = [part for one in chain for part in asks[one.id]]
        own = Measured("points", rule.points)
        taken = [Measured("points", one.points) for one in policy.classes[:number]]
        values = _values([own, *taken, *vetoes, *asked], policy, ranked)
        tries = prod(map(len, values.values()))
        if not asked or tries > left:
            continue
        left -= tries
        outside = Not(AnyOf((*taken, *vetoes)))
        found: list[tuple[int, tuple[Condition, ...]]] = []
        for tried in product(*values.values()):
            unit = dict(zip(values, tried, strict=True))
            if not (_holds(own, unit) and _holds(outside, unit)):
                continue
            missed = [[part for part in asks[one.id] if not _holds(part, unit)] for one in chain]
            if all(missed):
                parts = (part for several in missed for part in several)
                wrong = dict.fromkeys(_atom(atom) for part in parts for atom in _atoms(part))
                shown = [one for one in (_atom(own), *wrong) if not _is_struck(one)]
                found.append((len(wrong), tuple(_said(atom, unit[atom]) for atom in shown)))
        if found:
            told.add(rule.id)
            yield Gap(number, min(found, key=lambda one: one[0])[1])


def _chain(policy: Policy, rule: ClassRule) -> Sequence[ClassRule]:
    """Return a class and those into which a unit falls from it, one after the other."""
    by_id, chain = {str(one.id): one for one in policy.classes}, [rule]
    while chain[-1].otherwise is not None:
        below = by_id.get(policy.below(chain[-1]) or "")  # an unknown name is told elsewhere
        if below is None or below in chain:
            break
        chain.append(below)
    return chain


def _values(
    asked: Iterable[Condition], policy: Policy, ranked: int
) -> dict[Atom, Sequence[Fraction]]:
    """Return the values to try of everything that conditions look at."""
    limits: dict[Atom, list[Fraction]] = {}
    for one in (atom for part in asked for atom in _atoms(part)):
        limits.setdefault(_atom(one), []).extend(
            one.band.limits if isinstance(one, Measured) else ()
        )
    found: dict[Atom, Sequence[Fraction]] = {}
    for atom, ends in limits.items():
        match atom:
            case Measured("measure", _, str(name)):
                quantity = policy.measures[name].quantity
            case Measured("rank"):
                quantity = Quantity(Unit.COUNT, 1, max(1, ranked))
            case Measured("percent" | "weakest"):
                quantity = SHARE
            case Measured():
                quantity = ANY
            case _:
                found[atom] = (NO,) if _is_struck(atom) else (NO, YES)
                continue
        found[atom] = quantity.probes(ends)
    return found


def _is_struck(atom: Atom) -> bool:
    """Say whether a condition is that a veto of the covenant strikes, as it does none of the units tried."""
    return isinstance(atom, Marked) and atom.what == "struck"


def _said(atom: Atom, value: Fraction) -> Condition:
    """Return what a unit is like, as a condition that holds of it."""
    if isinstance(atom, Measured):
        return Measured(atom.what, Band(value, value), atom.node)
    return atom if value == YES else Not(atom)
