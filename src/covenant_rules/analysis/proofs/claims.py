"""Which way the rules of a covenant call a figure better."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from enum import StrEnum

from attrs import frozen

from covenant_rules.analysis.proofs.best_values import Best, best_values, other_figures
from covenant_rules.analysis.proofs.reports import measures_of
from covenant_rules.compiled.covenant import Covenant, Effect, Line, Source
from covenant_rules.compiled.switches import split_variable_name
from covenant_rules.formula import tree
from covenant_rules.formula.direction import Direction, directions
from covenant_rules.formula.quantity import Unit
from covenant_rules.formula.ranges import ranges
from covenant_rules.formula.tree import ONE, ZERO, Apply, Node, Op, Symbol, rewrite, symbols
from covenant_rules.rules.rule import Better

SIGNS = {Better.HIGHER: 1, Better.LOWER: -1}
_ONE_WAY = (Direction.RISING, Direction.FALLING)

Moves = Mapping[Node, Mapping[str, Direction]]


class NoDirection(StrEnum):
    """Why a line calls neither more nor less of a figure better; the likeliest slip comes first."""

    MIDDLE = "middle"
    BOTH_ENDS = "both_ends"
    VARYING = "varying"
    CONTEXT = "context"
    SETS_BAR = "sets_bar"
    LEVELS = "levels"
    COMPARED = "compared"  # it counts only through the bloc's mean, a rank or the like
    DIVISOR_AND_RESULT = "divisor_and_result"
    DIVISOR = "divisor"


@frozen
class Claim:
    """What one line says of a figure.

    Attributes:
        sign: 1 if more is better, -1 if less is, 0 if neither.
        is_yardstick: whether other figures are measured against it, such as a whole. They may then lose by it.
        reason: why the sign is 0.
        is_tentative: whether any line may dispute it. The figure may be a plan, whose ambition a bonus rewards.
        is_sampled: whether the sign was found at sample values of other figures or targets.
        is_guessed: whether the sign was sampled beside another figure, which may be the line's real result.
        is_beside_result: whether the sign was sampled although the rule states another figure as its result.
    """

    sign: int
    is_award: bool
    is_yardstick: bool = False
    reason: NoDirection | None = None
    is_tentative: bool = False
    is_sampled: bool = False
    is_guessed: bool = False
    is_beside_result: bool = False


def claimed_direction(claims: Iterable[Claim]) -> Better | None:
    """Return what some lines call better: their awards decide, and only where those are silent the others."""
    claims = list(claims)
    if any(claim.is_yardstick for claim in claims):
        return None
    deciding = [claim for claim in claims if claim.is_award and claim.sign]
    if all(claim.is_tentative for claim in deciding):
        deciding = claims
    signs = {claim.sign for claim in deciding} - {0}
    if len(signs) != 1:
        return None
    return Better.HIGHER if signs == {1} else Better.LOWER


def is_refutable(claims: Iterable[Claim]) -> bool:
    """Say whether a loss in a figure is a flaw. Beside a stated result, the figure may be a baseline or a workload."""
    return not any(claim.is_beside_result for claim in claims)


def claims_of(line: Line, covenant: Covenant) -> dict[str, Claim]:
    """Return the claim of *line* on each figure that bears on its points."""
    if line.effect is Effect.VETO:
        return {}
    sources = [source.node for source in line.sources.values()]
    moves = directions(ranges([line.formula, *sources]))
    wholes = _wholes_in([line.formula, *sources])
    if sources and _stated_sign(line):  # such a rule may divide by its result, as in plan ÷ result
        wholes -= moves[sources[0]].keys() - _wholes_in(sources)

    claims = dict.fromkeys(measures_of(line, covenant), _yardstick(line, NoDirection.COMPARED))
    for figure in line.measures:
        if figure not in wholes:
            claims[figure] = _claim(line, figure, moves, covenant)
        elif _has_own_threshold(line.formula, figure):
            claims[figure] = _yardstick(line, NoDirection.DIVISOR_AND_RESULT)
        else:
            claims[figure] = _yardstick(line, NoDirection.DIVISOR)
    return claims


def _yardstick(line: Line, reason: NoDirection) -> Claim:
    return Claim(0, line.effect is Effect.AWARD, is_yardstick=True, reason=reason)


def _wholes_in(formulas: Sequence[Node]) -> set[str]:
    """Return the figures by which *formulas* divide another figure; `10 / days` has none."""
    wholes: set[str] = set()
    for node in tree.arrange(formulas):
        if isinstance(node, Apply) and node.op in (Op.DIVIDE, Op.RATIO):
            divisors = _figures_in(node.args[1])
            if _figures_in(node.args[0]) - divisors:
                wholes |= divisors
    return wholes


def _has_own_threshold(formula: Node, figure: str) -> bool:
    """Say whether a table or a test looks at *figure* alone, other than to guard a division."""
    for node in tree.arrange([formula]):
        if not isinstance(node, Apply) or node.op not in (Op.TABLE, Op.AT_LEAST, Op.MORE, Op.EQUAL):
            continue
        has_limit = any(not _figures_in(arg) and arg not in (ZERO, ONE) for arg in node.args)
        if (has_limit or node.op is Op.TABLE) and {figure} in map(_figures_in, node.args):
            return True
    return False


def _figures_in(formula: Node) -> set[str]:
    return {
        symbol.name for symbol in symbols(formula) if split_variable_name(symbol.name)[0] is None
    }


def _stated_sign(line: Line) -> int:
    """Return 1 or -1 if *line* states that more or less of its first evidence is better, else 0."""
    stated: object = line.rule.better
    # In a penalty this setting names the side that is counted, such as the steps under a target.
    if stated is None and line.effect is not Effect.PENALTY:
        stated = line.bound.get("better")
    return SIGNS[Better(str(stated))] if stated in tuple(Better) else 0


def _claim(line: Line, figure: str, moves: Moves, covenant: Covenant) -> Claim:
    """Return what *line* states of a figure that is no whole, or else what its points show."""
    is_award = line.effect is Effect.AWARD
    sources = [moves[source.node].get(figure) for source in line.sources.values()]
    is_first_alone = bool(sources) and sources[0] in _ONE_WAY and not any(sources[1:])
    if is_first_alone and _stated_sign(line):
        into_first = 1 if sources[0] is Direction.RISING else -1
        return Claim(into_first * _stated_sign(line), is_award)

    gain = -1 if line.effect is Effect.PENALTY else 1
    move = moves[line.formula][figure]
    if move in _ONE_WAY:
        return Claim(gain if move is Direction.RISING else -gain, is_award)

    formula, evidence, into_evidence = _by_evidence(line, figure, moves, covenant)
    if move is Direction.STEADY:
        reason = NoDirection.BOTH_ENDS
    elif evidence.quantity.unit is Unit.LEVEL:  # levels may be mere kinds, in any order
        reason = NoDirection.LEVELS
    else:
        gained = tree.multiply(tree.constant(gain), formula)
        best = best_values(gained, evidence, is_first=is_first_alone)
        if best in (Best.HIGHEST, Best.LOWEST):
            sign = into_evidence if best is Best.HIGHEST else -into_evidence
            return Claim(
                sign,
                is_award,
                is_tentative=not is_first_alone,
                is_sampled=len(symbols(formula)) > 1,
                is_guessed=bool(other_figures(formula, evidence)),
                is_beside_result=bool(_stated_sign(line)) and sources[0] is None,
            )
        reason = NoDirection[best.name]
    is_whole = any(figure in _declared_wholes(part, covenant) for part in line.measures)
    if is_whole and not is_first_alone and not _has_own_threshold(line.formula, figure):
        return _yardstick(line, NoDirection.DIVISOR)
    if reason is NoDirection.BOTH_ENDS or (is_first_alone and len(sources) == 1):
        return Claim(0, is_award, reason=reason)  # other lines may still give it a direction
    return _yardstick(line, reason)


def _by_evidence(
    line: Line, figure: str, moves: Moves, covenant: Covenant
) -> tuple[Node, Symbol, int]:
    """Return the formula of *line*, the symbol in it that moves with *figure*, and 1 or -1 for which way.

    A computed source, such as a rate, becomes one symbol if the figure counts through it alone.
    """
    named = {symbol.name: symbol for symbol in symbols(line.formula)}
    wholes = [named[name] for name in _declared_wholes(figure, covenant) if name in named]
    for source in line.sources.values():
        move = moves[source.node].get(figure)
        if move in _ONE_WAY:
            evidence = Symbol("", source.quantity)
            formula = _with_symbol(line.formula, source, evidence)
            if wholes and source.node == named[figure]:
                # A part above its whole is not examined, so its points say nothing.
                formula = tree.substitute(formula, {"": tree.minimum(evidence, *wholes)})
            if figure not in {symbol.name for symbol in symbols(formula)}:
                return formula, evidence, 1 if move is Direction.RISING else -1
    return line.formula, named[figure], 1


def _declared_wholes(figure: str, covenant: Covenant) -> list[str]:
    return [pair.whole for pair in covenant.parts if pair.part == figure]


def _with_symbol(formula: Node, source: Source, symbol: Symbol) -> Node:
    return rewrite(formula, lambda node: symbol if node in (source.clamped, source.node) else node)
