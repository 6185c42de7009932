"""Warn of per cents that were likely written as fractions, such as 0.95 for 95 %, in targets and reported figures.

A *threshold* is a target or a table's limit with which the covenant compares a figure. A figure's *key* is its
measure's id, with its period if any. A `Share` is a per cent with the id of its unit and its place in a file.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from fractions import Fraction

from covenant_rules._common.diagnostics import Diagnostic, Span, diagnostic
from covenant_rules._common.language import Text
from covenant_rules._engine.compiled.bloc import (
    Bloc,
    Registration,
    Targets,
    all_targets,
    shared_covenant,
)
from covenant_rules._engine.compiled.covenant import Covenant, Line
from covenant_rules._engine.compiled.roster import roster_of
from covenant_rules._engine.compiled.targets import targets_of
from covenant_rules._engine.formula.table import Table
from covenant_rules._engine.formula.tree import symbols

MAX_RELATED = 5
# A value that is so many times below all others is nearer to them if it is read as a fraction.
FAR_BELOW_FACTOR = 12
# A highest limit from this up to 1 is taken for a fraction: a covenant hardly asks for 0.7 % and no more.
FRACTION_FOR_PERCENT = "E319"
LEAST_SUSPECT_FRACTION = Fraction(7, 10)
FRACTION_ALONE = "W503"
FRACTION_AMONG_PERCENTS = "W504"
HUNDRED = Fraction(100)

Share = tuple[Fraction, str, Span]  # a per cent, whose it is, and where it stands


def highest_threshold(covenant: Covenant, key: str, unit: Registration | None = None) -> Fraction:
    """Return the highest number that the covenant compares the figure *key* with, which shows its expected scale.

    Beside a target of 0.8 %, a report of 0.5 is plausible; beside one of 90 % it is not. The targets that *unit*
    registered count too. Where a line shows no such number, the usual scale of 100 is assumed.
    """
    registered: Targets = {}
    if unit is not None:
        covenant = shared_covenant(covenant, unit)
        registered = all_targets(unit)
    measure = key.partition("@")[0]
    lines = [line for line in covenant.lines if measure in line.measures]
    highest = [max(thresholds_of(line, measure, registered), default=HUNDRED) for line in lines]
    if not highest or min(highest) <= 0:
        return HUNDRED  # a threshold of 0 says nothing about the scale
    return max(highest)


def thresholds_of(line: Line, measure: str, registered: Targets) -> Iterator[Fraction]:
    """Yield the targets and the limits of tables with which *line* compares *measure* alone."""
    for target in targets_of(line):
        value = target.value(registered)
        names = [] if target.figure is None else [symbol.name for symbol in symbols(target.figure)]
        if value is not None and names == [measure]:
            yield value
    if len(set(line.measures)) > 1:
        return  # the limits of its table may be those of another figure, or of a ratio
    for table in line.bound.values():
        if isinstance(table, Table):
            yield from (limit for row in table.rows for band in row.bands for limit in band.limits)


def reported_fraction_warnings(
    bloc: Bloc, key: str, high: Fraction | None, small: Sequence[Share], large: Iterable[Fraction]
) -> Iterator[Diagnostic]:
    """Yield `fraction_scale_warnings` of reported figures, judged by the targets of the units that report them."""
    registrations = roster_of(bloc).registrations
    # Only the first few are named, and a table may have millions.
    units = [registrations.get(unit) for _, unit, _ in small[: MAX_RELATED + 1]]
    threshold = max(highest_threshold(bloc.covenant, key, unit) for unit in units)
    yield from fraction_scale_warnings(key, high, small, large, threshold)


def fraction_scale_warnings(
    measure: str | Text,
    high: Fraction | None,
    small: Sequence[Share],
    large: Iterable[Fraction],
    threshold: Fraction = HUNDRED,
) -> Iterator[Diagnostic]:
    """Yield one warning if per cents of a measure are likely fractions: 0.95 for 95 %.

    Beside others of 85 and 95, a value of 0.9 is suspect, since 90 would fit them; beside others of 2 it is not.
    Without others, it must be far below the threshold, and stand for 50 % or more: 0.9 is suspect, but 0.3 is not.

    Args:
        measure: its id.
        high: its greatest value.
        small: its per cents between 0 and 1, without those that were written with a per cent sign.
        large: its values above 1.
        threshold: the highest that the covenant compares it with; a value near that is as meant.
    """
    others = sorted(set(large)) if small else []
    # Find the least usual value, and the range in which a hundred times a fraction would be plausible.
    if others:
        usual = others[0]
        least_plausible, most_plausible = others[0] / 2, 2 * others[-1]
    else:
        usual = min(HUNDRED, threshold)
        least_plausible = HUNDRED / 2
        most_plausible = HUNDRED

    # A value is suspect if it is far below the usual, and the greatest suspect times 100 fits that range.
    suspects = [
        (value, unit, span) for value, unit, span in small if value * FAR_BELOW_FACTOR < usual
    ]
    if not suspects:
        return
    greatest_meant = max(value * 100 for value, _, _ in suspects)
    if least_plausible <= greatest_meant <= min(most_plausible, HUNDRED if high is None else high):
        (value, unit, span), *rest = suspects
        yield diagnostic(
            FRACTION_AMONG_PERCENTS if others else FRACTION_ALONE,
            span,
            related=tuple(other_span for _, _, other_span in rest[:MAX_RELATED]),
            measure=measure,
            unit=unit,
            value=value,
            meant=value * 100,
            most=max(others, default=value),
        )
