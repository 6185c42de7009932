"""Advice for readers: what would gain a point, how a goal is reached, where points were lost."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from fractions import Fraction
from functools import partial
from math import floor, inf
from typing import TYPE_CHECKING

from attrs import frozen

from covenant_rules.compiled.covenant import Covenant
from covenant_rules.compiled.printed_numbers import (
    format_figure,
    format_number,
    format_points,
    to_finite_decimal,
)
from covenant_rules.compiled.titles import printed_number, title_with_period
from covenant_rules.formula.quantity import POINTS, UNITS_IN_WORDS, Quantity, Unit
from covenant_rules.output.wording.missing import missing_items
from covenant_rules.scoring.scorecard import Scorecard, Status
from covenant_rules.text.language import Language, Text, decimal_places, word

if TYPE_CHECKING:
    from covenant_rules.analysis.gains import Gain, Gains
    from covenant_rules.analysis.goals import GoalSearchResult, Way
    from covenant_rules.analysis.reasons import Reason, Reasons
    from covenant_rules.compiled.bloc import Bloc

MOST_NAMED = 10  # units that have the most points of a node; of more it is said how many they are


@frozen
class Section:
    """A heading with lines under it."""

    heading: Text
    lines: tuple[Text, ...]


def render_sections(sections: Iterable[Section], style: str, language: Language) -> str:
    """Return sections as `text` or `markdown`."""
    head, item = ("## {}\n\n", "- {}\n") if style == "markdown" else ("{}\n", "    {}\n")
    return "".join(
        "\n"
        + head.format(section.heading.in_(language))
        + "".join(item.format(line.in_(language)) for line in section.lines)
        for section in sections
    )


def gains_section(found: Gains, card: Scorecard) -> Section:
    """Return a line for each figure that would gain points for the unit of *card*, the near misses first."""
    if found.printed is None:
        return Section(_say("gains"), (_pending(card),))
    largest: dict[str, Gain] = {}
    for gain in sorted(found.gains, key=lambda gain: -gain.exact):
        largest.setdefault(gain.measure, gain)
    most = {stopped.measure: stopped.most for stopped in found.stopped}
    lines = []
    for gain in sorted(largest.values(), key=_nearness):
        line = _gain(card.filled, gain, found.printed)
        if gain.measure in most and most[gain.measure] > gain.exact:
            line = _say("most", line, _points(most[gain.measure]))
        lines.append(line)
    return Section(_say("gains"), tuple(lines) or (_say("none"),))


def _nearness(gain: Gain) -> tuple[Fraction | int, Fraction | float]:
    """Return the key that sorts gains by their whole points, and then by the relative change that they need.

    The search asks for one point, so a fraction beyond it only says how far the answer overshoots.
    A gain under one point has no whole points, and counts as it is.
    """
    points = floor(gain.exact) or gain.exact
    if gain.quantity.unit in UNITS_IN_WORDS or gain.before == 0:
        return -points, inf
    return -points, abs((gain.after - gain.before) / gain.before)


def goal_section(found: GoalSearchResult, bloc: Bloc, card: Scorecard) -> Section:
    """Return how the unit of *card* reaches a goal."""
    ways = found.ways or ((found.combined,) if found.combined else ())
    if found.held_back:
        told = _say("held_back", found.unit, found.goal.class_id)
    elif found.open:
        told = _why_open(card)
    elif found.reached:
        told = _say("reached")
    else:
        told = _say("cheapest" if found.ways else "combined" if ways else "no_way")
    goal = found.goal
    rank = "aim_first" if goal.rank == 1 else "aim_rank"
    rating = bloc.awards.title(goal.class_id) if bloc.awards and goal.class_id else goal.class_id
    aims = {rank: goal.rank, "aim_total": goal.total, "aim_class": rating}
    (aim,) = (_say(key, value) for key, value in aims.items() if value is not None)
    return Section(aim, (told, *(_way(bloc.covenant, way) for way in ways)))


def _why_open(card: Scorecard) -> Text:
    if card.status in (Status.NOT_CLASSIFIED, Status.EXCLUDED):
        return _say("open_unranked")
    if card.total.exact is None:
        return _pending(card)
    return _say("open")


def _way(covenant: Covenant, way: Way) -> Text:
    """Return the changes of a way, and what they bring."""
    moves = [
        Text.same("{} {}").filled(
            _named(covenant, one.measure, one.title), _move(one.quantity, one.before, one.after)
        )
        for one in way.changes
    ]
    place = "" if way.rank is None else _say("then_rank", way.rank)
    return _say("way", Text.joined("; ", moves), way.total, place)


def reasons_sections(found: Reasons, cards: Mapping[str, Scorecard]) -> tuple[Section, Section]:
    """Return where a unit lost points, against the standard and against the best of its bloc."""
    standard = [
        _reason("lost", one, one.lost, one.points, one.standard) for one in found.against_standard
    ]
    best = [
        _reason("behind", one, one.behind, _names(one.best, cards)) for one in found.against_best
    ]
    if cards[found.unit].unrounded.exact is None:
        standard = best = [_pending(cards[found.unit])]
    nothing = [_say("nothing_lost")]
    return (
        Section(_say("against_standard"), tuple(standard or nothing)),
        Section(_say("against_best"), tuple(best or nothing)),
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


def _named(covenant: Covenant, measure: str, title: Text) -> Text:
    """Return the title of a measure, with its period."""
    return title_with_period(covenant, title, measure.partition("@")[2])


def _gain(covenant: Covenant, gain: Gain, now: Fraction) -> Text:
    """Return how a figure is to change, and what it brings."""
    gained = _say(
        "gained_about" if decimal_places(gain.exact) is None else "gained", _points(gain.exact)
    )
    title = _named(covenant, gain.measure, gain.title)
    total = "total" if gain.printed == gain.exact else "rounded_total"
    return _say(
        "gain",
        title,
        _move(gain.quantity, gain.before, gain.after),
        gained,
        _say(total if gain.printed else "same_total", now, now + gain.printed),
    )


def _move(quantity: Quantity, before: Fraction, after: Fraction) -> Text:
    """Return by how much a figure would have to change."""
    ends = [Text.each(partial(format_figure, end, quantity)) for end in (before, after)]
    if quantity.unit is Unit.DATE:
        return _say("move_day", *ends)
    if quantity.unit in UNITS_IN_WORDS:
        return _say("move_other", *ends)
    if quantity.unit is Unit.PERCENT:
        gap = Quantity(Unit.PERCENTAGE_POINT)
        difference = Text.each(partial(format_figure, abs(after - before), gap))
    else:  # the unit is said once
        ends[0] = Text.each(partial(format_number, before))
        difference = Text.each(partial(format_number, abs(after - before)))
    return _say("move_up" if after > before else "move_down", *ends, difference)


def _reason(key: str, reason: Reason, points: Fraction | None, *more: object) -> Text:
    """Return what one node cost."""
    title = reason.title if reason.node else _say("sheet")
    if printed_number(reason.node):
        title = Text.same("{} {}").filled(reason.node, title)
    return _say(
        "own_rules" if reason.own_rules else key, title, _points(points or Fraction(0)), *more
    )
