"""The line of a component that gives its points in proportion to a share, as in “Điểm = b/a x 5”.

The share's `parts` are its numerators, each a name with its points, and its `whole` is the denominator. That is empty
where the words name the rate itself, as in “tỷ lệ giải ngân x 5” (rate of disbursement × 5). Its `target` is the per
cent that earns all points. *definitions* say what the letters stand for.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from fractions import Fraction
from typing import Any

from attrs import evolve

from covenant_rules._engine.compiled.titles import upper_first
from covenant_rules._engine.formula.quantity import Unit
from covenant_rules._engine.formula.table import Band
from covenant_rules._load.rule_text import vocabulary as words
from covenant_rules._load.rule_text.awards import (
    RESULT,
    band_text,
    banded_line,
    forfeits_other_components,
    percent_quantity,
)
from covenant_rules._load.rule_text.components import Component, highest_clause_points
from covenant_rules._load.rule_text.scales import (
    FULL_PERCENT,
    MAX_PERCENT_OF_PLAN,
    ZERO,
    Scale,
    read_scale,
)
from covenant_rules._load.rule_text.statements import Clause, NotUnderstoodError, Share
from covenant_rules._load.rule_text.thresholds import has_figure
from covenant_rules._load.rule_text.vocabulary import search_pattern
from covenant_rules._load.rule_text.writer import Writer

# The condition for a denominator of nothing: “a = 0”.
_EMPTY_WHOLE = r"\b[a-z] ?= ?0\b"


def share_line(
    writer: Writer, component: Component, definitions: Mapping[str, str]
) -> dict[str, Any]:
    """Return the line for a *component* whose points come from a formula, and add the measures that it asks for.

    Units report either each letter of the formula, or its rate alone, which may be scored differently in several
    ranges. *definitions* say what the letters mean. A formula that fits none of these cases refuses the rule.
    """
    formulas = [clause for clause in component if clause.share]
    formula = formulas[0]
    share = formula.share
    assert share is not None
    # A clause such as “a = 0: 5 điểm” says what a unit gets when there is nothing to divide by.
    empty_whole = [clause for clause in component if search_pattern(_EMPTY_WHOLE, clause.condition)]
    component = _without_plan_met(component, formula)
    not_understood = NotUnderstoodError(formula.origin, "clause", formula.text)
    # “0 điểm toàn tiêu chí” (0 for the whole criterion) needs a level that a person chooses, which no formula has.
    if forfeits_other_components(writer, component):
        raise not_understood
    for clause in formulas:
        _check_condition(writer, clause)
    rounding = {"round_to": formula.round_to} if formula.round_to else {}
    own_points = {"points": formula.points} if formula.points != writer.points else {}

    # “Điểm = (b/a) x 5 + (c/a) x 2”, or a clause for “a = 0”, needs each letter as a figure.
    # That line has no room for bands or other levels.
    if len(share.parts) > 1 or empty_whole:
        stands_alone = [clause for clause in component if clause not in empty_whole] == [formula]
        if not stands_alone or formula.threshold or not share.whole:
            raise not_understood
        line = _counted_share(writer, formula, empty_whole, definitions)
        return {**line, **own_points, **rounding}
    if not _is_per_cent(share, definitions):
        raise not_understood
    title = _share_title(writer, component, share, definitions)
    # “Điểm = tỷ lệ giải ngân x 5” (rate of disbursement × 5).
    if len(component) == 1 and not formula.threshold:
        return {**_plain_share(writer, formula, share, title), **own_points, **rounding}
    # “Đạt 100%: 5 điểm; dưới 100%: tỷ lệ x 5” (100 %: 5 points; below: the rate × 5).
    scale = _bands_of_share(writer, component, formulas)
    if scale is None or scale.quantity.unit is not Unit.PERCENT:
        raise not_understood
    measure = writer.declare(writer.id, title, scale.quantity)
    return _banded_share(scale, share, measure, rounding)


def _is_per_cent(share: Share, definitions: Mapping[str, str]) -> bool:
    """Say whether units can report the figure of a formula as a per cent, as they can for any quotient.

    “a x 5” has no denominator, so `a` might be a count. It is taken as a per cent only if it is defined as a rate, or
    as “hài lòng” (satisfaction).
    """
    numerator, _ = share.parts[0]
    meaning = definitions.get(numerator, numerator)
    return bool(share.whole or search_pattern(f"{words.SHARE_WORD}|hài lòng", meaning))


def _bands_of_share(
    writer: Writer, component: Component, formulas: Sequence[Clause]
) -> Scale | None:
    """Return the bands of a component; None if they are not those of one rate.

    *formulas* are all that the words state, also one for meeting the plan that *component* no longer holds.
    """
    formula, *further = formulas
    share = formula.share
    assert share is not None
    # A single formula with “điểm tương ứng” (the band's own points) holds in each band.
    if share.of_level and not further and not formula.threshold:
        levels = [evolve(clause, share=share) for clause in component if clause is not formula]
        return read_scale(levels, writer.title)
    # One line has one target, so all its formulas must reach full points at the same per cent.
    if any(clause.share and clause.share.target != share.target for clause in component):
        return None
    return read_scale(component, writer.title)


def _without_plan_met(component: Component, formula: Clause) -> Component:
    """Beside a *formula* for a missed plan, drop the clause for meeting it: the formula gives those points anyway."""
    if not search_pattern(words.PLAN_MISSED, formula.condition):
        return component
    return [
        clause
        for clause in component
        if not (
            search_pattern(words.PLAN_MET, clause.condition) and clause.points == formula.points
        )
    ]


def _check_condition(writer: Writer, formula: Clause) -> None:
    """Check the words before a formula: they may be a band, all other cases, or a missed plan.

    Other words are taken to name the share, with a note. If they hold a condition or a figure, the rule is refused.
    """
    condition = formula.condition
    if (
        not condition
        or formula.threshold
        or search_pattern(f"{words.REST}|{words.PLAN_MISSED}", condition)
    ):
        return
    if search_pattern(f"{words.CONDITIONAL}|{words.LESSER}", condition) or has_figure(condition):
        raise NotUnderstoodError(formula.origin, "clause", formula.text)
    if not formula.origin.is_title:
        writer.note(formula.origin, "share_of", condition)


def _share_title(
    writer: Writer, component: Component, share: Share, definitions: Mapping[str, str]
) -> str:
    """Return the question for a share: the component's topic, and its `numerator / denominator` if that adds to it."""
    is_whole_criterion = highest_clause_points(component) == writer.points
    title = writer.title if is_whole_criterion else component[0].lead or component[0].condition
    numerator, _ = share.parts[0]
    names = [definitions.get(name, name) for name in (numerator, share.whole) if name]
    # “Tỷ lệ hoàn thành” (rate of completion) names nothing.
    is_generic = search_pattern("^t[ỷỉ] lệ(?: %)?(?: hoàn thành)?$", names[0])
    if is_generic or names[0].casefold() in title.casefold():
        return title
    quotient = " / ".join(names)
    return f"{title.rstrip(':')}: {quotient}" if title else quotient


def _plain_share(writer: Writer, formula: Clause, share: Share, title: str) -> dict[str, Any]:
    """Return the line for one formula without bands, and add the measure that it asks for."""
    # Is the denominator “kế hoạch” (the plan), and does the criterion's title speak of a “tỷ lệ” (rate)?
    is_of_plan = search_pattern(rf"^{words.PLAN}$", share.whole)
    is_rate = search_pattern(words.SHARE_WORD, writer.title)
    target: object = share.target
    may_pass_100 = is_of_plan or share.target > FULL_PERCENT
    quantity = percent_quantity(MAX_PERCENT_OF_PLAN if may_pass_100 else FULL_PERCENT)
    # Each unit registers a target and reports its result, if the plan is “đăng ký” (registered). So too if the
    # criterion is a rate: its target is seldom 100 %, and the table does not print it.
    if is_of_plan and (is_rate or search_pattern("đăng k", share.whole)):
        writer.note(formula.origin, "registered")
        target = "registered"
        title = writer.title
        quantity = quantity if is_rate else RESULT
    # For “Điểm = thực hiện/kế hoạch x 5” (done / planned × 5), units report their per cent of the plan.
    elif is_of_plan:
        title = writer.against_plan(writer.title)
    measure = writer.declare(writer.id, title, quantity)
    if target == FULL_PERCENT and not is_of_plan:  # a share that cannot pass 100 %
        return {"award": "core.percentage", "from": {"value": measure}}
    settings = {"target": target, "exceed": "stop"}
    return {"award": "core.proportional", "with": settings, "from": {"actual": measure}}


def _counted_share(
    writer: Writer, formula: Clause, empty_whole: Sequence[Clause], definitions: Mapping[str, str]
) -> dict[str, Any]:
    """Return the line for `(b/a) × 1 + (c/a) × 0,5`, which asks for each letter.

    It is written as one ratio in per cent, 100 × (1·b + 0.5·c) / a, so all its amounts are points times 100.
    *empty_whole* holds the clause for `a = 0`, if there is one.
    """
    share = formula.share
    assert share is not None
    # The ratio has no other target, and only the denominator's letter may be the one that is 0.
    if share.target != FULL_PERCENT or any(
        not search_pattern(rf"\b{share.whole} ?=", clause.condition) for clause in empty_whole
    ):
        raise NotUnderstoodError(formula.origin, "clause", formula.text)
    if not empty_whole:  # tell a person that a denominator of 0 is taken to earn nothing
        writer.note(formula.origin, "empty_whole", share.whole)

    def declare(name: str) -> str:
        meaning = definitions.get(name, name)
        return writer.declare("", upper_first(meaning), RESULT)

    whole = declare(share.whole)
    weights = {declare(name): points for name, points in share.parts}
    most = FULL_PERCENT * formula.points
    if_zero = FULL_PERCENT * empty_whole[0].points if empty_whole else ZERO
    ratio = {"of": {"sum": weights}, "to": whole, "if_zero": if_zero}
    return {
        "award": "core.proportional",
        "with": {"target": most, "exceed": "stop"},
        "from": {"actual": {"ratio": ratio, "low": 0, "high": most}},
    }


def _banded_share(
    scale: Scale, share: Share, measure: str, rounding: Mapping[str, Fraction]
) -> dict[str, Any]:
    """Return the line for ranges of a rate, of which some give their points in proportion to that rate.

    In “từ 80%: tỷ lệ x 5; dưới 80%: 2 điểm” (from 80 %: the rate × 5; below: 2 points), one range is in proportion and
    the other is fixed. No rule does both. So each kind gets a line that has 0 in the ranges of the other, and the
    better of the two lines counts.
    """
    from_target = Band(low=share.target)
    table = {}
    has_fixed = scale.rest is not None and not scale.rest.share and bool(scale.rest.points)
    for band, clause in scale.bands:
        # From the target on, the proportion is all the points of the band.
        is_in_proportion = clause.share or from_target.covers(band)
        table[band_text(band)] = clause.points if is_in_proportion else ZERO
        has_fixed |= bool(clause.points) and not is_in_proportion
    # Values in no range are paid here only if the clause for all other values is a formula too.
    if not scale.is_complete:
        table["otherwise"] = scale.rest.points if scale.rest and scale.rest.share else ZERO
    line = {
        "award": "core.banded_share",
        **rounding,
        "with": {"table": table, "target": share.target},
        "from": {"value": measure},
    }
    return {"best_of": [line, banded_line(scale, measure)]} if has_fixed else line
