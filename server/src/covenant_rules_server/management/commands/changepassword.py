"""`covenant-rules-server changepassword NAME`."""

from typing import Any

from django.contrib.auth.management.commands import changepassword

from covenant_rules_server.errors import RefusedError
from covenant_rules_server.models import Event, Member, Role


class Command(changepassword.Command):
    """Django's command, with the name in any case as at sign-in, and an entry in the log."""

    def handle(self, *args: Any, **options: Any) -> str:
        """Ask for the new password. If no person's account has that name, list the administrators instead."""
        name = (options["username"] or "").lower()
        if not Member.objects.filter(name=name).exclude(password="").exists():
            names = ", ".join(Member.objects.filter(memberships__role=Role.ADMIN).values_list("name", flat=True))
            raise RefusedError(
                f"Không có tài khoản “{name}”. Người quản trị: {names}\nNo account “{name}”. Administrators: {names}"
            )
        super().handle(*args, **{**options, "username": name})
        Event.objects.create(kind=Event.Kind.PASSWORD, text=name)
        return "Đã đổi mật khẩu / the password is changed."
