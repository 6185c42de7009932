"""The points of a heading: the sum of the criteria under it."""

from __future__ import annotations

lazy from covenant_rules._engine.formula.interval import Interval
lazy from covenant_rules._engine.scoring.scorecard import Scorecard


def subtotals(card: Scorecard) -> dict[str, Interval]:
    """Return the points by id of the heading; a content whose points were stated as a whole has none."""
    sums: dict[str, Interval] = {}
    for content in card.filled.contents:
        if card.contents[content.id].stated:
            continue
        for criterion in content.criteria:
            for heading in criterion.headings:
                points = card.criteria[criterion.id].points
                sums[heading.id] = sums[heading.id] + points if heading.id in sums else points
    return sums
