"""Per cents that were likely written as fractions, in thresholds, targets and reported figures."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from fractions import Fraction

from covenant_rules.compiled.bloc import Bloc, Registration, Targets, all_targets, shared_covenant
from covenant_rules.compiled.covenant import Covenant, Line
from covenant_rules.compiled.roster import roster_of
from covenant_rules.compiled.targets import targets_of
from covenant_rules.formula.table import Table
from covenant_rules.formula.tree import symbols
from covenant_rules.text.diagnostics import Diagnostic, Span, diagnostic
from covenant_rules.text.language import Text

MAX_RELATED = 5
FAR = 12  # times: what is this far below all others is nearer to them as a fraction
MOSTLY = Fraction(7, 10)  # a covenant hardly asks for so much of one per cent, and no more
WHOLE = Fraction(100)

Share = tuple[Fraction, str, Span]  # a per cent, whose it is, and where it stands


def highest_threshold(covenant: Covenant, key: str, unit: Registration | None = None) -> Fraction:
    """Return the highest per cent that the lines hold a figure against; a hundred where one of them names none."""
    registered: Targets = {}
    if unit is not None:
        covenant = shared_covenant(covenant, unit)
        registered = all_targets(unit)
    measure = key.partition("@")[0]
    lines = [line for line in covenant.lines if measure in line.measures]
    highest = [max(_thresholds(line, measure, registered), default=WHOLE) for line in lines]
    if not highest or min(highest) <= 0:
        return WHOLE  # a threshold of nothing tells no scale
    return max(highest)


def _thresholds(line: Line, measure: str, registered: Targets) -> Iterator[Fraction]:
    for target in targets_of(line):
        value = target.value(registered)
        names = [] if target.figure is None else [one.name for one in symbols(target.figure)]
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
    threshold: Fraction = WHOLE,
) -> Iterator[Diagnostic]:
    """Name per cents of a measure that are likely held as fractions: 0.95 for 95 %.

    Such a cell lies far below all others, and times a hundred among them; or all cells lie
    below one and some reach a half.

    Args:
        measure: its id.
        high: its greatest value.
        small: its per cents between nothing and one, those written with a sign left out.
        large: its values above one.
        threshold: the highest that the covenant holds it against; a value near that is as meant.
    """
    others = sorted(set(large)) if small else []
    least = others[0] if others else Fraction(100)
    usual = least
    if not others:
        usual = min(least, threshold)
    cells = [(value, unit, at) for value, unit, at in small if value * FAR < usual]
    meant = max((value * 100 for value, _, _ in cells), default=Fraction(0))
    most = min(100 if high is None else high, 2 * others[-1] if others else 100)
    if cells and least / 2 <= meant <= most:
        (value, unit, at), *rest = cells
        related = tuple(place for _, _, place in rest[:MAX_RELATED])
        yield diagnostic(
            "W504" if others else "W503", at, related=related, measure=measure, unit=unit, value=value,
            meant=value * 100, most=max(others, default=value),
        )  # fmt: skip
