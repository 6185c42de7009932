"""One row for each unit, from a table in which a unit has several: for its measures, periods or stages.

`unit_rows.py` lists the units, `placing.py` finds the cells of each stage, and `corrections.py` lays one stage over
another. A *position* counts the rows that are pivoted.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

import polars as pl
from attrs import frozen

from covenant_rules._frames.pivoting.corrections import StageCells, changed_authorities, laid_over
from covenant_rules._frames.pivoting.newcomers import doubtful_newcomers
from covenant_rules._frames.pivoting.placing import Placer, headings_of
from covenant_rules._frames.pivoting.unit_rows import Units, units_of
from covenant_rules._frames.reading.cells import BadCell, Finding
from covenant_rules._frames.reading.clean_names import cleaned_blocs, cleaned_names
from covenant_rules._frames.reading.names import ColumnMeaning
from covenant_rules._frames.reading.sources import ROW, SMALL_CELLS, Bad, Source
from covenant_rules._frames.reading.unit_registry import UnitRegistry
from covenant_rules._load.tabular.cells import BLOC, UNIT

STAGE_NUMBER = "#stage"  # first the stages that count, from the earliest, and then any others


@frozen(eq=False)
class Pivoted:
    """A table in wide form.

    Attributes:
        stages: a row for each unit, as it stood after each stage that counts. The last is scored.
        is_untidy: whether a unit had two spellings; in a small table also a blank bloc, or a target twice.
    """

    stages: Sequence[pl.DataFrame]
    meanings: Mapping[str, ColumnMeaning]
    bad: Bad
    warnings: list[Finding]
    is_untidy: bool


def pivot(
    rows: pl.DataFrame,
    source: Source,
    stages: Sequence[str],
    header: Mapping[str, ColumnMeaning],
    registry: UnitRegistry,
) -> Pivoted:
    """Return *rows* in wide form. *stages* are those that count, and *header* has the meanings of a wide table.

    Raises:
        NotPlainError: only the readers of a folder can read some cell.
    """
    stage_of = rows[STAGE_NUMBER].to_numpy()
    rows = rows.drop(STAGE_NUMBER)
    headings, heading_of = headings_of(rows)
    key_of = stage_of * len(headings) + heading_of
    units = units_of(
        rows,
        key_of,
        stage_of,
        len(stages),
        are_registered=bool(registry.bloc.registrations),
        like_folder=source.like_folder,
    )
    names = units.table
    refusals = list(units.refusals)
    warnings: list[Finding] = []

    by_stage: list[StageCells] = []
    in_force: list[StageCells] = []
    has_equal_repeats = False
    for number in range(len(stages)):
        placer = Placer(
            source,
            registry.known_columns,
            rows,
            units.has_owner & (stage_of == number),
            headings,
            heading_of,
            units.unit_of,
            len(names),
            is_correction=number > 0,
        )
        cells = placer.place()
        by_stage.append(cells)
        refusals += placer.refusals
        has_equal_repeats |= placer.has_equal_repeats
        if placer.is_correction:
            warnings += changed_authorities(in_force[-1], cells, rows, names[UNIT])
            cells = laid_over(in_force[-1], cells, rows)
        in_force.append(cells)
    if len(stages) > 1 and not registry.bloc.registrations:
        refusals += doubtful_newcomers(by_stage, rows, units, stage_of, registry.bloc.covenant)

    # Programs rely on the types of names and blocs: text in these cases, and else as they gave them.
    is_completed = source.cells <= SMALL_CELLS and (units.has_filled_blocs or has_equal_repeats)
    is_untidy = is_completed or units.has_respelt_names
    if is_untidy and not source.like_folder:  # or they are clean already
        names = _named_as_in_folder(names, rows)
    meanings = {**header, **{name: placed.meaning for name, placed in in_force[-1].items()}}
    wide = [_gathered(names, rows, cells, meanings) for cells in in_force]
    bad = _refusals_by_unit(rows, source, units, refusals)
    return Pivoted(wide, meanings, bad, warnings, is_untidy)


def _named_as_in_folder(units: pl.DataFrame, rows: pl.DataFrame) -> pl.DataFrame:
    """Return *units* with clean names, and each bloc in one of the spellings of all *rows*."""
    all_blocs = Source.of(rows.select(BLOC).unique())
    names = cleaned_names(Source(units, len(units)), UNIT)
    return units.with_columns(names, cleaned_blocs(all_blocs).replace("", None))


def _gathered(
    units: pl.DataFrame, rows: pl.DataFrame, cells: StageCells, names: Iterable[str]
) -> pl.DataFrame:
    """Return *units* with two columns for each of *names*: its values, and under `#row:NAME` their rows."""
    padded = rows.select(ROW, *{placed.column for placed in cells.values()})
    # A last row of nulls serves the empty cells.
    padded = pl.concat([padded, padded.clear(1)], rechunk=True)
    columns = []
    for name in names:
        if name in cells:
            positions = pl.Series(cells[name].positions)
            columns.append(padded[cells[name].column].gather(positions).alias(name))
            columns.append(padded[ROW].gather(positions).alias(f"{ROW}:{name}"))
        else:
            columns.append(pl.Series(name, dtype=pl.String).extend_constant(None, len(units)))
    return units.hstack(columns)


def _refusals_by_unit(
    rows: pl.DataFrame, source: Source, units: Units, refusals: Iterable[tuple[int, BadCell]]
) -> Bad:
    """Gather *refusals* and the cells that *source* refused under the `ROW` of their unit."""
    by_unit: dict[int, list[BadCell]] = {unit: [] for unit in units.claimants.tolist()}
    # Several rows may have one `ROW`, and only the first gets its cells.
    unclaimed = dict(source.bad)
    for position in rows[ROW].is_in(list(source.bad)).arg_true():
        cells = unclaimed.pop(rows[ROW][position], ())
        by_unit.setdefault(int(units.unit_of[position]), []).extend(cells)
    for position, cell in refusals:
        by_unit.setdefault(int(units.unit_of[position]), []).append(cell)
    return {units.table[ROW][unit]: tuple(cells) for unit, cells in by_unit.items()}
