"""The check that a command's output replaces no input, record or key. Only an earlier result may be replaced."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from pathlib import Path

from covenant_rules._common.diagnostics import CovenantError, diagnostic
from covenant_rules._common.language import word
from covenant_rules._load.office import OFFICE
from covenant_rules._load.year_files import Files

WOULD_BE_LOST = "E708"

_OUTPUT_OPTIONS = ("out", "bad")
_FOLDERS_OF_INPUTS = ("reports", "in_", "templates")
# These write a year's inputs on purpose, and keep a file in which somebody may have worked.
_WRITE_INPUTS = ("form", "sheet")
_START_BYTES = 4096
_KEY = re.compile(rb"^-----BEGIN [A-Z ]*KEY-----", re.MULTILINE)
_JSON_OBJECT = re.compile(rb"(\xef\xbb\xbf)?\s*\{")
_RECORD = re.compile(rb'"format"\s*:\s*"covenant-rules-record/')


def check_outputs(command: str, arguments: Mapping[str, object]) -> None:
    """Look at the files that the *arguments* of *command* would replace, before it runs.

    Raises:
        CovenantError: one of them is an input, a record or a key.
    """
    if command == "keygen":
        return  # it replaces no file at all, and says so itself
    paths = {name: value for name, value in arguments.items() if isinstance(value, Path)}
    for option in _OUTPUT_OPTIONS:
        output = paths.get(option)
        if output is None or not output.is_file():
            continue
        kind = _kind_of_content(output)
        if kind == "record" and command == "record":
            kind = None  # a script may record again after a correction; `record` keeps the old one
        if kind is None and command not in _WRITE_INPUTS and _is_input(output, paths):
            kind = "input"
        if kind is not None:
            what = word(f"outputs.{kind}")
            raise CovenantError(diagnostic(WOULD_BE_LOST, file=output, what=what, option=option))


def _kind_of_content(file: Path) -> str | None:
    """Return `key` or `record` for such a file, whatever its name, and None for any other."""
    try:
        with file.open("rb") as stream:
            start = stream.read(_START_BYTES)
            if _JSON_OBJECT.match(start):
                return "record" if _RECORD.search(start + stream.read()) else None
    except PermissionError:  # as for a colleague's private key
        return "unreadable"
    return "key" if _KEY.search(start) else None


def _is_input(file: Path, paths: Mapping[str, Path]) -> bool:
    """Say whether the command reads *file* through one of its *paths*, or a year that lies around *file* does."""
    inputs: list[Path] = []
    for name, path in paths.items():
        if name in _FOLDERS_OF_INPUTS and path.is_dir():
            inputs += path.iterdir()
        elif name == "path":
            inputs += _files_of_year(path)
        elif name not in _OUTPUT_OPTIONS:
            inputs.append(path)
    # A year's own files lie in its folder, or in the folder `reports` below that.
    for folder in file.resolve().parents[:2]:
        inputs += _files_of_year(folder)
    return any(path.is_file() and path.samefile(file) for path in inputs)


def _files_of_year(path: Path) -> Iterator[Path]:
    """Yield the files of the year at *path*, which is its folder or its covenant; nothing if it is no year."""
    files = Files.of(path)
    if not isinstance(files.covenant, Path) or not files.covenant.is_file():
        return
    yield files.covenant.with_name(OFFICE)
    parts = (files.covenant, files.registrations, files.awards, files.links, files.reports)
    for part in (*parts, *files.rivals):
        if isinstance(part, Path):
            yield from part.iterdir() if part.is_dir() else (part,)
