"""Lines and tables on a terminal, in the language of the reader; nothing in them is taken for markup."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from rich.box import SIMPLE_HEAD
from rich.console import Console
from rich.padding import Padding
from rich.table import Table
from rich.text import Text as Line

from covenant_rules._common.language import Language, Text


def break_ranges(text: str) -> str:
    """Return *text* with a line break inside each range such as "82–92", so that a narrow column cuts no number."""
    return text.replace("–", "–\n")


def print_lines(
    console: Console, language: Language, *lines: Text, style: str = "", indent: int = 0
) -> None:
    """Print each of *lines*; nothing in them is taken for markup."""
    for line in lines:
        text = Line(line.in_(language), style=style)
        console.print(Padding(text, (0, 0, 0, indent)) if indent else text)


def print_table(
    console: Console,
    language: Language,
    heads: Sequence[Text | str],
    rows: Iterable[Iterable[Text | str]],
    *,
    number_columns: int = 0,
    title: Text | None = None,
) -> None:
    """Print a table without its empty columns. After the first come so many *number_columns*."""

    def in_language(text: Text | str) -> str:
        return text if isinstance(text, str) else text.in_(language)

    above = None if title is None else Line(title.in_(language), style="table.title")
    table = Table(title=above, box=SIMPLE_HEAD, pad_edge=False, title_justify="left")
    columns = []
    # Go column by column, to see which are empty and how wide the numbers are.
    for index, column in enumerate(zip(heads, *rows, strict=True)):
        head, *cells = map(in_language, column)
        if cells and not any(cells):
            continue
        if 0 < index <= number_columns:
            cells = [break_ranges(cell) for cell in cells]
            # A number that is wrapped reads as two. So the column is as wide as its longest word or number,
            # and the columns of text are wrapped instead.
            width = max(map(len, " ".join([head, *cells]).split()))
            table.add_column(Line(head), overflow="fold", justify="right", min_width=width)
        else:
            table.add_column(Line(head), overflow="fold")
        columns.append(cells)
    for row in zip(*columns, strict=True):
        table.add_row(*map(Line, row))
    console.print(table)
