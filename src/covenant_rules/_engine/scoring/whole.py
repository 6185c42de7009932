"""A whole covenant as one formula, with its sums, caps, conditions and rescaling.

What differs between units, such as an exemption or a waiver, is a variable made by `switch_symbol`.
A node passes its award, bonus and penalty upward separately, each after its own caps, so that a cap of a higher level
still knows what it limits.

The builder also records each *step*, such as a cap, with the points after it. Accounts are written from these steps.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from fractions import Fraction
from functools import cached_property, partial, wraps
from typing import Any, NamedTuple, TypeVar, cast

from attrs import define, evolve, field, frozen

from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.memo import once_per_value
from covenant_rules._common.semantics import all_undone, undoing, undone
from covenant_rules._engine.compiled.covenant import (
    Content,
    Covenant,
    Criterion,
    Effect,
    Group,
    Item,
    Line,
    TieBreaker,
    lines_of,
)
from covenant_rules._engine.compiled.switches import (
    ANY_PERIOD,
    Role,
    formula_in_period,
    has_period_row,
    has_points,
    id_at_period,
    switch_symbol,
)
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.quantity import POINTS, STATED_POINTS
from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.rounding import RoundingMode, round_exact
from covenant_rules._engine.formula.tree import ONE, ZERO, Node, Op, Symbol, symbols
from covenant_rules._engine.model.caps import (
    CAPS,
    TIE_BREAKERS,
    Limits,
    Parts,
    Sides,
    apply_caps_stepwise,
)
from covenant_rules._engine.model.terms import (
    ALWAYS,
    Combine,
    NotApplicable,
    Period,
    Rounding,
    Stage,
    Unknown,
    rounds_total,
)
from covenant_rules._engine.scoring.combining import (
    NOTHING,
    Child,
    Removal,
    chosen,
    combine_lines,
    combined,
    limited,
    mean,
    mean_of,
    scaled,
    scaling,
    with_award_scaled,
)
from covenant_rules._engine.scoring.counted_periods import counts_inside
from covenant_rules._engine.scoring.emptied_contents import (
    floor_of,
    leaving_if_emptied,
    removals_from,
)
from covenant_rules._engine.scoring.entered_points import (
    Amounts,
    divided_nodes,
    divided_parts,
    divisible_nodes,
    may_have,
    parts_without_bonus,
)
from covenant_rules._engine.scoring.full_points import full_points
from covenant_rules._engine.scoring.standards import TOTAL, PeriodFormula, Standards
from covenant_rules._engine.scoring.uncut_amounts import TIE_BREAKERS_BY_AMOUNT, with_uncut_amounts


@frozen
class Whole:
    """The formula of a covenant, with its inner nodes by the id of what they stand for.

    Attributes:
        total: the points of the covenant, rounded as it says.
        nodes: for each content and criterion its parts.
        overall: the parts of the whole covenant, before rounding at the total.
        lines: the points of each line, after its own cap.
        vetoes: for each veto line, a number that is above zero where it strikes.
        ties: what decides between equal totals, in the order of the covenant; more is better.
        steps_by_period: the `steps` of each of the *periods* in turn.
        periods: the formula of each period; under None where the year is scored as one.
        standards: how much of the standard of each content and criterion applies.
    """

    total: Node
    overall: Parts
    nodes: Mapping[str, Parts]
    lines: Mapping[str, Node]
    vetoes: Mapping[str, Node]
    ties: tuple[Node, ...]
    steps_by_period: Sequence[Mapping[tuple[str, str], tuple[Step, ...]]]
    periods: Mapping[str | None, PeriodFormula]
    standards: Standards = field(eq=False, repr=False)

    @cached_property
    def steps(self) -> Mapping[tuple[str, str], tuple[Step, ...]]:
        """For each line, content and criterion, and under `OVERALL` for the covenant, how its points came about.

        That is a running value after every step, as the weighted mean of the periods. Differences of neighbours are
        what a ledger enters, so a ledger sums by construction.
        """
        weights = [period.weight for period in self.periods.values()]
        steps = dict(self.steps_by_period[0])
        if len(weights) > 1:
            for key in steps:
                steps[key] = _mean_steps([each[key] for each in self.steps_by_period], weights)
        if rounds_total(self.standards.covenant.rounding):
            steps[OVERALL] = (*steps[OVERALL], Step("rounding", self.total))
        return FrozenDict(steps)


@define
class Step:
    """The formula of some points after one step, such as a cap or rounding; *limited* is what a cap limits."""

    kind: str
    points: Node
    limited: Node | None = None


# The key of the covenant's own steps. The others are `("node", ID)` and `("line", ID)`.
OVERALL = ("sheet", "")
# In place of a unit's own silent lines and criteria, this asks a switch for each: `silent:1.1/late@t3`.
ANY_SILENT = frozenset([ANY_PERIOD])
_Build = TypeVar("_Build", bound=Callable[..., Any])


def as_when_loaded(build: _Build) -> _Build:
    """Let *build* keep the former rules for the covenant of an old record, also after its replay has ended."""

    @wraps(build)
    def with_former_rules(covenant: Covenant, *args: Any, **keywords: Any) -> Any:
        with undoing(all_undone() or covenant._undone):  # noqa: SLF001  (Covenant is public, this is not)
            return build(covenant, *args, **keywords)

    return cast("_Build", with_former_rules)


@as_when_loaded
def build_whole_formula(
    covenant: Covenant,
    stated: frozenset[str] = frozenset(),
    factors: Mapping[str, Node] = FrozenDict({}),
    *,
    silent: frozenset[str] = frozenset(),
    assume_bounded_slots: bool = False,
    without_bonus: bool = False,
) -> Whole:
    """Return *covenant* as one formula.

    The contents and criteria in *stated* take stated points. A scenario's *factors* multiply contents and criteria,
    after their own caps. The lines (`LINE@PERIOD`) and criteria (`node:ID@PERIOD`) in *silent* give 0.
    With *assume_bounded_slots* every unfilled slot is taken to stay within its standard points and its caps.
    *without_bonus* leaves out every bonus, also one within entered points.
    """
    periods = [period for period in covenant.periods if period.weight]
    period_ids: Sequence[str | None] = [period.id for period in periods] or [None]
    # Old records always assumed that of an unfilled slot.
    assume_bounded_slots = assume_bounded_slots or undone("unfilled-slot-is-open")

    # Each period is built on its own, and its builder keeps the formulas of all nodes and lines.
    divided = divided_nodes(covenant) if stated else frozenset()
    builders = [
        _Builder(
            covenant.rounding,
            period,
            stated,
            factors,
            silent,
            assume_bounded_slots,
            divided,
            without_bonus,
        )
        for period in period_ids
    ]
    of_periods = [builder.build_covenant(covenant) for builder in builders]

    # The year is the weighted mean of the periods that count for the unit.
    is_counted = [_period_counts(covenant, period) for period in periods] or [ONE]
    weights = _weights(periods, is_counted)
    overall = mean_of(of_periods, weights)
    total = total_of(overall.points, covenant)
    # The same means give the points of each content, criterion and line.
    nodes, lines = _yearly_means(covenant, builders, is_counted, weights)

    # Tie-breakers compare points with the standard that is left after exemptions.
    by_period = {
        builder.period: PeriodFormula(parts.points, weight, builder.nodes, counts, builder.scalings)
        for builder, parts, weight, counts in zip(
            builders, of_periods, weights, is_counted, strict=True
        )
    }
    standards = Standards(covenant, stated, by_period)
    parts_by_id = {TOTAL: overall, **nodes}
    ties = [
        _tie_breaker_value(breaker, parts_by_id, standards)
        for breaker in covenant.ranking.tie_breakers
    ]
    uncut = None if undone("merit-decides-awards") else with_uncut_amounts(covenant)
    if uncut is not None:
        uncut_ties = build_whole_formula(
            uncut,
            stated,
            factors,
            silent=silent,
            assume_bounded_slots=assume_bounded_slots,
            without_bonus=without_bonus,
        ).ties
        for number, breaker in enumerate(covenant.ranking.tie_breakers):
            if breaker.what in TIE_BREAKERS_BY_AMOUNT:
                ties[number] = uncut_ties[number]
    return Whole(
        total=total,
        overall=overall,
        nodes=FrozenDict(nodes),
        lines=FrozenDict(lines),
        vetoes=FrozenDict(_yearly_vetoes(builders, is_counted)),
        ties=tuple(ties),
        steps_by_period=[builder.steps for builder in builders],
        periods=FrozenDict(by_period),
        standards=standards,
    )


def _yearly_vetoes(builders: Sequence[_Builder], counts: Sequence[Node]) -> dict[str, Node]:
    """Return each veto line's sum over the periods that count, so that a veto in any of them strikes."""
    # In old records a veto struck in any period, even one that did not count for the unit.
    if undone("idle-periods-veto-nobody"):
        counts = [ONE] * len(builders)
    vetoes = {}
    for line in builders[0].vetoes:
        in_periods = (
            tree.when(period_counts, builder.vetoes[line], ZERO)
            for period_counts, builder in zip(counts, builders, strict=True)
        )
        vetoes[line] = tree.add(*in_periods)
    return vetoes


def _tie_breaker_value(
    breaker: TieBreaker, parts: Mapping[str, Parts], standards: Standards
) -> Node:
    """Return the formula that a tie-breaker compares, such that more is better."""
    if breaker.source is not None:
        # The highest or lowest figure wins, taken as its mean over the periods.
        figures = [
            formula_in_period(breaker.source.clamped, period) for period in standards.periods
        ]
        value = mean(figures, [period.weight for period in standards.periods.values()])
        return value if breaker.what == "highest" else tree.subtract(ZERO, value)
    # Else it compares the points, bonus or penalty of a content, a criterion or the total.
    node_id = breaker.node or TOTAL
    # Points are scaled up to the full standard, so that an exemption loses no tie. Old records did not scale them.
    if breaker.what == "points" and not undone("standard-that-applies"):
        return standards.comparable_points(node_id, {name: parts[name].points for name in parts})
    value = TIE_BREAKERS[breaker.what](parts[node_id])
    # The total lies in nothing that could be exempt, and old records did not ask.
    if node_id == TOTAL or undone("exemptions-break-no-tie"):
        return value
    # A criterion of an exempt content still shows its numbers, but they must not break a tie.
    return tree.when(parts[standards.parents[node_id]].applies, value, ZERO)


def total_of(points: Node, covenant: Covenant) -> Node:
    """Return the formula *points*, rounded if the covenant rounds its total."""
    rounding = covenant.rounding
    if not rounds_total(rounding):
        return points
    return tree.rounded(points, rounding.decimals, rounding.mode)


def _yearly_means(
    covenant: Covenant,
    builders: Sequence[_Builder],
    counts: Sequence[Node],
    weights: Sequence[Node],
) -> tuple[dict[str, Parts], dict[str, Node]]:
    """Return the year's formulas of the contents and criteria, and of the lines, as weighted means of the periods.

    There is one of *builders* for each period, with that period's formulas. *counts* has the condition under which
    each period counts for a unit, and *weights* its share of the year.
    """
    first = builders[0]
    if len(builders) == 1:
        return first.nodes, first.lines
    # By id, a list with the formula of each period.
    nodes = {key: [builder.nodes[key] for builder in builders] for key in first.nodes}
    lines = {key: [builder.lines[key] for builder in builders] for key in first.lines}
    if not undone("criteria-follow-their-content"):  # old records skip this
        periods = dict(zip((builder.period for builder in builders), counts, strict=True))
        for content in covenant.contents:
            _zero_unscored_periods(content, first.stated, periods, nodes, lines)
    return (
        {key: mean_of(parts, weights) for key, parts in nodes.items()},
        {key: mean(points, weights) for key, points in lines.items()},
    )


def _zero_unscored_periods(
    content: Content,
    stated: frozenset[str],
    periods: Mapping[str | None, Node],
    nodes: dict[str, list[Parts]],
    lines: dict[str, list[Node]],
) -> None:
    """Make the criteria and lines of *content* give 0 in the periods in which what holds them is not scored.

    A content or criterion is not scored while it is exempt or has *stated* points, so what is inside must add nothing
    to its own points for the year. *nodes* and *lines* have, by id, a formula for each period, and are changed here.
    """
    content_is_scored = counts_inside([content], stated, periods)
    for criterion in content.criteria:
        nodes[criterion.id] = [
            chosen(is_scored, parts, NOTHING)
            for is_scored, parts in zip(content_is_scored, nodes[criterion.id], strict=True)
        ]
        criterion_is_scored = counts_inside([content, criterion], stated, periods)
        for line in lines.keys() & {line.id for line in criterion.lines}:
            lines[line] = [
                tree.when(is_scored, points, ZERO)
                for is_scored, points in zip(criterion_is_scored, lines[line], strict=True)
            ]


def award_of(covenant: Covenant, items: Sequence[Item], combine: Combine) -> Node:
    """Return what the award lines among *items* give together in one period."""
    builder = _Builder(covenant.rounding, period=None)
    return builder.award([item for item in items if item.effect is Effect.AWARD], combine)


def before_caps(criterion: Criterion, rounding: Rounding) -> tuple[Node, Node, Node]:
    """Return the formulas of a criterion's award, bonus and penalty before its caps, in a year without periods."""
    return _Builder(rounding, period=None).before_caps(criterion)


@as_when_loaded
def earned_amounts(
    covenant: Covenant, node: Content | Criterion, period: str | None, inside: frozenset[str]
) -> Amounts:
    """Return what *node* earns in one period by its figures, and by the points that are entered *inside* it."""
    applying = evolve(node, not_applicable=None)  # entered points lift an exemption

    def build(*, without_bonus: bool) -> Parts:
        builder = _Builder(covenant.rounding, period, inside, assume_bounded_slots=True)
        builder.divided = divisible_nodes(covenant)
        builder.without_bonus = without_bonus
        if isinstance(applying, Content):
            return builder.content(applying, covenant.combine)
        return builder.build_criterion(applying)

    parts = build(without_bonus=False)
    return Amounts(*parts.numbers, *parts.sides, build(without_bonus=True).points)


def item_formula(item: Item, criterion: Criterion, rounding: Rounding, period: str | None) -> Node:
    """Return what a line or a group of *criterion* counts in one period, after its cap, condition and rounding."""
    lines = _built_alone(criterion, rounding, period, _OwnRows()).lines
    return _Builder(rounding, period).build_item(item, lambda line: lines[line.id])


def _period_counts(covenant: Covenant, period: Period) -> Node:
    """Return the condition that a period counts for a unit: it has something to assess then, and existed."""
    is_assessed = switch_symbol(Role.APPLIES, period.mark)  # a variable such as `applies:@t3`
    has_dates = period.valid != ALWAYS
    if has_dates:
        # A unit may be exempt from a whole period with dates, such as March, or may not have existed then.
        unit_existed = switch_symbol(Role.IN_FORCE, period.mark)
        return tree.all_of(is_assessed, unit_existed)
    # A period without dates counts unless the unit is exempt from all criteria with points.
    some_criterion_always_applies = any(
        criterion.points and criterion.not_applicable is None and content.not_applicable is None
        for content in covenant.contents
        for criterion in content.criteria
    )
    return ONE if some_criterion_always_applies else is_assessed


def _weights(periods: Sequence[Period], counts: Sequence[Node]) -> list[Node]:
    """Return each period's share of the year, as a formula that is 0 unless its condition in *counts* holds."""
    if not periods:
        return [ONE]
    year = sum(period.weight for period in periods)
    shares = [tree.constant(period.weight / year) for period in periods]
    return list(map(tree.multiply, shares, counts))


def _mean_steps(
    steps_by_period: Sequence[Sequence[Step]], weights: Sequence[Node]
) -> tuple[Step, ...]:
    """Return the weighted mean of each step over the periods, which all have the same steps."""
    means = []
    for in_periods in zip(*steps_by_period, strict=True):
        first = in_periods[0]
        points = mean([step.points for step in in_periods], weights)
        means.append(Step(first.kind, points, first.limited))
    return tuple(means)


_GAINS = (Effect.AWARD, Effect.BONUS)


class _OwnRows(NamedTuple):
    """Those fields of a `_Builder` that entered points set, narrowed to one criterion in one period."""

    stated: frozenset[str] = frozenset()
    stated_in_periods: frozenset[str] = frozenset()
    divided: frozenset[str] = frozenset()


@define
class _Builder:
    """Builds the formula of one period, from the lines up.

    Its methods return a formula, and also store it by id in `nodes`, `lines` or `vetoes`, with its `steps`.

    Attributes:
        stated: the contents and criteria whose points a report states, as `ID`, `ID@PERIOD` or `ID@*`.
        factors: what a scenario multiplies some contents and criteria by.
        silent: the lines and criteria that are made to give 0.
        assume_bounded_slots: whether every unfilled slot is taken to stay within its standard points and its caps.
        divided: the contents and criteria whose entered points are divided into award, bonus and penalty.
        without_bonus: whether every bonus is left out.
        scalings: for each content and `TOTAL`, the factor that makes up for exemptions inside it.
        stated_in_periods: the contents and criteria that have stated points for some period.
    """

    rounding: Rounding
    period: str | None
    stated: frozenset[str] = frozenset()
    factors: Mapping[str, Node] = FrozenDict()
    silent: frozenset[str] = frozenset()
    assume_bounded_slots: bool = False
    divided: frozenset[str] = frozenset()
    without_bonus: bool = False
    nodes: dict[str, Parts] = field(factory=dict)
    lines: dict[str, Node] = field(factory=dict)
    vetoes: dict[str, Node] = field(factory=dict)
    steps: dict[tuple[str, str], tuple[Step, ...]] = field(factory=dict)
    scalings: dict[str, Node] = field(factory=dict)
    stated_in_periods: frozenset[str] = field()

    @stated_in_periods.default
    def _ids_with_periods(self) -> frozenset[str]:
        return frozenset(row.partition("@")[0] for row in self.stated if "@" in row)

    def _add_step(
        self, key: tuple[str, str], kind: str, points: Node, limited: Node | None = None
    ) -> None:
        self.steps[key] = (*self.steps.get(key, ()), Step(kind, points, limited))

    def _apply_caps(self, key: tuple[str, str], parts: Parts, limits: Limits) -> Parts:
        """Return *parts* after all caps of *limits*, and add a step for each."""
        for kind, capped in apply_caps_stepwise(parts, limits):
            self._add_step(key, kind, capped.points, CAPS[kind].limited(parts))
            parts = capped
        return parts

    def build_covenant(self, covenant: Covenant) -> Parts:
        """Build the formulas of the whole covenant: its contents combined, rescaled for exemptions, and capped."""
        children = []
        for content in covenant.contents:
            child = Child.of(content, self.content(content, covenant.combine))
            children.append(
                leaving_if_emptied(child, content, self.nodes, self.stated, self.period)
            )
        self._add_step(OVERALL, "parts", tree.add(*(child.parts.points for child in children)))
        parts = combined(children, covenant)
        self._add_step(OVERALL, "combine", parts.points)
        if covenant.combine is Combine.SUM:  # a mean or the best needs no rescaling
            self.scalings[TOTAL] = self._overall_factor(covenant, children)
            parts = with_award_scaled(parts, self.scalings[TOTAL])
            self._add_step(OVERALL, "rescale", parts.points)
        return self._apply_caps(OVERALL, parts, covenant.limits)

    def _overall_factor(self, covenant: Covenant, children: Sequence[Child]) -> Node:
        """Return the factor that scales a unit's total up, to make up for what it is exempt from.

        If 20 of 100 points are exempt under `rescale`, it is 100 / 80. Under `drop` they are removed and not made up
        for. Both exempt contents, which are the *children*, and exempt criteria inside them can remove points.
        """
        removals = [
            Removal(
                child.standard,
                child.exempt,
                is_made_up_for=child.not_applicable is not NotApplicable.DROP,
            )
            for child in children
            if child.is_removable  # under `full` and `zero`, an exempt content keeps its standard
        ]
        for content, child in zip(covenant.contents, children, strict=True):
            # Stated points are worth as much without any of the criteria.
            is_stated = has_points(self.stated, content.id, self.period)
            if is_stated == ONE:
                continue
            for removal in removals_from(content, self.nodes):
                # An exemption from the content itself already removes these points, so they must not go twice.
                is_removed = tree.multiply(removal.is_exempt, child.parts.applies)
                removals.append(evolve(removal, is_exempt=tree.when(is_stated, ZERO, is_removed)))
        return scaling((child.standard for child in children), removals)

    def content(self, content: Content, above: Combine) -> Parts:
        """Return the formulas of one content: its criteria combined, rescaled for exemptions, capped and rounded."""
        children = [
            Child.of(criterion, self.criterion(criterion)) for criterion in content.criteria
        ]
        key = ("node", content.id)
        self._add_step(key, "parts", tree.add(*(child.parts.points for child in children)))
        parts = combined(children, content)
        self._add_step(key, "combine", parts.points)
        if content.combine is Combine.SUM:  # a mean or the best needs no rescaling
            removals = [
                Removal(
                    child.standard,
                    child.exempt,
                    is_made_up_for=child.not_applicable is NotApplicable.RESCALE,
                )
                for child in children
                if child.is_removable
            ]
            self.scalings[content.id] = scaling((child.standard for child in children), removals)
            parts = with_award_scaled(parts, self.scalings[content.id])
            self._add_step(key, "rescale", parts.points)
        floor = floor_of(content, self.nodes, above)  # a formula, like the caps of a scenario
        parts = self._apply_caps(key, parts, evolve(content.limits, floor=floor))  # type: ignore[arg-type]
        parts = self._rounded(content, parts)
        return self._finish(content, parts, in_force=ONE)

    def criterion(self, criterion: Criterion) -> Parts:
        """Return the formulas of one criterion, from a cache unless a scenario changes them."""
        if self.factors or self.silent or self.without_bonus or not criterion.items:
            return self.build_criterion(criterion)
        cached = _built_alone(criterion, self.rounding, self.period, self._own_rows(criterion))
        self.nodes.update(cached.nodes)
        self.lines.update(cached.lines)
        self.vetoes.update(cached.vetoes)
        self.steps.update(cached.steps)
        return cached.nodes[criterion.id]

    def _own_rows(self, criterion: Criterion) -> _OwnRows:
        if criterion.id not in self.stated and criterion.id not in self.stated_in_periods:
            return _OwnRows()
        keys = {id_at_period(criterion.id, period) for period in (None, self.period, ANY_PERIOD)}
        return _OwnRows(self.stated & keys, self.stated_in_periods & keys, self.divided & keys)

    def build_criterion(self, criterion: Criterion) -> Parts:
        """Build the formulas of one criterion: its lines combined, capped and rounded."""
        key = ("node", criterion.id)
        is_unfilled_slot = criterion.slot and not criterion.items
        if is_unfilled_slot:
            return self._unfilled_slot(criterion)
        parts = Parts(*self.before_caps(criterion))
        # An account shows the plain sum of the lines first, and then what taking their mean or the best changes.
        self._add_step(key, "parts", self._net_sum_of_lines(criterion))
        self._add_step(key, "combine", parts.points)
        parts = self._rounded(criterion, self._apply_caps(key, parts, criterion.limits))
        # A criterion that allows exemptions also lapses when none of its scoring lines is in force.
        scoring_lines = [item for item in criterion.items if item.effect is Effect.AWARD]
        in_force: Node = ONE
        if scoring_lines and criterion.not_applicable is not None:
            in_force = tree.any_of(*(self._in_force(item) for item in scoring_lines))
        return self._finish(criterion, parts, in_force)

    def _unfilled_slot(self, criterion: Criterion) -> Parts:
        """Build the formulas of a slot whose rule the unit has yet to choose: unknowns within the slot's limits."""
        parts = _unfilled(criterion, assume_bounded=self.assume_bounded_slots)
        if not self.assume_bounded_slots:
            # What the unit will register is rounded too, perhaps beyond a limit that has more decimals.
            parts = self._rounded(criterion, parts)
        self._add_step(("node", criterion.id), "slot", parts.points)
        return self._finish(criterion, parts, in_force=ONE)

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

    def _net_sum_of_lines(self, criterion: Criterion) -> Node:
        """Return the sum of the lines of a criterion, penalties subtracted, before they are combined."""
        gains = [self.lines[line.id] for line in criterion.lines if line.effect in _GAINS]
        losses = [self.lines[line.id] for line in criterion.lines if line.effect is Effect.PENALTY]
        return tree.subtract(tree.add(*gains), tree.add(*losses))

    def _finish(self, node: Content | Criterion, parts: Parts, in_force: Node) -> Parts:
        """Apply stated points, an exemption and a scenario to a content or criterion, and store the result.

        *parts* are what the figures earn. Each of these may replace or change them, and adds a step for the account.
        *in_force* is the condition that the criterion's dates count for the unit.
        """
        key = ("node", node.id)
        in_this_period = id_at_period(node.id, self.period)
        if node.id in self.stated:
            # Points stated for the whole year replace all that was built, with its steps.
            self.steps[key] = ()
            parts = self._entered(node, node.id)
            self._add_step(key, "stated", parts.points)
        elif node.not_applicable is not None:
            parts = self._with_exemption(node, parts, in_force)
            self._add_step(key, "not_applicable", parts.points)
        if node.id in self.stated_in_periods:
            # All periods get the step, also those without points, since they must have the same steps.
            parts = self._with_period_row(node, parts)
            self._add_step(key, "stated_in_period", parts.points)
        if node.id in self.factors:
            # A what-if scenario weights it differently.
            parts = scaled(parts, self.factors[node.id])
            self._add_step(key, "factor", parts.points)
        if self.silent and isinstance(node, Criterion):
            # If the caller asks that it give 0 in this period, it does so at every step of the account too.
            is_silent = self._is_silent(f"node:{in_this_period}")
            self.steps[key] = tuple(
                evolve(step, points=tree.when(is_silent, ZERO, step.points))
                for step in self.steps[key]
            )
            parts = evolve(chosen(is_silent, NOTHING, parts), applies=parts.applies)
        self.nodes[node.id] = parts
        return parts

    def _is_silent(self, name: str) -> Node:
        """Return the condition that `LINE@PERIOD` or `node:ID@PERIOD` is made to give 0."""
        if self.silent == ANY_SILENT:
            return switch_symbol(Role.SILENT, name)
        return ONE if name in self.silent else ZERO

    def _with_period_row(self, node: Content | Criterion, parts: Parts) -> Parts:
        """Return the points that are entered for this period where a unit has them, and else *parts*."""
        has_row = has_period_row(self.stated, node.id, self.period)
        if has_row == ZERO:
            return parts
        entered = self._entered(node, id_at_period(node.id, self.period))
        if has_row == ONE:
            return entered
        applies = tree.when(has_row, ONE, parts.applies)  # the points end an exemption
        return evolve(chosen(has_row, entered, parts), applies=applies)

    def _entered(self, node: Content | Criterion, row: str) -> Parts:
        """Return the points that the *row* `ID` or `ID@PERIOD` enters, with their bonus and penalty where needed."""
        points = switch_symbol(Role.STATED, row, quantity=STATED_POINTS)
        key = id_at_period(node.id, self.period)
        if undone("entered-points-keep-caps"):  # old records counted all of them as award
            return Parts(points)
        if self.without_bonus and may_have(Effect.BONUS, node):
            return parts_without_bonus(key)
        if node.id in self.divided:
            return divided_parts(points, node, key, self.rounding)
        return Parts(points)

    def _with_exemption(self, node: Content | Criterion, parts: Parts, in_force: Node) -> Parts:
        """Return *parts* where *node* applies, and else its full points or none; its vetoes then lapse too."""
        is_not_exempt = switch_symbol(Role.APPLIES, id_at_period(node.id, self.period))
        applies = tree.all_of(is_not_exempt, in_force)
        gives_full_points = node.not_applicable is NotApplicable.FULL
        if_exempt = Parts(full_points(node, self.rounding)) if gives_full_points else NOTHING
        # The vetoes inside it were stored already, and now get the same condition. In old records they struck
        # regardless.
        criteria = [node] if isinstance(node, Criterion) else node.criteria
        may_strike = applies
        if not undone("points-restore-vetoes"):  # points for this period end the exemption
            may_strike = tree.any_of(applies, has_points(self.stated, node.id, self.period))
        for criterion in criteria:
            for line in criterion.lines:
                if line.effect is Effect.VETO and not undone("exempt-vetoes-strike-nobody"):
                    self.vetoes[line.id] = tree.when(may_strike, self.vetoes[line.id], ZERO)
        return evolve(chosen(applies, parts, if_exempt), applies=applies)

    def _rounded(self, node: Content | Criterion, parts: Parts) -> Parts:
        """Return *parts* rounded, with a step for that, if the covenant rounds at the level of *node*."""
        rounding = self.rounding
        level = Stage.CONTENT if isinstance(node, Content) else Stage.CRITERION
        if rounding.at is not level:
            return parts
        round_off = partial(tree.rounded, decimals=rounding.decimals, mode=rounding.mode)
        points = round_off(parts.points)
        self._add_step(("node", node.id), "rounding", points)
        if undone("caps-see-rounded-points"):
            # In old records, what rounding gave or took counted as part of the award.
            award = tree.subtract(tree.add(points, parts.penalty), parts.bonus)
            return evolve(
                parts, award=self._clamped_to_former_range(award, parts.award), points=points
            )
        # Rounded points no longer equal award + bonus - penalty. So the caps of a higher level need two more rounded
        # numbers, the *sides*: award + bonus, and award - penalty.
        with_bonus, with_penalty = parts.sides
        rounded_sides = Sides(round_off(with_bonus), round_off(with_penalty))
        return evolve(parts, award=round_off(parts.award), points=points, rounded=rounded_sides)

    def _clamped_to_former_range(self, award: Node, before: Node) -> Node:
        """Return the rounded *award*, clamped to within one rounding step of the range that it had *before*.

        The clamp changes no value. It only keeps the computed range of the total narrow while figures are missing.
        """
        # Still older records had no such clamp, and must get their wider ranges again.
        if undone("rounded-ranges-narrower"):
            return award
        limit, decimals = range_of(before), self.rounding.decimals
        step = Fraction(1, 10**decimals)
        if limit.low is not None:
            least = round_exact(limit.low, decimals, RoundingMode.FLOOR) - step
            award = tree.maximum(award, tree.constant(least))
        if limit.high is not None:
            most = round_exact(limit.high, decimals, RoundingMode.CEILING) + step
            award = tree.minimum(award, tree.constant(most))
        return award

    def build_item(self, item: Item, line_points: Callable[[Line], Node]) -> Node:
        """Return the points of a line, or of a group of lines after its cap; each line's are stored in `lines`."""
        if isinstance(item, Group):
            members = [self.build_item(member, line_points) for member in item.members]
            points = combine_lines(members, item.members, item.combine, self._in_force)
            return tree.at_most(points, item.at_most)
        self.lines[item.id] = line_points(item)
        return self.lines[item.id]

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


@once_per_value
def _built_alone(
    criterion: Criterion, rounding: Rounding, period: str | None, rows: _OwnRows
) -> _Builder:
    """Return a builder with only the formulas of *criterion* in one period, so that covenants can share them."""
    builder = _Builder(
        rounding,
        period,
        rows.stated,
        divided=rows.divided,
        stated_in_periods=rows.stated_in_periods,
    )
    builder.build_criterion(criterion)
    return builder


def _unfilled(criterion: Criterion, *, assume_bounded: bool) -> Parts:
    """Return the formulas of an unfilled slot: 0 under `unfilled: zero`, and else variables within its limits."""
    if criterion.slot is None or criterion.slot.unfilled is Unknown.ZERO:
        return NOTHING
    return limited(
        Parts(*slot_variables(criterion, assume_bounded=assume_bounded)), criterion.limits
    )


def slot_variables(criterion: Criterion, *, assume_bounded: bool) -> tuple[Node, Node, Node]:
    """Return the variables for the award, the bonus and the penalty of a slot, or 0 where it allows nothing else.

    A `bounded` slot awards from 0 to its standard points, and has a bonus or penalty only where it has a cap for that.
    In any other slot a unit may register any rule, so the award has no limits, unless the caller assumes them.
    """
    limits = criterion.limits

    def open_amount(name: str, low: Fraction | None, high: Fraction | None) -> Node:
        if low == high == 0:
            return ZERO
        return switch_symbol(Role.SLOT, criterion.id, name, quantity=POINTS.within(low, high))

    nothing = Fraction(0)
    if assume_bounded or (criterion.slot and criterion.slot.bounded):
        award = open_amount("award", nothing, criterion.points)
        bonus = open_amount("bonus", nothing, limits.bonus or nothing)
        penalty = open_amount("penalty", nothing, limits.penalty or nothing)
    else:
        award = open_amount("award", None, None)
        bonus = open_amount("bonus", nothing, limits.bonus)
        penalty = open_amount("penalty", nothing, limits.penalty)
    return award, bonus, penalty


def open_symbols(whole: Whole) -> tuple[Symbol, ...]:
    """Return every variable of a covenant's formula, such as its measures and targets, each once."""
    return symbols(
        whole.total,
        *whole.lines.values(),
        *whole.vetoes.values(),
        *whole.ties,
        *(root for parts in (whole.overall, *whole.nodes.values()) for root in parts.numbers),
    )


def step_symbols(whole: Whole) -> tuple[Symbol, ...]:
    """Return every variable that the steps of an account use, even one that cannot affect the total."""
    return symbols(*(step.points for steps in whole.steps.values() for step in steps))
