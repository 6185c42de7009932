"""`covenant-rules plugins`: lists, shows, checks and diagnoses the installed sectors, and creates a new one.

A plugin's `proved` is the outcome of loading it and checking all its rules: a `status`, the `sector` if it loaded,
and the `reasons` (diagnostics) for whatever did not. The *conformance kit* is the set of tests that every sector
must pass. A *fingerprint* is the hash of a rule or ready definition, which shows when it changes.
"""

from __future__ import annotations

import subprocess
import sys
from importlib.resources import files
from pathlib import Path
from string import Template
from typing import Annotated, Any

from cyclopts import App, Parameter

from covenant_rules._common.atomic_write import make_folder
from covenant_rules._common.diagnostics import (
    CovenantError,
    Diagnostic,
    PluginError,
    diagnostic,
    did_you_mean,
    install_extra_advice,
    render,
    unknown_name_diagnostic,
)
from covenant_rules._common.language import Language, Text, say, word
from covenant_rules._engine.formula.words import describe_formula
from covenant_rules._engine.rules.loading import Plugin, PluginStatus, find_entry_points
from covenant_rules._engine.rules.rule import Rule
from covenant_rules._engine.rules.sector import API, IDENTIFIER, LoadedSector
from covenant_rules._explain.results.data import json_document, to_plain_data
from covenant_rules._office.cli.blocs import installed_rules
from covenant_rules._office.cli.options import Lang
from covenant_rules._office.cli.rules import ready_lines, rule_lines
from covenant_rules._office.cli.screen import CLEAN, ERRORS, fitted, language_of, output, write
lazy from covenant_rules._office.terminal.printing import print_lines, print_table
lazy from covenant_rules._testing.kit import Conformance

INVALID_ID = "P101"
FOLDER_EXISTS = "P150"
UNKNOWN_SECTOR = "P151"
KIT_FAILS = "P152"
KIT_NOT_INSTALLED = "P153"

plugins = App(
    name="plugins",
    help="Sector plugins: list, show, check, doctor, new.",
    group_commands="Commands",  # not the panel that it stands in
    result_action="return_value",
)

Json = Annotated[bool, Parameter(name="--json", negative="", help="One JSON document.")]


def _print_json(data: object) -> None:
    write(json_document(to_plain_data(data)))


@plugins.default
@plugins.command(name="list")
def list_command(*, as_json: Json = False, lang: Lang = None) -> int:
    """List every sector, loaded or not, with the reason.

    Example: covenant-rules plugins list
    """
    installed = installed_rules(strict=False).plugins
    language = language_of(lang)
    if as_json:
        _print_json([_plugin_data(plugin) for plugin in installed])
        return CLEAN
    keys = ("sector", "package", "version", "rules", "status")
    heads = [word(f"commands.head_{key}") for key in keys]
    rows = []
    for plugin in installed:
        # `proved` loads the plugin and checks its rules. One that does not load has no count.
        rules = "–" if plugin.proved.sector is None else str(plugin.rules)
        origin = plugin.origin
        status = str(plugin.proved.status)
        rows.append([plugin.sector, origin.package, origin.version, rules, status])
    print_table(output(), language, heads, rows)
    for plugin in installed:
        for reason in plugin.proved.reasons:
            line = f"{plugin.sector}: {reason.code} {reason.message(language)}"
            print_lines(output(), language, Text.same(line))
    return CLEAN


def _plugin_data(plugin: Plugin) -> dict[str, Any]:
    """Return a plugin's entry in the JSON of `plugins list`; its reasons are in both languages."""
    return {
        "sector": plugin.sector,
        "package": plugin.origin.package,
        "version": plugin.origin.version,
        "api": API,
        "rules": plugin.rules,
        "status": plugin.proved.status,
        "reasons": [
            {**to_plain_data(Text.each(reason.message)), "code": reason.code}
            for reason in plugin.proved.reasons
        ],
    }


@plugins.command(name="show")
def show_command(name: str, *, as_json: Json = False, lang: Lang = None) -> int:
    """Show the rules, measures and profiles of a sector, with formulas and fingerprints.

    Example: covenant-rules plugins show core
    """
    registry = installed_rules(strict=False)
    language = language_of(lang)
    # A sector that is installed but broken is reported with its reasons, and not as unknown.
    faults = [
        reason
        for plugin in registry.plugins
        if plugin.sector == name
        for reason in plugin.proved.reasons
    ]
    sector = registry.sector(name)
    if faults:
        raise PluginError(faults)
    if sector is None:
        known = [plugin.sector for plugin in registry.plugins]
        raise PluginError(unknown_name_diagnostic(UNKNOWN_SECTOR, None, sector=name, sectors=known))
    if as_json:
        _print_json(_sector_data(sector))
    else:
        write(fitted("\n".join(_sector_lines(sector, language)).rstrip() + "\n"))
    return CLEAN


def _sector_data(sector: LoadedSector) -> dict[str, Any]:
    """Return the JSON of `plugins show`."""
    return {
        "sector": sector.id,
        "package": sector.origin.package,
        "version": sector.origin.version,
        "rules": [_rule_data(rule) for rule in sector.rules.values()],
        "measures": {measure.id: measure.title for measure in sector.measures.values()},
        "profiles": {profile.id: len(profile.slots) for profile in sector.profiles.values()},
        "ready": {
            ready.id: {
                "kind": ready.kind,
                "title": ready.title,
                "source": ready.source.text,
                "settings": ready.settings,
            }
            for ready in sector.ready.values()
        },
    }


def _rule_data(rule: Rule) -> dict[str, Any]:
    """Return a rule's entry in the JSON of `plugins show`."""
    formulas = rule.reading.formulas.values()
    return {
        "id": rule.id,
        "edition": rule.edition,
        "title": rule.title,
        "evidence": {p.name: [p.quantity.unit, p.quantity.range_text.en] for p in rule.evidence},
        "settings": {p.name: p.choices or p.quantity.unit for p in rule.settings},
        "better": rule.better,
        "formula": {
            "vi": [describe_formula(formula, "vi") for formula in formulas],
            "en": [describe_formula(formula, "en") for formula in formulas],
        },
        "fingerprint": rule.fingerprint,
        "doc": rule.doc,
    }


def _sector_lines(sector: LoadedSector, language: Language) -> list[str]:
    """Return the text of `plugins show`: a heading, the rules, the ready definitions, the measures and the profiles."""
    origin = sector.origin
    title = sector.title.in_(language)
    lines = [f"{sector.id} {origin.version} ({origin.package}): {title}"]
    for rule in sector.rules.values():
        lines += ["", *rule_lines(rule, language)]
    for ready in sector.ready.values():
        lines += ["", *ready_lines(ready, language)]
    lines += ["", *(f"{m.id}: {m.title.in_(language)}" for m in sector.measures.values())]
    for profile in sector.profiles.values():
        lines.append(f"profile {profile.id}: {profile.title.in_(language)} ({len(profile.slots)})")
    return lines


@plugins.command(name="check")
def check_command(
    name: str,
    *,
    commit: bool = False,
    undirected: Annotated[tuple[str, ...], Parameter(negative="", show_default=False)] = (),
    as_json: Json = False,
    lang: Lang = None,
) -> int:
    """Run the conformance kit on a sector, without pytest.

    Example: covenant-rules plugins check police

    Parameters
    ----------
    commit
        First accept the definitions as they are: write their fingerprints beside the module.
    undirected
        A figure in which a loss is meant, as SECTOR.RULE.FIGURE. Repeat it for several.
    """
    try:
        from covenant_rules._testing import kit  # noqa: PLC0415  (an extra)
        from covenant_rules._testing.subject import ConformanceFailure, subject  # noqa: PLC0415
    except ModuleNotFoundError as error:
        raise PluginError(
            diagnostic(KIT_NOT_INSTALLED, advice=install_extra_advice("testing"))
        ) from error
    working_folder = str(Path.cwd())
    language = language_of(lang)
    # A plugin that is being written is found in its own folder, as by pytest.
    if working_folder not in sys.path:
        sys.path.insert(0, working_folder)
    # The definitions whose stored fingerprints `--commit` replaced: those that we had misread, and changed ones.
    corrected = {}
    overwritten = []
    try:
        if commit:
            corrected = kit.corrected_rules(subject(name))
            overwritten = kit.commit(subject(name))
        report = kit.run_conformance_checks(name, undirected=undirected)
    except ConformanceFailure as error:
        if isinstance(error.__cause__, CovenantError):  # its own diagnostics point at their places
            raise PluginError(error.__cause__.diagnostics) from error
        # The kit's message has a line for each reason.
        reasons = [diagnostic(KIT_FAILS, reason=line[:500]) for line in str(error).splitlines()]
        raise PluginError(reasons) from error
    if as_json:
        _print_json(_report_data(name, report, [*corrected, *overwritten]))
    else:
        for rule, correction in corrected.items():
            write(say("ready.corrected", language, rule, correction) + "\n")
        _print_report(report, overwritten, language)
    return CLEAN if report.passed else ERRORS


def _report_data(name: str, report: Conformance, overwritten: list[str]) -> dict[str, Any]:
    """Return the JSON of `plugins check` for the sector *name*."""
    warnings = _rule_warnings(report.tested.sector)
    return {
        "sector": name,
        "passed": report.passed,
        "closing": report.closing(),
        "outcomes": [
            {
                "check": outcome.check.code,
                "rule": outcome.rule.id,
                "verdict": outcome.verdict,
                "message": outcome.message,
            }
            for outcome in report.outcomes
        ],
        "overwritten": overwritten,
        "warnings": [{"rule": rule, **warning.to_dict()} for warning, rule in warnings.items()],
    }


def _print_report(report: Conformance, overwritten: list[str], language: Language) -> None:
    """Print the definitions whose fingerprints were *overwritten*, the warnings, the failures and the outcome."""
    warnings = _rule_warnings(report.tested.sector)
    for definition in overwritten:
        write(say("ready.overwritten", language, definition) + "\n")
    failures = [outcome for outcome in report.outcomes if outcome.is_bad]
    failure_text = " ".join(failure.message for failure in failures)
    for warning in warnings:
        if warning.message("en") not in failure_text:  # else a failed check quotes it below
            write(render(warning, language) + "\n\n")
    for failure in failures:
        title = failure.check.title.in_(language)
        write(f"{failure.name} ({title}): {failure.message or failure.verdict}\n")
    write(report.closing(language) + "\n")


def _rule_warnings(sector: LoadedSector) -> dict[Diagnostic, str]:
    """Return the warnings of the sector's rules in all editions, each with the id of its rule."""
    rules = (*sector.rules.values(), *sector.editions.values())
    return {warning: rule.id for rule in rules for warning in rule.reading.warnings}


@plugins.command(name="doctor")
def doctor_command(name: str, *, as_json: Json = False, lang: Lang = None) -> int:
    """Show why a sector does or does not load: environment, package, entry point, import, API.

    Example: covenant-rules plugins doctor police
    """
    language = language_of(lang)
    entry_points, broken_packages = find_entry_points()
    installed = installed_rules(strict=False).plugins
    plugin = next((candidate for candidate in installed if candidate.sector == name), None)
    # If no plugin has that name, it may be in one of the packages whose entry points cannot be read.
    suspects = broken_packages if plugin is None else [plugin]
    reasons = [reason for suspect in suspects for reason in suspect.proved.reasons]
    diagnosis: dict[str, Any] = {
        "sector": name,
        "python": sys.executable,
        "environment": sys.prefix,
        "entry_points": [
            f"{entry.name} = {entry.target}" for entry in entry_points if entry.name == name
        ],
        "package": None if plugin is None else plugin.origin.package,
        "version": None if plugin is None else plugin.origin.version,
        "status": "not installed" if plugin is None else str(plugin.proved.status),
        "engine_api": API,
        "reasons": [reason.message(language) for reason in reasons],
        "did_you_mean": None,
        "places": [f"{reason.span.file}:{reason.span.within}" for reason in reasons if reason.span],
    }
    if plugin is None:
        diagnosis["did_you_mean"] = did_you_mean(name, [entry.name for entry in entry_points])
    if as_json:
        _print_json(diagnosis)
    else:
        for key, value in diagnosis.items():
            text = "; ".join(value) if isinstance(value, list) else value
            write(f"{key}: {'—' if text in (None, '') else text}\n")
    return CLEAN if plugin is not None and plugin.proved.status is PluginStatus.LOADED else ERRORS


@plugins.command(name="new")
def new_command(name: str, *, into: Path = Path(), as_json: Json = False, lang: Lang = None) -> int:
    """Create a plugin package with an example rule and tests.

    Example: covenant-rules plugins new tourism
    """
    folder = scaffold(name, into)
    language = language_of(lang)
    # The first check stores the fingerprints, and shows that the new package passes.
    command = [sys.executable, "-m", "covenant_rules", "plugins", "check", name, "--commit"]
    check = subprocess.run(  # noqa: S603  (our own command, in a process that has not met the module)
        [*command, "--lang", "en" if as_json else language],
        cwd=folder,
        capture_output=True,
        encoding="utf-8",
        check=False,
    )
    kit_output = (check.stdout or check.stderr).strip()
    if as_json:
        _print_json({"folder": str(folder), "kit": kit_output, "passed": check.returncode == 0})
    else:
        write(f"{say('commands.written', language, folder)}\n{kit_output}\n")
    return check.returncode


# The templates of a new plugin, and where each goes.
TEMPLATES = {
    "pyproject.toml": "pyproject.toml",
    "README.md": "README.md",
    "gitignore": ".gitignore",
    "module.py": "covenant_rules_$name/__init__.py",
    "py.typed": "covenant_rules_$name/py.typed",
    "test_conformance.py": "tests/test_conformance.py",
    "cases.yaml": "cases/visits.yaml",
}


def scaffold(name: str, parent: Path) -> Path:
    """Write the package `covenant-rules-NAME` into *parent* and return its folder.

    Raises:
        CovenantError: *name* is no plain id (P101), is taken by the engine, or the folder exists (P150).
        WriteError: *parent* cannot be made.
    """
    if not IDENTIFIER.fullmatch(name) or name == "core":
        raise CovenantError(diagnostic(INVALID_ID, name=name))
    folder = parent / f"covenant-rules-{name.replace('_', '-')}"
    make_folder(parent)
    if folder.exists():
        raise CovenantError(diagnostic(FOLDER_EXISTS, folder=folder))
    words = {"name": name, "dist": folder.name, "title": name.replace("_", " ").capitalize()}
    for source, target in TEMPLATES.items():
        template = files("covenant_rules._office.cli").joinpath("templates", f"{source}.tmpl")
        path = folder / Template(target).substitute(words)
        path.parent.mkdir(parents=True, exist_ok=True)
        text = Template(template.read_text(encoding="utf-8")).substitute(words)
        path.write_text(text, encoding="utf-8")
    return folder
