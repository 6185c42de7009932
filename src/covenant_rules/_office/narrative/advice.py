"""Advice for a unit in sentences: what would gain points, how to reach a goal, and where points were lost.

A *gain* is a change of one figure that would raise the total. Its `exact` is the rise before rounding,
and its `printed` the rise of the rounded total. A *way* is a set of changes that reaches a goal.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from fractions import Fraction
from functools import partial
from math import floor, inf

from attrs import frozen

from covenant_rules._common.language import Language, Text, decimal_places, word
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.printed_numbers import (
    format_figure,
    format_number,
    format_points,
    to_finite_decimal,
)
from covenant_rules._engine.compiled.titles import printed_number, title_with_period
from covenant_rules._engine.formula.quantity import POINTS, UNITS_IN_WORDS, Quantity, Unit
from covenant_rules._engine.scoring.scorecard import Scorecard, Status
from covenant_rules._explain.results.missing import missing_items
lazy from covenant_rules._analysis.gains import Gain, Gains
lazy from covenant_rules._analysis.goals import Goal, GoalSearchResult, Way
lazy from covenant_rules._analysis.reasons import Reason, Reasons
lazy from covenant_rules._engine.compiled.bloc import Bloc

MOST_NAMED = 10  # units that have the most points of a node; of more it is said how many they are


@frozen
class Section:
    """A heading with lines under it."""

    heading: Text
    lines: tuple[Text, ...]


def render_sections(sections: Iterable[Section], style: str, language: Language) -> str:
    """Return sections as `text` or `markdown`, each after an empty line."""
    if style == "markdown":
        heading_form, line_form = "\n## {}\n\n", "- {}\n"
    else:
        heading_form, line_form = "\n{}\n", "    {}\n"
    fragments = []
    for section in sections:
        fragments.append(heading_form.format(section.heading.in_(language)))
        fragments += [line_form.format(line.in_(language)) for line in section.lines]
    return "".join(fragments)


def gains_section(analysis: Gains, card: Scorecard) -> Section:
    """Return "What would gain points": a line for the largest gain of each figure, the near misses first."""
    total = analysis.printed
    if total is None:  # figures are missing
        return Section(_say("gains"), (_pending(card),))
    # The search may find several changes of one figure, and only the one that gains most is told.
    largest: dict[str, Gain] = {}
    for gain in sorted(analysis.gains, key=lambda gain: -gain.exact):
        largest.setdefault(gain.measure, gain)
    # For a figure that cannot gain all that was asked for, the most that it can.
    most = {stopped.measure: stopped.most for stopped in analysis.stopped}
    lines = []
    for gain in sorted(largest.values(), key=_nearness):
        line = _gain_text(card.filled, gain, total)
        if gain.measure in most and most[gain.measure] > gain.exact:
            line = _say("most", line, _points(most[gain.measure]))
        lines.append(line)
    return Section(_say("gains"), tuple(lines) or (_say("none"),))


def _nearness(gain: Gain) -> tuple[Fraction | int, Fraction | float]:
    """Return a sort key that puts the most rewarding advice first, and among equals the easiest.

    Gains go by their whole points, so 1.2 and 1.4 are equal: the search asks for one point, and the fraction only
    says how far it overshot. A gain under one point counts as it is. The easiest needs the least relative change.
    """
    points = floor(gain.exact) or gain.exact
    if gain.quantity.unit in UNITS_IN_WORDS or gain.before == 0:
        return -points, inf  # a level, a date or a 0 has no relative change, so it comes last
    return -points, abs((gain.after - gain.before) / gain.before)


def goal_section(search: GoalSearchResult, bloc: Bloc, card: Scorecard) -> Section:
    """Return a heading such as "To reach rank 1", whether the unit of *card* can, and each way that was found."""
    ways = search.ways
    if not ways and search.combined:  # no figure is enough alone, but a few together are
        ways = (search.combined,)
    if search.held_back:  # the points are enough for the class, but another condition is not met
        answer = _say("held_back", search.unit, search.goal.class_id)
    elif search.open:  # it cannot be judged, as while figures are missing
        answer = _why_open(card)
    elif search.reached:
        answer = _say("reached")
    elif search.ways:
        answer = _say("cheapest")  # "Any one of these changes is enough:"
    else:
        answer = _say("combined" if ways else "no_way")
    heading = _goal_heading(search.goal, bloc)
    return Section(heading, (answer, *(_way_text(bloc.covenant, way) for way in ways)))


def _goal_heading(goal: Goal, bloc: Bloc) -> Text:
    """Return "To reach …" with the one thing that a goal names: a rank, a total or a class."""
    if goal.rank is not None:
        return _say("aim_first" if goal.rank == 1 else "aim_rank", goal.rank)
    if goal.total is not None:
        return _say("aim_total", goal.total)
    if bloc.awards and goal.class_id:
        return _say("aim_class", bloc.awards.title(goal.class_id))
    return _say("aim_class", goal.class_id)


def _why_open(card: Scorecard) -> Text:
    if card.status in (Status.NOT_CLASSIFIED, Status.EXCLUDED):
        return _say("open_unranked")
    if card.total.exact is None:
        return _pending(card)
    return _say("open")


def _way_text(covenant: Covenant, way: Way) -> Text:
    """Return a line such as "Late reports from 3 down to 1 (2 less); the total becomes 87.5, rank 2"."""
    changes = [
        Text.same("{} {}").filled(
            _figure_title(covenant, change.measure, change.title),
            _change_text(change.quantity, change.before, change.after),
        )
        for change in way.changes
    ]
    rank = "" if way.rank is None else _say("then_rank", way.rank)
    return _say("way", Text.joined("; ", changes), way.total, rank)


def reasons_sections(losses: Reasons, cards: Mapping[str, Scorecard]) -> tuple[Section, Section]:
    """Return where a unit lost points, against the standard and against the best of its bloc."""
    against_standard = [
        _loss_text("lost", loss, loss.lost, loss.points, loss.standard)
        for loss in losses.against_standard
    ]
    against_best = [
        _loss_text("behind", loss, loss.behind, _names(loss.best, cards))
        for loss in losses.against_best
    ]
    card = cards[losses.unit]
    if card.unrounded.exact is None:  # figures are missing, so both sections only name them
        against_standard = against_best = [_pending(card)]
    nothing = [_say("nothing_lost")]
    return (
        Section(_say("against_standard"), tuple(against_standard or nothing)),
        Section(_say("against_best"), tuple(against_best or nothing)),
    )


def _names(units: Sequence[str], cards: Mapping[str, Scorecard]) -> Text:
    """Return the titles of a few units, or how many they are."""
    if len(units) > MOST_NAMED:
        return word("page.several").filled(len(units))
    return Text.joined("; ", (cards[unit].title for unit in units))


def _say(key: str, *values: object) -> Text:
    shown = (_number(value) if isinstance(value, Fraction) else value for value in values)
    return word(f"advice.{key}").filled(*shown)


def _points(value: Fraction) -> Text:
    return Text.each(partial(format_figure, to_finite_decimal(value), POINTS))


def _number(value: Fraction) -> Text:
    return Text.each(partial(format_points, value))


def _pending(card: Scorecard) -> Text:
    return _say("pending", Text.joined("; ", (gap.title for gap in missing_items(card, {}))))


def _figure_title(covenant: Covenant, measure: str, title: Text) -> Text:
    """Return the title of a measure, with the period if its name has one, as `late@q1` does."""
    return title_with_period(covenant, title, measure.partition("@")[2])


def _gain_text(covenant: Covenant, gain: Gain, total: Fraction) -> Text:
    """Return how a figure is to change, how many points that gains, and what becomes of the *total*."""
    is_endless_decimal = decimal_places(gain.exact) is None
    gained = _say("gained_about" if is_endless_decimal else "gained", _points(gain.exact))
    # `exact` is the gain before rounding, and `printed` by how much the rounded total rises.
    if not gain.printed:
        total_key = "same_total"
    elif gain.printed == gain.exact:
        total_key = "total"
    else:
        total_key = "rounded_total"
    return _say(
        "gain",
        _figure_title(covenant, gain.measure, gain.title),
        _change_text(gain.quantity, gain.before, gain.after),
        gained,
        _say(total_key, total, total + gain.printed),
    )


def _change_text(quantity: Quantity, before: Fraction, after: Fraction) -> Text:
    """Return "from 3 down to 1 (2 less)". Dates, levels and yes or no get no difference."""
    old = Text.each(partial(format_figure, before, quantity))
    new = Text.each(partial(format_figure, after, quantity))
    if quantity.unit is Unit.DATE:
        return _say("move_day", old, new)
    if quantity.unit in UNITS_IN_WORDS:
        return _say("move_other", old, new)
    if quantity.unit is Unit.PERCENT:  # from 90 % to 95 % is 5 percentage points, not 5 %
        percentage_points = Quantity(Unit.PERCENTAGE_POINT)
        difference = Text.each(partial(format_figure, abs(after - before), percentage_points))
    else:  # only the new value has the unit of measure
        old = Text.each(partial(format_number, before))
        difference = Text.each(partial(format_number, abs(after - before)))
    return _say("move_up" if after > before else "move_down", old, new, difference)


def _loss_text(key: str, loss: Reason, points: Fraction | None, *details: object) -> Text:
    """Return what a criterion, a content or the whole covenant cost: "2 Late reports: 2.5 points lost (…)"."""
    is_whole_covenant = not loss.node
    title = _say("sheet") if is_whole_covenant else loss.title
    is_numbered = bool(printed_number(loss.node))  # its id is like `1.2`, and no word
    if is_numbered:
        title = Text.same("{} {}").filled(loss.node, title)
    if loss.own_rules:  # its caps, scaling or rounding took the points, not its parts
        key = "own_rules"
    return _say(key, title, _points(points or Fraction(0)), *details)
