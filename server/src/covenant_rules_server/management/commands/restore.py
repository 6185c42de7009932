"""`covenant-rules-server restore FILE`."""

from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management import BaseCommand

from covenant_rules_server.models import Event
from covenant_rules_server.services import accounts
from covenant_rules_server.storage import backups, database


class Command(BaseCommand):
    """Restores a backup into a new, a running or a damaged installation."""

    def add_arguments(self, parser: ArgumentParser) -> None:
        """Take the backup."""
        parser.add_argument("file", type=Path)

    def handle(self, *args: Any, **options: Any) -> str:
        """Restore it, and say where the replaced data are."""
        backups.check_backup(options["file"])
        # A damaged database cannot be opened to restore into, so its file is moved away first.
        damaged = database.set_aside() if database.is_damaged() else None
        database.open_database()
        replaced = backups.restore(options["file"])
        Event.objects.create(kind=Event.Kind.RESTORE, text=options["file"].name)
        notices = [f"Đã khôi phục. Dữ liệu trước đó / restored; the data before: {damaged or replaced}"]
        if accounts.offer_first_run(settings.PUBLIC_URL):  # the restore has ended any earlier link
            notices.append(f"Tạo tài khoản quản trị / create the administrator: {accounts.first_run_file()}")
        return "\n".join(notices)
