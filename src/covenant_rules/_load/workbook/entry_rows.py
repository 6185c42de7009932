"""Read the worksheets on which each row is one entry: measures, units, the policy, links and general settings.

Each function puts its rows into the book. A row is a list of cells, each with the key of its column.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from functools import partial
from typing import Any

from covenant_rules._common.diagnostics import Span, SpecError, diagnostic
from covenant_rules._common.language import Text, id_of, word
from covenant_rules._common.names import distinct_ids, name_key
from covenant_rules._load.tabular.grid import Box
from covenant_rules._load.tabular.rows import skipped_rows_warning
from covenant_rules._load.workbook.cell_syntax import UNKNOWN_WORD, WRITTEN_TWICE
from covenant_rules._load.workbook.cell_values import read_cell
from covenant_rules._load.workbook.earlier_awards import EARLIER, is_in_lines
from covenant_rules._load.workbook.links import COLUMNS, read_link_row
from covenant_rules._load.workbook.period_rows import FOR_PERIODS, VETOED, periods_in_cell
from covenant_rules._load.workbook.workbook_values import TargetCell, WorkbookValues
from covenant_rules._load.workbook.worksheet_tables import Row
from covenant_rules._load.workbook.worksheets import (
    AWARDS,
    ELECTION_KEYS,
    KEY,
    RESULT,
    RESULTS,
    SORT,
    VALUE,
)
lazy from covenant_rules._compiler.documents.problems import PathKey

EXACT_POINTS = "E937"
_BARE_NUMBER = "[0-9]+([.,][0-9]+)?"  # `90` or `89,5`, but not `>= 90`


def read_measures(book: WorkbookValues, rows: Iterator[Row]) -> None:
    """Read each measure under its id, and report an id that is taken."""
    measures = book.values.setdefault("measures", {})
    for row in rows:
        measure_id, span = _id_of_row(dict(row))
        path = ("measures", measure_id)
        if measure_id in measures:
            book.errors.append(diagnostic(WRITTEN_TWICE, span, key=measure_id))
            continue
        book.cells[path] = span
        body = measures.setdefault(measure_id, {})
        book.fill(body, path, [(key, box) for key, box in row if key != "id"])


def read_units(book: WorkbookValues, rows: Iterator[Row]) -> None:
    """Read the units, and keep their targets for later. A unit without an id gets one from its title."""
    units = book.values.setdefault("units", [])
    # Set the targets aside: what their columns mean depends on the rules of the criteria.
    unit_rows: list[dict[str, Box]] = []
    for row in rows:
        own_cells = {key: box for key, box in row if key not in book.target_headers}
        if not own_cells:  # the row has targets, but no unit
            _, first_cell = row[0]
            book.warnings.append(skipped_rows_warning([first_cell]))
            continue
        unit_index = len(units) + len(unit_rows)
        unit_rows.append(own_cells)
        book.target_cells += [
            TargetCell(unit_index, key, box) for key, box in row if key not in own_cells
        ]

    _add_missing_ids(unit_rows)
    for cells in unit_rows:
        _add_entry(book, units, ("units",), cells, id_key="unit")


def _add_missing_ids(unit_rows: list[dict[str, Box]]) -> None:
    """Give each unit without an id one from its title; all at once, so that similar titles do not get the same."""
    without_id = [cells for cells in unit_rows if "id" not in cells and "title.vi" in cells]
    ids = distinct_ids([cells["title.vi"].text for cells in without_id])
    for cells in without_id:
        title = cells["title.vi"]
        cells["id"] = Box(ids[title.text], title.span)


def read_policy(book: WorkbookValues, rows: Iterator[Row]) -> None:
    """Read classes, awards, ballots and what else awards rest on.

    The column `sort` names the section of `awards.yaml` that takes a row: `Xếp loại` (class) stands for `classes`.
    """
    labels = {section: word(f"worksheets.sort_{section}") for section in RESULTS}
    sections_by_label = {
        name_key(text): section
        for section, label in labels.items()
        for text in (label.vi, label.en)
    }
    policy = book.values.setdefault(AWARDS, {})
    for row in rows:
        cells = dict(row)
        _, first_cell = row[0]
        # If that cell is empty, the error needs another one to point at.
        sort = cells.pop(SORT, first_cell)
        section = sections_by_label.get(name_key(sort.text))
        if section is None:
            allowed = Text.joined(", ", labels.values())
            book.errors.append(diagnostic(UNKNOWN_WORD, sort.span, word=sort.text, words=allowed))
        else:
            _read_policy_row(book, policy, section, cells)


def _read_policy_row(
    book: WorkbookValues, policy: dict[str, Any], section: str, cells: dict[str, Box]
) -> None:
    """Add a row to a *section* of the policy, such as `classes` or `awards`.

    Its column `result` tells what happened, such as who registered for an award or how a ballot went. That is no
    part of the row's definition, so it goes under `facts`.
    """
    points = cells.get("points")
    # A class with a bare `90` takes exactly 90 points, though the writer probably meant 90 or more.
    if section == "classes" and points and re.fullmatch(_BARE_NUMBER, points.text):
        book.warnings.append(diagnostic(EXACT_POINTS, points.span, points=points.text))
    fact = RESULTS[section]  # such as `registered` beside an award; None beside a class
    result = cells.pop(RESULT, None) if fact else None
    # An election has no columns of its own, and uses those of an award's quota for its seats and ties.
    if section == "elections":
        cells = {ELECTION_KEYS.get(key, key): box for key, box in cells.items()}
    rules, path = _rules_of_row(book, policy, cells)
    entries = rules.setdefault(section, [])
    entry_id = _add_entry(book, entries, (*path, section), cells, id_key="id")
    # An award whose quota says in which order to pick the winners may leave its conditions empty.
    if section == AWARDS and "quota.order" in cells:
        entries[-1].setdefault("when", [])
    if fact and result:
        _put_fact(book, fact, entry_id, result)


def _rules_of_row(
    book: WorkbookValues, policy: dict[str, Any], cells: dict[str, Box]
) -> tuple[dict[str, Any], PathKey]:
    """Return the year's rules or those of the periods that a row names, with their path; take its cells on them."""
    rules = policy
    path: PathKey = (AWARDS,)
    if (box := cells.pop(FOR_PERIODS, None)) is not None:
        periods = periods_in_cell(box.text)
        entries = policy.setdefault("periods", [])
        known = [entry.get("of", []) for entry in entries]
        if periods not in known:
            entries.append({"of": periods} if periods else {})
            known.append(periods)
        number = known.index(periods)
        rules, path = entries[number], (AWARDS, "periods", number)
        for at in (path[:-1], path, (*path, "of")):
            book.cells.setdefault(at, box.span)
    if (box := cells.pop(VETOED, None)) is not None:
        vetoed: dict[str, Any] = {}  # stays empty if the cell has a mistake
        book.fill(vetoed, path, [("vetoed", box)])
        if vetoed and vetoed["vetoed"] != rules.get("vetoed"):  # each veto may repeat it
            book.put(rules, path, ("vetoed",), vetoed["vetoed"], box.span)
    return rules, path


def _put_fact(book: WorkbookValues, fact: str, entry_id: str, box: Box) -> None:
    """Put the cell beside an entry under `facts`: who registered for `flag` goes to `facts.registered.flag`."""
    path = (AWARDS, "facts", fact)
    parsed: dict[str, Any] = {}  # stays empty if the cell has a mistake
    book.fill(parsed, path, [(fact, box)])
    for value in parsed.values():
        book.put(book.values, (), (*path, entry_id), value, box.span)


def _add_entry(
    book: WorkbookValues,
    entries: list[dict[str, Any]],
    list_path: PathKey,
    cells: Mapping[str, Box],
    *,
    id_key: str,
) -> str:
    """Read the cells of a row into a new one of *entries*, whose id stands under *id_key*; return the id."""
    entry_id, span = _id_of_row(cells)
    path = (*list_path, len(entries))
    body: dict[str, Any] = {}
    entries.append(body)
    book.cells[path] = span
    book.put(body, path, (id_key,), entry_id, span)
    book.fill(body, path, [(key, box) for key, box in cells.items() if key != "id"])
    return entry_id


def _id_of_row(cells: Mapping[str, Box]) -> tuple[str, Span]:
    """Return the id of a row and its place. Without one it is made from the title: `co-thi-dua` of `Cờ thi đua`."""
    if box := cells.get("id"):
        return box.text, box.span
    title = cells.get("title.vi") or cells.get("title.en") or next(iter(cells.values()))
    return id_of(title.text), title.span


def read_links(book: WorkbookValues, rows: Iterator[Row]) -> None:
    """Keep the entries of each row of links for later, since they may call measures and units by title."""
    for row in rows:
        cells = {key: box for key, box in row if key in COLUMNS}
        if not cells:
            continue
        try:
            book.links += read_link_row(cells, partial(read_cell, key=VALUE))
        except SpecError as error:
            book.errors += error.diagnostics


def read_settings(book: WorkbookValues, rows: Iterator[Row]) -> None:
    """Read the general settings: each row has a key, such as `rounding.mode`, and its value."""
    for row in rows:
        cells = dict(row)
        _, first_cell = row[0]
        book.cells.setdefault((), first_cell.span)  # the place of the covenant as a whole
        if KEY not in cells or VALUE not in cells:
            continue
        key, value = cells[KEY].text, cells[VALUE]
        if value.is_blank:  # if the setting is required, the error points at this cell
            book.cells[tuple(key.split("."))] = value.span
        elif key == EARLIER and is_in_lines(value.text):
            # Lines such as `An Bình: flag; 2025` name awards, so they wait for that worksheet.
            # Until then, an empty list holds their place.
            book.earlier_awards = value
            book.put(book.values, (), key.split("."), [], value.span)
        else:
            book.fill(book.values, (), [(key, value)])
