"""The pivot of a long table into a wide one, which refuses unknown measures and repeated figures."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

import numpy as np
import polars as pl

from covenant_rules.columns.arrays import Ints, Mask
from covenant_rules.columns.cells import BadCell
from covenant_rules.columns.names import YES_NO_KINDS, KnownColumns, NotPlainError
from covenant_rules.columns.sources import ROW, Bad, Source, as_text
from covenant_rules.files.reports.special_rows import REPORTED_TWICE
from covenant_rules.files.tabular.cells import BLOC, MEASURE, NOTE, SELF_SCORE, UNIT, VALUE
from covenant_rules.text.diagnostics import Diagnostic, diagnostic


def pivot(
    rows: pl.DataFrame, source: Source, known_columns: KnownColumns
) -> tuple[pl.DataFrame, Bad]:
    """Return a long table in wide form, its units in the order in which they first appear, and its refused cells.

    A row is refused if its measure is unknown, or if its unit has that figure already.

    Raises:
        NotPlainError: a special row has a note but no value, or two files give the same figure.
    """
    # Units and measures are numbered; `unit_of` and `measure_of` have the numbers of each row.
    is_units_first_row, unit_of = _units_of(rows)
    units = rows.select(ROW, UNIT, BLOC).filter(is_units_first_row)
    measure_names, measure_of = _measures_of(rows)
    has_figure = _rows_with_figures(rows, measure_names, measure_of)
    measures = pl.Series(measure_of[has_figure]).unique(maintain_order=True)
    errors = _unknown_measures(measures, measure_names, known_columns)
    known_measures = [measure for measure in measures if measure not in errors]

    refusals = _rows_refused_in_source(rows, source)
    is_unknown = has_figure & np.isin(measure_of, list(errors))
    for position in np.flatnonzero(is_unknown).tolist():
        measure = int(measure_of[position])
        cell = BadCell(rows[ROW][position] + 1, MEASURE, measure_names[measure], errors[measure])
        refusals.append((position, (cell,)))

    # `positions[m, u]` is the row that gives the m-th known measure of unit u.
    is_accepted = has_figure & ~is_unknown
    positions, repeats = _first_positions(
        is_accepted,
        measure_of,
        unit_of,
        known_measures,
        name_count=len(measure_names),
        unit_count=len(units),
    )
    for first, repeat in repeats:
        cell = _reported_twice(rows, source, measure_names[int(measure_of[repeat])], first, repeat)
        refusals.append((repeat, (cell,)))

    columns = _wide_columns(rows, positions, [measure_names[measure] for measure in known_measures])
    return units.hstack(columns), _refusals_by_unit(refusals, units[ROW], unit_of)


def fill_blank_blocs(rows: pl.DataFrame, key: str) -> pl.DataFrame:
    """Return *rows* with each blank bloc taken from the other rows of its unit, as in a folder.

    The column *key* tells a unit's rows apart. A name that repeats a key, or stands in two blocs, may be that of two
    units, so its rows stay as they are.
    """
    is_blank = as_text(BLOC).str.strip_chars() == ""
    if not rows.select(BLOC).unique().select(is_blank.any()).item():
        return rows
    named_blocs = pl.col(BLOC).filter(~is_blank)
    units = rows.group_by(UNIT).agg(
        named_blocs.first(),
        is_one_unit=(named_blocs.n_unique() == 1) & (pl.col(key).n_unique() == pl.len()),
    )
    known = units.filter("is_one_unit", as_text(UNIT).str.strip_chars() != "")
    blocs = rows.select(UNIT).join(known, on=UNIT, how="left", maintain_order="left")[BLOC]
    return rows.with_columns(pl.coalesce(pl.lit(blocs), BLOC))


def _unknown_measures(
    measures: Iterable[int], names: pl.Series, known_columns: KnownColumns
) -> dict[int, Diagnostic]:
    """Return the error for each of the numbered *measures* whose name means nothing."""
    meanings = {measure: known_columns.meaning_of(names[measure]) for measure in measures}
    return {measure: error for measure, error in meanings.items() if isinstance(error, Diagnostic)}


def _rows_refused_in_source(
    rows: pl.DataFrame, source: Source
) -> list[tuple[int, tuple[BadCell, ...]]]:
    """Return the position of each of *rows* that was refused when *source* was read, with its refused cells."""
    # Several rows may have one `ROW`, and only the first gets its cells.
    unclaimed = dict(source.bad)
    positions = rows[ROW].is_in(list(source.bad)).arg_true()
    return [(position, unclaimed.pop(rows[ROW][position], ())) for position in positions]


def _first_positions(
    is_accepted: Mask,
    measure_of: Ints,
    unit_of: Ints,
    measures: Sequence[int],
    *,
    name_count: int,
    unit_count: int,
) -> tuple[Ints, list[tuple[int, int]]]:
    """Return which accepted row of a long table fills each cell of the wide one, and the rows that repeat a cell.

    *measure_of* and *unit_of* number the measure and the unit of each row. `positions[m, u]` is the first row that
    gives `measures[m]` of unit u, or the number of rows if none does. A repeat is a pair of that row and a later one.
    """
    accepted = np.flatnonzero(is_accepted).astype(np.uint32)
    column_of = np.zeros(name_count, np.uint32)
    column_of[measures] = np.arange(len(measures))
    cells = (column_of[measure_of[accepted]], unit_of[accepted])
    positions = np.full((len(measures), unit_count), len(is_accepted), np.uint32)
    np.minimum.at(positions, cells, accepted)
    first_rows = positions[cells]
    is_repeat = first_rows != accepted
    repeats = zip(first_rows[is_repeat].tolist(), accepted[is_repeat].tolist(), strict=True)
    return positions, list(repeats)


def _reported_twice(
    rows: pl.DataFrame, source: Source, measure: str, first: int, position: int
) -> BadCell:
    """Return the refused cell of the row *position*, which gives the figure that the row *first* gave already."""
    if source.joined_file_of(rows[ROW][first]) is not source.joined_file_of(rows[ROW][position]):
        raise NotPlainError  # they are in different files, and the readers of a folder name both
    error = diagnostic(REPORTED_TWICE, unit=rows[UNIT][position], measure=measure)
    return BadCell(rows[ROW][position] + 1, measure, rows[VALUE][position], error)


def _refusals_by_unit(
    refusals: Sequence[tuple[int, tuple[BadCell, ...]]], first_rows: pl.Series, unit_of: Ints
) -> Bad:
    """Gather the refused cells of a long table under the first row of their unit, which is its row in the wide one."""
    by_row: dict[int, list[BadCell]] = {}
    for position, cells in refusals:
        by_row.setdefault(first_rows[int(unit_of[position])], []).extend(cells)
    return {row: tuple(cells) for row, cells in by_row.items()}


def _rows_with_figures(rows: pl.DataFrame, names: pl.Series, measure_of: Ints) -> Mask:
    """Return the rows of a long table that have a value and are no self-score; *measure_of* indexes *names* by row.

    Raises:
        NotPlainError: a waiver, exemption or rejection has a reason in its note, but neither yes nor no.
    """
    is_blank = rows.select(as_text(VALUE).str.strip_chars() == "").to_series().to_numpy()
    if NOTE in rows:
        is_yes_no = names.str.contains(f"^({'|'.join(YES_NO_KINDS)}):").to_numpy()[measure_of]
        has_note = rows.select(as_text(NOTE) != "").to_series().to_numpy()
        if (is_yes_no & is_blank & has_note).any():
            raise NotPlainError
    is_self_score = names.str.starts_with(f"{SELF_SCORE}:").to_numpy()[measure_of]
    counts: Mask = ~is_blank & ~is_self_score
    return counts


def _wide_columns(rows: pl.DataFrame, positions: Ints, measures: Sequence[str]) -> list[pl.Series]:
    """Return two columns for each of *measures*: its values, and under `#row:MEASURE` the rows that they came from.

    `positions[m, u]` is where the long table has measure m of unit u, or `len(rows)` if nowhere.
    """
    long = rows.select(VALUE, ROW)
    # A last row of nulls serves the empty cells.
    long = pl.concat([long, long.clear(1)], rechunk=True)
    values, lines = (column.gather(positions.ravel()) for column in long)
    _, unit_count = positions.shape
    columns = []
    for index, measure in enumerate(measures):
        start = index * unit_count
        columns.append(values.slice(start, unit_count).alias(measure))
        columns.append(lines.slice(start, unit_count).alias(f"{ROW}:{measure}"))
    return columns


def _units_of(rows: pl.DataFrame) -> tuple[Mask, Ints]:
    """Return the rows of a long table in which a unit first appears, and the number of each row's unit.

    >>> is_first, unit_of = _units_of(pl.DataFrame({UNIT: ["b", "b", "a", "b"], BLOC: "-"}))
    >>> is_first.tolist(), unit_of.tolist()
    ([True, False, True, False], [0, 0, 1, 0])
    """
    # The rows of a unit mostly follow each other, so the work is done once for each such run: here `b`, `a`, `b`.
    runs, run_lengths = _runs_of_units(rows)
    # A unit is known by the row in which it first appears, here 0, 2, 0. Numbering those rows numbers the units.
    first_row_of_run = runs.select(pl.col(ROW).first().over(UNIT, BLOC)).to_series().to_numpy()
    first_rows, unit_of_run = np.unique(first_row_of_run, return_inverse=True)
    is_first = np.zeros(len(rows), bool)
    is_first[first_rows] = True
    return is_first, np.repeat(unit_of_run.astype(np.uint32), run_lengths)


def _runs_of_units(rows: pl.DataFrame) -> tuple[pl.DataFrame, Ints]:
    """Return the unit, bloc and starting `ROW` of each run of adjacent rows of one unit, and the runs' lengths."""
    changes = [pl.col(name).ne_missing(pl.col(name).shift()) for name in (UNIT, BLOC)]
    starts_run = rows.select(pl.any_horizontal(changes)).to_series().to_numpy(writable=True)
    starts_run[:1] = True
    starts = np.flatnonzero(starts_run)
    runs = rows.select(UNIT, BLOC).filter(starts_run).with_columns(pl.Series(ROW, starts))
    return runs, np.diff(starts, append=len(rows))


def _measures_of(rows: pl.DataFrame) -> tuple[pl.Series, Ints]:
    """Return the distinct names of measures in a long table, and the number of each row's."""
    written = rows.select(as_text(MEASURE)).to_series()
    spellings = written.unique()
    cleaned = spellings.str.strip_chars().str.normalize("NFC")
    names = cleaned.unique()
    # A cast to an enum gives each text its index: from a row to its spelling, and from that to its name.
    numbers = cleaned.cast(pl.Enum(names)).to_physical().to_numpy()
    return names, numbers[written.cast(pl.Enum(spellings)).to_physical().to_numpy()]
