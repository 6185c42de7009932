"""Recover the indicator and the target from a profile's entry for a slot.

Sectors and records hold each entry written out as lines.
But a slot with one rule for all units takes only an indicator and its target, so these must be found again.
`Indicator.of_line` reads a figure, its direction and its settings (`defaults`) from a line, if that has such a form.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from covenant_rules._compiler.covenant.slot_rules import SlotRule, left_to_units
from covenant_rules._engine.model.plain_converters import to_plain
from covenant_rules._engine.model.terms import REGISTERED
from covenant_rules._engine.rules.indicators import TARGET, Indicator
from covenant_rules._engine.rules.ready import (
    PLACEHOLDER,
    Ready,
    common_setting_name,
    indicator_of,
    with_indicator_lines,
)
lazy from covenant_rules._engine.rules.registry import Registry


def as_indicator(entry: Any, rule: SlotRule, registry: Registry) -> Any:
    """Return a profile's *entry* as a unit would register it under a slot's *rule*; unchanged if it is no indicator.

    An entry with the title and the figures of a ready indicator becomes `{use: ID, with: SETTINGS}`.
    """
    for ready in registry.ready_criteria:
        # The entry does not name the ready criterion that it was made from, so that is found by title.
        if entry.get("title") != {"vi": ready.title.vi, "en": ready.title.en}:
            continue
        indicator = indicator_of(ready)
        if indicator is None:
            continue
        if definitions := _possible_definitions(entry, ready):
            settings = _settings_left_to_units(entry, definitions, ready, rule)
            if TARGET in settings:
                settings[TARGET] = _target_under(rule, settings[TARGET], indicator)
            return {"use": ready.id, "with": settings}
    return _as_own_indicator(entry, rule)


def _possible_definitions(entry: Any, ready: Ready) -> list[Mapping[str, Any]]:
    """Return the definitions of *ready* that *entry* may have been filled from: the standard lines, and its own.

    Both may read the same figures, and then cannot be told apart. The list is empty if the entry reads other figures.
    """
    standard = with_indicator_lines(ready, {}).definition
    figures = _figures_of_first_line(entry)
    if figures == _figures_of_first_line(ready.definition):
        return [standard, ready.definition]
    return [standard] if figures == _figures_of_first_line(standard) else []


def _settings_left_to_units(
    entry: Any, definitions: Sequence[Mapping[str, Any]], ready: Ready, rule: SlotRule
) -> dict[str, object]:
    """Return the settings with which *entry* was filled in, except for those that the slot's *rule* fixes.

    The *definitions* are the lines of *ready* with placeholders. If one has `$ceiling` where *entry* has 5, the
    result is `{"target": 5}`, by the name that is common to all indicators.
    """
    allowed = left_to_units(rule, ready)
    settings = {}
    for definition in definitions:  # where two have a setting, the later wins
        for name, value in _placeholder_values(definition, entry):
            common_name = common_setting_name(ready, name)
            if common_name in allowed:
                settings[common_name] = value
    return settings


def _as_own_indicator(entry: Any, rule: SlotRule) -> Any:
    """Rewrite an entry that compares a figure with a target into the form `{indicator: …, with: {target: …}}`.

    The entry's own rule and other settings are dropped, since the slot's *rule* decides the points. An entry that
    makes no such comparison is returned unchanged.
    """
    line = {key: entry[key] for key in ("with", "from") if key in entry}
    indicator = Indicator.of_line({"award": entry.get("rule"), **line})
    if indicator is None or TARGET not in indicator.defaults:
        return entry
    filling = {key: value for key, value in entry.items() if key not in ("rule", *line)}
    filling["indicator"] = {"figure": indicator.figure, "better": indicator.better}
    if TARGET not in rule:  # the slot's rule leaves the target to each unit
        filling["with"] = {TARGET: _target_under(rule, indicator.defaults[TARGET], indicator)}
    return filling


def _target_under(rule: SlotRule, target: object, indicator: Indicator) -> object:
    """Return a profile's target, or leave it to the unit where the bonus would count per cent of 0."""
    is_relative = rule.get("counted") == "relative" and indicator.better == "higher"
    return REGISTERED if is_relative and str(target) == "0" else target


def _figures_of_first_line(filling: Mapping[str, Any]) -> object:
    """Return what the first line reads: two sectors may give one title to different figures."""
    first, *_ = filling.get("lines") or [{}]
    return to_plain(first.get("from"))


def _placeholder_values(template: object, written: object) -> Iterator[tuple[str, object]]:
    """Yield the name of each placeholder in *template*, with what is *written* in its place.

    >>> list(_placeholder_values({"with": {"target": "$target"}}, {"with": {"target": 75}}))
    [('target', 75)]
    """
    if isinstance(template, Mapping) and isinstance(written, Mapping):
        for key in template:
            if key in written:
                yield from _placeholder_values(template[key], written[key])
    elif isinstance(template, list | tuple) and isinstance(written, list | tuple):
        for item, filled in zip(template, written, strict=False):
            yield from _placeholder_values(item, filled)
    elif isinstance(template, str) and template.startswith(PLACEHOLDER):
        yield template.removeprefix(PLACEHOLDER), written
