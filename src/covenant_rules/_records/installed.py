"""The rules, measures and profiles of a record, compared with those of the installed plugins.

A record mostly *embeds* the sectors that it used. It also names each plugin's version and each rule's fingerprint.
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping

from covenant_rules._common.diagnostics import CovenantError, Diagnostic, diagnostic
from covenant_rules._common.version import engine
from covenant_rules._engine.rules.editions import edition_name
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._engine.rules.rule import Rule
from covenant_rules._records.former_core_rules import is_same_rule
from covenant_rules._records.record import Record, cut
from covenant_rules._records.spelling import comparable_definitions

FORMULA_DIFFERS = "E712"
NOT_OF_THIS_VERSION = "E732"
NOT_INSTALLED = "W731"
CHANGED_SINCE = "W732"


def package_of(registry: Registry, name: str) -> str | None:
    """Return the package that supplies a sector and its version, or None; nothing is loaded for it."""
    origins = (plugin.origin for plugin in registry.plugins if plugin.sector == name)
    return next((f"{origin.package} {origin.version}" for origin in origins), None)


def versions_of(record: Record, registry: Registry) -> tuple[str, str]:
    """Return the packages that *record* says it was made with, and those that are installed in their place."""
    plugins = record.parts["plugins"]
    recorded = [record.parts["engine"], *sorted(plugins.values())]
    installed = [engine(), *sorted(filter(None, (package_of(registry, name) for name in plugins)))]
    return ", ".join(dict.fromkeys(recorded)), ", ".join(dict.fromkeys(installed))


def _versions_to_name(record: Record, registry: Registry, sector: str) -> tuple[str, str | None]:
    """Return the recorded and the installed version of a sector's package; of all packages if only others differ."""
    recorded = record.parts["plugins"].get(sector, "?")
    installed = package_of(registry, sector)
    all_recorded, all_installed = versions_of(record, registry)
    if recorded == installed and all_recorded != all_installed:
        return all_recorded, all_installed
    return recorded, installed


def compare_sectors(
    record: Record, embedded: Registry, registry: Registry, traced_otherwise: Container[str]
) -> Iterator[Diagnostic]:
    """Yield a diagnostic for each difference between the *embedded* sectors of *record* and those of *registry*.

    An edition of a rule never changes its formula. All else may change with the version of a plugin, or of a package
    that it builds on, so it is an error only where the record names the very versions that are installed.
    The rules named in *traced_otherwise* have another formula with the same values, which is only a warning.
    """
    all_recorded, all_installed = versions_of(record, registry)
    # With the same versions a difference is an error, and with others only a warning.
    code = NOT_OF_THIS_VERSION if all_recorded == all_installed else CHANGED_SINCE
    absent = [name for name in embedded.sectors if registry.sector(name) is None]
    if absent:
        yield diagnostic(NOT_INSTALLED, sectors=cut(", ".join(absent)))
    for sector in embedded.sectors.values():
        installed_sector = registry.sector(sector.id)
        if installed_sector is None:
            continue
        recorded_version, installed_version = _versions_to_name(record, registry, sector.id)
        # A definition may name a rule with or without its edition, so both sides are first spelt alike. That takes
        # the installed rules too: a profile may name rules that no unit applied, and which the record therefore lacks.
        known_rules = {**installed_sector.rules, **sector.rules}
        installed_definitions = comparable_definitions(installed_sector, known_rules)
        for name, definition in comparable_definitions(sector, known_rules).items():
            rule = sector.editions.get(name)
            installed_rule = installed_sector.editions.get(name)
            if name in traced_otherwise:
                yield diagnostic(
                    CHANGED_SINCE, name=name, recorded=all_recorded, installed=all_installed
                )
            elif rule and installed_rule and rule.fingerprint != installed_rule.fingerprint:
                if is_same_rule(name, rule.fingerprint, installed_rule.fingerprint):
                    continue
                yield diagnostic(
                    FORMULA_DIFFERS,
                    rule=name,
                    recorded=recorded_version,
                    installed=installed_version,
                    stated=rule.fingerprint,
                    found=installed_rule.fingerprint,
                )
            elif not definition.is_written_like(installed_definitions.get(name)):
                yield diagnostic(
                    code, name=cut(name), recorded=recorded_version, installed=installed_version
                )


def missing_rules(
    record: Record, registry: Registry, rules: dict[str, Rule]
) -> Iterator[Diagnostic]:
    """Yield an error for each sector or rule that is missing or changed, of a *record* that embeds no sectors.

    Such a record can be recomputed only with the installed plugins, so each rule that it names must be there, with
    the same formula. Those that are found are put into *rules*.
    """
    plugins: Mapping[str, str] = record.parts["plugins"]
    fingerprints: Mapping[str, str] = record.parts["rules"]
    # Only the sectors of applied rules are loaded here; the covenant asks for whatever else it needs.
    sectors = {name.partition(".")[0] for name in fingerprints}
    missing_sectors = {sector for sector in sectors if registry.sector(sector) is None}
    for sector in sorted(missing_sectors):
        yield diagnostic("E710", sector=sector, recorded=plugins.get(sector, "?"))
        for plugin in registry.plugins:
            if plugin.sector == sector:  # it is installed, but was refused
                yield from plugin.reasons
    for name, fingerprint in sorted(fingerprints.items()):
        sector = name.partition(".")[0]
        if sector in missing_sectors:
            continue
        recorded, installed = plugins.get(sector, "?"), package_of(registry, sector)
        try:
            rule = registry[name]
        except CovenantError:  # the sector lacks this rule, or this edition of it
            editions = ", ".join(_editions(registry, name)) or "—"
            yield diagnostic(
                "E711", rule=name, recorded=recorded, installed=installed, editions=editions
            )
            continue
        rules[name] = rule
        if not is_same_rule(name, rule.fingerprint, fingerprint):
            yield diagnostic(
                FORMULA_DIFFERS,
                rule=name,
                recorded=recorded,
                installed=installed,
                stated=fingerprint[:40],
                found=rule.fingerprint,
            )


def _editions(registry: Registry, name: str) -> list[str]:
    """Return the installed editions of the rule that *name* asks for, even if it has been renamed since."""
    rule_id = name.partition("@")[0]
    sector = registry.sector(name.partition(".")[0])
    rules = () if sector is None else sector.editions.values()
    return [edition_name(rule) for rule in rules if rule_id in (rule.id, *rule.formerly)]
