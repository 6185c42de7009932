"""Rules that are read when they are first asked for: a covenant names a few of the hundreds installed.

A rule may take a number from outside, such as its office's price from a database. So each load has `LazyRules` of
its own, which keep the rules as that load read them. All loads share only the `RuleReader`, which saves tracing.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from typing import Any

from attrs import define

from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._common.frozen import FrozenDict
from covenant_rules._engine.formula.tracer.copying import as_declared
from covenant_rules._engine.rules.rule import Rule
from covenant_rules._engine.rules.surroundings import Surroundings


@define(eq=False)
class RuleReader:
    """Makes the rule of one *function*. It traces that again only if something that it reads may have changed."""

    function: Callable[..., object]
    _trace: Callable[[], Rule]
    # One value, so that no thread sees the rule of one tracing beside the surroundings of another.
    _latest: tuple[Rule, Surroundings] | None = None

    def read(self) -> Rule:
        """Return the rule as it is now, for this thread. An unchanged rule is the same object as last time."""
        latest_rule = None
        if self._latest is not None:
            latest_rule, surroundings = self._latest
            if not surroundings.may_have_changed():
                return latest_rule
        rule, surroundings = self._trace_and_watch()
        if rule == latest_rule:
            rule = latest_rule
        self._latest = (rule, surroundings)
        return rule

    def _trace_and_watch(self) -> tuple[Rule, Surroundings]:
        # The surroundings are noted first, so that a change by another thread during the tracing is not missed.
        surroundings = Surroundings.of(self.function)
        rule = self._trace()
        # The function may have changed them itself, as by counting its calls, which leaves its formula alone.
        is_changed = not surroundings.is_opaque and surroundings.may_have_changed()
        if is_changed and self._trace() == rule:
            surroundings = Surroundings.of(self.function)
        return rule, surroundings

    @property
    def was_read(self) -> bool:
        """Whether it has ever given a sound rule."""
        return self._latest is not None

    def still_gives(self, rule: Rule) -> bool:
        """Say whether reading it now gives this very *rule*."""
        try:
            return self.read() is rule
        except CovenantError:  # the next load reports it, at the place that names the rule
            return False

    def is_reader_of(self, rule: Rule) -> bool:
        """Say whether *rule* was made of this function, whatever numbers it read then."""
        return rule.function is not None and as_declared(rule.function) is self.function


class LazyRules(Mapping[str, Rule]):
    """Rules by name, each of which is read when it is first asked for, and then stays as it is.

    A sector has two of these, by id and by edition, which share one dict of the rules that were *read*.
    """

    def __init__(self, readers: Mapping[str, RuleReader], read: dict[RuleReader, Rule]) -> None:
        self.readers = readers
        self.read = read

    def __getitem__(self, name: str) -> Rule:
        return self.rule_of(self.readers[name])

    def rule_of(self, reader: RuleReader) -> Rule:
        """Return the rule of *reader*, which is asked only once."""
        return self.read.get(reader) or self.read.setdefault(reader, reader.read())

    def __contains__(self, name: object) -> bool:
        return name in self.readers

    def __iter__(self) -> Iterator[str]:
        return iter(self.readers)

    def __len__(self) -> int:
        return len(self.readers)

    def __reduce__(self) -> tuple[Any, ...]:
        """Pickle the rules themselves."""
        return FrozenDict, (dict(self),)
