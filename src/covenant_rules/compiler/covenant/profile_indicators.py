"""The indicator and target in a slot of a profile, which sectors and records hold written out as lines."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING, Any

from covenant_rules.compiler.covenant.slot_rules import SlotRule, left_to_units
from covenant_rules.model.plain_converters import to_plain
from covenant_rules.model.terms import REGISTERED
from covenant_rules.rules.indicators import TARGET, Indicator
from covenant_rules.rules.ready import (
    PLACEHOLDER,
    Kind,
    common_setting_name,
    indicator_of,
    with_indicator_lines,
)

if TYPE_CHECKING:
    from covenant_rules.rules.registry import Registry


def as_indicator(written: Any, rule: SlotRule, registry: Registry) -> Any:
    """Return a slot of a profile as a unit would register it under *rule*; as *written* if it is no indicator."""
    for sector in registry.sectors.values():
        for ready in sector.ready.values():
            title = {"vi": ready.title.vi, "en": ready.title.en}
            if ready.kind is not Kind.CRITERION or written.get("title") != title:
                continue
            indicator = indicator_of(ready)
            if indicator is None:
                continue
            for way in (ready, with_indicator_lines(ready, {})):
                if _sources(way.definition) != _sources(written):
                    continue
                allowed = left_to_units(rule, ready)
                settings = {
                    common_setting_name(ready, name): value
                    for form in (with_indicator_lines(ready, {}), way)
                    for name, value in _settings(form.definition, written)
                    if common_setting_name(ready, name) in allowed
                }
                if TARGET in settings:
                    settings[TARGET] = _target_under(rule, settings[TARGET], indicator)
                return {"use": ready.id, "with": settings}
    return _of_one_rule(written, rule)


def _of_one_rule(written: Any, rule: SlotRule) -> Any:
    line = {key: written[key] for key in ("with", "from") if key in written}
    indicator = Indicator.of_line({"award": written.get("rule"), **line})
    if indicator is None or TARGET not in indicator.defaults:
        return written
    filling = {key: value for key, value in written.items() if key not in ("rule", *line)}
    filling["indicator"] = {"figure": indicator.figure, "better": indicator.better}
    if TARGET not in rule:
        filling["with"] = {TARGET: _target_under(rule, indicator.defaults[TARGET], indicator)}
    return filling


def _target_under(rule: SlotRule, target: object, indicator: Indicator) -> object:
    """Return a profile's target, or leave it to the unit where the bonus would count per cent of 0."""
    is_relative = rule.get("counted") == "relative" and indicator.better == "higher"
    return REGISTERED if is_relative and str(target) == "0" else target


def _sources(filling: Mapping[str, Any]) -> object:
    """Return what the first line reads: two sectors may give one title to different figures."""
    first, *_ = filling.get("lines") or [{}]
    return to_plain(first.get("from"))


def _settings(template: object, written: object) -> Iterator[tuple[str, object]]:
    """Yield what is *written* in the place of each setting of *template*."""
    if isinstance(template, Mapping) and isinstance(written, Mapping):
        for key in template:
            if key in written:
                yield from _settings(template[key], written[key])
    elif isinstance(template, list | tuple) and isinstance(written, list | tuple):
        for part, filled in zip(template, written, strict=False):
            yield from _settings(part, filled)
    elif isinstance(template, str) and template.startswith(PLACEHOLDER):
        yield template.removeprefix(PLACEHOLDER), written
