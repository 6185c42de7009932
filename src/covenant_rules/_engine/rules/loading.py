"""Finding installed plugins, and importing each one safely.

A package *claims* a sector by an entry point of that name. A plugin that raises or exits is named with its own fault,
and the engine and the others go on.
Its prints are left alone: stdout belongs to the program, which may have other threads.
"""

from __future__ import annotations

import json
import re
import sys
from collections.abc import Callable, Mapping
from contextlib import redirect_stdout, suppress
from enum import StrEnum
from functools import cached_property, lru_cache, partial
from importlib.metadata import Distribution, EntryPoint, distributions, entry_points
from pathlib import Path
from typing import Any

from attrs import evolve, field, frozen

from covenant_rules._common.diagnostics import CovenantError, Diagnostic, Span, diagnostic
from covenant_rules._common.frozen import FrozenDict
from covenant_rules._engine.formula.places import instruction_place
from covenant_rules._engine.rules.hooks import sectors_of
from covenant_rules._engine.rules.lazy import LazyRules
from covenant_rules._engine.rules.rule import Origin, Rule
from covenant_rules._engine.rules.sector import API, LoadedSector, Sector, load_sector
from covenant_rules._engine.rules.sector_copies import copy_for_load

ENTRY_POINT_GROUP = "covenant_rules"
FINGERPRINTS = "fingerprints.json"
MAX_ERROR_LENGTH = 300


class PluginStatus(StrEnum):
    """Whether a plugin was loaded, or why not."""

    LOADED = "loaded"
    FAILED = "failed"
    INCOMPATIBLE = "incompatible"  # it speaks another API
    CONFLICTING = "conflicting"  # several packages claim the sector
    DISABLED = "disabled"  # not on the allow-list


@frozen(eq=False)
class Committed:
    """The *entries* of a plugin's `fingerprints.json`, as they were when it was imported; None if it is damaged."""

    entries: Mapping[str, Any] | None


@frozen
class Outcome:
    """The result of loading a plugin: its sector, or the reasons why there is none."""

    status: PluginStatus
    sector: LoadedSector | None = None
    reasons: tuple[Diagnostic, ...] = ()
    committed: Committed | None = field(default=None, eq=False, repr=False)


@frozen
class Plugin:
    """A plugin that supplies one sector.

    Its package is imported, and its rules are read and proved, when the outcome is first asked for: a
    covenant pays only for the sectors that it names. What a *quiet* plugin prints goes to stderr.
    """

    sector: str
    origin: Origin
    _read: Callable[[], Outcome] = field(eq=False, repr=False)
    quiet: bool = field(default=False, eq=False, repr=False)

    @classmethod
    def of(cls, sector: LoadedSector) -> Plugin:
        """Return the plugin of a sector that is loaded already."""
        return cls(sector.id, sector.origin, partial(Outcome, PluginStatus.LOADED, sector))

    @classmethod
    def refused(
        cls, sector: str, origin: Origin, status: PluginStatus, *reasons: Diagnostic
    ) -> Plugin:
        """Return a plugin that is not even to be imported."""
        return cls(sector, origin, partial(Outcome, status, reasons=reasons))

    @cached_property
    def outcome(self) -> Outcome:
        """The result of loading the plugin, which is imported on first use."""
        return self._run(self._read)

    @cached_property
    def proved(self) -> Outcome:
        """The result of loading with every rule traced and proved; faulty rules are left out and named in `reasons`."""
        sector = self.outcome.sector
        if sector is None or not isinstance(sector.editions, LazyRules):
            return self.outcome
        return self._run(partial(_sound_rules, sector))

    def for_new_load(self) -> Plugin:
        """Return a copy whose rules are read anew. The package is still imported only when it is needed."""
        return evolve(self, read=self._outcome_for_new_load)

    def _outcome_for_new_load(self) -> Outcome:
        sector = self.outcome.sector
        return (
            self.outcome if sector is None else evolve(self.outcome, sector=copy_for_load(sector))
        )

    def _run(self, work: Callable[[], Outcome]) -> Outcome:
        if not self.quiet:
            return work()
        with redirect_stdout(sys.stderr):
            return work()

    @property
    def status(self) -> PluginStatus:
        """Whether the plugin was loaded, or why not."""
        return self.outcome.status

    @property
    def reasons(self) -> tuple[Diagnostic, ...]:
        """Why it is not loaded."""
        return self.outcome.reasons

    @property
    def rules(self) -> int:
        """The number of its rules that were traced and proved without error."""
        return 0 if self.proved.sector is None else len(self.proved.sector.rules)


@frozen
class Claim:
    """An entry point, with the package that it belongs to."""

    name: str
    target: str  # the module, or `module:object`
    origin: Origin

    @classmethod
    def of(cls, point: EntryPoint) -> Claim:
        """Return the claim of an entry point; the metadata of its package may be broken."""
        try:
            package = point.dist
            origin = Origin(
                (package and package.name) or point.value, (package and package.version) or "?"
            )
        except Exception:  # noqa: BLE001  (any file of any package may be broken in any way)
            origin = Origin(point.value, "?")
        return cls(point.name, point.value, origin)

    def load(self) -> object:
        """Import what the entry point names."""
        return EntryPoint(self.name, self.target, ENTRY_POINT_GROUP).load()

    def plugin(self) -> Plugin:
        """Return the plugin that is imported when it is first needed."""
        return Plugin(self.name, self.origin, partial(_outcome, self))


def find_entry_points(group: str = ENTRY_POINT_GROUP) -> tuple[list[Claim], list[Plugin]]:
    """Return the entry points of *group* of all packages, and the packages whose metadata cannot be read.

    One package with broken metadata is named, if it speaks of the group, and hides no other package. The
    packages are looked through again when a folder of the path has changed, as it does when one is installed.
    """
    path_state = tuple((folder, _modified_time(folder)) for folder in sys.path)
    claims, broken = _scan_entry_points(group, path_state)
    return [*claims], [*broken]


def _modified_time(folder: str) -> int:
    try:
        return Path(folder).stat().st_mtime_ns
    except OSError:
        return 0


@lru_cache(maxsize=8)
def _scan_entry_points(
    group: str, _path_state: tuple[tuple[str, int], ...]
) -> tuple[tuple[Claim, ...], tuple[Plugin, ...]]:
    """Return the sorted claims of *group*, and the broken packages. *_path_state* only serves as the cache's key."""
    broken: list[Plugin] = []
    try:
        points = list(entry_points(group=group))
    except Exception:  # noqa: BLE001  (any file of any package may be broken in any way)
        points, broken = _scan_each_package(group)
    claims = {Claim.of(point) for point in points}  # a package may list an entry point twice
    return tuple(sorted(claims, key=lambda claim: (claim.name, claim.target))), tuple(broken)


def _scan_each_package(group: str) -> tuple[list[EntryPoint], list[Plugin]]:
    """Return the entry points of the readable packages, and a failed plugin for each broken one that may have some."""
    points: list[EntryPoint] = []
    broken: list[Plugin] = []
    seen: set[str] = set()
    for package in distributions():
        try:
            # Of several versions on the path the first one counts, however each spells its name.
            name = re.sub(r"[-_.]+", "-", package.name or "").lower()
            if name not in seen:
                points += package.entry_points.select(group=group)
            seen.add(name)
        except Exception as error:  # noqa: BLE001
            path = getattr(package, "_path", None)  # all that is known where a name cannot be read
            origin = Origin("?" if path is None else path.name, "?")
            if _may_mention_group(group, package):
                reason = plugin_load_error(origin, error)
                broken.append(Plugin.refused("?", origin, PluginStatus.FAILED, reason))
    return points, broken


def _may_mention_group(group: str, package: Distribution) -> bool:
    """Say whether the entry points of a package are, or may be, about *group*."""
    try:
        return group in (package.read_text("entry_points.txt") or "")
    except OSError, ValueError:  # ValueError: no UTF-8, so nobody knows
        return True


def plugin_load_error(origin: Origin, error: BaseException) -> Diagnostic:
    """Return the diagnostic for a package that raised *error* while it was loaded."""
    text = type(error).__name__
    with suppress(Exception):  # its text is made by code of the package, too
        text = f"{text}: {error}"
    place = _place_in_plugin(error)
    return diagnostic("P143", place, package=origin.package, error=text[:MAX_ERROR_LENGTH])


def _place_in_plugin(error: BaseException) -> Span | None:
    """Return the innermost place in a plugin's own package through which *error* passed.

    That package is the first in the traceback that is neither this library, nor pluggy, nor part of Python.
    """
    plugin_package = None
    place = None
    entry = error.__traceback__
    while entry is not None:
        package = str(entry.tb_frame.f_globals.get("__name__")).partition(".")[0]
        is_loader = package in ("covenant_rules", "pluggy") or package in sys.stdlib_module_names
        if plugin_package is None and not is_loader:
            plugin_package = package
        if package == plugin_package:
            place = instruction_place(entry.tb_frame.f_code, entry.tb_lasti)
        entry = entry.tb_next
    return place


class IncompatibleError(CovenantError):
    """The plugin was written for another version of the plugin API."""


def _outcome(claim: Claim) -> Outcome:
    """Load the plugin of *claim*, and turn whatever it raises into a status with reasons."""
    try:
        return _load(claim)
    except IncompatibleError as error:
        return Outcome(PluginStatus.INCOMPATIBLE, reasons=error.diagnostics)
    except CovenantError as error:
        # A problem without a place of its own gets the plugin's line that raised it.
        place = _place_in_plugin(error)
        reasons = (evolve(reason, span=reason.span or place) for reason in error.diagnostics)
        return Outcome(PluginStatus.FAILED, reasons=tuple(reasons))
    # Ctrl-C is meant for the caller.
    except KeyboardInterrupt:
        raise
    except BaseException as error:  # noqa: BLE001  (even an exit is the plugin's own fault, and named)
        return Outcome(PluginStatus.FAILED, reasons=(plugin_load_error(claim.origin, error),))


def _sound_rules(sector: LoadedSector) -> Outcome:
    """Read every edition of every rule, and return the sector without those that fail."""
    editions: dict[str, Rule] = {}
    reasons: list[Diagnostic] = []
    for name in sector.editions:
        try:
            editions[name] = sector.editions[name]
        except CovenantError as error:
            reasons += error.diagnostics
        except KeyboardInterrupt:
            raise
        except BaseException as error:  # noqa: BLE001  (as in `_outcome`)
            reasons.append(plugin_load_error(sector.origin, error))
    # An earlier edition never stands in for a faulty one, so the whole rule is left out.
    faulty = {name.partition("@")[0] for name in sector.editions if name not in editions}
    rules = {name: sector.rules[name] for name in sector.rules if name not in faulty}
    sound = evolve(sector, rules=FrozenDict(rules), editions=FrozenDict(editions))
    return Outcome(PluginStatus.FAILED if reasons else PluginStatus.LOADED, sound, tuple(reasons))


def _load(claim: Claim) -> Outcome:
    """Import a plugin, call its hook, read and prove its sector.

    Raises:
        IncompatibleError: it speaks another API.
        CovenantError: it returns no sector, or one that is wrong.
    """
    package = claim.origin.package
    sector = call_plugin_hook(claim)
    if isinstance(sector, list) and not sector:  # pluggy's answer where no hook gave one
        raise CovenantError(diagnostic("P144", package=package, hook="covenant_rules_sector"))
    if not isinstance(sector, Sector):
        raise CovenantError(diagnostic("P144", package=package, found=type(sector).__name__))
    if sector.api != API:
        raise IncompatibleError(diagnostic("P145", package=package, api=sector.api, engine=API))
    # Covenants find a sector by its entry point's name, before anything is imported.
    if sector.id != claim.name:
        raise CovenantError(diagnostic("P146", package=package, sector=sector.id, entry=claim.name))
    loaded = copy_for_load(_load_sector_once(sector, claim.origin, lazy=sector.lazy))
    return Outcome(PluginStatus.LOADED, loaded, committed=_committed(sector, claim.target))


@lru_cache(maxsize=100)
def _committed(_sector: Sector, target: str) -> Committed | None:
    """Return the fingerprints beside the module of the entry point *target*; None if that has no file.

    *_sector* only serves as the cache's key. The file is read once for each imported sector, since an upgrade may
    replace it while the process still runs the old code.
    """
    module = sys.modules.get(target.partition(":")[0])
    source = getattr(module, "__file__", None)
    if not source:
        return None
    return Committed(read_fingerprints(Path(source).with_name(FINGERPRINTS)))


def read_fingerprints(file: Path) -> dict[str, Any] | None:
    """Return the entries of a `fingerprints.json`. They are empty if it is absent, and None if it is damaged."""
    try:
        if not file.is_file():
            return {}
        return dict(json.loads(file.read_bytes()))
    except OSError, TypeError, ValueError:
        return None


_load_sector_once = lru_cache(maxsize=100)(load_sector)


def call_plugin_hook(claim: Claim) -> object:
    """Import one plugin and return its hook's answer; a list if there are none or several."""
    answers = sectors_of(claim.load(), claim.name)
    return answers[0] if len(answers) == 1 else answers
