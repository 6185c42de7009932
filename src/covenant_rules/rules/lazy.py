"""Rules that are read when they are first asked for: a covenant names a few of the hundreds installed."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from typing import Any

from covenant_rules.rules.rule import Rule
from covenant_rules.text.frozen import FrozenDict


class LazyRules(Mapping[str, Rule]):
    """Rules by name, from functions that each read one and remember it."""

    def __init__(self, readers: Mapping[str, Callable[[], Rule]]) -> None:
        self._readers = readers

    def __getitem__(self, name: str) -> Rule:
        return self._readers[name]()

    def __iter__(self) -> Iterator[str]:
        return iter(self._readers)

    def __len__(self) -> int:
        return len(self._readers)

    def __reduce__(self) -> tuple[Any, ...]:
        """Pickle the rules themselves."""
        return FrozenDict, (dict(self),)
