"""A chain of decision records in a folder: `0001.json`, `0002.json`, each continuing the one before.

There is no lock to wait for and none to be left behind. A writer puts its record under the next
number, which the file system gives to one writer only; whoever comes second links to the record
that came first and takes the number after it.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from pathlib import Path

from covenant_rules._common.atomic_write import create_atomically
from covenant_rules._common.diagnostics import Span, diagnostic
from covenant_rules._records.record import (
    LARGEST,
    Record,
    RecordError,
    continuing,
    read,
    serialize_record,
)

_NAME = re.compile(r"(?:[0-9]{4}|[1-9][0-9]{4,})\.json", re.ASCII)


def records_of(folder: Path) -> tuple[Path, ...]:
    """Return the files of the records in *folder*, the oldest first; other files are not part of it.

    Raises:
        RecordError: the folder cannot be read, or what has the name of a record is no file.
    """
    try:
        paths = [path for path in folder.iterdir() if _NAME.fullmatch(path.name)]
        # Reading a pipe would never end.
        no_file = next((path for path in paths if not path.is_file()), None)
    except OSError as error:
        raise RecordError(diagnostic("E101", Span(str(folder), 1, 1), file=folder)) from error
    if no_file is not None:
        raise RecordError(diagnostic("E101", Span(str(no_file), 1, 1), file=no_file))
    return tuple(sorted(paths, key=_number))


def append_record(
    folder: Path,
    record: Record,
    seal: Callable[[Record], Record],
    follow: Callable[[Record, Record | None], Record] = continuing,
) -> tuple[Path, Record]:
    """Put *record* at the end of the chain in *folder*; return its file and what was written.

    Args:
        folder: where the chain stands; an empty folder begins one.
        record: the decision, whatever it continues.
        seal: signs the record once it is known which one it continues, or leaves it as it is.
        follow: makes the record continue the last one, and may refuse to.

    Raises:
        RecordError: the last record of the chain cannot be read, or was changed.
        WriteError: the folder is missing, read-only or full.
    """
    while True:
        paths = records_of(folder)
        before = read_record(paths[-1]) if paths else None
        number = _number(paths[-1]) + 1 if paths else 1
        sealed = seal(follow(record, before))
        path = folder / f"{number:04}.json"
        if create_atomically(path, serialize_record(sealed)):
            return path, sealed
        # Another writer took this number first, so the next round continues that record.


def read_record(path: Path) -> Record:
    """Return the record in a file, every hash of it checked.

    Raises:
        RecordError: there is no such file, it cannot be read, or it is no record.
    """
    return read(read_record_bytes(path), str(path))


def read_record_bytes(path: Path) -> bytes:
    """Return the bytes of a file, but at most one more than a record may have, which shows that it is too large.

    Raises:
        RecordError: there is no such file, or it cannot be read.
    """
    try:
        with path.open("rb") as stream:
            return stream.read(LARGEST + 1)
    except (OSError, ValueError) as error:
        raise RecordError(diagnostic("E101", Span(str(path), 1, 1), file=path)) from error


def _number(path: Path) -> int:
    return int(path.stem)
