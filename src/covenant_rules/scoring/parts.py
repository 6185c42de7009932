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
from covenant_rules.model.caps import Limits, Parts, Sides, apply_caps_stepwise
from covenant_rules.model.terms import Combine, NotApplicable
from covenant_rules.text.semantics import undone


def _each(change: Callable[..., Node], *parts: Parts, applies: Node = ONE) -> Parts:
    """Apply *change* across *parts*: to their awards, then to their bonuses, penalties and points."""
    columns = zip(*(p.numbers for p in parts), strict=True)
    award, bonus, penalty, points = (change(*numbers) for numbers in columns)
    rounded = None
    if any(one.rounded is not None for one in parts):
        with_bonus = change(*(one.sides.with_bonus for one in parts))
        with_penalty = change(*(one.sides.with_penalty for one in parts))
        rounded = Sides(with_bonus, with_penalty)
    return Parts(award, bonus, penalty, points, applies, rounded)


NOTHING = Parts(ZERO)
# Whose standard points stay in the covenant when a node does not apply.
KEEPS_STANDARD_POINTS = (None, NotApplicable.FULL, NotApplicable.ZERO)


def chosen(condition: Node, then: Parts, otherwise: Parts) -> Parts:
    """Return formulas that give *then* where *condition* holds, and else *otherwise*; `applies` is that of *then*."""
    return _each(partial(tree.when, condition), then, otherwise, applies=then.applies)


@frozen
class Child:
    """A criterion or content, ready to be combined with its siblings; *treatment* is its `not_applicable`."""

    parts: Parts
    standard: Fraction
    weight: Fraction
    treatment: NotApplicable | None

    @property
    def gone(self) -> Node:
        """A formula that is 1 if the unit is exempt from it, and else 0."""
        return tree.subtract(ONE, self.parts.applies)

    @property
    def counts(self) -> Node:
        """A formula that is 1 if it takes part in a `mean` or `best_of`, and 0 if an exemption removed it."""
        return self.parts.applies if self.leaves else ONE

    @property
    def leaves(self) -> bool:
        """Whether an exemption removes its standard points, as `drop` does and `full` or `zero` do not."""
        return self.treatment not in KEEPS_STANDARD_POINTS


def mean(values: Sequence[Node], weights: Sequence[Node]) -> Node:
    """Return the weighted mean; zero where no weight is left."""
    if len(values) == 1:  # a year of one period, as most are
        return values[0]
    return _weighted_mean(values, weights)


def mean_of(parts: Sequence[Parts], weights: Sequence[Node]) -> Parts:
    """Return the weighted means of the awards, bonuses, penalties and points of *parts*."""
    applies = tree.any_of(*(p.applies for p in parts))
    return _each(lambda *numbers: mean(numbers, weights), *parts, applies=applies)


def combine_lines(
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
    """Return the sum, weighted mean or best of the criteria of a content, or of the contents of a covenant."""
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
    """The standard points that an exemption removes.

    The formula *absent* is 1 for an exempt unit. With *scales* the remaining points are scaled up to replace them.
    """

    standard: Fraction
    absent: Node
    scales: bool


def scaling(standards: Iterable[Fraction], gone: Sequence[Gone]) -> Node:
    """Return the factor that scales points up after exemptions: 100 / 80 where 20 of 100 points are rescaled.

    Dropped points leave both numbers.
    """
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
    """Return *parts* with the points of scoring lines multiplied by an exemption's *factor*; bonus and penalty stay."""
    if undone("rescale-keeps-bonus"):
        return scaled(parts, factor)
    award = tree.multiply(factor, parts.award)
    more = tree.multiply(tree.subtract(factor, ONE), parts.award)
    rounded = parts.rounded
    if rounded is not None:
        rounded = Sides(tree.add(rounded.with_bonus, more), tree.add(rounded.with_penalty, more))
    return evolve(parts, award=award, points=tree.add(parts.points, more), rounded=rounded)


def limited(parts: Parts, limits: Limits) -> Parts:
    """Return *parts* after all caps of *limits*."""
    return [("", parts), *apply_caps_stepwise(parts, limits)][-1][1]
