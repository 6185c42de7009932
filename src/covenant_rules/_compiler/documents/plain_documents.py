"""A shortcut that turns a program's dicts and lists into a `Document` in one pass, without parsing YAML.

Its text, values and places are those that `parse_yaml` makes of what `to_yaml_text` gives. Unusual values raise
`_UnusualError`, and are left to those two functions, which also report what is wrong with them.
"""

from __future__ import annotations

import re
from datetime import date
from fractions import Fraction
from typing import Any

import attrs

from covenant_rules._common.frozen import FrozenDict, FrozenList
from covenant_rules._common.memo import MemoizedFunction
from covenant_rules._compiler.documents.in_memory import Default, to_yaml_text
from covenant_rules._compiler.documents.problems import (
    LARGEST_FILE,
    Document,
    PathKey,
    Place,
    Places,
)
from covenant_rules._compiler.documents.yaml_parser import DEEPEST, MAX_YAML_VALUES
from covenant_rules._engine.model.values import Plain, Scalar, scalar_text

# YAML writes such a text without quotes: it has no sign of YAML at its start, and none that counts inside.
_BARE = re.compile(r"[^\W_][\w.%/()<=+ -]*(?<! )")
_INDENT = 2
# A key of more than 128 bytes is written in another form.
_MAX_KEY_BYTES = 100
_LAST_PLAIN_CHARACTER = "\ud7ff"  # YAML escapes some of the later ones
# A line holds one key and one value, and may begin a list and a mapping.
_VALUES_IN_A_LINE = 4
_PLAIN_TYPES = frozenset({dict, list, str, int, float, bool})


class _UnusualError(Exception):
    """A value needs the full writer and reader of YAML."""


def plain_document(
    values: object,
    shown: str,
    max_bytes: int = LARGEST_FILE,
    max_values: int = MAX_YAML_VALUES,
    default: Default = None,
) -> Document | None:
    """Return *values* as a document; None unless they are dicts and lists of ordinary texts and numbers.

    *default* makes such values of the objects among them, as in `to_yaml_text`.
    """
    if type(values) is not dict:
        return None
    writer = _Writer(max_values // _VALUES_IN_A_LINE, default)
    try:
        value = writer.mapping(values, (), "")
    except _UnusualError, UnicodeError:
        return None
    lines = (*writer.lines, "")
    text = "\n".join(lines)
    if len(text.encode()) > max_bytes:
        return None
    places = Places(shown, lines, in_paths=True, values=writer.values, keys=writer.keys)
    return Document(value, places, text)


def _spelling(value: Any) -> tuple[str, Scalar]:
    """Return how YAML writes a single *value*, and what is read from that."""
    text = scalar_text(value)
    # A text that looks like null, or that YAML may escape, is left to the full writer.
    if text in ("", "~", "null") or not text.isprintable() or max(text) > _LAST_PLAIN_CHARACTER:
        raise _UnusualError
    if _BARE.fullmatch(text):
        return text, Scalar(text)
    # The real writer decides whether and how any other text is quoted.
    spelt = to_yaml_text({"key": text}).removeprefix("key: ").removesuffix("\n")
    if "\n" in spelt:
        raise _UnusualError
    return spelt, Scalar(text, quoted=spelt != text)


def _key_spelling(key: str) -> str:
    """Return how YAML writes a *key*."""
    spelt, scalar = _spelling(key)
    if scalar.text != key or key != key.strip() or len(spelt.encode()) > _MAX_KEY_BYTES:
        raise _UnusualError
    return spelt


class _Writer:
    """Writes block YAML, and notes where each key and each value stands.

    Each method takes the *start* of the first line that it writes: blanks, and a dash for an item of a list.
    """

    def __init__(self, max_lines: int, default: Default) -> None:
        self._object_to_plain = default
        self._max_lines = max_lines
        self.lines: list[str] = []
        self.values: dict[PathKey, Place] = {}
        self.keys: dict[PathKey, Place] = {}
        # Each type has its own spellings, since 1 == 1.0.
        kinds: tuple[type, ...] = (str, int, float, bool, Fraction, date)
        self._spellings = {kind: MemoizedFunction(_spelling) for kind in kinds}
        self._key_spellings = MemoizedFunction(_key_spelling)

    def mapping(self, values: dict[Any, Any], path: PathKey, start: str) -> Plain:
        """Write a mapping that is not empty, and return it as the parser would read it."""
        self._check_size(values, path)
        indent = " " * len(start)
        parsed: dict[str, Plain] = {}
        for key, item in values.items():
            value = item if type(item) in _PLAIN_TYPES else self._plain(item)
            if type(key) is not str:
                raise _UnusualError
            spelt = self._key_spellings[key]
            key_path = (*path, key)
            # The key's place: the line that is written next, the column after *start*, and its length.
            self.keys[key_path] = (len(self.lines) + 1, len(start) + 1, len(spelt))
            if not parsed:  # the place of a mapping is that of its first key
                self.values[path] = self.keys[key_path]
            if type(value) is dict:
                self.lines.append(f"{start}{spelt}:")
                parsed[key] = self.mapping(value, key_path, indent + " " * _INDENT)
            elif type(value) is list:
                self.lines.append(f"{start}{spelt}:")
                # PyYAML does not indent the dashes of a list under its key.
                parsed[key] = self._list(value, key_path, indent)
            else:
                parsed[key] = self._single(value, key_path, f"{start}{spelt}: ")
            start = indent  # only the first line has the dash of a list item
        return parsed

    def _list(self, values: list[Any], path: PathKey, start: str) -> Plain:
        """Write a list of mappings and single values, and return it as the parser would read it."""
        self._check_size(values, path)
        self.values[path] = (len(self.lines) + 1, len(start) + 1, 1)  # its first dash
        parsed = []
        for number, item in enumerate(values):
            value = item if type(item) in _PLAIN_TYPES else self._plain(item)
            if type(value) is dict:
                parsed.append(self.mapping(value, (*path, number), f"{start}- "))
            else:
                parsed.append(self._single(value, (*path, number), f"{start}- "))
        return parsed

    def _plain(self, value: Any) -> Any:
        """Return an object of the model, or one of its frozen mappings and lists, as a plain value."""
        # `to_yaml_text` writes whatever can be iterated as a list or a mapping, and converts only other objects.
        is_object = attrs.has(type(value)) and not hasattr(value, "__iter__")
        if is_object and self._object_to_plain is not None:
            value = self._object_to_plain(value)
        if type(value) is FrozenDict:
            return dict(value)
        return list(value) if type(value) in (tuple, FrozenList) else value

    def _single(self, value: object, path: PathKey, start: str) -> Scalar:
        spellings = self._spellings.get(type(value))
        if spellings is None:
            raise _UnusualError
        spelt, scalar = spellings[value]
        self.lines.append(start + spelt)
        self.values[path] = (len(self.lines), len(start) + 1, len(spelt))
        return scalar

    def _check_size(self, values: dict[Any, Any] | list[Any], path: PathKey) -> None:
        """Give up on a list or mapping that is empty, is nested too deeply, or may pass the limit of values."""
        if (
            not values
            or len(path) >= DEEPEST - 1
            or len(self.lines) + len(values) > self._max_lines
        ):
            raise _UnusualError
