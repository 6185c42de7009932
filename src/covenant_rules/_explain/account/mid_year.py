"""The words that call the results of a half-year provisional."""

from __future__ import annotations

from covenant_rules._common.language import Text, word
from covenant_rules._common.stages import is_half_year


def mid_year_notice(stage: str, *, themed: bool) -> Text | None:
    """Return the sentence that calls the results of *stage* provisional; None at the year's end."""
    if not is_half_year(stage):
        return None
    if themed:  # a themed movement may last weeks or years, so it has no "mid-year"
        return word("standings.movement_interim")
    return word("standings.mid_year")


def title_at_stage(title: Text, stage: str) -> Text:
    """Return the *title* of a class, an award or an account as it is printed at *stage*."""
    return word("standings.provisional").filled(title) if is_half_year(stage) else title
