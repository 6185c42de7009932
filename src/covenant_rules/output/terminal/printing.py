"""Lines and tables on a terminal, in the language of the reader; nothing in them is taken for markup."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from rich.box import SIMPLE_HEAD
from rich.console import Console, JustifyMethod
from rich.markup import escape
from rich.padding import Padding
from rich.table import Table
from rich.text import Text as Line

from covenant_rules.text.language import Language, Text

BROKEN = "–\n"  # between two ends, so that a narrow column never cuts them off


def print_lines(
    console: Console, language: Language, *lines: Text, style: str = "", indent: int = 0
) -> None:
    """Print each of *lines*; nothing in them is taken for markup."""
    for line in lines:
        told = Line(line.in_(language), style=style)
        console.print(Padding(told, (0, 0, 0, indent)) if indent else told)


def print_table(
    console: Console,
    language: Language,
    heads: Sequence[Text | str],
    rows: Iterable[Iterable[Text | str]],
    *,
    numbers: int = 0,
    title: Text | None = None,
) -> None:
    """Print a table whose first column is followed by so many columns of *numbers*."""

    def cell(one: Text | str) -> str:
        return escape(one if isinstance(one, str) else one.in_(language))

    above = None if title is None else title.in_(language)
    table = Table(title=above, box=SIMPLE_HEAD, pad_edge=False, title_justify="left")
    for number, head in enumerate(heads):
        justify: JustifyMethod = "right" if 0 < number <= numbers else "left"
        table.add_column(cell(head), overflow="fold", justify=justify)
    for row in rows:
        first, *cells = map(cell, row)
        ends = [one.replace("–", BROKEN) for one in cells[:numbers]]
        table.add_row(first, *ends, *cells[numbers:])
    console.print(table)
