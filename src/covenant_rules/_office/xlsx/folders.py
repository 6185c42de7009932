"""The results of many folders as a workbook to filter: one row of headers, then a row for each unit.

A `ScoredFolder` is one bloc's year with its rows; one that has errors is left out of the table.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from decimal import Decimal
from fractions import Fraction
from hashlib import sha256

from covenant_rules._api.folders.results import COLUMNS, FolderRow, ScoredFolder
from covenant_rules._common.diagnostics import ReportError, diagnostic, render_diagnostics
from covenant_rules._common.language import Language, Text, say
from covenant_rules._common.stages import stage_key, stage_name
from covenant_rules._explain.account.mid_year import mid_year_notice
from covenant_rules._office.xlsx.writer import (
    LINE_HEIGHT,
    Book,
    as_number,
    clean_text,
    fit_row,
    set_up_page,
)

MAX_ROWS = 1_048_575  # of a worksheet, below its headers
NARROW_COLUMNS = ("bloc", "stage", "status", "total", "low", "high", "rank", "themed", "edition")


def folders_workbook(folders: Iterable[ScoredFolder], language: Language) -> bytes:
    """Return the table, and on a second worksheet what a reader must know about its folders.

    Raises:
        ReportError: as soon as there are more rows than Excel holds.
    """
    # The folders are scored as they are taken, so counting here stops the work as soon as the table is too long.
    scored_folders = []
    row_count = 0
    for scored in folders:
        row_count += len(scored.rows)
        if row_count > MAX_ROWS:
            raise ReportError(diagnostic("E592", limit=MAX_ROWS))
        scored_folders.append(scored)

    book = Book(say("folders.results", language), _occasion(scored_folders))
    widths = {column: 16 if column in NARROW_COLUMNS else 30 for column in COLUMNS}
    rows = (_cells(row, scored, language) for scored in scored_folders for row in scored.rows)
    _write_worksheet(book, "results", widths, rows, language)
    notes = [
        (scored.folder, note) for scored in scored_folders for note in _notes(scored, language)
    ]
    if notes:
        _write_worksheet(book, "notes", {"folder": 30, "note": 120}, notes, language)
    return book.to_bytes()


def _occasion(folders: Iterable[ScoredFolder]) -> str:
    """Return what tells this table from one of other covenants, editions or stages; a hash, since these may be many."""
    first_rows = (scored.rows[0] for scored in folders if scored.rows)
    occasions = {(row.covenant_title, row.edition, stage_key(row.stage)) for row in first_rows}
    return sha256(ascii(sorted(occasions)).encode()).hexdigest()


def _cells(row: FolderRow, scored: ScoredFolder, language: Language) -> Collection[object]:
    """Return a unit's values in the order of `COLUMNS`, with words in place of ids."""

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
    """Yield that a folder is left out, at mid-year or only an example, and the problems that affect its results."""
    if scored.errors:
        yield say("folders.left_out", language)
    if scored.rows:
        first = scored.rows[0]  # all rows of a folder have the same stage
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
    """Write a table with a filter. *key* names its title in the catalogue, and *widths* has its columns by name."""
    title = say(f"folders.{key}", language)
    worksheet = book.add_sheet(title)
    for column, (name, width) in enumerate(widths.items()):
        worksheet.set_column(column, column, width)
        head = say(f"folders.column_{name}", language)
        worksheet.write_string(0, column, head, book.style("head"))
    worksheet.set_row(0, 2 * LINE_HEIGHT)
    row = 0  # in the end the last, also if there is none under the headers
    for row, cells in enumerate(rows, 1):
        for column, value in enumerate(cells):
            if value is None or value == "":
                worksheet.write_blank(row, column, None, book.style("text"))
            elif isinstance(value, Decimal | int) and as_number(Fraction(value)) is not None:
                style = book.style("number", _number_format(Decimal(value)))
                worksheet.write_number(row, column, float(value), style)
            else:  # words, or a number with more digits than a cell holds
                worksheet.write_string(row, column, clean_text(str(value)), book.style("text"))
        fit_row(worksheet, row, [str(value or "") for value in cells], widths.values())
    worksheet.autofilter(0, 0, row, len(widths) - 1)
    set_up_page(worksheet, footer=title, head_row=0)


def _number_format(number: Decimal) -> str:
    """Return Excel's format that shows just the decimals of *number*: "0.00" for 91.50, and "0" for 3."""
    decimals = format(number, "f").partition(".")[2]
    return f"0.{'0' * len(decimals)}".rstrip(".")
