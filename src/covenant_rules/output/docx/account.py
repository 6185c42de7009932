"""The account of one unit, to sign."""

from __future__ import annotations

from covenant_rules.output.docx.tables import Row, number_width, table
from covenant_rules.output.docx.year import Year
from covenant_rules.scoring.statement.numbers import format_points
from covenant_rules.scoring.statement.rows import RowKind, statement
from covenant_rules.scoring.statement.titles import printed_number
from covenant_rules.text.language import say


def write_account(year: Year, unit: str) -> bytes:
    """Return a sentence and the points for each criterion, then the class."""
    language = year.language
    rows = []
    for row in statement(year.standings[unit].ledger, language):
        standard = "" if row.standard is None else format_points(row.standard, language)
        points = row.amount(language, year.standings.covenant.rounding.decimals)
        cells = [printed_number(row.id), row.title, standard, points]
        rows.append(
            Row(
                cells,
                bold=row.depth == 0,
                heading=row.kind in (RowKind.CONTENT, RowKind.SUBTOTAL),
                remark="\n".join(row.sentences),
            )
        )
    heads = [
        say(f"papers.{key}", language) for key in ("head_number", "text", "standard", "points")
    ]
    policy = year.standings.bloc.awards
    given = year.classes.get(unit)
    return year.write(
        "giai-trinh",
        name=year.names[unit],
        account=table(
            heads, rows, [number_width(rows), 0, 16, 20], "clrr", together=False, signed=True
        ),
        rating=policy.title(given).in_(language) if policy and given else "",
        reasons=year.class_reasons(unit),
    )
