"""The targets of a line: the figure that each is compared with, its unit of measure and its direction.

They are found by reading the rule's formula, so a plugin declares nothing for them. Its symbols are the rule's
parameters, of which `evidence` names those that take figures. In `actual >= target`, the *result* is `actual`, and the
setting `target` is its target. A *direction* is 1 where more is better, -1 where less is, and 0 where that is unknown.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from functools import cached_property, lru_cache

from attrs import frozen

from covenant_rules._engine.compiled.covenant import Effect, Line, Source
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.direction import direction
from covenant_rules._engine.formula.quantity import ANY, Quantity, Unit
from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.reading import Parameter
from covenant_rules._engine.formula.tree import (
    ZERO,
    Apply,
    Constant,
    Node,
    Op,
    Symbol,
    arrange,
    symbols,
)
from covenant_rules._engine.rules.rule import Better, Rule

TARGET_NAMES = ("target", "goal", "plan", "ceiling")
DIVISION_OPS = (Op.DIVIDE, Op.RATIO)
_COMPARISONS = (Op.AT_LEAST, Op.MORE)
# These set their first two arguments against each other: more of the second lowers their value.
_OPPOSING = (*_COMPARISONS, *DIVISION_OPS, Op.SUBTRACT, Op.STEPS)
_DIRECTIONS: Mapping[object, int] = {"higher": 1, "lower": -1}


@frozen
class TargetComparison:
    """How a rule's formula compares a figure with a target.

    Attributes:
        result: the formula that *operation* compares with the target, or None if the formula does not show that.
        direction: 1 where more of the result gives more, -1 where less does, 0 where the formula leaves it open.
        step: the setting by which the difference between the two is counted.
        relative_step: the setting by which it is counted in per cent of the target.
    """

    result: Node | None
    operation: Apply | None
    direction: int
    step: str | None = None
    relative_step: str | None = None

    @property
    def unclamped_result(self) -> Node | None:
        """The formula of the compared figure, without any clamp that the rule puts around it."""
        return None if self.result is None else _unclamped(self.result)


@frozen(eq=False, slots=False)  # in slots, each first reading of a cached property raises an error
class Target:
    """A target: the *setting* of a *line* with which a figure is compared, whether fixed or registered."""

    line: Line
    setting: str
    comparison: TargetComparison

    def value(self, registered: Mapping[tuple[str, str], Fraction]) -> Fraction | None:
        """Return the target of a unit with these *registered* numbers; None if it is missing, or is a figure."""
        return setting_value(self.line, self.setting, registered)

    @property
    def node(self) -> Node:
        """The target in the formula of the line: a number, a symbol to register, or a figure."""
        bound = self.line.bound[self.setting]
        assert isinstance(bound, Node)
        return bound

    @cached_property
    def source(self) -> Source | None:
        """The line's figure that is compared with the target; None where the rule computes it from several."""
        result = self.comparison.unclamped_result
        return self.line.sources[result.name] if isinstance(result, Symbol) else None

    @cached_property
    def figure(self) -> Node | None:
        """The formula of the figure that is compared with the target, in terms of measures."""
        result = self.comparison.unclamped_result
        return None if result is None else self._in_terms_of_measures(result)

    @cached_property
    def share(self) -> tuple[Source, Source] | None:
        """The part and the whole, where the figure is one in per cent of the other."""
        # The covenant may define the figure as `ratio: {of: solved, to: cases}`.
        definition = self.source.making if self.source else None
        if definition is not None and definition.kind == "ratio":
            part, whole = definition.parts[:2]
            return part, whole
        # Or the rule takes both figures, and divides them itself.
        names = _part_and_whole_in(self.comparison.unclamped_result)
        if names is None:
            return None
        part_name, whole_name = names
        return self.line.sources[part_name], self.line.sources[whole_name]

    @property
    def is_difference(self) -> bool:
        """Whether the figure is one figure less another, such as the fall of a rate."""
        making = self.source.making if self.source else None
        if making is not None:  # the covenant computes it: look for a sum with a negative weight
            return making.kind == "sum" and min(making.numbers) < 0
        return isinstance(self.figure, Apply) and self.figure.op is Op.SUBTRACT

    @property
    def clamped_result(self) -> Node | None:
        """The formula of the compared figure, clamped as the rule clamps it."""
        if self.comparison.result is None:
            return None
        evidence = {name: source.clamped for name, source in self.line.sources.items()}
        return tree.substitute(self.comparison.result, evidence)

    @cached_property
    def quantity(self) -> Quantity:
        """The unit and the limits of the figure. A scale, such as millions, is in the figure's title."""
        if self.source is not None:
            return self.source.quantity
        # The rule computes the figure, in the unit that it declares for the target.
        settings = self.line.rule.settings
        return next(setting.quantity for setting in settings if setting.name == self.setting)

    @cached_property
    def direction(self) -> int:
        """1 for a target to reach, -1 for a ceiling, and 0 where the line does not show which it is."""
        # A higher value of a penalty or a veto is worse for the unit.
        sign = 1 if self.line.effect in (Effect.AWARD, Effect.BONUS) else -1
        # Mostly the rule's formula shows it, as `actual >= target` does, or else its setting `better`.
        of_rule = self.comparison.direction or _DIRECTIONS.get(self.line.bound.get("better"), 0)
        if of_rule:
            return sign * of_rule
        figure = self.clamped_result
        if figure is None:
            return 0
        # Replace the compared figure by one variable, and see which way the line's points move with it.
        limits = range_of(figure)
        symbol = Symbol("#result", ANY.within(limits.low, limits.high))
        formula = tree.rewrite(self.line.formula, lambda node: symbol if node == figure else node)
        of_line: int | None = direction(formula, symbol.name).value
        if of_line:
            return sign * of_line
        # A target that may be a planned loss hides it, but the rule declares that more of its one figure is better.
        is_only_figure = self.source is not None and len(self.line.sources) == 1
        return 1 if sign > 0 and is_only_figure and self.line.rule.better is Better.HIGHER else 0

    @property
    def is_strict(self) -> bool:
        """Whether a result equal to the target misses it."""
        operation = self.comparison.operation
        if operation is None:
            return False
        # A comparison is always `left > right` or `left >= right`.
        is_result_left = operation.args[0] == self.comparison.result
        is_more_better = self.direction > 0
        if is_result_left == is_more_better:
            # It tests for success: `actual > target`, or `ceiling > actual`.
            return operation.op is Op.MORE
        # It tests for failure: `target >= actual`, or `actual >= ceiling`.
        return operation.op is Op.AT_LEAST

    def _in_terms_of_measures(self, node: Node) -> Node:
        """Return *node* with each parameter of the rule replaced by the formula of the line's figure for it."""
        evidence = {name: source.node for name, source in self.line.sources.items()}
        if isinstance(node, Symbol):
            return evidence.get(node.name, node)
        return tree.substitute(node, evidence)


def _part_and_whole_in(formula: Node | None) -> tuple[str, str] | None:
    """Return the two parameters' names if *formula* is `100 * (part / whole)` or `(100 * part) / whole`."""
    match formula:
        case Apply(Op.MULTIPLY, (Constant(100), Apply(op, (Symbol(part), Symbol(whole), *_)))):
            return (part, whole) if op in DIVISION_OPS else None
        case Apply(op, (Apply(Op.MULTIPLY, (Constant(100), Symbol(part))), Symbol(whole), *_)):
            return (part, whole) if op in DIVISION_OPS else None
    return None


def targets_of(line: Line) -> Iterator[Target]:
    """Yield the targets of *line*; one that is compared with two figures is yielded twice."""
    for setting, comparison in target_uses(line.rule, line.bound, frozenset(line.sources)):
        if isinstance(line.bound.get(setting), Node):
            yield Target(line, setting, comparison)


def counts_steps_from_zero(line: Line) -> bool:
    """Say whether the 0 under `target` is only where steps begin, as in “every 2 absences take 1 point”.

    For a bonus on a figure that may be negative, such as growth, 0 is a real target.
    """
    if line.rule.id != "core.exceed_points" or line.settings.get("target") != 0:
        return False
    lowest = line.sources["actual"].quantity.range.low
    return line.effect is Effect.PENALTY or (lowest is not None and lowest >= 0)


def target_uses(
    rule: Rule, settings: Mapping[str, object], evidence: frozenset[str]
) -> Sequence[tuple[str, TargetComparison]]:
    """Return the name of each target of *rule*, and how the rule compares a figure with it under these *settings*."""
    formula = rule.reading.formula(settings)
    return _uses_in(rule, formula, evidence)


@lru_cache(maxsize=1024)  # thousands of lines apply the same few rules
def _uses_in(
    rule: Rule, formula: Node, evidence: frozenset[str]
) -> tuple[tuple[str, TargetComparison], ...]:
    """Return each setting of *rule* that is a target, by name, with each of its uses in *formula*."""
    named_uses = []
    for parameter in rule.settings:
        # A setting in points is what the rule gives or takes, unless it is declared as a target.
        if parameter.quantity.unit is not Unit.POINTS or _is_declared_target(parameter):
            uses = _uses_of_setting(formula, evidence, parameter)
            named_uses += [(parameter.name, use) for use in uses]
    return tuple(named_uses)


def _is_declared_target(setting: Parameter) -> bool:
    """Say whether a setting has a target's usual name, or is declared to be `like` one of the rule's figures."""
    return setting.name in TARGET_NAMES or setting.like is not None


def setting_value(
    line: Line, setting: str, registered: Mapping[tuple[str, str], Fraction]
) -> Fraction | None:
    """Return the number that a unit *registered* for a setting, or else the one that *line* fixes."""
    return registered.get((line.id, setting), line.settings.get(setting))


def _uses_of_setting(
    formula: Node, evidence: frozenset[str], parameter: Parameter
) -> tuple[TargetComparison, ...]:
    """Return how a rule's *formula* uses the setting *parameter* as a target; nothing if it is no target.

    Three ways are tried in turn: the formula sets a figure against the setting, as in `actual >= target`; or the rule
    declares the setting to be `like` a figure, which means in its unit; or it is known to be a target, but not of what.
    """
    by_name = {symbol.name: symbol for symbol in symbols(formula)}
    if parameter.name not in by_name:
        return ()
    setting = by_name[parameter.name]
    is_declared = _is_declared_target(parameter)
    operations = [node for node in arrange([formula]) if isinstance(node, Apply)]
    comparisons = [node for node in operations if node.op in _COMPARISONS]
    directions = directions_in(formula, sign=1)  # whether more of each operand raises the points
    # A divisor that may have either sign leaves every direction unknown.
    if any(_divides_by_difference_of_settings(node, evidence) for node in operations):
        directions = dict.fromkeys(directions, 0)

    # A declared target may also be subtracted or divided by. Any other setting must stand in a comparison.
    results = _compared_results(setting, operations if is_declared else comparisons, evidence)
    if results:
        return tuple(
            TargetComparison(
                result,
                operation,
                direction=directions[result],
                step=_step(result, setting, operations),  # "1 point per 10 above the target"
                relative_step=_relative_step(setting, operations),  # "… per 10 % of the target"
            )
            for result, operation in results.items()
        )
    # The formula shows no result, so take the figure that the setting is like.
    if parameter.like in by_name:
        figure = by_name[parameter.like]
        return (TargetComparison(result=figure, operation=None, direction=directions[figure]),)
    # It is a target of some unknown result. Where a higher target is worse, a higher result is better.
    if is_declared or setting in symbols(*comparisons):
        return (TargetComparison(result=None, operation=None, direction=-directions[setting]),)
    return ()


def _divides_by_difference_of_settings(node: Apply, evidence: frozenset[str]) -> bool:
    """Say whether *node* divides by a difference of settings, such as `best - worst`, which may have either sign."""
    match node:
        case Apply(op, (_, Apply(Op.SUBTRACT, (Symbol(first), Symbol(second))), *_)):
            return op in DIVISION_OPS and evidence.isdisjoint((first, second))
    return False


def _compared_results(
    setting: Symbol, operations: Sequence[Apply], evidence: frozenset[str]
) -> dict[Node, Apply]:
    """Return each formula of figures alone that is set against *setting*, with the operation that does so.

    For `actual >= target`, `actual - target` or `actual / target`, that formula is `actual`.
    """

    def is_evidence(node: Node) -> bool:
        names = {symbol.name for symbol in symbols(node)}
        return bool(names) and names <= evidence

    # `(2 * target - actual) / target` is the usual form of "the lower the better".
    references = [setting, Apply(Op.MULTIPLY, (tree.constant(2), setting))]
    results: dict[Node, Apply] = {}
    for operation in operations:
        if operation.op not in _OPPOSING:
            continue
        left, right = operation.args[:2]
        for result, other in ((left, right), (right, left)):
            if other in references and is_evidence(result):
                results.setdefault(result, operation)
    if results:
        return results

    # In `points * actual / target` the evidence stands in a product.
    for operation in operations:
        match operation:
            case Apply(Op.DIVIDE, (Apply(Op.MULTIPLY, (Symbol("points"), result)), divisor)):
                if divisor == setting and is_evidence(result):
                    results[result] = operation
    return results


def _step(result: Node, setting: Symbol, operations: Sequence[Apply]) -> str | None:
    """Return the name of the setting by which the excess over the target *setting* is counted, or None.

    That is `per` in `(result - target) / per`, in `each * (result - target) / per`, or in `steps(result, target, per)`.
    """
    differences = (Apply(Op.SUBTRACT, (result, setting)), Apply(Op.SUBTRACT, (setting, result)))
    for operation, step in _counted_in_steps(setting, operations):
        if operation.op is Op.STEPS and operation.args[:2] == (result, setting):
            return step
        counted = operation.args[0]
        factors: Sequence[Node] = [counted]
        if isinstance(counted, Apply) and counted.op is Op.MULTIPLY:
            factors = counted.args
        if any(_unclamped(factor) in differences for factor in factors):
            return step
    return None


def _relative_step(setting: Symbol, operations: Sequence[Apply]) -> str | None:
    """Return the name of the setting by which the excess is counted in per cent of the target *setting*, or None.

    That is `per` in `excess / target * 100 / per`, as in "1 point for each 5 % above the target".
    """
    for operation, step in _counted_in_steps(setting, operations):
        # What is counted must divide by the target somewhere, and multiply by 100.
        counted = operation.args[0]
        inner = [node for node in arrange([counted]) if isinstance(node, Apply)]
        divisors = [_unclamped(node.args[1]) for node in inner if node.op in DIVISION_OPS]
        factors = [factor for node in inner if node.op is Op.MULTIPLY for factor in node.args]
        if setting in divisors and tree.constant(100) in factors:
            return step
    return None


def _counted_in_steps(target: Symbol, operations: Sequence[Apply]) -> Iterator[tuple[Apply, str]]:
    """Yield each `value / per` or `steps(value, over, per)` with the name of `per`, unless that is the *target*."""
    for operation in operations:
        step = operation.args[-1]
        if operation.op in (Op.DIVIDE, Op.STEPS) and isinstance(step, Symbol) and step != target:
            yield operation, step.name


def _unclamped(node: Node) -> Node:
    """Return `x` for `min(x, 100)`, `max(x, 0)` or a labelled `x`, however these are nested."""
    match node:
        case Apply(Op.MINIMUM | Op.MAXIMUM, (inner, Constant())) | Apply(Op.LABEL, (inner,)):
            return _unclamped(inner)
    return node


def directions_in(formula: Node, sign: int) -> Mapping[Node, int]:
    """Return for each node whether more of it is better (1), worse (-1), or may be either (0).

    *sign* is the direction of the whole *formula*, from which the others are derived top down.
    """
    directions = {formula: sign}
    for node in reversed(arrange([formula])):
        if not isinstance(node, Apply):
            continue
        for position, argument in enumerate(node.args):
            inherited = directions[node] * _direction_in(node, position)
            # A node that occurs twice may pull both ways.
            if directions.setdefault(argument, inherited) != inherited:
                directions[argument] = 0
    return directions


def _direction_in(node: Apply, position: int) -> int:
    """Return 1 if *node* rises with its argument at *position*, -1 if it falls, and 0 if that is not known."""
    if node.op in (Op.EQUAL, Op.TABLE):
        return 0
    # A negative factor, divisor or branch may reverse the usual direction.
    if node.op in (Op.MULTIPLY, Op.WHEN, *DIVISION_OPS) and any(map(_is_negative, node.args)):
        return 0
    if node.op is Op.WHEN and position == 0:
        # Meeting the condition is a gain in `when(met, points, 0)`, and a loss in `when(met, 0, points)`.
        _condition, then, otherwise = node.args
        if (then == ZERO) == (otherwise == ZERO):
            return 0
        return 1 if otherwise == ZERO else -1
    is_opposed = node.op in _OPPOSING and position == 1  # such as the `b` of `a - b` or `a > b`
    return -1 if node.op is Op.NOT or is_opposed else 1


def _is_negative(node: Node) -> bool:
    """Say whether *node* is a negative constant, or has the form `0 - x`."""
    if isinstance(node, Apply):
        return node.op is Op.SUBTRACT and node.args[0] == ZERO
    return isinstance(node, Constant) and node.value < 0
