"""What a plugin's `fingerprints.json` keeps of a definition, so that a later release can be compared with it.

That is its *meaning*: a hash of all but its titles and the names of its rules, and beside it what may still change.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from fractions import Fraction
from typing import Any

from attrs import field, frozen

from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.words import fingerprint
from covenant_rules._engine.rules.definitions import Definition
from covenant_rules._engine.rules.editions import NAMING_A_RULE, bare_names, edition_name
from covenant_rules._engine.rules.registry import Registry

_DISPLAY_KEYS = ("title", "source", "wording")
# The keys under these are the author's own names, which may be `source` or `bonus`.
_KEYS_OF_NAMED_VALUES = ("from", "measures")


@frozen
class Meaning:
    """The meaning of a definition.

    Attributes:
        fingerprint: the hash of all that can never change.
        rules: the rules that it applies. They are kept apart, since they may be pinned or renamed.
        limits: the range of a measure, which may grow.
        scale: the multiplier in the title of a measure; a file of 0.8 lacks it.
    """

    fingerprint: str
    rules: Sequence[str] = ()
    limits: Interval | None = None
    scale: int | None = None

    @classmethod
    def of(cls, definition: Definition, registry: Registry) -> Meaning:
        """Return the meaning of *definition*, with its rules as it names them."""
        reader = _EssenceReader(registry)
        essence = reader.read(definition.parts)
        return cls(
            fingerprint(json.dumps(essence)), reader.rules, definition.limits, definition.scale
        )

    @classmethod
    def from_json(cls, stored: Mapping[str, Any]) -> Meaning:
        """Return the meaning that `to_json` wrote."""
        limits = _parse_range(stored["limits"]) if "limits" in stored else None
        return cls(stored["fingerprint"], stored.get("rules", ()), limits, stored.get("scale"))

    def to_json(self, registry: Registry) -> dict[str, Any]:
        """Return it with each rule pinned to the edition that *registry* finds."""
        stored: dict[str, Any] = {"fingerprint": self.fingerprint}
        if self.rules:
            stored["rules"] = [pinned_rule_name(name, registry) for name in self.rules]
        if self.limits is not None:
            stored["limits"] = _range_text(self.limits)
        if self.scale is not None:
            stored["scale"] = self.scale
        return stored


def pinned_rule_name(name: str, registry: Registry) -> str:
    """Return today's `sector.rule@edition` of the rule *name*; an unknown name stays."""
    return _edition_of(name, registry) or name


def _edition_of(name: str, registry: Registry) -> str | None:
    """Return the `sector.rule@edition` that *name* finds, or None if it finds no rule.

    A covenant may leave the rule unused, so it is looked up by name where possible, without being traced.
    """
    sector = registry.sector(name.partition(".")[0])
    editions = [] if sector is None else list(sector.editions)
    if name in editions:  # already pinned
        return name
    prefix = f"{name}@"
    numbers = [int(pinned.removeprefix(prefix)) for pinned in editions if pinned.startswith(prefix)]
    if numbers:
        # A name without an edition means the first of a core rule, and the newest of any other.
        pinned_by_bare_name = bare_names((name, number) for number in numbers)
        return pinned_by_bare_name[name]
    if name in registry:  # the former name of a renamed rule
        return edition_name(registry[name])
    return None


@frozen
class _EssenceReader:
    """Reduces a definition to what is hashed: keys are sorted, and titles, sources and wordings left out.

    The name of each known rule is replaced by None, and collected in *rules*.
    """

    registry: Registry
    rules: list[str] = field(factory=list)

    def read(self, value: object) -> object:
        if isinstance(value, list):
            return [self.read(inner) for inner in value]
        if isinstance(value, dict):
            keys = sorted(value.keys() - _DISPLAY_KEYS)
            return {key: self._read_value(key, value[key]) for key in keys}
        return value

    def _read_value(self, key: str, value: object) -> object:
        """Return the value under *key* in the form that is hashed, so that a harmless edit changes no hash."""
        if isinstance(value, dict) and key == "with":
            # Only the settings' names are sorted. In a table, the first row that fits counts.
            return dict(sorted(value.items()))
        if isinstance(value, dict) and key in _KEYS_OF_NAMED_VALUES:
            # These keys are the author's own names, so one called `title` or `source` must not be left out.
            return {name: self.read(value[name]) for name in sorted(value)}
        may_name_rule = key in NAMING_A_RULE and isinstance(value, str) and "." in value
        if may_name_rule and _edition_of(str(value), self.registry):
            # A rule may be renamed or pinned without changing its meaning, so it is compared apart from the hash.
            self.rules.append(str(value))
            return None
        return self.read(value)


def _range_text(ends: Interval) -> str:
    return "..".join("" if end is None else str(end) for end in (ends.low, ends.high))


def _parse_range(text: str) -> Interval:
    low, _, high = text.partition("..")
    return Interval(_parse_end(low), _parse_end(high))


def _parse_end(text: str) -> Fraction | None:
    if not text:
        return None
    return Fraction(text)
