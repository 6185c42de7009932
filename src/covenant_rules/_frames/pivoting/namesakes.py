"""Namesakes in a table that is scored unit by unit.

The readers of a folder know a unit by its name alone. So a namesake has a number behind its name while it is scored.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Container, Hashable, Iterable, Sequence
from itertools import groupby
from operator import attrgetter

import numpy as np
import polars as pl
from attrs import evolve, frozen

from covenant_rules._common.diagnostics import Diagnostic
from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.language import Text
from covenant_rules._common.names import name_key
from covenant_rules._common.stages import stage_key
from covenant_rules._frames.exact.arrays import Ints
from covenant_rules._frames.pivoting.owners import moved_unit_error, moved_units, settle_units
from covenant_rules._load.tabular.cells import BLOC, UNIT, Cell, expand_bundles

NAMESAKE_MARK = " ⁂"
NAMESAKE_NUMBER = f"{NAMESAKE_MARK}[0-9]+"


@frozen
class NumberedCells:
    """The cells of a table, in which each namesake has a name of its own.

    Attributes:
        unowned: the first cell of each row without a bloc that no single namesake can own.
        claimants: the numbered names of those that may own such a row, at a stage that counts.
    """

    cells: Sequence[Cell]
    unowned: Sequence[Cell] = ()
    claimants: Sequence[str] = ()
    errors: Sequence[Diagnostic] = ()


def number_namesakes(cells: Sequence[Cell], counting_stages: Sequence[str]) -> NumberedCells:
    """Number the units of each name that one file has in two blocs at the same stage.

    | unit | bloc | is scored as                                 |
    |------|------|----------------------------------------------|
    | An   | East | An ⁂0                                        |
    | Bình | East | Bình                                         |
    | An   | West | An ⁂2                                        |
    | An   |      | An ⁂3, unowned, since both have their row    |
    """
    shared_names = _names_in_several_blocs(cells)
    if not shared_names:
        return NumberedCells(cells)

    # Ask whose each row is, as columns do. The first cell of a row tells its name, bloc and stage.
    rows = _cells_by_row(cells)
    firsts = [row[0] for row in rows]
    labels = pl.DataFrame([(cell.unit, cell.bloc) for cell in firsts], [UNIT, BLOC], orient="row")
    key_of = _numbers(_keys(rows))
    scope_of = _numbers(map(_scope, firsts))
    owners = settle_units(labels, key_of, scope_of, are_registered=False)
    renamed_rows, name_by_unit = _with_numbered_names(rows, owners.unit_of, shared_names)

    is_counted = np.array([stage_key(cell.stage) in counting_stages for cell in firsts])
    claims = owners.claims.select("position", UNIT).iter_rows()
    claimants = [name_by_unit[unit] for position, unit in claims if is_counted[position]]
    errors = []
    for first, position in moved_units(owners, key_of, is_counted):
        cell = firsts[position]
        error = moved_unit_error(cell.unit, firsts[first].bloc, cell.bloc)
        errors.append(evolve(error, span=cell.unit_span))
        claimants.append(renamed_rows[first][0].unit)
    return NumberedCells(
        [cell for row in renamed_rows for cell in row],
        unowned=[renamed_rows[position][0] for position in owners.unowned],
        claimants=claimants,
        errors=errors,
    )


def _cells_by_row(cells: Iterable[Cell]) -> list[list[Cell]]:
    """Group *cells* by their rows. A row that holds several units or stages counts once for each."""
    by_row = groupby(expand_bundles(cells), attrgetter("origin", "row", "unit", "stage"))
    return [list(row) for _, row in by_row]


def _with_numbered_names(
    rows: Sequence[list[Cell]], unit_of: Ints, shared_names: Container[str]
) -> tuple[list[list[Cell]], dict[int, str]]:
    """Return *rows* with the unit's number behind each of the *shared_names*, and those new names by unit."""
    renamed_rows = []
    name_by_unit: dict[int, str] = {}
    for row, unit in zip(rows, unit_of.tolist(), strict=True):
        spelling = row[0].unit
        if name_key(spelling) in shared_names:
            # All rows of a unit get its first spelling.
            name = name_by_unit.setdefault(unit, f"{spelling}{NAMESAKE_MARK}{unit}")
            renamed_rows.append([cell._replace(unit=name) for cell in row])
        else:
            renamed_rows.append(row)
    return renamed_rows, name_by_unit


def _names_in_several_blocs(cells: Iterable[Cell]) -> set[str]:
    blocs: dict[str, set[str]] = defaultdict(set)
    for unit, bloc in {(cell.unit, cell.bloc) for cell in cells if cell.unit and cell.bloc}:
        blocs[name_key(unit)].add(name_key(bloc))
    return {name for name, of_name in blocs.items() if len(of_name) > 1}


def _scope(cell: Cell) -> Hashable:
    """Return within what a second bloc makes a namesake: one stage of one file. A task never makes one."""
    if cell.origin.lists_tasks:
        return cell.bloc
    return stage_key(cell.stage), cell.origin.grid.file


def _keys(rows: Sequence[Sequence[Cell]]) -> Iterable[tuple[str, str]]:
    """Yield what tells each row from the others of its unit: its stage, with its measure or its period."""
    names_by_column = defaultdict(set)
    for row in rows:
        for cell in row:
            names_by_column[cell.origin, cell.column].add(cell.measure)
    # Only beside a column of periods does one column of a wide table hold both `rate@q1` and `rate@q2`.
    with_periods = {origin for (origin, _), names in names_by_column.items() if len(names) > 1}
    for cell, *_ in rows:
        name = ""
        if cell.origin.measure_column or cell.origin.lists_tasks:
            name = cell.measure
        elif cell.origin in with_periods:
            name = cell.measure.partition("@")[2]
        yield stage_key(cell.stage), name


def _numbers(values: Iterable[Hashable]) -> Ints:
    """Return a number for each of *values*, the same for equal ones."""
    numbers: dict[Hashable, int] = {}
    return np.array([numbers.setdefault(value, len(numbers)) for value in values])


def without_numbers(text: str) -> str:
    """Return *text* without the numbers that namesakes have behind their names."""
    return re.sub(NAMESAKE_NUMBER, "", text)


def unnumbered(problem: Diagnostic) -> Diagnostic:
    """Return *problem* with namesakes under the names that the table gives them."""
    values = {
        name: Text(without_numbers(text.vi), without_numbers(text.en))
        for name, text in problem.values.items()
    }
    span = problem.span and evolve(problem.span, text=without_numbers(problem.span.text))
    return evolve(problem, span=span, values=FrozenDict(values))
