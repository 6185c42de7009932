"""What a program has in hand instead of a file: its text, or the same as plain values.

Plain values are written as YAML and read like any file, so both mean the same, and a decision record
can hold what was scored.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from datetime import date
from decimal import Decimal
from fractions import Fraction
from numbers import Integral
from typing import Protocol, TypeAlias

import yaml
from attrs import frozen

from covenant_rules.compiler.documents.yaml_parser import DEEPEST, MAX_UNIT_VALUES, MOST_VALUES
from covenant_rules.model.values import Scalar, scalar_text
from covenant_rules.text.diagnostics import Span, SpecError, diagnostic
from covenant_rules.text.names import key_text


class Readable(Protocol):
    """A file that is open for reading, such as an upload of a web form."""

    def read(self) -> bytes | str:
        """Return all that is left in it."""


class Frame(Protocol):
    """A data frame of pandas, polars, pyarrow or duckdb."""

    def __arrow_c_stream__(self, requested_schema: object | None = None) -> object:
        """Return its rows as other programs take them."""


Text: TypeAlias = bytes | Readable
Values: TypeAlias = Mapping[str, object]
# Makes plain values of any other object, like `default` of `json.dumps`.
Default: TypeAlias = Callable[[object], object] | None


@frozen
class Given:
    """A part of a bloc-year that is no file on a disk; *name* is how diagnostics speak of it."""

    name: str
    content: Text | Values | Iterable[Values] | Frame
    default: Default = None

    def __str__(self) -> str:
        """Return its name, as a path does."""
        return self.name

    @property
    def is_text(self) -> bool:
        """Whether it is text, and neither values nor rows."""
        return isinstance(self.content, bytes) or hasattr(self.content, "read")

    @property
    def data(self) -> bytes:
        """Its bytes; those of plain values are the YAML that says the same."""
        given = self.content
        try:
            if isinstance(given, Mapping):
                limit = MAX_UNIT_VALUES if "units" in given else MOST_VALUES
                return written(given, shown=self.name, limit=limit, default=self.default).encode()
            found = given.read() if hasattr(given, "read") else given
            if isinstance(found, bytes | str):
                return found.encode() if isinstance(found, str) else found
        except UnicodeEncodeError as error:  # JSON may hold half a character
            half = f"U+{ord(error.object[error.start]):04X}"
            raise SpecError(diagnostic("E105", Span(self.name, 1, 1), character=half)) from error
        raise TypeError(f"{self.name} is neither a mapping nor text: {type(found).__name__}")

    @property
    def in_paths(self) -> bool:
        """Whether its places are the paths to its values, as it has no lines."""
        return isinstance(self.content, Mapping)


def written(
    values: object,
    *,
    flow: bool = False,
    shown: str = "",
    limit: int = MOST_VALUES,
    default: Default = None,
) -> str:
    """Return plain values as the YAML that says the same; with *flow* in brackets, on one line.

    A float stands for the decimal of its first fifteen digits, as in a workbook.

    Raises:
        SpecError: *shown* has more values than any reader takes, and writing them would take long.

    >>> written({"id": "1.10", "points": 0.1 + 0.2}).splitlines()
    ['id: 1.10', 'points: 0.3']
    """
    stream = (
        yaml.StreamStartEvent(),
        yaml.DocumentStartEvent(explicit=False),
        *_bounded(_events(values, 0, flow=flow, default=default), shown, limit),
        yaml.DocumentEndEvent(explicit=False),
        yaml.StreamEndEvent(),
    )
    emitter = getattr(yaml, "CSafeDumper", yaml.SafeDumper)
    found: str = yaml.emit(stream, Dumper=emitter, allow_unicode=True, width=1_000_000)
    return found


def _bounded(events: Iterator[yaml.Event], shown: str, limit: int) -> Iterator[yaml.Event]:
    count = 0
    for event in events:
        count += isinstance(event, yaml.NodeEvent)
        if count > limit:
            raise SpecError(diagnostic("E108", Span(shown, 1, 1), limit=limit))
        yield event


def _events(value: object, depth: int, *, flow: bool, default: Default) -> Iterator[yaml.Event]:
    if isinstance(value, str | Integral | float | Decimal | Fraction | date | None):
        text = scalar_text(value)
        is_null = value is not None and text in ("", "~", "null")
        yield yaml.ScalarEvent(
            None, None, (not is_null, True), text, style='"' if is_null else None
        )
    elif depth > DEEPEST and not isinstance(
        value, Scalar
    ):  # the reader says where; a list that holds itself has no end
        yield yaml.ScalarEvent(None, None, (True, True), "…")
    elif isinstance(value, Mapping):
        yield yaml.MappingStartEvent(None, None, implicit=True, flow_style=flow)
        for key, inner in value.items():
            # Other readers of YAML make true of the setting `yes`, which the files write as a word.
            name = ("no", "yes")[key] if isinstance(key, bool) else key_text(key)
            yield from _events(name, depth, flow=flow, default=default)
            yield from _events(inner, depth + 1, flow=flow, default=default)
        yield yaml.MappingEndEvent()
    elif isinstance(value, Iterable):
        yield yaml.SequenceStartEvent(None, None, implicit=True, flow_style=flow)
        for inner in value:
            yield from _events(inner, depth + 1, flow=flow, default=default)
        yield yaml.SequenceEndEvent()
    elif default is not None:
        yield from _events(default(value), depth, flow=flow, default=default)
    else:
        raise TypeError(f"no sheet can hold {type(value).__name__}: {value!r}"[:200])
