"""The formula of one period: each criterion, each content and the total, with their caps, rescaling and rounding."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import partial
from typing import NamedTuple

from attrs import define, evolve, field

from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.memo import once_per_value
from covenant_rules._common.semantics import undone
from covenant_rules._engine.compiled.covenant import Content, Covenant, Criterion, Effect, Item
from covenant_rules._engine.compiled.dated_criteria import parts_out_of_force, table_of
from covenant_rules._engine.compiled.switches import (
    ANY_PERIOD,
    Role,
    has_period_row,
    has_points,
    id_at_period,
    switch_symbol,
)
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.quantity import STATED_POINTS
from covenant_rules._engine.formula.tree import ONE, ZERO, Node
from covenant_rules._engine.model.caps import CAPS, Limits, Parts, Sides
from covenant_rules._engine.model.terms import Combine, NotApplicable, Rounding, Stage
from covenant_rules._engine.scoring.as_loaded import as_when_loaded
from covenant_rules._engine.scoring.combining import (
    NOTHING,
    Child,
    Removal,
    apply_caps_stepwise,
    chosen,
    combined,
    scaled,
    scaling,
    with_award_scaled,
)
from covenant_rules._engine.scoring.emptied_contents import (
    floor_of,
    leaving_if_emptied,
    removals_from,
)
from covenant_rules._engine.scoring.entered_points import (
    Amounts,
    divided_parts,
    divisible_nodes,
    may_have,
    parts_without_bonus,
)
from covenant_rules._engine.scoring.former_formula import formerly_rounded
from covenant_rules._engine.scoring.full_points import full_points
from covenant_rules._engine.scoring.line_builder import LineBuilder
from covenant_rules._engine.scoring.standards import TOTAL
from covenant_rules._engine.scoring.steps import OVERALL
from covenant_rules._engine.scoring.unfilled_slots import unfilled_parts


class _OwnRows(NamedTuple):
    """Those fields of a `PeriodBuilder` that entered points set, narrowed to one criterion in one period."""

    stated: frozenset[str] = frozenset()
    stated_in_periods: frozenset[str] = frozenset()
    divided: frozenset[str] = frozenset()


@define
class PeriodBuilder(LineBuilder):
    """Builds the formula of one period, from the lines up, and stores that of each content and criterion in `nodes`.

    Attributes:
        stated: the contents and criteria whose points a report states, as `ID`, `ID@PERIOD` or `ID@*`.
        factors: what a scenario multiplies some contents and criteria by.
        assume_bounded_slots: whether every unfilled slot is taken to stay within its standard points and its caps.
        divided: the contents and criteria whose entered points are divided into award, bonus and penalty.
        scalings: for each content and `TOTAL`, the factor that makes up for exemptions inside it.
        stated_in_periods: the contents and criteria that have stated points for some period.
    """

    stated: frozenset[str] = frozenset()
    factors: Mapping[str, Node] = FrozenDict()
    assume_bounded_slots: bool = False
    divided: frozenset[str] = frozenset()
    nodes: dict[str, Parts] = field(factory=dict)
    scalings: dict[str, Node] = field(factory=dict)
    stated_in_periods: frozenset[str] = field()

    @stated_in_periods.default
    def _ids_with_periods(self) -> frozenset[str]:
        return frozenset(row.partition("@")[0] for row in self.stated if "@" in row)

    def build_covenant(self, covenant: Covenant) -> Parts:
        """Build the formulas of the whole covenant, in which a part that is not in force in this period gives 0."""
        out_of_force = parts_out_of_force(covenant, self.period)
        if out_of_force:
            # These are built too, since all periods must have the same nodes, lines and steps.
            for content in covenant.contents:
                self.content(content, covenant)
        parts = self._build_table(table_of(covenant, self.period))
        for node_id in out_of_force:
            self._leave_out(covenant.nodes[node_id])
        return parts

    def _leave_out(self, node: Content | Criterion) -> None:
        """Replace the stored formulas of *node*, and of a criterion's lines, by 0."""
        self.nodes[node.id] = Parts(ZERO, applies=ZERO)
        keys = [("node", node.id)]
        for line in node.lines if isinstance(node, Criterion) else ():
            formulas = self.vetoes if line.effect is Effect.VETO else self.lines
            formulas[line.id] = ZERO
            keys.append(("line", line.id))
        for key in keys:
            self.steps[key] = tuple(evolve(step, points=ZERO) for step in self.steps[key])

    def _build_table(self, covenant: Covenant) -> Parts:
        """Build the formulas of the contents in force: combined, rescaled for exemptions, capped and rounded."""
        children = []
        for content in covenant.contents:
            child = Child.of(content, self.content(content, covenant))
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
        parts = self._apply_caps(OVERALL, parts, covenant.limits)
        # An account shows this together with the rounding of the year, so it adds no step of its own.
        return (
            _with_rounded_points(parts, self.rounding)
            if self.rounding.at is Stage.PERIOD
            else parts
        )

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

    def content(self, content: Content, covenant: Covenant) -> Parts:
        """Return the formulas of one content: its criteria combined, rescaled for exemptions, capped and rounded."""
        children = [
            Child.of(criterion, self.criterion(criterion)) for criterion in content.criteria
        ]
        key = ("node", content.id)
        self.steps[key] = ()
        self._add_step(key, "parts", tree.add(*(child.parts.points for child in children)))
        parts = combined(children, content, covenant.limits)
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
        # The floor is a formula, like the caps of a scenario.
        floor = floor_of(content, self.nodes, covenant.combine)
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
        self.steps[key] = ()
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
        parts = unfilled_parts(criterion, assume_bounded=self.assume_bounded_slots)
        if not self.assume_bounded_slots:
            # What the unit will register is rounded too, perhaps beyond a limit that has more decimals.
            parts = self._rounded(criterion, parts)
        self._add_step(("node", criterion.id), "slot", parts.points)
        return self._finish(criterion, parts, in_force=ONE)

    def _apply_caps(self, key: tuple[str, str], parts: Parts, limits: Limits) -> Parts:
        """Return *parts* after all caps of *limits*, and add a step for each."""
        for kind, capped in apply_caps_stepwise(parts, limits):
            self._add_step(key, kind, capped.points, CAPS[kind].limited(parts))
            parts = capped
        return parts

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
        rounded = _with_rounded_points(parts, rounding)
        self._add_step(("node", node.id), "rounding", rounded.points)
        if undone("caps-see-rounded-points"):
            return formerly_rounded(parts, rounded.points, rounding.decimals)
        return rounded


def _with_rounded_points(parts: Parts, rounding: Rounding) -> Parts:
    """Return *parts* with their points, award and sides rounded; bonus and penalty stay exact."""
    round_off = partial(tree.rounded, decimals=rounding.decimals, mode=rounding.mode)
    sides = Sides(*map(round_off, parts.sides))
    return evolve(
        parts, award=round_off(parts.award), points=round_off(parts.points), kept_sides=sides
    )


@once_per_value
def _built_alone(
    criterion: Criterion, rounding: Rounding, period: str | None, rows: _OwnRows
) -> PeriodBuilder:
    """Return a builder with only the formulas of *criterion* in one period, so that covenants can share them."""
    builder = PeriodBuilder(
        rounding,
        period,
        rows.stated,
        divided=rows.divided,
        stated_in_periods=rows.stated_in_periods,
    )
    builder.build_criterion(criterion)
    return builder


@as_when_loaded
def earned_amounts(
    covenant: Covenant, node: Content | Criterion, period: str | None, inside: frozenset[str]
) -> Amounts:
    """Return what *node* earns in one period by its figures, and by the points that are entered *inside* it."""
    applying = evolve(node, not_applicable=None)  # entered points lift an exemption

    def build(*, without_bonus: bool) -> Parts:
        builder = PeriodBuilder(covenant.rounding, period, inside, assume_bounded_slots=True)
        builder.divided = divisible_nodes(covenant)
        builder.without_bonus = without_bonus
        if isinstance(applying, Content):
            return builder.content(applying, covenant)
        return builder.build_criterion(applying)

    parts = build(without_bonus=False)
    return Amounts(*parts.numbers, *parts.sides, build(without_bonus=True).points)


def item_formula(item: Item, criterion: Criterion, rounding: Rounding, period: str | None) -> Node:
    """Return what a line or a group of *criterion* counts in one period, after its cap, condition and rounding."""
    lines = _built_alone(criterion, rounding, period, _OwnRows()).lines
    return LineBuilder(rounding, period).build_item(item, lambda line: lines[line.id])
