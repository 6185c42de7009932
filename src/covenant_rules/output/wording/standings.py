"""What tables, pages and papers say of results alike: points at the decimals of the sheet, and notes."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from fractions import Fraction
from typing import TYPE_CHECKING

from covenant_rules.formula.rounding import round_exact
from covenant_rules.scoring.scorecard import Scorecard, Status
from covenant_rules.scoring.standing import LISTED, Standings
from covenant_rules.sheet.bloc import every_measure
from covenant_rules.sheet.caps import OF_MEASURES
from covenant_rules.text.language import Language, Text, decimal_places, number_text, word, words

if TYPE_CHECKING:
    from covenant_rules.formula.interval import Interval
    from covenant_rules.sheet.covenant import Content, Covenant, Rounding

STATED = "*"  # marks points that a report stated


def stage_name(stage: str) -> Text:
    """Return the usual name of a stage, or its id where it has none."""
    return words("standings").get(f"stage_{stage.replace('-', '_')}") or Text.same(stage)


def node_names(covenant: Covenant, nodes: Iterable[str]) -> Text:
    """Return what a reader calls nodes of the sheet: `nội dung 3, tiêu chí 4.1`."""
    contents = {content.id for content in covenant.contents}
    named = (
        word(f"standings.node_{'content' if node in contents else 'criterion'}").filled(node)
        for node in nodes
    )
    return Text.joined(", ", named)


def number(value: Fraction, rounding: Rounding, language: Language) -> str:
    """Return *value* at the decimals of the sheet; one that has more is marked as about that."""
    places = decimal_places(value)
    if places is not None and places <= rounding.decimals:
        return number_text(value, language)
    about = round_exact(value, rounding.decimals, rounding.mode)
    return f"≈{number_text(about, language)}"


def signed(value: Fraction | None, rounding: Rounding) -> Text:
    """Return a difference with its sign and a true minus; `…` where there is no end to it."""
    if value is None:
        return Text.same("…")
    sign = "−" if value < 0 else "+" if value > 0 else ""
    return Text.each(lambda at: sign + number(abs(value), rounding, at))


def interval_text(interval: Interval, rounding: Rounding, language: Language) -> str:
    """Return a number, or the two ends of an interval."""
    if interval.exact is not None:
        return number(interval.exact, rounding, language)
    ends = (interval.low, interval.high)
    return "–".join("…" if end is None else number(end, rounding, language) for end in ends)


def amounts(standings: Standings, what: Content | str, language: Language) -> list[str]:
    """Return the points of all units in a content, or their `bonus`, `penalty` or `total`.

    Stated points are marked before the number, so that digits stand under one another.
    """
    rounding, cards = standings.covenant.rounding, [result.card for result in standings]
    if what == "total":
        return [total_text(card, rounding, language) for card in cards]
    if isinstance(what, str):
        return [interval_text(getattr(card, what), rounding, language) for card in cards]
    scores = (card.contents[what.id] for card in cards)
    return [
        (STATED if score.stated else "") + interval_text(score.points, rounding, language)
        for score in scores
    ]


def total_text(card: Scorecard, rounding: Rounding, language: Language) -> str:
    """Return the total of a unit with all decimals of the sheet, as results are printed."""
    if card.status is Status.NOT_CLASSIFIED:
        return "—"
    if card.total.exact is not None:
        return number_text(card.total.exact, language, rounding.decimals)
    return interval_text(card.total, rounding, language)


def notes(standings: Standings) -> Iterator[Text]:
    """Yield what has to be said under the standings: stated points, shared ranks, what is missing."""
    stated = dict.fromkeys(node for result in standings for node in result.card.stated)
    if stated:
        yield word("standings.stated").filled(node_names(standings.covenant, stated))
    titles, told = {r.card.unit: r.card.title for r in standings}, set[int]()
    for result in standings:
        position = result.position
        if position.rank is not None and position.tied and position.rank not in told:
            told.add(position.rank)
            units = [titles[unit] for unit in position.tied]
            names = Text.joined(", ", units)
            yield word("standings.tied").filled(position.rank, len(units), names)
    for result in standings:
        yield from _note(result.card)
        by = result.position.broken_by
        if by is not None:
            shown = word("standings.listed") if by == LISTED else _breaker(by, standings.covenant)
            yield word("standings.broken").filled(result.card.title, shown)
    if standings.bloc.illustrative:
        yield word("standings.illustrative")


def _breaker(name: str, covenant: Covenant) -> Text:
    """Return a tie-breaker in words, such as `penalty 1.2`."""
    what, _, of = name.partition(" ")
    titles = {name: node.title for name, node in covenant.nodes.items()}
    if what in OF_MEASURES:
        titles = {name: one.title for name, one in every_measure(covenant).items()}
    title = titles.get(of, Text.same(of))
    return word(f"standings.by_{what}{'_of' if of else ''}").filled(title)


def _note(card: Scorecard) -> Iterator[Text]:
    if card.status is Status.PENDING:
        yield word("standings.pending").filled(card.title, len(card.missing))
    elif card.because is not None:
        yield word(f"standings.{card.status}").filled(card.title, card.because)
    if card.vetoes:
        yield word("standings.veto").filled(card.title, ", ".join(card.vetoes))
