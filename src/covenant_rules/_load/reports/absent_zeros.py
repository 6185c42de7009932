"""Warn of a unit that gets no points for a missing figure, although a reported 0 would earn the most.

A unit without late reports may well leave that cell blank. Such a measure is *best at zero*: it counts from 0, less
is better, and its line gives nothing without it.
"""

from __future__ import annotations

from collections.abc import Callable, Container, Iterable, Iterator, Mapping

from covenant_rules._common.diagnostics import Diagnostic, Span, diagnostic
from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.covenant import Covenant, Criterion, Effect, Line
from covenant_rules._engine.compiled.roster import roster_of
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.formula.direction import Direction, direction
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS
from covenant_rules._engine.formula.tree import ZERO, Apply, Node, Op, Symbol, rewrite
from covenant_rules._engine.model.terms import Unknown
from covenant_rules._engine.rules.rule import Better
from covenant_rules._engine.scoring._shortcuts.plain_units import plain_units
from covenant_rules._engine.scoring.evidence import UnitEvidence, evidence_of
from covenant_rules._engine.scoring.gaps import live_lines

ABSENT_ZERO = "W529"


def check_absent_zeros(
    bloc: Bloc, locate_unit: Callable[[str], Span | None]
) -> Iterator[Diagnostic]:
    """Warn once of each figure that a unit lacks, where a 0 would earn the most and a blank earns nothing.

    Units with a report come before those without.
    """
    # A shortcut: neither the covenant nor any unit's own indicator has such a figure.
    if not best_at_zero(bloc.covenant) and not _may_lose_in_a_slot(bloc):
        return
    registered = roster_of(bloc).registrations
    warned: set[tuple[str, str]] = set()
    for stage in reversed(bloc.stages):  # the last stage first
        complete_units = plain_units(bloc, stage)  # in a large bloc, those known to lack no figure
        for unit in dict.fromkeys([*bloc.at(stage), *registered]):
            is_complete = complete_units is not None and unit in complete_units.ids
            if is_complete or unit not in registered:
                continue
            for key in absent_zeros(evidence_of(bloc, stage).of(unit)):
                if (unit, key) not in warned:
                    warned.add((unit, key))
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
    """Return the figures of a unit for which 0 may be the best result, each with the ids of the lines that use it.

    A rejected figure is left out, since it was not left blank.
    """
    # Units that fill a slot alike share one formula, in which each unit's own numbers are variables. Whether less is
    # better may depend on those numbers, so such a line is included unless its formula rules that out.
    fillings = evidence.registration.slots.values()
    lines_with_variables = [line for filling in fillings for line, _setting in filling.arguments]
    measures_by_line = best_at_zero(evidence.shared_covenant, *lines_with_variables)
    keys: dict[str, list[str]] = {}
    # Only the lines and periods that count for this unit matter.
    if measures_by_line:
        for line, period in live_lines(evidence):
            for measure in measures_by_line.get(line.id, ()):
                keys.setdefault(id_at_period(measure, period), []).append(line.id)
    return {key: lines for key, lines in keys.items() if key not in evidence.report.invalid}


def is_best_at_zero(key: str, lines: Iterable[str], signed: Covenant) -> bool:
    """Say whether less of a figure is better in one of *lines*, with the numbers that a unit has *signed*."""
    by_line = best_at_zero(signed)
    return any(key.partition("@")[0] in by_line.get(line, ()) for line in lines)


@once_per_value
def best_at_zero(covenant: Covenant, *lines_with_variables: str) -> Mapping[str, list[str]]:
    """Return by line the measures of which less is better, and without which the line gives nothing.

    The ids *lines_with_variables* name lines whose formula lacks a unit's own numbers, such as its target.
    A measure of such a line is included also where its direction is unknown.
    """
    by_line: dict[str, list[str]] = {}
    for criterion in covenant.criteria:
        for line, name, trend in _trends_where_blank_earns_nothing(criterion):
            may_fall = trend is Direction.UNKNOWN and line.id in lines_with_variables
            if (trend is Direction.FALLING or may_fall) and _counts_from_zero(name, line, covenant):
                by_line.setdefault(line.id, []).append(name)
    return by_line


@once_per_value
def _trends_where_blank_earns_nothing(criterion: Criterion) -> list[tuple[Line, str, Direction]]:
    """Return each line that gives nothing without a measure, that measure, and how the points move with it."""
    lines = filter(_is_lost_without_figure, criterion.lines)
    return [(line, name, _direction(line, name)) for line in lines for name in line.measures]


def _is_lost_without_figure(line: Line) -> bool:
    return line.when_missing is Unknown.ZERO and line.effect in (Effect.AWARD, Effect.BONUS)


def _direction(line: Line, name: str) -> Direction:
    """Return whether the points of a line rise or fall as the measure *name* grows."""
    proved = direction(line.formula, name)
    if proved is Direction.UNKNOWN:
        # A rule such as "full points if there is no case" can be proved only after a rewriting.
        proved = direction(rewrite(line.formula, _as_ceiling), name)
    # The formula proves nothing, but its rule declares that less of its one input is better.
    if proved is Direction.UNKNOWN and line.rule.better is Better.LOWER and len(line.sources) == 1:
        [source] = line.sources.values()
        if direction(source.node, name) is Direction.RISING:  # that input grows with the measure
            return Direction.FALLING
    return proved


def _as_ceiling(formula: Node) -> Node:
    """Rewrite `count == 0` as `0 >= count`, and leave any other formula as it is.

    For a count that cannot be negative they are the same, but only the second can be proved to fall as it grows.
    """
    match formula:
        case Apply(Op.EQUAL, (Symbol() as count, limit)) if (
            limit == ZERO and count.quantity.low == 0
        ):
            return Apply(Op.AT_LEAST, (ZERO, count))
    return formula


def _counts_from_zero(name: str, line: Line, covenant: Covenant) -> bool:
    """Say whether the measure *name* is a number from 0 on, of which 0 would be a good result in this *line*."""
    measure = covenant.measures.get(name)
    if measure is None or measure.quantity.unit in UNITS_IN_WORDS or measure.quantity.low != 0:
        return False
    # Where more is better, a measure that lowers the points is a plan or the whole of a share, and 0 is no success.
    return not (line.rule.better is Better.HIGHER and len(line.measures) > 1)


def without_other_units(
    warnings: Iterable[Diagnostic], units: Container[str]
) -> tuple[Diagnostic, ...]:
    """Return *warnings* without those of absent zeros that are about others than *units*.

    Where only the reports of *units* were read, such as one uploaded form, all other units seem to lack every figure.
    """
    # A diagnostic holds each value as a text in both languages, even a unit's id.
    return tuple(
        warning
        for warning in warnings
        if warning.code != ABSENT_ZERO or warning.values["unit"].vi in units
    )
