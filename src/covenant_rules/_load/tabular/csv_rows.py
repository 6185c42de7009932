"""Catch rows of a CSV file whose cells have shifted, mostly through a decimal comma.

Under the header `unit,measure,value,note`, the row `an-binh,rate,95,5` splits 95,5 into the value 95 and the note 5.
"""

from __future__ import annotations

import re
from collections.abc import Iterator

from covenant_rules._common.diagnostics import Diagnostic, diagnostic
from covenant_rules._common.semantics import undone
from covenant_rules._engine.formula.quantity import DIGITS_PER_GROUP
from covenant_rules._load.tabular.cells import BLOC, MEASURE, NOTE, STAGE
from covenant_rules._load.tabular.csv_reader import DIGITS_PATTERN, INTEGER_PATTERN
from covenant_rules._load.tabular.found_table import Table
from covenant_rules._load.tabular.grid import cell_text
from covenant_rules._load.tabular.vocabulary import Vocabulary

WRONG_ROW_LENGTH = "E504"
SPLIT_NUMBER = "E507"


def sound_rows(table: Table, vocabulary: Vocabulary, problems: list[Diagnostic]) -> Iterator[int]:
    """Yield the rows that fit the header and hold no split number; add an error for each other one.

    A row may have blank cells beyond the header, and may lack a stage, note or bloc at its end.
    """
    grid = table.grid
    layout = table.layout
    # A row must reach the last column that is not optional, and have nothing beyond the last label.
    labelled_columns = layout.header.labels.keys()
    width = max(labelled_columns)
    shortest = _last_required_column(table, width)
    text_columns_after_figures = _columns_open_to_decimals(table)
    for row in table.rows:
        values = grid.values[row]
        length = len(values)
        if length != width and (length < shortest or any(map(cell_text, values[width:]))):
            problems.append(
                diagnostic(WRONG_ROW_LENGTH, grid.span(row, 1), found=length, wanted=width)
            )
            continue
        # Digits in a note or stage right after a whole number may be its decimals: `95,5`.
        with_digits = [
            column
            for column in text_columns_after_figures
            if column <= length and values[column - 1] and _looks_split(table, row, column)
        ]
        if not with_digits or not _may_be_split(table, row, vocabulary):
            yield row
            continue
        for column in with_digits:
            label = layout.header.labels[column][-1]
            span = grid.span(row, column)
            problems.append(diagnostic(SPLIT_NUMBER, span, column=label, text=values[column - 1]))


def _last_required_column(table: Table, width: int) -> int:
    """Return the last column up to *width* that holds no stage, note or bloc, which a row may leave out."""
    optional_columns = {table.layout.roles.get(role) for role in (STAGE, NOTE, BLOC)}
    return max(column for column in range(width + 1) if column not in optional_columns)


def _columns_open_to_decimals(table: Table) -> list[int]:
    """Return the columns of free text right after a figure, in which the decimals of `95,5` would land unnoticed."""
    if table.grid.delimiter != ",":
        return []
    layout = table.layout
    return [
        column
        for role, column in layout.roles.items()
        if role in (STAGE, NOTE) and column - 1 in layout.value_columns
    ]


def _looks_split(table: Table, row: int, column: int) -> bool:
    """Say whether a cell holds only digits, and the cell to its left a whole number."""
    value = table.grid.value
    return bool(
        re.match(DIGITS_PATTERN, str(value(row, column)))
        and re.match(INTEGER_PATTERN, str(value(row, column - 1)))
    )


def _may_be_split(table: Table, row: int, vocabulary: Vocabulary) -> bool:
    """Say whether some figure of the row could go on in the next cell, as decimals or thousands."""
    # Old records kept such a row.
    if undone("comma-may-part-a-number"):
        return False
    layout = table.layout
    for column, figures in layout.figures.items():
        if not _looks_split(table, row, column + 1):
            continue
        # The measure is named by the column's header, or else by the row.
        key = figures.measure or vocabulary.key_for(table.grid.text(row, layout.roles[MEASURE]))
        measure = vocabulary.covenant.measures.get((key or "").partition("@")[0])
        if measure is None or measure.quantity.decimals != 0:  # `95,5` may be 95.5
            return True
        if len(table.grid.text(row, column + 1)) == DIGITS_PER_GROUP:  # `1,200` may be 1200
            return True
    # A table without columns of figures lists tasks, whose coefficients have decimals.
    return not layout.figures
