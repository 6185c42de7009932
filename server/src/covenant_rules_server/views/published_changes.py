"""How the results of a round differ from those of an earlier publication."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

import covenant_rules as cr
from django.utils.translation import gettext as _

from covenant_rules_server.models import Publication
from covenant_rules_server.state import results
from covenant_rules_server.state.differences import NOTHING, Difference
from covenant_rules_server.state.permissions import Access
from covenant_rules_server.wording import points, spoken


def changed_results(access: Access, earlier: Publication, summary: Iterable[Mapping[str, Any]]) -> list[Difference]:
    """Return each unit that the reader may see whose total, rank, class or awards in *summary* are others."""
    try:
        before = {row["unit"]: row for row in results.summary_of(earlier)}
    except cr.CovenantError:  # version 0.1 kept only the record, and this one no longer verifies
        return []
    after = {row["unit"]: row for row in summary}
    changes = [
        Difference(spoken(row["title"]), _outcome(before.get(unit)), _outcome(after.get(unit)))
        for unit, row in (before | after).items()
        if access.lists(unit)
    ]
    return [change for change in changes if change.old != change.new]


def _outcome(row: Mapping[str, Any] | None) -> str:
    """Return a row of a summary in words, such as “95 · rank 1 · Flag”."""
    if row is None:
        return NOTHING
    fragments = [points(row["total"]) if row["total"] else NOTHING]
    if row["rank"]:
        fragments.append(_("hạng {}").format(row["rank"]))
    titles = filter(None, [row["class_title"], *row["awards"]])
    return " · ".join([*fragments, *map(spoken, titles)])
