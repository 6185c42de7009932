"""The pages that are made from the library itself: the diagnostics, and each rule, rule form and command.

They are written anew whenever the documentation is built, so they cannot grow old.
"""
# ruff: noqa: INP001  (read by the configuration beside it, no package)

from __future__ import annotations

import contextlib
import io
import os
import re
from collections.abc import Iterable, Iterator, Mapping
from itertools import groupby
from pathlib import Path
from tempfile import TemporaryDirectory

import corrections_page
import key_tables
import yaml
from tests.support.diagnostic_cases import CASES

import covenant_rules as cr
from covenant_rules._common.diagnostics import Diagnostic, catalogue, render
from covenant_rules._common.language import Language, say
from covenant_rules._engine.rules.ready import Ready
from covenant_rules._engine.rules.rule import Rule
from covenant_rules._load.loader import check
from covenant_rules._office.cli import run
from covenant_rules._office.cli.app import COMMANDS, application
from covenant_rules._office.cli.rule_examples import RuleExample, examples_of
from covenant_rules._office.cli.rules import formula_lines, ready_lines

ROOT = Path(__file__).parents[1]
FORMS = ROOT / "specs" / "rule-forms"
LANGUAGES: tuple[Language, ...] = ("vi", "en")
LANGUAGE_NAMES = {"vi": "Tiếng Việt", "en": "English"}


def write(folder: Path) -> None:
    """Write every page into *folder*, and a list for each kind."""
    registry = cr.Registry.discover()
    sectors = registry.sectors.values()
    tables = {
        "rules": [_titles_table(sector.title, sector.rules) for sector in sectors],
        "ready": [_titles_table(sector.title, sector.ready) for sector in sectors],
    }
    for kind, (title, pages) in {
        "diagnostics": ("Thông báo / Diagnostics", dict(diagnostics())),
        "forms": ("Dạng quy tắc / Rule forms", dict(forms())),
        "rules": ("Quy tắc / Rules", dict(rules(registry))),
        "ready": ("Tiêu chí mẫu / Ready criteria", dict(ready(registry))),
        "commands": ("Lệnh / Commands", dict(commands())),
        "keys": ("Khóa / Keys", {language: key_tables.page(language) for language in LANGUAGES}),
    }.items():
        _replace(folder / kind, pages)
        links = [f"- [{name}]({name}.md)" for name in pages]
        names = "\n".join(tables.get(kind, links))
        text = f"# {title}\n\n{names}\n"
        (folder / kind / "index.md").write_text(text, encoding="utf-8")
    (folder / "corrections.md").write_text(corrections_page.page(), encoding="utf-8")


def _titles_table(sector: cr.Text, entries: Mapping[str, Rule | Ready]) -> str:
    """Return a sector's section of a list, or nothing if it has no entries."""
    if not entries:
        return ""
    lines = [f"## {sector.vi} / {sector.en}\n", "| mã / id | tên / title |", "|---|---|"]
    for name, entry in entries.items():
        lines.append(f"| [`{name}`]({name}.md) | {entry.title.vi}<br>{entry.title.en} |")
    return "\n".join(lines) + "\n"


def _replace(folder: Path, pages: Mapping[str, str]) -> None:
    folder.mkdir(parents=True, exist_ok=True)
    for old in folder.glob("*.md"):
        if old.stem not in pages:
            old.unlink()
    for name, text in pages.items():
        # Hundreds of pages in the side bar of every page would help nobody, and take minutes.
        (folder / f"{name}.md").write_text(f"---\norphan: true\n---\n\n{text}", encoding="utf-8")


def fenced(text: str, language: str = "text") -> str:
    """Return *text* as a fenced block that nothing inside can end."""
    return f"~~~~~{language}\n{text.rstrip()}\n~~~~~\n"


def diagnostics() -> Iterator[tuple[str, str]]:
    """Yield a page for each hundred of codes, errors and warnings together."""
    core = cr.Registry.of()
    by_number = sorted(catalogue(), key=lambda code: code[1:])
    for hundred, codes in groupby(by_number, key=lambda code: code[1]):
        name = f"{hundred}00-{hundred}99"
        sections = [_diagnostic_section(code, core) for code in codes]
        yield name, "\n".join([f"# {name}\n", *sections])


def _diagnostic_section(code: str, registry: cr.Registry) -> str:
    """Return the message of a code, its fix, and an example as it is printed."""
    entry = catalogue()[code]
    parts = [
        f"## {code}\n",
        f"{entry.message.vi[:1].upper()}{entry.message.vi[1:]}.\n",
        f"**Cách sửa:** {entry.help.vi}.\n",
        f"{entry.message.en[:1].upper()}{entry.message.en[1:]}.\n",
        f"**Fix:** {entry.help.en}.\n",
    ]
    examples = [case for name, case in CASES.items() if name.startswith(f"{code}-")]
    if examples:
        with TemporaryDirectory() as scratch:
            folder = examples[0].write(Path(scratch))
            problems = check(folder, registry=registry)
        parts += [fenced(_rendered(problems, folder, language)) for language in LANGUAGES]
    return "\n".join(parts)


def _rendered(found: Iterable[Diagnostic], folder: Path, language: Language) -> str:
    return "\n\n".join(render(one, language) for one in found).replace(f"{folder}/", "")


def forms() -> Iterator[tuple[str, str]]:
    """Yield a page for each rule form: what it means, its whole sheet, and an account, in both languages."""
    for folder in sorted(FORMS.iterdir()):
        name = f"R{int(folder.name[1:])}"
        about = yaml.safe_load((folder / "about.yaml").read_text(encoding="utf-8"))
        standings = cr.score(cr.load(folder))
        title = standings.covenant.title
        account = standings[about["case"]].ledger
        sheet = (folder / "covenant.yaml").read_text(encoding="utf-8")
        parts = [
            f"# {name}. {title.vi} / {title.en}\n",
            *(f"{about[language]}\n" for language in LANGUAGES),
            "## covenant.yaml\n",
            fenced(sheet, "yaml"),
            f"## {about['case']}\n",
            *(fenced(account.text(language)) for language in LANGUAGES),
        ]
        yield name, "\n".join(parts)


def rules(registry: cr.Registry) -> Iterator[tuple[str, str]]:
    """Yield a page for each installed rule: any example, its author's description, and last its formula."""
    examples = examples_of(registry.rules)
    for rule in registry.rules.values():
        parts = [f"# {rule.id}\n", f"{rule.title.vi} / {rule.title.en}\n"]
        if rule.id in examples:
            parts += [_example_section(examples[rule.id], language) for language in LANGUAGES]
        # A description names the rule forms that use the rule, such as R5.
        parts.append(re.sub(r"\bR\d+\b", r"[\g<0>](../forms/\g<0>.md)", rule.doc) + "\n")
        parts.append("## Tham số và công thức / Parameters and formula\n")
        parts += [fenced("\n".join(formula_lines(rule, language))) for language in LANGUAGES]
        yield rule.id, "\n".join(parts)


def _example_section(example: RuleExample, language: Language) -> str:
    paragraphs = [
        f"## {LANGUAGE_NAMES[language]}",
        fenced("\n".join(example.yaml(language)), "yaml"),
        say("examples.says", language),
        "> " + "<br>".join(example.words(language)),
        say("examples.results", language),
        "\n".join(f"- {case.text(language)}" for case in example.cases),
    ]
    return "\n\n".join(paragraphs) + "\n"


def ready(registry: cr.Registry) -> Iterator[tuple[str, str]]:
    """Yield a page for each ready criterion, condition, quota and scorecard, as the terminal shows it."""
    for sector in registry.sectors.values():
        for name, definition in sector.ready.items():
            parts = [f"# {name}\n"]
            for language in LANGUAGES:
                parts.append(f"## {definition.title.in_(language)}\n")
                parts.append(fenced("\n".join(ready_lines(definition, language, registry))))
            yield name, "\n".join(parts)


def commands() -> Iterator[tuple[str, str]]:
    """Yield a page for each command: its help in both languages, as `--help` prints it."""
    for words_ in _commands():
        told = "\n".join(fenced(_help(words_, language)) for language in LANGUAGES)
        yield "-".join(words_), f"# covenant-rules {' '.join(words_)}\n\n{told}"


def _commands() -> Iterator[tuple[str, ...]]:
    app = application("en")
    for name in COMMANDS:
        yield (name,)
        yield from ((name, other) for other in app[name] if not other.startswith("-"))


def _help(words_: tuple[str, ...], language: Language) -> str:
    printed = io.StringIO()
    before = os.environ.get("COLUMNS")
    os.environ["COLUMNS"] = "80"
    try:
        with contextlib.redirect_stdout(printed):
            run([*words_, "--help", "--lang", language])
    finally:
        os.environ.pop("COLUMNS")
        if before is not None:
            os.environ["COLUMNS"] = before
    return printed.getvalue()
