"""The check that no file changed while a command read it, so that a result stands for one text."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from hashlib import file_digest, sha256
from pathlib import Path
from stat import S_ISREG

from attrs import frozen

from covenant_rules._common.diagnostics import Span, SpecError, diagnostic
from covenant_rules._compiler.documents.problems import MAX_READ_BYTES
from covenant_rules._load.year_files import Files

# A file up to this size is read at once, since `file_digest` fills a buffer of this size for every file.
SMALL_FILE_BYTES = 2**18


@frozen
class FileHashes:
    """The hashes of the files of bloc-years, and of *others*, taken before they are read."""

    files: tuple[Files, ...]
    others: tuple[Path, ...]
    digests: Mapping[Path, str]

    @classmethod
    def of(cls, *files: Files, others: tuple[Path, ...] = ()) -> FileHashes:
        """Hash *files* before they are read."""
        paths = (*others, *(path for year in files for path in _paths(year)))
        return cls(files, others, {path: file_fingerprint(path) for path in paths})

    def check(self) -> None:
        """Refuse a result whose files are no longer what they were.

        Raises:
            SpecError: with every file that changed, came or went.
        """
        now = FileHashes.of(*self.files, others=self.others).digests
        changed = [
            path for path in {**self.digests, **now} if now.get(path) != self.digests.get(path)
        ]
        if changed:
            raise SpecError([diagnostic("E709", Span(str(p), 1, 1), file=p) for p in changed])


def _paths(files: Files) -> Iterator[Path]:
    """Yield the files of a bloc-year that lie on the disk; a folder, as of reports, gives its entries."""
    for path in (files.covenant, files.registrations, files.reports, files.awards, files.links):
        if isinstance(path, Path):
            yield from sorted(path.iterdir()) if path.is_dir() else (path,)


def file_fingerprint(path: Path) -> str:
    """Return the hash of a file; its size and time if it is huge or no regular file; "" if it cannot be read."""
    try:
        state = path.stat()
        if not S_ISREG(state.st_mode) or state.st_size > MAX_READ_BYTES:
            return f"{state.st_size} {state.st_mtime_ns}"
        if state.st_size <= SMALL_FILE_BYTES:
            return sha256(path.read_bytes()).hexdigest()
        with path.open("rb") as stream:
            return file_digest(stream, "sha256").hexdigest()
    except OSError, ValueError:
        return ""
