"""A cache of compiled definitions, since programs load them again and again.

A definition holds only for a registry whose plugins supply the same rules as when it was compiled.
A *newcomer* is an entry that has been asked for only once. The *size* of an entry is how many covenants without
periods would take as much memory.
"""

from __future__ import annotations

import os
from collections.abc import Callable, Hashable
from threading import Lock

from attrs import define, field

from covenant_rules._compiler.documents.value_keys import value_key
from covenant_rules._engine.rules.loading import Plugin
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._engine.rules.sector import LoadedSector
from covenant_rules._engine.rules.sector_copies import have_same_rules, is_equal_copy

MAX_DEFINITIONS = 64  # also the sum of their sizes; a province has about fifty blocs
USUAL_LINES = 20  # of a covenant
MAX_NEWCOMERS = 2  # that a full cache holds before anybody has asked for them again
MAX_CHARACTERS = 4_000_000  # of all their texts; memory grows in step with them


@define
class _Entry[Definition]:
    """A cached definition. It is None once it is dropped; the key stays, so that a second use is noticed.

    Attributes:
        attachment: what a caller made of the definition, and wants kept just as long.
    """

    definition: Definition | None
    registry: Registry
    characters: int
    size: int
    is_reused: bool
    attachment: object = None

    def drop(self) -> None:
        """Let go of all that takes memory."""
        self.definition = None
        self.attachment = None

    def holds_for(self, registry: Registry) -> bool:
        """Say whether compiling with *registry* would give this same definition."""
        # Registries are equal if their plugins have the same names and versions, whatever these hold.
        if self.registry != registry:
            return False
        return all(map(_supplies_the_same, self.registry.plugins, registry.plugins))


@define(eq=False)
class DefinitionCache[Definition]:
    """Definitions by a key of their texts, each valid for the sectors that it was compiled with.

    The entries stand in the order of their last use, and the oldest is evicted first. A program that overflows the
    cache mostly loads each covenant once, and the garbage collector would visit them all in vain. So a full cache
    also drops the definitions of most newcomers, and keeps only their keys.
    """

    _entries: dict[Hashable, _Entry[Definition]] = field(factory=dict)
    _locks: dict[int, Lock] = field(factory=dict)

    @property
    def _lock(self) -> Lock:
        """The lock of this process. A fork may inherit its parent's while another thread holds it."""
        return self._locks.setdefault(os.getpid(), Lock())

    def get(self, key: Hashable, registry: Registry) -> Definition | None:
        """Return the definition under *key*; None if there is none, or *registry* would give another."""
        with self._lock:
            entry = self._entries.pop((key, registry), None)
            if entry is None:
                return None
            entry.is_reused = True
            self._entries[key, registry] = entry  # now last in the dict, as the most recently used
        return entry.definition if entry.holds_for(registry) else None

    def latest(
        self, is_wanted: Callable[[Definition], bool], registry: Registry
    ) -> Definition | None:
        """Return the wanted definition that was used last, among those that *registry* would give too."""
        with self._lock:
            entries = list(self._entries.values())
        for entry in reversed(entries):
            definition = entry.definition
            if definition is not None and is_wanted(definition) and entry.holds_for(registry):
                return definition
        return None

    def attach(self, is_owner: Callable[[Definition], bool], attachment: object) -> None:
        """Keep *attachment* as long as the owner that was used last, in place of any earlier one."""
        with self._lock:
            for entry in reversed(self._entries.values()):
                if entry.definition is not None and is_owner(entry.definition):
                    entry.attachment = attachment
                    return

    def put(
        self, key: Hashable, registry: Registry, definition: Definition, characters: int, size: int
    ) -> None:
        """Keep *definition*, whose texts have so many *characters*, unless it would push out many others."""
        if characters > MAX_CHARACTERS // 4:
            return
        with self._lock:
            entries = self._entries
            # If the key is still there, this is its second use. The caller's `get` has then moved it to the end.
            is_reused = (key, registry) in entries
            entries[key, registry] = _Entry(definition, registry, characters, size, is_reused)
            if len(entries) > MAX_DEFINITIONS:
                self._drop_newcomers()
            # Then drop whole entries, the longest unused first, until both limits are kept.
            total = sum(entry.characters for entry in entries.values())
            while len(entries) > MAX_DEFINITIONS or total > MAX_CHARACTERS:
                least_recent = next(iter(entries))
                total -= entries.pop(least_recent).characters
            self._drop_beyond_size()

    def _drop_beyond_size(self) -> None:
        """Drop all definitions but the latest that fill the cache; the caller holds the lock."""
        room = MAX_DEFINITIONS
        for entry in reversed(self._entries.values()):
            if room <= 0:
                entry.drop()
            elif entry.definition is not None:
                room -= entry.size

    def drop_newcomers(self) -> None:
        """Keep only what a full cache keeps, for a caller who knows that it loads each covenant once."""
        with self._lock:
            self._drop_newcomers()

    def _drop_newcomers(self) -> None:
        """Drop the definitions of all newcomers but the latest few; the caller holds the lock."""
        newcomers = [entry for entry in self._entries.values() if not entry.is_reused]
        for entry in newcomers[:-MAX_NEWCOMERS]:
            entry.drop()

    def clear(self) -> None:
        """Forget all definitions."""
        with self._lock:
            self._entries.clear()


def size_of(lines: int, periods: int) -> int:
    """Return the size of a covenant. Each further period repeats the formulas and accounts of all its lines.

    >>> size_of(20, periods=0), size_of(20, periods=12), size_of(100, periods=12)
    (1, 12, 56)
    """
    further_periods = max(0, periods - 1)
    return 1 + further_periods * max(lines, USUAL_LINES) // USUAL_LINES


def _supplies_the_same(earlier: Plugin, plugin: Plugin) -> bool:
    """Say whether *plugin* can stand in for an *earlier* one of the same name and version."""
    # A plugin that was never loaded gave the definition nothing.
    if plugin is earlier or not _was_loaded(earlier):
        return True
    old = earlier.outcome.sector
    new = plugin.outcome.sector
    if old is None or new is None:  # one did not load, so both must have failed alike
        return earlier.outcome == plugin.outcome
    return is_equal_copy(old, new) or _is_same_sector(old, new)


def _was_loaded(plugin: Plugin) -> bool:
    """Say whether the cached `outcome` of *plugin* is set; reading it in the usual way would import the package."""
    try:
        object.__getattribute__(plugin, "outcome")
    except AttributeError:
        return False
    return True


def _is_same_sector(old: LoadedSector, new: LoadedSector) -> bool:
    """Compare two loadings of a sector; a program's own is loaded anew for every registry."""
    if not have_same_rules(old, new):
        return False
    key = _key_without_rules(old)
    return key is not None and key == _key_without_rules(new)


def _key_without_rules(sector: LoadedSector) -> Hashable | None:
    return value_key((sector.title, sector.until, sector.measures, sector.profiles, sector.ready))
