"""The points that are stated or agreed for a content or criterion, as an account tells them period by period.

A *row* is the key under which a report has such points: `1.1@t3` for one period, or `1.1` for the year.
"""

from __future__ import annotations

from covenant_rules._common.language import Language, say
from covenant_rules._engine.compiled.bloc import Report
from covenant_rules._engine.compiled.printed_numbers import format_figure
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.formula.quantity import POINTS


def entered_row(report: Report, node_id: str, period: str | None) -> str | None:
    """Return the row that gives a node its points in *period*: that of the period, or else that of the year."""
    rows = (id_at_period(node_id, period), node_id)
    return next((row for row in rows if row in report.stated), None)


def entered_text(report: Report, row: str, language: Language) -> str:
    """Return "38 points" with any note, or "35 points agreed by a meeting (WHO)"."""
    points = format_figure(report.stated[row], POINTS, language, exactly=True)
    if row in report.agreed:
        return say("ledger.agreed_points", language, points, report.agreed[row])
    note = report.notes.get(f"points:{row}")
    return f"{points} ({note})" if note else points
