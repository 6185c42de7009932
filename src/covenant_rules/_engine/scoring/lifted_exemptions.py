"""The exemptions that entered points would end."""

from __future__ import annotations

from collections.abc import Sequence

from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.covenant import Content, Covenant, underlying_measures
from covenant_rules._engine.compiled.dated_criteria import table_of
from covenant_rules._engine.compiled.switches import aggregated_measures
from covenant_rules._engine.formula.tree import ONE, ZERO
from covenant_rules._engine.model.caps import Parts
from covenant_rules._engine.scoring.combining import standard_without
from covenant_rules._engine.scoring.emptied_contents import removals_from
from covenant_rules._engine.scoring.participation import Participation, has_row_for


def lifted_exemptions(
    participation: Participation, node_id: str, periods: Sequence[str | None]
) -> list[str]:
    """Return what a unit would be exempt from in some of *periods*, but for the points entered for *node_id*."""
    exempt = participation.exempt | participation.lapsed
    if any(has_row_for(exempt, node_id, period) for period in periods):
        return [node_id]
    node = participation.covenant.nodes[node_id]
    if not isinstance(node, Content):
        return []
    return sorted({each for period in periods for each in _inside(participation, node, period)})


def _inside(participation: Participation, content: Content, period: str | None) -> list[str]:
    """Return the exempt criteria of *content*, if ending their exemptions changes anything.

    It does if standard points would have left the content, if the unit now counts in a figure of the bloc, or if the
    period would not have counted.
    """
    in_table = table_of(participation.covenant, period).nodes[content.id]
    assert isinstance(in_table, Content)
    content = in_table
    exempt = {each.id: each for each in content.criteria if not participation.applies(each, period)}
    if not exempt:
        return []
    nodes = {
        each.id: Parts(ZERO, applies=ZERO if each.id in exempt else ONE)
        for each in content.criteria
    }
    would_lose_standard = standard_without(ZERO, removals_from(content, nodes)) != ZERO
    lines = [line for criterion in exempt.values() for line in criterion.lines]
    figures = {key[-1] for line in lines for _role, key in line.roles}
    is_compared = not figures.isdisjoint(_compared_figures(participation.covenant))
    has_standard = any(criterion.points for criterion in exempt.values())
    brings_back_period = has_standard and _counts_only_by_points(participation, period)
    return list(exempt) if would_lose_standard or is_compared or brings_back_period else []


def _counts_only_by_points(participation: Participation, period: str | None) -> bool:
    """Say whether *period* counts, although the unit is exempt from every criterion with standard points then."""
    return period in participation.counted_periods and not any(
        criterion.points and participation.applies(criterion, period)
        for content in participation.covenant.contents
        if not participation.is_exempt(content.id, period)
        for criterion in content.criteria
    )


@once_per_value
def _compared_figures(covenant: Covenant) -> frozenset[str]:
    """Return the figures of which the bloc's mean, best or the like is taken, and the measures under them."""
    formulas = [line.formula for line in covenant.lines]
    formulas += [figure.source.node for figure in covenant.computed.values()]
    figures = aggregated_measures(formulas)
    return frozenset(figures).union(*(underlying_measures(name, covenant) for name in figures))
