"""The arithmetic of the tree: how award, bonus and penalty of nodes are added, capped and scaled.

Every function builds formula; nothing here knows lines, reports or rounding.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from fractions import Fraction
from functools import partial

from attrs import evolve, frozen

from covenant_rules.compiled.covenant import Item
from covenant_rules.formula import tree
from covenant_rules.formula.tree import ONE, ZERO, Node
from covenant_rules.model.caps import Limits, Parts, Sides, limit_steps
from covenant_rules.model.terms import Combine, NotApplicable
from covenant_rules.text.semantics import undone


def _each(change: Callable[..., Node], *parts: Parts, applies: Node = ONE) -> Parts:
    """Return the parts whose every number is *change* of that number of all *parts*."""
    columns = zip(*(p.numbers for p in parts), strict=True)
    award, bonus, penalty, points = (change(*numbers) for numbers in columns)
    rounded = None
    if any(one.rounded is not None for one in parts):
        with_bonus = change(*(one.sides.with_bonus for one in parts))
        with_penalty = change(*(one.sides.with_penalty for one in parts))
        rounded = Sides(with_bonus, with_penalty)
    return Parts(award, bonus, penalty, points, applies, rounded)


NOTHING = Parts(ZERO)
# Whose standard points stay in the sheet when a node does not apply.
STAYS = (None, NotApplicable.FULL, NotApplicable.ZERO)


def chosen(condition: Node, then: Parts, otherwise: Parts) -> Parts:
    """Return *then* where *condition* holds, else *otherwise*; whether it applies is as in *then*."""
    return _each(partial(tree.when, condition), then, otherwise, applies=then.applies)


@frozen
class Child:
    """A criterion in its content, or a content in its sheet, as its parent sees it."""

    parts: Parts
    standard: Fraction
    weight: Fraction
    treatment: NotApplicable | None

    @property
    def gone(self) -> Node:
        """One where the child does not apply, else zero."""
        return tree.subtract(ONE, self.parts.applies)

    @property
    def counts(self) -> Node:
        """One where the child has a say in a mean or a choice: one that leaves the sheet has none."""
        return self.parts.applies if self.leaves else ONE

    @property
    def leaves(self) -> bool:
        """Whether its standard points leave the sheet when it does not apply."""
        return self.treatment not in STAYS


def mean(values: Sequence[Node], weights: Sequence[Node]) -> Node:
    """Return the weighted mean; zero where no weight is left."""
    if len(values) == 1:  # a year of one period, as most are
        return values[0]
    return _weighted_mean(values, weights)


def mean_of(parts: Sequence[Parts], weights: Sequence[Node]) -> Parts:
    """Return the weighted mean of each of the numbers."""
    applies = tree.any_of(*(p.applies for p in parts))
    return _each(lambda *numbers: mean(numbers, weights), *parts, applies=applies)


def grouped(
    values: Sequence[Node], items: Sequence[Item], combine: Combine, on: Callable[[Item], Node]
) -> Node:
    """Combine the points of lines; in a mean, lines that are not in force are left out."""
    if not values:
        return ZERO
    if combine is Combine.SUM:
        return tree.add(*values)
    if combine is Combine.BEST_OF:
        return _best(values, [on(item) for item in items])
    weights = [tree.multiply(tree.amount(item.weight), on(item)) for item in items]
    return _weighted_mean(values, weights)


def _best(values: Sequence[Node], counts: Sequence[Node]) -> Node:
    """Return the greatest of the values that count; zero where none does."""
    best: Node = ZERO
    seen: Node = ZERO
    for value, counting in zip(values, counts, strict=True):
        better = tree.when(seen, tree.maximum(best, value), value)
        best, seen = tree.when(counting, better, best), tree.any_of(seen, counting)
    return best


def _weighted_mean(values: Iterable[Node], weights: Sequence[Node]) -> Node:
    terms = [tree.multiply(v, w) for v, w in zip(values, weights, strict=True)]
    return tree.ratio(tree.add(*terms), tree.add(*weights), ZERO)


def combined(children: Sequence[Child], combine: Combine) -> Parts:
    """Return the parts of a parent from those of its children."""
    parts = [child.parts for child in children]
    if combine is Combine.SUM:
        return _each(tree.add, *parts)
    if combine is Combine.MEAN:
        weights = [tree.multiply(tree.amount(c.weight), c.counts) for c in children]
        return _each(lambda *numbers: _weighted_mean(numbers, weights), *parts)
    best = NOTHING
    seen: Node = ZERO
    for child in children:
        ahead = tree.all_of(seen, tree.at_least(best.points, child.parts.points))
        stays = tree.any_of(ahead, tree.subtract(ONE, child.counts))
        best = chosen(stays, best, child.parts)
        seen = tree.any_of(seen, child.counts)
    return best


@frozen
class Gone:
    """Standard points that leave the sheet where *absent* is one; *scales* where others make up for it."""

    standard: Fraction
    absent: Node
    scales: bool


def scaling(standards: Iterable[Fraction], gone: Sequence[Gone]) -> Node:
    """Return by how much what remains is scaled up: (all - dropped) / (all - dropped - removed)."""
    if not any(part.scales for part in gone):
        return ONE
    standard = tree.add(*map(tree.amount, standards))

    def left(parts: Iterable[Gone]) -> Node:
        absent = [tree.multiply(tree.amount(part.standard), part.absent) for part in parts]
        return tree.subtract(standard, tree.add(*absent))

    # Where no standard points are left there is nothing to scale: a bonus stays what it is.
    return tree.ratio(left(part for part in gone if not part.scales), left(gone), ONE)


def scaled(parts: Parts, factor: Node) -> Parts:
    """Return *parts* multiplied by *factor*: award, bonus and penalty alike."""
    return _each(partial(tree.multiply, factor), parts, applies=parts.applies)


def made_up(parts: Parts, factor: Node) -> Parts:
    """Return *parts* with awards scaled up for standard points that left; bonus and penalty have no standard."""
    if undone("rescale-keeps-bonus"):
        return scaled(parts, factor)
    award = tree.multiply(factor, parts.award)
    more = tree.multiply(tree.subtract(factor, ONE), parts.award)
    rounded = parts.rounded
    if rounded is not None:
        rounded = Sides(tree.add(rounded.with_bonus, more), tree.add(rounded.with_penalty, more))
    return evolve(parts, award=award, points=tree.add(parts.points, more), rounded=rounded)


def limited(parts: Parts, limits: Limits) -> Parts:
    """Return *parts* within all *limits*."""
    return [("", parts), *limit_steps(parts, limits)][-1][1]
