"""How the points of lines, criteria and contents are combined, capped, and scaled up after exemptions."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from fractions import Fraction
from functools import partial

from attrs import define, evolve, frozen

from covenant_rules._common.semantics import undone
from covenant_rules._engine.compiled.covenant import (
    Averaging,
    Content,
    Covenant,
    Criterion,
    Item,
    averaging_of,
)
from covenant_rules._engine.compiled.unscored import is_for_information
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.tree import ONE, ZERO, Node
from covenant_rules._engine.model.caps import CAPS, NO_LIMITS, Limits, Parts, Sides
from covenant_rules._engine.model.terms import Combine, NotApplicable
from covenant_rules._engine.scoring.former_formula import formerly_capped


def _each(change: Callable[..., Node], *parts: Parts, applies: Node = ONE) -> Parts:
    """Apply *change* across *parts*: to all their awards, then to their bonuses, penalties, points and sides."""
    columns = zip(*(part.numbers for part in parts), strict=True)
    award, bonus, penalty, points = (change(*numbers) for numbers in columns)
    sides = None
    if any(part.kept_sides is not None for part in parts):
        with_bonus = change(*(part.sides.with_bonus for part in parts))
        with_penalty = change(*(part.sides.with_penalty for part in parts))
        sides = Sides(with_bonus, with_penalty)
    return Parts(award, bonus, penalty, points, applies, sides)


NOTHING = Parts(ZERO)
# The values of `not_applicable` under which an exempt criterion or content keeps its standard points.
KEEPS_STANDARD_POINTS = (None, NotApplicable.FULL, NotApplicable.ZERO)
# Those under which the other parts are scaled up to make up for it.
RESCALING = (NotApplicable.RESCALE, NotApplicable.RESCALE_SHEET)


def chosen(condition: Node, then: Parts, otherwise: Parts) -> Parts:
    """Return formulas that give *then* where *condition* holds, and else *otherwise*; `applies` is that of *then*."""
    return _each(partial(tree.when, condition), then, otherwise, applies=then.applies)


@define
class Child:
    """A criterion or content, ready to be combined with its siblings; *not_applicable* says what an exemption does."""

    id: str
    parts: Parts
    standard: Fraction
    weight: Fraction
    not_applicable: NotApplicable | None
    is_for_information: bool = False
    # The condition that a mean or the best passes over a content, since none of its criteria is left.
    is_left_out: Node = ZERO
    # The condition that at most its rows of bonuses or penalties are left.
    lacks_standard: Node = ZERO

    @classmethod
    def of(cls, node: Content | Criterion, parts: Parts) -> Child:
        """Return *node* with the *parts* that it earns."""
        return cls(
            node.id, parts, node.points, node.weight, node.not_applicable, is_for_information(node)
        )

    @property
    def exempt(self) -> Node:
        """A formula that is 1 if the unit is exempt from it, and else 0."""
        return tree.subtract(ONE, self.parts.applies)

    @property
    def counts(self) -> Node:
        """A formula that is 1 if it takes part in a `mean` or `best_of`, and 0 if an exemption removed it."""
        if self.is_for_information:  # its 0 points would lower a mean, and beat a negative best
            return ZERO
        counts = self.parts.applies if self.is_removable else ONE
        return tree.when(self.is_left_out, ZERO, counts)

    @property
    def is_removable(self) -> bool:
        """Whether an exemption removes its standard points, as `drop` does and `full` or `zero` do not."""
        return self.not_applicable not in KEEPS_STANDARD_POINTS


def mean(values: Sequence[Node], weights: Sequence[Node]) -> Node:
    """Return the weighted mean; zero where no weight is left."""
    if len(values) == 1:  # a year of one period, as most are
        return values[0]
    return _weighted_mean(values, weights)


def mean_of(parts: Sequence[Parts], weights: Sequence[Node]) -> Parts:
    """Return the weighted means of the awards, bonuses, penalties and points of *parts*."""
    applies = tree.any_of(*(part.applies for part in parts))
    return _each(lambda *numbers: mean(numbers, weights), *parts, applies=applies)


def combine_lines(
    values: Sequence[Node],
    items: Sequence[Item],
    combine: Combine,
    in_force: Callable[[Item], Node],
) -> Node:
    """Return the sum, the best or the weighted mean of *values*, which are the points of the lines *items*.

    *in_force* gives the condition that a line is in force. One that is not takes no part in the best or the mean.
    """
    if not values:
        return ZERO
    if combine is Combine.SUM:
        return tree.add(*values)
    if combine is Combine.BEST_OF:
        return _best(values, [in_force(item) for item in items])
    weights = [tree.multiply(tree.amount(item.weight), in_force(item)) for item in items]
    return _weighted_mean(values, weights)


def _best(values: Sequence[Node], conditions: Sequence[Node]) -> Node:
    """Return the greatest of the *values* whose condition holds; zero where none does."""
    best: Node = ZERO
    any_counted: Node = ZERO
    for value, counts in zip(values, conditions, strict=True):
        # The first value that counts replaces the initial 0, even if it is negative.
        best_with_this = tree.when(any_counted, tree.maximum(best, value), value)
        best = tree.when(counts, best_with_this, best)
        any_counted = tree.any_of(any_counted, counts)
    return best


def _weighted_mean(values: Iterable[Node], weights: Sequence[Node]) -> Node:
    terms = [tree.multiply(value, weight) for value, weight in zip(values, weights, strict=True)]
    return tree.ratio(tree.add(*terms), tree.add(*weights), ZERO)


def summed(parts: Iterable[Parts]) -> Parts:
    """Return the sum of *parts*."""
    return _each(tree.add, *parts)


def combined(
    children: Sequence[Child], parent: Content | Covenant, above: Limits = NO_LIMITS
) -> Parts:
    """Return the sum, weighted mean or best of the criteria of a content, or of the contents of a covenant.

    *above* has the limits of the covenant around a content.
    """
    if not children:  # none is in force in this period
        return NOTHING
    if parent.combine is Combine.SUM:
        return summed(child.parts for child in children)
    if parent.combine is Combine.MEAN:
        return _mean_with_additions(children, averaging_of(parent))
    if undone("doing-better-never-costs"):  # old records chose the best before the caps
        return _best_child(children, NO_LIMITS)
    limits = parent.limits.on_amounts
    # A cap of 0 on the total is one on each content. Any other would depend on what the other contents take of it.
    if above.bonus == 0:
        limits = evolve(limits, bonus=above.bonus)
    if above.penalty == 0:
        limits = evolve(limits, penalty=above.penalty)
    return _best_child(children, limits)


def _mean_with_additions(children: Sequence[Child], averaging: Averaging) -> Parts:
    """Return the mean of *children*, plus the bonuses and penalties of those that are added to it in full."""
    averaged = [
        _as_averaged(child, averaging) for child in children if child.id not in averaging.in_full
    ]
    additions = [child.parts for child in children if child.id in averaging.in_full]
    if not averaged:  # as where such a content is worked out alone
        return summed(additions)
    parts = _each(partial(_mean_of_children, averaged), *(child.parts for child in averaged))
    return summed([parts, *additions]) if additions else parts


def _as_averaged(child: Child, averaging: Averaging) -> Child:
    if child.id in averaging.outside_divisor:
        return evolve(child, lacks_standard=ONE)
    if child.id in averaging.factors:
        return evolve(child, parts=scaled(child.parts, tree.constant(averaging.factors[child.id])))
    return child


def _mean_of_children(children: Sequence[Child], *values: Node) -> Node:
    """Return the weighted mean of one value of each child.

    A weighted part with nothing but a bonus must not lower the mean. So its share is added to the mean of the others:
    a bonus of 2 beside a content of 8 points and the same weight gives 8 + 2 / 2.
    """
    weights = [tree.multiply(tree.amount(child.weight), child.counts) for child in children]
    if all(child.lacks_standard == ZERO for child in children):
        return _weighted_mean(values, weights)
    weights_in_mean = []
    added_values = []
    for child, weight, value in zip(children, weights, values, strict=True):
        weights_in_mean.append(tree.when(child.lacks_standard, ZERO, weight))
        added_values.append(tree.when(child.lacks_standard, value, ZERO))
    return tree.add(_weighted_mean(values, weights_in_mean), _weighted_mean(added_values, weights))


def _best_child(children: Sequence[Child], limits: Limits) -> Parts:
    """Return the parts of the child that keeps the most points under *limits*; the first wins a tie.

    Under a cap of 1 on bonuses, 10 points are better than 7 with a bonus of 4.
    """
    best = NOTHING
    best_points: Node = ZERO
    any_counted: Node = ZERO
    for child in children:
        points = limited(child.parts, limits).points
        earlier_one_is_as_good = tree.all_of(any_counted, tree.at_least(best_points, points))
        is_removed = tree.subtract(ONE, child.counts)
        is_passed_over = tree.any_of(earlier_one_is_as_good, is_removed)
        best = chosen(is_passed_over, best, child.parts)
        best_points = tree.when(is_passed_over, best_points, points)
        any_counted = tree.any_of(any_counted, child.counts)
    return best


@frozen
class Removal:
    """The standard points that an exemption removes.

    The formula *is_exempt* is 1 for an exempt unit. If they are *made up for*, the remaining points are scaled up.
    """

    standard: Fraction | Node
    is_exempt: Node
    is_made_up_for: bool


def scaling(standards: Iterable[Fraction], removals: Sequence[Removal]) -> Node:
    """Return the factor that scales points up after exemptions: 100 / 80 where 20 of 100 points are rescaled.

    Points that are dropped instead come off both numbers: with 10 more dropped, it is 90 / 70.
    """
    if not any(removal.is_made_up_for for removal in removals):
        return ONE
    standard = tree.add(*map(tree.amount, standards))
    dropped = (removal for removal in removals if not removal.is_made_up_for)
    remaining = standard_without(standard, removals)
    # Where no standard points are left there is nothing to scale: a bonus stays what it is.
    return tree.ratio(standard_without(standard, dropped), remaining, if_zero=ONE)


def standard_without(standard: Node, removals: Iterable[Removal]) -> Node:
    """Return what *removals* leave of some *standard* points."""
    removed = [tree.multiply(tree.amount(each.standard), each.is_exempt) for each in removals]
    return tree.subtract(standard, tree.add(*removed))


def scaled(parts: Parts, factor: Node) -> Parts:
    """Return *parts* multiplied by *factor*: award, bonus and penalty alike."""
    return _each(partial(tree.multiply, factor), parts, applies=parts.applies)


def with_award_scaled(parts: Parts, factor: Node) -> Parts:
    """Return *parts* with the points of scoring lines multiplied by an exemption's *factor*; bonus and penalty stay."""
    # Old records scaled bonus and penalty too.
    if undone("rescale-keeps-bonus"):
        return scaled(parts, factor)
    award = tree.multiply(factor, parts.award)
    gain = tree.multiply(tree.subtract(factor, ONE), parts.award)
    points = tree.add(parts.points, gain)
    if parts.kept_sides is None:
        return evolve(parts, award=award, points=points)
    sides = Sides(*(tree.add(side, gain) for side in parts.kept_sides))
    return evolve(parts, award=award, points=points, kept_sides=sides)


def apply_caps_stepwise(parts: Parts, limits: Limits) -> Iterator[tuple[str, Parts]]:
    """Yield *parts* after each cap of *limits*, with the name of the cap."""
    for name, cap in limits:
        if undone("doing-better-never-costs"):
            parts = formerly_capped(name, parts, tree.amount(cap))
        else:
            parts = CAPS[name].apply(parts, tree.amount(cap))
        yield name, parts


def limited(parts: Parts, limits: Limits) -> Parts:
    """Return *parts* after all caps of *limits*."""
    capped = parts
    for _cap, after_cap in apply_caps_stepwise(parts, limits):
        capped = after_cap
    return capped
