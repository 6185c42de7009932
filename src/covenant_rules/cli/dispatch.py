"""Runs the command that a command line names: through the parser (cyclopts), or by a shortcut for the usual ones."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any

from covenant_rules.cli.progress import progress_bars
from covenant_rules.cli.screen import asked_language
from covenant_rules.text.frozen import FrozenDict
from covenant_rules.text.warning_log import muted

# For each option its type, or its choices.
Options = Mapping[str, Callable[[str], object] | tuple[str, ...]]
LANGUAGES = ("vi", "en")
CHECK_OPTIONS: Options = FrozenDict(lang=LANGUAGES, format=("text", "json"))
SCORE_OPTIONS: Options = FrozenDict(
    lang=LANGUAGES,
    format=("table", "json", "csv"),
    stage=str,
    period=str,
    reports=Path,
    registrations=Path,
    out=Path,
)


def dispatch(arguments: Sequence[str]) -> int:
    """Run the command that *arguments* name and return its exit code.

    `score` and `check` are run after every edit, and loading the parser would add a tenth to their time. So it
    gets their command lines only where these are unusual or wrong.
    """
    with progress_bars(asked_language(arguments)):
        match arguments:
            case ["score", *words] if parsed := parse_usual(words, SCORE_OPTIONS):
                from covenant_rules.cli.score import score_command  # noqa: PLC0415

                folder, options = parsed
                return score_command(folder, **options)
            case ["check", *words] if parsed := parse_usual(words, CHECK_OPTIONS):
                from covenant_rules.cli.check import check_command  # noqa: PLC0415

                folder, options = parsed
                return check_command(folder, **options)
            case _:
                from covenant_rules.cli.app import call  # noqa: PLC0415

                # These commands use the public calls, and show the warnings themselves.
                with muted():
                    return call(arguments)


def parse_usual(words: Sequence[str], known: Options) -> tuple[Path, dict[str, Any]] | None:
    """Parse a simple command line without the parser, which is slow to load: return its one path and its options.

    For anything else, such as an unknown, invalid or repeated option, return None, so that the parser deals with it.
    *known* has for each option its type, or the tuple of its choices.

    >>> parse_usual(["khoi-1", "--lang", "en", "--format=json"], CHECK_OPTIONS)[1]
    {'lang': 'en', 'format': 'json'}
    """
    paths = []
    options: dict[str, Any] = {}
    remaining = iter(words)
    for word in remaining:
        if not word.startswith("-"):
            paths.append(Path(word))
            continue
        name, equals, value = word.removeprefix("--").partition("=")
        if not equals:
            value = next(remaining, "")
        # The parser reads "none" and "null" as no value, so those are left to it.
        if name in options or value.startswith("-") or value.lower() in ("", "none", "null"):
            return None
        type_or_choices = known.get(name, ())
        if callable(type_or_choices):
            options[name] = type_or_choices(value)
        elif value in type_or_choices:
            options[name] = value
        else:
            return None
    return (paths[0], options) if len(paths) == 1 else None
