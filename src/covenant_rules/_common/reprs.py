"""A short `repr` for values that hold a whole tree."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from attrs import fields

MAX_FIELD = 60  # characters


def brief_repr(value: Any) -> str:
    """Return the fields that are not at their defaults; of a long one, only how much or what it holds.

    >>> from covenant_rules import model
    >>> model.Content("1", "Họp", 4, [model.Criterion("1.1", "Dự họp", 4, graded=1)])
    Content(id='1', title=Text(vi='Họp', en='Họp'), points=Fraction(4, 1), criteria=<1 item>)
    """
    shown = []
    for field in fields(type(value)):
        field_value = getattr(value, field.name)
        is_empty = isinstance(field_value, Collection) and not field_value
        if field.repr and not is_empty and field_value != field.default:
            shown.append(f"{field.name}={_short_repr(field_value)}")
    return f"{type(value).__name__}({', '.join(shown)})"


def _short_repr(value: object) -> str:
    text = repr(value)
    if len(text) <= MAX_FIELD:
        return text
    if isinstance(value, Collection) and not isinstance(value, str):
        return "<1 item>" if len(value) == 1 else f"<{len(value)} items>"
    return f"{text[:MAX_FIELD]}…"
