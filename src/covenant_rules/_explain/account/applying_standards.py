"""The standard points that an account prints where a unit cannot earn all that the covenant states."""

from __future__ import annotations

from collections import defaultdict
from fractions import Fraction

from covenant_rules._common.language import decimal_places
from covenant_rules._engine.compiled.dated_criteria import has_dates
from covenant_rules._engine.compiled.posts import parts_of_post, subtotals, surplus_of
from covenant_rules._engine.compiled.printed_numbers import printed_points
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.scoring.assessment import standards_of
from covenant_rules._engine.scoring.evidence import evidence_of
lazy from covenant_rules._engine.model.terms import Rounding
lazy from covenant_rules._explain.account.ledger import Ledger


def reduced_standards(ledger: Ledger) -> dict[str, Fraction]:
    """Return the standard points that are left to a unit after its exemptions, for the account to print.

    If a criterion of 10 does not apply in a content of 30, the account says "18 of 20" instead of "18 of 30".
    The result has each such content, with its criteria and headings, by their ids.
    A content whose other criteria are scaled up keeps its standard, and is not among them.
    """
    card = ledger.card
    covenant = card.filled  # with the unit's own rules in its slots
    # A part's `not_applicable` says how an exemption is treated. Without any, a standard is reduced only by points
    # that replace a content in some of the periods.
    may_exempt = any(node.not_applicable for node in covenant.nodes.values())
    if not may_exempt and not covenant.periods:
        return {}
    evidence = evidence_of(ledger.bloc, card.stage).of(card.unit)
    overridden = evidence.participation.overridden_by_content
    if not may_exempt and not overridden:
        return {}
    standards = standards_of(evidence)
    posts_held = set(evidence.registration.posts.values())
    reduced: dict[str, Fraction] = {}
    for content in covenant.contents:
        is_replaced_in_part = any(each.id in overridden for each in content.criteria)
        is_whole = standards[content.id].portion == 1 and not is_replaced_in_part
        if is_whole and not surplus_of(content):  # all of it applies
            continue
        # All of it applies to the person's post, but a heading may state the points of another post.
        if is_whole and len(posts_held) == 1 and not has_dates(content.criteria):
            (post,) = posts_held
            own_criteria = parts_of_post(content.criteria, post, covenant.posts)
            own = subtotals(own_criteria)
            reduced |= {heading: own[heading] for heading in subtotals(content.criteria)}
            for criterion in content.criteria:
                if criterion not in own_criteria:
                    reduced[criterion.id] = standards[criterion.id].points
            continue
        reduced[content.id] = standards[content.id].points
        # A heading is a subtotal, so its standard is the sum of those of its criteria.
        heading_sums = defaultdict[str, Fraction](Fraction)
        for criterion in content.criteria:
            reduced[criterion.id] = standards[criterion.id].points
            for heading in criterion.headings:
                heading_sums[heading.id] += reduced[criterion.id]
        reduced |= heading_sums
    # A standard that nothing has reduced is printed as the covenant states it, also if that is 2 1/3.
    stated = {part: node.points for part, node in covenant.nodes.items()}
    return {
        part: points if points == stated.get(part) else printed_standard(points, covenant.rounding)
        for part, points in reduced.items()
    }


def printed_standard(standard: Fraction, rounding: Rounding) -> Fraction:
    """Return standard points as they are, or rounded like points if their decimals never end, as with 10/3."""
    if decimal_places(standard) is not None:
        return standard
    return printed_points(Interval.point(standard), rounding).exact or standard
