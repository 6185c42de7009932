"""Standings and conclusions as a notebook shows them."""

from __future__ import annotations

from html import escape

from covenant_rules._common.language import Language, say
from covenant_rules._engine.awards.conclude import Conclusions
from covenant_rules._engine.scoring.standing import Standings
from covenant_rules._explain.account.html_table import AccountRow, render_html_table
from covenant_rules._explain.account.mid_year import title_at_stage
from covenant_rules._explain.account.sums import RowKind
from covenant_rules._explain.results.awards import conclusion_lines
from covenant_rules._explain.results.tables import INCLUDED_IN_TOTAL, ranking_table, sort_best_first


def standings_table(standings: Standings, language: Language) -> str:
    """Return the total of each unit, followed by the series that add up to it."""
    standings = sort_best_first(standings)
    table = ranking_table(standings)
    total = [series for series in table.series if series.kind == RowKind.TOTAL]
    # The bonus and the penalty are inside the other series already, and would seem to be added again.
    addends = [
        series for series in table.series if series.kind not in (RowKind.TOTAL, INCLUDED_IN_TOTAL)
    ]
    printed_series = [*total, *addends]

    head = [
        say("standings.unit", language),
        *(series.head.in_(language) for series in printed_series),
    ]
    names = [f"{result.position.shown} · {result.title.in_(language)}" for result in standings]
    columns = [table.texts(series, language) for series in printed_series]
    rows = [AccountRow(cells, heading=True) for cells in zip(names, *columns, strict=True)]
    title = title_at_stage(standings.covenant.title, standings.stage)
    html = render_html_table("standings", title.in_(language), rows, language, head)
    return html + "".join(f"<p>{escape(note.in_(language))}</p>\n" for note in table.legend())


def conclusions_block(conclusions: Conclusions, language: Language) -> str:
    """Return all awards and classes as preformatted text."""
    text = escape("\n".join(conclusion_lines(conclusions, language)))
    return f'<pre class="conclusions" lang="{language}">{text}</pre>'
