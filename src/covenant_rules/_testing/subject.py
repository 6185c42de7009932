"""Load the sector that the conformance kit checks: that of an installed package, or of a module on the path.

A package *claims* a sector's name by an entry point. The module that this names has a *hook*, which returns the sector.
"""

from __future__ import annotations

import tomllib
from functools import cache
from importlib import import_module
from pathlib import Path
from types import ModuleType
from typing import Any

from attrs import frozen

from covenant_rules._common.diagnostics import PluginError
from covenant_rules._engine.rules.editions import edition_name
from covenant_rules._engine.rules.loading import (
    ENTRY_POINT_GROUP,
    FINGERPRINTS,
    Claim,
    Plugin,
    PluginStatus,
    call_plugin_hook,
    find_entry_points,
    read_fingerprints,
)
from covenant_rules._engine.rules.registry import CORE, Registry
from covenant_rules._engine.rules.rule import Origin
from covenant_rules._engine.rules.sector import LoadedSector, Sector, load_sector

LAST_CHECK = "last check"  # the key of the newest check that the kit had at `--commit`


class ConformanceFailure(Exception):  # noqa: N818  (the name that authors meet in their tests)
    """A plugin failed a check of the conformance kit; the message says which, and why."""


@frozen
class SectorUnderTest:
    """A sector under test.

    Attributes:
        name: the name of the entry point, or of the module's suffix where it is not installed.
        author: the sector as its author filled it.
        sector: the sector as the engine loaded it.
        module: the module that supplies it.
        installed: whether it was found by its entry point.
        undirected: the figures in which its author means a loss, such as `tourism.quality.visits`.
    """

    name: str
    author: Sector
    sector: LoadedSector
    module: ModuleType
    installed: bool
    undirected: tuple[str, ...] = ()

    @property
    def file(self) -> Path:
        """The file of the fingerprints that its author commits, beside the module."""
        return Path(str(self.module.__file__)).with_name(FINGERPRINTS)

    @property
    def committed(self) -> dict[str, Any]:
        """The fingerprints that the author committed; empty without that file. An unreadable one fails check K15."""
        entries = read_fingerprints(self.file)
        if entries is None:
            raise ConformanceFailure(
                f"K15 stable: `{self.file}` cannot be read as JSON: restore that of the last release"
            )
        return entries

    @property
    def is_released(self) -> bool:
        """Whether its package has reached version 1, as installed or in its source."""
        versions = (self.sector.origin.version, self._source_version())
        return any(version.startswith(tuple("123456789")) for version in versions)

    def _source_version(self) -> str:
        """Return the version in its `pyproject.toml`, which an editable install does not follow."""
        for folder in self.file.parents:
            file = folder / "pyproject.toml"
            if file.is_file():
                project = tomllib.loads(file.read_text(encoding="utf-8")).get("project", {})
                # The nearest project may be another one, in whose folder the plugin is installed.
                is_own = self.name in project.get("entry-points", {}).get(ENTRY_POINT_GROUP, {})
                return str(project.get("version", "")) if is_own else ""
        return ""


def fingerprints(sector: LoadedSector) -> dict[str, str]:
    """Return the fingerprint of every rule of *sector*, by rule and edition."""
    return {edition_name(rule): rule.fingerprint for rule in sector.editions.values()}


@cache
def subject(name: str) -> SectorUnderTest:
    """Return the sector *name*: the installed one, or that of the module `covenant_rules_NAME`.

    Raises:
        ConformanceFailure: K01, there is no such sector, or it cannot be loaded; the reason follows.
    """
    all_claims = find_entry_points()[0]
    claims = [claim for claim in all_claims if claim.name == name]
    installed = bool(claims) or name == CORE
    if installed:
        plugins = Registry.discover(strict=False).plugins
        plugin = next(plugin for plugin in plugins if plugin.sector == name)
    else:
        # A plugin that is still being written has no entry point, so one is made up for its module.
        package = f"covenant_rules_{name}"
        claims = [Claim(name, package, Origin(package, "not installed"))]
        plugin = claims[0].plugin()
    if plugin.status is not PluginStatus.LOADED:
        reasons = "; ".join(reason.message("en") for reason in plugin.reasons)
        message = f"K01 identity: sector `{name}` is {plugin.status}: {reasons}"
        raise ConformanceFailure(message) from PluginError(plugin.reasons)

    # The checks also need the sector as its author filled it, so the hook is called once more.
    module_name = (
        "covenant_rules._engine.rules.core" if name == CORE else claims[0].target.partition(":")[0]
    )
    module = import_module(module_name)
    try:
        author: Any = module.core if name == CORE else call_plugin_hook(claims[0])
        sector = load_sector(author, plugin.origin)
    except Exception as error:
        reason = f"{type(error).__name__}: {error}"[:300]
        raise ConformanceFailure(
            f"K01 identity: sector `{name}` loads once, and not again: {reason}"
        ) from error
    return SectorUnderTest(name, author, sector, module, installed)


def registry_with(name: str) -> Registry:
    """Return the installed sectors, and *name* from its module where it is not installed.

    Raises:
        ConformanceFailure: there is no such sector, or it cannot be loaded.
    """
    installed = Registry.discover(strict=False)
    if installed.sector(name) is not None:
        return installed
    return Registry((*installed.plugins, Plugin.of(subject(name).sector)))
