"""A scorecard as the table that a notebook shows."""

from __future__ import annotations

from covenant_rules._common.language import Language, say
from covenant_rules._engine.compiled.printed_numbers import format_points, printed_points
from covenant_rules._engine.compiled.titles import content_number
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._explain.account.html_table import AccountRow, render_html_table
from covenant_rules._explain.account.sums import total_adjustment
lazy from covenant_rules._engine.scoring.scorecard import Scorecard


def scorecard_table(card: Scorecard, language: Language) -> str:
    """Return the contents of one unit, what leads from their sum to its total, and the total."""
    rows = []
    for content in card.filled.contents:
        title = f"{content_number(card.filled, content.id)} {content.title.in_(language)}"
        rows.append(AccountRow((title, _points(card, card.contents[content.id].points, language))))
    change = total_adjustment(card)  # by caps, scaling or rounding
    if change:
        amount = format_points(change, language, signed=True)
        rows.append(AccountRow((say("papers.adjusted", language), amount)))
    total = _points(card, card.total, language)
    rows.append(AccountRow((say("standings.total", language), total), heading=True))
    reason = card.status_reason
    if reason is not None:  # why the unit is not classified or not ranked
        rows.append(AccountRow((reason.in_(language), "")))
    return render_html_table("scorecard", card.title.in_(language), rows, language)


def _points(card: Scorecard, points: Interval, language: Language) -> str:
    return format_points(printed_points(points, card.filled.rounding), language)
