"""Cuts keys out of a parsed document, so that its text is what its writer would have written without them."""

from __future__ import annotations

import sys
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import accumulate
from typing import Any, NamedTuple

from attrs import evolve

from covenant_rules._common.diagnostics import SpecError
from covenant_rules._compiler.documents.in_memory import to_yaml_text
from covenant_rules._compiler.documents.problems import Document, PathKey, Place
from covenant_rules._compiler.documents.yaml_parser import parse_yaml
from covenant_rules._engine.model.values import python_values


def cut_out(document: Document, paths: Iterable[PathKey]) -> Document:
    """Return *document* without the keys at *paths*; but where the value is `[]`, it stays and becomes `{}`.

    Its places stay those of the text that the user wrote. The values and places of *document* change in place.

    >>> document = parse_yaml('{"id": "a", "limits": null, "with": []}', "covenant")
    >>> cut_out(document, [("limits",), ("with",)]).text
    '{"id": "a", "with": {}}'
    """
    text = _Text(document)
    edits: list[_Edit] = []
    keys_by_mapping: defaultdict[PathKey, set[Any]] = defaultdict(set)
    for path in paths:
        parent = document.at(path[:-1])
        if parent[path[-1]] == []:
            parent[path[-1]] = {}
            edits.append(text.empty_mapping(path))
        else:
            keys_by_mapping[path[:-1]].add(path[-1])
    for path, keys in keys_by_mapping.items():
        mapping = document.at(path)
        edits += text.cuts(path, list(mapping), keys)
        for key in keys:
            del mapping[key], document.places.keys[*path, key], document.places.values[*path, key]

    if not document.places.in_paths:  # only a file or a text has a layout of its own to keep
        edited = _edited(document.text, edits)
        with suppress(SpecError):
            if parse_yaml(edited, "", limit=sys.maxsize).value == document.value:
                return evolve(document, text=edited)
    # A cut beside a comment may have changed what the text says. It is then written anew, as a program's values are.
    return evolve(document, text=to_yaml_text(python_values(document.value), limit=sys.maxsize))


class _Edit(NamedTuple):
    """Replaces the characters from *start* up to *end*."""

    start: int
    end: int
    replacement: str = ""


def _edited(text: str, edits: Iterable[_Edit]) -> str:
    pieces = []
    position = 0
    for edit in sorted(edits):
        pieces += [text[position : edit.start], edit.replacement]
        position = edit.end
    return "".join(pieces) + text[position:]


class _Text:
    """Finds the edits in the text of a document, from the places of its keys and values."""

    def __init__(self, document: Document) -> None:
        self._text = document.text
        self._keys: Mapping[PathKey, Place] = document.places.keys
        self._values: Mapping[PathKey, Place] = document.places.values
        self._line_starts = [0, *accumulate(len(line) + 1 for line in document.places.lines)]

    def empty_mapping(self, path: PathKey) -> _Edit:
        """Return the edit that turns the `[]` at *path* into `{}`."""
        start = self._start(self._values[path])
        return _Edit(start, self._text.find("]", start) + 1, "{}")

    def cuts(self, path: PathKey, keys: Sequence[str], cut_keys: set[str]) -> Iterator[_Edit]:
        """Yield the edits that take *cut_keys* out of the mapping at *path*, whose *keys* are in their order."""
        opening = self._start(self._values[path])
        has_brackets = self._text.startswith("{", opening)
        first_start = self._start(self._keys[*path, keys[0]])
        first_kept = next((key for key in keys if key not in cut_keys), None)
        if first_kept is None:
            end = self._end(self._values[*path, keys[-1]])
            if has_brackets:
                yield _Edit(opening, self._text.find("}", end) + 1, "{}")
            else:  # `{}` moves up to the line of its own key
                yield _Edit(self._before_blanks(first_start), end, " {}")
            return

        # The first key that stays moves to the place of the first key, which may be after the dash of a list.
        yield _Edit(first_start, self._start(self._keys[*path, first_kept]))
        # A later key is cut together with the blanks, and any comma, before it.
        for key in keys[keys.index(first_kept) :]:
            if key in cut_keys:
                start = self._before_blanks(self._start(self._keys[*path, key]))
                if has_brackets:
                    start = self._before_blanks(start - len(","))
                yield _Edit(start, self._end(self._values[*path, key]))

    def _start(self, place: Place) -> int:
        line, column, _ = place
        return self._line_starts[line - 1] + column - 1

    def _end(self, place: Place) -> int:
        _, _, length = place
        return self._start(place) + length

    def _before_blanks(self, position: int) -> int:
        """Return where the spaces and line breaks begin that end at *position*."""
        while self._text[position - 1 : position].isspace():
            position -= 1
        return position
