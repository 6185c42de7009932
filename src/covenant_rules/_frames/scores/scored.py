"""What `score` returns for a frame, and `batch` for a file. These public names can be imported without polars."""

from __future__ import annotations

from functools import cached_property
from pathlib import Path

from attrs import field, frozen
lazy import polars as pl

from covenant_rules._common.diagnostics import Diagnostic
from covenant_rules._frames.deferred_warnings import in_full
lazy from covenant_rules._frames.reading.cells import BadCell


@frozen(eq=False)
class ScoredFrame:
    """The scores of a frame, a row for each unit in its order; itself an Arrow frame.

    Attributes:
        table: unit, bloc, status, total, low, high, ranks, bonus, penalty and points of contents.
        bad: the cells that were refused; the units of their rows have the status `refused`, and nothing else.

    >>> import covenant_rules as cr
    >>> bloc = cr.load("specs/nghe-an/du-thao/2025")
    >>> figures = {"unit": ["a"], "c1": [40], "c2": [30], "c3": [20], "c4": [5]}
    >>> int(cr.score(bloc.covenant, figures).table["total"][0])
    95
    """

    table: pl.DataFrame
    bad: tuple[BadCell, ...]
    _warnings: tuple[Diagnostic, ...]

    @cached_property
    def warnings(self) -> tuple[Diagnostic, ...]:
        """Suspect values, such as a percentage written as a fraction. Many take a moment at the first reading."""
        return in_full(self._warnings)

    def __len__(self) -> int:
        return len(self.table)

    def __repr__(self) -> str:
        """Return how many units there are, and how much was refused."""
        return f"ScoredFrame({len(self)} units, {len(self.bad)} cells refused)"

    def _repr_html_(self) -> str:
        """Return the table as a notebook shows it, under what was refused: its rows may be out of sight."""
        refused = f"<p>{self!r}: see <code>.bad</code></p>" if self.bad else ""
        return refused + self.table._repr_html_()

    def __arrow_c_stream__(self, requested_schema: object = None) -> object:
        """Return the scores as a stream of the Arrow C data interface."""
        return self.table.__arrow_c_stream__(requested_schema)


@frozen
class Batch:
    """The outcome of `batch`: how many units were scored and refused, the files, and any warnings."""

    scored: int
    refused: int
    out: Path
    bad: Path | None
    _warnings: tuple[Diagnostic, ...] = field(default=(), repr=False)

    @cached_property
    def warnings(self) -> tuple[Diagnostic, ...]:
        """Suspect values, such as a percentage written as a fraction. Many take a moment at the first reading."""
        return in_full(self._warnings)
