"""Points for each step by which a result passes or misses a threshold.

The clause of a step is like “cứ giảm 1% trừ 0,5 điểm” (less 0.5 points for every 1 % below). Its `rate` has the size of
the step, its unit, and its `direction`, above or below.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from fractions import Fraction
from typing import Any

from attrs import evolve, frozen

from covenant_rules._engine.formula.table import Band
from covenant_rules._load.rule_text import vocabulary as words
from covenant_rules._load.rule_text.awards import RESULT, banded_line, percent_quantity, with_unit
from covenant_rules._load.rule_text.components import Component, highest_clause_points
from covenant_rules._load.rule_text.scales import (
    FULL_PERCENT,
    MAX_PERCENT_OF_PLAN,
    Scale,
    quantity_of,
)
from covenant_rules._load.rule_text.statements import Clause, NotUnderstoodError
from covenant_rules._load.rule_text.thresholds import read_threshold
from covenant_rules._load.rule_text.vocabulary import search_pattern
from covenant_rules._load.rule_text.writer import Writer, WrittenLine

# The target inside a step: “dưới 90%” (below 90 %) or “so với mức 90%” (against 90 %).
_NAMED_TARGET = rf"\b(?:dưới|so với(?: mức)?) ({words.NUMBER}) ?%"


def compares_with_target(clause: Clause) -> bool:
    """Say whether a clause counts per cents from the target of its criterion, and from nothing else.

    “Cứ giảm 1% trừ 0,5 điểm” (less 0.5 for each 1 % below) does: it adds or takes, in steps of per cents, on one side.
    """
    rate = clause.rate
    if rate is None or rate.unit != "%" or not rate.direction or not clause.sign:
        return False
    # “Cứ tăng 1% so với năm trước cộng 1 điểm” counts from last year, and not from a plan or a stated level.
    compared = search_pattern(r"\bso với (.*)", clause.condition)
    if compared and not search_pattern(rf"^(?:{words.PLAN}|mức|quy định|yêu cầu|\d)", compared[1]):
        return False
    # A later “nếu” (if), “khi” (when) or “nhưng” (but) adds a condition, unless it begins a cap: “nhưng tối đa …”.
    without_cap = re.sub(words.CAP, "", clause.text, flags=re.IGNORECASE)
    _, _, after_first_word = without_cap.partition(" ")
    before_cap, _, _ = after_first_word.partition("nhưng t")
    return not search_pattern(r"\b(?:nếu|khi|nhưng)\b", before_cap)


@frozen
class _Target:
    """What steps count from.

    Attributes:
        per_cent: its value; None where each unit registers its own.
        is_rate: whether the figure is a rate of its own, and not a result in per cent of a plan.
    """

    per_cent: Fraction | None
    is_rate: bool


def target_lines(
    writer: Writer, met: Clause | None, steps: Sequence[Clause]
) -> list[WrittenLine] | None:
    """Return a line for each of the *steps*, such as “cứ giảm 1% trừ 0,5 điểm” (less 0.5 for each 1 % below).

    They count from a target, which *met* names: “Đạt 90%: 5 điểm” (5 points at 90 %). Without such a clause, the
    criterion's title may name it. Return None if no target is found.
    """
    target = _find_target(writer.title, met.condition if met else writer.title, steps)
    if target is None:
        return None
    _check_sides(steps)
    # Decide what units report. If each registers its own target, and that is no rate, they report the result itself,
    # and the steps are per cents of that target. Otherwise they report a per cent: a rate, or that of their plan.
    is_relative = target.per_cent is None and not target.is_rate
    title = writer.title if met is None or met.points == writer.points else met.condition
    if target.per_cent is not None and not target.is_rate:
        title = writer.against_plan(title)
    quantity = RESULT if is_relative else percent_quantity(MAX_PERCENT_OF_PLAN)
    measure = writer.declare(writer.id, title, quantity)
    _note_assumptions(writer, target, title, steps)

    rule = "core.exceed_relative" if is_relative else "core.exceed_points"
    lines = []
    for step in steps:
        if _names_another_target(step, target.per_cent):
            raise NotUnderstoodError(step.origin, "clause", step.text)
        body = step_line(step.sign or "award", rule, step, target.per_cent or "registered", measure)
        lines.append(WrittenLine(body, (step,)))
    return lines


def _names_another_target(step: Clause, target: Fraction | None) -> bool:
    """Say whether a *step* has a threshold that does not repeat the *target*, the per cent from which steps count."""
    if not step.threshold:
        return False
    if step.rate is not None and step.rate.is_implied:
        return False  # the figure of “vượt 1%” (1 % above) is only the size of the step
    return step.threshold.band.limits[0] != target


def _find_target(title: str, goal: str, steps: Sequence[Clause]) -> _Target | None:
    """Return the target from which the *steps* count, or None if the words name none.

    *goal* is the words that say what earns the standard points, and *title* is that of the criterion.
    """
    threshold = read_threshold(goal)
    all_words = " ".join([goal, *(step.condition for step in steps)])
    is_of_plan = search_pattern(words.PLAN, all_words) is not None
    # A goal “so với năm trước” (against last year) has a plan only if each step says so.
    if search_pattern(words.EARLIER_PERIOD, goal) and threshold is None:
        is_of_plan = all(search_pattern(words.PLAN, step.condition) for step in steps)
    # “Đạt 90%: 5 điểm; cứ giảm 1% trừ 0,5 điểm” (5 points at 90 %, less 0.5 for each 1 % below).
    if threshold and threshold.unit == "%" and len(set(threshold.band.limits)) == 1:
        return _Target(threshold.band.limits[0], is_rate=not is_of_plan)
    if re.search(r"\d", goal):  # its number may be the target, but is no single per cent
        return None
    # “Cứ giảm 1% so với mức 90% trừ 0,5 điểm” (less 0.5 for each 1 % below 90 %).
    named = {
        words.read_number(limit) for limit in re.findall(_NAMED_TARGET, all_words, re.IGNORECASE)
    }
    if len(named) == 1:
        return _Target(named.pop(), is_rate=not is_of_plan)
    # “Cứ giảm 1% so với kế hoạch trừ 0,5 điểm” (less 0.5 for each 1 % below the plan).
    if is_of_plan:
        is_rate = search_pattern(words.SHARE_WORD, title) is not None
        # The target of a rate is seldom 100 %, and the table does not print it. “Đăng ký” means registered.
        is_registered = is_rate or search_pattern("đăng k", all_words)
        return _Target(None if is_registered else FULL_PERCENT, is_rate)
    return None


def _note_assumptions(writer: Writer, target: _Target, title: str, steps: Sequence[Clause]) -> None:
    """Tell a person what the lines assume where the words are silent, such as that only whole steps count."""
    origin = steps[0].origin
    if target.per_cent is None:  # each unit has to register its own target
        writer.note(origin, "registered")
    writer.note(origin, "whole_steps")
    # For a rate, “1 % below” is taken as one percentage point, and not as a hundredth of the target.
    if target.per_cent is None and target.is_rate:
        writer.note(origin, "percentage_points")
    # The question accepts more than 100 %. If the words only punish a rate below 100 %, that may be too much.
    is_share = target.is_rate and search_pattern(words.SHARE_WORD, title) is not None
    only_takes = all(step.sign == "penalty" for step in steps)
    if is_share and target.per_cent == FULL_PERCENT and only_takes:
        writer.note(origin, "may_pass_all")


def _check_sides(steps: Sequence[Clause]) -> None:
    """Refuse steps of which two have the same sign, or lie on the same side of the target."""
    signs = {step.sign for step in steps}
    sides = {step.rate.direction for step in steps if step.rate}
    if not len(steps) == len(signs) == len(sides):
        raise NotUnderstoodError(steps[-1].origin, "clause", steps[-1].text)


def step_line(effect: str, rule: str, step: Clause, target: object, measure: str) -> dict[str, Any]:
    """Return the line for the whole steps of *measure* from *target*. From a target of 0, they always count upwards."""
    assert step.rate is not None
    settings = {
        "target": target,
        "per": step.rate.step,
        "each": step.points,
        "better": "lower" if step.rate.direction == "below" and target else "higher",
        "steps_of": "whole",
    }
    most = {"at_most": step.at_most} if step.at_most else {}
    return {effect: rule, **most, "with": settings, "from": {"actual": measure}}


def rising_lines(writer: Writer, base: Component, step: Clause) -> list[WrittenLine]:
    """Return the lines for points at a threshold, and more for each step above it up to the standard.

    In “Đạt 80%: 3 điểm; cứ tăng 5% được 1 điểm” (3 points at 80 %, 1 for every further 5 %), *base* is the first
    clause, and *step* the second.
    """
    first = base[0]
    room = writer.points - highest_clause_points(base)
    not_understood = NotUnderstoodError(step.origin, "clause", step.text)
    # The steps need one fixed amount at one threshold to start from.
    if len(base) > 1 or first.threshold is None or first.share or step.rate is None:
        raise not_understood
    band = first.threshold.band
    start = band.limits[-1]
    # They must go upwards from that threshold, in its unit, and stop only at the standard points.
    has_no_other_cap = step.at_most in (None, writer.points, room)
    rises_to_standard = step.rate.direction == "above" and has_no_other_cap
    starts_elsewhere = step.threshold and step.threshold.band.limits != [start]
    has_same_unit = (first.threshold.unit == "%") == (step.rate.unit == "%")
    if not rises_to_standard or starts_elsewhere or not has_same_unit:
        raise not_understood

    # The first amount is kept above its threshold, so its band gets no upper limit; the steps are added to it.
    quantity = quantity_of([first.threshold])
    onwards = Band(low=band.low, with_low=band.with_low)
    scale = Scale(quantity, bands=((onwards, first),), rest=None, is_complete=False)
    measure = writer.declare(writer.id, with_unit(writer.title, scale), quantity)
    # Without a lower limit above 0, every unit has the first amount.
    base_line = (
        banded_line(scale, measure) if band.low else {"award": "core.full", "points": first.points}
    )
    writer.note(step.origin, "whole_steps")
    steps_line = step_line(
        "award", "core.exceed_points", evolve(step, at_most=room), start, measure
    )
    return [WrittenLine(base_line, (first,)), WrittenLine(steps_line, (step,))]
