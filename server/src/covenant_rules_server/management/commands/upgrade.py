"""`covenant-rules-server upgrade`."""

from typing import Any

from django.conf import settings
from django.core.management import BaseCommand

from covenant_rules_server.services import accounts
from covenant_rules_server.storage.database import open_database


class Command(BaseCommand):
    """Does what a start does before it serves, for those who run another WSGI server."""

    def handle(self, *args: Any, **options: Any) -> str:
        """Check, back up and migrate the database."""
        notices = open_database()
        if accounts.offer_first_run(settings.PUBLIC_URL):
            notices.append(f"Tạo tài khoản quản trị / create the administrator: {accounts.first_run_file()}")
        return "\n".join(notices) if options["verbosity"] else ""
