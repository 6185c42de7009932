"""Dicts keyed by id, which a program can also index with its own keys, such as 7 for "7" or a UUID."""

from __future__ import annotations

from collections.abc import Iterable
from functools import cache
from typing import Any, TypeVar

lazy import yaml

from covenant_rules._common.diagnostics import UnknownIdError, unknown_name_diagnostic
from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.names import unit_id

V = TypeVar("V")
UNKNOWN_ID = "E552"


def unknown_id_error(key: Any, known: Iterable[str]) -> UnknownIdError:
    """Return the error for a *key* that is not among the *known* ids."""
    return UnknownIdError(unknown_name_diagnostic(UNKNOWN_ID, None, id=unit_id(key), ids=known))


class ById(dict[str, V]):
    """A dict whose keys are text, and which looks any other key up by its text.

    >>> classes = ById({"7": "good"})
    >>> classes[7], classes.get(8), 7 in classes
    ('good', None, True)
    """

    __slots__ = ()

    def __missing__(self, key: Any) -> V:
        if key not in self:  # `in` also tries the key as text
            raise unknown_id_error(key, self)
        return self[unit_id(key)]

    def __contains__(self, key: Any) -> bool:
        return super().__contains__(key) or super().__contains__(unit_id(key))

    def get(self, key: Any, default: Any = None) -> Any:
        """Return the value of *key*, or *default*."""
        return self[key] if key in self else default


class FrozenById(ById[V], FrozenDict[str, V]):
    """A `ById` that refuses to be changed."""

    __slots__ = ()


@cache
def dump_as_dict() -> None:
    """Let PyYAML write a `ById` as a plain dict; it chooses by the exact type, and so knows no subclass."""
    for dumper in (yaml.SafeDumper, yaml.Dumper):
        # A dumper shares this table with its subclasses and with its twin in C.
        dumper.yaml_representers[ById] = dumper.yaml_representers[dict]
