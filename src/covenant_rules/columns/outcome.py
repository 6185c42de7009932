"""What is asked of a table, and what comes of it, whichever way it is scored."""

from __future__ import annotations

from collections.abc import Collection, Iterator

import polars as pl
from attrs import frozen

from covenant_rules.columns.cells import BadCell
from covenant_rules.columns.layout import STATUS, Layout
from covenant_rules.columns.ranking import ranks
from covenant_rules.columns.roll import Roll
from covenant_rules.files.tabular.cells import BLOC, UNIT
from covenant_rules.sheet.covenant import Covenant
from covenant_rules.text.diagnostics import Diagnostic, Span, diagnostic

UNITS_WITHOUT_ROW = "W770"
MAX_UNITS_NAMED = 10


@frozen(eq=False)
class Request:
    """What to score.

    Attributes:
        year: the covenant that reports are held against; that of *roll* may score a part of the year.
        lines: whether the points of every line are wanted.
        fractions: whether results are text even where the covenant gives only decimals.
        strict: whether one refused cell ends the run.
    """

    year: Covenant
    roll: Roll
    stage: str | None
    lines: bool
    fractions: bool = False
    strict: bool = False


@frozen(eq=False)
class Outcome:
    """Scores before they are ranked; a unit that was refused has no status."""

    rows: pl.LazyFrame
    layout: Layout
    has_blocs: bool
    bad: tuple[BadCell, ...]
    warnings: tuple[Diagnostic, ...]

    def ranked(self) -> pl.LazyFrame:
        """Return the result as users get it."""
        places = ranks(self.rows.select("^#.*$").collect(), self.layout.covenant.ranking)
        rows = pl.concat([self.rows, places.lazy()], how="horizontal")
        if self.bad:
            rows = rows.with_columns(pl.col(STATUS).fill_null("refused"))
        return rows.select(*((UNIT, BLOC) if self.has_blocs else (UNIT,)), *self.layout.written)


def warn_of_absent_units(roll: Roll, present: Collection[str], file: str) -> Iterator[Diagnostic]:
    """Name the registered units that have no row: a folder would wait for them, a table does not."""
    absent = [member.unit for member in roll.bloc.registrations if member.unit not in present]
    if absent:
        units = ", ".join(absent[:MAX_UNITS_NAMED])
        yield diagnostic(UNITS_WITHOUT_ROW, Span(file, 1, 1), count=len(absent), units=units)
