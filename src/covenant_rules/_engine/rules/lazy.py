"""Rules that are read when they are first asked for: a covenant names a few of the hundreds installed."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from typing import Any

from attrs import define

from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._common.frozen import FrozenDict
from covenant_rules._engine.rules.rule import Rule
from covenant_rules._engine.rules.surroundings import Surroundings


@define(eq=False)
class RuleReader:
    """Reads one rule at the first call, and remembers it.

    Attributes:
        revision: how often its formula has changed since, through something outside the function's arguments.
    """

    _read: Callable[[], Rule]
    _rule: Rule | None = None
    _surroundings: Surroundings | None = None
    revision: int = 0

    def __call__(self) -> Rule:
        """Return the rule."""
        if self._rule is None:
            self._rule = self._read_and_watch()
        return self._rule

    def refresh(self) -> None:
        """Read the rule again if what it depends on may have changed. An equal rule leaves the old one in place."""
        if self._rule is None or self._surroundings is None:
            return
        if not self._surroundings.may_have_changed():
            return
        try:
            rule = self._read_and_watch()
        except CovenantError:  # only a covenant that names it is told, when it asks
            rule = None
        if rule != self._rule:
            self._rule = rule
            self.revision += 1

    def _read_and_watch(self) -> Rule:
        rule = self._read()
        self._surroundings = surroundings_of(rule)
        return rule


def surroundings_of(rule: Rule) -> Surroundings | None:
    """Return what *rule* depends on besides its arguments; None if there is nothing."""
    surroundings = None if rule.function is None else Surroundings.of(rule.function)
    return surroundings if surroundings and surroundings.can_change else None


class LazyRules(Mapping[str, Rule]):
    """Rules by name, each of which is read when it is first asked for."""

    def __init__(self, readers: Mapping[str, RuleReader]) -> None:
        self.readers = readers

    def __getitem__(self, name: str) -> Rule:
        return self.readers[name]()

    def __iter__(self) -> Iterator[str]:
        return iter(self.readers)

    def __len__(self) -> int:
        return len(self.readers)

    def __reduce__(self) -> tuple[Any, ...]:
        """Pickle the rules themselves."""
        return FrozenDict, (dict(self),)
