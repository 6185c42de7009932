"""Which words the pages, the papers and the log of a year use."""

from __future__ import annotations

from contextlib import AbstractContextManager
from typing import Any

from django.utils import translation

from covenant_rules_server.models import Year
from covenant_rules_server.wording import language


def words_of(year: Year) -> AbstractContextManager[None]:
    """Speak of civil servants, not of units, where a year rates persons.

    `xp` is a region for private use; its catalogues hold only the sentences that differ.
    """
    return translation.override(f"{language()}-xp" if year.rates_persons else language())


def office_of(year: Year) -> dict[str, Any] | None:
    """Return the heading and the signers of a year's papers, which speak of people where it rates persons."""
    return {"kind": "staff", **year.office} if year.rates_persons else year.office or None
