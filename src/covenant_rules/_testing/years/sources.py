"""Random evidence for a line, as it stands under `from:`: a measure, or a number that is computed from measures.

That may be a ratio, a weighted sum, a *jury* of several marks, an *aggregate* over the units of the bloc, or a built-in
measure that the engine supplies. *wanted* is the `Quantity` that a rule asks for: its unit, and any limits.
The feature "juries" covers the rarer aggregates too.
"""

from __future__ import annotations

from fractions import Fraction
from math import ceil, floor

from attrs import evolve, frozen

from covenant_rules._engine.compiled.bloc import BELOW_FLOOR, BUILT_IN_MEASURES, UNFILLED
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS, Quantity, Unit
from covenant_rules._engine.rules.rule import Rule
from covenant_rules._engine.scoring.evidence import MERGES
from covenant_rules._testing.samples import LEVELS, YEAR, exact_value_text
from covenant_rules._testing.years.drawing import Drawing
from covenant_rules._testing.years.year import Document

NUMERIC_UNITS = (Unit.PERCENT, Unit.COUNT, Unit.NUMBER, Unit.DAY)
WORD_UNITS = (Unit.YES_NO, Unit.LEVEL, Unit.DATE)
CAPPED_RATIO = 150  # per cent, which drawn counts often pass
COUNT = Quantity(Unit.COUNT, low=0)
# These rules only compare their evidence, so it may be a word, or have no upper limit.
COMPARING_RULES = ("core.banded", "core.decision", "core.grid", "core.target_met")


@frozen
class Evidence:
    """What stands under `from:`, and the values that it can take."""

    source: str | Document
    quantity: Quantity


def draw_evidence(drawing: Drawing, rule: Rule, wanted: Quantity) -> Evidence:
    """Return evidence that *rule* accepts where it asks for *wanted*."""
    tape = drawing.tape
    if wanted.unit is Unit.ANY:  # the rule takes any unit, so one is chosen
        only_compares = rule.id in COMPARING_RULES
        # Now and then it gets a rarer kind of evidence: a word, a number of the whole bloc, or a ratio.
        if only_compares and tape.one_in(5):
            return draw_measure(drawing, Quantity(tape.of(WORD_UNITS)))
        # The feature "juries" also covers the bloc's sums and ranks.
        if only_compares and drawing.uses("juries", once_in=4):
            return _draw_unbounded_aggregate(drawing)
        if wanted.low is None and wanted.high is None and tape.one_in(8):
            return _maybe_as_measure(drawing, _draw_ratio(drawing))
        wanted = evolve(wanted, unit=tape.of(NUMERIC_UNITS))
    # A computed number may be 0 or large, so the rule must take that.
    takes_any_size = wanted.unit in NUMERIC_UNITS and wanted.high is None and not wanted.low
    # It may also be a tiny fraction. A plugin's rule may divide by it, and its points would then have no limit.
    is_core_rule = rule.id.startswith("core.")
    if takes_any_size and is_core_rule and tape.one_in(2):
        draw = tape.of((_draw_sum, _draw_jury, _draw_aggregate, _draw_built_in))
        return _maybe_as_measure(drawing, draw(drawing, wanted))
    return draw_measure(drawing, wanted)


def draw_measure(drawing: Drawing, wanted: Quantity) -> Evidence:
    """Return a reported measure within *wanted*: a new one, or one that another line uses."""
    # Sharing a measure between lines is worth testing, so look for declared ones whose values the rule accepts.
    fitting = [
        name
        for name, quantity in drawing.quantities.items()
        if name in drawing.measures  # and so neither a graded criterion nor a sector's measure
        and "juror" not in drawing.measures[name]
        and quantity.unit is wanted.unit
        and quantity.range.within(wanted.range)
        and wanted.names in ((), quantity.names)  # of levels
    ]
    if fitting and drawing.tape.one_in(3):
        name = drawing.tape.of(fitting)
    else:
        name = declare_measure(drawing, _draw_quantity(drawing, wanted))
    return Evidence(name, drawing.quantities[name])


def declare_measure(drawing: Drawing, quantity: Quantity) -> str:
    """Declare a new measure of *quantity*, and return its id."""
    name = f"m{len(drawing.measures) + 1}"
    measure: Document = {
        "title": {"vi": f"Số liệu {name}", "en": f"Measure {name}"},
        "unit": quantity.unit.value,
    }
    if quantity.unit is Unit.LEVEL:
        measure["names"] = list(quantity.names)
    elif quantity.unit is not Unit.YES_NO:
        measure["low"] = exact_value_text(quantity.low or Fraction(0), quantity)
        measure["high"] = exact_value_text(quantity.high or Fraction(0), quantity)
    if quantity.decimals:
        measure["decimals"] = quantity.decimals
    # How the figures of merged units combine. Days, levels and answers cannot be added.
    if drawing.uses("mergers", once_in=2):
        ways = ("maximum", "minimum") if quantity.unit in UNITS_IN_WORDS else MERGES
        measure["merge"] = drawing.tape.of(ways)
    drawing.measures[name] = measure
    drawing.quantities[name] = quantity
    return name


def _draw_quantity(drawing: Drawing, wanted: Quantity) -> Quantity:
    """Return a quantity within *wanted* that has both its limits; a number gets a small range."""
    tape = drawing.tape
    if wanted.unit is Unit.YES_NO:
        return Quantity(Unit.YES_NO, 0, 1)
    if wanted.unit is Unit.LEVEL:
        names = wanted.names or LEVELS
        return Quantity(Unit.LEVEL, 0, len(names) - 1, names=names)
    if wanted.unit is Unit.DATE:
        return Quantity(Unit.DATE, wanted.low or YEAR[0], wanted.high or YEAR[1])
    # Where the rule sets no limit, a near one is chosen, so that ties and thresholds are met often.
    low = tape.of((0, 0, -2)) if wanted.low is None else ceil(wanted.low)
    high = max(low, 0) + tape.of((3, 10)) if wanted.high is None else floor(wanted.high)
    is_whole = wanted.unit in (Unit.COUNT, Unit.DAY, Unit.POINTS)
    return Quantity(wanted.unit, low, high, decimals=0 if is_whole else tape.below(2))


def _maybe_as_measure(drawing: Drawing, evidence: Evidence) -> Evidence:
    """Return *evidence* as it is, or now and then declare it as a computed measure and return that."""
    if not drawing.uses("computed", once_in=3):
        return evidence
    name = f"m{len(drawing.measures) + 1}"
    drawing.measures[name] = {"title": f"Số tính {name}", "from": evidence.source}
    return Evidence(name, evidence.quantity)


def _draw_ratio(drawing: Drawing) -> Evidence:
    """Return one count in per cent of another. Unless capped, its limit is the greatest part over a whole of 1."""
    part = draw_measure(drawing, COUNT)
    whole = draw_measure(drawing, COUNT)
    high = 100 * (part.quantity.high or 1)
    ratio = {"of": part.source, "to": whole.source, "if_zero": drawing.tape.number(0, 100)}
    source: Document = {"ratio": ratio, "low": 0, "high": high}
    if drawing.tape.one_in(4):
        high = CAPPED_RATIO
        source |= {"high": high, "capped": True}
    return Evidence(source, Quantity(Unit.PERCENT, 0, high, decimals=None))


def _draw_sum(drawing: Drawing, wanted: Quantity) -> Evidence:
    """Return the weighted sum of two measures with the same limits."""
    first = draw_measure(drawing, wanted)
    second = declare_measure(drawing, first.quantity)
    weight = Fraction(5, 2)
    low = (1 + weight) * (first.quantity.low or 0)
    high = (1 + weight) * (first.quantity.high or 0)
    weights = {first.source: 1, second: weight}
    return Evidence({"sum": weights}, Quantity(wanted.unit, low, high, decimals=None))


def _draw_jury(drawing: Drawing, wanted: Quantity) -> Evidence:
    """Return the count of two yes-or-no answers, or the mean, median or the like of two or three marks."""
    if wanted.unit is Unit.COUNT and drawing.uses("juries", once_in=4):
        answers = [declare_measure(drawing, Quantity(Unit.YES_NO, 0, 1)) for _ in range(2)]
        return Evidence({"count": answers}, Quantity(Unit.COUNT, 0, len(answers)))
    first = draw_measure(drawing, wanted)
    second = declare_measure(drawing, first.quantity)
    marks = [first.source, second]
    # A year that goes without the feature "juries" gets only the mean of two marks.
    combine = "mean"
    if drawing.uses("juries"):
        combine = drawing.tape.of(("mean", "least", "greatest", "median", "mean_without_extremes"))
        third = declare_measure(drawing, first.quantity)
        marks.append(third)
        if drawing.tape.one_in(2):
            drawing.measures[second]["juror"] = "unit-1"  # which scores the other units
            drawing.measures[third]["juror"] = True  # somebody from outside
    if combine in ("least", "greatest"):
        return Evidence({combine: marks}, first.quantity)
    return Evidence({combine: marks}, evolve(first.quantity, decimals=None))  # any fraction


def _draw_aggregate(drawing: Drawing, wanted: Quantity) -> Evidence:
    """Return the maximum, minimum, mean or median of a measure over the bloc, which keeps that measure's limits."""
    measure = draw_measure(drawing, wanted)
    aggregate = drawing.tape.of(("maximum", "minimum", "mean"))
    if drawing.uses("juries", once_in=4):
        aggregate = "median"
    quantity = measure.quantity
    if aggregate in ("mean", "median"):
        quantity = evolve(quantity, decimals=None)
    return Evidence({"bloc": aggregate, "of": measure.source}, quantity)


def _draw_unbounded_aggregate(drawing: Drawing) -> Evidence:
    """Return the bloc's sum of a count, or the unit's rank by it. Both grow with the number of units."""
    measure = draw_measure(drawing, COUNT)
    aggregate = drawing.tape.of(("sum", "rank_highest_first", "rank_lowest_first"))
    # This range is no limit. Thresholds are drawn from it, where they part the few units of a bloc.
    low = max(1, measure.quantity.low or 0)
    return Evidence({"bloc": aggregate, "of": measure.source}, Quantity(Unit.NUMBER, low, low + 3))


def _draw_built_in(drawing: Drawing, wanted: Quantity) -> Evidence:
    """Return a built-in measure of the wanted unit, such as the number of unfilled slots; else a reported one."""
    names = [
        name for name, measure in BUILT_IN_MEASURES.items() if measure.quantity.unit is wanted.unit
    ]
    if not drawing.uses("forfeits"):  # these two count what a unit has not registered yet
        names = [name for name in names if name not in (UNFILLED, BELOW_FLOOR)]
    if not names:
        return draw_measure(drawing, wanted)
    return Evidence(drawing.tape.of(names), Quantity(wanted.unit, 0, 5))
