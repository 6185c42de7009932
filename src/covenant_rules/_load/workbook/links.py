"""The worksheet of links: a row for each source, matched unit, figure and group of `links.yaml`.

A *link* takes something from a *source*, which is another bloc or year. The *kind* of a row says what it does: it
names a source (`sources`), matches a unit here with units there (`match`), takes the source's `units` or its `earlier`
awards, or takes a figure or a group (`figures`, `groups`).
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from typing import Any

from attrs import frozen

from covenant_rules._common.diagnostics import Span, SpecError, diagnostic
from covenant_rules._common.language import Language, Text, word
from covenant_rules._common.stages import usual_stage
from covenant_rules._compiler.structuring import IDENTIFIER
from covenant_rules._engine.model.converters import to_names
from covenant_rules._load.tabular.grid import Box
from covenant_rules._load.workbook.cell_syntax import UNKNOWN_WORD
from covenant_rules._load.workbook.cell_words import choice_words, ids_to_words, words_to_ids
from covenant_rules._load.workbook.phrases import band_from_words, band_in_words

LINKS = "links"
ROW_KIND = "link.kind"
LINK_KEYS = ("take", "of", "period", "among", "is", "over", "rounding", "default", "stages")
COLUMNS = tuple(
    f"link.{key}"
    for key in (
        "kind",
        "from",
        "path",
        "name",
        *LINK_KEYS,
        "stage",
        "mergers",
        "key",
        "hash",
        "vetoes",
    )
)
KEYS_OF_KIND = {
    "sources": ("from", "path", "stage", "mergers", "key", "hash", "vetoes"),
    "match": ("from", "name", "of"),
    "units": ("from",),
    "earlier": ("from",),
    "figures": ("from", "name", *LINK_KEYS),
    "groups": ("from", "name", *LINK_KEYS),
}
REQUIRED = ("from", "name", "take")  # in each kind of row that has them
LISTS = ("from", "of", "stages")
# The columns that take only their listed words.
CLOSED = ("kind", "take", "among", "over", "rounding", "mergers", "vetoes")
NO_UNITS = ["none"]  # what a cell says of a unit that matches none in the source

MISSING_CELL = "E482"
UNUSED_CELL = "E483"


@frozen
class LinkEntry:
    """A *value* of `links.yaml` with its cell, and the segments of the path that leads to it.

    The path may end after any segment: `units`, `figures.NAME`, `figures.NAME.take` or `sources.NAME.match.UNIT`.
    One that ends with the *name* declares a source, figure or group, and its value is `{}`.
    """

    value: Any
    span: Span
    section: str
    name: str | None = None
    setting: str | None = None
    matched_unit: str | None = None

    @property
    def declares_source(self) -> bool:
        """Whether it gives a source its name."""
        return self.section == "sources" and self.setting is None

    @property
    def lists_sources(self) -> bool:
        """Whether its value is a list of the names of sources."""
        return self.section in ("units", "earlier") or self.setting == "from"


def read_link_row(row: Mapping[str, Box], number_text: Callable[[Box], str]) -> Iterator[LinkEntry]:
    """Yield the entries of `links.yaml` that a row stands for.

    The row of a source `bloc` with the path `../2024` yields `{}` for `sources.bloc`, and then `"../2024"` for
    `sources.bloc.path`. *number_text* gives the text of a cell that may hold a number or a truth value.

    Raises:
        SpecError: a cell is missing, has no meaning in such a row, or holds an unknown word.
    """
    cells = {key.removeprefix("link."): box for key, box in row.items()}
    location = next(iter(cells.values())).span
    _require(cells, "kind", location)
    kind = _read_cell("kind", cells.pop("kind"), number_text)
    _check_cells(cells, kind, location)
    values = {key: _read_cell(key, box, number_text) for key, box in cells.items()}
    if kind in ("units", "earlier"):  # the row only lists the sources to take them from
        yield LinkEntry(values["from"], cells["from"].span, section=kind)
    elif kind == "match":  # the row says which units of a source count as one unit here
        source_units = words_to_ids(values["of"], "link.match")
        if source_units == NO_UNITS:
            source_units = []
        yield LinkEntry(
            source_units,
            cells["of"].span,
            section="sources",
            name=cells["from"].text,
            setting="match",
            matched_unit=values["name"],
        )
    else:  # the row declares a source, a figure or a group, and its other cells are settings
        name = cells.pop("from" if kind == "sources" else "name")
        yield LinkEntry({}, name.span, section=kind, name=name.text)
        for key, box in cells.items():
            yield LinkEntry(values[key], box.span, section=kind, name=name.text, setting=key)


def _check_cells(cells: Mapping[str, Box], kind: str, location: Span) -> None:
    """Raise if a row lacks a cell that its *kind* needs, or has one that means nothing for it."""
    for key in KEYS_OF_KIND[kind]:
        if key in REQUIRED or kind == "match":  # a match needs all of its cells
            _require(cells, key, location)
    for key, box in cells.items():
        if key not in KEYS_OF_KIND[kind]:
            row_kind = choice_words(ROW_KIND)[kind]
            raise SpecError(diagnostic(UNUSED_CELL, box.span, column=_header(key), kind=row_kind))


def _header(key: str) -> Text:
    return word(f"worksheets.link.{key}")


def _require(cells: Mapping[str, Box], key: str, location: Span) -> None:
    if key not in cells:
        raise SpecError(diagnostic(MISSING_CELL, location, column=_header(key)))


def _read_cell(key: str, box: Box, number_text: Callable[[Box], str]) -> Any:
    """Return the value of a cell in the column *key*, with ids for its words; refuse a word that is not offered."""
    if key in LISTS:
        return _read_names(box.text)
    if key == "path":
        return box.text.strip('"')  # Windows copies a path in quotes
    text = box.text
    if key in ("is", "default", "mergers", "vetoes"):
        # A number, a truth value, or a band such as `từ 90 trở lên` (90 or more).
        text = band_from_words(number_text(box))
    value = words_to_ids(text, f"link.{key}")
    allowed = choice_words(f"link.{key}")
    if key in CLOSED and value not in allowed:
        words = Text.joined(", ", allowed.values())
        raise SpecError(diagnostic(UNKNOWN_WORD, box.span, word=box.text, words=words))
    return value


def _read_names(text: str) -> list[str]:
    """Return the names in a cell; a comma separates only ids and usual stages, since titles have commas.

    >>> _read_names("a, b; Culture, sport and tourism")
    ['a', 'b', 'Culture, sport and tourism']
    >>> _read_names("[Tự chấm, final]")
    ['Tự chấm', 'final']
    """
    if text.startswith("[") and text.endswith("]"):  # as the manual writes a list
        text = text[1:-1]
    names = []
    for line in filter(None, map(str.strip, re.split("[;\n]", text))):
        fragments = [fragment.strip() for fragment in line.split(",")]
        is_list = all(IDENTIFIER.fullmatch(each) or usual_stage(each) for each in fragments)
        names += fragments if is_list else [line]
    return names


def link_rows(links: Mapping[str, Any], language: Language) -> Iterator[dict[str, str]]:
    """Yield the worksheet's rows for the values of `links.yaml`, each as texts by the keys of their columns.

    >>> list(link_rows({"sources": {"bloc": {"path": "../2024"}}, "units": "bloc"}, "en"))
    [{'kind': 'sources', 'from': 'bloc', 'path': '../2024'}, {'kind': 'units', 'from': 'bloc'}]
    """
    # A source gets one row for its settings, and one for each unit that is matched with its units.
    for name, source in links.get("sources", {}).items():
        settings = {key: value for key, value in source.items() if key != "match"}
        yield {"kind": "sources", "from": name, **settings}
        for unit, source_units in source.get("match", {}).items():
            # A match needs all its cells, so an empty list is written as the word for “none”.
            units = ids_to_words(list(to_names(source_units)) or NO_UNITS, "link.match", language)
            yield {"kind": "match", "from": name, "name": unit, "of": "\n".join(units)}
    for kind in ("units", "earlier"):
        yield from ({"kind": kind, "from": name} for name in to_names(links.get(kind, ())))
    for kind in ("figures", "groups"):
        for name, link in links.get(kind, {}).items():
            row = {key: "\n".join(to_names(value)) for key, value in link.items()}
            if "is" in row and language == "vi":  # only Vietnamese has words for `>= 90`
                row["is"] = band_in_words(row["is"])
            yield {"kind": kind, "name": name, **row}
