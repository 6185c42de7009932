"""Moving files out of the way of new ones with the same names."""

from __future__ import annotations

from pathlib import Path

from covenant_rules.output.atomic_write import WriteError, make_folder

BACKUPS = "ban-cu"


def make_backup_folder(parent: Path) -> Path:
    """Make `ban-cu/1` in *parent*, or the next free number, so that no earlier file is replaced."""
    make_folder(parent / BACKUPS)
    number = 1
    while True:
        folder = parent / BACKUPS / str(number)
        try:
            folder.mkdir()
        except FileExistsError:
            number += 1
        except OSError as error:
            raise WriteError.of(folder, error) from error
        else:
            return folder


def move_into(folder: Path, file: Path) -> None:
    """Move *file* into a folder from `make_backup_folder`."""
    try:
        file.rename(folder / file.name)
    except OSError as error:
        raise WriteError.of(file, error) from error
