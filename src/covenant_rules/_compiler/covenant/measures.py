"""Compile the measures that a file declares (`measures:`), and the sources that lines take figures from (`from:`).

A source may be a weighted sum, a ratio in per cent, a mean, or an aggregate over all units of the bloc.
Its `Making` tells accounts how it was computed.
"""

from __future__ import annotations

import re
from collections.abc import Hashable, Mapping, Sequence
from fractions import Fraction
from functools import partial
from typing import Any

from attrs import evolve

from covenant_rules._common.diagnostics import diagnostic
from covenant_rules._common.language import Text, word
from covenant_rules._compiler.covenant.bloc_figures import aggregate_of_figure, aggregate_of_measure
from covenant_rules._compiler.covenant.figures import (
    compile_rule_measure,
    computed_inputs,
    in_working_order,
    measure_source,
)
from covenant_rules._compiler.covenant.juries import JURY_METHODS, jury_source
from covenant_rules._compiler.covenant.operands import Combination, weighted_sum
from covenant_rules._compiler.covenant.wholes import declare_wholes
from covenant_rules._compiler.structuring import text_of
from covenant_rules._engine.compiled.covenant import Computed, Making, Source
from covenant_rules._engine.compiled.no_work import worst_if_no_work
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.quantity import SWITCH, Measure, Quantity, Unit, meant_factors
from covenant_rules._engine.formula.tree import Apply, Op, Symbol
from covenant_rules._engine.model.values import Scalar
from covenant_rules._engine.scoring.evidence import AGGREGATES, MERGES
lazy from covenant_rules._compiler.covenant.scope import LineScope
lazy from covenant_rules._compiler.documents.problems import PathKey, Problems
lazy from covenant_rules._engine.formula.tree import Node
lazy from covenant_rules._engine.model import covenant as shapes
lazy from covenant_rules._engine.model.terms import TaskList
lazy from covenant_rules._engine.model.values import Plain

MEASURE_ID = r"[A-Za-zĐđ0-9._-]*[A-Za-zĐđ0-9][A-Za-zĐđ0-9._-]*"
LIMITS = ("low", "high", "decimals")
KEYS_OF_REPORTED = ("unit", *LIMITS, "names", "merge", "juror")
BEST_AGGREGATE = {"higher": "maximum", "lower": "minimum"}  # by what is better
SUM_OF_TASKS = Quantity(Unit.NUMBER, low=0, high=1_000_000_000, decimals=None)
DEEPEST = 300  # levels of the formula of a source
MOST_PERCENT = 100_000  # of what was assigned; tasks may be added later
UNUSED_KEYS = {Unit.YES_NO: LIMITS, Unit.LEVEL: LIMITS, Unit.DATE: ("decimals",)}

MISSING_KEY = "E202"
INVALID_ID = "E211"
UNKNOWN_CHOICE = "E216"
NO_LEVEL_NAMES = "E231"
NO_LIMITS = "E232"
LOW_ABOVE_HIGH = "E233"
INVALID_SOURCE = "E234"
MIXED_UNITS = "E236"
WRONG_UNIT = "E243"
WRONG_LEVELS = "E255"
SUM_OF_DATES = "E257"
TOO_DEEP = "E259"
LONE_JUROR = "E437"


def declare_measures(measures: Mapping[str, shapes.Measure] | None, scope: LineScope) -> None:
    """Add the measures that a file declares to *scope*; they may name each other in any order."""
    problems = scope.problems
    measures = measures or {}
    quantity_cache: dict[Hashable, Quantity] = {}  # most measures have the limits of another
    for name in in_working_order(measures, scope):
        shape = measures[name]
        path = ("measures", name)
        if shape.rule is None:
            problems.add_keys_without_effect(shape, ("with",), path, "idle_without_rule")
        if not re.fullmatch(MEASURE_ID, name):
            problems.add(INVALID_ID, path, key=True, id=name)
        elif shape.rule is not None or shape.from_ is not None:
            _declare_computed(name, shape, path, scope)
        elif shape.unit is None:
            problems.diagnostics.append(
                diagnostic(MISSING_KEY, problems.places.of(path), key="unit")
            )
        elif shape.merge is not None and shape.merge not in MERGES:
            problems.add_unknown_name(
                UNKNOWN_CHOICE, (*path, "merge"), word=shape.merge, words=MERGES
            )
        else:
            _declare_reported(name, shape, shape.unit, quantity_cache, scope)
    declare_wholes(measures, scope)


def _declare_reported(
    name: str,
    shape: shapes.Measure,
    unit: Unit,
    quantity_cache: dict[Hashable, Quantity],
    scope: LineScope,
) -> None:
    """Add a measure that units report to *scope*, and note it if it is a juror's mark."""
    problems = scope.problems
    path = ("measures", name)
    problems.add_keys_without_effect(shape, UNUSED_KEYS.get(unit, ()), path, "idle_limits")
    if unit is not Unit.LEVEL:
        problems.add_keys_without_effect(shape, ("names",), path, "idle_names")
    with problems.collecting_errors(path):
        cache_key = (unit, shape.low, shape.high, shape.decimals, shape.names)
        problems_before = len(problems.diagnostics)
        quantity = quantity_cache.get(cache_key) or _quantity(shape, unit, path, problems)
        # Faulty limits are not cached, so that each measure that has them gets its error.
        if len(problems.diagnostics) == problems_before:
            quantity_cache[cache_key] = quantity
        scope.measures[name] = Measure(name, shape.title, quantity, shape.merge)
    if shape.juror is not None:
        with problems.collecting_errors((*path, "juror")):
            juror = text_of(shape.juror)  # a unit's id, or `true` for a juror who is no unit
            if juror != "false":
                scope.jurors[name] = "" if juror == "true" else juror  # the juror's unit, if any


def _declare_computed(name: str, shape: shapes.Measure, path: PathKey, scope: LineScope) -> None:
    """Add a measure that a `rule` or a source computes to *scope*, or note there that it failed."""
    problems = scope.problems
    figure = None
    if shape.rule is not None:
        problems.add_keys_without_effect(
            shape, ("decimals", "merge", "juror"), path, "idle_by_rule"
        )
        figure = compile_rule_measure(name, shape, path, scope)
    elif shape.from_ is not None:
        problems.add_keys_without_effect(shape, KEYS_OF_REPORTED, path, "idle_computed")
        source = compile_source(shape.from_, (*path, "from"), scope)
        figure = None if source is None else Computed(name, shape.title, source)
    if figure is not None and _depth(figure.source.node) > DEEPEST:
        problems.add(TOO_DEEP, path, key=True)
        figure = None
    if figure is None:
        scope.failed.add(name)  # so that lines which use it get no second error
    else:
        scope.computed_inputs[name] = computed_inputs(shape, scope)
        scope.computed[name] = figure


SHARES = {"quantity": "done", "quality": "good", "progress": "timely"}
"""The shares of what was assigned that a list of tasks gives (Decree 335/2025, Article 14), and their sums."""
# More may be done than was assigned, since tasks are added during the year.
WHOLES_OF_TASKS = {"undone": ("assigned",), "good": ("done",), "timely": ("done",)}


def declare_tasks(lists: Mapping[str, TaskList], scope: LineScope) -> None:
    """Add the measures of each list of tasks to *scope*.

    A list `work` has reported sums, such as `work.assigned` and `work.done`, and computed shares of what was
    assigned, such as `work.quantity`.
    """
    title_pattern = Text(vi="{}: {}", en="{}: {}")
    for name, task_list in lists.items():
        if not re.fullmatch(MEASURE_ID, name):
            scope.problems.add(INVALID_ID, ("tasks", name), key=True, id=name)
            continue
        # The reported sums. Some may not exceed another, as good work is part of the work done.
        for sum_name in ("assigned", "undone", *SHARES.values()):
            sum_id = f"{name}.{sum_name}"
            title = title_pattern.filled(task_list.title, word(f"files.tasks_{sum_name}"))
            wholes = tuple(f"{name}.{whole}" for whole in WHOLES_OF_TASKS.get(sum_name, ()))
            scope.measures[sum_id] = Measure(sum_id, title, SUM_OF_TASKS, part_of=wholes)
        # The computed shares: each is one of those sums in per cent of what was assigned.
        assigned = Source(Symbol(f"{name}.assigned", SUM_OF_TASKS), SUM_OF_TASKS)
        for share, sum_name in SHARES.items():
            share_id = f"{name}.{share}"
            title = title_pattern.filled(task_list.title, word(f"files.tasks_{share}"))
            achieved = Source(Symbol(f"{name}.{sum_name}", SUM_OF_TASKS), SUM_OF_TASKS)
            quantity = Quantity(Unit.PERCENT, 0, MOST_PERCENT, decimals=None)
            source = _share(achieved, assigned, task_list.none_assigned, quantity)
            scope.computed[share_id] = Computed(share_id, title, source)


def _share(part: Source, whole: Source, if_zero: Fraction, quantity: Quantity) -> Source:
    """Return *part* of *whole* in per cent."""

    def percent(dividend: Node, divisor: Node) -> Node:
        share = tree.ratio(dividend, divisor, tree.constant(if_zero / 100))
        return tree.multiply(tree.constant(100), share)

    making = Making("ratio", (part, whole), (if_zero,))
    return Combination.of([part, whole], percent).as_source(quantity, making)


def _quantity(shape: shapes.Measure, unit: Unit, path: PathKey, problems: Problems) -> Quantity:
    """Return the values that a reported measure may take; missing or crossed limits are reported and left open."""
    if unit is Unit.YES_NO:
        return Quantity(Unit.YES_NO, low=0, high=1)
    if unit is Unit.LEVEL:  # levels are numbered from 0
        if not shape.names:
            problems.add(NO_LEVEL_NAMES, path, key=True)
        return Quantity(Unit.LEVEL, 0, max(0, len(shape.names) - 1), names=tuple(shape.names))
    unlimited = Quantity(unit, decimals=shape.decimals or 0)
    if shape.low is None or shape.high is None:
        problems.add(NO_LIMITS, path, key=True)
        return unlimited
    low = high = None
    with problems.collecting_errors((*path, "low")):
        low = unlimited.read(shape.low)
    with problems.collecting_errors((*path, "high")):
        high = unlimited.read(shape.high)
    if low is not None and high is not None and low > high:
        problems.add(LOW_ABOVE_HIGH, path, key=True)
        return unlimited
    return Quantity(unit, low, high, unlimited.decimals)


def compile_source(value: Plain, path: PathKey, scope: LineScope) -> Source | None:
    """Return the source that *value* writes, such as `late` or `{mean: [a, b]}`, or None with the problems added."""
    if type(value) is Scalar and value.text in scope.measures and value.text not in scope.computed:
        return _named_source(value.text, path, scope)  # a shortcut for a reported measure
    ratios_before = len(scope.ratios)
    jury = _as_jury(value, scope)  # marks of jurors need a formula that leaves out the absent
    if jury is None:
        source = _source(value, path, scope)
    else:
        method, marks = jury
        source = _jury(method, marks, path, scope)
    if source is None:
        return None
    if isinstance(source.node, Apply) and _depth(source.node) > DEEPEST:
        scope.problems.add(TOO_DEEP, path)
        return None
    ratios_inside = scope.ratios[ratios_before:]  # each ratio adds itself there when it is compiled
    return evolve(source, ratios=tuple(ratios_inside)) if ratios_inside else source


def _is_juror(value: Plain, scope: LineScope) -> bool:
    return isinstance(value, Scalar) and value.text in scope.jurors


def _as_jury(value: Plain, scope: LineScope) -> tuple[str, list[Plain]] | None:
    """Return the method and the marks of a source such as `{median: [a, b, c]}`; None unless a mark is a juror's."""
    if isinstance(value, dict) and len(value) == 1:
        ((method, marks),) = value.items()
        if method in JURY_METHODS and isinstance(marks, list) and len(marks) > 1:
            return (method, marks) if any(_is_juror(mark, scope) for mark in marks) else None
    return None


def _jury(method: str, items: Sequence[Plain], path: PathKey, scope: LineScope) -> Source | None:
    """Return the mark of a jury, such as the median of *items*; each needs limits, and all one unit of measure."""
    path = (*path, method)
    marks = []
    for number, item in enumerate(items):
        # `compile_source` refuses the measures in `scope.jurors`, which only a jury may read. So it is shown none.
        item_scope = evolve(scope, jurors={}) if _is_juror(item, scope) else scope
        mark = compile_source(item, (*path, number), item_scope)
        if mark is not None and None in (mark.quantity.range.low, mark.quantity.range.high):
            scope.problems.add(NO_LIMITS, (*path, number))
        elif mark is not None:
            marks.append(mark)
    if len(marks) < len(items) or not _check_same_unit(marks, path, scope):
        return None
    making = Making(f"jury_{method}", tuple(marks))
    return evolve(jury_source(method, marks, scope.jurors), making=making)


def _depth(root: Node) -> int:
    """Return the height of a formula's tree, without recursion; a shared node is visited once."""
    depths: dict[int, int] = {}
    waiting = [root]
    while waiting:
        node = waiting[-1]
        args = node.args if isinstance(node, Apply) else ()
        unknown = [arg for arg in args if id(arg) not in depths]
        if unknown:
            waiting += unknown
        else:
            depths[id(node)] = 1 + max((depths[id(arg)] for arg in args), default=0)
            waiting.pop()
    return depths[id(root)]


def _source(value: Plain, path: PathKey, scope: LineScope) -> Source | None:
    """Return a source by the form in which it is written; an unknown form, or one with further keys, is an error."""
    match value:
        case Scalar(name):
            return _named_source(name, path, scope)
        case {"sum": dict() as weights, **extra} if weights and not extra:
            path = (*path, "sum")
            operands = [_named_source(name, (*path, name), scope) for name in weights]
            factors = [scope.problems.number(weights[name], (*path, name)) for name in weights]
            return _weighted_sum("sum", operands, factors, path, scope)
        case {"mean": [_, *_] as items, **extra} if not extra:
            path = (*path, "mean")
            operands = _compile_each(items, path, scope)
            return _weighted_sum(
                "mean", operands, [Fraction(1, len(operands))] * len(operands), path, scope
            )
        case {"mean_without_extremes": [_, _, _, *_] as items, **extra} if not extra:
            return _trimmed_mean("mean_without_extremes", items, path, scope, pairs=1)
        case {"least": [_, *_] as items, **extra} if not extra:
            return _extreme("least", items, path, scope)
        case {"greatest": [_, *_] as items, **extra} if not extra:
            return _extreme("greatest", items, path, scope)
        case {"count": [_, *_] as items, **extra} if not extra:
            return _count(items, (*path, "count"), scope)
        case {"median": [_, *_] as items, **extra} if not extra:  # trimmed to one or two values
            return _trimmed_mean("median", items, path, scope, pairs=(len(items) - 1) // 2)
        case {"ratio": {"of": _, "to": _, "if_zero": _, **inner}, "low": _, "high": _, **extra}:
            if not inner and extra.keys() <= {"capped"}:
                return _ratio(value, path, scope)
        case {"bloc": Scalar(aggregate), "of": figure, **extra} if not extra:
            return _bloc_aggregate(aggregate, figure, path, scope)
    scope.problems.add(INVALID_SOURCE, path)
    return None


def _named_source(name: str, path: PathKey, scope: LineScope) -> Source | None:
    """Return the measure called *name*; a juror's mark is refused outside a jury, since the juror may be absent."""
    if name in scope.jurors:
        scope.problems.add(LONE_JUROR, path, measure=name)
        return None
    return measure_source(name, path, scope)


def _compile_each(items: Sequence[Plain], path: PathKey, scope: LineScope) -> list[Source | None]:
    return [compile_source(item, (*path, number), scope) for number, item in enumerate(items)]


def _comparable(items: Sequence[Plain], path: PathKey, scope: LineScope) -> list[Source] | None:
    """Return the sources of *items* if all compile and have one unit of measure; else None with the problems added."""
    sources = [source for source in _compile_each(items, path, scope) if source is not None]
    if len(sources) == len(items) and _check_same_unit(sources, path, scope):
        return sources
    return None


def _extreme(method: str, items: Sequence[Plain], path: PathKey, scope: LineScope) -> Source | None:
    """Return the `least` or the `greatest` of several sources, as *method* says."""
    operands = _comparable(items, (*path, method), scope)
    if operands is None:
        return None
    choose = tree.minimum if method == "least" else tree.maximum
    extreme = Combination.of(operands, choose)
    limits = extreme.limits
    quantity = evolve(operands[0].quantity, low=limits.low, high=limits.high, step=None)
    return extreme.as_source(quantity, Making(method, tuple(operands)))


def _count(items: Sequence[Plain], path: PathKey, scope: LineScope) -> Source | None:
    """Return how many of several answers are yes."""
    operands = _compile_each(items, path, scope)
    for number, operand in enumerate(operands):
        if operand is not None and operand.quantity.unit is not Unit.YES_NO:
            unit = operand.quantity.unit.value
            scope.problems.add(WRONG_UNIT, (*path, number), found=unit, wanted=Unit.YES_NO.value)
            return None
    answers = [operand for operand in operands if operand is not None]
    if len(answers) < len(operands):
        return None
    node = tree.add(*(answer.node for answer in answers))  # yes is 1, and no is 0
    quantity = Quantity(Unit.COUNT, low=0, high=len(answers))
    return Source(node, quantity, making=Making("count", tuple(answers)))


def _trimmed_mean(
    method: str, items: Sequence[Plain], path: PathKey, scope: LineScope, *, pairs: int
) -> Source | None:
    """Return the mean of sources without so many *pairs* of their greatest and least values.

    Values are dropped by minima and maxima, so that the directions and limits of the mean stay proved.
    """
    path = (*path, method)  # `median` or `mean_without_extremes`
    operands = _comparable(items, path, scope)
    if operands is None:
        return None
    nodes = [operand.node for operand in operands]
    # Refuse before building it: each pair takes two passes, and a pass may add a level for each value.
    if max(map(_depth, nodes)) + 2 * len(nodes) * pairs > DEEPEST:
        scope.problems.add(TOO_DEEP, path, key=True)
        return None
    mean = Combination.of(operands, partial(_mean_without, pairs))
    limits = mean.limits
    first = operands[0].quantity
    quantity = Quantity(first.unit, limits.low, limits.high, decimals=None, names=first.names)
    return mean.as_source(quantity, Making(method, tuple(operands)))


def _mean_without(pairs: int, *values: Node) -> Node:
    """Return the formula for the mean of *values* without so many *pairs* of the greatest and the least."""
    interned: dict[Node, Node] = {}  # equal formulas become one object, which compares at once
    nodes = [interned.setdefault(value, value) for value in values]
    for _ in range(pairs):
        # As in a bubble sort, one pass carries the greatest value to the end and drops it, and one the least.
        for keep, carry in ((tree.minimum, tree.maximum), (tree.maximum, tree.minimum)):
            extreme, rest = nodes[0], []
            for node in nodes[1:]:
                kept, carried = keep(extreme, node), carry(extreme, node)
                rest.append(interned.setdefault(kept, kept))
                extreme = interned.setdefault(carried, carried)
            nodes = rest
    return tree.apply(Op.DIVIDE, tree.add(*nodes), tree.constant(len(nodes)))


def _weighted_sum(
    method: str,
    operands: Sequence[Source | None],
    factors: Sequence[Fraction | None],
    path: PathKey,
    scope: LineScope,
) -> Source | None:
    """Return the weighted `sum` or `mean` of sources in one unit of measure; None if one of them or a factor failed.

    Dates whose weights add up to 0, as in `{done: 1, due: -1}`, give a number of days, which is never negative.
    Otherwise their weights must add up to 1, which gives a date.
    """
    terms = [operand for operand in operands if operand is not None]
    weights = [factor for factor in factors if factor is not None]
    if len(terms) < len(operands) or len(weights) < len(factors):
        return None
    if not _check_same_unit(terms, path, scope):
        return None
    weights = meant_factors(weights)
    total = Combination.of(terms, partial(weighted_sum, weights))
    limits = total.limits
    first = terms[0].quantity
    if first.unit is Unit.DATE and sum(weights) == 0:
        node = tree.maximum(total.node, tree.constant(0))
        is_whole = all(weight.denominator == 1 for weight in weights)
        days = Quantity(Unit.DAY, 0, limits.high, decimals=0 if is_whole else None)
        return Source(node, days, making=Making("days", tuple(terms), tuple(weights)))
    if first.unit is Unit.DATE and sum(weights) != 1:
        scope.problems.add(SUM_OF_DATES, path)
        return None
    quantity = Quantity(first.unit, limits.low, limits.high, decimals=None, names=first.names)
    return total.as_source(quantity, Making(method, tuple(terms), tuple(weights)))


def _check_same_unit(operands: Sequence[Source], path: PathKey, scope: LineScope) -> bool:
    """Say whether *operands* have one unit of measure and the same levels; if not, the problem is added."""
    if len({operand.quantity.unit for operand in operands}) > 1:
        names = [operand.quantity.name for operand in operands]
        units = Text.each(lambda language: ", ".join(sorted(name.in_(language) for name in names)))
        scope.problems.add(MIXED_UNITS, path, units=units)
        return False
    # Levels count by their position, so different lists of levels would be mixed up.
    level_lists = list(dict.fromkeys(operand.quantity.names for operand in operands))
    if len(level_lists) > 1:
        first, second = (", ".join(levels) for levels in level_lists[:2])
        scope.problems.add(WRONG_LEVELS, path, found=first, wanted=second)
    return len(level_lists) == 1


def _ratio(value: Any, path: PathKey, scope: LineScope) -> Source | None:
    """Return a ratio in per cent, and add it to the ratios of *scope*.

    It is written as `{ratio: {of: solved, to: cases, if_zero: 100}, low: 0, high: 100}`, perhaps with `capped: true`.
    """
    problems = scope.problems
    ratio, ratio_path = value["ratio"], (*path, "ratio")
    low = problems.number(value["low"], (*path, "low"))
    high = problems.number(value["high"], (*path, "high"))
    part = compile_source(ratio["of"], (*ratio_path, "of"), scope)
    whole = compile_source(ratio["to"], (*ratio_path, "to"), scope)
    if_zero = problems.number(ratio["if_zero"], (*ratio_path, "if_zero"))
    if part is None or whole is None or if_zero is None or low is None or high is None:
        return None
    if low > high:
        problems.add(LOW_ABOVE_HIGH, path)
        return None
    if not _check_same_unit([part, whole], ratio_path, scope):
        return None
    quantity = Quantity(Unit.PERCENT, low=low, high=high, decimals=None)
    is_capped = "capped" in value and problems.amount(
        _text(value["capped"]), SWITCH, (*path, "capped")
    )
    share = _share(part, whole, if_zero, quantity)
    if is_capped:  # a result beyond `low` or `high` then counts as that limit, and is not refused
        share = evolve(share, is_capped=True)
    scope.ratios.append(share)  # so that reports are checked against its limits, even inside a sum
    return share


def _text(value: Plain) -> str:
    return value.text if isinstance(value, Scalar) else "…"


def _bloc_aggregate(
    aggregate: str, figure: Plain, path: PathKey, scope: LineScope
) -> Source | None:
    """Return an aggregate of a figure over all units, written as `{bloc: maximum, of: revenue}`."""
    if aggregate not in AGGREGATES:
        scope.problems.add_unknown_name(
            UNKNOWN_CHOICE, (*path, "bloc"), word=aggregate, words=AGGREGATES
        )
        return None
    path = (*path, "of")
    indicator = scope.indicator
    if (
        indicator is not None
        and figure == indicator.figure
        and aggregate == BEST_AGGREGATE[indicator.better]
    ):
        # This is the best result in the criterion's own indicator. A unit without work, such as one with 100 %
        # of no cases, must not set it, and so counts with the worst value.
        source = _compile_apart(figure, path, scope)
        if source is None:
            return None
        adjusted = worst_if_no_work(source, indicator.better)
        if adjusted != source:
            return aggregate_of_figure(aggregate, adjusted, path, scope)

    # In any other case, the units' figures count as they are.
    if not isinstance(figure, Scalar):  # a computation, not the id of a measure
        source = _compile_apart(figure, path, scope)
        return None if source is None else aggregate_of_figure(aggregate, source, path, scope)
    if figure.text in scope.jurors:  # a juror may be absent, so the mark counts only within a jury
        scope.problems.add(LONE_JUROR, path, measure=figure.text)
    return aggregate_of_measure(aggregate, figure.text, path, scope)


def _compile_apart(figure: Plain, path: PathKey, scope: LineScope) -> Source | None:
    """Compile a figure that becomes a measure of its own, so that its ratios do not join the source around it."""
    return compile_source(figure, path, evolve(scope, ratios=[]))
