"""Standings as a table in the terminal, as wide as it has room, in the reader's language."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

from attrs import frozen
from rich.box import SIMPLE_HEAD
from rich.cells import cell_len
from rich.console import Console, ConsoleOptions, RenderResult
from rich.markup import escape
from rich.table import Table
from rich.text import Text as Line

from covenant_rules.output.terminal.printing import BROKEN
from covenant_rules.output.wording.standings import amounts, notes, stage_name
from covenant_rules.text.language import Language, number_text, say

if TYPE_CHECKING:
    from covenant_rules.scoring.standing import Standings
    from covenant_rules.sheet.covenant import Content

LEAST_NAME = 14  # columns for the name of a unit
BETWEEN = 3  # columns between two cells


@frozen
class Column:
    """A column of amounts, one for each unit; it is never made narrower than it needs."""

    head: str
    cells: tuple[str, ...]
    style: str = ""

    @property
    def width(self) -> int:
        """The columns that it takes: its heading may break between words, its amounts may not."""
        words = (*self.head.split(" "), *(part for cell in self.cells for part in cell.split("\n")))
        return max(map(cell_len, words))


@frozen
class StandingsTable:
    """Standings that a console prints, with what has to be said about them.

    Where the contents do not all fit beside the totals, they follow in tables of their own.
    """

    standings: Standings
    language: Language

    def __rich_console__(self, console: Console, options: ConsoleOptions) -> RenderResult:
        """Yield the title, the tables that fit the width of the console, and the notes."""
        covenant, language = self.standings.covenant, self.language
        stage = say("standings.stage", language, stage_name(self.standings.stage))
        yield Line(f"{covenant.title.in_(language)} · {stage}", style="italic")
        places = Column(self._head("rank"), tuple(r.position.shown for r in self.standings))
        contents = [
            Column(
                self._head("content", one.id).replace(" ", "\N{NO-BREAK SPACE}"), self._amounts(one)
            )
            for one in covenant.contents
        ]
        totals = [
            Column(self._head(key), self._amounts(key), style)
            for key, style in (("bonus", ""), ("penalty", ""), ("total", "bold"))
        ]
        room = options.max_width - places.width - LEAST_NAME - BETWEEN - 2
        groups = [[*contents, *totals]]
        if _width(groups[0]) > room:
            groups = [totals, *_groups(contents, room)]
        for columns in groups:
            yield self._table(places, columns)
        for content in covenant.contents:
            points = number_text(content.points, language)
            yield Line(
                f"{self._head('content', content.id)}: {content.title.in_(language)} ({points})"
            )
        yield from (Line(note.in_(language)) for note in notes(self.standings))

    def _head(self, key: str, *values: object) -> str:
        return say(f"standings.{key}", self.language, *values)

    def _table(self, places: Column, columns: Sequence[Column]) -> Table:
        table = Table(box=SIMPLE_HEAD, pad_edge=False)
        table.add_column(places.head, justify="right", min_width=places.width)
        table.add_column(self._head("unit"), overflow="fold")
        for one in columns:
            table.add_column(one.head, justify="right", min_width=one.width, style=one.style)
        names = (escape(result.card.title.in_(self.language)) for result in self.standings)
        for row in zip(places.cells, names, *(one.cells for one in columns), strict=True):
            table.add_row(*row)
        return table

    def _amounts(self, what: Content | str) -> tuple[str, ...]:
        shown = amounts(self.standings, what, self.language)
        return tuple(one.replace("–", BROKEN) for one in shown)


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
