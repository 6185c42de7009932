"""Short hashes of a criterion's words and of its rule, which tell later whether either was changed.

Stored files hold these hashes, so nothing here may give another result.
"""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from fractions import Fraction
from hashlib import sha256
from typing import Any

from covenant_rules._common.language import normalise

_RULE_KEYS = (
    "points", "rule", "with", "from", "round_to", "lines", "combine", "graded", "like", "use", "registered",
    "indicator", "limits", "not_applicable",
)  # fmt: skip
_NAMING_KEYS = ("id", "title", "source", "note")  # within a rule, they change no points
# `0.50` in `< 0.50`, but no part of an id such as `1.2.3`.
_NUMBER = re.compile(r"(?<![\w.])\d{1,20}(?:\.\d{1,20})?(?![\w.])")
_DIGITS = 6


def fingerprint(criterion: Mapping[str, Any]) -> str:
    """Return `WORDS-RULE` for a criterion as it is written. Stored files hold it, so it must never change.

    >>> late = {"title": "Họp", "points": "5", "rule": "core.declining", "with": {"each": "0.50"}}
    >>> fingerprint(late) == fingerprint({**late, "with": {"each": Fraction(1, 2)}})
    True
    """
    title = criterion.get("title") or ""
    if isinstance(title, Mapping):
        title = title.get("vi") or ""
    words = f"{title} {criterion.get('wording') or ''}"
    rule = _canonical({key: criterion.get(key) for key in _RULE_KEYS})
    return f"{text_hash(words)}-{text_hash(json.dumps(rule, sort_keys=True))}"


def text_hash(text: str) -> str:
    """Return a hash of *text* that does not depend on its spaces and line ends."""
    return sha256(" ".join(normalise(text).split()).encode()).hexdigest()[:_DIGITS]


def has_same_words(first: str, second: str) -> bool:
    """Say whether two fingerprints are of the same words."""
    return first.partition("-")[0] == second.partition("-")[0]


def has_same_rule(first: str, second: str) -> bool:
    """Say whether two fingerprints are of the same rule."""
    return first.partition("-")[2] == second.partition("-")[2]


def _canonical(value: object) -> object:
    """Return *value* without the differences between YAML, a workbook and Python values.

    Numbers become fractions in text. Spaces, empty entries and the keys that only name something are dropped.

    >>> _canonical({"title": "Late", "table": {">= 89.50": 5}, "limits": {}})
    {'table': {'>=179/2': '5'}}
    """
    if isinstance(value, Mapping):
        return {
            _canonical(key): _canonical(inner)
            for key, inner in value.items()
            if inner not in (None, {}) and key not in _NAMING_KEYS
        }
    if isinstance(value, list | tuple):
        return [_canonical(inner) for inner in value]
    text = str(value).removesuffix(".0") if "/" in str(value) else str(value)
    return "".join(_NUMBER.sub(lambda number: str(Fraction(number[0])), normalise(text)).split())
