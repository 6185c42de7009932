"""Extra columns and odd rows of a table, such as a phone number, a total, or a unit named by its title.

Columns pick the suspect rows, and the readers of a folder are shown the header and those rows alone. What they
skip is left out with their warnings, so that the rest of the table stays in columns, whatever its size.
"""

from __future__ import annotations

import unicodedata
from collections.abc import Sequence

import polars as pl
from attrs import evolve

from covenant_rules.columns.names import HEADS, NotPlainError
from covenant_rules.columns.roll import ID, Roll
from covenant_rules.columns.sources import PARTED_NUMBER, ROW, SKIPPED, Source, as_text
from covenant_rules.columns.spellings import bare_names
from covenant_rules.files.tabular.cells import MEASURE, TASK, UNIT, VALUE, row_by_row
from covenant_rules.files.tabular.grid import Grid
from covenant_rules.files.tabular.labels import NO_UNIT, PERSON, ROW_NUMBER, SIGNER, column_role
from covenant_rules.files.tabular.row_facts import BLANK_STAGE
from covenant_rules.files.tabular.rows import NO_ROWS, file_cells
from covenant_rules.files.tabular.stray_money import MONEY_UNIT
from covenant_rules.files.tabular.tables import Table, find_tables
from covenant_rules.files.tabular.totals import MAX_COMPARED_ROWS, Label, label_kind
from covenant_rules.files.tabular.vocabulary import Vocabulary
from covenant_rules.text.diagnostics import Diagnostic, Severity
from covenant_rules.text.names import clean_text
from covenant_rules.text.unit_names import FLOAT_CODE

MAX_ODD_ROWS = 100_000  # more are no exceptions, and too many to hold as cells
OF_ALL_ROWS = (BLANK_STAGE, NO_ROWS)  # `table_of` finds these warnings in the whole table


def without_odd_parts(source: Source, roll: Roll) -> Source:
    """Return *source* without what a folder would skip, and with the ids of registered units.

    Raises:
        NotPlainError: the readers of a folder must see the whole table.
    """
    others = [name for name in source.header if name not in roll.known.words]
    unit_columns = [name for name in others if column_role(name) in (UNIT, PERSON)]
    if not unit_columns or not source.count:
        return source
    unit_column = UNIT if UNIT in others else unit_columns[0]
    if roll.bloc.registrations:
        source, conditions = _unknown_units(source, unit_column, roll)
    else:
        conditions = _doubtful_units(source, unit_column, Vocabulary.of(roll.bloc))
    if source.bad:
        conditions.append(pl.col(ROW).is_in(list(source.bad)))
    extra_columns = [name for name in others if name not in (*HEADS, MEASURE, VALUE)]
    if not conditions and not extra_columns:
        return source
    is_shown = pl.col(ROW).is_in(_telling_rows(source, extra_columns))
    for is_odd in conditions:  # whether a row heads a group depends on the next one
        is_shown |= is_odd | is_odd.shift(1, fill_value=False)
    sample = source.rows.lazy().filter(is_shown).head(MAX_ODD_ROWS).collect()
    if len(sample) < MAX_ODD_ROWS:
        return _as_read(source, sample, unit_column, Vocabulary.of(roll.bloc))
    if roll.bloc.registrations:
        return source  # each unknown name is refused
    raise NotPlainError


def _unknown_units(source: Source, unit_column: str, roll: Roll) -> tuple[Source, list[pl.Expr]]:
    """Return *source* with ids in place of exact titles, and the condition that a row has another name."""
    unit = as_text(unit_column)
    names = source.column(unit)
    if roll.rows_by_id(names) is not None:
        return source, []
    unknown = names.filter(~names.is_in(roll.table[ID].implode())).unique().to_frame("name")
    code = pl.col("name").str.extract(FLOAT_CODE)
    unknown = unknown.join(roll.titles, on="name", how="left").with_columns(
        pl.col(ID).fill_null(pl.when(code.is_in(roll.table[ID].implode())).then(code))
    )
    titled = unknown.drop_nulls(ID)
    if len(titled):
        ids = pl.col(unit_column).cast(pl.String).replace(titled["name"], titled[ID])
        source = evolve(source, rows=source.rows.with_columns(ids))
    rest = unknown.filter(pl.col(ID).is_null())["name"]
    return source, [unit.is_in(rest.implode())] if len(rest) else []


def _doubtful_units(source: Source, unit_column: str, vocabulary: Vocabulary) -> list[pl.Expr]:
    """Return conditions of which one holds in every row that may be no unit."""
    unit = as_text(unit_column)
    names = source.column(unit)
    bare = bare_names(names)
    is_doubtful = bare.str.contains(f"{NO_UNIT}|{SIGNER}") | (names == unit_column)
    serials = [as_text(name) for name in source.header if column_role(name) == ROW_NUMBER]
    if not is_doubtful.any() and not serials:
        return []
    names = names.filter(is_doubtful)
    bare = bare.filter(is_doubtful)
    if source.count < MAX_COMPARED_ROWS and Label.DOUBTFUL in map(label_kind, names.unique()):
        return [pl.col(ROW).is_not_null()]  # Its figures must be compared with all the others.
    is_signer = bare.str.contains(SIGNER) & ~bare.str.contains(NO_UNIT)
    figures = [name for name in source.header if name == VALUE or vocabulary.measure(name)]
    has_figures = [as_text(name).str.contains("^[0-9][0-9.,]*$") for name in figures]
    lacks_figures = ~pl.any_horizontal(has_figures or [False])
    is_odd = unit.is_in(names.filter(~is_signer).implode())
    if is_signer.any():  # with figures, the holder of a post is somebody who is scored
        is_odd |= unit.is_in(names.filter(is_signer).implode()) & lacks_figures
    unnumbered = [~serial.str.contains("^[0-9]+$") for serial in serials]
    if unnumbered and source.column(unnumbered[0]).any():
        is_odd |= serials[0].str.contains("^[^0-9]") | (unnumbered[0] & lacks_figures)
    elif not len(names):
        return []
    # Under a signature, rows without figures are names of signers.
    return [is_odd | (lacks_figures & (is_odd & lacks_figures).cum_max())]


def _telling_rows(source: Source, extra_columns: Sequence[str]) -> list[int]:
    """Return the rows that show what each column holds, and those that name a unit of money beside the figures."""
    schema = source.rows.collect_schema()
    row = pl.col(ROW)
    firsts = [row.head(2)]  # the first may number the columns
    for name in source.header:
        is_text = schema[name] == pl.String
        is_filled = pl.col(name) != "" if is_text else pl.col(name).is_not_null()
        firsts.append(row.filter(is_filled).head(1))
        if is_text and name in extra_columns:
            units = f"{MONEY_UNIT}|{unicodedata.normalize('NFD', MONEY_UNIT)}"
            mention = pl.col(name).str.extract(rf"(?i)(\d )?({units})", 0)
            firsts.append(row.filter(mention.is_first_distinct()))
    if MEASURE in schema and VALUE in schema:
        is_first = pl.struct(MEASURE, as_text(VALUE) == "").is_first_distinct()
        firsts.append(row.filter(is_first))
    lists = [rows.implode().alias(str(number)) for number, rows in enumerate(firsts)]
    return [row for rows in source.rows.lazy().select(lists).collect().row(0) for row in rows]


def _as_read(
    source: Source, sample: pl.DataFrame, unit_column: str, vocabulary: Vocabulary
) -> Source:
    """Return *source* as the readers of a folder take the rows of *sample*."""
    header = source.header
    first_line = source.above + 1
    values = {row + first_line: cells for row, *cells in sample.select(ROW, *header).rows()}
    parted = {row for row, (cell,) in source.bad.items() if cell.found.code == PARTED_NUMBER}
    grid = Grid(
        source.file,
        {source.above: header, **values},
        delimiter="," if parted else "",
        is_excerpt=len(sample) < source.count,
    )
    tables = find_tables(grid, vocabulary)
    if not tables or tables[0].layout.unknown or tables[0].layout.repeated:
        return source  # `table_of` says what is wrong with the header
    layout = tables[0].layout
    is_as_assumed = layout.roles.get(UNIT) == header.index(unit_column) + 1
    is_as_assumed &= list(layout.header.rows) == [source.above]
    if not is_as_assumed or not all(_is_like_first(table, tables[0]) for table in tables):
        raise NotPlainError
    problems: list[Diagnostic] = []
    cells = row_by_row(file_cells([grid], grid.file, vocabulary, problems))
    names = {cell.unit for cell in cells}
    kept = {line - first_line for table in tables for line in table.rows}
    skipped = set(sample[ROW]) - kept
    rows = source.rows.filter(~pl.col(ROW).is_in(list(skipped))) if skipped else source.rows
    ids = {}
    for written in sample[unit_column].cast(pl.String).drop_nulls().unique():
        name = clean_text(written)
        if name in names and vocabulary.unit(name) not in (None, written):
            ids[written] = vocabulary.unit(name)
    if ids:
        rows = rows.with_columns(pl.col(unit_column).cast(pl.String).replace(ids))
    unread = {*layout.skipped, *(set(range(1, len(header) + 1)) - layout.read_columns)}
    rows = rows.rename({header[column - 1]: f"{SKIPPED}{column}" for column in unread})
    refused = {
        error.span.line - first_line
        for error in problems
        if error.span and error.code == PARTED_NUMBER
    }
    sound = skipped | (parted - refused)
    return evolve(
        source,
        rows=rows,
        count=source.count - len(skipped),
        bad={row: cells for row, cells in source.bad.items() if row not in sound},
        warnings=tuple(
            problem
            for problem in problems
            if problem.severity is Severity.WARNING and problem.code not in OF_ALL_ROWS
        ),
    )


def _is_like_first(table: Table, first: Table) -> bool:
    """Say whether a table has the one row of header that the file begins with, as joined exports have."""
    header = table.layout.header
    is_same = header.labels == first.layout.header.labels and table.caption == first.caption
    return is_same and len(header.rows) == 1 and TASK not in table.layout.roles
