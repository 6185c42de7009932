"""A table as a fragment of HTML in one language, with every text escaped."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from html import escape

from attrs import frozen

from covenant_rules._common.language import Language

_INDENT = 24  # pixels for each level


@frozen
class AccountRow:
    """A row of an account or a table: its first cell says what the others are about; *depth* indents it."""

    cells: tuple[str, ...]
    depth: int = 0
    heading: bool = False


def render_html_table(
    kind: str,
    caption: str,
    rows: Iterable[AccountRow],
    language: Language,
    head: Sequence[str] = (),
) -> str:
    """Return a table as HTML, *kind* being its class; all cells but the first are amounts."""
    parts = [f'<table class="{kind}" lang="{language}">', f"<caption>{escape(caption)}</caption>"]
    if head:
        header_cells = "".join(f'<th scope="col">{escape(name)}</th>' for name in head)
        parts.append(f"<thead><tr>{header_cells}</tr></thead>")
    parts += ["<tbody>", *map(_row, rows), "</tbody>", "</table>", ""]
    return "\n".join(parts)


def _row(row: AccountRow) -> str:
    first, *amounts = map(escape, row.cells)
    cell, scope = ("th", ' scope="row"') if row.heading else ("td", "")
    pad = f' style="padding-left:{row.depth * _INDENT}px"' if row.depth else ""
    rest = "".join(f'<td class="amount">{amount}</td>' for amount in amounts)
    return f"<tr><{cell}{scope}{pad}>{first}</{cell}>{rest}</tr>"
