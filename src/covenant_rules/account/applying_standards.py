"""The standard points that an account prints where a unit cannot earn all that the covenant states."""

from __future__ import annotations

from collections import defaultdict
from fractions import Fraction
from typing import TYPE_CHECKING

from covenant_rules.compiled.printed_numbers import printed_points
from covenant_rules.formula.interval import Interval
from covenant_rules.scoring.assessment import standards_of
from covenant_rules.scoring.evidence import evidence_of
from covenant_rules.text.language import decimal_places

if TYPE_CHECKING:
    from covenant_rules.account.ledger import Ledger
    from covenant_rules.model.terms import Rounding


def reduced_standards(ledger: Ledger) -> dict[str, Fraction]:
    """Return by id the standard points that apply of each content that exemptions reduce, and of its parts.

    A content whose other criteria are scaled up keeps its standard, and is not among them.
    """
    card = ledger.card
    if ledger.bloc is None or not any(node.not_applicable for node in card.filled.nodes.values()):
        return {}
    standards = standards_of(evidence_of(ledger.bloc, card.stage).of(card.unit))
    reduced = {}
    for content in card.filled.contents:
        if standards[content.id].portion == 1:
            continue
        reduced[content.id] = standards[content.id].points
        of_headings = defaultdict[str, Fraction](Fraction)
        for criterion in content.criteria:
            reduced[criterion.id] = standards[criterion.id].points
            for heading in criterion.headings:
                of_headings[heading.id] += reduced[criterion.id]
        reduced |= of_headings
    return {part: _printed(points, card.filled.rounding) for part, points in reduced.items()}


def _printed(standard: Fraction, rounding: Rounding) -> Fraction:
    """Return a standard as it is; one without an end, as after a change of post, rounded like points."""
    if decimal_places(standard) is not None:
        return standard
    return printed_points(Interval.point(standard), rounding).exact or standard
