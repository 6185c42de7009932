"""Spell out `>= good` in conditions: that class and the better ones, as the classes stand when the year is loaded.

So a condition keeps its meaning when a class is added. A range that names no class stays as it is written, and is
then reported as an unknown class.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from attrs import evolve

from covenant_rules._compiler.policy.context import RULE_SECTIONS
from covenant_rules._compiler.policy.references import Reference
from covenant_rules._engine.model.awards import Awards
from covenant_rules._engine.model.conditions import (
    AllOf,
    AnyOf,
    Condition,
    InPeriods,
    Marked,
    Not,
    OfUnit,
    classes_meant,
    split_comparison,
)
from covenant_rules._engine.model.policy import ClassedTerm, Policy, counted_terms


def with_listed_classes(shape: Awards, terms: Sequence[ClassedTerm]) -> Awards:
    """Return *shape* with lists for the ranges under `class` and `periods`; the latter are of the *terms*."""
    # The policy is not compiled yet, and this stand-in only serves to look up classes.
    policy = Policy(shape.covenant, rounded=True, classes=tuple(shape.classes), terms=tuple(terms))
    sections = {
        section: [
            evolve(rule, when=[_listed(condition, policy) for condition in rule.when])
            for rule in getattr(shape, section)
        ]
        for section in RULE_SECTIONS
    }
    return evolve(shape, **sections)  # type: ignore[arg-type]


def _listed(condition: Condition, policy: Policy) -> Condition:
    match condition:
        case Not(inner) | OfUnit(inner):
            return type(condition)(_listed(inner, policy))
        case AllOf(parts) | AnyOf(parts):
            return type(condition)([_listed(part, policy) for part in parts])
        case Marked("class", names):
            return Marked("class", _spelt_out(names, [policy]))
        case InPeriods(classes=names, way=way, band=band, among=among):
            of_terms = [term.policy for term in counted_terms(policy, condition)]
            return InPeriods(_spelt_out(names, of_terms), among=among, **{way: band})
    return condition


def _spelt_out(names: Iterable[str], policies: Sequence[Policy]) -> list[str]:
    """Return *names* with, for each range, the classes that it means in any of *policies*."""
    orders = [[rule.id for rule in policy.classes] for policy in policies]
    listed: list[str] = []
    for name in names:
        meant = [each for order in orders for each in classes_meant(name, order)]
        listed += dict.fromkeys(meant or [name])
    return listed


def with_earlier_classes(references: Iterable[Reference], shape: Awards) -> Iterator[Reference]:
    """Yield *references*, with one for each class of a range under `earlier`, which is this year's to order."""
    best_first = [rule.id for rule in shape.classes]
    for reference in references:
        sign, _ = split_comparison(reference.name)
        if reference.sort != "earlier" or not sign:
            yield reference
        elif meant := classes_meant(reference.name, best_first):
            yield from (evolve(reference, name=name) for name in meant)
        else:
            yield evolve(reference, sort="class")
