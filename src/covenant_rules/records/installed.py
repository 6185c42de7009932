"""What a record says of its rules, measures and profiles, held against the installed plugins."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from covenant_rules.records.record import Record, cut
from covenant_rules.records.spelling import comparable_definitions
from covenant_rules.rules.editions import edition_name
from covenant_rules.rules.registry import Registry
from covenant_rules.rules.rule import Rule
from covenant_rules.text.diagnostics import CovenantError, Diagnostic, diagnostic
from covenant_rules.version import engine

FORMULA_DIFFERS = "E712"
NOT_OF_THIS_VERSION = "E732"
NOT_INSTALLED = "W731"
CHANGED_SINCE = "W732"


def package_of(registry: Registry, name: str) -> str | None:
    """Return the package that supplies a sector and its version, or None; nothing is loaded for it."""
    found = (plugin.origin for plugin in registry.plugins if plugin.sector == name)
    return next((f"{origin.package} {origin.version}" for origin in found), None)


def versions_of(record: Record, registry: Registry) -> tuple[str, str]:
    """Return the packages that *record* says it was made with, and those that are installed in their place."""
    plugins = record.parts["plugins"]
    recorded = [record.parts["engine"], *sorted(plugins.values())]
    installed = [engine(), *sorted(filter(None, (package_of(registry, name) for name in plugins)))]
    return ", ".join(dict.fromkeys(recorded)), ", ".join(dict.fromkeys(installed))


def compare_sectors(record: Record, embedded: Registry, registry: Registry) -> Iterator[Diagnostic]:
    """Yield where the *embedded* sectors of *record* are not those of *registry*.

    An edition of a rule never changes its formula. All else may change with the version of a plugin, or of a package
    that it builds on, so it is an error only where the record names the very versions that are installed.
    """
    recorded_versions, installed_versions = versions_of(record, registry)
    code = NOT_OF_THIS_VERSION if recorded_versions == installed_versions else CHANGED_SINCE
    absent = [name for name in embedded.sectors if registry.sector(name) is None]
    if absent:
        yield diagnostic(NOT_INSTALLED, sectors=cut(", ".join(absent)))
    for sector in embedded.sectors.values():
        original = registry.sector(sector.id)
        if original is None:
            continue
        recorded = record.parts["plugins"].get(sector.id, "?")
        installed = package_of(registry, sector.id)
        if recorded == installed and code == CHANGED_SINCE:
            # Its own version explains no difference, so the message names all of them.
            recorded = recorded_versions
            installed = installed_versions
        # A record lacks the rules of those slots of a profile that its units replaced.
        rules = {**original.rules, **sector.rules}
        definitions = comparable_definitions(original, rules)
        for name, definition in comparable_definitions(sector, rules).items():
            rule = sector.editions.get(name)
            original_rule = original.editions.get(name)
            if rule and original_rule and rule.fingerprint != original_rule.fingerprint:
                yield diagnostic(
                    FORMULA_DIFFERS,
                    rule=name,
                    recorded=recorded,
                    installed=installed,
                    stated=rule.fingerprint,
                    found=original_rule.fingerprint,
                )
            elif not definition.is_written_like(definitions.get(name)):
                yield diagnostic(code, name=cut(name), recorded=recorded, installed=installed)


def missing_rules(
    record: Record, registry: Registry, rules: dict[str, Rule]
) -> Iterator[Diagnostic]:
    """Yield what is missing for a *record* that holds no formulas; gather the rules that are there in *rules*."""
    plugins: Mapping[str, str] = record.parts["plugins"]
    named: Mapping[str, str] = record.parts["rules"]
    # A package that is only named is not loaded: the covenant asks for what it needs.
    missing = {name.partition(".")[0] for name in named}
    missing = {sector for sector in missing if registry.sector(sector) is None}
    for sector in sorted(missing):
        yield diagnostic("E710", sector=sector, recorded=plugins.get(sector, "?"))
        yield from (r for p in registry.plugins if p.sector == sector for r in p.reasons)
    for name, fingerprint in sorted(named.items()):
        sector = name.partition(".")[0]
        if sector in missing:
            continue
        recorded, installed = plugins.get(sector, "?"), package_of(registry, sector)
        try:
            rule = registry[name]
        except CovenantError:
            have = ", ".join(_editions(registry, name)) or "—"
            yield diagnostic(
                "E711", rule=name, recorded=recorded, installed=installed, editions=have
            )
            continue
        rules[name] = rule
        if rule.fingerprint != fingerprint:
            yield diagnostic(
                "E712", rule=name, recorded=recorded, installed=installed, stated=fingerprint[:40],
                found=rule.fingerprint,
            )  # fmt: skip


def _editions(registry: Registry, name: str) -> list[str]:
    """Return the editions that are there of the rule that *name* asks for."""
    rule_id, sector = name.partition("@")[0], name.partition(".")[0]
    found = registry.sector(sector)
    rules = () if found is None else found.editions.values()
    return [edition_name(r) for r in rules if rule_id in (r.id, *r.formerly)]
