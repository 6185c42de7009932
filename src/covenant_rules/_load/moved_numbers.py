"""Refuses each place that names a criterion by a *moved* number: one that now means another row of a workbook.

If a row is inserted, "1.2" may pass to the new row. A bare number in a report or a YAML file does not show whether
it was typed before or after that, so only a person can say which criterion it means. `places` locates the values of
a file; those of a workbook also have its `cells` and its `moved` numbers.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any

from covenant_rules._common.diagnostics import Diagnostic, Span, diagnostic
from covenant_rules._compiler.documents.problems import Document, PathKey, Places
from covenant_rules._engine.model.values import python_values
from covenant_rules._load.reports.covers import Key
from covenant_rules._load.tabular.cells import INVALID, Cell, expand_bundles
from covenant_rules._load.tabular.grid import Grid
lazy from covenant_rules._engine.model.links import Links
lazy from covenant_rules._load.links.structuring import THIS_YEAR

NUMBER_MOVED = "E934"

# Each number with the `title` that it has now and, if its `former` holder is still there, that one's `new` number.
MovedNumbers = Mapping[str, Mapping[str, str]]

# The ends of the paths, without positions in lists, at which a value names a criterion or one of its lines.
_NAMING_PATHS = (
    ("criteria", "like"),
    ("points", "of"),
    ("percent", "of"),
    ("tie_breakers", "points"),
    ("tie_breakers", "bonus"),
    ("tie_breakers", "penalty"),
)
# The same for mappings whose keys do.
_NAMING_KEYS = (("units", "targets"), ("units", "slots"))


def refuse_if_moved(name: str, moved: MovedNumbers, span: Span) -> Iterator[Diagnostic]:
    """Refuse *name* if it is one of the *moved* numbers, or a line or period of one."""
    number = re.split("[/@]", name)[0]  # a line follows `/`, and a period `@`
    if number in moved:
        yield _refusal(name, moved[number], span)


def _refusal(name: str, holders: Mapping[str, Any], span: Span) -> Diagnostic:
    return diagnostic(NUMBER_MOVED, span, name=name, **holders)


def check_moved_numbers(
    values: object, moved: MovedNumbers, locate: Callable[[PathKey], Span]
) -> Iterator[Diagnostic]:
    """Refuse the *moved* numbers in the values of a covenant, its registrations or its awards."""
    if moved:
        for name, path in criterion_references(values, ()):
            yield from refuse_if_moved(name, moved, locate(path))


def check_moved_in_file(document: Document | None, places: Places) -> Iterator[Diagnostic]:
    """Refuse moved numbers in a YAML *document* beside the workbook that has these *places*."""
    # A document with cells is itself a part of a workbook.
    if places.moved and document is not None and not document.places.cells:
        yield from check_moved_numbers(
            python_values(document.value), places.moved, document.places.of
        )


def check_moved_in_links(links: Links, places: Places, moved: MovedNumbers) -> Iterator[Diagnostic]:
    """Refuse moved numbers in links that take points of this very year; another year has numbers of its own."""
    own_sources = {name for name, source in links.sources.items() if source.path in THIS_YEAR}
    for section, linked in (("figures", links.figures), ("groups", links.groups)):
        for name, link in linked.items():
            if str(link.take) in ("points", "percent") and own_sources.intersection(link.from_):
                for number in link.of:
                    yield from refuse_if_moved(number, moved, places.of((section, name, "of")))


def criterion_references(value: object, path: PathKey) -> Iterator[tuple[str, PathKey]]:
    """Yield each name of a criterion or line inside *value*, which stands at *path*, with its own path.

    >>> list(criterion_references({"criteria": [{"id": "1.2", "like": "1.1"}]}, ()))
    [('1.1', ('criteria', 0, 'like'))]
    """
    keys = tuple(key for key in path if isinstance(key, str))  # without positions in lists
    if isinstance(value, Mapping):
        for key, inner in value.items():
            if keys in _NAMING_KEYS:  # a unit's targets and slots stand under the criteria's ids
                yield str(key), (*path, key)
            else:
                yield from criterion_references(inner, (*path, key))
    elif isinstance(value, list | tuple):
        for position, inner in enumerate(value):
            yield from criterion_references(inner, (*path, position))
    elif keys[-2:] in _NAMING_PATHS or keys[-1:] == ("veto",) or keys[:1] == ("posts",):
        yield str(value), path


def check_moved_in_cells(
    cells: Iterable[Cell], places: Places, diagnostics: list[Diagnostic]
) -> Iterator[Cell]:
    """Yield the cells of reports, and refuse once each label that has a moved number of the workbook at *places*."""
    warned_labels = set()
    for cell in expand_bundles(cells):
        number = _moved_number_in(cell.measure, places)
        # `measure_span` is the place of the label, which all cells of a column or row share.
        if number is not None and _is_named_by_id(cell) and cell.measure_span not in warned_labels:
            warned_labels.add(cell.measure_span)
            diagnostics.append(_refusal(cell.measure, places.moved[number], cell.measure_span))
        yield cell


def _moved_number_in(key: str, places: Places) -> str | None:
    """Return the moved number that the key of a report depends on, if any.

    If `1.2` has moved, that is so for the special row `points:1.2`, and for the measures `1.2` and `1.2-2`.
    """
    special_row, name, _ = Key.of(key)
    if special_row not in ("", INVALID):  # all but a rejection name a criterion or its line
        number = name.partition("/")[0]
    elif ("measures", name) in places.cells:
        return None  # a row of the worksheet Measures keeps its id
    elif name in places.moved:  # any other measure is named after its criterion at every load
        number = name
    else:  # a criterion's further measures have a suffix
        number = name.rpartition("-")[0]
    return number if number in places.moved else None


def _is_named_by_id(cell: Cell) -> bool:
    """Say whether the label of a cell gives its id, and not a title, which would stay right when numbers move."""
    origin = cell.origin
    if origin.measure_column is not None:  # each row names its measure
        position = (cell.row, origin.measure_column)
    elif origin.header_row is not None:  # each measure has a column
        position = (origin.header_row, cell.column)
    else:  # a form or a scoring table, whose own reader checks the titles
        return False
    label = origin.grid.merged_text(*position) if isinstance(origin.grid, Grid) else ""
    if not label:  # no title stands there, so only the key tells what the cell is for
        return True
    return Key.of(cell.measure).name in re.findall(r"[\w./-]+", label)
