"""Read `covenant.xlsx`: a bloc-year as a workbook, with a row for each criterion, line, measure, unit and award.

It is read into the plain values of the four YAML files, with the cell of each, and the loader does the rest.
*shown* is the name of the file in diagnostics. Whoever writes a workbook imports the layout from here.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from functools import partial
from pathlib import Path
from typing import Any

from attrs import evolve

from covenant_rules._common.diagnostics import Diagnostic, Span, SpecError, diagnostic
from covenant_rules._compiler.documents.in_memory import to_yaml_text
from covenant_rules._compiler.documents.yaml_parser import MAX_UNIT_VALUES, parse_yaml
from covenant_rules._load.readers.xlsx_reader import read_workbook
from covenant_rules._load.tabular.grid import Grid
from covenant_rules._load.tabular.rows import HIDDEN_CELLS
from covenant_rules._load.workbook import entry_rows, slots
from covenant_rules._load.workbook.completion import complete_values
from covenant_rules._load.workbook.criteria_rows import read_criteria
from covenant_rules._load.workbook.links import LINKS, ROW_KIND
from covenant_rules._load.workbook.review import confirms_every_rule, review_rows
from covenant_rules._load.workbook.typed_rules import mark_as_once_settled
from covenant_rules._load.workbook.workbook_values import WorkbookValues
from covenant_rules._load.workbook.worksheet_tables import (
    Row,
    Table,
    data_rows,
    find_table,
    keyed_cells,
    target_headers,
)
from covenant_rules._load.workbook.worksheets import (
    AWARDS,
    CRITERIA,
    DAYS,
    ELECTION_KEYS,
    GROUPS,
    HEAD,
    IN_GROUP,
    KEY,
    KIND,
    KINDS,
    LINES,
    MEASURES,
    MERGED,
    MORE,
    POLICY,
    READY,
    RESULT,
    RESULTS,
    SORT,
    STRUCTURED,
    UNIT,
    UNITS,
    VALUE,
    column_heading,
    kind_text,
    nested_kind_text,
    words_for_keys,
)
lazy from covenant_rules._compiler.documents.problems import Document, PathKey

__all__ = [
    "AWARDS", "CRITERIA", "DAYS", "ELECTION_KEYS", "GROUPS", "HEAD", "IN_GROUP", "KEY", "KIND", "KINDS", "LINES",
    "MEASURES", "MERGED", "MORE", "POLICY", "READY", "RESULT", "RESULTS", "SORT", "STRUCTURED", "UNITS", "VALUE",
    "column_heading", "kind_text", "nested_kind_text", "read_award_settings", "read_bloc_workbook",
]  # fmt: skip

NO_COVENANT = "E943"


def read_bloc_workbook(
    data: bytes, shown: str, warnings: list[Diagnostic]
) -> Mapping[str, Document]:
    """Return the covenant, the units and the awards of a workbook, by the names of the files that say the same.

    The text of that YAML goes with each; its places are the cells. Units and awards that nobody wrote are left out.

    Raises:
        SpecError: a cell cannot be taken, or a row stands where it belongs to nothing.
        ReportError: it is no workbook, or holds no covenant.
    """
    book = _read_worksheets(data, shown, warnings)
    covenant = complete_values(book)
    if not confirms_every_rule(book.review or ()):
        mark_as_once_settled(covenant)
    covenant_id = covenant.get("covenant")
    units = covenant.pop("units", None)
    policy = covenant.pop(AWARDS)
    links = covenant.pop(LINKS, None)
    # For each file, the path under which `book.cells` holds its cells, and its values.
    files: dict[str, tuple[PathKey, dict[str, Any]]] = {"covenant.yaml": ((), covenant)}
    if units:
        files["registrations.yaml"] = ((), {"covenant": covenant_id, "units": units})
    if links:
        files["links.yaml"] = ((LINKS,), links)
    if policy.keys() & {
        *RESULTS,
        "facts",
        "periods",
    }:  # general settings alone make no `awards.yaml`
        files["awards.yaml"] = ((AWARDS,), {"covenant": covenant_id, **policy})
    return {
        file_name: _document(book, file_name, prefix, values, shown)
        for file_name, (prefix, values) in files.items()
    }


def read_award_settings(data: bytes, shown: str) -> dict[str, Any]:
    """Return what a workbook says of awards in general, which is no part of a year that has no awards yet."""
    return dict(_read_worksheets(data, shown, []).values.get(AWARDS, {}))


def _read_worksheets(data: bytes, shown: str, warnings: list[Diagnostic]) -> WorkbookValues:
    """Return what the worksheets say, each by itself; raise if none holds criteria, or a row has an error."""
    book = WorkbookValues(warnings)
    grids = [grid for grid in read_workbook(data, shown) if grid.values]
    warnings += [warning for grid in grids for warning in grid.warnings]
    main_keys = [_read_worksheet(book, grid) for grid in grids]
    if KIND not in main_keys:
        raise SpecError(diagnostic(NO_COVENANT, Span(shown, 1, 1), file=Path(shown).name))
    if book.errors:
        raise SpecError(book.errors)
    return book


def _read_worksheet(book: WorkbookValues, grid: Grid) -> str | None:
    """Read a worksheet into *book*, and return the main key that says which of ours it is.

    The result is None for the worksheet Review, which has no main key, and for one that the office added for itself.
    """
    if (review := review_rows(grid)) is not None:  # applied later, when the criteria are known
        book.review = [*(book.review or ()), *review]
        return None
    table = find_table(grid)
    if table is None:
        return None
    if table.main_key == MERGED:  # the worksheet of units
        table = _add_target_columns(book, table)
    # Hidden rows of data are read like any other, which people may not expect.
    if hidden := [row for row in grid.hidden_rows if row > table.key_row]:
        book.warnings.append(diagnostic(HIDDEN_CELLS, grid.span(hidden[0], 1), count=len(hidden)))
    readers: dict[str, Callable[[Iterator[Row]], None]] = {
        KIND: partial(read_criteria, book),
        UNIT: partial(entry_rows.read_measures, book),
        MERGED: partial(entry_rows.read_units, book),
        SORT: partial(entry_rows.read_policy, book),
        KEY: partial(entry_rows.read_settings, book),
        ROW_KIND: partial(entry_rows.read_links, book),
        # The rows of slots wait until the criteria and units are known.
        slots.BELOW: book.slot_rules.extend,
        slots.INDICATOR: book.slot_targets.extend,
    }
    rows = data_rows(table, book.warnings)
    readers[table.main_key](keyed_cells(table, rows, book.errors))
    return table.main_key


def _add_target_columns(book: WorkbookValues, table: Table) -> Table:
    """Return the table of units with a made-up key, such as `target:0`, for each column of targets.

    Those columns have only a visible header, and a column without a key would not be read. Each header is kept in
    *book*, so that its target can be found once the criteria are known.
    """
    keys = dict(table.keys)
    for column, header in target_headers(table).items():
        if column not in table.keys:
            key = f"target:{len(book.target_headers)}"
            keys[column] = key
            book.target_headers[key] = header
    return evolve(table, keys=keys)


def _document(
    book: WorkbookValues, file_name: str, prefix: PathKey, values: dict[str, Any], shown: str
) -> Document:
    """Return *values* as a parsed YAML file, so that the loader can treat the workbook like the files.

    Its diagnostics will point at cells, and call keys by the headers of their columns. *prefix* is the path under
    which *book* holds the cells of this file, such as `("awards",)`.
    """
    yaml_text = to_yaml_text(values, shown=shown, limit=MAX_UNIT_VALUES)
    document = parse_yaml(yaml_text, shown, limit=MAX_UNIT_VALUES)
    start = len(prefix)
    cells = {path[start:]: span for path, span in book.cells.items() if path[:start] == prefix}
    places = evolve(
        document.places, cells=cells, heads=words_for_keys(file_name), moved=book.renumbering.moved
    )
    return evolve(document, places=places)
