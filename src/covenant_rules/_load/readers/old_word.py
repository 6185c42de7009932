"""A Word 97 document (.doc) becomes a .docx, where LibreOffice is installed."""

from __future__ import annotations

import os
import shutil
import signal
import subprocess
import sys
import tempfile
from contextlib import suppress
from pathlib import Path

from covenant_rules._common.diagnostics import ReportError, Span, diagnostic

NO_CONVERTER = "E971"
NOT_CONVERTED = "E972"
TOOK_TOO_LONG = "E977"
SECONDS = 120
# By its first bytes. The filter is named, so that LibreOffice opens the file as nothing else.
FILTERS = {b"\xd0\xcf\x11\xe0": "MS Word 97", b"{\\rtf": "Rich Text Format"}


def find_libreoffice() -> str | None:
    """Return the path of LibreOffice's program, or None. On Windows and macOS it is not on the search path."""
    programs = Path(os.environ.get("PROGRAMFILES", "C:/Program Files"))
    usual = (
        programs / "LibreOffice/program/soffice.exe",
        "/Applications/LibreOffice.app/Contents/MacOS/soffice",
    )
    return next(filter(None, map(shutil.which, ("soffice", "libreoffice", *map(str, usual)))), None)


def convert_old_word(data: bytes, shown: str) -> bytes:
    """Return the .docx that LibreOffice makes of a .doc file; *shown* is its name in diagnostics.

    Raises:
        ReportError: LibreOffice is not installed, takes too long, or cannot open the file.
    """
    start = Span(shown, 1, 1)
    import_filter = next((name for magic, name in FILTERS.items() if data.startswith(magic)), None)
    if import_filter is None:
        raise ReportError(diagnostic(NOT_CONVERTED, start))
    program = find_libreoffice()
    if program is None:
        raise ReportError(diagnostic(NO_CONVERTER, start))
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as name:
        folder = Path(name)
        source = folder / "table.doc"
        source.write_bytes(data)
        # With a profile of its own it works while the user has LibreOffice open.
        profile = f"-env:UserInstallation={(folder / 'profile').as_uri()}"
        options = [
            "--headless",
            f"--infilter={import_filter}",
            "--convert-to",
            "docx",
            "--outdir",
            name,
        ]
        # If the program cannot start, or writes no file, this falls through to the error below.
        with suppress(OSError):
            if not _finishes([program, profile, *options, str(source)], folder):
                raise ReportError(diagnostic(TOOK_TOO_LONG, start, seconds=SECONDS))
            return source.with_suffix(".docx").read_bytes()
    raise ReportError(diagnostic(NOT_CONVERTED, start))


def _finishes(command: list[str], folder: Path) -> bool:
    """Run LibreOffice, and say whether it ended in time. Nothing of it is left running."""
    # If it is stopped, its temporary files are then deleted with our own folder.
    environment = os.environ | dict.fromkeys(("TMPDIR", "TMP", "TEMP"), str(folder))
    with subprocess.Popen(  # noqa: S603  (no word of it comes from the file)
        command,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
        env=environment,
        start_new_session=True,
    ) as process:
        try:
            process.wait(SECONDS)
        except subprocess.TimeoutExpired:
            return False
        finally:
            if process.returncode is None:
                _stop_with_children(process)
    return True


def _stop_with_children(process: subprocess.Popen[bytes]) -> None:
    """Stop `soffice` together with `soffice.bin`, which it starts to do the work."""
    with suppress(OSError):
        if sys.platform == "win32":
            taskkill = Path(os.environ.get("SYSTEMROOT", "C:/Windows"), "System32", "taskkill.exe")
            command = [str(taskkill), "/F", "/T", "/PID", str(process.pid)]
            subprocess.run(command, capture_output=True, check=False)  # noqa: S603  (a number)
        else:
            os.killpg(process.pid, signal.SIGKILL)
    process.kill()
