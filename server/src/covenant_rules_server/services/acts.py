"""Who acts, and the transaction in which they do."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import covenant_rules as cr
from attrs import frozen
from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext as _

from covenant_rules_server.errors import RefusedError
from covenant_rules_server.models import Event, Member, Year
from covenant_rules_server.state.caching import clear_caches


@frozen
class Actor:
    """An account and the person behind it; neither for a folder or a command."""

    member: Member | None = None
    person: str = ""

    def stamp(self) -> dict[str, Any]:
        """Return the fields that every act has. Acts that are right only together share one stamp."""
        return {"by": self.member, "person": self.person[:200], "at": timezone.now()}

    def log(self, year: Year | None, kind: Event.Kind, text: str = "", unit: str = "") -> None:
        """Add an act to the log of a year, or of the installation."""
        Event.objects.create(**self.stamp(), year=year, kind=kind, text=text, unit=unit)


@contextmanager
def writing(year: Year) -> Iterator[None]:
    """Open a transaction that locks a year, so that the ids of its acts grow in the order of their commits."""
    try:
        with transaction.atomic():
            _lock(year)
            yield
    except RefusedError, cr.CovenantError:  # services refuse before they write, so the caches are still right
        raise
    except BaseException:  # after the rollback, the ids in the caches' keys may be given to other acts
        clear_caches()
        raise


def _lock(year: Year) -> None:
    """Lock the row of a year, or refuse if a restore has given it another `cache_key` since it was read."""
    if not Year.objects.select_for_update().filter(pk=year.pk, cache_key=year.cache_key).exists():
        raise RefusedError(_("Dữ liệu vừa được khôi phục từ bản sao lưu. Xin mở lại trang."))
