"""`covenant-rules-server backup [FILE]`."""

from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.core.management import BaseCommand

from covenant_rules_server.storage import backups


class Command(BaseCommand):
    """Writes a backup and prints its path. It changes nothing, so it also serves data of an earlier version."""

    def add_arguments(self, parser: ArgumentParser) -> None:
        """Take the file to write, or a folder for it."""
        parser.add_argument("file", type=Path, nargs="?")

    def handle(self, *args: Any, **options: Any) -> str:
        """Write the backup."""
        default = backups.new_backup_path("backup")
        target = options["file"] or default
        return str(backups.back_up(target / default.name if target.is_dir() else target))
