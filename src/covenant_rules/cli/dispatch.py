"""From a command line to its command."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

from covenant_rules.cli.progress import progress_bars
from covenant_rules.cli.screen import asked_language


def dispatch(arguments: Sequence[str]) -> int:
    """Run the command that *arguments* name and return its exit code.

    `score FOLDER` and `check FOLDER` are run after every edit and have nothing to parse. Loading the parser
    would add a tenth to their time.
    """
    with progress_bars(asked_language(arguments)):
        match arguments:
            case ["score", folder] if not folder.startswith("-"):
                from covenant_rules.cli.score import score_command  # noqa: PLC0415

                return score_command(Path(folder))
            case ["check", folder] if not folder.startswith("-"):
                from covenant_rules.cli.check import check_command  # noqa: PLC0415

                return check_command(Path(folder))
            case _:
                from covenant_rules.cli.app import call  # noqa: PLC0415

                return call(arguments)
