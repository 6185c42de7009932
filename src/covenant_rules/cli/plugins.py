"""`covenant-rules plugins`: what is installed, what it supplies, whether it keeps the laws; and a new one."""

from __future__ import annotations

import subprocess
import sys
from importlib.resources import files
from pathlib import Path
from string import Template
from typing import Annotated, Any

from cyclopts import App, Parameter

from covenant_rules.cli.blocs import installed_rules
from covenant_rules.cli.options import Lang
from covenant_rules.cli.rules import ready_lines, rule_lines
from covenant_rules.cli.screen import CLEAN, ERRORS, fitted, language_of, output, write
from covenant_rules.formula.words import describe_formula
from covenant_rules.output.atomic_write import make_folder
from covenant_rules.output.data.standings import json_document, to_plain_data
from covenant_rules.rules.loading import PluginStatus, find_entry_points
from covenant_rules.rules.rule import Rule
from covenant_rules.rules.sector import API, IDENTIFIER, LoadedSector
from covenant_rules.text.diagnostics import (
    CovenantError,
    Diagnostic,
    PluginError,
    diagnostic,
    did_you_mean,
    install_extra_advice,
    render,
)
from covenant_rules.text.language import Language, Text, say, word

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
    found, language = installed_rules(strict=False).plugins, language_of(lang)
    if as_json:
        _print_json(
            [
                {
                    "sector": plugin.sector,
                    "package": plugin.origin.package,
                    "version": plugin.origin.version,
                    "api": API,
                    "rules": plugin.rules,
                    "status": plugin.proved.status,
                    "reasons": [
                        {**to_plain_data(Text.each(why.message)), "code": why.code}
                        for why in plugin.proved.reasons
                    ],
                }
                for plugin in found
            ]
        )
        return CLEAN
    from covenant_rules.output.terminal.printing import print_lines, print_table  # noqa: PLC0415  (only readers wait for it)

    keys = ("sector", "package", "version", "rules", "status")
    heads = [word(f"commands.head_{key}") for key in keys]
    rows = []
    for plugin in found:
        rules = "–" if plugin.proved.sector is None else str(plugin.rules)
        origin = plugin.origin
        status = str(plugin.proved.status)
        rows.append([plugin.sector, origin.package, origin.version, rules, status])
    print_table(output(), language, heads, rows)
    for plugin in found:
        for why in plugin.proved.reasons:
            told = f"{plugin.sector}: {why.code} {why.message(language)}"
            print_lines(output(), language, Text.same(told))
    return CLEAN


@plugins.command(name="show")
def show_command(name: str, *, as_json: Json = False, lang: Lang = None) -> int:
    """Show the rules, measures and profiles of a sector, with formulas and fingerprints.

    Example: covenant-rules plugins show core
    """
    registry, language = installed_rules(strict=False), language_of(lang)
    failed = [why for p in registry.plugins if p.sector == name for why in p.proved.reasons]
    sector = registry.sector(name)
    if failed or sector is None:
        known = [plugin.sector for plugin in registry.plugins]
        near = did_you_mean(name, known)
        missing = diagnostic("P151", sector=name, sectors=", ".join(known), suggestion=near)
        raise PluginError(failed or [missing])
    if as_json:
        _print_json(
            {
                "sector": sector.id,
                "package": sector.origin.package,
                "version": sector.origin.version,
                "rules": [_rule_data(rule) for rule in sector.rules.values()],
                "measures": {m.id: m.title for m in sector.measures.values()},
                "profiles": {p.id: len(p.slots) for p in sector.profiles.values()},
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
        )
    else:
        write(fitted("\n".join(_sector_lines(sector, language)).rstrip() + "\n"))
    return CLEAN


def _rule_data(rule: Rule) -> dict[str, Any]:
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
    origin, title = sector.origin, sector.title.in_(language)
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
    name: str, *, commit: bool = False, as_json: Json = False, lang: Lang = None
) -> int:
    """Run the conformance kit on a sector, without pytest.

    Example: covenant-rules plugins check police

    Parameters
    ----------
    commit
        First accept the definitions as they are: write their fingerprints beside the module.
    """
    try:
        from covenant_rules.testing import kit  # noqa: PLC0415  (an extra)
        from covenant_rules.testing.subject import ConformanceFailure, subject  # noqa: PLC0415
    except ModuleNotFoundError as error:
        raise PluginError(diagnostic("P153", advice=install_extra_advice("testing"))) from error
    here, language = str(Path.cwd()), language_of(lang)
    if (
        here not in sys.path
    ):  # a plugin that is being written is found in its own folder, as by pytest
        sys.path.insert(0, here)
    overwritten = []
    try:
        if commit:
            overwritten = kit.commit(subject(name))
        found = kit.run_conformance_checks(name)
    except ConformanceFailure as error:
        if isinstance(error.__cause__, CovenantError):  # told with its places, not retold in a line
            raise PluginError(error.__cause__.diagnostics) from error
        reasons = [diagnostic("P152", reason=line[:500]) for line in str(error).splitlines()]
        raise PluginError(reasons) from error
    warnings = _rule_warnings(found.subject.sector)
    if as_json:
        outcomes = [
            {"check": o.check.code, "rule": o.rule.id, "verdict": o.verdict, "message": o.message}
            for o in found.outcomes
        ]
        warned = [{"rule": rule, **warning.to_dict()} for warning, rule in warnings.items()]
        told = {"sector": name, "passed": found.passed, "closing": found.closing()}
        _print_json(told | {"outcomes": outcomes, "overwritten": overwritten, "warnings": warned})
    else:
        for definition in overwritten:
            write(say("ready.overwritten", language, definition) + "\n")
        failures = " ".join(outcome.message for outcome in found.outcomes if outcome.is_bad)
        for warning in warnings:
            if warning.message("en") not in failures:  # some warnings fail a check
                write(render(warning, language) + "\n\n")
        for one in found.outcomes:
            if one.is_bad:
                title = one.check.title.in_(language)
                write(f"{one.name} ({title}): {one.message or one.verdict}\n")
        write(found.closing(language) + "\n")
    return CLEAN if found.passed else ERRORS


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
    claims, broken = find_entry_points()
    plugin = next((p for p in installed_rules(strict=False).plugins if p.sector == name), None)
    reasons = [
        why for one in (broken if plugin is None else [plugin]) for why in one.proved.reasons
    ]
    found: dict[str, Any] = {
        "sector": name,
        "python": sys.executable,
        "environment": sys.prefix,
        "entry_points": [
            f"{claim.name} = {claim.target}" for claim in claims if claim.name == name
        ],
        "package": None if plugin is None else plugin.origin.package,
        "version": None if plugin is None else plugin.origin.version,
        "status": "not installed" if plugin is None else str(plugin.proved.status),
        "engine_api": API,
        "reasons": [why.message(language) for why in reasons],
        "did_you_mean": None,
        "places": [f"{why.span.file}:{why.span.within}" for why in reasons if why.span],
    }
    if plugin is None:
        found["did_you_mean"] = did_you_mean(name, [claim.name for claim in claims])
    if as_json:
        _print_json(found)
    else:
        for key, value in found.items():
            shown = "; ".join(value) if isinstance(value, list) else value
            write(f"{key}: {'—' if shown in (None, '') else shown}\n")
    return CLEAN if plugin is not None and plugin.proved.status is PluginStatus.LOADED else ERRORS


@plugins.command(name="new")
def new_command(name: str, *, into: Path = Path(), as_json: Json = False, lang: Lang = None) -> int:
    """Create a plugin package with an example rule and tests.

    Example: covenant-rules plugins new tourism
    """
    folder, language = scaffold(name, into), language_of(lang)
    command = [sys.executable, "-m", "covenant_rules", "plugins", "check", name, "--commit"]
    done = subprocess.run(  # noqa: S603  (our own command, in a process that has not met the module)
        [*command, "--lang", "en" if as_json else language],
        cwd=folder,
        capture_output=True,
        text=True,
        check=False,
    )
    closing = (done.stdout or done.stderr).strip()
    if as_json:
        _print_json({"folder": str(folder), "kit": closing, "passed": done.returncode == 0})
    else:
        write(f"{say('commands.written', language, folder)}\n{closing}\n")
    return done.returncode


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
        raise CovenantError(diagnostic("P101", name=name))
    folder = parent / f"covenant-rules-{name.replace('_', '-')}"
    make_folder(parent)
    if folder.exists():
        raise CovenantError(diagnostic("P150", folder=folder))
    words = {"name": name, "dist": folder.name, "title": name.replace("_", " ").capitalize()}
    for source, target in TEMPLATES.items():
        template = files("covenant_rules.cli").joinpath("templates", f"{source}.tmpl")
        path = folder / Template(target).substitute(words)
        path.parent.mkdir(parents=True, exist_ok=True)
        text = Template(template.read_text(encoding="utf-8")).substitute(words)
        path.write_text(text, encoding="utf-8")
    return folder
