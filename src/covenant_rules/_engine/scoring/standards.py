"""How much of the standard points of each node applies to a unit, as formulas over its exemptions.

The `node_id` of the whole covenant is `TOTAL`. A node's *portion* is what a unit that meets every
standard would get in it, over what it would get without any exemption. It is computed by the arithmetic that
adds up the points, so the two cannot differ in what they leave out or scale up.

A unit that is exempt from 20 of a content's 100 points has a portion of 4/5 there if they are dropped, and of 1 if
the rest is rescaled. With posts, the whole standard is that of the fullest post, so a clerk with 70 of 70 points
has a portion of 1. `tree.ratio(a, b, c)` is a / b, or c where b is 0.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import cached_property

from attrs import evolve, frozen

from covenant_rules._engine.compiled.covenant import Content, Covenant, Criterion
from covenant_rules._engine.compiled.dated_criteria import (
    parts_never_in_force,
    parts_out_of_force,
    scored_tables,
    table_of,
)
from covenant_rules._engine.compiled.posts import share_in_total, surplus_of
from covenant_rules._engine.compiled.switches import has_points
from covenant_rules._engine.compiled.unscored import scored_among
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.tree import ONE, ZERO, Node
from covenant_rules._engine.model.caps import Parts
from covenant_rules._engine.model.terms import Combine
from covenant_rules._engine.scoring.combining import KEEPS_STANDARD_POINTS, Child, combined, mean
from covenant_rules._engine.scoring.counted_periods import counts_inside
from covenant_rules._engine.scoring.emptied_contents import leaving_if_emptied
from covenant_rules._engine.scoring.spare_points import spare_points

TOTAL = ""


@frozen
class PeriodFormula:
    """The formula of one period.

    Attributes:
        points: the total of the period.
        weight: its weight in the year; zero where it does not count for the unit.
        nodes: the parts of its contents and criteria.
        counts_for_unit: the condition that it counts for the unit.
        scalings: the factor that makes up for exempt children, of each content and of `TOTAL` that is a sum.
    """

    points: Node
    weight: Node
    nodes: Mapping[str, Parts]
    counts_for_unit: Node
    scalings: Mapping[str, Node]


@frozen(eq=False)
class Standards:
    """The formulas of the standard points that remain after exemptions; the nodes in *stated* have stated points."""

    covenant: Covenant
    stated: frozenset[str]
    periods: Mapping[str | None, PeriodFormula]

    @cached_property
    def parents(self) -> Mapping[str, str]:
        """The content of each criterion, and `TOTAL` for each content, by id."""
        parents = {}
        for content in self.covenant.contents:
            parents[content.id] = TOTAL
            parents |= {criterion.id: content.id for criterion in content.criteria}
        return parents

    @cached_property
    def _nodes(self) -> Mapping[str, Content | Criterion]:
        return self.covenant.nodes

    def declared(self, node_id: str) -> Node:
        """Return the standard points that the covenant states; a scenario may vary them."""
        if node_id == TOTAL:
            return _whole_standard(scored_tables(self.covenant)[0])
        return tree.amount(self._nodes[node_id].points)

    def applies(self, node_id: str) -> Node:
        """Return the condition that something of a node applies in a period that counts."""
        in_periods = [
            tree.all_of(formula.counts_for_unit, self._applies(node_id, period))
            for period, formula in self.periods.items()
        ]
        return tree.any_of(*in_periods)

    def portion(self, node_id: str) -> Node:
        """Return the formula for the fraction of a node's standard points that remains after exemptions."""
        portions = [self._portion_of_declared(node_id, period) for period in self.periods]
        node = self._nodes.get(node_id)
        if isinstance(node, Criterion):
            content = self._nodes[self.parents[node_id]]
            # A criterion has no standard in the periods in which its content is exempt or has stated points.
            periods = {period: formula.counts_for_unit for period, formula in self.periods.items()}
            counts_by_period = counts_inside([content], self.stated, periods)
            # If the content is exempt all year, `counts_inside` says yes to every period, so that accounts can show
            # what the figures would have earned. No standard is left then, so that case is tested apart.
            content_applies = self._applies_in_some_period(content)
            portions = [
                tree.when(tree.all_of(content_applies, counts), portion, ZERO)
                for counts, portion in zip(counts_by_period, portions, strict=True)
            ]
        if all(portion == ONE for portion in portions):
            return ONE
        # The year's portion is the weighted mean of those of its periods.
        return mean(portions, [formula.weight for formula in self.periods.values()])

    def comparable_points(self, node_id: str, points: Mapping[str, Node]) -> Node:
        """Return a node's *points* scaled up to its whole standard: 40 of the 50 that apply count as 80 of 100.

        Where nothing of it applies, the node gets its share of the comparable points of the node around it.
        """
        if node_id in parts_never_in_force(self.covenant, self.periods):
            return ZERO
        portion = self.portion(node_id)
        if portion == ONE:
            return points[node_id]
        if_removed: Node = ZERO
        parent = self.parents.get(node_id)
        if parent is not None:
            share = tree.ratio(self.declared(node_id), self.declared(parent), ZERO)
            if_removed = tree.multiply(share, self.comparable_points(parent, points))
        return tree.ratio(points[node_id], portion, if_removed)

    def _applies_in_some_period(self, node: Content | Criterion) -> Node:
        """Return the condition that *node* applies in at least one period that counts for the unit."""
        if node.not_applicable is None:
            return ONE
        in_periods = [
            tree.all_of(period.counts_for_unit, period.nodes[node.id].applies)
            for period in self.periods.values()
        ]
        return tree.any_of(*in_periods)

    def _applies(self, node_id: str, period: str | None) -> Node:
        """Return the condition that something of a node applies in *period*."""
        if node_id == TOTAL:
            return ONE
        nodes = self.periods[period].nodes
        node = self._nodes[node_id]
        if isinstance(node, Criterion):
            return tree.all_of(nodes[self.parents[node_id]].applies, nodes[node_id].applies)
        # A content applies if it has stated points, or if both it and one of its criteria apply.
        criteria = scored_among(node.criteria)
        any_criterion = tree.any_of(*(nodes[criterion.id].applies for criterion in criteria))
        both_apply = tree.all_of(nodes[node_id].applies, any_criterion)
        return tree.when(has_points(self.stated, node_id, period), ONE, both_apply)

    def _portion_of_declared(self, node_id: str, period: str | None) -> Node:
        """Return the fraction of a node's declared points that remains in *period*, whose table may give it fewer."""
        table = table_of(self.covenant, period)
        if node_id == TOTAL:
            return self._of_children(TOTAL, table, table.contents, period)
        if node_id in parts_out_of_force(self.covenant, period):
            return ZERO
        if table is self.covenant:
            return self._portion(self._nodes[node_id], period)
        node = table.nodes[node_id]
        share = tree.ratio(tree.amount(node.points), self.declared(node_id), ONE)
        return tree.multiply(share, self._portion(node, period))

    def _portion(self, node: Content | Criterion, period: str | None) -> Node:
        """Return the fraction of the standard points of *node* that remains in *period*."""
        node_id = node.id
        portion: Node = ONE
        if isinstance(node, Content):
            of_criteria = self._of_children(node_id, node, node.criteria, period)
            portion = tree.when(has_points(self.stated, node_id, period), ONE, of_criteria)
        # `full` and `zero` give points for the whole standard.
        if_exempt = ONE if node.not_applicable in KEEPS_STANDARD_POINTS else ZERO
        return tree.when(self.periods[period].nodes[node_id].applies, portion, if_exempt)

    def _of_children(
        self,
        node_id: str,
        parent: Content | Covenant,
        nodes: Sequence[Content | Criterion],
        period: str | None,
    ) -> Node:
        """Return the fraction of standard points that remains of a content or the total, from those of its *nodes*."""
        formula = self.periods[period]
        nodes = scored_among(nodes)
        portions = [self._portion(node, period) for node in nodes]
        # With posts, all parts together may be more than the whole standard.
        if all(portion == ONE for portion in portions) and not self.covenant.posts:
            return ONE
        remaining = []
        for node, portion in zip(nodes, portions, strict=True):
            child = _at_standard(node)
            points = tree.multiply(child.parts.points, portion)
            parts = Parts(points, applies=formula.nodes[node.id].applies)
            if isinstance(node, Content):
                child = leaving_if_emptied(child, node, formula.nodes, self.stated, period)
            remaining.append(evolve(child, parts=parts))
        rescaled = tree.multiply(
            combined(remaining, parent).points, formula.scalings.get(node_id, ONE)
        )
        # Under a ceiling, spare points make up for those that a unit lacks.
        whole = _whole_standard(parent)
        stated = parent.points if isinstance(parent, Content) else parent.scale
        spare = spare_points(parent, whole, stated)
        if spare != ZERO:
            whole = tree.subtract(whole, spare)
            rescaled = tree.minimum(rescaled, whole)
        # A node of bonuses and penalties alone has no standard to divide by, and takes its children's best portion.
        portion = tree.ratio(rescaled, whole, tree.maximum(*portions))
        # Entered points end the exemption from another post's part, but nobody has more than the fullest post.
        return tree.minimum(portion, ONE) if _adds_several_posts(parent) else portion


def _adds_several_posts(parent: Content | Covenant) -> bool:
    """Say whether the parts of a content or the total add up to more than any post has."""
    if parent.combine is not Combine.SUM:
        return False
    if isinstance(parent, Content):
        return bool(surplus_of(parent))
    return any(share_in_total(content) != 1 for content in parent.contents)


def _whole_standard(parent: Content | Covenant) -> Node:
    """Return what the parts of a content or the total come to at their standards, for the fullest post."""
    if isinstance(parent, Content):
        criteria = [_at_standard(criterion) for criterion in parent.criteria]
        of_all_posts = combined(criteria, parent).points
        return tree.subtract(of_all_posts, tree.amount(surplus_of(parent)))
    contents = []
    for content in filter(share_in_total, parent.contents):
        points = tree.multiply(tree.amount(content.points), tree.amount(share_in_total(content)))
        contents.append(Child.of(content, Parts(points)))
    return combined(contents, parent).points if contents else ZERO


def _at_standard(node: Content | Criterion) -> Child:
    """Return a content or criterion as if it applied and earned exactly its standard points."""
    return Child.of(node, Parts(tree.amount(node.points)))
