"""Reads a module's globals as its own code does. After `lazy import`, its dict holds only a placeholder."""

from __future__ import annotations

from contextlib import suppress
from types import LazyImportType
from typing import Any


def global_value(module_names: dict[str, Any], name: str, default: object = None) -> Any:
    """Return the global *name* of a module, or *default*. A lazy import of that name is carried out first."""
    if type(module_names.get(name)) is LazyImportType:
        # The rule may never use an import that fails. If it does, Python raises the error there.
        with suppress(Exception):
            module_names[name] = module_names[name].resolve()
    return module_names.get(name, default)
