"""Writing files whole: a reader sees the old file or the new one, never a part."""

from __future__ import annotations

import os
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from errno import EISDIR, ENAMETOOLONG
from io import BytesIO
from pathlib import Path
from stat import S_IFDIR, S_IFLNK, S_IFMT, S_IFREG
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

from covenant_rules._common.diagnostics import CovenantError, diagnostic, system_reason
from covenant_rules._common.disk import check_not_open, mode_of, set_mode, temporary_name
from covenant_rules._common.language import word

# The date for formats that need one, so that the same result always gives the same bytes.
DAY_ZERO = datetime(1980, 1, 1, tzinfo=UTC)
# The kinds of file that are no device. The system itself refuses to replace a folder.
FILES = (S_IFREG, S_IFLNK, S_IFDIR)
MOST_NEW = 20  # nested folders that are made for one path; more are surely a mistake
_NEW_FILE = os.O_WRONLY | os.O_CREAT | os.O_EXCL | getattr(os, "O_BINARY", 0)


class WriteError(CovenantError, OSError):
    """An output file could not be written; an existing file is unchanged."""

    @classmethod
    def of(cls, path: object, error: OSError) -> WriteError:
        """Return the error for a *path* that the system refused to write, with the system's reason."""
        return cls(diagnostic("E560", file=path, reason=system_reason(error)))


def write_atomically(path: Path, data: bytes | Iterable[bytes], *, mode: int | None = None) -> None:
    """Write *data* to *path* under a temporary name, and rename it when it is complete.

    *mode* says who may read and write it. Without it, a file that is replaced keeps its own.

    Raises:
        WriteError: the folder is missing, read-only or full.
    """
    with _temporary_file(path, data, mode) as temporary:
        temporary.replace(path)


def check_writable(path: Path) -> None:
    """Look whether a file can be written at *path*, before the work that fills it; nothing is left there.

    Raises:
        WriteError: the folder is missing or read-only, or *path* is a folder itself, or is open on Windows.
    """
    if path.is_dir():
        raise WriteError.of(path, IsADirectoryError(EISDIR, ""))
    with _temporary_file(path, b""):
        check_not_open(path)


def create_atomically(path: Path, data: bytes) -> bool:
    """Write *data* to *path* unless there is such a file; of several writers one alone succeeds.

    Returns:
        whether the file was written; False where it was there already, and is as it was.

    Raises:
        WriteError: the folder is missing, read-only or full, or knows no hard links (FAT).
    """
    place = os.rename if os.name == "nt" else os.link  # each refuses a name that is taken
    with _temporary_file(path, data) as temporary:
        try:
            place(temporary, path)
        except FileExistsError:
            return False
    return True


@contextmanager
def _temporary_file(
    path: Path, data: bytes | Iterable[bytes], mode: int | None = None
) -> Iterator[Path]:
    """Write *data* to disk beside *path*, and yield that temporary file for the caller to rename or link.

    It gets the permissions *mode*, or else those of the file at *path*. Its temporary name is removed afterwards.
    Any `OSError`, also the caller's, becomes a `WriteError`.
    """
    temporary: Path | None = None
    try:
        if os.path.lexists(path) and S_IFMT(path.lstat().st_mode) not in FILES:
            # A device such as /dev/null must not be replaced by a file.
            device = word("standings.device")
            raise WriteError(diagnostic("E560", file=path, reason=device))
        if mode is None:
            mode = mode_of(path)
        temporary = temporary_name(path)  # noted first, since Ctrl-C can come while it is made
        try:
            handle = os.open(temporary, _NEW_FILE, 0o666 if mode is None else mode)
        except OSError:
            temporary = None  # there is no file of ours to remove
            raise
        with os.fdopen(handle, "wb") as stream:
            stream.writelines([data] if isinstance(data, bytes | bytearray | memoryview) else data)
            stream.flush()
            os.fsync(stream.fileno())  # or a power cut could leave the new name on an empty file
        set_mode(temporary, mode)  # the umask may have narrowed the mode at creation
        yield temporary
    except OSError as error:
        if isinstance(error, WriteError):
            raise
        raise WriteError.of(path, error) from error
    finally:  # also where the user stops the program
        if temporary is not None:
            temporary.unlink(missing_ok=True)


def reproducible_zip(data: bytes) -> bytes:
    """Return a zip file, such as a docx, with all entries dated `DAY_ZERO`, so that equal content gives equal bytes."""
    stream = BytesIO()
    with ZipFile(BytesIO(data)) as old, ZipFile(stream, "w") as new:
        for name in old.namelist():
            entry = ZipInfo(name, DAY_ZERO.timetuple()[:6])
            entry.compress_type = ZIP_DEFLATED
            new.writestr(entry, old.read(name))
    return stream.getvalue()


def make_folder(path: Path) -> None:
    """Make the folder *path* and its missing parents, unless they are more than `MOST_NEW` in all.

    Raises:
        WriteError: it cannot be made; then none was.
    """
    try:
        missing = [folder for folder in (path, *path.parents) if not folder.exists()]
        if len(missing) > MOST_NEW:
            raise OSError(ENAMETOOLONG, os.strerror(ENAMETOOLONG))  # noqa: TRY301
        path.mkdir(parents=True, exist_ok=True)
    except OSError as error:
        raise WriteError.of(path, error) from error
