"""The table of many folders as CSV or JSON, piece by piece, so that no row need be kept."""

from __future__ import annotations

import csv
import json
from collections.abc import Iterable, Iterator
from decimal import Decimal
from io import StringIO

from covenant_rules._api.folders.results import COLUMNS, ScoredFolder
from covenant_rules._office.data.standings_csv import escape_for_spreadsheet


def csv_pieces(folders: Iterable[ScoredFolder]) -> Iterator[str]:
    """Yield the header, and then the lines of each folder."""
    yield ",".join(COLUMNS) + "\n"
    for scored in folders:
        lines = StringIO()
        writer = csv.writer(lines, lineterminator="\n")
        writer.writerows(map(_csv_cell, row.to_dict().values()) for row in scored.rows)
        yield lines.getvalue()


def json_pieces(folders: Iterable[ScoredFolder]) -> Iterator[str]:
    """Yield one document with the `rows`, each on a line, and the `faulty` folders."""
    faulty = []
    separator = "\n"
    yield '{"rows": ['
    for scored in folders:
        if scored.errors:
            errors = [error.to_dict() for error in scored.errors]
            faulty.append({"folder": scored.folder, "errors": errors})
        for row in scored.rows:
            yield separator + json.dumps(row.to_dict(), ensure_ascii=False, default=_decimal_text)
            separator = ",\n"
    yield f'\n], "faulty": {json.dumps(faulty, ensure_ascii=False, indent=2)}}}\n'


def _csv_cell(value: object) -> object:
    match value:
        case str():
            return escape_for_spreadsheet(value)
        case tuple():
            return escape_for_spreadsheet(" ".join(value))
        case bool():
            return "true" if value else "false"
        case Decimal():
            return _decimal_text(value)
    return value


def _decimal_text(number: Decimal) -> str:
    return format(number, "f")  # `str` writes a zero with eight decimals as 0E-8
