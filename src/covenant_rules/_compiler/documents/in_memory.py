"""What a program has in hand instead of a file: its text, or the same as plain values.

Plain values are written as YAML and read like any file, so both mean the same, and a decision record
can hold what was scored.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from datetime import date
from decimal import Decimal
from fractions import Fraction
from numbers import Integral
from typing import Any, Protocol, TypeAlias

import yaml
from attrs import frozen

from covenant_rules._common.diagnostics import Span, SpecError, diagnostic
from covenant_rules._common.memo import MemoizedFunction
from covenant_rules._common.names import key_text
from covenant_rules._compiler.documents.yaml_parser import (
    DEEPEST,
    MAX_UNIT_VALUES,
    MAX_YAML_VALUES,
    PARTS_WITH_UNITS,
)
from covenant_rules._engine.model.values import Scalar, scalar_text

_SCALARS = (str, Integral, float, Decimal, Fraction, date, type(None))
_YES_OR_NO = {True: "yes", False: "no"}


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
    content: Text | Values | Iterable[object] | Frame
    default: Default = None
    is_new: bool = False  # a covenant from `covenant_of`, and no stored one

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
        content = self.content
        try:
            if isinstance(content, Mapping):
                limit = MAX_UNIT_VALUES if self.name in PARTS_WITH_UNITS else MAX_YAML_VALUES
                return to_yaml_text(
                    content, shown=self.name, limit=limit, default=self.default
                ).encode()
            text = content.read() if hasattr(content, "read") else content
            if isinstance(text, bytes | str):
                return text.encode() if isinstance(text, str) else text
        except UnicodeEncodeError as error:  # JSON may hold half a character, a lone surrogate
            half = f"U+{ord(error.object[error.start]):04X}"
            raise SpecError(diagnostic("E105", Span(self.name, 1, 1), character=half)) from error
        raise TypeError(f"{self.name} is neither a mapping nor text: {type(text).__name__}")

    @property
    def in_paths(self) -> bool:
        """Whether its places are the paths to its values, as it has no lines."""
        return isinstance(self.content, Mapping)


def to_yaml_text(
    values: object,
    *,
    flow: bool = False,
    shown: str = "",
    limit: int = MAX_YAML_VALUES,
    default: Default = None,
) -> str:
    """Return plain values as the YAML that says the same; with *flow* in brackets, on one line.

    A float stands for the decimal of its first fifteen digits, as in a workbook.

    Raises:
        SpecError: *shown* has more values than any reader takes, and writing them would take long.

    >>> to_yaml_text({"id": "1.10", "points": 0.1 + 0.2}).splitlines()
    ['id: 1.10', 'points: 0.3']
    """
    body = _Events(shown, limit, default, flow=flow)
    body.add(values, 0)
    stream = (
        yaml.StreamStartEvent(),
        yaml.DocumentStartEvent(explicit=False),
        *body.events,
        yaml.DocumentEndEvent(explicit=False),
        yaml.StreamEndEvent(),
    )
    emitter = getattr(yaml, "CSafeDumper", yaml.SafeDumper)
    text: str = yaml.emit(stream, Dumper=emitter, allow_unicode=True, width=1_000_000)
    return text


class _Events:
    """The events of the YAML of plain values; the arguments are those of `to_yaml_text`."""

    def __init__(self, shown: str, limit: int, default: Default, *, flow: bool) -> None:
        self.events: list[yaml.Event] = []
        self._shown = shown
        self._limit = limit
        self._default = default
        self._count = 0
        self._mapping = yaml.MappingStartEvent(None, None, implicit=True, flow_style=flow)
        self._sequence = yaml.SequenceStartEvent(None, None, implicit=True, flow_style=flow)
        # Thousands of units repeat the same keys and targets. Each type has its own events, since 1 == 1.0.
        self._scalars = {kind: MemoizedFunction(_scalar) for kind in (str, int, float)}

    def add(self, value: Any, depth: int) -> None:
        """Add the events of *value*, which lies inside *depth* lists and mappings."""
        if type(value) in self._scalars:  # the common types, whose events are cached
            self._add_node(self._scalars[type(value)][value])
        elif isinstance(value, _SCALARS):
            self._add_node(_scalar(value))
        elif depth > DEEPEST and not isinstance(value, Scalar):
            # A list that holds itself has no end; the reader says where it is too deep.
            self._add_node(yaml.ScalarEvent(None, None, (True, True), "…"))
        elif isinstance(value, Mapping):
            self._add_node(self._mapping)
            for key, inner in value.items():
                # Other readers of YAML make true of the setting `yes`, which the files write as a word.
                name = _YES_OR_NO[key] if isinstance(key, bool) else key_text(key)
                self.add(name, depth)
                self.add(inner, depth + 1)
            self.events.append(yaml.MappingEndEvent())
        elif isinstance(value, Iterable):
            self._add_node(self._sequence)
            for inner in value:
                self.add(inner, depth + 1)
            self.events.append(yaml.SequenceEndEvent())
        elif self._default is not None:  # the caller turns other objects into plain values
            self.add(self._default(value), depth)
        else:
            raise TypeError(f"no covenant can hold {type(value).__name__}: {value!r}"[:200])

    def _add_node(self, event: yaml.Event) -> None:
        self._count += 1
        if self._count > self._limit:
            raise SpecError(diagnostic("E108", Span(self._shown, 1, 1), limit=self._limit))
        self.events.append(event)


def _scalar(value: Any) -> yaml.Event:
    """Return the event of a single value; a text that YAML would read as null is put in quotes."""
    text = scalar_text(value)
    needs_quotes = value is not None and text in ("", "~", "null")
    style = '"' if needs_quotes else None
    return yaml.ScalarEvent(None, None, (not needs_quotes, True), text, style=style)
