"""Standings as a table in the terminal, as wide as it has room, in the reader's language.

Rich lays out a small bloc. That is too slow for a large one, which gets a *plain* table of padded text.
A *series* is one column of points: a content, a step such as a cap, the total, or the bonus or penalty in it.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import cached_property
from textwrap import fill

from attrs import evolve, frozen
from rich.box import SIMPLE_HEAD
from rich.cells import cell_len
from rich.console import Console, ConsoleOptions, RenderResult
from rich.segment import Segment
from rich.table import Table
from rich.text import Text as Line

from covenant_rules._common.language import Language, Text, number_text, say
from covenant_rules._common.stages import stage_name
from covenant_rules._engine.compiled.table_standards import contents_in_force
from covenant_rules._engine.compiled.titles import content_number
from covenant_rules._engine.compiled.unscored import scored_among
from covenant_rules._explain.account.mid_year import mid_year_notice
from covenant_rules._explain.account.sums import RowKind
from covenant_rules._explain.results.standings import standings_notes
from covenant_rules._explain.results.tables import (
    PointsTable,
    Series,
    common_standard,
    periods_table,
    ranking_table,
    standings_by_bloc,
)
from covenant_rules._office.terminal.printing import break_ranges
lazy from covenant_rules._engine.scoring.standing import Standings

ADDENDS = (RowKind.CONTENT, RowKind.STEP)
LEAST_NAME = 14  # columns for the name of a unit
BETWEEN = 3  # columns between two cells
MAX_LAID_OUT = 60  # units; rich measures and wraps every cell, which costs more than scoring it


@frozen
class Column:
    """A column of amounts, one for each unit; it is never made narrower than it needs."""

    head: str
    cells: tuple[str, ...]
    style: str = ""

    @cached_property
    def width(self) -> int:
        """The columns that it takes: its heading may break between words, its amounts may not."""
        words = (
            *self.head.split(" "),
            *(line for cell in set(self.cells) for line in cell.split("\n")),
        )
        return max(map(cell_len, words))


@frozen
class StandingsTable:
    """Standings that a console prints, with what has to be said about them.

    Where the contents do not all fit beside the totals, they follow in tables of their own.
    With *totals_only* they are left out, and so are the notes on them.
    """

    standings: Standings
    language: Language
    totals_only: bool = False

    def __rich_console__(self, console: Console, options: ConsoleOptions) -> RenderResult:
        """Yield the title, the tables that fit the width of the console, and the notes."""
        covenant, language = self.standings.covenant, self.language
        stage = say("standings.stage", language, stage_name(self.standings.stage))
        yield Line(f"{covenant.title.in_(language)} · {stage}", style="italic")
        if notice := mid_year_notice(self.standings.stage, themed=covenant.themed):
            yield Line(notice.in_(language))
        is_large = len(self.standings) > MAX_LAID_OUT
        legend: list[Text] = []
        for name, standings in standings_by_bloc(self.standings).items():
            if name:
                yield Line(self._head("bloc", name), style="bold")
            points = ranking_table(standings)
            legend += points.legend()
            of_bloc = evolve(self, standings=standings)
            yield from of_bloc.tables(points, options.max_width, plain=is_large)
        if self.totals_only:  # no notes, but made-up figures must always be marked
            if self.standings.bloc.illustrative:
                yield Line(say("standings.illustrative", language))
            return
        # The columns are headed by numbers only, so the titles of the contents follow.
        for content in scored_among(contents_in_force(covenant)):
            standard = number_text(common_standard(covenant, content.id), language)
            yield Line(f"{self._content(content.id)}: {content.title.in_(language)} ({standard})")
        for note in (*dict.fromkeys(legend), *standings_notes(self.standings, with_advice=True)):
            line = Line(note.in_(language))
            # A large bloc may have many notes, so they too are wrapped here rather than by rich.
            yield Segment(fill(line.plain, options.max_width) + "\n") if is_large else line

    def tables(self, points: PointsTable, width: int, *, plain: bool) -> Iterator[Table | Segment]:
        """Yield the tables of one bloc, each at most *width* wide and beginning with ranks and names.

        Contents and totals share one table if they fit; otherwise the totals come first. Periods follow apart.
        """
        ranks = Column(
            self._head("rank"), tuple(result.position.shown for result in self.standings)
        )
        contents = [
            self._column(points, series) for series in points.series if series.kind in ADDENDS
        ]
        totals = [
            self._column(points, series) for series in points.series if series.kind not in ADDENDS
        ]
        by_period = periods_table(self.standings)
        periods = []
        if len(by_period.series) > 1:  # a single period would only repeat the total
            periods = [self._column(by_period, series) for series in by_period.series]
        if self.totals_only:
            contents = []
            periods = []
        if plain:  # padded text has one line for each unit, so no cell may break
            contents = list(map(_unbroken, contents))
            totals = list(map(_unbroken, totals))
            periods = list(map(_unbroken, periods))
        # What the ranks, the shortest column of names and their padding leave for the columns of points.
        room = width - ranks.width - LEAST_NAME - BETWEEN - 2
        together = [*contents, *totals]
        groups = [together] if _width(together) <= room else [totals, *_groups(contents, room)]
        for columns in (*groups, *_groups(periods, room)):
            yield self._plain(ranks, columns, width) if plain else self._table(ranks, columns)

    def _plain(self, ranks: Column, columns: Sequence[Column], width: int) -> Segment:
        """Return a table as padded text; a name that does not fit has a line of its own."""
        # Each of these three lists begins with the head, and has a cell for each unit.
        rank_cells = _aligned(ranks)
        names = [Line(result.title.in_(self.language)).plain for result in self.standings]
        names.insert(0, self._head("unit"))
        number_cells = [" ".join(row) for row in zip(*map(_aligned, columns), strict=True)]
        other_width = len(rank_cells[0]) + len(number_cells[0]) + BETWEEN
        # Names get what the longest needs, or else what the numbers leave.
        name_width = min(max(0, width - other_width), max(map(cell_len, names)))
        lines = []
        for rank, name, numbers in zip(rank_cells, names, number_cells, strict=True):
            start = f"{rank}  {name}" + " " * (name_width - cell_len(name))
            if cell_len(name) > name_width:  # the numbers go to the next line, in their columns
                start = fill(start, width) + "\n" + " " * (len(rank) + 2 + name_width)
            lines.append(f"{start} {numbers}")
        lines.insert(1, "─" * (other_width + name_width))  # the rule under the heads
        return Segment("\n" + "\n".join(lines) + "\n\n")

    def _content(self, content: str) -> str:
        return self._head("content", content_number(self.standings.covenant, content))

    def _head(self, key: str, *values: object) -> str:
        return say(f"standings.{key}", self.language, *values)

    def _table(self, ranks: Column, columns: Sequence[Column]) -> Table:
        table = Table(box=SIMPLE_HEAD, pad_edge=False)
        table.add_column(ranks.head, justify="right", min_width=ranks.width)
        table.add_column(self._head("unit"), overflow="fold")
        for column in columns:
            table.add_column(
                Line(column.head), justify="right", min_width=column.width, style=column.style
            )
        names = (Line(result.card.title.in_(self.language)) for result in self.standings)
        for row in zip(ranks.cells, names, *(column.cells for column in columns), strict=True):
            table.add_row(*row)
        return table

    def _column(self, points: PointsTable, series: Series) -> Column:
        head = series.head.in_(self.language)
        if series.kind == RowKind.CONTENT:  # its head, such as "C 1", stays on one line
            head = self._content(series.id).replace(" ", "\N{NO-BREAK SPACE}")
        cells = tuple(map(break_ranges, points.texts(series, self.language)))
        return Column(head, cells, "bold" if series.kind == RowKind.TOTAL else "")


def _aligned(column: Column) -> list[str]:
    width = column.width + 1
    return [cell.rjust(width) for cell in (column.head, *column.cells)]


def _unbroken(column: Column) -> Column:
    """Return *column* with its heading and each of its ranges on one line."""
    head = column.head.replace(" ", "\N{NO-BREAK SPACE}")
    return Column(head, tuple(cell.replace("\n", "") for cell in column.cells))


def _width(columns: Sequence[Column]) -> int:
    return sum(column.width + BETWEEN for column in columns)


def _groups(columns: Sequence[Column], width: int) -> Iterator[list[Column]]:
    """Yield *columns* in groups of which each takes at most *width*, one column at least."""
    group: list[Column] = []
    for column in columns:
        if group and _width([*group, column]) > width:
            yield group
            group = []
        group.append(column)
    if group:
        yield group
