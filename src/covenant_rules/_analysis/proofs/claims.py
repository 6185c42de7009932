"""Finds out, for each line of a covenant, whether more or less of a figure is meant to be better.

A line's *sources* are the inputs of its rule, each a figure or a formula over figures. The first is usually the
result, and a rule may state which way that is better. A *whole* is a figure by which another is divided.
A *yardstick* is a figure, such as a whole, against which others are measured, so that no direction is asked of it.
`Moves` tell for each formula and figure whether the formula is proved to rise or to fall with the figure.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from enum import StrEnum

from attrs import frozen

from covenant_rules._analysis.proofs.best_values import Best, best_values, other_figures
from covenant_rules._engine.compiled.covenant import (
    Covenant,
    Effect,
    Line,
    Source,
    measures_needed_by,
)
from covenant_rules._engine.compiled.switches import measures_in
from covenant_rules._engine.compiled.unscored import is_for_information
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.direction import Direction, directions
from covenant_rules._engine.formula.quantity import Unit
from covenant_rules._engine.formula.ranges import ranges
from covenant_rules._engine.formula.tree import ONE, ZERO, Apply, Node, Op, Symbol, rewrite, symbols
from covenant_rules._engine.rules.rule import Better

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
        is_guessed: whether the sign was only found at sample values of other figures or targets.
        is_guessed_beside_figure: whether those include a figure, which may be the line's real result.
    """

    sign: int
    is_award: bool
    is_yardstick: bool = False
    reason: NoDirection | None = None
    is_tentative: bool = False
    is_guessed: bool = False
    is_guessed_beside_figure: bool = False


def claimed_direction(claims: Iterable[Claim]) -> Better | None:
    """Return which way some lines call a figure better; None if they disagree, or one takes it as a yardstick.

    The claims of scoring lines (`is_award`) decide. Bonuses and penalties count too only if those have none, or only
    tentative ones, which come from sampling a figure that is not the rule's result, such as a plan.
    """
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


def claims_of(line: Line, covenant: Covenant) -> dict[str, Claim]:
    """Return, for each figure that bears on the points of *line*, whether the line calls more or less of it better.

    A figure by which another is divided gets no direction, since it is what the other is measured against.
    """
    if line.effect is Effect.VETO or is_for_information(line):  # it changes no points
        return {}
    sources = [source.node for source in line.sources.values()]
    moves = directions(ranges([line.formula, *sources]))
    wholes = wholes_in([line.formula, *sources])
    if sources and _stated_sign(line):
        # A stated result is no whole even if the rule divides by it, as in plan ÷ result.
        # But if that result is the rate `done / received`, then `received` stays one.
        divisors_within_sources = wholes_in(sources)
        stated_results = measures_in(sources[0]) - divisors_within_sources
        wholes -= stated_results

    # A figure that only feeds the bloc's mean or the like keeps this claim. Those read directly get their own below.
    direct_and_compared = measures_needed_by(line.formula, covenant)
    claims = dict.fromkeys(direct_and_compared, _yardstick(line, NoDirection.COMPARED))
    for figure in line.measures:
        if figure not in wholes:
            claims[figure] = _claim(line, figure, moves, covenant)
        elif _has_own_threshold(line.formula, figure):  # a divisor that is also judged by itself
            claims[figure] = _yardstick(line, NoDirection.DIVISOR_AND_RESULT)
        else:
            claims[figure] = _yardstick(line, NoDirection.DIVISOR)
    return claims


def _yardstick(line: Line, reason: NoDirection) -> Claim:
    return Claim(0, line.effect is Effect.AWARD, is_yardstick=True, reason=reason)


def wholes_in(formulas: Sequence[Node]) -> set[str]:
    """Return the figures by which *formulas* divide another figure; `10 / days` has none."""
    wholes: set[str] = set()
    for node in tree.arrange(formulas):
        if isinstance(node, Apply) and node.op in (Op.DIVIDE, Op.RATIO):
            divisors = measures_in(node.args[1])  # the arguments begin with dividend and divisor
            if measures_in(node.args[0]) - divisors:
                wholes |= divisors
    return wholes


def _has_own_threshold(formula: Node, figure: str) -> bool:
    """Say whether a table or a test looks at *figure* alone, other than to guard a division."""
    for node in tree.arrange([formula]):
        if not isinstance(node, Apply) or node.op not in (Op.TABLE, Op.AT_LEAST, Op.MORE, Op.EQUAL):
            continue
        # `received >= 50` has a limit, but `received > 0` and `received >= 1` only guard a division.
        has_limit = any(not measures_in(arg) and arg not in (ZERO, ONE) for arg in node.args)
        is_alone_on_a_side = any(measures_in(arg) == {figure} for arg in node.args)
        if (has_limit or node.op is Op.TABLE) and is_alone_on_a_side:
            return True
    return False


def _stated_sign(line: Line) -> int:
    """Return 1 or -1 if the rule or a setting of *line* says that more or less of its first source is better, or 0."""
    stated: object = line.rule.better
    # A rule may leave it to the line's setting `better`. But in a penalty that setting only names the side
    # that is counted, such as the steps under a target.
    if stated is None and line.effect is not Effect.PENALTY:
        stated = line.bound.get("better")
    return SIGNS[Better(str(stated))] if stated in tuple(Better) else 0


def _claim(line: Line, figure: str, moves: Moves, covenant: Covenant) -> Claim:
    """Return the claim of *line* on a figure by which it does not divide.

    The direction is, in this order, the one that the rule states, the one that is proved of the formula, or the one
    that sample values show. Failing all three, the claim gives the reason.
    """
    is_award = line.effect is Effect.AWARD
    result_sign = _sign_through_first_source(line, figure, moves)
    if result_sign and _stated_sign(line):  # the figure inherits what the rule states of its result
        return Claim(result_sign * _stated_sign(line), is_award)

    move = moves[line.formula][figure]
    if move in _ONE_WAY:
        formula_sign = 1 if move is Direction.RISING else -1
        return Claim(formula_sign * _effect_sign(line), is_award)
    if move is Direction.STEADY:  # all values earn the same, so both ends are best
        reason = NoDirection.BOTH_ENDS
        return _undirected_claim(line, figure, reason, covenant, is_result=bool(result_sign))
    return _sampled_claim(line, figure, moves, covenant)


def _effect_sign(line: Line) -> int:
    """Return -1 for a penalty, of which a greater amount is worse, and else 1."""
    return -1 if line.effect is Effect.PENALTY else 1


def _sign_through_first_source(line: Line, figure: str, moves: Moves) -> int:
    """Return 1 or -1 if *figure* raises or lowers the rule's first input, and feeds no other; else 0."""
    # None stands for a source that does not read the figure.
    source_moves = [moves[source.node].get(figure) for source in line.sources.values()]
    if not source_moves or source_moves[0] not in _ONE_WAY or any(source_moves[1:]):
        return 0
    return 1 if source_moves[0] is Direction.RISING else -1


def _sampled_claim(line: Line, figure: str, moves: Moves, covenant: Covenant) -> Claim:
    """Return the claim on *figure* that sample values show: a direction if one end of its range earns the most."""
    is_result = _sign_through_first_source(line, figure, moves) != 0
    # What is varied is the figure, or an input computed from it; the sign is -1 if that falls as the figure rises.
    formula, varied, sign_of_varied = _formula_to_sample(line, figure, moves, covenant)
    if varied.quantity.unit is Unit.LEVEL:  # levels may be mere kinds, in any order
        return _undirected_claim(line, figure, NoDirection.LEVELS, covenant, is_result=is_result)
    gained = tree.multiply(tree.constant(_effect_sign(line)), formula)
    best = best_values(gained, varied, is_first=is_result)
    if best not in (Best.HIGHEST, Best.LOWEST):
        reason = NoDirection[best.name]  # the other members of `Best` have namesakes there
        return _undirected_claim(line, figure, reason, covenant, is_result=is_result)

    # Samples prove nothing, so the claim records each ground for doubting it.
    return Claim(
        sign=sign_of_varied if best is Best.HIGHEST else -sign_of_varied,
        is_award=line.effect is Effect.AWARD,
        is_tentative=not is_result,  # it may be a plan, say, and so other lines may dispute this
        # Other values of the remaining symbols might have shown another direction.
        is_guessed=len(symbols(formula)) > 1,
        # Another figure may be the line's real result.
        is_guessed_beside_figure=bool(other_figures(formula, varied)),
    )


def _undirected_claim(
    line: Line, figure: str, reason: NoDirection, covenant: Covenant, *, is_result: bool
) -> Claim:
    """Return the claim on a figure of which *line* calls neither more nor less better.

    Mostly the figure is then a yardstick: other figures are measured against it, so no line may give it a direction.
    *is_result* says that it counts only through the rule's first input, and so is taken for what the line scores.
    """
    # `100 * done >= 90 * received` has no division, but a declared whole such as `received` is a divisor in effect.
    is_declared_whole = any(figure in _declared_wholes(part, covenant) for part in line.measures)
    if is_declared_whole and not is_result and not _has_own_threshold(line.formula, figure):
        return _yardstick(line, NoDirection.DIVISOR)
    # The figure is no yardstick if both its ends earn the same, or if it is the rule's only input, as in a table
    # whose middle band earns the most. Other lines may then give it a direction.
    is_only_input = is_result and len(line.sources) == 1
    if reason is NoDirection.BOTH_ENDS or is_only_input:
        return Claim(sign=0, is_award=line.effect is Effect.AWARD, reason=reason)
    return _yardstick(line, reason)


def _formula_to_sample(
    line: Line, figure: str, moves: Moves, covenant: Covenant
) -> tuple[Node, Symbol, int]:
    """Return the formula of *line*, the symbol to vary in it, and 1 or -1 as that symbol rises or falls with *figure*.

    If the figure counts only through one input of the rule, such as the rate `done / received`, that input is
    replaced by a nameless symbol, so that it can be varied directly. Otherwise the figure itself is varied.
    """
    figure_symbol = {symbol.name: symbol for symbol in symbols(line.formula)}[figure]
    for source in line.sources.values():
        move = moves[source.node].get(figure)
        if move not in _ONE_WAY:
            continue
        stand_in = Symbol("", source.quantity)
        formula = _with_symbol(line.formula, source, stand_in)
        if source.node == figure_symbol:
            # No report has a part above its whole, so no sample may.
            formula = _capped_at(formula, stand_in, _whole_symbols(line, figure, covenant))
        counts_only_through_source = figure not in {symbol.name for symbol in symbols(formula)}
        if counts_only_through_source:
            return formula, stand_in, 1 if move is Direction.RISING else -1
    return line.formula, figure_symbol, 1


def _whole_symbols(line: Line, figure: str, covenant: Covenant) -> list[Symbol]:
    """Return the declared wholes of *figure* that *line* reads."""
    by_name = {symbol.name: symbol for symbol in symbols(line.formula)}
    return [by_name[name] for name in _declared_wholes(figure, covenant) if name in by_name]


def _capped_at(formula: Node, symbol: Symbol, caps: Sequence[Symbol]) -> Node:
    """Return *formula* with the least of *symbol* and the *caps* in place of *symbol*."""
    return tree.substitute(formula, {symbol.name: tree.minimum(symbol, *caps)}) if caps else formula


def _declared_wholes(figure: str, covenant: Covenant) -> list[str]:
    return [pair.whole for pair in covenant.parts if pair.part == figure]


def _with_symbol(formula: Node, source: Source, symbol: Symbol) -> Node:
    return rewrite(formula, lambda node: symbol if node in (source.clamped, source.node) else node)
