"""Diagnostics for rows of criteria that an edit has left with figures that may be another row's.

Whoever copies a row to make a new criterion also copies the ids of its measures.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from typing import Any

from covenant_rules._common.diagnostics import Diagnostic, Span, diagnostic
from covenant_rules._compiler.documents.problems import PathKey
from covenant_rules._load.workbook.renumbering import Renumbering
from covenant_rules._load.workbook.review import criteria_with_paths

COPIED_ROW = "E933"
OTHER_HEADING = "W983"


def check_borrowed_figures(
    covenant: Mapping[str, Any], renumbering: Renumbering, locate: Callable[[PathKey], Span]
) -> Iterator[Diagnostic]:
    """Report each criterion that may be scored with the figures of another one.

    That is a new row which reads only measures of an older row, as a copied row does. It is also a row that shares
    its title with others and now stands under another heading, so that it may have been taken for one of those.
    """
    spans = {}
    figures = {}
    for path, criterion in criteria_with_paths(covenant.get("contents"), ("contents",)):
        number = str(criterion.get("id"))
        spans[number] = locate(path)
        figures[number] = _figures_of(criterion)
    titles = renumbering.titles
    older = [number for number in figures if number not in renumbering.new]
    for number in renumbering.new:
        original = next((other for other in older if figures[number] <= figures[other]), None)
        # A row that reads no measures is a subset of any other, but has borrowed nothing.
        if figures[number] and original is not None:
            yield diagnostic(
                COPIED_ROW,
                spans[number],
                criterion=number,
                title=titles[number],
                other=original,
                other_title=titles[original],
            )
    for number in renumbering.under_new_heading:
        yield diagnostic(OTHER_HEADING, spans[number], criterion=number, title=titles[number])


def _figures_of(row: Mapping[str, Any]) -> set[str]:
    """Return the ids of the measures that a criterion or a line reads, also through its lines.

    A ready criterion (`use`) reads its sector's figures, so its name and its `from` together stand for those.
    """
    figures: set[str] = set()
    if row.get("use"):
        figures.add(f"{row['use']} {row.get('from')}")
    elif isinstance(row.get("from"), Mapping):
        figures.update(map(str, row["from"].values()))
    if isinstance(row.get("indicator"), Mapping):
        figures.add(str(row["indicator"].get("figure")))
    if isinstance(row.get("lines"), list):
        for line in row["lines"]:
            if isinstance(line, Mapping):
                figures |= _figures_of(line)
    return figures
