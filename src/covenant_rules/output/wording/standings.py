"""What tables, pages and papers say of results alike: points at the decimals of the sheet, and notes."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from fractions import Fraction
from typing import TYPE_CHECKING

from covenant_rules.formula.interval import Interval
from covenant_rules.scoring.gaps import awaited
from covenant_rules.scoring.scorecard import Scorecard, Status
from covenant_rules.scoring.standing import LISTED, Standings
from covenant_rules.scoring.statement.numbers import format_points, printed_points
from covenant_rules.scoring.statement.titles import content_number, printed_number, status_reason
from covenant_rules.sheet.bloc import every_measure
from covenant_rules.sheet.caps import OF_MEASURES
from covenant_rules.text.language import Language, Text, word, words

if TYPE_CHECKING:
    from covenant_rules.sheet.covenant import Covenant, Rounding

MAX_NOTED = 60  # units that each get a note of the same kind


def stage_name(stage: str) -> Text:
    """Return the usual name of a stage, or its id where it has none."""
    return words("standings").get(f"stage_{stage.replace('-', '_')}") or Text.same(stage)


def node_names(covenant: Covenant, nodes: Iterable[str]) -> Text:
    """Return what a reader calls nodes of the sheet: `nội dung 3, tiêu chí 4.1`."""
    contents = {content.id for content in covenant.contents}
    named = []
    for node in nodes:
        if node in contents:
            named.append(word("standings.node_content").filled(content_number(covenant, node)))
        else:
            name = printed_number(node) or line_titles(covenant, [node])
            named.append(word("standings.node_criterion").filled(name))
    return Text.joined(", ", named)


def signed(value: Fraction | None, rounding: Rounding) -> Text:
    """Return a difference with its sign and a true minus; `…` where there is no end to it."""
    if value is None:
        return Text.same("…")
    printed = printed_points(Interval.point(value), rounding)
    return Text.each(lambda at: format_points(printed, at, rounding.decimals, signed=True))


def interval_text(interval: Interval, rounding: Rounding, language: Language) -> str:
    """Return points with all decimals of the covenant, or the two ends of their range."""
    return format_points(printed_points(interval, rounding), language, rounding.decimals)


def total_text(card: Scorecard, rounding: Rounding, language: Language) -> str:
    """Return the total of a unit with all decimals of the sheet, as results are printed."""
    if card.status is Status.NOT_CLASSIFIED:
        return "—"
    return interval_text(card.total, rounding, language)


def notes(standings: Standings, *, with_advice: bool = False) -> Iterator[Text]:
    """Yield what has to be said under the standings: stated points, shared ranks, what is missing.

    Advice on the files belongs on a screen, not on a paper that is signed.
    """
    stated = dict.fromkeys(node for result in standings for node in result.card.stated)
    if stated:
        yield word("standings.stated").filled(node_names(standings.covenant, stated))
    is_large = len(standings) > MAX_NOTED
    ties = {(r.card.bloc, r.rank): r.position.tied for r in standings if r.position.tied}
    if is_large and ties:
        yield word("standings.many_tied")
    elif ties:
        for (_, rank), units in ties.items():
            names = Text.joined(", ", (standings[unit].title for unit in units))
            yield word("standings.tied").filled(rank, len(units), names)
    pending = sum(result.status is Status.PENDING for result in standings)
    if pending > MAX_NOTED:
        yield word("standings.many_pending").filled(pending)
    for result in standings:
        if result.status is Status.PENDING and pending <= MAX_NOTED:
            yield word("standings.pending").filled(result.title, len(result.card.missing))
        yield from _note(result.card)
        by = result.position.broken_by
        if by is not None:
            shown = word("standings.listed") if by == LISTED else _breaker(by, standings.covenant)
            yield word("standings.broken").filled(result.card.title, shown)
    if with_advice:
        yield from awaited(standings.bloc, (result.card for result in standings))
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
    if card.because is not None:
        yield word(f"standings.{card.status}").filled(card.title, status_reason(card))
    if card.vetoes:
        yield word("standings.veto").filled(card.title, line_titles(card.filled, card.vetoes))


def line_titles(covenant: Covenant, ids: Iterable[str]) -> Text:
    """Return the titles of lines, or of the slots that stand for them."""
    titles = {criterion.id: criterion.title for criterion in covenant.criteria}
    titles |= {line.id: line.title for line in covenant.lines}
    quoted = (Text.same("“{}”").filled(titles.get(name, name)) for name in ids)
    return Text.joined(", ", dict.fromkeys(quoted))
