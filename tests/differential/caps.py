"""Points with their bonus and penalty: how the independent scorer combines and caps them."""

from __future__ import annotations

from fractions import Fraction
from operator import mul
from typing import NamedTuple

from tests.differential.rule_formulas import ZERO

FAR = Fraction(10**12)  # a cap that is not written
UNLIMITED = {"bonus": FAR, "penalty": FAR, "high": FAR, "low": -FAR, "ceiling": FAR, "floor": -FAR}
SCORES = ("points", "without_bonus", "without_penalty", "award")


class Earned(NamedTuple):
    """The four scores of "More about limits", then the bonus and penalty that a result shows."""

    points: Fraction
    without_bonus: Fraction
    without_penalty: Fraction
    award: Fraction
    bonus: Fraction
    penalty: Fraction

    def with_each_score(self, change):
        return self._replace(**{score: change(getattr(self, score)) for score in SCORES})


def earned(award, bonus=ZERO, penalty=ZERO):
    return Earned(
        points=award + bonus - penalty,
        without_bonus=award - penalty,
        without_penalty=award + bonus,
        award=award,
        bonus=bonus,
        penalty=penalty,
    )


def moved_to(entered, part):
    """Return what the figures earn, cut or raised to the *entered* points. For 6 and a bonus of 3, 8 is 6 + 2."""
    change = entered - part.points
    if change < 0:
        added_by_bonus = part.points - part.without_bonus
        ordinary_change = min(ZERO, added_by_bonus + change)
        return part._replace(
            points=entered,
            without_bonus=part.without_bonus + ordinary_change,
            without_penalty=part.without_penalty + change,
            award=part.award + ordinary_change,
            bonus=max(ZERO, added_by_bonus + change),
        )
    if change > 0:
        taken_by_penalty = part.without_penalty - part.points
        ordinary_change = max(ZERO, change - taken_by_penalty)
        return part._replace(
            points=entered,
            without_bonus=part.without_bonus + change,
            without_penalty=part.without_penalty + ordinary_change,
            award=part.award + ordinary_change,
            penalty=max(ZERO, taken_by_penalty - change),
        )
    return part


def kept_around_award(part):
    """Return *part* such that bonuses alone never lower its award, and penalties alone never raise it."""
    return part._replace(
        without_penalty=max(part.without_penalty, part.award), without_bonus=min(part.without_bonus, part.award)
    )


def caps_of(node):
    limits = node.get("limits", {})
    return {key: Fraction(cap) for key, cap in {**limits, **limits.get("net", {})}.items() if key != "net"}


def added(parts):
    return Earned(*map(sum, zip(earned(ZERO), *parts, strict=True)))


def scaled(part, factor):
    return Earned(*(factor * number for number in part))


def combined(how, amounts):
    """Put pairs of an amount and its weight together: added, their mean, or the largest."""
    if not amounts:
        return ZERO
    values, weights = zip(*amounts, strict=True)
    if how == "best_of":
        return max(values)
    if how == "sum":
        return sum(values)
    return sum(map(mul, values, weights)) / sum(weights)


def shares_of(parts, all_weights):
    """Add pairs of a part and its weight, each by its share of *all_weights*."""
    return added(scaled(part, weight / all_weights) for part, weight in parts)


def best_under(caps, parts):
    """Return the first part that keeps the most points under the `bonus`, `penalty` and `net` of *caps*."""
    choosing = {key: cap for key, cap in caps.items() if key not in ("floor", "ceiling")}
    return max(parts, key=lambda part: limited(part, choosing).points, default=earned(ZERO))


def limited(part, caps):
    """Apply the `limits` of one part, as `caps_of` gives them, in the order of the manual's table."""
    if not caps:
        return part
    caps = UNLIMITED | caps
    part = _under_bonus_cap(part, caps["bonus"])
    part = _under_penalty_cap(part, caps["penalty"])
    part = _at_most(part, part.award + caps["high"])
    part = _at_least(part, part.award + caps["low"])
    part = _at_most(part, caps["ceiling"])
    return _at_least(part, caps["floor"])


def _under_bonus_cap(part, cap):
    return part._replace(
        points=min(part.points, part.without_bonus + cap),
        without_penalty=min(part.without_penalty, part.award + cap),
        bonus=min(part.bonus, cap),
    )


def _under_penalty_cap(part, cap):
    return part._replace(
        points=max(part.points, part.without_penalty - cap),
        without_bonus=max(part.without_bonus, part.award - cap),
        penalty=min(part.penalty, cap),
    )


def _at_most(part, highest):
    """Stop each score at *highest*. An excess comes off the bonus that is shown before it comes off the award."""
    excess = max(ZERO, part.award + part.bonus - part.penalty - highest)
    part = part._replace(bonus=max(ZERO, part.bonus - excess))
    return part.with_each_score(lambda score: min(score, highest))


def _at_least(part, lowest):
    """Stop each score at *lowest*. A shortfall comes off the penalty that is shown before it raises the award."""
    shortfall = max(ZERO, lowest - (part.award + part.bonus - part.penalty))
    part = part._replace(penalty=max(ZERO, part.penalty - shortfall))
    return part.with_each_score(lambda score: max(score, lowest))
