"""Opens the outer ends of a policy's bands of points.

Regulations write “from 90 to 100” for the best class, and “from 0 to under 70” for the worst. They do not mean to
leave out a unit that has 102 with its bonus, or −2 with its penalties.
"""

from __future__ import annotations

from collections.abc import Sequence
from fractions import Fraction
from typing import TypeVar

from attrs import evolve

from covenant_rules._common.semantics import undone
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.posts import sum_of_contents
from covenant_rules._engine.formula.table import Band
from covenant_rules._engine.model.conditions import (
    AllOf,
    AnyOf,
    Condition,
    Measured,
    Not,
    OfUnit,
    walk_condition,
)
from covenant_rules._engine.model.policy import AwardRule, ClassRule, Named, Policy, Unclassified
from covenant_rules._engine.model.terms import Combine

_Rule = TypeVar("_Rule", ClassRule, AwardRule, Named, Unclassified)


def with_open_ends(policy: Policy, covenant: Covenant) -> Policy:
    """Return *policy* with no band of points ending at the standard or at 0, unless another band lies beyond."""
    if undone("merit-decides-awards"):
        return policy
    bands = [rule.points for rule in policy.classes]
    standard = _standard_total(covenant)
    classes = [
        evolve(rule, points=_opened(rule.points, bands, standard)) for rule in policy.classes
    ]

    def opened(
        rules: Sequence[_Rule], beside: Sequence[AwardRule | Named] = ()
    ) -> tuple[_Rule, ...]:
        rivals = [
            test
            for rule in (*rules, *beside)
            for test in walk_condition(AllOf(rule.when))
            if isinstance(test, Measured)
        ]
        return tuple(
            evolve(rule, when=[_opened_condition(each, rivals, covenant) for each in rule.when])
            for rule in rules
        )

    return evolve(
        policy,
        classes=opened(classes),
        awards=opened(policy.awards, beside=policy.conditions),
        vetoes=opened(policy.vetoes),
        unclassified=opened(policy.unclassified),
        conditions=opened(policy.conditions, beside=policy.awards),
    )


def _opened_condition(
    condition: Condition, rivals: Sequence[Measured], covenant: Covenant
) -> Condition:
    match condition:
        case Not(inner) | OfUnit(inner):
            return type(condition)(_opened_condition(inner, rivals, covenant))
        case AllOf(parts) | AnyOf(parts):
            return type(condition)([_opened_condition(part, rivals, covenant) for part in parts])
        case Measured(what, band, node) if standard := _standard_of(condition, covenant):
            bands = [rival.band for rival in rivals if (rival.what, rival.node) == (what, node)]
            return evolve(condition, band=_opened(band, bands, standard))
    return condition


def _standard_of(condition: Measured, covenant: Covenant) -> Fraction | None:
    """Return the number that a unit has if it just meets every standard; None for a rank, a figure or the like."""
    if condition.what in ("percent", "weakest"):
        return Fraction(100)
    if condition.what not in ("points", "without_bonus"):
        return None
    if condition.node is None:
        return _standard_total(covenant)
    node = covenant.nodes.get(condition.node)
    return None if node is None else node.points


def _standard_total(covenant: Covenant) -> Fraction:
    points = [content.points for content in covenant.contents]
    total = sum_of_contents(covenant) if covenant.combine is Combine.SUM else max(points)
    return min(total, covenant.scale or total)


def _opened(band: Band, bands: Sequence[Band], standard: Fraction) -> Band:
    """Return *band* without an end that is the outermost of all *bands*; one with a single end, as `<= 100`, stays."""
    low, high = band.low, band.high
    if low is None or high is None:
        return band
    others = [other for other in bands if other != band]
    has_band_above = any(other.low is not None and other.low >= high for other in others)
    takes_perfect_unit = Band(high=high, with_high=band.with_high).holds(standard)
    if takes_perfect_unit and not has_band_above:
        return Band(low=low, with_low=band.with_low)
    has_band_below = any(other.high is not None and other.high <= low for other in others)
    if low == 0 and band.with_low and not has_band_below:
        return Band(high=high, with_high=band.with_high)
    return band
