"""The lines that give the points of one component: a single amount, a scale of bands, or levels to choose from."""

from __future__ import annotations

from fractions import Fraction
from typing import Any

from covenant_rules._engine.formula.quantity import Quantity, Unit, unambiguous_text
from covenant_rules._engine.formula.table import Band
from covenant_rules._load.rule_text import vocabulary as words
from covenant_rules._load.rule_text.components import Component, highest_clause_points, is_ordered
from covenant_rules._load.rule_text.naming import name_of
from covenant_rules._load.rule_text.scales import FULL_PERCENT, LARGEST, ZERO, Scale, read_scale
from covenant_rules._load.rule_text.statements import Clause, NotUnderstoodError
from covenant_rules._load.rule_text.vocabulary import search_pattern
from covenant_rules._load.rule_text.writer import Body, Writer, WrittenLine, level_names

RESULT = Quantity(Unit.NUMBER, ZERO, LARGEST, 2)


def percent_quantity(high: Fraction = FULL_PERCENT) -> Quantity:
    """Return the quantity of a reported share."""
    return Quantity(Unit.PERCENT, ZERO, high, 2)


def component_lines(writer: Writer, component: Component, *, by_hand: bool) -> list[WrittenLine]:
    """Return the lines that give the points of a *component*: one amount, or several levels of which one applies.

    Where the levels are ranges of one figure, units report that figure. Otherwise, and always with *by_hand*, a person
    chooses the level. A component with a formula is not handled here.
    """
    if any(clause.round_to for clause in component):  # only a formula has something to round
        raise NotUnderstoodError(component[0].origin, "clause", component[0].text)
    if len(component) == 1:
        return [WrittenLine(_single_line(writer, component[0]), tuple(component))]
    # A level with “0 điểm toàn tiêu chí” (0 for the whole criterion) also cancels the other components. That takes a
    # penalty on the chosen level, so no figure is asked for then.
    forfeits = forfeits_other_components(writer, component)
    scale = None if by_hand or forfeits else _scale_or_note(writer, component)
    title = component_title(writer, component)
    # “Từ 90%: 5 điểm; dưới 90%: 3 điểm” (from 90 %: 5 points; below: 3) asks for the figure.
    if scale is not None:
        measure = writer.declare(writer.id, with_unit(title, scale), scale.quantity)
        return [WrittenLine(banded_line(scale, measure), tuple(component))]
    # “Tốt: 5 điểm; khá: 3 điểm” (good: 5; fair: 3) asks for the level.
    if not _are_surely_levels(component):  # they might also be meant to add up
        writer.note(component[0].origin, "one_level")
    line = writer.choice("award", component, writer.id, title)
    lines = [WrittenLine(line, tuple(component))]
    if forfeits:
        lines.append(_forfeit_line(writer, component, line))
        # The penalty takes all that the other components can earn, which may be more than they did earn.
        writer.limits["floor"] = ZERO
    return lines


def forfeits_other_components(writer: Writer, component: Component) -> bool:
    """Say whether a level also cancels the other components: “0 điểm toàn tiêu chí” (0 for the whole criterion)."""
    return (
        any(clause.is_for_all for clause in component)
        and highest_clause_points(component) < writer.points
    )


def _forfeit_line(writer: Writer, component: Component, levels_line: Body) -> WrittenLine:
    """Return the penalty that takes what the other components can earn, at the levels that give 0 for the whole."""
    of_other_components = writer.points - highest_clause_points(component)
    lost = dict.fromkeys(levels_line["with"]["levels"], ZERO)
    for name, clause in zip(level_names(component), component, strict=True):
        lost[name] = of_other_components if clause.is_for_all else ZERO
    penalty = {"penalty": "core.levels", "with": {"levels": lost}, "from": levels_line["from"]}
    return WrittenLine(penalty, tuple(clause for clause in component if clause.is_for_all))


def _are_surely_levels(component: Component) -> bool:
    """Say whether the points are in order, and a zero, a threshold or a word such as “khá” (fair) marks a level."""
    has_sign_of_level = any(
        not clause.points
        or clause.threshold
        or search_pattern(f"{words.LEVEL}|{words.LESSER}", clause.condition)
        for clause in component
    )
    return has_sign_of_level and is_ordered([clause for clause in component if clause.points])


def component_title(writer: Writer, component: Component) -> str:
    """Return the title of the question for a component, which should say what the component is about.

    A component that is worth all the points has the criterion's title. One of several is named by the heading above
    it, or else by the words of its first level.
    """
    if highest_clause_points(component) == writer.points:
        return writer.title
    first = component[0]
    if first.lead:
        return first.lead
    # The words around the figure name the topic only if there are a few of them.
    if first.threshold and len(first.threshold.words.split()) > 3:  # noqa: PLR2004
        return first.threshold.words.strip("… :")
    return name_of(first) if first.condition else writer.title


def with_unit(title: str, scale: Scale) -> str:
    """Return *title* with the words that follow the figure, so that nobody reports in another unit.

    For “từ 5 triệu đồng” (from 5 million đồng), it gets “(triệu đồng)”.
    """
    _, first_clause = scale.bands[0]
    threshold = first_clause.threshold
    if threshold is None or scale.quantity.unit is Unit.PERCENT:  # a per cent is its own unit
        return title
    # In the words of a threshold, “…” stands where the figure stood.
    _, _, after_figure = threshold.words.partition("…")
    unit = " ".join(after_figure.split()[:4])
    return f"{title} ({unit})" if unit and unit not in title else title


def banded_line(scale: Scale, measure: str) -> dict[str, Any]:
    """Return the line that gives the fixed points of each band, such as `{">= 90": 5, "< 90": 3}`.

    A band whose points come from a formula (`share`) gets 0 here, since another line pays for it.
    """
    table = {
        band_text(band): ZERO if clause.share else clause.points for band, clause in scale.bands
    }
    # Values in no band get the points of the clause for “còn lại” (all other cases), or else nothing.
    if not scale.is_complete:
        rest = scale.rest
        table["otherwise"] = ZERO if rest is None or rest.share else rest.points
    return {"award": "core.banded", "with": {"table": table}, "from": {"value": measure}}


def band_text(band: Band) -> str:
    """Return a band as a covenant writes it, such as `80 ..< 90`."""
    return band.written(unambiguous_text)


def _scale_or_note(writer: Writer, component: Component) -> Scale | None:
    """Return the bands of a component; if they have a gap or an overlap, leave a note and return None."""
    try:
        return read_scale(component, writer.title)
    except NotUnderstoodError as error:
        writer.notes.append(error.note)
        return None


def _single_line(writer: Writer, clause: Clause) -> dict[str, Any]:
    """Return the line of a component with one clause: points that a person enters, or a question of yes or no."""
    title = clause.origin.title or (clause.condition and name_of(clause))
    # “Có kế hoạch: 2 điểm” (has a plan) holds or does not.
    is_fact = search_pattern(words.FACT, clause.condition) or not clause.is_verbless
    # “Chất lượng hồ sơ: 5 điểm” (quality of the files) is a matter of degree.
    if not clause.condition or (search_pattern(words.DEGREE, clause.condition) and not is_fact):
        return writer.entered("award", clause.points, clause.origin.name, title)
    if not is_fact:  # the words could be either, so a person is told that yes or no was assumed
        writer.note(clause.origin, "all_or_nothing")
    measure = writer.declare(clause.origin.name, title, {"unit": "yes_no"})
    settings = {"yes": clause.points, "no": 0}
    return {"award": "core.yes_no", "with": settings, "from": {"met": measure}}
