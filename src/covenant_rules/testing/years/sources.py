"""Random evidence for a line: measures, facts, and numbers computed from them."""

from __future__ import annotations

from fractions import Fraction
from math import ceil, floor

from attrs import evolve, frozen

from covenant_rules.compiled.bloc import BELOW_FLOOR, BUILT_IN_MEASURES, UNFILLED
from covenant_rules.formula.quantity import UNITS_IN_WORDS, Quantity, Unit
from covenant_rules.rules.rule import Rule
from covenant_rules.scoring.evidence import MERGES
from covenant_rules.testing.samples import LEVELS, YEAR, exact_value_text
from covenant_rules.testing.years.drawing import Drawing
from covenant_rules.testing.years.year import Document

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
    if wanted.unit is Unit.ANY:
        compares = rule.id in COMPARING_RULES
        if compares and tape.chance(5):
            return draw_measure(drawing, Quantity(tape.of(WORD_UNITS)))
        if compares and drawing.uses("juries", 4):
            return _draw_unbounded_aggregate(drawing)
        if wanted.low is None and wanted.high is None and tape.chance(8):
            return _name_it(drawing, _draw_ratio(drawing))
        wanted = evolve(wanted, unit=tape.of(NUMERIC_UNITS))
    is_open = wanted.unit in NUMERIC_UNITS and wanted.high is None and not wanted.low
    # A rule of a plugin may divide by its evidence, which has no limit if that can be any fraction.
    if not is_open or not rule.id.startswith("core.") or not tape.chance(2):
        return draw_measure(drawing, wanted)
    draw = tape.of((_draw_sum, _draw_jury, _draw_aggregate, _draw_fact))
    return _name_it(drawing, draw(drawing, wanted))


def draw_measure(drawing: Drawing, wanted: Quantity) -> Evidence:
    """Return a reported measure within *wanted*: a new one, or one that another line uses."""
    fitting = [
        name
        for name, quantity in drawing.quantities.items()
        if name in drawing.measures
        and "juror" not in drawing.measures[name]
        and quantity.unit is wanted.unit
        and quantity.range.within(wanted.range)
        and wanted.names in ((), quantity.names)
    ]
    if fitting and drawing.tape.chance(3):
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
    if drawing.uses("mergers", 2):
        ways = ("maximum", "minimum") if quantity.unit in UNITS_IN_WORDS else MERGES
        measure["merge"] = drawing.tape.of(ways)
    drawing.measures[name] = measure
    drawing.quantities[name] = quantity
    return name


def _draw_quantity(drawing: Drawing, wanted: Quantity) -> Quantity:
    tape = drawing.tape
    if wanted.unit is Unit.YES_NO:
        return Quantity(Unit.YES_NO, 0, 1)
    if wanted.unit is Unit.LEVEL:
        names = wanted.names or LEVELS
        return Quantity(Unit.LEVEL, 0, len(names) - 1, names=names)
    if wanted.unit is Unit.DATE:
        return Quantity(Unit.DATE, wanted.low or YEAR[0], wanted.high or YEAR[1])
    low = tape.of((0, 0, -2)) if wanted.low is None else ceil(wanted.low)
    high = max(low, 0) + tape.of((3, 10)) if wanted.high is None else floor(wanted.high)
    is_whole = wanted.unit in (Unit.COUNT, Unit.DAY, Unit.POINTS)
    return Quantity(wanted.unit, low, high, 0 if is_whole else tape.below(2))


def _name_it(drawing: Drawing, evidence: Evidence) -> Evidence:
    """Now and then declare a source as a computed measure."""
    if not drawing.uses("computed", 3):
        return evidence
    name = f"m{len(drawing.measures) + 1}"
    drawing.measures[name] = {"title": f"Số tính {name}", "from": evidence.source}
    return Evidence(name, evidence.quantity)


def _draw_ratio(drawing: Drawing) -> Evidence:
    part = draw_measure(drawing, COUNT)
    whole = draw_measure(drawing, COUNT)
    high = 100 * (part.quantity.high or 1)
    ratio = {"of": part.source, "to": whole.source, "if_zero": drawing.tape.number(0, 100)}
    source: Document = {"ratio": ratio, "low": 0, "high": high}
    if drawing.tape.chance(4):
        high = CAPPED_RATIO
        source |= {"high": high, "capped": True}
    return Evidence(source, Quantity(Unit.PERCENT, 0, high, None))


def _draw_sum(drawing: Drawing, wanted: Quantity) -> Evidence:
    first = draw_measure(drawing, wanted)
    second = declare_measure(drawing, first.quantity)
    weight = Fraction(5, 2)
    low = (1 + weight) * (first.quantity.low or 0)
    high = (1 + weight) * (first.quantity.high or 0)
    weights = {first.source: 1, second: weight}
    return Evidence({"sum": weights}, Quantity(wanted.unit, low, high, None))


def _draw_jury(drawing: Drawing, wanted: Quantity) -> Evidence:
    if wanted.unit is Unit.COUNT and drawing.uses("juries", 4):
        answers = [declare_measure(drawing, Quantity(Unit.YES_NO, 0, 1)) for _ in range(2)]
        return Evidence({"count": answers}, Quantity(Unit.COUNT, 0, len(answers)))
    first = draw_measure(drawing, wanted)
    marks = [first.source, declare_measure(drawing, first.quantity)]
    way = "mean"
    if drawing.uses("juries"):
        way = drawing.tape.of(("mean", "least", "greatest", "median", "mean_without_extremes"))
        marks.append(declare_measure(drawing, first.quantity))
        if drawing.tape.chance(2):  # cross-scoring by the first unit, and a juror from outside
            drawing.measures[str(marks[1])]["juror"] = "unit-1"
            drawing.measures[str(marks[2])]["juror"] = True
    if way in ("least", "greatest"):
        return Evidence({way: marks}, first.quantity)
    return Evidence({way: marks}, evolve(first.quantity, decimals=None))


def _draw_aggregate(drawing: Drawing, wanted: Quantity) -> Evidence:
    measure = draw_measure(drawing, wanted)
    way = drawing.tape.of(("maximum", "minimum", "mean"))
    if drawing.uses("juries", 4):
        way = "median"
    quantity = measure.quantity
    if way in ("mean", "median"):
        quantity = evolve(quantity, decimals=None)
    return Evidence({"bloc": way, "of": measure.source}, quantity)


def _draw_unbounded_aggregate(drawing: Drawing) -> Evidence:
    measure = draw_measure(drawing, COUNT)
    way = drawing.tape.of(("sum", "rank_highest_first", "rank_lowest_first"))
    # Thresholds are drawn from this range, where they part the few units of a bloc.
    low = max(1, measure.quantity.low or 0)
    return Evidence({"bloc": way, "of": measure.source}, Quantity(Unit.NUMBER, low, low + 3))


def _draw_fact(drawing: Drawing, wanted: Quantity) -> Evidence:
    names = [name for name, fact in BUILT_IN_MEASURES.items() if fact.quantity.unit is wanted.unit]
    if not drawing.uses("forfeits"):  # these two count what a unit has not registered yet
        names = [name for name in names if name not in (UNFILLED, BELOW_FLOOR)]
    if not names:
        return draw_measure(drawing, wanted)
    return Evidence(drawing.tape.of(names), Quantity(wanted.unit, 0, 5))
