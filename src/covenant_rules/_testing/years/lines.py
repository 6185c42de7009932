"""Random lines of a criterion in `covenant.yaml`: a rule with evidence, settings, caps, gates and dates.

A line's *effect* is its kind: `award` for a scoring line, `bonus`, `penalty` or `veto`. A *group* combines lines, and
a *gate* is the key `only_if`, by which one line waits for another.
"""

from __future__ import annotations

from collections.abc import Mapping
from fractions import Fraction
from functools import lru_cache, partial
from typing import Any

from covenant_rules._compiler.covenant.line_lints import EXCESS_RULES
from covenant_rules._compiler.target_doubts import HUNDRED, MAX_USUAL_PERCENT, MIN_USUAL_PERCENT
from covenant_rules._compiler.thresholds import LEAST_SUSPECT_FRACTION
from covenant_rules._engine.formula.quantity import (
    UNITS_IN_WORDS,
    Quantity,
    Unit,
    intersect_quantities,
)
from covenant_rules._engine.formula.reading import Parameter, ParameterKind, Shape
from covenant_rules._engine.formula.table import EVERYTHING, Band, Table
from covenant_rules._engine.rules.indicators import CHOICES, LEADER_RULE
from covenant_rules._engine.rules.rule import Better, Rule, fits_points
from covenant_rules._engine.scoring.band_gaps import narrow_gaps
from covenant_rules._testing import samples
from covenant_rules._testing.years.drawing import Drawing
from covenant_rules._testing.years.sources import draw_evidence, draw_measure
from covenant_rules._testing.years.year import Document

COMBINATIONS = ("sum", "mean", "best_of")
EFFECTS = ("award", "bonus", "penalty", "veto")
# These give from 0 to the standard points.
BOUNDED_RULES = ("core.target_met", "core.achievement", "core.declining")
GRADED = "core.graded"
WEIGHTS = (1, 2, Fraction(1, 2))
MOST_TABLE_POINTS = 3
# The drawn year is 2026, so a line with the last of these is never in force.
VALIDITIES = (
    {"from": "2026-01-01", "to": "2026-06-30"},
    {"from": "2026-07-01"},
    {"to": "2025-12-31"},
)


def draw_combination(drawing: Drawing) -> str:
    """Return a way to combine points, mostly the sum."""
    return drawing.tape.of(COMBINATIONS) if drawing.tape.one_in(3) else "sum"


def draw_scoring(drawing: Drawing, name: str, points: Fraction, *, dated: bool) -> Document:
    """Return the keys that say how the criterion or slot *name* is scored: by one `rule`, or by `lines`.

    With *dated*, its scoring lines may have dates too, so that all of them may be out of force.
    """
    tape = drawing.tape
    scoring = drawing.optional(when_missing=drawing.when_missing_options)
    scoring["when_invalid"] = tape.of(drawing.when_missing_options)
    if drawing.uses("shorthand", once_in=3):  # its only rule stands in the criterion itself
        rule = _draw_rule(drawing, "award", points)
        scoring["rule"] = rule.id
        scoring |= drawing.optional(round_to=[Fraction(1, 4)])
        return scoring | _draw_arguments(drawing, rule, name, "award", points)

    # Otherwise it gets one to four lines, a few of them groups.
    combine = draw_combination(drawing)
    effects = _draw_effects(drawing)
    if combine == "sum" and effects.count("award") > 1:
        points /= 2  # the scoring lines share the standard
    lines = {}
    for number, effect in enumerate(effects, start=1):
        draw = _draw_group if tape.one_in(6) else _draw_line
        default_id = f"{name}/{number}"
        # A bonus, penalty or veto may always have dates: the criterion is still scored when it is out of force.
        line = draw(drawing, default_id, effect, points, dated=dated or effect != "award")
        if combine == "mean" and effect == "award":
            line["weight"] = tape.of(WEIGHTS)
        lines[line.get("id", default_id)] = line
    # Some lines then get an `only_if`, in place.
    _add_gates(drawing, lines)
    return scoring | {"combine": combine, "lines": list(lines.values())}


def _draw_effects(drawing: Drawing) -> list[str]:
    """Return the effects of one to four lines: mostly one scoring line, and then up to two of any kind."""
    tape = drawing.tape
    awards = ["award"] * tape.of((1, 1, 1, 0, 2))
    further_count = tape.below(3) if awards else 1
    return awards + [tape.of(EFFECTS) for _ in range(further_count)]


def draw_bounded_scoring(drawing: Drawing, name: str, points: Fraction) -> Document:
    """Return a filling of the slot *name* that gives from nothing to the standard points."""
    rule = drawing.registry[drawing.tape.of(BOUNDED_RULES)]
    scoring = {"rule": rule.id, "when_invalid": drawing.tape.of(drawing.when_missing_options)}
    return scoring | _draw_arguments(drawing, rule, name, "award", points)


def draw_indicator_rule(drawing: Drawing) -> Document:
    """Return the settings that score an indicator: what a missed target earns, and perhaps a bonus for each step."""
    rule: Document = {"below": drawing.tape.of(CHOICES["below"])}
    if drawing.tape.one_in(2):
        # `each` is the bonus for a step beyond the target. The other keys say how steps are counted, and cap the bonus.
        rule["each"] = drawing.tape.of(WEIGHTS)
        rule |= drawing.optional(
            once_in=2, per=[2, "1%"], counted=["relative"], steps_of=["whole"], most=[3]
        )
    return rule


def draw_indicator(drawing: Drawing) -> Document:
    """Return a filling that is a unit's own indicator with its target."""
    tape = drawing.tape
    figure = draw_measure(drawing, Quantity(tape.of((Unit.COUNT, Unit.PERCENT)), 0, 100))
    return {
        "indicator": {"figure": figure.source, "better": tape.of(("higher", "lower"))},
        "with": {"target": draw_number(drawing, figure.quantity)},
        "when_invalid": tape.of(drawing.when_missing_options),
    }


def draw_shared_indicator(drawing: Drawing, name: str) -> Document:
    """Return the keys of the criterion *name* with one indicator for all units, mostly with their own targets."""
    scoring = draw_indicator(drawing)
    settings = draw_indicator_rule(drawing)
    # Unlike a slot, such a criterion may state the bonus for `each` step, and its cap `most`, in per cent of its
    # points. That has no draw of its own, but is done in those years that have both a cap and `steps_of`.
    states_per_cents = "most" in settings and "steps_of" in settings
    if states_per_cents:
        settings |= {"each": "2.5%", "most": "10%"}
    quantity = drawing.quantities[scoring["indicator"]["figure"]]
    if drawing.tape.one_in(3):
        settings["target"] = draw_number(drawing, quantity)
    else:
        settings["target"] = "registered"
        drawing.targets[name] = {"target": quantity}
    return scoring | {"with": settings}


def draw_number(drawing: Drawing, quantity: Quantity, least: int = 0) -> str | Fraction:
    """Return a setting or a target within *quantity*; *least* stands in for a missing lower limit."""
    if quantity.unit in UNITS_IN_WORDS:  # a day, a level, or yes or no
        return samples.exact_value_text(drawing.tape.value(quantity), quantity)
    low = Fraction(least) if quantity.low is None else quantity.low
    high = low + 4 if quantity.high is None else quantity.high
    if quantity.grain is not None:  # it must be a multiple of that step
        number = drawing.tape.value(quantity.within(low, high))
    else:
        number = drawing.tape.number(low, high)
    return _unmistakable_percent(number, high) if quantity.unit is Unit.PERCENT else number


def _unmistakable_percent(number: Fraction, high: Fraction) -> Fraction:
    """Return *number*, or another per cent up to *high* if it would be refused as a fraction or an amount."""
    if high > HUNDRED and not MIN_USUAL_PERCENT <= number <= MAX_USUAL_PERCENT:
        return Fraction(HUNDRED)
    if 0 < number <= 1 and (high >= MIN_USUAL_PERCENT or number * HUNDRED <= high):
        return min(Fraction(2), high)
    return number


def _draw_rule(drawing: Drawing, effect: str, points: Fraction) -> Rule:
    """Return a rule for a line of so many standard *points*; one with a `result` computes a figure instead."""
    rules = [rule for rule in drawing.registry.rules.values() if rule.reading.result is None]
    # Only a scoring line may go below 0, and only of core rules do we know which settings prevent that.
    if effect != "award":
        rules = [rule for rule in rules if rule.id.startswith("core.")]
    return drawing.tape.of(
        [rule for rule in rules if _fits(rule, points) and _suits(rule, effect, points)]
    )


def _suits(rule: Rule, effect: str, points: Fraction) -> bool:
    """Say whether loading accepts *rule* for such a line: no deduction is an award, and kept points no penalty."""
    if rule.id == GRADED and points < 1:  # marks are drawn as whole numbers
        return False
    if effect == "award":
        return rule.id != "core.if_any"
    return effect == "bonus" or rule.better is not Better.LOWER


@lru_cache(maxsize=4096)
def _fits(rule: Rule, points: Fraction) -> bool:
    """Say whether loading accepts *rule* with these standard points, which its fixed ones may exceed."""
    return rule.id.startswith("core.") or fits_points(rule, points)


def _draw_group(
    drawing: Drawing, name: str, effect: str, points: Fraction, *, dated: bool
) -> Document:
    """Return a group of two lines of one effect, such as `{"best_of": [...]}`, perhaps with a cap."""
    combine = drawing.tape.of(COMBINATIONS)
    members = [_draw_line(drawing, f"{name}.{n}", effect, points, dated=dated) for n in (1, 2)]
    if combine == "mean":
        members[0]["weight"] = drawing.tape.of(WEIGHTS)
    group: Document = {combine: members}
    if effect != "veto" and drawing.tape.one_in(3):
        group["at_most"] = drawing.tape.number(0, 4)
    return group


def _draw_line(
    drawing: Drawing, name: str, effect: str, points: Fraction, *, dated: bool
) -> Document:
    """Return one line, whose id is *name* unless it states its own; with *dated*, it may hold for only some days."""
    tape = drawing.tape
    rule = _draw_rule(drawing, effect, points)
    line: Document = {effect: rule.id, "title": f"Dòng {name}"}
    if drawing.uses("shorthand", once_in=6):  # an id of its own: `1.1-2` for `1.1/2`
        name = name.replace("/", "-")
        line["id"] = name
        line |= drawing.optional_citation()
    if effect in ("penalty", "veto"):
        drawing.penalties.append(name)  # so that reports may waive it
    if effect == "award" or rule.takes_points:
        line["points"] = points
    line |= _draw_arguments(drawing, rule, name, effect, points)
    if rule.id in EXCESS_RULES and effect in (
        "bonus",
        "penalty",
    ):  # so that no step is both rewarded and fined
        line["with"]["better"] = "higher" if effect == "bonus" else "lower"
    line |= drawing.optional(
        when_missing=drawing.when_missing_options, when_invalid=drawing.when_missing_options
    )
    if effect != "veto":  # a veto has no points to cap or to round
        line |= drawing.optional(at_most=[tape.number(0, 4)])
        # Rounding is drawn only where the standard points and the cap are multiples of its step.
        limits = (points if effect == "award" else 0, line.get("at_most", 0))
        step = tape.of((Fraction(1, 4), Fraction(3, 10)))
        if all(limit % step == 0 for limit in limits):  # else rounding could pass a limit
            line |= drawing.optional(round_to=[step])
    if dated:
        line |= drawing.optional(once_in=5, valid=VALIDITIES)
    return line


def _add_gates(drawing: Drawing, lines: Mapping[str, Document]) -> None:
    """Make some penalties, bonuses and vetoes among *lines* depend on another line, by adding `only_if` in place.

    It names `full`, for full points, or a line that has no `only_if` itself, so that no circle can arise.
    """
    gates = ["full", *(name for name, line in lines.items() if "award" in line)]
    penalties = {name: line for name, line in lines.items() if "penalty" in line}
    for line in penalties.values():
        line.update(drawing.optional(only_if=gates))
    gates += [name for name, line in penalties.items() if "only_if" not in line]
    for line in lines.values():
        if "bonus" in line or "veto" in line:
            line.update(drawing.optional(only_if=gates))


def _draw_arguments(
    drawing: Drawing, rule: Rule, line_id: str, effect: str, points: Fraction
) -> Document:
    """Return the keys `from` and `with` of a line: the evidence of *rule*, and settings that suit it."""
    names = [parameter.name for parameter in rule.evidence]
    if rule.takes_every_evidence:  # as a decision table does, under any names
        names = ["one", "two"][: 1 + drawing.tape.below(2)]
    wanted = {name: rule.quantity_of(name) for name in names}
    if rule.id == GRADED:  # a mark above the standard points would be refused
        wanted = {name: quantity.within(Fraction(0), points) for name, quantity in wanted.items()}
    if (
        rule.id == LEADER_RULE
    ):  # and so would a negative target here, which is drawn within the result's limits
        wanted = {
            name: quantity.within(Fraction(0), quantity.high) for name, quantity in wanted.items()
        }
    evidence = {name: draw_evidence(drawing, rule, wanted[name]) for name in names}
    quantities = {name: piece.quantity for name, piece in evidence.items()}
    least = -3 if effect == "award" else 0  # only a scoring line may go below 0
    return {
        "from": {name: piece.source for name, piece in evidence.items()},
        "with": {
            parameter.name: _draw_setting(drawing, parameter, quantities, line_id, least)
            for parameter in rule.settings
        },
    }


def _draw_setting(
    drawing: Drawing,
    parameter: Parameter,
    evidence: Mapping[str, Quantity],
    line_id: str,
    least: int,
) -> Any:
    """Return a choice, a table, a number, or `registered` for a target that each unit sets itself.

    *least* is the lowest points of a table, and the lowest number where a setting has no limit of its own.
    """
    tape = drawing.tape
    if parameter.kind is ParameterKind.CHOICE:
        return tape.of(parameter.choices)
    if parameter.table is not None:
        names = parameter.table.evidence or evidence  # by default, it is over all evidence
        columns = {name: evidence[name] for name in names}
        table = samples.draw_table(tape, columns, (least, MOST_TABLE_POINTS), parameter.table.shape)
        if narrow_gaps(table) or _has_fractions_for_percents(table, columns):
            return _draw_setting(drawing, parameter, evidence, line_id, least)
        return write_table(table, parameter.table.shape, columns)
    quantity = parameter.quantity
    # A grade must be a multiple of its rule's `step`. Grades are drawn as whole numbers, which fit both of these.
    is_step_of_grade = parameter.name == "step" and quantity.grain is None
    if is_step_of_grade:
        return tape.of((1, Fraction(1, 2)))
    if parameter.like is not None:  # such as a target, which has the unit of the result
        quantity = intersect_quantities(quantity, evidence[parameter.like]) or quantity
    # Now and then the number is left for each unit to register, and noted so that registrations are drawn for it.
    if quantity.low is not None and quantity.high is not None and tape.one_in(4):
        drawing.targets.setdefault(line_id, {})[parameter.name] = quantity
        return "registered"
    return draw_number(drawing, quantity, least)


def _has_fractions_for_percents(table: Table, columns: Mapping[str, Quantity]) -> bool:
    """Say whether *table* may be refused for a limit such as 0.75, which could mean 75 %."""
    return any(
        quantity.unit is Unit.PERCENT and LEAST_SUSPECT_FRACTION <= limit < 1
        for row in table.rows
        for quantity, band in zip(columns.values(), row.bands, strict=True)
        for limit in band.limits
    )


def write_table(table: Table, shape: Shape, columns: Mapping[str, Quantity]) -> Any:
    """Return *table* as a covenant writes it under `with:`."""
    rows: list[Document] = []
    for number, row in enumerate(table.rows):
        # A row that an earlier one hides whole would be refused.
        if any(all(map(Band.covers, earlier.bands, row.bands)) for earlier in table.rows[:number]):
            continue
        bands = {
            name: band.written(partial(samples.exact_value_text, quantity=columns[name]))
            for name, band in zip(columns, row.bands, strict=True)
            if band != EVERYTHING
        }
        rows.append({"when": bands, "points": row.points})
    otherwise = {} if table.otherwise is None else {"otherwise": table.otherwise}
    if shape is Shape.DECISION:  # [{"when": {"late": "< 3"}, "points": 5}, {"otherwise": 0}]
        return [*rows, otherwise] if otherwise else rows
    by_band: Document = {}
    for entry in rows:
        band, *further_bands = entry["when"].values()
        if further_bands:  # a grid: {">= 90": {"< 3": 5}}
            by_band.setdefault(band, {})[further_bands[0]] = entry["points"]
        else:  # bands or levels: {">= 90": 5}
            by_band[band] = entry["points"]
    return by_band | otherwise
