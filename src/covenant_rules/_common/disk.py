"""What all writers of files share: temporary names, modes, and the folders of earlier files."""

from __future__ import annotations

import os
import shutil
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from stat import S_IMODE, S_ISREG

from attrs import define

from covenant_rules._common.diagnostics import Diagnostic, diagnostic
from covenant_rules._common.language import Text

BACKUPS = "ban-cu"  # "old versions"
MOVED_ASIDE = "W635"


def temporary_name(path: Path) -> Path:
    """Return a hidden name beside *path*, so random that it need not be tried twice."""
    return path.parent / f".{path.name[:40]}.{os.urandom(8).hex()}"


@contextmanager
def temporary_folder(beside: Path) -> Iterator[Path]:
    """Yield a private folder beside a path; it is gone afterwards."""
    folder = temporary_name(beside)
    try:
        # On Windows, the files of a private folder would stay private.
        folder.mkdir(0o700 if os.name == "posix" else 0o777)
        yield folder
    finally:
        shutil.rmtree(folder, ignore_errors=True)


def check_not_open(path: Path) -> None:
    """Raise an `OSError` if *path* is a file that cannot be replaced, since a program has it open."""
    if path.is_file():
        path.rename(path)  # changes nothing, but Windows refuses it while the file is open


def mode_of(path: Path) -> int | None:
    """Return the mode that a file in the place of *path* should keep; None where there is none."""
    if os.name != "posix" or not os.path.lexists(path):
        return None
    mode = path.lstat().st_mode
    return S_IMODE(mode) & 0o777 if S_ISREG(mode) else None


def set_mode(path: Path, mode: int | None) -> None:
    """Give a file its mode, where the file system knows modes: a mounted Windows share may not."""
    if mode is not None:
        with suppress(OSError):
            path.chmod(mode)


@define
class Backups:
    """Where one run keeps the files that it replaces: `ban-cu/1` beside them, or the next free number."""

    folder: Path | None = None
    count: int = 0

    @contextmanager
    def backing_up(self, file: Path) -> Iterator[None]:
        """Keep *file* while it is replaced or deleted inside; if that fails, all is as before.

        Raises:
            OSError: it cannot be kept.
        """
        self.folder = self.folder or _new_folder(file.parent / BACKUPS)
        backup = self.folder / file.name
        try:
            _link_or_move(file, backup)
            yield
        except OSError:
            self._put_back(backup, file)
            raise
        finally:
            if backup.exists():
                self.count += 1

    def _put_back(self, backup: Path, file: Path) -> None:
        """Undo the backup of *file*, and remove the folders of backups if that leaves them empty."""
        with suppress(OSError):  # a backup that cannot be tidied up stays, and `notices` names it
            if file.exists():
                backup.unlink(missing_ok=True)
            else:
                backup.rename(file)
            backup.parent.rmdir()
            self.folder = None
            backup.parent.parent.rmdir()

    def notices(self, code: str = MOVED_ASIDE, advice: Text | None = None) -> list[Diagnostic]:
        """Return the warning that says where files went, if any did; *advice* replaces its usual help."""
        if not self.count:
            return []
        if advice is None:
            return [diagnostic(code, count=self.count, folder=self.folder)]
        return [diagnostic(code, count=self.count, folder=self.folder, own_help=advice)]


def _link_or_move(file: Path, backup: Path) -> None:
    """Make *backup* a hard link to *file*, so that its name is never without a file; failing that, move it there."""
    try:
        os.link(file, backup)
    except OSError:
        file.rename(backup)


def _new_folder(parent: Path) -> Path:
    """Create the folder `1` in *parent*, or the next free number, and return it."""
    parent.mkdir(exist_ok=True)
    number = 1
    while True:
        folder = parent / str(number)
        try:
            folder.mkdir()
        except FileExistsError:
            number += 1
        else:
            return folder
