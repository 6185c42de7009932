"""Points for each step by which a result passes or misses a threshold."""

from __future__ import annotations

import re
from collections.abc import Sequence
from fractions import Fraction
from typing import Any

from attrs import evolve

from covenant_rules.formula.table import Band
from covenant_rules.office.rule_text import vocabulary as words
from covenant_rules.office.rule_text.awards import RESULT, banded_line, percent_quantity, with_unit
from covenant_rules.office.rule_text.parts import Part, highest_clause_points
from covenant_rules.office.rule_text.scales import (
    FULL_PERCENT,
    MAX_PERCENT_OF_PLAN,
    Scale,
    quantity_of,
)
from covenant_rules.office.rule_text.statements import Clause, NotUnderstoodError
from covenant_rules.office.rule_text.thresholds import read_threshold
from covenant_rules.office.rule_text.vocabulary import search_pattern
from covenant_rules.office.rule_text.writer import Writer, WrittenLine
from covenant_rules.text.language import say

_NAMED_TARGET = rf"\b(?:dưới|so với(?: mức)?) ({words.NUMBER}) ?%"


def compares_with_target(clause: Clause) -> bool:
    """Say whether a clause counts per cents from the target of its criterion, and from nothing else."""
    rate = clause.rate
    if rate is None or rate.unit != "%" or not rate.direction or not clause.sign:
        return False
    compared = search_pattern(r"\bso với (.*)", clause.condition)
    if compared and not search_pattern(rf"^(?:{words.PLAN}|mức|quy định|yêu cầu|\d)", compared[1]):
        return False
    without_cap = re.sub(words.CAP, "", clause.text, flags=re.IGNORECASE)
    return not search_pattern(
        r"\b(?:nếu|khi|nhưng)\b", without_cap.partition(" ")[2].partition("nhưng t")[0]
    )


def target_lines(
    writer: Writer, met: Clause | None, steps: Sequence[Clause]
) -> list[WrittenLine] | None:
    """Return the lines that take or add points for each per cent from a target, if one is named.

    *met* is the clause that gives the points at the target; without it, the title names the target.
    """
    wording = met.condition if met else writer.title
    threshold = read_threshold(wording)
    spoken = " ".join([wording, *(step.condition for step in steps)])
    is_of_plan = search_pattern(words.PLAN, spoken) is not None
    if search_pattern(words.EARLIER_PERIOD, wording) and threshold is None:
        is_of_plan = all(search_pattern(words.PLAN, step.condition) for step in steps)
    is_rate = search_pattern(words.SHARE_WORD, writer.title) is not None
    named = {words.read_number(limit) for limit in re.findall(_NAMED_TARGET, spoken, re.IGNORECASE)}
    target: Fraction | None
    if threshold and threshold.unit == "%" and len(set(threshold.band.limits)) == 1:
        target = threshold.band.limits[0]
        is_rate = not is_of_plan
    elif len(named) == 1 and not re.search(r"\d", wording):
        target = named.pop()
        is_rate = not is_of_plan
    elif is_of_plan and not re.search(r"\d", wording):
        # The target of a rate is seldom 100 %, and the table does not print it.
        target = None if is_rate or search_pattern("đăng k", spoken) else FULL_PERCENT
    else:
        return None
    _check_sides(steps)
    origin = steps[0].origin
    is_relative = target is None and not is_rate
    title = writer.title if met is None or met.points == writer.points else met.condition
    if target is not None and not is_rate:
        title = say("drafting.against_plan", "vi", title)
    measure = writer.declare(
        writer.id, title, RESULT if is_relative else percent_quantity(MAX_PERCENT_OF_PLAN)
    )
    if target is None:
        writer.note(origin, "registered")
    writer.note(origin, "whole_steps")
    if target is None and is_rate:
        writer.note(origin, "percentage_points")
    is_share = (
        is_rate and target is not None and search_pattern(words.SHARE_WORD, title) is not None
    )
    if is_share and target == FULL_PERCENT and all(step.sign == "penalty" for step in steps):
        writer.note(origin, "may_pass_all")
    rule = "core.exceed_relative" if is_relative else "core.exceed_points"
    lines = []
    for step in steps:
        is_implied = step.rate is not None and step.rate.is_implied
        if step.threshold and not is_implied and step.threshold.band.limits[0] != target:
            raise NotUnderstoodError(step.origin, "clause", step.text)
        body = step_line(step.sign or "award", rule, step, target or "registered", measure)
        lines.append(WrittenLine(body, (step,)))
    return lines


def _check_sides(steps: Sequence[Clause]) -> None:
    signs = {step.sign for step in steps}
    sides = {step.rate.direction for step in steps if step.rate}
    if not len(steps) == len(signs) == len(sides):
        raise NotUnderstoodError(steps[-1].origin, "clause", steps[-1].text)


def step_line(effect: str, rule: str, step: Clause, target: object, measure: str) -> dict[str, Any]:
    """Return the line for the whole steps of *measure* from *target*."""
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


def rising_lines(writer: Writer, base: Part, step: Clause) -> list[WrittenLine]:
    """Return the lines for points at a threshold, and more for each step above it up to the standard."""
    first = base[0]
    room = writer.points - highest_clause_points(base)
    unread = NotUnderstoodError(step.origin, "clause", step.text)
    if len(base) > 1 or first.threshold is None or first.share or step.rate is None:
        raise unread
    band = first.threshold.band
    start = band.limits[-1]
    is_above = step.rate.direction == "above" and step.at_most in (None, writer.points, room)
    if not is_above or (step.threshold and step.threshold.band.limits != [start]):
        raise unread
    if (first.threshold.unit == "%") != (step.rate.unit == "%"):
        raise unread
    quantity = quantity_of([first.threshold])
    onwards = Band(low=band.low, with_low=band.with_low)
    scale = Scale(quantity, ((onwards, first),), None, is_complete=False)
    measure = writer.declare(writer.id, with_unit(writer.title, scale), quantity)
    line = (
        banded_line(scale, measure) if band.low else {"award": "core.full", "points": first.points}
    )
    writer.note(step.origin, "whole_steps")
    more = step_line("award", "core.exceed_points", evolve(step, at_most=room), start, measure)
    return [WrittenLine(line, (first,)), WrittenLine(more, (step,))]
