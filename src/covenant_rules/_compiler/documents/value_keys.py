"""Cache keys for the definitions that a program gives, equal only where loading gives the same.

Python's equality is too loose for that: `True == 1`, the order of a dict is ignored although it numbers levels,
and two registries are equal whatever their sectors hold. Nor can a dict be hashed, or be trusted to stay as it is.
"""

from __future__ import annotations

from collections.abc import Hashable
from datetime import date
from decimal import Decimal
from enum import Enum
from fractions import Fraction
from functools import lru_cache
from hashlib import sha256
from types import FunctionType, NoneType
from typing import Any

from attrs import field, fields, frozen, has

from covenant_rules._common.frozen import FrozenDict, FrozenList
from covenant_rules._compiler.documents.yaml_parser import MAX_YAML_VALUES
from covenant_rules._engine.formula.quantity import Measure
from covenant_rules._engine.model.covenant import Covenant
from covenant_rules._engine.rules.ready import Ready
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._engine.rules.rule import Rule
from covenant_rules._engine.rules.sector import DeclaredName

_SCALARS = frozenset({NoneType, str, bool, int, float, Fraction, date})
_MAPPINGS = frozenset({dict, FrozenDict})
_SEQUENCES = frozenset({list, tuple, FrozenList})
_BY_IDENTITY = (Ready, Registry, Rule, Measure, DeclaredName, FunctionType, Enum)


@frozen
class _Same:
    """An object that equals only itself. Holding it keeps its id from being used again."""

    value: Any = field(eq=id)


def value_key(value: object) -> Hashable | None:
    """Return the key of *value* as it is now; None if it holds anything unknown, such as an open file.

    >>> value_key({"target": 1}) == value_key({"target": 1}) != value_key({"target": True})
    True
    """
    if isinstance(value, Covenant):
        return _key_of_covenant(_Same(value))
    return _flattened(value)


@lru_cache(maxsize=64)
def _key_of_covenant(covenant: _Same) -> Hashable | None:
    """Walk a covenant once: it cannot change, and walking it takes longer than scoring a unit."""
    key = _flattened(covenant.value)
    # A frozen set keeps its hash, which a tuple would compute anew in every call.
    return None if key is None else frozenset([key])


def _flattened(root: object) -> Hashable | None:
    """Return a flat tuple of all that *root* holds; None if it holds an unknown type, or is too large.

    Each value comes with its type, so that True differs from 1, and each container with its length.
    """
    key: list[Hashable] = []
    waiting: list[Any] = [root]
    while waiting:
        value = waiting.pop()
        kind: Any = type(value)
        if kind in _SCALARS:
            key += (kind, value)
        elif kind in _MAPPINGS:
            key += (dict, len(value))
            waiting += (*value, *value.values())
        elif kind in _SEQUENCES:
            key += (list, len(value))
            waiting += value
        elif kind is bytes:  # a workbook may hold large pictures
            key += (kind, sha256(value).digest())
        elif kind is Decimal:
            key += (kind, str(value))
        elif isinstance(value, _BY_IDENTITY):
            key.append(_Same(value))
        elif has(kind) and kind.__module__.startswith("covenant_rules."):
            key.append(kind)
            waiting += [getattr(value, attribute.name) for attribute in fields(kind)]
        else:
            return None
        if len(key) > 2 * MAX_YAML_VALUES:  # a list may hold itself
            return None
    return tuple(key)
