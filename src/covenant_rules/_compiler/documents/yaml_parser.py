"""YAML as plain values with places, which count from 1 although PyYAML counts from 0.

The file is read event by event, never loaded: scalars keep their raw text, so a number is exact
and an id such as `1.10` stays what it is; nothing is constructed, aliased, merged or tagged. A
scalar becomes a number, a date or a word only where the shape of the covenant says so.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import yaml
from attrs import define, field

from covenant_rules._common.diagnostics import Diagnostic, Findings, Span, SpecError, diagnostic
from covenant_rules._common.language import normalise
from covenant_rules._common.memo import MemoizedFunction
from covenant_rules._common.progress import track_progress
from covenant_rules._compiler.documents.problems import Document, PathKey, Place, Places, read_text
from covenant_rules._engine.model.values import Plain, Scalar

DEEPEST = 24
MAX_YAML_VALUES = 200_000
# These parts grow with the number of units, and so have higher limits than a covenant.
PARTS_WITH_UNITS = ("registrations", "links", "awards")
MAX_UNIT_VALUES = 3_000_000  # 3,321 units with 100 targets have 1.4 million

SYNTAX_ERROR = "E102"
TAB_INDENT = "E103"
TOO_DEEP = "E107"
TOO_MANY_VALUES = "E108"
SEVERAL_DOCUMENTS = "E109"
EMPTY_FILE = "E110"
ANCHOR = "E111"
TAG = "E112"
DUPLICATE_KEY = "E113"
KEY_IS_NO_TEXT = "E114"
DECIMAL_COMMA = "E153"
PASTED_SPACE = "E170"
PASTED_FENCE = "E171"

_COLUMN = 1  # the index of the column in a `Place`
# A no-break space in the indentation, after a key's colon, or after a colon or comma in brackets.
_NO_BREAK_SPACE = re.compile(r"[ -]*(?:\w+:(?: [{\[][^\xa0#]*[:,])?)?\xa0")
# Any other escape is matched too, so that an escaped backslash starts no pair.
_JSON_ESCAPE = re.compile(r"(?P<pair>\\ud[89ab][0-9a-f]{2}\\ud[c-f][0-9a-f]{2})|\\.", re.IGNORECASE)
_JSON_START = re.compile(r'\s*\{\s*"')


def read_yaml(path: Path, shown: str) -> Document:
    """Return the YAML file at *path* as plain values with places; *shown* is its name to readers.

    Raises:
        SpecError: with every problem that could be told apart.
    """
    return parse_yaml(read_text(path, shown), shown)


def parse_yaml(
    text: str, shown: str, *, in_paths: bool = False, limit: int = MAX_YAML_VALUES
) -> Document:
    """Return YAML *text* as plain values with places, or with *in_paths* the paths to them; see `read_yaml`."""
    places = Places(shown, tuple(text.split("\n")), in_paths)
    loader = getattr(yaml, "CSafeLoader", yaml.SafeLoader)  # the faster one, where it is installed
    # The reader gets its events only inside `try`, since even starting the parser may raise.
    reader = _Composer(iter(()), places, limit)
    try:
        events = iter(loader(_without_surrogates(text)).get_event, None)
        reader.events = iter(track_progress(events, "file"))
        documents = reader.documents()
    except yaml.MarkedYAMLError as error:
        # Text pasted from Word or a web page is the likelier cause, and is then reported alone.
        cause = _paste_error(places)
        raise SpecError(cause or [*reader.problems, _syntax_error(error, places)]) from error
    except yaml.YAMLError as error:
        raise SpecError([*reader.problems, diagnostic(SYNTAX_ERROR, Span(shown, 1, 1))]) from error
    # A pasted no-break space may also give valid YAML, but with wrong keys.
    if reader.has_pasted_space and (cause := _paste_error(places)):
        raise SpecError(cause)
    if reader.problems:
        raise SpecError(reader.problems)
    if not documents:
        raise SpecError(diagnostic(EMPTY_FILE, Span(shown, 1, 1)))
    return Document(documents[0], places, text)


def _without_surrogates(text: str) -> str:
    """Return JSON with each escaped pair of surrogates, which YAML refuses, as the character that it writes."""
    if not _JSON_START.match(text) or "\\ud" not in text.lower():
        return text
    return _JSON_ESCAPE.sub(
        lambda escape: json.loads(f'"{escape[0]}"') if escape["pair"] else escape[0], text
    )


def _paste_error(places: Places) -> Diagnostic | None:
    """Return the error for the first Markdown code fence, or no-break space where YAML needs a space; else None."""
    for number, line in enumerate(places.lines, 1):
        if line.startswith("```"):
            return diagnostic(PASTED_FENCE, Span(places.file, number, 1, len(line), line))
        if match := _NO_BREAK_SPACE.match(line):
            return diagnostic(PASTED_SPACE, Span(places.file, number, match.end(), 1, line))
    return None


def _syntax_error(error: yaml.MarkedYAMLError, places: Places) -> Diagnostic:
    """Turn an error of PyYAML into our diagnostic, which points to its likely cause.

    A tab earlier in the line is reported as such. If the error lies inside brackets or quotes, their opening is shown
    too, since PyYAML notices an unclosed one only later.
    """
    mark = error.problem_mark or error.context_mark
    if mark is None:
        return diagnostic(SYNTAX_ERROR, Span(places.file, 1, 1))
    line = places.lines[mark.line] if mark.line < len(places.lines) else ""
    column = min(mark.column, len(line))
    if "\t" in line[: column + 1]:
        return diagnostic(
            TAB_INDENT, Span(places.file, mark.line + 1, line.index("\t") + 1, 1, line)
        )
    related: tuple[Span, ...] = ()
    start = error.context_mark  # where the value that was being read begins
    if start is not None and start.line < len(places.lines):
        start_line = places.lines[start.line]
        if start_line[start.column : start.column + 1] in ("[", "{", '"', "'"):
            related = (Span(places.file, start.line + 1, start.column + 1, 1, start_line),)
    span = Span(places.file, mark.line + 1, column + 1, 1, line)
    return diagnostic(SYNTAX_ERROR, span, related=related)


def _scalar(written: tuple[str, bool]) -> Scalar:
    text, is_plain = written
    return Scalar(normalise(text), quoted=not is_plain)


@define(eq=False)
class _Composer:
    """Builds values from events; what lies too deep is refused before Python's stack is at its end."""

    events: Iterator[yaml.Event]
    places: Places
    limit: int
    problems: list[Diagnostic] = field(factory=Findings)
    count: int = 0
    has_pasted_space: bool = False
    # Thousands of units have the same keys and many equal values, which they share.
    normalised_keys: MemoizedFunction[str, str] = field(factory=lambda: MemoizedFunction(normalise))
    scalars: MemoizedFunction[tuple[str, bool], Scalar] = field(
        factory=lambda: MemoizedFunction(_scalar)
    )

    def documents(self) -> list[Plain]:
        """Return the documents, of which a file should have one.

        Raises:
            SpecError: one is too deep or too large to go on.
        """
        documents: list[Plain] = []
        for event in self.events:
            if isinstance(event, yaml.DocumentStartEvent) and documents:
                self._refuse(SEVERAL_DOCUMENTS, self._place(event))
            elif isinstance(event, yaml.NodeEvent):
                documents.append(self._value(event, ()))
        return documents

    def _refuse(self, code: str, place: Place) -> None:
        self.problems.append(diagnostic(code, self.places.span(place)))

    def _stop(self, code: str, place: Place, limit: int) -> SpecError:
        return SpecError([*self.problems, diagnostic(code, self.places.span(place), limit=limit)])

    def _place(self, event: yaml.Event) -> Place:
        """Return the place of *event*; one that spans several lines reaches to the end of its first."""
        start = event.start_mark
        end = event.end_mark
        if start is None or end is None:  # only the marks of hand-made events are absent
            return (1, 1, 1)
        line = start.line
        column = start.column
        end_column = end.column if end.line == line else len(self.places.line(line + 1))
        return (line + 1, column + 1, end_column - column if end_column > column else 1)

    def _check_and_locate(self, event: yaml.NodeEvent) -> Place:
        """Count a key or value, refuse an anchor or a tag on it, and return its place."""
        self.count += 1
        place = self._place(event)
        if self.count > self.limit:
            raise self._stop(TOO_MANY_VALUES, place, self.limit)
        if event.anchor is not None:
            self._refuse(ANCHOR, place)
        if getattr(event, "tag", None) is not None:
            self._refuse(TAG, place)
        return place

    def _value(self, event: Any, path: PathKey) -> Plain:
        """Return the value that begins with *event*, read to its end, and note its place under *path*."""
        place = self._check_and_locate(event)
        places = self.places
        kind = type(event)
        if kind is yaml.ScalarEvent or kind is yaml.AliasEvent:
            if kind is yaml.ScalarEvent:
                is_unquoted = event.implicit[0]
                value = self.scalars[event.value, is_unquoted]
            else:  # an alias, which has just been refused
                value = Scalar("", quoted=True)
            if value.is_null and path in places.keys:  # a key without a value
                self._check_comma(path)  # it may be the 5 of `{bonus: 0,5}`
                if not value.text:  # nothing is written, so diagnostics point to the key
                    place = places.keys[path]
            places.values.setdefault(path, place)
            return value

        # Anything else begins a list or a mapping.
        if len(path) >= DEEPEST:
            raise self._stop(TOO_DEEP, place, DEEPEST)
        places.values.setdefault(path, place)
        if kind is yaml.SequenceStartEvent:
            return self._list(path)
        return self._mapping(path)

    def _list(self, path: PathKey) -> list[Plain]:
        items: list[Plain] = []
        for event in self.events:
            if type(event) is yaml.SequenceEndEvent:
                self._close(event, path)
                break
            items.append(self._value(event, (*path, len(items))))
        return items

    def _mapping(self, path: PathKey) -> dict[str, Plain]:
        mapping: dict[str, Plain] = {}
        for event in self.events:
            if type(event) is yaml.MappingEndEvent:
                self._close(event, path)
                break
            key_path = self._key(event, path, mapping)
            mapping[key_path[-1]] = self._value(next(self.events), key_path)
        return mapping

    def _close(self, event: yaml.Event, path: PathKey) -> None:
        """Lengthen the place of a list or mapping to its closing bracket, if it is in brackets on one line."""
        end = event.end_mark
        line, column, _ = self.places.values[path]
        if end is None or end.line != line - 1:
            return
        if self.places.line(line)[column - 1 : column] in ("[", "{"):
            self.places.values[path] = (line, column, end.column - column + 1)

    def _key(
        self, event: yaml.Event, parent: PathKey, earlier: Mapping[str, Plain]
    ) -> tuple[Any, ...]:
        """Return the path of the key that *event* begins in the mapping at *parent*, and note its place.

        A key that is no text, or repeats an *earlier* key, gets an error; reading goes on to find further errors.
        """
        if not isinstance(event, yaml.ScalarEvent):
            return self._skip_invalid_key(event, parent)
        places = self.places
        place = self._check_and_locate(event)
        key = self.normalised_keys[event.value]
        path = (*parent, key)
        if "\xa0" in event.value:
            self._note_pasted_space(event)
        # A mapping without brackets has no sign of its own to point at, so diagnostics point at its first key.
        if not earlier and places.values[parent][_COLUMN] == place[_COLUMN]:
            places.values[parent] = place
        if key in earlier and path in places.keys:
            first = places.span(places.keys[path], path)
            self.problems.append(
                diagnostic(DUPLICATE_KEY, places.span(place, path), related=(first,), key=key)
            )
        places.keys[path] = place
        return path

    def _skip_invalid_key(self, event: yaml.Event, parent: PathKey) -> PathKey:
        """Refuse a key that is a list, a mapping or an alias, read past it, and return a path with an empty key."""
        if isinstance(event, yaml.CollectionStartEvent):  # an alias is refused when it is read
            self._refuse(KEY_IS_NO_TEXT, self._place(event))
        path = (*parent, "")
        self._value(event, path)
        return path

    def _note_pasted_space(self, key: yaml.ScalarEvent) -> None:
        """Note a no-break space that was pasted for a space. YAML takes it for a letter, so it ends up in a key."""
        is_unquoted = key.implicit[0]
        if is_unquoted and _NO_BREAK_SPACE.match(key.value):
            self.has_pasted_space = True

    def _check_comma(self, path: PathKey) -> None:
        """Refuse `{bonus: 0,5}`, which YAML takes for a value 0 and a key 5; *path* is that of such a key."""
        key = str(path[-1])
        span = self.places.of(path, key=True)
        before_key = span.text[: span.column - 1]
        integer_part = re.search(r"[+-]?[0-9]+,$", before_key, re.ASCII)
        if integer_part and key.isdecimal():
            written = integer_part[0] + key
            at = Span(span.file, span.line, integer_part.start() + 1, len(written), span.text)
            fixed = written.replace(",", ".")
            self.problems.append(diagnostic(DECIMAL_COMMA, at, value=written, mended=fixed))
