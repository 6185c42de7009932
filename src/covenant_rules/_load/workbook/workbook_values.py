"""The values that are gathered from the worksheets of `covenant.xlsx`, with the cell that each came from.

A *body* is the mapping at a path, and a `Span` is the place of a cell.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from attrs import define, field, frozen

from covenant_rules._common.diagnostics import (
    Diagnostic,
    Findings,
    Span,
    SpecError,
    diagnostic,
    stops_reading,
)
from covenant_rules._load.tabular.grid import Box
from covenant_rules._load.workbook.cell_syntax import WRITTEN_TWICE
from covenant_rules._load.workbook.cell_values import read_cell
from covenant_rules._load.workbook.links import LinkEntry
from covenant_rules._load.workbook.renumbering import Renumbering
from covenant_rules._load.workbook.review import ReviewRow
from covenant_rules._load.workbook.target_headers import Header
from covenant_rules._load.workbook.typed_rules import TypedRule
from covenant_rules._load.workbook.worksheet_tables import Row
from covenant_rules._load.workbook.worksheets import AWARDS, KIND, MORE
lazy from covenant_rules._compiler.documents.problems import PathKey


@frozen
class TargetCell:
    """A target in the row of a unit: the unit's position under `units`, the key of the column, and the cell."""

    unit_index: int
    column_key: str
    box: Box


@define
class WorkbookValues:
    """What has been read of a workbook so far.

    *values* is shaped like `covenant.yaml`, with the other files under `units`, `awards` and `links`.
    *cells* has the place of each value by its path. The fields after *errors* wait until all worksheets are read.
    """

    warnings: list[Diagnostic]
    values: dict[str, Any] = field(factory=dict)
    cells: dict[PathKey, Span] = field(factory=dict)
    errors: list[Diagnostic] = field(factory=Findings)
    bodies_with_measures: list[dict[str, Any]] = field(factory=list)  # they have the key `from`
    target_headers: dict[str, Header] = field(factory=dict)  # by the keys of their columns
    target_cells: list[TargetCell] = field(factory=list)
    links: list[LinkEntry] = field(factory=list)
    slot_rules: list[Row] = field(factory=list)
    slot_targets: list[Row] = field(factory=list)
    typed_rules: list[TypedRule] = field(factory=list)
    review: list[ReviewRow] | None = None  # None without that worksheet
    earlier_awards: Box | None = None  # its lines are read once the awards and dates are known
    renumbering: Renumbering = field(factory=Renumbering)

    def fill(self, body: dict[str, Any], path: PathKey, row: Row) -> None:
        """Put the cells of a row into *body*, which stands at *path*; the column `limits.bonus` goes under `limits`."""
        for key, box in row:
            # The column `kind` only says where the row belongs, and an unreadable cell is reported already.
            if key == KIND or box.problem:
                continue
            is_about_awards = AWARDS in path or key.partition(".")[0] == AWARDS
            try:
                value = read_cell(box, key, is_about_awards=is_about_awards)
            except SpecError as error:
                self.errors += error.diagnostics
                continue
            if key == MORE:  # settings without a column, in lines such as `quorum/share: 2/3`
                # Words without a colon become a key without a value, for the loader to report.
                settings = value if isinstance(value, dict) else {str(value): None}
                for name, setting in settings.items():
                    self.put(body, path, tuple(name.split("/")), setting, box.span)
            else:
                self.put(body, path, tuple(key.split(".")), value, box.span)

    def put(
        self, body: dict[str, Any], path: PathKey, keys: Sequence[str], value: Any, span: Span
    ) -> None:
        """Put *value* under the nested *keys* into *body*, which stands at *path*, and note its cell.

        Mappings from several cells become one, as do the columns `with` and `with.table`. Any other value that
        is there already is an error.
        """
        key, *inner_keys = keys
        here = (*path, key)
        existing = body.setdefault(key, {}) if inner_keys else body.get(key)
        if inner_keys and isinstance(existing, dict):  # go one level down
            self.cells.setdefault(here, span)
            self.put(existing, here, inner_keys, value, span)
        elif key not in body:  # the place is free
            body[key] = value
            self.cells[here] = span
        elif isinstance(existing, dict) and isinstance(value, dict):  # merge them, key by key
            for name, inner_value in value.items():
                self.put(existing, here, (name,), inner_value, span)
        else:
            related = (self.cells.get(here, span),)
            self.errors.append(diagnostic(WRITTEN_TWICE, span, related=related, key=key))

    def cell_around(self, path: PathKey) -> Span:
        """Return the cell of the value at *path*, or else that of the nearest value that contains it."""
        while path and path not in self.cells:
            path = path[:-1]
        return self.cells[path]

    def report(self, problems: Sequence[Diagnostic]) -> None:
        """Add each of *problems* to the errors that stop the reading, or else to the warnings and refusals."""
        for problem in problems:
            if stops_reading([problem]):
                self.errors.append(problem)
            else:
                self.warnings.append(problem)
