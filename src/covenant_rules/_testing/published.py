"""What was published keeps its meaning: a sector is compared with its `fingerprints.json`, in both directions.

A *definition* is an edition of a rule, such as `police.rate@1`, or a ready criterion, a measure or a profile. It is
*declared* if the sector has it today. Since 0.8 the file holds each definition's `Meaning`, under `PUBLISHED` and its
name; before, it held only fingerprints.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from functools import cached_property
from typing import Any

from attrs import frozen

from covenant_rules._engine.rules.definitions import Definition, definitions_of
from covenant_rules._engine.rules.editions import may_have_meant_earlier_edition
from covenant_rules._engine.rules.loading import Plugin
from covenant_rules._engine.rules.meanings import Meaning, pinned_rule_name
from covenant_rules._engine.rules.published import (
    ADVICE_OF_NEW_ID,
    PUBLISHED,
    Comparison,
    changed_formula,
)
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._records.former_tracing import had_fingerprint
from covenant_rules._testing.ready_fingerprints import had_ready_fingerprint, key_before_0_8
from covenant_rules._testing.subject import SectorUnderTest


@frozen
class Publication:
    """The definitions of a sector, as they were committed and as they are."""

    tested: SectorUnderTest

    @property
    def names(self) -> list[str]:
        """The name of every definition that was committed or is declared."""
        return list(dict.fromkeys([*self._committed_meanings, *self._declared]))

    def faults(self, names: Iterable[str]) -> Iterator[str]:
        """Yield what the kit objects to in these definitions, each with its remedy."""
        command = f"`covenant-rules plugins check {self.tested.name} --commit`"
        uncommitted = []
        for name in names:
            change = self.change(name)
            # A changed meaning is always a fault, but before version 1 the author may accept it.
            if change and self.tested.is_released:
                yield change
            elif change:
                yield f"{change} (before version 1, {command} accepts the change)"
            elif correction := self.correction(name):
                yield (
                    f"an earlier release misread `{name}`, which correction `{correction}` has fixed:"
                    f" run {command}, with no new edition, and tell its users to score again"
                )
            elif name in self._declared and not self._is_committed(name):
                # New definitions are named together, at the end.
                uncommitted.append(f"`{name}`")
            else:
                yield from self._unpinned_rules(name)
        if uncommitted:
            yield f"no committed fingerprint for {', '.join(uncommitted)}: run {command}"

    def change(self, name: str) -> str | None:
        """Return how the definition *name* has lost its committed meaning, if it has."""
        change = self._comparison.change(name)
        # A file from before 0.8 has no meanings to compare with, so only there is the fingerprint looked at.
        if change or self._comparison.is_published(name):
            return change
        return self._change_of_former_fingerprint(name)

    def correction(self, name: str) -> str | None:
        """Return the correction of the library that alone has changed the formula of the rule *name*, if any."""
        return self._comparison.correction(name)

    def _change_of_former_fingerprint(self, name: str) -> str | None:
        """Return how a rule or a ready definition differs from its fingerprint in a file from before 0.8, or None."""
        definition = self._comparison.definition(name)
        if definition is None:
            return None
        if definition.kind == "rule" and name in self._committed:
            is_same = had_fingerprint(self._registry[name], self._committed[name])
            if not is_same and self.correction(name) is None:
                return changed_formula(name)
        key = key_before_0_8(name)
        if definition.kind == "ready" and key in self._committed:
            is_same = had_ready_fingerprint(key, self._committed[key], self.tested.sector)
            if not is_same:
                return f"`{name}` changed: pin its rules to the editions that they had, or {ADVICE_OF_NEW_ID}"
        return None

    def entries(self) -> dict[str, Any]:
        """Return what `--commit` writes: the meaning of each definition, and for a rule also its fingerprint.

        A renamed rule stands under its former ids too, which must stay.
        """
        # A committed name that is no longer declared may still mean something, as the id of a renamed rule does.
        names = {*self._committed_meanings, *self._declared}
        for name in self.tested.sector.editions:
            names.update(self._names_before_renaming(name))
        entries: dict[str, Any] = {}
        for name in names:
            definition = self._comparison.definition(name)  # as it is today
            if definition is None:  # it was committed, and is gone
                continue
            meaning = Meaning.of(definition, self._registry)
            entries[PUBLISHED + name] = meaning.to_json(self._registry)
            if definition.kind == "rule":
                entries[name] = self._registry[name].fingerprint
        return dict(sorted(entries.items()))

    @cached_property
    def _committed(self) -> Mapping[str, Any]:
        return self.tested.committed

    @cached_property
    def _committed_meanings(self) -> Mapping[str, Meaning]:
        """The meanings that the file holds; one from before 0.8 has none."""
        return {
            key.removeprefix(PUBLISHED): Meaning.from_json(stored)
            for key, stored in self._committed.items()
            if key.startswith(PUBLISHED)
        }

    @cached_property
    def _declared(self) -> Mapping[str, Definition]:
        return definitions_of(self.tested.sector)

    @cached_property
    def _registry(self) -> Registry:
        """The installed sectors, with the one under test in place of any installed version of it."""
        sector = self.tested.sector
        installed = Registry.discover(strict=False).plugins
        others = [plugin for plugin in installed if plugin.sector != sector.id]
        return Registry((Plugin.of(sector), *others))

    @cached_property
    def _comparison(self) -> Comparison:
        return Comparison(self.tested.sector, self._committed, self._registry)

    def _names_before_renaming(self, name: str) -> list[str]:
        """Return `police.old@2` for `police.new@2`, if that rule was formerly called `police.old`."""
        rule_id, _, edition = name.partition("@")
        return [f"{former}@{edition}" for former in self.tested.sector.rules[rule_id].formerly]

    def _is_committed(self, name: str) -> bool:
        """Say whether the file has the declared definition *name*, under that name or a former one."""
        if name in self._committed_meanings or key_before_0_8(name) in self._committed:
            return True
        if self._declared[name].kind != "rule":  # only a rule can list former ids
            return False
        # The entry of a former id stands for the renamed rule only if the rule still means what that entry says.
        return any(
            former in self._committed and self.change(former) is None
            for former in self._names_before_renaming(name)
        )

    def _unpinned_rules(self, name: str) -> Iterator[str]:
        """Yield a fault for each rule that a committed definition names without an edition, though it has earlier ones.

        Users would get a warning for it, which only the author can end.
        """
        if name not in self._committed_meanings or name not in self._declared:
            return
        for rule_name in Meaning.of(self._declared[name], self._registry).rules:
            if may_have_meant_earlier_edition(rule_name, self._registry[rule_name]):
                pinned = pinned_rule_name(rule_name, self._registry)
                yield f'`{name}` names `{rule_name}` without an edition: write "{pinned}" in its place'
