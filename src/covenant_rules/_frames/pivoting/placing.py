"""Which row gives each figure of each unit. Unknown names and repeated cells are refused.

A cell is held as the *position* of its row, so that columns keep their types, and messages their rows.
A row's *heading* is its measure and its period; a table may lack either.
"""

from __future__ import annotations

from collections.abc import Mapping
from functools import cached_property
from itertools import product
from typing import NamedTuple

import numpy as np
import polars as pl
from attrs import define, field

from covenant_rules._common.diagnostics import Diagnostic, NumberError, diagnostic
from covenant_rules._frames.exact.arrays import Ints, Mask
from covenant_rules._frames.not_plain import NotPlainError
from covenant_rules._frames.pivoting.corrections import Placed, StageCells
from covenant_rules._frames.reading.cells import BadCell, with_usual_type
from covenant_rules._frames.reading.names import (
    LABEL_COLUMNS,
    OF_THE_YEAR,
    YES_NO_KINDS,
    ColumnMeaning,
    Kind,
    KnownColumns,
)
from covenant_rules._frames.reading.periods import PERIOD_ID, name_in_period
from covenant_rules._frames.reading.sources import ROW, Source, as_text
from covenant_rules._load.reports.special_rows import REPORTED_TWICE
from covenant_rules._load.tabular.cells import MEASURE, NOTE, SELF_SCORE, UNIT
from covenant_rules._load.tabular.grid import cell_text


def headings_of(rows: pl.DataFrame) -> tuple[list[tuple[str, str]], Ints]:
    """Return the headings that *rows* may have, and the number of each row's."""
    measures, measure_of = _numbered(rows, MEASURE)
    periods, period_of = _numbered(rows, PERIOD_ID)
    return list(product(measures, periods)), measure_of * len(periods) + period_of


class _FirstRows(NamedTuple):
    """By the number of a name, each unit's first row with it; and the rows that repeat one, beside those rows."""

    positions: Mapping[int, Ints]
    repeats: Ints
    originals: Ints


@define(eq=False)
class Placer:
    """Places the cells of one stage, whose rows *is_at_stage* marks.

    Attributes:
        refusals: the refused cells so far, each with the position of its row.
        has_equal_repeats: whether a unit gave the same target or `ranked` twice.
    """

    source: Source
    known: KnownColumns
    rows: pl.DataFrame
    is_at_stage: Mask
    headings: list[tuple[str, str]]
    heading_of: Ints
    unit_of: Ints
    unit_count: int
    is_correction: bool
    refusals: list[tuple[int, BadCell]] = field(factory=list)
    has_equal_repeats: bool = False

    def place(self) -> StageCells:
        """Return where the cells of each name stand, and add to `refusals`.

        Raises:
            NotPlainError: a figure of a wide table has no period, a special row has a note but no value, or two
                files give the same figure.
        """
        placed: list[Placed] = []
        for column in self.rows.columns:
            if column not in (*LABEL_COLUMNS, MEASURE, ROW, PERIOD_ID):
                names = self._names_in(column)
                placed += self._by_whole_rows(column, names) or self._by_cells(column, names)
        return {cells.meaning.name: cells for cells in placed}

    def _names_in(self, column: str) -> list[str]:
        """Return the name of a cell of *column* under each heading."""
        is_long = MEASURE in self.rows
        return [
            name_in_period(measure if is_long else column, period, self.known.covenant)
            for measure, period in self.headings
        ]

    def _by_whole_rows(self, column: str, names: list[str]) -> list[Placed]:
        """Place a measure of a tidy wide table, all of whose columns share their positions; else return nothing."""
        if MEASURE in self.rows or self.is_correction or len(self._whole_rows.repeats):
            return []
        meanings = self.known.meanings
        figures = {n for n in names if n in meanings and meanings[n].kind is Kind.MEASURE}
        if len(figures) < len(names):
            return []
        by_heading = self._whole_rows.positions.items()
        return [Placed(meanings[names[n]], column, positions) for n, positions in by_heading]

    @cached_property
    def _whole_rows(self) -> _FirstRows:
        return self._first_rows(self.is_at_stage, self.heading_of)

    def _by_cells(self, column: str, names_by_heading: list[str]) -> list[Placed]:
        """Place the filled cells of *column*."""
        # Several headings may give one name, as all periods do for a target.
        names, name_of_heading = _numbered(pl.DataFrame({MEASURE: names_by_heading}), MEASURE)
        name_of = name_of_heading[self.heading_of]
        is_filled = self._filled(column, names, name_of)
        meanings: dict[int, ColumnMeaning] = {}
        errors: dict[int, Diagnostic] = {}
        for number in pl.Series(name_of[is_filled]).unique():
            meaning = self.known.meaning_of(names[number])
            if isinstance(meaning, Diagnostic):
                errors[number] = meaning
            else:
                meanings[number] = meaning
        if errors and MEASURE not in self.rows:  # its header was checked under every period
            raise NotPlainError(cause="unknown_period")
        is_unknown = is_filled & np.isin(name_of, list(errors))
        for position in np.flatnonzero(is_unknown).tolist():
            number = int(name_of[position])
            self._refuse(position, MEASURE, names[number], errors[number])
        first = self._first_rows(is_filled & ~is_unknown, name_of)
        self._refuse_repeats(column, first, name_of, meanings)
        return [Placed(meanings[n], column, positions) for n, positions in first.positions.items()]

    def _filled(self, column: str, names: pl.Series, name_of: Ints) -> Mask:
        """Return the rows of the stage that have a value in *column*, which is no self-score."""
        cells = with_usual_type(self.rows[column])
        has_value = cells.is_not_null()
        if cells.dtype == pl.String:
            has_value &= cells.str.strip_chars() != ""
            if self.is_correction:  # an invisible character must not erase the earlier figure
                odd_cells = cells.filter(~cells.str.contains("[!-~]")).unique()
                has_value &= ~cells.is_in([cell for cell in odd_cells if not cell_text(cell)])
        if MEASURE in self.rows and NOTE in self.rows:
            is_yes_no = names.str.contains(f"^({'|'.join(YES_NO_KINDS)}):").to_numpy()[name_of]
            has_only_note = self.rows.select(as_text(NOTE) != "").to_series() & ~has_value
            if (self.is_at_stage & is_yes_no & has_only_note.to_numpy()).any():
                raise NotPlainError
        is_self_score = names.str.starts_with(f"{SELF_SCORE}:").to_numpy()[name_of]
        is_filled: Mask = self.is_at_stage & has_value.to_numpy() & ~is_self_score
        return is_filled

    def _first_rows(self, is_accepted: Mask, name_of: Ints) -> _FirstRows:
        accepted = np.flatnonzero(is_accepted).astype(np.uint32)
        accepted_names = name_of[is_accepted]
        names = pl.Series(accepted_names).unique(maintain_order=True).to_list()
        # The cells of the wide table are numbered through, one name after another.
        start_of_name = np.zeros(max(names, default=0) + 1, np.int64)
        start_of_name[names] = np.arange(len(names)) * self.unit_count
        cells = start_of_name[accepted_names] + self.unit_of[is_accepted]
        positions = np.full(len(names) * self.unit_count, len(self.rows), np.uint32)
        np.minimum.at(positions, cells, accepted)
        firsts = positions[cells]
        is_repeat = firsts != accepted
        by_name = dict(zip(names, positions.reshape(len(names), self.unit_count), strict=True))
        return _FirstRows(by_name, accepted[is_repeat], firsts[is_repeat])

    def _refuse_repeats(
        self, column: str, first: _FirstRows, name_of: Ints, meanings: Mapping[int, ColumnMeaning]
    ) -> None:
        """Refuse the cells that their unit gave already. A fact of the year may be repeated, if it is the same."""
        cells = self.rows[column]
        facts = [number for number, meaning in meanings.items() if meaning.kind in OF_THE_YEAR]
        is_equal = (cells[first.repeats] == cells[first.originals]).to_numpy()
        is_harmless = is_equal & np.isin(name_of[first.repeats], facts)
        self.has_equal_repeats |= bool(is_harmless.any())
        file_of = self.source.joined_file_of
        pairs = np.column_stack([first.originals, first.repeats])
        for original, repeat in pairs[~is_harmless].tolist():
            meaning = meanings[int(name_of[repeat])]
            if meaning.kind in OF_THE_YEAR and _mean_same(meaning, cells[original], cells[repeat]):
                self.has_equal_repeats = True
                continue
            if file_of(self.rows[ROW][original]) is not file_of(self.rows[ROW][repeat]):
                raise NotPlainError  # the readers of a folder name both files
            unit = self.rows[UNIT][repeat]
            error = diagnostic(REPORTED_TWICE, unit=unit, measure=meaning.name)
            self._refuse(repeat, meaning.name, cells[repeat], error)

    def _refuse(self, position: int, column: str, value: object, error: Diagnostic) -> None:
        cell = BadCell(self.rows[ROW][position] + 1, column, value, error)
        self.refusals.append((position, cell))


def _mean_same(meaning: ColumnMeaning, cell: object, other: object) -> bool:
    """Say whether two cells spell one value, as `90` and `90%` do."""
    try:
        return meaning.parse(cell) == meaning.parse(other)
    except NumberError:
        return False


def _numbered(rows: pl.DataFrame, column: str) -> tuple[pl.Series, Ints]:
    """Return the distinct texts in a *column*, and the number of each row's. A column that is not there is blank."""
    if column not in rows:
        return pl.Series([""]), np.zeros(len(rows), np.uint32)
    written = rows.select(as_text(column)).to_series()
    spellings = written.unique().sort()
    cleaned = spellings.str.strip_chars().str.normalize("NFC")
    names = cleaned.unique(maintain_order=True)
    # A cast to an enum gives each text its index: from a row to its spelling, and from that to its name.
    numbers = cleaned.cast(pl.Enum(names)).to_physical().to_numpy().astype(np.uint32)
    return names, numbers[written.cast(pl.Enum(spellings)).to_physical().to_numpy()]
