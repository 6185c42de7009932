"""Points with their bonus and penalty: how the independent scorer combines and caps them."""

from __future__ import annotations

from fractions import Fraction
from operator import mul

from tests.differential.rule_formulas import ZERO

FAR = Fraction(10**12)  # a cap that is not written


def earned(award, bonus=ZERO, penalty=ZERO):
    """Return the parts, then the points, and these without penalty and without bonus."""
    return award, bonus, penalty, award + bonus - penalty, award + bonus, award - penalty


def moved_to(entered, numbers):
    """Return what the figures earn, cut or raised to the *entered* points. For 6 and a bonus of 3, 8 is 6 + 2."""
    award, bonus, penalty, points, up, down = numbers
    change = entered - points
    if change < 0:
        added = points - down  # the bonus, as far as it shows in rounded points
        bonus, rest = max(ZERO, added + change), min(ZERO, added + change)
        return award + rest, bonus, penalty, entered, up + change, down + rest
    if change > 0:
        taken = up - points
        penalty, rest = max(ZERO, taken - change), max(ZERO, change - taken)
        return award + rest, bonus, penalty, entered, up + rest, down + change
    return numbers


def caps_of(node):
    limits = node.get("limits", {})
    return {key: Fraction(cap) for key, cap in {**limits, **limits.get("net", {})}.items() if key != "net"}


def combined(how, parts):
    """Put pairs of numbers and a weight together: added, their mean, or the best."""
    if not parts:
        return (ZERO,) * 6
    if how == "best_of" or len(parts) == 1:
        return max((numbers for numbers, _ in parts), key=lambda one: one[3])
    columns = zip(*(numbers for numbers, _ in parts), strict=True)
    if how == "sum":
        return tuple(map(sum, columns))
    weights = [weight for _, weight in parts]
    return tuple(sum(map(mul, column, weights)) / sum(weights) for column in columns)


def both_combined(parts, how):
    """Combine the exact and the rounded points of *parts*, each of which has these two and a weight."""
    return [combined(how, [(earned(part[n]), Fraction(part[2])) for part in parts])[0] for n in (0, 1)]


def limited(numbers, node):
    """Apply `limits`. A ceiling takes the bonus first, a floor forgives the penalty first."""
    if "limits" not in node:
        return numbers
    award, bonus, penalty, points, up, down = numbers
    caps = {"bonus": FAR, "penalty": FAR, "high": FAR, "low": -FAR, "ceiling": FAR, "floor": -FAR, **caps_of(node)}
    points, up = min(points, down + caps["bonus"]), min(up, award + caps["bonus"])
    points, down = max(points, up - caps["penalty"]), max(down, award - caps["penalty"])
    bonus, penalty = min(bonus, caps["bonus"]), min(penalty, caps["penalty"])
    points = max(min(points, award + caps["high"]), award + caps["low"])
    bonus, up = min(bonus, penalty + caps["high"]), min(up, award + penalty + caps["high"])
    penalty, down = min(penalty, bonus - caps["low"]), max(down, award - bonus + caps["low"])
    points = max(min(points, caps["ceiling"]), caps["floor"])
    up, down = min(up, caps["ceiling"] + penalty), min(down, caps["ceiling"])
    over = max(ZERO, award + bonus - penalty - caps["ceiling"])
    award, bonus = award - max(ZERO, over - bonus), max(ZERO, bonus - over)
    up, down = max(up, caps["floor"]), max(down, caps["floor"] - bonus)
    under = max(ZERO, caps["floor"] - (award + bonus - penalty))
    return award + max(ZERO, under - penalty), bonus, max(ZERO, penalty - under), points, up, down
