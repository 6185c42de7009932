"""How the commands speak.

Results go to stdout, diagnostics to stderr, in one language.
"""

from __future__ import annotations

import sys
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from itertools import pairwise
from textwrap import wrap
from typing import TYPE_CHECKING, Literal

from covenant_rules._common.diagnostics import (
    Diagnostic,
    Severity,
    is_remark,
    render_diagnostics,
    render_remark,
    without_repeats,
)
from covenant_rules._common.disk import MOVED_ASIDE, Backups
from covenant_rules._common.language import (
    Language,
    Text,
    environment_language,
    say,
    without_control_characters,
)

if TYPE_CHECKING:
    from rich.console import Console, ConsoleOptions, RenderableType
    from rich.segment import Segment

CLEAN, ERRORS, USAGE = 0, 1, 2  # the exit codes that scripts rely on
PLAIN_WIDTH = 80


def language_of(asked: Literal["vi", "en"] | None) -> Language:
    """Return the language to speak: the one asked for, else that of the environment, else Vietnamese."""
    return environment_language() if asked is None else asked


def document_language(asked: Literal["vi", "en"] | None) -> Language:
    """Return the language of an official document: Vietnamese unless English is asked for.

    Forms, workbooks of results and minutes are signed and filed by Vietnamese offices, whatever the
    language of the machine on which they are made.
    """
    return "vi" if asked is None else asked


def asked_language(arguments: Sequence[str]) -> Language:
    """Return the language of a whole command line, for its help and for errors that end the command."""
    for option, value in pairwise(" ".join(arguments).replace("=", " ").split()):
        if option == "--lang" and value in ("vi", "en"):
            return "vi" if value == "vi" else "en"
    return environment_language()


def output() -> Console:
    """Return the console of results: without colour, and 80 wide, when it is no terminal."""
    from rich.console import Console  # noqa: PLC0415  (only tables wait for it)

    class Output(Console):
        def on_broken_pipe(self) -> None:
            """Leave a closed pipe to the guard around all commands."""
            raise BrokenPipeError

        def render(
            self, renderable: RenderableType, options: ConsoleOptions | None = None
        ) -> Iterator[Segment]:
            """Draw what is shown; nothing in its texts steers the terminal."""
            for part in super().render(renderable, options):
                text = without_control_characters(part.text)
                yield part if text == part.text else part._replace(text=text)

    if sys.stdout.isatty():
        return Output(highlight=False, emoji=False)
    return Output(highlight=False, emoji=False, width=PLAIN_WIDTH, no_color=True, file=sys.stdout)


def write(text: str) -> None:
    """Write *text* to stdout; whoever it comes from, nothing in it steers the terminal."""
    sys.stdout.write(without_control_characters(text))


def fitted(text: str) -> str:
    """Return *text* so that a terminal shows it whole: long lines go on under their own beginning."""
    return folded(text, max(PLAIN_WIDTH // 2, output().width)) if sys.stdout.isatty() else text


def folded(text: str, width: int) -> str:
    """Return *text* with its long lines going on under their own beginning, amounts kept at the right."""
    return "".join(_folded(line, width) + "\n" for line in text.splitlines())


def _folded(line: str, width: int) -> str:
    if len(line) <= width:
        return line
    told, _, amount = line.rpartition("  ")  # an amount stands apart, at the right edge
    if not told.strip():
        told, amount = line, ""
    depth = len(told) - len(told.lstrip())
    indent = " " * (depth + 2 if depth else 0)
    *lines, last = wrap(told.rstrip(), width - len(amount) - 2, subsequent_indent=indent)
    return "\n".join([*lines, last + amount.rjust(width - len(last))]).rstrip()


def show(found: Iterable[Diagnostic], language: Language, *, is_scoring: bool = True) -> None:
    """Write diagnostics to stderr, those of one kind together, and count them. Remarks follow uncounted.

    After an error, a command that *is_scoring* says that nothing was scored.
    """
    problems = without_repeats(found)
    shown = [problem for problem in problems if not is_remark(problem)]
    for one in render_diagnostics(shown, language):
        sys.stderr.write(one + "\n\n")
    if any(not one.code.startswith("P") for one in shown) or not shown:  # plugins score nothing
        sys.stderr.write(_closing(shown, language, is_scoring=is_scoring) + "\n")
    show_remarks(problems, language)


def show_remarks(problems: Iterable[Diagnostic], language: Language) -> None:
    """Write a line to stderr for each remark among *problems*."""
    for remark in filter(is_remark, problems):
        sys.stderr.write(render_remark(remark, language) + "\n")


@contextmanager
def backing_up(
    language: Language, code: str = MOVED_ASIDE, advice: Text | None = None
) -> Iterator[Backups]:
    """Yield the backups of a command, and say where files went, also if it fails halfway."""
    backups = Backups()
    try:
        yield backups
    finally:
        if notices := backups.notices(code, advice):
            show(notices, language)


def _closing(found: Sequence[Diagnostic], language: Language, *, is_scoring: bool) -> str:
    """Return the line that counts diagnostics."""
    if not found:
        return say("commands.none", language)
    severities = [one.severity for one in found]
    parts = []
    for severity in Severity:
        count = severities.count(severity)
        if count:
            parts.append(f"{count} {say(f'commands.{severity}_{min(count, 2)}', language)}")
    stopped = ""
    if is_scoring and Severity.ERROR in severities:
        stopped = say("commands.stopped", language)
    return f"{', '.join(parts)}{stopped}."
