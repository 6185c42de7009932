"""The formulas of a criterion's lines in one period, with their conditions, waivers, caps, dates and rounding."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Sequence
from functools import partial

from attrs import define, field

from covenant_rules._engine.compiled.covenant import (
    Covenant,
    Criterion,
    Effect,
    Group,
    Item,
    Line,
    lines_of,
)
from covenant_rules._engine.compiled.switches import (
    ANY_PERIOD,
    Role,
    formula_in_period,
    id_at_period,
    switch_symbol,
)
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.tree import ONE, ZERO, Node, Op
from covenant_rules._engine.model.terms import ALWAYS, Combine, Rounding, Stage, Unknown
from covenant_rules._engine.scoring.combining import combine_lines
from covenant_rules._engine.scoring.steps import Step

# In place of a unit's own silent lines and criteria, this asks a switch for each: `silent:1.1/late@t3`.
ANY_SILENT = frozenset([ANY_PERIOD])
_GAINS = (Effect.AWARD, Effect.BONUS)


@define
class LineBuilder:
    """Builds the formulas of lines. Its methods return a formula, and also store it by id, with its `steps`.

    Attributes:
        silent: the lines and criteria that are made to give 0.
        without_bonus: whether every bonus is left out.
    """

    rounding: Rounding
    period: str | None
    silent: frozenset[str] = field(default=frozenset(), kw_only=True)
    without_bonus: bool = field(default=False, kw_only=True)
    lines: dict[str, Node] = field(factory=dict, init=False)
    vetoes: dict[str, Node] = field(factory=dict, init=False)
    steps: dict[tuple[str, str], tuple[Step, ...]] = field(factory=dict, init=False)

    def before_caps(self, criterion: Criterion) -> tuple[Node, Node, Node]:
        """Return the award, the bonus and the penalty that the lines of one criterion give, and store its vetoes."""
        by_effect: dict[Effect, list[Item]] = defaultdict(list)
        for item in criterion.items:
            by_effect[item.effect].append(item)
        scoring_lines = by_effect[Effect.AWARD]
        award = self.award(scoring_lines, criterion.combine)
        # It has no bonus, penalty or veto.
        if len(scoring_lines) == len(criterion.items):
            return award, ZERO, ZERO
        # A line with `only_if: full` needs the standard points to be earned. For a penalty, the award is tested.
        line_points = partial(self._conditional_line, earned=award, criterion=criterion)
        penalty = tree.add(
            *(self.build_item(item, line_points) for item in by_effect[Effect.PENALTY])
        )
        # For a bonus or a veto, it is what is left of the award after the penalties that count.
        after_penalty = tree.subtract(award, tree.at_most(penalty, criterion.limits.penalty))
        line_points = partial(self._conditional_line, earned=after_penalty, criterion=criterion)
        bonus = tree.add(*(self.build_item(item, line_points) for item in by_effect[Effect.BONUS]))
        for line in lines_of(by_effect[Effect.VETO]):
            self.vetoes[line.id] = line_points(line)
        return award, bonus, penalty

    def award(self, scoring_lines: Sequence[Item], combine: Combine) -> Node:
        """Return the combined points of the scoring lines of one criterion."""
        points = [self.build_item(item, self._line) for item in scoring_lines]
        return combine_lines(points, scoring_lines, combine, self._in_force)

    def build_item(self, item: Item, line_points: Callable[[Line], Node]) -> Node:
        """Return the points of a line, or of a group of lines after its cap; each line's are stored in `lines`."""
        if isinstance(item, Group):
            members = [self.build_item(member, line_points) for member in item.members]
            points = combine_lines(members, item.members, item.combine, self._in_force)
            return tree.at_most(points, item.at_most)
        self.lines[item.id] = line_points(item)
        return self.lines[item.id]

    def _net_sum_of_lines(self, criterion: Criterion) -> Node:
        """Return the sum of the lines of a criterion, penalties subtracted, before they are combined."""
        gains = [self.lines[line.id] for line in criterion.lines if line.effect in _GAINS]
        losses = [self.lines[line.id] for line in criterion.lines if line.effect is Effect.PENALTY]
        return tree.subtract(tree.add(*gains), tree.add(*losses))

    def _conditional_line(self, line: Line, earned: Node, criterion: Criterion) -> Node:
        """Return the points of a bonus, penalty or veto, or 0 if its `only_if` fails."""
        value = tree.when(self._only_if(line, earned, criterion), self._line(line), ZERO)
        if line.only_if is not None:
            self._add_step(("line", line.id), "gate", value)
        return value

    def _only_if(self, line: Line, earned: Node, criterion: Criterion) -> Node:
        """Return the condition under which *line* counts by its `only_if`; its *criterion* has *earned* so much."""
        if line.only_if is None:
            return ONE
        if line.only_if == "full":
            return tree.at_least(earned, tree.amount(criterion.points))
        # It names another line, which must be met: a penalty takes nothing, and any other line gives its standard.
        sibling = next(other for other in criterion.lines if other.id == line.only_if)
        value = self._line(sibling)
        if sibling.effect is Effect.PENALTY:
            return tree.apply(Op.EQUAL, value, ZERO)
        return tree.at_least(value, tree.amount(sibling.points))

    def _line(self, line: Line) -> Node:
        """Return the points of a line before its `only_if`, and store each step for the account.

        The rule's formula comes first. Then follow, where they concern the line: zero for a missing figure, a waiver,
        the line's cap, its dates, and rounding.
        """
        key = ("line", line.id)
        self.steps[key] = ()
        in_this_period = id_at_period(line.id, self.period)
        if self.without_bonus and line.effect is Effect.BONUS:
            value: Node = ZERO
        else:
            rule = formula_in_period(line.formula, self.period)
            value = tree.when(self._is_silent(in_this_period), ZERO, rule)
        self._add_step(key, "rule", value)
        if Unknown.ZERO in (line.when_missing, line.when_invalid):
            # The covenant scores a missing or rejected figure as 0 points.
            value = tree.when(switch_symbol(Role.ABSENT, in_this_period), ZERO, value)
            self._add_step(key, "absent", value)
        if line.effect in (Effect.PENALTY, Effect.VETO):
            value = tree.when(switch_symbol(Role.WAIVED, in_this_period), ZERO, value)
            self._add_step(key, "waived", value)
        if line.at_most is not None:
            value = tree.at_most(value, line.at_most)
            self._add_step(key, "cap", value)
        if line.valid != ALWAYS:  # the line holds only between certain dates
            value = tree.when(self._in_force(line), value, ZERO)
            self._add_step(key, "out_of_force", value)
        rounding = self.rounding
        if line.round_to is not None:
            # Its own rounding, such as to half points, replaces the covenant's.
            multiples = tree.multiply(tree.constant(1 / line.round_to), value)
            whole_multiples = tree.rounded(multiples, 0, rounding.mode)
            value = tree.multiply(tree.constant(line.round_to), whole_multiples)
            self._add_step(key, "rounding", value)
        elif rounding.at is Stage.LINE:
            value = tree.rounded(value, rounding.decimals, rounding.mode)
            self._add_step(key, "rounding", value)
        return value

    def _in_force(self, item: Item) -> Node:
        """Return the condition that a line's dates count for the unit; for a group, those of any of its lines."""
        if isinstance(item, Group):
            return tree.any_of(*(self._in_force(member) for member in item.members))
        if item.valid == ALWAYS:
            return ONE
        return switch_symbol(Role.IN_FORCE, id_at_period(item.id, self.period))

    def _is_silent(self, name: str) -> Node:
        """Return the condition that `LINE@PERIOD` or `node:ID@PERIOD` is made to give 0."""
        if self.silent == ANY_SILENT:
            return switch_symbol(Role.SILENT, name)
        return ONE if name in self.silent else ZERO

    def _add_step(
        self, key: tuple[str, str], kind: str, points: Node, limited: Node | None = None
    ) -> None:
        self.steps[key] = (*self.steps.get(key, ()), Step(kind, points, limited))


def award_of(covenant: Covenant, items: Sequence[Item], combine: Combine) -> Node:
    """Return what the award lines among *items* give together in one period."""
    builder = LineBuilder(covenant.rounding, period=None)
    return builder.award([item for item in items if item.effect is Effect.AWARD], combine)


def before_caps(criterion: Criterion, rounding: Rounding) -> tuple[Node, Node, Node]:
    """Return the formulas of a criterion's award, bonus and penalty before its caps, in a year without periods."""
    return LineBuilder(rounding, period=None).before_caps(criterion)
