"""The lines that give the standard points: levels, bands, shares and points for each case."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from fractions import Fraction
from typing import Any

from attrs import evolve

from covenant_rules.formula.quantity import Quantity, Unit, unambiguous_text
from covenant_rules.formula.table import Band
from covenant_rules.office.rule_text import vocabulary as words
from covenant_rules.office.rule_text.naming import name_of
from covenant_rules.office.rule_text.parts import Part, highest_clause_points, is_ordered
from covenant_rules.office.rule_text.scales import (
    FULL_PERCENT,
    LARGEST,
    MAX_PERCENT_OF_PLAN,
    ZERO,
    Scale,
    read_scale,
)
from covenant_rules.office.rule_text.statements import Clause, NotUnderstoodError, Share
from covenant_rules.office.rule_text.thresholds import has_figure
from covenant_rules.office.rule_text.vocabulary import search_pattern
from covenant_rules.office.rule_text.writer import Writer, WrittenLine, level_names
from covenant_rules.text.language import say

RESULT = Quantity(Unit.NUMBER, ZERO, LARGEST, 2)
_EMPTY_WHOLE = r"\b[a-z] ?= ?0\b"


def percent_quantity(high: Fraction = FULL_PERCENT) -> Quantity:
    """Return the quantity of a reported share."""
    return Quantity(Unit.PERCENT, ZERO, high, 2)


def part_lines(
    writer: Writer, part: Part, definitions: Mapping[str, str], *, by_hand: bool
) -> list[WrittenLine]:
    """Return the lines of one part; *by_hand*, a person chooses among its levels."""
    if any(clause.share for clause in part):
        return [WrittenLine(_share_line(writer, part, definitions), tuple(part))]
    if any(clause.round_to for clause in part):
        raise NotUnderstoodError(part[0].origin, "clause", part[0].text)
    if len(part) == 1:
        return [WrittenLine(_single_line(writer, part[0]), tuple(part))]
    has_gate = (
        any(clause.is_for_all for clause in part) and highest_clause_points(part) < writer.points
    )
    scale = None if by_hand or has_gate else _scale_or_note(writer, part)
    title = part_title(writer, part)
    if scale is not None:
        measure = writer.declare(writer.id, with_unit(title, scale), scale.quantity)
        return [WrittenLine(banded_line(scale, measure), tuple(part))]
    is_exclusive = any(
        not clause.points
        or clause.threshold
        or search_pattern(f"{words.LEVEL}|{words.LESSER}", clause.condition)
        for clause in part
    )
    if not (is_exclusive and is_ordered([clause for clause in part if clause.points])):
        writer.note(part[0].origin, "one_level")
    line = writer.choice("award", part, writer.id, title)
    lines = [WrittenLine(line, tuple(part))]
    if has_gate:
        lost = dict.fromkeys(line["with"]["levels"], ZERO)
        for name, clause in zip(level_names(part), part, strict=True):
            lost[name] = writer.points - highest_clause_points(part) if clause.is_for_all else ZERO
        gate = {"penalty": "core.levels", "with": {"levels": lost}, "from": line["from"]}
        lines.append(WrittenLine(gate, tuple(clause for clause in part if clause.is_for_all)))
        writer.limits["floor"] = ZERO
    return lines


def part_title(writer: Writer, part: Part) -> str:
    """Return what a part is about: the criterion, its lead, or the words of its first level."""
    if highest_clause_points(part) == writer.points:
        return writer.title
    first = part[0]
    if first.lead:
        return first.lead
    if first.threshold and len(first.threshold.words.split()) > 3:  # noqa: PLR2004
        return first.threshold.words.strip("… :")
    return name_of(first) if first.condition else writer.title


def with_unit(title: str, scale: Scale) -> str:
    """Return *title* with the words that follow the figure, so that nobody reports in another unit."""
    threshold = scale.bands[0][1].threshold
    if threshold is None or scale.quantity.unit is Unit.PERCENT:
        return title
    unit = " ".join(threshold.words.partition("…")[2].split()[:4])
    return f"{title} ({unit})" if unit and unit not in title else title


def banded_line(scale: Scale, measure: str) -> dict[str, Any]:
    """Return the line that gives the fixed points of each band."""
    table = {
        _written(band): ZERO if clause.share else clause.points for band, clause in scale.bands
    }
    if not scale.is_complete:
        rest = scale.rest
        table["otherwise"] = ZERO if rest is None or rest.share else rest.points
    return {"award": "core.banded", "with": {"table": table}, "from": {"value": measure}}


def _written(band: Band) -> str:
    return band.written(unambiguous_text)


def _scale_or_note(writer: Writer, part: Part) -> Scale | None:
    try:
        return read_scale(part, writer.title)
    except NotUnderstoodError as error:
        writer.notes.append(error.note)
        return None


def _single_line(writer: Writer, clause: Clause) -> dict[str, Any]:
    title = clause.origin.title or (clause.condition and name_of(clause))
    is_fact = search_pattern(words.FACT, clause.condition) or not clause.is_label
    if not clause.condition or (search_pattern(words.DEGREE, clause.condition) and not is_fact):
        return writer.entered("award", clause.points, clause.origin.name, title)
    if not is_fact:
        writer.note(clause.origin, "all_or_nothing")
    measure = writer.declare(clause.origin.name, title, {"unit": "yes_no"})
    settings = {"yes": clause.points, "no": 0}
    return {"award": "core.yes_no", "with": settings, "from": {"met": measure}}


def _share_line(writer: Writer, part: Part, definitions: Mapping[str, str]) -> dict[str, Any]:
    formulas = [clause for clause in part if clause.share]
    formula = formulas[0]
    share = formula.share
    assert share is not None
    if_empty = [clause for clause in part if search_pattern(_EMPTY_WHOLE, clause.condition)]
    if search_pattern(words.PLAN_MISSED, formula.condition):
        # The proportion gives all points at the plan anyway.
        part = [
            one
            for one in part
            if not (search_pattern(words.PLAN_MET, one.condition) and one.points == formula.points)
        ]
    levels = [clause for clause in part if clause not in if_empty]
    unread = NotUnderstoodError(formula.origin, "clause", formula.text)
    if any(clause.is_for_all for clause in part) and highest_clause_points(part) < writer.points:
        raise unread
    for clause in formulas:
        _check_condition(writer, clause)
    rounding = {"round_to": formula.round_to} if formula.round_to else {}
    own = {"points": formula.points} if formula.points != writer.points else {}
    if len(share.parts) > 1 or if_empty:
        if levels != [formula] or formula.threshold or not share.whole:
            raise unread
        return {**_counted_share(writer, formula, if_empty, definitions), **own, **rounding}
    meaning = definitions.get(share.parts[0][0], share.parts[0][0])
    if not share.whole and not search_pattern(f"{words.SHARE_WORD}|hài lòng", meaning):
        raise unread  # a letter that may be a count
    title = _share_title(writer, part, share, definitions)
    if len(part) == 1 and not formula.threshold:
        return {**_plain_share(writer, formula, share, title), **own, **rounding}
    if share.of_level and len(formulas) == 1 and not formula.threshold:
        levels = [evolve(clause, share=share) for clause in part if clause is not formula]
    elif any(clause.share and clause.share.target != share.target for clause in part):
        raise unread
    scale = read_scale(levels, writer.title)
    if scale is None or scale.quantity.unit is not Unit.PERCENT:
        raise unread
    measure = writer.declare(writer.id, title, scale.quantity)
    return _banded_share(scale, share, measure, rounding)


def _check_condition(writer: Writer, formula: Clause) -> None:
    """Words before a formula that are no band can only name its share."""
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


def _share_title(writer: Writer, part: Part, share: Share, definitions: Mapping[str, str]) -> str:
    title = (
        writer.title
        if highest_clause_points(part) == writer.points
        else part[0].lead or part[0].condition
    )
    names = [definitions.get(name, name) for name in (share.parts[0][0], share.whole) if name]
    if (
        search_pattern("^t[ỷỉ] lệ(?: %)?(?: hoàn thành)?$", names[0])
        or names[0].casefold() in title.casefold()
    ):
        return title
    return f"{title.rstrip(':')}: {' / '.join(names)}" if title else " / ".join(names)


def _plain_share(writer: Writer, formula: Clause, share: Share, title: str) -> dict[str, Any]:
    is_of_plan = search_pattern(rf"^{words.PLAN}$", share.whole)
    is_rate = search_pattern(words.SHARE_WORD, writer.title)
    target: object = share.target
    quantity = percent_quantity(
        MAX_PERCENT_OF_PLAN if is_of_plan or share.target > FULL_PERCENT else FULL_PERCENT
    )
    if is_of_plan and (is_rate or search_pattern("đăng k", share.whole)):
        # The target of a rate is seldom 100 %, and the table does not print it.
        writer.note(formula.origin, "registered")
        target = "registered"
        title = writer.title
        quantity = quantity if is_rate else RESULT
    elif is_of_plan:
        title = say("drafting.against_plan", "vi", writer.title)
    measure = writer.declare(writer.id, title, quantity)
    if target == FULL_PERCENT and not is_of_plan:
        return {"award": "core.percentage", "from": {"value": measure}}
    settings = {"target": target, "exceed": "stop"}
    return {"award": "core.proportional", "with": settings, "from": {"actual": measure}}


def _counted_share(
    writer: Writer, formula: Clause, if_empty: Sequence[Clause], definitions: Mapping[str, str]
) -> dict[str, Any]:
    """Return the line for `(b/a) × 1 + (c/a) × 0,5`, which asks for each letter."""
    share = formula.share
    assert share is not None
    if share.target != FULL_PERCENT or any(
        not search_pattern(rf"\b{share.whole} ?=", one.condition) for one in if_empty
    ):
        raise NotUnderstoodError(formula.origin, "clause", formula.text)
    if not if_empty:
        writer.note(formula.origin, "empty_whole", share.whole)

    def declare(name: str) -> str:
        meaning = definitions.get(name, name)
        return writer.declare("", meaning[:1].upper() + meaning[1:], RESULT)

    whole = declare(share.whole)
    weights = {declare(name): points for name, points in share.parts}
    most = FULL_PERCENT * formula.points
    if_zero = FULL_PERCENT * if_empty[0].points if if_empty else ZERO
    ratio = {"of": {"sum": weights}, "to": whole, "if_zero": if_zero}
    return {
        "award": "core.proportional",
        "with": {"target": most, "exceed": "stop"},
        "from": {"actual": {"ratio": ratio, "low": 0, "high": most}},
    }


def _banded_share(
    scale: Scale, share: Share, measure: str, rounding: Mapping[str, Fraction]
) -> dict[str, Any]:
    """Return the line for bands of which some give their points in proportion."""
    reached = Band(low=share.target)
    table = {}
    has_fixed = scale.rest is not None and not scale.rest.share and bool(scale.rest.points)
    for band, clause in scale.bands:
        # From the target on, the proportion is all the points of the band.
        is_in_proportion = clause.share or reached.covers(band)
        table[_written(band)] = clause.points if is_in_proportion else ZERO
        has_fixed |= bool(clause.points) and not is_in_proportion
    if not scale.is_complete:
        table["otherwise"] = scale.rest.points if scale.rest and scale.rest.share else ZERO
    line = {
        "award": "core.banded_share",
        **rounding,
        "with": {"table": table, "target": share.target},
        "from": {"value": measure},
    }
    return {"best_of": [line, banded_line(scale, measure)]} if has_fixed else line
