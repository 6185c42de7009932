"""Write a draft as YAML that people go on editing: what fits on a line stands on one, and comments quote the table.

A value that is written on one line is in *flow* style, as `{each: 0.5}`. The notes of an entry become its comments.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from textwrap import wrap
from typing import Any

from attrs import frozen

from covenant_rules._engine.formula.quantity import unambiguous_text

WIDTH = 110
# A text that needs no quotes, such as `core.declining` or `Dự họp` (attending meetings), but not `no` or `1.2`.
_PLAIN = re.compile(
    r"(?!(?:yes|no|true|false|null|on|off)$)[^\W\d][\w./%-]*(?: [\w./%()“”-]+)*", re.IGNORECASE
)


@frozen
class Noted:
    """An entry of a list with the comments above it."""

    body: Mapping[str, object]
    notes: Sequence[str] = ()


def text_values(value: object) -> Any:
    """Return *value* as texts, lists and mappings, without empty entries; its notes stand under `note`."""
    if isinstance(value, Noted):
        notes = {"note": "\n".join(value.notes)} if value.notes else {}
        return {**text_values(value.body), **notes}
    if isinstance(value, Mapping):
        return {
            str(key): text_values(inner)
            for key, inner in value.items()
            if inner is not None and inner != {}
        }
    if isinstance(value, list | tuple):
        return [text_values(inner) for inner in value]
    return unambiguous_text(value) if isinstance(value, Fraction) else str(value)


def plain_values(value: object) -> Any:
    """Return *value* as new dicts and lists with exact numbers, without its notes and empty entries."""
    if isinstance(value, Noted):
        return plain_values(value.body)
    if isinstance(value, Mapping):
        return {key: plain_values(inner) for key, inner in value.items() if inner not in (None, {})}
    return [*map(plain_values, value)] if isinstance(value, list | tuple) else value


def yaml_text(body: Mapping[str, object]) -> str:
    """Return *body* as the text of a file; what is None or an empty mapping is left out."""
    return "\n".join(_mapping_lines(body, "")) + "\n"


def _mapping_lines(body: Mapping[str, object], indent: str) -> Iterator[str]:
    """Yield the lines of a mapping. Each value follows its key if it fits there, and else stands under it."""
    inner_indent = f"{indent}  "
    for key, value in body.items():
        if value is None or value == {}:
            continue
        start = f"{indent}{_flow(key)}: "
        if isinstance(value, str) and _is_block(value):  # a text of several lines
            yield f"{start}|-"
            yield from (inner_indent + text for text in value.split("\n"))
        elif _fits(value, start) or not isinstance(value, Mapping | list | tuple):
            yield start + _flow(value)  # a single value stays on its line even if it is too long
        elif isinstance(value, Mapping):
            yield start.rstrip()
            yield from _mapping_lines(value, inner_indent)
        else:
            yield start.rstrip()
            for entry in value:
                yield from _entry_lines(entry, inner_indent)


def _is_block(text: str) -> bool:
    """Say whether *text* can be written as a block after `|-`: several lines, none empty or padded with spaces."""
    lines = text.split("\n")
    return len(lines) > 1 and all(
        line and line.isprintable() and line == line.strip() for line in lines
    )


def _entry_lines(entry: object, indent: str) -> Iterator[str]:
    """Yield the lines of one entry of a list, under its comments."""
    body = entry
    if isinstance(entry, Noted):
        body = entry.body
        for note in entry.notes:
            yield from wrap(
                note, WIDTH, initial_indent=f"{indent}# ", subsequent_indent=f"{indent}#   "
            )
    if isinstance(body, Mapping) and not _fits(body, indent):
        first, *others = _mapping_lines(body, f"{indent}  ")
        yield f"{indent}- {first.lstrip()}"
        yield from others
    else:
        yield f"{indent}- {_flow(body)}"


def _fits(value: object, before: str) -> bool:
    """Say whether *value* can stand on one line after *before*; an entry that may have comments cannot."""
    if isinstance(value, Noted):
        return False
    elements: Sequence[object] = []
    if isinstance(value, Mapping):
        elements = list(value.values())
    elif isinstance(value, list | tuple):
        elements = value
    nested = [inner for inner in elements if isinstance(inner, Noted | Mapping | list | tuple)]
    # The last value of a flat mapping, such as a long title, may run past the end of the line.
    is_flat_mapping = isinstance(value, Mapping) and elements and not nested
    overhang = len(_flow(elements[-1])) if is_flat_mapping else 0
    if not all(_fits(inner, before="") for inner in nested):
        return False
    return len(before + _flow(value)) - overhang <= WIDTH


def _flow(value: object) -> str:
    """Return *value* on one line."""
    if isinstance(value, Mapping):
        entries = (
            f"{_flow(key)}: {_flow(inner)}" for key, inner in value.items() if inner is not None
        )
        return "{" + ", ".join(entries) + "}"
    if isinstance(value, list | tuple):
        return f"[{', '.join(map(_flow, value))}]"
    if isinstance(value, Fraction):
        return unambiguous_text(value)
    if isinstance(value, str) and not _PLAIN.fullmatch(value):
        return json.dumps(value, ensure_ascii=False)
    return str(value)
