"""SQLite files beside the running database: check them, and open them with Django."""

from __future__ import annotations

import sqlite3
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

from django.db import connection, connections
from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.backends.sqlite3.base import DatabaseWrapper

ALIAS = "file"
SIDE_FILES = ("-wal", "-shm", "-journal")
DAMAGE = (sqlite3.SQLITE_CORRUPT, sqlite3.SQLITE_NOTADB)


def is_sound(path: Path) -> bool:
    """Say whether *path* is an undamaged database that has been migrated."""
    try:
        with closing(sqlite3.connect(path, timeout=120)) as database:
            if database.execute("PRAGMA integrity_check").fetchone() != ("ok",):
                return False
            return bool(database.execute("SELECT 1 FROM sqlite_master WHERE name = 'django_migrations'").fetchone())
    except sqlite3.DatabaseError as error:
        primary_code = error.sqlite_errorcode & 0xFF  # the higher bits of an extended code only add detail
        if primary_code in DAMAGE:
            return False
        raise OSError(f"{path}: {error}") from error  # locked or unreadable, which a restore would not mend


def copy_database(source: Path, target: Path) -> None:
    """Copy one consistent state of a database that others may be writing."""
    try:
        with closing(sqlite3.connect(source, timeout=120)) as original, closing(sqlite3.connect(target)) as copy:
            original.backup(copy)
            copy.execute("PRAGMA journal_mode = DELETE")
    except sqlite3.DatabaseError as error:
        raise OSError(f"{source} -> {target}: {error}") from error


@contextmanager
def connect(path: Path) -> Iterator[BaseDatabaseWrapper]:
    """Give this thread a second connection, to *path*."""
    options = {"ENGINE": "django.db.backends.sqlite3", "NAME": path, "OPTIONS": {}}
    database = DatabaseWrapper(connection.settings_dict | options, ALIAS)
    connections[ALIAS] = database
    try:
        yield database
    finally:
        database.close()
        del connections[ALIAS]
