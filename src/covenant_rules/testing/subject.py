"""What the conformance kit looks at: a sector of an installed package, or of a module on the path."""

from __future__ import annotations

import json
import os
import subprocess
import sys
import tempfile
import tomllib
from collections.abc import Mapping
from functools import cache
from importlib import import_module
from pathlib import Path
from types import ModuleType
from typing import Any

from attrs import frozen

from covenant_rules.rules.editions import edition_name
from covenant_rules.rules.loading import (
    ENTRY_POINT_GROUP,
    FINGERPRINTS,
    Claim,
    Plugin,
    PluginStatus,
    find_entry_points,
    read_fingerprints,
)
from covenant_rules.rules.registry import ALLOWED_PLUGINS_VARIABLE, CORE, Registry
from covenant_rules.rules.rule import Origin
from covenant_rules.rules.sector import HOOK, LoadedSector, Sector, load_sector
from covenant_rules.text.diagnostics import PluginError

LAST_CHECK = "last check"  # the key of the newest check that the kit had at `--commit`


class ConformanceFailure(Exception):  # noqa: N818  (the name that authors meet in their tests)
    """A plugin failed a check of the conformance kit; the message says which, and why."""


@frozen
class Subject:
    """A sector under test.

    Attributes:
        name: the name of the entry point, or of the module's suffix where it is not installed.
        author: the sector as its author filled it.
        sector: the sector as the engine loaded it.
        module: the module that supplies it.
        installed: whether it was found by its entry point.
    """

    name: str
    author: Sector
    sector: LoadedSector
    module: ModuleType
    installed: bool

    @property
    def file(self) -> Path:
        """The file of the fingerprints that its author commits, beside the module."""
        return Path(str(self.module.__file__)).with_name(FINGERPRINTS)

    @property
    def committed(self) -> dict[str, Any]:
        """What the author committed; empty where there is no such file."""
        entries = read_fingerprints(self.file)
        if entries is None:
            raise ConformanceFailure(
                f"K15 stable: `{self.file}` cannot be read as JSON: restore that of the last release"
            )
        return entries

    @property
    def is_released(self) -> bool:
        """Whether its package has reached version 1."""
        versions = (self.sector.origin.version, self._source_version())
        return any(version.startswith(tuple("123456789")) for version in versions)

    def _source_version(self) -> str:
        """Return the version in its `pyproject.toml`, which an editable install does not follow."""
        for folder in self.file.parents:
            file = folder / "pyproject.toml"
            if file.is_file():
                project = tomllib.loads(file.read_text(encoding="utf-8")).get("project", {})
                is_own = self.name in project.get("entry-points", {}).get(ENTRY_POINT_GROUP, {})
                return str(project.get("version", "")) if is_own else ""
        return ""


def fingerprints(sector: LoadedSector) -> dict[str, str]:
    """Return the fingerprint of every rule of *sector*, by rule and edition."""
    return {edition_name(r): r.fingerprint for r in sector.editions.values()}


@cache
def subject(name: str) -> Subject:
    """Return the sector *name*: the installed one, or that of the module `covenant_rules_NAME`.

    Raises:
        ConformanceFailure: K01, there is no such sector, or it cannot be loaded; the reason follows.
    """
    claims = [claim for claim in find_entry_points()[0] if claim.name == name]
    installed = bool(claims) or name == CORE
    if installed:
        plugin = next(p for p in Registry.discover(strict=False).plugins if p.sector == name)
    else:
        package = f"covenant_rules_{name}"
        claims = [Claim(name, package, Origin(package, "not installed"))]
        plugin = claims[0].plugin()
    if plugin.status is not PluginStatus.LOADED:
        reasons = "; ".join(reason.message("en") for reason in plugin.reasons)
        told = f"K01 identity: sector `{name}` is {plugin.status}: {reasons}"
        raise ConformanceFailure(told) from PluginError(plugin.reasons)
    home = "covenant_rules.rules.core" if name == CORE else claims[0].target.partition(":")[0]
    module = import_module(home)
    try:
        author = module.core if name == CORE else getattr(module, HOOK)()
        sector = load_sector(author, plugin.origin)
    except Exception as error:
        told = f"{type(error).__name__}: {error}"[:300]
        raise ConformanceFailure(
            f"K01 identity: sector `{name}` loads once, and not again: {told}"
        ) from error
    return Subject(name, author, sector, module, installed)


def registry_with(name: str) -> Registry:
    """Return the installed sectors, and *name* from its module where it is not installed.

    Raises:
        ConformanceFailure: there is no such sector, or it cannot be loaded.
    """
    found = Registry.discover(strict=False)
    if found.sector(name) is not None:
        return found
    return Registry((*found.plugins, Plugin.of(subject(name).sector)))


SECONDS = 60
ALONE = ("1", "C", 0)  # seed, locale, days ahead
AHEAD = 800  # days: a rule is read once more as if two years had passed
HEAVY = (
    "numpy", "pandas", "hypothesis", "pytest", "requests", "urllib3", "httpx", "http.client",
    "urllib.request", "aiohttp", "smtplib", "ftplib",
)  # fmt: skip

# `date` stays as it is, since rules may hold dates of just that type. Its `today` asks `time.time`.
_LOOK = """
import datetime, json, sys, time
from covenant_rules.testing.subject import fingerprints, subject
ahead, now, before = float(sys.argv[2]) * 86400, time.time, set(sys.modules)
class moment(datetime.datetime):
    @classmethod
    def now(cls, tz=None): return cls.fromtimestamp(now() + ahead, tz)
    today = now
if ahead: datetime.datetime, time.time = moment, lambda: now() + ahead
sector = subject(sys.argv[1]).sector
json.dump({"marks": fingerprints(sector), "loads": sorted(set(sys.modules) - before)}, sys.stdout)
"""


def _run(code: str, *arguments: str, path: list[str], **environment: str) -> str:
    """Run *code* in a fresh interpreter that finds what this one finds."""
    known = dict(os.environ) | environment
    known["PYTHONPATH"] = os.pathsep.join([*path, *(p for p in sys.path if p)])
    done = subprocess.run(  # noqa: S603  (our own interpreter and code)
        [sys.executable, "-c", code, *arguments],
        capture_output=True,
        text=True,
        env=known,
        timeout=SECONDS,
        check=False,
    )
    failed = {"marks": {"error": done.stderr[-300:]}, "loads": []}
    return done.stdout if done.returncode == 0 else json.dumps(failed)


@cache
def _look(name: str, broken: str, seed: str, locale: str, days: int) -> Mapping[str, Any]:
    """Return the fingerprints that a fresh process reads, and the modules that it loads for them."""
    path = [broken] if broken else []
    setting = {"PYTHONHASHSEED": seed, "LC_ALL": locale}
    if (
        broken and ALLOWED_PLUGINS_VARIABLE in os.environ
    ):  # the broken neighbour is to be met, not left out
        setting[ALLOWED_PLUGINS_VARIABLE] = f"{os.environ[ALLOWED_PLUGINS_VARIABLE]},broken"
    found: Mapping[str, Any] = json.loads(_run(_LOOK, name, str(days), path=path, **setting))
    return found


def elsewhere(name: str) -> dict[str, dict[str, str]]:
    """Return the fingerprints that fresh processes read: two seeds, locales and years."""
    settings = (ALONE, ("20261", "C.UTF-8", AHEAD))
    return {
        f"seed {seed}, {locale}, {days} days ahead": _look(name, "", seed, locale, days)["marks"]
        for seed, locale, days in settings
    }


@cache
def beside_broken(name: str) -> tuple[dict[str, str], dict[str, str]]:
    """Return what a fresh process reads, and what another reads beside a deliberately broken plugin."""
    with tempfile.TemporaryDirectory() as folder:
        root = Path(folder)
        (root / "covenant_rules_broken.py").write_text("raise RuntimeError('broken on purpose')\n")
        info = root / "covenant_rules_broken-0.0.0.dist-info"
        info.mkdir()
        (info / "METADATA").write_text(
            "Metadata-Version: 2.1\nName: covenant-rules-broken\nVersion: 0.0.0\n"
        )
        (info / "entry_points.txt").write_text("[covenant_rules]\nbroken = covenant_rules_broken\n")
        return _look(name, "", *ALONE)["marks"], _look(name, folder, *ALONE)["marks"]


def forbidden_imports(name: str) -> tuple[str, ...]:
    """Return what the plugin loads although it must not: its module, its hook, or its rules."""
    loads = _look(name, "", *ALONE)["loads"]
    return tuple(module for module in HEAVY if module in loads)
