"""Which clauses are levels of one component, and which are components that add up. The standard points decide.

“On time: 5; late: 2. Complete: 5; incomplete: 3” has two components of two levels each. The `depth` of a clause is how
far its bullet is indented.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from fractions import Fraction
from itertools import pairwise

from attrs import evolve

from covenant_rules._load.rule_text.statements import Clause
from covenant_rules._load.rule_text.vocabulary import LESSER, REST, search_pattern

Component = list[Clause]


def highest_clause_points(component: Sequence[Clause]) -> Fraction:
    """Return the most that one of the clauses gives."""
    return max(clause.points for clause in component)


def prove_components(clauses: Sequence[Clause], points: Fraction) -> list[Component] | None:
    """Split *clauses* into components whose best levels add up to *points*; return None if no plausible split does.

    For 10 points, clauses of 5, 2, 5 and 3 points become the components (5, 2) and (5, 3). Each must give some points.
    """
    # A clause may be only a heading that repeats the points of those under it, so both views are tried.
    variants = [clauses, _without_headings(clauses)]
    if any(clause.share for clause in clauses):
        variants.reverse()  # a formula under a heading would pass for a level beside it
    for variant in variants:
        for components in _plausible_splits(variant):
            if (
                all(map(highest_clause_points, components))
                and sum(map(highest_clause_points, components)) == points
            ):
                return components
    return None


def likely_components(clauses: Sequence[Clause]) -> list[Component]:
    """Return the components where no sum can prove them: each begins where the points stop falling."""
    if is_ordered(clauses):
        return [list(clauses)]
    return _split(clauses, _stops_falling)


def is_ordered(clauses: Sequence[Clause]) -> bool:
    """Say whether the points only fall, or only rise, leaving formulas aside: 5, 3, 0 do, but 5, 5, 0 do not."""
    points = [clause.points for clause in clauses if not clause.share]
    rising = sorted(set(points))
    return rising in (points, points[::-1])


def _plausible_splits(clauses: Sequence[Clause]) -> Iterator[list[Component]]:
    """Yield the plausible splits in order of preference: one component, then a split at each sign of a new one."""
    if not clauses:
        yield []
        return
    if _may_be_levels(clauses):
        yield [list(clauses)]
    # The layout of the text is tried before its amounts. The last test makes a component of nearly every clause.
    for begins_component in (
        _has_new_lead,
        _has_new_row,
        _opens_sentence,
        _stops_falling,
        _is_not_a_lower_level,
        _gives_own_points,
    ):
        components = _split(clauses, begins_component)
        if all(map(_may_be_levels, components)):
            yield components


def _may_be_levels(clauses: Sequence[Clause]) -> bool:
    """Say whether the clauses look like alternatives: in order, all ranges, or with a later zero or shortfall."""
    if is_ordered(clauses) or all(clause.threshold for clause in clauses):
        return True
    return any(not clause.points or _names_shortfall(clause) for clause in clauses[1:])


def _names_shortfall(clause: Clause) -> bool:
    """Say whether the condition has a word such as “chậm” (late), “thiếu” (incomplete) or “không” (not)."""
    return search_pattern(LESSER, clause.condition) is not None


def _split(
    clauses: Sequence[Clause], begins_component: Callable[[Clause, Clause], bool]
) -> list[Component]:
    """Split *clauses* wherever *begins_component* holds for the clause before and the clause itself."""
    components = [list(clauses[:1])]
    for before, clause in pairwise(clauses):
        if begins_component(before, clause):
            components.append([])
        components[-1].append(clause)
    return components


def _has_new_lead(before: Clause, clause: Clause) -> bool:
    return before.lead != clause.lead


def _has_new_row(before: Clause, clause: Clause) -> bool:
    return before.origin.row != clause.origin.row


def _opens_sentence(before: Clause, clause: Clause) -> bool:
    return clause.opens and _gives_own_points(before, clause)


def _stops_falling(before: Clause, clause: Clause) -> bool:
    # In “100 %: 10 points; below 100 %: in proportion”, the formula counts as 10 too, but is the lower level.
    if clause.share and clause.threshold and clause.points == before.points:
        return False
    return clause.points >= before.points and _gives_own_points(before, clause)


def _is_not_a_lower_level(before: Clause, clause: Clause) -> bool:
    """Say whether the points stop falling, or fall with no sign of a lower level, as in “a plan: 6, a report: 4”."""
    if _stops_falling(before, clause):
        return True
    is_lower_level = _names_shortfall(clause) or (before.threshold and clause.threshold)
    return not is_lower_level and _gives_own_points(before, clause)


def _gives_own_points(_: Clause, clause: Clause) -> bool:
    """Say whether a clause can begin a component: it gives points, and not merely for “còn lại” (all other cases)."""
    return bool(clause.points) and not search_pattern(REST, clause.condition)


def _without_headings(clauses: Sequence[Clause]) -> list[Clause]:
    """Turn a clause that only names the points of the levels or the formula under it into their lead.

    “Reports: 5” above the indented “On time: 5” and “Late: 2” leaves those two, each with the lead “Reports”.
    """
    kept = []
    heading = None
    for index, clause in enumerate(clauses):
        if heading is not None and (formula := _formula_under(heading, clause)):
            kept.append(formula)
            heading = None  # the formula has taken all its points
        elif heading is not None and clause.depth > heading.depth:
            kept.append(evolve(clause, lead=heading.condition))
        elif _is_heading(clause, following=clauses[index + 1 : index + 3]):  # the next two decide
            heading = clause
        else:
            heading = None
            kept.append(clause)
    return kept


def _formula_under(heading: Clause, clause: Clause) -> Clause | None:
    """Return *clause* with the points and words of *heading*, if it is only a formula with one numerator.

    Under “Disbursement: 4 points”, the “điểm tối đa” (maximum points) of a formula are 4, not those of the criterion.
    """
    if not clause.share or clause.condition or len(clause.share.parts) != 1:
        return None
    numerator, _ = clause.share.parts[0]
    share = evolve(clause.share, parts=((numerator, heading.points),))
    return evolve(clause, share=share, points=heading.points, lead=heading.condition)


def _is_heading(clause: Clause, following: Sequence[Clause]) -> bool:
    """Say whether *clause* heads a bare formula, or indented levels that begin at its points and fall."""
    # The points of a heading stand beside its words without a verb, as in “Reports: 5 points”.
    if clause.share or not clause.is_verbless or not following:
        return False
    first = following[0]
    is_bare_formula = first.share and not first.condition
    if is_bare_formula:
        return clause.threshold is None
    has_levels = first.points == clause.points and following[-1].points < clause.points
    return has_levels and all(level.depth > clause.depth for level in following)
