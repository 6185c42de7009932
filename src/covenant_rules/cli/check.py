"""`covenant-rules check`: what is wrong with a sheet."""

from __future__ import annotations

import sys
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Literal

from covenant_rules.cli.blocs import installed_rules
from covenant_rules.cli.screen import CLEAN, ERRORS, Lang, language_of, show, write
from covenant_rules.files.loader import bloc_years, check
from covenant_rules.text.diagnostics import Severity, in_file_order
from covenant_rules.text.language import Language, say


def check_command(
    *paths: Path,
    lang: Lang = None,
    format: Literal["text", "json"] = "text",  # noqa: A002
) -> int:
    """Find every error in sheets, registrations and reports.

    Example: covenant-rules check specs/kien-giang/khoi-1/2017

    Parameters
    ----------
    paths
        Folders or covenant.yaml files; a folder of folders is searched.
    format
        text for people, json for programs.
    """
    language, registry = language_of(lang), installed_rules()
    sheets = [sheet for path in paths or (Path(),) for sheet in bloc_years(path)]
    found = in_file_order(
        d for one in tracked(sheets, language) for d in check(one, registry=registry)
    )
    if format == "json":
        from covenant_rules.output.data.standings import diagnostics_json  # noqa: PLC0415  (used here alone)

        write(diagnostics_json(found))
    else:
        show(found, language)
    return ERRORS if any(d.severity is Severity.ERROR for d in found) else CLEAN


def tracked(sheets: Sequence[Path], language: Language) -> Iterable[Path]:
    """Go through *sheets*, telling progress on the terminal of stderr, if it is one and there are several."""
    if len(sheets) == 1 or not sys.stderr.isatty():
        return sheets
    from rich.console import Console  # noqa: PLC0415  (a single sheet does not wait for it)
    from rich.progress import track  # noqa: PLC0415

    words = say("commands.sheets", language)
    return track(sheets, words, console=Console(stderr=True), transient=True)
