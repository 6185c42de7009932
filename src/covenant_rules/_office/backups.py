"""Write over a file in which somebody may have worked: that file is first moved aside by `Backups`.

The Word and Excel files that the library writes bear the fixed date `DAY_ZERO`, which tells them from edited ones.
Those with results also say in their property `keywords` of which *occasion* they are: the period, stage and edition.
"""

from __future__ import annotations

import re
from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

from covenant_rules._common.atomic_write import DAY_ZERO, WriteError, write_atomically
from covenant_rules._common.disk import Backups, mode_of
from covenant_rules._common.language import without_control_characters
from covenant_rules._common.stages import stage_key
from covenant_rules._engine.scoring.periods import scored_term
lazy from covenant_rules._engine.scoring.standing import Standings
lazy from covenant_rules._load.forms.stored_forms import stored_form

FORMS_MOVED_ASIDE = "W572"

_EDITABLE = (".docx", ".xlsx")
_MAX_PROPERTIES = 100_000  # bytes
_NEVER_MODIFIED = f">{DAY_ZERO:%Y-%m-%dT%H:%M:%SZ}</dcterms:modified>".encode()
_KEYWORDS = re.compile(rb"<cp:keywords>(.*?)</cp:keywords>", re.DOTALL)
_MAX_KEYWORDS = 255  # letters, the most that Word takes


def occasion_of(standings: Standings) -> str:
    """Return the keywords of a paper with these results, such as `q2 final staff 2026`."""
    covenant = standings.covenant
    term = scored_term(covenant)
    words = [term.name if term else "", stage_key(standings.stage), covenant.id, covenant.edition]
    return without_control_characters(" ".join(filter(None, words)))[:_MAX_KEYWORDS]


def write_document(path: Path, data: bytes, backups: Backups) -> None:
    """Write a result or a paper. A Word or Excel file in its place is kept if it is edited, or of another occasion.

    Raises:
        WriteError: the file cannot be written; an existing file is unchanged.
    """
    is_kept = path.suffix.lower() in _EDITABLE and not _is_outdated_by(path, data)
    write_keeping_old(path, data, backups if is_kept else None)


def write_over_form(path: Path, data: bytes, backups: Backups) -> None:
    """Write a form. A file with entries in its place is kept.

    Raises:
        WriteError: the file cannot be written; an existing file is unchanged.
    """
    write_keeping_old(path, data, backups if stored_form(path).has_entries else None)


def write_keeping_old(path: Path, data: bytes, backups: Backups | None) -> None:
    """Write *data* atomically. With *backups*, another file at *path* is moved aside, and its mode is kept."""
    try:
        if backups is None or not _would_be_lost(path, data):
            write_atomically(path, data)
            return
        # The permissions are read before the old file is moved away, so that the new one gets the same.
        mode = mode_of(path)
        with backups.backing_up(path):
            write_atomically(path, data, mode=mode)
    except WriteError:  # it is an OSError too, but already names the file and the reason
        raise
    except OSError as error:
        raise WriteError.of(path, error) from error


def _would_be_lost(path: Path, data: bytes) -> bool:
    """Say whether *path* holds anything but *data*. Only a link is replaced, not the file that it names."""
    if path.is_symlink() or not path.is_file():
        return False
    size = path.stat().st_size
    return size > 0 and (size != len(data) or path.read_bytes() != data)


def _is_outdated_by(path: Path, data: bytes) -> bool:
    """Say whether a Word or Excel file is still as the library wrote it, and of the same occasion as *data*.

    If it is as written, each member of the archive, and its property `modified`, has `DAY_ZERO`. Every program that
    saves it writes its own time.
    """
    if not path.is_file():
        return False
    try:
        with ZipFile(path) as old, ZipFile(BytesIO(data)) as new:
            years = {entry.date_time[0] for entry in old.infolist()}
            properties = _properties_of(old)
            is_as_written = years == {DAY_ZERO.year} and _NEVER_MODIFIED in properties
            keywords = _KEYWORDS.findall(properties)
            return is_as_written and keywords == _KEYWORDS.findall(_properties_of(new))
    except Exception:  # noqa: BLE001  (a damaged file may end in any error)
        return False


def _properties_of(archive: ZipFile) -> bytes:
    with archive.open("docProps/core.xml") as properties:
        return properties.read(_MAX_PROPERTIES)
