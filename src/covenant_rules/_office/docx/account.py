"""The account of one unit, to sign."""

from __future__ import annotations

from covenant_rules._common.language import say
from covenant_rules._engine.compiled.printed_numbers import format_points
from covenant_rules._engine.compiled.titles import printed_number
from covenant_rules._explain.account.sums import RowKind
from covenant_rules._explain.results.standings import total_text
from covenant_rules._load.office import Body
from covenant_rules._office.docx.tables import Row, number_width, table
from covenant_rules._office.docx.year import Year
from covenant_rules._office.narrative.letterhead import text_or
from covenant_rules._office.narrative.printed_account import printed_rows


def write_account(year: Year, unit: str) -> bytes:
    """Return a unit's account (giải trình) as a Word file: its points with their sentences, its class and awards."""
    language = year.language
    result = year.standings[unit]
    rounding = year.standings.covenant.rounding
    account = printed_rows(result.ledger, language)
    # An account of six months may have no total yet, and then tells nothing that follows from one.
    awaits_year_end = result.card.is_classified and account[-1].points is None
    rows = []
    for row in account:
        standard = "" if row.standard is None else format_points(row.standard, language)
        points = row.amount(language, rounding.decimals)
        rows.append(
            Row(
                [printed_number(row.id), row.title, standard, points],
                bold=row.depth == 0,
                heading=row.kind in (RowKind.CONTENT, RowKind.SUBTOTAL),
                remark="\n".join(row.sentences),
            )
        )
    heads = [
        say(f"papers.{key}", language) for key in ("head_number", "text", "standard", "points")
    ]
    widths = [number_width(rows), 0, 19, 20]  # in millimetres; 0 takes what is left
    policy = year.standings.bloc.awards  # None if the year has no classes or awards
    class_id = None if awaits_year_end else year.classes.get(unit)
    reasons = [] if awaits_year_end else year.own_reasons(unit, is_personal=year.body is Body.STAFF)
    return year.write(
        "giai-trinh",
        name=year.names[unit],
        account=table(heads, rows, widths, alignments="clrr", together=False, signed=True),
        rating=policy.title(class_id).in_(language) if policy and class_id else "",
        reasons=[*reasons, *year.remarks.get(unit, ())],
        representative=text_or(year.member(unit).name, "", language),
        total="—" if awaits_year_end else total_text(result.card, rounding, language),
        rank=result.rank or "",
    )
