"""Standings as CSV. Unlike JSON it holds no awards, so it loads nothing that concludes them."""

from __future__ import annotations

import csv
from fractions import Fraction
from io import StringIO

from covenant_rules._common.language import SPREADSHEET_TRIGGERS, Language, exact_text
from covenant_rules._engine.formula.rounding import TABLE_DECIMALS, round_exact
from covenant_rules._engine.scoring.scorecard import STATUSES_WITH_KNOWN_TOTAL
from covenant_rules._load.tabular.cells import BLOC
lazy from covenant_rules._engine.scoring.standing import Standings


def escape_for_spreadsheet(text: str) -> str:
    """Return *text* so that a spreadsheet takes it as text, whatever it begins with.

    >>> escape_for_spreadsheet("=1+1")
    "'=1+1"
    """
    return f"'{text}" if text.startswith(tuple(SPREADSHEET_TRIGGERS)) else text


def csv_text(standings: Standings, _language: Language = "vi") -> str:
    """Return the standings as CSV, a row for each unit and a column for each content.

    Points such as 25/3 are rounded, so that a spreadsheet can add them. JSON has them exactly.
    """
    rounding = standings.covenant.rounding
    decimals = max(TABLE_DECIMALS, rounding.decimals)

    def cell(points: Fraction | None) -> str:
        return "" if points is None else exact_text(round_exact(points, decimals, rounding.mode))

    contents = [content.id for content in standings.covenant.contents]
    has_blocs = any(result.card.bloc for result in standings)
    stream = StringIO()
    writer = csv.writer(stream, lineterminator="\n")
    head = ["unit", "title_vi", "status", "rank", "total", "low", "high", "bonus", "penalty"]
    head += [*(f"content_{name}" for name in contents), "stated", "vetoes"]
    writer.writerow([*head, BLOC] if has_blocs else head)
    for result in standings:
        card = result.card
        total = card.total.exact if card.status in STATUSES_WITH_KNOWN_TOTAL else None
        numbers = [total, card.total.low, card.total.high, card.bonus.exact, card.penalty.exact]
        numbers += [card.contents[name].points.exact for name in contents]
        row = [
            escape_for_spreadsheet(card.unit),
            escape_for_spreadsheet(card.title.vi),
            card.status,
            result.position.rank,
            *map(cell, numbers),
            escape_for_spreadsheet(" ".join(card.stated)),
            escape_for_spreadsheet(" ".join(card.vetoes)),
        ]
        if has_blocs:
            row.append(escape_for_spreadsheet(card.bloc or ""))
        writer.writerow(row)  # csv writes None as an empty cell
    return stream.getvalue()
