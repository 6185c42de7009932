"""The table of many folders as a workbook to filter: one row of headers, then a row for each unit."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from decimal import Decimal
from fractions import Fraction

from covenant_rules.account.mid_year import mid_year_notice
from covenant_rules.folders.results import COLUMNS, FolderRow, ScoredFolder
from covenant_rules.office.xlsx.writer import LINE_HEIGHT, Book, as_number, fit, page, text
from covenant_rules.text.diagnostics import ReportError, diagnostic, render_diagnostics
from covenant_rules.text.language import Language, Text, say
from covenant_rules.text.stages import stage_name

MAX_ROWS = 1_048_575  # of a worksheet, below its headers
NARROW_COLUMNS = ("bloc", "stage", "status", "total", "low", "high", "rank", "themed", "edition")


def folders_workbook(folders: Iterable[ScoredFolder], language: Language) -> bytes:
    """Return the table, and on a second worksheet what a reader must know about its folders.

    Raises:
        ReportError: as soon as there are more rows than Excel holds.
    """
    kept = []
    count = 0
    for scored in folders:
        count += len(scored.rows)
        if count > MAX_ROWS:
            raise ReportError(diagnostic("E592", limit=MAX_ROWS))
        kept.append(scored)

    book = Book(say("folders.results", language))
    widths = {column: 16 if column in NARROW_COLUMNS else 30 for column in COLUMNS}
    rows = (_cells(row, scored, language) for scored in kept for row in scored.rows)
    _write_worksheet(book, "results", widths, rows, language)
    notes = [(scored.folder, note) for scored in kept for note in _notes(scored, language)]
    if notes:
        _write_worksheet(book, "notes", {"folder": 30, "note": 120}, notes, language)
    return book.data()


def _cells(row: FolderRow, scored: ScoredFolder, language: Language) -> Collection[object]:
    def titled(ids: Sequence[str], titles: Mapping[str, Text]) -> str:
        return "; ".join(titles[name].in_(language) for name in ids)

    worded = {
        "stage": stage_name(row.stage).in_(language),
        "status": say(f"standings.status_{row.status}", language),
        "class": titled([row.class_] if row.class_ else [], scored.class_titles),
        "awards": titled(row.awards, scored.award_titles),
        "undecided_classes": titled(row.undecided_classes, scored.class_titles),
        "undecided_awards": titled(row.undecided_awards, scored.award_titles),
        "themed": "x" if row.themed else None,
    }
    return (row.to_dict() | worded).values()


def _notes(scored: ScoredFolder, language: Language) -> Iterator[str]:
    if scored.errors:
        yield say("folders.left_out", language)
    if scored.rows:
        first = scored.rows[0]
        if notice := mid_year_notice(first.stage, themed=first.themed):
            yield notice.in_(language)
    if scored.illustrative:
        yield say("standings.illustrative", language)
    yield from render_diagnostics(
        [problem for problem in scored.diagnostics if problem.affects_results], language
    )


def _write_worksheet(
    book: Book,
    key: str,
    widths: Mapping[str, int],
    rows: Iterable[Collection[object]],
    language: Language,
) -> None:
    title = say(f"folders.{key}", language)
    worksheet = book.sheet(title)
    for column, (name, width) in enumerate(widths.items()):
        worksheet.set_column(column, column, width)
        worksheet.write_string(
            0, column, say(f"folders.column_{name}", language), book.style("head")
        )
    worksheet.set_row(0, 2 * LINE_HEIGHT)
    line = 0
    for line, cells in enumerate(rows, 1):
        for column, value in enumerate(cells):
            if value is None or value == "":
                worksheet.write_blank(line, column, None, book.style("text"))
            elif isinstance(value, Decimal | int) and as_number(Fraction(value)) is not None:
                style = book.style("number", _number_format(Decimal(value)))
                worksheet.write_number(line, column, float(value), style)
            else:
                worksheet.write_string(line, column, text(str(value)), book.style("text"))
        fit(worksheet, line, [str(value or "") for value in cells], widths.values())
    worksheet.autofilter(0, 0, line, len(widths) - 1)
    page(worksheet, footer=title, head_row=0)


def _number_format(number: Decimal) -> str:
    decimals = format(number, "f").partition(".")[2]
    return f"0.{'0' * len(decimals)}".rstrip(".")
