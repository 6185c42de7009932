"""A table that was found in a grid, and the values of its rows."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from attrs import define, field

from covenant_rules._common.semantics import is_replay
from covenant_rules._load.tabular.cells import MEASURE, UNIT
from covenant_rules._load.tabular.grid import MERGED_CELL, BadCell, Grid, Position
from covenant_rules._load.tabular.layout import Figures, Layout

MANY_ROWS = 200  # from so many on, a frame is read by columns
NO_CAPTION = Figures()


@define
class Table:
    """One table of a grid.

    Attributes:
        caption: what is said of all its figures.
        rows: the rows that hold figures.
        skipped_rows: the others under its header, and the titles above it.
        is_continuation: whether its header stands in an earlier grid.
        unit_above: in a continuation, the last unit of the page before.
        family_name_column: the column whose names were joined with the given names after them, if any.
        doubtful_units: the place of each name that may be a unit or label a total.
        signed_under_report: the rows right under a report or the header whose names were taken for signatures.
        plainly_named: the rows of a long frame whose names are known to be no totals, signers or ditto marks.
    """

    grid: Grid
    layout: Layout
    caption: Figures
    rows: list[int] = field(factory=list)
    skipped_rows: list[int] = field(factory=list)
    is_continuation: bool = False
    unit_above: str = ""
    family_name_column: int | None = None
    doubtful_units: dict[str, Position] = field(factory=dict, init=False)
    signed_under_report: list[int] = field(factory=list, init=False)
    plainly_named: set[int] = field(factory=set, init=False)

    @property
    def is_long_frame(self) -> bool:
        """Whether it is a program's table of many rows, each with nothing but a `unit` and figures."""
        is_frame = 0 in self.grid.values and self.layout.header.uses_ids
        is_bare = self.layout.roles.keys() == {UNIT} and self.caption == NO_CAPTION
        return len(self.grid.values) > MANY_ROWS and is_frame and is_bare and not is_replay()

    @property
    def header_end(self) -> int:
        """The row of the grid under which its own rows begin."""
        return 0 if self.is_continuation else self.layout.header.rows[-1]

    def read_rows(self) -> Iterator[tuple[int, Sequence[object]]]:
        """Yield each row's number and values, padded to the header's width and with merged or implied names."""
        width = self.layout.width
        implied_units = self.implied_units()
        for row in self.rows:
            values = self.grid.values[row]
            if len(values) < width or self.grid.merged:  # pad a copy, which may then be changed
                values = [*values, *[None] * (width - len(values))]
                if self.grid.merged:
                    self._unmerge(row, values)
            if row in implied_units:
                values = list(values)
                values[self.layout.roles[UNIT] - 1] = implied_units[row]
            yield row, values

    def implied_units(self) -> dict[int, str]:
        """Return the unit of each row that leaves it blank, and so means the one in the row right above.

        An office that lists several measures for each unit often names the unit beside the first only.
        """
        header = self.layout.header
        if header.uses_ids or not {UNIT, MEASURE} <= header.names.keys():
            return {}
        # After the end of a page, the first row may go on with the last unit of the page before.
        row_above_first = min(self.rows, default=0) - 1
        unit_by_row = {row_above_first: self.unit_above}
        implied = {}
        previous = ""
        for row in self.rows:
            name = self.grid.text(row, header.names[UNIT])
            if name and name == previous:  # this table repeats its names, so a blank is a mistake
                return {}
            previous = name
            # A skipped or empty row in between ends the unit's list.
            unit_by_row[row] = name or unit_by_row.get(row - 1, "")
            if unit_by_row[row] and not name:
                implied[row] = unit_by_row[row]
        return implied

    def _unmerge(self, row: int, values: list[object]) -> None:
        """Put into *values* the text of each merged area that covers the row; a merged figure becomes a bad cell."""
        value_columns = self.layout.value_columns
        for column in (*self.layout.roles.values(), *value_columns):
            corner = self.grid.merged_area_corners.get((row, column))
            if corner and corner != (row, column) and (text := self.grid.text(*corner)):
                # One figure across two units may be of each, or of both together.
                values[column - 1] = BadCell(MERGED_CELL, text) if column in value_columns else text
