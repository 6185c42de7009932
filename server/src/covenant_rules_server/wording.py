"""What the library says, as a reader sees it."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from fractions import Fraction
from typing import Literal

import covenant_rules as cr
from django.utils.translation import get_language

Language = Literal["vi", "en"]
POINTS = cr.Quantity("points", decimals=None)
MAX_DIAGNOSTICS = 30


def language() -> Language:
    """Return the language of this request."""
    return "en" if get_language() == "en" else "vi"


def points(value: Fraction | cr.Interval | str) -> str:
    """Return points, or the two ends between which they still lie; what no decimal holds is marked as about."""
    if isinstance(value, str):
        value = Fraction(value)
    if isinstance(value, Fraction):
        exact = POINTS.format(value, language())
        return exact if "/" not in exact else f"≈ {POINTS.format(round(value, 2), language())}"
    if value.exact is not None:
        return points(value.exact)
    return " – ".join("…" if end is None else points(end) for end in (value.low, value.high))


def written(value: str) -> str:
    """Return a stored number with the reader's decimal mark; `1.234` stays, as `1,234` could be thousands."""
    return re.sub(r"^(-?\d+)\.(\d{1,2}|\d{4,})$", r"\1,\2", value) if language() == "vi" else value


def spoken(text: cr.Text | Mapping[str, str] | str) -> str:
    """Return a title in the language of this request."""
    if isinstance(text, cr.Text):
        return text.in_(language())
    return text if isinstance(text, str) else text.get(language()) or text["vi"]


def both_languages(text: cr.Text) -> dict[str, str]:
    """Return a title as JSON keeps it."""
    return {"vi": text.vi, "en": text.en}


def explain(diagnostics: Iterable[cr.Diagnostic], *, located: bool = False) -> str:
    """Return a line for each diagnostic with its remedy, and with its place if the reader has that file."""
    lines: dict[str, None] = {}
    for diagnostic in diagnostics:
        parts = (diagnostic.message(language()), diagnostic.help(language()))
        line = " ".join(f"{part[:1].upper()}{part[1:]}." for part in parts)
        if located and diagnostic.span:
            line = f"{diagnostic.span.noted}: {line}"
        lines[re.sub("`([^`]*)`", r"“\1”", line)] = None
    more = [f"… (+{len(lines) - MAX_DIAGNOSTICS})"] if len(lines) > MAX_DIAGNOSTICS else []
    return "\n".join([*list(lines)[:MAX_DIAGNOSTICS], *more])


def explain_error(error: Exception, *, located: bool = False) -> str:
    """Return why the library or a service refuses something."""
    return explain(error.diagnostics, located=located) if isinstance(error, cr.CovenantError) else str(error)
