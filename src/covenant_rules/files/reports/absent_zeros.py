"""Units that get nothing for a missing figure, where a reported 0 would be the best of all."""

from __future__ import annotations

from collections.abc import Callable, Container, Iterable, Iterator, Mapping

from covenant_rules.compiled.bloc import Bloc
from covenant_rules.compiled.covenant import Covenant, Criterion, Effect, Line
from covenant_rules.compiled.roster import roster_of
from covenant_rules.compiled.switches import id_at_period
from covenant_rules.formula.direction import Direction, direction
from covenant_rules.formula.quantity import UNITS_IN_WORDS
from covenant_rules.formula.tree import ZERO, Apply, Node, Op, Symbol, rewrite
from covenant_rules.model.terms import Unknown
from covenant_rules.rules.rule import Better
from covenant_rules.scoring._shortcuts.plain_units import plain_units
from covenant_rules.scoring.evidence import UnitEvidence, evidence_of
from covenant_rules.scoring.gaps import live_lines
from covenant_rules.text.diagnostics import Diagnostic, Span, diagnostic
from covenant_rules.text.memo import once_per_value

ABSENT_ZERO = "W529"


def check_absent_zeros(
    bloc: Bloc, locate_unit: Callable[[str], Span | None]
) -> Iterator[Diagnostic]:
    """Name every unit that lacks such a figure; those with a report come before those without."""
    if not best_at_zero(bloc.covenant) and not _may_lose_in_a_slot(bloc):
        return
    registered = roster_of(bloc).registrations
    named: set[tuple[str, str]] = set()
    for stage in reversed(bloc.stages):
        plain = plain_units(bloc, stage)
        for unit in filter(registered.__contains__, {**bloc.at(stage), **registered}):
            if plain is not None and unit in plain.ids:
                continue  # it lacks no figure
            for key in absent_zeros(evidence_of(bloc, stage).of(unit)):
                if (unit, key) not in named:
                    named.add((unit, key))
                    yield diagnostic(ABSENT_ZERO, locate_unit(unit), unit=unit, measure=key)


def _may_lose_in_a_slot(bloc: Bloc) -> bool:
    """Say whether some unit has filled a slot with a line that gives nothing without its figure."""
    fillings = {filling for choice in roster_of(bloc).choices for _, filling in choice}
    return any(_is_lost_without_figure(line) for filling in fillings for line in filling.lines)


def absent_zeros(evidence: UnitEvidence) -> list[str]:
    """Return the figures of `best_at_zero` that count for a unit, and that it lacks."""
    return [
        key
        for key, lines in keys_at_stake(evidence).items()
        if evidence.measure_value(key) is None and is_best_at_zero(key, lines, evidence.covenant)
    ]


def keys_at_stake(evidence: UnitEvidence) -> dict[str, list[str]]:
    """Return the figures that count for a unit and may be best at zero, each with its lines; none was rejected."""
    fillings = evidence.registration.slots.values()
    with_arguments = [line for filling in fillings for line, _ in filling.arguments]
    by_line = best_at_zero(evidence.shared, *with_arguments)
    keys: dict[str, list[str]] = {}
    if by_line:
        for line, period in live_lines(evidence):
            for measure in by_line.get(line.id, ()):
                keys.setdefault(id_at_period(measure, period), []).append(line.id)
    return {key: lines for key, lines in keys.items() if key not in evidence.report.invalid}


def is_best_at_zero(key: str, lines: Iterable[str], signed: Covenant) -> bool:
    """Say whether less of a figure is better in one of *lines*, with the numbers that a unit has *signed*."""
    by_line = best_at_zero(signed)
    return any(key.partition("@")[0] in by_line.get(line, ()) for line in lines)


@once_per_value
def best_at_zero(covenant: Covenant, *with_arguments: str) -> Mapping[str, list[str]]:
    """Return by line the measures of which less is better, and without which the line gives nothing.

    For the lines *with_arguments* it is enough that a unit's own numbers may make less better.
    """
    by_line: dict[str, list[str]] = {}
    for criterion in covenant.criteria:
        for line, name, found in _directions(criterion):
            may_fall = found is Direction.UNKNOWN and line.id in with_arguments
            if (found is Direction.FALLING or may_fall) and _counts_from_zero(name, line, covenant):
                by_line.setdefault(line.id, []).append(name)
    return by_line


@once_per_value
def _directions(criterion: Criterion) -> list[tuple[Line, str, Direction]]:
    """Return each line that gives nothing without a measure, that measure, and how the points move with it."""
    lines = filter(_is_lost_without_figure, criterion.lines)
    return [(line, name, _direction(line, name)) for line in lines for name in line.measures]


def _is_lost_without_figure(line: Line) -> bool:
    return line.when_missing is Unknown.ZERO and line.effect in (Effect.AWARD, Effect.BONUS)


def _direction(line: Line, name: str) -> Direction:
    """Return how the points of a line move with a measure; where that cannot be proved, its rule may declare it."""
    proved = direction(line.formula, name)
    if proved is Direction.UNKNOWN:
        proved = direction(rewrite(line.formula, _as_ceiling), name)
    if proved is Direction.UNKNOWN and line.rule.better is Better.LOWER and len(line.sources) == 1:
        [source] = line.sources.values()
        if direction(source.node, name) is Direction.RISING:
            return Direction.FALLING
    return proved


def _as_ceiling(node: Node) -> Node:
    """Return `count == 0` as `count <= 0`, which is the same condition and has a direction."""
    match node:
        case Apply(Op.EQUAL, (Symbol() as count, limit)) if (
            limit == ZERO and count.quantity.low == 0
        ):
            return Apply(Op.AT_LEAST, (ZERO, count))
    return node


def _counts_from_zero(name: str, line: Line, covenant: Covenant) -> bool:
    measure = covenant.measures.get(name)
    if measure is None or measure.quantity.unit in UNITS_IN_WORDS or measure.quantity.low != 0:
        return False
    # What lowers such a result is the whole of a share, or a plan.
    return not (line.rule.better is Better.HIGHER and len(line.measures) > 1)


def without_other_units(
    warnings: Iterable[Diagnostic], units: Container[str]
) -> tuple[Diagnostic, ...]:
    """Return *warnings* of reports that are only those of *units*, and so cannot show what others lack."""
    return tuple(
        warning
        for warning in warnings
        if warning.code != ABSENT_ZERO or warning.values["unit"].vi in units
    )
