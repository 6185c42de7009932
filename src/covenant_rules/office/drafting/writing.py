"""A draft as YAML that people go on writing: what fits on a line stands on one, comments quote the table."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from textwrap import wrap
from typing import Any

from attrs import frozen

from covenant_rules.formula.quantity import unambiguous_text

WIDTH = 110
_PLAIN = re.compile(
    r"(?!(?:yes|no|true|false|null|on|off)$)[^\W\d][\w./%-]*(?: [\w./%()“”-]+)*", re.IGNORECASE
)


@frozen
class Noted:
    """An entry of a list with the comments above it."""

    body: Mapping[str, object]
    notes: Sequence[str] = ()


def values(value: object) -> Any:
    """Return what *value* says as text, lists and mappings; its remarks stand under `note`."""
    if isinstance(value, Noted):
        notes = {"note": "\n".join(value.notes)} if value.notes else {}
        return {**values(value.body), **notes}
    if isinstance(value, Mapping):
        return {
            str(key): values(one) for key, one in value.items() if one is not None and one != {}
        }
    if isinstance(value, list | tuple):
        return [values(one) for one in value]
    return unambiguous_text(value) if isinstance(value, Fraction) else str(value)


def plain_values(value: object) -> Any:
    """Return *value* as new dicts and lists with exact numbers, without its remarks."""
    if isinstance(value, Noted):
        return plain_values(value.body)
    if isinstance(value, Mapping):
        return {key: plain_values(inner) for key, inner in value.items() if inner not in (None, {})}
    return [*map(plain_values, value)] if isinstance(value, list | tuple) else value


def written(body: Mapping[str, object]) -> str:
    """Return *body* as the text of a file; what is None or empty is left out."""
    return "\n".join(_mapping(body, "")) + "\n"


def _mapping(body: Mapping[str, object], indent: str) -> Iterator[str]:
    for key, value in body.items():
        if value is None or value == {}:
            continue
        line = f"{indent}{_flow(key)}: "
        if isinstance(value, str) and _is_block(value):
            yield f"{line}|-"
            yield from (f"{indent}  {text}" for text in value.split("\n"))
            continue
        if _fits(value, line) or not isinstance(value, Mapping | list | tuple):
            yield line + _flow(value)
            continue
        yield line.rstrip()
        if isinstance(value, Mapping):
            yield from _mapping(value, f"{indent}  ")
        else:
            for one in value:
                yield from _entry(one, f"{indent}  ")


def _is_block(text: str) -> bool:
    lines = text.split("\n")
    return len(lines) > 1 and all(
        line.isprintable() and line == line.strip() != "" for line in lines
    )


def _entry(one: object, indent: str) -> Iterator[str]:
    for note in one.notes if isinstance(one, Noted) else ():
        yield from wrap(
            note, WIDTH, initial_indent=f"{indent}# ", subsequent_indent=f"{indent}#   "
        )
    body = one.body if isinstance(one, Noted) else one
    if isinstance(body, Mapping) and not _fits(body, indent):
        first, *others = _mapping(body, f"{indent}  ")
        yield f"{indent}- {first.lstrip()}"
        yield from others
    else:
        yield f"{indent}- {_flow(body)}"


def _fits(value: object, before: str) -> bool:
    """Return whether *value* stands on one line after *before*; a long text may run on at its end."""
    if isinstance(value, Noted):
        return False
    parts = (
        [*value.values()]
        if isinstance(value, Mapping)
        else value
        if isinstance(value, list | tuple)
        else []
    )
    inner = [one for one in parts if isinstance(one, Noted | Mapping | list | tuple)]
    last = len(_flow(parts[-1])) if parts and not inner and isinstance(value, Mapping) else 0
    return all(_fits(one, "") for one in inner) and len(before + _flow(value)) - last <= WIDTH


def _flow(value: object) -> str:
    """Return *value* on one line."""
    if isinstance(value, Mapping):
        entries = (f"{_flow(key)}: {_flow(one)}" for key, one in value.items() if one is not None)
        return "{" + ", ".join(entries) + "}"
    if isinstance(value, list | tuple):
        return f"[{', '.join(map(_flow, value))}]"
    if isinstance(value, Fraction):
        return unambiguous_text(value)
    if isinstance(value, str) and not _PLAIN.fullmatch(value):
        return json.dumps(value, ensure_ascii=False)
    return str(value)
