"""Which way the rules of a covenant call a figure better."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from attrs import frozen

from covenant_rules.analysis.proofs.reports import measures_of
from covenant_rules.analysis.proofs.space import thresholds_in
from covenant_rules.compiled.covenant import Covenant, Effect, Line
from covenant_rules.formula.direction import Direction, directions
from covenant_rules.formula.quantity import Unit
from covenant_rules.formula.ranges import ranges
from covenant_rules.formula.tree import Apply, Calculation, Node, Op, Symbol, rewrite, symbols
from covenant_rules.rules.indicators import TARGET_RATIO
from covenant_rules.rules.rule import Better

SIGNS = {Better.HIGHER: 1, Better.LOWER: -1}
_ONE_WAY = (Direction.RISING, Direction.FALLING)


@frozen
class Claim:
    """What one line says of a figure.

    Attributes:
        sign: 1 if more is better, -1 if less is, 0 if neither.
        is_yardstick: whether other figures are measured against it, such as a whole. They may then lose by it.
    """

    sign: int
    is_award: bool
    is_yardstick: bool = False


def better_of(claims: Iterable[Claim]) -> Better | None:
    """Return what some lines call better: their awards decide, and only where those are silent the others."""
    claims = list(claims)
    if any(claim.is_yardstick for claim in claims):
        return None
    signs = {claim.sign for claim in claims if claim.is_award} - {0}
    signs = signs or {claim.sign for claim in claims} - {0}
    if len(signs) != 1:
        return None
    return Better.HIGHER if signs == {1} else Better.LOWER


def claims_of(line: Line, covenant: Covenant) -> dict[str, Claim]:
    """Return the claim of *line* on each figure that bears on its points."""
    if line.effect is Effect.VETO:
        return {}
    is_award = line.effect is Effect.AWARD
    sources = [source.node for source in line.sources.values()]
    limits = ranges([line.formula, *sources])
    moves = directions(limits)
    wholes = _divisors(limits)
    if line.rule.id == TARGET_RATIO:  # it divides by its result, which is no whole for that
        result = line.sources["actual"].node
        wholes -= moves[result].keys() - _divisors(ranges([result]))

    yardstick = Claim(0, is_award, is_yardstick=True)
    claims = dict.fromkeys(measures_of(line, covenant), yardstick)
    for figure in line.measures:
        sign = None if figure in wholes else _sign(line, figure, moves)
        claims[figure] = yardstick if sign is None else Claim(sign, is_award)
    return claims


def _divisors(nodes: Iterable[Node]) -> set[str]:
    """Return the figures by which any of *nodes* divides."""
    quotients = (node for node in nodes if isinstance(node, Apply))
    divisors = symbols(*(node.args[1] for node in quotients if node.op in (Op.DIVIDE, Op.RATIO)))
    return {symbol.name for symbol in divisors}


def _sign(line: Line, figure: str, moves: Mapping[Node, Mapping[str, Direction]]) -> int | None:
    """Return which way *line* calls *figure* better, 0 for neither, or None if that depends on other figures."""
    sources = [moves[source.node].get(figure) for source in line.sources.values()]
    is_first_alone = bool(sources) and sources[0] in _ONE_WAY and not any(sources[1:])
    into_first: int = sources[0].value if sources and sources[0] and is_first_alone else 0

    declared: object = line.rule.better
    # In a penalty this setting names the side that is counted, such as the steps under a target.
    if declared is None and line.effect is not Effect.PENALTY:
        declared = line.bound.get("better")
    if is_first_alone and declared in tuple(Better):
        return into_first * SIGNS[Better(str(declared))]

    gain = -1 if line.effect is Effect.PENALTY else 1
    move = moves[line.formula][figure]
    if move is not Direction.UNKNOWN:
        return gain * int(move.value)
    if is_first_alone and len(sources) == 1:
        return into_first * _best_end(line, gain)
    return None


def _best_end(line: Line, gain: int) -> int:
    """Return 1 or -1 if a line of one evidence gives its best at the upper or the lower end alone, else 0."""
    (source,) = line.sources.values()
    evidence = Symbol("", source.quantity)
    held = (source.clamped, source.node)
    formula = rewrite(line.formula, lambda node: evidence if node in held else node)
    # Levels may be mere kinds, in any order.
    if symbols(formula) != (evidence,) or source.quantity.unit is Unit.LEVEL:
        return 0
    calculation = Calculation.of([formula])
    values = source.quantity.probes(thresholds_in(formula))
    points = [gain * calculation({"": value})[0] for value in values]
    return int(points[-1] == max(points)) - int(points[0] == max(points))
