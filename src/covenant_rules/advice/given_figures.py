"""Figures that a unit is given and does not achieve: plans, targets, wholes and those of the period before.

Changing one of them may well earn points, but is no advice.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

from attrs import frozen

from covenant_rules.compiled.computed_figures import computed_figure_lines
from covenant_rules.compiled.covenant import Covenant, Effect, Line
from covenant_rules.compiled.switches import split_variable_name
from covenant_rules.formula import tree
from covenant_rules.formula.quantity import UNITS_IN_WORDS, Unit
from covenant_rules.formula.tree import (
    CONDITIONS,
    Apply,
    Constant,
    Node,
    Op,
    Symbol,
    arrange,
    symbols,
)
from covenant_rules.text.memo import once_per_value

GIVEN_NAMES = ("target", "goal", "plan", "planned", "ceiling", "before")
_QUOTIENTS = (Op.DIVIDE, Op.RATIO)
_COMPARISONS = (Op.AT_LEAST, Op.MORE, Op.EQUAL)


@frozen
class Restrictions:
    """How the measures of some lines may be advised to change.

    Attributes:
        fixed: those that may not change at all.
        never_lower, never_higher: those that may change in one direction only.
        merits: for a whole of one line that is a result of others, the points of those; they must rise with it.
    """

    fixed: frozenset[str]
    never_lower: frozenset[str]
    never_higher: frozenset[str]
    merits: Mapping[str, Node]


def restrictions_of(lines: Sequence[Line], covenant: Covenant) -> Restrictions:
    """Return the restrictions on advice about the measures of *lines*."""
    standards = _standards(covenant)
    wholes: set[str] = set()
    inner_wholes: set[str] = set()
    days: set[str] = set()
    results: dict[str, list[Node]] = defaultdict(list)
    for line in lines:
        pairs = list(_parts_and_wholes(line, covenant))
        # A whole that is itself a part, as those who passed are of those tested, is still an achievement.
        inner = {whole for _, whole in pairs} & {part for part, _ in pairs}
        outer = ({whole for _, whole in pairs} | _divisors(line, standards)) - inner
        outer |= _unknown_sides(line, covenant, standards | outer)
        wholes |= outer
        inner_wholes |= inner
        days |= _compared_days(line)
        for measure in set(line.measures) - outer:
            if line.effect is Effect.PENALTY:
                results[measure].append(tree.subtract(tree.ZERO, line.formula))
            elif line.effect is not Effect.VETO:
                results[measure].append(line.formula)
    return Restrictions(
        fixed=standards | (wholes - results.keys()),
        never_lower=frozenset(inner_wholes),
        never_higher=frozenset(days),
        merits={measure: tree.add(*results[measure]) for measure in wholes & results.keys()},
    )


@once_per_value
def _standards(covenant: Covenant) -> frozenset[str]:
    """Return the measures that say what a unit is held against, in any line of the covenant."""
    standards: set[str] = set()
    lines = list(covenant.lines)
    for line in (*lines, *computed_figure_lines(lines, covenant)):
        settings = _measures(*(node for node in line.bound.values() if isinstance(node, Node)))
        # A target such as "the result of the year, less 5 %" does not make the result a target.
        standards |= settings - _measures(*(source.node for source in line.sources.values()))
        standards.update(_named_as_given(line))
        standards.update(_kinds_of_unit(line))
    return frozenset(standards)


def _named_as_given(line: Line) -> Iterator[str]:
    """Yield the measures that the rule or the covenant calls a plan, a target or a figure of before."""
    others = [source.node for name, source in line.sources.items() if not _is_given_name(name)]
    for name, source in line.sources.items():
        if others and _is_given_name(name):
            yield from _measures(source.node) - _measures(*others)
    figures = [symbol for symbol in symbols(line.formula) if symbol.name in line.measures]
    result_units = {figure.quantity.unit for figure in figures if not _is_given_name(figure.name)}
    for symbol in figures:
        if _is_given_name(symbol.name) and symbol.quantity.unit in result_units - {Unit.YES_NO}:
            yield symbol.name


def _is_given_name(name: str) -> bool:
    return name.replace(".", "_").rpartition("_")[2] in GIVEN_NAMES


def _kinds_of_unit(line: Line) -> Iterator[str]:
    """Yield the answers that choose a threshold, such as "is a mountain commune"."""
    for node in arrange([line.formula]):
        match node:
            case Apply(op, (one, other, *_)) if op in (*_COMPARISONS, Op.SUBTRACT, Op.STEPS):
                if _has_amounts(one) and not _has_amounts(other):
                    yield from _measures(other)
                elif _has_amounts(other) and not _has_amounts(one) and op in _COMPARISONS:
                    yield from _measures(one)
            case Apply(Op.WHEN, (choice, Apply(first) as then, Apply(second) as otherwise)):
                is_choice_of_tests = first in CONDITIONS and second in CONDITIONS
                if (
                    is_choice_of_tests
                    and _has_amounts(then, otherwise)
                    and not _has_amounts(choice)
                ):
                    yield from _measures(choice)


def _has_amounts(*nodes: Node) -> bool:
    units = {symbol.quantity.unit for symbol in symbols(*nodes)}
    return Unit.DATE in units or not units.issubset(UNITS_IN_WORDS)


def _divisors(line: Line, standards: frozenset[str]) -> set[str]:
    """Return the measures by which a line divides a result. `late` in `on_time / (on_time + late)` is none."""
    wholes: set[str] = set()
    for node in arrange([line.formula]):
        if isinstance(node, Apply) and node.op in _QUOTIENTS:
            divisors = _measures(node.args[1])
            if _measures(node.args[0]) - divisors - standards:
                wholes |= divisors
        elif isinstance(node, Apply) and node.op in _COMPARISONS:
            # `100 * done < 93 * due` is a per cent of `due`, written without a division.
            for part, whole in (node.args, node.args[::-1]):
                is_per_cent = _is_hundredfold(part) and not _is_hundredfold(whole)
                if is_per_cent and _measures(part) - _measures(whole) - standards:
                    wholes |= _measures(whole)
    return wholes


def _unknown_sides(line: Line, covenant: Covenant, given: frozenset[str]) -> set[str]:
    """Return the measures of each difference that has no *given* side: either may be the start of the year."""
    unknown: set[str] = set()
    for node in arrange([line.formula]):
        added, taken = _sides(node)
        if added <= given or taken <= given:
            continue
        both = added | taken
        parts = {pair.part for pair in covenant.parts if pair.whole in both}
        # In "received less resolved" the declared part is the achievement.
        if parts.isdisjoint(added) or parts.isdisjoint(taken):
            both -= parts
        unknown |= both
    return unknown - _compared_days(line)


def _sides(node: Node) -> tuple[set[str], set[str]]:
    """Return the measures that a difference of figures adds, and those that it takes away."""
    match node:
        case Apply(Op.SUBTRACT, (Symbol() as first, Symbol() as second)):
            return _measures(first), _measures(second)
        case Apply(Op.ADD, terms):
            added = [term for term in terms if not _is_taken_away(term)]
            return _measures(*added), _measures(*filter(_is_taken_away, terms))
    return set(), set()


def _is_taken_away(term: Node) -> bool:
    factors = term.args if isinstance(term, Apply) and term.op is Op.MULTIPLY else ()
    return any(isinstance(factor, Constant) and factor.value < 0 for factor in factors)


def _is_hundredfold(node: Node) -> bool:
    return isinstance(node, Apply) and node.op is Op.MULTIPLY and tree.constant(100) in node.args


def _parts_and_wholes(line: Line, covenant: Covenant) -> Iterator[tuple[str, str]]:
    """Yield the declared parts that a line holds against their wholes."""
    pairs = [pair for pair in covenant.parts if {pair.part, pair.whole} <= set(line.measures)]
    if not pairs:
        return
    for node in arrange([line.formula]):
        if not isinstance(node, Apply) or node.op not in (*_COMPARISONS, *_QUOTIENTS):
            continue
        first = _measures(node.args[0])
        second = _measures(node.args[1])
        for pair in pairs:
            sides = ((first, second), (second, first))
            if any(pair.part in one and pair.whole in other - one for one, other in sides):
                yield pair.part, pair.whole


def _compared_days(line: Line) -> set[str]:
    """Return the dates of a line that has several; the one that is better when later is the deadline."""
    days = {symbol.name for symbol in symbols(line.formula) if symbol.quantity.unit is Unit.DATE}
    return days if len(days) > 1 else set()


def _measures(*nodes: Node) -> set[str]:
    return {
        symbol.name for symbol in symbols(*nodes) if split_variable_name(symbol.name)[0] is None
    }
