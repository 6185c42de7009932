"""Advice for readers: what would gain a point, how a goal is reached, where points were lost."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from fractions import Fraction
from functools import partial
from typing import TYPE_CHECKING

from attrs import frozen

from covenant_rules.account.advice_sentence import format_difference
from covenant_rules.account.phrases import lower_first
from covenant_rules.advice.given_figures import restrictions_of
from covenant_rules.compiled.covenant import Covenant, Criterion, groups_of
from covenant_rules.compiled.printed_numbers import (
    as_decimal,
    format_figure,
    format_number,
    format_points,
    is_named,
)
from covenant_rules.compiled.titles import item_title, printed_number, with_period
from covenant_rules.formula.quantity import IN_WORDS, POINTS, Quantity, Unit
from covenant_rules.model.caps import CAPS
from covenant_rules.model.terms import Combine
from covenant_rules.output.wording.missing import missing
from covenant_rules.output.wording.standings import node_names
from covenant_rules.scoring.scorecard import Scorecard, Status
from covenant_rules.text.language import Language, Text, decimal_places, word, words

if TYPE_CHECKING:
    from covenant_rules.analysis.gains import Gain, Gains, Stopped
    from covenant_rules.analysis.goals import Seeking, Way
    from covenant_rules.analysis.reasons import Reason, Reasons
    from covenant_rules.compiled.bloc import Bloc

MOST_NAMED = 10  # units that have the most points of a node; of more it is said how many they are


@frozen
class Section:
    """A heading with lines under it."""

    heading: Text
    lines: tuple[Text, ...]


def render(sections: Iterable[Section], style: str, language: Language) -> str:
    """Return sections as `text` or `markdown`."""
    head, item = ("## {}\n\n", "- {}\n") if style == "markdown" else ("{}\n", "    {}\n")
    return "".join(
        "\n"
        + head.format(section.heading.in_(language))
        + "".join(item.format(line.in_(language)) for line in section.lines)
        for section in sections
    )


def gains_section(found: Gains, card: Scorecard) -> Section:
    """Return what each measure would bring the unit of *card*."""
    if found.printed is None:
        return Section(_say("gains"), (_pending(card),))
    # A gain that the total does not show is left out where a line says more about its figure.
    answers = Counter(gain.measure for gain in found.gains)
    answers.update(stopped.measure for stopped in found.stopped)
    lines = [
        _gain(card.filled, gain, found.printed)
        for gain in found.gains
        if gain.printed or gain.exact >= 1 or answers[gain.measure] == 1
    ]
    lines += [_stopped(one, card) for one in found.stopped]
    merits = restrictions_of(list(card.filled.lines), card.filled).merits if found.unproved else {}
    for measure, (title, why) in found.unproved.items():
        doubt = _doubt(card, measure, why)
        if why == "given" and measure.partition("@")[0] in merits:
            doubt = _say("unproved_also_given")
        lines.append(_say("unproved", _named(card.filled, measure, title), doubt))
    return Section(_say("gains"), tuple(lines) or (_say("none"),))


def _doubt(card: Scorecard, measure: str, why: str) -> Text:
    """Return why there is no advice; that no points were lost by a figure says more than a search in vain."""
    full = _full_criteria(card, measure)
    if full is not None and why in ("direction", "grain", "compared", "veto"):
        return _say("unproved_full", full)
    return _say(f"unproved_{why}")


def _full_criteria(card: Scorecard, measure: str) -> Text | None:
    """Return the criteria that use *measure*, if the unit has the standard points of them all."""
    name = measure.partition("@")[0]
    criteria = [
        criterion
        for criterion in card.filled.criteria
        if any(name in line.measures for line in criterion.lines)
    ]
    is_full = all(
        0 < criterion.points <= (card.criteria[criterion.id].points.exact or 0)
        for criterion in criteria
    )
    if not criteria or not is_full:
        return None
    return node_names(card.filled, (criterion.id for criterion in criteria))


def goal_section(found: Seeking, bloc: Bloc, card: Scorecard) -> Section:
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
    return Text.each(partial(format_figure, as_decimal(value), POINTS))


def _number(value: Fraction) -> Text:
    return Text.each(lambda at: format_points(value, at))


def _pending(card: Scorecard) -> Text:
    return _say("pending", Text.joined("; ", (gap.title for gap in missing(card, {}))))


def _named(covenant: Covenant, measure: str, title: Text) -> Text:
    """Return the title of a measure, with its period."""
    return with_period(covenant, title, measure.partition("@")[2])


def _gain(covenant: Covenant, gain: Gain, now: Fraction) -> Text:
    """Return what is to be done for any more points, or for one more, and what it brings."""
    gained = _say(
        "gained_about" if decimal_places(gain.exact) is None else "gained", _points(gain.exact)
    )
    title = _named(covenant, gain.measure, gain.title)
    total = "total" if gain.printed == gain.exact else "rounded_total"
    return _say(
        "gain",
        _say(f"wish_{gain.wish}"),
        Text.each(lambda at: lower_first(title.in_(at))),
        _move(gain.quantity, gain.before, gain.after),
        gained,
        _say(total if gain.printed else "same_total", now, now + gain.printed),
    )


def _move(quantity: Quantity, before: Fraction, after: Fraction) -> Text:
    """Return by how much a figure would have to change."""
    ends = [Text.each(partial(format_figure, end, quantity)) for end in (before, after)]
    if quantity.unit is Unit.DATE:
        return _say("move_day", *ends)
    if quantity.unit in IN_WORDS:
        return _say("move_other", *ends)
    if quantity.unit is Unit.PERCENT:
        difference = Text.each(partial(format_difference, before, after, quantity))
    else:  # the unit is said once
        ends[0] = Text.each(partial(format_number, before))
        difference = Text.each(partial(format_number, abs(after - before)))
    return _say("move_up" if after > before else "move_down", *ends, difference)


def _stopped(stopped: Stopped, card: Scorecard) -> Text:
    """Return how much a measure brings at most, and what takes the rest."""
    figure = Text.each(partial(format_figure, stopped.value, stopped.quantity))
    if is_named(stopped.quantity):
        figure = Text.same("“{}”").filled(figure)
    title = _say("as_reported", _named(card.filled, stopped.measure, stopped.title), figure)
    if stopped.kind != "most":
        cause = _cause(stopped, card.filled)
        if stopped.most:
            return _say("most", title, _points(stopped.most), cause)
        return _say("no_gain", title, cause)
    if stopped.most:
        return _say("most_alone", title, _points(stopped.most))
    full = _full_criteria(card, stopped.measure)
    if full is None:
        return _say("no_gain_alone", title)
    return _say("no_gain_full", title, full)


def _cause(stopped: Stopped, covenant: Covenant) -> Text:
    """Return the cap, gate or other step that takes what a measure would bring."""
    if stopped.kind == "cap":
        for criterion in covenant.criteria:
            for line in criterion.lines:
                if line.id == stopped.node and line.at_most is not None:
                    where = node_names(covenant, [criterion.id])
                    return _say(f"stop_{line.effect}_cap", where, _points(line.at_most))
    if not stopped.node:
        where = _say("sheet")
    elif stopped.node in covenant.nodes:
        where = node_names(covenant, [stopped.node])
    else:
        where = Text.same("“{}”").filled(item_title([covenant], stopped.node))
    if stopped.kind in CAPS:
        return word(f"caps.{stopped.kind}_stops").filled(where)
    key = f"stop_{stopped.kind}"
    node = covenant.nodes.get(stopped.node)
    if stopped.kind == "combine" and isinstance(node, Criterion):
        key = _combining(node)
    return _say(key if key in words("advice") else "stop_other", where)


def _combining(criterion: Criterion) -> str:
    """Return the key of the words for how *criterion* takes a gain when it combines its parts."""
    groups = list(groups_of(criterion.items))
    takes_best = Combine.BEST_OF in (criterion.combine, *(group.combine for group in groups))
    has_cap = any(group.at_most is not None for group in groups)
    if takes_best and has_cap:
        return "stop_combine"
    if takes_best:
        return "stop_best_of"
    return "stop_group_cap" if has_cap else "stop_other"


def _reason(key: str, reason: Reason, points: Fraction | None, *more: object) -> Text:
    """Return what one node cost."""
    title = reason.title if reason.node else _say("sheet")
    if printed_number(reason.node):
        title = Text.same("{} {}").filled(reason.node, title)
    return _say(
        "own_rules" if reason.own_rules else key, title, _points(points or Fraction(0)), *more
    )
