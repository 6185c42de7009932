"""The command line: one guard around all commands, so that no input ends in a traceback.

Start at `app.py`, which lists the commands with their modules; each is loaded when it is called. `options.py` has the
options that they share, `blocs.py` loads a folder for them, and `screen.py` prints.
"""

from __future__ import annotations

import atexit
import gc
import os
import sys
from collections.abc import Sequence
from contextlib import suppress
from errno import ENAMETOOLONG
from io import TextIOWrapper

from covenant_rules._common.version import engine

# Nobody expects points of these commands, so their errors do not say that nothing was scored.
_NOT_SCORING = frozenset(
    {
        "completion",
        "form",
        "import",
        "keygen",
        "plugins",
        "recode",
        "rules",
        "schema",
        "sheet",
        "templates",
        "unpickle",
    }
)


def main() -> int:
    """Run the command line and return its exit code."""
    atexit.register(gc.freeze)  # nothing is gained by collecting every class before the exit
    gc.set_threshold(1_000_000)  # a command is short: looking for garbage takes a tenth of it
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, TextIOWrapper):  # others were put there by a program that knows why
            # The same bytes in every locale: not every code page has Vietnamese.
            stream.reconfigure(encoding="utf-8", errors="backslashreplace")
    return run(sys.argv[1:])


def run(arguments: Sequence[str]) -> int:
    """Run the command line on *arguments* and return its exit code; nothing escapes as a traceback."""
    try:
        if [*arguments] == ["--version"]:  # needs no command, so nobody waits for any
            sys.stdout.write(f"{engine()}\n")
            code = 0
        else:
            code = _call(arguments)
        sys.stdout.flush()  # a closed pipe or a full disk shows here, not after the guard
    except BrokenPipeError:
        _let_go_of_stdout()
        return 0
    except KeyboardInterrupt:  # Ctrl-C, which can arrive during the imports too
        return 130
    except Exception as error:  # noqa: BLE001  (the last guard)
        return _tell(error, arguments)
    return code


def _call(arguments: Sequence[str]) -> int:
    """Call the command that *arguments* name. Each imports the packages that it needs while it runs."""
    from covenant_rules._common.diagnostics import importing_extra  # noqa: PLC0415  (`--version` does not wait for it)

    with importing_extra("office"):
        from covenant_rules._office.cli.app import call  # noqa: PLC0415

        return call(arguments)


def _tell(error: Exception, arguments: Sequence[str]) -> int:
    """Write an error as diagnostics: one that no command expected is a defect, or a name no file can have."""
    from covenant_rules._common.diagnostics import CovenantError, diagnostic  # noqa: PLC0415
    from covenant_rules._office.cli.screen import ERRORS, asked_language, show  # noqa: PLC0415

    language = asked_language(arguments)
    is_scoring = _NOT_SCORING.isdisjoint(arguments[:1])
    if isinstance(error, CovenantError):
        show(error.diagnostics, language, is_scoring=is_scoring)
        return ERRORS
    if os.environ.get("COVENANT_RULES_DEBUG"):
        raise error
    if isinstance(error, OSError) and error.errno == ENAMETOOLONG:
        found = diagnostic("E101", file=str(error.filename)[:80] + "…")
    elif isinstance(error, ValueError) and str(error).startswith("embedded null"):  # in a name
        found = diagnostic("E105", character="U+0000")
    else:
        found = diagnostic("E599", error=f"{type(error).__name__}: {error}"[:300])
    show([found], language, is_scoring=is_scoring)
    if isinstance(error, OSError):
        _let_go_of_stdout()
    return ERRORS


def _let_go_of_stdout() -> None:
    """Point stdout nowhere, so that what is left in its buffer cannot fail once more at the end."""
    with suppress(OSError):  # a stdout that is no file has no buffer of that kind
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
