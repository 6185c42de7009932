"""Warnings for rows that an edit has left with figures that may be another row's."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from typing import Any

from covenant_rules.compiler.documents.problems import PathKey
from covenant_rules.office.covenant_xlsx.renumbering import Renumbering
from covenant_rules.office.covenant_xlsx.review import criteria_with_paths
from covenant_rules.text.diagnostics import Diagnostic, Span, diagnostic

COPIED_ROW = "W982"
OTHER_HEADING = "W983"


def check_borrowed_figures(
    covenant: Mapping[str, Any], renumbering: Renumbering, locate: Callable[[PathKey], Span]
) -> Iterator[Diagnostic]:
    """Warn of each new row that reads only the figures of an older one, and of each under a new heading."""
    spans = {}
    figures = {}
    for path, criterion in criteria_with_paths(covenant.get("contents"), ("contents",)):
        number = str(criterion.get("id"))
        spans[number] = locate(path)
        figures[number] = _figures_of(criterion)
    titles = renumbering.titles
    older = [number for number in figures if number not in renumbering.new]
    for number in renumbering.new:
        models = [other for other in older if figures[number] <= figures[other]]
        if figures[number] and models:
            yield diagnostic(
                COPIED_ROW,
                spans[number],
                criterion=number,
                title=titles[number],
                other=models[0],
                other_title=titles[models[0]],
            )
    for number in renumbering.under_new_heading:
        yield diagnostic(OTHER_HEADING, spans[number], criterion=number, title=titles[number])


def _figures_of(row: Mapping[str, Any]) -> set[str]:
    """Return what a criterion or a line reads. A ready criterion stands for its sector's figures."""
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
